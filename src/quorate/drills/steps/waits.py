"""Steps that wait. Those with `within` end the drill if that time is not enough."""

from quorate.drills.drill_runner import DrillRunner
from quorate.drills.not_ready_reason import not_ready_reason
from quorate.drills.steps.arguments import Time
from quorate.drills.steps.errors import StepError
from quorate.kube.times import parse_duration


def sleep(run: DrillRunner, duration: Time) -> None:
    """Do nothing for this long."""
    run.world.run_for(parse_duration(duration))


def wait_until_healthy(run: DrillRunner, within: Time = "10m") -> None:
    """Wait until the application accepts writes and all members exist, are ready and serve."""
    run.wait_until_healthy(within)


def wait_for_scale(run: DrillRunner, within: Time = "10m") -> None:
    """Wait until there are as many pods as replicas."""
    if not run.wait(run.is_scaled, within):
        replicas = run.workload_object()["spec"]["replicas"]
        reason = not_ready_reason(run.application)
        raise StepError(f"{run.workload.name} does not have {replicas} pods after {within}: {reason}")


def wait_for_rollout(run: DrillRunner, within: Time = "30m") -> None:
    """Wait until all updated pods are ready. With OnDelete, delete them one after the other.

    If the application has several StatefulSets, the others are updated after the first, one after the other.
    """
    first = run.workload
    _wait_for_one(run, within)
    for workload in run.application.spec.workloads[1:] if run.revision else ():
        run.workload = workload
        run.patch_revision(run.revision)
        _wait_for_one(run, within)
    run.workload = first


def _wait_for_one(run: DrillRunner, within: str) -> None:
    if run.workload.on_delete:
        run.delete_outdated_pods(within)
    if not run.wait(run.is_rolled_out, within):
        reason = not_ready_reason(run.application)
        raise StepError(f"the rollout of {run.workload.name} has not completed after {within}: {reason}")
