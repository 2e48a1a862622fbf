"""Failed nodes and repeated outages, from a simulated cluster through the monitor to the notifications."""

from dataclasses import replace

import orjson
import pytest
from scenarios.cluster import NAMESPACE, ScenarioCluster
from tests.watch.monitored import Monitored
from tests.watch.notify.made_up import posted, webhook, workload
from tests.watch.test_monitor import set_ready

from quorate.kube import Obj
from quorate.kube.clock import EPOCH, HOUR, MINUTE, SECOND, Duration
from quorate.simulator.faults.injector import fault_named
from quorate.simulator.world_config import WorldConfig
from quorate.watch.notify.messages import text_of
from quorate.watch.notify.policy import load_incident
from quorate.watch.notify.received import parse_webhook
from quorate.watch.notify.tracker import Tracker
from quorate.watch.state import NodeFailure

HOSTNAME = "kubernetes.io/hostname"


class Notified:
    """A watcher without threads. `sent`: (seconds since its first start, notification). Diagnoses find nothing."""

    def __init__(self, cluster: ScenarioCluster) -> None:
        self.cluster, self.began = cluster, cluster.world.now
        self.sent: list[tuple[int, Obj]] = []
        self._stored: dict[str, bytes] = {}
        self.m = Monitored(cluster)
        self.restart()

    def restart(self) -> None:
        self.m = Monitored(self.cluster, outages=self.m.outages)
        self.tracker = Tracker({subject: load_incident(body) for subject, body in self._stored.items() if body}, "", "")
        self.tracker.update(self.m.workloads.values(), [], self.cluster.world.now)

    def run(self, duration: Duration, every: Duration = 20 * SECOND) -> None:
        for _ in range(duration // every):
            self.cluster.run(every)
            step, now = self.m.step(), self.cluster.world.now
            self.tracker.update(step.changed, step.removed, now)
            outcomes = [self.tracker.step(now)]
            while job := self.tracker.next_job():
                self.tracker.set_finding(job, None, now)
                outcomes.append(self.tracker.step(now))
            for outcome in outcomes:
                self._stored |= {s: orjson.dumps(state) if state else b"" for s, state in outcome.incidents.items()}
                self.sent += [((now - self.began) // SECOND, n) for n in outcome.notifications]

    def statuses(self) -> list[str]:
        return [n["status"] for _, n in self.sent]

    def pages(self) -> list[tuple[int, Obj]]:
        return [(at, n) for at, n in self.sent if n["status"] == "firing"]

    def subjects(self) -> list[str]:
        return [n["subject"] for _, n in self.pages()]


def shop(nodes: int = 3) -> Notified:
    """Three quorums with a member on each of three nodes; a single database and a Deployment with a PVC on node-1."""
    cluster = ScenarioCluster(1, WorldConfig(nodes=nodes, zones=3))
    cluster.name = str  # without a suffix
    for name, numbers in (("a", "012"), ("b", "012"), ("c", "012" if nodes == 3 else "345")):
        apart = {"labelSelector": {"matchLabels": {"app": name}}, "topologyKey": HOSTNAME}
        among = {"key": HOSTNAME, "operator": "In", "values": [f"node-{number}" for number in numbers]}
        required = "requiredDuringSchedulingIgnoredDuringExecution"
        affinity = {
            "podAntiAffinity": {required: [apart]},
            "nodeAffinity": {required: {"nodeSelectorTerms": [{"matchExpressions": [among]}]}},
        }
        cluster.statefulset(name, pod={"affinity": affinity})
    pinned = {"nodeSelector": {HOSTNAME: "node-1"}}
    cluster.statefulset("pg", replicas=1, pod=pinned)
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    cluster.create("persistentvolumeclaims", "v1", "PersistentVolumeClaim", "files", claim)
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "files"}}]
    cluster.deployment("wiki", 1, pod={**pinned, "volumes": volumes})
    cluster.run(16 * MINUTE)
    return Notified(cluster)


def pod_on(n: Notified, name: str, node: str) -> str:
    return next(member.pod for member in n.m[name].members if member.node == node)


@pytest.mark.parametrize(("nodes", "failed", "subject"), [(3, "1", "node/node-1"), (6, "14", "zone/zone-b")])
def test_a_node_or_a_zone_is_one_incident_until_its_last_alert_ends(nodes: int, failed: str, subject: str) -> None:
    n = shop(nodes)
    faults = [n.cluster.inject("node-down", node=f"node-{number}") for number in failed]
    n.run(8 * MINUTE)
    n.restart()
    n.run(17 * MINUTE, MINUTE)
    for fault in faults:
        fault_named("node-down").undo(n.cluster.world, fault)
    n.run(10 * MINUTE, MINUTE)
    n.restart()
    n.run(50 * MINUTE, 5 * MINUTE)
    assert n.statuses() == ["firing", "update", "resolved"]
    assert {(message["subject"], len(message["workloads"])) for _, message in n.sent} == {(subject, 5)}
    page = n.sent[0][1]
    assert page["title"].endswith(": 2 workloads are down, 3 more affected")
    assert f"statefulset/pg in {NAMESPACE}: down, 0 of 1 ready, needs 1\n" in text_of([page])


@pytest.mark.parametrize("after", [2, 8])
def test_a_second_node_that_takes_the_quorums_pages_again_without_delay(after: int) -> None:
    n = shop()
    n.cluster.inject("node-down", node="node-1")
    n.run(after * MINUTE)
    n.cluster.inject("node-down", node="node-2")
    n.run(8 * MINUTE)
    alerted = min(at for at, name, _, severity in n.m.fired if name == "a" and at > n.m["a"].since)
    (_, first), (at, second) = n.pages()
    assert at <= (alerted - n.began) // SECOND and first["incident"] != second["incident"]
    assert second["subject"] == "2 nodes (node-1, node-2)" and second["title"].endswith(": 5 workloads are down")


def test_a_quorum_that_is_lost_for_another_reason_has_its_own_page() -> None:
    n = shop()
    n.cluster.inject("node-down", node="node-1")
    n.run(3 * MINUTE)
    set_ready(n.m, False, pod_on(n, "b", "node-0"))
    n.run(80 * SECOND)
    assert n.subjects() == ["node/node-1", f"statefulset/b in {NAMESPACE}"]


def test_a_workload_that_fails_after_its_node_has_recovered_has_its_own_page() -> None:
    n = shop()
    fault = n.cluster.inject("node-down", node="node-1")
    n.run(4 * MINUTE)
    fault_named("node-down").undo(n.cluster.world, fault)
    n.run(4 * MINUTE)
    set_ready(n.m, False, "pg-0")
    n.run(100 * SECOND)
    assert n.subjects() == ["node/node-1", f"statefulset/pg in {NAMESPACE}"]


def test_a_workload_that_does_not_come_back_with_its_node_has_its_own_page() -> None:
    n = shop()
    fault = n.cluster.inject("node-down", node="node-1")
    n.run(3 * MINUTE)
    n.cluster.inject("pod-crashing", pod="pg-0", namespace=NAMESPACE)
    fault_named("node-down").undo(n.cluster.world, fault)
    n.run(12 * MINUTE, MINUTE)
    assert n.subjects() == ["node/node-1", f"statefulset/pg in {NAMESPACE}"]


def test_pods_that_wait_for_a_deleted_node_stay_in_its_incident() -> None:
    n = shop()
    n.cluster.inject("node-down", node="node-1")
    n.run(3 * MINUTE)
    n.cluster.client.delete("nodes", "", "node-1")
    n.run(30 * MINUTE, MINUTE)
    assert n.subjects() == ["node/node-1"] and "resolved" not in n.statuses()


def test_a_node_that_flaps_pages_a_few_times() -> None:
    n = shop()
    for _ in range(10):
        fault = n.cluster.inject("node-down", node="node-1")
        n.run(3 * MINUTE, MINUTE)
        fault_named("node-down").undo(n.cluster.world, fault)
        n.run(3 * MINUTE, MINUTE)
    assert n.subjects() == ["node/node-1"] * 2 and len(n.sent) <= 8
    n.cluster.inject("node-down", node="node-1")
    n.run(20 * MINUTE, MINUTE)
    assert [at // 60 for at, _ in n.pages()[2:]] == [64], "it stays down"


def test_a_second_node_that_recovers_and_fails_again_pages_again() -> None:
    n = shop()
    n.cluster.inject("node-down", node="node-1")
    fault = n.cluster.inject("node-down", node="node-2")
    n.run(3 * MINUTE, MINUTE)
    fault_named("node-down").undo(n.cluster.world, fault)
    n.run(10 * MINUTE, MINUTE)
    n.cluster.inject("node-down", node="node-2")
    n.run(15 * MINUTE, MINUTE)
    assert [(at // 60, page["subject"]) for at, page in n.pages()[1:]] == [(17, "2 nodes (node-1, node-2)")]


def test_short_outages_that_continue_after_a_node_failure_have_their_own_page() -> None:
    n = shop()
    fault = n.cluster.inject("node-down", node="node-1")
    n.run(4 * MINUTE, MINUTE)
    fault_named("node-down").undo(n.cluster.world, fault)
    n.run(5 * MINUTE, MINUTE)
    for is_ready, seconds in [(False, 40), (True, 20)] * 4:
        set_ready(n.m, is_ready, "pg-0")
        n.run(seconds * SECOND)
    assert n.subjects() == ["node/node-1", f"statefulset/pg in {NAMESPACE}"]


def test_an_alert_that_no_node_causes_stays_its_own_incident() -> None:
    tracker = Tracker({}, "", "")
    tracker.update([replace(workload(2, "node because:x"), node_failure=NodeFailure(("n",), EPOCH))], [], EPOCH)
    tracker.set_received({"prod/db": parse_webhook(webhook(posted("KubePersistentVolumeFillingUp")), EPOCH).firing})
    assert [n["subject"] for n in tracker.step(EPOCH).notifications] == ["node/n", "statefulset/db in prod"]


def test_alertmanagers_alert_about_the_node_joins_the_incident() -> None:
    tracker = Tracker({}, "", "")
    tracker.update([replace(workload(2, "node because:x"), node_failure=NodeFailure(("n",), EPOCH))], [], EPOCH)
    tracker.set_received({"Node/n": parse_webhook(webhook(posted("KubeNodeNotReady", node="n")), EPOCH).firing})
    (page,) = (n for minute in range(3) for n in tracker.step(EPOCH + minute * MINUTE).notifications)
    assert [alert["name"] for alert in page["alerts"]] == ["KubeNodeNotReady", "QuorateMemberOnLostNode"]
    tracker.update([workload()], [], EPOCH + HOUR)
    tracker.set_received({})
    for hour in range(1, 12):
        tracker.step(EPOCH + hour * HOUR)
    assert not tracker._incidents and not tracker._grouped


@pytest.mark.parametrize("restart", ["never", "between", "during the recovery"])
@pytest.mark.parametrize("replicas", [1, 2, 3])
def test_a_second_outage_pages_again(replicas: int, restart: str) -> None:
    cluster = ScenarioCluster(1, WorldConfig(nodes=3, heartbeats=False))
    cluster.statefulset(replicas=replicas)
    n, pods = Notified(cluster), [f"db-{ordinal}" for ordinal in range(replicas)]
    set_ready(n.m, False, *pods)
    n.run(5 * MINUTE)
    set_ready(n.m, True, *pods)
    (cluster.run if restart == "during the recovery" else n.run)(3 * MINUTE)
    if restart == "between":
        n.restart()
    set_ready(n.m, False, *pods)
    if restart == "during the recovery":
        cluster.run(MINUTE)
        n.restart()
    n.run(2 * MINUTE)
    (_, first), (at, second) = n.pages()
    assert at <= 10 * 60 and first["incident"] != second["incident"] and second["since"] > first["at"]
    assert n.statuses()[-2:] == ["resolved", "firing"]
