"""Plays that look at single pods, for which the verdict on a drill is too coarse."""

from collections.abc import Sequence

from quorate.audit.trial import Trial
from quorate.drills.drill_runner import DrillRunner
from quorate.drills.ports import RehearsalError
from quorate.kube import Obj


def drill_runner(trial: Trial, objects: Sequence[Obj]) -> DrillRunner:
    """Return a runner for the trial's workload, in a world of its own in which the objects serve. Raises RehearsalError."""
    world, applications = trial.simulator.deploy(objects).checkpoint.load()
    for application in applications:
        for workload in (w for w in application.spec.workloads if w.title == trial.workload):
            run = DrillRunner(world, application)
            run.workload = workload
            return run
    raise RehearsalError(f"{trial.workload} has no members")


def last_member(run: DrillRunner) -> str:
    """Return the member that an update replaces first."""
    return run.workload.pod_name(run.workload.ordinals[-1])


def restarts(run: DrillRunner, member: str) -> int:
    status = (run.member_pods().get(member) or {}).get("status") or {}
    return max((int(c.get("restartCount") or 0) for c in status.get("containerStatuses") or ()), default=0)
