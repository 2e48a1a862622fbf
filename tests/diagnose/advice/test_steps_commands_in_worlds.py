"""In a world with the fault, the printed commands run as they are printed and end it: with a real kubectl, in a shell."""

import os
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from scenarios.catalogue import SCENARIOS, VARIANTS
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.scenario import Scenario
from scenarios.targets import parse_target
from scenarios.workloads import claim, mounts

from quorate.diagnose.advice.steps import is_complete
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.diagnose.target import resolve
from quorate.kube.clock import MINUTE
from quorate.model.kubectl import shell_lines
from quorate.simulator.server.api import WorldApi
from quorate.simulator.server.kubeconfig import write_kubeconfig
from quorate.simulator.server.serve import Background, ServingOptions
from quorate.system.wall_clock import WallClock

pytestmark = pytest.mark.skipif(shutil.which("kubectl") is None, reason="needs kubectl")

BY_COMMANDS = (
    "quota-exceeded.quota_exceeded",
    "limit-range-refused.limit_range",
    "service-account-missing.service_account",
    "image-not-found.image_missing",
    "image-name-invalid.image_name",
    "config-map-missing.config_map",
    "config-map-missing.config_map_mounted",
    "secret-missing.secret",
    "config-key-missing.key",
    "config-error.config_refused",
    "crash-command.command",
    "crash-signal.signal",
    "crash-application.application",
    "slow-start.slow_start",
    "not-ready.never_ready",
    "insufficient-cpu.cpu_full",
    "anti-affinity.anti_affinity",
    "nodes-cordoned.cordoned",
    "storage-class-missing.class_missing",
    "volume-resize-pending.resize_fails",
    "broken-rollback.broken_rollback",
    "partition-forgotten.partition",
    "deployment-paused.paused",
    "progress-deadline.deadline",
    "unhealthy-surge.surge",
    "bootstrap-deadlock.deadlock",
    "headless-service-missing.service_missing",
    "service-not-headless.service_with_address",
    "service-selector-mismatch.service_mismatch",
    "budget-blocks.budget",
    "budgets-overlap.budget_of_a_namespace",
    "taints-untolerated.taints",
    "storage-class-unset.class_unset",
    "storage-class-missing.second_template",
    "storage-class-missing.class_of_a_deployment",
    "no-matching-volume.released",
    "no-matching-volume.no_class_wanted",
    "broken-rollback.with_a_partition",
    "target-port-unserved.target_port_of_nobody",
    "target-port-name-missing.target_port_with_another_name",
    "called-workload-at-zero.database_scaled_to_zero",
    "network-policy-blocks.policy_between_members",
    "cronjob-run-unfinished.run_that_hangs",
)
"""Faults that commands can end; variants that get the same commands are left out.

The others need a value, a machine or a decision that only a person has, or end by themselves. Or an annotation stages
them, which stays whatever is corrected.
"""


@pytest.mark.parametrize("case", [s for s in (*SCENARIOS, *VARIANTS) if s.id in BY_COMMANDS], ids=lambda s: s.id)
def test_the_commands_end_the_trouble(case: Scenario, tmp_path: Path) -> None:
    cluster = ScenarioCluster(2, leases=case.leases)
    _follow_advice(cluster, case.faulty_variant(cluster), tmp_path)


def _template_asks_for_no_class(cluster: ScenarioCluster) -> str:
    return cluster.statefulset(claim={"storageClassName": ""})


def _own_claim_of_a_set_names_no_class_that_exists(cluster: ScenarioCluster) -> str:
    """The claim comes from no template, so nobody would create it again after a deletion."""
    volumes = mounts(claim(cluster, "shared", storageClassName="fast-ssd"))
    return cluster.statefulset(replicas=1, claims=False, pod=volumes)


def _claim_of_an_earlier_template(cluster: ScenarioCluster) -> str:
    claim(cluster, "data-db-0", storageClassName="fast-ssd")
    return cluster.statefulset(claim={"storageClassName": "standard"})


@pytest.mark.parametrize(
    ("stage", "cause"),
    [
        (_template_asks_for_no_class, "storage-class-unset"),
        (_own_claim_of_a_set_names_no_class_that_exists, "storage-class-missing"),
        (_claim_of_an_earlier_template, "claim-outdated"),
    ],
)
def test_a_claim_that_was_never_bound_is_replaced(
    stage: Callable[[ScenarioCluster], str], cause: str, tmp_path: Path
) -> None:
    cluster = ScenarioCluster(2)
    target = f"statefulset/{stage(cluster)}"
    cluster.run(10 * MINUTE)
    classes = cluster.client.list("storageclasses.storage.k8s.io")
    assert _answer(cluster, target).findings[0].cause == cause
    _follow_advice(cluster, target, tmp_path)
    assert cluster.client.list("storageclasses.storage.k8s.io") == classes


def _follow_advice(cluster: ScenarioCluster, target: str, tmp_path: Path) -> None:
    """Run the commands of the first finding, and assert that they succeed and that the target gets well."""
    advised = _answer(cluster, target).findings[0].advice
    world = cluster.world
    server = Background(
        WorldApi(world, "token"), world.loop, WallClock(world.now, 1.0), ServingOptions(token="token", tls=False)
    )
    try:
        write_kubeconfig(tmp_path / "kubeconfig", server.secure_serving.kubeconfig)
        environment = {**os.environ, "KUBECONFIG": str(tmp_path / "kubeconfig"), "HOME": str(tmp_path)}
        for command in shell_lines(filter(is_complete, advised.steps)):
            done = subprocess.run(
                ["bash", "-c", f"set -o pipefail; {command}"],
                env=environment,
                stdin=subprocess.DEVNULL,
                capture_output=True,
                text=True,
                timeout=60,
            )
            assert done.returncode == 0, f"{command}\n{done.stderr}"
        server.do(lambda: cluster.run(10 * MINUTE))
        if server.do(lambda: _answer(cluster, target)).verdict == "progressing":  # Pods may take minutes to start.
            server.do(lambda: cluster.run(10 * MINUTE))
        after = server.do(lambda: _answer(cluster, target))
    finally:
        server.stop()
    assert after.is_ok, (after.headline, shell_lines(advised.steps))


def _answer(cluster: ScenarioCluster, target: str) -> Diagnosis:
    evidence, parsed = cluster.evidence(), parse_target([target], NAMESPACE)
    assert parsed is not None
    return diagnose(evidence, resolve(evidence, parsed)[0])
