"""PVCs that are not bound, and volumes that are not attached or mounted."""

import re
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.kube.claims import has_class, storage_class_name, volume_name, waits_for_consumer
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.objects import annotations_of, name_of, status_of
from quorate.kube.pod import claim_names
from quorate.kube.regexes import lazy_regex
from quorate.model.command import describe, get, grep, placeholder
from quorate.model.events import Event, created_at, deleted_at
from quorate.model.fix import Delete, Fix, ObjectRef, Patch, Step
from quorate.model.pod_state import PodState
from quorate.model.wording import some

# PVCs that are not bound, with their storage classes and events.

CLASSES = "storageclasses.storage.k8s.io"
NO_PROVISIONER = "kubernetes.io/no-provisioner"
"""The provisioner of a class whose volumes people create."""


@dataclass(frozen=True, slots=True)
class PendingClaim:
    """A PVC that is not bound. `storage_class` is None if it does not exist or was not read, or if the PVC names none."""

    obj: Obj
    class_name: str
    storage_class: Obj | None
    events: list[Event]
    since: Instant | None

    @property
    def name(self) -> str:
        return name_of(self.obj)

    @property
    def label(self) -> str:
        return f"PersistentVolumeClaim/{self.name}"

    @property
    def volume_name(self) -> str:
        """The volume that the PVC names, or "". Such a PVC binds to no other volume and is not provisioned."""
        return volume_name(self.obj)

    def newest_event(self, *reasons: str) -> Event | None:
        """Return the newest event with one of these reasons."""
        return next((t for t in reversed(self.events) if t.reason in reasons), None)

    @property
    def delayed(self) -> bool:
        """Whether its class binds PVCs only when a pod is scheduled (WaitForFirstConsumer)."""
        return waits_for_consumer(self.storage_class) or self.newest_event("WaitForFirstConsumer") is not None

    def assess(self, weight: float, text: str) -> Assessment:
        return Assessment().supports(weight, text, f"{self.label} status.phase", self.since)


def pending_claims(case: Case) -> list[PendingClaim]:
    """Return the PVCs of the case that are not bound, by name."""
    classes = ((claim, storage_class_name(claim)) for claim in case.pending_claims)
    return [PendingClaim(c, name, case.class_named(name), case.events_of(c), created_at(c)) for c, name in classes]


OFTEN = 4


def repeated_provisioning(claim: PendingClaim) -> Event | None:
    """Return the event of a provisioner that has started repeatedly: a successful one starts only once."""
    event = claim.newest_event("Provisioning")
    return event if event is not None and event.count >= OFTEN else None


def has_class_name(claim: Obj) -> bool:
    return has_class(claim) and bool(storage_class_name(claim))


def waits_for_node(claim: PendingClaim) -> bool:
    """Whether the PVC waits for its pod to be scheduled, which is normal for its class."""
    if not claim.delayed or claim.volume_name:
        return False
    return not annotations_of(claim.obj).get("volume.kubernetes.io/selected-node")


def concerned_objects(case: Case, claims: list[PendingClaim]) -> list[str]:
    users = [p.label for f in claims for p in case.pods_using(f.obj)]
    return [*(f.label for f in claims), *users]


def list_names(claims: list[PendingClaim]) -> str:
    return some([claim.name for claim in claims], 3)


# Advice that gives another storage class to a PVC that was never bound. The field is immutable.

LIST_CLASSES = get("storageclass")


def change_class(case: Case, claim: PendingClaim, other: str, first_choice: str) -> Fix:
    """Return the advice `first_choice`, and else to re-create the PVC with the class `other` ("": none is known)."""
    summary = f"{first_choice}. A PVC's class is immutable: to use another one, "
    source = claim.obj["spec"].get("dataSource") or claim.obj["spec"].get("dataSourceRef")
    commands: tuple[Step, ...] = ()
    if not _is_from_template(case, claim):
        summary += "replace the PVC with one that names it"
        commands = (Patch(ObjectRef.of(claim.obj), {"spec": {"storageClassName": other}}, recreate="cascade"),)
        risk = "the PVC was never bound, so it holds no data"
    elif source:
        summary += "re-create the PVC with its source, at a time when its pod does not exist"
        risk = f"do not just delete the PVC: {case.label} would make one from its template, maybe empty, not from {source.get('name')}"
    else:
        summary += (
            "delete the empty PVC, and correct the template by re-creating the StatefulSet without deleting its pods"
        )
        alike = sorted({claim.name, *(c.name for c in pending_claims(case) if _is_alike(case, c, claim))})
        lines = tuple(f"storageClassName: {name}\n" for name in (claim.class_name or '""', other))
        commands = (
            Patch(case.ref, lines, "text", recreate="orphan"),
            *(Delete(case.ref_to("PersistentVolumeClaim", name)) for name in alike),
        )
        risk = (
            "volumeClaimTemplates are immutable, so the StatefulSet is deleted and created again; its pods stay, and a PVC that was "
            "never bound holds no data"
        )
    return Fix(summary, (LIST_CLASSES, *(commands if other else ())), risk)


def _is_alike(case: Case, other: PendingClaim, claim: PendingClaim) -> bool:
    """Whether it waits for the same class, and nothing is lost with it."""
    has_data = other.volume_name or other.obj["spec"].get("dataSource") or other.obj["spec"].get("dataSourceRef")
    return other.class_name == claim.class_name and not has_data and _is_from_template(case, other)


def _is_from_template(case: Case, claim: PendingClaim) -> bool:
    """Whether a StatefulSet re-creates the PVC after a deletion. By its name: a dump may lack the templates."""
    volumes = case.pod_spec.get("volumes") or ()
    is_named = any((v.get("persistentVolumeClaim") or {}).get("claimName") == claim.name for v in volumes)
    return case.kind == "StatefulSet" and not is_named and bool(re.search(rf"-{re.escape(case.name)}-\d+$", claim.name))


# Attachments of a pod's volumes that are being deleted, and do not go: the driver does not detach the volume.

ATTACHMENTS = "volumeattachments.storage.k8s.io"
DETACHING = 2 * MINUTE
"""Drivers report errors, and try again, while a cloud is still at a detachment that will succeed."""


def failed_detachment(case: Case, pod: PodState) -> Hypothesis | None:
    """Find an attachment that stays with an error. Until it is gone, no node gets the volume, not even the same one."""
    claims = (case.claim_named(n) for n in claim_names(pod.pod))
    volumes = {c["spec"].get("volumeName") for c in claims if c is not None} - {None}
    for attachment in case.evidence.list(ATTACHMENTS):
        spec, since = attachment["spec"], deleted_at(attachment)
        volume, node = (spec.get("source") or {}).get("persistentVolumeName"), spec.get("nodeName")
        error = (status_of(attachment).get("detachError") or {}).get("message")
        if volume not in volumes or not error or since is None or case.now - since < DETACHING:
            continue
        if node in case.unreachable_nodes or (node != pod.node and _is_shared(case, str(volume))):
            continue
        label = f"VolumeAttachment/{name_of(attachment)}"
        text = f"{label} has been in deletion for {case.age(since)}"
        assessment = Assessment().proves(text, f"{label} metadata.deletionTimestamp", since)
        assessment.proves(f"the detachment fails: {error}", f"{label} status.detachError")
        sentence = f"{pod.name} cannot start: {text}, as {spec.get('attacher')} does not detach volume {volume} from {node}: {error}"
        title = "The volume cannot be detached"
        return assessment.finding(sentence, _advice(attachment), [label, pod], title=title)
    return None


def _is_shared(case: Case, name: str) -> bool:
    """Whether several nodes can have the volume, so that one which keeps it holds no other up."""
    volume = case.volume_named(name) or {"spec": {}}
    return any(mode.endswith("Many") for mode in volume["spec"].get("accessModes") or ())


def _advice(attachment: Obj) -> Fix:
    spec = attachment["spec"]
    return Fix(
        f"Read in the log of the controller of {spec.get('attacher')} (container csi-attacher) why it fails, and see at the storage whether "
        f"{spec.get('nodeName')} still has the volume. Once the driver has detached it, the attachment goes and the pod gets a new one",
        (describe("volumeattachment", name_of(attachment)), get("pods", A=True, o="wide") | grep("csi", i=True)),
        "keep the PVC, and the finalizer of the attachment: without it the volume counts as detached while the node may still have it",
    )


# Pods that wait for their volumes, with the events about attaching and mounting them.

MULTI_ATTACH = lazy_regex(
    r"Multi-Attach error|already (?:exclusively )?attached to (?:one|another) node|already used by pod|attached to (?:a )?different node"
    r"|RESOURCE_IN_USE_BY_ANOTHER_RESOURCE|is already being used by|already attached to (?:node|an instance)|VolumeInUse|vol-\w+ is not 'available'",
    re.I,
)
_HOLDER = lazy_regex(
    r"(?:attached to (?:a )?different node |already attached to node[ (\"']*|being used by '?[^\s']*/instances/)([a-z0-9][\w.-]*\w)",
    re.I,
)
DENIED = lazy_regex(r"permission denied|operation not permitted|access denied|EACCES|applyFSGroup failed", re.I)
TIMED_OUT = lazy_regex(r"^Unable to (?:attach or )?mount volumes|timeout expired waiting for volumes", re.I)
"""What the kubelet says besides, while it waits: it does not give the reason."""
UNREGISTERED = lazy_regex(
    r"driver name (\S+) not found in the list of registered CSI drivers|CSINode \S+ does not contain driver (\S+)"
)
MISSING_OBJECT = lazy_regex(r"(configmap|secret)s? \"|references non-existent", re.I)


@dataclass(frozen=True, slots=True)
class WaitingPod:
    """A pod that waits for its volumes, and the events about them, newest last."""

    pod: PodState
    attach: list[Event]
    mount: list[Event]

    @property
    def newest(self) -> Event | None:
        return max([*self.attach, *self.mount], key=lambda t: t.last, default=None)


def holder_in(message: str) -> str:
    """Return the node to which a volume is still attached according to an event; "" if it does not name it."""
    found = _HOLDER.search(message)
    return found[1] if found is not None else ""


def unregistered_driver(message: str) -> str:
    """Return the CSI driver that is not registered on the node according to an event; "" if it says no such thing."""
    found = UNREGISTERED.search(message)
    return (found[1] or found[2]) if found is not None else ""


def start_driver(node: str, driver: str) -> Fix:
    """Return the advice for a driver that does not run on a node."""
    on = node or "the node"
    return Fix(
        f"Let the node plugin of {driver} run on {on}: its DaemonSet must tolerate the taints of the node and fit on it",
        (
            get("csinode", node or placeholder("node"), o="yaml"),
            get("daemonsets", A=True) | grep("csi", i=True),
            describe("node", node),
        ),
    )


def pods_waiting_for_volumes(case: Case) -> list[WaitingPod]:
    out = []
    for pod in case.in_stage("creating", "init"):
        attach = case.events_of(pod.pod, "FailedAttachVolume")
        mount = case.events_of(pod.pod, "FailedMount", "FailedMapVolume")
        successes = case.events_of(pod.pod, "SuccessfulAttachVolume", "Pulling", "Pulled")
        last_success = max((t.last for t in successes), default=0)
        # Failures before the last success no longer matter.
        attach = [t for t in attach if t.last >= last_success]
        mount = [t for t in mount if t.last >= last_success]
        if attach or mount:
            out.append(WaitingPod(pod, attach, mount))
    return out
