"""`quorate rehearse --live` from end to end, with etcd."""

import json
import subprocess
import sys
from pathlib import Path

from tests.cluster.cluster import WORKLOADS, Cluster
from tests.envelopes import validated

from quorate.inputs.calibration import read_calibration
from quorate.rehearse.live.probe import IMAGE


def test_it_needs_the_label_then_observes_a_drill_calibrates_and_leaves_nothing(
    cluster: Cluster, namespace: str, tmp_path: Path
) -> None:
    def rehearse() -> subprocess.CompletedProcess[str]:
        live = ("--live", "--yes", "--keep-going", "--calibrate", "--config", str(tmp_path / "quorate.yaml"))
        drills = ("--drill", "pod-delete", "--drill", "volume-loss")
        command = [
            sys.executable,
            "-m",
            "quorate",
            "rehearse",
            "sts/etcd",
            "-n",
            namespace,
            *live,
            *drills,
            "-o",
            "json",
        ]
        return subprocess.run(command, capture_output=True, text=True, check=False)

    def objects() -> str:
        return cluster.kubectl("-n", namespace, "get", "pods,configmaps", "-o", "name")

    cluster.apply(namespace, WORKLOADS / "etcd.yaml")
    cluster.need_images(f"containers: [{{image: '{IMAGE}'}}]")
    cluster.wait_for_rollout(namespace)
    before, refused = objects(), rehearse()
    assert refused.returncode == 2 and "quorate.dev/rehearse=allowed" in refused.stderr

    cluster.kubectl("label", "namespace", namespace, "quorate.dev/rehearse=allowed")
    deleted, lost = validated(json.loads(rehearse().stdout))["drills"]
    observed = deleted["observed"]
    assert observed["acknowledged_writes"] > 0 and observed["lost_writes"] == 0 and observed["recovery"] > 0
    assert lost["observed"] is None and "--allow-data-loss" in lost["skipped"]
    assert read_calibration(tmp_path / "quorate.yaml").timings["statefulset/etcd"].pod_start is not None
    assert objects() == before
