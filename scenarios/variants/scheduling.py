"""Pods that cannot be scheduled for several reasons at once, or that belong to DaemonSets and Jobs."""

from typing import Any

from quorate.kube.clock import MINUTE, SECOND
from scenarios.cluster import NAMESPACE, Obj, ScenarioCluster
from scenarios.scenario import Scenario
from scenarios.workloads import (
    DEPLOY,
    FIRST_SECONDS,
    HOST,
    STS,
    ZONE,
    bare_pod,
    daemonset,
    job,
    template,
    well,
    well_daemonset,
    well_deployment,
)


def _requests(**requests: str) -> Obj:
    return {"resources": {"requests": requests}}


def _nodes(cluster: ScenarioCluster) -> list[Obj]:
    return sorted(cluster.client.list("nodes"), key=lambda n: str(n["metadata"]["name"]))


def _change_node(cluster: ScenarioCluster, name: str, **spec: Any) -> None:
    node = cluster.client.get("nodes", "", name)
    cluster.client.update("nodes", {**node, "spec": {**(node.get("spec") or {}), **spec}})


def _label_node(cluster: ScenarioCluster, name: str, **labels: str) -> None:
    cluster.client.patch("nodes", "", name, {"metadata": {"labels": labels}})


def _wait(cluster: ScenarioCluster, name: str, kind: str = "statefulset") -> str:
    cluster.run(FIRST_SECONDS)
    return f"{kind}/{name}"


def cpu_beside_control_plane(cluster: ScenarioCluster) -> str:
    """One node has the control plane taint; the others are too small."""
    taint = {"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}
    _change_node(cluster, _nodes(cluster)[0]["metadata"]["name"], taints=[taint])
    return _wait(cluster, cluster.statefulset(container=_requests(cpu="6"), wait=False))


def memory_in_a_rollout(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.patch_template(DEPLOY, name, lambda t: t["spec"]["containers"][0].update(_requests(memory="64Gi")))
    return _wait(cluster, name, "deployment")


def memory_of_a_set(cluster: ScenarioCluster) -> str:
    """The pod that the update deleted cannot be scheduled again."""
    name = cluster.statefulset()
    cluster.patch_template(STS, name, lambda t: t["spec"]["containers"][0].update(_requests(memory="64Gi")))
    return _wait(cluster, name)


def cpu_of_a_daemonset(cluster: ScenarioCluster) -> str:
    """One node is full. The DaemonSet's pod for it does not fit on the other nodes by design."""
    node = _nodes(cluster)[1]["metadata"]["name"]
    filler = template("filler", container=_requests(cpu="3"), nodeSelector={HOST: node})
    cluster.create("pods", "v1", "Pod", "filler", filler["spec"], metadata=filler["metadata"])
    cluster.run(5 * SECOND)
    return _wait(cluster, daemonset(cluster, container=_requests(cpu="1500m")), "daemonset")


def cpu_where_the_selector_leads(cluster: ScenarioCluster) -> str:
    """The only node with the label is full, so the selector is not the cause."""
    node = _nodes(cluster)[2]["metadata"]["name"]
    _label_node(cluster, node, disk="nvme")
    pod = {"nodeSelector": {"disk": "nvme"}}
    return _wait(
        cluster, cluster.deployment(replicas=3, container=_requests(cpu="1800m"), pod=pod, wait=False), "deployment"
    )


def ephemeral_storage(cluster: ScenarioCluster) -> str:
    asks = {"resources": {"requests": {"ephemeral-storage": "500Gi"}}}
    return _wait(cluster, cluster.statefulset(container=asks, wait=False))


def too_many_pods(cluster: ScenarioCluster) -> str:
    for node in _nodes(cluster):
        status = {**node["status"]}
        for field in ("allocatable", "capacity"):
            status[field] = {**status[field], "pods": "2"}
        cluster.client.update("nodes", {**node, "status": status}, "status")
    cluster.run(SECOND)
    return _wait(cluster, cluster.deployment(replicas=12, container=_requests(cpu="1m"), wait=False), "deployment")


def taint_of_the_pool(cluster: ScenarioCluster) -> str:
    """All nodes with the label have a taint that the pod does not tolerate."""
    for node in _nodes(cluster)[:2]:
        _label_node(cluster, node["metadata"]["name"], pool="gpu")
        _change_node(cluster, node["metadata"]["name"], taints=[{"key": "gpu", "value": "yes", "effect": "NoSchedule"}])
    return _wait(cluster, cluster.deployment(pod={"nodeSelector": {"pool": "gpu"}}, wait=False), "deployment")


def no_execute(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    for node in _nodes(cluster):
        _change_node(cluster, node["metadata"]["name"], taints=[{"key": "migrate", "effect": "NoExecute"}])
    return _wait(cluster, name, "deployment")


def selector_and_cordon(cluster: ScenarioCluster) -> str:
    """The only node with the label is cordoned."""
    node = _nodes(cluster)[2]["metadata"]["name"]
    _label_node(cluster, node, disk="nvme")
    _change_node(cluster, node, unschedulable=True)
    cluster.run(SECOND)
    return _wait(cluster, cluster.deployment(pod={"nodeSelector": {"disk": "nvme"}}, wait=False), "deployment")


def drained_half(cluster: ScenarioCluster) -> str:
    """Two of four nodes are cordoned, and the others are full."""
    for node in _nodes(cluster)[:2]:
        _change_node(cluster, node["metadata"]["name"], unschedulable=True)
    cluster.run(SECOND)
    return _wait(cluster, cluster.deployment(replicas=8, container=_requests(cpu="1500m"), wait=False), "deployment")


def not_in(cluster: ScenarioCluster) -> str:
    term = {"matchExpressions": [{"key": ZONE, "operator": "NotIn", "values": ["zone-a", "zone-b"]}]}
    terms = {"nodeSelectorTerms": [term]}
    affinity = {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}}
    return _wait(cluster, cluster.statefulset(pod=affinity, wait=False))


def selector_in_an_update(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    cluster.patch_template(STS, name, lambda t: t["spec"].update(nodeSelector={"disk": "nvme"}))
    return _wait(cluster, name)


def selector_of_a_bare_pod(cluster: ScenarioCluster) -> str:
    return _wait(cluster, bare_pod(cluster, nodeSelector={"disk": "nvme"}), "pod")


def cpu_of_a_job(cluster: ScenarioCluster) -> str:
    return _wait(cluster, job(cluster, container=_requests(cpu="64")), "job")


def _apart(name: str, key: str) -> Obj:
    term = {"labelSelector": {"matchLabels": {"app": name}}, "topologyKey": key}
    return {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}}


def _next_name(cluster: ScenarioCluster, base: str) -> str:
    name = cluster.name(base)
    cluster.count -= 1
    return name


def apart_scaled_up(cluster: ScenarioCluster) -> str:
    name = _next_name(cluster, "db")
    cluster.statefulset(replicas=2, pod=_apart(name, ZONE))
    cluster.edit(STS, name, lambda o: o["spec"].update(replicas=3))
    return _wait(cluster, name)


def apart_surge(cluster: ScenarioCluster) -> str:
    """With anti-affinity and as many replicas as nodes, the additional pod of a rollout has no node."""
    name = _next_name(cluster, "web")
    cluster.deployment(
        replicas=4,
        pod=_apart(name, HOST),
        strategy={"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}},
    )
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    return _wait(cluster, name, "deployment")


def kept_away_by_others(cluster: ScenarioCluster) -> str:
    """The anti-affinity of other pods excludes this pod from their nodes."""
    term = {"labelSelector": {"matchLabels": {"tier": "batch"}}, "topologyKey": HOST}
    lonely = {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}}
    spec = {"selector": {"matchLabels": {"app": "lonely"}}, "template": template("lonely", **lonely)}
    cluster.create("daemonsets.apps", "apps/v1", "DaemonSet", "lonely", spec)
    cluster.run(10 * SECOND)
    name = cluster.name("batch")
    made = template(name)
    made["metadata"]["labels"]["tier"] = "batch"
    body = {"replicas": 2, "selector": {"matchLabels": {"app": name}}, "template": made}
    cluster.create(DEPLOY, "apps/v1", "Deployment", name, body)
    return _wait(cluster, name, "deployment")


def _spread(name: str, **more: Any) -> Obj:
    one = {
        "maxSkew": 1,
        "topologyKey": ZONE,
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": name}},
        **more,
    }
    return {"topologySpreadConstraints": [one]}


def fewest_zones(cluster: ScenarioCluster) -> str:
    name = _next_name(cluster, "web")
    cluster.deployment(pod=_spread(name, minDomains=3), wait=False)
    return _wait(cluster, name, "deployment")


def zone_full(cluster: ScenarioCluster) -> str:
    """The spread constraint requires a zone whose nodes are all cordoned."""
    name = _next_name(cluster, "web")
    for node in _nodes(cluster):
        if node["metadata"]["labels"][ZONE] == "zone-b":
            _change_node(cluster, node["metadata"]["name"], unschedulable=True)
    cluster.run(SECOND)
    cluster.deployment(pod=_spread(name), wait=False)
    return _wait(cluster, name, "deployment")


def two_gates(cluster: ScenarioCluster) -> str:
    gates = [{"name": "example.com/quota"}, {"name": "example.com/license"}]
    return _wait(cluster, bare_pod(cluster, schedulingGates=gates), "pod")


def port_of_a_rollout(cluster: ScenarioCluster) -> str:
    ports = {"ports": [{"containerPort": 8080, "hostPort": 8080}]}
    name = cluster.deployment(
        replicas=4,
        container=ports,
        strategy={"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}},
    )
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    return _wait(cluster, name, "deployment")


def near_in_another_zone(cluster: ScenarioCluster) -> str:
    term = {"labelSelector": {"matchLabels": {"app": "cache"}}, "topologyKey": ZONE, "namespaces": ["caches"]}
    near = {"affinity": {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}}
    return _wait(cluster, cluster.deployment(pod=near, wait=False), "deployment")


def scheduler_of_a_job(cluster: ScenarioCluster) -> str:
    return _wait(cluster, job(cluster, schedulerName="kueue-scheduler"), "job")


def preempted_in_a_set(cluster: ScenarioCluster) -> str:
    klass = {"value": 100000, "preemptionPolicy": "PreemptLowerPriority"}
    cluster.create("priorityclasses.scheduling.k8s.io", "scheduling.k8s.io/v1", "PriorityClass", "urgent", {}, **klass)
    name = cluster.statefulset(replicas=4, container=_requests(cpu="3"))
    cluster.deployment("urgent", replicas=2, pod={"priorityClassName": "urgent"}, container=_requests(cpu="3"))
    cluster.run(MINUTE)
    return f"statefulset/{name}"


def first_of_a_priority(cluster: ScenarioCluster) -> str:
    """The nodes are full, and the pod's priority is too low for preemption."""
    cluster.deployment("filler", replicas=4, container=_requests(cpu="3900m"))
    return _wait(cluster, cluster.statefulset(container=_requests(cpu="1"), wait=False))


def daemonset_on_some(cluster: ScenarioCluster) -> str:
    return f"daemonset/{daemonset(cluster, nodeSelector={ZONE: 'zone-a'})}"


def waits_for_a_node(cluster: ScenarioCluster) -> str:
    """The claim binds when its pod is scheduled, and the pod needs too much CPU."""
    made = cluster.statefulset(claim={"storageClassName": "topology-aware"}, container=_requests(cpu="64"), wait=False)
    return _wait(cluster, made)


def deleted_zone_label(cluster: ScenarioCluster) -> str:
    """The zone labels of the nodes were changed, but the volumes require the old ones."""
    name = cluster.statefulset(replicas=2, claim={"storageClassName": "topology-aware"})
    for node in _nodes(cluster):
        _label_node(cluster, node["metadata"]["name"], **{ZONE: "zone-z"})
    cluster.client.delete("pods", NAMESPACE, f"{name}-1", grace_seconds=0)
    return _wait(cluster, name)


def zone_cordoned(cluster: ScenarioCluster) -> str:
    """All nodes in the volume's zone are cordoned."""
    name = cluster.statefulset(replicas=1, claim={"storageClassName": "topology-aware"})
    node = cluster.get("pods", f"{name}-0")["spec"]["nodeName"]
    zone = cluster.client.get("nodes", "", node)["metadata"]["labels"][ZONE]
    for one in _nodes(cluster):
        if one["metadata"]["labels"][ZONE] == zone:
            _change_node(cluster, one["metadata"]["name"], unschedulable=True)
    cluster.client.delete("pods", NAMESPACE, f"{name}-0")
    cluster.run(MINUTE)
    return f"statefulset/{name}"


SCENARIOS = (
    Scenario("insufficient-cpu", cpu_beside_control_plane, well, reach="wide"),
    Scenario("insufficient-memory", memory_in_a_rollout, well_deployment),
    Scenario("insufficient-memory", memory_of_a_set, well),
    Scenario("insufficient-cpu", cpu_of_a_daemonset, well_daemonset, reach="wide"),
    Scenario("insufficient-cpu", cpu_where_the_selector_leads, well_deployment),
    Scenario("insufficient-other", ephemeral_storage, well),
    Scenario("insufficient-other", too_many_pods, well, reach="wide"),
    Scenario("taints-untolerated", taint_of_the_pool, well_deployment, reach="wide"),
    Scenario("taints-untolerated", no_execute, well_deployment, reach="wide"),
    Scenario("nodes-cordoned", selector_and_cordon, well_deployment, reach="wide"),
    Scenario("insufficient-cpu", drained_half, well_deployment, reach="wide", also_correct=("nodes-cordoned",)),
    Scenario("node-affinity-unmatched", not_in, well),
    Scenario("node-selector-unmatched", selector_in_an_update, well),
    Scenario("node-selector-unmatched", selector_of_a_bare_pod, well),
    Scenario("insufficient-cpu", cpu_of_a_job, well),
    Scenario("anti-affinity", apart_scaled_up, well),
    Scenario("anti-affinity", apart_surge, well_deployment),
    Scenario("anti-affinity", kept_away_by_others, well_deployment),
    Scenario("topology-spread", fewest_zones, well_deployment),
    Scenario("nodes-cordoned", zone_full, well_deployment, reach="wide", also_correct=("topology-spread",)),
    Scenario("scheduling-gated", two_gates, well),
    Scenario("host-port-taken", port_of_a_rollout, well_deployment),
    Scenario("pod-affinity-unmatched", near_in_another_zone, well_deployment),
    Scenario("scheduler-silent", scheduler_of_a_job, well),
    Scenario("preempted", preempted_in_a_set, well, reach="wide", correct_later=("insufficient-cpu",)),
    Scenario("insufficient-cpu", first_of_a_priority, daemonset_on_some, reach="wide"),
    Scenario("insufficient-cpu", waits_for_a_node, well),
    Scenario("volume-zone", deleted_zone_label, well, reach="wide"),
    Scenario("nodes-cordoned", zone_cordoned, well, reach="wide"),
)
