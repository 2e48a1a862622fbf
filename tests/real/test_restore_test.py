"""A restore drill against a real Kubernetes control plane, see control_plane.py."""

import json
import time
from collections.abc import Callable
from pathlib import Path

import pytest
from tests.change.cluster import statefulset
from tests.real.control_plane import SNAPSHOTS, ApiServer, control_plane, is_installed

from quorate.cli.main import main
from quorate.simulator.nodes.csi.snapshotter import volume_snapshot_crds

pytestmark = pytest.mark.skipif(not is_installed(), reason="tools/kubernetes.sh has not been run")
CLUSTER_WIDE = ("/api/v1/persistentvolumes", "/api/v1/namespaces", f"{SNAPSHOTS}/volumesnapshotcontents")


def test_a_backup_is_restored_and_nothing_is_left(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    with control_plane(tmp_path) as server:
        for crd in volume_snapshot_crds():
            assert server.send("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", crd)
        server.send("POST", "/api/v1/namespaces", {"metadata": {"name": "shop"}})
        server.send("POST", "/apis/apps/v1/namespaces/shop/statefulsets", statefulset(replicas=1))
        back_up(server)
        path = f"{SNAPSHOTS}/namespaces/shop/volumesnapshots/nightly"
        until(lambda: ((server.send("GET", path) or {}).get("status") or {}).get("readyToUse"))
        before = names(server)
        with pytest.raises(SystemExit) as ended:
            words = [
                "claims",
                "restore-test",
                "sts/db",
                "-n",
                "shop",
                "--yes",
                "-o",
                "json",
                "--check-command",
                "test $POD = db-0",
            ]
            main([*words, "--kubeconfig", str(tmp_path / "kubeconfig")])
        out, err = capsys.readouterr()
        assert ended.value.code == 0, err
        assert json.loads(out)["restoreTest"]["verdict"] == "restorable"
        assert names(server) == before


def back_up(server: ApiServer) -> None:
    """Create a VolumeSnapshot of the first member, with its content."""
    ref = {"name": "nightly", "namespace": "shop"}
    source = {"source": {"persistentVolumeClaimName": "data-db-0"}}
    obj = {"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshot", "metadata": ref, "spec": source}
    until(lambda: server.send("POST", f"{SNAPSHOTS}/namespaces/shop/volumesnapshots", obj))
    spec = {
        "deletionPolicy": "Delete",
        "driver": "disk.test",
        "source": {"snapshotHandle": "1"},
        "volumeSnapshotRef": ref,
    }
    content = {**obj, "kind": "VolumeSnapshotContent", "metadata": {"name": "nightly"}, "spec": spec}
    assert server.send("POST", f"{SNAPSHOTS}/volumesnapshotcontents", content)


def names(server: ApiServer) -> dict[str, list[str]]:
    return {path: sorted(o["metadata"]["name"] for o in server.list(path)) for path in CLUSTER_WIDE}


def until(holds: Callable[[], object]) -> None:
    for _ in range(600):
        if holds():
            return
        time.sleep(0.3)
    pytest.fail("it took too long")
