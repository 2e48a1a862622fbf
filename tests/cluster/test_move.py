"""`quorate resize` moves databases to new volumes while a client writes, and is disturbed in that.

For the figures: ARGS='-n 4 -rP -k figures', on an idle machine. A write that waits for the processor counts as a pause.
"""

import json
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryFile

import pytest
import yaml
from tests.cluster.cluster import WORKLOADS, Cluster, eventually
from tests.cluster.databases import MANIFESTS, SLOW_RSYNC, Database, filled

from quorate.change.copy_jobs import PURPOSE
from quorate.change.rebind import is_held
from quorate.engine.restarts import DNS_SECONDS
from quorate.kube.names import ZONE
from quorate.kube.objects import name_of

pytestmark = pytest.mark.lab  # for its StorageClasses

SINGLE, ZONAL = "postgresql-single", "topology-aware"
MOVE = ("--storage-class", ZONAL)
SLOW_MOVE = (*MOVE, "--copy-image", SLOW_RSYNC)
LIMITED_MOVE = ("--storage-class", "limited", "--storage", "160Mi", "--copy-image", SLOW_RSYNC)


class Resize(subprocess.Popen):
    output = ""


@contextmanager
def resizing(db: Database, *words: str, code: int = 0) -> Iterator[Resize]:
    """Run `quorate resize` during the block. Then wait for it, and demand this exit code."""
    command = [sys.executable, "-m", "quorate", "resize", *words, f"statefulset/{db.name}", "-n", db.namespace, "--yes"]
    with TemporaryFile("w+") as file, Resize(command, stdout=file, stderr=file) as process:
        try:
            yield process
            process.wait(1200)
        finally:
            process.kill()
            file.seek(0)
            print("$ quorate resize", *words, "\n" + (output := file.read()), flush=True)
    process.output = " ".join(output.split())
    assert process.returncode == code


def resize(db: Database, *words: str, code: int = 0) -> str:
    with resizing(db, *words, code=code) as process:
        pass
    return process.output


@contextmanager
def losing_nothing(db: Database, what: str) -> Iterator[None]:
    """Write during the block. Afterwards all acknowledged writes must be there, and each member must have the ballast."""
    with db.writing() as writes:
        began = time.monotonic()
        yield
        took, group = time.monotonic() - began, db.healthy()
    print(f"FIGURES {db.manifest}, {what} in {took:.0f} s: {writes}", flush=True)
    assert not writes.lost
    assert {db.digest(member.name) for member in group.members} == {db.ballast}


def assert_has(db: Database, names: set[str], storage_class: str, size: str) -> None:
    """Demand these PVCs and no others, a template like them, and nothing left of the change."""
    eventually(lambda: set(db.claims()) == names, 60)
    [template] = db.get("statefulset", db.name)["spec"]["volumeClaimTemplates"]
    for spec in (*db.claims().values(), template["spec"]):
        assert (spec.get("storageClassName", "standard"), spec["resources"]["requests"]) == (
            storage_class,
            {"storage": size},
        )
    for claim in db.claims().values():
        assert db.volumes()[claim["volumeName"]]["spec"]["persistentVolumeReclaimPolicy"] == "Delete"
    eventually(lambda: "quorate-" not in db.kubectl("get", "configmaps,jobs,pods,secrets", "-o", "name"), 60)
    assert not any(pod["metadata"].get("finalizers") for pod in db.get("pods")["items"])


@contextmanager
def moved(db: Database, what: str, storage_class: str = ZONAL, size: str = "1Gi") -> Iterator[None]:
    """Demand that the block gives all PVCs new volumes, and keeps the old ones."""
    old = db.claims()
    with losing_nothing(db, what):
        yield
    assert_has(db, set(old), storage_class, size)
    for volume in (db.volumes()[claim["volumeName"]] for claim in old.values()):
        assert (volume["status"]["phase"], volume["spec"]["persistentVolumeReclaimPolicy"]) == ("Released", "Retain")
        assert sum(file.stat().st_size for file in Path(volume["spec"]["local"]["path"]).rglob("*")) > 10_000_000


@contextmanager
def aborted(db: Database, what: str) -> Iterator[None]:
    """Abort after the block, and demand that all is as before it."""
    old, spec = db.claims(), db.get("statefulset", db.name)["spec"]
    with losing_nothing(db, what):
        yield
        resize(db, "abort")
    assert_has(db, set(old), "standard", "1Gi")
    assert (db.claims(), db.get("statefulset", db.name)["spec"]) == (old, spec)


def copying(db: Database, kind: str) -> dict:
    """Wait until the "first" or the "final" copy runs, and return its pod."""

    def running() -> dict | None:
        objects = db.get("jobs,pods")["items"]
        jobs = [
            o["metadata"]["uid"]
            for o in objects
            if o["metadata"].get("annotations", {}).get(PURPOSE, "").startswith(kind)
        ]
        pods = (
            o for o in objects if o["kind"] == "Pod" and o["metadata"].get("labels", {}).get("controller-uid") in jobs
        )
        return next((pod for pod in pods if pod["status"]["phase"] == "Running"), None)

    return eventually(running, 400)


def kill_while_copying(db: Database, kind: str) -> None:
    with resizing(db, *SLOW_MOVE, code=-9) as process:
        copying(db, kind)
        process.kill()
    assert any(map(is_held, db.get("pods")["items"])) == (kind == "final")


def kill_without_a_claim(db: Database, members: int = 1) -> None:
    """Kill it as soon as the PVCs of so many members have been deleted."""
    names, columns = set(db.claims()), "jsonpath={.type} {.object.metadata.name}{'\\n'}"
    watch = [
        "kubectl",
        "-n",
        db.namespace,
        "get",
        "pvc",
        "-w",
        "--output-watch-events",
        "--request-timeout=10m",
        "-o",
        columns,
    ]
    with subprocess.Popen(watch, stdout=subprocess.PIPE, text=True) as events, resizing(db, *MOVE, code=-9) as process:
        deletions = (line for line in events.stdout if line.split()[0] == "DELETED" and line.split()[1] in names)
        for _ in range(members):
            next(deletions)
        process.kill()
        events.kill()
    assert any(map(is_held, db.get("pods")["items"]))


KILLS: dict[str, Callable[[Database], None]] = {
    "first-copy": lambda db: kill_while_copying(db, "first"),
    "stopped": lambda db: kill_while_copying(db, "final"),
    "no-claim": kill_without_a_claim,
}


@pytest.fixture
def single(cluster: Cluster) -> Iterator[Database]:
    with filled(cluster, SINGLE) as db:
        yield db


@pytest.mark.parametrize("manifest", MANIFESTS)
def test_figures_of_a_move_a_shrink_a_switchover_and_stopping_everything(cluster: Cluster, manifest: str) -> None:
    with filled(cluster, manifest) as db:
        for what, words, size in (("move", MOVE, "1Gi"), ("shrink", ("--storage", "512Mi"), "512Mi")):
            with moved(db, what, size=size):
                output = resize(db, *words)
            assert output.count("done switch over") == (manifest != SINGLE)
        if manifest != SINGLE:
            time.sleep(DNS_SECONDS)  # as Quorate waits, too
            with losing_nothing(db, "one switchover"):
                db.switch_over()
        with db.writing() as writes:
            began = time.monotonic()
            db.stop_and_copy("standard")
            db.healthy()
        print(f"FIGURES {manifest}, stopping everything to copy in {time.monotonic() - began:.0f} s: {writes}")


@pytest.mark.parametrize("point", KILLS)
def test_killed_and_resumed(single: Database, point: str) -> None:
    with moved(single, f"killed ({point}) and resumed"):
        KILLS[point](single)
        resize(single, "resume")


@pytest.mark.parametrize("point", KILLS)
def test_killed_and_aborted(single: Database, point: str) -> None:
    with aborted(single, f"killed ({point}) and aborted"):
        KILLS[point](single)


def test_a_group_with_moved_members_is_aborted_or_resumed_after_a_kill(cluster: Cluster) -> None:
    with filled(cluster, "etcd") as db:
        with aborted(db, "killed at the last member and aborted"):
            kill_without_a_claim(db, members=3)
        with moved(db, "killed at the second member and resumed"):
            kill_without_a_claim(db, members=2)
            resize(db, "resume")


def test_a_full_volume_stops_the_move_before_the_member(single: Database) -> None:
    uid = single.get("pod", "pg-0")["metadata"]["uid"]
    with aborted(single, "a full volume"):
        assert "does not fit into 40Mi" in resize(single, "--storage-class", "limited", "--storage", "40Mi", code=1)
        with resizing(single, *LIMITED_MOVE, code=1) as process:
            waste = "cd /new/data; mkdir lost+found; cat /dev/zero >lost+found/waste || true"  # rsync leaves it there
            single.exec(name_of(copying(single, "first")), "sh", "-ec", waste)
        assert "No space left on device" in process.output
    assert single.get("pod", "pg-0")["metadata"]["uid"] == uid


def test_data_that_outgrows_the_volume_between_the_copies_stays_on_the_old_one(single: Database) -> None:
    with aborted(single, "outgrown between the copies"):
        with resizing(single, *LIMITED_MOVE, code=-9) as process:
            copying(single, "first")
            process.kill()
        single.kubectl("wait", "--for=condition=Complete", "jobs", "--all", "--timeout=3m")
        single.fill(60)
        output = resize(single, "resume", code=1)
        assert "No space left on device" in output
        assert "start pg-0 on its old volume" in output
        single.healthy()


@pytest.mark.parametrize("outcome", [aborted, moved])
def test_the_member_starts_again_if_the_final_copy_is_deleted(single: Database, outcome: Callable) -> None:
    with outcome(single, f"final copy deleted, {outcome.__name__}"):
        with resizing(single, *SLOW_MOVE, code=1) as process:
            single.kubectl("delete", "pod", name_of(copying(single, "final")))
        assert "the copy of pg-0 has failed" in process.output
        single.healthy()
        if outcome is moved:
            resize(single, "resume")


def test_an_image_that_cannot_be_pulled_stops_no_member(single: Database) -> None:
    uid = single.get("pod", "pg-0")["metadata"]["uid"]
    with aborted(single, "no image"):
        assert "pass --copy-image" in resize(single, *MOVE, "--copy-image", "missing.invalid/rsync:1", code=1)
    assert single.get("pod", "pg-0")["metadata"]["uid"] == uid


def test_a_node_that_is_lost_during_the_final_copy_leaves_the_way_back(cluster: Cluster) -> None:
    """It powers a node off, so run it alone."""
    node = name_of(json.loads(cluster.kubectl("get", "nodes", "-o", "json"))["items"][-1])
    pinned = {"      containers:": f"      nodeSelector: {{kubernetes.io/hostname: {node}}}\n      containers:"}
    with filled(cluster, SINGLE, pinned) as db:
        writer = yaml.safe_load((WORKLOADS / "writer.yaml").read_text())
        cluster.need_images(json.dumps(writer))
        db.create({**writer, "spec": {**writer["spec"], "nodeName": "node1"}})
        with aborted(db, "node lost"):
            try:
                with resizing(db, *SLOW_MOVE, code=1):
                    copying(db, "final")
                    cluster.node(node, "poweroff")
            finally:
                cluster.node(node, "poweron")


@pytest.mark.parametrize(("manifest", "pod"), [(SINGLE, "pg-0"), ("etcd", "etcd-1")], ids=["as-user", "as-root"])
def test_a_member_moves_to_another_zone(cluster: Cluster, manifest: str, pod: str) -> None:
    with filled(cluster, manifest, {"accessModes:": f"storageClassName: {ZONAL}\n      accessModes:"}) as db:

        def zone() -> str:
            return db.get("node", db.get("pod", pod)["spec"]["nodeName"])["metadata"]["labels"][ZONE]

        old, other = db.claims(), "b" if zone() == "c" else "c"
        with losing_nothing(db, "another zone"):
            resize(db, "--zone", other if manifest == SINGLE else f"{pod}={other}")
        assert zone() == other
        assert [name for name, claim in db.claims().items() if claim != old[name]] == [f"data-{pod}"]
        assert_has(db, set(old), ZONAL, "1Gi")


@pytest.mark.parametrize("manifest", ["patroni", "redis-sentinel"])
def test_replication_rebuilds_the_members(cluster: Cluster, manifest: str) -> None:
    with filled(cluster, manifest) as db:
        with moved(db, "rebuild"):
            output = resize(db, *MOVE, "--method", "rebuild")
        assert output.count("done switch over") == 1
        assert "start copying" not in output


def test_the_copy_meets_the_restricted_pod_security_level(single: Database) -> None:
    with moved(single, "restricted"):
        single.kubectl("label", "namespace", single.namespace, "pod-security.kubernetes.io/enforce=restricted")
        resize(single, *MOVE)


def test_a_quota_needs_room_for_one_more_volume(cluster: Cluster) -> None:
    with filled(cluster, "etcd") as db:
        old = db.claims()
        db.kubectl("create", "quota", "storage", "--hard=requests.storage=3500Mi,persistentvolumeclaims=4")
        eventually(lambda: db.get("quota", "storage")["status"].get("used"))
        assert "quota" in resize(db, *MOVE, code=1)
        assert_has(db, set(old), "standard", "1Gi")
        assert db.claims() == old

        db.kubectl("patch", "quota", "storage", "-p", '{"spec": {"hard": {"requests.storage": "4Gi"}}}')
        eventually(lambda: db.get("quota", "storage")["status"]["hard"]["requests.storage"] == "4Gi")
        with moved(db, "a tight quota"):
            resize(db, *MOVE)
