"""Outages that could pass for something harmless, and harmless things that could pass for outages."""

from typing import Any

import pytest
from scenarios.cluster import NAMESPACE, ScenarioCluster
from tests.watch.monitored import Monitored
from tests.watch.test_monitor import DB, SETS, cordon, cordon_all, diagnose, scale, set_ready, silenced, watched

from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.model.status.health import NOT_ASKED
from quorate.monitoring.slo.objective import Availability, Objective
from quorate.simulator.world_config import WorldConfig
from quorate.watch import tracker
from quorate.watch.tracker import BURN, PlannedSilences

STANDS_BY = {"log": "entering standby mode"}


def record(m: Monitored, kind: str = "rollout") -> None:
    labels = {"labels": {"quorate.dev/change": kind}}
    m.cluster.create("configmaps", "v1", "ConfigMap", "quorate-change-db", {}, metadata=labels)
    m.step()


def linger(m: Monitored, *pods: str) -> None:
    """Let them stay after their containers have ended."""
    for pod in pods:
        m.cluster.client.patch("pods", NAMESPACE, pod, {"metadata": {"finalizers": ["example.com/slow"]}})


def test_a_forgotten_rollout_does_not_silence_a_crash_loop() -> None:
    m = watched(replicas=1)
    record(m)
    for _ in range(6):
        for ready in (False, True):
            set_ready(m, ready, "db-0")
            m.run(3 * MINUTE)
    assert BURN in m.pages() and not m["db"].planned


def test_a_new_list_is_no_progress_of_a_change() -> None:
    m = watched(replicas=1)
    record(m)
    m.run(21 * MINUTE, 7 * MINUTE)
    again = m.cluster.get("configmaps", "quorate-change-db")
    m._changes.append(("configmaps", again, dict(again)))
    m.run(MINUTE)
    assert not m["db"].planned


def test_a_set_that_is_deleted_in_a_forgotten_rollout_is_gone() -> None:
    m = watched()
    record(m)
    m.cluster.client.delete(SETS, NAMESPACE, "db")
    m.run(25 * MINUTE, 5 * MINUTE)
    assert not m.workloads and not m.fired


def test_an_outage_does_not_become_planned_afterwards() -> None:
    m = watched(replicas=1)
    set_ready(m, False, "db-0")
    m.run(2 * MINUTE)
    cordon_all(m)
    m.cluster.client.delete("pods", NAMESPACE, "db-0")
    m.run(10 * MINUTE)
    assert not m["db"].planned and not any(alert.silenced for alert in m["db"].alerts)


def test_a_drain_does_not_explain_the_loss_of_the_other_member() -> None:
    m = watched(Objective("up", availability=Availability(NAMESPACE, "db", "one")), replicas=2)
    cordon_all(m)
    m.cluster.client.evict(NAMESPACE, "db-0")
    m.run(MINUTE)
    set_ready(m, False, "db-1")
    m.run(2 * MINUTE)
    assert m.pages() == [BURN] and not silenced(m, PlannedSilences())


def test_a_planned_outage_stays_so_when_the_watcher_restarts() -> None:
    m = watched(replicas=1, annotations={"ready_after": "9m"})
    cordon(m, "db-0")
    m.cluster.client.evict(NAMESPACE, "db-0")
    m.run(2 * MINUTE)
    m.cluster.run(MINUTE)
    again = Monitored(m.cluster, outages=m.outages)
    again.run(10 * MINUTE)
    assert not again.fired and again["db"].error_budget.outage > 8 * MINUTE


@pytest.mark.parametrize("what", ["set", "namespace"])
def test_a_slow_deletion_is_no_outage(what: str) -> None:
    m = watched()
    linger(m, "db-0")
    if what == "set":
        m.cluster.client.delete(SETS, NAMESPACE, "db", propagation="Foreground")
    else:  # Since 1.33 its pods go first.
        namespace = m.cluster.get("namespaces", NAMESPACE, "")
        ending = {**namespace, "metadata": {**namespace["metadata"], "deletionTimestamp": "2020-01-01T00:00:00Z"}}
        m._changes.append(("namespaces", namespace, ending))
        set_ready(m, False, "db-0", "db-1", "db-2")
    m.run(5 * MINUTE)
    assert (m["db"].state, m["db"].error_budget.outage, m.fired) == ("stopped", 0, [])


def test_pods_beyond_the_replicas_do_not_stand_in_for_a_broken_one() -> None:
    m = watched(replicas=4)
    set_ready(m, False, "db-0")
    m.run(MINUTE)
    scale(m, 3)
    m.run(21 * MINUTE, 7 * MINUTE)
    assert (m["db"].ready, [alert.name for alert in m["db"].alerts]) == (3, ["QuorateMemberMissing"])


def test_a_standby_that_cannot_start_is_missing() -> None:
    m = watched(annotations=STANDS_BY)
    set_ready(m, False, "db-1", "db-2")
    m.run(45 * SECOND)
    diagnose(m)
    cordon_all(m)
    m.cluster.client.delete("pods", NAMESPACE, "db-2")
    m.run(25 * MINUTE, 5 * MINUTE)
    assert [alert for _, _, alert, _ in m.fired] == ["QuorateMemberMissing"]


def test_one_standby_of_three_does_not_do_away_with_the_majority() -> None:
    m = watched(annotations=STANDS_BY)
    set_ready(m, False, "db-2")
    m.run(45 * SECOND)
    diagnose(m)
    assert m["db"].state == NOT_ASKED
    set_ready(m, False, "db-1")
    m.run(MINUTE)
    assert m["db"].state == "down"


@pytest.mark.parametrize("restarts_while_down", [False, True])
def test_standbys_do_not_renew_the_budget_at_a_restart(restarts_while_down: bool) -> None:
    m = watched(annotations=STANDS_BY)
    set_ready(m, False, "db-1", "db-2")
    m.run(45 * SECOND)
    diagnose(m)
    m.run(HOUR, HOUR)
    set_ready(m, False, "db-0")
    m.run(5 * MINUTE)
    if restarts_while_down:
        m = Monitored(m.cluster, outages=m.outages)
    m.run(5 * MINUTE)
    set_ready(m, True, "db-0")
    m.run(2 * MINUTE)
    if not restarts_while_down:
        m = Monitored(m.cluster, outages=m.outages)
    diagnose(m)
    assert m["db"].state == NOT_ASKED and abs(m["db"].error_budget.outage - 10 * MINUTE) < MINUTE


def operator_pod(cluster: ScenarioCluster, name: str, **annotations: str) -> None:
    owner = {"apiVersion": "core.strimzi.io/v1", "kind": "PodSet", "name": "q", "uid": "1", "controller": True}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    cluster.create("persistentvolumeclaims", "v1", "PersistentVolumeClaim", name, claim)
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": name}}]
    meta = {"ownerReferences": [owner], "annotations": {f"sim.quorate.dev/{k}": v for k, v in annotations.items()}}
    spec = {"volumes": volumes, "containers": [{"name": "main", "image": "queue:1"}]}
    cluster.create("pods", "v1", "Pod", name, spec, metadata=meta)


@pytest.fixture
def operated() -> Monitored:
    cluster = ScenarioCluster(1, WorldConfig(nodes=3, heartbeats=False))
    for ordinal in range(3):
        operator_pod(cluster, f"q-{ordinal}")
    cluster.run(MINUTE)
    return Monitored(cluster)


@pytest.mark.parametrize(
    ("how", "pods", "pages"),
    [("delete", "21", False), ("delete", "012", False), ("delete", "01", True), ("evict", "012", True)],
)
def test_an_operator_may_scale_down_or_sleep(operated: Monitored, how: str, pods: str, pages: bool) -> None:
    m, client = operated, operated.cluster.client
    for name in (f"q-{ordinal}" for ordinal in pods):
        client.evict(NAMESPACE, name) if how == "evict" else client.delete("pods", NAMESPACE, name)
    m.run(5 * MINUTE, 30 * SECOND)
    assert (bool(m.pages()), m["PodSet/q"].error_budget.outage > 0) == (pages, pages)


def test_the_pods_of_an_operator_have_time_to_start() -> None:
    m = Monitored(ScenarioCluster(1, WorldConfig(nodes=3, heartbeats=False)))
    for ordinal in range(3):
        operator_pod(m.cluster, f"q-{ordinal}", ready="false")
    m.run(14 * MINUTE)
    assert (m["PodSet/q"].state, m.fired) == ("changing", [])
    m.run(5 * MINUTE)
    assert m.pages() == [BURN, "QuorateQuorumLost"]


def test_pods_of_an_operator_that_come_back_broken_get_no_time_to_start(operated: Monitored) -> None:
    m = operated
    for ordinal in range(3):
        m.cluster.client.delete("pods", NAMESPACE, f"q-{ordinal}")
    m.run(MINUTE)
    for ordinal in range(3):
        operator_pod(m.cluster, f"q-{ordinal}", ready="false")
    m.run(3 * MINUTE)
    assert m.pages() == [BURN]


def test_a_workload_that_cannot_be_judged_says_so_and_spares_the_others(monkeypatch: pytest.MonkeyPatch) -> None:
    m, members_of = watched(), tracker.members_of
    other = m.cluster.statefulset("other")
    m.run(MINUTE)

    def stumble(objects: Any, group: Any) -> Any:
        return {}["odd"] if group.name == "db" else members_of(objects, group)

    monkeypatch.setattr(tracker, "members_of", stumble)
    m._changes.append(("pods", None, {"metadata": {"namespace": NAMESPACE, "name": "no-spec"}}))
    set_ready(m, False, "db-0", f"{other}-0", f"{other}-1")
    m.run(2 * MINUTE)
    assert (m["db"].state, m[other].state) == ("problem", "down") and "KeyError" in m["db"].problem.message
    assert set(m.monitor.failures) == {DB, f"pods {NAMESPACE}/no-spec"}
    monkeypatch.undo()
    m.run(6 * MINUTE)
    assert (m["db"].state, m["db"].ready, m["db"].alerts) == ("degraded", 2, ()) and DB not in m.monitor.failures
