from typing import Any

import pytest
from tests.simulator.faults.conftest import ready, until

from quorate.kube.clock import MINUTE
from quorate.simulator.faults.fault import FaultError
from quorate.simulator.world import World


def is_ready(world: World) -> dict[str, str]:
    """Node name -> status of its Ready condition."""
    return {
        n["metadata"]["name"]: next(c["status"] for c in n["status"]["conditions"] if c["type"] == "Ready")
        for n in world.reader.list("nodes")
    }


@pytest.mark.parametrize(("given", "name"), [({"node": "node-1"}, "node-1"), ({"zone": "zone-c"}, "node-2")])
def test_the_node_is_not_ready_after_the_grace_period(db: World, given: dict[str, Any], name: str) -> None:
    undo = db.inject("node-down", **given)
    db.run_for(MINUTE)
    assert [n for n, status in is_ready(db).items() if status == "Unknown"] == [name]
    assert ready(db) == 2
    db.undo(undo)
    assert until(db, lambda: ready(db) == 3 and set(is_ready(db).values()) == {"True"})


def test_the_random_node_depends_on_the_seed(db: World) -> None:
    fork = db.fork()
    here, there = db.inject("node-down"), fork.inject("node-down")
    assert here.undo_data == there.undo_data
    assert len(here.undo_data) == 1


def test_overlapping_faults_restore_their_own_nodes(db: World) -> None:
    db.client().patch("nodes", "", "node-1", {"metadata": {"labels": {"topology.kubernetes.io/zone": "zone-a"}}})
    one = db.inject("node-down", node="node-0")
    both = db.inject("node-down", zone="zone-a")
    assert both.undo_data == ("node-1",)
    db.undo(both)
    db.run_for(MINUTE)
    assert is_ready(db) == {"node-0": "Unknown", "node-1": "True", "node-2": "True"}
    db.undo(one)
    assert until(db, lambda: set(is_ready(db).values()) == {"True"})


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ({"node": "node-9"}, 'no node is named "node-9"'),
        ({"zone": "zone-z"}, 'no zone is named "zone-z"'),
        ({"node": "node-0", "zone": "zone-a"}, "not both"),
    ],
)
def test_unknown_targets_are_refused(db: World, given: dict[str, str], message: str) -> None:
    with pytest.raises(FaultError, match=message):
        db.inject("node-down", **given)


def test_ending_the_fault_of_a_deleted_node(db: World) -> None:
    undo = db.inject("node-down", node="node-0")
    db.client().delete("nodes", "", "node-0")
    db.undo(undo)
    assert not db.faults.active()
    assert db.get("nodes", "", "node-0") is None
