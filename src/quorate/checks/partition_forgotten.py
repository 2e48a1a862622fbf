"""partition-forgotten"""

from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import PODS
from quorate.audit.scope import Scope, diagnose_command
from quorate.audit.trial import Trial
from quorate.checks._drill_runs import drill_runner
from quorate.checks._updates import (
    CONFIG_MAPS,
    are_all_ready,
    is_being_changed,
    least_age,
    outdated_pods,
    partition_of,
    pod_names,
    position_of,
    revision_evidence,
    rollout_command,
)
from quorate.checks.check import check
from quorate.drills.members import revision_of
from quorate.drills.ports import RehearsalError
from quorate.kube import Obj
from quorate.kube.ages import human_duration
from quorate.kube.clock import HOUR, Duration
from quorate.model.events import instant
from quorate.model.finding import Finding, Observed, Simulated, refuted
from quorate.model.fix import Fix, Patch, Wait, edit

FIELD = "spec.updateStrategy.rollingUpdate.partition"
CANARY = 24 * HOUR
"""For so long a partition may well be meant."""
RELEASE = {"spec": {"updateStrategy": {"rollingUpdate": {"partition": 0}}}}


@check(
    "partition-forgotten",
    "A partition keeps part of the set at an old revision",
    severity="warning",
    sources=("b6",),
    reads="the partition, the revision hashes of the pods, and since when they differ",
    proof="the hashes of the pods; without them, an update as in the drill forgotten-partition",
    fix="lower the partition to 0; hold later canaries with quorate rollout --canary",
    silent="a change by quorate rollout is under way; younger than a day; an operator sets the partition. Of unknown age: a note",
)
def partition_forgotten(scope: Scope) -> Iterator[Finding]:
    """A partition that was set for a canary is still there. Every update stops at it, and nothing reminds of the
    members that keep the old revision.
    """
    for workload in scope.stateful_sets:
        if partition_of(workload) < 1 or not workload.replicas or workload.operator or is_being_changed(workload):
            continue
        age = least_age(workload)
        if unread := [r for r in (PODS, CONFIG_MAPS) if not scope.was_read(r)]:
            yield scope.unread(unread[0])
        elif scope.is_live and _is_young(workload, age):
            continue
        elif held := [p for p in outdated_pods(workload) if position_of(workload, p) < partition_of(workload)]:
            yield _holds_back(workload, held, age)
        else:
            yield _will_hold_back(workload)


def _is_young(workload: AuditedWorkload, age: Duration | None) -> bool:
    created = instant(workload.obj["metadata"].get("creationTimestamp")) or 0
    return (workload.scope.now - created if age is None else age) < CANARY


def _holds_back(workload: AuditedWorkload, held: list[Obj], age: Duration | None) -> Finding:
    since = "since when is not known" if age is None else f"for {human_duration(age)} or more"
    if are_all_ready(workload):
        fix = Fix(
            "finish the update if the new revision is good, else put the old template back first",
            (Patch(workload.ref, RELEASE), Wait(workload.ref, "rolled-out")),
            risk=f"this restarts {pod_names(held)}, and budgets do not slow it down. Remove the partition from the manifest, too. {_next_time(workload)}",
        )
    else:
        fix = Fix(
            "leave the partition until all members are ready: it may keep the others from a bad revision",
            (diagnose_command(workload.ref),),
        )
    return Finding(
        subject=workload.ref,
        field=FIELD,
        message=f"partition {partition_of(workload)} keeps {pod_names(held)} at an old revision",
        evidence=(revision_evidence(workload, held),),
        proof=Observed(
            f"{len(held)} of {workload.replicas} members {'is' if len(held) == 1 else 'are'} behind, {since}"
        ),
        fix=fix,
        workload=workload.ref,
        severity="note" if age is None else "warning",
    )


def _will_hold_back(workload: AuditedWorkload) -> Finding:
    change = edit(workload.obj, RELEASE)
    caveat = f"if a canary is under way, this updates all other members. {_next_time(workload)}"
    return Finding(
        subject=workload.ref,
        field=FIELD,
        message=f"every update stops at partition {partition_of(workload)}",
        evidence=(
            f"the partition is {partition_of(workload)}, of {workload.replicas} members; nothing resets it after a canary",
        ),
        simulation=_play,
        fix=Fix("set the partition to 0", (change,), risk=caveat, written="if named"),
        workload=workload.ref,
        severity="note",
    )


def _next_time(workload: AuditedWorkload) -> str:
    return f"`{rollout_command(workload, f='FILE', canary=True)}` holds the next canary, and leaves no partition behind"


def _play(trial: Trial) -> Simulated:
    """The drill itself skips a set of which an update changes nothing, which is the worst case here."""
    before, after = (_left_behind(trial, objects) for objects in (trial.objects, trial.fixed))
    if not before:
        return refuted("an update has reached all members", "forgotten-partition")
    text = f"an update leaves {pod_names(before)} at the old revision for good"
    return Simulated(text, "forgotten-partition", f"{len(before)} old", f"{len(after)} old", fix_helps=not after)


def _left_behind(trial: Trial, objects: tuple[Obj, ...]) -> list[Obj]:
    run = drill_runner(trial, objects)
    run.patch_revision("good")
    if not run.wait(run.is_rolled_out, "30m"):
        raise RehearsalError(f"an update of {trial.workload} does not complete within 30m")
    return [pod for pod in run.application.pods(run.workload).values() if not revision_of(pod)]
