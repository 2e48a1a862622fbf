"""Control plane components that are down, slow or in conflict."""

from quorate.kube.clock import MINUTE, SECOND
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.scenario import Scenario


def lease_lost(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    cluster.inject("lease-lost", component="kube-controller-manager")
    cluster.run(MINUTE)
    cluster.set_image("statefulsets.apps", name, "registry.example.com/app:2.0")
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


def leads(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    cluster.run(5 * MINUTE)
    cluster.set_image("statefulsets.apps", name, "registry.example.com/app:2.0")
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


def stopped(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    other = cluster.deployment()
    cluster.inject("controller-stopped", controller="statefulset-controller")
    cluster.set_image("statefulsets.apps", name, "registry.example.com/app:2.0")
    cluster.run(30 * SECOND)
    cluster.set_image("deployments.apps", other, "registry.example.com/app:2.0")
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


def replicaset_refused(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.inject(
        "write-denied", resource="replicasets.apps", namespace=NAMESPACE, names=f"{name}-*", message="not on a Friday"
    )
    cluster.set_image("deployments.apps", name, "registry.example.com/app:2.0")
    cluster.run(5 * MINUTE)
    return f"deployment/{name}"


def revision_quota(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    count = len(cluster.client.list("controllerrevisions.apps", NAMESPACE))
    cluster.create(
        "resourcequotas",
        "v1",
        "ResourceQuota",
        cluster.name("revisions"),
        {"hard": {"count/controllerrevisions.apps": str(count)}},
    )
    cluster.run(2 * SECOND)
    cluster.set_image("statefulsets.apps", name, "registry.example.com/app:2.0")
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


def just_written(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.set_image("deployments.apps", name, "registry.example.com/app:2.0")
    cluster.run(2 * MINUTE)
    return f"deployment/{name}"


def fought(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    cluster.run(20 * MINUTE)
    cluster.inject("spec-fought", name=name, namespace=NAMESPACE, every="5s")
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


def released_thrice(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    for version in ("2.0", "2.1", "2.2"):
        cluster.run(30 * MINUTE)
        cluster.set_image("statefulsets.apps", name, f"registry.example.com/app:{version}")
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def owner(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.run(20 * MINUTE)
    cluster.edit(
        "deployments.apps", name, lambda o: o["spec"].update(revisionHistoryLimit=5), manager="argocd-controller"
    )
    cluster.run(10 * MINUTE)
    cluster.edit("deployments.apps", name, lambda o: o["spec"].update(replicas=5), manager="kubectl-edit")
    cluster.edit("deployments.apps", name, lambda o: o["spec"].update(minReadySeconds=1))
    cluster.run(20 * SECOND)
    cluster.edit("deployments.apps", name, lambda o: o["spec"].update(replicas=3), manager="argocd-controller")
    cluster.run(MINUTE)
    return f"deployment/{name}"


def owned_quietly(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.run(20 * MINUTE)
    cluster.edit("deployments.apps", name, lambda o: o["spec"].update(replicas=4), manager="argocd-controller")
    cluster.run(2 * MINUTE)
    return f"deployment/{name}"


SCENARIOS = (
    Scenario("controller-down", lease_lost, leads, reach="wide", leases=True),
    Scenario("controller-backlogged", stopped, just_written, reach="wide", leases=True),
    Scenario("writes-rejected", replicaset_refused, just_written, leases=True),
    Scenario("writes-rejected", revision_quota, leads, reach="wide", leases=True),
    Scenario("spec-rewritten", fought, released_thrice, also_correct=("owner-fights",), needs_managed_fields=True),
    Scenario("owner-fights", owner, owned_quietly, also_correct=("spec-rewritten",), needs_managed_fields=True),
)
