"""A drain in the simulator: its order, what it leaves alone, and every point at which it can die."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import cache, partial
from typing import Any

import pytest
from tests.change.cluster import NAMESPACE, KilledError, MortalWriter, Obj, Writer, statefulset
from tests.change.group import NEW, OLD, SENTINEL, Group, count_stale_voters, fails, reports

from quorate.change import drain
from quorate.change.drain import Drain, DrainOptions, Record
from quorate.change.drain_plan import Plan, make_plan
from quorate.engine.restarts import DNS_SECONDS
from quorate.engine.steps import Done, Stop
from quorate.kube.budgets import BUDGETS, is_healthy
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import name_of, without
from quorate.kube.pod import node_of
from quorate.kube.times import time_text
from quorate.model.evidence import Evidence
from quorate.model.fix import Evict
from quorate.model.status.answers import Answer
from quorate.rehearse.api import WHAT_IF_RESOURCES, placement_after_drain
from quorate.simulator.nodes.simulated.annotations import DOWN, PREFIX
from quorate.simulator.world import create_world
from quorate.simulator.world_config import WorldConfig
from quorate.software.queries import MemberState
from quorate.sources.cluster.connection import RequestError

HOST = "kubernetes.io/hostname"
BOTH = ("node-0", "node-1")


@pytest.fixture(autouse=True)
def short_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(drain, "TIMEOUT", MINUTE)


def template(app: str, image: str = "web:1", **spec: Any) -> Obj:
    container = {"name": "main", "image": image, "command": ["server"]}
    return {"metadata": {"labels": {"app": app}}, "spec": {"containers": [container], **spec}}


def workload(kind: str, name: str, replicas: int = 1, image: str = "web:1", **pod: Any) -> Obj:
    spec = {"selector": {"matchLabels": {"app": name}}, "template": template(name, image, **pod)}
    spec |= {} if kind == "DaemonSet" else {"replicas": replicas}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": NAMESPACE}, "spec": spec}


def with_empty_dir(image: str, path: str) -> Obj:
    container = {"name": "main", "image": image, "volumeMounts": [{"name": "tmp", "mountPath": path}]}
    return {"containers": [container], "volumes": [{"name": "tmp", "emptyDir": {}}]}


def budget(app: str, **spec: Any) -> Obj:
    meta, spec = {"name": app, "namespace": NAMESPACE}, {"selector": {"matchLabels": {"app": app}}, **spec}
    return {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": meta, "spec": spec}


@cache
def _settled(is_spread: bool, image: str, command: tuple[str, ...]) -> bytes:
    """Three nodes in one zone, with db-N on node-N. `is_spread`: no node may have two members."""
    world = create_world(1, WorldConfig(zones=1, heartbeats=False))
    client, term = world.client(), {"labelSelector": {"matchLabels": {"app": "db"}}, "topologyKey": HOST}
    client.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term] * is_spread}}
    pod = template("db", image, affinity=affinity)
    pod["spec"]["containers"][0]["command"] = [*command]
    client.create("statefulsets.apps", statefulset(template=pod, replicas=0))
    for number in (0, 1, 2):
        for node in (0, 1, 2):
            client.patch("nodes", "", f"node-{node}", {"spec": {"unschedulable": node != number}})
        client.patch("statefulsets.apps", NAMESPACE, "db", {"spec": {"replicas": number + 1}})
        world.run_for(MINUTE)
    for node in BOTH:
        client.patch("nodes", "", node, {"spec": {"unschedulable": None}})
    world.run_for(SECOND)
    return world.to_bytes()


@dataclass
class Scene(Group):
    is_spread: bool = False
    plan: Plan | None = None
    checks: drain.Checks | None = None

    def saved_world(self) -> bytes:
        return _settled(self.is_spread, self.image, self.command)

    def add(self, *objects: Obj) -> None:
        """Create objects, with their pods on node-0."""
        for cordons in (True, False):
            for node in ("node-1", "node-2"):
                self.cordon(node, cordons)
            for obj in objects if cordons else ():
                self.world.client().create(self.world.resource_of(obj), obj)
            self.world.run_for(MINUTE if cordons else SECOND)

    def cordon(self, node: str, cordons: bool = True) -> None:
        self.world.client().patch("nodes", "", node, {"spec": {"unschedulable": cordons}})

    def prepare(self, *nodes: str, **options: Any) -> Drain:
        """Make the plan of a new drain, or of the one that these nodes have."""
        world, records = self.world, (drain.record_of(self.world.get("nodes", "", node)) for node in nodes)
        record = next(filter(None, records), None) or Record(nodes, time_text(world.now), DrainOptions())
        run = Drain(self.writer, self.members, replace(record, options=replace(record.options, **options)), self.checks)
        self.plan = make_plan(
            Evidence.of_lists({r: world.reader.list(r) for r in WHAT_IF_RESOURCES}, world.now),
            run,
            placement_after_drain,
        )
        return run

    def drain(self, *nodes: str, **options: Any) -> dict[str, str]:
        """Return what is left, and why."""
        run = self.prepare(*nodes, **options)
        self.result = run.run(self._show)
        left = {ref.name: reason for ref, _, reason in run.left()}
        assert isinstance(self.result, Done) <= (not left)
        return left

    @property
    def steps_done(self) -> list[str]:
        texts = (event.text.removesuffix(f" in {NAMESPACE}") for event in self.events if event.state == "done")
        return [text for text in texts if text.startswith(("evict", "switch"))]

    @property
    def pods(self) -> dict[str, Obj]:
        return {name_of(pod): pod for pod in self.world.reader.list("pods", NAMESPACE)}

    def nodes(self, test: Callable[[Obj], Any]) -> list[str]:
        return [name_of(node) for node in self.world.reader.list("nodes") if test(node)]

    def watch(self, prefix: str) -> list[int]:
        """Return a list that gets the number of such pods that are healthy, after every change."""
        counts: list[int] = []
        self.world.subscribe(
            lambda _: counts.append(sum(is_healthy(p) for n, p in self.pods.items() if n.startswith(prefix)))
        )
        return counts


def test_replicas_go_first_and_the_leader_hands_over_to_another_node() -> None:
    scene = Scene(leaders=["db-0"])
    scene.add(workload("DaemonSet", "agent"), workload("Deployment", "web", 3))
    members, web = scene.watch("db"), scene.watch("web")
    assert scene.drain(*BOTH) == {}
    assert "statefulset/db in shop: evict db-1, then switch over from db-0, then evict db-0" in scene.plan.steps
    own = [step for step in scene.steps_done if "web" not in step]
    assert own == ["evict db-1", "switch over from db-0 to db-1", "evict db-0"]
    assert scene.time_of("evict db-1") == scene.time_of("evict web")  # Neither waits for the other.
    assert (min(members), members[-1], min(web)) == (2, 3, 2)
    assert [name[:5] for name, pod in scene.pods.items() if node_of(pod) in BOTH] == ["agent", "agent"]
    assert (scene.nodes(drain.is_cordoned), scene.nodes(drain.stored_record)) == ([*BOTH], [])


def test_a_ready_member_that_lags_holds_back_its_group_only() -> None:
    scene = Scene(leaders=["db-2"])
    scene.add(workload("StatefulSet", "queue", 2))
    scene.after["evict db-0"] = lambda: scene.false.update({"db-0": reports(lag=4096)})
    assert "until db-0 has rejoined and caught up" in scene.drain(*BOTH)["db-1"]
    assert sorted(scene.steps_done) == ["evict db-0", "evict queue-0", "evict queue-1"]
    scene.false.update(
        dict.fromkeys(scene.pods, fails("forbidden"))
    )  # Once they have answered, readiness is not enough.
    assert [*scene.drain(*BOTH)] == ["db-1"]
    scene.false.clear()
    assert scene.drain(*BOTH) == {}


def test_it_is_not_done_before_the_last_member_has_caught_up() -> None:
    scene = Scene()
    scene.after["evict db-0"] = lambda: scene.false.update({"db-0": reports(lag=4096)})
    assert "db-0 has rejoined and caught up" in scene.drain("node-0")["db"]
    assert "db-0 has rejoined and caught up" in scene.drain("node-0")["db"]


@pytest.mark.parametrize("before", [False, True])
@pytest.mark.parametrize("then", ["resume", "abort"])
def test_it_is_killed_at_every_write(then: str, before: bool) -> None:
    for writes in range(1, 7):  # two cordons, two evictions, two records removed
        scene = Scene(leaders=["db-0"])
        scene.cordon("node-1")
        scene.writer, members = MortalWriter(scene.world, writes, before=before), scene.watch("db")
        with pytest.raises(KilledError):
            scene.drain(*BOTH)
        scene.writer = Writer(scene.world)
        if then == "resume":
            assert scene.drain(*BOTH) == {}
            assert {node_of(pod) for pod in scene.pods.values()} == {"node-2"}
            assert sum(step.startswith("switch") for step in scene.steps_done) == 1
        else:
            assert isinstance(drain.abort(scene.writer, BOTH, scene.events.append), Done)
            has_finished_first = writes - before >= 5
            assert scene.nodes(drain.is_cordoned) == ["node-0"] * has_finished_first + ["node-1"]
        scene.world.run_for(MINUTE)
        assert min(members, default=3) >= 2
        assert all(map(is_healthy, scene.pods.values()))
        assert not scene.nodes(drain.stored_record)


@pytest.mark.parametrize(("lost", "reason"), [("node-0", drain.LOST), ("node-2", "waiting until")])
def test_a_node_is_lost_in_the_middle(lost: str, reason: str) -> None:
    scene = Scene(leaders=["db-0"])
    patch = {"metadata": {"annotations": {DOWN: "true"}}}
    scene.after["evict db-1"] = lambda: scene.world.client().patch("nodes", "", lost, patch)
    assert reason in scene.drain(*BOTH, timeout=2 * MINUTE)["db-0"]
    assert scene.steps_done == ["evict db-1"]
    scene.world.client().patch("nodes", "", lost, {"metadata": {"annotations": {DOWN: None}}})
    scene.world.run_for(MINUTE)
    assert scene.drain(*BOTH) == {}


BARE = {"apiVersion": "v1", "kind": "Pod", **template("x"), "metadata": {"name": "x", "namespace": NAMESPACE}}
RECORD = {"name": "quorate-change-x", "namespace": NAMESPACE, "labels": {"quorate.dev/change": "rollout"}}


@pytest.mark.parametrize(
    ("objects", "reason", "option"),
    [
        ([BARE], "no controller replaces it", "force"),
        ([workload("Deployment", "x"), budget("x", minAvailable=1)], "never allows an eviction", ""),
        (
            [workload("Deployment", "x", **with_empty_dir("postgres:17", "/var/lib/postgresql/data"))],
            "emptyDir tmp",
            "delete_emptydir_data",
        ),
        (
            [workload("StatefulSet", "x", 1, "postgres:17", volumes=[{"name": "d", "hostPath": {"path": "/d"}}])],
            "hostPath d does not move",
            "delete_emptydir_data",
        ),
        ([workload("Deployment", "x", nodeSelector={HOST: "node-0"})], "cannot start on another node", "allow_pending"),
        (
            [workload("StatefulSet", "x", nodeSelector={HOST: "node-0"})],
            "cannot start on another node",
            "allow_pending",
        ),
        (
            [workload("StatefulSet", "x"), {"apiVersion": "v1", "kind": "ConfigMap", "metadata": RECORD}],
            "a rollout of statefulset/x is in progress",
            "",
        ),
    ],
)
def test_what_stays_is_said_beforehand_and_at_the_end(objects: list[Obj], reason: str, option: str) -> None:
    scene = Scene()
    scene.add(*objects)
    [(name, why)] = scene.drain("node-0").items()
    assert reason in why
    assert [(ref.name, text) for ref, _, text in scene.plan.left] == [(name, why)]
    assert scene.steps_done == ["evict db-0"]
    if option:
        assert scene.drain("node-0", **{option: True}) == {}
        assert scene.steps_done[-1] == f"evict {name}"


def test_only_as_many_pods_go_as_have_room() -> None:
    scene, web = Scene(), workload("Deployment", "web", 3)
    web["spec"]["template"]["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "1200m"}}
    taken = workload("DaemonSet", "agent", nodeSelector={HOST: "node-2"})
    taken["spec"]["template"]["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "1"}}
    scene.add(web, taken, budget("web", maxUnavailable=1))
    [reason] = scene.drain(*BOTH).values()
    assert "Insufficient cpu" in reason
    assert all(map(is_healthy, scene.pods.values()))
    assert any("may be evicted" in event.text or "has stopped" in event.text for event in scene.events)


def test_for_a_reboot_one_member_waits_for_its_node() -> None:
    scene = Scene(leaders=["db-0"], is_spread=True)
    assert all("anti-affinity" in reason for reason in scene.drain(*BOTH).values())
    assert scene.steps_done == []
    assert scene.drain(*BOTH, allow_pending=True) == {
        "db-0": "db-1 stays down, and only one member of a group may be down"
    }
    drain.abort(scene.writer, BOTH, scene.events.append)
    scene.world.run_for(MINUTE)
    assert scene.drain("node-0", allow_pending=True) == {}
    assert scene.steps_done == ["evict db-1", "switch over from db-0 to db-1", "evict db-0"]


def test_a_group_that_needs_both_members_keeps_them() -> None:
    scene = Scene(is_spread=True)
    scene.world.client().patch("statefulsets.apps", NAMESPACE, "db", {"spec": {"replicas": 2}})
    scene.cordon("node-2")
    scene.world.run_for(MINUTE)
    assert "its majority is 2" in scene.drain("node-0", allow_pending=True)["db-0"]
    assert scene.steps_done == []


def test_an_autoscaler_adds_the_node_that_the_simulation_lacks() -> None:
    scene = Scene()
    scene.cordon("node-2")
    scene.after["until db-0 is ready"] = lambda: scene.cordon("node-2", False)
    assert len(scene.drain(*BOTH)) == 2
    assert scene.drain(*BOTH, ignore_simulation=True) == {}


def test_a_refused_eviction_is_repeated_and_holds_back_no_other() -> None:
    scene = Scene()
    scene.add(workload("Deployment", "x"), budget("x", minAvailable=1))
    scene.after["until x-"] = lambda: scene.world.loop.call_later(
        30 * SECOND, scene.world.client().delete, BUDGETS, NAMESPACE, "x"
    )
    assert scene.drain("node-0", ignore_simulation=True) == {}
    assert [step[:8] for step in scene.steps_done] == ["evict db", "evict x-"]


def test_a_forbidden_eviction_is_not_repeated() -> None:
    class Forbidden(Writer):
        def send(self, do: Any, *rest: Any) -> Obj:
            if isinstance(do, Evict):
                raise RequestError("forbidden", 403)
            return super().send(do, *rest)

    scene = Scene()
    scene.writer, began = Forbidden(scene.world), scene.world.now
    assert scene.drain("node-0") == {"db-0": "forbidden"}
    assert scene.world.now - began < 10 * SECOND


@pytest.mark.parametrize("code", [404, 409])
def test_an_eviction_that_keeps_failing_times_out(code: int) -> None:
    answers = [RequestError("no", code)] * 40

    class Failing(Writer):
        def send(self, do: Any, *rest: Any) -> Obj:
            if isinstance(do, Evict):
                raise answers.pop()
            return super().send(do, *rest)

    scene = Scene()
    scene.writer = Failing(scene.world)
    assert "may be evicted" in scene.drain("node-0", timeout=20 * SECOND)["db-0"]


@pytest.mark.parametrize("is_planned", [False, True])
def test_a_pod_that_keeps_its_pvc_from_being_deleted_stays(is_planned: bool) -> None:
    scene = Scene(leaders=["db-2"])
    scene.after["evict db-0"] = lambda: scene.world.client().delete("persistentvolumeclaims", NAMESPACE, "data-db-1")
    if is_planned:
        scene.after.pop("evict db-0")()
    assert "PVC data-db-1 is Terminating" in scene.drain(*BOTH)["db-1"]
    assert (scene.steps_done, len(scene.plan.left)) == (["evict db-0"], is_planned)


@pytest.mark.parametrize("partition", [0, 2])
def test_it_waits_for_a_rollout_of_the_controller(partition: int) -> None:
    scene, queue = Scene(), workload("StatefulSet", "queue", 3)
    strategy = {"rollingUpdate": {"partition": partition}}
    queue["spec"] |= {"podManagementPolicy": "Parallel", "minReadySeconds": 20, "updateStrategy": strategy}
    probe = {"tcpSocket": {"port": 1}, "initialDelaySeconds": 25}
    queue["spec"]["template"]["spec"]["containers"][0]["readinessProbe"] = probe
    scene.add(queue)
    members, patch = scene.watch("queue"), {"spec": {"template": {"metadata": {"annotations": {"a": "b"}}}}}
    scene.world.client().patch("statefulsets.apps", NAMESPACE, "queue", patch)
    assert scene.drain("node-0", timeout=5 * MINUTE) == {}
    assert min(members) == 2


def test_the_plan_names_a_missing_member_and_data_that_stays_behind() -> None:
    scene = Scene()
    scene.add(workload("StatefulSet", "pg", 1, "postgres:17", volumes=[{"name": "d", "hostPath": {"path": "/d"}}]))
    scene.world.client().patch("pods", NAMESPACE, "db-2", {"metadata": {"finalizers": ["example.com/hold"]}})
    scene.world.client().delete("pods", NAMESPACE, "db-2")
    scene.world.run_for(MINUTE)
    scene.prepare("node-0")
    assert [ref.name for ref, _, reason in scene.plan.left if "db-2" in reason] == ["db-0"]
    assert [ref.name for ref, _, reason in scene.plan.left if "hostPath d does not move" in reason] == ["pg-0"]


def test_a_failed_switchover_leaves_the_leader_and_stops_no_other_group() -> None:
    scene = Scene(leaders=["db-0"], on={"act": lambda _: "refused"})
    scene.add(workload("StatefulSet", "queue", 2))
    assert "--no-switchover" in scene.drain("node-0")["db-0"]
    assert scene.steps_done == ["evict queue-0", "evict queue-1"]
    assert scene.drain("node-0", no_switchover=True) == {}


def test_a_pod_that_tolerates_the_cordon_is_evicted_once() -> None:
    scene = Scene()
    scene.add(workload("Deployment", "x", nodeSelector={HOST: "node-0"}, tolerations=[{"operator": "Exists"}]))
    assert [*scene.drain("node-0").values()] == [drain.NEWCOMER]


def test_without_answers_readiness_counts() -> None:
    scene = Scene(leaders=["db-0"])
    scene.false.update(dict.fromkeys(scene.pods, fails("forbidden")))
    members = scene.watch("db")
    assert scene.drain(*BOTH, exec=False) == {}
    assert "are not queried" in scene.plan.notes[0]
    assert (scene.steps_done, min(members)) == (["evict db-0", "evict db-1"], 2)


def test_a_member_that_fails_while_the_others_answer_is_noticed() -> None:
    scene = Scene()
    run = scene.prepare("node-0")

    def fail_meanwhile(answer: Any) -> Any:
        scene.world.client().patch(
            "pods", NAMESPACE, "db-2", {"metadata": {"annotations": {PREFIX + "ready": "false"}}}
        )
        scene.world.run_for(SECOND)
        return answer

    scene.false["db-2"] = fail_meanwhile
    assert isinstance(run.run(scene.events.append), Stop)
    assert scene.steps_done == []


def test_an_uncordon_ends_it() -> None:
    scene = Scene()
    scene.after["evict db-0"] = lambda: scene.cordon("node-1", False)
    scene.drain(*BOTH)
    assert scene.result == Stop("node-1 was uncordoned, or another process has ended its drain")
    assert scene.steps_done == ["evict db-0"]


@pytest.mark.parametrize("image", ["apache/kafka:4.0.0", "opensearchproject/opensearch:3.6.0", "cassandra:5"])
@pytest.mark.parametrize("replicas", [1, 3])
def test_replicated_software_that_cannot_be_asked_is_refused(image: str, replicas: int) -> None:
    scene = Scene()
    scene.add(workload("StatefulSet", "x", replicas, containers=[{"name": "main", "image": image}]))
    scene.false.update(dict.fromkeys(("x-0", "x-1", "x-2"), fails("not-asked")))
    scene.prepare("node-0")
    assert scene.plan.is_refused == (replicas > 1)
    assert all("--check-command" in left.reason and "--no-exec" in left.reason for left in scene.plan.left)


def test_checks_stand_in_for_answers_and_are_needed_to_the_end() -> None:
    failures = {"db-2": "behind"}
    scene = Scene(checks=lambda _, pod: failures.get(pod, ""))
    scene.false.update(dict.fromkeys(scene.pods, fails("forbidden")))
    assert "checks pass on db-2 in shop: behind" in scene.drain("node-0", timeout=4 * SECOND)["db-0"]
    assert scene.nodes(drain.is_cordoned) == []
    failures.clear()
    scene.after["evict db-0"] = lambda: failures.update({"db-0": "behind"})
    assert "checks pass on db-0" in scene.drain("node-0")["db"]
    checks = scene.checks
    scene.checks = None
    assert "--check-command" in scene.drain("node-0")["db"]
    scene.checks = checks
    scene.after["until your checks pass"] = failures.clear
    assert scene.drain("node-0") == {}


def test_a_wait_shows_why_a_member_has_no_pod() -> None:
    scene = Scene()
    metadata = {"name": "few", "namespace": NAMESPACE}
    scene.add({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": metadata, "spec": {"hard": {"pods": "2"}}})
    assert "exceeded quota: few" in scene.drain("node-0")["db"]


def test_after_an_abort_the_nodes_are_as_before() -> None:
    def nodes() -> list[Obj]:
        return [
            {**without(node["metadata"], "resourceVersion"), **node["spec"]} for node in scene.writer.list("nodes", "")
        ]

    scene = Scene()
    scene.cordon("node-1")
    scene.world.run_for(SECOND)
    before = nodes()
    assert scene.drain(*BOTH, timeout=SECOND)
    assert nodes() != before
    drain.abort(scene.writer, BOTH, scene.events.append)
    scene.world.run_for(SECOND)
    assert nodes() == before


def test_a_leader_that_is_too_slow_for_its_probe_too_stays() -> None:
    scene = Scene(leaders=["db-0"], false={"db-0": fails("timeout")})
    scene.world.client().patch("pods", NAMESPACE, "db-0", {"metadata": {"annotations": {PREFIX + "ready": "false"}}})
    scene.world.run_for(SECOND)
    assert "db-0" in scene.drain("node-0", timeout=4 * SECOND)
    assert scene.nodes(drain.is_cordoned) == []


def test_a_member_that_hangs_after_the_plan_keeps_the_node_from_being_cordoned() -> None:
    scene = Scene()
    run = scene.prepare("node-0", timeout=10 * SECOND)
    assert scene.plan.left == []
    scene.false["db-2"] = fails("timeout")
    assert "db-2" in run.run(scene.events.append).reason
    assert {event.state for event in scene.events} == {"waiting"}
    assert scene.nodes(drain.is_cordoned) == []


def test_it_cordons_when_a_replica_has_caught_up() -> None:
    scene = Scene(false={"db-2": reports(lag=4096)})
    scene.after["until the group can do without db-0"] = scene.false.clear
    assert scene.drain("node-0") == {}
    assert [event.state for event in scene.events[:2]] == ["waiting", "done"]


@pytest.mark.parametrize("outcome", ["timeout", "cut", "unreachable", "down"])
def test_a_leader_that_stops_answering_stays(outcome: str) -> None:
    scene = Scene(leaders=["db-0"])
    scene.after["cordon"] = lambda: scene.false.update({"db-0": fails(outcome)})
    assert "db-0" in scene.drain("node-0", timeout=6 * SECOND)
    assert scene.steps_done == []


def test_no_option_of_kubectl_skips_the_gate() -> None:
    scene = Scene()
    before = scene.pods
    scene.after["cordon"] = lambda: scene.false.update({"db-2": fails("timeout")})
    options = {"force": True, "disable_eviction": True, "grace_period": 0, "skip_wait_for_delete_timeout": 1}
    assert "db-2" in scene.drain("node-0", pod_selector="app=db", timeout=6 * SECOND, **options)["db-0"]
    assert scene.pods == before


def test_a_pod_selector_and_deletion_in_spite_of_a_pdb() -> None:
    scene = Scene()
    scene.add(workload("Deployment", "x", 2), budget("x", minAvailable=2))
    ready = scene.watch("x")
    assert scene.drain("node-0", pod_selector="app notin (db)", disable_eviction=True) == {}
    assert [name for name, pod in scene.pods.items() if node_of(pod) == "node-0"] == ["db-0"]
    assert min(ready) == 1


@pytest.mark.parametrize("deletes", [False, True])
@pytest.mark.parametrize(("given", "used"), [(-1, 30), (0, 1), (900, 900)])
def test_the_grace_period(given: int, used: int, deletes: bool) -> None:
    scene = Scene()
    seen: list[Obj] = []
    scene.after["delete db-0" if deletes else "evict db-0"] = lambda: seen.append(scene.pods["db-0"])
    assert scene.drain("node-0", grace_period=given, disable_eviction=deletes) == {}
    assert seen[0]["metadata"]["deletionGracePeriodSeconds"] == used


def test_the_timeout_is_for_the_whole_drain_and_zero_is_none() -> None:
    scene = Scene()
    scene.add(workload("Deployment", "x"), budget("x", minAvailable=1))
    began = scene.world.now
    assert scene.drain(*BOTH, ignore_simulation=True, timeout=50 * SECOND)
    assert "evict db-1" in scene.steps_done
    assert 50 * SECOND <= scene.world.now - began <= 53 * SECOND
    scene.world.loop.call_later(3 * MINUTE, scene.world.client().delete, BUDGETS, NAMESPACE, "x")
    assert scene.drain(*BOTH, timeout=0) == {}


def test_a_pod_that_does_not_go_can_be_skipped_but_still_counts_as_down() -> None:
    scene = Scene(leaders=["db-2"])
    scene.world.client().patch("pods", NAMESPACE, "db-0", {"metadata": {"finalizers": ["example.com/hold"]}})
    assert scene.drain("node-0", timeout=10 * SECOND)
    assert "example.com/hold" in scene.result.reason
    assert scene.drain("node-0", skip_wait_for_delete_timeout=5, timeout=MINUTE) == {}
    assert "only one member" in scene.drain("node-1", skip_wait_for_delete_timeout=5)["db-1"]


def test_a_node_that_is_down_is_drained_if_the_wait_may_be_skipped() -> None:
    scene = Scene()
    scene.world.client().patch("nodes", "", "node-0", {"metadata": {"annotations": {DOWN: "true"}}})
    scene.world.run_for(2 * MINUTE)
    assert scene.drain("node-0", skip_wait_for_delete_timeout=5) == {}
    assert scene.steps_done == ["evict db-0"]


def bare_pod(name: str, image: str, **metadata: Any) -> Obj:
    return {**BARE, "metadata": {"name": name, "namespace": NAMESPACE, **metadata}, "spec": template("", image)["spec"]}


def test_force_takes_no_member_from_a_group() -> None:
    scene = Scene()
    scene.add(bare_pod("a", OLD), bare_pod("b", OLD), BARE)
    scene.prepare("node-0", force=True)
    assert [left.ref.name for left in scene.plan.left] == ["a", "b"]
    assert "other pods in shop: evict x (cannot be undone: no controller replaces it)" in scene.plan.steps


def test_pods_of_an_operator_without_ordinals_are_a_group() -> None:
    scene = Scene()
    owners = [{"apiVersion": "example.com/v1", "kind": "Store", "name": "kv", "uid": "1", "controller": True}]
    scene.add(*(bare_pod(f"kv-{suffix}", OLD, ownerReferences=owners) for suffix in "abc"))
    assert "has all its pods again" in scene.drain("node-0", exec=False, timeout=20 * SECOND)["kv-b"]
    assert [step for step in scene.steps_done if "kv" in step] == ["evict kv-a"]


def instance(name: str, role: str = "replica") -> Obj:
    """Return a pod of CloudNativePG."""
    owner = {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": "pg", "uid": "1", "controller": True}
    labels = {"cnpg.io/cluster": "pg", "cnpg.io/podRole": "instance", "role": role}
    pod = bare_pod(name, "ghcr.io/cloudnative-pg/postgresql:17.6", labels=labels, ownerReferences=[owner])
    pod["spec"]["containers"][0]["command"] = ["/controller/manager", "instance", "run"]
    return pod


class Operated(Scene):
    """With the instances pg-1, the primary, to pg-3. The test plays their operator, and gives their answers."""

    def start(self, *nodes: str) -> "Operated":
        client = self.world.client()
        for name, node in zip(("pg-1", "pg-2", "pg-3"), nodes, strict=True):
            for other in (*BOTH, "node-2"):
                self.cordon(other, other != node)
            client.create("pods", instance(name))
            self.world.run_for(SECOND)
            self.after[f"evict {name}"] = partial(
                self.world.loop.call_later, 20 * SECOND, client.create, "pods", instance(name)
            )
        self.cordon("node-0", False)
        self.label("pg-1", "primary")
        self.promote("pg-1")
        self.add(budget("pg", minAvailable=1, selector={"matchLabels": {"role": "primary"}}))
        return self

    def label(self, name: str, role: str) -> None:
        self.world.client().patch("pods", NAMESPACE, name, {"metadata": {"labels": {"role": role}}})

    def promote(self, primary: str) -> None:
        replica = MemberState(role="replica", joined=True, follows=(primary,))
        self.false |= dict.fromkeys(("pg-1", "pg-2", "pg-3"), lambda _: Answer("answered", state=replica))
        leader = MemberState(role="primary", joined=True, leads=True, writable=True)
        self.false[primary] = lambda _: Answer("answered", state=leader)

    def switch_over(self, primary: str) -> None:
        self.promote(primary)
        self.label("pg-1", "replica")
        self.label(primary, "primary")


INSTANCES = "cnpg.io/cluster"


@pytest.mark.parametrize(
    ("nodes", "order"), [(("node-0",) * 3, ["pg-2", "pg-3", "pg-1"]), ((*BOTH, "node-2"), ["pg-1", "pg-2"])]
)
def test_an_operator_moves_its_primary_and_recreates_its_pods(nodes: tuple[str, ...], order: list[str]) -> None:
    scene = Operated().start(*nodes)
    scene.after["until CloudNativePG has moved the primary away from pg-1"] = lambda: scene.switch_over("pg-3")
    members = scene.watch("pg")
    assert scene.drain(*BOTH, pod_selector=INSTANCES) == {}
    assert scene.steps_done == [f"evict {name}" for name in order]
    assert (min(members), members[-1]) == (2, 3)


@pytest.mark.parametrize("selector", [INSTANCES, "app=db"])
def test_no_cordon_starts_a_switchover_to_a_replica_that_is_not_in_sync(selector: str) -> None:
    scene = Operated().start(*BOTH, "node-2")
    scene.false["pg-2"] = lambda _: Answer("answered", state=MemberState(role="replica", joined=False))
    scene.drain(*BOTH, pod_selector=selector, timeout=4 * SECOND)
    assert "pg-2" in scene.result.reason
    assert scene.nodes(drain.is_cordoned) == []


@pytest.mark.parametrize("options", [{}, {"exec": False}, {"no_switchover": True}])
@pytest.mark.parametrize("stage", ["begun", "late", "promoted"])
def test_the_primary_stays_until_the_switchover_of_its_operator_is_over(stage: str, options: Obj) -> None:
    def begin() -> None:
        scene.label("pg-1", "unhealthy")
        if stage == "promoted":
            scene.promote("pg-2")
        if stage != "begun":
            scene.false["pg-1"] = fails("timeout")

    scene = Operated().start(*BOTH, "node-2")
    scene.after["cordon"] = begin
    assert "role label" in scene.drain("node-0", pod_selector=INSTANCES, timeout=4 * SECOND, **options)["pg-1"]
    assert scene.steps_done == []
    scene.switch_over("pg-2")
    assert scene.drain("node-0", timeout=MINUTE) == {}


def test_a_role_label_counts_only_if_the_members_confirm_it() -> None:
    def relabel() -> None:
        scene.switch_over("pg-2")
        scene.promote("pg-1")

    scene = Operated().start(*BOTH, "node-2")
    scene.after["cordon"] = relabel
    assert "do not confirm" in scene.drain("node-0", pod_selector=INSTANCES, timeout=4 * SECOND)["pg-1"]


def test_the_instances_of_an_operator_need_answers_too() -> None:
    scene = Operated().start(*BOTH, "node-2")
    scene.false.update(dict.fromkeys(("pg-1", "pg-2", "pg-3"), fails("forbidden")))
    scene.prepare("node-0", pod_selector="app=db")
    assert scene.plan.is_refused


def test_a_member_stays_if_its_successor_would_refuse_the_data() -> None:
    def with_redis(tag: str) -> Obj:
        container = {"name": "main", "image": f"redis:{tag}", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
        return template("kv", containers=[container])

    scene = Scene()
    selector = {"matchLabels": {"app": "kv"}}
    obj = statefulset(replicas=1, selector=selector, template=with_redis("8.0"), updateStrategy={"type": "OnDelete"})
    obj["metadata"]["name"] = "kv"
    scene.add(obj)
    scene.world.client().patch("statefulsets.apps", NAMESPACE, "kv", {"spec": {"template": with_redis("6.2")}})
    scene.world.run_for(SECOND)
    scene.prepare("node-0")
    assert scene.plan.is_refused and "8.0 to 6.2" in scene.plan.left[0].reason
    scene.prepare("node-0", ignore_problem=["unsupported-version"])
    assert not scene.plan.left


@pytest.mark.parametrize(("min_ready_seconds", "expected"), [(0, DNS_SECONDS), (90, 90)])
def test_a_member_that_is_not_queried_gets_time_before_the_next_goes(min_ready_seconds: int, expected: int) -> None:
    scene = Scene()
    scene.world.client().patch("statefulsets.apps", NAMESPACE, "db", {"spec": {"minReadySeconds": min_ready_seconds}})
    scene.world.run_for(2 * MINUTE)
    assert scene.drain(*BOTH, exec=False) == {}
    assert scene.time_of("evict db-1") - scene.time_of("evict db-0") >= expected * SECOND


def test_the_plan_says_that_a_pod_comes_back_with_another_version() -> None:
    scene = Scene()
    for image, strategy in ((OLD, "RollingUpdate"), (NEW, "OnDelete")):
        spec = {"updateStrategy": {"type": strategy, "rollingUpdate": None}, "template": template("db", image)}
        spec["template"]["spec"]["containers"][0]["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
        scene.world.client().patch("statefulsets.apps", NAMESPACE, "db", {"spec": spec})
        scene.world.run_for(5 * MINUTE)
    scene.prepare(scene.pods["db-0"]["spec"]["nodeName"])
    assert f"db-0 in shop is not only moved: it comes back with {NEW}" in scene.plan.notes


def test_a_pod_that_was_not_waited_for_is_named() -> None:
    scene = Scene(leaders=["db-2"])
    scene.world.client().patch("pods", NAMESPACE, "db-0", {"metadata": {"finalizers": ["example.com/hold"]}})
    run = scene.prepare("node-0", skip_wait_for_delete_timeout=5)
    assert isinstance(run.run(lambda _: None), Done)
    assert [name_of(pod) for pod in run.skipped] == ["db-0"]


def test_the_members_forget_the_voter_that_an_eviction_has_replaced() -> None:
    scene = Scene(**SENTINEL)
    scene.after["evict db-0"] = lambda: count_stale_voters(scene, "db-1", "db-2", usable=4)
    assert scene.drain("node-0") == {}
    assert scene.steps == ["forget", "forget"]
