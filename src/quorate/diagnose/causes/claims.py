"""Causes for which a PVC has no volume."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.admission import full_count
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.nodes.scheduling import scheduling_failure
from quorate.diagnose.storage import (
    CLASSES,
    NO_PROVISIONER,
    PendingClaim,
    concerned_objects,
    list_names,
    pending_claims,
    waits_for_node,
)
from quorate.diagnose.symptoms import overdue
from quorate.kube import Obj
from quorate.kube.claims import (
    SELECTED_NODE,
    access_modes_match,
    capacity,
    default_class,
    has_class,
    is_volume_bound_to,
    reclaim_policy,
    requested_storage,
    storage_class_name,
    volume_mode,
    volume_name,
)
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import annotations_of, finalizers_of, labels_of, name_of, status_of
from quorate.kube.pod import claim_names, is_terminating
from quorate.kube.quantity import compare
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import selector, text
from quorate.kube.suggestions import nearest
from quorate.model.command import get, grep, placeholder
from quorate.model.components import operator_down
from quorate.model.events import instant
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Delete, Fix, ObjectRef, Patch, remove_field, set_annotations
from quorate.model.unknown_fields import is_from_text


@cause("A PVC has lost its volume", "scheduling", needs=("persistentvolumeclaims", "persistentvolumes", "events"))
def claim_lost(case: Case) -> Hypothesis | None:
    """A claim has lost its volume: the PersistentVolume was deleted."""
    volumes = case.evidence.was_read("persistentvolumes") and case.all_volumes
    lost = []
    for claim in case.claims:
        volume = claim["spec"].get("volumeName")
        is_missing = bool(volumes) and bool(volume) and case.volume_named(volume) is None
        phase = status_of(claim).get("phase")
        if phase == "Lost" or (is_missing and phase == "Bound"):
            lost.append((claim, phase == "Lost", is_missing))
    if not lost:
        return _from_events_alone(case)
    claim, is_lost, is_missing = lost[0]
    name, assessment = name_of(claim), Assessment()
    if is_lost:
        assessment.proves(f"claim {name} is Lost", f"PersistentVolumeClaim/{name} status.phase")
    if is_missing:
        assessment.proves(
            f"its volume {claim['spec']['volumeName']} does not exist", f"PersistentVolumeClaim/{name} spec.volumeName"
        )
    events = [t for t in case.events_of(claim) if t.reason == "ClaimLost"]
    if events:
        assessment.suggests(events[-1].message, f"event on PersistentVolumeClaim/{name}", events[-1].first)
    users = [p.label for c, _, _ in lost for p in case.pods_using(c)]
    sentence = (
        f"claim {', '.join(name_of(c) for c, _, _ in lost)} has lost its volume: its data "
        "can no longer be reached through the cluster"
    )
    advice = Fix(
        "Find the disk at the storage provider. If it still exists, create a PersistentVolume for it with a "
        "claimRef to this claim. If not, "
        "restore a backup, or let the peers copy the data to a new claim",
        (case.show("pvc", name, o="yaml"), case.show("events", field_selector=f"involvedObject.name={name}")),
        "if you delete the claim, the pod gets an empty volume: for a member of a quorum do that only while the others are healthy",
    )
    return assessment.finding(sentence, advice, [*(f"PersistentVolumeClaim/{name_of(c)}" for c, _, _ in lost), *users])


def _from_events_alone(case: Case) -> Hypothesis | None:
    """Return what the scheduler says of a claim that was not read."""
    pods = [p for p in case.in_stage("unscheduled") if "bound to non-existent " in p.message]
    if not pods or case.was_read("persistentvolumeclaims"):
        return None
    assessment = Assessment().proves(pods[0].message, f"{pods[0].label} condition PodScheduled", pods[0].since)
    advice = Fix(
        "Find the disk at the storage provider. If it still exists, create a PersistentVolume for it with a claimRef to this claim. If not, restore a "
        "backup, or let the peers copy the data to a new claim",
        (case.show("pvc"), get("pv")),
        "if you delete the claim, the pod gets an empty volume",
    )
    sentence = f"{names(pods)} cannot be scheduled: the volume of its claim no longer exists"
    return assessment.finding(sentence, advice, pods)


_NOT_FOUND = lazy_regex(r"persistentvolumeclaim \"([^\"]+)\" not found")
_ORDINAL = lazy_regex(r"-\d+$")
"""The end of names of a member's own claim."""


@cause("PVC not found", "scheduling", "mechanism", needs=("pods", "persistentvolumeclaims", "events"))
def claim_missing(case: Case) -> Hypothesis | None:
    """A pod needs a claim that does not exist."""
    claims_read = case.was_read("persistentvolumeclaims")
    for pod in case.in_stage("unscheduled", "creating"):
        # Of a pod that only an event tells of, the message is all that names its claims.
        in_message = _NOT_FOUND.findall(pod.message) if is_from_text(pod.pod) else []
        mounted = claim_names(pod.pod) or in_message
        missing = [n for n in mounted if case.claim_named(n) is None]
        missing = [n for n in missing if claims_read or f'"{n}" not found' in pod.message]
        if not missing:
            continue
        name = missing[0]
        pods = [p for p in case.in_stage("unscheduled", "creating") if name in claim_names(p.pod)] or [pod]
        assessment = Assessment()
        if claims_read:
            assessment.proves(f"there is no claim {name} in {case.namespace}", f"{pod.label} spec.volumes", pod.since)
        else:
            assessment.missing("the claims were not read, so it may exist by now")
        if f'"{name}" not found' in pod.message:
            assessment.suggests(f"the scheduler reports it too: {pod.message}", f"{pod.label} condition PodScheduled")
        owner = owner_of_object(case.obj, case.evidence)
        # A claim that another pod uses, or that belongs to another member, is never a substitute.
        claims = [name_of(c) for c in case.listed("persistentvolumeclaims")]
        free = [c for c in claims if not case.pods_with_claim(c)]
        suggestions = [c for c in nearest(name, free, 1) if not _ORDINAL.search(c)] if owner is None else []
        templated = any(name == f"{name_of(t)}-{pod.name}" for t in case.spec.get("volumeClaimTemplates") or ())
        deletion = []
        if templated:
            instruction = (
                f"it was deleted. If the old volume was kept (Retain), bind that first. Else delete {pod.name}, which waits in vain: "
                "the StatefulSet creates it again, with a new, empty claim"
            )
            if claims_read and pod.stage == "unscheduled" and _has_no_volume(case, name):
                deletion = [case.delete_pod(pod.name)]
        elif owner is not None and owner.label:
            instruction = (
                f"{owner.label} owns {pod.name}, and its operator has to make the claim: see its status and the log of the operator. A "
                "member with a new claim copies the data from its peers; if the volume was kept (Retain), it can be bound again first"
            )
        else:
            instruction = f"create it{f', or name {suggestions[0]}' if suggestions else ''}"
        sentence = f"{names(pods)} cannot start: claim {name} does not exist"
        advice = Fix(
            f"Claim {name}: {instruction}",
            (
                case.show("pvc"),
                get("pv") | grep("Released"),
                *deletion,
                *((case.describe(owner.resource),) if owner is not None and owner.label else ()),
            ),
            "a new claim gets a new, empty volume. The claim of another member is no substitute: two would write to one volume",
        )
        objects = [*(p.label for p in pods), f"PersistentVolumeClaim/{name}"]
        full = full_count(case.evidence, case.namespace, "persistentvolumeclaims", "requests.storage")
        if full is not None and not suggestions:
            sentence += f", and {full.text}"
            assessment.notes(full.text, f"{full.label} status.used")
            advice, objects = full.before(advice), [full.label, *objects]
        return assessment.finding(sentence, advice, objects, suspect=operator_down(case.evidence, case.obj))
    return None


def _has_no_volume(case: Case, claim: str) -> bool:
    """Whether it is known that no volume of a deleted claim is left."""
    owners = (v["spec"].get("claimRef") or {} for v in case.all_volumes)
    is_left = any((ref.get("namespace"), ref.get("name")) == (case.namespace, claim) for ref in owners)
    return case.evidence.was_read("persistentvolumes") and not is_left


PATIENCE = 5 * MINUTE
"""Whoever moves data to another class creates claims that differ from the template, and they are bound by then."""


@cause("The PVC spec is outdated", "scheduling", "origin", needs=("persistentvolumeclaims", "storageclasses", "nodes"))
def claim_outdated(case: Case) -> Hypothesis | None:
    """A claim that was never bound still asks for what no longer holds: the class of an earlier template, or a node that is gone.

    A StatefulSet takes a claim that exists as it is, also after it was installed again with another template.
    """
    for claim in pending_claims(case):
        # A claim with a source or a volume of its own was made so on purpose.
        if (
            claim.volume_name
            or claim.obj["spec"].get("dataSource")
            or claim.obj["spec"].get("dataSourceRef")
            or (claim.since is not None and case.now - claim.since < PATIENCE)
        ):
            continue
        if (finding := _of_earlier_template(case, claim) or _for_lost_node(case, claim)) is not None:
            return finding
    return None


def _of_earlier_template(case: Case, claim: PendingClaim) -> Hypothesis | None:
    templates = case.spec.get("volumeClaimTemplates") or ()
    template = next((t for t in templates if claim.name.startswith(f"{name_of(t)}-{case.name}-")), None)
    wanted = storage_class_name(template) if template is not None else ""
    if (
        not wanted
        or wanted == claim.class_name
        or not claim.newest_event("FailedBinding", "ProvisioningFailed", "ExternalProvisioning")
    ):
        return None
    if case.evidence.was_read(CLASSES) and case.evidence.get(CLASSES, "", wanted) is None:
        return None  # A new claim would not be bound either.
    has = f"class {claim.class_name}" if claim.class_name else "no class"
    assessment = claim.assess(0.4, f"claim {claim.name} is Pending")
    assessment.proves(f"it has {has}, and the template {wanted}", f"{case.label} spec.volumeClaimTemplates")
    sentence = f"claim {claim.name} cannot be bound: it is of an earlier template and has {has}, while {case.label} now asks for {wanted}"
    pods = [case.delete_pod(p.name) for p in case.pods_using(claim.obj)]
    advice = Fix(
        f"Delete the claim and its pod: {case.label} creates both again, from its template",
        (Delete(case.ref_to("PersistentVolumeClaim", claim.name)), *pods),
        "the claim was never bound, so it holds no data",
    )
    return assessment.finding(sentence, advice, concerned_objects(case, [claim]))


def _for_lost_node(case: Case, claim: PendingClaim) -> Hypothesis | None:
    node = annotations_of(claim.obj).get(SELECTED_NODE)
    nodes = case.all_nodes if case.evidence.was_read("nodes") else []
    is_reported = any(f'"{node}" not found' in event.message for event in claim.events)
    is_gone = bool(nodes) and not is_from_text(claim.obj) and case.node_named(str(node)) is None
    if not node or not (is_reported or is_gone):
        return None
    assessment = claim.assess(0.4, f"claim {claim.name} is Pending")
    assessment.proves(
        f"its volume is to be created for {node}, which does not exist", f"{claim.label} annotation {SELECTED_NODE}"
    )
    sentence = f"claim {claim.name} cannot be bound: the scheduler chose {node} for it, and that node is gone"
    advice = Fix(
        "Take that choice out of the claim: the scheduler then makes a new one",
        (set_annotations(case.ref_to("PersistentVolumeClaim", claim.name), {SELECTED_NODE: None}),),
    )
    return assessment.finding(sentence, advice, concerned_objects(case, [claim]))


REASON = "unbound immediate PersistentVolumeClaims"


@cause("A PVC is not bound", "scheduling", "symptom", needs=("pods", "persistentvolumeclaims", "events"))
def claim_pending(case: Case) -> Hypothesis | None:
    """A claim is not bound, so its pod cannot be scheduled; no other cause explains it."""
    waiting = [
        p
        for p in pending_claims(case)
        if not waits_for_node(p) and (p.since is None or case.now - p.since > 30 * SECOND)
    ]
    pods = [
        p
        for p in case.in_stage("unscheduled")
        if p.in_stage_for(case.now, 30 * SECOND)
        and (failure := scheduling_failure(case, p)) is not None
        and REASON in failure.pod_reason
    ]
    if not waiting and not pods:
        return None
    assessment = Assessment()
    if waiting:
        claim = waiting[0]
        age = case.lasting(claim.since)
        assessment.suggests(f"claim {list_names(waiting)} is Pending{age}", f"{claim.label} status.phase", claim.since)
    if pods:
        assessment.suggests(
            f"the scheduler reports for {names(pods)}: {pods[0].message}",
            f"{pods[0].label} condition PodScheduled",
            pods[0].since,
        )
    if not case.was_read("persistentvolumeclaims"):
        assessment.missing("the claims were not read")
    if not case.evidence.was_read("storageclasses.storage.k8s.io"):
        assessment.missing("the storage classes were not read")
    subject = f"claim {list_names(waiting)}" if waiting else f"a claim of {names(pods)}"
    advice = Fix(
        "Check its storage class and its events"
        + (
            ""
            if waiting
            else ": mostly it names no class and none is the default, or the driver that makes its volumes does not run"
        ),
        (case.describe("pvc", *(claim.name for claim in waiting[:1])), get("storageclass")),
    )
    sentence = f"{subject} is not bound, so its pod cannot be scheduled"
    suspect = None if case.claims else _only_pending_claim(case)
    return assessment.finding(sentence, advice, [*waiting, *pods], suspect=suspect)


def _only_pending_claim(case: Case) -> ObjectRef | None:
    """Return the claim that the pod must mean, where a table does not show its volumes."""
    claims = case.listed("persistentvolumeclaims")
    pending = [c for c in claims if status_of(c).get("phase") == "Pending"]
    return ObjectRef.of(pending[0]) if len(pending) == 1 else None


@cause("A PVC is being deleted", "scheduling", needs=("persistentvolumeclaims", "persistentvolumes", "pods"))
def claim_terminating(case: Case) -> Hypothesis | None:
    """A claim is being deleted. It is removed as soon as no pod uses it, and new pods cannot start with it."""
    terminating = [c for c in case.claims if is_terminating(c)]
    if not terminating:
        return None
    claim = terminating[0]
    name, at = name_of(claim), instant(claim["metadata"]["deletionTimestamp"])
    age = case.lasting(at)
    assessment = Assessment().proves(
        f"claim {name} has a deletionTimestamp{age}", f"PersistentVolumeClaim/{name} metadata", at
    )
    finalizers = finalizers_of(claim)
    users = case.pods_using(claim)
    if "kubernetes.io/pvc-protection" in finalizers and users:
        assessment.notes(
            f"it is kept only because {users[0].name} uses it (kubernetes.io/pvc-protection)",
            f"PersistentVolumeClaim/{name} metadata.finalizers",
        )
    elif finalizers:
        assessment.notes(
            f"its finalizers {', '.join(finalizers)} keep it", f"PersistentVolumeClaim/{name} metadata.finalizers"
        )
    waiting = [p for p in users if not p.is_healthy and p.stage != "terminating"]
    if waiting:
        assessment.notes(f"{waiting[0].name} cannot start with it", waiting[0].label)
    volume = case.volume_named(volume_name(claim))
    policy = reclaim_policy(volume or {"spec": {}})
    fate = (
        "is kept"
        if policy == "Retain"
        else "is deleted with it"
        if policy == "Delete"
        else "follows its reclaim policy"
    )
    sentence = (
        f"claim {', '.join(name_of(c) for c in terminating)} is being deleted{age}: when its pod ends, "
        f"the claim is removed, and its volume {fate}"
    )
    keep_volume = Patch(
        ObjectRef("PersistentVolume", "", claim["spec"].get("volumeName") or placeholder("volume")),
        {"spec": {"persistentVolumeReclaimPolicy": "Retain"}},
        "strategic",
    )
    advice = Fix(
        "A deletion cannot be undone. To keep the data, set the reclaim policy of its volume to Retain now, before "
        "the pod ends. Then let the claim be deleted, and "
        "bind the volume to the new claim",
        (keep_volume, case.show("pvc", name, o="yaml")),
        "removing the finalizers by hand deletes the claim (and, with the policy Delete, its data) while a pod still "
        "writes to it",
    )
    # Who deletes a namespace wants its claims gone. If it does not go, that is a finding of its own.
    namespace = case.evidence.get("namespaces", "", case.namespace) or {"metadata": {}}
    severity: Severity = "notice" if is_terminating(namespace) else "problem"
    stuck = [p.label for p in users if p.stage == "terminating" and overdue(case, p)]
    return assessment.finding(
        sentence, advice, [f"PersistentVolumeClaim/{name}", *waiting], severity=severity, waits_for=stuck
    )


NO_VOLUME = "didn't find available persistent volumes"
"""What the scheduler says of a node. Its own modules take longer to import than a diagnosis."""


@cause(
    "No PersistentVolume matches the PVC",
    "scheduling",
    needs=("persistentvolumeclaims", "persistentvolumes", "storageclasses", "events"),
)
def no_matching_volume(case: Case) -> Hypothesis | None:
    """No volume fits the claim: its size, access modes, class or labels do not match."""
    return _named(case) or _released(case) or _free(case) or _by_scheduler(case)


def _named(case: Case) -> Hypothesis | None:
    """Examine claims that name a volume which does not exist, belongs to another claim, or does not fit."""
    for claim in pending_claims(case):
        if not claim.volume_name:
            continue
        name, event = claim.volume_name, claim.newest_event("FailedBinding", "VolumeMismatch")
        volume, former = case.volume_named(name), False
        assessment = claim.assess(0.4, f"claim {claim.name} is Pending, and names the volume {name}")
        if volume is not None:
            ref = volume["spec"].get("claimRef")
            # A table does not show the uid of the claim that had it.
            is_released = status_of(volume).get("phase") == "Released"
            if ref and (is_released or not is_volume_bound_to(volume, claim.obj)):
                former = (ref.get("namespace"), ref.get("name")) == (case.namespace, claim.name)
                message = (
                    f"volume {name} is still reserved for an earlier claim of this name, which was deleted"
                    if former
                    else f"volume {name} belongs to claim {ref.get('namespace')}/{ref.get('name')}"
                )
            else:
                message = _mismatch(claim.obj, volume)
                message = f"volume {name} does not fit: {message}" if message else ""
        else:
            volumes_read = case.evidence.was_read("persistentvolumes")
            message = f"volume {name} does not exist" if volumes_read else event.message if event is not None else ""
        if not message:
            continue
        assessment.proves(message, f"PersistentVolume/{name}")
        if event is not None:
            assessment.suggests(event, claim.label)
        advice = Fix(
            f"Create the volume {name}, or free it for this claim. To use another volume, create the claim again: "
            "volumeName is immutable",
            (get("pv", name, o="yaml"), case.describe("pvc", claim.name)),
            "a Released volume still holds the data of its previous claim",
        )
        if former:
            advice = _bind_again(claim, name)
        sentence = f"claim {claim.name} cannot be bound: {message}"
        return assessment.finding(sentence, advice, [*concerned_objects(case, [claim]), f"PersistentVolume/{name}"])
    return None


def _released(case: Case) -> Hypothesis | None:
    """Examine claims that were deleted and created again: the volume that a person made still names the deleted one."""
    for claim in pending_claims(case):
        is_provisioned = claim.storage_class is not None and claim.storage_class.get("provisioner") != NO_PROVISIONER
        if claim.volume_name or is_provisioned or claim.newest_event("Provisioning", "ExternalProvisioning"):
            continue
        for volume in case.all_volumes:
            name, ref = name_of(volume), volume["spec"].get("claimRef") or {}
            is_former = (ref.get("namespace"), ref.get("name")) == (case.namespace, claim.name)
            # Provisioners call their volumes pvc-UID, and make a new one for a new claim.
            is_kept = reclaim_policy(volume) in (None, "", "Retain")
            if not (is_former and is_kept) or name.startswith("pvc-") or status_of(volume).get("phase") != "Released":
                continue
            message = (
                f"volume {name} is Released: it is still reserved for an earlier claim of this name, which was deleted"
            )
            assessment = claim.assess(0.4, f"claim {claim.name} is Pending").proves(
                message, f"PersistentVolume/{name} status.phase"
            )
            sentence = f"claim {claim.name} cannot be bound: {message}"
            title = "The volume is still reserved for a deleted PVC"
            return assessment.finding(
                sentence,
                _bind_again(claim, name),
                [*concerned_objects(case, [claim]), f"PersistentVolume/{name}"],
                title=title,
            )
    return None


def _bind_again(claim: PendingClaim, volume: str) -> Fix:
    return Fix(
        f"If the data of the earlier claim is wanted here, take its uid out of the volume: then {claim.name} is bound to it",
        (get("pv", volume, o="yaml"), remove_field(ObjectRef("PersistentVolume", "", volume), "/spec/claimRef/uid")),
        "the volume still holds the data of the earlier claim",
    )


def _free(case: Case) -> Hypothesis | None:
    claims = [
        p
        for p in pending_claims(case)
        if not p.volume_name and _static(case, p) and not (waits_for_node(p) and not _is_reported(case, p))
    ]
    if not claims:
        return None
    claim = claims[0]
    if not case.evidence.was_read("persistentvolumes"):
        return _volumes_unread(case, claims)
    assessment = claim.assess(0.4, f"claim {claim.name} is Pending, and no provisioner creates a volume for it")
    volumes = case.all_volumes
    free = [v for v in volumes if not v["spec"].get("claimRef") or is_volume_bound_to(v, claim.obj)]
    mismatches = [(name_of(v), message) for v in free for message in [_mismatch(claim.obj, v)] if message]
    if len(mismatches) < len(free):
        return None  # One does fit: the claim is being bound, or another cause prevents it.
    if not free:
        message = f"all {len(volumes)} volumes belong to other claims" if volumes else "there are no volumes"
        assessment.suggests(message, "PersistentVolumes")
    else:
        name, message = _closest(mismatches)
        assessment.suggests(
            f"of {len(free)} free volumes the closest, {name}, does not fit: {message}", f"PersistentVolume/{name} spec"
        )
    event = claim.newest_event("FailedBinding")
    if event is not None:
        assessment.suggests(event, claim.label)
    sentence = f"claim {list_names(claims)} cannot be bound: {message}"
    requirements = (
        f"{requested_storage(claim.obj)}, {'/'.join(claim.obj['spec'].get('accessModes') or ())}, class "
        f"{claim.class_name or 'none'}"
    )
    advice = Fix(
        f"Create a volume that fits the claim ({requirements})"
        + (f", or change what the claim asks for: {_closest(mismatches)[1]}" if mismatches else ""),
        (get("pv"), case.describe("pvc", claim.name)),
    )
    return assessment.finding(sentence, advice, concerned_objects(case, claims))


def _volumes_unread(case: Case, claims: list[PendingClaim]) -> Hypothesis | None:
    claim = claims[0]
    event = claim.newest_event("FailedBinding", "ProvisioningFailed")
    assessment = claim.assess(0.5, f"claim {claim.name} is Pending, and no provisioner creates a volume for it")
    if event is not None:
        assessment.suggests(event, claim.label)
    if claim.storage_class is not None and claim.storage_class.get("provisioner") == NO_PROVISIONER:
        text = f"class {claim.class_name} has the provisioner {NO_PROVISIONER}, which creates none"
        assessment.suggests(text, f"StorageClass/{claim.class_name}")
    assessment.missing("the volumes were not read, so the mismatch is not known")
    sentence = f"claim {list_names(claims)} cannot be bound: no volume fits it, and its class has no provisioner"
    advice = Fix(
        "Create a volume for each claim that fits it in size, access mode, class and selector (for disks of the nodes the local static provisioner "
        "does that), or use a class with a provisioner in new claims",
        (get("pv"), get("storageclass")),
    )
    return assessment.finding(sentence, advice, concerned_objects(case, claims))


def _by_scheduler(case: Case) -> Hypothesis | None:
    """Return what the scheduler says of a claim that was not read: its class makes no volume for it, and none of the existing ones fits."""
    pods = [p for p in case.in_stage("unscheduled") if NO_VOLUME in p.message]
    if not pods or case.was_read("persistentvolumeclaims"):
        return None
    assessment = Assessment().proves(pods[0].message, f"{pods[0].label} condition PodScheduled", pods[0].since)
    assessment.missing("the claims and volumes were not read, so the mismatch is not known")
    sentence = (
        f"{names(pods)} cannot be scheduled: on no node is a volume that fits the claim, and its class makes none"
    )
    advice = Fix(
        "Compare the free volumes (Available) with the claim: class, size, access mode, selector, and for local disks the node. Create one that fits, or "
        "use a class with a provisioner",
        (get("pv"), case.describe("pvc"), get("storageclass")),
        "a Released volume still holds the data of its previous claim",
    )
    return assessment.finding(sentence, advice, pods)


def _static(case: Case, claim: PendingClaim) -> bool:
    """Whether the claim needs an existing volume, because no provisioner creates one for it."""
    if claim.obj["spec"].get("selector"):
        return True
    if claim.storage_class is not None:
        return claim.storage_class.get("provisioner") == NO_PROVISIONER
    event = claim.newest_event("ProvisioningFailed")
    if event is not None and NO_PROVISIONER in event.message:
        return True
    if claim.class_name:
        # A class name without a StorageClass object marks volumes that were created by hand.
        return case.evidence.was_read(CLASSES) and any(
            storage_class_name(v) == claim.class_name for v in case.all_volumes
        )
    volumes = case.all_volumes
    if has_class(claim.obj):
        return bool(volumes)
    # Without a default class it takes a volume that has none: somebody has made those for it.
    is_free = any(not storage_class_name(v) and not v["spec"].get("claimRef") for v in volumes)
    return is_free and default_class(case.evidence.list(CLASSES)) is None


def _is_reported(case: Case, claim: PendingClaim) -> bool:
    return any(NO_VOLUME in p.message for p in case.pods_using(claim.obj))


def _mismatch(claim: Obj, volume: Obj) -> str:
    """Return the first mismatch of the volume; "" when it fits."""
    if storage_class_name(volume) != storage_class_name(claim):
        return f"class: it has {storage_class_name(volume) or 'none'}, the claim wants {storage_class_name(claim) or 'none'}"
    labels = claim["spec"].get("selector")
    if labels is not None and not selector(labels).matches(labels_of(volume)):
        return f"selector: it does not have the labels {text(labels)}"
    if volume_mode(volume) != volume_mode(claim):
        return f"mode: it is a {volume_mode(volume)}, the claim wants a {volume_mode(claim)}"
    if not access_modes_match(claim, volume):
        modes = "/".join(volume["spec"].get("accessModes") or ())
        requested_modes = "/".join(claim["spec"].get("accessModes") or ())
        return f"access: it allows {modes}, the claim wants {requested_modes}"
    if compare(capacity(volume), requested_storage(claim)) < 0:
        return f"size: it has {capacity(volume)}, the claim wants {requested_storage(claim)}"
    return ""


def _closest(mismatches: list[tuple[str, str]]) -> tuple[str, str]:
    """Return the volume whose check fails last: one that is only too small is closer than one of another class."""
    rank = {"class": 0, "selector": 1, "mode": 2, "access": 3, "size": 4}
    return max(mismatches, key=lambda m: (rank[m[1].partition(":")[0]], m[0]))
