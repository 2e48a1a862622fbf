"""Workloads as clusters have them: in an outage, and made by operators. What is printed for them costs neither quorum nor data."""

import json
import re

import pytest
from tests.audit.auditing import cluster
from tests.audit.results import budget, finding, result, stateful_set
from tests.checks.test_placement import SPREAD, TOGETHER, apart, detected, members, nodes, running

from quorate.audit.engine import Candidate, _judged
from quorate.audit.report import Report, as_text, writers_of
from quorate.checks.scope import scopes_of
from quorate.kube import Obj
from quorate.kube.names import HOSTNAME
from quorate.model.finding import Simulated
from quorate.model.fix import Fix, Wait, edit_pod_spec

PROBED = {"readinessProbe": {"tcpSocket": {"port": 2379}}}
CNPG = {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": "etcd", "uid": "c", "controller": True}


def printed_fix(objects: list[Obj], check: str = SPREAD) -> str:
    given = cluster(objects)
    (suspected,) = detected(given, check)
    found = _judged(Candidate(suspected, scopes_of(given)[0]), Simulated("it stops"), given)
    assert found is not None
    return as_text(found, Report(result(found, kind="cluster"), writers=writers_of([found], given)))


def pods_of(objects: list[Obj]) -> list[Obj]:
    return [o for o in objects if o["kind"] == "Pod"]


def made_by(owner: Obj, places: str, labels: dict[str, str]) -> list[Obj]:
    """Three pods without a StatefulSet, of which the operator has replaced some."""
    _, *objects = running(members(container=PROBED), nodes("aaa"), places)
    objects = json.loads(re.sub(r"etcd-(\d)", lambda m: f"etcd-{'134'[int(m[1])]}", json.dumps(objects)))
    for claim in (o for o in objects if o["kind"] == "PersistentVolumeClaim"):
        claim["spec"]["accessModes"] = ["ReadWriteOnce"]
    for pod in pods_of(objects):
        pod["metadata"] |= {"ownerReferences": [owner], "labels": {"app": "etcd", **labels}}
    return objects


@pytest.mark.parametrize(
    ("policy", "ill", "is_safe"), [("Parallel", 0, False), ("Parallel", 2, True), ("OrderedReady", 0, True)]
)
def test_no_command_stops_a_second_member(policy: str, ill: int, is_safe: bool) -> None:
    obj = members(container=PROBED)
    obj["spec"]["podManagementPolicy"] = policy
    objects = running(obj, nodes("aaa"), "012")
    pods_of(objects)[ill]["status"]["conditions"] = []
    text = printed_fix(objects)
    assert ("kubectl patch" in text) == is_safe and ("its majority is 2" in text) != is_safe


def test_no_command_restarts_members_without_a_probe_or_volumes_or_a_member_to_spare() -> None:
    volatile = members(container=PROBED)
    del volatile["spec"]["volumeClaimTemplates"]
    pair = members(2, container=PROBED)
    for obj, why in ((members(), "add a readiness probe"), (volatile, "loses its data"), (pair, "its majority is 2")):
        text = printed_fix(running(obj, nodes("aaa"), "012"[: obj["spec"]["replicas"]]))
        assert why in text and "podAntiAffinity" in text and "kubectl patch" not in text


def test_the_sets_of_one_fix_restart_one_after_another() -> None:
    found = finding(fix=Fix("spread", tuple(edit_pod_spec(stateful_set(n), apart()) for n in "ab")))
    lines = as_text(found, Report(result(found, kind="cluster"))).splitlines()
    assert [line.split()[1] for line in lines if line.startswith("kubectl")] == ["patch", "rollout"] * 2


def test_pods_of_an_operator_are_changed_through_what_people_write() -> None:
    strimzi = {**CNPG, "apiVersion": "core.strimzi.io/v1", "kind": "StrimziPodSet"}
    text = printed_fix(made_by(strimzi, "012", {"strimzi.io/kind": "Kafka", "strimzi.io/cluster": "bus"}))
    assert "kubectl edit kafka.kafka.strimzi.io/bus" in text and "kubectl patch" not in text
    assert "would stay Pending" not in text


def test_an_operator_without_owner_references_is_known_by_its_field_manager() -> None:
    obj = members(container=PROBED)
    obj["metadata"]["managedFields"] = [{"manager": "postgres-operator", "fieldsV1": {"f:spec": {"f:selector": {}}}}]
    text = printed_fix(running(obj, nodes("aaa"), "012"))
    assert "its custom resource" in text and "kubectl patch" not in text


def test_pods_with_gaps_in_their_numbers_keep_their_names() -> None:
    (found,) = detected(cluster(made_by(CNPG, "011", {})), TOGETHER)
    assert found.evidence[0] == "etcd-3 and etcd-4 run on n1" and found.fix.title == "evict etcd-4 to another node"
    assert [a.ref.name for a in found.fix.actions if isinstance(a, Wait) and not a.within] == ["etcd-1", "etcd-3"]


def test_a_budget_for_a_role_counts() -> None:
    objects = made_by(CNPG, "012", {})
    meta = pods_of(objects)[0]["metadata"]
    meta["labels"] = {**meta["labels"], "role": "primary"}
    primary = {**budget("primary", meta["namespace"]), "spec": {"selector": {"matchLabels": {"role": "primary"}}}}
    (workload,) = scopes_of(cluster([*objects, primary]))[0].workloads
    assert not workload.budgets and len(workload.budgets_with_roles) == 1


def test_a_preferred_rule_is_enough_once_the_volumes_hold_the_members_apart() -> None:
    assert not detected(cluster(running(members(**apart(required=False)), nodes("abc"), "012", HOSTNAME)), SPREAD)
