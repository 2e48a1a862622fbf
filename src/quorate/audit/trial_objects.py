"""The objects with which a finding is played: its application, and no more, so that the effort does not grow with the namespace."""

import re
from collections.abc import Callable, Iterable, Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import CLAIMS, CLASSES, VOLUMES
from quorate.drills.live_objects import without_server_fields
from quorate.kube import Obj
from quorate.kube.claims import storage_class_name
from quorate.kube.patch.merge import apply_merge_patch
from quorate.model.fix import Create, Edit, ObjectRef, Patch, edit_pod_spec
from quorate.model.manifests import Manifest
from quorate.model.workload import SETTINGS, as_rehearsed, named_claims
from quorate.rehearse.fixes import Fix as RehearsedFix
from quorate.simulator.nodes.simulated.images import name_error

Proposer = Callable[[tuple[Manifest, ...], int], RehearsedFix | None]


def trial_objects(workload: AuditedWorkload, changes: Iterable[Edit] = ()) -> tuple[Obj, ...]:
    """Return the application of a workload as manifests, with all objects that these changes concern."""
    workloads = _sharing_a_budget(workload)
    objects = [
        *(o for w in workloads for o in _parts(w, _with_settings_of_others(w))),
        *(c.old for c in changes if c.old is not None),
    ]
    by_ref: dict[ObjectRef, Obj] = {}
    for obj in objects:
        by_ref.setdefault(ObjectRef.of(obj), obj)
    return tuple(_as_manifest(o) if "uid" in o["metadata"] else o for o in by_ref.values())


def _as_manifest(obj: Obj) -> Obj:
    """Evidence gives every object a spec, which the API server refuses in a ConfigMap or a StorageClass."""
    return {k: v for k, v in without_server_fields(obj).items() if k != "spec" or v}


def _sharing_a_budget(workload: AuditedWorkload) -> list[AuditedWorkload]:
    """Return the peers, and the workloads whose pods their budgets count, too."""
    budgets = {id(b) for peer in workload.peers for b in peer.budgets}
    others = (w for w in workload.scope.workloads if budgets and w not in workload.peers)
    return [*workload.peers, *(w for w in others if not budgets.isdisjoint(map(id, w.budgets)))]


def _parts(workload: AuditedWorkload, obj: Obj) -> Iterator[Obj]:
    scope = workload.scope
    yield obj if scope.is_live else _with_valid_images(obj)
    yield from (*workload.budgets, *workload.context)
    claims = [c for name in named_claims(workload.obj) if (c := scope.get(CLAIMS, name)) is not None]
    yield from claims
    names = {storage_class_name(c) for c in (*claims, *(workload.obj["spec"].get("volumeClaimTemplates") or ()))}
    yield from (c for c in scope.list(CLASSES) if c["metadata"]["name"] in names)
    if names and not scope.is_live:
        yield from (v for v in scope.list(VOLUMES) if storage_class_name(v) in names)


def _with_settings_of_others(workload: AuditedWorkload) -> Obj:
    """Some settings stand with the software on which it depends, such as the number of copies. That is not in the trial."""
    obj, application = as_rehearsed(workload.obj), workload.application
    if application is None or not application.software.depends_on:
        return obj
    own = workload.own
    if own.software.id != application.software.id:
        return obj
    settings = [
        f"{name}={value.number:g}{'s' if own.software.settings[name].unit else ''}"
        for name, value in application.recognised.settings.items()
        if value.number != own.settings[name].number and not own.settings[name].where
    ]
    if not settings:
        return obj
    given = (obj["metadata"].get("annotations") or {}).get(SETTINGS, "")
    return apply_merge_patch(obj, {"metadata": {"annotations": {SETTINGS: ",".join([*settings, given]).rstrip(",")}}})


def _with_valid_images(obj: Obj) -> Obj:
    """A pipeline fills in such images as ${REGISTRY}/postgres:${TAG}. As they are, no pod would start and nothing be played."""
    spec = obj["spec"]["template"]["spec"]
    fields = [f for f in ("containers", "initContainers") if any(map(_has_invalid_image, spec.get(f) or ()))]
    if not fields:
        return obj
    return edit_pod_spec(obj, {f: list(map(_with_valid_image, spec[f])) for f in fields}).new


def _has_invalid_image(container: Obj) -> bool:
    return bool(container.get("image") and name_error(container["image"]))


def _with_valid_image(container: Obj) -> Obj:
    if not _has_invalid_image(container):
        return container
    return {**container, "image": re.sub(r"[^a-z0-9./:-]+", "x", container["image"].partition("@")[0].lower())}


def proposed_changes(propose: Proposer, workload: AuditedWorkload) -> tuple[Edit, ...]:
    """Return the changes that a module of quorate.rehearse.fixes proposes; none if it has no fix. It sees only the application."""
    own = {ObjectRef.of(o): o for peer in workload.peers for o in _parts(peer, as_rehearsed(peer.obj))}
    objects = list(own.values())
    fix = propose(tuple(Manifest("", o) for o in objects), list(own).index(workload.ref))
    changes = fix.changes if fix is not None else ()
    return tuple(Create.of(c.new) if c.position is None else Patch.between(objects[c.position], c.new) for c in changes)
