"""The objects that every new cluster has: namespaces, nodes, storage classes, the API server's Service."""

from string import ascii_lowercase

from quorate.kube import Obj, volume_snapshots
from quorate.kube.clock import Instant
from quorate.kube.errors import StatusError
from quorate.kube.ports import Writer
from quorate.simulator.apiserver.access.rbac import bootstrap
from quorate.simulator.nodes.csi import snapshotter
from quorate.simulator.nodes.csi.driver import csi_driver, storage_classes
from quorate.simulator.nodes.simulated.node import node
from quorate.simulator.world_config import WorldConfig

NAMESPACES = ("default", "kube-system", "kube-public", "kube-node-lease")
REGION = "region-1"
CONTROL_PLANE = "172.18.0.2"
"""IP address of the control plane, behind the API server's Service. The nodes have the following addresses."""
PRIORITY_CLASSES = (("system-cluster-critical", 2000000000), ("system-node-critical", 2000001000))


def zone_name(index: int) -> str:
    """Return zone-a to zone-z, then zone-aa and so on."""
    name = ""
    index += 1
    while index:
        index, letter = divmod(index - 1, 26)
        name = ascii_lowercase[letter] + name
    return f"zone-{name}"


def bootstrap_objects(config: WorldConfig, now: Instant) -> list[tuple[str, Obj]]:
    """Return (resource, object) in the order of creation."""
    out: list[tuple[str, Obj]] = []
    out += [("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": n}}) for n in NAMESPACES]
    out += [
        (
            "priorityclasses.scheduling.k8s.io",
            {
                "apiVersion": "scheduling.k8s.io/v1",
                "kind": "PriorityClass",
                "metadata": {"name": name},
                "value": value,
                "description": "Used for system critical pods that must run.",
            },
        )
        for name, value in PRIORITY_CLASSES
    ]
    if config.runs_pods:
        out += [("storageclasses.storage.k8s.io", c) for c in storage_classes()]
        out.append(("csidrivers.storage.k8s.io", csi_driver()))
    out += [("nodes", _node(i, config, now)) for i in _node_numbers(config)]
    if config.service_cidr:
        meta = {"name": "kubernetes", "finalizers": ["networking.k8s.io/service-cidr-finalizer"]}
        service_cidr = {"apiVersion": "networking.k8s.io/v1", "kind": "ServiceCIDR", "metadata": meta}
        out.append(("servicecidrs.networking.k8s.io", {**service_cidr, "spec": {"cidrs": [config.service_cidr]}}))
    out.append(
        (
            "services",
            {
                "apiVersion": "v1",
                "kind": "Service",
                "metadata": {
                    "name": "kubernetes",
                    "namespace": "default",
                    "labels": {"component": "apiserver", "provider": "kubernetes"},
                },
                "spec": {
                    "type": "ClusterIP",
                    "ports": [{"name": "https", "port": 443, "protocol": "TCP", "targetPort": 6443}],
                },
            },
        )
    )
    if config.bootstrap_roles or config.authorization == "rbac":
        out += [*_api_server_endpoints(), *bootstrap()]
    return out


def _api_server_endpoints() -> list[tuple[str, Obj]]:
    """Return the endpoints of the API server's Service, which has no selector. (The API server maintains them itself.)"""
    port = {"name": "https", "port": 6443, "protocol": "TCP"}
    meta: Obj = {"name": "kubernetes", "namespace": "default"}
    return [
        (
            "endpoints",
            {
                "apiVersion": "v1",
                "kind": "Endpoints",
                "metadata": {**meta, "labels": {"endpointslice.kubernetes.io/skip-mirror": "true"}},
                "subsets": [{"addresses": [{"ip": CONTROL_PLANE}], "ports": [port]}],
            },
        ),
        (
            "endpointslices.discovery.k8s.io",
            {
                "apiVersion": "discovery.k8s.io/v1",
                "kind": "EndpointSlice",
                "addressType": "IPv4",
                "metadata": {**meta, "labels": {"kubernetes.io/service-name": "kubernetes"}},
                "endpoints": [{"addresses": [CONTROL_PLANE], "conditions": {"ready": True}}],
                "ports": [port],
            },
        ),
    ]


def _node_numbers(config: WorldConfig) -> list[int]:
    return [i for i in range(config.nodes) if not config.one_full_zone or i < config.zones or i % config.zones == 0]


def _node(index: int, config: WorldConfig, now: Instant) -> Obj:
    zone_index = index % config.zones
    zone = config.zone_names[zone_index] if zone_index < len(config.zone_names) else zone_name(zone_index)
    node_object = node(
        f"node-{index}", zone, REGION, cpu=config.cpu, memory=config.memory, now=now, kubernetes=config.kubernetes
    )
    if not config.labels:
        return node_object
    meta = node_object["metadata"]
    return {**node_object, "metadata": {**meta, "labels": {**dict(config.labels), **meta["labels"]}}}


def create_bootstrap_objects(writer: Writer, config: WorldConfig, now: Instant) -> None:
    """Create the objects that do not exist yet."""
    for resource, obj in bootstrap_objects(config, now):
        _create_if_missing(writer, resource, obj)


def create_snapshot_crds(writer: Writer) -> None:
    """Create missing CRDs of VolumeSnapshots. They are served a moment later."""
    for crd in snapshotter.volume_snapshot_crds():
        _create_if_missing(writer, "customresourcedefinitions.apiextensions.k8s.io", crd)


def create_snapshot_class(writer: Writer) -> None:
    _create_if_missing(writer, volume_snapshots.CLASSES, snapshotter.snapshot_class())


def _create_if_missing(writer: Writer, resource: str, obj: Obj) -> None:
    try:
        writer.create(resource, obj)
    except StatusError as error:
        if error.reason != "AlreadyExists":
            raise
