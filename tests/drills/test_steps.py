"""The steps of drills: conditions, and one after another."""

from collections.abc import Callable
from typing import Any

import pytest

from quorate.drills.members import DISK_FULL, has_power, is_disk_full, is_hung, network_of
from quorate.simulator.nodes.simulated.annotations import DOWN, HUNG, NETWORK

# Conditions that drills set as annotations.


def test_conditions_are_read_from_annotations() -> None:
    healthy = {"metadata": {}}
    assert has_power(healthy) and network_of(healthy) == "" and not is_hung(healthy) and not is_disk_full(healthy)
    annotations = {DOWN: "true", NETWORK: "a", HUNG: "true", DISK_FULL: "true"}
    hit = {"metadata": {"annotations": annotations}}
    assert not has_power(hit) and network_of(hit) == "a" and is_hung(hit) and is_disk_full(hit)


# Each drill that does not run by default: a manifest that it fails for its reason, and the fix with which it does not.

Etcd = Any


def one_member(etcd: Etcd) -> None:
    etcd.spec["replicas"] = 1
    etcd.without_budget()


def one_slow_member(etcd: Etcd) -> None:
    one_member(etcd)
    etcd.set["metadata"]["annotations"] = {"quorate.dev/settings": "start=10s"}


def one_node(etcd: Etcd) -> None:
    etcd.without_spread().without_budget()


def always_pulled(etcd: Etcd) -> None:
    etcd.container["imagePullPolicy"] = "Always"


def impatient(etcd: Etcd) -> None:
    etcd.container["livenessProbe"]["failureThreshold"] = 3


def canary(etcd: Etcd) -> None:
    etcd.spec["updateStrategy"] = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}


def hidden_members(etcd: Etcd) -> None:
    del etcd.service["spec"]["publishNotReadyAddresses"]


CASES: dict[str, tuple[Callable[[Etcd], None], str, str]] = {
    "replace-nodes": (one_node, "fail", "pass"),
    "network-cut": (one_node, "fail", "pass"),
    "zone-cut": (one_node, "fail", "pass"),
    "disk-full": (one_member, "fail", "pass"),
    "volume-loss": (one_member, "fail", "degraded"),  # an empty member has to be added manually
    "restart-all": (hidden_members, "fail", "pass"),
    "registry-down": (always_pulled, "fail", "pass"),
    "slow-start": (impatient, "fail", "pass"),
    "forgotten-partition": (canary, "degraded", "pass"),
    "spot-reclaim": (one_node, "degraded", "pass"),
    "leader-killed": (one_slow_member, "degraded", "pass"),
    "leader-hangs": (one_slow_member, "fail", "pass"),
}


@pytest.mark.parametrize("drill", CASES)
def test_a_fix_turns_the_verdict(etcd: Etcd, rehearse: Any, drill: str) -> None:
    spoil, spoiled, fixed = CASES[drill]
    spoil(etcd)
    report = rehearse(etcd, drill, prove=True)
    (outcome,) = report.outcomes
    assert outcome.verdict == spoiled
    assert [c.after for f in report.fix_evaluation.fixes for c in f.improvements][:1] == [fixed]


def test_five_members_survive_a_crash_during_a_drain(etcd: Etcd, rehearse: Any) -> None:
    verdicts = []
    for replicas in (3, 5):
        etcd.spec["replicas"] = replicas
        verdicts.append(rehearse(etcd, "crash-during-drain").outcomes[0].verdict)
    assert verdicts == ["degraded", "pass"]


@pytest.mark.parametrize(
    ("replicas", "policy", "waits"), [(3, None, False), (1, None, True), (1, "AlwaysAllow", False)]
)
def test_a_budget_below_its_minimum_keeps_a_broken_member(
    etcd: Etcd, rehearse: Any, replicas: int, policy: str | None, waits: bool
) -> None:
    etcd.spec["replicas"] = replicas
    etcd.budget["spec"] |= {"minAvailable": None, "maxUnavailable": 1, "unhealthyPodEvictionPolicy": policy}
    (outcome,) = rehearse(etcd, "drain-broken").outcomes
    assert ("the drain still waits" in outcome.why) is waits and (outcome.recovery is None) is waits


def test_a_day_of_chaos_depends_on_the_seed_only(etcd: Etcd, rehearse: Any) -> None:
    first, again, other = (rehearse(etcd, "chaos", seed=seed).outcomes[0] for seed in (1, 1, 2))
    assert first == again != other
    assert first.verdict in ("pass", "degraded") and first.recovery is not None
