"""Change the volumes of a StatefulSet, or another immutable field.

The members are moved to new volumes (move.py), or their PVCs are expanded, one at a time and the highest ordinal first.
Then the StatefulSet is deleted with --cascade=orphan and recreated with the new fields; it adopts the running pods.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from functools import partial
from typing import Any

from quorate.change import expansion, move
from quorate.change.rebind import HELD
from quorate.engine import record
from quorate.engine.first_answers import Recorded
from quorate.engine.group_view import GroupView
from quorate.engine.restarts import Restarts, data_lost_with, until_budget_allows
from quorate.engine.steps import (
    Act,
    Ask,
    Decision,
    Do,
    Done,
    Machine,
    RefusedError,
    Stop,
    SwitchOver,
    Wait,
    WhichNodes,
    until_all,
)
from quorate.engine.view import SetView, open_rollout
from quorate.kube import Obj
from quorate.kube.budgets import holds_orphans
from quorate.kube.claims import (
    BETA_CLASS,
    has_failed_to_expand,
    is_growing,
    requested_storage,
    storage_class_name,
    volume_name,
)
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.names import SERVER_FIELDS
from quorate.kube.objects import (
    annotations_of,
    field_at,
    finalizers_of,
    is_controlled_by,
    name_of,
    owners_of,
    spec_of,
    status_of,
    with_metadata,
    with_spec,
    without,
)
from quorate.kube.pod import claim_names, is_ready, is_terminating
from quorate.kube.quantity import compare
from quorate.kube.stateful_sets import (
    FROZEN,
    claim_templates,
    is_on_delete,
    is_unobserved,
    min_ready_seconds,
    ordinals,
    parse_pod_name,
    pod_name,
    template_names,
)
from quorate.model.command import quorate
from quorate.model.fix import Create, Delete, merge_difference
from quorate.model.upgrades.revisions import revision_of
from quorate.model.wording import verb

# Replacing a StatefulSet by one with other immutable fields, while its pods and PVCs stay.


IMMUTABLE = ("serviceName", "podManagementPolicy")
"""The fields that can be changed beside the claim templates. Another selector would orphan the pods."""
CLASS = ".storageClassName"
"""Follows the name of a claim template in the name of a field."""


def manifest_of(obj: Obj) -> Obj:
    """Return a StatefulSet without what the server sets."""
    meta = without(obj["metadata"], *SERVER_FIELDS)
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": meta, "spec": obj["spec"]}


def with_changes(manifest: Obj, sizes: dict[str, str], fields: Obj, added: Sequence[Obj] = ()) -> Obj:
    """Return the manifest with these storage requests by claim template, these fields of the spec, and further volumes.

    added   {"name", "size", "path", "container"} for each
    """
    for volume in added:
        manifest = _with_volume(manifest, volume)
    templates = [_with_size(t, sizes.get(name_of(t))) for t in claim_templates(manifest)]
    templates = [_with_class(t, c) if (c := fields.get(name_of(t) + CLASS)) else t for t in templates]
    spec = {**manifest["spec"], **{name: value for name, value in fields.items() if name in IMMUTABLE}}
    return {**manifest, "spec": {**spec, "volumeClaimTemplates": templates} if templates else spec}


def _with_volume(manifest: Obj, volume: Obj) -> Obj:
    spec, template = manifest["spec"], manifest["spec"]["template"]
    present = spec.get("volumeClaimTemplates") or []
    usual = {"accessModes": ["ReadWriteOnce"], "volumeMode": "Filesystem"}
    kept = {
        k: v for k, v in (present[0]["spec"] if present else {}).items() if k in ("accessModes", "storageClassName")
    }
    claim = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": volume["name"]},
        "spec": {**usual, **kept, "resources": {"requests": {"storage": volume["size"]}}},
    }
    mount = {"name": volume["name"], "mountPath": volume["path"]}
    containers = [
        {**c, "volumeMounts": [*(c.get("volumeMounts") or ()), mount]} if c["name"] == volume["container"] else c
        for c in template["spec"]["containers"]
    ]
    template = with_spec(template, containers=containers)
    return with_spec(manifest, template=template, volumeClaimTemplates=[*present, claim])


def without_mounts(template: Obj, names: Collection[str]) -> Obj:
    """Return a pod template whose containers do not mount these volumes."""
    containers = []
    for container in template["spec"]["containers"]:
        mounts = [m for m in container.get("volumeMounts") or () if m["name"] not in names]
        rest = without(container, "volumeMounts")
        containers.append({**rest, "volumeMounts": mounts} if mounts else rest)
    return with_spec(template, containers=containers)


def lacks_volumes(pod: Obj, obj: Obj) -> bool:
    """Whether a running pod has no volume of a claim template of its StatefulSet. It only gets one when it is recreated."""
    names = {v["name"] for v in pod["spec"].get("volumes") or () if "persistentVolumeClaim" in v}
    return not names.issuperset(template_names(obj))


def _with_size(template: Obj, size: str | None) -> Obj:
    if size is None:
        return template
    resources = template["spec"].get("resources") or {}
    requests = {**(resources.get("requests") or {}), "storage": size}
    return with_spec(template, resources={**resources, "requests": requests})


def _with_class(template: Obj, name: str) -> Obj:
    """The beta annotation takes precedence, so the class goes where the template has it."""
    if BETA_CLASS in annotations_of(template):
        return with_metadata(template, annotations=annotations_of(template) | {BETA_CLASS: name})
    return with_spec(template, storageClassName=name)


def frozen(manifest: Obj) -> Obj:
    """Return the manifest with a partition that restarts no pod, and with PVCs that outlive the StatefulSet."""
    spec = manifest["spec"]
    strategy = spec.get("updateStrategy") or {}
    if strategy.get("type", "RollingUpdate") == "RollingUpdate":
        rolling = {**(strategy.get("rollingUpdate") or {}), "partition": FROZEN}
        spec = {**spec, "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": rolling}}
    return {**manifest, "spec": {**spec, "persistentVolumeClaimRetentionPolicy": keeping(spec)}}


def keeping(spec: Obj) -> Obj:
    """Return the retention policy with PVCs that outlive their StatefulSet."""
    return {"whenScaled": "Retain", **(spec.get("persistentVolumeClaimRetentionPolicy") or {}), "whenDeleted": "Retain"}


def has_same_immutable_fields(obj: Obj, manifest: Obj) -> bool:
    """Whether a live StatefulSet has the claim templates and other immutable fields of a manifest."""
    live, wanted = obj["spec"], manifest["spec"]
    return all(live.get(f) == wanted.get(f) for f in IMMUTABLE) and _templates(obj) == _templates(manifest)


def _templates(obj: Obj) -> list[tuple[str, str, Obj]]:
    return [(name_of(t), storage_class_name(t), t["spec"]) for t in claim_templates(obj)]


# Pods that a drain could evict while their StatefulSet does not exist, so that nothing would recreate them.
#
# A PDB with `maxUnavailable` or a percentage allows no eviction of pods without a controller, as the expected count is
# unknown. One with an integer `minAvailable` still allows them.

DRAINING = ("ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted")
"""The taints of node autoscalers, which drain a node without a cordon."""
DRAIN_HINT = "wait for the drain to finish; if no drain is running, add --ignore-cordons"


def check_drains(view: SetView, nodes: Sequence[Obj]) -> None:
    """Raise RefusedError if a drain could evict a pod."""
    if exposed := ", ".join(_exposed(view, nodes)):
        raise RefusedError(
            f"a drain may evict {exposed} while {view.ref.argument} is being recreated, when nothing replaces a "
            f"pod, and no PodDisruptionBudget with maxUnavailable prevents that: {DRAIN_HINT}"
        )


def unless_drained(view: SetView, delete: Do, nodes: Sequence[Obj]) -> Do | Wait:
    """Return the deletion of the StatefulSet, or the wait before it: a drain may have begun while the PVCs were expanded."""
    exposed = ", ".join(_exposed(view, nodes))
    return Wait(f"until no drain can evict {exposed}", 10 * MINUTE, DRAIN_HINT) if exposed else delete


def _exposed(view: SetView, nodes: Sequence[Obj]) -> Iterator[str]:
    drained = {name_of(n): state for n in nodes if (state := _drain_of(spec_of(n)))}
    for _, pod in sorted(view.pods.items()):
        node = pod["spec"].get("nodeName")
        if node in drained and not any(holds_orphans(b["spec"]) for b in view.budgets_of(pod)):
            yield f"{name_of(pod)} ({node} {drained[node]})"


def _drain_of(spec: Obj) -> str:
    taint = next((t["key"] for t in spec.get("taints") or () if t["key"] in DRAINING), "")
    return "is cordoned" if spec.get("unschedulable") else f"has the taint {taint}" if taint else ""


# Restarting the pods of a StatefulSet that was recreated with an additional claim template.


def give_volumes(view: SetView, obj: Obj, change: "Change") -> Decision | None:
    """Return the next step for pods without a volume of each claim template; None if all have them.

    Until the lowest of them is recreated, the controller fails to update it, and does nothing for the others. So this command
    restarts them, the lowest ordinal first.
    """
    members = ordinals(obj)
    lacking = [i for i in members if i in view.pods and lacks_volumes(view.pods[i], obj)]
    if not lacking:
        return None
    lowest, name = view.pods[lacking[0]], pod_name(view.name, lacking[0])
    if not is_controlled_by(lowest, obj) and not is_terminating(lowest):
        return Wait(f"until {view.ref.argument} has adopted its pods")
    if lost := [pod_name(view.name, i) for i in members if i > lacking[0] and i not in view.pods]:
        return Stop(
            f"{', '.join(lost)} cannot be recreated until {name} is restarted, and both must not be down together. "
            f"Abort, which recreates {', '.join(lost)} immediately, and start again"
        )
    if is_terminating(lowest):
        return Wait(f"until {name} is ready", 10 * MINUTE, "pods are restarted one at a time", about=(lowest,))
    if waiting := _until_others_available(view, obj, lacking[0]):
        return waiting
    return _restart(view, change, lacking, f"restart {name} with its new volume")


def take_volumes_back(view: SetView, obj: Obj, change: "Change") -> Decision | None:
    """Return the next step of an abort for the pods that have an added volume; None if none has.

    The controller would restart them without asking the members, so this command does, before it lowers the partition.
    """
    added = {volume["name"] for volume in change.added}
    pods = {i: view.pods[i] for i in view.members if i in view.pods}
    pending = [i for i, pod in pods.items() if any(v["name"] in added for v in pod["spec"].get("volumes") or ())]
    if not (change.aborting and pending):
        return None
    if leaving := [name_of(pods[i]) for i in pending if is_terminating(pods[i])]:
        return Wait(until_all(leaving, "replaced"), 10 * MINUTE, about=view.pods_named(leaving))
    if not all(is_controlled_by(pods[i], obj) for i in pending):
        return Wait(f"until {view.ref.argument} has adopted its pods")
    # A pod that does not start with the new volume goes first, and waits for no other.
    pending.sort(key=lambda i: (not view.unready([i]), -i))
    if not view.unready(pending) and (waiting := _until_others_available(view, obj, pending[0])):
        return waiting
    return _restart(view, change, pending, f"restart {view.members[pending[0]]} without the added volume")


def _until_others_available(view: SetView, obj: Obj, ordinal: int) -> Wait | None:
    others = [i for i in view.members if i != ordinal]
    if unready := view.unready(others):
        hint = "pods are restarted one at a time"
        return Wait(until_all(unready, "ready"), 10 * MINUTE, hint, about=_with_claims(view, unready))
    seconds = min_ready_seconds(obj)
    for other in others:
        if left := view.time_until_ready_for(other, seconds):
            until = f"until {view.members[other]} has been ready for minReadySeconds"
            return Wait(until, 10 * MINUTE + seconds * SECOND, at_least=left)
    return None


def _restart(view: SetView, change: "Change", pending: Sequence[int], summary: str) -> Ask | Stop:
    """Return the next step towards restarting the first of the `pending` pods."""
    if reason := next(view.dying_claims(pending[:1]), None):
        return Stop(reason)
    names = [view.members[i] for i in pending]

    def gated(group: GroupView) -> Do | Wait | SwitchOver | Act | Stop:
        pod = view.pods[pending[0]]
        gate = Restarts(view, group, 10 * MINUTE, change.switchover, names, ignored=change.ignored)
        budget = until_budget_allows(view, pod, gate.within) if change.budgets and is_ready(pod) else None
        delete = Do.delete(summary, pod, irreversible=data_lost_with(view, group, pending[0]))
        return gate.before_restart(names[0]) or budget or delete

    return Ask(gated, queries=change.queries)


def _with_claims(view: SetView, names: Collection[str]) -> list[Obj]:
    """Return these pods, after their PVCs that have no volume yet."""
    pods = view.pods_named(names)
    claims = (view.claims.get(name) for pod in pods for name in claim_names(pod))
    return [*(claim for claim in claims if claim is not None and not volume_name(claim)), *pods]


WRITTEN = (*IMMUTABLE, "volumeClaimTemplates", "updateStrategy", "persistentVolumeClaimRetentionPolicy")
"""The fields that a change writes."""
MAX_REPLACEMENTS = 2
"""How often the StatefulSet is replaced if another client recreates it with the old fields."""


@dataclass(frozen=True, slots=True)
class Change:
    """What the record stores.

    sizes          the wanted storage by claim template, e.g. {"data": "200Gi"}
    fields         other immutable fields of the spec with their new values
    added          further volumes, see `with_changes`
    uid            the uid of the StatefulSet from which `manifest` was taken, in this `generation`
    manifest       the StatefulSet before the change, without what the server sets
    replacements   how often the StatefulSet has been replaced
    replacing      whether the StatefulSet is about to be deleted, so that it has to be created again
    aborting       whether the user wants the old fields back
    claims_only    whether the StatefulSet keeps its claim templates: only its existing PVCs are expanded
    drains         whether the StatefulSet is only deleted while no drain can evict a pod
    queries        whether the members are queried before a pod is restarted
    switchover     whether a leader hands over before its restart
    ignored        the ids of the problems that do not hold a restart back
    budgets        whether a pod is restarted for an added volume only if its PodDisruptionBudgets allow it
    move           the fields of a move.Move, if members get new volumes
    """

    sizes: dict[str, str]
    fields: Obj
    uid: str
    generation: int
    manifest: Obj
    replacements: int = 0
    replacing: bool = False
    aborting: bool = False
    claims_only: bool = False
    added: Sequence[Obj] = ()
    drains: bool = True
    queries: bool = False
    switchover: bool = True
    ignored: Sequence[str] = ()
    budgets: bool = True
    move: Obj = field(default_factory=dict)

    @property
    def wanted(self) -> Obj:
        return self.manifest if self.aborting else with_changes(self.manifest, self.sizes, self.fields, self.added)


def begin(
    view: SetView,
    sizes: dict[str, str],
    fields: Obj,
    claims_only: bool = False,
    added: Sequence[Obj] = (),
    **settings: Any,
) -> Do:
    """Return the first write. guards.py has checked the view before. `settings`: further fields of the Change."""
    assert view.obj is not None
    change = Change(sizes, fields, "", 0, {}, claims_only=claims_only, added=added)
    return record.create(view, "resize", asdict(_taken_from(view.obj, change)) | settings)


def is_needed(view: SetView, sizes: dict[str, str], fields: Obj, claims_only: bool) -> bool:
    """Whether a PVC is smaller, or a field of the StatefulSet differs."""
    assert view.obj is not None
    claims = [
        c
        for i in ordinals(view.obj)
        for t, s in sizes.items()
        if (c := view.claim(t, i)) is not None
        if compare(requested_storage(c), s) < 0 or is_growing(c)
    ]
    manifest = manifest_of(view.obj)
    return bool(claims) or not (
        claims_only or has_same_immutable_fields(view.obj, with_changes(manifest, sizes, fields))
    )


def describe(view: SetView) -> str:
    """Return what the running change is about: "200Gi in data". Raises DamagedRecordError."""
    return _new_fields(_change(view))


def abort(view: SetView) -> Do:
    """Return the write after which the same machine rolls back as far as possible. Raises DamagedRecordError."""
    return go_on(view, aborting=True)


def settings_of(view: SetView) -> Recorded | None:
    """Return `queries` and `switchover` of the change in progress, if it has pods to restart. Raises DamagedRecordError."""
    change = _change(view)
    return (
        Recorded(change.queries, change.switchover) if (change.added or change.move) and not view.is_missing else None
    )


def go_on(view: SetView, of_move: Mapping[str, Any] = {}, **settings: Any) -> Do:
    """Return the write after which the change continues with these fields of its Move and the Change. Raises DamagedRecordError."""
    change = _change(view)
    content = asdict(replace(change, move=change.move and {**change.move, **of_move})) | settings
    return record.update(view, "record how the change continues", content)


def decide(view: SetView) -> Decision:
    """Return the next step. Raises DamagedRecordError."""
    if view.record is None:
        return _without_record(view)
    change, obj, label = _change(view), view.obj, view.ref.argument
    if obj is None and not (change.replacing or change.aborting):
        return Wait(f"until {label} exists again", MINUTE, "another client deleted it; abort to recreate it as it was")
    if obj is None:
        return Do(f"recreate {label} with {_new_fields(change)}", Create(view.ref, frozen(change.wanted)))
    if is_terminating(obj):
        return Wait(f"until {label} is deleted (its pods keep running)")
    members, meta = len(ordinals(change.manifest)), obj["metadata"]
    if meta["uid"] != change.uid and meta["generation"] == 1 and len(ordinals(obj)) < members:
        # Another client was faster, with a manifest that leaves the number to an autoscaler: that means one.
        return Do.patch(f"scale {label} back to {members} replicas", obj, {"spec": {"replicas": members}}, urgent=True)
    if change.move and (moving := move.decide(view)) is not None:
        return moving
    growing = None if change.aborting else expansion.next_step(view, change.sizes)
    if growing is None and change.claims_only and not change.aborting:
        end = Done(
            f"the PVCs of {label} have {_sizes(change)}; its volumeClaimTemplates keep the old size",
            _small(view, change),
        )
        return record.delete(view, end)
    if growing is not None:
        return growing
    if not has_same_immutable_fields(obj, change.wanted):
        return _replace(view, obj, change)
    return give_volumes(view, obj, change) or take_volumes_back(view, obj, change) or _finish(view, obj, change)


def _without_record(view: SetView) -> Decision:
    if view.former is None or view.obj is None:
        return Done("the change has ended")
    change, obj = _change(replace(view, record=view.former)), view.obj
    is_held = any(obj["spec"].get(f) != value for f, value in _settings(change).items())
    is_held = is_held or any(HELD in finalizers_of(pod) for pod in view.pods.values())
    has_fields = change.claims_only or has_same_immutable_fields(obj, change.wanted)
    is_complete = has_fields and (change.aborting or expansion.next_step(view, change.sizes) is None)
    is_complete = is_complete and not (change.move and move.decide(replace(view, record=view.former)))
    return record.after_removal(view, is_held=is_held, is_complete=is_complete)


def _settings(change: Change) -> Obj:
    """Return what the StatefulSet gets back at the end."""
    before = change.manifest["spec"]
    return {f: before[f] for f in ("updateStrategy", "persistentVolumeClaimRetentionPolicy") if f in before}


def _replace(view: SetView, obj: Obj, change: Change) -> Decision:
    """Return the next step towards deleting the StatefulSet without its pods and PVCs."""
    meta, label = obj["metadata"], view.ref.argument
    if meta["uid"] != change.uid:
        if change.replacements >= MAX_REPLACEMENTS:
            return Stop(
                f"another client recreated {label} with its old fields {change.replacements} times: change them "
                "at the source first (Git, or the chart's values), then resume"
            )
        return record.update(view, f"record that another client recreated {label}", asdict(_taken_from(obj, change)))
    if not is_on_delete(obj) and (rollout := open_rollout(view)):
        hint = f"recreating the StatefulSet would lose its rollout state: {view.rollout_command('status')}"
        return Wait(f"until the rollout of {label} is complete ({rollout})", 10 * MINUTE, hint)
    # Pods that wait for a volume keep lost ones away, until the old StatefulSet is restored.
    is_stuck = any(lacks_volumes(p, obj) for p in view.pods.values())
    if not is_stuck and not (change.aborting and change.added) and (unready := view.unready(ordinals(obj))):
        return Wait(
            until_all(unready, "ready"), 10 * MINUTE, "no pod is replaced while the StatefulSet is being recreated"
        )
    if (obj["spec"].get("persistentVolumeClaimRetentionPolicy") or {}).get("whenDeleted") == "Delete":
        return Do.patch(
            f"set whenDeleted: Retain on {label} to keep its PVCs",
            obj,
            {"spec": {"persistentVolumeClaimRetentionPolicy": keeping(obj["spec"])}},
        )
    owned = sorted(n for n, c in view.claims.items() if any(r["uid"] == meta["uid"] for r in owners_of(c)))
    if owned:
        return Wait(f"until {label} no longer owns {', '.join(owned)}")
    if meta["generation"] != change.generation or not change.replacing:
        present = replace(_taken_from(obj, change), replacing=True)
        return record.update(view, f"record the current fields of {label}", asdict(present))
    again = Create(view.ref, frozen(change.wanted))
    alone = Delete(view.ref, orphan=True)
    delete = Do(
        f"delete {label} with --cascade=orphan (pods and PVCs stay)",
        alone,
        meta["uid"],
        meta["resourceVersion"],
        tried=again,
    )
    # An abort may have to bring a lost pod back, which is more urgent.
    return WhichNodes(partial(unless_drained, view, delete)) if change.drains and not change.aborting else delete


def _finish(view: SetView, obj: Obj, change: Change) -> Decision:
    """Return the next step after the StatefulSet has the wanted fields: its settings as before, when it has all its pods."""
    meta, spec, label = obj["metadata"], obj["spec"], view.ref.argument
    names = [(pod_name(view.name, i), view.pods[i]) for i in ordinals(obj) if i in view.pods]
    strangers = [n for n, p in names if not is_controlled_by(p, obj)]
    status = status_of(obj)
    if strangers or is_unobserved(obj):
        return Wait(f"until {label} has adopted its pods")
    before = change.manifest["spec"]
    restarts = (before.get("updateStrategy") or {}).get("type") != "OnDelete"
    restarted = [n for n, p in names if restarts and revision_of(p) != status.get("updateRevision")]
    settings = _settings(change)
    if any(spec.get(f) != value for f, value in settings.items()):
        if restarted and meta["uid"] != change.uid and not change.added:
            return Stop(
                f"{label} would restart {', '.join(restarted)} with a different pod template. Its partition "
                f"prevents that: compare the revisions before you lower it ({view.rollout_command('history')})"
            )
        # A merge patch keeps what it does not name, so a partition that was absent has to be removed with null.
        restored = merge_difference({name: spec.get(name) for name in settings}, settings)
        return Do.patch(f"restore the update strategy and PVC retention policy of {label}", obj, {"spec": restored})
    if change.added and (behind := restarted or view.unready(ordinals(obj))):
        return Wait(until_all(behind, "updated and ready"), 10 * MINUTE, about=_with_claims(view, behind))
    return record.delete(view, _result(view, change))


def _result(view: SetView, change: Change) -> Done:
    notes = tuple(move.notes_on_result(view, is_aborted=change.aborting))
    if not change.aborting:
        notes = (*notes, *_small(view, change), *_afterwards(view, change))
        return Done(f"{view.ref.argument} has {_new_fields(change)}", notes)
    grown = [
        n
        for n, c in view.claims.items()
        for t, s in change.sizes.items()
        if n.startswith(f"{t}-{view.name}-") and compare(requested_storage(c), s) >= 0
        if not change.move
        or any(name_of(old) == t and compare(requested_storage(old), s) < 0 for old in claim_templates(change.manifest))
    ]
    waiting = sorted(n for n in grown if is_growing(view.claims[n]))
    grown = [n for n in grown if not has_failed_to_expand(view.claims[n])]
    stay = verb(grown, "stays")
    if grown:
        notes = (*notes, f"{', '.join(sorted(grown))} {stay} larger ({_sizes(change)}): volumes cannot shrink")
    if waiting:
        lowered = "since Kubernetes 1.34 you can lower the request, but it must stay above the current capacity"
        notes = (*notes, f"the volume of {', '.join(waiting)} is not expanded yet: {lowered}")
    new = [n for n in sorted(view.claims) for v in change.added if n.startswith(f"{v['name']}-{view.name}-")]
    if new:
        are = verb(new, "is")
        left = f"{', '.join(new)} {are} kept, with any data written there: {quorate('claims', n=view.namespace)}"
        notes = (*notes, left)
    return Done(f"{view.ref.argument} is rolled back", notes)


def _afterwards(view: SetView, change: Change) -> Iterator[str]:
    """Yield what is different for the user once the StatefulSet has its new fields."""
    if not has_same_immutable_fields(change.manifest, change.wanted):
        fields = _new_fields(replace(change, move={}))
        yield f"update the manifest of {view.ref.argument} too ({fields}): the API server will reject the old one"


def _small(view: SetView, change: Change) -> tuple[str, ...]:
    """Return a note about the PVCs of scaled-down pods: those would come back with their small volumes."""
    assert view.obj is not None
    present = ordinals(view.obj)
    small = {
        name: size
        for name, claim in sorted(view.claims.items())
        for template, size in change.sizes.items()
        if name.startswith(f"{template}-") and parse_pod_name(name.removeprefix(f"{template}-"))[0] == view.name
        if parse_pod_name(name)[1] not in present and compare(requested_storage(claim), size) < 0
    }
    if not small:
        return ()
    sizes = (word for template, size in change.sizes.items() for word in ("--storage", f"{template}={size}"))
    again = quorate("resize", view.ref.argument, n=view.namespace).followed_by(*sizes)
    return (f"{', '.join(small)} keep their old size because their pods do not exist. After scaling up, run: {again}",)


def _new_fields(change: Change) -> str:
    parts = (_sizes(change), *(f"{f} {v}" for f, v in change.fields.items()), *map(_volume, change.added))
    parts = (*parts, *(f"{pod} in zone {zone}" for pod, zone in field_at(change.move, "zones").items()))
    return "its old fields" if change.aborting else ", ".join(filter(None, parts))


def _volume(added: Obj) -> str:
    return f"{added['size']} in {added['name']}, mounted in {added['container']} at {added['path']}"


def _sizes(change: Change) -> str:
    return ", ".join(f"{size} in {name}" for name, size in change.sizes.items())


def _taken_from(obj: Obj, change: Change) -> Change:
    """Return the change with the live manifest. The fields that the change writes keep their original values."""
    meta, manifest = obj["metadata"], manifest_of(obj)
    if change.uid:
        first = change.manifest["spec"]
        spec = without(manifest["spec"], *WRITTEN)
        if change.added:
            spec["template"] = without_mounts(spec["template"], [v["name"] for v in change.added])
        manifest = {**manifest, "spec": {**spec, **{f: first[f] for f in WRITTEN if f in first}}}
    return replace(
        change,
        uid=meta["uid"],
        generation=meta["generation"],
        manifest=manifest,
        replacements=change.replacements + bool(change.uid and change.uid != meta["uid"]),
    )


def _change(view: SetView) -> Change:
    assert view.record is not None
    change = record.parse(Change, view.record)
    if not isinstance(change.manifest.get("spec"), dict):
        raise record.damaged(view.record)
    return change


MACHINE = Machine(
    "resize", decide, abort, describe, move.hold, unheld="a pod of {} may stay stopped until you resume or abort"
)
