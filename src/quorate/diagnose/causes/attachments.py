"""Causes for which a volume cannot be attached."""

import re
from dataclasses import replace

from quorate.checks.misconfigurations import RECREATE
from quorate.diagnose.advice.steps import show_pods_on
from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import last_error
from quorate.diagnose.nodes.daemons import missing_driver
from quorate.diagnose.nodes.scheduling import find_unschedulable
from quorate.diagnose.storage import (
    ATTACHMENTS,
    MULTI_ATTACH,
    failed_detachment,
    holder_in,
    pods_waiting_for_volumes,
    start_driver,
    unregistered_driver,
)
from quorate.diagnose.workload import workload_of
from quorate.kube.objects import field_at, label_of, name_of, uid_of
from quorate.kube.pod import claim_names
from quorate.kube.regexes import lazy_regex
from quorate.kube.taints import OUT_OF_SERVICE
from quorate.model.command import get, grep, kubectl, placeholder
from quorate.model.components import find_component, pod_down_on, words_of
from quorate.model.fix import Fix, Manual, ObjectRef, Patch
from quorate.model.pod_state import PodState, state_of

_FULL = lazy_regex(
    r"limit ?exceeded|attachment limit|maximum (?:number|limit) of (?:\w+ )?(?:disks|volumes)|maximum number of data disks|"
    r"exceeds? .{0,30}limit|max(?:imum)? volume|too many (?:disks|volumes)",
    re.I,
)
_NODE = lazy_regex(r"(?:to|on) (?:node|instance) [\"']?([a-z0-9][\w.-]*\w)", re.I)
_SLOW = lazy_regex(r"timed out waiting for external-attacher of (\S+)")
_GONE = lazy_regex(
    r"InvalidVolume\.NotFound|volume \S+ (?:was )?not found|disk \S+ (?:was )?not found|could not find volume", re.I
)


@cause("The volume cannot be attached", "start", "mechanism", needs=("pods", "volumeattachments", "events"))
def volume_attach_failed(case: Case) -> Hypothesis | None:
    """The volume cannot be attached to the node."""
    for waiting_pod in pods_waiting_for_volumes(case):
        if (kept := failed_detachment(case, waiting_pod.pod)) is not None:
            return kept
        event = next((t for t in reversed(waiting_pod.attach) if not MULTI_ATTACH.search(t.message)), None)
        if event is None:
            continue
        errors = _errors(case, waiting_pod.pod.node)
        assessment = Assessment().proves(event, waiting_pod.pod.label)
        if errors:
            assessment.suggests(errors[0], "VolumeAttachment status.attachError")
        named = _NODE.search(event.message)
        node = waiting_pod.pod.node or (named[1] if named is not None else "")
        driver = unregistered_driver(event.message)
        reason = event.message
        missing = missing_driver(case.evidence, node, driver) if driver and node else None
        meaning = None if driver or _FULL.search(reason) or _GONE.search(reason) else case.meaning_of(reason)
        if missing is not None:
            reason = f"driver {driver} does not run there: {missing.text}"
            assessment.suggests(missing.text, missing.where)
        elif driver:
            reason = f"driver {driver} is not registered there: {reason}"
        elif _FULL.search(reason):
            reason = f"{node or 'it'} has as many volumes as it can attach: {reason}"
        elif meaning is not None:
            reason = f"{meaning.text}: {reason}"
        sentence = (
            f"{waiting_pod.pod.name} cannot start: its volume cannot be attached to {node or 'its node'}: {reason}"
        )
        by = pod_down_on(case.evidence, node, {"csi", *words_of(driver)}) if driver else None
        objects = [waiting_pod.pod.label, *([f"Node/{node}"] if node else [])]
        objects += [missing.label] if missing is not None else []
        advice = missing.advice if missing is not None else _advice(node, event.message, driver)
        if meaning is not None and meaning.advice:
            advice = Fix(meaning.advice, advice.steps)
        attacher = _SLOW.search(event.message)
        controller = find_component(case.evidence, words_of(attacher[1])) if attacher is not None else None
        if attacher is not None and controller is None and _is_not_installed(case, attacher[1]):
            sentence = f"{waiting_pod.pod.name} cannot start: its volume needs the CSI driver {attacher[1]}, which seems not to be installed: {event.message}"
            advice = Fix(f"Install {attacher[1]}: it then attaches the volume", (get("csidrivers"),))
        if controller is not None:
            by = controller.subject if controller.is_down else None
            error = last_error(case.evidence, controller.subject)
            if error is not None:
                at = error.component
                sentence += f". {at.label} in {at.namespace}, which attaches it, says: {error.text}"
                assessment.suggests(error.text, error.where)
                objects = [at.label, *objects]
                advice = error.advice("attaches the volume")
        return assessment.finding(
            sentence, advice, objects, title=meaning.title() if meaning is not None else "", suspect=by
        )
    return None


def _is_not_installed(case: Case, driver: str) -> bool:
    """Whether other drivers have a CSIDriver object, and this one has none."""
    drivers = [name_of(d) for d in case.evidence.list("csidrivers.storage.k8s.io")]
    return bool(drivers) and driver not in drivers


def _advice(node: str, message: str, driver: str) -> Fix:
    if driver:
        return start_driver(node, driver)
    if _FULL.search(message):
        return Fix(
            f"Let the pod run on another node, or add one. If this comes back, the driver counts on more room than {node or 'the node'} has: "
            "tell it how many attachments are taken by disks and network interfaces of the machine",
            (get("volumeattachments") | grep(node), get("csinode", node, o="yaml")),
        )
    if _GONE.search(message):
        return Fix(
            "Look for the disk where it should be, in the account and region of the cluster. If it was deleted there, restore it from a snapshot",
            (get("pv", o="wide"), get("volumeattachments")),
            "a new claim starts empty",
        )
    return Fix(
        f"Check the CSI driver for {node or 'the node'}: its controller attaches volumes, its node plugin mounts them",
        (get("volumeattachments", o="yaml"), get("pods", A=True, o="wide") | grep("csi", i=True)),
    )


def _errors(case: Case, node: str) -> list[str]:
    found = (a for a in case.evidence.list(ATTACHMENTS) if a["spec"].get("nodeName") == node)
    return [str(text) for a in found if (text := field_at(a, "status", "attachError").get("message"))]


REASON = "ReadWriteOncePod access mode already in-use by another pod"


@cause("Another pod uses the PVC", "scheduling", needs=("pods", "persistentvolumeclaims", "events"))
def volume_in_use(case: Case) -> Hypothesis | None:
    """Only one pod may use the claim (ReadWriteOncePod), and another pod uses it."""
    blocked_pods = find_unschedulable(case, REASON)
    if blocked_pods is None:
        return None
    pod = blocked_pods.first
    assessment = blocked_pods.assess(case)
    users = [name_of(p) for n in claim_names(pod.pod) for p in case.pods_with_claim(n) if name_of(p) != pod.name]
    if users:
        assessment.suggests(f"{users[0]} uses it", f"Pod/{users[0]} spec.volumes")
    sentence = blocked_pods.because(
        f"only one pod may use its claim, and {users[0] if users else 'another pod'} uses it"
    )
    advice = Fix("Let the other pod end first: for a Deployment that means strategy Recreate", ())
    return assessment.finding(sentence, advice)


_OFF = lazy_regex(
    r"\bnodes?\b[^.\n]{0,60}\b(?:shut ?down|powered off|power(?:ed)? down|terminat(?:ed|ion)|died|crashed)\b|\b(?:shut ?down|power(?:ed)? off)\b[^.\n]{0,20}\bnode\b",
    re.I,
)
"""Somebody says that a node is off."""


@cause(
    "Multi-Attach error: the volume is still attached to another node",
    "start",
    needs=("pods", "persistentvolumeclaims", "persistentvolumes", "volumeattachments", "events", "nodes"),
)
def volume_multi_attach(case: Case) -> Hypothesis | None:
    """The volume is still attached to another node, and can be attached to only one."""
    for waiting_pod in pods_waiting_for_volumes(case):
        event = next((t for t in reversed(waiting_pod.attach) if MULTI_ATTACH.search(t.message)), None)
        attachment = _held_elsewhere(case, waiting_pod.pod.node, claim_names(waiting_pod.pod.pod))
        if event is None and not (attachment and waiting_pod.attach):
            continue
        if failed_detachment(case, waiting_pod.pod) is not None:
            continue  # No pod holds it, and waiting does not help: volume-attach-failed tells why.
        pod, assessment = waiting_pod.pod, Assessment()
        if event is not None:
            assessment.proves(event, pod.label)
        if attachment:
            assessment.suggests(
                f"volume {attachment[0]} is attached to {attachment[1]}", f"VolumeAttachment of {attachment[0]}"
            )
        elif not case.evidence.was_read(ATTACHMENTS):
            assessment.missing("the VolumeAttachments were not read, so its present node is not known")
        node = case.node_named(attachment[1]) if attachment else None
        lost = node is not None and attachment is not None and attachment[1] in case.unreachable_nodes
        holder_name = attachment[1] if attachment else holder_in(event.message) if event is not None else ""
        problem = f"is still attached to {holder_name or 'another node'}"
        advice = Fix(
            "Wait until the old pod has ended and the volume is detached. If the pod is gone and its node is not "
            "ready, Kubernetes forces this after 6 minutes"
            + (". The node does not answer: fix that first" if lost else ""),
            (get("volumeattachments"), case.show("pods", o="wide")),
            "a Deployment with a ReadWriteOnce volume needs strategy Recreate: two pods of a rolling update never "
            "share it",
        )
        if holder_name and not attachment:
            advice = Fix(
                f"See which pod on {holder_name} still uses the volume, and let it end: mostly it is the one that this pod replaces. If there is "
                "none, the old attachment hangs: the log of the attacher of its CSI driver says why",
                (show_pods_on(holder_name), get("volumeattachments")),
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
            assessment.suggests(
                f"{old.name} has it and stays until the new pod is ready (RollingUpdate)", f"{case.label} spec.strategy"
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
            f"{pod.name} cannot start on {pod.node or 'its node'}: its volume {problem}",
            advice,
            [pod, *there, *([f"Node/{holder_name}"] if holder_name and not there else [])],
            suspect=holder,
        )
    return None


def _user(case: Case, pod: PodState, message: str) -> PodState | None:
    """Return the pod on another node that has the volume and is not about to end."""
    named, claims = _named_in(message), {*claim_names(pod.pod)}
    for other in case.listed("pods"):
        if other is not pod.pod and (name_of(other) in named or claims & {*claim_names(other)}):
            state = state_of(other, case.now, case.unreachable_nodes)
            if state.stage in ("ready", "unready", "crashing") and (not state.node or state.node != pod.node):
                return state
    return None


def _in_use(case: Case, pod: PodState, user: PodState, assessment: Assessment) -> Hypothesis | None:
    """Blame that two pods share a volume which one node can have: waiting does not end that."""
    owner = workload_of(case.evidence, user.pod)
    label, there = label_of(owner), f" on {user.node}" if user.node else ""
    assessment.notes(f"{user.name} runs with it{there}", user.label)
    commands = [case.show("pod", user.name, pod.name, o="wide")]
    if uid_of(owner) == uid_of(case.obj):
        summary = "Run one replica (a Deployment with strategy Recreate). For several, give each a claim of its own (volumeClaimTemplates), or use storage that is ReadWriteMany"
    elif owner["kind"] == "Job":
        summary = f"See what {label} does: if it works, let it finish; if it hangs, delete it, which frees the volume. Keep later runs on the node of {pod.name} (podAffinity)"
        commands.append(case.show_logs(user.name, all_containers=True))
    else:
        summary = (
            f"Let {case.label} run on the node of {user.name}, by a required podAffinity to its labels with topologyKey kubernetes.io/hostname. Or give it "
            "a claim of its own, for a backup one from a snapshot"
        )
    of = f" of {label}" if label != user.label else ""
    sentence = f"{pod.name} cannot start on {pod.node or 'its node'}: {user.name}{of} uses its volume{there}, and only one node can have it (ReadWriteOnce)"
    advice = Fix(summary, tuple(commands), "two servers on one data directory damage the data")
    return assessment.finding(sentence, advice, [pod, user, label], title="Another pod uses the volume")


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
    volumes = {claim["spec"].get("volumeName") for claim in filter(None, map(case.claim_named, claims))}
    for attachment in case.evidence.list(ATTACHMENTS):
        volume = (attachment["spec"].get("source") or {}).get("persistentVolumeName")
        if volume in volumes and attachment["spec"].get("nodeName") != node:
            return str(volume), str(attachment["spec"].get("nodeName"))
    return None
