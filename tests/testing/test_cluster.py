"""A served cluster, used from the test's thread."""

import socket
import sys
import threading
import time
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.simulator.server.api import WorldApi
from quorate.simulator.server.serve import Background, WorldStoppedError
from quorate.sources.manifests.reader import ManifestError
from quorate.testing import ClientMissingError, Cluster, WaitTimeoutError, apply
from quorate.testing.cluster import in_memory_world
from quorate.testing.conditions import WaitCondition, rolled_out

POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "web"},
    "spec": {"containers": [{"name": "main", "image": "nginx"}]},
}


def test_a_cluster_lives_as_long_as_its_context() -> None:
    before = set(threading.enumerate())
    with Cluster() as cluster:
        at = urlsplit(cluster.url)
        folder, kubeconfig = cluster.folder, cluster.kubeconfig
        assert kubeconfig.stat().st_mode & 0o777 == 0o600
        idle = socket.create_connection((at.hostname, at.port))
    assert not folder.exists()
    assert set(threading.enumerate()) <= before
    with idle, pytest.raises(OSError):
        if not idle.recv(1):
            raise ConnectionError("hung up")
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection((at.hostname, at.port))


def test_a_stopped_cluster_raises() -> None:
    with Cluster(nodes=1, tls=False) as cluster:
        assert cluster.url.startswith("http://")
    with pytest.raises(WorldStoppedError):
        cluster.get("node/node-0")
    cluster.stop()  # twice is no harm


def test_an_internal_error_is_raised(cluster_factory) -> None:
    with pytest.raises(WorldStoppedError) as error, Cluster(nodes=0) as cluster:
        cluster.world.loop.call_later(MINUTE, _explode)
        with pytest.raises(WorldStoppedError):
            cluster.advance("2m")
        with pytest.raises(WorldStoppedError):
            cluster.get("pod/web")
    assert "boom" in str(error.value.__cause__)


def test_a_server_that_does_not_start_is_an_error(monkeypatch: pytest.MonkeyPatch) -> None:
    released = threading.Event()
    monkeypatch.setattr("quorate.simulator.server.serve.START_STOP_TIMEOUT", 0.05)
    monkeypatch.setattr(WorldApi, "trust", lambda *_: released.wait(30))
    before = set(threading.enumerate())
    with pytest.raises(WorldStoppedError, match=r"did not start within 0.05 s"):
        Cluster(nodes=0)
    released.set()
    for thread in set(threading.enumerate()) - before:
        thread.join(30)


def _explode() -> None:
    raise RuntimeError("boom")


def test_advance_and_within(cluster: Cluster) -> None:
    before = cluster.now
    cluster.advance("1h")
    assert 3600 <= (cluster.now - before).total_seconds() < 3660
    cluster.apply({**POD, "metadata": {"name": "slow", "annotations": {"sim.quorate.dev/start-after": "20m"}}})
    with pytest.raises(
        WaitTimeoutError, match=r"pod/slow: not condition=Ready within that time(.|\n)*event: Normal Scheduled"
    ):
        cluster.wait_for("pod/slow", "condition=Ready", within="10m")
    cluster.wait_for("pod/slow", "condition=Ready", within="20m")
    after = cluster.now
    time.sleep(0.05)
    assert cluster.now > after  # its clock goes on from where it was simulated to


def test_waiting_reacts_to_changes_and_times_out(cluster: Cluster) -> None:
    writer = threading.Timer(0.1, lambda: cluster.apply(POD))
    writer.start()
    made = cluster.wait_for("po/web", "jsonpath={.status.phase}=Running", timeout=300)
    writer.join()
    assert made["spec"]["nodeName"]
    with pytest.raises(WaitTimeoutError, match=r"after 0.05 s(.|\n)*the function raised KeyError\('nowhere'\)"):
        cluster.wait_for("pod/web", lambda pod: pod["status"]["nowhere"], timeout=0.05)
    with pytest.raises(WaitTimeoutError, match="there is no such object in namespace other"):
        cluster.wait_for("pod/web", namespace="other", timeout=0.05)
    cluster.world.client().delete("pods", "default", "web")
    assert cluster.wait_for("pod/web", "delete", within="1m") is None


def test_invalid_objects_and_conditions(cluster: Cluster) -> None:
    for what, until in (
        ("web", "create"),
        ("spaceship/web", "create"),
        ("pod/web", "ready"),
        ("pod/web", "condition="),
    ):
        with pytest.raises(ValueError):
            cluster.wait_for(what, until)


def test_apply_takes_all_forms(cluster: Cluster, tmp_path: Path) -> None:
    for name in "ab":
        (tmp_path / f"{name}.yaml").write_text(f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\n")
    text = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\n---\n" + text_of("d")
    made = cluster.apply([tmp_path, text, {**POD, "metadata": {"generateName": "e-"}}, str(tmp_path / "a.yaml")])
    assert [o["metadata"]["name"][:2] for o in made] == ["a", "b", "c", "d", "e-", "a"]
    assert {o["metadata"]["namespace"] for o in made} == {"default"}
    assert made[0] == made[-1]  # applied again: nothing changed
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "other"}})
    assert cluster.apply(text_of("x"), namespace="other")[0]["metadata"]["namespace"] == "other"
    with pytest.raises(ManifestError, match="Spaceship of v1 is not served"):
        cluster.apply({"apiVersion": "v1", "kind": "Spaceship", "metadata": {"name": "x"}})
    with pytest.raises(StatusError, match="field not declared in schema"):
        cluster.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "x"}, "dada": {}})


def text_of(name: str) -> str:
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {name}\n"


def test_custom_resources_can_follow_their_definition(cluster: Cluster) -> None:
    definition = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": "ships.example.com"},
        "spec": {
            "group": "example.com",
            "scope": "Namespaced",
            "names": {"kind": "Ship", "plural": "ships", "singular": "ship"},
            "versions": [
                {
                    "name": "v1",
                    "served": True,
                    "storage": True,
                    "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}},
                }
            ],
        },
    }
    ship = {"apiVersion": "example.com/v1", "kind": "Ship", "metadata": {"name": "argo"}, "spec": {"oars": 50}}
    cluster.apply([definition, ship])
    assert cluster.get("ship/argo")["spec"] == {"oars": 50}


def test_faults_end_with_the_with(cluster: Cluster) -> None:
    with cluster.faults.inject("node-down", node="node-0") as down:
        assert [f.id for f in cluster.faults.active()] == [down.id]
        cluster.wait_for("node/node-0", "condition=Ready=Unknown", within="5m")
    assert cluster.faults.active() == ()
    cluster.wait_for("node/node-0", "condition=Ready", within="5m")
    gone = cluster.faults.inject("node-down", node="node-1", duration="1m")
    cluster.advance("2m")
    gone.end()  # it has ended already
    cluster.faults.inject("node-down", node="node-2")
    cluster.faults.clear()
    assert cluster.faults.active() == ()


def test_the_world_is_used_from_its_own_thread(cluster: Cluster) -> None:
    threads = []
    cluster.world.subscribe(lambda change: threads.append(threading.current_thread().name))
    client = cluster.world.client()
    client.create("pods", {**POD, "metadata": {"name": "web", "namespace": "default"}})
    assert set(threads) == {"quorate"}
    assert client.get("pods", "default", "web")["metadata"]["name"] == "web"
    assert [n["metadata"]["name"] for n in cluster.world.reader.list("nodes")] == ["node-0", "node-1", "node-2"]
    with pytest.raises(StatusError, match="not found"):
        client.get("pods", "default", "nobody")
    with pytest.raises(AttributeError):
        _ = cluster.world.nonsense


def test_the_same_seed_makes_the_same_world(world) -> None:
    from quorate.testing.cluster import in_memory_world

    other = in_memory_world()
    assert other.now == world.now and other.reader.list("nodes") == world.reader.list("nodes")
    assert in_memory_world(seed=1).reader.list("nodes") != world.reader.list("nodes")


def test_a_missing_client_is_named(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    for library in ("kubernetes", "kr8s", "lightkube"):
        monkeypatch.setitem(sys.modules, library, None)
        with pytest.raises(ClientMissingError, match=rf"pip install {library}"):
            getattr(cluster, library)()


def test_the_official_client(cluster: Cluster) -> None:
    kubernetes = pytest.importorskip("kubernetes")
    core = kubernetes.client.CoreV1Api(cluster.kubernetes())
    core.create_namespaced_pod("default", POD)
    cluster.wait_for("pod/web", "condition=Ready")
    assert core.read_namespaced_pod("web", "default").status.phase == "Running"


@pytest.mark.filterwarnings("ignore::ResourceWarning", "ignore::pytest.PytestUnraisableExceptionWarning")
def test_kr8s(cluster: Cluster) -> None:
    pytest.importorskip("kr8s")
    cluster.apply(POD)
    assert [pod.name for pod in cluster.kr8s().get("pods")] == ["web"]


def test_lightkube(cluster: Cluster) -> None:
    pytest.importorskip("lightkube")
    from lightkube.resources.core_v1 import Pod

    cluster.apply(POD)
    assert cluster.lightkube(namespace="default").get(Pod, "web").metadata.name == "web"


@pytest.mark.parametrize(
    ("obj", "done"),
    [
        (
            {
                "kind": "Deployment",
                "metadata": {"generation": 2},
                "spec": {"replicas": 1},
                "status": {"observedGeneration": 1, "replicas": 1, "updatedReplicas": 1, "availableReplicas": 1},
            },
            False,
        ),
        (
            {
                "kind": "Deployment",
                "metadata": {"generation": 1},
                "spec": {"replicas": 1},
                "status": {"observedGeneration": 1, "replicas": 2, "updatedReplicas": 1, "availableReplicas": 2},
            },
            False,
        ),
        (
            {
                "kind": "Deployment",
                "metadata": {"generation": 1},
                "spec": {"replicas": 1},
                "status": {"observedGeneration": 1, "replicas": 1, "updatedReplicas": 1, "availableReplicas": 1},
            },
            True,
        ),
        (
            {
                "kind": "StatefulSet",
                "metadata": {"generation": 1},
                "spec": {"replicas": 3, "updateStrategy": {"rollingUpdate": {"partition": 2}}},
                "status": {
                    "observedGeneration": 1,
                    "readyReplicas": 3,
                    "updatedReplicas": 1,
                    "currentRevision": "a",
                    "updateRevision": "b",
                },
            },
            True,
        ),
        (
            {
                "kind": "StatefulSet",
                "metadata": {"generation": 1},
                "spec": {"replicas": 3},
                "status": {
                    "observedGeneration": 1,
                    "readyReplicas": 3,
                    "updatedReplicas": 3,
                    "currentRevision": "a",
                    "updateRevision": "b",
                },
            },
            False,
        ),
        (
            {
                "kind": "DaemonSet",
                "metadata": {"generation": 1},
                "spec": {},
                "status": {
                    "observedGeneration": 1,
                    "desiredNumberScheduled": 3,
                    "updatedNumberScheduled": 3,
                    "numberAvailable": 2,
                },
            },
            False,
        ),
        (
            {
                "kind": "DaemonSet",
                "metadata": {"generation": 1},
                "spec": {},
                "status": {
                    "observedGeneration": 1,
                    "desiredNumberScheduled": 3,
                    "updatedNumberScheduled": 3,
                    "numberAvailable": 3,
                },
            },
            True,
        ),
    ],
)
def test_rolled_out(obj, done) -> None:
    assert rolled_out(obj) is done


def test_a_pod_is_not_rolled_out(world) -> None:
    from quorate.testing import apply

    apply(world, POD)
    with pytest.raises(ValueError, match="a Pod has no rollout"):
        WaitCondition(world, "pod/web", "rollout", "default").holds()


def test_calls_during_the_shutdown_do_not_hang() -> None:
    """Each call gets an error, even if the closing loop has not started it."""
    for _ in range(5):
        cluster = Cluster(nodes=0, tls=False)
        served = cluster._server
        outcomes: list[str] = []

        def call(served: Background = served, outcomes: list[str] = outcomes) -> None:
            try:
                while True:
                    served.do(lambda: None)
            except WorldStoppedError:
                outcomes.append("error")

        threads = [threading.Thread(target=call, daemon=True) for _ in range(4)]
        for thread in threads:
            thread.start()
        cluster.stop()
        for thread in threads:
            thread.join(300)
        assert outcomes == ["error"] * 4


def test_an_applied_object_may_be_changed_for_another_world() -> None:
    annotations: dict[str, str] = {}
    pod = {**POD, "metadata": {"name": "web", "annotations": annotations}}
    for ready in (True, False):
        annotations["sim.quorate.dev/ready"] = str(ready).lower()
        world = in_memory_world(nodes=1)
        apply(world, pod)
        world.run_for(5 * SECOND)
        assert world.reader.list("pods")[0]["status"]["containerStatuses"][0]["ready"] is ready


def test_an_object_given_to_the_client_may_be_changed_for_another_world() -> None:
    annotations: dict[str, str] = {}
    pod = {**POD, "metadata": {"name": "web", "namespace": "default", "annotations": annotations}}
    for ready in (True, False):
        annotations["sim.quorate.dev/ready"] = str(ready).lower()
        world = in_memory_world(nodes=1)
        world.client().create("pods", pod)
        world.run_for(SECOND)
        assert world.client().get("pods", "default", "web")["status"]["containerStatuses"][0]["ready"] is ready


def test_returned_objects_may_be_changed() -> None:
    with Cluster(nodes=1) as cluster:
        client = cluster.world.client()
        returned = [*cluster.apply(POD), cluster.get("pod/web"), cluster.wait_for("pod/web")]
        returned += [client.get("pods", "default", "web"), *client.list("pods")]
        returned += [client.patch("pods", "default", "web", {}), client.delete("pods", "default", "web")]
        for pod in returned:
            assert pod is not None
            pod["spec"]["tolerations"].clear()
    assert apply(in_memory_world(nodes=1), POD)[0]["spec"]["tolerations"]
