"""`quorate watch indicators` on a simulated cluster: the values are what happened there."""

import json
import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from tests.e2e import troubles

from quorate.audit.reading import read_cluster
from quorate.cli.main import app
from quorate.kube.claims import VOLUME_ATTACHMENTS
from quorate.model.evidence import UnreadResource
from quorate.model.measurements import VolumeStats
from quorate.monitoring.indicators import INDICATORS
from quorate.monitoring.restore_drills import HISTORY, NEWEST
from quorate.sources.cluster.connect import connect
from quorate.testing.cluster import Cluster
from quorate.watch.indicators.from_objects import METHODS, measure_objects
from quorate.watch.indicators.measurement import Value


def stateful_set(cluster: Cluster, namespace: str, storage_class: str, replicas: int, **annotations: str) -> None:
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    claim = {
        "accessModes": ["ReadWriteOnce"],
        "storageClassName": storage_class,
        "resources": {"requests": {"storage": "1Gi"}},
    }
    templates = [{"metadata": {"name": "data", "annotations": troubles.sim(**annotations)}, "spec": claim}]
    troubles.stateful(cluster, namespace, troubles.template(), replicas=replicas, volumeClaimTemplates=templates)


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    """Half an hour old. `good` has a backup and a drill; `slow` had a rollout that was reverted; two sets never started."""
    with Cluster(nodes=2) as made:
        disks = {"provisioner": "disk.csi.sim.quorate.dev", "volumeBindingMode": "WaitForFirstConsumer"}
        made.apply({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "disks"}, **disks})
        stateful_set(made, "good", "standard", 1)
        stateful_set(made, "slow", "disks", 2, attach_after="42s")
        stateful_set(made, "broken", "disks", 1, fault="AttachFailed")
        stateful_set(made, "waiting", "missing", 1)
        for image in ("app:2", "app:3", "app:2"):
            made.advance("7m")
            troubles.reimaged(troubles.STS, image)(made, "slow")
        source = {"source": {"persistentVolumeClaimName": "data-db-0"}}
        snapshot = {"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshot", "metadata": {"name": "s"}}
        drill = {f"{NEWEST}db": json.dumps({"verdict": "restorable", "readySeconds": 70, "verifiedSeconds": 80})}
        history = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": HISTORY, "annotations": drill}}
        made.apply([{**snapshot, "spec": source}, history], "good")
        made.advance("9m")
        made.world.client().delete("persistentvolumeclaims", "slow", "data-db-1")
        yield made


def run(cluster: Cluster, *words: str) -> Any:
    return CliRunner().invoke(
        app, ["watch", "indicators", "--kubeconfig", str(cluster.kubeconfig), *words], env={"COLUMNS": None}
    )


def test_every_indicator_is_measured_or_says_by_what(cluster: Cluster) -> None:
    done = run(cluster, "-o", "json")
    rows = json.loads(done.stdout)["indicators"]
    assert done.exit_code == 1 and [row["id"] for row in rows] == [f"M{n}" for n in range(1, 16)]
    assert all(row["values"] or (row["gaps"] and row["needs"]) for row in rows)
    found = {row["id"]: {value["subject"]: value["value"] for value in row["values"]} for row in rows if row["values"]}

    def since(minutes: int) -> Any:
        return pytest.approx(minutes * 60 + 140, abs=150)  # the world's clock runs on while the test does

    assert found.keys() == METHODS.keys() - {"M13"}, "simulated kubelets have no file systems"
    assert found["M1"] == {"broken/db": 0, "waiting/db": 0, "good/db": 1, "slow/db": 1}
    assert found["M2"] == {"broken/db": 0, "slow/db": 1}
    assert found["M5"] == {"broken/db": None, "slow/db": None, "waiting/db": None, "good/db": since(9)}
    assert found["M6"] == {"slow/db": pytest.approx(2 / 3)}
    assert found["M7"] == {"slow": 1, "broken": 0, "good": 0, "waiting": 0}
    slow = {f"slow/db (data-db-{ordinal})": pytest.approx(42, abs=1) for ordinal in (0, 1)}
    assert found["M9"] == {"broken/db (data-db-0)": since(30), **slow}
    assert next(iter(found["M11"].items())) == ("waiting/db (db-0)", since(30))
    assert found["M14"] == {"good/db": 80}


def test_a_good_namespace_passes(cluster: Cluster) -> None:
    done = run(cluster, "-n", "good")
    assert done.exit_code == 0, done.output
    assert re.findall(r"^M\d+", done.stdout, re.M) == [indicator.id for indicator in INDICATORS]
    assert re.search(r"^M14 +Restore time +< 1h +80s +met\n.*: good/db 80s$", done.stdout, re.M)
    assert done.stdout.endswith("namespace good: 5 met, 3 nothing to measure, 7 not measurable here.\n")


def test_what_was_not_read_is_a_gap(cluster: Cluster) -> None:
    given = read_cluster(connect(cluster.kubeconfig, None), "slow")
    given = replace(given, volume_stats={("slow", "data-db-0"): VolumeStats(10, 90, 100, 0.9)}, unread_stats={})
    found = {
        m.indicator.id: m
        for m in measure_objects(replace(given, unread=[UnreadResource(VOLUME_ATTACHMENTS, "", "forbidden")]))
    }
    assert (found["M2"].result, found["M2"].gaps) == ("not-measurable", (f"{VOLUME_ATTACHMENTS}: forbidden",))
    assert found["M13"].missed == (Value("slow/db (data-db-0)", 0.9),)
    assert found["M13"].gaps == ("a kubelet does not report a claim",)


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (("--query", "M3=lag"), "with --prometheus URL"),
        (("--prometheus", "http://127.0.0.1:1", "--query", "M16=lag"), "write one of M1 to M15"),
        (("--prometheus", "http://127.0.0.1:1"), "no response"),
        (("--prometheus", "http://me:secret@127.0.0.1:1"), "not in the address"),
        (("-o", "html"), "no such output format"),
    ],
)
def test_bad_input_is_one_line(words: tuple[str, ...], message: str) -> None:
    error = str(CliRunner().invoke(app, ["watch", "indicators", *words]).exception)
    assert message in error and "secret" not in error and "\n" not in error


def test_the_page_says_what_the_api_tells() -> None:
    page = (Path(__file__).parents[3] / "docs" / "indicators.md").read_text(encoding="utf-8")
    rows = re.findall(r"^\| (M\d+) \| (.*?) \|", page.partition("## With Prometheus")[0], re.M)
    assert rows == [(i.id, METHODS[i.id].measures or i.measures) for i in INDICATORS if i.id in METHODS]
