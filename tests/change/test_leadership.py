"""The leader is updated last: who leads, the order, and what happens while a member below it is replaced."""

from collections.abc import Callable
from functools import cache
from typing import Any

import pytest
from tests.change.cluster import (
    NAME,
    NAMESPACE,
    KilledError,
    Writer,
    go_on,
    identities,
    killed_after_each_write,
    send,
    start,
    view,
    world_with_set,
)
from tests.change.test_rollout import STATEFULSETS, check_as_before, copy_of, images, update

from quorate.change import rollout
from quorate.change.guards import notes_on_restarts
from quorate.change.leadership import notes_on_leader
from quorate.change.rollout import Plan
from quorate.change.trial import Members, rehearse_change
from quorate.diagnose.diagnosing import diagnose_world
from quorate.diagnose.request import DiagnosisRequest
from quorate.engine.group_view import GroupReader, GroupView
from quorate.engine.steps import Done, Stop
from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.kube.names import LEASES
from quorate.kube.times import time_text
from quorate.model.application import Application
from quorate.model.fix import Delete
from quorate.model.leaders import Leaders
from quorate.model.target import Target
from quorate.model.workload import Workload
from quorate.simulator.world import World, world_from_bytes
from quorate.sources.cluster.connection import RequestError

Obj = dict[str, Any]
QUICK = Plan(dwell=2)


@cache
def _settled() -> bytes:
    return world_with_set().to_bytes()


def led_by(*leaders: str, **spec: Any) -> World:
    world = world_with_set(**spec) if spec else world_from_bytes(_settled())
    lead(world, *leaders)
    return world


def lead(world: World, *leaders: str) -> None:
    for name in identities(world, "pods"):
        labels = {"role": "primary" if name in leaders else "replica"}
        world.client().patch("pods", NAMESPACE, name, {"metadata": {"labels": labels}})


def strategy(world: World) -> Obj:
    obj = view(world).obj
    assert obj is not None
    return dict(obj["spec"]["updateStrategy"])


def add(world: World, resource: str, version: str, kind: str, name: str, annotations: Obj, **rest: Any) -> None:
    meta = {"name": name, "namespace": NAMESPACE, "annotations": annotations}
    world.client().create(resource, {"apiVersion": version, "kind": kind, "metadata": meta, **rest})


class AfterDeleting(Writer):
    """Something happens, once, when this pod has been deleted."""

    def __init__(self, world: World, pod: str, act: Callable[[], Any]) -> None:
        super().__init__(world)
        self.pod, self.act = pod, act

    def after_write(self, do: Any) -> None:
        if isinstance(do, Delete) and do.ref.name == self.pod:
            self.pod = ""
            self.act()


def raising(error: BaseException) -> Callable[[], None]:
    def act() -> None:
        raise error

    return act


@pytest.mark.parametrize(
    ("leaders", "spec", "plan", "order"),
    [
        (["db-0"], {}, QUICK, [2, 1, 0]),
        (["db-1"], {}, QUICK, [2, 0, 1]),
        (["db-2"], {}, QUICK, [1, 0, 2]),
        (["db-2"], {}, Plan(dwell=2, leader="db-1"), [2, 0, 1]),
        (["db-2"], {}, Plan(dwell=2, leader="none"), [2, 1, 0]),
        (["db-3", "db-1"], {"replicas": 4, "podManagementPolicy": "Parallel"}, Plan(dwell=2, batch=2), [2, 0, 3, 1]),
        (["db-7"], {"ordinals": {"start": 5}, "updateStrategy": {"rollingUpdate": {"partition": 1}}}, QUICK, [6, 7]),
        (["db-2"], {"updateStrategy": {"type": "OnDelete"}}, QUICK, [1, 0, 2]),
    ],
)
def test_the_order(leaders: list[str], spec: Obj, plan: Plan, order: list[int]) -> None:
    world = led_by(*leaders, **spec)
    members, before = Members(world, view(world)), strategy(world)
    assert isinstance(start(world, update("db:2", plan=plan), rollout.MACHINE), Done)
    assert (list(members.restarted), members.away) == ([f"db-{i}" for i in order], 1)
    assert images(world).count("db:2") == len(order)
    assert strategy(world) == before


def test_it_is_asked_again_before_each_step() -> None:
    world = led_by("db-2")
    members = Members(world, view(world))
    writer = AfterDeleting(world, "db-1", lambda: lead(world, "db-0"))
    assert isinstance(start(world, update("db:2", plan=QUICK), rollout.MACHINE, writer), Done)
    assert list(members.restarted) == ["db-1", "db-2", "db-0"]


def test_a_killed_process_can_be_followed_by_another_after_each_write() -> None:
    worlds = killed_after_each_write(led_by("db-2").to_bytes(), update("db:2", plan=QUICK), rollout.MACHINE)
    assert len(worlds) >= 14
    for number, raw in enumerate(worlds):
        for end in ("resume", "abort"):
            world = world_from_bytes(raw)
            members = Members(world, view(world))
            world.run_for(10 * SECOND)
            if end == "abort":
                send(world, rollout.abort)
            assert isinstance(go_on(world, rollout.MACHINE), Done), (number, end)
            assert members.away <= 1, (number, end)
            if end == "resume":
                assert images(world) == ["db:2"] * 3, number
                assert "db-2" not in list(members.restarted)[:-1], number
            else:
                check_as_before(world)


def test_while_a_bad_canary_is_judged_lost_members_come_back_old() -> None:
    world = led_by("db-2")
    begin = update("db:2", fault="CrashLoopBackOff", plan=Plan(deadline=20))
    assert isinstance(start(world, begin, rollout.MACHINE), Stop)
    world.client().delete("pods", NAMESPACE, "db-0")
    world.run_for(MINUTE)
    assert images(world) == ["db:1", "db:2", "db:1"]


def slow_to_stop(world: World, *names: str) -> None:
    """Keep these pods for ten seconds after their deletion."""
    for name in names:
        world.client().patch("pods", NAMESPACE, name, {"metadata": {"finalizers": ["example.com/slow"]}})
        world.client().delete("pods", NAMESPACE, name)
        world.loop.call_later(
            10 * SECOND, world.client().patch, "pods", NAMESPACE, name, {"metadata": {"finalizers": None}}
        )


def test_a_member_that_is_lost_while_another_is_replaced_comes_back_old() -> None:
    world = led_by("db-2")
    writer = AfterDeleting(world, "db-1", lambda: slow_to_stop(world, "db-0"))
    assert start(world, update("db:2", plan=Plan(dwell=2, stop_at=1)), rollout.MACHINE, writer).wanted
    assert images(world) == ["db:1", "db:2", "db:1"]


def test_an_updated_member_that_is_seen_to_go_comes_back_new() -> None:
    world = led_by("db-2")
    assert start(world, update("db:2", plan=Plan(dwell=2, stop_at=1)), rollout.MACHINE).wanted
    slow_to_stop(world, "db-1")
    assert go_on(world, rollout.MACHINE).wanted
    assert images(world) == ["db:1", "db:2", "db:1"]
    assert strategy(world)["type"] == "RollingUpdate"


def test_an_updated_member_that_came_back_old_and_fails_is_updated_first() -> None:
    world = led_by("db-2")
    assert start(world, update("db:2", plan=Plan(dwell=2, stop_at=2)), rollout.MACHINE).wanted
    world.client().delete("pods", NAMESPACE, "db-0")
    world.run_for(MINUTE)
    assert images(world) == ["db:1", "db:2", "db:1"]
    fault = {"metadata": {"annotations": {"sim.quorate.dev/fault": "CrashLoopBackOff"}}}
    world.client().patch("pods", NAMESPACE, "db-0", fault)
    world.run_for(MINUTE)
    members = Members(world, view(world))
    send(world, rollout.promote)
    assert isinstance(go_on(world, rollout.MACHINE), Done)
    assert list(members.restarted) == ["db-0", "db-2"]


def test_an_interrupt_holds_the_set_back() -> None:
    world = led_by("db-2")
    with pytest.raises(KeyboardInterrupt):
        start(world, update("db:2"), rollout.MACHINE, AfterDeleting(world, "db-1", raising(KeyboardInterrupt())))
    assert strategy(world)["type"] == "RollingUpdate"


def test_a_refused_deletion_holds_the_set_back() -> None:
    world = led_by("db-2")

    class Forbidden(Writer):
        def send(self, do: Any, uid: str, version: str, dry_run: bool) -> Any:
            if isinstance(do, Delete):
                raise RequestError("forbidden", 403)
            return super().send(do, uid, version, dry_run)

    assert start(world, update("db:2"), rollout.MACHINE, Forbidden(world)) == Stop("forbidden")
    assert strategy(world)["type"] == "RollingUpdate"


def test_a_release_by_somebody_else_while_a_member_is_replaced_reaches_no_further_one() -> None:
    world = led_by("db-2")
    release = {"spec": {"template": {"metadata": {"annotations": {"release": "2"}}}}}
    writer = AfterDeleting(world, "db-1", lambda: world.client().patch(STATEFULSETS, NAMESPACE, NAME, release))
    assert "another client changed" in start(world, update("db:2"), rollout.MACHINE, writer).reason
    world.client().delete("pods", NAMESPACE, "db-0")
    world.run_for(MINUTE)
    assert images(world)[::2] == ["db:1", "db:1"]


def test_an_abort_takes_the_leader_back_last() -> None:
    world = led_by("db-0")
    assert start(world, update("db:2", plan=Plan(dwell=2, stop_at=2)), rollout.MACHINE).wanted
    lead(world, "db-2")
    members = Members(world, view(world))
    send(world, rollout.abort)
    assert isinstance(go_on(world, rollout.MACHINE), Done)
    assert list(members.restarted) == ["db-1", "db-2"]


def test_a_diagnosis_leaves_the_pods_to_a_rollout_that_was_killed() -> None:
    world = led_by("db-2")
    add(world, "services", "v1", "Service", NAME, {}, spec={"clusterIP": "None", "selector": {"app": NAME}})
    with pytest.raises(KilledError):
        start(world, update("db:2"), rollout.MACHINE, AfterDeleting(world, "db-1", raising(KilledError())))
    world.run_for(40 * MINUTE)
    request = DiagnosisRequest(((Target("StatefulSet", NAME, NAMESPACE), None),), NAMESPACE)
    [finding] = diagnose_world(world, request).diagnoses[0].findings
    assert finding.cause == "change-unfinished"
    assert "quorate rollout pause statefulset/db -n shop" in finding.advice.risk


def test_who_leads_by_a_lease_or_the_lock_of_patroni() -> None:
    world = led_by("db-0", "db-1", "db-2")  # A label that all have tells nothing.

    def leaders() -> Leaders:
        return GroupReader(Writer(world)).read(view(world), queries=False).leaders

    for name, holder, age in (("left", "db-0", HOUR), ("held", "db-1_5f0c", 0), ("other", "db-10", 0)):
        renewed = time_text(world.now - age).replace("Z", ".000000Z")
        spec = {"holderIdentity": holder, "renewTime": renewed, "leaseDurationSeconds": 15}
        add(world, LEASES, "coordination.k8s.io/v1", "Lease", name, {}, spec=spec)
    add(world, "configmaps", "v1", "ConfigMap", "db-failover", {"leader": "db-0"})
    assert leaders() == Leaders((1,), "by a Lease")
    add(
        world,
        "endpoints",
        "v1",
        "Endpoints",
        "main",
        {"leader": "db-2", "ttl": "30", "renewTime": time_text(world.now)},
    )
    assert leaders() == Leaders((2,), "by Patroni's lock")
    world.run_for(MINUTE)
    assert leaders() == Leaders()


def test_the_plan_says_what_is_known_of_the_leader() -> None:
    seen = view(led_by())
    first, second = notes_on_leader(seen, GroupView(Leaders((1,), "by its label")), "", range(3))
    assert first == "db-1 is the leader and is updated last (by its label)"
    assert second.startswith("until then, if db-0 is lost after its update, it may restart with the old template")
    assert len(list(notes_on_leader(seen, GroupView(Leaders((1,), "by its label")), "", range(1, 3)))) == 1
    assert not list(notes_on_leader(seen, GroupView(Leaders()), "", range(3)))
    pod = {"spec": {"containers": [{"name": "etcd", "image": "etcd:v3.6.5"}]}, "metadata": {"labels": {"app": NAME}}}
    seen = view(world_with_set(template=pod, replicas=2))
    assert "pass --leader POD" in next(notes_on_leader(seen, GroupView(Leaders()), "", range(3)))
    assert "has two members and loses its quorum" in next(notes_on_restarts(seen, Application([Workload(seen.obj)])))


def with_budget(world: World, labels: Obj, least: int) -> World:
    spec = {"selector": {"matchLabels": labels}, "minAvailable": least}
    add(world, "poddisruptionbudgets.policy", "policy/v1", "PodDisruptionBudget", "db", {}, spec=spec)
    world.run_for(SECOND)
    return world


def test_a_budget_is_asked_before_each_member() -> None:
    world = with_budget(led_by("db-2"), {"role": "primary"}, 1)
    result = start(world, update("db:2", plan=Plan(dwell=2, deadline=10)), rollout.MACHINE)
    assert "until pdb/db allows the restart of db-2" in result.reason
    assert images(world) == ["db:2", "db:2", "db:1"]
    send(world, lambda seen: rollout.promote(seen, budgets=False))
    assert isinstance(go_on(world, rollout.MACHINE), Done)


def test_the_copy_knows_the_leader_and_keeps_the_roles_that_a_budget_counts() -> None:
    world = copy_of(with_budget(led_by("db-0"), {"role": "replica"}, 1))
    tried = rehearse_change(
        world, NAMESPACE, NAME, update("db:2"), rollout.MACHINE, GroupView(Leaders((2,), "by a Lease"))
    )
    assert isinstance(tried.result, Done)
    assert tried.restarted == ("db-1", "db-0", "db-2")


def test_the_copy_does_nothing_while_a_member_only_has_to_stay_ready() -> None:
    def writes(dwell: int) -> int:
        world = copy_of(led_by())
        before = world.store.revision
        rehearse_change(world, NAMESPACE, NAME, update("db:2", plan=Plan(dwell=dwell)), rollout.MACHINE)
        return world.store.revision - before

    assert writes(600) < writes(30) + 20
