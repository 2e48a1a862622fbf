"""The DaemonSet controller (Kubernetes: pkg/controller/daemon)."""

from typing import Any

from quorate.contract.controller import Controller
from quorate.contract.plan import Plan
from quorate.controllers.daemonset.node_pods import DaemonSetIndex
from quorate.controllers.daemonset.snapshot import INDEXES, take_snapshot
from quorate.controllers.daemonset.watches import WATCHES, DaemonSetSelectors
from quorate.kernel.clock import Instant


def _decide(snapshot: Any, now: Instant) -> Plan:
    from quorate.controllers.daemonset.decide import decide  # many worlds never need it

    return decide(snapshot, now)


CONTROLLERS = (
    Controller(
        name="daemonset-controller",
        watches=WATCHES,
        take_snapshot=take_snapshot,
        decide=_decide,
        indexes=INDEXES,
        views=(DaemonSetIndex, DaemonSetSelectors),
        user="system:serviceaccount:kube-system:daemon-set-controller",
    ),
)
