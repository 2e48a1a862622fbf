"""Unrelated activity in a scenario's cluster: other broken workloads, old restarts, expired events."""

from random import Random

from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.model.events import EVENT_TTL, parse_event
from scenarios.cluster import ScenarioCluster


def add_noise(cluster: ScenarioCluster, rng: Random) -> None:
    """Add one to three problems that are unrelated to every scenario."""
    for add in rng.sample(
        (
            _crashing_neighbour,
            _pending_neighbour,
            _restarted,
            _old_updates,
            _idle_claim,
            _failed_job_pod,
            _namesakes,
            _nightly,
        ),
        rng.randint(1, 3),
    ):
        add(cluster)


def _crashing_neighbour(cluster: ScenarioCluster) -> None:
    cluster.deployment("noise", replicas=1, wait=False, annotations={"fault": "CrashLoopBackOff"})


def _pending_neighbour(cluster: ScenarioCluster) -> None:
    cluster.deployment("noise", replicas=1, wait=False, container={"resources": {"requests": {"cpu": "500"}}})


def _restarted(cluster: ScenarioCluster) -> None:
    """Add a Deployment with a pod that crashed a few times and has run since."""
    name = cluster.deployment("noise", replicas=2)
    pod = cluster.pods(name)[0]["metadata"]["name"]
    before = cluster.client.get("pods", "prod", pod)
    cluster.client.patch("pods", "prod", pod, {"metadata": {"annotations": {"sim.quorate.dev/crash-after": "2s"}}})
    cluster.run(2 * MINUTE)
    if before is not None:
        cluster.client.patch("pods", "prod", pod, {"metadata": {"annotations": {"sim.quorate.dev/crash-after": None}}})
    cluster.run(15 * MINUTE)


def _old_updates(cluster: ScenarioCluster) -> None:
    name = cluster.deployment("noise")
    for version in ("1.1", "1.2"):
        cluster.set_image("deployments.apps", name, f"registry.example.com/app:{version}")
        cluster.run(MINUTE)


def _idle_claim(cluster: ScenarioCluster) -> None:
    """Add a claim without a pod. Pending is its normal phase: its class binds on first use."""
    spec = {
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Gi"}},
        "storageClassName": "topology-aware",
    }
    cluster.create("persistentvolumeclaims", "v1", "PersistentVolumeClaim", cluster.name("idle"), spec)


def _failed_job_pod(cluster: ScenarioCluster) -> None:
    container = {"name": "once", "image": "registry.example.com/once:1"}
    spec = {"restartPolicy": "Never", "containers": [container]}
    cluster.create(
        "pods", "v1", "Pod", cluster.name("once"), spec, metadata={"annotations": {"sim.quorate.dev/fault": "Failed"}}
    )


def _namesakes(cluster: ScenarioCluster) -> None:
    """Add broken workloads of the same names in another namespace."""
    space = "staging"
    cluster.client.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": space}})
    cluster.run(SECOND)
    for base in ("db", "web"):
        name = cluster.style.names.get(base, base)
        template = {
            "metadata": {"labels": {"app": name}, "annotations": {"sim.quorate.dev/fault": "CrashLoopBackOff"}},
            "spec": {"containers": [{"name": "app", "image": "registry.example.com/app:1.0"}]},
        }
        spec = {"replicas": 1, "serviceName": name, "selector": {"matchLabels": {"app": name}}, "template": template}
        cluster.create("statefulsets.apps", "apps/v1", "StatefulSet", name, spec, space)


def _nightly(cluster: ScenarioCluster) -> None:
    """Add a CronJob whose jobs fail."""
    container = {"name": "backup", "image": "registry.example.com/backup:1"}
    pod = {"restartPolicy": "Never", "containers": [container]}
    template = {"metadata": {"annotations": {"sim.quorate.dev/fault": "Failed"}}, "spec": pod}
    spec = {"schedule": "*/5 * * * *", "jobTemplate": {"spec": {"backoffLimit": 1, "template": template}}}
    cluster.create("cronjobs.batch", "batch/v1", "CronJob", cluster.name("backup"), spec)


def start_rollout(cluster: ScenarioCluster) -> None:
    """Start a healthy rollout of another Deployment."""
    name = cluster.deployment("noise", annotations={"ready_after": "20s"})
    cluster.run(MINUTE)
    cluster.set_image("deployments.apps", name, "registry.example.com/app:1.1")
    cluster.run(30 * SECOND)


def expire_events(cluster: ScenarioCluster) -> None:
    """Delete events that were not repeated for an hour, as the API server does."""
    for event in cluster.client.list("events"):
        seen = parse_event(event)
        if seen is not None and seen.last < cluster.world.now - EVENT_TTL:
            try:
                cluster.client.delete("events", event["metadata"]["namespace"], event["metadata"]["name"])
            except StatusError:
                continue
