"""POST pods/NAME/binding: binds a pod to a node (Kubernetes: pkg/registry/core/pod/storage, BindingREST)."""

from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, by_resource
from quorate.kube.errors import StatusError, bad_request, conflict, not_found
from quorate.kube.objects import metadata_of
from quorate.kube.times import time_text
from quorate.simulator.apiserver.admission.pods import topology_labels
from quorate.simulator.apiserver.prepare import check_namespace, precondition_conflict
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.validation.errors import FieldError, not_supported, required, summary

BINDING = APIResource("", "v1", "Binding", "bindings", "binding", True, "io.k8s.api.core.v1.Binding")


def post(server: ApiServer, namespace: str, name: str, body: Obj, options: Options) -> Obj:
    """Check a client's Binding and bind the pod. Raises StatusError: as `bind`, 400 for another name, 500 for an invalid target."""
    check_namespace(BINDING, namespace, body)
    meta, target = metadata_of(body), body.get("target") or {}
    if meta.get("name", "") != name:
        raise bad_request("name in URL does not match name in Binding object")
    errors: list[FieldError] = []
    if target.get("kind") not in (None, "", "Node"):
        errors.append(not_supported("target.kind", target["kind"], ["Node", "<empty>"]))
    if not target.get("name"):
        errors.append(required("target.name"))
    if errors:
        raise StatusError("", summary(errors), code=500)
    annotations, labels = meta.get("annotations") or {}, meta.get("labels") or {}
    preconditions = meta.get("uid", ""), meta.get("resourceVersion", "")
    return bind(server, namespace, name, preconditions, target["name"], annotations, options, labels)


def bind(
    server: ApiServer,
    namespace: str,
    name: str,
    preconditions: tuple[str, str],
    node: str,
    annotations: Obj,
    options: Options,
    labels: Obj | None = None,
) -> Obj:
    """Set spec.nodeName and add the Binding's annotations and labels to the pod.

    `preconditions`: the uid and resourceVersion that the pod must have; "" for any. Raises StatusError: 404; 409 if the pod
    is bound, terminating or gated, or does not meet the preconditions.
    """
    kind = by_resource("pods")
    assert kind is not None
    if server.dynamic_admission.configurations.has_any:
        posted: Obj = {
            "metadata": {"name": name, "namespace": namespace, **({"annotations": annotations} if annotations else {})},
            "target": {"kind": "Node", "name": node},
        }
        server.admit_posted_object(kind, "binding", name, BINDING, posted, options)
    pod = server.store.objects.get("pods", namespace, name)
    if pod is None:
        raise not_found("pods", "", name)
    meta, spec = pod["metadata"], pod["spec"]
    uid, version = preconditions
    if uid and uid != meta["uid"]:
        raise precondition_conflict(kind, namespace, name, "UID", uid, meta["uid"])
    if version and version != meta["resourceVersion"]:
        raise precondition_conflict(kind, namespace, name, "ResourceVersion", version, meta["resourceVersion"])
    if meta.get("deletionTimestamp"):
        raise conflict("pods/binding", "", name, f"pod {name} is being deleted, cannot be assigned to a host")
    if spec.get("nodeName"):
        message = f'pod {name} is already assigned to node "{spec["nodeName"]}"'
        raise conflict("pods/binding", "", name, message)
    if spec.get("schedulingGates"):
        raise conflict("pods/binding", "", name, f"pod {name} has non-empty .spec.schedulingGates")
    labels = {**(meta.get("labels") or {}), **(labels or {})}
    target = server.store.objects.get("nodes", "", node)
    if target is not None and "PodTopologyLabels" not in server.disabled_plugins:
        labels |= topology_labels(target)
    meta = meta.copy()
    if labels:
        meta["labels"] = _shared_labels(tuple(labels.items()))
    if annotations:
        meta["annotations"] = {**(meta.get("annotations") or {}), **annotations}
    status = dict(pod.get("status") or ())
    status.pop("nominatedNodeName", None)  # the nomination ends when the pod is bound
    conditions = [c for c in status.get("conditions") or () if c["type"] != "PodScheduled"]
    status["conditions"] = [*conditions, _scheduled(time_text(server.loop.now()), meta.get("generation"))]
    bound = {**pod, "metadata": meta, "spec": {**spec, "nodeName": node}, "status": status}
    return server.commit(kind, bound, pod, options, "binding")


@lru_cache(maxsize=256)
def _shared_labels(items: tuple[tuple[str, str], ...]) -> dict[str, str]:
    """Return the labels as one object for all pods of a template in a zone."""
    return dict(items)


@lru_cache(maxsize=16)
def _scheduled(time: str, generation: int | None) -> Obj:
    condition: Obj = {"type": "PodScheduled", "status": "True", "lastProbeTime": None, "lastTransitionTime": time}
    return {**condition, "observedGeneration": generation} if generation else condition
