import pytest
from tests.simulator.faults.conftest import mismatch, pod, ready, the_set, until

from quorate.kube.clock import MINUTE
from quorate.simulator.faults.fault import FaultError
from quorate.simulator.world import World


def generation(world: World) -> int:
    return int(the_set(world)["metadata"]["generation"])


def test_the_generation_increases_until_the_fault_ends(db: World) -> None:
    template, uid = the_set(db)["spec"]["template"], pod(db, "db-2")["metadata"]["uid"]
    undo = db.inject("spec-fought", name="db", every="1s")
    db.run_for(MINUTE)
    assert generation(db) == 62
    assert pod(db, "db-2")["metadata"]["uid"] != uid, "each rewrite is another rollout"
    db.undo(undo)
    after = generation(db)
    assert until(db, lambda: ready(db) == 3 and not mismatch(db) and the_set(db)["status"].get("updatedReplicas") == 3)
    assert generation(db) == after
    assert the_set(db)["spec"]["template"]["spec"] == template["spec"]
    assert not the_set(db)["spec"]["template"]["metadata"].get("annotations")


def test_a_fork_has_its_own_changes(db: World) -> None:
    undo = db.inject("spec-fought", name="db", every="10s")
    db.run_for(MINUTE)
    fork = db.fork()
    db.undo(undo)
    before = generation(db), generation(fork)
    db.run_for(MINUTE)
    fork.run_for(MINUTE)
    assert (generation(db), generation(fork)) == (before[0], before[1] + 6)
    fork.undo(undo)
    assert fork.faults.active() == ()


@pytest.mark.parametrize(
    ("given", "message"),
    [({"name": "dv"}, "did you mean db"), ({"name": "db", "resource": "pods"}, "have no rollouts")],
)
def test_kinds_without_rollouts_are_refused(db: World, given: dict[str, str], message: str) -> None:
    with pytest.raises(FaultError, match=message):
        db.inject("spec-fought", **given)


def test_a_deleted_workload_is_not_changed(db: World) -> None:
    undo = db.inject("spec-fought", name="db")
    db.client().delete("statefulsets.apps", "default", "db")
    db.run_for(MINUTE)
    db.undo(undo)
    assert db.get("statefulsets.apps", "default", "db") is None
