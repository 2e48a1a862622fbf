"""Changes of live workloads against a real Kubernetes control plane, see control_plane.py."""

import json
import re
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from tests.change.cluster import statefulset
from tests.real.control_plane import MERGE, ApiServer, control_plane, is_installed

from quorate.cli.main import main

pytestmark = pytest.mark.skipif(not is_installed(), reason="tools/kubernetes.sh has not been run")
SETS, PODS = "/apis/apps/v1/namespaces/shop/statefulsets", "/api/v1/namespaces/shop/pods"
Run = Callable[..., tuple[int, str]]


@pytest.fixture(scope="module")
def kubernetes(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[ApiServer, Path]]:
    folder = tmp_path_factory.mktemp("kubernetes")
    with control_plane(folder) as server:
        server.send("POST", "/api/v1/namespaces", {"metadata": {"name": "shop"}})
        # Applied as GitOps tools and kubectl --server-side do: their next update must meet no conflict.
        path = f"{SETS}/db?fieldManager=kubectl&fieldValidation=Strict"
        assert server.send("PATCH", path, statefulset(), "application/apply-patch+yaml")
        until(lambda: ready(server) == 3)
        yield server, folder / "kubeconfig"


@pytest.fixture
def run(kubernetes: tuple[ApiServer, Path], capsys: pytest.CaptureFixture[str]) -> Run:
    def run(*words: str) -> tuple[int, str]:
        with pytest.raises(SystemExit) as ended:
            main([*words, "-n", "shop", "--kubeconfig", str(kubernetes[1]), *["--yes"] * ("-o" not in words)])
        out, err = capsys.readouterr()
        return int(ended.value.code or 0), out + err

    return run


def until(holds: Callable[[], bool]) -> None:
    for _ in range(600):
        if holds():
            return
        time.sleep(0.3)
    pytest.fail("it took too long")


def the_set(server: ApiServer) -> Any:
    found = server.send("GET", f"{SETS}/db")
    assert found is not None
    return found


def ready(server: ApiServer) -> int:
    return int(the_set(server).get("status", {}).get("readyReplicas") or 0)


def uids(server: ApiServer) -> dict[str, str]:
    return {p["metadata"]["name"]: p["metadata"]["uid"] for p in server.list(PODS)}


def test_resize_restarts_no_pod_and_the_next_apply_meets_no_conflict(
    kubernetes: tuple[ApiServer, Path], run: Run
) -> None:
    server, _ = kubernetes
    before = uids(server)
    code, output = run("resize", "sts/db", "--storage", "2Gi")
    assert code == 0, output
    assert uids(server) == before
    now = the_set(server)
    assert now["spec"]["volumeClaimTemplates"][0]["spec"]["resources"]["requests"] == {"storage": "2Gi"}
    assert {m["manager"] for m in now["metadata"]["managedFields"]} == {"kubectl", "kube-controller-manager"}
    again = statefulset(replicas=3, volumeClaimTemplates=now["spec"]["volumeClaimTemplates"], minReadySeconds=1)
    assert server.send("PATCH", f"{SETS}/db?fieldManager=kubectl", again, "application/apply-patch+yaml")


def test_a_bad_canary_stops_the_rollout_and_an_abort_brings_it_back(
    kubernetes: tuple[ApiServer, Path], run: Run
) -> None:
    server, _ = kubernetes
    before = uids(server)
    code, output = run("rollout", "sts/db", "--image", "bad:2", "--timeout", "3s", "--min-ready", "0s")
    assert code == 1, output
    assert "db-2 is ready with the new revision" in output
    changed = {name for name, uid in uids(server).items() if before[name] != uid}
    assert changed == {"db-2"}
    code, output = run("rollout", "abort", "sts/db")
    assert code == 0, output
    assert {p["spec"]["containers"][0]["image"] for p in server.list(PODS)} == {"db:1"}
    assert ready(server) == 3


def lead(server: ApiServer, leader: str) -> None:
    for name in uids(server):
        labels = {"role": "primary" if name == leader else "replica"}
        assert server.send("PATCH", f"{PODS}/{name}", {"metadata": {"labels": labels}}, MERGE)


def images(server: ApiServer) -> list[str]:
    return [p["spec"]["containers"][0]["image"] for p in server.list(PODS)]


def lose(server: ApiServer, name: str) -> None:
    old = uids(server)[name]
    assert server.send("DELETE", f"{PODS}/{name}")
    until(lambda: uids(server).get(name, old) != old and ready(server) == 3)


def test_the_canary_is_below_the_leader_and_an_abort_leaves_the_leader_alone(
    kubernetes: tuple[ApiServer, Path], run: Run
) -> None:
    server, _ = kubernetes
    lead(server, "db-2")
    before, strategy = uids(server), the_set(server)["spec"]["updateStrategy"]
    code, output = run("rollout", "sts/db", "--image", "db:2", "--min-ready", "0s", "--canary")
    assert code == 0, output
    assert images(server) == ["db:1", "db:2", "db:1"]
    lose(server, "db-0")
    assert images(server) == ["db:1", "db:2", "db:1"]
    code, output = run("rollout", "abort", "sts/db")
    assert code == 0, output
    assert images(server) == ["db:1"] * 3
    assert (uids(server)["db-2"], the_set(server)["spec"]["updateStrategy"]) == (before["db-2"], strategy)


def test_the_holder_of_a_lease_goes_last_within_its_budget(kubernetes: tuple[ApiServer, Path], run: Run) -> None:
    server, _ = kubernetes
    lead(server, "")
    renewed = time.strftime("%Y-%m-%dT%H:%M:%S.000000Z", time.gmtime())
    lease = {"holderIdentity": "db-1_7c1e", "renewTime": renewed, "leaseDurationSeconds": 3600}
    leases, budgets = (
        f"/apis/{group}/v1/namespaces/shop/{name}"
        for group, name in (("coordination.k8s.io", "leases"), ("policy", "poddisruptionbudgets"))
    )
    assert server.send("POST", leases, {"metadata": {"name": "db"}, "spec": lease})
    budget = {"selector": {"matchLabels": {"app": "db"}}, "minAvailable": 3}
    assert server.send("POST", budgets, {"metadata": {"name": "db"}, "spec": budget})
    words = ("rollout", "sts/db", "--image", "db:2", "--min-ready", "0s", "--timeout", "1m")
    code, output = run(*words)
    assert (code, images(server)) == (1, ["db:1"] * 3), output
    assert "until pdb/db allows the restart of db-2" in output
    assert server.send("PATCH", f"{budgets}/db", {"spec": {"minAvailable": 2}}, MERGE)
    code, output = run(*words)
    assert code == 0, output
    assert re.findall(r"done +update (\S+)", output) == ["db-2", "db-0", "db-1"]
    assert images(server) == ["db:2"] * 3
    created = {p["metadata"]["name"]: p["metadata"]["creationTimestamp"] for p in server.list(PODS)}
    assert created["db-2"] <= created["db-0"] <= created["db-1"]
    until(lambda: (status := the_set(server)["status"])["currentRevision"] == status["updateRevision"])
    # Whoever applies the set meets no conflict with what the rollout has written.
    again = statefulset(
        **{f: the_set(server)["spec"][f] for f in ("volumeClaimTemplates", "template")},
        updateStrategy={"type": "RollingUpdate"},
    )
    assert server.send("PATCH", f"{SETS}/db?fieldManager=kubectl", again, "application/apply-patch+yaml")
    assert server.send("DELETE", f"{budgets}/db")


def test_a_claim_that_nobody_uses_is_found_and_deleted(kubernetes: tuple[ApiServer, Path], run: Run) -> None:
    server, _ = kubernetes
    assert server.send("PATCH", f"{SETS}/db/scale", {"spec": {"replicas": 2}}, "application/merge-patch+json")
    until(lambda: len(uids(server)) == 2 and the_set(server)["status"]["replicas"] == 2)
    code, output = run("claims", "-o", "json")
    assert code == 0, output
    assert [(c["name"], c["usedBy"], c["unusedSinceIs"]) for c in json.loads(output)["claims"]] == [
        ("data-db-2", [], "at least")
    ]
    code, output = run("claims", "backup", "data-db-2")
    assert code == 1
    assert "this cluster does not support VolumeSnapshots: back up PVC data-db-2 by other means" in output
    code, output = run("claims", "delete", "data-db-2")
    assert code == 0, output
    names = [c["metadata"]["name"] for c in server.list("/api/v1/namespaces/shop/persistentvolumeclaims")]
    assert names == ["data-db-0", "data-db-1"]


def test_members_get_a_further_volume(kubernetes: tuple[ApiServer, Path], run: Run) -> None:
    server, _ = kubernetes
    before = uids(server)
    code, output = run("resize", "sts/db", "--add-claim", "wal=1Gi:/wal")
    assert code == 0, output
    assert "db-0, db-1 restarted, at most 1 unavailable at once" in output
    assert not before.items() & uids(server).items()
    claims = server.list("/api/v1/namespaces/shop/persistentvolumeclaims")
    assert {c["metadata"]["name"] for c in claims} >= {"wal-db-0", "wal-db-1"}
    assert ready(server) == 2
