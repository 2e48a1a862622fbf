"""Control plane, nodes, disruption budgets, Services and owners, for other kinds of workloads."""

import copy
from typing import Any

from quorate.kube.clock import MINUTE, SECOND
from scenarios.cluster import NAMESPACE, Obj, ScenarioCluster
from scenarios.scenario import Scenario
from scenarios.workloads import (
    DAEMON,
    DEPLOY,
    FIRST_SECONDS,
    STS,
    bare_pod,
    claim,
    daemonset,
    mounts,
    scale,
    well,
    well_daemonset,
    well_deployment,
)

LEASES = "leases.coordination.k8s.io"
BUDGETS = "poddisruptionbudgets.policy"


def _wait(cluster: ScenarioCluster, name: str, kind: str = "statefulset", minutes: int = 0) -> str:
    cluster.run(minutes * MINUTE or FIRST_SECONDS)
    return f"{kind}/{name}"


def _image(template: Obj) -> None:
    template["spec"]["containers"][0]["image"] = "registry.example.com/app:2.0"


def down_for_a_deployment(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.inject("lease-lost", component="kube-controller-manager")
    cluster.run(MINUTE)
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    return _wait(cluster, name, "deployment")


def down_for_a_daemonset(cluster: ScenarioCluster) -> str:
    name = daemonset(cluster)
    cluster.inject("lease-lost", component="kube-controller-manager")
    cluster.run(MINUTE)
    cluster.patch_template(DAEMON, name, _image)
    return _wait(cluster, name, "daemonset")


def down_and_a_pod_gone(cluster: ScenarioCluster) -> str:
    """No spec has changed, so the generations are equal. But the deleted pod is not replaced."""
    name = cluster.statefulset()
    cluster.inject("lease-lost", component="kube-controller-manager")
    cluster.run(MINUTE)
    cluster.client.delete("pods", NAMESPACE, f"{name}-1")
    return _wait(cluster, name, minutes=2)


def down_at_birth(cluster: ScenarioCluster) -> str:
    """The Deployment was created without a running controller, so it has no status."""
    cluster.inject("lease-lost", component="kube-controller-manager")
    cluster.run(MINUTE)
    return _wait(cluster, cluster.deployment(wait=False), "deployment")


def down_and_scaled(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.inject("lease-lost", component="kube-controller-manager")
    cluster.run(MINUTE)
    scale(cluster, DEPLOY, name, 6)
    return _wait(cluster, name, "deployment")


def down_before_a_claim(cluster: ScenarioCluster) -> str:
    """New claims are not bound either."""
    name = cluster.statefulset(replicas=1)
    cluster.inject("lease-lost", component="kube-controller-manager")
    cluster.run(MINUTE)
    scale(cluster, STS, name, 3)
    return _wait(cluster, name, minutes=2)


def down_and_nothing_asked(cluster: ScenarioCluster) -> str:
    """The controller manager is down, but this workload does not need it."""
    name = cluster.statefulset()
    cluster.inject("lease-lost", component="kube-controller-manager")
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


def deployments_stopped(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    other = cluster.statefulset()
    cluster.inject("controller-stopped", controller="deployment-controller")
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    cluster.run(20 * SECOND)
    cluster.set_image(STS, other, "registry.example.com/app:2.0")
    return _wait(cluster, name, "deployment", 2)


def replicasets_stopped(cluster: ScenarioCluster) -> str:
    """The Deployment controller works, but the ReplicaSet controller does not."""
    name = cluster.deployment()
    cluster.inject("controller-stopped", controller="replicaset-controller")
    scale(cluster, DEPLOY, name, 6)
    return _wait(cluster, name, "deployment", 2)


def fought_deployment(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.run(20 * MINUTE)
    cluster.inject("spec-fought", resource=DEPLOY, name=name, namespace=NAMESPACE, every="4s")
    return _wait(cluster, name, "deployment", 3)


def scaled_often(cluster: ScenarioCluster) -> str:
    """An autoscaler changes the replicas. The generation increases, but nothing is wrong."""
    name = cluster.deployment()
    cluster.run(20 * MINUTE)
    for count in (4, 5, 4, 6, 5, 4):
        cluster.edit(DEPLOY, name, lambda o, n=count: o["spec"].update(replicas=n), manager="kube-controller-manager")
        cluster.run(45 * SECOND)
    return _wait(cluster, name, "deployment", 1)


def scripts_fight(cluster: ScenarioCluster) -> str:
    """Two scripts that call kubectl undo each other's change."""
    name = cluster.statefulset()
    cluster.run(5 * MINUTE)
    for i in range(20):
        manager = ("kubectl-set", "kubectl-client-side-apply")[i % 2]
        image = f"registry.example.com/app:{i % 2 + 1}.0"
        cluster.edit(
            STS,
            name,
            lambda o, i=image: o["spec"]["template"]["spec"]["containers"][0].update(image=i),
            manager=manager,
        )
        cluster.run(20 * SECOND)
    return f"statefulset/{name}"


def tuned(cluster: ScenarioCluster) -> str:
    """A person tries one value after the other."""
    name = cluster.statefulset()
    cluster.run(20 * MINUTE)
    for value in ("64", "128", "256", "512", "192"):
        env = [{"name": "CACHE_MB", "value": value}]
        cluster.edit(
            STS,
            name,
            lambda o, e=env: o["spec"]["template"]["spec"]["containers"][0].update(env=e),
            manager="kubectl-set",
        )
        cluster.run(MINUTE)
    return f"statefulset/{name}"


def operator_fights(cluster: ScenarioCluster) -> str:
    """The operator of a custom resource reverts manual changes of its StatefulSet."""
    name = cluster.statefulset()
    owner = {
        "apiVersion": "kafka.example.com/v1",
        "kind": "Kafka",
        "name": "prod",
        "uid": "11111111-2222",
        "controller": True,
    }

    def owned(obj: Obj) -> None:
        obj["metadata"]["ownerReferences"] = [owner]
        obj["spec"]["revisionHistoryLimit"] = 7

    cluster.run(20 * MINUTE)
    cluster.edit(STS, name, owned, manager="kafka-operator")
    cluster.run(10 * MINUTE)
    cluster.edit(STS, name, lambda o: o["spec"].update(minReadySeconds=2, replicas=5))
    cluster.run(20 * SECOND)
    cluster.edit(STS, name, lambda o: o["spec"].update(replicas=3), manager="kafka-operator")
    return _wait(cluster, name)


def node_of_a_deployment(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=2)
    node = cluster.pods(name)[0]["spec"]["nodeName"]
    cluster.inject("node-down", node=node)
    return _wait(cluster, name, "deployment", 2)


def node_deleted(cluster: ScenarioCluster) -> str:
    """The machine fails, and its Node object is deleted."""
    name = cluster.statefulset(replicas=3)
    node = cluster.get("pods", f"{name}-1")["spec"]["nodeName"]
    cluster.inject("node-down", node=node)
    cluster.run(2 * SECOND)
    cluster.client.delete("nodes", "", node)
    return _wait(cluster, name)


def node_lost_at_its_start(cluster: ScenarioCluster) -> str:
    """The pod's node fails before the pod can start."""
    node = sorted(n["metadata"]["name"] for n in cluster.client.list("nodes"))[0]
    pod = {"nodeSelector": {"kubernetes.io/hostname": node}}
    name = cluster.statefulset(replicas=1, pod=pod, annotations={"start_after": "30s"}, wait=False)
    cluster.inject("node-down", node=node)
    return _wait(cluster, name, minutes=2)


def node_of_a_daemonset(cluster: ScenarioCluster) -> str:
    name = daemonset(cluster)
    node = cluster.pods(name)[0]["spec"]["nodeName"]
    cluster.inject("node-down", node=node)
    return _wait(cluster, name, "daemonset", 2)


def zone_lost(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=3, claim={"storageClassName": "topology-aware"})
    cluster.inject("node-down", zone="zone-a")
    return _wait(cluster, name, minutes=8)


def node_long_lost(cluster: ScenarioCluster) -> str:
    """The Deployment's pods were replaced on other nodes. The old one cannot terminate."""
    name = cluster.deployment(replicas=2)
    node = cluster.pods(name)[0]["spec"]["nodeName"]
    cluster.inject("node-down", node=node)
    return _wait(cluster, name, "deployment", 12)


def drained(cluster: ScenarioCluster) -> str:
    """A node was drained, and all its pods run on other nodes."""
    name = cluster.statefulset(replicas=2)
    node = cluster.get("pods", f"{name}-0")["spec"]["nodeName"]
    cluster.edit("nodes", node, lambda o: o["spec"].update(unschedulable=True), namespace="")
    for pod in cluster.client.list("pods", NAMESPACE):
        if pod["spec"].get("nodeName") == node:
            cluster.client.delete("pods", NAMESPACE, pod["metadata"]["name"])
    return _wait(cluster, name, minutes=2)


def _budget(cluster: ScenarioCluster, app: str, **spec: Any) -> None:
    body = {"selector": {"matchLabels": {"app": app}}, **spec}
    cluster.create(BUDGETS, "policy/v1", "PodDisruptionBudget", cluster.name(f"{app}-pdb"), body)
    cluster.run(5 * SECOND)


def budget_by_rounding(cluster: ScenarioCluster) -> str:
    """67 % of three is rounded up to three."""
    name = cluster.statefulset()
    _budget(cluster, name, minAvailable="67%")
    return _wait(cluster, name)


def budget_of_two(cluster: ScenarioCluster) -> str:
    """A majority of two is two."""
    name = cluster.statefulset(replicas=2)
    _budget(cluster, name, minAvailable=2)
    return _wait(cluster, name)


def budget_and_an_ill_one(cluster: ScenarioCluster) -> str:
    """One member is not ready, so the budget allows no evictions. The cause is the member."""
    name = cluster.statefulset()
    _budget(cluster, name, minAvailable=2)
    patch = {"metadata": {"annotations": {"sim.quorate.dev/ready": "false"}}}
    cluster.client.patch("pods", NAMESPACE, f"{name}-1", patch)
    return _wait(cluster, name, minutes=2)


def budget_by_share(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=4)
    _budget(cluster, name, maxUnavailable="25%")
    return _wait(cluster, name, "deployment")


def budget_of_a_namespace(cluster: ScenarioCluster) -> str:
    """A second budget selects all pods in the namespace."""
    name = cluster.statefulset()
    _budget(cluster, name, maxUnavailable=1)
    cluster.create(BUDGETS, "policy/v1", "PodDisruptionBudget", "everything", {"selector": {}, "minAvailable": 1})
    return _wait(cluster, name)


def finalizer_of_a_daemon(cluster: ScenarioCluster) -> str:
    name = daemonset(cluster)
    pod = cluster.pods(name)[0]
    held = {**pod["metadata"], "finalizers": ["network.example.com/cleanup"]}
    cluster.client.update("pods", {**pod, "metadata": held})
    cluster.client.delete("pods", NAMESPACE, pod["metadata"]["name"])
    return _wait(cluster, name, "daemonset", 2)


def finalizer_of_a_bare_pod(cluster: ScenarioCluster) -> str:
    name = bare_pod(cluster)
    cluster.run(10 * SECOND)
    pod = cluster.get("pods", name)
    cluster.client.update("pods", {**pod, "metadata": {**pod["metadata"], "finalizers": ["example.com/keep"]}})
    cluster.client.delete("pods", NAMESPACE, name)
    return _wait(cluster, name, "pod", 2)


def service_named_otherwise(cluster: ScenarioCluster) -> str:
    """A headless Service exists, but its name differs slightly from spec.serviceName."""
    name = cluster.statefulset(service=False, serviceName="db-headles")
    cluster.service("db-headless", headless=True, selector={"app": name})
    return _wait(cluster, name)


def service_deleted(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    cluster.client.delete("services", NAMESPACE, name)
    return _wait(cluster, name)


def service_of_a_deployment(cluster: ScenarioCluster) -> str:
    """The selector of a Deployment's Service contains a label that the pods do not have."""
    name = cluster.deployment()

    def wrong(obj: Obj) -> None:
        obj["spec"]["selector"] = {"app": name, "release": "green"}

    cluster.edit("services", name, wrong)
    return _wait(cluster, name, "deployment")


def service_without_selector(cluster: ScenarioCluster) -> str:
    """The Service has no selector, so another client manages its endpoints."""
    name = cluster.deployment()

    def plain(obj: Obj) -> None:
        obj["spec"].pop("selector")

    cluster.edit("services", name, plain)
    return _wait(cluster, name, "deployment")


def service_node_port(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(service=False)
    cluster.service(name, type="NodePort")
    return _wait(cluster, name)


def two_services(cluster: ScenarioCluster) -> str:
    """One headless Service for the members, and one with a cluster IP for clients."""
    name = cluster.statefulset()
    cluster.service(f"{name}-client")
    return _wait(cluster, name)


def owned_by_an_operator(cluster: ScenarioCluster) -> str:
    """The StatefulSet has an owner of an unknown kind, and its pods crash."""
    name = cluster.statefulset()

    def owned(obj: Obj) -> None:
        owner = {
            "apiVersion": "db.example.com/v1",
            "kind": "Cluster",
            "name": "main",
            "uid": "1-2-3",
            "controller": True,
        }
        obj["metadata"]["ownerReferences"] = [owner]

    cluster.edit(STS, name, owned, manager="db-operator")
    cluster.annotate_template(STS, name, fault="CrashLoopBackOff")
    return _wait(cluster, name)


def shared_claim_lost_node(cluster: ScenarioCluster) -> str:
    """A Deployment with one replica and a volume, on a node that failed."""
    name = cluster.deployment(replicas=1, pod=mounts(claim(cluster, "uploads")), wait=False)
    cluster.run(20 * SECOND)
    cluster.inject("node-down", node=cluster.pods(name)[0]["spec"]["nodeName"])
    return _wait(cluster, name, "deployment", 3)


def scheduler_down_when_scaled(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=2)
    cluster.inject("lease-lost", component="kube-scheduler")
    cluster.run(MINUTE)
    scale(cluster, DEPLOY, name, 4)
    return _wait(cluster, name, "deployment")


def replaced_by_hand(cluster: ScenarioCluster) -> str:
    """The StatefulSet was deleted and created again, so its generation starts at 1."""
    name = cluster.statefulset()
    held = copy.deepcopy(cluster.get(STS, name))
    cluster.client.delete(STS, NAMESPACE, name, propagation="Orphan")
    cluster.run(5 * SECOND)
    meta = {"name": name, "namespace": NAMESPACE}
    cluster.client.create(STS, {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": meta, "spec": held["spec"]})
    return _wait(cluster, name)


SCENARIOS = (
    Scenario("controller-down", down_for_a_deployment, down_and_nothing_asked, reach="wide", leases=True),
    Scenario("controller-down", down_for_a_daemonset, down_and_nothing_asked, reach="wide", leases=True),
    Scenario("controller-down", down_and_a_pod_gone, down_and_nothing_asked, reach="wide", leases=True),
    Scenario("controller-down", down_at_birth, down_and_nothing_asked, reach="wide", leases=True),
    Scenario("controller-down", down_and_scaled, down_and_nothing_asked, reach="wide", leases=True),
    Scenario("controller-down", down_before_a_claim, down_and_nothing_asked, reach="wide", leases=True),
    Scenario("controller-backlogged", deployments_stopped, well_deployment, reach="wide", leases=True),
    Scenario("controller-backlogged", replicasets_stopped, well_deployment, reach="wide", leases=True),
    Scenario(
        "spec-rewritten", fought_deployment, scaled_often, also_correct=("owner-fights",), needs_managed_fields=True
    ),
    Scenario("spec-rewritten", scripts_fight, tuned, needs_managed_fields=True, transient=True),
    Scenario("owner-fights", operator_fights, well, also_correct=("spec-rewritten",), needs_managed_fields=True),
    Scenario("node-lost", node_of_a_deployment, drained, reach="wide"),
    Scenario("node-lost", node_deleted, drained, reach="wide"),
    Scenario("node-lost", node_lost_at_its_start, drained, reach="wide"),
    Scenario("node-lost", node_of_a_daemonset, well_daemonset, reach="wide"),
    Scenario("node-lost", zone_lost, drained, reach="wide"),
    Scenario("node-lost", node_long_lost, drained, reach="wide"),
    Scenario("node-lost", shared_claim_lost_node, drained, reach="wide"),
    Scenario("budget-blocks", budget_by_rounding, budget_by_share),
    Scenario("budget-blocks", budget_of_two, budget_by_share),
    Scenario("not-ready", budget_and_an_ill_one, budget_by_share),
    Scenario("budgets-overlap", budget_of_a_namespace, budget_by_share, reach="wide"),
    Scenario("finalizer-stuck", finalizer_of_a_daemon, well_daemonset),
    Scenario("finalizer-stuck", finalizer_of_a_bare_pod, well),
    Scenario("headless-service-missing", service_named_otherwise, two_services),
    Scenario("headless-service-missing", service_deleted, replaced_by_hand),
    Scenario("service-selector-mismatch", service_of_a_deployment, service_without_selector),
    Scenario("service-not-headless", service_node_port, two_services),
    Scenario("crash-application", owned_by_an_operator, well),
    Scenario("scheduler-silent", scheduler_down_when_scaled, well_deployment, reach="wide", leases=True),
)
