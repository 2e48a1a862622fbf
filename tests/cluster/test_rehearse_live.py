"""`quorate rehearse --live` from end to end, with etcd."""

import json
import subprocess
import sys
from pathlib import Path

import pytest
from tests.cluster.cluster import WORKLOADS, Cluster, eventually
from tests.envelopes import validated

from quorate.inputs.calibration import read_calibration
from quorate.rehearse.live.probe import IMAGE

LABEL = "quorate.dev/rehearse=allowed"


@pytest.fixture
def command(cluster: Cluster, namespace: str) -> list[str]:
    cluster.apply(namespace, WORKLOADS / "etcd.yaml")
    cluster.need_images(f"containers: [{{image: '{IMAGE}'}}]")
    cluster.wait_for_rollout(namespace)
    return [sys.executable, "-m", "quorate", *f"rehearse sts/etcd -n {namespace} --live --yes --keep-going".split()]


def run(*command: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([*command, "-o", "json"], capture_output=True, text=True, check=False)


def objects(cluster: Cluster, namespace: str) -> str:
    return cluster.kubectl("-n", namespace, "get", "pods,configmaps", "-o", "name")


def test_it_needs_the_label_then_observes_a_drill_calibrates_and_leaves_nothing(
    cluster: Cluster, namespace: str, command: list[str], tmp_path: Path
) -> None:
    config = tmp_path / "quorate.yaml"
    command += ["--calibrate", "--config", str(config), "--drill", "pod-delete", "--drill", "volume-loss"]
    before, refused = objects(cluster, namespace), run(*command)
    assert refused.returncode == 2 and LABEL in refused.stderr

    cluster.kubectl("label", "namespace", namespace, LABEL)
    deleted, lost = validated(json.loads(run(*command).stdout))["drills"]
    observed = deleted["observed"]
    assert observed["acknowledgedWrites"] > 0 and observed["lostWrites"] == 0 and observed["recoverySeconds"] > 0
    assert lost["observed"] is None and "--allow-data-loss" in lost["skipped"]
    assert read_calibration(config).timings["statefulset/etcd"].pod_start is not None
    assert objects(cluster, namespace) == before


def test_a_second_call_restores_what_a_killed_one_has_left(
    cluster: Cluster, namespace: str, command: list[str]
) -> None:
    def replicas() -> str:
        return cluster.kubectl("-n", namespace, "get", "statefulset/etcd", "-o", "jsonpath={.spec.replicas}")

    cluster.kubectl("label", "namespace", namespace, LABEL)
    before = objects(cluster, namespace)
    with subprocess.Popen([*command, "--drill", "scale-down-up"]) as killed:
        try:
            eventually(lambda: replicas() == "2")
        finally:
            killed.kill()
    assert "quorate-probe" in objects(cluster, namespace)

    run(*command, "--drill", "pod-delete")
    assert replicas() == "3" and objects(cluster, namespace) == before
