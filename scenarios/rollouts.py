"""Stuck rollouts, pods that do not terminate, lost nodes, Services and disruption budgets."""

import copy
from typing import Any

from quorate.change.rollout import Plan, begin
from quorate.engine.view import SetView
from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.model.fix import Create
from scenarios.cluster import NAMESPACE, Obj, ScenarioCluster
from scenarios.manual_kubelet import start_kubelet
from scenarios.scenario import Scenario

STS, DEPLOY = "statefulsets.apps", "deployments.apps"


def broken_rollback(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    bad = cluster.rng.choice([{"fault": "CrashLoopBackOff"}, {"fault": "NeverReady"}, {"fault": "ImagePullBackOff"}])
    cluster.annotate_template(STS, name, **bad)
    cluster.run(3 * MINUTE)
    cluster.patch_template(STS, name, lambda t: t["metadata"].update(annotations={}))
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def rolled_back(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    cluster.annotate_template(STS, name, fault="CrashLoopBackOff")
    cluster.run(2 * MINUTE)
    cluster.patch_template(STS, name, lambda t: t["metadata"].update(annotations={}))
    cluster.run(10 * SECOND)
    cluster.client.delete("pods", NAMESPACE, f"{name}-2")
    cluster.run(2 * MINUTE)
    return f"statefulset/{name}"


def partition(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()

    def canary(obj: Obj) -> None:
        obj["spec"]["updateStrategy"] = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}
        obj["spec"]["template"]["spec"]["containers"][0]["image"] = "registry.example.com/app:2.0"

    cluster.edit(STS, name, canary)
    cluster.run(cluster.rng.choice([5 * MINUTE, 3 * HOUR]))
    return f"statefulset/{name}"


def rollout_unfinished(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    obj = cluster.client.get(STS, NAMESPACE, name)
    template = copy.deepcopy(obj["spec"]["template"])
    template["spec"]["containers"][0]["image"] = "registry.example.com/app:2.0"
    first = begin(SetView(NAMESPACE, name, obj, {}, {}, None), template, Plan(stop_at=1)).action
    assert isinstance(first, Create)
    cluster.client.create("configmaps", first.obj)

    def canary(obj: Obj) -> None:
        obj["spec"]["updateStrategy"] = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}
        obj["spec"]["template"] = template

    cluster.edit(STS, name, canary)
    cluster.run(3 * HOUR)
    return f"statefulset/{name}"


def partition_idle(cluster: ScenarioCluster) -> str:
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}
    return f"statefulset/{cluster.statefulset(updateStrategy=strategy)}"


def on_delete(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(updateStrategy={"type": "OnDelete"})
    cluster.set_image(STS, name, "registry.example.com/app:2.0")
    cluster.run(HOUR)
    return f"statefulset/{name}"


def on_delete_idle(cluster: ScenarioCluster) -> str:
    return f"statefulset/{cluster.statefulset(updateStrategy={'type': 'OnDelete'})}"


def paused(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.edit(DEPLOY, name, lambda o: o["spec"].update(paused=True))
    cluster.run(SECOND)
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    cluster.run(10 * MINUTE)
    return f"deployment/{name}"


def paused_idle(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.edit(DEPLOY, name, lambda o: o["spec"].update(paused=True))
    cluster.run(10 * MINUTE)
    return f"deployment/{name}"


def deadline(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(progressDeadlineSeconds=60)
    cluster.annotate_template(DEPLOY, name, ready_after="2h")
    cluster.run(5 * MINUTE)
    return f"deployment/{name}"


def surge(cluster: ScenarioCluster) -> str:
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}
    name = cluster.deployment(strategy=strategy)
    cluster.annotate_template(DEPLOY, name, ready="false")
    cluster.run(5 * MINUTE)
    return f"deployment/{name}"


GATE = "example.com/load-balancer"


def gate_shut(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(pod={"readinessGates": [{"conditionType": GATE}]}, wait=False)
    cluster.run(4 * MINUTE)
    return f"deployment/{name}"


def gate_open(cluster: ScenarioCluster) -> str:
    """The readiness gate's condition is set, as the controller of a load balancer does."""
    name = cluster.deployment(pod={"readinessGates": [{"conditionType": GATE}]}, wait=False)
    cluster.run(20 * SECOND)
    for pod in cluster.pods(name):
        cluster.world.client().patch(
            "pods",
            NAMESPACE,
            pod["metadata"]["name"],
            {"status": {"conditions": [{"type": GATE, "status": "True"}]}},
            type="strategic",
            subresource="status",
        )
    cluster.run(20 * SECOND)
    return f"deployment/{name}"


def updated(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    cluster.run(2 * MINUTE)
    return f"deployment/{name}"


def under_way(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=5, annotations={"ready_after": "30s"}, wait=False)
    cluster.run(4 * MINUTE)
    cluster.set_image(STS, name, "registry.example.com/app:2.0")
    cluster.run(cluster.rng.choice([40, 70, 100]) * SECOND)
    return f"statefulset/{name}"


def deadlock(cluster: ScenarioCluster) -> str:
    name = cluster.name("db")
    cluster.count -= 1
    peers = ",".join(f"{name}-{i}={name}-{i}.{name}:2380" for i in range(3))
    args = {"args": [f"--initial-cluster={peers}"], "readinessProbe": {"httpGet": {"path": "/health", "port": 8080}}}
    cluster.statefulset(container=args, annotations={"needs_peers": "2"}, wait=False)
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


def no_deadlock(cluster: ScenarioCluster) -> str:
    name = cluster.name("db")
    cluster.count -= 1
    peers = ",".join(f"{name}-{i}={name}-{i}.{name}:2380" for i in range(3))
    cluster.statefulset(container={"args": [f"--initial-cluster={peers}"]}, podManagementPolicy="Parallel")
    return f"statefulset/{name}"


def node_lost(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    cluster.inject("node-down", node=cluster.get("pods", f"{name}-1")["spec"]["nodeName"])
    cluster.run(cluster.rng.choice([2 * MINUTE, 8 * MINUTE]))
    return f"statefulset/{name}"


def node_back(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    node = cluster.get("pods", f"{name}-1")["spec"]["nodeName"]
    cluster.world.client().patch("nodes", "", node, {"metadata": {"annotations": {"sim.quorate.dev/down": "true"}}})
    cluster.run(2 * MINUTE)
    cluster.world.client().patch("nodes", "", node, {"metadata": {"annotations": {"sim.quorate.dev/down": None}}})
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def finalizer(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    pod = cluster.get("pods", f"{name}-1")
    cluster.client.update("pods", {**pod, "metadata": {**pod["metadata"], "finalizers": ["example.com/deregister"]}})
    cluster.client.delete("pods", NAMESPACE, f"{name}-1")
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


def stopping(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(pod={"terminationGracePeriodSeconds": 120}, annotations={"stop_after": "100s"})
    cluster.client.delete("pods", NAMESPACE, f"{name}-1")
    cluster.run(50 * SECOND)
    return f"statefulset/{name}"


def stopped(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(pod={"terminationGracePeriodSeconds": 120}, annotations={"stop_after": "20s"})
    cluster.client.delete("pods", NAMESPACE, f"{name}-1")
    cluster.run(2 * MINUTE)
    return f"statefulset/{name}"


def terminating(cluster: ScenarioCluster) -> str:
    """The node responds, but its kubelet never terminates the pod."""
    kubelet, placement = start_kubelet(cluster)
    name = cluster.statefulset(replicas=1, pod=placement, wait=False)
    cluster.run(5 * SECOND)
    for pod in kubelet.pods():
        kubelet.set_running(pod)
    cluster.run(5 * SECOND)
    cluster.client.delete("pods", NAMESPACE, f"{name}-0")
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def evicted(cluster: ScenarioCluster) -> str:
    kubelet, placement = start_kubelet(cluster)
    name = cluster.deployment(replicas=2, pod=placement, wait=False)
    cluster.run(5 * SECOND)
    for pod in kubelet.pods():
        kubelet.set_running(pod)
    cluster.run(MINUTE)
    kubelet.set_pressure("MemoryPressure")
    message = (
        "The node was low on resource: memory. Threshold quantity: 100Mi, available: 61Mi. Container app "
        "was using 900Mi, request is 128Mi"
    )
    pod = kubelet.pods()[0]
    kubelet.record_event(pod, "Warning", "Evicted", message, 1)
    live = kubelet.client.get("pods", NAMESPACE, pod["metadata"]["name"])
    kubelet.client.update(
        "pods", {**live, "status": {"phase": "Failed", "reason": "Evicted", "message": message}}, "status"
    )
    cluster.run(2 * MINUTE)
    return f"deployment/{name}"


def service_missing(cluster: ScenarioCluster) -> str:
    return f"statefulset/{cluster.statefulset(service=False)}"


def service_there(cluster: ScenarioCluster) -> str:
    return f"statefulset/{cluster.statefulset()}"


def service_with_address(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(service=False)
    cluster.service(name)
    cluster.run(SECOND)
    return f"statefulset/{name}"


def service_mismatch(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(service=False)
    cluster.service(name, headless=True, selector={"app": f"{name}-server"})
    cluster.run(SECOND)
    return f"statefulset/{name}"


def _budget(cluster: ScenarioCluster, app: str, **spec: Any) -> None:
    cluster.create(
        "poddisruptionbudgets.policy",
        "policy/v1",
        "PodDisruptionBudget",
        cluster.name(f"{app}-pdb"),
        {"selector": {"matchLabels": {"app": app}}, **spec},
    )


def budget(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    _budget(cluster, name, **cluster.rng.choice([{"minAvailable": 3}, {"maxUnavailable": 0}, {"minAvailable": "100%"}]))
    cluster.run(10 * SECOND)
    return f"statefulset/{name}"


def budget_of_majority(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    _budget(cluster, name, minAvailable=2)
    cluster.run(10 * SECOND)
    return f"statefulset/{name}"


def budgets(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    _budget(cluster, name, minAvailable=2)
    _budget(cluster, name, maxUnavailable=1)
    cluster.run(10 * SECOND)
    return f"statefulset/{name}"


SCENARIOS = (
    Scenario("broken-rollback", broken_rollback, rolled_back),
    Scenario("partition-forgotten", partition, partition_idle),
    Scenario("change-unfinished", rollout_unfinished, partition_idle),
    Scenario("on-delete-drift", on_delete, on_delete_idle),
    Scenario("deployment-paused", paused, paused_idle),
    Scenario("progress-deadline", deadline, updated, also_correct=("not-ready",)),
    Scenario("unhealthy-surge", surge, updated, also_correct=("not-ready",)),
    Scenario("readiness-gate", gate_shut, gate_open),
    Scenario("rollout-in-progress", under_way, updated),
    Scenario("bootstrap-deadlock", deadlock, no_deadlock),
    Scenario("node-lost", node_lost, node_back, reach="wide"),
    Scenario("finalizer-stuck", finalizer, stopped),
    Scenario("grace-period-running", stopping, stopped),
    Scenario("terminating-stuck", terminating, stopped),
    Scenario("evicted", evicted, updated),
    Scenario("headless-service-missing", service_missing, service_there),
    Scenario("service-not-headless", service_with_address, service_there),
    Scenario("service-selector-mismatch", service_mismatch, service_there),
    Scenario("budget-blocks", budget, budget_of_majority),
    Scenario("budgets-overlap", budgets, budget_of_majority),
)
