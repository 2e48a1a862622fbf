"""Pausing, delaying and restarting a controller; lag of its cache; expectations, retries and exceptions."""

import warnings
from collections.abc import Iterable
from typing import Any

import pytest

from quorate.kube import Obj
from quorate.kube.clock import MILLISECOND, SECOND, Clock
from quorate.kube.indexer import Indexer
from quorate.kube.ports import Reader
from quorate.simulator.loop import SimulationLoop
from quorate.simulator.runtime.controller import Controller, Key, Patch, Plan, Ref, Watch, own_key
from quorate.simulator.runtime.executor import EventRecorder, PlanExecutor
from quorate.simulator.runtime.informer import SharedInformer
from quorate.simulator.runtime.runner import MAX_SYNCS, RATE_WINDOW, ControllerWarning, Runner

Syncs = list[tuple[int, Key, Any]]
ODD, FAILS, WRITES = -1, -2, -3
"""Values of objects on which the controller raises, asks for a retry, or writes the object (to 0)."""


class Commit:
    def __init__(self, revision: int, old: Obj | None, new: Obj | None) -> None:
        self.revision, self.resource = revision, "things"
        self.type = "DELETED" if new is None else "MODIFIED"
        self.old, self.new = old, new or old or {}


class Bench:
    """A controller that records its syncs, and remembers for each object how many it has had."""

    def __init__(self, lag: int = 0, priority: Any = None) -> None:
        self.syncs: Syncs = []
        self.loop, self.store = SimulationLoop(Clock(0)), Indexer()
        self.informer = SharedInformer(self.loop, self.store, lag)
        controller = Controller(
            "the-controller",
            (Watch("things", own_key), Watch("*", nothing)),
            self.take_snapshot,
            self.decide,
            priority=priority,
        )
        self.runner = Runner(controller, self.loop, self.informer, PlanExecutor("c", self, EventRecorder()))  # type: ignore[arg-type]
        self.informer.subscribe(self.on_change)
        self.revision = 0

    def on_change(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        for watch in self.runner.controller.watches:
            self.runner.enqueue_for(resource, old, new, watch.keys)

    def take_snapshot(self, reader: Reader, key: Key, memory: Any) -> Any:
        found = reader.get("things", *key)
        return None if found is None else (key, found["is"], memory or 0)

    def decide(self, syncs: Any, now: int) -> Plan:
        key, value, count = syncs
        self.syncs.append((now, key, value))
        if value == ODD:
            raise KeyError("spec")
        if value == WRITES:
            patch = Patch(Ref("things", *key), {"is": 0})
            return Plan((patch,), memory=count + 1)
        return Plan(memory=count + 1, retry=value == FAILS)

    def patch(self, resource: str, namespace: str, name: str, body: Any, type: str, subresource: str) -> Obj:
        """The only request of this controller."""
        self.put(name, body["is"])
        return {"metadata": {"resourceVersion": str(self.revision)}}

    def put(self, name: str, value: int) -> None:
        self.revision += 1
        new = {"metadata": {"namespace": "", "name": name, "uid": name}, "is": value}
        old = self.store.get("things", "", name)
        self.store.apply("things", old, new, self.revision)
        self.informer.on_commit(Commit(self.revision, old, new))  # type: ignore[arg-type]

    def values(self) -> list[int]:
        return [value for _, _, value in self.syncs]


def nothing(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return ()


def test_a_paused_controller_syncs_each_key_once_when_resumed() -> None:
    bench = Bench()
    bench.runner.pause()
    for value in (1, 2, 3):
        bench.put("a", value)
        bench.loop.run(bench.loop.now() + SECOND)
    bench.put("b", 1)
    bench.loop.run(bench.loop.now() + SECOND)
    assert bench.syncs == []
    bench.runner.resume()
    bench.loop.run(bench.loop.now() + SECOND)
    assert [(key[1], value) for _, key, value in bench.syncs] == [("a", 3), ("b", 1)]


def test_paused_until_both_reasons_are_removed() -> None:
    bench = Bench()
    bench.runner.pause("one")
    bench.runner.pause("other")
    bench.put("a", 1)
    bench.runner.resume("one")
    bench.loop.run(SECOND)
    assert bench.runner.is_paused and bench.syncs == []
    bench.runner.resume("other")
    bench.loop.run(2 * SECOND)
    assert bench.values() == [1]


def test_a_delay_applies_to_each_key() -> None:
    bench = Bench()
    bench.runner.set_delay(10 * SECOND)
    bench.put("a", 1)
    bench.loop.run(4 * SECOND)
    bench.put("a", 2)
    bench.loop.run(60 * SECOND)
    assert bench.syncs == [(10 * SECOND, ("", "a"), 2)], "a queued key is synced once, with the newest version"


def test_removing_the_delay_syncs_queued_keys_at_once_and_once() -> None:
    bench = Bench()
    bench.runner.set_delay(10 * SECOND)
    bench.put("a", 1)
    bench.loop.run(SECOND)
    bench.runner.set_delay(0)
    bench.loop.run(60 * SECOND)
    assert bench.syncs == [(SECOND, ("", "a"), 1)]


def test_a_restart_drops_memory_and_syncs_everything() -> None:
    bench = Bench()
    bench.put("a", 1)
    bench.put("b", 2)
    bench.loop.run(SECOND)
    bench.runner.restart()
    bench.loop.run(2 * SECOND)
    assert bench.values() == [1, 2, 1, 2]
    assert bench.runner._memory == {("", "a"): 1, ("", "b"): 1}


@pytest.mark.parametrize("initial_lag", [0, 5 * SECOND])
def test_the_lag_can_change_while_running(initial_lag: int) -> None:
    bench = Bench(initial_lag)
    bench.put("a", 1)
    bench.loop.run(10 * SECOND)
    bench.informer.set_lag(20 * SECOND)
    bench.put("a", 2)
    bench.loop.run(29 * SECOND)
    assert bench.values() == [1]
    cached = bench.informer.cache.get("things", "", "a")
    assert cached is not None and cached["is"] == 1
    assert bench.informer.revision == 1
    bench.loop.run(31 * SECOND)
    assert bench.values() == [1, 2]
    bench.put("a", 3)
    bench.informer.set_lag(0)
    bench.loop.run(32 * SECOND)
    assert bench.values() == [1, 2, 3]
    assert (bench.informer.cache is bench.store) == (not initial_lag), (
        "a cache that started separate is the only one with the controllers' indexes"
    )
    bench.put("a", 4)
    bench.loop.run(100 * SECOND)
    assert bench.values() == [1, 2, 3, 4], "no change is delivered twice"


def test_early_delivery_does_not_speed_up_later_changes() -> None:
    bench = Bench(10 * SECOND)
    bench.put("a", 1)
    bench.informer.set_lag(0)
    bench.informer.set_lag(60 * SECOND)
    bench.put("a", 2)
    bench.loop.run(59 * SECOND)
    assert bench.values() == [1]
    bench.loop.run(60 * SECOND)
    assert bench.values() == [1, 2]


def by_value(reader: Reader, key: Key) -> int:
    found = reader.get("things", *key)
    return 0 if found is None else -found["is"]


def test_keys_are_synced_by_priority_then_in_order_of_arrival() -> None:
    bench = Bench(priority=by_value)
    for name, value in (("a", 1), ("c", 2), ("b", 2), ("d", 3)):
        bench.put(name, value)
    bench.loop.run(SECOND)
    assert [key[1] for _, key, _ in bench.syncs] == ["d", "c", "b", "a"]
    bench.runner.pause()
    for name, value in (("a", 1), ("b", 5)):
        bench.put(name, value)
    bench.loop.run(2 * SECOND)
    bench.runner.resume()
    bench.put("c", 7)
    bench.loop.run(3 * SECOND)
    assert [key[1] for _, key, _ in bench.syncs[4:]] == ["c", "b", "a"]


@pytest.mark.parametrize("priority", [None, by_value])
def test_a_key_synced_endlessly_is_limited_and_blocks_no_other(priority: Any) -> None:
    bench = Bench(priority=priority)
    for value in range(MAX_SYNCS + 50):
        bench.put("a", value + 10)
        bench.loop.run(bench.loop.now())
    assert len(bench.syncs) == MAX_SYNCS
    bench.put("b", 1)
    bench.loop.run(SECOND)
    assert bench.syncs[-1][1] == ("", "b")
    bench.loop.run(RATE_WINDOW)
    assert bench.syncs[-1] == (RATE_WINDOW, ("", "a"), MAX_SYNCS + 59) and len(bench.syncs) == MAX_SYNCS + 2


def test_a_key_waits_until_the_cache_has_the_controllers_own_write() -> None:
    bench = Bench(10 * SECOND)
    bench.put("a", WRITES)
    bench.put("b", 1)
    bench.loop.run(10 * SECOND)
    bench.runner.enqueue(("", "a"))
    bench.runner.enqueue(("", "b"))
    bench.loop.run(19 * SECOND)
    assert bench.syncs == [
        (10 * SECOND, ("", "a"), WRITES),
        (10 * SECOND, ("", "b"), 1),
        (10 * SECOND, ("", "b"), 1),
    ], "only the written key waits"
    bench.loop.run(20 * SECOND)
    assert bench.syncs[3:] == [(20 * SECOND, ("", "a"), 0)]


@pytest.mark.filterwarnings("default::quorate.simulator.runtime.runner.ControllerWarning")
@pytest.mark.parametrize("value", [FAILS, ODD])
def test_a_failing_key_is_retried_with_backoff_and_the_others_go_on(value: int) -> None:
    bench = Bench()
    bench.put("a", value)
    with warnings.catch_warnings(record=True) as reported:
        bench.loop.run(50 * MILLISECOND)
        bench.put("b", 1)
        bench.loop.run(60 * MILLISECOND)
        at = [now // MILLISECOND for now, key, _ in bench.syncs if key[1] == "a"]
        assert at == [0, 5, 15, 35] and bench.syncs[-1][1] == ("", "b")
        bench.put("a", 2)
        bench.loop.run(SECOND)
        assert bench.values()[-1] == 2 and bench.runner.is_idle
        bench.put("a", value)
        bench.loop.run(SECOND + 5 * MILLISECOND)
    assert [now for now, _, _ in bench.syncs[-2:]] == [SECOND, SECOND + 5 * MILLISECOND], "a success resets the delay"
    assert len(reported) == (value == ODD), "the same error of a key is reported once"


def test_an_exception_of_a_controller_names_the_object_and_stops_a_world_under_test() -> None:
    bench = Bench()
    bench.put("a", ODD)
    with pytest.raises(
        ControllerWarning, match=r"the-controller cannot sync a and retries .*KeyError: 'spec' \(test_runner"
    ):
        bench.loop.run(SECOND)


def raising(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    raise TypeError("odd")


def test_a_change_that_a_watch_cannot_read_is_reported_too() -> None:
    bench = Bench()
    with pytest.warns(ControllerWarning, match="ignores a change of things/a: TypeError: odd"):
        bench.runner.enqueue_for("things", None, {"metadata": {"name": "a"}}, raising)
