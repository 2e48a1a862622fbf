"""What the monitor makes of things that really happen in a world."""

from itertools import pairwise
from typing import Any

import pytest
from scenarios.cluster import NAMESPACE, ScenarioCluster
from tests.watch.monitored import Monitored

from quorate.diagnose.request import DiagnosisRequest, diagnose_evidence
from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.model.status.health import NOT_ASKED
from quorate.model.target import Target
from quorate.monitoring.alerting import rules
from quorate.monitoring.promql import duration
from quorate.monitoring.slo.objective import DAY, Availability, Objective
from quorate.simulator.world_config import WorldConfig
from quorate.watch.state import problem_data
from quorate.watch.tracker import AFTERWARDS, BURN, RULES, PlannedSilences

SETS, DB = "statefulsets.apps", f"{NAMESPACE}/db"
READY = "sim.quorate.dev/ready"


def watched(*objectives: Objective, **spec: Any) -> Monitored:
    cluster = ScenarioCluster(1, WorldConfig(nodes=3, heartbeats=False))
    cluster.statefulset(**spec)
    cluster.run(20 * MINUTE)
    return Monitored(cluster, *objectives)


def set_ready(m: Monitored, ready: bool, *pods: str) -> None:
    for pod in pods:
        m.cluster.client.patch("pods", NAMESPACE, pod, {"metadata": {"annotations": {READY: str(ready).lower()}}})


def scale(m: Monitored, replicas: int) -> None:
    m.cluster.client.patch(SETS, NAMESPACE, "db", {"spec": {"replicas": replicas}})


def cordon(m: Monitored, pod: str) -> str:
    node: str = m.cluster.get("pods", pod)["spec"]["nodeName"]
    m.cluster.client.patch("nodes", "", node, {"spec": {"unschedulable": True}})
    return node


def cordon_all(m: Monitored) -> None:
    for number in range(3):
        m.cluster.client.patch("nodes", "", f"node-{number}", {"spec": {"unschedulable": True}})


def silenced(m: Monitored, silences: PlannedSilences) -> str:
    return silences.wanted(m.workloads.values(), m.cluster.world.now).get((NAMESPACE, "db"), "")


def diagnose(m: Monitored) -> None:
    request = DiagnosisRequest(((Target("StatefulSet", "db", NAMESPACE), None),))
    m.monitor.take_diagnosis(DB, diagnose_evidence(m.cluster.evidence(), request).diagnoses[0])
    m.step()


def test_a_healthy_set_is_shown_and_then_costs_nothing() -> None:
    m = watched()
    m.cluster.create(
        "poddisruptionbudgets.policy",
        "policy/v1",
        "PodDisruptionBudget",
        "db",
        {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "db"}}},
    )
    m.run(MINUTE)
    db = m["db"]
    assert (db.state, db.ready, db.needed, db.budget.allowed, db.error_budget.left) == (NOT_ASKED, 3, 2, 1, 1)
    assert [(x.ordinal, x.state, x.volumes[0].phase, x.volumes[0].size) for x in db.members] == [
        (i, "ready", "Bound", "1Gi") for i in range(3)
    ]
    assert {x.revision for x in db.members} == {db.revisions.update} and all(x.node and x.zone for x in db.members)
    m.cluster.run(HOUR)
    assert m.step().changed == []


@pytest.mark.parametrize("every", [5 * SECOND, 7 * MINUTE])
def test_the_outage_is_the_worlds_however_seldom_it_looks(every: int) -> None:
    m, changes = watched(), []
    world = m.cluster.world
    world.store.watch(SETS, lambda c: changes.append((world.now, c.new["status"].get("readyReplicas", 0) < 2)))
    for minutes in (2, 9):
        set_ready(m, False, "db-0", "db-1")
        m.run(minutes * MINUTE, every)
        set_ready(m, True, "db-0", "db-1")
        m.run(14 * MINUTE, every)
    truth = sum(end - start for (start, is_down), (end, _) in pairwise(changes) if is_down)
    budget = m["db"].error_budget
    assert truth > 10 * MINUTE and abs(budget.outage - truth) <= 2 * SECOND
    assert budget.left == pytest.approx(1 - truth / (43.2 * MINUTE), abs=0.001)
    assert [e.kind for e in m.entries if e.text.startswith(("down", "available"))] == ["down", "recovered"] * 2


def test_a_lost_quorum_pages_in_time_and_ends() -> None:
    m = watched()
    set_ready(m, False, "db-0", "db-1")
    m.run(10 * MINUTE, 5 * SECOND)
    down = m["db"].since
    after = {(alert, severity): (at - down) // SECOND for at, _, alert, severity in m.fired}
    assert (
        m["db"].state == "down"
        and 52 <= after[BURN, "critical"] <= 62
        and 180 <= after["QuorateQuorumLost", "critical"] <= 190
    )
    set_ready(m, True, "db-0", "db-1")
    m.run(31 * MINUTE)
    assert m["db"].state == NOT_ASKED and [(a.name, a.severity) for a in m["db"].alerts] == [(BURN, "warning")]
    m.run(7 * HOUR, HOUR)
    assert m["db"].alerts == ()
    m.run(31 * DAY, 16 * DAY)
    assert m["db"].error_budget.left == 1


def test_a_slow_start_a_growth_and_a_sleep_are_no_outages() -> None:
    cluster = ScenarioCluster(1, WorldConfig(nodes=3, heartbeats=False))
    m = Monitored(cluster)
    cluster.statefulset(annotations={"ready_after": "4m"}, wait=False)
    m.run(5 * MINUTE)
    assert m["db"].state == "changing"
    for replicas, state in ((3, NOT_ASKED), (7, NOT_ASKED), (0, "stopped"), (3, NOT_ASKED)):
        scale(m, replicas)
        m.run(18 * MINUTE)
        assert m["db"].state == state
    assert m.fired == [] and m["db"].error_budget.outage == 0


def test_a_set_that_never_starts_is_down_after_a_quarter_of_an_hour() -> None:
    cluster = ScenarioCluster(1, WorldConfig(nodes=3, heartbeats=False))
    m = Monitored(cluster)
    cluster.statefulset(annotations={"ready": "false"}, wait=False)
    m.run(14 * MINUTE)
    assert not m.fired
    m.run(6 * MINUTE)
    assert m["db"].state == "down" and "QuorateQuorumLost" in m.pages()
    assert [x.state for x in m["db"].members] == ["not-ready", "missing", "missing"]


def test_pods_that_end_before_the_news_of_the_scaling_are_no_outage() -> None:
    m = watched()
    scale(m, 0)
    m.cluster.run(MINUTE)
    began, changes = m.cluster.world.now - MINUTE, m._changes
    m.monitor.step([c for c in changes if c[0] == "pods"], began, began + MINUTE)
    (db,) = m.monitor.step([c for c in changes if c[0] != "pods"], began, began + MINUTE + SECOND).changed
    assert (db.state, db.error_budget.outage) == ("stopped", 0)


def test_a_second_run_goes_on_with_the_budget_and_counts_nothing_twice() -> None:
    m = watched()
    set_ready(m, False, "db-0", "db-1")
    m.run(5 * MINUTE)
    since, earlier = m["db"].since, dict(m.outages)
    m.cluster.run(5 * MINUTE)
    again = Monitored(m.cluster, outages=earlier)
    assert abs(again["db"].since - since) < SECOND and "QuorateQuorumLost" in again.pages()
    assert abs(again["db"].error_budget.outage - (m.cluster.world.now - since)) < SECOND


@pytest.mark.parametrize("replicas", [1, 3])
def test_a_drain_notifies_nobody_but_spends_the_budget(replicas: int) -> None:
    m = watched(replicas=replicas, annotations={"ready_after": "4m"})
    m.run(MINUTE)
    node, silences = cordon(m, "db-0"), PlannedSilences()
    m.cluster.client.evict(NAMESPACE, "db-0")
    m.run(3 * MINUTE)
    assert m["db"].planned == silenced(m, silences) == f"{node} is being drained"
    m.cluster.client.patch("nodes", "", node, {"spec": {"unschedulable": False}})
    m.run(4 * MINUTE)
    assert silenced(m, silences) == (AFTERWARDS if replicas == 1 else "")
    m.run(8 * HOUR, 10 * MINUTE)
    assert m.fired == [] and m["db"].state == NOT_ASKED and not silenced(m, silences)
    assert (m["db"].error_budget.outage > 3 * MINUTE) == (replicas == 1)


def test_a_silence_outlasts_a_drain_until_prometheus_has_seen_its_end() -> None:
    m, silences, seen = watched(), PlannedSilences(), []
    cordon_all(m)
    m.cluster.client.evict(NAMESPACE, "db-0")
    m.run(MINUTE)
    assert silenced(m, silences)
    for number in range(3):
        m.cluster.client.patch("nodes", "", f"node-{number}", {"spec": {"unschedulable": False}})
    for _ in range(18):
        m.run(10 * SECOND)
        seen.append((m["db"].state, bool(silenced(m, silences))))
    assert 5 <= seen.count((NOT_ASKED, True)) <= 6 and seen[-1] == (NOT_ASKED, False)


def test_a_drain_that_never_ends_stops_being_planned() -> None:
    m = watched(replicas=1)
    cordon_all(m)
    m.cluster.client.evict(NAMESPACE, "db-0")
    m.run(19 * MINUTE)
    assert m["db"].state == "down" and not m.fired
    m.run(4 * MINUTE)
    assert m.pages() == [BURN] and not m["db"].planned


def test_a_lost_quorum_is_never_planned() -> None:
    m = watched()
    cordon_all(m)
    for pod in ("db-0", "db-1"):
        m.cluster.client.evict(NAMESPACE, pod)
    m.run(4 * MINUTE)
    assert m["db"].planned and not silenced(m, PlannedSilences()) and m.pages() == [BURN, "QuorateQuorumLost"]


def test_a_set_stays_while_a_resize_replaces_it() -> None:
    m = watched()
    labels = {"labels": {"quorate.dev/change": "resize"}}
    m.cluster.create("configmaps", "v1", "ConfigMap", "quorate-change-db", {}, metadata=labels)
    m.cluster.client.delete(SETS, NAMESPACE, "db", propagation="Orphan")
    m.run(MINUTE)
    assert (m["db"].state, m["db"].ready, m["db"].planned) == ("changing", 3, "quorate resize in progress")
    m.cluster.client.delete("configmaps", NAMESPACE, "quorate-change-db")
    m.run(MINUTE)
    assert m["db"].state == "unknown" and not m.fired
    for pod in ("db-0", "db-1", "db-2"):
        m.cluster.client.delete("pods", NAMESPACE, pod)
    m.run(MINUTE)
    assert not m.workloads and not m.fired


def test_a_lost_node_pages_and_the_diagnosis_names_the_context() -> None:
    cluster = ScenarioCluster(1, WorldConfig(nodes=3))
    cluster.statefulset()
    m = Monitored(cluster)
    node = m["db"].members[1].node
    cluster.inject("node-down", node=node)
    m.run(7 * MINUTE)
    diagnose(m)
    db = m["db"]
    assert (db.state, db.members[1].reason, m.pages()) == ("problem", "NodeNotReady", ["QuorateMemberOnLostNode"])
    assert node in db.problem.message and problem_data(db.problem)["diagnose"].endswith("--context 'prod cluster'")
    assert all("kubectl --context 'prod cluster' " in c for c in problem_data(db.problem)["commands"] if "kubectl" in c)


def test_a_member_that_is_ready_between_its_crashes_makes_one_ticket() -> None:
    m = watched()
    m.cluster.inject("pod-crashing", pod="db-1", namespace=NAMESPACE, after="1m")
    m.run(40 * MINUTE, 15 * SECOND)
    assert [alert for _, _, *alert in m.fired] == [["KubePodCrashLooping", "warning"]]


def test_a_cause_of_a_missing_member_must_be_found_twice() -> None:
    m = watched()
    m.cluster.inject("write-denied", resource="pods", namespace=NAMESPACE)
    m.cluster.client.delete("pods", NAMESPACE, "db-2", grace_seconds=0)
    m.run(MINUTE)
    late = Monitored(m.cluster)  # It has not seen the trouble begin.
    for watcher in (m, late):
        diagnose(watcher)
    assert (m["db"].state, late["db"].state) == ("degraded", "problem")
    diagnose(m)
    assert m["db"].problem.check == late["db"].problem.check


def test_an_objective_sets_what_is_needed_and_how_fast_it_pages() -> None:
    m = watched(Objective("db-up", 99, 7 * DAY, Availability(NAMESPACE, "db", "one")))
    set_ready(m, False, "db-0", "db-1")
    m.run(10 * MINUTE)
    assert (m["db"].needed, m["db"].error_budget.outage, m.fired) == (1, 0, [])
    set_ready(m, False, "db-2")
    m.run(8 * MINUTE)
    assert m.pages() == ["QuorateQuorumLost"]
    m.run(2 * MINUTE)
    assert m.pages() == ["QuorateQuorumLost", BURN] and m["db"].error_budget.slo == "db-up"


def test_members_that_stand_by_are_not_missing() -> None:
    m = watched(annotations={"log": "entering standby mode"})
    set_ready(m, False, "db-1", "db-2")
    m.run(45 * SECOND)
    diagnose(m)
    m.run(HOUR, 10 * MINUTE)
    assert (m["db"].state, m["db"].error_budget.outage, m.fired) == (NOT_ASKED, 0, [])


def test_deployments_with_claims_and_pods_of_operators_are_workloads() -> None:
    cluster = ScenarioCluster(1, WorldConfig(nodes=3, heartbeats=False))
    owner = {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": "pg", "uid": "1", "controller": True}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    for name in ("pg-1", "pg-2", "files"):
        cluster.create("persistentvolumeclaims", "v1", "PersistentVolumeClaim", name, claim)
        spec = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]}
        if name == "files":
            cluster.deployment("wiki", 1, pod=spec)
        else:
            containers = [{"name": "postgres", "image": "ghcr.io/cloudnative-pg/postgresql:17"}]
            cluster.create(
                "pods", "v1", "Pod", name, {**spec, "containers": containers}, metadata={"ownerReferences": [owner]}
            )
    cluster.deployment("stateless")
    m = Monitored(cluster)
    assert {(w.id, w.ready, w.needed) for w in m.workloads.values()} == {
        (f"{NAMESPACE}/Cluster/pg", 2, 1),
        (f"{NAMESPACE}/Deployment/wiki", 1, 1),
    }
    cluster.client.delete("pods", NAMESPACE, "pg-2")
    m.run(MINUTE)
    assert [x.state for x in m["Cluster/pg"].members] == ["ready", "missing"] and m["Cluster/pg"].state == "degraded"
    m.run(20 * MINUTE)
    assert (m["Cluster/pg"].wanted, m["Cluster/pg"].state, m.fired) == (1, NOT_ASKED, [])


def test_own_alerts_are_those_of_the_rules() -> None:
    written = {rule.alert: (rule.severity, duration(rule.for_)) for rule in rules()}
    assert {name: written[name] for name in RULES} == RULES


def test_stateful_sets_of_one_application_share_its_quorum() -> None:
    cluster = ScenarioCluster(1, WorldConfig(nodes=3, heartbeats=False))
    for name in "abc":
        container = {"name": "etcd", "image": "etcd:3", "readinessProbe": {"tcpSocket": {"port": 1}}}
        template = {"metadata": {"labels": {"rack": name}}, "spec": {"containers": [container]}}
        spec = {"replicas": 1, "serviceName": "etcd", "selector": {"matchLabels": {"rack": name}}, "template": template}
        meta = {"name": name, "namespace": NAMESPACE}
        cluster.client.create(SETS, {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": meta, "spec": spec})
    cluster.run(20 * MINUTE)
    m = Monitored(cluster)
    set_ready(m, False, "a-0")
    m.run(5 * MINUTE)
    assert (m["a"].state, m["b"].needed, m.pages(), m.outages) == ("degraded", 1, [], {})
    set_ready(m, False, "b-0")
    m.run(5 * MINUTE)
    assert [m[name].state for name in "abc"] == ["down", "down", NOT_ASKED]
    assert "QuorateQuorumLost" in m.pages()
    set_ready(m, True, "b-0")
    m.run(2 * MINUTE)
    assert m["a"].state != "down"
    assert m.outages[f"{NAMESPACE}/a"] == m.outages[f"{NAMESPACE}/b"]


def test_a_set_that_stays_at_zero_is_a_ticket_unless_that_is_on_purpose() -> None:
    m = watched()
    m.cluster.statefulset("spare", replicas=0)
    scale(m, 0)
    m.run(2 * HOUR, 10 * MINUTE)
    assert [fired[1:] for fired in m.fired] == [("db", "QuorateScaledToZero", "warning")]
    later = Monitored(m.cluster)  # it knows from the PVCs that the set has run
    later.run(2 * HOUR, 10 * MINUTE)
    assert [fired[1] for fired in later.fired] == ["db"]
    m.cluster.client.patch(SETS, NAMESPACE, "db", {"metadata": {"annotations": {"quorate.dev/stopped": "archived"}}})
    m.step()
    assert (m["db"].state, m["db"].alerts, m["db"].error_budget.outage) == ("stopped", (), 0)
