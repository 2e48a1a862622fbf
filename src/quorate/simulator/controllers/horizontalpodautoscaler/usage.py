"""The resource usage of simulated pods, read from annotations in place of a metrics server. Changes apply at once.

    sim.quorate.dev/cpu: 300m            of the whole pod
    sim.quorate.dev/memory: 200Mi
    sim.quorate.dev/cpu.CONTAINER: 100m  of one container; without one for the pod, the pod uses the sum of them

Without any such annotation on the pods, the metrics API is not served, as if no metrics server were installed.
"""

from collections.abc import Sequence

from quorate.kube import Obj, quantity
from quorate.kube.clock import SECOND, Duration
from quorate.kube.pod import phase

PREFIX = "sim.quorate.dev/"
WINDOW: Duration = 15 * SECOND
"""The period over which a metrics server averages a sample (--metric-resolution)."""
NOT_SERVED = "the server could not find the requested resource (get pods.metrics.k8s.io)"
_FETCH = "unable to fetch metrics from resource metrics API"

Usage = dict[str, int]
"""Pod name -> usage in thousandths."""


class MetricsError(Exception):
    """No metrics are available. The message is Kubernetes' own."""


def of_pods(pods: Sequence[Obj], resource: str, container: str = "") -> Usage:
    """Return the usage of each running pod, or of its container. Raises MetricsError."""
    if not any(_has_usage_annotation(pod) for pod in pods):
        raise MetricsError(f"{_FETCH}: {NOT_SERVED}")
    running = [pod for pod in pods if phase(pod) == "Running"]
    if not running:
        raise MetricsError("no metrics returned from resource metrics API")
    usage: Usage = {}
    for pod in running:
        meta = pod["metadata"]
        if container and all(c["name"] != container for c in pod["spec"]["containers"]):
            pod_name = f"{meta['namespace']}/{meta['name']}"
            raise MetricsError(
                f"failed to get container metrics: container {container} not present in metrics for pod {pod_name}"
            )
        value = _of_container(pod, resource, container) if container else _of_pod(pod, resource)
        if value is not None:
            usage[meta["name"]] = value
    return usage


def _has_usage_annotation(pod: Obj) -> bool:
    names = (PREFIX + "cpu", PREFIX + "memory")
    return any(key.startswith(names) for key in pod["metadata"].get("annotations") or ())


def _of_pod(pod: Obj, resource: str) -> int | None:
    pod_usage = _annotated_usage(pod, resource)
    if pod_usage is not None:
        return pod_usage
    container_usage = [_annotated_usage(pod, f"{resource}.{c['name']}") for c in pod["spec"]["containers"]]
    return None if None in container_usage else sum(part for part in container_usage if part is not None)


def _of_container(pod: Obj, resource: str, container: str) -> int | None:
    usage = _annotated_usage(pod, f"{resource}.{container}")
    is_only_container = len(pod["spec"]["containers"]) == 1
    return _annotated_usage(pod, resource) if usage is None and is_only_container else usage


def _annotated_usage(pod: Obj, name: str) -> int | None:
    text = (pod["metadata"].get("annotations") or {}).get(PREFIX + name)
    try:
        return None if text is None else quantity.milli(text)
    except ValueError:
        return None
