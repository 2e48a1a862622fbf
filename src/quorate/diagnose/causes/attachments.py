"""Rules for the links from a PersistentVolume to its mount. Each may assume that none before it in `volumes.WALK` fits."""

import re
from dataclasses import replace

from quorate.checks.misconfigurations import RECREATE
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment
from quorate.diagnose.nodes.daemons import missing_driver
from quorate.diagnose.storage import ATTACHMENTS, Break, VolumePath
from quorate.diagnose.workload import workload_of
from quorate.kube.claims import node_of
from quorate.kube.objects import field_at, label_of, name_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.taints import OUT_OF_SERVICE
from quorate.model.command import kubectl, placeholder
from quorate.model.components import pod_down_on, words_of
from quorate.model.events import Event
from quorate.model.fix import Manual, ObjectRef, Patch
from quorate.model.pod_state import PodState, state_of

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
_OF_FILE_SERVER = lazy_regex(r"mount\.nfs4?: |mount error\(")
_EXPORT = lazy_regex(r"(?<= )[\w.-]+:/[\w./-]*(?= )")
_OF_OTHER_OBJECT = lazy_regex(r"(?i)(configmap|secret)s? \"|references non-existent|is not bound")


def volume_in_use(path: VolumePath) -> Break | None:
    """Only one pod may use the claim (ReadWriteOncePod), and another pod uses it."""
    reported = path.scheduler_says("ReadWriteOncePod")
    if not reported or path.spec.get("accessModes") not in (None, ["ReadWriteOncePod"]):
        return None
    users = (name_of(pod) for pod in path.case.pods_with_claim(path.name) if pod["spec"].get("nodeName"))
    return Break(reported, values={"user": next(users, "another pod")})


def volume_multi_attach(path: VolumePath) -> Break | None:
    """The volume is still attached to another node, and can be attached to only one."""
    case, waiting = path.case, path.waiting
    event = next((e for e in reversed(waiting.attach) if _MULTI_ATTACH.search(e.message)), None) if waiting else None
    if waiting is None or event is None:
        return None
    pod, seen = waiting.pod, Assessment(waiting.pod).proves(event, waiting.pod.label)
    if not case.evidence.was_read(ATTACHMENTS):
        seen.missing("the VolumeAttachments were not read, so its present node is not known")
    holders = (*map(node_of, path.attachments), *_HOLDER.findall(event.message))
    holder = next((node for node in holders if node != pod.node), "")
    if holder not in case.unreachable_nodes and (user := _running_user(path, pod, event)):
        return _shared_with(case, pod, user, seen)
    there = [p for p in case.pods if p.node == holder in case.unreachable_nodes]
    seen.objects += (*there,) or (f"Node/{holder}" if holder else None,)
    if holder not in case.unreachable_nodes:
        return Break(seen, values={"holder": holder or "another node"}, pod=pod)
    # The command names no node: only a person can see that it has no power.
    taint = Manual(kubectl("taint", "nodes", placeholder("node"), f"{OUT_OF_SERVICE}=nodeshutdown:NoExecute"))
    suspect = None if there else ObjectRef("Node", "", holder)
    return Break(seen, "attached-to-lost-node", {"holder": holder}, (taint,), pod=pod, suspect=suspect)


def _running_user(path: VolumePath, pod: PodState, event: Event) -> PodState | None:
    """Return the pod on another node that has the volume and is not about to end."""
    case, named = path.case, re.findall(r"[\w.-]+", event.message.partition("used by pod(s)")[2])
    others = (*filter(None, (case.find("pods", name) for name in named)), *case.pods_with_claim(path.name))
    states = (state_of(other, case.now, case.unreachable_nodes) for other in others)
    return next(
        (s for s in states if s.stage in ("ready", "unready", "crashing") and (not s.node or s.node != pod.node)), None
    )


def _shared_with(case: Case, pod: PodState, user: PodState, seen: Assessment) -> Break:
    """Blame that two pods share a volume which one node can have: waiting does not end that."""
    owner = label_of(workload_of(case.evidence, user.pod))
    values = {"user": user.name, "owner": owner, "holder": user.node or "another node"}
    seen.objects += (user, owner)
    if case.kind == "Deployment" and case.strategy == "RollingUpdate" and user.name in (p.name for p in case.outdated):
        return Break(seen, "kept-by-rolling-update", values, (Patch(case.ref, RECREATE, "strategic"),), pod=pod)
    return Break(seen, "shared-by-replicas" if owner == case.label else "shared-by-workloads", values, pod=pod)


def volume_attach_failed(path: VolumePath) -> Break | None:
    """The volume cannot be attached to the node."""
    if (waiting := path.waiting) is None or not waiting.attach:
        return None
    link = _reported(path.case, waiting.pod, waiting.attach[-1])
    return link if link.row else replace(link, driver="".join(_ATTACHER.findall(link.message)[:1]) or path.driver)


def _reported(case: Case, pod: PodState, event: Event) -> Break:
    """Return what an event of the attacher or the kubelet says, or why the driver that it misses does not run on the node."""
    is_of_node = pod.node and not _OF_FILE_SERVER.search(event.message)
    seen = Assessment(pod, f"Node/{pod.node}" if is_of_node else None).proves(event, pod.label)
    if _TIMED_OUT.search(event.message):
        seen.contradicts("a timeout does not say why")
    if not (match := _UNREGISTERED.search(event.message)):
        export = "".join(f" ({address})" for address in _EXPORT.findall(event.message)[:1])
        return Break(seen, values={"export": export}, message=event.message, pod=pod)
    driver = match[1] or match[2]
    missing = missing_driver(case.evidence, pod.node, driver) if pod.node else None
    values = {"driver": driver, "why": f": {missing.text}" if missing else ", or has not registered there"}
    seen.objects = (missing, *seen.objects)
    down = pod_down_on(case.evidence, pod.node, {"csi", *words_of(driver)})
    return Break(seen, "driver-not-on-node", values, pod=pod, advice=missing.advice if missing else None, suspect=down)


def slow_ownership(path: VolumePath) -> Break | None:
    """The kubelet changes the owner of every file on a large volume (fsGroup) before it starts the pod."""
    case, files = path.case, f"every file on {path.name or 'its volume'}"
    for pod in (p for p in path.pods if p.stage in ("creating", "init", "config") and not p.restarts):
        context, seen = field_at(pod.spec, "securityContext"), Assessment(pod)
        work = f"the kubelet has changed the owner of {files} to fsGroup {context.get('fsGroup', '')}".rstrip()
        for event in reversed(case.events_of(pod.pod, "VolumePermissionChangeInProgress", "Failed")):
            if event.reason == "Failed" and "stage container volume configuration" not in event.message:
                continue
            if count := event.message.partition("processed ")[2].rstrip("."):
                work += f" ({count} so far)"
            work = f"CRI-O has given {files} its SELinux label" if event.reason == "Failed" else work
            return Break(seen.proves(event, pod.label), values={"work": work}, pod=pod)
        # Before 1.33 no event tells of it: the volume is attached, and the kubelet only says that it has waited in vain.
        changes_all = "fsGroup" in context and context.get("fsGroupChangePolicy") != "OnRootMismatch"
        only_waits = path.waiting and all(_TIMED_OUT.search(event.message) for event in path.waiting.mount)
        if changes_all and only_waits and case.events_of(pod.pod, "SuccessfulAttachVolume"):
            seen.suggests("its volume is attached, and no event names an error of the mount", f"event on {pod.label}")
            return Break(seen, values={"work": work}, pod=pod)
    return None


def mount_failed(path: VolumePath) -> Break | None:
    """The node cannot mount the pod's volumes, for a reason other than a missing object or an attachment."""
    if (waiting := path.waiting) is None:
        return None
    telling = [e for e in reversed(waiting.mount) if not _TIMED_OUT.search(e.message)]
    own = [e for e in telling or waiting.mount[-1:] if not _OF_OTHER_OBJECT.search(e.message)]
    event = max(own, key=lambda e: bool((m := path.case.meaning_of(e.message)) and m.is_exact), default=None)
    return _reported(path.case, waiting.pod, event) if event else None
