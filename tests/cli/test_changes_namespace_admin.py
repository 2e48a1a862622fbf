"""The commands, run to their end by a user who has the role admin in one namespace and nothing else."""

from collections.abc import Iterator
from typing import Any

import pytest
from tests.change.cluster import NAMESPACE, statefulset
from tests.cli.test_main_options import Result, Run

from quorate.cli.main import main
from quorate.kube import Obj
from quorate.kube.names import ZONE
from quorate.sources.cluster.writer import ClusterTransport
from quorate.testing import Cluster

BINDING = {
    "apiVersion": "rbac.authorization.k8s.io/v1",
    "kind": "RoleBinding",
    "metadata": {"name": "team", "namespace": NAMESPACE},
    "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "admin"},
    "subjects": [{"kind": "User", "name": "ann"}],
}


def database() -> Obj:
    """Return a replica set whose pods need labels of nodes."""
    obj = statefulset()
    obj["spec"]["volumeClaimTemplates"][0]["spec"]["storageClassName"] = "topology-aware"
    pod = obj["spec"]["template"]["spec"]
    pod["containers"][0] |= {"image": "mongo:7.0.14", "command": ["mongod", "--replSet", "rs", "--bind_ip_all"]}
    spread = {"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule"}
    pod["topologySpreadConstraints"] = [{**spread, "labelSelector": obj["spec"]["selector"]}]
    return obj


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Iterator[Cluster]:
    with Cluster(authorization="rbac") as made:
        made.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        headless = {"clusterIP": "None", "selector": {"app": "db"}}
        made.apply({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "db"}, "spec": headless}, NAMESPACE)
        made.apply([BINDING, database()])
        made.advance("5m")
        monkeypatch.setenv("KUBECONFIG", str(made.kubeconfig))
        monkeypatch.setattr(ClusterTransport, "wait", lambda _, by: made.advance("10s"))
        monkeypatch.setattr(ClusterTransport, "now", lambda _: made.world.now)
        yield made


@pytest.fixture
def run(cluster: Cluster, capsys: pytest.CaptureFixture[str]) -> Run:
    def run(line: str) -> Result:
        scope = () if line.startswith("drain") else ("-n", NAMESPACE)
        with pytest.raises(SystemExit) as ended:
            main([*line.split(), *scope, "--as", "ann"])
        return Result(int(ended.value.code or 0), *capsys.readouterr())

    return run


@pytest.fixture
def writes(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    paths = []
    send = ClusterTransport.request

    def request(self: ClusterTransport, method: str, path: str, query: dict[str, str], *more: Any) -> Any:
        if method != "GET" and "dryRun" not in query:
            paths.append(path)
        return send(self, method, path, query, *more)

    monkeypatch.setattr(ClusterTransport, "request", request)
    return paths


@pytest.mark.parametrize(
    ("line", "changed", "expected"),
    [
        ("rollout sts/db --image mongo:7.0.15", "pod/db-0", "mongo:7.0.15"),
        ("resize sts/db --storage 2Gi", "pvc/data-db-0", "2Gi"),
        ("resize sts/db --add-claim logs=1Gi:/logs", "pvc/logs-db-0", "Bound"),
        ("resize sts/db --replicas 4", "pod/db-3", "Running"),
    ],
)
def test_a_change_runs_and_names_what_was_not_checked(
    cluster: Cluster, run: Run, line: str, changed: str, expected: str
) -> None:
    result = run(f"{line} --yes")
    assert result.code == 0, result.out + result.err
    assert expected in str(cluster.get(changed, NAMESPACE)["status"])
    for resource in ("nodes", "storageclasses", "persistentvolumes"):
        assert f"cannot list {resource} (forbidden), so it was not checked" in result.out


def test_what_needs_cluster_rights_is_refused_before_any_write(run: Run, writes: list[str]) -> None:
    options = ("--storage-class retained", "--storage 500Mi", "--zone zone-a", "--adopt old", "--replicas 2")
    of_claims = ("claims restore-test sts/db", "claims backup data-db-0")
    for line in (*(f"resize sts/db {option}" for option in options), "drain node-1", *of_claims):
        result = run(f"{line} --yes")
        assert result.code != 0
        assert "which no role in a namespace gives" in result.out + result.err, line
    assert not writes


def test_an_old_claim_cannot_be_set_aside(cluster: Cluster, run: Run, writes: list[str]) -> None:
    spec = statefulset()["spec"]["volumeClaimTemplates"][0]["spec"]
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data-db-3"}, "spec": spec}
    cluster.apply(claim, NAMESPACE)
    cluster.advance("1m")
    assert "permission to patch persistentvolumes" in run("resize sts/db --replicas 4 --yes").out
    assert not writes


def test_a_class_without_expansion_is_found_by_a_dry_run(cluster: Cluster, run: Run, writes: list[str]) -> None:
    storage_class = cluster.get("storageclass/topology-aware")
    cluster.apply({**storage_class, "metadata": {"name": "topology-aware"}, "allowVolumeExpansion": False})
    result = run("resize sts/db --storage 2Gi --yes")
    assert result.code == 1
    assert "PVC data-db-0 cannot be expanded" in result.out
    assert not writes


def test_the_simulation_still_refuses(cluster: Cluster, run: Run, writes: list[str]) -> None:
    quota = {"hard": {"requests.storage": "4Gi"}}
    cluster.apply({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "q"}, "spec": quota}, NAMESPACE)
    cluster.advance("1m")
    assert "exceeded quota" in run("resize sts/db --storage 2Gi --yes").out
    assert not writes


def test_the_commands_that_read(run: Run) -> None:
    audited = run("audit --check class-cannot-grow --jobs 1")
    assert "storageclasses.storage.k8s.io: forbidden" in audited.out
    for line in ("status", "diagnose", "claims"):
        result = run(line)
        assert result.code == 0, result.out + result.err


def test_backups_that_may_not_be_listed_are_unknown(run: Run) -> None:
    listed = run("claims --all").out
    assert "unknown" in listed
    assert "none found" not in listed
