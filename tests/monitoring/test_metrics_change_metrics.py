"""Quorate's metrics of rollouts, claims, attachments, VolumeSnapshots and planned work tell what happened in a world."""

from typing import Any

import pytest
from prometheus_client.parser import text_string_to_metric_families

from quorate.engine.view import record_ref
from quorate.kube.claims import CLAIMS
from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.kube.stateful_sets import RECORD_LABEL
from quorate.monitoring import metrics as change_metrics
from quorate.monitoring.metrics import SETS, ChangeMetrics
from quorate.monitoring.restore_tests import restore_namespace
from quorate.simulator.server.api import WorldApi
from quorate.simulator.world import WorldConfig, create_world

Obj = dict[str, Any]
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, "storageClassName": "disks"}


class ScrapedWorld:
    """A world that is scraped as `quorate sim up` is, with the set prod/db. Its volumes take 42 s to attach."""

    def __init__(self, **spec: Any) -> None:
        self.world = create_world(1, WorldConfig(nodes=2, heartbeats=False, volume_snapshots=True))
        self.client, self._api = self.world.client(), WorldApi(self.world)
        self.create("v1", "Namespace", "prod", "")
        self.create("storage.k8s.io/v1", "StorageClass", "disks", "", provisioner="disk.csi.sim.quorate.dev")
        self._api.metrics()
        claim = {"metadata": {"name": "data", "annotations": {"sim.quorate.dev/attach-after": "42s"}}, "spec": CLAIM}
        template = {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "main", "image": "db:1"}]}}
        spec |= {"selector": {"matchLabels": {"app": "db"}}, "template": template, "volumeClaimTemplates": [claim]}
        self.create("apps/v1", "StatefulSet", "db", spec={"replicas": 2, **spec})
        self.world.run_for(5 * MINUTE)

    def create(
        self, version: str, kind: str, name: str, namespace: str = "prod", labels: Any = None, **body: Any
    ) -> None:
        meta = {"name": name, "labels": labels or {}, **({"namespace": namespace} if namespace else {})}
        obj = {"apiVersion": version, "kind": kind, "metadata": meta, **body}
        self.client.create(self.world.resource_of(obj) or "", obj)

    def roll_out(self, image: str) -> None:
        """An image with the tag "bad" never becomes ready."""
        meta = {"annotations": {"sim.quorate.dev/fault": "NeverReady" if image.endswith("bad") else None}}
        template = {"metadata": meta, "spec": {"containers": [{"name": "main", "image": image}]}}
        self.client.patch(SETS, "prod", "db", {"spec": {"template": template}})
        self.world.run_for(6 * MINUTE)

    def delete(self, resource: str, name: str, namespace: str = "prod") -> None:
        self.client.delete(resource, namespace, name)
        self.world.run_for(6 * MINUTE)

    def values(self, metric: str, label: str) -> dict[str, float]:
        return values(self._api.metrics(), metric, label)

    def rollouts(self) -> tuple[float, ...]:
        """Return (completed, reverted, superseded)."""
        return tuple(self.values("quorate_rollout_total", "result").values())


def values(text: bytes, metric: str, label: str) -> dict[str, float]:
    lines = "".join(f"{line}\n" for line in text.decode().splitlines() if line.startswith(f"{metric}{{"))
    return {s.labels[label]: s.value for family in text_string_to_metric_families(lines) for s in family.samples}


def test_each_rollout_is_counted_once_by_its_end() -> None:
    scraped = ScrapedWorld()
    assert scraped.rollouts() == (0, 0, 0), "a first start is no rollout"
    scraped.roll_out("db:2")
    scraped.delete("pods", "db-0")
    assert scraped.rollouts() == (1, 0, 0)
    scraped.roll_out("db:3-bad")
    assert scraped.rollouts() == (1, 0, 0), "a stuck one has not ended"
    scraped.roll_out("db:4-bad")
    assert scraped.rollouts() == (1, 0, 1)
    scraped.roll_out("db:2")
    scraped.delete("pods", "db-1")
    assert (scraped.world.get(SETS, "prod", "db") or {})["status"]["readyReplicas"] == 2
    assert scraped.rollouts() == (1, 1, 1), "the way back is not a success"
    scraped.roll_out("db:5")
    scraped.roll_out("db:2")
    assert scraped.rollouts() == (2, 2, 1), "a release that was taken back afterwards"
    scraped.delete(SETS, "db")
    assert scraped.rollouts() == ()


def test_under_on_delete_the_last_pod_completes_it() -> None:
    scraped = ScrapedWorld(updateStrategy={"type": "OnDelete"})
    scraped.roll_out("db:2")
    scraped.delete("pods", "db-1")
    late = ChangeMetrics()
    late.on_change(SETS, None, under_way := scraped.world.get(SETS, "prod", "db"), 0)
    assert scraped.rollouts() == (0, 0, 0)
    scraped.delete("pods", "db-0")
    late.on_change(SETS, under_way, scraped.world.get(SETS, "prod", "db"), 0)
    assert scraped.rollouts() == (1, 0, 0)
    assert values(late.render(), "quorate_rollout_total", "result")["completed"] == 1, "it began before the exporter"


def test_attachments_are_timed_and_deleted_claims_counted() -> None:
    scraped = ScrapedWorld()
    attach = "quorate_volume_attach_seconds", "persistentvolumeclaim"
    deleted = "quorate_claims_deleted_total", "namespace"
    assert scraped.values(*attach) == {"data-db-0": 42, "data-db-1": 42}
    assert scraped.values(*deleted) == {"prod": 0}
    scraped.delete(CLAIMS, "data-db-1")
    assert scraped.values(*deleted) == {"prod": 1}, "although its pod still holds it"
    scraped.delete("namespaces", "prod", "")
    assert scraped.world.get("namespaces", "", "prod") is None
    assert (scraped.values(*deleted), scraped.values(*attach)) == ({"prod": 2}, {})


def test_the_last_volume_snapshot_is_the_newest_ready_one() -> None:
    scraped = ScrapedWorld(replicas=1)
    scraped.create("v1", "PersistentVolumeClaim", "files", spec={**CLAIM, "storageClassName": "standard"})
    times = []
    for name, more in (("a", {}), ("b", {}), ("c", {"volumeSnapshotClassName": "missing"})):
        scraped.world.run_for(HOUR)
        times.append(scraped.world.now // SECOND)
        spec = {"source": {"persistentVolumeClaimName": "files"}, **more}
        scraped.create("snapshot.storage.k8s.io/v1", "VolumeSnapshot", name, spec=spec)
    scraped.world.run_for(MINUTE)
    assert scraped.values("quorate_volumesnapshot_ready", "volumesnapshot") == {"a": 1, "b": 1, "c": 0}
    last = scraped.values("quorate_claim_last_volumesnapshot_time_seconds", "persistentvolumeclaim")
    assert last == {"files": pytest.approx(times[1], abs=5)}


def test_planned_changes_and_drills_show_while_they_last() -> None:
    scraped, name, drill = ScrapedWorld(replicas=1), record_ref("prod", "db").name, restore_namespace("prod", "db")
    scraped.create("v1", "ConfigMap", name, labels={RECORD_LABEL: "resize"})
    scraped.create("v1", "Namespace", drill, "")
    scraped.create("v1", "Namespace", restore_namespace("other", "db"), "")
    assert scraped.values("quorate_planned_change", "kind") == {"resize": 1}
    assert scraped.values("quorate_planned_change", "statefulset") == {"db": 1}
    assert scraped.values("quorate_restore_drill_running", "namespace") == {"prod": 1}
    scraped.delete("configmaps", name)
    scraped.delete("namespaces", drill, "")
    assert (
        scraped.values("quorate_planned_change", "kind")
        == scraped.values("quorate_restore_drill_running", "namespace")
        == {}
    )


def claim(namespace: str = "prod", name: str = "data", uid: str = "1", **meta: Any) -> Obj:
    return {"metadata": {"namespace": namespace, "name": name, "uid": uid, **meta}, "spec": {}}


PROTECTED, OF_POD = {"finalizers": ["kubernetes.io/pvc-protection"]}, [{"kind": "Pod", "name": "db-0"}]


@pytest.mark.parametrize(
    ("old", "new", "count"),
    [
        pytest.param(claim(), None, 1, id="without a finalizer"),
        pytest.param(claim(**PROTECTED), None, 0, id="the right to list is lost"),
        pytest.param(claim(**PROTECTED), claim(uid="2"), 1, id="replaced while the watch was interrupted"),
        pytest.param(claim(name="db-0-scratch", ownerReferences=OF_POD), None, 0, id="ephemeral"),
        pytest.param(claim(name="data-db-0", ownerReferences=OF_POD), None, 1, id="by the retention policy"),
    ],
)
def test_which_claims_count_as_deleted(old: Obj, new: Obj | None, count: int) -> None:
    metrics = ChangeMetrics()
    metrics.on_change(CLAIMS, None, old, 0)
    metrics.on_change(CLAIMS, old, new, 0)
    assert values(metrics.render(), "quorate_claims_deleted_total", "namespace") == {"prod": count}


def test_deleted_namespaces_do_not_pile_up() -> None:
    metrics, names = ChangeMetrics(), [f"preview-{n}" for n in range(change_metrics.KEPT_NAMESPACES + 5)]
    for name in names:
        metrics.on_change(CLAIMS, None, claim(name), 0)
        metrics.on_change(CLAIMS, claim(name), None, 0)
        metrics.on_change("namespaces", {"metadata": {"name": name}}, None, 0)
    assert set(values(metrics.render(), "quorate_claims_deleted_total", "namespace")) == set(names[5:])
