"""Pods that are refused when they are created."""

from quorate.kube.clock import MINUTE, SECOND
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.scenario import Scenario


def _quota(cluster: ScenarioCluster, **hard: str) -> None:
    cluster.create("resourcequotas", "v1", "ResourceQuota", cluster.name("team"), {"hard": hard})
    cluster.run(2 * SECOND)


def quota_exceeded(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=2)
    pods = len(cluster.client.list("pods", NAMESPACE))
    _quota(cluster, pods=str(pods))
    cluster.edit("statefulsets.apps", name, lambda o: o["spec"].update(replicas=4))
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def quota_roomy(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=2)
    _quota(cluster, pods="40", **{"requests.cpu": "50"})
    cluster.edit("statefulsets.apps", name, lambda o: o["spec"].update(replicas=4))
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def limit_range(cluster: ScenarioCluster) -> str:
    limits = [{"type": "Container", "max": {"memory": "256Mi"}}]
    cluster.create("limitranges", "v1", "LimitRange", cluster.name("bounds"), {"limits": limits})
    name = cluster.deployment(
        container={"resources": {"requests": {"memory": "1Gi"}, "limits": {"memory": "1Gi"}}}, wait=False
    )
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def limit_range_kept(cluster: ScenarioCluster) -> str:
    limits = [{"type": "Container", "max": {"memory": "2Gi"}}]
    cluster.create("limitranges", "v1", "LimitRange", cluster.name("bounds"), {"limits": limits})
    return f"deployment/{cluster.deployment(container={'resources': {'requests': {'memory': '1Gi'}, 'limits': {'memory': '1Gi'}}})}"


def webhook(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=2)
    cluster.inject(
        "write-denied", resource="pods", namespace=NAMESPACE, names=f"{name}-*", message="image is not signed"
    )
    cluster.edit("deployments.apps", name, lambda o: o["spec"].update(replicas=4))
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def webhook_passed(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=2)
    cluster.inject("write-denied", resource="pods", namespace=NAMESPACE, names="other-*", message="image is not signed")
    cluster.edit("deployments.apps", name, lambda o: o["spec"].update(replicas=4))
    cluster.run(MINUTE)
    return f"deployment/{name}"


def webhook_down(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=2)
    cluster.inject("webhook-down", resource="pods", namespace=NAMESPACE)
    cluster.edit("statefulsets.apps", name, lambda o: o["spec"].update(replicas=4))
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def policy(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=2)
    message = "ValidatingAdmissionPolicy 'limits' with binding 'limits-prod' denied request: replicas need a team label"
    _deny(cluster, f"{name}-*", message)
    cluster.edit("deployments.apps", name, lambda o: o["spec"].update(replicas=4))
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def _deny(cluster: ScenarioCluster, names: str, message: str) -> None:
    """Let the API server refuse these pods with this message, as its built-in admission plugins do."""
    from quorate.simulator.apiserver.admission.simulated_webhooks import DenyRule, RuleScope
    from quorate.simulator.faults.targets import add_webhook_rule

    add_webhook_rule(
        cluster.world,
        DenyRule(
            RuleScope("pods", frozenset({"CREATE"}), NAMESPACE, names),
            "Forbidden",
            f'pods "{names[:-1]}0" is forbidden: {message}',
        ),
    )


def pod_security(cluster: ScenarioCluster) -> str:
    name = cluster.name("db")
    space = cluster.client.get("namespaces", "", NAMESPACE)
    labels = {**(space["metadata"].get("labels") or {}), "pod-security.kubernetes.io/enforce": "baseline"}
    cluster.client.update("namespaces", {**space, "metadata": {**space["metadata"], "labels": labels}})
    _deny(
        cluster,
        f"{name}-*",
        'violates PodSecurity "baseline:latest": privileged (container "app" must not set securityContext.privileged=true)',
    )
    cluster.count -= 1
    cluster.statefulset("db", container={"securityContext": {"privileged": True}}, wait=False)
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def pod_security_kept(cluster: ScenarioCluster) -> str:
    space = cluster.client.get("namespaces", "", NAMESPACE)
    labels = {**(space["metadata"].get("labels") or {}), "pod-security.kubernetes.io/enforce": "baseline"}
    cluster.client.update("namespaces", {**space, "metadata": {**space["metadata"], "labels": labels}})
    return f"statefulset/{cluster.statefulset()}"


def service_account(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(pod={"serviceAccountName": "db-runner"}, wait=False)
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def service_account_there(cluster: ScenarioCluster) -> str:
    cluster.create("serviceaccounts", "v1", "ServiceAccount", "db-runner", {})
    return f"statefulset/{cluster.statefulset(pod={'serviceAccountName': 'db-runner'})}"


def priority_class(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(pod={"priorityClassName": "gold"}, wait=False)
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def priority_class_there(cluster: ScenarioCluster) -> str:
    cluster.create("priorityclasses.scheduling.k8s.io", "scheduling.k8s.io/v1", "PriorityClass", "gold", {}, value=1000)
    return f"deployment/{cluster.deployment(pod={'priorityClassName': 'gold'})}"


def refused_otherwise(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=2)
    _deny(cluster, f"{name}-*", "node selector conflicts with the namespace's node selector")
    cluster.edit("deployments.apps", name, lambda o: o["spec"].update(replicas=4))
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


SCENARIOS = (
    Scenario("quota-exceeded", quota_exceeded, quota_roomy, reach="wide"),
    Scenario("limit-range-refused", limit_range, limit_range_kept, reach="wide"),
    Scenario("webhook-refused", webhook, webhook_passed),
    Scenario("webhook-unreachable", webhook_down, webhook_passed, reach="wide"),
    Scenario("policy-refused", policy, webhook_passed),
    Scenario("pod-security-refused", pod_security, pod_security_kept, reach="wide"),
    Scenario("service-account-missing", service_account, service_account_there),
    Scenario("priority-class-missing", priority_class, priority_class_there),
    Scenario("creation-refused", refused_otherwise, webhook_passed),
)
