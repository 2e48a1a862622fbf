"""revert-blocked"""

from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import PODS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._drill_runs import drill_runner, last_member
from quorate.checks._updates import (
    is_being_changed,
    is_on_delete,
    outdated_pods,
    partition_of,
    position_of,
    rollout_command,
    status_of,
)
from quorate.checks.check import check
from quorate.drills.members import BAD, revision_hash
from quorate.drills.steps import workload as steps
from quorate.kube import Obj
from quorate.kube.ages import human_duration
from quorate.kube.clock import MINUTE, Duration
from quorate.kube.pod import condition, is_ready
from quorate.model.application import who_must_serve
from quorate.model.events import instant
from quorate.model.finding import Finding, Observed, Simulated, refuted
from quorate.model.fix import Delete, Fix, ObjectRef

FIELD = "spec.podManagementPolicy"
DWELL = 5 * MINUTE
"""A pod that is unready for a shorter time may still be starting."""


@check(
    "revert-blocked",
    "A revert alone does not end a bad update",
    severity="warning",
    sources=("a4",),
    reads="the update strategy and podManagementPolicy; who must serve; the revision hashes of pods that are not ready",
    proof="the drill bad-update up to the revert, and whether writes come back; in a cluster, the pod that blocks",
    fix="update with quorate rollout, whose abort replaces the bad pod; delete a pod that blocks now",
    silent="unless a pod blocks now: the others have a quorum without the bad member; shards; one member; unknown software; Parallel; OnDelete; an operator",
)
def revert_blocked(scope: Scope) -> Iterator[Finding]:
    """With OrderedReady, a pod of a bad revision that never gets ready blocks even the revert, until a person deletes
    it (kubernetes/kubernetes#67250). That is so for every default StatefulSet; the check reports it where it has
    happened, or where a group is down meanwhile.
    """
    for workload in scope.stateful_sets:
        is_ordered = workload.obj["spec"].get("podManagementPolicy") != "Parallel"
        if not is_ordered or is_on_delete(workload) or is_being_changed(workload):
            continue
        if (pod := _blocking_pod(workload)) is not None:
            yield _blocked_now(workload, pod)
        elif _needs_its_last_member(workload):
            yield _would_be_down(workload)
        elif not scope.was_read(PODS) and (status_of(workload).get("readyReplicas") or 0) < workload.replicas:
            yield scope.unread(PODS)


def _blocking_pod(workload: AuditedWorkload) -> Obj | None:
    """Return the lowest pod that stays unready at a revision that was given up. One at the current revision has other troubles."""
    current, partition = status_of(workload).get("currentRevision"), partition_of(workload)
    pods = (p for p in outdated_pods(workload) if revision_hash(p) != current and position_of(workload, p) >= partition)
    return next((p for p in pods if not is_ready(p) and _unready_for(workload, p) >= DWELL), None)


def _unready_for(workload: AuditedWorkload, pod: Obj) -> Duration:
    since = instant(
        (condition(pod, "Ready") or {}).get("lastTransitionTime") or pod["metadata"].get("creationTimestamp")
    )
    return 0 if since is None else workload.scope.now - since


def _blocked_now(workload: AuditedWorkload, pod: Obj) -> Finding:
    name = pod["metadata"]["name"]
    return Finding(
        subject=workload.ref,
        field=FIELD,
        message=f"{name} blocks the way back from a bad update",
        evidence=(
            f"{name} has revision {revision_hash(pod)}, the template is {status_of(workload)['updateRevision']}",
            "with OrderedReady the controller replaces no pod while one is not ready",
        ),
        proof=Observed(
            f"it keeps a revision that was given up, and is not ready for {human_duration(_unready_for(workload, pod))}"
        ),
        fix=Fix(
            f"delete {name}, so that it comes back with the present template",
            (Delete(ObjectRef.of(pod)),),
            risk="see first that this template is good, and that its version can read what the other one has written",
        ),
        workload=workload.ref,
    )


def _needs_its_last_member(workload: AuditedWorkload) -> bool:
    """Whether a group has no quorum without the member that an update replaces first. Shards without copies are no such group."""
    application, rehearsed = workload.application, workload.rehearsed
    if application is None or rehearsed is None or workload.operator or not application.is_known:
        return False
    if workload.replicas < 2 or not rehearsed.has_readiness_probe or not rehearsed.updated_ordinals:
        return False
    last = [rehearsed.pod_name(rehearsed.ordinals[-1])]
    lacks_quorum = bool(rehearsed.quorum) or (application.can_take_over and not application.can_decide_without(last))
    return lacks_quorum and not application.are_enough_without(last)


def _would_be_down(workload: AuditedWorkload) -> Finding:
    assert workload.application is not None
    update, abort = rollout_command(workload, f="FILE"), rollout_command(workload, "abort")
    return Finding(
        subject=workload.ref,
        field=FIELD,
        message="a revert does not end the outage of a bad update",
        evidence=(
            who_must_serve(workload.application),
            "with OrderedReady the controller replaces no pod while one is not ready",
        ),
        simulation=_play,
        fix=Fix(
            f"update with `{update}`: `{abort}` replaces a bad member",
            risk="writes still stop until the abort; only a group that can do without a member avoids that",
        ),
        workload=workload.ref,
    )


def _play(trial: Trial) -> Simulated:
    run = drill_runner(trial, trial.objects)
    steps.update(run, BAD)
    run.world.run_for(DWELL)
    steps.revert(run)
    run.world.run_for(DWELL)
    if run.application.model.available or run.blocking_ordinal() is None:
        return refuted("writes went on after the revert", "bad-update")
    member = last_member(run)
    run.delete_pod(member)
    after = "serves again" if run.wait(run.application.all_serving, "10m") else "stays down"
    text = f"5m after the revert it still takes no writes, as {member} waits to be deleted by hand"
    return Simulated(text, "bad-update", "stays down", after)
