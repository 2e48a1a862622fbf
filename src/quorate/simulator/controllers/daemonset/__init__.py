"""The DaemonSet controller (Kubernetes: pkg/controller/daemon)."""

from typing import Any

from quorate.kube.clock import Instant
from quorate.simulator.controllers.daemonset.snapshot import (
    INDEXES,
    WATCHES,
    DaemonSetIndex,
    DaemonSetSelectors,
    take_snapshot,
)
from quorate.simulator.runtime.controller import Controller, Plan


def _decide(snapshot: Any, now: Instant) -> Plan:
    from quorate.simulator.controllers.daemonset.decide import decide  # many simulated clusters never need it

    return decide(snapshot, now)


CONTROLLERS = (
    Controller(
        name="daemonset-controller",
        watches=WATCHES,
        take_snapshot=take_snapshot,
        decide=_decide,
        indexes=INDEXES,
        views=(DaemonSetIndex, DaemonSetSelectors),
        account="daemon-set-controller",
    ),
)
