"""The checks of PodDisruptionBudgets, beyond their examples."""

from typing import Any

import pytest
from tests.audit.auditing import audited, cluster, commands, example, manifests

from quorate.checks.registry import load
from quorate.checks.scope import scopes_of
from quorate.kube import Obj
from quorate.kube.clock import EPOCH, HOUR, MINUTE
from quorate.kube.times import time_text
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.fix import apply_actions

OWNER = {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": "pg", "uid": "1", "controller": True}


def members(replicas: int | None = 3, name: str = "etcd", image: str = "", **labels: str) -> Obj:
    (obj,) = example("budget-missing")
    obj["metadata"] = {"name": name, "namespace": "default", "uid": name}
    spec, labels = obj["spec"], labels or {"app": name}
    spec |= {"replicas": replicas, "selector": {"matchLabels": labels}}
    spec["template"]["metadata"]["labels"] = labels
    spec["template"]["spec"]["containers"][0] |= {"image": image, "name": "main"} if image else {}
    return obj


def budget(name: str = "etcd", labels: dict[str, str] | None = None, **spec: Any) -> Obj:
    selector = {"matchLabels": {"app": "etcd"} if labels is None else labels}
    meta = {"name": name, "namespace": "default"}
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": meta,
        "spec": {"selector": selector, **spec},
    }


def owned(obj: Obj) -> Obj:
    return {**obj, "metadata": {**obj["metadata"], "ownerReferences": [OWNER]}}


def web(**labels: str) -> Obj:
    obj = example("budgets-overlap")[2]
    obj["spec"]["template"]["metadata"]["labels"] |= labels
    return obj


def autoscaler(minimum: int) -> Obj:
    target = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "etcd"}
    spec = {"scaleTargetRef": target, "minReplicas": minimum, "maxReplicas": 9}
    return {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": "etcd"},
        "spec": spec,
    }


def pod(ordinal: int, *, ready: bool = True, **labels: str) -> Obj:
    owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "etcd", "uid": "etcd", "controller": True}
    meta = {
        "name": f"etcd-{ordinal}",
        "namespace": "default",
        "labels": {"app": "etcd", **labels},
        "ownerReferences": [owner],
    }
    conditions = [{"type": "Ready", "status": str(ready), "lastTransitionTime": time_text(EPOCH)}]
    spec = members()["spec"]["template"]["spec"]
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": meta,
        "spec": spec,
        "status": {"phase": "Running", "conditions": conditions},
    }


def suspected(given: Evidence | list[Obj]) -> list[Finding]:
    """What the checks of budgets find before anything is simulated."""
    scopes = scopes_of(manifests(given) if isinstance(given, list) else given)
    found = (f for scope in scopes for check in load() if check.id.startswith("budget") for f in check.detect(scope))
    return [f for f in found if not f.is_undecided]


def fixed(objects: list[Obj], finding: Finding) -> list[Obj]:
    objects = [{**o, "metadata": {"namespace": "default", **o["metadata"]}} for o in objects]
    return list(apply_actions(objects, finding.fix.edits))


def two_sets() -> list[Obj]:
    """One etcd of two sets."""
    sets = [members(n, f"etcd-{i}", app="etcd", part=f"p{i}") for i, n in ((1, 2), (2, 1))]
    for obj in sets:
        obj["spec"]["serviceName"] = "etcd"
    return sets


SILENT = {
    "one member": [members(1)],
    "an operator's set": [owned(members())],
    "a cache": [members(image="memcached:1.6")],
    "a budget for the role that a pod gets later": [
        members(),
        budget(labels={"app": "etcd", "role": "primary"}, minAvailable=1),
    ],
    "a loose budget of a cache": [members(image="memcached:1.6"), budget(maxUnavailable=3)],
    "a loose budget of separate servers": [members(image="prom/prometheus:v3"), budget(maxUnavailable=2)],
    "a loose budget of unknown software": [members(image="example.com/own:1"), budget(maxUnavailable=2)],
    "an operator's budget that allows nothing": [members(1), owned(budget(minAvailable=1))],
    "an autoscaler in place of replicas": [members(None), autoscaler(3), budget(minAvailable=2)],
    "other pods that the budget counts": [
        members(1, tier="db"),
        web(tier="db"),
        budget(labels={"tier": "db"}, minAvailable=2),
    ],
    "a percentage that is rounded up to one": [members(), budget(maxUnavailable="1%")],
    "two budgets of a set at 0": [members(0), budget(maxUnavailable=1), budget("other", maxUnavailable=1)],
    "a budget that was left over": [
        members(),
        budget(maxUnavailable=1),
        budget("old", {"app": "ectd"}, maxUnavailable=1),
    ],
    "a single member": [members(1), budget(maxUnavailable=1)],
    "a policy that was chosen": [members(2), budget(maxUnavailable=1, unhealthyPodEvictionPolicy="IfHealthyBudget")],
    "an invalid budget": [members(), budget(minAvailable="many")],
}


@pytest.mark.parametrize("case", SILENT)
def test_silent(case: str) -> None:
    assert not suspected(SILENT[case])


FOUND = {
    "only one of two sets has a budget": (
        "budget-missing",
        [*two_sets(), budget(labels={"part": "p1"}, maxUnavailable=1)],
    ),
    "the budget of a part that is off": (
        "budget-missing",
        [members(), web(), budget("proxy", {"app": "proxy"}, minAvailable=1)],
    ),
    "the budget of a sibling": (
        "budget-missing",
        [members(app="shard0"), web(), budget("b", {"app": "shard1"}, minAvailable=1)],
    ),
    "a misspelt value": ("budget-selects-nothing", [members(), web(), budget("b", {"app": "ectd"}, minAvailable=2)]),
    "another key": ("budget-selects-nothing", [members(), web(), budget("b", {"name": "etcd"}, minAvailable=2)]),
    "the name of the set": (
        "budget-selects-nothing",
        [members(), web(), budget("etcd-pdb", {"a": "b"}, minAvailable=3)],
    ),
    "no selector": ("budget-selects-nothing", [members(), budget(selector=None, minAvailable=2)]),
    "a set beside one with a budget": (
        "budget-selects-nothing",
        [
            *two_sets(),
            budget("etcd-1", {"prat": "p1"}, maxUnavailable=1),
            budget("etcd-2", {"part": "p2"}, maxUnavailable=1),
        ],
    ),
    "a budget from before the set grew": ("budget-too-loose", [members(5), budget(minAvailable=2)]),
    "pods of another workload": (
        "budget-too-loose",
        [members(tier="db"), web(tier="db"), budget(labels={"tier": "db"}, minAvailable=2)],
    ),
    "the minimum of an autoscaler": ("budget-blocks", [members(5), autoscaler(3), budget(minAvailable=3)]),
    "no limit": ("budget-blocks", [members(), budget()]),
    "none unavailable": ("budget-blocks", [members(), budget(maxUnavailable="0%")]),
    "a wide budget that would block the rest": (
        "budgets-overlap",
        [members(), web(), budget(maxUnavailable=1), budget("all", {}, minAvailable=4)],
    ),
}


@pytest.mark.parametrize("case", FOUND)
def test_one_mistake_is_one_finding_and_its_fix_makes_no_other(case: str) -> None:
    check, objects = FOUND[case]
    (finding,) = suspected(objects)
    # Two budgets for one quorum are a second mistake, which shows once both select their pods.
    remaining = ["budget-too-loose"] if case == "a set beside one with a budget" else []
    assert finding.check == check and [f.check for f in suspected(fixed(objects, finding))] == remaining


@pytest.mark.parametrize("case", ["only one of two sets has a budget", "no limit", "the minimum of an autoscaler"])
def test_it_is_played(case: str) -> None:
    check, objects = FOUND[case]
    (finding,) = audited(manifests(objects), check).findings
    assert finding.proof.kind == "simulated" and finding.has_simulated_fix


def test_members_on_nodes_of_their_own_are_drained_from_as_many_as_it_takes() -> None:
    spread = members(5)
    rule = {"labelSelector": {"matchLabels": {"app": "etcd"}}, "topologyKey": "kubernetes.io/hostname"}
    spread["spec"]["template"]["spec"]["affinity"] = {
        "podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [rule]}
    }
    (finding,) = audited(manifests([spread, budget(minAvailable=2)]), "budget-too-loose").findings
    assert finding.severity == "error" and finding.proof.text.startswith("draining 3 nodes at once stops writes")


def test_members_that_need_a_person_after_a_restart_need_a_budget_all_the_more() -> None:
    vault = members(image="hashicorp/vault:1.20")
    container = vault["spec"]["template"]["spec"]["containers"][0]
    container["env"] = [{"name": "VAULT_LOCAL_CONFIG", "value": 'storage "raft" {}'}]
    container["readinessProbe"] = {"exec": {"command": ["vault status"]}}
    (finding,) = audited(manifests([vault]), "budget-missing").findings
    assert finding.severity == "error" and finding.proof.text.endswith("until manual intervention")


def test_software_without_data_is_no_error() -> None:
    stateless = members(image="example.com/own:1")
    del stateless["spec"]["volumeClaimTemplates"]
    assert [f.severity for f in suspected([stateless])] == ["warning"]


def test_the_quorum_of_unknown_software_is_that_of_its_annotation() -> None:
    own = members(5, image="example.com/own:1")
    own["metadata"]["annotations"] = {"quorate.dev/quorum": "4"}
    assert [f.check for f in suspected([own, budget(minAvailable=3)])] == ["budget-too-loose"]


@pytest.mark.parametrize(("replicas", "remedy"), [(1, "more replicas"), (2, "a third member")])
def test_a_majority_of_one_or_two_is_all(replicas: int, remedy: str) -> None:
    (finding,) = suspected([members(replicas), budget(minAvailable=replicas // 2 + 1)])
    assert (
        "floor(n/2)+1" in finding.evidence[-1] and "causes an outage" in finding.fix.risk and remedy in finding.fix.risk
    )


def test_of_two_equal_budgets_a_person_deletes_the_one_that_blocks() -> None:
    given = cluster([members(), budget("strict", minAvailable=3), budget(maxUnavailable=1)])
    (finding,) = audited(given, "budgets-overlap").findings
    assert commands(finding) == ("kubectl delete pdb strict -n default",) and not finding.fix.edits


def test_budgets_overlap_by_a_label_that_only_a_running_pod_has() -> None:
    budgets = [budget(maxUnavailable=1), budget("primary", {"role": "primary"}, minAvailable=1)]
    given = cluster([members(), pod(0), pod(1, role="primary"), pod(2), *budgets])
    (finding,) = audited(given, "budgets-overlap").findings
    assert finding.subject.name == "primary" and finding.proof.before == "500"


def test_one_broken_member_of_three_is_no_finding() -> None:
    exhausted = {**budget(maxUnavailable=1), "status": {"disruptionsAllowed": 0}}
    assert not suspected(cluster([members(), exhausted, pod(0), pod(1), pod(2, ready=False)], EPOCH + HOUR))


def test_a_single_member_that_is_broken_now_is_kept() -> None:
    objects = [members(1), budget(maxUnavailable=1), pod(0, ready=False)]
    assert not suspected(cluster(objects, EPOCH + MINUTE)) and not suspected(cluster(objects, EPOCH + HOUR, "v1.30.2"))
    (finding,) = audited(cluster(objects, EPOCH + HOUR), "budget-keeps-broken-pods").findings
    assert finding.has_simulated_fix and "the drain still waits" in finding.proof.detail


def test_broken_pods_are_not_reported_if_the_drain_ends() -> None:
    ordered = [members(2), budget(maxUnavailable=1)]
    assert suspected(ordered) and not audited(manifests(ordered), "budget-keeps-broken-pods").findings


def set_per_zone(replicas: int, zones: str) -> list[Obj]:
    """One group of etcd, with a set and a budget for each zone."""
    peers = ",".join(f"etcd-{z}-{i}=http://etcd-{z}-{i}.etcd:2380" for z in zones for i in range(replicas))
    sets = [members(replicas, f"etcd-{zone}", app="etcd", zone=zone) for zone in zones]
    for obj in sets:
        obj["spec"]["serviceName"] = "etcd"
        obj["spec"]["template"]["spec"]["containers"][0]["env"] = [{"name": "ETCD_INITIAL_CLUSTER", "value": peers}]
    return [*sets, *(budget(zone, {"app": "etcd", "zone": zone}, maxUnavailable=1) for zone in zones)]


@pytest.mark.parametrize(("replicas", "away"), [(1, 2), (2, 3)])
def test_budgets_that_each_allow_one_eviction_may_break_one_quorum_together(replicas: int, away: int) -> None:
    (finding,) = audited(manifests(set_per_zone(replicas, "abc")), "budget-too-loose").findings
    assert f"together allow {away} evictions" in finding.message and finding.severity == "error"
    assert finding.proof.after != "fail" and not finding.fix.edits


def test_budgets_that_together_leave_the_quorum_are_not_too_loose() -> None:
    assert not audited(manifests(set_per_zone(3, "abc")), "budget-too-loose").findings
