"""Checks of the update strategy, and of the revisions of the pods."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial

from quorate.checks import misconfigurations
from quorate.checks.check import check
from quorate.checks.misconfigurations import (
    NO_PARTITION,
    member_pods,
    next_to_replace,
    outdated_pods,
    pod_names,
    position_of,
)
from quorate.checks.resources import PODS, SETS
from quorate.checks.scope import AuditedWorkload, Scope, diagnose_command
from quorate.checks.trial import Comparison, Trial, drill_runner, last_member
from quorate.drills import steps
from quorate.drills.errors import RehearsalError
from quorate.drills.members import BAD, revision_hash, revision_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, Duration
from quorate.kube.objects import field_at, name_of
from quorate.kube.pod import condition, is_ready
from quorate.kube.times import human_duration
from quorate.kube.versions import DEFAULT, MAX_UNAVAILABLE, NEWEST, Kubernetes
from quorate.model.application import who_must_serve
from quorate.model.command import Command, Option, quorate
from quorate.model.events import created_at, instant
from quorate.model.external_owners import last_applied, spec_writes
from quorate.model.finding import Finding, Observed, Proof, Simulated, refuted
from quorate.model.fix import Delete, Edit, Fix, ObjectRef, apply_actions, edit
from quorate.model.status.unfinished import change_of_set
from quorate.model.wording import verb
from quorate.model.workload import Workload
from quorate.simulator.controllers.statefulset.decide import max_unavailable

# What the checks of updates share: the strategy, the revisions of the pods, and the advice to use `quorate rollout`.

CONFIG_MAPS = "configmaps"
"""A ConfigMap records that `quorate rollout` or `quorate resize` is in progress."""


def rolling_update(spec: Obj) -> Obj:
    return field_at(spec, "updateStrategy", "rollingUpdate")


def partition_of(workload: AuditedWorkload) -> int:
    return 0 if workload.on_delete else workload.partition


def status_of(workload: AuditedWorkload) -> Obj:
    return workload.obj.get("status") or {}


def _newest(workload: AuditedWorkload) -> str:
    return str(status_of(workload).get("updateRevision") or "")


def are_all_ready(workload: AuditedWorkload) -> bool:
    return sum(map(is_ready, member_pods(workload.obj, workload.pods))) == workload.replicas


def min_age(workload: AuditedWorkload) -> Duration | None:
    """Return the minimum time for which the update has been stalled; None if that is unknown.

    kubectl leaves managedFields out of a dump. Then the youngest pod of the newest revision is used.
    """
    writes = [
        w.at
        for w in spec_writes(workload.obj)
        if w.at and any(f.startswith(("template", "updateStrategy")) for f in w.fields)
    ]
    updated = (p for p in workload.pods if revision_hash(p) == status_of(workload).get("updateRevision"))
    times = writes or [at for p in updated if (at := created_at(p)) is not None]
    return max(0, workload.scope.now - max(times)) if times else None


def is_being_changed(workload: AuditedWorkload) -> bool:
    """Whether `quorate rollout` or `quorate resize` has begun and not ended."""
    return change_of_set(workload.scope.evidence, workload.namespace, workload.name) is not None


def revision_evidence(workload: AuditedWorkload, outdated: list[Obj]) -> str:
    newest = status_of(workload)["updateRevision"]
    return f"{pod_names(outdated)} {verb(outdated, 'is')} not at the newest revision, {newest}"


def rollout_command(workload: AuditedWorkload, *words: str, **options: Option) -> Command:
    """Return `quorate rollout` for it; without a namespace if its manifest names none."""
    is_implicit = workload.ref in workload.scope.evidence.implicit
    return quorate("rollout", *words, workload.ref.argument, n=not is_implicit and workload.namespace, **options)


def restart_caveat(workload: AuditedWorkload) -> str:
    """Return the risk of a change to the pod template, and the safe way to make it."""
    if workload.kind != "StatefulSet" or workload.replicas < 2 or workload.operator:
        return "the change restarts the pods"
    return f"the change restarts the pods; `{rollout_command(workload, template='FILE')}` checks each before the next"


def container_field(container: Obj, field: str) -> str:
    return f"spec.template.spec.containers[{container['name']}].{field}"


# partition-forgotten

PARTITION_FIELD = "spec.updateStrategy.rollingUpdate.partition"
CANARY = 24 * HOUR
"""For this long a partition may be intended."""


@check(
    "partition-forgotten",
    "Partition keeps pods at an old revision",
    severity="warning",
    reads="the partition, the revision hashes of the pods, and how long they have differed",
    proof="observed in the revision hashes; without pods, simulates the drill forgotten-partition. A note if its age "
    "is unknown",
    fix="set the partition to 0; run later canaries with `quorate rollout --canary`",
    not_reported="`quorate rollout` is in progress; the partition is less than a day old, or set by an operator",
    reference="concepts/workloads/controllers/statefulset/#partitions",
)
def partition_forgotten(scope: Scope) -> Iterator[Finding]:
    """A partition that was set for a canary was never reset. Every rolling update stops at it, and the pods below it
    keep the old revision.
    """
    for workload in scope.stateful_sets:
        if partition_of(workload) < 1 or not workload.replicas or workload.operator or is_being_changed(workload):
            continue
        age = min_age(workload)
        if unread := [r for r in (PODS, CONFIG_MAPS) if not scope.was_read(r)]:
            yield scope.unread(unread[0])
        elif scope.is_live and _is_young(workload, age):
            continue
        elif found := misconfigurations.partition_forgotten(workload.obj, workload.pods, _newest(workload)):
            yield _holds_back(workload, *found, age)
        else:
            yield _will_hold_back(workload)


def _is_young(workload: AuditedWorkload, age: Duration | None) -> bool:
    created = created_at(workload.obj) or 0
    return (workload.scope.now - created if age is None else age) < CANARY


def _holds_back(workload: AuditedWorkload, held: list[Obj], fix: Fix, age: Duration | None) -> Finding:
    since = "for an unknown time" if age is None else f"for {human_duration(age)} or more"
    if are_all_ready(workload):
        guarded = misconfigurations.by_rollout(workload.scope.evidence, workload.obj, held, fix)
        fix = guarded or replace(fix, risk=f"{fix.risk}. {_next_time(workload)}")
    else:
        fix = Fix(
            "keep the partition until all pods are ready: it may protect the others from a bad revision",
            (diagnose_command(workload.ref),),
        )
    return workload.finding(
        PARTITION_FIELD,
        f"partition {partition_of(workload)} keeps {pod_names(held)} at an old revision",
        revision_evidence(workload, held),
        proof=Observed(f"{len(held)} of {workload.replicas} pods {verb(held, 'is')} outdated, {since}"),
        fix=fix,
        severity="note" if age is None else "warning",
    )


def _will_hold_back(workload: AuditedWorkload) -> Finding:
    change = edit(workload.obj, NO_PARTITION)
    caveat = f"if a canary is in progress, this updates all other pods. {_next_time(workload)}"
    return workload.finding(
        PARTITION_FIELD,
        f"every rolling update stops at partition {partition_of(workload)}",
        f"the partition is {partition_of(workload)} with {workload.replicas} replicas; nothing resets it after a canary",
        simulation=_simulate_partition,
        fix=Fix("set the partition to 0", (change,), risk=caveat, written="if named"),
        severity="note",
    )


def _next_time(workload: AuditedWorkload) -> str:
    return (
        f"`{rollout_command(workload, template='FILE', canary=True)}` runs a canary without leaving a partition behind"
    )


def _simulate_partition(trial: Trial) -> Simulated:
    """The drill itself skips a StatefulSet of which an update changes nothing, which is the worst case here."""
    before, after = (_left_behind(trial, objects) for objects in (trial.objects, trial.fixed))
    if not before:
        return refuted("an update reaches all pods", "forgotten-partition")
    text = f"an update leaves {pod_names(before)} at the old revision"
    return Simulated(text, "forgotten-partition", f"{len(before)} old", f"{len(after)} old", fix_helps=not after)


def _left_behind(trial: Trial, objects: tuple[Obj, ...]) -> list[Obj]:
    run = drill_runner(trial, objects)
    run.patch_revision("good")
    if not run.wait(run.is_rolled_out, "30m"):
        raise RehearsalError(f"an update of {trial.workload} does not complete within 30m")
    return [pod for pod in run.application.pods(run.workload).values() if not revision_of(pod)]


# on-delete-drift


@check(
    "on-delete-drift",
    "OnDelete leaves pods at an old revision",
    severity="note",
    reads="the update strategy, and the revision hashes of the pods",
    proof="observed in the revision hashes",
    fix="delete the old pods one at a time, leader last; make later updates with `quorate rollout`",
    not_reported="an operator replaces the pods; `quorate rollout` is in progress",
    reference="concepts/workloads/controllers/statefulset/#update-strategies",
    live=True,
)
def on_delete_drift(scope: Scope) -> Iterator[Finding]:
    """With the update strategy OnDelete a pod gets a new template only when it is deleted. Until then it differs from
    the manifest, and the next eviction is an unplanned update.
    """
    for workload in scope.stateful_sets:
        if not workload.on_delete or not workload.replicas or workload.operator or is_being_changed(workload):
            continue
        found = misconfigurations.on_delete_drift(workload.obj, workload.pods, _newest(workload), workload.application)
        if not scope.was_read(PODS) or (found and not scope.was_read(CONFIG_MAPS)):
            yield scope.unread(CONFIG_MAPS if scope.was_read(PODS) else PODS)
        elif found:
            (old, fix), age = found, min_age(workload)
            since = "" if age is None else f", for {human_duration(age)} or more"
            yield workload.finding(
                "spec.updateStrategy.type",
                f"OnDelete leaves {pod_names(old)} at an old revision",
                revision_evidence(workload, old),
                proof=Observed(f"{len(old)} of {workload.replicas} pods {verb(old, 'is')} outdated{since}"),
                fix=_when_others_are_ready(workload, old, fix),
            )


def _when_others_are_ready(workload: AuditedWorkload, old: list[Obj], fix: Fix) -> Fix:
    pod = next_to_replace(old)
    others_ready = sum(is_ready(p) for peer in workload.peers for p in member_pods(peer.obj, peer.pods) if p is not pod)
    if others_ready < sum(peer.replicas for peer in workload.peers) - 1:
        return Fix("do not delete a pod until the others are ready", (diagnose_command(workload.ref),))
    if guarded := misconfigurations.by_rollout(workload.scope.evidence, workload.obj, old, fix):
        return guarded
    return replace(fix, risk=f"{fix.risk}. `{rollout_command(workload, template='FILE')}` does that for later updates")


# revert-blocked

POLICY_FIELD = "spec.podManagementPolicy"
WAITS_FOR_ALL = "with OrderedReady the controller replaces no pod while one is not ready"
STUCK_AFTER = 5 * MINUTE
"""A pod that is unready for a shorter time may still be starting."""


@check(
    "revert-blocked",
    "Rollback is blocked by a broken pod",
    severity="warning",
    reads="the update strategy and podManagementPolicy; the quorum; the revision hashes of pods that are not ready",
    proof="simulates the drill bad-update up to the rollback; in a cluster, observes the blocking pod",
    fix="delete the blocking pod; update with `quorate rollout`, whose abort replaces it",
    not_reported="unless a pod blocks now: quorum survives without that pod; shards; a single replica; unknown "
    "software; Parallel; OnDelete; operators",
    reference="concepts/workloads/controllers/statefulset/#forced-rollback",
)
def revert_blocked(scope: Scope) -> Iterator[Finding]:
    """With OrderedReady, a pod of a bad revision that never becomes ready blocks even the rollback until it is deleted
    manually (kubernetes/kubernetes#67250). This applies to every default StatefulSet. The check reports it where it has
    happened, or where it would cause an outage.
    """
    for workload in scope.stateful_sets:
        if not workload.ordered or workload.on_delete or is_being_changed(workload):
            continue
        if (pod := _blocking_pod(workload)) is not None:
            yield _blocked_now(workload, pod)
        elif _needs_its_last_member(workload):
            yield _would_be_down(workload)
        elif not scope.was_read(PODS) and (status_of(workload).get("readyReplicas") or 0) < workload.replicas:
            yield scope.unread(PODS)


def _blocking_pod(workload: AuditedWorkload) -> Obj | None:
    """Return the lowest pod that stays unready at a revision that was rolled back. One at the current revision has another problem."""
    current, partition = status_of(workload).get("currentRevision"), partition_of(workload)
    old = outdated_pods(workload.obj, workload.pods, _newest(workload))
    pods = (p for p in old if revision_hash(p) != current and position_of(workload.obj, p) >= partition)
    return next((p for p in pods if not is_ready(p) and _unready_for(workload, p) >= STUCK_AFTER), None)


def _unready_for(workload: AuditedWorkload, pod: Obj) -> Duration:
    since = instant(
        (condition(pod, "Ready") or {}).get("lastTransitionTime") or pod["metadata"].get("creationTimestamp")
    )
    return 0 if since is None else workload.scope.now - since


def _blocked_now(workload: AuditedWorkload, pod: Obj) -> Finding:
    name = name_of(pod)
    return workload.finding(
        POLICY_FIELD,
        f"{name} blocks the rollback of a bad update",
        f"{name} has revision {revision_hash(pod)}, the template is {status_of(workload)['updateRevision']}",
        WAITS_FOR_ALL,
        proof=Observed(
            f"it still has the abandoned revision and has not been ready for {human_duration(_unready_for(workload, pod))}"
        ),
        fix=Fix(
            f"delete {name} so that it is recreated from the current template",
            (Delete(ObjectRef.of(pod)),),
            risk="first check that this template is good, and that its version can read what the other version wrote",
        ),
    )


def _needs_its_last_member(workload: AuditedWorkload) -> bool:
    """Whether a group has no quorum without the member that an update replaces first. Shards without replicas do not count."""
    application = workload.application
    if application is None or workload.operator or not application.is_known:
        return False
    if workload.replicas < 2 or not workload.has_readiness_probe or not workload.updated_ordinals:
        return False
    last = [workload.pod_name(workload.ordinals[-1])]
    lacks_quorum = bool(workload.quorum) or (application.has_failover and not application.can_decide_without(last))
    return lacks_quorum and not application.are_enough_without(last)


def _would_be_down(workload: AuditedWorkload) -> Finding:
    assert workload.application is not None
    update, abort = rollout_command(workload, template="FILE"), rollout_command(workload, "abort")
    return workload.finding(
        POLICY_FIELD,
        "a rollback does not end the outage caused by a bad update",
        who_must_serve(workload.application),
        WAITS_FOR_ALL,
        simulation=_simulate_revert,
        fix=Fix(
            f"update with `{update}`: `{abort}` replaces a broken pod",
            risk="writes still stop until the abort; only a cluster that tolerates a failed member avoids that",
        ),
    )


def _simulate_revert(trial: Trial) -> Simulated:
    run = drill_runner(trial, trial.objects)
    steps.update(run, BAD)
    run.world.run_for(STUCK_AFTER)
    steps.revert(run)
    run.world.run_for(STUCK_AFTER)
    if run.application.model.available or run.blocking_ordinal() is None:
        return refuted("writes resumed after the rollback", "bad-update")
    member = last_member(run)
    run.delete_pod(member)
    after = "recovers" if run.wait(run.application.all_serving, "10m") else "stays down"
    text = f"5m after the rollback writes are still down, because {member} must be deleted manually"
    return Simulated(text, "bad-update", "stays down", after)


# max-unavailable-too-high

UNAVAILABLE_FIELD = "spec.updateStrategy.rollingUpdate.maxUnavailable"
UPDATES = Comparison((("rolling-update", "a rolling update"), ("bad-update", "an update that never becomes ready")))


def one_pod_at_a_time(workload: Workload) -> Fix | None:
    """Return the fix that removes a maxUnavailable of several pods; None if there is none."""
    if workload.on_delete or not _means_several(
        rolling_update(workload.obj["spec"]).get("maxUnavailable"), workload.replicas
    ):
        return None
    title = f"remove maxUnavailable from {workload.name}, so that updates replace one pod at a time"
    return Fix(title, (_with_max_unavailable(workload.obj, None),), risk="updates take longer")


def _with_max_unavailable(obj: Obj, value: int | str | None) -> Edit:
    return edit(obj, {"spec": {"updateStrategy": {"rollingUpdate": {"maxUnavailable": value}}}})


@check(
    "max-unavailable-too-high",
    "Update stops too many members at once",
    severity="error",
    reads="maxUnavailable of the update strategy, and the Kubernetes version",
    proof="simulates the drills rolling-update and bad-update with and without the field",
    fix="remove the field, which restarts no pod",
    not_reported="the application tolerates so many missing pods; OnDelete; the version drops the field "
    "(see max-unavailable-ignored)",
    reference="concepts/workloads/controllers/statefulset/#maximum-unavailable-pods",
)
def max_unavailable_too_high(scope: Scope) -> Iterator[Finding]:
    """From Kubernetes 1.37 on, and in 1.35.0 to 1.35.3, an update stops as many pods at once as maxUnavailable says.
    No PodDisruptionBudget holds it back.
    """
    for workload in scope.stateful_sets if scope.evidence.kubernetes.has(MAX_UNAVAILABLE) else ():
        if workload.application is not None and (fix := one_pod_at_a_time(workload)):
            value = rolling_update(workload.spec)["maxUnavailable"]
            count = min(max_unavailable(value, workload.replicas), workload.replicas)
            yield workload.finding(
                UNAVAILABLE_FIELD,
                f"with maxUnavailable: {value} every update stops {count} of {workload.replicas} pods at once",
                who_must_serve(workload.application),
                f"the feature gate {MAX_UNAVAILABLE.name} is on, and updates ignore PodDisruptionBudgets",
                simulation=UPDATES,
                fix=fix,
            )


# max-unavailable-ignored

FIX_TITLE = "remove maxUnavailable, and expect updates of one pod at a time"
UPGRADED = Kubernetes(NEWEST)
CAVEAT = f"if you keep it, it takes effect in Kubernetes {UPGRADED}: updates then stop several pods at once"


@check(
    "max-unavailable-ignored",
    "API server drops maxUnavailable",
    severity="warning",
    reads="maxUnavailable of the update strategy, and the Kubernetes version; in a cluster, the "
    "last-applied-configuration annotation or managedFields",
    proof="the simulated API server stores the StatefulSet without the field; in a cluster, the field is missing. "
    f"Updates are also simulated in Kubernetes {UPGRADED}",
    fix="remove the field",
    not_reported="the version supports the field; a value that means one pod; the API server kept the field; the "
    "version is unknown, and the field would do no harm",
    reference="concepts/workloads/controllers/statefulset/#maximum-unavailable-pods",
)
def max_unavailable_ignored(scope: Scope) -> Iterator[Finding]:
    """While the feature gate MaxUnavailableStatefulSet is off, the API server silently drops maxUnavailable, and
    updates replace one pod at a time. The gate is on in 1.35.0 to 1.35.3, and from 1.37: so the first update
    after a cluster upgrade may stop too many members.
    """
    for workload in (w for w in scope.stateful_sets if not w.on_delete):
        stored = rolling_update(workload.spec).get("maxUnavailable")
        finding = partial(workload.finding, UNAVAILABLE_FIELD, fix=Fix(FIX_TITLE, risk=CAVEAT))
        if scope.is_live:
            applied = rolling_update(last_applied(workload.obj)).get("maxUnavailable")
            if stored is None and _means_several(applied, workload.replicas):
                yield finding(
                    f"the API server dropped maxUnavailable: {applied}",
                    f"the last applied configuration has maxUnavailable: {applied}",
                    proof=(seen := Observed("it was applied, but the StatefulSet does not have it")),
                    simulation=partial(_when_applied_again, workload.ref, applied, seen)
                    if workload.application
                    else None,
                )
            elif stored is None and applied is None and workload.replicas > 1 and (manager := _applier(workload)):
                yield finding(
                    "the API server dropped maxUnavailable",
                    f"managedFields show that {manager} applied it, but not its value; 1 would change nothing",
                    proof=Observed(f"{manager} applied it, but the StatefulSet does not have it"),
                    severity="note",
                )
        elif not scope.evidence.kubernetes.has(MAX_UNAVAILABLE) and (fix := one_pod_at_a_time(workload)):
            yield finding(
                f"Kubernetes {scope.evidence.known_version or DEFAULT} drops maxUnavailable: {stored}",
                f"the feature gate {MAX_UNAVAILABLE.name} is off by default in this version",
                simulation=partial(_simulate_dropping, workload.ref, scope.evidence.known_version is not None),
                fix=Fix(FIX_TITLE, fix.edits, risk=CAVEAT),
            )


def _applier(workload: AuditedWorkload) -> str:
    """Return the manager that set the field by server-side apply; "" if none did.

    The server notes the fields before it drops any. Each Apply renews its entry; that of an Update may be long out of date.
    """
    writes = (w for w in spec_writes(workload.obj) if w.operation == "Apply")
    return next((w.manager for w in writes if UNAVAILABLE_FIELD.removeprefix("spec.") in w.fields), "")


def _means_several(value: object, replicas: int) -> bool:
    """The check "schema" reports invalid values."""
    if isinstance(value, int) or (isinstance(value, str) and re.fullmatch(r"\d+%", value)):
        return min(max_unavailable(value, replicas), replicas) > 1
    return False


def _after_upgrade(trial: Trial) -> Simulated:
    proof = UPDATES(replace(trial, simulator=trial.simulator.at(UPGRADED)))
    return replace(proof, text=f"once it is applied to Kubernetes {UPGRADED}, {proof.text}")


def _when_applied_again(ref: ObjectRef, value: int | str | None, seen: Observed, trial: Trial) -> Proof:
    obj = next(o for o in trial.objects if ObjectRef.of(o) == ref)
    again = _with_max_unavailable(obj, value)
    objects, undo = apply_actions(trial.objects, [again]), _with_max_unavailable(again.new, None)
    with suppress(RehearsalError):
        if not (proof := _after_upgrade(replace(trial, objects=objects, changes=(undo,)))).is_harmless:
            return replace(proof, fix_helps=False)  # the fix is in a manifest that was not read
    return seen


def _simulate_dropping(ref: ObjectRef, is_version_known: bool, trial: Trial) -> Simulated:
    if not (proof := _after_upgrade(trial)).is_harmless or not is_version_known:
        return proof
    before, after = (_stored(ref, trial, objects) for objects in (trial.objects, trial.fixed))
    if "maxUnavailable" in before:
        return refuted("the API server has kept the field", "create")
    text = "the API server silently stores the StatefulSet without it"
    return Simulated(text, "create", "dropped", "stored as written", fix_helps=before == after)


def _stored(ref: ObjectRef, trial: Trial, objects: Sequence[Obj]) -> Obj:
    """Return the rolling update of the StatefulSet as the simulated API server stores it. Raises StatusError."""
    obj = next(o for o in objects if ObjectRef.of(o) == ref)
    created = (
        trial.simulator.empty().client().create(SETS, {**obj, "metadata": {"name": ref.name, "namespace": "default"}})
    )
    return rolling_update(created["spec"])
