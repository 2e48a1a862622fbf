"""Attachments of a pod's volumes that are being deleted, and do not go: the driver does not detach the volume."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.pod import claim_names
from quorate.kube.times import human_duration
from quorate.model.command import describe, get, grep
from quorate.model.events import instant
from quorate.model.fix import Fix
from quorate.model.pod_state import PodState

ATTACHMENTS = "volumeattachments.storage.k8s.io"
DETACHING = 2 * MINUTE
"""Drivers report errors, and try again, while a cloud is still at a detachment that will succeed."""


def failed_detachment(case: Case, pod: PodState) -> Hypothesis | None:
    """Find an attachment that stays with an error. Until it is gone, no node gets the volume, not even the same one."""
    claims = (case.evidence.get("persistentvolumeclaims", case.namespace, n) for n in claim_names(pod.pod))
    volumes = {c["spec"].get("volumeName") for c in claims if c is not None} - {None}
    for attachment in case.evidence.list(ATTACHMENTS):
        spec, since = attachment["spec"], instant(attachment["metadata"].get("deletionTimestamp"))
        volume, node = (spec.get("source") or {}).get("persistentVolumeName"), spec.get("nodeName")
        error = ((attachment.get("status") or {}).get("detachError") or {}).get("message")
        if volume not in volumes or not error or since is None or case.now - since < DETACHING:
            continue
        if node in case.unreachable_nodes or (node != pod.node and _is_shared(case, str(volume))):
            continue
        label = f"VolumeAttachment/{attachment['metadata']['name']}"
        text = f"{label} has been in deletion for {human_duration(case.now - since)}"
        assessment = Assessment().supports(0.8, text, f"{label} metadata.deletionTimestamp", since)
        assessment.supports(0.8, f"the detachment fails: {error}", f"{label} status.detachError")
        sentence = f"{pod.name} cannot start: {text}, as {spec.get('attacher')} does not detach volume {volume} from {node}: {error}"
        title = "The volume cannot be detached"
        return assessment.finding(sentence, title=title, objects=[label, pod.label], advice=_advice(attachment))
    return None


def _is_shared(case: Case, name: str) -> bool:
    """Whether several nodes can have the volume, so that one which keeps it holds no other up."""
    volume = case.evidence.get("persistentvolumes", "", name) or {"spec": {}}
    return any(mode.endswith("Many") for mode in volume["spec"].get("accessModes") or ())


def _advice(attachment: Obj) -> Fix:
    spec = attachment["spec"]
    return Fix(
        f"Read in the log of the controller of {spec.get('attacher')} (container csi-attacher) why it fails, and see at the storage whether "
        f"{spec.get('nodeName')} still has the volume. Once the driver has detached it, the attachment goes and the pod gets a new one",
        (
            describe("volumeattachment", attachment["metadata"]["name"]),
            get("pods", A=True, o="wide") | grep("csi", i=True),
        ),
        "keep the claim, and the finalizer of the attachment: without it the volume counts as detached while the node may still have it",
    )
