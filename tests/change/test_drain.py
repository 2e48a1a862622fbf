"""A drain in the simulator: its order, what it leaves alone, and every point at which it can die."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import cache
from typing import Any

import pytest
from tests.change.cluster import NAMESPACE, KilledError, MortalWriter, Obj, Writer, statefulset
from tests.change.group import OLD, Group, fails, reports

from quorate.change import drain
from quorate.change.drain import Drain, DrainOptions, Record
from quorate.change.live_drain import Plan, make_plan
from quorate.engine.steps import Done, Stop
from quorate.kube.budgets import BUDGETS, is_healthy
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import name_of
from quorate.kube.pod import node_of
from quorate.kube.times import time_text
from quorate.model.evidence import Evidence
from quorate.model.fix import Evict
from quorate.rehearse.api import WHAT_IF_RESOURCES, placement_after_drain
from quorate.simulator.nodes.simulated.annotations import DOWN, PREFIX
from quorate.simulator.world import create_world
from quorate.simulator.world_config import WorldConfig
from quorate.sources.cluster.connection import RequestError

HOST = "kubernetes.io/hostname"
BOTH = ("node-0", "node-1")


def template(app: str, image: str = "web:1", **spec: Any) -> Obj:
    container = {"name": "main", "image": image, "command": ["server"]}
    return {"metadata": {"labels": {"app": app}}, "spec": {"containers": [container], **spec}}


def workload(kind: str, name: str, replicas: int = 1, image: str = "web:1", **pod: Any) -> Obj:
    spec = {"selector": {"matchLabels": {"app": name}}, "template": template(name, image, **pod)}
    spec |= {} if kind == "DaemonSet" else {"replicas": replicas}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": NAMESPACE}, "spec": spec}


def budget(app: str, **spec: Any) -> Obj:
    meta, spec = {"name": app, "namespace": NAMESPACE}, {"selector": {"matchLabels": {"app": app}}, **spec}
    return {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": meta, "spec": spec}


@cache
def _settled(is_spread: bool) -> bytes:
    """Three nodes in one zone, with db-N on node-N. `is_spread`: no node may have two members."""
    world = create_world(1, WorldConfig(zones=1, heartbeats=False))
    client, term = world.client(), {"labelSelector": {"matchLabels": {"app": "db"}}, "topologyKey": HOST}
    client.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term] * is_spread}}
    client.create("statefulsets.apps", statefulset(template=template("db", OLD, affinity=affinity), replicas=0))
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

    def saved_world(self) -> bytes:
        return _settled(self.is_spread)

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
        record = next(filter(None, records), None) or Record(nodes, time_text(world.now), DrainOptions(timeout=MINUTE))
        run = Drain(self.writer, self.members, replace(record, options=replace(record.options, **options)))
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
        ([BARE], "no controller would replace it", ""),
        ([workload("Deployment", "x"), budget("x", minAvailable=1)], "never allows an eviction", ""),
        (
            [workload("Deployment", "x", volumes=[{"name": "tmp", "emptyDir": {}}])],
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
        "db-0": "db-1 has no node, and only one member of a group may be down"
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
    assert scene.drain(*BOTH) == {}
    assert "cannot be queried" in scene.plan.notes[0]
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


def test_the_later_of_two_drains_waits() -> None:
    scene = Scene(leaders=["db-2"])
    scene.writer = MortalWriter(scene.world, 1)
    with pytest.raises(KilledError):
        scene.drain("node-1")
    scene.world.run_for(SECOND)
    assert "quorate drain status node-1" in scene.drain("node-0")["db-0"]
    assert scene.drain("node-1") == scene.drain("node-0") == {}


def test_an_operator_moves_its_primary_and_recreates_its_pods() -> None:
    scene = Scene()
    client, owner = (
        scene.world.client(),
        {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": "pg", "uid": "1"},
    )

    def pod(name: str, role: str = "replica") -> Obj:
        labels = {"cnpg.io/cluster": "pg", "cnpg.io/podRole": "instance", "role": role}
        meta = {
            "name": name,
            "namespace": NAMESPACE,
            "labels": labels,
            "ownerReferences": [{**owner, "controller": True}],
        }
        return {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": template("pg")["spec"]}

    def switch_over() -> None:
        for name, role in (("pg-1", "replica"), ("pg-2", "primary")):
            client.patch("pods", NAMESPACE, name, {"metadata": {"labels": {"role": role}}})

    primary = budget("pg", minAvailable=1, selector={"matchLabels": {"role": "primary"}})
    scene.add(pod("pg-1", "primary"), pod("pg-2"), pod("pg-3"), primary)
    for name in ("pg-1", "pg-2", "pg-3"):
        scene.after[f"evict {name}"] = lambda name=name: scene.world.loop.call_later(
            40 * SECOND, client.create, "pods", pod(name)
        )
    scene.after["until CloudNativePG has moved the primary away from pg-1"] = switch_over
    members = scene.watch("pg")
    assert scene.drain("node-0") == {}
    assert [step for step in scene.steps_done if "pg" in step] == ["evict pg-2", "evict pg-3", "evict pg-1"]
    assert (min(members), members[-1], scene.after) == (2, 3, {})
