import pickle

import pytest

from quorate.kube.clock import EPOCH, MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.simulator.faults import injector
from quorate.simulator.faults.fault import FaultError, FaultNotFoundError
from quorate.simulator.faults.injector import fault_named
from quorate.simulator.world import World, create_world, world_from_bytes

DOWN = "sim.quorate.dev/down"


@pytest.fixture(scope="module")
def frozen() -> bytes:
    return create_world(seed=3).to_bytes()


@pytest.fixture
def it(frozen: bytes) -> World:
    return world_from_bytes(frozen)


def down(it: World) -> list[str]:
    nodes = it.reader.list("nodes")
    return [n["metadata"]["name"] for n in nodes if (n["metadata"].get("annotations") or {}).get(DOWN) == "true"]


def test_an_active_fault_as_dict(it: World) -> None:
    made = it.inject("node-down", node="node-0", duration=MINUTE)
    assert made.to_dict() == {
        "id": "node-down-1",
        "fault": "node-down",
        "arguments": {"node": "node-0", "zone": ""},
        "since": "2026-01-01T00:00:00Z",
        "until": "2026-01-01T00:01:00Z",
    }
    assert it.faults.active() == (made,)
    assert made.since - EPOCH < SECOND


def test_a_fault_ends_after_its_duration(it: World) -> None:
    it.inject("node-down", node="node-0", duration=MINUTE)
    it.run_for(MINUTE - 1)
    assert down(it) == ["node-0"]
    it.run_for(1)
    assert down(it) == []
    assert it.faults.active() == ()


def test_a_fault_that_was_cleared_does_not_end_again(it: World) -> None:
    it.undo(it.inject("node-down", node="node-0", duration=MINUTE))
    it.inject("node-down", node="node-0")
    it.run_for(2 * MINUTE)
    assert down(it) == ["node-0"]


def test_a_fork_has_its_own_active_faults(it: World) -> None:
    made = it.inject("node-down", node="node-0", duration=MINUTE)
    fork = it.fork()
    it.undo(made)
    assert (down(it), down(fork)) == ([], ["node-0"])
    assert [u.id for u in fork.faults.active()] == ["node-down-1"]
    fork.run_for(MINUTE)
    assert down(fork) == []


def test_an_active_fault_can_be_pickled_and_cleared_in_a_fork(it: World) -> None:
    made = it.inject("node-down", node="node-0")
    fork = it.fork()
    fork.undo(pickle.loads(pickle.dumps(made)))
    assert (down(it), down(fork)) == (["node-0"], [])


def test_clear_ends_the_newest_fault_first(it: World) -> None:
    it.inject("node-down", node="node-0")
    it.inject("controller-stopped", controller="statefulset")
    assert [u.id for u in it.faults.clear()] == ["controller-stopped-2", "node-down-1"]
    assert down(it) == []
    assert it.faults.active() == ()


def test_the_same_fault_is_refused_for_the_same_target(it: World) -> None:
    it.inject("registry-down", registry="quay.io", node="node-0")
    with pytest.raises(FaultError, match="registry-down-1"):
        it.inject("registry-down", registry="quay.io", node="node-0")
    assert len(it.faults.active()) == 1


@pytest.mark.parametrize(
    ("name", "arguments", "message"),
    [
        ("nodedown", {}, "did you mean node-down"),
        ("node-down", {"nodes": "node-0"}, "no parameter is named"),
        ("node-down", {"node": 0}, "--node must be text"),
        ("controller-stopped", {}, "requires --controller"),
        ("controller-slow", {"controller": "statefulset", "by": "soon"}, "--by: not a duration"),
    ],
)
def test_invalid_arguments_change_nothing(it: World, name: str, arguments: dict[str, object], message: str) -> None:
    before = it.store.revision
    with pytest.raises(FaultError, match=message):
        it.inject(name, **arguments)
    assert it.store.revision == before
    assert it.faults.active() == ()


def test_the_duration_must_be_positive(it: World) -> None:
    with pytest.raises(FaultError, match="greater than 0"):
        it.inject("node-down", node="node-0", duration=0)


def test_durations_may_be_microseconds(it: World) -> None:
    made = it.inject("controller-slow", controller="statefulset", by=90 * SECOND)
    assert made.arguments["by"] == "1m30s"


def test_only_active_faults_can_be_ended(it: World) -> None:
    with pytest.raises(FaultNotFoundError):
        it.faults.undo("node-down-1")


def test_simulated_webhooks_do_not_apply_to_faults(it: World) -> None:
    it.inject("write-denied", resource="nodes", operations="update")
    made = it.inject("node-down", node="node-0")
    it.undo(made)
    assert down(it) == []


def test_ending_a_fault_is_retried(it: World, monkeypatch: pytest.MonkeyPatch) -> None:
    """If the API server refuses to restore an object, the fault stays active and the injector tries again."""

    real = fault_named("node-down").undo
    it.inject("node-down", node="node-0", duration=MINUTE)

    def refused(*_: object) -> None:
        raise StatusError("Forbidden", "not now")

    from dataclasses import replace

    monkeypatch.setattr(injector, "fault_named", lambda name: replace(fault_named(name), undo=refused))
    it.run_for(MINUTE + SECOND)
    assert len(it.faults.active()) == 1
    monkeypatch.setattr(injector, "fault_named", lambda name: replace(fault_named(name), undo=real))
    it.run_for(10 * SECOND)
    assert down(it) == []
