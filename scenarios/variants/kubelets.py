"""What a kubelet decides: pods that it turns away, resizes in place, containers that end alone, programs it cannot execute."""

from quorate.kube.clock import MINUTE, SECOND
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.scenario import Scenario
from scenarios.workloads import DEPLOY, bare_pod, job

ARCHITECTURE = "kubernetes.io/arch"


def _pinned(cluster: ScenarioCluster, cpu: str) -> str:
    """Create a pod that names its node and so passes the scheduler by."""
    name = bare_pod(cluster, container={"resources": {"requests": {"cpu": cpu}}}, nodeName="node-0")
    cluster.run(MINUTE)
    return f"pod/{name}"


def pinned_to_a_full_node(cluster: ScenarioCluster) -> str:
    return _pinned(cluster, "5")


def pinned_to_a_node_with_room(cluster: ScenarioCluster) -> str:
    return _pinned(cluster, "100m")


def _resized(cluster: ScenarioCluster, cpu: str) -> str:
    """Resize a pod of one CPU on a node of four, of which another pod has two."""
    bare_pod(cluster, container={"resources": {"requests": {"cpu": "2"}}}, nodeName="node-1")
    name = bare_pod(cluster, container={"resources": {"requests": {"cpu": "1"}}}, nodeName="node-1")
    cluster.run(20 * SECOND)
    body = {"spec": {"containers": [{"name": "app", "resources": {"requests": {"cpu": cpu}}}]}}
    cluster.client.patch("pods", NAMESPACE, name, body, "strategic", "resize")
    cluster.run(5 * MINUTE)
    return f"pod/{name}"


def resize_without_room(cluster: ScenarioCluster) -> str:
    return _resized(cluster, "3")


def resize_with_room(cluster: ScenarioCluster) -> str:
    return _resized(cluster, "1500m")


def _job_with_proxy(cluster: ScenarioCluster, **annotations: str) -> str:
    containers = [{"name": n, "image": f"registry.example.com/{n}:1"} for n in ("load", "mesh-proxy")]
    work = {"crash-after.load": "30s", "exit-code.load": "0", **annotations}
    name = job(cluster, annotations=work, containers=containers)
    cluster.run(20 * MINUTE)
    return f"job/{name}"


def job_with_a_proxy(cluster: ScenarioCluster) -> str:
    return _job_with_proxy(cluster)


def job_whose_proxy_ends(cluster: ScenarioCluster) -> str:
    return _job_with_proxy(cluster, **{"crash-after.mesh-proxy": "40s", "exit-code.mesh-proxy": "0"})


def _on_arm(cluster: ScenarioCluster, architecture: str) -> str:
    """Update a Deployment to images of this architecture, in a cluster of arm64 nodes."""
    name = cluster.deployment()
    for node in cluster.client.list("nodes"):
        labels = {"metadata": {"labels": {ARCHITECTURE: "arm64"}}}
        cluster.client.patch("nodes", "", node["metadata"]["name"], labels)
    cluster.annotate_template(DEPLOY, name, architecture=architecture)
    cluster.run(5 * MINUTE)
    return f"deployment/{name}"


def image_of_another_architecture(cluster: ScenarioCluster) -> str:
    return _on_arm(cluster, "amd64")


def image_of_this_architecture(cluster: ScenarioCluster) -> str:
    return _on_arm(cluster, "arm64")


SCENARIOS = (
    Scenario("rejected-by-node", pinned_to_a_full_node, pinned_to_a_node_with_room),
    Scenario("resize-pending", resize_without_room, resize_with_room, busy=True),
    Scenario("job-kept-open", job_with_a_proxy, job_whose_proxy_ends),
    Scenario("wrong-architecture", image_of_another_architecture, image_of_this_architecture, reach="wide"),
)
