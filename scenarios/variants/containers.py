"""Scheduled pods that do not become ready, in all kinds of workloads, at the first start and in updates."""

from typing import Any

from quorate.kube.clock import MINUTE, SECOND
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.jobs import done
from scenarios.scenario import Scenario
from scenarios.workloads import (
    DEPLOY,
    FIRST_SECONDS,
    STS,
    bare_pod,
    daemonset,
    job,
    well,
    well_daemonset,
    well_deployment,
)

SIM = "sim.quorate.dev/"


def _wait(cluster: ScenarioCluster, name: str, kind: str = "statefulset", minutes: int = 0) -> str:
    cluster.run(minutes * MINUTE or FIRST_SECONDS)
    return f"{kind}/{name}"


def _annotate_pod(cluster: ScenarioCluster, pod: str, **annotations: Any) -> None:
    """Annotate a running pod for its simulated kubelet."""
    values = {SIM + k.replace("_", "-"): v for k, v in annotations.items()}
    cluster.client.patch("pods", NAMESPACE, pod, {"metadata": {"annotations": values}})


def image_at_first(cluster: ScenarioCluster) -> str:
    return _wait(cluster, cluster.statefulset(annotations={"fault": "ImagePullBackOff"}, wait=False))


def image_just_tried(cluster: ScenarioCluster) -> str:
    return _wait(cluster, cluster.deployment(annotations={"fault": "ErrImagePull"}, wait=False), "deployment")


def image_of_a_daemonset(cluster: ScenarioCluster) -> str:
    return _wait(cluster, daemonset(cluster, annotations={"fault": "ImagePullBackOff"}), "daemonset")


def image_of_a_job(cluster: ScenarioCluster) -> str:
    return _wait(cluster, job(cluster, annotations={"fault": "ImagePullBackOff"}), "job")


def image_same_as_before(cluster: ScenarioCluster) -> str:
    """Running pods have the same image, so it existed before."""
    name = cluster.deployment()
    cluster.annotate_template(DEPLOY, name, fault="ImagePullBackOff")
    return _wait(cluster, name, "deployment")


def image_name_of_a_set(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    cluster.annotate_template(STS, name, fault="InvalidImageName")
    return _wait(cluster, name)


def config_of_a_daemonset(cluster: ScenarioCluster) -> str:
    return _wait(cluster, daemonset(cluster, annotations={"fault": "CreateContainerConfigError"}), "daemonset")


def config_map_unsaid(cluster: ScenarioCluster) -> str:
    """The kubelet reports only that it cannot create the container. The ConfigMap is missing."""
    env = {"envFrom": [{"configMapRef": {"name": "tuning"}}]}
    return _wait(
        cluster,
        cluster.deployment(container=env, annotations={"fault": "CreateContainerConfigError"}, wait=False),
        "deployment",
    )


def secret_of_a_set(cluster: ScenarioCluster) -> str:
    env = {"env": [{"name": "KEY", "valueFrom": {"secretKeyRef": {"name": "tls-key", "key": "key"}}}]}
    return _wait(cluster, cluster.statefulset(container=env, wait=False))


def secret_mounted(cluster: ScenarioCluster) -> str:
    volumes = {"volumes": [{"name": "tls", "secret": {"secretName": "server-tls"}}]}
    return _wait(cluster, cluster.statefulset(pod=volumes, wait=False))


def projected(cluster: ScenarioCluster) -> str:
    sources = [{"configMap": {"name": "conf-a"}}, {"secret": {"name": "conf-b", "optional": True}}]
    volumes = {"volumes": [{"name": "all", "projected": {"sources": sources}}]}
    return _wait(cluster, cluster.deployment(pod=volumes, wait=False), "deployment")


def key_of_a_secret(cluster: ScenarioCluster) -> str:
    cluster.secret("login", user="x")
    env = {"env": [{"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "login", "key": "password"}}}]}
    return _wait(cluster, cluster.deployment(container=env, wait=False), "deployment")


def key_mounted(cluster: ScenarioCluster) -> str:
    cluster.config_map("settings", **{"main.conf": "x"})
    items = {"items": [{"key": "extra.conf", "path": "extra.conf"}]}
    volumes = {"volumes": [{"name": "conf", "configMap": {"name": "settings", **items}}]}
    return _wait(cluster, cluster.deployment(pod=volumes, wait=False), "deployment")


def config_of_init(cluster: ScenarioCluster) -> str:
    init = {"name": "seed", "image": "registry.example.com/seed:1", "envFrom": [{"secretRef": {"name": "seed-login"}}]}
    return _wait(cluster, cluster.deployment(pod={"initContainers": [init]}, wait=False), "deployment")


def crash_at_first(cluster: ScenarioCluster) -> str:
    return _wait(cluster, cluster.statefulset(annotations={"fault": "CrashLoopBackOff"}, wait=False))


def crash_of_a_daemonset(cluster: ScenarioCluster) -> str:
    return _wait(cluster, daemonset(cluster, annotations={"fault": "CrashLoopBackOff"}), "daemonset")


def crash_of_a_bare_pod(cluster: ScenarioCluster) -> str:
    return _wait(cluster, bare_pod(cluster, annotations={"fault": "CrashLoopBackOff"}), "pod")


def crash_of_one(cluster: ScenarioCluster) -> str:
    """One of three members begins to crash without any change."""
    name = cluster.statefulset()
    cluster.run(10 * MINUTE)
    _annotate_pod(cluster, f"{name}-1", fault="CrashLoopBackOff")
    cluster.client.delete("pods", NAMESPACE, f"{name}-1")
    cluster.inject("pod-crashing", pod=f"{name}-1", namespace=NAMESPACE)
    return _wait(cluster, name, minutes=2)


def fails_for_good(cluster: ScenarioCluster) -> str:
    """Its pods fail and are replaced again and again."""
    return _wait(
        cluster,
        cluster.deployment(replicas=1, annotations={"fault": "Failed", "start_after": "2s"}, wait=False),
        "deployment",
    )


def fails_for_good_in_a_set(cluster: ScenarioCluster) -> str:
    return _wait(cluster, cluster.statefulset(annotations={"fault": "Failed", "start_after": "2s"}, wait=False))


def ends_too_well(cluster: ScenarioCluster) -> str:
    """Its pods complete, but the pods of a Deployment must keep running."""
    return _wait(
        cluster,
        cluster.deployment(replicas=1, annotations={"fault": "Succeeded", "start_after": "2s"}, wait=False),
        "deployment",
    )


def ends_too_well_in_a_set(cluster: ScenarioCluster) -> str:
    return _wait(cluster, cluster.statefulset(annotations={"fault": "Succeeded", "start_after": "2s"}, wait=False))


def job_fails(cluster: ScenarioCluster) -> str:
    return _wait(cluster, job(cluster, {"backoffLimit": 1}, annotations={"fault": "Failed"}), "job", 3)


def job_crashes(cluster: ScenarioCluster) -> str:
    name = job(cluster, {"backoffLimit": 20}, annotations={"fault": "CrashLoopBackOff"}, restartPolicy="OnFailure")
    return _wait(cluster, name, "job", 2)


def job_runs(cluster: ScenarioCluster) -> str:
    return _wait(cluster, job(cluster), "job", 2)


def never_ready_at_first(cluster: ScenarioCluster) -> str:
    return _wait(cluster, cluster.statefulset(annotations={"fault": "NeverReady"}, wait=False), minutes=2)


def never_ready_deployment(cluster: ScenarioCluster) -> str:
    return _wait(cluster, cluster.deployment(annotations={"fault": "NeverReady"}, wait=False), "deployment", 2)


def never_ready_daemonset(cluster: ScenarioCluster) -> str:
    return _wait(cluster, daemonset(cluster, annotations={"fault": "NeverReady"}), "daemonset", 2)


def unready_by_and_by(cluster: ScenarioCluster) -> str:
    """One member is no longer ready."""
    name = cluster.statefulset()
    cluster.run(10 * MINUTE)
    _annotate_pod(cluster, f"{name}-0", ready="false")
    return _wait(cluster, name)


def unready_and_back(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    cluster.run(10 * MINUTE)
    _annotate_pod(cluster, f"{name}-0", ready="false")
    cluster.run(MINUTE)
    _annotate_pod(cluster, f"{name}-0", ready="true")
    return _wait(cluster, name)


def all_unready(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    for pod in cluster.pods(name):
        _annotate_pod(cluster, pod["metadata"]["name"], ready="false")
    return _wait(cluster, name, "deployment")


def init_image(cluster: ScenarioCluster) -> str:
    init = {"name": "wait", "image": "registry.example.com/UPPER:1"}
    return _wait(cluster, cluster.deployment(pod={"initContainers": [init]}, wait=False), "deployment")


def init_of_a_set(cluster: ScenarioCluster) -> str:
    init = {"name": "wait", "image": "registry.example.com/wait:1"}
    name = cluster.statefulset(pod={"initContainers": [init]}, annotations={"init_after": "100h"}, wait=False)
    return _wait(cluster, name, minutes=5)


def starts_slowly(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(annotations={"start_after": "20s"}, wait=False)
    cluster.run(12 * SECOND)
    return f"deployment/{name}"


def warms_up(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset(annotations={"ready_after": "25s"}, wait=False)
    cluster.run(40 * SECOND)
    return f"statefulset/{name}"


def scaled_to_nothing(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(replicas=0, annotations={"fault": "CrashLoopBackOff"}, wait=False)
    cluster.run(MINUTE)
    return f"deployment/{name}"


def failed_before(cluster: ScenarioCluster) -> str:
    """Failed pods of the old revision still exist; those of the newest are healthy."""
    name = cluster.deployment(replicas=2, annotations={"fault": "Failed", "start_after": "5s"}, wait=False)
    cluster.run(MINUTE)
    cluster.patch_template(DEPLOY, name, lambda t: t["metadata"].update(annotations={}))
    cluster.run(MINUTE)
    return f"deployment/{name}"


def got_over_it(cluster: ScenarioCluster) -> str:
    """The pod crashed for a while, but has run for a long time since."""
    name = cluster.deployment(replicas=1)
    pod = cluster.pods(name)[0]["metadata"]["name"]
    _annotate_pod(cluster, pod, crash_after="2s")
    cluster.run(3 * MINUTE)
    _annotate_pod(cluster, pod, crash_after=None)
    cluster.run(30 * MINUTE)
    return f"deployment/{name}"


def docker_hub_down(cluster: ScenarioCluster) -> str:
    """The name of the image has no registry."""
    cluster.inject("registry-down", registry="docker.io")
    return _wait(cluster, cluster.deployment(container={"image": "redis:8"}, wait=False), "deployment", 3)


SCENARIOS = (
    Scenario("registry-unreachable", docker_hub_down, well_deployment, reach="wide"),
    Scenario("image-not-found", image_at_first, warms_up),
    Scenario("image-not-found", image_just_tried, starts_slowly),
    Scenario("image-not-found", image_of_a_daemonset, well_daemonset),
    Scenario("image-not-found", image_of_a_job, job_runs),
    Scenario("image-not-found", image_same_as_before, well_deployment),
    Scenario("image-name-invalid", image_name_of_a_set, well),
    Scenario("image-name-invalid", init_image, starts_slowly),
    Scenario("config-error", config_of_a_daemonset, well_daemonset),
    Scenario("config-map-missing", config_map_unsaid, well_deployment),
    Scenario("secret-missing", secret_of_a_set, well),
    Scenario("secret-missing", secret_mounted, well),
    Scenario("config-map-missing", projected, well_deployment),
    Scenario("config-key-missing", key_of_a_secret, well_deployment),
    Scenario("config-key-missing", key_mounted, well_deployment),
    Scenario("secret-missing", config_of_init, starts_slowly),
    Scenario("crash-application", crash_at_first, warms_up),
    Scenario("crash-application", crash_of_a_daemonset, failed_before),
    Scenario("crash-application", crash_of_a_bare_pod, got_over_it),
    Scenario("crash-application", crash_of_one, unready_and_back),
    Scenario("crash-application", fails_for_good, scaled_to_nothing, busy=True),
    Scenario("crash-application", fails_for_good_in_a_set, warms_up, busy=True),
    Scenario("crash-application", ends_too_well, done, busy=True),
    Scenario("crash-application", ends_too_well_in_a_set, done, busy=True),
    Scenario("crash-application", job_fails, job_runs),
    Scenario("crash-application", job_crashes, job_runs),
    Scenario("not-ready", never_ready_at_first, warms_up),
    Scenario("not-ready", never_ready_deployment, starts_slowly),
    Scenario("not-ready", never_ready_daemonset, well_daemonset),
    Scenario("not-ready", unready_by_and_by, unready_and_back),
    Scenario("not-ready", all_unready, well_deployment),
    Scenario("init-stuck", init_of_a_set, warms_up),
)
