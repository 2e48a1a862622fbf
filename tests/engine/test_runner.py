"""Rollouts and resizes at bad moments: slow answers, elections, a second command, a lost record, a drain."""

from collections.abc import Callable
from functools import partial
from typing import Any

import orjson
import pytest
from tests.change.cluster import NAME, NAMESPACE, Writer, go_on, identities, send, start, view
from tests.change.test_leadership import QUICK, AfterDeleting, add, lead, led_by, raising, strategy
from tests.change.test_resize import LARGER, WAL
from tests.change.test_rollout import STATEFULSETS, check_as_before, copy_of, images, update

from quorate.change import resize, rollout
from quorate.change.resize import check_drains
from quorate.change.rollout import Plan, change_of
from quorate.change.trial import Members, begin_and_run, rehearse_change, send_first
from quorate.engine import record
from quorate.engine.group_view import GroupReader, GroupView
from quorate.engine.runner import Event, run
from quorate.engine.steps import Done, RefusedError, Stop
from quorate.kube.clock import MINUTE, SECOND
from quorate.model.fix import Create, Patch
from quorate.model.leaders import Leaders
from quorate.simulator.world import World
from quorate.sources.cluster.connection import RequestError

Obj = dict[str, Any]
RECORD = f"quorate-change-{NAME}"
CRASH = {"metadata": {"annotations": {"sim.quorate.dev/fault": "CrashLoopBackOff"}}}


def answering(world: World, leads: Callable[[], Leaders]) -> GroupReader:
    class Answering(GroupReader):
        def read(self, *_: Any, **__: Any) -> GroupView:
            return GroupView(leads())

    return Answering(Writer(world))


class After(Writer):
    """Something happens, once, after the first write of which this holds."""

    def __init__(self, world: World, holds: Callable[[Any], bool], act: Callable[[], Any]) -> None:
        super().__init__(world)
        self.holds, self.act = holds, act

    def after_write(self, do: Any) -> None:
        if self.holds(do):
            self.holds = lambda _: False
            self.act()


@pytest.mark.parametrize("question", [1, 2, 3])
def test_no_member_is_restarted_if_another_has_failed_while_the_leader_was_asked_for(question: int) -> None:
    world, answers = led_by(), list[int]()
    members = Members(world, view(world))

    def slowly() -> Leaders:
        assert strategy(world)["type"] == "RollingUpdate", "a slow answer would keep the set OnDelete"
        answers.append(2)
        if len(answers) == question:
            world.client().patch("pods", NAMESPACE, "db-2", CRASH)
        world.run_for(MINUTE)
        return Leaders((2,))

    begin = update("db:2", plan=Plan(dwell=2, deadline=20))
    begin_and_run(Writer(world), view(world), begin, rollout.MACHINE, lambda _: None, groups=answering(world, slowly))
    assert members.away == 1


def test_an_abort_looks_again_after_a_slow_answer_to_who_leads() -> None:
    world = led_by()
    assert start(world, update("db:2", plan=Plan(dwell=2, stop_at=2, deadline=20)), rollout.MACHINE).wanted
    members = Members(world, view(world))

    def slowly() -> Leaders:
        world.client().patch("pods", NAMESPACE, "db-0", CRASH)
        world.run_for(MINUTE)
        return Leaders((2,))

    begin_and_run(
        Writer(world), view(world), rollout.abort, rollout.MACHINE, lambda _: None, groups=answering(world, slowly)
    )
    assert (members.away, members.restarted) == (1, {})


def test_a_rollout_waits_while_nobody_leads() -> None:
    world = led_by("db-2")
    writer = AfterDeleting(world, "db-1", lambda: lead(world))
    result = start(world, update("db:2", plan=Plan(dwell=2, deadline=20)), rollout.MACHINE, writer)
    assert "until statefulset/db has a leader again" in result.reason
    assert (images(world), strategy(world)["type"]) == (["db:1", "db:2", "db:1"], "RollingUpdate")
    send(world, partial(rollout.promote, leader="none"))
    assert isinstance(go_on(world, rollout.MACHINE), Done)


def test_a_member_that_is_ready_now_and_then_does_not_renew_its_deadline() -> None:
    world = led_by()

    class Flapping(Writer):
        def list(self, resource: str, namespace: str) -> list[Obj]:
            assert self.now - began < 5 * MINUTE, "it never ends"
            found = super().list(resource, namespace)
            if resource == "pods" and images(world)[2:] == ["db:2"]:
                ready = {"type": "Ready", "status": str(self.now // (10 * SECOND) % 2 == 0)}
                since = {"lastTransitionTime": "2099-01-01T00:00:00Z"}
                found[2] = {**found[2], "status": {**found[2]["status"], "conditions": [ready | since]}}
            return found

    began = world.now
    result = start(world, update("db:2", plan=Plan(deadline=30)), rollout.MACHINE, Flapping(world))
    assert result.reason.startswith("timed out after 30s waiting until db-2")


def test_no_member_is_restarted_while_the_set_is_scaled_down() -> None:
    world = led_by("db-2", replicas=4)
    send(world, update("db:2", plan=Plan(dwell=2, deadline=10)))
    world.client().patch("pods", NAMESPACE, "db-3", {"metadata": {"finalizers": ["example.com/slow"]}})
    world.client().patch(STATEFULSETS, NAMESPACE, NAME, {"spec": {"replicas": 3}})
    assert "is scaled down, without db-3" in go_on(world, rollout.MACHINE).reason
    assert images(world) == ["db:1"] * 4


def test_the_simulation_stands_in_for_the_repository() -> None:
    world, begin = led_by("db-2"), update("db:2", plan=Plan(dwell=2, committed=True))
    tried = rehearse_change(copy_of(world), NAMESPACE, NAME, begin, rollout.MACHINE)
    assert (tried.result, tried.restarted) == (Done("statefulset/db has db=db:2"), ("db-1", "db-0", "db-2"))

    def commit(event: Event) -> None:
        if event.text.endswith("commit the change now"):
            assert event.view.obj["spec"]["template"] == change_of(event.view).old
            template = {"spec": {"template": change_of(event.view).new}}
            world.client(manager="argocd").patch(STATEFULSETS, NAMESPACE, NAME, template)

    result = begin_and_run(Writer(world), view(world), begin, rollout.MACHINE, commit, planned=tried.planned)
    assert result == tried.result


@pytest.mark.parametrize("committed", [False, True])
def test_an_abort_after_the_last_update_goes_one_by_one_and_the_leader_last(committed: bool) -> None:
    world = led_by("db-0", podManagementPolicy="Parallel", minReadySeconds=20)
    send(world, update("db:2", plan=QUICK))
    objecting = run(rollout.decide, Writer(world), NAMESPACE, NAME, lambda _: None, lambda p: "slow" * (p == "db-0"))
    assert (type(objecting), images(world)) == (Stop, ["db:2"] * 3)
    lead(world, "db-2")
    tried = rehearse_change(world, NAMESPACE, NAME, partial(rollout.abort, committed=committed), rollout.MACHINE)
    assert (tried.restarted, tried.away) == (("db-1", "db-0", "db-2"), 1)
    first, second, third = (e.at for e in tried.events if e.text.startswith("delete"))
    assert min(second - first, third - second) >= 19 * SECOND  # The API has whole seconds.
    check_as_before(world)


def test_an_abort_forgets_the_rollout_of_a_set_that_was_deleted() -> None:
    world = led_by()
    assert start(world, update("db:2", plan=Plan(dwell=2, stop_at=1)), rollout.MACHINE).wanted
    world.client().delete(STATEFULSETS, NAMESPACE, NAME)
    assert isinstance(go_on(world, rollout.MACHINE), Stop)
    send(world, rollout.abort)
    assert isinstance(go_on(world, rollout.MACHINE), Done)
    assert RECORD not in identities(world, "configmaps")


def test_a_record_that_is_deleted_while_the_set_is_on_delete_comes_back() -> None:
    world = led_by("db-2")
    writer = AfterDeleting(world, "db-1", lambda: world.client().delete("configmaps", NAMESPACE, RECORD))
    assert "has been recreated" in start(world, update("db:2", plan=QUICK), rollout.MACHINE, writer).reason
    assert strategy(world)["type"] == "RollingUpdate"
    send(world, rollout.abort)
    assert isinstance(go_on(world, rollout.MACHINE), Done)
    check_as_before(world)


@pytest.mark.parametrize(("kind", "is_kept"), [("PersistentVolumeClaim", False), ("StatefulSet", True)])
def test_a_resize_without_its_record_is_not_done(kind: str, is_kept: bool) -> None:
    world = led_by()
    remove = partial(world.client().delete, "configmaps", NAMESPACE, RECORD)
    writer = After(world, lambda do: isinstance(do, Patch | Create) and do.ref.kind == kind, remove)
    assert isinstance(start(world, LARGER, resize.MACHINE, writer), Stop)
    assert (RECORD in identities(world, "configmaps")) == is_kept


@pytest.mark.parametrize("is_faster", [False, True])
def test_a_rollout_that_somebody_else_aborts_has_not_succeeded(is_faster: bool) -> None:
    world = led_by("db-2")

    def abort() -> None:
        send(world, rollout.abort)
        if is_faster:
            go_on(world, rollout.MACHINE)

    result = start(world, update("db:2", plan=QUICK), rollout.MACHINE, AfterDeleting(world, "db-1", abort))
    assert isinstance(result, Stop)
    assert result.reason.startswith("another process")


def test_a_rollout_that_somebody_else_completes_has() -> None:
    world = led_by("db-2")
    writer = AfterDeleting(world, "db-1", lambda: go_on(world, rollout.MACHINE))
    assert isinstance(start(world, update("db:2", plan=QUICK), rollout.MACHINE, writer), Done)


def test_a_pause_is_noted_although_the_rollout_has_just_noted_its_progress() -> None:
    world = led_by()
    send(world, update("db:2"))
    seen = view(world)
    send(world, partial(rollout.promote, dwell=7))
    send_first(Writer(world), seen, rollout.pause)
    assert [change_of(view(world)).plan[f] for f in ("stop_at", "dwell")] == [0, 7]


def test_an_interrupt_says_if_the_set_stays_on_delete() -> None:
    world = led_by("db-2")

    class Forbidden(AfterDeleting):
        def send(self, do: Any, uid: str, version: str, dry_run: bool) -> Obj:
            if not self.pod:
                raise RequestError("forbidden", 403)
            return super().send(do, uid, version, dry_run)

    with pytest.raises(KeyboardInterrupt, match="could not be restored"):
        start(world, update("db:2"), rollout.MACHINE, Forbidden(world, "db-1", raising(KeyboardInterrupt())))


def test_an_interrupt_while_the_server_refuses_the_new_set_waits_for_its_creation() -> None:
    world = led_by()

    class Refusing(Writer):
        has_refused = has_interrupted = False

        def send(self, do: Any, uid: str, version: str, dry_run: bool) -> Obj:
            if isinstance(do, Create) and do.ref.kind == "StatefulSet" and not (dry_run or self.has_refused):
                self.has_refused = True
                raise RequestError("no answer")
            return super().send(do, uid, version, dry_run)

        def wait(self, by: int) -> None:
            if self.has_refused and not self.has_interrupted:
                self.has_interrupted = True
                raise KeyboardInterrupt
            super().wait(by)

    with pytest.raises(KeyboardInterrupt):
        start(world, LARGER, resize.MACHINE, Refusing(world))
    assert view(world).obj is not None


@pytest.mark.parametrize(
    "damage", [{"old": None}, {"new": {}}, {"reached": 3}, {"plan": {"dwell": "30s"}}, {"plan": {"pace": 1}}], ids=str
)
def test_a_damaged_record_is_named(damage: Obj) -> None:
    world = led_by()
    send(world, update("db:2"))
    text = orjson.dumps({**record.load(view(world).record or {}), **damage}).decode()
    world.client().patch("configmaps", NAMESPACE, RECORD, {"data": {record.FIELD: text}})
    with pytest.raises(record.DamagedRecordError, match=RECORD):
        rollout.decide(view(world))


def test_members_get_a_further_volume_only_when_the_others_are_available() -> None:
    begin = partial(resize.begin, sizes={}, fields={}, added=[WAL])
    tried = rehearse_change(led_by(minReadySeconds=40), NAMESPACE, NAME, begin, resize.MACHINE)
    first, second, third = (e.at for e in tried.events if e.text.startswith("restart"))
    assert min(second - first, third - second) >= 39 * SECOND


def drain(world: World, spec: Obj) -> None:
    world.client().patch("nodes", "", view(world).pods[1]["spec"]["nodeName"], {"spec": spec})


@pytest.mark.parametrize(
    ("node", "budget", "is_refused"),
    [
        ({}, {}, False),
        ({"unschedulable": True}, {}, True),
        ({"taints": [{"key": "karpenter.sh/disrupted", "effect": "NoSchedule"}]}, {}, True),
        ({"unschedulable": True}, {"minAvailable": 2}, True),
        ({"unschedulable": True}, {"minAvailable": "51%"}, False),
        ({"unschedulable": True}, {"maxUnavailable": 1}, False),
        ({"unschedulable": True}, {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "web"}}}, True),
    ],
    ids=str,
)
def test_a_resize_is_refused_if_a_drain_could_take_a_member(node: Obj, budget: Obj, is_refused: bool) -> None:
    world = led_by()
    drain(world, node)
    if budget:
        spec = {"selector": {"matchLabels": {"app": NAME}}, **budget}
        add(world, "poddisruptionbudgets.policy", "policy/v1", "PodDisruptionBudget", NAME, {}, spec=spec)
    check = partial(check_drains, view(world), list(world.reader.list("nodes")))
    if is_refused:
        with pytest.raises(RefusedError, match=r"a drain may evict .*db-1"):
            check()
    else:
        check()


def test_the_set_is_not_deleted_if_a_drain_has_begun_while_the_claims_grew() -> None:
    world = led_by()
    before = identities(world, STATEFULSETS)
    writer = After(world, lambda do: do.ref.name == "data-db-0", lambda: drain(world, {"unschedulable": True}))
    assert "until no drain can evict db-1" in start(world, LARGER, resize.MACHINE, writer).reason
    assert identities(world, STATEFULSETS) == before
    send(world, partial(resize.go_on, drains=False))
    assert isinstance(go_on(world, resize.MACHINE), Done)
