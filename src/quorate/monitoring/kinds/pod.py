"""Metrics of pods, and of their containers and init containers."""

from collections.abc import Iterable
from functools import partial

from quorate.kube import Obj
from quorate.kube.quantity import value
from quorate.monitoring.family import (
    Family,
    ResourceMetrics,
    Sample,
    condition,
    created,
    decimal,
    deleted,
    info,
    name_labels,
    owners,
    phases,
    resource_amounts,
    seconds,
    text,
    timestamp,
    value_at,
)

# Metrics of containers and init containers, both from the pod. They have the same metrics under different names.


def _statuses(field: str, obj: Obj) -> list[Obj]:
    return value_at(obj, f"status.{field}Statuses") or []


def _container_info(field: str, specs: str, obj: Obj) -> Iterable[Sample]:
    specs_by_name = {c["name"]: c for c in value_at(obj, f"spec.{specs}") or ()}
    for status in _statuses(field, obj):
        spec = specs_by_name.get(status["name"]) or {}
        labels = [
            ("container", status["name"]),
            ("image_spec", spec.get("image", "")),
            ("image", status.get("image", "")),
            ("image_id", status.get("imageID", "")),
            ("container_id", status.get("containerID", "")),
        ]
        if field == "initContainer":
            labels.append(("restart_policy", spec.get("restartPolicy", "")))
        yield tuple(labels), 1


def _in_state(field: str, state: str, obj: Obj) -> Iterable[Sample]:
    for status in _statuses(field, obj):
        yield (("container", status["name"]),), int(value_at(status, f"state.{state}") is not None)


def _reason(field: str, path: str, obj: Obj) -> Iterable[Sample]:
    """Only for containers in that state."""
    for status in _statuses(field, obj):
        found = value_at(status, path)
        if found is not None:
            yield (("container", status["name"]), ("reason", found.get("reason") or "")), 1


def _ready(field: str, obj: Obj) -> Iterable[Sample]:
    for status in _statuses(field, obj):
        yield (("container", status["name"]),), int(bool(status.get("ready")))


def _restarts(field: str, obj: Obj) -> Iterable[Sample]:
    for status in _statuses(field, obj):
        yield (("container", status["name"]),), int(status.get("restartCount") or 0)


def _started(obj: Obj) -> Iterable[Sample]:
    for status in _statuses("container", obj):
        started = text(status, "state.running.startedAt") or text(status, "state.terminated.startedAt")
        if started:
            yield (("container", status["name"]),), seconds(started)


def _last_exit_code(obj: Obj) -> Iterable[Sample]:
    for status in _statuses("container", obj):
        code = value_at(status, "lastState.terminated.exitCode")
        if code is not None:
            yield (("container", status["name"]),), int(code)


def _last_end(obj: Obj) -> Iterable[Sample]:
    for status in _statuses("container", obj):
        end = text(status, "lastState.terminated.finishedAt")
        if end:
            yield (("container", status["name"]),), seconds(end)


def _amounts(specs: str, field: str, obj: Obj) -> Iterable[Sample]:
    node = text(obj, "spec.nodeName")
    for container in value_at(obj, f"spec.{specs}") or ():
        labels = (("container", container["name"]), ("node", node))
        yield from resource_amounts(value_at(container, f"resources.{field}"), labels)


def _families(prefix: str, field: str, specs: str, what: str) -> tuple[Family, ...]:
    status = f"{prefix}_status"
    return (
        Family(f"{prefix}_info", f"Information about {what} in a pod.", partial(_container_info, field, specs)),
        *(
            Family(
                f"{status}_{state}",
                f"Describes whether the {what} is currently in {state} state.",
                partial(_in_state, field, state),
            )
            for state in ("waiting", "running", "terminated")
        ),
        Family(
            f"{status}_waiting_reason",
            f"Describes the reason the {what} is waiting.",
            partial(_reason, field, "state.waiting"),
        ),
        Family(
            f"{status}_terminated_reason",
            f"Describes the reason the {what} is terminated.",
            partial(_reason, field, "state.terminated"),
        ),
        Family(
            f"{status}_last_terminated_reason",
            f"Describes the last reason the {what} was terminated.",
            partial(_reason, field, "lastState.terminated"),
        ),
        Family(f"{status}_ready", f"Describes whether the {what} is ready.", partial(_ready, field)),
        Family(f"{status}_restarts_total", f"The number of restarts of the {what}.", partial(_restarts, field)),
        Family(
            f"{prefix}_resource_requests",
            f"What the {what} requests of a resource.",
            partial(_amounts, specs, "requests"),
        ),
        Family(
            f"{prefix}_resource_limits", f"The limit of the {what} on a resource.", partial(_amounts, specs, "limits")
        ),
    )


CONTAINERS = (
    *_families("kube_pod_container", "container", "containers", "container"),
    Family("kube_pod_container_state_started", "Start time in unix timestamp for a pod container.", _started),
    Family(
        "kube_pod_container_status_last_terminated_exitcode",
        "The exit code of the last run of the container.",
        _last_exit_code,
    ),
    Family(
        "kube_pod_container_status_last_terminated_timestamp", "When the last run of the container ended.", _last_end
    ),
)
INIT_CONTAINERS = _families("kube_pod_init_container", "initContainer", "initContainers", "init container")


# Metrics of the pod itself.

REASONS = (
    "Evicted",
    "NodeAffinity",
    "NodeLost",
    "PreemptionByScheduler",
    "SchedulingGated",
    "Shutdown",
    "TerminationByKubelet",
    "UnexpectedAdmissionError",
)


def _info(obj: Obj) -> Iterable[Sample]:
    refs = obj["metadata"].get("ownerReferences") or ()
    controller: Obj = next((ref for ref in refs if ref.get("controller")), {})
    labels = (
        ("host_ip", text(obj, "status.hostIP")),
        ("pod_ip", text(obj, "status.podIP")),
        ("node", text(obj, "spec.nodeName")),
        ("created_by_kind", controller.get("kind", "")),
        ("created_by_name", controller.get("name", "")),
        ("priority_class", text(obj, "spec.priorityClassName")),
        ("host_network", str(bool(value_at(obj, "spec.hostNetwork"))).lower()),
    )
    return ((labels, 1),)


def _reasons(obj: Obj) -> Iterable[Sample]:
    """Compare the known reasons with those of the pod, its conditions and its terminated containers."""
    found = {text(obj, "status.reason")}
    found.update(c.get("reason") for c in value_at(obj, "status.conditions") or ())
    found.update(value_at(s, "state.terminated.reason") for s in value_at(obj, "status.containerStatuses") or ())
    return [((("reason", one),), int(one in found)) for one in REASONS]


def _qos(obj: Obj) -> Iterable[Sample]:
    found = text(obj, "status.qosClass")
    classes = ("BestEffort", "Burstable", "Guaranteed")
    return [((("qos_class", one),), int(one == found)) for one in classes] if found else ()


def _since(type: str, status: str, obj: Obj) -> Iterable[Sample]:
    """When the condition changed to this status."""
    for found in value_at(obj, "status.conditions") or ():
        if found["type"] == type and found["status"] == status and found.get("lastTransitionTime"):
            yield (), seconds(found["lastTransitionTime"])


def _unschedulable(obj: Obj) -> Iterable[Sample]:
    for found in value_at(obj, "status.conditions") or ():
        if found["type"] == "PodScheduled" and found["status"] == "False":
            yield (), 1


def _completed(obj: Obj) -> Iterable[Sample]:
    ends = [value_at(s, "state.terminated.finishedAt") for s in value_at(obj, "status.containerStatuses") or ()]
    found = [seconds(end) for end in ends if end]
    return (((), max(found)),) if found else ()


def _claims(read_only: bool, obj: Obj) -> Iterable[Sample]:
    for volume in value_at(obj, "spec.volumes") or ():
        claim = volume.get("persistentVolumeClaim")
        if not claim and "ephemeral" in volume:
            claim = {"claimName": f"{obj['metadata']['name']}-{volume['name']}"}
        if claim:
            labels = (("volume", volume["name"]), ("persistentvolumeclaim", claim["claimName"]))
            yield labels, int(bool(claim.get("readOnly"))) if read_only else 1


def _ips(obj: Obj) -> Iterable[Sample]:
    for found in value_at(obj, "status.podIPs") or ():
        yield (("ip", found["ip"]), ("ip_family", "6" if ":" in found["ip"] else "4")), 1


def _tolerations(obj: Obj) -> Iterable[Sample]:
    fields = (
        ("key", "key"),
        ("operator", "operator"),
        ("value", "value"),
        ("effect", "effect"),
        ("toleration_seconds", "tolerationSeconds"),
    )
    for found in value_at(obj, "spec.tolerations") or ():
        yield tuple((label, text(found, field)) for label, field in fields if field in found), 1


def _overhead(resource: str, obj: Obj) -> Iterable[Sample]:
    found = value_at(obj, "spec.overhead") or {}
    if resource in found:
        yield (), decimal(found[resource]) if resource == "cpu" else value(found[resource])


def _runtime_class(obj: Obj) -> Iterable[Sample]:
    found = text(obj, "spec.runtimeClassName")
    return (((("runtimeclass_name", found),), 1),) if found else ()


def _ordinal(obj: Obj) -> Iterable[Sample]:
    """The ordinal and the revision of a StatefulSet's pod."""
    meta = obj["metadata"]
    labels = meta.get("labels") or {}
    for ref in meta.get("ownerReferences") or ():
        if ref.get("controller") and ref.get("kind") == "StatefulSet":
            index = labels.get("apps.kubernetes.io/pod-index") or meta["name"].rpartition("-")[2]
            if index.isdecimal():
                revision = labels.get("controller-revision-hash", "")
                yield (("statefulset", ref["name"]), ("revision", revision)), int(index)


P = "kube_pod_"
METRICS = ResourceMetrics(
    "pods",
    name_labels("pod", uid=True),
    (
        Family(P + "info", "Information about pod.", _info),
        Family(P + "ips", "Pod IP addresses", _ips),
        created("pod"),
        deleted("pod"),
        timestamp(P + "start_time", "Start time in unix timestamp for a pod.", "status.startTime"),
        Family(P + "completion_time", "Completion time in unix timestamp for a pod.", _completed),
        owners(P + "owner", "Information about the Pod's owner."),
        info(P + "restart_policy", "Describes the restart policy in use by this pod.", type="spec.restartPolicy"),
        info(P + "scheduler", "The scheduler for a pod.", name="spec.schedulerName"),
        info(P + "service_account", "The service account for a pod.", service_account="spec.serviceAccountName"),
        phases(P + "status_phase", "The pods current phase.", "Pending", "Succeeded", "Failed", "Unknown", "Running"),
        Family(P + "status_reason", "The pod status reasons", _reasons),
        Family(P + "status_qos_class", "The pods current qosClass.", _qos),
        condition(P + "status_ready", "Describes whether the pod is ready to serve requests.", "Ready"),
        condition(
            P + "status_scheduled", "Describes the status of the scheduling process for the pod.", "PodScheduled"
        ),
        Family(
            P + "status_scheduled_time",
            "Unix timestamp when pod moved into scheduled status",
            partial(_since, "PodScheduled", "True"),
        ),
        Family(
            P + "status_unscheduled_time",
            "Unix timestamp when pod moved into unscheduled status",
            partial(_since, "PodScheduled", "False"),
        ),
        Family(
            P + "status_initialized_time",
            "Initialized time in unix timestamp for a pod.",
            partial(_since, "Initialized", "True"),
        ),
        Family(
            P + "status_ready_time",
            "Readiness achieved time in unix timestamp for a pod.",
            partial(_since, "Ready", "True"),
        ),
        Family(
            P + "status_container_ready_time",
            "When the containers of a pod became ready.",
            partial(_since, "ContainersReady", "True"),
        ),
        Family(P + "status_unschedulable", "Describes the unschedulable status for the pod.", _unschedulable),
        Family(
            P + "spec_volumes_persistentvolumeclaims_info",
            "Information about persistentvolumeclaim volumes in a pod.",
            partial(_claims, False),
        ),
        Family(
            P + "spec_volumes_persistentvolumeclaims_readonly",
            "Describes whether a persistentvolumeclaim is mounted read only.",
            partial(_claims, True),
        ),
        Family(P + "tolerations", "Information about the pod tolerations", _tolerations),
        Family(P + "overhead_cpu_cores", "The pod overhead in cpu cores.", partial(_overhead, "cpu")),
        Family(P + "overhead_memory_bytes", "The pod overhead in bytes of memory.", partial(_overhead, "memory")),
        Family(P + "runtimeclass_name_info", "The runtimeclass associated with the pod.", _runtime_class),
        Family("quorate_statefulset_pod_ordinal", "The ordinal of a StatefulSet's pod.", _ordinal),
        *CONTAINERS,
        *INIT_CONTAINERS,
    ),
)
