"""Images, configuration, crashes, probes, init containers."""

from quorate.kube.clock import MINUTE, SECOND
from scenarios.cluster import Obj, ScenarioCluster
from scenarios.manual_kubelet import start_kubelet
from scenarios.scenario import Scenario

STS, DEPLOY = "statefulsets.apps", "deployments.apps"


def _updated_badly(cluster: ScenarioCluster, kind: str = "", **annotations: str) -> str:
    """Update a StatefulSet or a Deployment with annotations for its new pods."""
    if kind == "statefulset" or (not kind and cluster.rng.random() < 0.5):
        name = cluster.statefulset()
        cluster.annotate_template(STS, name, **annotations)
        cluster.run(5 * MINUTE)
        return f"statefulset/{name}"
    name = cluster.deployment()
    cluster.annotate_template(DEPLOY, name, **annotations)
    cluster.run(5 * MINUTE)
    return f"deployment/{name}"


def _updated_well(cluster: ScenarioCluster) -> str:
    return _updated_badly(cluster, start_after="2s")


def image_missing(cluster: ScenarioCluster) -> str:
    return _updated_badly(cluster, fault="ImagePullBackOff")


def image_name(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.set_image(DEPLOY, name, "registry.example.com/App:1.0")
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def image_never(cluster: ScenarioCluster) -> str:
    kubelet, placement = start_kubelet(cluster)
    name = cluster.deployment(replicas=1, pod=placement, container={"imagePullPolicy": "Never"}, wait=False)
    cluster.run(5 * SECOND)
    for pod in kubelet.pods():
        kubelet.set_waiting(
            pod,
            "ErrImageNeverPull",
            'Container image "registry.example.com/app:1.0" is not present with pull policy of Never',
        )
    cluster.run(2 * MINUTE)
    return f"deployment/{name}"


def registry_down(cluster: ScenarioCluster) -> str:
    cluster.inject("registry-down", registry="*")
    name = cluster.statefulset(container={"image": "registry.example.com/fresh:9"}, wait=False)
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


DENIED = 'failed to pull and unpack image "registry.example.com/app:1.0": failed to resolve reference "registry.example.com/app:1.0": pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials'


def registry_denies(cluster: ScenarioCluster) -> str:
    kubelet, placement = start_kubelet(cluster)
    name = cluster.deployment(replicas=2, pod=placement, wait=False)
    cluster.run(5 * SECOND)
    for pod in kubelet.pods():
        kubelet.record_event(
            pod,
            "Warning",
            "Failed",
            f'Failed to pull image "registry.example.com/app:1.0": rpc error: code = Unknown desc = {DENIED}',
        )
        kubelet.set_waiting(
            pod,
            "ImagePullBackOff",
            f'Back-off pulling image "registry.example.com/app:1.0": ErrImagePull: rpc error: code = Unknown desc = {DENIED}',
        )
    cluster.run(2 * MINUTE)
    return f"deployment/{name}"


def pull_secret(cluster: ScenarioCluster) -> str:
    kubelet, placement = start_kubelet(cluster)
    name = cluster.deployment(
        replicas=2, pod={**placement, "imagePullSecrets": [{"name": "registry-login"}]}, wait=False
    )
    cluster.run(5 * SECOND)
    for pod in kubelet.pods():
        kubelet.record_event(
            pod,
            "Warning",
            "FailedToRetrieveImagePullSecret",
            "Unable to retrieve some image pull secrets (registry-login); attempting to pull the image may not "
            "succeed.",
        )
        kubelet.set_waiting(
            pod,
            "ImagePullBackOff",
            f'Back-off pulling image "registry.example.com/app:1.0": ErrImagePull: rpc error: code = Unknown desc = {DENIED}',
        )
    cluster.run(2 * MINUTE)
    return f"deployment/{name}"


def pull_secret_there(cluster: ScenarioCluster) -> str:
    cluster.secret("registry-login", user="u")
    return f"deployment/{cluster.deployment(pod={'imagePullSecrets': [{'name': 'registry-login'}]})}"


def slow_pull(cluster: ScenarioCluster) -> str:
    name = cluster.deployment(wait=False, annotations={"pull_after": "40s"})
    cluster.run(20 * SECOND)
    return f"deployment/{name}"


def config_map(cluster: ScenarioCluster) -> str:
    name = cluster.statefulset()
    env = [{"configMapRef": {"name": f"{name}-settings"}}]
    cluster.patch_template(STS, name, lambda t: t["spec"]["containers"][0].update(envFrom=env))
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def config_map_mounted(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    cluster.patch_template(
        DEPLOY, name, lambda t: t["spec"].update(volumes=[{"name": "conf", "configMap": {"name": f"{name}-conf"}}])
    )
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def config_map_there(cluster: ScenarioCluster) -> str:
    cluster.config_map("settings", colour="blue")
    return f"statefulset/{cluster.statefulset(container={'envFrom': [{'configMapRef': {'name': 'settings'}}, {'configMapRef': {'name': 'none', 'optional': True}}]})}"


def secret(cluster: ScenarioCluster) -> str:
    name = cluster.deployment()
    variable = [{"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": f"{name}-login", "key": "password"}}}]
    cluster.patch_template(DEPLOY, name, lambda t: t["spec"]["containers"][0].update(env=variable))
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def secret_there(cluster: ScenarioCluster) -> str:
    cluster.secret("login", password="x")
    variable = [{"name": "PASSWORD", "valueFrom": {"secretKeyRef": {"name": "login", "key": "password"}}}]
    return f"deployment/{cluster.deployment(container={'env': variable})}"


def key(cluster: ScenarioCluster) -> str:
    cluster.config_map("limits", most="3")
    name = cluster.statefulset()
    variable = [{"name": "LEAST", "valueFrom": {"configMapKeyRef": {"name": "limits", "key": "least"}}}]
    cluster.patch_template(STS, name, lambda t: t["spec"]["containers"][0].update(env=variable))
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def config_refused(cluster: ScenarioCluster) -> str:
    return _updated_badly(cluster, fault="CreateContainerConfigError")


def out_of_memory(cluster: ScenarioCluster) -> str:
    limits = {"resources": {"requests": {"memory": "64Mi"}, "limits": {"memory": "64Mi"}}}
    name = cluster.deployment(container=limits)
    cluster.annotate_template(DEPLOY, name, crash_after="20s", exit_code="137")
    cluster.run(6 * MINUTE)
    return f"deployment/{name}"


def command(cluster: ScenarioCluster) -> str:
    return _updated_badly(cluster, fault="CrashLoopBackOff", exit_code=cluster.rng.choice(["126", "127"]))


def signal(cluster: ScenarioCluster) -> str:
    return _updated_badly(cluster, fault="CrashLoopBackOff", exit_code=cluster.rng.choice(["139", "134"]))


def application(cluster: ScenarioCluster) -> str:
    return _updated_badly(cluster, fault="CrashLoopBackOff", exit_code=cluster.rng.choice(["1", "2", "3"]))


def crashes_slowly(cluster: ScenarioCluster) -> str:
    """Without a readiness probe the pod is ready between its crashes."""
    return _updated_badly(cluster, crash_after="25s", exit_code="1")


def readiness_port(cluster: ScenarioCluster) -> str:
    probe = {"httpGet": {"path": "/healthz", "port": 9999}, "periodSeconds": 5}
    name = cluster.statefulset(
        container={"readinessProbe": {"httpGet": {"path": "/healthz", "port": 8080}, "periodSeconds": 5}}
    )
    cluster.annotate_template(STS, name, ready="false")
    cluster.patch_template(STS, name, lambda t: t["spec"]["containers"][0].update(readinessProbe=probe))
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


def readiness_path(cluster: ScenarioCluster) -> str:
    kubelet, placement = start_kubelet(cluster)
    probe = {"httpGet": {"path": "/ready", "port": 8080}, "periodSeconds": 5}
    name = cluster.deployment(replicas=2, pod=placement, container={"readinessProbe": probe}, wait=False)
    cluster.run(5 * SECOND)
    for pod in kubelet.pods():
        kubelet.set_running(pod, ready=False)
    cluster.run(MINUTE)
    for pod in kubelet.pods():
        kubelet.record_event(
            pod, "Warning", "Unhealthy", "Readiness probe failed: HTTP probe failed with statuscode: 404", 13
        )
    cluster.run(2 * MINUTE)
    return f"deployment/{name}"


def readiness_right(cluster: ScenarioCluster) -> str:
    probe = {"httpGet": {"path": "/healthz", "port": "http"}, "periodSeconds": 5}
    name = cluster.statefulset(container={"readinessProbe": probe}, wait=False, annotations={"ready_after": "20s"})
    cluster.run(45 * SECOND)
    return f"statefulset/{name}"


def liveness(cluster: ScenarioCluster) -> str:
    probe = {"httpGet": {"path": "/live", "port": 8080}, "periodSeconds": 10}
    name = cluster.deployment(container={"livenessProbe": probe})
    cluster.annotate_template(DEPLOY, name, live="false")
    cluster.run(8 * MINUTE)
    return f"deployment/{name}"


def liveness_right(cluster: ScenarioCluster) -> str:
    probe = {"httpGet": {"path": "/live", "port": 8080}, "periodSeconds": 10}
    return f"deployment/{cluster.deployment(container={'livenessProbe': probe})}"


def slow_start(cluster: ScenarioCluster) -> str:
    probe = {"tcpSocket": {"port": 8080}, "periodSeconds": 5, "failureThreshold": 6}
    name = cluster.statefulset(container={"startupProbe": probe}, annotations={"ready_after": "10s"})
    cluster.annotate_template(STS, name, ready_after="5m")
    cluster.run(8 * MINUTE)
    return f"statefulset/{name}"


def slow_but_in_time(cluster: ScenarioCluster) -> str:
    probe = {"tcpSocket": {"port": 8080}, "periodSeconds": 10, "failureThreshold": 60}
    name = cluster.statefulset(container={"startupProbe": probe}, annotations={"ready_after": "4m"}, wait=False)
    cluster.run(3 * MINUTE)
    return f"statefulset/{name}"


def never_ready(cluster: ScenarioCluster) -> str:
    return _updated_badly(cluster, fault="NeverReady")


def init_waits(cluster: ScenarioCluster) -> str:
    wait = {"name": "wait-for-db", "image": "registry.example.com/wait:1", "command": ["wait"]}
    name = cluster.deployment(pod={"initContainers": [wait]}, annotations={"init_after": "3h"}, wait=False)
    cluster.run(10 * MINUTE)
    return f"deployment/{name}"


def init_fails(cluster: ScenarioCluster) -> str:
    kubelet, placement = start_kubelet(cluster)
    migrate = {"name": "migrate", "image": "registry.example.com/migrate:1"}
    name = cluster.deployment(replicas=1, pod={**placement, "initContainers": [migrate]}, wait=False)
    cluster.run(5 * SECOND)
    for pod in kubelet.pods():
        kubelet.set_crashing(pod, 1, init=True)
        cluster.set_previous_log(
            pod["metadata"]["name"], "migrate", "migrating 12 -> 13", "ERROR: relation users does not exist"
        )
    cluster.run(3 * MINUTE)
    return f"deployment/{name}"


def init_runs(cluster: ScenarioCluster) -> str:
    wait = {"name": "migrate", "image": "registry.example.com/wait:1"}
    name = cluster.deployment(pod={"initContainers": [wait]}, annotations={"init_after": "40s"}, wait=False)
    cluster.run(20 * SECOND)
    return f"deployment/{name}"


def _crashes_saying(cluster: ScenarioCluster, *lines: str, code: int = 1) -> str:
    kubelet, placement = start_kubelet(cluster)
    mounts = [{"name": "data", "mountPath": "/var/lib/data"}]
    name = cluster.statefulset(replicas=1, pod=placement, container={"volumeMounts": mounts}, wait=False)
    cluster.run(10 * SECOND)
    for pod in kubelet.pods():
        kubelet.set_crashing(pod, code)
        cluster.set_previous_log(pod["metadata"]["name"], "app", *lines)
    cluster.run(2 * MINUTE)
    return f"statefulset/{name}"


def full(cluster: ScenarioCluster) -> str:
    return _crashes_saying(
        cluster,
        "LOG: checkpoint starting",
        'PANIC: could not write to file "pg_wal/xlogtemp.29": No space left on device',
        code=1,
    )


def permission(cluster: ScenarioCluster) -> str:
    return _crashes_saying(
        cluster, 'initdb: error: could not change permissions of directory "/var/lib/data": Operation not permitted'
    )


def corrupt(cluster: ScenarioCluster) -> str:
    return _crashes_saying(
        cluster, "LOG: database system was interrupted", "PANIC: could not locate a valid checkpoint record", code=134
    )


def dns(cluster: ScenarioCluster) -> str:
    labels = {"k8s-app": "kube-dns"}
    template: Obj = {
        "metadata": {"labels": labels, "annotations": {"sim.quorate.dev/ready": "false"}},
        "spec": {"containers": [{"name": "coredns", "image": "coredns:1"}]},
    }
    cluster.create(
        "deployments.apps",
        "apps/v1",
        "Deployment",
        "coredns",
        {"replicas": 2, "selector": {"matchLabels": labels}, "template": template},
        "kube-system",
    )
    name = cluster.statefulset(annotations={"fault": "CrashLoopBackOff"}, wait=False)
    for pod in cluster.pods(name):
        cluster.set_previous_log(
            pod["metadata"]["name"],
            "app",
            f"FATAL dial tcp: lookup {name}-1.{name}.prod.svc.cluster.local: no such host",
        )
    cluster.run(5 * MINUTE)
    return f"statefulset/{name}"


def dns_up(cluster: ScenarioCluster) -> str:
    labels = {"k8s-app": "kube-dns"}
    template: Obj = {
        "metadata": {"labels": labels},
        "spec": {"containers": [{"name": "coredns", "image": "coredns:1"}]},
    }
    cluster.create(
        "deployments.apps",
        "apps/v1",
        "Deployment",
        "coredns",
        {"replicas": 2, "selector": {"matchLabels": labels}, "template": template},
        "kube-system",
    )
    return f"statefulset/{cluster.statefulset()}"


SCENARIOS = (
    Scenario("image-not-found", image_missing, slow_pull),
    Scenario("image-name-invalid", image_name, _updated_well),
    Scenario("image-never-pulled", image_never, slow_pull),
    Scenario("registry-unreachable", registry_down, slow_pull, reach="wide"),
    Scenario("registry-refused", registry_denies, slow_pull),
    Scenario("pull-secret-missing", pull_secret, pull_secret_there),
    Scenario("config-map-missing", config_map, config_map_there),
    Scenario("config-map-missing", config_map_mounted, config_map_there),
    Scenario("secret-missing", secret, secret_there),
    Scenario("config-key-missing", key, config_map_there),
    Scenario("config-error", config_refused, config_map_there),
    Scenario("crash-out-of-memory", out_of_memory, _updated_well),
    Scenario("crash-command", command, _updated_well),
    Scenario("crash-signal", signal, _updated_well),
    Scenario("crash-application", application, _updated_well),
    Scenario("crash-application", crashes_slowly, _updated_well),
    Scenario("readiness-probe-wrong", readiness_port, readiness_right),
    Scenario("readiness-probe-wrong", readiness_path, readiness_right),
    Scenario("liveness-probe-wrong", liveness, liveness_right),
    Scenario("slow-start", slow_start, slow_but_in_time),
    Scenario("not-ready", never_ready, readiness_right),
    Scenario("init-stuck", init_waits, init_runs),
    Scenario("init-stuck", init_fails, init_runs),
    Scenario("volume-full", full, _updated_well),
    Scenario("volume-permission", permission, _updated_well),
    Scenario("data-corrupt", corrupt, _updated_well),
    Scenario("dns-not-ready", dns, dns_up, reach="wide"),
)
