"""Objects of which only events were pasted: the last ones tell their state."""

import re
from collections.abc import Container, Iterable, Iterator, Sequence
from itertools import chain

from quorate.kube.api_resources import by_kind
from quorate.kube.clock import MINUTE, Duration, Instant
from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.events import instant
from quorate.model.pod_state import SETTLED
from quorate.model.unseen import UNNAMED, UNNAMED_CONTAINER
from quorate.sources.kubectl_text.fields import container_status, given, new_object, scheduled_status, status_of

_CRASH = lazy_regex(r"Back-off restarting failed (?:container(?: (?P<name>[\w.-]+) in pod)?|\w+)")
_PULL = lazy_regex(r"(?:Back-off pulling image|Failed to pull image) \"(?P<image>[^\"]+)\"")
_CONFIG = lazy_regex(
    r"Error: ((?:couldn't find key|(?:secret|configmap) \"[^\"]+\" not found|container has runAsNonRoot|container's runAsUser"
    r"|failed to prepare subPath).*)",
    re.S,
)
"""What the kubelet says when it cannot create a container from its configuration."""
_NOT_STARTED = lazy_regex(r"Error: failed to (?:start container \"?(?P<name>[\w.-]+)|create (?:containerd|shim) task)")
"""What it says of a program that does not begin to run."""
_NOT_CREATED = lazy_regex(r"Error: (?!Err|ImagePull|Invalid)(.*)", re.S)
"""What it says of any other container that cannot be created."""
_DEPLOYED = lazy_regex(r"([a-z0-9][a-z0-9.-]*)-(?=[a-z]*\d)[bcdfghjklmnpqrstvwxz2456789]{8,10}$")
"""A ReplicaSet of a Deployment, by its hash."""
_ASSIGNED = lazy_regex(r"^Successfully assigned \S+ to (\S+)$")
_DELETED = lazy_regex(r"^Stopping container|Need to kill [Pp]od")
_CREATING = frozenset(
    (
        "FailedMount",
        "FailedAttachVolume",
        "FailedMapVolume",
        "FailedCreatePodSandBox",
        "NetworkNotReady",
        "VolumePermissionChangeInProgress",
    )
)
_REJECTED = frozenset(
    (
        "Evicted",
        "OutOfcpu",
        "OutOfmemory",
        "OutOfpods",
        "NodeAffinity",
        "UnexpectedAdmissionError",
        "Preempting",
        "SysctlForbidden",
        "TopologyAffinityError",
    )
)
_UNBOUND = frozenset(
    ("ProvisioningFailed", "ExternalProvisioning", "FailedBinding", "WaitForFirstConsumer", "Provisioning")
)
"""Reasons of events about claims that are not bound."""
_UNMEASURED = frozenset(
    ("FailedGetResourceMetric", "FailedComputeMetricsReplicas", "FailedGetExternalMetric", "FailedGetPodsMetric")
)
"""Reasons of events about autoscalers that cannot measure the load."""
_CLASS = lazy_regex(r"(?:with StorageClass|for class|storageclass\S*) \"([a-z0-9][a-z0-9.-]*)\"")
"""Where a provisioner or a controller names the class of a claim."""
_NODE_STATES = {
    "NodeHasDiskPressure": ("DiskPressure", "True"),
    "NodeHasInsufficientMemory": ("MemoryPressure", "True"),
    "NodeHasInsufficientPID": ("PIDPressure", "True"),
    "NodeNotReady": ("Ready", "False"),
}
"""Reasons of events about nodes, with the condition that they tell."""
_READINESS = lazy_regex(r"(?:Readiness|Startup) probe failed")
BURST = 20
QUIET: Duration = 5 * MINUTE
"""So long at least, and longer than it had failed, nothing was reported if a probe or a measurement no longer fails."""
_STARTS = frozenset(("Scheduled", "Pulling", "Pulled", "Created", "Started"))


def objects_of_events(objects: Sequence[Obj], listed: Container[str], now: Instant) -> list[Obj]:
    """Return the objects that events are about and that the text does not show, unless all of their kind were `listed`.

    Pods have the state that their events tell, others only if the last of them is a warning.
    """
    known = {(o["kind"], o["metadata"].get("namespace"), o["metadata"]["name"]) for o in objects}
    latest: dict[tuple[str, str | None, str], Obj] = {}
    for event in objects:
        about = event.get("involvedObject") or {}
        resource = by_kind(str(about.get("apiVersion") or ""), str(about.get("kind")))
        key = (str(about.get("kind")), about.get("namespace"), str(about.get("name")))
        if event["kind"] != "Event" or resource is None or key in known:
            continue
        # A list may be that of another namespace than an event without a name.
        if resource.stored_resource in listed and key[2] != UNNAMED:
            continue
        if key not in latest or str(event["lastTimestamp"]) >= str(latest[key]["lastTimestamp"]):
            latest[key] = event
    out = [
        p for p in pods_of_events(objects, now) if ("Pod", p["metadata"]["namespace"], p["metadata"]["name"]) in latest
    ]
    for (kind, namespace, name), event in latest.items():
        if kind == "Node" and (state := _NODE_STATES.get(event["reason"])) is not None:
            condition = {"type": state[0], "status": state[1], "lastTransitionTime": event["lastTimestamp"]}
            out.append(new_object(kind, name, spec={}, status={"conditions": [condition]}))
        if (kind not in ("Pod", "Node") and event["type"] == "Warning") or event["reason"] in _UNBOUND:
            bare = new_object(kind, name, namespace, apiVersion=event["involvedObject"]["apiVersion"])
            if (named := _CLASS.search(str(event["message"]))) and kind == "PersistentVolumeClaim":
                bare["spec"] = {"storageClassName": named[1]}
            deployment = _DEPLOYED.match(name) if kind == "ReplicaSet" else None
            if deployment is not None and ("Deployment", namespace, deployment[1]) not in known:
                known.add(("Deployment", namespace, deployment[1]))
                out.append(new_object("Deployment", deployment[1], namespace))
            if kind == "HorizontalPodAutoscaler" and event["reason"] in _UNMEASURED:
                if has_ceased([event], now):  # it measures every 15 seconds
                    out.append({**bare, "spec": {}, "status": {}})
                    continue
                unmeasured = {"type": "ScalingActive", "status": "False"} | {k: event[k] for k in ("reason", "message")}
                bare |= {"spec": {}, "status": {"conditions": [unmeasured]}}
            out.append({**bare, "status": {"phase": "Pending"}} if event["reason"] in _UNBOUND else bare)
    return out


def without_waiting(objects: Sequence[Obj]) -> list[Obj]:
    """Leave out that a pod without a name waits for its claims, if the text shows the claims that are not bound."""
    if not any(o["kind"] == "PersistentVolumeClaim" and status_of(o).get("phase") == "Pending" for o in objects):
        return [*objects]
    return [o for o in objects if (o.get("involvedObject") or {}).get("name") != UNNAMED or not _waits_for_claim(o)]


def _waits_for_claim(event: Obj) -> bool:
    about = event["involvedObject"]["kind"], event.get("reason")
    return about == ("Pod", "FailedScheduling") and "unbound" in str(event.get("message"))


def pods_of_events(objects: Iterable[Obj], now: Instant) -> Iterator[Obj]:
    """Yield the pods that events are about. Those whose last events do not tell a state have none."""
    by_pod: dict[tuple[str, str], list[Obj]] = {}
    for event in objects:
        about = event.get("involvedObject") or {}
        if event["kind"] == "Event" and about.get("kind") == "Pod":
            by_pod.setdefault((str(about.get("namespace") or "default"), str(about.get("name"))), []).append(event)
    for (namespace, name), events in by_pod.items():
        # Messages that were copied without their times are sorted by the life of a pod.
        events.sort(key=lambda e: (str(e.get("lastTimestamp")), e.get("reason") != "FailedScheduling"))
        assigned = (found[1] for e in events if (found := _ASSIGNED.search(str(e.get("message")))))
        sources = (e.get("source") or {} for e in events)
        hosts = (str(s["host"]) for s in sources if s.get("component") == "kubelet" and s.get("host"))
        node = next(chain(assigned, hosts), "")
        pod = new_object("Pod", name, namespace, spec={"containers": [], **given(nodeName=node)})
        rejected = next((e for e in reversed(events) if e.get("reason") in _REJECTED), None)
        if rejected is not None:
            yield {**pod, "status": _status(rejected)}
            continue
        if any(e.get("reason") == "Killing" and _DELETED.search(str(e.get("message"))) for e in events[-2:]):
            continue  # it is being deleted, and may be gone
        # Between two crashes the container starts again, which is no news.
        loops = any(_CRASH.search(str(e.get("message"))) and _is_recent(e, events[-1]) for e in events)
        telling = [e for e in reversed(events) if not loops or e.get("reason") not in _STARTS]
        if _READINESS.match(str(telling[0].get("message"))) and has_ceased(telling, now):
            yield {**pod, "status": scheduled_status([container_status(UNNAMED_CONTAINER, ready=True)], ready=True)}
            continue
        status = next((s for e in telling if (s := _status(e)) is not None), None)
        yield {**pod, "status": status} if status else pod


def _status(event: Obj) -> Obj | None:
    """Return the status that an event tells; {} if the pod has moved on since; None if the event says nothing about it."""
    reason, message = str(event.get("reason")), str(event.get("message"))
    crash, pull = _CRASH.search(message), _PULL.search(message)
    if reason in ("FailedScheduling", "NotTriggerScaleUp"):
        return {
            "phase": "Pending",
            "conditions": [{"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message}],
        }
    if reason in _REJECTED:
        return {"phase": "Failed", "reason": reason, "message": message}
    if crash is not None:
        return _waiting(crash["name"] or UNNAMED_CONTAINER, "CrashLoopBackOff", message)
    if pull is not None:
        return _waiting(UNNAMED_CONTAINER, "ImagePullBackOff", message, pull["image"])
    if reason == "Failed" and (config := _CONFIG.match(message)) is not None:
        container = re.search(r"container: ([a-z0-9-]+)\)", message)
        return _waiting(container[1] if container else UNNAMED_CONTAINER, "CreateContainerConfigError", config[1])
    if (begun := _NOT_STARTED.match(message)) is not None:
        return _waiting(begun["name"] or UNNAMED_CONTAINER, "RunContainerError", message.removeprefix("Error: "))
    if message == "Error: ErrImageNeverPull":
        return _waiting(UNNAMED_CONTAINER, "ErrImageNeverPull", message)
    if reason == "Failed" and (refused := _NOT_CREATED.match(message)) is not None:
        return _waiting(UNNAMED_CONTAINER, "CreateContainerError", refused[1])
    if reason in _CREATING:
        return _waiting(UNNAMED_CONTAINER, "ContainerCreating", "")
    if reason == "Unhealthy" and message.startswith(("Readiness", "Liveness", "Startup")):
        return scheduled_status([container_status(UNNAMED_CONTAINER)], ready=False)
    return {} if reason in _STARTS else None


def has_ceased(events: Iterable[Obj], now: Instant) -> bool:
    """Whether what is checked every few seconds, and each failure reported, has not failed again for long.

    After some BURST events about an object Kubernetes reports only one in five minutes.
    """
    events = list(events)
    first, last = instant(events[0].get("firstTimestamp")), instant(events[0].get("lastTimestamp"))
    if first is None or last is None or sum(int(e.get("count") or 1) for e in events) >= BURST:
        return False
    return now - last > max(QUIET, 2 * (last - first))


def _is_recent(event: Obj, last: Obj) -> bool:
    """Whether an event happened so shortly before the last one that the kubelet has not reset the crash back-off since."""
    times = instant(event.get("lastTimestamp")), instant(last.get("lastTimestamp"))
    return times[0] is not None and times[1] is not None and times[1] - times[0] < SETTLED


def _waiting(container: str, reason: str, message: str, image: str = "") -> Obj:
    status = container_status(container, {"waiting": {"reason": reason, "message": message}}, image=image)
    return scheduled_status(
        [status], False, "Running" if reason in ("CrashLoopBackOff", "RunContainerError") else "Pending"
    )
