"""Defaults that depend on other fields, for kinds other than Pod."""

from base64 import b64encode

from quorate.kube import Obj, volume_snapshots
from quorate.kube.objects import without
from quorate.simulator.apiserver.defaults.copy_on_write import (
    ZERO,
    defaulter,
    map_field,
    map_field_items,
    with_defaults,
)
from quorate.simulator.apiserver.defaults.pod import default_claim_spec, default_template

# Defaults that depend on other fields, for kinds without pods.

NAME_LABEL = "kubernetes.io/metadata.name"
RBAC_GROUP = "rbac.authorization.k8s.io"


def default_namespace(obj: Obj) -> Obj:
    """Set the label that selectors of namespaces by name rely on."""
    meta = obj["metadata"]
    name, labels = meta.get("name"), meta.get("labels") or {}
    if not name or labels.get(NAME_LABEL) == name:
        return obj
    return {**obj, "metadata": {**meta, "labels": {**labels, NAME_LABEL: name}}}


def default_node(obj: Obj) -> Obj:
    """Allocatable equals capacity (SetDefaults_NodeStatus)."""
    status = obj.get("status") or {}
    if not status.get("capacity") or status.get("allocatable"):
        return obj
    return {**obj, "status": {**status, "allocatable": status["capacity"]}}


def default_limits(item: Obj) -> Obj:
    """Default the limits of containers (SetDefaults_LimitRangeItem).

    A missing default limit is the maximum; a missing default request is the default limit, else the minimum.
    """
    if item.get("type") != "Container":
        return item
    limits = {**(item.get("max") or {}), **(item.get("default") or {})}
    requests = {**(item.get("min") or {}), **limits, **(item.get("defaultRequest") or {})}
    defaults = {"default": limits, "defaultRequest": requests}
    changed = {field: amounts for field, amounts in defaults.items() if amounts and amounts != item.get(field)}
    return {**item, **changed} if changed else item


def default_secret(obj: Obj) -> Obj:
    """Move stringData, which is write-only, into data."""
    out = with_defaults(obj, {"type": "Opaque"})
    texts = out.get("stringData")
    if texts is None:
        return out
    out = {field: value for field, value in out.items() if field != "stringData"}
    if texts:
        encoded = {key: b64encode(text.encode()).decode() for key, text in texts.items()}
        out["data"] = {**(out.get("data") or {}), **encoded}
    return out


def default_claim(obj: Obj) -> Obj:
    spec = obj.get("spec")
    if spec is None:
        return obj
    new = default_data_sources(drop_unsupported_sources(default_claim_spec(spec)))
    return obj if new is spec else {**obj, "spec": new}


def drop_unsupported_sources(spec: Obj) -> Obj:
    """Remove the sources that the API server drops without a warning, after which the PVC binds an empty volume.

    These are a `dataSourceRef` with a namespace, as CrossNamespaceVolumeDataSource is off, and a lone `dataSource` that is
    neither a PVC nor a VolumeSnapshot (DropDisabledFields, EnforceDataSourceBackwardsCompatibility).
    """
    if (spec.get("dataSourceRef") or {}).get("namespace"):
        spec = without(spec, "dataSourceRef")
    source = spec.get("dataSource")
    if source is None or spec.get("dataSourceRef") is not None:
        return spec
    supported = (("", "PersistentVolumeClaim"), (volume_snapshots.GROUP, volume_snapshots.KIND))
    return spec if (source.get("apiGroup") or "", source.get("kind")) in supported else without(spec, "dataSource")


def default_data_sources(spec: Obj) -> Obj:
    """Copy `dataSource` of a PVC to `dataSourceRef` or back if only one is set (NormalizeDataSources)."""
    source, ref = spec.get("dataSource"), spec.get("dataSourceRef")
    if source is None and ref is None:
        return spec
    out = {**spec}
    if source is not None:
        out["dataSource"] = {"apiGroup": None, **source}
        if ref is None:
            out["dataSourceRef"] = out["dataSource"]
    if ref is not None:
        out["dataSourceRef"] = {"apiGroup": None, **ref}
        # dataSource has no namespace: it names an object in the namespace of the PVC.
        if source is None:
            out["dataSource"] = {k: v for k, v in out["dataSourceRef"].items() if k != "namespace"}
    return out


def default_volume_phase(obj: Obj) -> Obj:
    """A new PersistentVolume is Pending since its creation."""
    status, created = obj.get("status") or {}, obj["metadata"].get("creationTimestamp")
    if status.get("phase") != "Pending" or "lastPhaseTransitionTime" in status or not created:
        return obj
    return {**obj, "status": {**status, "lastPhaseTransitionTime": created}}


def default_endpoint_slice(obj: Obj) -> Obj:
    """Default the ports. `endpoints` and `ports` are always written, be it as null."""
    if "endpoints" not in obj or "ports" not in obj:
        obj = {**obj, "endpoints": obj.get("endpoints"), "ports": obj.get("ports")}
    return map_field_items(obj, "ports", _endpoint_port)


def _endpoint_port(port: Obj) -> Obj:
    if port.get("protocol") and port.get("name") is not None:
        return port
    return {"name": "", **port, "protocol": port.get("protocol") or "TCP"}


def default_policy_types(spec: Obj) -> Obj:
    """A NetworkPolicy without egress rules does not restrict egress; every policy restricts ingress."""
    return with_defaults(spec, {"policyTypes": ["Ingress", "Egress"] if spec.get("egress") else ["Ingress"]}, ZERO)


def default_subject_group(subject: Obj) -> Obj:
    """Users and groups belong to the RBAC API; service accounts to the core API."""
    return with_defaults(subject, {"apiGroup": RBAC_GROUP}) if subject.get("kind") in ("User", "Group") else subject


def default_device_request(request: Obj) -> Obj:
    out = with_defaults(request, {"allocationMode": "ExactCount"})
    if out["allocationMode"] == "ExactCount":
        out = with_defaults(out, {"count": 1}, ZERO)
    return map_field_items(out, "tolerations", _default_toleration)


_default_toleration = defaulter({"operator": "Equal"})
_default_exempt = defaulter({"exempt": {}, "exempt.nominalConcurrencyShares": 0, "exempt.lendablePercent": 0})
_default_limited = defaulter({"limited.nominalConcurrencyShares": 30, "limited.lendablePercent": 0})
_default_queuing = defaulter(
    {
        "limited.limitResponse.queuing.handSize": 8,
        "limited.limitResponse.queuing.queues": 64,
        "limited.limitResponse.queuing.queueLengthLimit": 50,
    },
    unset=ZERO,
)


def default_priority_level(spec: Obj) -> Obj:
    return _default_exempt(spec) if spec.get("type") == "Exempt" else _default_queuing(_default_limited(spec))


def default_crd(obj: Obj) -> Obj:
    """Derive the names of a CustomResourceDefinition from its kind, and default its conversion."""
    spec = obj.get("spec") or {}
    names = dict(spec.get("names") or {})
    kind = names.get("kind") or ""
    if kind:
        names = with_defaults(names, {"singular": kind.lower(), "listKind": f"{kind}List"})
    out = {**spec, "names": names, "conversion": spec.get("conversion") or {"strategy": "None"}}
    out = _default_conversion(out)
    return obj if out == spec else {**obj, "spec": out}


_default_conversion = defaulter({"conversion.webhook.clientConfig.service.port": 443})


# Defaults of Service (Kubernetes: pkg/apis/core/v1/defaults, SetDefaults_Service).
#
# Addresses, families and node ports are not defaults: they come from `allocation`.

AFFINITY_SECONDS = 10800
INSIDE = frozenset({"ClusterIP", "NodePort", "LoadBalancer"})


def default_service(obj: Obj) -> Obj:
    old_spec = obj.get("spec") or {}
    spec = dict(old_spec)
    kind = spec["type"] = spec.get("type") or "ClusterIP"
    affinity = spec["sessionAffinity"] = spec.get("sessionAffinity") or "None"
    if affinity == "None":
        spec.pop("sessionAffinityConfig", None)
    elif affinity == "ClientIP" and _seconds(spec) is None:
        spec["sessionAffinityConfig"] = {"clientIP": {"timeoutSeconds": AFFINITY_SECONDS}}
    spec = map_field_items(spec, "ports", _port)
    if externally_accessible(spec) and not spec.get("externalTrafficPolicy"):
        spec["externalTrafficPolicy"] = "Cluster"
    if kind in INSIDE and spec.get("internalTrafficPolicy") is None:
        spec["internalTrafficPolicy"] = "Cluster"
    if kind == "LoadBalancer" and spec.get("allocateLoadBalancerNodePorts") is None:
        spec["allocateLoadBalancerNodePorts"] = True
    return obj if spec == old_spec else {**obj, "spec": spec}


def externally_accessible(spec: Obj) -> bool:
    """Whether the Service accepts traffic from outside the cluster."""
    kind = spec.get("type")
    return kind in ("NodePort", "LoadBalancer") or (kind == "ClusterIP" and bool(spec.get("externalIPs")))


def _seconds(spec: Obj) -> int | None:
    return ((spec.get("sessionAffinityConfig") or {}).get("clientIP") or {}).get("timeoutSeconds")


def _port(port: Obj) -> Obj:
    if port.get("protocol") and port.get("targetPort") not in (None, 0, ""):
        return port
    out = {**port, "protocol": port.get("protocol") or "TCP"}
    if out.get("targetPort") in (None, 0, ""):
        out["targetPort"] = out.get("port", 0)
    return out


# Defaults of workloads that depend on other fields (Kubernetes: pkg/apis/apps/v1/defaults, pkg/apis/batch/v1/defaults).

UNLIMITED = (1 << 31) - 1


def default_strategy(rolling_update: Obj, strategy: Obj) -> Obj:
    """Default the strategy of a Deployment or DaemonSet. `rolling_update`: its defaults for this type."""
    out = with_defaults(strategy, {"type": "RollingUpdate"})
    if out["type"] != "RollingUpdate":
        return out
    new = with_defaults(out.get("rollingUpdate") or {}, rolling_update)
    return out if new is out.get("rollingUpdate") else {**out, "rollingUpdate": new}


def default_stateful_set_strategy(strategy: Obj) -> Obj:
    """Default the update strategy. If the type is set and rollingUpdate is not, the latter stays absent."""
    if not strategy.get("type"):
        strategy = {"rollingUpdate": {}, **strategy, "type": "RollingUpdate"}
    rolling = strategy.get("rollingUpdate")
    if strategy["type"] != "RollingUpdate" or rolling is None or rolling.get("partition") is not None:
        return strategy
    return {**strategy, "rollingUpdate": {**rolling, "partition": 0}}


def default_replication_controller(obj: Obj) -> Obj:
    """The labels of the template are the default selector and labels."""
    spec = map_field(with_defaults(obj.get("spec") or {}, {"replicas": 1}), "template", default_template)
    labels = ((spec.get("template") or {}).get("metadata") or {}).get("labels")
    if labels:
        spec = spec if spec.get("selector") else {**spec, "selector": labels}
        obj = _with_labels(obj, labels)
    return obj if spec is obj.get("spec") else {**obj, "spec": spec}


def default_job(obj: Obj) -> Obj:
    spec = obj.get("spec") or {}
    if spec.get("completions") is None and spec.get("parallelism") is None:
        # One pod, once. A Job that sets only parallelism is a work queue; one that sets only completions runs them one by one.
        spec = {**spec, "completions": 1, "parallelism": 1}
    spec = with_defaults(
        spec,
        {
            "parallelism": 1,
            "backoffLimit": 6 if spec.get("backoffLimitPerIndex") is None else UNLIMITED,
            "completionMode": "NonIndexed",
            "suspend": False,
            "podReplacementPolicy": "TerminatingOrFailed" if spec.get("podFailurePolicy") is None else "Failed",
            "manualSelector": False,
            "template": {},
        },
    )
    spec = map_field(spec, "template", default_template)
    labels = spec["template"]["metadata"].get("labels")
    if labels:
        obj = _with_labels(obj, labels)
    return obj if spec is obj.get("spec") else {**obj, "spec": spec}


def _with_labels(obj: Obj, labels: Obj) -> Obj:
    """Return the workload with these labels if it has none."""
    meta = obj["metadata"]
    return obj if meta.get("labels") else {**obj, "metadata": {**meta, "labels": labels}}
