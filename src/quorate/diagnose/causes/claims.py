"""Rules for the links from a pod to its PersistentVolume. Each may assume that none before it in `volumes.WALK` fits."""

import re
from dataclasses import replace

from quorate.checks import misconfigurations
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import names
from quorate.diagnose.causes.attachments import CSI_PODS, with_driver
from quorate.diagnose.cluster.admission import full_count
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.storage import CLASSES, DRIVERS, VolumePath, pending_claims, waits_for_node
from quorate.diagnose.symptoms import overdue
from quorate.kube import Obj, claims
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import annotations_of, finalizers_of, labels_of, name_of, status_of
from quorate.kube.pod import is_terminating
from quorate.kube.quantity import compare
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import selector, text
from quorate.kube.suggestions import nearest
from quorate.model.command import get, grep, placeholder
from quorate.model.components import operator_down
from quorate.model.events import deleted_at, transition_at
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Delete, Fix, ObjectRef, Patch, Step, remove_field, set_annotations
from quorate.model.wording import plural, verb

NO_PROVISIONER = "kubernetes.io/no-provisioner"
NO_DATA = "a PVC that was never bound holds no data"
PATIENCE = 5 * MINUTE
"""So long a PVC may differ from its template, or from the size that it asks for, while somebody changes it."""
_EXTERNAL = lazy_regex(r"external provisioner [\"']([^\"']+)[\"']")


def _unbound(path: VolumePath, assessment: Assessment, why: str, advice: Fix, *others: str) -> Hypothesis | None:
    return assessment.finding(f"claim {path.name} cannot be bound: {why}", advice, [*assessment.objects, *others])


def _scheduler_says(path: VolumePath, words: str) -> Assessment | None:
    pods = path.unscheduled(words)
    return (
        path.assess().proves(pods[0].message, f"{pods[0].label} condition PodScheduled", pods[0].since)
        if pods
        else None
    )


def _reserved_volumes(path: VolumePath) -> list[Obj]:
    """Return the volumes whose claimRef has the name of the PVC."""
    refs = ((volume, volume["spec"].get("claimRef") or {}) for volume in path.case.all_volumes)
    return [
        volume for volume, ref in refs if (ref.get("namespace"), ref.get("name")) == (path.case.namespace, path.name)
    ]


def _is_from_template(path: VolumePath) -> bool:
    """Whether a StatefulSet creates the PVC again after a deletion. By its name: a dump may lack the templates."""
    case = path.case
    named = [(v.get("persistentVolumeClaim") or {}).get("claimName") for v in case.pod_spec.get("volumes") or ()]
    return (
        case.kind == "StatefulSet"
        and path.name not in named
        and bool(re.search(rf"-{re.escape(case.name)}-\d+$", path.name))
    )


def claim_missing(path: VolumePath) -> Hypothesis | None:
    """A pod needs a claim that does not exist."""
    case, pods = path.case, [p for p in path.pods if p.stage in ("unscheduled", "creating")]
    if path.claim or not path.name or not pods:
        return None
    assessment = _scheduler_says(path, f'"{path.name}" not found') or Assessment()
    if case.was_read("persistentvolumeclaims"):
        assessment.proves(
            f"there is no claim {path.name} in {case.namespace}", f"{pods[0].label} spec.volumes", pods[0].since
        )
    else:
        assessment.missing("the claims were not read, so it may exist by now")
    sentence = f"{names(pods)} cannot start: claim {path.name} does not exist"
    steps: list[Step] = [case.show("pvc"), get("pv") | grep("Released")]
    owner = owner_of_object(case.obj, case.evidence)
    if _is_from_template(path):
        do = f"if its volume was kept (Retain), bind that first. Else delete {pods[0].name}: it comes back with a new, empty claim"
        if case.evidence.was_read("persistentvolumes") and not _reserved_volumes(path) and not assessment.gaps:
            steps += [case.delete_pod(p.name) for p in pods if p.stage == "unscheduled"]
    elif owner is not None and owner.label:
        sentence += f", and the operator of {owner.label} has to make it"
        do = f"see the status of {owner.label} and the log of its operator. A member with a new claim copies the data from its peers"
        steps.append(case.describe(owner.resource))
    else:
        unused = [
            name for name in map(name_of, case.listed("persistentvolumeclaims")) if not case.pods_with_claim(name)
        ]
        do = "create it" + "".join(
            f", or name {c}" for c in nearest(path.name, unused, 1) if not re.search(r"-\d+$", c)
        )
    risk = "a new claim gets a new, empty volume. The claim of another member is no substitute: two would write to one volume"
    advice, objects = Fix(f"Claim {path.name}: {do}", tuple(steps), risk), [*(p.label for p in pods), path.label]
    if full := full_count(case.evidence, case.namespace, "persistentvolumeclaims", "requests.storage"):
        sentence, advice, objects = f"{sentence}, and {full.text}", full.before(advice), [full.label, *objects]
    return assessment.finding(sentence, advice, objects, suspect=operator_down(case.evidence, case.obj))


def claim_lost(path: VolumePath) -> Hypothesis | None:
    """A claim has lost its volume: the PersistentVolume was deleted."""
    case = path.case
    is_gone = case.evidence.was_read("persistentvolumes") and case.all_volumes and path.volume_name and not path.volume
    if path.phase == "Lost" or (path.phase == "Bound" and is_gone):
        assessment = path.assess().proves(
            f"claim {path.name} is {path.phase}, and its volume {path.volume_name} does not exist", path.label
        )
    elif not path.claim and (said := _scheduler_says(path, "bound to non-existent ")):
        assessment = said
    else:
        return None
    advice = Fix(
        "Find the disk at the storage provider. If it still exists, create a PersistentVolume for it with a claimRef to this claim. "
        "If not, restore a backup",
        (case.show("pvc", path.name, o="yaml"), get("pv")),
        "if you delete the claim, the pod gets an empty volume: for a member of a quorum do that only while the others are healthy",
    )
    return assessment.finding(
        f"{_subject(path)} has lost its volume: its data can no longer be reached through the cluster", advice
    )


def _subject(path: VolumePath) -> str:
    return f"claim {path.name}" if path.name else f"a claim of {names(path.pods)}"


def claim_terminating(path: VolumePath) -> Hypothesis | None:
    """A claim is being deleted. It is removed as soon as no pod uses it, and new pods cannot start with it."""
    if not path.claim or not is_terminating(path.claim):
        return None
    case, at = path.case, deleted_at(path.claim)
    assessment = Assessment(path.label, *(p for p in path.pods if not p.is_healthy and p.stage != "terminating"))
    assessment.proves(f"claim {path.name} has a deletionTimestamp{case.lasting(at)}", f"{path.label} metadata", at)
    users = f", while {names(path.pods)} {verb(path.pods, 'uses')} it" if path.pods else ""
    assessment.notes(f"{', '.join(finalizers_of(path.claim))} keeps it{users}", f"{path.label} metadata.finalizers")
    fates = {"Retain": "is kept", "Delete": "is deleted with it"}
    fate = fates.get(claims.reclaim_policy(path.volume or {"spec": {}}) or "", "follows its reclaim policy")
    volume = ObjectRef("PersistentVolume", "", path.volume_name or placeholder("volume"))
    advice = Fix(
        "A deletion cannot be undone. To keep the data, set the reclaim policy of its volume to Retain now, before the pod ends. "
        "Then let the claim be deleted, and bind the volume to the new claim",
        (
            Patch(volume, {"spec": {"persistentVolumeReclaimPolicy": "Retain"}}, "strategic"),
            case.show("pvc", path.name, o="yaml"),
        ),
        "removing the finalizers by hand deletes the claim (and, with the policy Delete, its data) while a pod still writes to it",
    )
    namespace = case.evidence.get("namespaces", "", case.namespace)
    return assessment.finding(
        f"claim {path.name} is being deleted{case.lasting(at)}: when its pod ends, the claim is removed, and its volume {fate}",
        advice,
        severity="notice" if namespace and is_terminating(namespace) else "problem",
        waits_for=[p.label for p in path.pods if p.stage == "terminating" and overdue(case, p)],
    )


def claim_outdated(path: VolumePath) -> Hypothesis | None:
    """A claim that was never bound still asks for what no longer holds: the class of an earlier template, or a node that is gone."""
    if not path.needs_volume or path.source or not path.is_older(PATIENCE):
        return None
    case, ref = path.case, ObjectRef.of(path.claim)
    node = annotations_of(path.claim).get(claims.SELECTED_NODE)
    is_unlisted = node and case.evidence.was_read("nodes") and case.all_nodes and not case.node_named(node)
    if node and (is_unlisted or any(f'"{node}" not found' in event.message for event in path.events)):
        why = f"the scheduler chose {node} for it, and that node is gone"
        advice = Fix(
            "Take that choice out of the claim: the scheduler then makes a new one",
            (set_annotations(ref, {claims.SELECTED_NODE: None}),),
        )
        return _unbound(path, path.assess().proves(why, f"{path.label} annotation {claims.SELECTED_NODE}"), why, advice)
    templates = case.spec.get("volumeClaimTemplates") or ()
    wanted = next(
        (claims.storage_class_name(t) for t in templates if path.name.startswith(f"{name_of(t)}-{case.name}-")), ""
    )
    if (
        wanted in ("", path.class_name)
        or waits_for_node(path)
        or (case.evidence.was_read(CLASSES) and not case.class_named(wanted))
    ):
        return None
    has = f"class {path.class_name}" if path.class_name else "no class"
    why = f"it is of an earlier template and has {has}, while {case.label} now asks for {wanted}"
    steps = (Delete(ref), *(case.delete_pod(p.name) for p in path.pods))
    advice = Fix(f"Delete the claim and its pod: {case.label} creates both again, from its template", steps, NO_DATA)
    return _unbound(path, path.assess().proves(why, f"{case.label} spec.volumeClaimTemplates"), why, advice)


def no_matching_volume(path: VolumePath) -> Hypothesis | None:
    """No volume fits the claim: its size, access modes, class or labels do not match, or it is reserved for another claim."""
    case, said = path.case, _scheduler_says(path, "didn't find available persistent volumes")
    wants = (
        f" ({claims.requested_storage(path.claim)}, {'/'.join(path.spec.get('accessModes') or ())}, class {path.class_name or 'none'})"
        if path.claim
        else ""
    )
    advice = Fix(
        f"Create a volume that fits the claim{wants}, or use a class with a provisioner in a new claim",
        (get("pv"), case.describe("pvc", path.name), get("storageclass")),
        "a Released volume still holds the data of its previous claim",
    )
    if not path.claim and said and not case.was_read("persistentvolumeclaims"):
        said.missing("the claims and volumes were not read, so the mismatch is not known")
        return said.finding(
            f"{names(path.pods)} cannot be scheduled: on no node is a volume that fits the claim, and its class makes none",
            advice,
        )
    if path.phase != "Pending" or not (path.volume_name or _is_static(path)):
        return None
    if released := next((v for v in _reserved_volumes(path) if _is_released_for(path, v)), None):
        return _released(path, name_of(released))
    if waits_for_node(path) and not said:
        return None
    assessment, event = path.assess(), path.event("FailedBinding", "VolumeMismatch", "ProvisioningFailed")
    if event is not None:
        assessment.suggests(event, path.label)
    if case.evidence.was_read("persistentvolumes") or path.volume:
        why = _why_none_fits(path)
        assessment.proves(why, "PersistentVolumes")
    else:
        why = (
            (event.message if event else "")
            if path.volume_name
            else "no volume fits it, and its class has no provisioner"
        )
        assessment.suggests(why, path.label).missing("the volumes were not read, so the mismatch is not known")
    return _unbound(path, assessment, why, advice) if why else None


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


def _released(path: VolumePath, name: str) -> Hypothesis | None:
    why = f"volume {name} is Released: it is still reserved for an earlier claim of this name, which was deleted"
    advice = Fix(
        f"If the data of the earlier claim is wanted here, take its uid out of the volume: then {path.name} is bound to it",
        (get("pv", name, o="yaml"), remove_field(ObjectRef("PersistentVolume", "", name), "/spec/claimRef/uid")),
        "the volume still holds the data of the earlier claim",
    )
    label = f"PersistentVolume/{name}"
    found = _unbound(path, path.assess().proves(why, f"{label} spec.claimRef"), why, advice, label)
    return found and replace(found, title="The volume is still reserved for a deleted PVC")


def _why_none_fits(path: VolumePath) -> str:
    """Return what is wrong with the closest volume; "" if one fits."""
    if path.volume_name and not path.volume:
        return f"volume {path.volume_name} does not exist"
    volumes = [path.volume] if path.volume else path.case.all_volumes
    free = [v for v in volumes if not v["spec"].get("claimRef") or claims.is_volume_bound_to(v, path.claim)]
    if not free and path.volume:
        return f"volume {path.volume_name} belongs to claim {path.volume['spec']['claimRef'].get('name')}"
    if not free:
        return f"all {len(volumes)} volumes belong to other claims" if volumes else "there are no volumes"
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


def storage_class_missing(path: VolumePath) -> Hypothesis | None:
    """The claim names a storage class that does not exist."""
    case = path.case
    if not path.needs_volume or not (missing := misconfigurations.storage_class_missing(case.scope, path.claim, ())):
        return None
    assessment, event = path.assess(), path.event("ProvisioningFailed")
    if event is not None and _class_not_found(event.message):
        assessment.proves(event, path.label)
    elif not case.evidence.was_read(CLASSES):
        return None
    if case.evidence.was_read(CLASSES):
        assessment.proves(f"there is no storage class {path.class_name}", f"{path.label} spec.storageClassName")
    else:
        assessment.missing("the storage classes were not read, so it may exist by now")
    classes = [name_of(c) for c in case.evidence.list(CLASSES)]
    why = f"storage class {path.class_name} does not exist" + (
        f"; there {verb(classes, 'is')} {', '.join(classes)}" if classes else ""
    )
    return _unbound(path, assessment, why, _change_class(path, missing[0], as_advice(missing[1]).title))


def storage_class_unset(path: VolumePath) -> Hypothesis | None:
    """The claim has no storage class, so no provisioner creates a volume for it, and no existing volume fits it."""
    case = path.case
    if not path.needs_volume or path.class_name or waits_for_node(path) or _provisioner(path):
        return None
    assessment = path.assess().suggests("it names no storage class", f"{path.label} spec.storageClassName")
    if event := path.event("FailedBinding"):
        assessment.proves(event, path.label)
    if not case.evidence.was_read(CLASSES):
        assessment.missing("the storage classes were not read")
    if claims.has_class(path.claim):
        # A default class would do nothing for this claim, and would change where everybody else's new volumes go.
        do = 'storageClassName "" asks for a volume that a person creates: if the data is on a disk already, create one without a class'
        unread = Fix(do, (get("storageclass"), get("pv")), "the volumes were not read: one of them may have its data")
        advice = _change_class(path, "", do) if case.evidence.was_read("persistentvolumes") else unread
        return _unbound(path, assessment, "it names no storage class, and it asks for none", advice)
    fix = misconfigurations.storage_class_unset(case.scope, path.claim, case.claims, _usual_class(path))
    return fix and _unbound(path, assessment, "it names no storage class, and there is no default", as_advice(fix))


def _usual_class(path: VolumePath) -> str:
    """Return the default class, or else the one that most claims use."""
    evidence = path.case.evidence
    used = [claims.storage_class_name(claim) for claim in evidence.list("persistentvolumeclaims")]
    default = claims.default_class(evidence.list(CLASSES))
    return name_of(default) if default else max(map(name_of, evidence.list(CLASSES)), key=used.count, default="")


def _change_class(path: VolumePath, meant: str, first_choice: str) -> Fix:
    """Advise `first_choice`, and else to create the PVC again with the class that is meant, or the usual one."""
    case, other = path.case, meant or _usual_class(path)
    steps: tuple[Step, ...] = ()
    if not _is_from_template(path):
        do, risk = "replace the PVC with one that names it", NO_DATA
        steps = (Patch(ObjectRef.of(path.claim), {"spec": {"storageClassName": other}}, recreate="cascade"),)
    elif path.source:
        do = "re-create the PVC with its source, at a time when its pod does not exist"
        risk = f"do not just delete the PVC: {case.label} would make one from its template, maybe empty, not from {path.source.get('name')}"
    else:
        do = "delete the empty PVC, and correct the template by re-creating the StatefulSet without deleting its pods"
        risk = f"volumeClaimTemplates are immutable, so the StatefulSet is deleted and created again; its pods stay, and {NO_DATA}"
        empty = (p for p in pending_claims(case) if p.needs_volume and not p.source and _is_from_template(p))
        lines = tuple(f"storageClassName: {name}\n" for name in (path.class_name or '""', other))
        deletions = (Delete(ObjectRef.of(p.claim)) for p in empty if p.class_name == path.class_name)
        steps = (Patch(case.ref, lines, "text", recreate="orphan"), *deletions)
    title = f"{first_choice}. A PVC's class is immutable: to use another one, {do}"
    return Fix(title, (get("storageclass"), *(steps if other else ())), risk)


def _provisioner(path: VolumePath) -> str:
    named = (match[1] for event in path.events if (match := _EXTERNAL.search(event.message)))
    annotation = annotations_of(path.claim).get("volume.kubernetes.io/storage-provisioner") if path.claim else ""
    return str(path.storage_class.get("provisioner") or annotation or next(named, ""))


def provisioning_failed(path: VolumePath) -> Hypothesis | None:
    """The provisioner tries to create the volume and fails."""
    last, started = (
        path.event("ProvisioningFailed", "ProvisioningCleanupFailed", "ProvisioningSucceeded"),
        path.event("Provisioning"),
    )
    if path.phase != "Pending" or (last and (last.reason == "ProvisioningSucceeded" or _class_not_found(last.message))):
        return None
    case, driver, assessment = path.case, _provisioner(path) or "the provisioner", path.assess()
    why, title = f"{driver} fails to create its volume", ""
    do = f"Fix the error that {driver} reports (storage quota, parameters of the class, credentials): it retries by itself"
    if last is not None:
        assessment.proves(last, path.label)
        if meaning := case.meaning_of(last.message):
            why, title, do = f"{why}: {meaning.text}", meaning.title(), meaning.advice or do
        modes = "/".join(mode for mode in path.spec.get("accessModes") or () if mode != "ReadWriteOnce")
        why += f": {last.message}" + (f" (it asks for {modes})" if modes else "")
    elif started is not None and started.count >= 4:
        # Each try emits two events, and the rate limit for events then suppresses the second one, which has the error.
        assessment.suggests(
            f"provisioning started {plural(started.count, 'time')} and never finished: every try fails",
            f"event on {path.label}",
            started.first,
        )
        assessment.missing("the error is not known: repeated events are suppressed, and events expire after an hour")
    else:
        return None
    advice = Fix(do, (case.describe("pvc", path.name), get("storageclass", path.class_name, o="yaml")))
    found = _unbound(path, assessment, why, advice, f"StorageClass/{path.class_name}")
    return found and replace(found, title=title)


def storage_capacity(path: VolumePath) -> Hypothesis | None:
    """No node has enough free storage for the pod's claim, as far as the storage driver tells the scheduler."""
    assessment = _scheduler_says(path, "did not have enough free storage")
    if assessment is None or path.phase == "Bound":
        return None
    need = (
        f"{claims.requested_storage(path.claim)} free for class {path.class_name}"
        if path.claim
        else "enough free storage"
    )
    advice = Fix(
        "Free storage on a node, add some, or claim less. If no CSIStorageCapacity is listed for the class, its driver publishes none",
        (get("csistoragecapacities", A=True),),
    )
    found = assessment.finding(f"{names(path.pods)} cannot be scheduled: no node is known to have {need}", advice)
    return with_driver(path, found, _provisioner(path), "tells the scheduler how much is free")


def provisioner_silent(path: VolumePath) -> Hypothesis | None:
    """The claim waits for a provisioner that reports nothing: it does not run, or does not handle this class."""
    case, driver, started = path.case, _provisioner(path), path.event("Provisioning")
    if (
        not path.needs_volume
        or waits_for_node(path)
        or driver in ("", NO_PROVISIONER)
        or not path.is_older(3 * MINUTE if started else 45 * SECOND)
    ):
        return None
    assessment = path.assess().suggests(
        f"it waits for {driver}, which has reported no result", f"events on {path.label}"
    )
    if not path.events:
        assessment.missing("no events about it are known, and only they would show a failure")
    if "/" not in driver and case.evidence.was_read(DRIVERS) and not case.evidence.get(DRIVERS, "", driver):
        assessment.suggests(f"no CSI driver {driver} is registered", f"CSIDriver/{driver}")
    silent = "does nothing: it is not installed, or does not run" if path.events else "has not created its volume"
    advice = Fix(
        f"Check that {driver} runs, and read its log",
        (get("csidrivers"), get("pods", A=True) | grep("csi|provisioner", i=True, E=True)),
    )
    found = _unbound(path, assessment, f"{driver} {'has started but not finished' if started else silent}", advice)
    return with_driver(path, found, driver, "creates the volume")


def claim_pending(path: VolumePath) -> Hypothesis | None:
    """A claim is not bound, so its pod cannot be scheduled; no other cause explains it."""
    case = path.case
    pods = [
        p for p in path.unscheduled("unbound immediate PersistentVolumeClaims") if p.in_stage_for(case.now, 30 * SECOND)
    ]
    is_late = path.phase == "Pending" and not waits_for_node(path) and path.is_older(30 * SECOND)
    if not is_late and (path.claim or not pods):
        return None
    assessment = path.assess().suggests(
        f"the scheduler reports: {pods[0].message}" if pods else "it has no volume yet", path.label
    )
    if not case.was_read("persistentvolumeclaims"):
        assessment.missing("the claims were not read")
    if not case.evidence.was_read(CLASSES):
        assessment.missing("the storage classes were not read")
    advice = Fix(
        "Check its storage class and its events: mostly it names no class and none is the default, or its driver does not run",
        (case.describe("pvc", path.name), get("storageclass")),
    )
    # A table of pods does not show their volumes.
    pending = (
        []
        if path.name
        else [c for c in case.listed("persistentvolumeclaims") if status_of(c).get("phase") == "Pending"]
    )
    suspect = ObjectRef.of(pending[0]) if len(pending) == 1 else None
    return assessment.finding(f"{_subject(path)} is not bound, so its pod cannot be scheduled", advice, suspect=suspect)


def volume_resize_pending(path: VolumePath) -> Hypothesis | None:
    """A claim has not grown to its requested size: the driver cannot expand it, or the file system waits for a restart of the pod."""
    case, status = path.case, path.claim.get("status") or {}
    conditions = {c.get("type"): c for c in status.get("conditions") or ()}
    # kubectl describe does not print the requested size, but the condition.
    if not path.claim or not (claims.is_growing(path.claim) or "Resizing" in conditions):
        return None
    has, since = (status.get("capacity") or {}).get("storage"), next(map(transition_at, conditions.values()), None)
    size = f"to {claims.requested_storage(path.claim)}" if claims.is_growing(path.claim) else f"beyond {has}"
    assessment = Assessment(path.label).suggests(
        f"claim {path.name} has {has}, and asks for more", f"{path.label} status", since
    )
    steps: tuple[Step, ...] = (case.describe("pvc", path.name),)
    driver, is_new = _provisioner(path) or "its driver", False
    if failed := path.event("VolumeResizeFailed", "FileSystemResizeFailed"):
        assessment.proves(failed, path.label)
        why, meaning = f"the driver fails: {failed.message}", case.meaning_of(failed.message)
        do = (
            meaning and meaning.advice
        ) or f"A size that the storage cannot give can be lowered again, to any above {has}"
    elif "FileSystemResizePending" in conditions:
        why = "its file system grows when the node mounts it next" + (
            "" if path.pods or not case.pods_read else ", and no pod uses it"
        )
        do = "Restart its pod if this lasts, or mount the claim once in any pod. Do not delete the claim: it has the data"
    elif path.storage_class and not path.storage_class.get("allowVolumeExpansion"):
        why = f"its class {path.class_name} does not allow expansion"
        do = f"If {driver} can expand volumes, allow it in the class. Otherwise the data has to move to a larger volume"
        steps = (Patch(ObjectRef.of(path.storage_class), misconfigurations.EXPANDABLE, "strategic"), *steps)
    else:
        why, is_new = f"{driver} has not done it yet", since is not None and case.now - since < PATIENCE
        do, steps = f"See whether {driver} runs with a resizer (csi-resizer), and what that logs", (*steps, CSI_PODS)
    found = assessment.finding(
        f"claim {path.name} has not grown {size}: {why}", Fix(do, steps), severity="notice" if is_new else "problem"
    )
    return found if failed else with_driver(path, found, _provisioner(path), "expands the volume")
