"""Pods: their state, what they request, and what they refer to."""

from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from typing import Any, Literal, cast

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.objects import is_terminating as is_terminating
from quorate.kube.objects import name_of, status_of
from quorate.kube.quantity import add, compare, milli, value
from quorate.kube.times import parse_time

# Predicates on pods, each defined once (Kubernetes: pkg/api/v1/pod, pkg/controller).


def condition(obj: Obj, type: str) -> Obj | None:
    """The condition of this type in an object's status."""
    status = obj.get("status")
    for found in (status and status.get("conditions")) or ():
        if found["type"] == type:
            return cast(Obj, found)
    return None


def phase(pod: Obj) -> str:
    status = pod.get("status")
    return (status and status.get("phase")) or ""


def node_of(pod: Obj) -> str:
    """Return the pod's node; "" while it has none."""
    return pod["spec"].get("nodeName") or ""


def is_ready(obj: Obj) -> bool:
    """Whether a pod or a node is ready."""
    found = condition(obj, "Ready")
    return found is not None and found["status"] == "True"


def is_finished(pod: Obj) -> bool:
    status = pod.get("status")
    return status is not None and status.get("phase") in ("Succeeded", "Failed")


def is_active(pod: Obj) -> bool:
    return not is_finished(pod) and not is_terminating(pod)


def container_statuses(pod: Obj) -> list[Obj]:
    return status_of(pod).get("containerStatuses") or []


def sidecars_of(spec: Obj) -> list[Obj]:
    """Return the init containers that keep running."""
    return [c for c in spec.get("initContainers") or () if c.get("restartPolicy") == "Always"]


def sidecar_statuses(pod: Obj) -> list[Obj]:
    names = {container["name"] for container in sidecars_of(pod["spec"])}
    return [c for c in status_of(pod).get("initContainerStatuses") or () if c["name"] in names]


def available_at(pod: Obj, min_ready_seconds: int) -> Instant | None:
    """When a ready pod counts as available; None while it is not ready, or if its ready time is unknown."""
    found = condition(pod, "Ready")
    if found is None or found["status"] != "True":
        return None
    if not min_ready_seconds:
        return 0
    since = found.get("lastTransitionTime")
    return parse_time(since) + min_ready_seconds * SECOND if since else None


def is_available(pod: Obj, min_ready_seconds: int, now: Instant) -> bool:
    """Ready for at least `min_ready_seconds`."""
    at = available_at(pod, min_ready_seconds)
    return at is not None and at <= now


def next_available(pods: Iterable[Obj], min_ready_seconds: int, now: Instant) -> Instant | None:
    """When the next ready pod becomes available by minReadySeconds; None for none."""
    if not min_ready_seconds:
        return None
    times = [available_at(pod, min_ready_seconds) for pod in pods]
    return min([at for at in times if at is not None and at > now], default=None)


def grace_period(pod: Obj) -> Duration:
    """The time that the pod's containers have to stop: from the deletion, else from the spec, else 30 s."""
    seconds = pod["metadata"].get("deletionGracePeriodSeconds")
    if seconds is None:
        seconds = pod["spec"].get("terminationGracePeriodSeconds")
    return (30 if seconds is None else int(seconds)) * SECOND


def claim_names(pod: Obj) -> list[str]:
    """The PVCs that the pod mounts; a generic ephemeral volume's PVC is POD-VOLUME."""
    out = []
    for volume in pod["spec"].get("volumes") or ():
        if "persistentVolumeClaim" in volume:
            out.append(volume["persistentVolumeClaim"]["claimName"])
        elif "ephemeral" in volume:
            out.append(f"{name_of(pod)}-{volume['name']}")
    return out


def qos_class(spec: Obj) -> str:
    """Return the QoS class of a pod's spec (Kubernetes: pkg/apis/core/v1/helper/qos).

    Guaranteed if all requests for cpu and memory equal the limits, BestEffort if there are none, else Burstable. If the pod
    has resources as a whole, those of its containers do not count, even if the former are empty (so until 1.37).
    """
    resources: list[Obj] = [
        container.get("resources") or {}
        for field in ("initContainers", "containers")
        for container in spec.get(field) or ()
    ]
    if spec.get("resources") is not None:
        resources = [spec["resources"]]
    guaranteed, any_resources = True, False
    for given in resources:
        limits, requests = given.get("limits") or {}, given.get("requests") or {}
        for name in ("cpu", "memory"):
            limit = limits.get(name, "0")
            is_set, is_guaranteed = _set_and_guaranteed(requests.get(name, limit), limit)
            any_resources = any_resources or is_set
            guaranteed = guaranteed and is_guaranteed
    return "Guaranteed" if any_resources and guaranteed else "Burstable" if any_resources else "BestEffort"


@lru_cache(maxsize=1024)
def _set_and_guaranteed(request: str, limit: str) -> tuple[bool, bool]:
    """Return whether the request or the limit is above zero, and whether the request equals such a limit."""
    has_limit = compare(limit, "0") > 0
    return has_limit or compare(request, "0") > 0, has_limit and compare(request, limit) == 0


# The requests and limits of a pod, and its ports on the node (Kubernetes: component-helpers/resource).
#
# Sums keep the format of their first term, as in the API: "250m", "1Gi". `scheduler/requests.py` passes on only the fields
# that are read here.

ResourceList = dict[str, str]
Amounts = dict[str, int]
"""Resource name -> amount in whole units: millicores, bytes, counts."""

_NO_DEFAULTS: ResourceList = {}
_SCORING_DEFAULTS = {"cpu": "100m", "memory": "200Mi"}
"""What scoring assumes for a container without a request, so that such pods spread too."""


def add_to(total: ResourceList, more: ResourceList) -> None:
    for name, amount in more.items():
        total[name] = add(total[name], amount) if name in total else amount


def _raise_to(total: ResourceList, minimum: ResourceList) -> None:
    for name, amount in minimum.items():
        if name not in total or compare(amount, total[name]) > 0:
            total[name] = amount


def totals(spec: Obj, field: Literal["requests", "limits"], defaults: ResourceList = _NO_DEFAULTS) -> ResourceList:
    """The sum of all containers and sidecars, or the peak while init containers run if that is higher.

    Pod-level resources replace this sum. The pod's overhead is added, to limits only where there is a limit.
    `defaults`: for containers that do not name a resource.
    """
    total: ResourceList = {}
    for container in spec.get("containers") or ():
        add_to(total, _of_container(container, field, defaults))
    if spec.get("initContainers"):
        _raise_to(total, _init_peak(spec["initContainers"], field, total, defaults))
    if whole := (spec.get("resources") or {}).get(field):
        total.update((n, a) for n, a in whole.items() if n in ("cpu", "memory") or n.startswith("hugepages-"))
    for name, amount in (spec.get("overhead") or {}).items():
        if field == "requests" or name in total:
            add_to(total, {name: amount})
    return total


def _of_container(container: Obj, field: str, defaults: ResourceList) -> ResourceList:
    return {**defaults, **((container.get("resources") or {}).get(field) or {})}


def _init_peak(containers: list[Obj], field: str, total: ResourceList, defaults: ResourceList) -> ResourceList:
    """The highest sum at any time while init containers run. Sidecars keep running, so they are added to `total`."""
    sidecars: ResourceList = {}
    peak: ResourceList = {}
    for container in containers:
        resources = _of_container(container, field, defaults)
        if container.get("restartPolicy") == "Always":
            add_to(total, resources)
            add_to(sidecars, resources)
            _raise_to(peak, sidecars)
        else:
            add_to(resources, sidecars)
            _raise_to(peak, resources)
    return peak


def amounts(resources: Mapping[str, Any] | None) -> Amounts:
    """Convert a ResourceList to whole units. Invalid quantities are ignored."""
    out: Amounts = {}
    for name, quantity in (resources or {}).items():
        try:
            out[name] = milli(quantity) if name == "cpu" else value(quantity)
        except ValueError:
            continue
    return out


def pod_requests(spec: Obj) -> Amounts:
    """Return what the node must have free: for containers, init containers, pod-level requests, overhead."""
    return amounts(totals(spec, "requests"))


def scoring_requests(spec: Obj) -> tuple[int, int]:
    """Return (millicores, bytes), with defaults for containers without a request."""
    total = amounts(totals(spec, "requests", _SCORING_DEFAULTS))
    return total.get("cpu", 0), total.get("memory", 0)


def host_ports(spec: Obj) -> Iterable[tuple[str, str, int]]:
    """Return (address, protocol, port) of each host port that the pod uses."""
    for container in (*(spec.get("containers") or ()), *sidecars_of(spec)):
        for port in container.get("ports") or ():
            if port.get("hostPort"):
                yield port.get("hostIP") or "0.0.0.0", port.get("protocol") or "TCP", port["hostPort"]


# The ConfigMaps and Secrets that the pods of a template read.


def config_references(spec: Obj) -> Iterator[tuple[str, str, list[str], bool]]:
    """Yield (kind, name, keys, whether it is required), once for each place. No keys: all of them."""
    for kind, source, keys in (*_from_volumes(spec), *_from_environment(spec)):
        name = source.get("name") or source.get("secretName")
        if name:
            yield kind, name, [k for k in keys if k], not source.get("optional")


def _from_volumes(spec: Obj) -> Iterator[tuple[str, Any, list[str]]]:
    volumes = list(spec.get("volumes") or ())
    for source in (s for v in volumes for s in [v, *((v.get("projected") or {}).get("sources") or ())]):
        for field, kind in (("configMap", "ConfigMap"), ("secret", "Secret")):
            if source.get(field):
                yield kind, source[field], [i["key"] for i in source[field].get("items") or ()]


def _from_environment(spec: Obj) -> Iterator[tuple[str, Any, list[str]]]:
    for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ())):
        for env in container.get("env") or ():
            for field, kind in (("configMapKeyRef", "ConfigMap"), ("secretKeyRef", "Secret")):
                ref = (env.get("valueFrom") or {}).get(field)
                if ref:
                    yield kind, ref, [ref.get("key", "")]
        for env in container.get("envFrom") or ():
            for field, kind in (("configMapRef", "ConfigMap"), ("secretRef", "Secret")):
                if env.get(field):
                    yield kind, env[field], []


# The PriorityClasses that Kubernetes itself defines (pkg/apis/scheduling).

HIGHEST_USER_DEFINABLE_PRIORITY = 1_000_000_000
SYSTEM_PREFIX = "system-"
SYSTEM_CLUSTER_CRITICAL, SYSTEM_NODE_CRITICAL = "system-cluster-critical", "system-node-critical"

_SYSTEM = (
    (
        SYSTEM_NODE_CRITICAL,
        2_000_001_000,
        "Used for system critical pods that must not be moved from their current node.",
    ),
    (
        SYSTEM_CLUSTER_CRITICAL,
        2_000_000_000,
        "Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.",
    ),
)


def system_classes() -> tuple[Obj, ...]:
    """The PriorityClasses that every cluster has from the start."""
    return tuple(
        {
            "apiVersion": "scheduling.k8s.io/v1",
            "kind": "PriorityClass",
            "metadata": {"name": name},
            "value": value,
            "description": description,
        }
        for name, value, description in _SYSTEM
    )


HANDLERS = ("exec", "httpGet", "tcpSocket", "grpc")


def period_of(probe: Obj) -> Duration:
    return int(probe.get("periodSeconds") or 10) * SECOND


def earliest_kill(probe: Obj) -> Duration:
    """Return the time from the start of a container to the earliest failure that kills it."""
    further_tries = int(probe.get("failureThreshold") or 3) - 1
    return int(probe.get("initialDelaySeconds") or 0) * SECOND + further_tries * period_of(probe)


def handler_of(probe: Obj) -> Obj:
    return {field: value for field, value in probe.items() if field in HANDLERS}
