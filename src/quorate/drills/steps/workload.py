"""Steps on the StatefulSet or Deployment: updates and scaling."""

from quorate.drills.drill_runner import DrillRunner
from quorate.drills.members import BAD, REVISION
from quorate.drills.steps import arguments
from quorate.drills.steps.arguments import Number, Time
from quorate.drills.steps.errors import NotApplicableError
from quorate.model.wording import join_words


def update(run: DrillRunner, revision: arguments.Revision = "good") -> None:
    """Change the pod template. Members of a bad revision never serve."""
    workload = run.workload
    updated = workload.updated_ordinals
    if not updated:
        raise NotApplicableError(
            f"updateStrategy.rollingUpdate.partition {workload.partition} keeps every member at its revision: "
            "an update changes nothing"
        )
    if len(updated) < workload.size:
        run.log.notes.append(f"partition {workload.partition} keeps {_kept(run)} at the old revision")
    run.old_template = run.workload_object()["spec"]["template"]
    run.updates += 1
    value = revision if run.updates == 1 or revision == BAD else f"{revision}-{run.updates}"
    run.revision = value
    run.patch_revision(value)
    if workload.on_delete and revision == BAD:
        # An operator who updates manually starts with one member and stops when it does not become ready.
        run.delete_pod(workload.pod_name(max(updated)))


def revert(run: DrillRunner) -> None:
    """Change the pod template back to what it was before the last update."""
    assert run.old_template is not None
    old = ((run.old_template.get("metadata") or {}).get("annotations") or {}).get(REVISION)
    run.revision = None
    run.patch_revision(old)


def delete_blocking_pods(run: DrillRunner, after: Time = "5m") -> None:
    """Delete the pods that block the revert, lowest ordinal first, unless the revert completes by itself within this time."""
    if not run.workload.on_delete and run.wait(run.is_rolled_out, after):
        return
    deleted = []
    for _ in run.workload.ordinals:
        ordinal = run.blocking_ordinal()
        if ordinal is None:
            break
        deleted.append(run.workload.pod_name(ordinal))
        run.delete_pod(deleted[-1])
        run.wait(run.is_rolled_out, "5m")
    if deleted and not run.workload.on_delete:
        run.log.manual_steps.append(f"the revert was blocked: {join_words(deleted)} had to be deleted manually")


def finish_update(run: DrillRunner) -> None:
    """Set the partition to 0, as an operator must who finds members at an old revision."""
    if not run.workload.partition:
        return
    run.log.manual_steps.append(
        f"{_kept(run)} kept the old revision until partition {run.workload.partition} was removed manually"
    )
    run.patch_workload({"spec": {"updateStrategy": {"rollingUpdate": {"partition": 0}}}})


def scale(run: DrillRunner, by: Number) -> None:
    """Add or remove members."""
    replicas = run.workload_object()["spec"]["replicas"] + by
    if replicas < 1:
        if len(run.application.members) > 1:
            raise NotApplicableError(f"{run.workload.name} has only one member; the others are in other StatefulSets")
        raise NotApplicableError("the workload has only one member: without it nothing serves")
    run.patch_workload({"spec": {"replicas": replicas}})


def _kept(run: DrillRunner) -> str:
    workload = run.workload
    return join_words(workload.pod_name(o) for o in workload.ordinals if o not in workload.updated_ordinals)
