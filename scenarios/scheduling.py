"""Pods that cannot be scheduled."""

from typing import Any

from quorate.kube.clock import MINUTE, SECOND
from scenarios.cluster import Obj, ScenarioCluster
from scenarios.scenario import Scenario

STS, DEPLOY = "statefulsets.apps", "deployments.apps"
HOST, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"


def _set(cluster: ScenarioCluster, minutes: int = 3, replicas: int = 2, claims: bool = True, **spec: Any) -> str:
    name = cluster.statefulset(replicas=replicas, wait=False, claims=claims, **spec)
    cluster.run(minutes * MINUTE)
    return f"statefulset/{name}"


def _requests(**requests: str) -> Obj:
    return {"resources": {"requests": requests}}


def cpu(cluster: ScenarioCluster) -> str:
    return _set(cluster, container=_requests(cpu="64", memory="128Mi"))


def cpu_full(cluster: ScenarioCluster) -> str:
    """Each pod fits on an empty node, but not all of them fit."""
    name = cluster.deployment(replicas=14, container=_requests(cpu="1500m"), wait=False)
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def cpu_enough(cluster: ScenarioCluster) -> str:
    return _set(cluster, container=_requests(cpu="500m", memory="128Mi"))


def memory(cluster: ScenarioCluster) -> str:
    return _set(cluster, container=_requests(memory="200Gi"))


def gpu(cluster: ScenarioCluster) -> str:
    resources = {"requests": {"example.com/gpu": "1"}, "limits": {"example.com/gpu": "1"}}
    return _set(cluster, container={"resources": resources})


def selector(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(pod={"nodeSelector": {"disk": "nvme"}}, wait=False)
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def selector_met(cluster: ScenarioCluster) -> str:
    return f"deployment/{cluster.deployment(pod={'nodeSelector': {'kubernetes.io/os': 'linux'}})}"


def _node_affinity(*zones: str) -> Obj:
    term = {"matchExpressions": [{"key": ZONE, "operator": "In", "values": list(zones)}]}
    return {
        "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}}
    }


def node_affinity(cluster: ScenarioCluster) -> str:
    return _set(cluster, pod=_node_affinity("zone-x"))


def node_affinity_met(cluster: ScenarioCluster) -> str:
    return _set(cluster, pod=_node_affinity("zone-a", "zone-x"))


def _near(app: str, key: str, field: str) -> Obj:
    term = {"labelSelector": {"matchLabels": {"app": app}}, "topologyKey": key}
    return {"affinity": {field: {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}}


def pod_affinity(cluster: ScenarioCluster) -> str:
    return _set(cluster, pod=_near("cache", HOST, "podAffinity"))


def pod_affinity_met(cluster: ScenarioCluster) -> str:
    other = cluster.deployment("cache")
    return _set(cluster, pod=_near(other, ZONE, "podAffinity"))


def anti_affinity(cluster: ScenarioCluster) -> str:
    name = cluster.name("db")
    cluster.count -= 1
    key, replicas = (ZONE, 3) if cluster.rng.random() < 0.5 else (HOST, 5)
    return _set(cluster, replicas=replicas, pod=_near(name, key, "podAntiAffinity"))


def anti_affinity_met(cluster: ScenarioCluster) -> str:
    name = cluster.name("db")
    cluster.count -= 1
    return _set(cluster, replicas=3, pod=_near(name, HOST, "podAntiAffinity"))


def _spread(name: str, key: str, **more: Any) -> Obj:
    one = {
        "maxSkew": 1,
        "topologyKey": key,
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": name}},
        **more,
    }
    return {"topologySpreadConstraints": [one]}


def spread(cluster: ScenarioCluster) -> str:
    name = cluster.name("db")
    cluster.count -= 1
    return _set(cluster, replicas=3, pod=_spread(name, "example.com/rack"))


def spread_met(cluster: ScenarioCluster) -> str:
    name = cluster.name("db")
    cluster.count -= 1
    return _set(cluster, replicas=3, pod=_spread(name, ZONE))


def _nodes(cluster: ScenarioCluster) -> list[str]:
    return [n["metadata"]["name"] for n in cluster.client.list("nodes")]


def _node(cluster: ScenarioCluster, name: str, **spec: Any) -> None:
    node = cluster.client.get("nodes", "", name)
    cluster.client.update("nodes", {**node, "spec": {**(node.get("spec") or {}), **spec}})


def taints(cluster: ScenarioCluster) -> str:
    for name in _nodes(cluster):
        _node(cluster, name, taints=[{"key": "dedicated", "value": "batch", "effect": "NoSchedule"}])
    return _set(cluster)


def taints_tolerated(cluster: ScenarioCluster) -> str:
    for name in _nodes(cluster):
        _node(cluster, name, taints=[{"key": "dedicated", "value": "batch", "effect": "NoSchedule"}])
    return _set(cluster, pod={"tolerations": [{"key": "dedicated", "operator": "Exists"}]})


def cordoned(cluster: ScenarioCluster) -> str:
    for name in _nodes(cluster):
        _node(cluster, name, unschedulable=True)
    cluster.run(SECOND)
    return _set(cluster)


def one_cordoned(cluster: ScenarioCluster) -> str:
    _node(cluster, _nodes(cluster)[0], unschedulable=True)
    cluster.run(SECOND)
    return _set(cluster)


def gates(cluster: ScenarioCluster) -> str:
    return _set(cluster, pod={"schedulingGates": [{"name": "example.com/capacity"}]})


def host_port(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=6, container={"ports": [{"containerPort": 8080, "hostPort": 8080}]}, wait=False)
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def host_port_free(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=2, container={"ports": [{"containerPort": 8080, "hostPort": 8080}]})
    return f"deployment/{name}"


def pinned(cluster: ScenarioCluster) -> str:
    """The template names its node, and that has not enough memory."""
    node = cluster.client.list("nodes")[0]["metadata"]["name"]
    container = {"resources": {"requests": {"memory": "900Gi"}}}
    name = cluster.deployment(replicas=1, pod={"nodeName": node}, container=container, wait=False)
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def pinned_fits(cluster: ScenarioCluster) -> str:
    node = cluster.client.list("nodes")[0]["metadata"]["name"]
    return f"deployment/{cluster.deployment(replicas=1, pod={'nodeName': node})}"


def zone_of_volume(cluster: ScenarioCluster) -> str:
    """The volume's zone has no nodes any more."""
    name = cluster.statefulset(replicas=1, claim={"storageClassName": "topology-aware"})
    claim = cluster.get("persistentvolumeclaims", f"data-{name}-0")
    volume = cluster.get("persistentvolumes", claim["spec"]["volumeName"], "")
    zone = volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"][0]["matchExpressions"][0]["values"][0]
    for node in cluster.client.list("nodes"):
        if node["metadata"]["labels"][ZONE] == zone:
            # The nodes of the zone were replaced by nodes in another one.
            cluster.client.delete("nodes", "", node["metadata"]["name"])
    cluster.client.delete("pods", "prod", f"{name}-0", grace_seconds=0)
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def zone_of_volume_met(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=2, claim={"storageClassName": "topology-aware"})
    cluster.client.delete("pods", "prod", f"{name}-0")
    cluster.run(2 * MINUTE)
    return f"statefulset/{name}"


def volume_limit(cluster: ScenarioCluster) -> str:
    for name in _nodes(cluster):
        spec = {
            "drivers": [
                {"name": "csi.sim.quorate.dev", "nodeID": name, "topologyKeys": [], "allocatable": {"count": 1}}
            ]
        }
        cluster.create("csinodes.storage.k8s.io", "storage.k8s.io/v1", "CSINode", name, spec)
    cluster.run(SECOND)
    return _set(cluster, replicas=6)


def one_pod_only(cluster: ScenarioCluster) -> str:
    claim = cluster.name("only")
    spec = {"accessModes": ["ReadWriteOncePod"], "resources": {"requests": {"storage": "1Gi"}}}
    cluster.create("persistentvolumeclaims", "v1", "PersistentVolumeClaim", claim, spec)
    volumes = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}]}
    name = cluster.deployment(replicas=2, pod=volumes, wait=False)
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def preempted(cluster: ScenarioCluster) -> str:
    cluster.create(
        "priorityclasses.scheduling.k8s.io", "scheduling.k8s.io/v1", "PriorityClass", "gold", {}, value=100000
    )
    name = cluster.deployment(replicas=4, container=_requests(cpu="3"))
    cluster.deployment("gold", replicas=4, pod={"priorityClassName": "gold"}, container=_requests(cpu="3"))
    cluster.run(2 * MINUTE)
    return f"deployment/{name}"


def scheduler_down(cluster: ScenarioCluster) -> str:
    cluster.inject("lease-lost", component="kube-scheduler")
    cluster.run(MINUTE)
    return _set(cluster)


def scheduler_unknown(cluster: ScenarioCluster) -> str:
    return _set(cluster, pod={"schedulerName": "volcano"})


SCENARIOS = (
    Scenario("insufficient-cpu", cpu, cpu_enough),
    Scenario("insufficient-cpu", cpu_full, cpu_enough, reach="wide"),
    Scenario("insufficient-memory", memory, cpu_enough),
    Scenario("insufficient-other", gpu, cpu_enough),
    Scenario("node-selector-unmatched", selector, selector_met),
    Scenario("node-affinity-unmatched", node_affinity, node_affinity_met),
    Scenario("pod-affinity-unmatched", pod_affinity, pod_affinity_met),
    Scenario("anti-affinity", anti_affinity, anti_affinity_met),
    Scenario("topology-spread", spread, spread_met),
    Scenario("taints-untolerated", taints, taints_tolerated, reach="wide"),
    Scenario("nodes-cordoned", cordoned, one_cordoned, reach="wide"),
    Scenario("scheduling-gated", gates, cpu_enough),
    Scenario("host-port-taken", host_port, host_port_free),
    Scenario("rejected-by-node", pinned, pinned_fits),
    Scenario("volume-zone", zone_of_volume, zone_of_volume_met, reach="wide"),
    Scenario("volume-limit", volume_limit, cpu_enough, reach="wide"),
    Scenario("volume-in-use", one_pod_only, cpu_enough),
    Scenario("preempted", preempted, cpu_enough, reach="wide", correct_later=("insufficient-cpu",)),
    Scenario("scheduler-silent", scheduler_down, cpu_enough, reach="wide", leases=True),
    Scenario("scheduler-silent", scheduler_unknown, cpu_enough),
)
