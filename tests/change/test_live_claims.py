"""The commands of quorate claims go through the session: they show what is final, ask, lock, and leave Events."""

from collections.abc import Callable, Iterator

import pytest
from tests.change.cluster import NAMESPACE, statefulset

from quorate.cli.main import main
from quorate.engine.report import ChangePrinter
from quorate.kube.stateful_sets import RECORD_LABEL
from quorate.model.fix import new_object
from quorate.sources.cluster.connect import connect
from quorate.sources.cluster.writer import ClusterTransport
from quorate.testing import Cluster

Run = Callable[..., tuple[int, str]]


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Iterator[Cluster]:
    """StatefulSet db was scaled from 3 to 1."""
    with Cluster(nodes=1, tls=False) as made:
        made.apply(new_object("v1", "Namespace", NAMESPACE))
        for replicas in (3, 1):
            made.apply(statefulset(replicas=replicas))
            made.advance("3m")
        monkeypatch.setattr(ClusterTransport, "wait", lambda *_: made.advance("2s"))
        yield made


@pytest.fixture
def claims(cluster: Cluster, capsys: pytest.CaptureFixture[str]) -> Run:
    def run(*words: str) -> tuple[int, str]:
        with pytest.raises(SystemExit) as ended:
            main(["claims", *words, "-n", NAMESPACE, "--kubeconfig", str(cluster.kubeconfig)])
        return int(ended.value.code or 0), " ".join("".join(capsys.readouterr()).split())

    return run


def test_a_deletion_holds_the_lock_and_prints_how_to_restore_also_if_the_next_one_stops(
    cluster: Cluster, claims: Run, monkeypatch: pytest.MonkeyPatch
) -> None:
    def step(_: ChangePrinter, event) -> None:
        assert cluster.get("configmap/quorate-change-db", NAMESPACE)
        if event.text == "delete PVC data-db-1":
            cluster.apply(statefulset(replicas=1, ordinals={"start": 2}))

    monkeypatch.setattr(ChangePrinter, "step", step)
    code, out = claims("delete", "data-db-1", "data-db-2", "--yes")
    assert code == 1
    assert "cannot be undone" in out
    assert "uses PVC data-db-2" in out
    assert out.count("to restore the data") == 1
    assert not cluster.get("configmap/quorate-change-db", NAMESPACE)
    reasons = {event["reason"] for event in connect(cluster.kubeconfig).list("events", NAMESPACE)}
    assert {"CreateVolumeSnapshot", "DeletePersistentVolumeClaim", "ChangeStopped"} <= reasons


def test_an_unfinished_change_prevents_a_deletion_but_no_backup_or_mark(cluster: Cluster, claims: Run) -> None:
    record = new_object("v1", "ConfigMap", "quorate-change-db", NAMESPACE)
    record["metadata"]["labels"] = {RECORD_LABEL: "scale"}
    cluster.apply(record)
    code, out = claims("delete", "data-db-2", "--yes")
    assert code == 1
    assert "of statefulset/db is in progress" in out
    assert [claims(verb, "data-db-2")[0] for verb in ("backup", "mark", "unmark")] == [0, 0, 0]


def test_a_restore_test_verifies_its_isolation_whatever_the_options(claims: Run) -> None:
    assert claims("backup", "data-db-0")[0] == 0
    code, out = claims("restore-test", "sts/db", "--no-network-test", "--dry-run")
    assert code == 0
    assert "create pod/network-test" in out


def test_the_source_of_a_clone_that_waits_for_its_pod_is_kept(cluster: Cluster, claims: Run) -> None:
    source = {"kind": "PersistentVolumeClaim", "name": "data-db-2"}
    spec = {**statefulset()["spec"]["volumeClaimTemplates"][0]["spec"], "storageClassName": "topology-aware"}
    cluster.apply(
        {**new_object("v1", "PersistentVolumeClaim", "copy", NAMESPACE), "spec": {**spec, "dataSource": source}}
    )
    code, out = claims("delete", "data-db-2", "--no-backup", "--yes")
    assert code == 1
    assert "copy uses PVC data-db-2" in out
