"""Rules for the links from a PersistentVolume to its mount. Each may assume that none before it in `volumes.WALK` fits."""

import re
from dataclasses import replace

from quorate.checks.misconfigurations import RECREATE
from quorate.diagnose.advice.steps import show_pods_on
from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, EvidenceItem, Hypothesis, Strength
from quorate.diagnose.logs.messages import last_error
from quorate.diagnose.nodes.daemons import missing_driver
from quorate.diagnose.storage import ATTACHMENTS, VolumePath
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.claims import driver_of, node_of
from quorate.kube.clock import MINUTE
from quorate.kube.objects import command_words, field_at, label_of, name_of
from quorate.kube.pod import claim_names
from quorate.kube.regexes import lazy_regex
from quorate.kube.taints import OUT_OF_SERVICE
from quorate.model.command import describe, get, grep, kubectl, placeholder
from quorate.model.components import find_component, pod_down_on, words_of
from quorate.model.events import Event, deleted_at
from quorate.model.fix import Fix, Manual, ObjectRef, Patch
from quorate.model.pod_state import PodState, state_of

CSI_PODS = get("pods", A=True, o="wide") | grep("csi", i=True)
DETACHING = 2 * MINUTE
"""Drivers report errors, and try again, while a cloud is still at a detachment that will succeed."""
_MULTI_ATTACH = lazy_regex(
    r"(?i)Multi-Attach error|already (?:exclusively )?attached to (?:one|another|node|an instance)|already (?:being )?used by"
    r"|attached to (?:a )?different node|RESOURCE_IN_USE_BY_ANOTHER_RESOURCE|VolumeInUse|vol-\w+ is not 'available'"
)
_HOLDER = lazy_regex(r"(?i)(?:different node |already attached to node[ (\"']*|/instances/)([a-z0-9][\w.-]*\w)")
_UNREGISTERED = lazy_regex(
    r"driver name (\S+) not found in the list of registered|CSINode \S+ does not contain driver (\S+)"
)
_ATTACHER = lazy_regex(r"timed out waiting for external-attacher of (\S+)")
_TIMED_OUT = lazy_regex(r"(?i)^Unable to (?:attach or )?mount volumes|timeout expired waiting for volumes")
"""What the kubelet says besides, while it waits: it does not give the reason."""
_OF_OTHER_OBJECT = lazy_regex(r"(?i)(configmap|secret)s? \"|references non-existent|is not bound")
_RECURSIVE = lazy_regex(r"\bch(?:own|mod|grp) (?:-\w*R\w*|--recursive)\b")


def with_driver(path: VolumePath, found: Hypothesis | None, driver: str, then: str) -> Hypothesis | None:
    """Follow a finding to the controller of a storage driver: it is down, or logs an error. `then` is what it has to do."""
    evidence = path.case.evidence
    component = find_component(evidence, words_of(driver)) if found and driver else None
    if found is None or component is None:
        return found
    found = replace(found, suspect=component.subject if component.is_down else None)
    if (error := last_error(evidence, component.subject, (path.name, path.class_name))) is None:
        return found
    return replace(
        found,
        sentence=f"{found.sentence}: {error.component.label} in {error.component.namespace}, its driver, says: {error.text}",
        evidence_for=(*found.evidence_for, EvidenceItem(error.text, error.where, strength=Strength.INDICATION)),
        objects=(error.component.label, *found.objects),
        advice=error.advice(then),
    )


def volume_in_use(path: VolumePath) -> Hypothesis | None:
    """Only one pod may use the claim (ReadWriteOncePod), and another pod uses it."""
    if not (pods := path.unscheduled("ReadWriteOncePod")) or path.spec.get("accessModes") not in (
        None,
        ["ReadWriteOncePod"],
    ):
        return None
    users = (name_of(p) for p in path.case.pods_with_claim(path.name) if p["spec"].get("nodeName"))
    assessment = Assessment(*pods).proves(pods[0].message, f"{pods[0].label} condition PodScheduled", pods[0].since)
    return assessment.finding(
        f"{names(pods)} cannot be scheduled: only one pod may use its claim, and {next(users, 'another pod')} uses it",
        Fix("Let the other pod end first: for a Deployment that means strategy Recreate"),
    )


def _stuck_detachment(path: VolumePath) -> Obj | None:
    """Return an attachment that stays with an error. Until it is gone, no node gets the volume, not even the same one."""
    is_shared = any(mode.endswith("Many") for mode in path.spec.get("accessModes") or ())
    for attachment in path.attachments:
        since, node = deleted_at(attachment), node_of(attachment)
        is_stuck = (
            field_at(attachment, "status", "detachError") and since is not None and path.case.now - since >= DETACHING
        )
        if (
            is_stuck
            and node not in path.case.unreachable_nodes
            and (not is_shared or any(p.node == node for p in path.pods))
        ):
            return attachment
    return None


def volume_multi_attach(path: VolumePath) -> Hypothesis | None:
    """The volume is still attached to another node, and can be attached to only one."""
    case, waiting = path.case, path.waiting
    event = next((e for e in reversed(waiting.attach) if _MULTI_ATTACH.search(e.message)), None) if waiting else None
    if waiting is None or event is None or _stuck_detachment(path):
        return None
    pod, assessment = waiting.pod, Assessment().proves(event, waiting.pod.label)
    holder = next((node_of(a) for a in path.attachments if node_of(a) != pod.node), "")
    if holder:
        assessment.notes(f"volume {path.volume_name} is attached to {holder}", "VolumeAttachments")
    elif not case.evidence.was_read(ATTACHMENTS):
        assessment.missing("the VolumeAttachments were not read, so its present node is not known")
    holder = holder or "".join(_HOLDER.findall(event.message)[-1:])
    is_lost = holder in case.unreachable_nodes
    if not is_lost and (user := _running_user(path, pod, event)):
        return _shared_with(case, pod, user, assessment)
    do = "Wait until the old pod has ended and the volume is detached. If no pod has it any more, the log of the attacher of its CSI driver says why"
    advice = Fix(do, (get("volumeattachments"), show_pods_on(holder) if holder else case.show("pods", o="wide")))
    if is_lost:
        # The command names no node: only a person can see that it has no power.
        advice = Fix(
            f"{holder} does not answer: fix that first. If it is certainly shut down, and stays so, the out-of-service taint frees the volume at once",
            (
                *advice.steps,
                Manual(kubectl("taint", "nodes", placeholder("node"), f"{OUT_OF_SERVICE}=nodeshutdown:NoExecute")),
            ),
            "the taint is only for a node without power: one that still writes would damage the volume",
        )
    there = [p.label for p in case.pods if is_lost and p.node == holder]
    return assessment.finding(
        f"{pod.name} cannot start on {pod.node or 'its node'}: its volume is still attached to {holder or 'another node'}",
        advice,
        [pod, *(there or ([f"Node/{holder}"] if holder else []))],
        suspect=ObjectRef("Node", "", holder) if is_lost and not there else None,
    )


def _running_user(path: VolumePath, pod: PodState, event: Event) -> PodState | None:
    """Return the pod on another node that has the volume and is not about to end."""
    case, named = path.case, re.findall(r"[\w.-]+", event.message.partition("used by pod(s)")[2])
    others = (*filter(None, (case.find("pods", name) for name in named)), *case.pods_with_claim(path.name))
    states = (state_of(other, case.now, case.unreachable_nodes) for other in others)
    return next(
        (s for s in states if s.stage in ("ready", "unready", "crashing") and (not s.node or s.node != pod.node)), None
    )


def _shared_with(case: Case, pod: PodState, user: PodState, assessment: Assessment) -> Hypothesis | None:
    """Blame that two pods share a volume which one node can have: waiting does not end that."""
    owner, start = (
        label_of(workload_of(case.evidence, user.pod)),
        f"{pod.name} cannot start on {pod.node or 'its node'}",
    )
    assessment.notes(f"{user.name} runs with it", user.label)
    if case.kind == "Deployment" and case.strategy == "RollingUpdate" and user.name in (p.name for p in case.outdated):
        advice = Fix(
            "Set the strategy to Recreate: the old pod ends before the new one starts",
            (Patch(case.ref, RECREATE, "strategic"),),
            f"{case.name} does not serve while its pod is replaced",
        )
        kept = f"its volume is in use by {user.name}, which the rolling update keeps until {pod.name} is ready"
        return assessment.finding(f"{start}: {kept}: each waits for the other", advice, [pod, case])
    do = "Run one replica (a Deployment with strategy Recreate), give each a claim of its own (volumeClaimTemplates), or use ReadWriteMany"
    if owner != case.label:
        do = f"Let {owner} end if it should, or run both on one node (podAffinity), or give {case.label} a claim of its own"
    advice = Fix(
        do, (case.show("pod", user.name, pod.name, o="wide"),), "two servers on one data directory damage the data"
    )
    sentence = f"{start}: {user.name} of {owner} uses its volume on {user.node or 'another node'}, and only one node can have it (ReadWriteOnce)"
    return assessment.finding(sentence, advice, [pod, user, owner], title="Another pod uses the volume")


def volume_attach_failed(path: VolumePath) -> Hypothesis | None:
    """The volume cannot be attached to the node."""
    if (waiting := path.waiting) is None:
        return None
    pod = waiting.pod
    if stuck := _stuck_detachment(path):
        label, driver, node = f"VolumeAttachment/{name_of(stuck)}", stuck["spec"].get("attacher"), node_of(stuck)
        why = f"{driver} does not detach volume {path.volume_name} from {node}: {stuck['status']['detachError'].get('message')}"
        advice = Fix(
            f"Read in the log of the controller of {driver} (container csi-attacher) why it fails, and see at the storage whether {node} still has the volume",
            (describe("volumeattachment", name_of(stuck)), CSI_PODS),
            "keep the PVC, and the finalizer of the attachment: without it the volume counts as detached while the node may still have it",
        )
        assessment = Assessment(label, pod).proves(why, f"{label} status.detachError", deleted_at(stuck))
        return assessment.finding(
            f"{pod.name} cannot start: {label} stays in deletion, as {why}",
            advice,
            title="The volume cannot be detached",
        )
    if not waiting.attach:
        return None
    advice = Fix(
        "Check the CSI driver: its controller attaches volumes, its node plugin mounts them",
        (get("volumeattachments"), CSI_PODS),
    )
    found = _reported(
        path.case, pod, waiting.attach[-1], f"its volume cannot be attached to {pod.node or 'its node'}", advice
    )
    if (found and found.title) or _UNREGISTERED.search(waiting.attach[-1].message):
        return found
    driver = "".join(_ATTACHER.findall(waiting.attach[-1].message)[:1]) or driver_of(path.volume or {"spec": {}})
    return with_driver(path, found, driver, "attaches the volume")


def _reported(case: Case, pod: PodState, event: Event, what: str, advice: Fix) -> Hypothesis | None:
    """Return what an event of the attacher or the kubelet says: the driver does not run on the node, or a known phrase."""
    assessment, start = Assessment(pod).proves(event, pod.label), f"{pod.name} cannot start: {what}"
    if match := _UNREGISTERED.search(event.message):
        driver, node = match[1] or match[2], pod.node or "its node"
        sentence = f"{pod.name} cannot start: its CSI driver {driver} does not run on {node}"
        down = pod_down_on(case.evidence, pod.node, {"csi", *words_of(driver)})
        if pod.node and (missing := missing_driver(case.evidence, pod.node, driver)):
            assessment.suggests(missing.text, missing.where)
            objects = (missing.label, pod.label, f"Node/{node}")
            return assessment.finding(f"{sentence}: {missing.text}", missing.advice, objects, suspect=down)
        do = f"Let the node plugin of {driver} run on {node}: its DaemonSet must tolerate the taints of the node and fit on it"
        steps = (get("csinode", pod.node, o="yaml"), get("daemonsets", A=True) | grep("csi", i=True))
        return assessment.finding(f"{sentence}, or has not registered there", Fix(do, steps), suspect=down)
    if _TIMED_OUT.search(event.message):
        assessment.contradicts("a timeout does not say why")
    elif meaning := case.meaning_of(event.message):
        exact = Fix(meaning.advice, advice.steps, meaning.risk) if meaning.is_exact and meaning.advice else advice
        return assessment.finding(f"{start}: {meaning.text}: {meaning.line}", exact, title=meaning.title())
    return assessment.finding(f"{start}: {event.message}", advice)


def slow_ownership(path: VolumePath) -> Hypothesis | None:
    """The kubelet changes the owner of every file on a large volume (fsGroup) before it starts the pod."""
    for pod in (p for p in path.pods if p.stage in ("creating", "init", "config")):
        assessment = Assessment(pod)
        if work := _work_on_every_file(path, pod, assessment):
            advice = Fix(
                "Wait until it is done. Then set fsGroupChangePolicy: OnRootMismatch in place of any chown (with SELinux also "
                "seLinuxChangePolicy: MountOption), so that the next start only looks at the root of the volume",
                (path.case.describe("pod", pod.name),),
                "do not delete the pod meanwhile: the change would begin again",
            )
            return assessment.finding(f"{pod.name} waits until {work}", advice)
    return None


def _work_on_every_file(path: VolumePath, pod: PodState, assessment: Assessment) -> str:
    """Return who goes through the volume before the pod starts, and add the evidence; "" if nobody does."""
    case, files, context = (
        path.case,
        f"every file on {path.name or 'its volume'}",
        pod.spec.get("securityContext") or {},
    )
    by_kubelet = f"the kubelet has changed the owner of {files} to fsGroup {context.get('fsGroup', '')}".rstrip()
    for event in reversed(case.events_of(pod.pod, "VolumePermissionChangeInProgress", "Failed")):
        if event.reason != "Failed" and not pod.restarts:
            assessment.proves(event, pod.label)
            count = event.message.partition("processed ")[2].rstrip(".")
            return by_kubelet + (f" ({count} so far)" if count else "")
        if "stage container volume configuration" in event.message and path.name:
            assessment.proves(event, pod.label)
            return f"CRI-O has given {files} its SELinux label"
    command = _RECURSIVE.search(" ".join(map(str, command_words(pod.container_spec()))))
    if pod.stage == "init" and command and pod.running_since is not None and not pod.restarts and case.is_late(pod):
        assessment.suggests(
            f"init container {pod.container} runs {command[0]}, and has not ended", pod.status_path, pod.running_since
        )
        return f"init container {pod.container} has gone through {files} ({command[0]})"
    # Before 1.33 no event tells of it: the volume is attached, and the kubelet only says that it has waited in vain.
    changes_all = "fsGroup" in context and context.get("fsGroupChangePolicy") != "OnRootMismatch"
    only_waits = path.waiting and all(_TIMED_OUT.search(event.message) for event in path.waiting.mount)
    if (
        changes_all
        and only_waits
        and case.events_of(pod.pod, "SuccessfulAttachVolume")
        and not _is_named_twice(path, pod)
    ):
        assessment.suggests("its volume is attached, and no event names an error of the mount", f"event on {pod.label}")
        assessment.missing(f'the log of the kubelet of {pod.node}, which would say "Setting volume ownership"')
        return by_kubelet
    return ""


def _is_named_twice(path: VolumePath, pod: PodState) -> bool:
    return claim_names(pod.pod).count(path.name) > 1


def mount_failed(path: VolumePath) -> Hypothesis | None:
    """The node cannot mount the pod's volumes, for a reason other than a missing object or an attachment."""
    case, waiting = path.case, path.waiting
    if waiting is None:
        return None
    pod, telling = waiting.pod, [e for e in reversed(waiting.mount) if not _TIMED_OUT.search(e.message)]
    own = [e for e in telling or waiting.mount[-1:] if not _OF_OTHER_OBJECT.search(e.message)]
    event = max(own, key=lambda e: bool((m := case.meaning_of(e.message)) and m.is_exact), default=None)
    if event is None:
        return None
    what, do = (
        "its node cannot mount its volume",
        "Fix what the message reports: the file system, the driver on the node, or the network to the storage",
    )
    if not telling and _is_named_twice(path, pod):
        what = f"two of its volumes name the same claim {path.name}, which the kubelet mounts only once for a pod"
        do = "Let only one volume name the claim, and use that in all its volumeMounts, each with its own subPath"
    return _reported(
        case, pod, event, what, Fix(do, (case.describe("pod", pod.name), show_pods_on(pod.node) | grep("csi", i=True)))
    )
