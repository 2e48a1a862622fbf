"""Pods as the copy has them: all that decides where they run, and nothing that they would need to start."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Duration, Instant
from quorate.kube.pod import host_ports, is_terminating, phase, pod_requests
from quorate.kube.times import duration_text, time_text
from quorate.simulator.nodes.csi.driver import FAULT, stable_uid
from quorate.simulator.nodes.simulated import sync
from quorate.simulator.nodes.simulated.annotations import PREFIX, behaviour
from quorate.watch.questions.owners import key_of, node_of, object_labels

OWNER = "quorate.dev/copy-of"
"""The label by which the owners in the copy select their pods."""
NEVER_READY = {PREFIX + "ready": "false"}
PLACING = ("nodeSelector", "affinity", "tolerations", "topologySpreadConstraints", "priority", "preemptionPolicy")
CONTAINER, IMAGE = "main", "copy"


def uid_of(*names: str) -> str:
    return stable_uid("/".join(names))


def quantities(amounts: dict[str, int]) -> dict[str, str]:
    return {name: f"{amount}m" if name == "cpu" else str(amount) for name, amount in amounts.items()}


def reduced_spec(spec: Obj) -> Obj:
    """Return a pod's spec with one container that requests as much as all did, and with no other volumes than claims."""
    requests = quantities({name: amount for name, amount in pod_requests(spec).items() if amount})
    limits = {name: amount for name, amount in requests.items() if "/" in name or name.startswith("hugepages-")}
    container: Obj = {"name": CONTAINER, "image": IMAGE, "resources": {"requests": requests, "limits": limits}}
    if ports := sorted({(protocol, port) for _, protocol, port in host_ports(spec)}):
        container["ports"] = [{"containerPort": port, "hostPort": port, "protocol": p} for p, port in ports]
    grace = spec.get("terminationGracePeriodSeconds")
    return {
        **{field: _without_label_keys(spec[field]) for field in PLACING if spec.get(field)},
        "containers": [container],
        "restartPolicy": "Always",
        "schedulerName": "default-scheduler",
        "terminationGracePeriodSeconds": 30 if grace is None else grace,
        "volumes": [v for v in spec.get("volumes") or () if v.get("persistentVolumeClaim")],
    }


def template_of(pod: Obj, owner: str, start: Duration) -> Obj:
    """Return the template of the pods that take this one's place, and are ready after `start`."""
    annotations = {**_stopping(pod), PREFIX + "ready-after": duration_text(start)}
    meta = {"labels": {**object_labels(pod), OWNER: owner}, "annotations": annotations}
    return {"metadata": meta, "spec": reduced_spec(pod["spec"])}


def copy_of_pod(pod: Obj, serves: bool, now: Instant) -> Obj:
    """Return the pod, without an owner. One that does not serve never will; one without a node gets none."""
    namespace, name = key_of(pod)
    since = pod["metadata"].get("creationTimestamp") or time_text(now)
    annotations = {**_stopping(pod), **({} if serves else NEVER_READY)}
    meta = {
        "name": name,
        "namespace": namespace,
        "uid": uid_of("pod", namespace, name),
        "creationTimestamp": since,
        "labels": object_labels(pod),
        "annotations": annotations,
    }
    spec = reduced_spec(pod["spec"])
    if is_terminating(pod):
        meta["deletionTimestamp"] = pod["metadata"]["deletionTimestamp"]
        meta["deletionGracePeriodSeconds"] = pod["metadata"].get("deletionGracePeriodSeconds") or 1
    if not node_of(pod):
        return {"metadata": meta, "spec": {**spec, "schedulerName": "none"}, "status": {"phase": "Pending"}}
    spec["nodeName"] = node_of(pod)
    if phase(pod) == "Pending":  # it stays so, because budgets do not protect such a pod
        annotations[FAULT] = "CreateContainerConfigError"
        return {"metadata": meta, "spec": spec, "status": {"phase": "Pending", "startTime": time_text(now)}}
    return {"metadata": meta, "spec": spec, "status": _running(serves, min(since, time_text(now)))}


def _running(ready: bool, since: str) -> Obj:
    container = {
        "name": CONTAINER,
        "image": IMAGE,
        "ready": ready,
        "started": True,
        "restartCount": 0,
        "state": {"running": {"startedAt": since}},
    }
    conditions = [{"type": "Ready", "status": str(ready), "lastTransitionTime": since}]
    return {
        "phase": "Running",
        "startTime": since,
        "podIP": "10.0.0.1",
        "conditions": conditions,
        "containerStatuses": [container],
    }


def _stopping(pod: Obj) -> dict[str, str]:
    """Return the annotation for the time that the pod is known to need to stop."""
    sleeps = [sync.duration(container, "preStop") for container in pod["spec"].get("containers") or ()]
    time = max(sleeps, default=0) + behaviour({"metadata": pod.get("metadata") or {}}).stop_after
    return {PREFIX + "stop-after": duration_text(time)} if time else {}


def _without_label_keys(value: Any) -> Any:
    """Remove matchLabelKeys. A running pod has them in its selectors already, and a new pod must not have both."""
    if isinstance(value, dict):
        return {k: _without_label_keys(v) for k, v in value.items() if k not in ("matchLabelKeys", "mismatchLabelKeys")}
    return [_without_label_keys(item) for item in value] if isinstance(value, list) else value
