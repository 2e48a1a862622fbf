"""Helpers that create DaemonSets, Jobs, pods, claims and quotas, and healthy workloads."""

from typing import Any

from quorate.kube.clock import MINUTE, SECOND, Duration
from scenarios.cluster import NAMESPACE, Obj, ScenarioCluster

STS, DEPLOY, DAEMON, JOB = "statefulsets.apps", "deployments.apps", "daemonsets.apps", "jobs.batch"
HOST, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
FIRST_SECONDS: Duration = 40 * SECOND
"""Time between the fault and an early diagnosis."""


def template(name: str, container: Obj | None = None, annotations: dict[str, str] | None = None, **pod: Any) -> Obj:
    main: Obj = {"name": "app", "image": "registry.example.com/app:1.0", **(container or {})}
    values = {f"sim.quorate.dev/{k.replace('_', '-')}": v for k, v in (annotations or {}).items()}
    return {"metadata": {"labels": {"app": name}, "annotations": values}, "spec": {"containers": [main], **pod}}


def daemonset(cluster: ScenarioCluster, **more: Any) -> str:
    name = cluster.name("agent")
    spec = {"selector": {"matchLabels": {"app": name}}, "template": template(name, **more)}
    cluster.create(DAEMON, "apps/v1", "DaemonSet", name, spec)
    cluster.run(20 * SECOND)
    return name


def job(cluster: ScenarioCluster, spec: Obj | None = None, **more: Any) -> str:
    name = cluster.name("import")
    made = template(name, **{"restartPolicy": "Never", **more})
    cluster.create(JOB, "batch/v1", "Job", name, {**(spec or {}), "template": made})
    return name


def bare_pod(cluster: ScenarioCluster, **more: Any) -> str:
    name = cluster.name("shell")
    made = template(name, **more)
    cluster.create("pods", "v1", "Pod", name, made["spec"], metadata=made["metadata"])
    return name


def claim(
    cluster: ScenarioCluster, name: str, size: str = "1Gi", modes: tuple[str, ...] = ("ReadWriteOnce",), **more: Any
) -> str:
    spec = {"accessModes": list(modes), "resources": {"requests": {"storage": size}}, **more}
    cluster.create("persistentvolumeclaims", "v1", "PersistentVolumeClaim", name, spec)
    return name


def mounts(*claims: str) -> Obj:
    return {"volumes": [{"name": c, "persistentVolumeClaim": {"claimName": c}} for c in claims]}


def quota(cluster: ScenarioCluster, **hard: str) -> None:
    _quota(cluster, {"hard": {k.replace("__", "."): v for k, v in hard.items()}})


def _quota(cluster: ScenarioCluster, spec: Obj) -> None:
    cluster.create("resourcequotas", "v1", "ResourceQuota", cluster.name("team"), spec)
    cluster.run(2 * SECOND)


def quota_of(cluster: ScenarioCluster, spec: Obj) -> None:
    _quota(cluster, spec)


def scale(cluster: ScenarioCluster, resource: str, name: str, replicas: int) -> None:
    cluster.edit(resource, name, lambda o: o["spec"].update(replicas=replicas), manager="kubectl")


def well(cluster: ScenarioCluster) -> str:
    return f"statefulset/{cluster.statefulset()}"


def well_deployment(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.set_image(DEPLOY, name, "registry.example.com/app:1.1")
    cluster.run(MINUTE)
    return f"deployment/{name}"


def well_daemonset(cluster: ScenarioCluster) -> str:
    return f"daemonset/{daemonset(cluster)}"


def pods(cluster: ScenarioCluster) -> list[Obj]:
    return cluster.client.list("pods", NAMESPACE)
