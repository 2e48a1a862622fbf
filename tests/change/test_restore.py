"""Restore drills: the copy is isolated, its result noted, and whatever interrupts them, nothing is left and nothing else harmed."""

import subprocess
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from tests.change.cluster import NAME, NAMESPACE, KilledError, identities, view, world_with_set

from quorate.change import restore, restored_pod
from quorate.change.backups import newest_backup, read_newest_backup, read_volume_snapshots
from quorate.change.restore_run import Result, clean_up, past_results, perform, read_leftovers, record_result
from quorate.change.trial import CopyWriter
from quorate.engine.runner import Event
from quorate.engine.steps import Done, RefusedError, Stop
from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.kube.network_policies import POLICIES, NetworkPolicies
from quorate.kube.times import time_text
from quorate.kube.volume_snapshots import CONTENTS, GROUP, SNAPSHOTS
from quorate.model.fix import Create
from quorate.monitoring.metrics import render
from quorate.simulator.nodes.csi.driver import DRIVER, FAULT
from quorate.simulator.nodes.simulated.annotations import REGISTRY_DOWN
from quorate.simulator.world import World, world_from_bytes
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.simulated import WorldTransport

Obj = dict[str, Any]
DRILL = restore.restore_namespace(NAMESPACE, NAME)
CLUSTER_WIDE = ("persistentvolumes", CONTENTS, "namespaces")


class Writer(CopyWriter):
    """Dies at its n-th write. `connects`: the network test finds a way out."""

    def __init__(self, world: World, writes: int = 10**6, *, before: bool = False, connects: bool = False) -> None:
        super().__init__(world)
        self.left, self.before, self.connects = writes, before, connects

    def send(self, do: Any, uid: str, version: str, dry_run: bool) -> Obj:
        self.left -= 1
        if self.left == 0 and self.before:
            raise KilledError
        answer = super().send(do, uid, version, dry_run)
        if isinstance(do, Create) and do.ref.name == restored_pod.TESTER and self.connects:
            notes = {"sim.quorate.dev/fault": "Failed", "sim.quorate.dev/exit-code": str(restored_pod.CONNECTED)}
            self.transport.world.client(manager="test").patch(  # type: ignore[attr-defined]
                "pods", DRILL, restored_pod.TESTER, {"metadata": {"annotations": notes}}
            )
        if self.left == 0:
            raise KilledError
        return answer


@pytest.fixture(scope="module")
def backed_up() -> bytes:
    """A world in which db-1 has the newest VolumeSnapshot. Deleted claims keep their disks, and its class deletes backups."""
    world = world_with_set(volumeClaimTemplates=[_template("retained")])
    world.serve_volume_snapshots()
    world.run_for(MINUTE)
    for ordinal in (0, 1):
        meta = {"name": f"nightly-{ordinal}", "namespace": NAMESPACE}
        spec = {"source": {"persistentVolumeClaimName": f"data-{NAME}-{ordinal}"}}
        obj = {"apiVersion": f"{GROUP}/v1", "kind": "VolumeSnapshot", "metadata": meta, "spec": spec}
        world.client(manager="kubectl").create(SNAPSHOTS, obj)
        world.run_for(HOUR)
    return world.to_bytes()


def _template(storage_class: str) -> Obj:
    requests = {"resources": {"requests": {"storage": "1Gi"}}}
    return {
        "metadata": {"name": "data"},
        "spec": {"accessModes": ["ReadWriteOnce"], "storageClassName": storage_class, **requests},
    }


def plan(world: World, **options: Any) -> tuple[restore.Drill, Any]:
    writer = Writer(world)
    backup = newest_backup(view(world), read_volume_snapshots(writer, NAMESPACE))
    assert backup is not None
    return restore.plan_drill(writer, view(world), backup, **options), backup


def everything(world: World) -> dict[str, list[str]]:
    """Return the uids of what a drill could leave or harm."""
    resources = (*CLUSTER_WIDE, SNAPSHOTS, "pods", "persistentvolumeclaims")
    return {r: sorted(o["metadata"]["uid"] for o in world.reader.list(r)) for r in resources}


def test_the_newest_backup_comes_up_isolated_and_leaves_nothing(backed_up: bytes) -> None:
    world = world_from_bytes(backed_up)
    before = everything(world)
    drill, backup = plan(world)
    checked: list[str] = []
    result = perform(drill, backup, Writer(world), lambda _: None, lambda pod: checked.append(pod) or "")  # type: ignore[func-returns-value]
    assert isinstance(result, Result)
    assert (result.verdict, result.member, checked) == ("restorable", "db-1", ["db-1"])
    assert result.loss is not None
    assert HOUR <= result.loss < HOUR + MINUTE
    made = [c for c in world.reader.list(CONTENTS) if c["metadata"].get("labels")]
    assert [c["spec"]["deletionPolicy"] for c in made] == ["Retain"]
    copy, original = world.get("pods", DRILL, "db-1"), world.get("pods", NAMESPACE, "db-0")
    assert copy is not None
    assert original is not None
    policies = NetworkPolicies(world.reader.list(POLICIES), lambda _: {})
    assert policies.denying(copy, original)
    assert policies.denying(original, copy)
    assert clean_up(Writer(world), NAMESPACE, NAME, lambda _: None) == Done(
        "all objects of the restore test are deleted"
    )
    assert everything(world) == before


def test_the_namespace_has_room_for_the_drill_and_no_more(backed_up: bytes) -> None:
    world = world_from_bytes(backed_up)
    assert isinstance(perform(*plan(world), Writer(world), lambda _: None), Result)
    [quota] = world.reader.list("resourcequotas", DRILL)
    assert quota["status"]["used"]["requests.storage"] == "1Gi"
    more = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", **_template("retained")}
    with pytest.raises(StatusError, match="exceeded quota"):
        world.client().create("persistentvolumeclaims", {**more, "metadata": {"name": "more", "namespace": DRILL}})


def test_lines_that_are_no_results_are_left_out(backed_up: bytes) -> None:
    world = world_from_bytes(backed_up)
    record_result(Writer(world), NAMESPACE, NAME, Result(world.now, "starts"), lambda _: None)
    world.client().patch("configmaps", NAMESPACE, "quorate-restore-drills", {"data": {"notes": "ask Kim\n7\n{}"}})
    assert {name: len(lines) for name, lines in past_results(Writer(world), NAMESPACE).items()} == {NAME: 1, "notes": 0}


def test_a_drill_that_another_one_removes_says_nothing_about_the_backup(backed_up: bytes) -> None:
    world = world_from_bytes(backed_up)

    def remove(event: Event) -> None:
        if event.text == "create pod/db-1":
            world.client().patch("pods", DRILL, "db-1", {"metadata": {"finalizers": ["example.com/slow"]}})
            world.client().delete("namespaces", "", DRILL)

    assert isinstance(perform(*plan(world), Writer(world), remove), Stop)


@pytest.mark.parametrize("before", [False, True], ids=["answered", "unsent"])
def test_a_killed_drill_leaves_nothing_after_the_next_clean_up(backed_up: bytes, before: bool) -> None:
    world = world_from_bytes(backed_up)
    old = everything(world)
    writes = act(world, Writer(world))
    assert writes >= 10
    for killed_at in range(1, writes + 1):
        world = world_from_bytes(backed_up)
        with pytest.raises(KilledError):
            act(world, Writer(world, killed_at, before=before))
        world.run_for(MINUTE)
        clean_up(Writer(world), NAMESPACE, NAME, lambda _: None)
        assert everything(world) == old, killed_at
        assert not read_leftovers(Writer(world), NAMESPACE, NAME)


def act(world: World, writer: Writer) -> int:
    """Do a whole drill and return the number of its writes."""
    drill, backup = plan(world)
    perform(drill, backup, writer, lambda _: None)
    clean_up(writer, NAMESPACE, NAME, lambda _: None)
    return 10**6 - writer.left


@pytest.mark.parametrize("how", ["drained", "down"])
def test_a_drill_whose_node_goes_ends_and_leaves_nothing(backed_up: bytes, how: str) -> None:
    world = world_from_bytes(backed_up)
    claims, contents = identities(world, "persistentvolumeclaims"), everything(world)[CONTENTS]
    drill, backup = plan(world)

    class Disturbed(Writer):
        struck = False

        def wait(self, by: int) -> None:
            node = (world.get("pods", DRILL, "db-1") or {"spec": {}})["spec"].get("nodeName")
            if node and not self.struck:
                self.struck = True
                if how == "down":
                    world.inject("node-down", duration=7 * MINUTE, node=node)
                else:
                    world.client().patch("nodes", "", node, {"spec": {"unschedulable": True}})
                    world.client().delete("pods", DRILL, "db-1")
            super().wait(by)

    writer = Disturbed(world)
    assert isinstance(perform(replace(drill, deadline=MINUTE), backup, writer, lambda _: None), Result)
    assert writer.struck
    assert clean_up(writer, NAMESPACE, NAME, lambda _: None) == Done("all objects of the restore test are deleted")
    assert (identities(world, "persistentvolumeclaims"), everything(world)[CONTENTS]) == (claims, contents)


def test_the_newest_result_is_a_metric_and_a_failure_keeps_the_time_of_the_last_success(backed_up: bytes) -> None:
    world = world_from_bytes(backed_up)

    def metrics() -> dict[str, int]:
        own = f'namespace="{NAMESPACE}",configmap="quorate-restore-drills",statefulset="db"'
        lines = [line.split() for line in render(world.reader, world.now).decode().splitlines() if own in line]
        return {name.removeprefix("quorate_restore_drill_").replace(own, ""): int(value) for name, value in lines}

    good = Result(100 * SECOND, "restorable", taken=40 * SECOND, ready=7 * SECOND, verified=9 * SECOND, size=1024)
    record_result(Writer(world), NAMESPACE, NAME, good, lambda _: None)
    assert metrics() == {
        'seconds{,until="ready"}': 7,
        'seconds{,until="verified"}': 9,
        'verdict{,verdict="restorable"}': 1,
        'verdict{,verdict="starts"}': 0,
        'verdict{,verdict="failed"}': 0,
        "time_seconds{}": 100,
        "success_time_seconds{}": 100,
        "data_age_seconds{}": 60,
        "size_bytes{}": 1024,
    }
    record_result(Writer(world), NAMESPACE, NAME, Result(200 * SECOND, "failed", "no backup"), lambda _: None)
    assert {k: v for k, v in metrics().items() if v} == {
        'verdict{,verdict="failed"}': 1,
        "time_seconds{}": 200,
        "success_time_seconds{}": 100,
    }
    edited = {"metadata": {"annotations": {"restore-drill.quorate.dev/db": "see the wiki"}}}
    world.client().patch("configmaps", NAMESPACE, "quorate-restore-drills", edited)
    assert metrics() == {}


def test_a_result_that_cannot_be_noted_is_an_error(backed_up: bytes) -> None:
    with pytest.raises(RequestError, match="not found"):
        record_result(Writer(world_from_bytes(backed_up)), "gone", NAME, Result(0, "failed"), lambda _: None)


def test_nothing_is_restored_where_policies_are_not_enforced(backed_up: bytes) -> None:
    world = world_from_bytes(backed_up)
    drill, backup = plan(world)
    result = perform(drill, backup, Writer(world, connects=True), lambda _: None)
    assert isinstance(result, Stop)
    assert "does not enforce NetworkPolicies" in result.reason
    assert {p["metadata"]["name"] for p in world.reader.list("pods", DRILL)} == {
        restored_pod.LISTENER,
        restored_pod.TESTER,
    }


@pytest.mark.parametrize(
    ("open_network", "reason"),
    [
        (True, "timed out after 60s waiting until network isolation is verified: pod network-test is still Running"),
        (
            False,
            "timed out after 60s waiting until the network isolation test can start: pod/network-listener: container test: ",
        ),
    ],
    ids=["the test finds a way out", "no image for the test"],
)
def test_a_test_that_does_not_end_is_given_up_at_the_deadline(
    backed_up: bytes, open_network: bool, reason: str
) -> None:
    world = world_from_bytes(backed_up)
    client = world.client(manager="test")

    def disturb(event: Event) -> None:
        if open_network and event.text == f"create pod/{restored_pod.TESTER}":
            client.patch("pods", DRILL, restored_pod.TESTER, {"metadata": {"annotations": {FAULT: None}}})
            client.patch(POLICIES, DRILL, "deny-all", {"spec": {"policyTypes": ["Ingress"]}})

    if not open_network:
        for node in world.reader.list("nodes"):
            client.patch("nodes", "", node["metadata"]["name"], {"metadata": {"annotations": {REGISTRY_DOWN: "*"}}})
    drill, backup = plan(world, deadline=MINUTE)
    result = perform(drill, backup, Writer(world), disturb)
    assert isinstance(result, Stop)
    assert reason in result.reason


def test_a_failing_check_fails_the_drill_and_results_are_kept(backed_up: bytes) -> None:
    world = world_from_bytes(backed_up)
    drill, backup = plan(world)
    result = perform(drill, backup, Writer(world), lambda _: None, lambda _: "0 rows")
    assert isinstance(result, Result)
    assert result.summary.endswith(": 0 rows")
    for _ in range(2):  # as after a lost response
        record_result(Writer(world), NAMESPACE, NAME, result, lambda _: None)
    assert past_results(Writer(world), NAMESPACE) == {NAME: [result.data()]}


def test_the_copy_starts_like_a_member_and_touches_nothing_else(backed_up: bytes) -> None:
    world = world_from_bytes(backed_up)
    client = world.client(manager="kubectl")
    for kind, name in (("ConfigMap", "settings"), ("Secret", "password"), ("Secret", "uploads")):
        meta = {"name": name, "namespace": NAMESPACE}
        obj = {"apiVersion": "v1", "kind": kind, "metadata": meta, "data": {"x": "Y29weQ=="}}
        client.create(f"{kind.lower()}s", obj)
    template = view(world).obj["spec"]["template"]  # type: ignore[index]
    main = {
        **template["spec"]["containers"][0],
        "ports": [{"name": "sql", "containerPort": 5432, "hostPort": 5432}],
        "env": [{"name": "APP", "valueFrom": {"fieldRef": {"fieldPath": "metadata.labels['app']"}}}],
        "envFrom": [
            {"configMapRef": {"name": "settings"}},
            {"secretRef": {"name": "password"}},
            {"secretRef": {"name": "uploads"}},
        ],
        "lifecycle": {"postStart": {"exec": {"command": ["join"]}}},
    }
    spec = {
        **template["spec"],
        "containers": [{"name": "uploader", "image": "s3:1"}, main],
        "hostNetwork": True,
        "priorityClassName": "system-cluster-critical",
        "volumes": [{"name": "shared", "nfs": {"server": "files", "path": "/"}}],
    }
    client.patch("statefulsets.apps", NAMESPACE, NAME, {"spec": {"template": {**template, "spec": spec}}})
    drill, _ = plan(world, secrets=["password"])
    objects = {ref.label: obj for ref, obj in drill.objects}
    pod = objects["Pod/db-1"]
    container = pod["spec"]["containers"][0]
    assert [c["name"] for c in pod["spec"]["containers"]] == ["db"]
    assert container["ports"] == [{"name": "sql", "containerPort": 5432, "protocol": "TCP"}]
    assert container["env"] == [{"name": "APP", "value": NAME}]
    assert not {"lifecycle", "hostNetwork", "priorityClassName"}.intersection(container, pod["spec"])
    assert "podAntiAffinity" in pod["spec"]["affinity"]
    assert set(pod["metadata"]) == {"name", "namespace"}
    assert {"name": "shared", "emptyDir": {}} in pod["spec"]["volumes"]
    assert objects["ConfigMap/settings"]["data"] == objects["Secret/password"]["data"] == {"x": "Y29weQ=="}
    assert "data" not in objects["Secret/uploads"]
    assert any("uploads" in note for note in drill.notes)
    with pytest.raises(RefusedError, match="Secret other not found"):
        plan(world, secrets=["other"])


class Velero(Writer):
    """A writer beside which Velero restores the claim of db-0, with its data unless the backup has only `files`."""

    def __init__(self, world: World, *, files: bool = False) -> None:
        super().__init__(world)
        self.files, self.deleted_data = files, list[str]()
        self.client = world.client(manager="velero")
        self.client.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "velero"}})
        for kind in ("Backup", "Restore"):
            self.client.create("customresourcedefinitions.apiextensions.k8s.io", velero_crd(kind))
        world.settle()
        status = {"phase": "Completed", "startTimestamp": time_text(world.now)}
        meta, spec = {"name": "daily", "namespace": "velero"}, {"includedNamespaces": ["sh*"]}
        backup = {"apiVersion": "velero.io/v1", "kind": "Backup", "metadata": meta, "spec": spec, "status": status}
        self.client.create("backups.velero.io", backup)

    def send(self, do: Any, uid: str, version: str, dry_run: bool) -> Obj:
        answer = super().send(do, uid, version, dry_run)
        if isinstance(do, Create) and do.ref.kind == "Restore":
            self.restore(do.ref.name, do.obj["spec"])
        return answer

    def restore(self, name: str, spec: Obj) -> None:
        namespace = spec["namespaceMapping"][NAMESPACE]
        claim = {**_template("retained"), "apiVersion": "v1", "kind": "PersistentVolumeClaim"}
        claim["metadata"] = {
            "name": f"data-{NAME}-0",
            "namespace": namespace,
            "labels": spec["labelSelector"]["matchLabels"],
        }
        if not self.files:
            claim["spec"]["dataSource"] = {"apiGroup": GROUP, "kind": "VolumeSnapshot", "name": "generated"}
            ref = {"name": "generated", "namespace": namespace}
            for kind, resource, meta, content in (
                ("VolumeSnapshot", SNAPSHOTS, ref, {"source": {"volumeSnapshotContentName": "generated"}}),
                (
                    "VolumeSnapshotContent",
                    CONTENTS,
                    {"name": "generated", "annotations": {"sim.quorate.dev/restore-size": "1Gi"}},
                    {
                        "deletionPolicy": "Delete",
                        "driver": DRIVER,
                        "source": {"snapshotHandle": "1"},
                        "volumeSnapshotRef": ref,
                    },
                ),
            ):
                self.client.create(
                    resource, {"apiVersion": f"{GROUP}/v1", "kind": kind, "metadata": meta, "spec": content}
                )
        self.client.create("persistentvolumeclaims", claim)
        self.client.patch("restores.velero.io", "velero", name, {"status": {"phase": "Completed"}})

    def on_change(self, change: Any) -> None:
        if (
            change.resource == CONTENTS
            and change.type == "DELETED"
            and change.new["spec"]["deletionPolicy"] == "Delete"
        ):
            self.deleted_data.append(change.new["metadata"]["name"])


def velero_crd(kind: str) -> Obj:
    plural = f"{kind.lower()}s"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    spec = {
        "group": "velero.io",
        "scope": "Namespaced",
        "names": {"kind": kind, "plural": plural, "singular": kind.lower()},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
    }
    meta = {"name": f"{plural}.velero.io"}
    return {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": meta, "spec": spec}


@pytest.mark.parametrize("files", [False, True], ids=["volume-snapshots", "files"])
def test_a_newer_backup_of_velero_is_restored_and_survives(backed_up: bytes, files: bool) -> None:
    world = world_from_bytes(backed_up)
    velero = Velero(world, files=files)
    world.subscribe(velero.on_change)
    old = everything(world)
    backup = read_newest_backup(velero, view(world))
    assert backup is not None
    assert backup.label == "backup.velero.io/daily"
    result = perform(restore.plan_drill(velero, view(world), backup), backup, velero, lambda _: None)
    assert isinstance(result, Result)
    assert result.verdict == ("failed" if files else "starts"), result.summary
    assert ("file system backups" in result.summary) is files
    assert isinstance(clean_up(velero, NAMESPACE, NAME, lambda _: None), Done)
    assert everything(world) == old
    assert velero.deleted_data == []
    assert world.reader.list("restores.velero.io") == []


@pytest.mark.parametrize(
    ("files", "code", "report"),
    [
        ({"data/lost+found/1": "x", "data/pgdata/.keep": ""}, restored_pod.EMPTY, ["data", "wal"]),
        ({"wal/1": "x"}, 0, ["data"]),
        ({"data/pgdata/PG_VERSION": "17", "wal/1": "x"}, 0, []),
    ],
)
def test_the_inspection_finds_empty_volumes(
    tmp_path: Path, files: dict[str, str], code: int, report: list[str]
) -> None:
    for name, content in {"report": "", "data/.empty": "", "wal/.empty": "", **files}.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(content)
    assert subprocess.call(["sh", "-c", restored_pod.INSPECT, "report", "data", "wal"], cwd=tmp_path) == code
    assert (tmp_path / "report").read_text().splitlines() == [f"volume {name} is empty" for name in report]


@pytest.mark.parametrize(
    ("ended", "verdict", "reason"),
    [
        ({"exitCode": restored_pod.EMPTY}, "failed", "volumes are empty"),
        ({"exitCode": 0, "message": "volume data is empty\n"}, "starts", "but volume data is empty"),
        ({"exitCode": restored_pod.CONNECTED}, None, "does not enforce NetworkPolicies"),
    ],
)
def test_a_passing_check_does_not_overrule_the_inspection(
    backed_up: bytes, ended: Obj, verdict: str | None, reason: str
) -> None:
    class Inspected(Writer):
        def read(self, ref: Any) -> Obj | None:
            obj = super().read(ref)
            if obj is None or ref != drill.pod:
                return obj
            first = {"name": obj["spec"]["initContainers"][0]["name"], "state": {"terminated": ended}}
            return {**obj, "status": {**obj["status"], "initContainerStatuses": [first]}}

    world = world_from_bytes(backed_up)
    drill, backup = plan(world)
    result = perform(drill, backup, Inspected(world), lambda _: None, lambda _: "")
    assert getattr(result, "verdict", None) == verdict
    assert reason in result.reason


def test_a_snapshot_that_the_storage_has_lost_fails_at_once_although_it_says_ready(backed_up: bytes) -> None:
    world = world_from_bytes(backed_up)
    drill, backup = plan(world)
    for ref, obj in drill.objects:
        if ref.resource == CONTENTS:
            obj["spec"]["source"]["snapshotHandle"] = "lost"
    began = world.now
    result = perform(drill, backup, ClusterWriter(WorldTransport(world)), lambda _: None)
    assert result.verdict == "failed"
    assert "can not find snapshot" in result.reason
    assert world.now - began < 2 * MINUTE


@pytest.mark.parametrize("why", ["terminating", "scaled away"])
def test_the_newest_snapshot_is_not_always_the_newest_backup(backed_up: bytes, why: str) -> None:
    world = world_from_bytes(backed_up)
    if why == "terminating":
        world.client().delete(SNAPSHOTS, NAMESPACE, "nightly-1")
    else:
        world.client().patch("statefulsets.apps", NAMESPACE, NAME, {"spec": {"replicas": 1}})
    assert plan(world)[1].ordinal == 0
