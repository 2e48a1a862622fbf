"""Turns objects from a cluster (`kubectl get -o yaml`) back into manifests."""

from collections.abc import Sequence
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.claims import BIND_COMPLETED, BOUND_BY_CONTROLLER, PROVISIONED_BY, SELECTED_NODE
from quorate.kube.names import SERVER_FIELDS
from quorate.kube.objects import metadata_of, without
from quorate.kube.stateful_sets import claim_templates
from quorate.model.evidence import without_empty_spec
from quorate.model.manifests import Manifest, name_of
from quorate.model.workload import namespace_of

NOT_REHEARSED = frozenset({"Event", "Node", "CSINode", "VolumeAttachment", "Lease", "CertificateSigningRequest"})
"""Kinds that describe the cluster from which the objects come. The simulated cluster has its own."""
KEPT_OF_OPERATORS = ("StatefulSet", "Deployment", "PodDisruptionBudget", "Service", "ConfigMap", "Secret")
"""No operator runs in the simulated cluster that would create them again."""
SERVICE_FIELDS = ("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort")
"""Addresses that the API server has allocated."""
JOB_LABELS = ("controller-uid", "job-name", "batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name")
BINDING_ANNOTATIONS = (BIND_COMPLETED, BOUND_BY_CONTROLLER, SELECTED_NODE)


def to_manifests(objects: Sequence[Manifest]) -> tuple[tuple[Manifest, ...], list[str]]:
    """Return (the manifests without what the API server or a controller has added, warnings about omitted objects).

    Objects that do not come from a cluster stay as they are.
    """
    manifests, omitted_kinds = [], []
    claims = {prefix for m in objects for prefix in _claim_prefixes(m.obj)}
    services = {(namespace_of(m.obj), name_of(m.obj)) for m in objects if _has_selector(m.obj)}
    for manifest in objects:
        if not _is_live(manifest.obj):
            manifests.append(manifest)
        elif (
            manifest.obj["kind"] in NOT_REHEARSED
            or _is_created_again(manifest.obj, services)
            or _is_template_claim(manifest.obj, claims)
        ):
            omitted_kinds.append(manifest.obj["kind"])
        else:
            manifests.append(Manifest(manifest.source, without_server_fields(manifest.obj)))
    if not omitted_kinds:
        return tuple(manifests), []
    counts = ", ".join(f"{omitted_kinds.count(kind)} {kind}" for kind in sorted(set(omitted_kinds)))
    return tuple(manifests), [f"objects that controllers create are omitted and recreated: {counts}"]


def _is_live(obj: Obj) -> bool:
    meta = obj.get("metadata")
    return isinstance(meta, dict) and bool(meta.get("uid") or meta.get("resourceVersion"))


def _is_created_again(obj: Obj, services: set[tuple[str, str]]) -> bool:
    """Whether a controller creates the object. `services`: those whose endpoints a controller writes."""
    meta = obj["metadata"]
    for ref in (ref for ref in meta.get("ownerReferences") or () if isinstance(ref, dict) and ref.get("controller")):
        return (
            obj["kind"] not in KEPT_OF_OPERATORS
            or by_kind(str(ref.get("apiVersion")), str(ref.get("kind"))) is not None
        )
    match obj["kind"]:
        case "Endpoints":
            return (namespace_of(obj), name_of(obj)) in services
        case "Secret":
            return obj.get("type") == "kubernetes.io/service-account-token"
        case "PersistentVolume":
            return PROVISIONED_BY in (meta.get("annotations") or {})
    return False


def _has_selector(obj: Obj) -> bool:
    return obj.get("kind") == "Service" and isinstance(obj.get("spec"), dict) and bool(obj["spec"].get("selector"))


def _claim_prefixes(obj: Obj) -> list[tuple[str, str]]:
    """(namespace, name without the ordinal) of the PVCs that a StatefulSet creates from its templates."""
    if obj.get("kind") != "StatefulSet" or not isinstance(obj.get("spec"), dict):
        return []
    templates = claim_templates(obj)
    names = [metadata_of(t).get("name") for t in templates if isinstance(t, dict)]
    return [(namespace_of(obj), f"{name}-{name_of(obj)}-") for name in names]


def _is_template_claim(obj: Obj, claim_prefixes: set[tuple[str, str]]) -> bool:
    if obj["kind"] != "PersistentVolumeClaim":
        return False
    base, dash, ordinal = name_of(obj).rpartition("-")
    return ordinal.isdecimal() and (namespace_of(obj), base + dash) in claim_prefixes


def without_server_fields(obj: Obj) -> Obj:
    """Return a live object as a manifest: without its status, its owners, and what was allocated or bound for it."""
    meta = _without(obj["metadata"], *SERVER_FIELDS, "finalizers", "ownerReferences")
    out = without({**without_empty_spec(obj), "metadata": meta}, "status")
    spec = obj.get("spec")
    if not isinstance(spec, dict):
        return out
    match obj["kind"]:
        case "Service":
            is_headless = spec.get("clusterIP") == "None"
            out["spec"] = _without(
                spec, *(f for f in SERVICE_FIELDS if not (is_headless and f.startswith("clusterIP")))
            )
            if isinstance(spec.get("ports"), list):
                out["spec"]["ports"] = [_without(port, "nodePort") for port in spec["ports"]]
        case "PersistentVolumeClaim":
            out["spec"] = _without(spec, "volumeName")
            meta["annotations"] = _without(meta.get("annotations") or {}, *BINDING_ANNOTATIONS)
        case "PersistentVolume":
            out["spec"] = _without(spec, "claimRef")
        case "Pod":
            out["spec"] = _without(spec, "nodeName")
        case "Job" if not spec.get("manualSelector"):
            template = _without_labels(spec.get("template"), JOB_LABELS)
            out = {**_without_labels(out, JOB_LABELS), "spec": {**_without(spec, "selector"), "template": template}}
    return out


def _without_labels(obj: Any, labels: tuple[str, ...]) -> Any:
    """Remove labels from an object or a pod template."""
    if not isinstance(obj, dict) or not isinstance(obj.get("metadata"), dict):
        return obj
    meta = obj["metadata"]
    return {**obj, "metadata": {**meta, "labels": _without(meta.get("labels") or {}, *labels)}}


def _without(fields: Any, *names: str) -> Any:
    return {k: v for k, v in fields.items() if k not in names} if isinstance(fields, dict) else fields
