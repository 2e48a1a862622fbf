"""Objects that are rejected by quotas, LimitRanges, webhooks and policies."""

from quorate.kube.clock import HOUR, MINUTE, SECOND
from scenarios.cluster import NAMESPACE, Obj, ScenarioCluster
from scenarios.scenario import Scenario
from scenarios.workloads import (
    DEPLOY,
    FIRST_SECONDS,
    STS,
    bare_pod,
    claim,
    daemonset,
    job,
    quota,
    quota_of,
    scale,
    template,
    well,
    well_daemonset,
    well_deployment,
)


def cpu_quota_in_a_rollout(cluster: ScenarioCluster) -> str:
    """The quota suffices for the pods, but not for the additional pod of a rollout."""
    name = cluster.deployment(
        container={"resources": {"requests": {"cpu": "500m", "memory": "64Mi"}, "limits": {"cpu": "500m"}}},
        strategy={"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}},
    )
    quota(cluster, **{"limits__cpu": "1600m"})
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    cluster.run(FIRST_SECONDS)
    return f"deployment/{name}"


def memory_quota(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(container={"resources": {"requests": {"memory": "1Gi", "cpu": "10m"}}})
    quota(cluster, **{"requests__memory": "4Gi"})
    scale(cluster, STS, name, 6)
    cluster.run(FIRST_SECONDS)
    return f"statefulset/{name}"


def quota_wants_limits(cluster: ScenarioCluster) -> str:
    quota(cluster, **{"limits__cpu": "40", "limits__memory": "40Gi"})
    name = cluster.deployment(wait=False)
    cluster.run(FIRST_SECONDS)
    return f"deployment/{name}"


def storage_quota(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=2)
    quota(cluster, **{"requests__storage": "2Gi"})
    scale(cluster, STS, name, 4)
    cluster.run(FIRST_SECONDS)
    return f"statefulset/{name}"


def claims_quota(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=2)
    quota_of(cluster, {"hard": {"standard.storageclass.storage.k8s.io/persistentvolumeclaims": "2"}})
    scale(cluster, STS, name, 4)
    cluster.run(FIRST_SECONDS)
    return f"statefulset/{name}"


def best_effort_quota(cluster: ScenarioCluster) -> str:
    quota_of(cluster, {"hard": {"pods": "0"}, "scopes": ["BestEffort"]})
    name = cluster.name("plain")
    spec = {"replicas": 2, "selector": {"matchLabels": {"app": name}}, "template": template(name)}
    cluster.create(DEPLOY, "apps/v1", "Deployment", name, spec)
    cluster.run(FIRST_SECONDS)
    return f"deployment/{name}"


def best_effort_quota_of_others(cluster: ScenarioCluster) -> str:
    """The quota counts only pods without requests, and these have some."""
    quota_of(cluster, {"hard": {"pods": "0"}, "scopes": ["BestEffort"]})
    return f"deployment/{cluster.deployment(container={'resources': {'requests': {'cpu': '10m'}}})}"


def daemon_quota(cluster: ScenarioCluster) -> str:
    quota(cluster, pods=str(len(cluster.client.list("pods", NAMESPACE)) + 1))
    name = daemonset(cluster)
    cluster.run(FIRST_SECONDS)
    return f"daemonset/{name}"


def job_quota(cluster: ScenarioCluster) -> str:
    quota(cluster, pods="0")
    name = job(cluster)
    cluster.run(FIRST_SECONDS)
    return f"job/{name}"


def quota_long_ago(cluster: ScenarioCluster) -> str:
    """The events have expired. Only the quota and the condition show the reason."""
    name = cluster.deployment(replicas=2)
    quota(cluster, pods=str(len(cluster.client.list("pods", NAMESPACE))))
    scale(cluster, DEPLOY, name, 4)
    cluster.run(2 * HOUR)
    cluster.delete_events()
    return f"deployment/{name}"


def quota_of_a_set_long_ago(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=2)
    quota(cluster, pods=str(len(cluster.client.list("pods", NAMESPACE))))
    scale(cluster, STS, name, 4)
    cluster.run(2 * HOUR)
    cluster.delete_events()
    return f"statefulset/{name}"


def full_quota_that_nobody_needs(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=2)
    quota(cluster, pods=str(len(cluster.client.list("pods", NAMESPACE))))
    cluster.run(MINUTE)
    return f"statefulset/{name}"


def _bounds(cluster: ScenarioCluster, **item: object) -> None:
    cluster.create(
        "limitranges", "v1", "LimitRange", cluster.name("bounds"), {"limits": [{"type": "Container", **item}]}
    )


def least_cpu(cluster: ScenarioCluster) -> str:
    _bounds(cluster, min={"cpu": "200m"})
    name = cluster.statefulset(wait=False)
    cluster.run(FIRST_SECONDS)
    return f"statefulset/{name}"


def ratio(cluster: ScenarioCluster) -> str:
    _bounds(cluster, maxLimitRequestRatio={"cpu": "2"})
    resources = {"resources": {"requests": {"cpu": "100m"}, "limits": {"cpu": "1"}}}
    name = cluster.deployment(container=resources, wait=False)
    cluster.run(FIRST_SECONDS)
    return f"deployment/{name}"


def whole_pod(cluster: ScenarioCluster) -> str:
    _bounds(cluster, type="Pod", max={"cpu": "1"})
    resources = {"resources": {"requests": {"cpu": "1500m"}, "limits": {"cpu": "1500m"}}}
    name = cluster.deployment(container=resources, wait=False)
    cluster.run(FIRST_SECONDS)
    return f"deployment/{name}"


def claim_bounds(cluster: ScenarioCluster) -> str:
    _bounds(cluster, type="PersistentVolumeClaim", max={"storage": "500Mi"})
    name = cluster.statefulset(wait=False)
    cluster.run(FIRST_SECONDS)
    return f"statefulset/{name}"


def account_of_a_daemonset(cluster: ScenarioCluster) -> str:
    name = daemonset(cluster, serviceAccountName="collector")
    cluster.run(FIRST_SECONDS)
    return f"daemonset/{name}"


def account_deleted_later(cluster: ScenarioCluster) -> str:
    """The ServiceAccount was deleted after the pods had started, then a pod was deleted."""
    cluster.create("serviceaccounts", "v1", "ServiceAccount", "runner", {})
    name = cluster.statefulset(pod={"serviceAccountName": "runner"})
    cluster.client.delete("serviceaccounts", NAMESPACE, "runner")
    cluster.client.delete("pods", NAMESPACE, f"{name}-2")
    cluster.run(2 * MINUTE)
    return f"statefulset/{name}"


def account_of_a_deployment(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.patch_template(DEPLOY, name, lambda t: t["spec"].update(serviceAccountName="web-v2"))
    cluster.run(FIRST_SECONDS)
    return f"deployment/{name}"


def owners_wanted(cluster: ScenarioCluster) -> str:
    """A ValidatingAdmissionPolicy denies the new pods."""
    name = cluster.deployment(replicas=2)
    rules = [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]
    spec: Obj = {
        "failurePolicy": "Fail",
        "matchConstraints": {"resourceRules": rules},
        "validations": [
            {
                "expression": "has(object.metadata.labels) && 'owner' in object.metadata.labels",
                "message": "say who owns it",
            }
        ],
    }
    group = "admissionregistration.k8s.io"
    policies = f"validatingadmissionpolicies.{group}"
    cluster.create(policies, f"{group}/v1", "ValidatingAdmissionPolicy", "owners", spec)
    bound = {
        "policyName": "owners",
        "validationActions": ["Deny"],
        "matchResources": {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": NAMESPACE}}},
    }
    cluster.create(
        f"validatingadmissionpolicybindings.{group}",
        f"{group}/v1",
        "ValidatingAdmissionPolicyBinding",
        "owners-here",
        bound,
    )
    cluster.run(2 * SECOND)
    scale(cluster, DEPLOY, name, 4)
    cluster.run(FIRST_SECONDS)
    return f"deployment/{name}"


def policy_on_replicasets(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=2)
    cluster.inject(
        "write-denied", resource="replicasets.apps", namespace=NAMESPACE, names=f"{name}-*", message="frozen"
    )
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    cluster.run(FIRST_SECONDS)
    return f"deployment/{name}"


def replicaset_quota(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    count = len(cluster.client.list("replicasets.apps", NAMESPACE))
    quota_of(cluster, {"hard": {"count/replicasets.apps": str(count)}})
    cluster.set_image(DEPLOY, name, "registry.example.com/app:2.0")
    cluster.run(2 * MINUTE)
    return f"deployment/{name}"


def webhook_of_claims(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(replicas=1)
    cluster.inject(
        "write-denied", resource="persistentvolumeclaims", namespace=NAMESPACE, names="data-*", message="no disks"
    )
    scale(cluster, STS, name, 3)
    cluster.run(FIRST_SECONDS)
    return f"statefulset/{name}"


def job_webhook(cluster: ScenarioCluster) -> str:
    cluster.inject("write-denied", resource="pods", namespace=NAMESPACE, names="import*", message="image is not signed")
    name = job(cluster)
    cluster.run(FIRST_SECONDS)
    return f"job/{name}"


def webhook_in_a_rollout(cluster: ScenarioCluster) -> str:
    """The pods of the old revision continue to serve."""
    name = cluster.deployment()
    cluster.inject(
        "write-denied", resource="pods", namespace=NAMESPACE, names=f"{name}-*", message="tag must not be latest"
    )
    cluster.set_image(DEPLOY, name, "registry.example.com/app:latest")
    cluster.run(FIRST_SECONDS)
    return f"deployment/{name}"


def long_name(cluster: ScenarioCluster) -> str:
    """The StatefulSet's name is valid, but too long for the labels of its pods."""
    name = "a-very-long-name-of-a-set-that-somebody-has-given-it"[:52] + "-x"
    body = {
        "replicas": 1,
        "serviceName": "short",
        "selector": {"matchLabels": {"app": "short"}},
        "template": template("short"),
    }
    cluster.create(STS, "apps/v1", "StatefulSet", name, body)
    cluster.service("short", headless=True)
    cluster.run(FIRST_SECONDS)
    return f"statefulset/{name}"


def finished_job(cluster: ScenarioCluster) -> str:
    name = job(cluster, annotations={"fault": "Succeeded"})
    cluster.run(MINUTE)
    return f"job/{name}"


def idle_pod(cluster: ScenarioCluster) -> str:
    claim(cluster, "mine")
    name = bare_pod(cluster)
    cluster.run(20 * SECOND)
    return f"pod/{name}"


SCENARIOS = (
    Scenario("quota-exceeded", cpu_quota_in_a_rollout, well_deployment, reach="wide"),
    Scenario("quota-exceeded", memory_quota, well, reach="wide"),
    Scenario("quota-exceeded", quota_wants_limits, well_deployment, reach="wide"),
    Scenario("quota-exceeded", storage_quota, well, reach="wide"),
    Scenario("quota-exceeded", claims_quota, well, reach="wide"),
    Scenario("quota-exceeded", best_effort_quota, best_effort_quota_of_others, reach="wide"),
    Scenario("quota-exceeded", daemon_quota, well_daemonset, reach="wide"),
    Scenario("quota-exceeded", job_quota, finished_job, reach="wide"),
    Scenario("quota-exceeded", quota_long_ago, full_quota_that_nobody_needs, reach="wide"),
    Scenario("quota-exceeded", quota_of_a_set_long_ago, full_quota_that_nobody_needs, reach="wide"),
    Scenario("limit-range-refused", least_cpu, well, reach="wide"),
    Scenario("limit-range-refused", ratio, well_deployment, reach="wide"),
    Scenario("limit-range-refused", whole_pod, well_deployment, reach="wide"),
    Scenario("limit-range-refused", claim_bounds, well, reach="wide"),
    Scenario("service-account-missing", account_of_a_daemonset, well_daemonset),
    Scenario("service-account-missing", account_deleted_later, well),
    Scenario("service-account-missing", account_of_a_deployment, well_deployment),
    Scenario("policy-refused", owners_wanted, well_deployment, reach="wide"),
    Scenario("writes-rejected", policy_on_replicasets, well_deployment),
    Scenario("writes-rejected", replicaset_quota, well_deployment, reach="wide"),
    Scenario("webhook-refused", webhook_of_claims, well, reach="wide"),
    Scenario("webhook-refused", job_webhook, finished_job, reach="wide"),
    Scenario("webhook-refused", webhook_in_a_rollout, well_deployment),
    Scenario("name-too-long", long_name, idle_pod),
)
