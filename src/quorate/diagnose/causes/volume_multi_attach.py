"""The volume is still attached to another node, and can be attached to only one."""

import re
from dataclasses import replace

from quorate.checks.mistakes import RECREATE
from quorate.diagnose.attachments import ATTACHMENTS, failed_detachment
from quorate.diagnose.called_server import label_of
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.mounts import MULTI_ATTACH, holder_in, pods_waiting_for_volumes
from quorate.diagnose.workload import workload_of
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import claim_names
from quorate.kube.taints import OUT_OF_SERVICE
from quorate.model.command import get, kubectl, logs, placeholder
from quorate.model.fix import Fix, Manual, ObjectRef, Patch
from quorate.model.pod_state import PodState, state_of

ID = "volume-multi-attach"
TITLE = "The volume is still attached elsewhere"
NEEDS = ("pods", "persistentvolumeclaims", "persistentvolumes", "volumeattachments.storage.k8s.io", "events", "nodes")
EXPLAINS = (
    "start-silent",
    "volume-attach-failed",
    "mount-failed",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
)

_OFF = lazy_regex(
    r"\bnodes?\b[^.\n]{0,60}\b(?:shut ?down|powered off|power(?:ed)? down|terminat(?:ed|ion)|died|crashed)\b|\b(?:shut ?down|power(?:ed)? off)\b[^.\n]{0,20}\bnode\b",
    re.I,
)
"""Somebody says that a node is off."""


def detect(case: Case) -> Hypothesis | None:
    for waiting_pod in pods_waiting_for_volumes(case):
        event = next((t for t in reversed(waiting_pod.attach) if MULTI_ATTACH.search(t.message)), None)
        attachment = _held_elsewhere(case, waiting_pod.pod.node, claim_names(waiting_pod.pod.pod))
        if event is None and not (attachment and waiting_pod.attach):
            continue
        if failed_detachment(case, waiting_pod.pod, ID) is not None:
            continue  # No pod holds it, and waiting does not help: volume-attach-failed tells why.
        pod, assessment = waiting_pod.pod, Assessment()
        if event is not None:
            assessment.supports(0.9, event.message, f"event on {pod.label}", event.first)
        if attachment:
            assessment.supports(
                0.6, f"volume {attachment[0]} is attached to {attachment[1]}", f"VolumeAttachment of {attachment[0]}"
            )
        elif not case.evidence.was_read(ATTACHMENTS):
            assessment.missing("the VolumeAttachments were not read, so its present node is not known")
        node = case.evidence.get("nodes", "", attachment[1]) if attachment else None
        lost = node is not None and attachment is not None and attachment[1] in case.unreachable_nodes
        holder_name = attachment[1] if attachment else holder_in(event.message) if event is not None else ""
        problem = f"is still attached to {holder_name or 'another node'}"
        advice = Fix(
            "Wait until the old pod has ended and the volume is detached. If the pod is gone and its node is not "
            "ready, Kubernetes forces this after 6 minutes"
            + (". The node does not answer: fix that first" if lost else ""),
            (get("volumeattachments"), get("pods", n=case.namespace, o="wide")),
            "a Deployment with a ReadWriteOnce volume needs strategy Recreate: two pods of a rolling update never "
            "share it",
        )
        if holder_name and not attachment:
            advice = Fix(
                f"See which pod on {holder_name} still uses the volume, and let it end: mostly it is the one that this pod replaces. If there is "
                "none, the old attachment hangs: the log of the attacher of its CSI driver says why",
                (
                    get("pods", A=True, o="wide", field_selector=f"spec.nodeName={holder_name}"),
                    get("volumeattachments"),
                ),
                advice.risk,
            )
        if lost or _OFF.search(case.evidence.text):
            # The command names no node: only a person can see that it has no power.
            advice = replace(
                advice,
                title=f"{advice.title}. If the node is certainly shut down, and stays so, the out-of-service taint frees the volume at once",
                steps=(
                    *advice.steps,
                    Manual(kubectl("taint", "nodes", placeholder("node"), f"{OUT_OF_SERVICE}=nodeshutdown:NoExecute")),
                ),
                risk=f"the taint is only for a node without power: one that still writes would damage the volume; {advice.risk}",
            )
        old = _old_pod_with(case, claim_names(pod.pod), event.message if event is not None else "")
        if old is not None:
            assessment.supports(
                0.5,
                f"{old.name} has it and stays until the new pod is ready (RollingUpdate)",
                f"{case.label} spec.strategy",
            )
            problem = f"is in use by {old.name}, which the rolling update keeps until {pod.name} is ready: each waits for the other"
            advice = Fix(
                "Set the strategy to Recreate: the old pod ends before the new one starts",
                (Patch(case.ref, RECREATE, "strategic"),),
                f"{case.name} does not serve while its pod is replaced",
            )
        elif not lost and (user := _user(case, pod, event.message if event is not None else "")) is not None:
            return _in_use(case, pod, user, assessment)
        # That its node is lost explains it, also where the old pod is gone.
        there = [p.label for p in case.pods if lost and attachment and p.node == attachment[1]]
        holder = ObjectRef("Node", "", attachment[1]) if lost and attachment and not there else None
        return assessment.finding(
            ID,
            TITLE,
            f"{pod.name} cannot start on {pod.node or 'its node'}: its volume {problem}",
            objects=[pod.label, *there, *([f"Node/{holder_name}"] if holder_name and not there else [])],
            advice=advice,
            suspect=holder,
        )
    return None


def _user(case: Case, pod: PodState, message: str) -> PodState | None:
    """Return the pod on another node that has the volume and is not about to end."""
    named, claims = _named_in(message), {*claim_names(pod.pod)}
    for other in case.evidence.list("pods", case.namespace):
        if other is not pod.pod and (other["metadata"]["name"] in named or claims & {*claim_names(other)}):
            state = state_of(other, case.now, case.unreachable_nodes)
            if state.stage in ("ready", "unready", "crashing") and (not state.node or state.node != pod.node):
                return state
    return None


def _in_use(case: Case, pod: PodState, user: PodState, assessment: Assessment) -> Hypothesis | None:
    """Blame that two pods share a volume which one node can have: waiting does not end that."""
    owner = workload_of(case.evidence, user.pod)
    label, there = label_of(owner), f" on {user.node}" if user.node else ""
    assessment.supports(0.4, f"{user.name} runs with it{there}", user.label)
    commands = [get("pod", user.name, pod.name, n=case.namespace, o="wide")]
    if owner["metadata"]["uid"] == case.obj["metadata"]["uid"]:
        summary = "Run one replica (a Deployment with strategy Recreate). For several, give each a claim of its own (volumeClaimTemplates), or use storage that is ReadWriteMany"
    elif owner["kind"] == "Job":
        summary = f"See what {label} does: if it works, let it finish; if it hangs, delete it, which frees the volume. Keep later runs on the node of {pod.name} (podAffinity)"
        commands.append(logs(user.name, case.namespace, all_containers=True))
    else:
        summary = (
            f"Let {case.label} run on the node of {user.name}, by a required podAffinity to its labels with topologyKey kubernetes.io/hostname. Or give it "
            "a claim of its own, for a backup one from a snapshot"
        )
    of = f" of {label}" if label != user.label else ""
    sentence = f"{pod.name} cannot start on {pod.node or 'its node'}: {user.name}{of} uses its volume{there}, and only one node can have it (ReadWriteOnce)"
    advice = Fix(summary, tuple(commands), "two servers on one data directory damage the data")
    return assessment.finding(
        ID, "Another pod uses the volume", sentence, objects=[pod.label, user.label, label], advice=advice
    )


def _named_in(message: str) -> list[str]:
    """Return the pods that have the volume according to an event: a table of pods shows no claims."""
    return re.findall(r"[\w.-]+", message.partition("used by pod(s)")[2])


def _old_pod_with(case: Case, claims: list[str], message: str) -> PodState | None:
    """Return the pod of an older revision of a Deployment that a rolling update keeps, and that uses one of the claims."""
    if case.kind != "Deployment" or case.strategy != "RollingUpdate":
        return None
    named = _named_in(message)
    old = [p for p in case.outdated if p.stage == "ready"]
    return next((p for p in old if p.name in named or {*claim_names(p.pod)} & {*claims}), None)


def _held_elsewhere(case: Case, node: str, claims: list[str]) -> tuple[str, str] | None:
    """(volume, node) of an attachment of the pod's volumes to another node."""
    volumes = set()
    for name in claims:
        claim = case.evidence.get("persistentvolumeclaims", case.namespace, name)
        if claim is not None:
            volumes.add(claim["spec"].get("volumeName"))
    for attachment in case.evidence.list(ATTACHMENTS):
        volume = (attachment["spec"].get("source") or {}).get("persistentVolumeName")
        if volume in volumes and attachment["spec"].get("nodeName") != node:
            return str(volume), str(attachment["spec"].get("nodeName"))
    return None
