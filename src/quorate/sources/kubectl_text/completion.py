"""Complete objects parsed from text with the rest of that text: objects known only from events, probes, owners."""

import re
from collections.abc import Container, Iterable, Iterator, Sequence
from itertools import chain

from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.clock import MINUTE, Duration, Instant
from quorate.kube.indexer import key_of
from quorate.kube.objects import (
    WORKLOADS,
    conditions_of,
    field_at,
    labels_of,
    name_of,
    namespace_of,
    owners_of,
    spec_of,
    status_of,
)
from quorate.kube.pod import container_statuses, is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.events import instant
from quorate.model.pod_state import SETTLED
from quorate.model.unknown_fields import UNNAMED, UNNAMED_CONTAINER
from quorate.sources.kubectl_text.content import Key
from quorate.sources.kubectl_text.fields import (
    container_status,
    controlled_by,
    given,
    involved,
    new_object,
    of_kind,
    scheduled_status,
)

# Complete objects from the rest of the text.

_NAMED_AFTER = ("ReplicaSet", "DaemonSet", "Job", "ReplicationController")
"""Controllers that add only a random part to their names."""


def complete(objects: Sequence[Obj], expected: Iterable[Key] = ()) -> None:
    """Add what other objects in the text show: the owners of pods, and why scheduling failed.

    `expected` are workloads that exist although the text does not show them, because the user asks about them.
    """
    _link_owners(objects, expected)
    _link_claims(objects)
    _explain_scheduling(objects)
    _explain_waiting(objects)


def _link_claims(objects: Sequence[Obj]) -> None:
    """Give pods known only from table rows the PVCs that a StatefulSet names after them: data-db-0."""
    claims = [o["metadata"] for o in objects if o["kind"] == "PersistentVolumeClaim"]
    for pod in objects if claims else ():
        meta, spec = pod["metadata"], pod.get("spec")
        if pod["kind"] != "Pod" or not isinstance(spec, dict) or not meta["name"].rpartition("-")[2].isdecimal():
            continue
        own = [
            c["name"]
            for c in claims
            if c.get("namespace") == meta.get("namespace") and c["name"].endswith(f"-{meta['name']}")
        ]
        if own and not spec.get("volumes") and not any(c.get("image") for c in spec.get("containers") or ()):
            spec["volumes"] = [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in own]


def _explain_scheduling(objects: Sequence[Obj]) -> None:
    """Set the message of PodScheduled, which descriptions omit: it is that of the scheduler's last event."""
    latest: dict[tuple[str, str], Obj] = {}
    for obj in objects:
        if obj["kind"] == "Event" and obj.get("reason") == "FailedScheduling":
            about = involved(obj)
            key = (str(about.get("namespace")), str(about.get("name")))
            if key not in latest or str(obj.get("lastTimestamp")) >= str(latest[key].get("lastTimestamp")):
                latest[key] = obj
    for pod in of_kind(objects, "Pod"):
        event = latest.get(key_of(pod))
        for condition in conditions_of(pod):
            is_unscheduled = event and (condition.get("type"), condition.get("status")) == ("PodScheduled", "False")
            if event and is_unscheduled and not condition.get("message"):
                condition["message"], condition["reason"] = event["message"], condition.get("reason") or "Unschedulable"


def _explain_waiting(objects: Sequence[Obj]) -> None:
    """Set the message of containers that cannot be created, which tables and descriptions omit: it is that of the last event."""
    messages = {
        (str(e["involvedObject"].get("namespace")), str(e["involvedObject"].get("name"))): str(e["message"])[7:]
        for e in objects
        if e["kind"] == "Event" and e.get("reason") == "Failed" and str(e.get("message")).startswith("Error: ")
    }
    for pod in of_kind(objects, "Pod"):
        message = messages.get(key_of(pod))
        statuses = container_statuses(pod) if message else ()
        for waiting in (field_at(s, "state", "waiting") for s in statuses):
            if str(waiting.get("reason")).startswith("CreateContainer") and not waiting.get("message"):
                waiting["message"] = message


def _link_owners(objs: Sequence[Obj], expected: Iterable[Key]) -> None:
    """Complete the references to owners.

    A description names only kind and name of an owner. A table names none, but controllers name their pods after themselves.
    """
    by_key: dict[Key, Obj] = {(o["kind"], *key_of(o)): o for o in objs}
    mentioned = [(o, involved(o)) for o in objs if o["kind"] == "Event"]
    mentioned += [(o, ref) for o in objs for ref in owners_of(o) if isinstance(ref, dict)]
    keys = [*expected, *((str(m.get("kind")), namespace_of(o), str(m.get("name"))) for o, m in mentioned)]
    for kind, namespace, name in (*keys, *implied(objs)):
        if kind in WORKLOADS:
            by_key.setdefault((kind, namespace, name), new_object(kind, name, namespace))
    for obj in objs:
        meta = obj["metadata"]
        namespace = meta.get("namespace", "")
        if obj["kind"] in ("Pod", "ReplicaSet") and not meta.get("ownerReferences") and not meta.get("uid"):
            owner = _owner_by_name(by_key, obj, namespace)
            if owner is not None:
                meta["ownerReferences"] = [controlled_by(owner["apiVersion"], owner["kind"], name_of(owner))]
        for ref in meta.get("ownerReferences") or ():
            if isinstance(ref, dict) and ref.get("kind") == "Job" and isinstance(obj.get("spec"), dict):
                obj["spec"].setdefault("restartPolicy", "OnFailure")  # a Job allows no Always
            if isinstance(ref, dict) and not ref.get("uid"):
                key = (str(ref.get("kind")), namespace, str(ref.get("name")))
                ref["uid"] = (by_key[key]["metadata"].get("uid") if key in by_key else None) or "/".join(key)


_SAFE = "[bcdfghjklmnpqrstvwxz2456789]"
"""The alphabet of Kubernetes' hashes and random names."""
_HASH = lazy_regex(rf"(?:{_SAFE}|[013])+$")
"""Up to 1.9 it was a number. "agent" is a word: the pod web-agent-x7k2p is not one of web."""
_OF_DEPLOYMENT = lazy_regex(rf"(.+)-(?=[a-z]*\d){_SAFE}{{7,10}}-{_SAFE}{{5}}$")


def implied(objs: Iterable[Obj]) -> Iterator[Key]:
    """Yield the workloads after which failing pods are named: web-6d4b75cb6d-x7k2p, or db-0 beside db-1."""
    found_pods = of_kind(objs, "Pod")
    pods = {key_of(o): status_of(o) for o in found_pods}
    yield from _with_replaced_pod(found_pods)
    for (namespace, name), status in pods.items():
        containers = [*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ())]
        if status.get("phase") != "Pending" and all(
            c.get("ready") and "terminated" not in (c.get("state") or {}) for c in containers
        ):
            continue
        base, _, number = name.rpartition("-")
        if (found := _OF_DEPLOYMENT.match(name)) is not None:
            yield "Deployment", namespace, found[1]
        elif number.isdecimal() and (namespace, f"{base}-{1 if number == '0' else 0}") in pods:
            yield "StatefulSet", namespace, base


def _with_replaced_pod(pods: Iterable[Obj]) -> Iterator[Key]:
    """Yield the Deployments for which a table shows one evicted pod beside ready ones: it was already replaced."""
    groups: dict[Key, list[Obj]] = {}
    for pod in pods:
        if (found := _OF_DEPLOYMENT.match(name_of(pod))) is not None:
            groups.setdefault(("Deployment", namespace_of(pod), found[1]), []).append(pod)
    for key, group in groups.items():
        evicted = [p["status"] for p in group if status_of(p).get("reason") == "Evicted"]
        ready = [p for p in group if is_ready(p)]
        if len(evicted) == 1 and not evicted[0].get("message") and ready:
            yield key


def _owner_by_name(by_key: dict[Key, Obj], obj: Obj, namespace: str) -> Obj | None:
    """Return the controller after which an object is named: db-0, web-6d4b75cb6d-x7k2p, agent-x7k2p, web-6d4b75cb6d."""
    base, _, last = name_of(obj).rpartition("-")
    if obj["kind"] == "ReplicaSet":
        found = by_key.get(("Deployment", namespace, base))
        if found is not None:
            obj["metadata"]["labels"] = {"pod-template-hash": last, **labels_of(obj)}
        return found
    if last.isdecimal() and len(last) < 5:
        return by_key.get(("StatefulSet", namespace, base))
    if len(last) != 5:
        return None
    deployment, _, hashed = base.rpartition("-")
    found = by_key.get(("Deployment", namespace, deployment)) if _HASH.match(hashed) else None
    if found is None:
        return next((o for kind in _NAMED_AFTER if (o := by_key.get((kind, namespace, base)))), None)
    labels = field_at(found, "spec", "selector").get("matchLabels") or {}
    meta = obj["metadata"]
    meta["labels"] = {**labels, "pod-template-hash": hashed, **(meta.get("labels") or {})}
    return new_object("ReplicaSet", base)


# Objects known only from events: the last events give their state.

_CRASH = lazy_regex(r"Back-off restarting failed (?:container(?: (?P<name>[\w.-]+) in pod)?|\w+)")
_PULL = lazy_regex(r"(?:Back-off pulling image|Failed to pull image) \"(?P<image>[^\"]+)\"")
_CONFIG = lazy_regex(
    r"Error: ((?:couldn't find key|(?:secret|configmap) \"[^\"]+\" not found|container has runAsNonRoot|container's runAsUser"
    r"|failed to prepare subPath).*)",
    re.S,
)
"""Kubelet messages for a container with an invalid configuration."""
_NOT_STARTED = lazy_regex(r"Error: failed to (?:start container \"?(?P<name>[\w.-]+)|create (?:containerd|shim) task)")
"""Kubelet messages for a command that fails to start."""
_NOT_CREATED = lazy_regex(r"Error: (?!Err|ImagePull|Invalid)(.*)", re.S)
"""Kubelet messages for other failures to create a container."""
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
"""Reasons of events about unbound PVCs."""
_UNMEASURED = frozenset(
    ("FailedGetResourceMetric", "FailedComputeMetricsReplicas", "FailedGetExternalMetric", "FailedGetPodsMetric")
)
"""Reasons of events about autoscalers that cannot measure the load."""
_CLASS = lazy_regex(r"(?:with StorageClass|for class|storageclass\S*) \"([a-z0-9][a-z0-9.-]*)\"")
"""Where a provisioner or a controller names the StorageClass of a PVC."""
_NODE_STATES = {
    "NodeHasDiskPressure": ("DiskPressure", "True"),
    "NodeHasInsufficientMemory": ("MemoryPressure", "True"),
    "NodeHasInsufficientPID": ("PIDPressure", "True"),
    "NodeNotReady": ("Ready", "False"),
}
"""Reasons of events about nodes, with the condition that they report."""
_READINESS = lazy_regex(r"(?:Readiness|Startup) probe failed")
BURST = 20
QUIET: Duration = 5 * MINUTE
"""A probe or a measurement has recovered after this long without events, and longer than it had failed."""
_STARTS = frozenset(("Scheduled", "Pulling", "Pulled", "Created", "Started"))


def objects_of_events(objects: Sequence[Obj], listed: Container[str], now: Instant) -> list[Obj]:
    """Return the objects that events are about and that the text does not show, unless all of their kind were `listed`.

    Pods get their state from their events; other objects only if the last of them is a warning.
    """
    known = {(o["kind"], o["metadata"].get("namespace"), name_of(o)) for o in objects}
    latest: dict[tuple[str, str | None, str], Obj] = {}
    for event in objects:
        about = involved(event)
        resource = by_kind(str(about.get("apiVersion") or ""), str(about.get("kind")))
        key = (str(about.get("kind")), about.get("namespace"), str(about.get("name")))
        if event["kind"] != "Event" or resource is None or key in known:
            continue
        # A list may be that of another namespace than an event without a name.
        if resource.stored_resource in listed and key[2] != UNNAMED:
            continue
        if key not in latest or str(event["lastTimestamp"]) >= str(latest[key]["lastTimestamp"]):
            latest[key] = event
    out = [p for p in pods_of_events(objects, now) if ("Pod", p["metadata"]["namespace"], name_of(p)) in latest]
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
    """Drop an unnamed pod's "waiting for PVCs" if the text shows the unbound PVCs themselves."""
    if not any(o["kind"] == "PersistentVolumeClaim" and status_of(o).get("phase") == "Pending" for o in objects):
        return [*objects]
    return [o for o in objects if involved(o).get("name") != UNNAMED or not _waits_for_claim(o)]


def _waits_for_claim(event: Obj) -> bool:
    about = event["involvedObject"]["kind"], event.get("reason")
    return about == ("Pod", "FailedScheduling") and "unbound" in str(event.get("message"))


def pods_of_events(objects: Iterable[Obj], now: Instant) -> Iterator[Obj]:
    """Yield the pods that events are about. They have no state if their last events give none."""
    by_pod: dict[tuple[str, str], list[Obj]] = {}
    for event in objects:
        about = involved(event)
        if event["kind"] == "Event" and about.get("kind") == "Pod":
            by_pod.setdefault((str(about.get("namespace") or "default"), str(about.get("name"))), []).append(event)
    for (namespace, name), events in by_pod.items():
        # Messages that were copied without their times are sorted by the pod lifecycle.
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
        # Between two crashes the container starts again; that is not a new state.
        loops = any(_CRASH.search(str(e.get("message"))) and _is_recent(e, events[-1]) for e in events)
        telling = [e for e in reversed(events) if not loops or e.get("reason") not in _STARTS]
        if _READINESS.match(str(telling[0].get("message"))) and has_ceased(telling, now):
            yield {**pod, "status": scheduled_status([container_status(UNNAMED_CONTAINER, ready=True)], ready=True)}
            continue
        status = next((s for e in telling if (s := _status(e)) is not None), None)
        yield {**pod, "status": status} if status else pod


def _status(event: Obj) -> Obj | None:
    """Return the status that an event implies; {} if the pod has moved on since; None if it implies none."""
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
        return _waiting("CrashLoopBackOff", message, crash["name"])
    if pull is not None:
        return _waiting("ImagePullBackOff", message, image=pull["image"])
    if reason == "Failed" and (config := _CONFIG.match(message)) is not None:
        container = re.search(r"container: ([a-z0-9-]+)\)", message)
        return _waiting("CreateContainerConfigError", config[1], container[1] if container else "")
    if (begun := _NOT_STARTED.match(message)) is not None:
        return _waiting("RunContainerError", message.removeprefix("Error: "), begun["name"])
    if message == "Error: ErrImageNeverPull":
        return _waiting("ErrImageNeverPull", message)
    if reason == "Failed" and (refused := _NOT_CREATED.match(message)) is not None:
        return _waiting("CreateContainerError", refused[1])
    if reason in _CREATING:
        return _waiting("ContainerCreating", "")
    if reason == "Unhealthy" and message.startswith(("Readiness", "Liveness", "Startup")):
        return scheduled_status([container_status(UNNAMED_CONTAINER)], ready=False)
    return {} if reason in _STARTS else None


def has_ceased(events: Iterable[Obj], now: Instant) -> bool:
    """Whether a periodic check that reports each failure has not failed for a long time.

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


def _waiting(reason: str, message: str, container: str = "", image: str = "") -> Obj:
    status = container_status(
        container or UNNAMED_CONTAINER, {"waiting": {"reason": reason, "message": message}}, image=image
    )
    return scheduled_status(
        [status], False, "Running" if reason in ("CrashLoopBackOff", "RunContainerError") else "Pending"
    )


# Probes of pods whose spec was not pasted, inferred from probe failure messages.

_FAILED = lazy_regex(
    r"(?P<which>Readiness|Liveness|Startup) probe failed: (?:"
    r"Get \"?(?P<scheme>https?)://(?:\[[^\]]*\]|[^/:\"\s]+)(?::(?P<port>\d+))?(?P<path>/[^\"\s]*?)?\"?:"
    r"|(?P<status>HTTP probe failed with statuscode)"
    r"|dial tcp (?:\[[^\]]*\]|[^/:\s]+):(?P<socket>\d+):)"
)


def add_probes(objects: Sequence[Obj]) -> None:
    """Add the probes that the kubelet mentions to pods with one unknown container."""
    found: dict[tuple[str, str], dict[str, Obj]] = {}
    for event in objects:
        about = involved(event)
        match = _FAILED.match(str(event.get("message"))) if about.get("kind") == "Pod" else None
        if match and (probe := _probe(match)):
            key = str(about.get("namespace") or "default"), str(about.get("name"))
            found.setdefault(key, {})[f"{match['which'].lower()}Probe"] = probe
    for pod in objects:
        meta = pod["metadata"]
        probes = found.get((meta.get("namespace") or "default", meta["name"])) if pod["kind"] == "Pod" else None
        if not probes:
            continue
        statuses = container_statuses(pod)
        containers = spec_of(pod).get("containers") or []
        if len(statuses) > 1 or any(c["name"] != UNNAMED_CONTAINER for c in (*statuses, *containers)):
            continue
        pod.setdefault("spec", {})["containers"] = [{"name": UNNAMED_CONTAINER, **next(iter(containers), {}), **probes}]


def _probe(match: re.Match[str]) -> Obj | None:
    if match["socket"]:
        return {"tcpSocket": {"port": int(match["socket"])}}
    if match["status"]:
        return None  # neither its port nor its path is known
    scheme = match["scheme"].upper()
    port = int(match["port"] or (443 if scheme == "HTTPS" else 80))
    return {"httpGet": {"scheme": scheme, "port": port, "path": match["path"] or "/"}}
