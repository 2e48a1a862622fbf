"""The CronJob controller (Kubernetes: pkg/controller/cronjob)."""

from typing import Any

from quorate.kube.clock import Instant
from quorate.simulator.controllers.cronjob.snapshot import INDEXES, take_snapshot
from quorate.simulator.controllers.cronjob.watches import WATCHES
from quorate.simulator.runtime.controller import Controller
from quorate.simulator.runtime.plan import Plan


def _decide(snapshot: Any, now: Instant) -> Plan:
    from quorate.simulator.controllers.cronjob.decide import decide  # many worlds never need it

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
