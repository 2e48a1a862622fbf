"""The CronJob controller (Kubernetes: pkg/controller/cronjob)."""

from typing import Any

from quorate.contract.controller import Controller
from quorate.contract.plan import Plan
from quorate.controllers.cronjob.snapshot import INDEXES, take_snapshot
from quorate.controllers.cronjob.watches import WATCHES
from quorate.kernel.clock import Instant


def _decide(snapshot: Any, now: Instant) -> Plan:
    from quorate.controllers.cronjob.decide import decide  # many worlds never need it

    return decide(snapshot, now)


CONTROLLERS = (
    Controller(
        name="cronjob-controller",
        watches=WATCHES,
        take_snapshot=take_snapshot,
        decide=_decide,
        indexes=INDEXES,
        user="system:serviceaccount:kube-system:cronjob-controller",
    ),
)
