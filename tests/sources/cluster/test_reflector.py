"""A reflector lists and watches a live cluster; its objects show in the metrics."""

import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from prometheus_client.parser import text_string_to_metric_families

from quorate.cli.main import app
from quorate.kube.clock import MILLISECOND
from quorate.monitoring.kinds import all_metrics
from quorate.simulator.loop import Backoff
from quorate.sources.cluster import reflector
from quorate.sources.cluster.connect import connect
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.reflector import ListWatch
from quorate.testing.cluster import Cluster
from quorate.watch.metrics import ClusterMetrics

Lines = list[str]


class Reflected:
    """A started reflector of every resource that has metrics."""

    def __init__(self, kubeconfig: Path, log: Callable[[str], None]) -> None:
        self._metrics, resources = ClusterMetrics(lambda: self.reflector.now()), [k.resource for k in all_metrics()]
        self.reflector = reflector.Reflector(connect(kubeconfig), resources, log, on_change=self._metrics.on_change)
        self.close = self.reflector.stop
        self.reflector.start()

    def metrics(self) -> bytes:
        return self._metrics.render(self.reflector)


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    with Cluster(nodes=2, start="2031-05-05T00:00:00Z") as made:
        yield made


@pytest.fixture
def messages() -> Lines:
    return []


@pytest.fixture
def metrics(cluster: Cluster, messages: Lines) -> Iterator[Reflected]:
    made = Reflected(cluster.kubeconfig, messages.append)
    assert made.reflector.wait_for_sync(30)
    yield made
    made.close()


def until(call: Callable[[], Any]) -> Any:
    """Return the first true result of `call`."""
    end = time.monotonic() + 300
    while not (found := call()):
        assert time.monotonic() < end, "nothing came"
        time.sleep(0.02)
    return found


def value(metrics: Reflected, name: str, **labels: str) -> float | None:
    for family in text_string_to_metric_families(metrics.metrics().decode()):
        for sample in family.samples:
            if sample.name == name and labels.items() <= sample.labels.items():
                return float(sample.value)
    return None


def config_map(name: str) -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": "default"}}


def test_metrics_follow_the_cluster(cluster: Cluster, metrics: Reflected, messages: Lines) -> None:
    assert value(metrics, "kube_node_status_condition", node="node-0", condition="Ready", status="true") == 1
    cluster.apply(config_map("one"))
    until(lambda: value(metrics, "kube_configmap_info", configmap="one"))
    cluster.world.client().delete("configmaps", "default", "one")
    until(lambda: value(metrics, "kube_configmap_info", configmap="one") is None)
    assert not messages
    assert value(metrics, "kube_state_metrics_list_total", resource="*v1.Pod", result="success") == 1


def test_changes_are_counted_and_volume_snapshots_are_read(cluster: Cluster, metrics: Reflected) -> None:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    cluster.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "c"}, "spec": spec})
    until(lambda: value(metrics, "quorate_claims_deleted_total", namespace="default") == 0)
    cluster.world.client().delete("persistentvolumeclaims", "default", "c")
    until(lambda: value(metrics, "quorate_claims_deleted_total", namespace="default") == 1)
    snapshot = {"metadata": {"name": "s"}, "spec": {"source": {"persistentVolumeClaimName": "c"}}}
    cluster.apply({"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshot", **snapshot})
    until(lambda: value(metrics, "quorate_volumesnapshot_ready", persistentvolumeclaim="c") == 0)


def test_a_cluster_without_volume_snapshots_is_complete(messages: Lines) -> None:
    with Cluster(nodes=1) as bare:
        (resource,) = reflector.ADD_ONS
        bare.world.client().delete("customresourcedefinitions.apiextensions.k8s.io", "", resource)
        bare.advance("5s")
        made = reflector.Reflector(connect(bare.kubeconfig, None), [resource], messages.append)
        made.start()
        assert made.wait_for_sync(300)
        made.stop()
    assert (made.attempts.lists[resource, "error"], made.unread, messages) == (1, {}, [])


def test_time_is_the_clusters(cluster: Cluster, metrics: Reflected) -> None:
    before = value(metrics, "quorate_world_time_seconds")
    cluster.advance("1h")
    after = value(metrics, "quorate_world_time_seconds")
    assert before is not None and after is not None
    assert 3600 <= after - before < 3700
    assert abs(after - cluster.now.timestamp()) < 60


def test_data_of_secrets_and_config_maps_is_never_read(cluster: Cluster, metrics: Reflected) -> None:
    """Neither when they are listed nor when they change."""
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s", "namespace": "default"}}
    cluster.apply({**secret, "stringData": {"password": "hunter2"}})
    until(lambda: value(metrics, "kube_secret_info", secret="s"))
    for resource in ("secrets", "configmaps"):
        objects = metrics.reflector.read(lambda objects, resource=resource: list(objects.list(resource)))  # type: ignore[misc]
        assert objects
        assert not any({"data", "stringData", "binaryData"} & obj.keys() for obj in objects)


def test_an_interrupted_watch_is_resumed(cluster: Cluster, messages: Lines, monkeypatch: pytest.MonkeyPatch) -> None:
    """It resumes from its last version: no second list, no missed change."""
    monkeypatch.setattr("quorate.sources.cluster.reflector.WATCH_SECONDS", 1)
    made = Reflected(cluster.kubeconfig, messages.append)
    try:
        assert made.reflector.wait_for_sync(30)
        until(lambda: made.reflector.attempts.watches["configmaps", "success"] >= 2)
        cluster.apply(config_map("later"))
        until(lambda: value(made, "kube_configmap_info", configmap="later"))
        assert made.reflector.attempts.lists["configmaps", "success"] == 1
        assert not messages
    finally:
        made.close()


def test_an_expired_version_is_listed_again(cluster: Cluster, messages: Lines, monkeypatch: pytest.MonkeyPatch) -> None:
    expired = {"configmaps"}
    watch = ListWatch.watch

    def expire_once(self: ListWatch, kind: Any, version: str) -> Any:
        if kind.group_resource in expired:
            expired.discard(kind.group_resource)
            raise RequestError("too old resource version", 410)
        return watch(self, kind, version)

    monkeypatch.setattr(ListWatch, "watch", expire_once)
    made = Reflected(cluster.kubeconfig, messages.append)
    try:
        until(lambda: made.reflector.attempts.lists["configmaps", "success"] == 2)
        until(lambda: made.reflector.attempts.lists["pods", "success"] > 0)  # each resource has its own thread
        assert made.reflector.attempts.lists["pods", "success"] == 1
        assert not messages
    finally:
        made.close()


@pytest.mark.parametrize("error", [ClusterError("connection refused"), RequestError("too large", 504), KeyError("odd")])
def test_after_a_failure_it_lists_again(
    cluster: Cluster, messages: Lines, monkeypatch: pytest.MonkeyPatch, error: Exception
) -> None:
    errors, watch, client = [error], ListWatch.watch, connect(cluster.kubeconfig, None)

    def fail_once(self: ListWatch, kind: Any, version: str) -> Any:
        if errors and self.cluster is client:  # The threads of another test's reflector may still be ending.
            raise errors.pop()
        return watch(self, kind, version)

    monkeypatch.setattr(ListWatch, "watch", fail_once)
    monkeypatch.setattr(reflector, "BACKOFF", Backoff(MILLISECOND, MILLISECOND))
    made = reflector.Reflector(client, ["pods"], messages.append)
    made.start()
    until(lambda: made.attempts.watches["pods", "success"] and len(messages) == 2)
    made.stop()
    assert (made.attempts.lists["pods", "success"], len(messages), made.unread) == (2, 2, {})


@pytest.fixture(scope="module")
def guarded() -> Iterator[Cluster]:
    with Cluster(nodes=1, authorization="rbac") as made:
        yield made


def reader(cluster: Cluster, name: str, *resources: str) -> Path:
    """The kubeconfig of an account that may read these resources, in all namespaces."""
    cluster.apply(
        [
            {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name, "namespace": "default"}},
            {
                "apiVersion": "rbac.authorization.k8s.io/v1",
                "kind": "ClusterRole",
                "metadata": {"name": name},
                "rules": [{"apiGroups": [""], "resources": list(resources), "verbs": ["list", "watch"]}],
            },
            {
                "apiVersion": "rbac.authorization.k8s.io/v1",
                "kind": "ClusterRoleBinding",
                "metadata": {"name": name},
                "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": name},
                "subjects": [{"kind": "ServiceAccount", "name": name, "namespace": "default"}],
            },
        ]
    )
    return cluster.kubeconfig_of(name)


def test_forbidden_resources_are_reported_and_skipped(guarded: Cluster, messages: Lines) -> None:
    made = Reflected(reader(guarded, "nodes-only", "nodes"), messages.append)
    try:
        assert made.reflector.wait_for_sync(30)
        assert value(made, "kube_node_info", node="node-0") == 1
        assert value(made, "quorate_unread", resource="pods") == 1
        assert value(made, "kube_state_metrics_list_total", resource="*v1.Pod", result="error") == 1
        assert "pods: forbidden" in messages
        assert not any(line.startswith("nodes:") for line in messages)
    finally:
        made.close()


def test_a_resource_that_is_allowed_later_is_read(
    guarded: Cluster, messages: Lines, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(reflector, "FORBIDDEN_DELAY", 200 * MILLISECOND)
    made = Reflected(reader(guarded, "growing", "pods"), messages.append)
    try:
        assert made.reflector.wait_for_sync(30)
        assert value(made, "kube_node_info", node="node-0") is None
        guarded.world.client().patch(
            "clusterroles.rbac.authorization.k8s.io",
            "",
            "growing",
            {"rules": [{"apiGroups": [""], "resources": ["nodes"], "verbs": ["list", "watch"]}]},
        )
        until(lambda: value(made, "kube_node_info", node="node-0"))
        assert "nodes: can be read again" in messages
    finally:
        made.close()


def test_wrong_credentials_fail_at_once(cluster: Cluster, tmp_path: Path) -> None:
    file = tmp_path / "kubeconfig"
    text = cluster.kubeconfig.read_text().replace(cluster.token, "wrong")
    file.write_text("\n".join(line for line in text.splitlines() if "client-" not in line))
    with pytest.raises(ClusterError, match="authentication failed"):
        Reflected(file, print)


def test_an_unreachable_cluster_is_a_one_line_error(tmp_path: Path) -> None:
    file = tmp_path / "kubeconfig"
    file.write_text(
        "apiVersion: v1\nkind: Config\ncurrent-context: c\n"
        "clusters: [{name: c, cluster: {server: 'http://127.0.0.1:1'}}]\n"
        "contexts: [{name: c, context: {cluster: c, user: u}}]\nusers: [{name: u, user: {}}]\n"
    )
    done = CliRunner().invoke(app, ["watch", "--kubeconfig", str(file)])
    assert done.exit_code != 0
    assert "connection refused" in str(done.exception)
