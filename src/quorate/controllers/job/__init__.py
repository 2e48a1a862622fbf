"""The Job controller (Kubernetes: pkg/controller/job)."""

from typing import Any

from quorate.contract.controller import Controller
from quorate.contract.plan import Plan
from quorate.controllers.adoption import ORPHAN_PODS
from quorate.controllers.job import orphans
from quorate.controllers.job.snapshot import take_snapshot
from quorate.controllers.job.watches import WATCHES, JobSelectors
from quorate.kernel.backoff import Backoff
from quorate.kernel.clock import MINUTE, SECOND, Instant


def _decide(snapshot: Any, now: Instant) -> Plan:
    from quorate.controllers.job.decide import decide  # many worlds never need it

    return decide(snapshot, now)


CONTROLLERS = (
    Controller(
        name="job-controller",
        watches=WATCHES,
        take_snapshot=take_snapshot,
        decide=_decide,
        indexes=(ORPHAN_PODS,),
        views=(JobSelectors,),
        backoff=Backoff(SECOND, MINUTE),
        user="system:serviceaccount:kube-system:job-controller",
    ),
    orphans.CONTROLLER,
)
