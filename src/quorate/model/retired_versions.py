"""Convert objects of removed API versions to their successors, including the fields that changed.

Source: the deprecation guide of Kubernetes (reference/using-api/deprecation-guide).
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, built_in_resources, by_kind
from quorate.model.manifests import Manifest, name_of

NOT_CONVERTED = frozenset(
    {"CustomResourceDefinition", "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"}
)
"""Kinds whose old objects mostly lack what the successor requires, such as structural schemas."""

_REMOVED: dict[tuple[int, int], dict[str, str]] = {
    (1, 16): {
        "extensions/v1beta1": "DaemonSet Deployment NetworkPolicy PodSecurityPolicy ReplicaSet",
        "apps/v1beta1": "ControllerRevision Deployment StatefulSet",
        "apps/v1beta2": "ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet",
    },
    (1, 22): {
        "admissionregistration.k8s.io/v1beta1": "MutatingWebhookConfiguration ValidatingWebhookConfiguration",
        "apiextensions.k8s.io/v1beta1": "CustomResourceDefinition",
        "apiregistration.k8s.io/v1beta1": "APIService",
        "certificates.k8s.io/v1beta1": "CertificateSigningRequest",
        "coordination.k8s.io/v1beta1": "Lease",
        "extensions/v1beta1": "Ingress",
        "networking.k8s.io/v1beta1": "Ingress IngressClass",
        "rbac.authorization.k8s.io/v1beta1": "ClusterRole ClusterRoleBinding Role RoleBinding",
        "scheduling.k8s.io/v1beta1": "PriorityClass",
        "storage.k8s.io/v1beta1": "CSIDriver CSINode StorageClass VolumeAttachment",
    },
    (1, 25): {
        "autoscaling/v2beta1": "HorizontalPodAutoscaler",
        "batch/v1beta1": "CronJob",
        "discovery.k8s.io/v1beta1": "EndpointSlice",
        "events.k8s.io/v1beta1": "Event",
        "node.k8s.io/v1beta1": "RuntimeClass",
        "policy/v1beta1": "PodDisruptionBudget PodSecurityPolicy",
    },
    (1, 26): {
        "autoscaling/v2beta2": "HorizontalPodAutoscaler",
        "flowcontrol.apiserver.k8s.io/v1beta1": "FlowSchema PriorityLevelConfiguration",
    },
    (1, 27): {"storage.k8s.io/v1beta1": "CSIStorageCapacity"},
    (1, 29): {"flowcontrol.apiserver.k8s.io/v1beta2": "FlowSchema PriorityLevelConfiguration"},
    (1, 32): {"flowcontrol.apiserver.k8s.io/v1beta3": "FlowSchema PriorityLevelConfiguration"},
}
"""The first version of Kubernetes that does not serve them -> apiVersion -> kinds."""


def removed_in(obj: Obj) -> tuple[int, int] | None:
    """Return the first version of Kubernetes that rejects the object's apiVersion; None if it was not removed."""
    return next((v for v, kinds in _REMOVED.items() if obj["kind"] in kinds.get(obj["apiVersion"], "").split()), None)


def read_as_successors(manifests: Sequence[Manifest]) -> tuple[list[Manifest], list[str]]:
    """Return (the manifests, a warning for each retired version). Objects of versions that are served stay as they are."""
    out: list[Manifest] = []
    converted: dict[tuple[str, str], list[str]] = {}
    for manifest in manifests:
        successor = successor_of(manifest.obj)
        if successor is None:
            out.append(manifest)
            continue
        obj = {**manifest.obj, "apiVersion": successor.api_version}
        with suppress(KeyError, TypeError, AttributeError):  # the API server reports the malformed field
            obj = _CHANGES.get(obj["kind"], _unchanged)(obj)
        out.append(Manifest(manifest.source, obj))
        place = f"{obj['kind']} {name_of(obj)} ({manifest.source})"
        converted.setdefault((manifest.obj["apiVersion"], successor.api_version), []).append(place)
    warnings = [
        f"clusters refuse {old}, which is read as {new} here: write {new} in {places[0]}"
        + (f" and {len(places) - 1} more" if len(places) > 1 else "")
        for (old, new), places in converted.items()
    ]
    return out, warnings


def successor_of(obj: Obj) -> APIResource | None:
    """Return the kind that replaces the object's; None if its version is served or has no successor."""
    api_version, kind = obj["apiVersion"], obj["kind"]
    if kind in NOT_CONVERTED or by_kind(api_version, kind) is not None:
        return None
    group = api_version.rpartition("/")[0]
    # Workloads, ingresses and network policies were once in the group "extensions".
    groups = {"apps", "networking.k8s.io"} if group == "extensions" else {group}
    return next((r for r in built_in_resources() if r.kind == kind and r.group in groups), None)


def _unchanged(obj: Obj) -> Obj:
    return obj


def _workload(obj: Obj) -> Obj:
    """The selector was optional: by default it was the labels of the template."""
    spec = {k: v for k, v in obj["spec"].items() if k not in ("rollbackTo", "templateGeneration")}
    if not spec.get("selector"):
        spec["selector"] = {"matchLabels": spec["template"]["metadata"]["labels"]}
    return {**obj, "spec": spec}


def _budget(obj: Obj) -> Obj:
    """An empty selector selected no pods; now it selects all pods of the namespace."""
    spec = obj["spec"]
    return obj if spec.get("selector") != {} else {**obj, "spec": {k: v for k, v in spec.items() if k != "selector"}}


def _ingress(obj: Obj) -> Obj:
    spec = dict(obj["spec"])
    if "backend" in spec:
        spec["defaultBackend"] = _backend(spec.pop("backend"))
    spec["rules"] = [_rule(rule) for rule in spec.get("rules") or ()]
    return {**obj, "spec": spec}


def _rule(rule: Any) -> Any:
    if not rule.get("http"):
        return rule
    paths = [
        {"pathType": "ImplementationSpecific", **path, "backend": _backend(path["backend"])}
        for path in rule["http"]["paths"]
    ]
    return {**rule, "http": {"paths": paths}}


def _backend(backend: Any) -> Any:
    if "serviceName" not in backend:
        return backend
    port = backend.get("servicePort")
    return {"service": {"name": backend["serviceName"], "port": {"number" if isinstance(port, int) else "name": port}}}


def _autoscaler(obj: Obj) -> Obj:
    """In autoscaling/v2beta1 the target of a resource was a field of the metric."""
    if not obj["spec"].get("metrics"):
        return obj
    metrics = [
        {**m, "resource": _resource_metric(m["resource"])} if "resource" in m else m for m in obj["spec"]["metrics"]
    ]
    return {**obj, "spec": {**obj["spec"], "metrics": metrics}}


def _resource_metric(metric: Any) -> Any:
    for old, type, new in (
        ("targetAverageUtilization", "Utilization", "averageUtilization"),
        ("targetAverageValue", "AverageValue", "averageValue"),
    ):
        if old in metric:
            return {"name": metric["name"], "target": {"type": type, new: metric[old]}}
    return metric


_CHANGES: dict[str, Callable[[Obj], Obj]] = {
    **dict.fromkeys(("DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"), _workload),
    "PodDisruptionBudget": _budget,
    "Ingress": _ingress,
    "HorizontalPodAutoscaler": _autoscaler,
}
