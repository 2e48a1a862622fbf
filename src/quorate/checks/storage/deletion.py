"""Checks of what a deletion destroys, leaves behind or waits for."""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial

from quorate.checks import misconfigurations
from quorate.checks.backup_status import newest_backup
from quorate.checks.check import check
from quorate.checks.finalizers import BUILT_IN, FinalizerOwner
from quorate.checks.misconfigurations import retain_volume
from quorate.checks.resources import AUTOSCALERS, CLAIMS, PODS, SETS, VOLUMES
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.storage.claims import (
    claim_sources,
    claims_of_members,
    class_of,
    deleting_rules,
    names_in,
    retains_volumes,
    size_text,
    volumes_of_claims,
)
from quorate.checks.storage.simulations import NAMESPACE, bound_claim, new_class, plain_claim, plain_set, started
from quorate.checks.trial import Trial, built_in_drill, consequence
from quorate.drills.errors import RehearsalError
from quorate.kube import Obj, quantity
from quorate.kube.claims import CLAIM_PROTECTION, NO_PROVISIONER, capacity, storage_class_name
from quorate.kube.clock import DAY, HOUR, MINUTE, Duration, Instant
from quorate.kube.objects import name_of, spec_of, status_of
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.kube.pod import is_terminating
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration
from quorate.kube.volume_snapshots import SNAPSHOTS
from quorate.model.command import quorate
from quorate.model.events import created_at, deleted_at, instant
from quorate.model.finding import Finding, Observed, Simulated, refuted
from quorate.model.fix import Edit, Fix, Manual, ObjectRef, edit
from quorate.model.operators.fixes import as_resource_fix
from quorate.model.storage.claim_usage import (
    DELETE_AFTER,
    DELETED,
    TEMPLATE_GONE,
    Claim,
    claims_of,
    marked_until,
    released_volumes,
)
from quorate.model.upgrades.pruning import RETENTION, is_protected
from quorate.model.upgrades.renames import Rename, renames_among
from quorate.model.wording import join_words, plural, verb

# reclaim-deletes

POLICY = "persistentVolumeReclaimPolicy"
TEMPORARY = lazy_regex(
    r"(?:^|-)(?:ci|dev|e2e|ephemeral|[mp]r-?\d+|preview|sandbox|scratch|temp|test|testing|tmp)(?:-|$)"
)
LEFT_OVER = (
    "the volume of a deleted PVC then remains and costs money until you delete it; quorate claims lists such volumes"
)


@check(
    "reclaim-deletes",
    "Deleting a PVC deletes the data",
    severity="warning",
    reads="the reclaim policy of the volumes, or for manifests of the StorageClass; the newest backup",
    proof="deletes a PVC in a simulated cluster. A note if the cluster's backups are unknown",
    fix="set the reclaim policy to Retain, or schedule a backup",
    not_reported="a recent or scheduled backup; caches; temporary namespaces such as ci, preview or pr-123; a class "
    "that is not in the manifests",
    reference="concepts/storage/persistent-volumes/#reclaiming",
    needs=(SETS, CLAIMS, VOLUMES),
)
def reclaim_deletes(scope: Scope) -> Iterator[Finding]:
    """The reclaim policy is Delete and there is no recent backup. Deleting a PVC, or its namespace, destroys the data
    permanently.
    """
    if TEMPORARY.search(scope.namespace):
        return
    for workload in scope.with_data:
        if any(map(deleting_rules, workload.peers)) or workload.recognised.keeps_only:
            continue  # retention-deletes says more, or there is nothing to back up
        finding = _of_volumes(workload) if scope.is_live else _of_class(workload)
        if finding is not None and newest_backup(workload).state not in ("fresh", "scheduled"):
            yield finding


def _of_volumes(workload: AuditedWorkload) -> Finding | None:
    volumes = volumes_of_claims(workload.scope, (c for peer in workload.peers for c in claims_of_members(peer)))
    names = {name_of(v): v for v in volumes if v["spec"].get(POLICY) == "Delete"}
    if not names:
        return None
    backup = newest_backup(workload)
    is_unknown = backup.state == "unknown"
    return workload.finding(
        "spec.volumeClaimTemplates" if workload.kind == "StatefulSet" else "spec.template.spec.volumes",
        f"reclaim policy Delete on {plural(len(names), 'volume')}, and no recent backup{' was found' if is_unknown else ''}",
        f"{POLICY} is Delete: {join_words(names)}",
        f"newest backup: {backup.text}",
        simulation=partial(_simulate_claim_deletion, new_class("default")),
        fix=Fix(
            "set the reclaim policy of the volumes to Retain, or back them up",
            tuple(map(retain_volume, names.values())),
            risk=f"{LEFT_OVER}. New volumes still get the policy of the StorageClass",
        ),
        severity="note" if is_unknown else "warning",
    )


def _of_class(workload: AuditedWorkload) -> Finding | None:
    sources = (s for peer in workload.peers for s in claim_sources(peer) if not s.obj["spec"].get("volumeName"))
    classes = (c for s in sources if (c := class_of(workload.scope, s.obj)) and c.get("provisioner") != NO_PROVISIONER)
    storage_class = next((c for c in classes if c.get("reclaimPolicy") != "Retain"), None)
    if storage_class is None:
        return None
    written = "Delete" if storage_class.get("reclaimPolicy") else "absent, which means Delete"
    return Finding(
        subject=ObjectRef.of(storage_class),
        field="reclaimPolicy",
        message=f"reclaimPolicy is Delete, and the manifests have no backup of {workload.title}",
        evidence=(f"reclaimPolicy is {written}",),
        simulation=partial(_simulate_claim_deletion, storage_class),
        fix=Fix(
            "set reclaimPolicy: Retain, or schedule a backup",
            (edit(storage_class, {"reclaimPolicy": "Retain"}),),
            risk=f"{LEFT_OVER}. Existing volumes keep their policy",
            immutable="reclaimPolicy",
        ),
    )


def _simulate_claim_deletion(storage_class: Obj, trial: Trial) -> Simulated:
    if _keeps_volume(trial, storage_class):
        return refuted("the volume of a deleted PVC remains", "claim-deletion", "kept", "kept")
    is_kept = _keeps_volume(trial, {**storage_class, "reclaimPolicy": "Retain"})
    text = "deleting a PVC deletes its volume and the data"
    return Simulated(text, "claim-deletion", "lost", "kept" if is_kept else "lost", fix_helps=is_kept)


def _keeps_volume(trial: Trial, storage_class: Obj) -> bool:
    world, claim = bound_claim(trial, storage_class)
    world.client().delete(CLAIMS, NAMESPACE, name_of(claim))
    world.run_for(MINUTE)
    return world.reader.get(VOLUMES, "", claim["spec"]["volumeName"]) is not None


# retention-deletes


@check(
    "retention-deletes",
    "Scaling down or deleting the StatefulSet deletes its data",
    severity="error",
    reads="persistentVolumeClaimRetentionPolicy, the reclaim policy of the volumes, autoscalers",
    proof="simulates the drill scale-down-up, or scales a single replica to 0. If other replicas keep the data, it "
    "scales to 0 or deletes the StatefulSet: a warning",
    fix="set whenScaled and whenDeleted to Retain",
    not_reported="caches and other software with disposable volumes; volumes with the reclaim policy Retain",
    reference="concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention",
)
def retention_deletes(scope: Scope) -> Iterator[Finding]:
    """The persistentVolumeClaimRetentionPolicy deletes the PVCs, and with them the data, when the StatefulSet is scaled
    down or deleted.
    """
    for workload in (w for w in scope.stateful_sets if w.keeps_data):
        rules = deleting_rules(workload)
        if not rules or retains_volumes(workload):
            continue
        change = edit(workload.obj, {"spec": {RETENTION: dict.fromkeys(rules, "Retain")}})
        if workload.made_from:
            yield from _deleted_with_resource(workload, change)
            continue
        autoscaler = _autoscaler(workload) if "whenScaled" in rules else ""
        kept = workload.recognised.keeps_only
        yield workload.finding(
            f"spec.{RETENTION}",
            f"its PVC retention policy has {' and '.join(f'{rule}: Delete' for rule in rules)}{', and an autoscaler scales it' if autoscaler else ''}",
            f"{RETENTION} deletes its PVCs; their volumes are not known to be retained",
            *filter(None, [autoscaler]),
            simulation=ClaimsDeleted(
                plain_set(workload, claim_sources(workload)[0]), tuple(rules), _is_alone(workload), kept
            ),
            severity="warning" if kept else "error",
            fix=Fix(
                f"set {' and '.join(rules)} to Retain",
                (change,),
                risk="no pod restarts. Leftover PVCs then cost money until you delete them; quorate claims lists them",
            ),
        )


def _deleted_with_resource(workload: AuditedWorkload, change: Edit) -> Iterator[Finding]:
    """Many operators delete PVCs by default, and have no field to turn that off."""
    translation = workload.translation
    if translation is None or is_protected(translation.resource.obj):
        return
    keep = "set the reclaim policy of its volumes to Retain, or stop your GitOps tool from pruning the resource"
    fix = Fix("keep the PVCs when the resource is deleted", (change,))
    has_field = bool(as_resource_fix(fix, [translation]).edits)
    yield workload.finding(
        f"spec.{RETENTION}",
        f"deleting {workload.operator} also deletes its PVCs, even when a GitOps tool prunes it",
        "their volumes are not known to be retained",
        proof=Observed(f"in the source code of {translation.operator.name} {translation.operator.version}"),
        fix=fix if has_field else Fix(keep),
        severity="warning" if has_field else "note",
    )


def _is_alone(workload: AuditedWorkload) -> bool:
    return workload.application is not None and workload.application.is_single and workload.application.is_known


def _autoscaler(workload: AuditedWorkload) -> str:
    for autoscaler in workload.scope.list(AUTOSCALERS):
        target = spec_of(autoscaler).get("scaleTargetRef") or {}
        if (target.get("kind"), target.get("name")) == ("StatefulSet", workload.name):
            return f"HorizontalPodAutoscaler {name_of(autoscaler)} may scale it down at any time"
    return ""


def _scale_down_up(trial: Trial) -> Simulated | None:
    """Compare the lost writes, not the verdicts: a server that is scaled away may be missed with any policy."""
    drill = built_in_drill("scale-down-up")
    before = trial.outcome(trial.objects, drill)
    if not before.lost_writes:
        return None
    after, application = trial.outcome(trial.fixed, drill), trial.application(trial.objects)
    if after.lost_writes >= before.lost_writes:
        return None
    return Simulated(
        f"scaling down by one and up again {consequence(before, application)}",
        drill.name,
        "lost",
        "kept",
        before.reason,
        fix_helps=True,
        at_most="error" if application.is_known else "warning",
        basis=before.basis,
    )


@dataclass(frozen=True, slots=True)
class ClaimsDeleted:
    """A Simulation.

    rules      those of the retention policy that say Delete
    is_alone   whether it is known software with one member: the drill scales no StatefulSet to 0, but any scale-down of this one does
    """

    stateful_set: Obj
    rules: tuple[str, ...]
    is_alone: bool
    keeps_only: str

    def __call__(self, trial: Trial) -> Simulated:
        if "whenScaled" in self.rules and not self.is_alone:
            with suppress(RehearsalError):  # what follows needs no more than the volumeClaimTemplate
                if (proof := _scale_down_up(trial)) is not None:
                    return proof
        action = "scaling it to 0" if "whenScaled" in self.rules else "deleting the StatefulSet"
        if self._keeps_volume(trial, "Delete"):
            return refuted(f"{action} leaves the volumes", "set-removal", "kept", "kept")
        is_kept = self._keeps_volume(trial, "Retain")
        return Simulated(
            f"{action} deletes the volumes with {self.keeps_only or 'all data'}",
            "set-removal",
            "lost",
            "kept" if is_kept else "lost",
            fix_helps=is_kept,
            at_most="error" if self.is_alone and "whenScaled" in self.rules else "warning",
        )

    def _keeps_volume(self, trial: Trial, policy: str) -> bool:
        fields = {RETENTION: dict.fromkeys(self.rules, policy), "volumeClaimTemplates": [plain_claim("data")]}
        world = started(
            trial, apply_merge_patch(self.stateful_set, {"spec": fields}), [new_class("default", as_default=True)]
        )
        name = name_of(self.stateful_set)
        if "whenScaled" in self.rules:
            world.client().patch(SETS, NAMESPACE, name, {"spec": {"replicas": 0}})
        else:
            world.client().delete(SETS, NAMESPACE, name)
        world.run_for(2 * MINUTE)
        return bool(list(world.reader.list(VOLUMES)))


# claim-unused

UNUSED_FOR = DAY
REASONS = {
    "scaled down": "{owner} was scaled down",
    DELETED: "{owner} was deleted",
    TEMPLATE_GONE: "{owner} no longer has this volumeClaimTemplate",
}


@check(
    "claim-unused",
    "Unused PVCs",
    severity="warning",
    reads="PVCs with an ordinal beyond spec.replicas, PVCs of deleted StatefulSets, the condition Unused",
    proof="observed in the objects",
    fix="mark them with `quorate claims mark`; later `quorate claims delete` backs them up and deletes them",
    not_reported="StatefulSets at 0 replicas or with an autoscaler; PVCs that a CronJob uses, unused for less than a "
    "day, or marked to be kept; other PVCs without the condition Unused",
    reference="concepts/workloads/controllers/statefulset/#stable-storage",
    needs=(SETS, PODS, CLAIMS),
    live=True,
    any_object=True,
)
def claim_unused(scope: Scope) -> Iterator[Finding]:
    """A PVC is left over from a scale-down or from a deleted StatefulSet. Its volume still costs money: a note. If a new
    StatefulSet seems to have taken its place, it may have the only copy of the data: a warning.
    """
    if not scope.namespace or not scope.list(CLAIMS):
        return
    targets = (spec_of(a).get("scaleTargetRef") or {} for a in scope.list(AUTOSCALERS))
    autoscaled = {f"{t.get('kind')}/{t.get('name')}" for t in targets}
    by_owner: dict[str, list[Claim]] = {}
    every = claims_of(scope.evidence, scope.namespace)
    renames = renames_among(every)
    yield from (_renamed(scope, rename) for rename in renames)
    needed = {name_of(claim.obj) for rename in renames for claim in rename.old}
    for claim in (c for c in every if name_of(c.obj) not in needed):
        if _is_left_over(scope, claim) and claim.owner not in autoscaled:
            by_owner.setdefault(claim.owner, []).append(claim)
    for claims in by_owner.values():
        yield _unused(scope, sorted(claims, key=lambda c: name_of(c.obj)))


def _renamed(scope: Scope, rename: Rename) -> Finding:
    ref = ObjectRef("StatefulSet", scope.namespace, rename.owner.partition("/")[2])
    return Finding(
        subject=ref,
        field="spec.volumeClaimTemplates",
        message=rename.sentence.replace(rename.owner, "it"),
        evidence=tuple(_state(scope, c) for c in rename.old[:10]),
        proof=Observed(rename.likeness),
        fix=rename.fix,
        workload=ref,
        severity="warning",
    )


def _is_left_over(scope: Scope, claim: Claim) -> bool:
    if claim.users or is_terminating(claim.obj) or not claim.obj["spec"].get("volumeName"):
        return False
    if (claim.delete_after or 0) > scope.now or (claim.since is not None and scope.now - claim.since < UNUSED_FOR):
        return False
    return claim.idle in REASONS or (claim.exact and not claim.owner)


def _unused(scope: Scope, claims: list[Claim]) -> Finding:
    names, (kind, _, name) = names_in(c.obj for c in claims), claims[0].owner.partition("/")
    workload = scope.workload(ObjectRef(kind, scope.namespace, name))
    size = size_text(sum(quantity.value(c.size) for c in claims))
    reason = REASONS.get(claims[0].idle, "Kubernetes reports the condition Unused").format(owner=f"{kind} {name}")
    is_in_doubt = claims[0].idle == "scaled down" and not scope.was_read(AUTOSCALERS)
    doubt = ("the autoscalers were not read: one may scale it up again",) if is_in_doubt else ()
    unmarked = names_in(c.obj for c in claims if c.delete_after is None)
    mark = Manual(quorate("claims", "mark", *unmarked, n=scope.namespace).followed_by("--keep-for", "30d"))
    return Finding(
        subject=workload.ref if workload is not None else ObjectRef.of(claims[0].obj),
        field="spec.replicas" if workload is not None else "spec",
        message=f"{plural(len(claims), 'PVC')} with {size} {verb(len(claims), 'is')} unused: {join_words(names)}",
        evidence=(*(_state(scope, c) for c in claims[:10]), *doubt),
        proof=Observed(reason),
        fix=Fix(
            "if the data is not needed, mark the PVCs; after the waiting period quorate claims delete backs them up and deletes them",
            (quorate("claims", *names, n=scope.namespace), *([mark] if unmarked else [])),
            risk="after a scale-up, a pod gets its old data back only if its PVC still exists"
            if claims[0].member
            else "",
        ),
        workload=workload.ref if workload is not None else None,
        severity="note",
    )


def _state(scope: Scope, claim: Claim) -> str:
    since = (
        ""
        if claim.since is None
        else f" for {'' if claim.exact else 'at least '}{human_duration(scope.now - claim.since)}"
    )
    return f"{name_of(claim.obj)}: {claim.size}, unused{since}"


# volume-released

KEPT_FOR = 30 * DAY
"""As long as quorate claims mark keeps a PVC."""


@check(
    "volume-released",
    "Released PersistentVolumes",
    severity="note",
    reads="PersistentVolumes in the phase Released, and since when",
    proof="observed in the objects",
    fix="list them with `quorate claims`, and ask their owners",
    not_reported=f"released less than 30 days ago, or before the date in the annotation {DELETE_AFTER}",
    reference="concepts/storage/persistent-volumes/#retain",
    needs=(VOLUMES,),
    live=True,
    any_object=True,
)
def volume_released(scope: Scope) -> Iterator[Finding]:
    """A retained PersistentVolume has outlived its PVC. No new PVC can bind to it, and it costs money until it is
    deleted manually.
    """
    if scope.namespace:
        return  # The namespace of a volume's PVC may be gone.
    by_class: dict[str, list[Obj]] = {}
    for volume in (v for n in scope.evidence.namespaces or ("",) for v in released_volumes(scope.evidence, n)):
        is_retained = volume["spec"].get(POLICY) == "Retain" and not is_terminating(volume)
        if is_retained and _kept_until(volume) <= scope.now:
            by_class.setdefault(storage_class_name(volume), []).append(volume)
    for name, volumes in by_class.items():
        yield _released(scope, name, sorted(volumes, key=lambda v: _released_at(v) or 0))


def _released_at(volume: Obj) -> Instant | None:
    """Kubernetes records it from 1.29 on."""
    return instant(volume["status"].get("lastPhaseTransitionTime"))


def _kept_until(volume: Obj) -> Instant:
    since = _released_at(volume) or created_at(volume) or 0
    return marked_until(volume) or since + KEPT_FOR


def _released(scope: Scope, storage_class: str, volumes: list[Obj]) -> Finding:
    count, size = len(volumes), size_text(sum(quantity.value(capacity(v)) for v in volumes))
    namespaces = scope.evidence.namespaces or ()
    return Finding(
        subject=ObjectRef.of(volumes[0]),
        field="status.phase",
        message=f"{plural(count, 'retained volume')}{f' of StorageClass {storage_class}' if storage_class else ''} with {size} {verb(count, 'has')} no PVC",
        evidence=tuple(f"{name_of(v)}: {capacity(v)}, {_history(scope, v)}" for v in volumes[:10]),
        proof=Observed(f"{'it' if count == 1 else 'the oldest'} {_history(scope, volumes[0])}"),
        fix=Fix(
            "ask the owner of the former PVC whether the data is still needed",
            (quorate("claims", n=namespaces[0]) if len(namespaces) == 1 else quorate("claims", A=True),),
            risk="the volume may be the last copy of its data. Deleting the PersistentVolume does not delete the disk or stop its cost",
        ),
    )


def _history(scope: Scope, volume: Obj) -> str:
    claim, since = volume["spec"].get("claimRef") or {}, _released_at(volume)
    ago = "" if since is None else f" {human_duration(scope.now - since)} ago"
    return f"was released by {claim.get('namespace')}/{claim.get('name')}{ago}"


# finalizer-stuck

STUCK_FOR = HOUR


@check(
    "finalizer-stuck",
    "Deletion is stuck on a finalizer",
    severity="warning",
    reads="terminating StatefulSets, pods, PVCs, volumes and VolumeSnapshots; the controllers of their finalizers",
    proof="observed in the objects",
    fix="get the controller running again; never remove the finalizer",
    not_reported="a PVC that a pod still uses; a volume that is still bound; deletions that began less than an hour ago",
    reference="concepts/overview/working-with-objects/finalizers/",
    needs=(SETS, PODS, CLAIMS),
    live=True,
    any_object=True,
)
def finalizer_stuck(scope: Scope) -> Iterator[Finding]:
    """An object is stuck in Terminating because its controller does not remove a finalizer. A pod or PVC in this state
    is not replaced.
    """
    kept: dict[FinalizerOwner, list[Obj]] = {}
    for obj in (o for o in _objects(scope) if _age(scope, o) >= STUCK_FOR and not _is_in_use(scope, o)):
        owner = misconfigurations.finalizer_stuck(scope.evidence, obj)
        # The other built-in finalizers wait for dependents, or for another finalizer.
        if owner is not None and (owner.finalizer not in BUILT_IN or owner.finalizer == CLAIM_PROTECTION):
            kept.setdefault(owner, []).append(obj)
    for owner, objects in kept.items():
        yield _stuck(scope, owner, sorted(objects, key=lambda o: -_age(scope, o)))


def _objects(scope: Scope) -> Iterator[Obj]:
    if scope.namespace:
        yield from (*scope.list(SETS), *scope.list(CLAIMS), *scope.list(SNAPSHOTS))
        yield from (pod for workload in scope.workloads for pod in workload.pods)
        return
    namespaces = scope.evidence.namespaces
    for volume in scope.list(VOLUMES):
        if namespaces is None or (volume["spec"].get("claimRef") or {}).get("namespace") in namespaces:
            yield volume


def _age(scope: Scope, obj: Obj) -> Duration:
    return scope.now - (deleted_at(obj) or scope.now)


def _is_in_use(scope: Scope, obj: Obj) -> bool:
    """A finished pod keeps its PVC, too."""
    if obj["kind"] == "PersistentVolumeClaim":
        return bool(scope.evidence.objects.indexed(PODS, "claim", f"{scope.namespace}/{name_of(obj)}"))
    return bool(obj["kind"] == "PersistentVolume" and status_of(obj).get("phase") == "Bound")


def _stuck(scope: Scope, owner: FinalizerOwner, objects: list[Obj]) -> Finding:
    refs, finalizer, state, fix = [ObjectRef.of(o) for o in objects], owner.finalizer, owner.text, owner.fix
    if finalizer == CLAIM_PROTECTION:
        state = "no pod uses the PVC"
        fix = replace(fix, title="check kube-controller-manager: it must remove this finalizer")
    more = f", and that of {len(refs) - 1} more" if len(refs) > 1 else ""
    return Finding(
        subject=refs[0],
        field="metadata.finalizers",
        message=f"finalizer {finalizer} has blocked its deletion for {human_duration(_age(scope, objects[0]))}{more}",
        evidence=(f"being deleted: {join_words(ref.argument for ref in refs)}",),
        proof=Observed(state),
        fix=fix,
    )
