"""Rules for the links from a pod to its PersistentVolume. Each may assume that none before it in `volumes.WALK` fits."""

import re
from dataclasses import replace

from quorate.checks import misconfigurations
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.cluster.admission import full_count
from quorate.diagnose.hypothesis import Assessment
from quorate.diagnose.storage import CLASSES, Break, VolumePath, pending_claims, waits_for_node
from quorate.diagnose.symptoms import overdue
from quorate.kube import Obj, claims
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import finalizers_of, labels_of, name_of, status_of
from quorate.kube.pod import claim_names, is_terminating
from quorate.kube.quantity import compare
from quorate.kube.selectors import selector, text
from quorate.kube.suggestions import nearest
from quorate.model.command import placeholder
from quorate.model.components import operator_down
from quorate.model.events import deleted_at, transition_at
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Delete, ObjectRef, Patch, Step, remove_field
from quorate.model.wording import verb

NO_PROVISIONER = "kubernetes.io/no-provisioner"
VOLUMES = "persistentvolumes"
PATIENCE = 5 * MINUTE
"""So long a PVC may differ from its template, or from the size that it asks for, while somebody changes it."""


def _reserved_volumes(path: VolumePath) -> list[Obj]:
    """Return the volumes whose claimRef has the name of the PVC."""
    refs = ((volume, volume["spec"].get("claimRef") or {}) for volume in path.case.all_volumes)
    return [v for v, ref in refs if (ref.get("namespace"), ref.get("name")) == (path.case.namespace, path.name)]


def _is_from_template(path: VolumePath) -> bool:
    """Whether a StatefulSet creates the PVC again after a deletion. By its name: a dump may lack the templates."""
    case = path.case
    if any(path.name.startswith(f"{name_of(t)}-{case.name}-") for t in case.spec.get("volumeClaimTemplates") or ()):
        return True
    is_alike = case.kind == "StatefulSet" and re.search(rf"-{re.escape(case.name)}-\d+$", path.name)
    return bool(is_alike) and path.name not in claim_names(case.template)


def claim_missing(path: VolumePath) -> Break | None:
    """A pod needs a claim that does not exist."""
    case, pods = path.case, [p for p in path.pods if p.stage in ("unscheduled", "creating")]
    if path.claim or not path.name or not pods:
        return None
    stated = path.scheduler_says(f'"{path.name}" not found')
    if not stated and not case.was_read("persistentvolumeclaims"):
        return None
    seen = stated or path.assess()
    if case.was_read("persistentvolumeclaims"):
        seen.proves(
            f"there is no claim {path.name} in {case.namespace}", f"{pods[0].label} spec.volumes", pods[0].since
        )
    else:
        seen.missing("the claims were not read, so it may exist by now")
    link = Break(seen, suspect=operator_down(case.evidence, case.obj))
    if full := full_count(case.evidence, case.namespace, "persistentvolumeclaims", "requests.storage"):
        seen.objects = (full.label, *seen.objects)
        link = replace(link, message=full.text)
    if _is_from_template(path):
        is_gone = case.evidence.was_read(VOLUMES) and not _reserved_volumes(path) and not seen.gaps
        steps = tuple(case.delete_pod(p.name) for p in pods if is_gone and p.stage == "unscheduled")
        return replace(link, row="missing-of-template", steps=steps)
    if (owner := owner_of_object(case.obj, case.evidence)) and owner.label:
        return replace(
            link, row="missing-of-operator", values={"owner": owner.label}, steps=(case.describe(owner.resource),)
        )
    unused = [name for name in map(name_of, case.listed("persistentvolumeclaims")) if not case.pods_with_claim(name)]
    similar = (f", or name {name}" for name in nearest(path.name, unused, 1) if not re.search(r"-\d+$", name))
    return replace(link, values={"similar": "".join(similar)})


def claim_lost(path: VolumePath) -> Break | None:
    """A claim has lost its volume: the PersistentVolume was deleted."""
    is_gone = path.case.evidence.was_read(VOLUMES) and path.case.all_volumes and path.volume_name and not path.volume
    if path.phase == "Lost" or (path.phase == "Bound" and is_gone):
        return Break(path.assess().proves(f"its volume {path.volume_name} does not exist", path.label))
    reported = None if path.claim else path.scheduler_says("bound to non-existent ")
    return Break(reported) if reported else None


def claim_terminating(path: VolumePath) -> Break | None:
    """A claim is being deleted. It is removed as soon as no pod uses it, and new pods cannot start with it."""
    if not path.claim or not is_terminating(path.claim):
        return None
    case, at = path.case, deleted_at(path.claim)
    seen = Assessment(path.label, *(p for p in path.pods if not p.is_healthy and p.stage != "terminating"))
    seen.proves(
        f"it has a deletionTimestamp, and the finalizers {', '.join(finalizers_of(path.claim))}", path.label, at
    )
    policy = claims.reclaim_policy(path.volume or {"spec": {}})
    fate = {"Retain": "is kept", "Delete": "is deleted with it"}.get(policy or "", "follows its reclaim policy")
    volume = ObjectRef("PersistentVolume", "", path.volume_name or placeholder("volume"))
    namespace = case.evidence.get("namespaces", "", case.namespace)
    return Break(
        seen,
        values={"age": case.lasting(at), "fate": fate},
        steps=(Patch(volume, {"spec": {"persistentVolumeReclaimPolicy": "Retain"}}, "strategic"),),
        severity="notice" if namespace and is_terminating(namespace) else "problem",
        waits_for=[p.label for p in path.pods if p.stage == "terminating" and overdue(case, p)],
    )


def claim_outdated(path: VolumePath) -> Break | None:
    """A claim that was never bound still asks for the class of an earlier template."""
    if not path.needs_volume or path.source or not path.is_older(PATIENCE) or waits_for_node(path):
        return None
    case, ref = path.case, ObjectRef.of(path.claim)
    templates = (
        t for t in case.spec.get("volumeClaimTemplates") or () if path.name.startswith(f"{name_of(t)}-{case.name}-")
    )
    wanted = next(map(claims.storage_class_name, templates), "")
    if wanted in ("", path.class_name) or (case.evidence.was_read(CLASSES) and not case.class_named(wanted)):
        return None
    seen = path.assess().proves(f"the template has class {wanted}", f"{case.label} spec.volumeClaimTemplates")
    values = {"has": f"class {path.class_name}" if path.class_name else "no class", "wanted": wanted}
    return Break(seen, "", values, (Delete(ref), *(case.delete_pod(p.name) for p in path.pods)))


def no_matching_volume(path: VolumePath) -> Break | None:
    """No volume fits the claim: its size, access modes, class or labels do not match, or it is reserved for another claim."""
    reported = path.scheduler_says("didn't find available persistent volumes")
    if reported and not path.claim and not path.case.was_read("persistentvolumeclaims"):
        why = "on no node is a volume that fits the claim, and its class makes none"
        return Break(reported.missing("the claims and volumes were not read"), values={"why": why})
    if path.phase != "Pending" or not (path.volume_name or _is_static(path)):
        return None
    if name := next((name_of(v) for v in _reserved_volumes(path) if _is_released_for(path, v)), ""):
        ref = ObjectRef("PersistentVolume", "", name)
        seen = path.assess(ref.label).proves("it names an earlier claim", f"{ref.label} spec.claimRef")
        return Break(seen, "volume-released", {"released": name}, (remove_field(ref, "/spec/claimRef/uid"),))
    seen = path.assess()
    if path.case.evidence.was_read(VOLUMES) or path.volume:
        seen.proves(why := _why_none_fits(path), "PersistentVolumes")
    else:
        event = path.event("FailedBinding", "VolumeMismatch")
        why = (
            (event.message if event else "")
            if path.volume_name
            else "no volume fits it, and its class has no provisioner"
        )
        seen.proves(why, path.label).missing("the volumes were not read, so the mismatch is not known")
    return Break(seen, values={"why": why}) if why and (reported or not waits_for_node(path)) else None


def _is_static(path: VolumePath) -> bool:
    """Whether the claim needs an existing volume, because no provisioner creates one for it."""
    if path.spec.get("selector") or any(NO_PROVISIONER in event.message for event in path.events):
        return True
    if path.storage_class or path.event("Provisioning", "ExternalProvisioning"):
        return path.storage_class.get("provisioner") == NO_PROVISIONER
    # A name without a StorageClass, or no name, pairs claims with volumes that people create.
    alike = [v for v in path.case.all_volumes if claims.storage_class_name(v) == path.class_name]
    if path.class_name or claims.has_class(path.claim):
        return any(misconfigurations.is_statically_provisioned(v) for v in alike)
    is_free = any(not v["spec"].get("claimRef") or v in _reserved_volumes(path) for v in alike)
    return is_free and claims.default_class(path.case.evidence.list(CLASSES)) is None


def _is_released_for(path: VolumePath, volume: Obj) -> bool:
    is_stale = status_of(volume).get("phase") == "Released" or not claims.is_volume_bound_to(volume, path.claim)
    return is_stale and path.volume_name in ("", name_of(volume)) and claims.reclaim_policy(volume) != "Delete"


def _why_none_fits(path: VolumePath) -> str:
    """Return what is wrong with the closest volume; "" if one fits."""
    if path.volume_name and not path.volume:
        return f"volume {path.volume_name} does not exist"
    volumes = [path.volume] if path.volume else path.case.all_volumes
    free = [v for v in volumes if not v["spec"].get("claimRef") or claims.is_volume_bound_to(v, path.claim)]
    if not free:
        return "no volume that it may take is free"
    _, why, name = max((*_mismatch(path.claim, volume), name_of(volume)) for volume in free)
    return why and f"volume {name} does not fit: {why}"


def _mismatch(claim: Obj, volume: Obj) -> tuple[int, str]:
    """Return how many tests a volume passes, and the first that it fails: one that is only too small is the closest."""
    has, wants = claims.storage_class_name(volume) or "none", claims.storage_class_name(claim) or "none"
    labels, modes = (
        claim["spec"].get("selector") or {},
        ["/".join(o["spec"].get("accessModes") or ()) for o in (volume, claim)],
    )
    size, request = claims.capacity(volume), claims.requested_storage(claim)
    tests = (
        (has == wants, f"it has class {has}, the claim wants {wants}"),
        (selector(labels).matches(labels_of(volume)), f"it does not have the labels {text(labels)}"),
        (
            claims.volume_mode(volume) == claims.volume_mode(claim),
            f"it is a {claims.volume_mode(volume)}, the claim is not",
        ),
        (claims.access_modes_match(claim, volume), f"it allows {modes[0]}, the claim wants {modes[1]}"),
        (compare(size, request) >= 0, f"it has {size}, the claim wants {request}"),
    )
    return next(((i, why) for i, (fits, why) in enumerate(tests) if not fits), (len(tests), ""))


def _class_not_found(message: str) -> bool:
    return bool(re.search(r'storageclass\S* "[^"]*" not found', message))


def storage_class_missing(path: VolumePath) -> Break | None:
    """The claim names a storage class that does not exist."""
    case, seen, event = path.case, path.assess(), path.event("ProvisioningFailed")
    if not path.needs_volume or not (missing := misconfigurations.storage_class_missing(case.scope, path.claim, ())):
        return None
    if case.evidence.was_read(CLASSES):
        seen.proves(f"there is no storage class {path.class_name}", f"{path.label} spec.storageClassName")
    elif event is not None and _class_not_found(event.message):
        seen.proves(event, path.label).missing("the storage classes were not read, so it may exist by now")
    else:
        return None
    classes = [name_of(c) for c in case.evidence.list(CLASSES)]
    existing = f"; there {verb(classes, 'is')} {', '.join(classes)}" if classes else ""
    return _change_class(path, seen, missing[0], first=as_advice(missing[1]).title, existing=existing)


def storage_class_unset(path: VolumePath) -> Break | None:
    """The claim has no storage class, so no provisioner creates a volume for it, and no existing volume fits it."""
    if not path.needs_volume or path.class_name or path.driver or waits_for_node(path):
        return None
    case, seen = path.case, path.assess().suggests("it names no storage class", f"{path.label} spec.storageClassName")
    if event := path.event("FailedBinding"):
        seen.proves(event, path.label)
    if not case.evidence.was_read(CLASSES):
        seen.missing("the storage classes were not read")
    if not claims.has_class(path.claim):
        fix = misconfigurations.storage_class_unset(case.scope, path.claim, case.claims, _usual_class(path))
        return Break(seen, values={"why": "there is no default"}, advice=as_advice(fix)) if fix else None
    # A default class would do nothing for this claim, and would change where everybody else's new volumes go.
    if not case.evidence.was_read(VOLUMES):
        return Break(seen, values={"why": "it asks for none"})
    return _change_class(
        path, seen, "", first="Create a PersistentVolume without a class for it", why="it asks for none"
    )


def _usual_class(path: VolumePath) -> str:
    """Return the default class, or else the one that most claims use."""
    classes, used = path.case.evidence.list(CLASSES), path.case.evidence.list("persistentvolumeclaims")
    names, default = list(map(claims.storage_class_name, used)), claims.default_class(classes)
    return name_of(default) if default else max(map(name_of, classes), key=names.count, default="")


def _change_class(path: VolumePath, seen: Assessment, meant: str, **values: str) -> Break:
    """Offer to create the PVC again with the class that is meant, or the usual one."""
    other = meant or _usual_class(path)
    if not _is_from_template(path):
        patch = Patch(ObjectRef.of(path.claim), {"spec": {"storageClassName": other}}, recreate="cascade")
        return Break(seen, "replace-claim", values, (patch,) if other else ())
    if path.source:
        return Break(seen, "replace-claim-with-source", {**values, "source": path.source.get("name", "")})
    empty = (p for p in pending_claims(path.case) if p.needs_volume and not p.source and _is_from_template(p))
    deletions = (Delete(ObjectRef.of(p.claim)) for p in empty if p.class_name == path.class_name)
    lines = tuple(f"storageClassName: {name}\n" for name in (path.class_name or '""', other))
    steps: tuple[Step, ...] = (Patch(path.case.ref, lines, "text", recreate="orphan"), *deletions)
    return Break(seen, "replace-template", values, steps if other else ())


def provisioning_failed(path: VolumePath) -> Break | None:
    """The provisioner tries to create the volume and fails."""
    last = path.event("ProvisioningFailed", "ProvisioningSucceeded")
    if path.phase != "Pending" or not last or last.reason != "ProvisioningFailed" or _class_not_found(last.message):
        return None
    seen = path.assess(f"StorageClass/{path.class_name}").proves(last, path.label)
    values = {"modes": "".join(f" ({mode})" for mode in path.spec.get("accessModes") or () if mode != "ReadWriteOnce")}
    return Break(seen, values=values, message=last.message)


def storage_capacity(path: VolumePath) -> Break | None:
    """No node has enough free storage for the pod's claim, as far as the storage driver tells the scheduler."""
    stated = None if path.phase == "Bound" else path.scheduler_says("did not have enough free storage")
    return Break(stated, driver=path.driver) if stated else None


def provisioner_silent(path: VolumePath) -> Break | None:
    """The claim waits for a provisioner that reports nothing: it does not run, or does not handle this class."""
    started = path.event("Provisioning")
    is_late = path.needs_volume and not waits_for_node(path) and path.is_older(3 * MINUTE if started else 45 * SECOND)
    if not is_late or path.driver in ("", NO_PROVISIONER) or not (path.events or path.case.was_read("events")):
        return None
    seen = path.assess().suggests(
        f"it waits for {path.driver}, which has reported no result", f"events on {path.label}"
    )
    why = "has started but not finished" if started else "does nothing: it is not installed, or does not run"
    if not path.events:
        why = "has not created its volume"
        seen.missing("no events about it are left, and only they would show a failure")
    return Break(seen, values={"why": why}, driver=path.driver)


def claim_pending(path: VolumePath) -> Break | None:
    """A claim is not bound, so its pod cannot be scheduled; no other cause explains it."""
    case, reported = path.case, path.scheduler_says("unbound immediate PersistentVolumeClaims")
    if path.claim:
        is_late = path.phase == "Pending" and not waits_for_node(path) and path.is_older(30 * SECOND)
        return Break(reported or path.assess().suggests("it has no volume yet", path.label)) if is_late else None
    if not reported or not any(pod.in_stage_for(case.now, 30 * SECOND) for pod in path.pods):
        return None
    # A table of pods does not show their volumes.
    pending = [c for c in case.listed("persistentvolumeclaims") if status_of(c).get("phase") == "Pending"]
    return Break(
        reported.missing("the claim was not read"), suspect=ObjectRef.of(pending[0]) if len(pending) == 1 else None
    )


def volume_resize_pending(path: VolumePath) -> Break | None:
    """A claim has not grown to its requested size: the driver cannot expand it, or the file system waits for a restart of the pod."""
    status = path.claim.get("status") or {}
    conditions = {c.get("type"): c for c in status.get("conditions") or ()}
    # kubectl describe does not print the requested size, but the condition.
    if not path.claim or not (claims.is_growing(path.claim) or "Resizing" in conditions):
        return None
    has, since = (status.get("capacity") or {}).get("storage", ""), next(map(transition_at, conditions.values()), None)
    size = f"to {claims.requested_storage(path.claim)}" if claims.is_growing(path.claim) else f"beyond {has}"
    seen, values = (
        Assessment(path.label).suggests(f"it has {has}", f"{path.label} status", since),
        {"size": size, "has": has},
    )
    if failed := path.event("VolumeResizeFailed", "FileSystemResizeFailed"):
        return Break(seen.proves(failed, path.label), "resize-fails", values, message=failed.message)
    if "FileSystemResizePending" in conditions:
        return Break(seen, "resize-needs-mount", values)
    is_new = since is not None and path.case.now - since < PATIENCE
    return Break(seen, values=values, driver=path.driver, severity="notice" if is_new else "problem")
