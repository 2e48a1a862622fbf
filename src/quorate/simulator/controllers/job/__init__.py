"""The Job controller (Kubernetes: pkg/controller/job)."""

from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.simulator.controllers.adoption import ORPHAN_PODS
from quorate.simulator.controllers.job import snapshot as orphans
from quorate.simulator.controllers.job.snapshot import WATCHES, JobSelectors, Snapshot, take_snapshot
from quorate.simulator.loop import Backoff
from quorate.simulator.runtime.controller import Controller, Plan


def _decide(snapshot: Snapshot, now: Instant) -> Plan:
    from quorate.simulator.controllers.job.decide import decide  # many simulated clusters never need it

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
    ),
    orphans.ORPHAN_CONTROLLER,
)
