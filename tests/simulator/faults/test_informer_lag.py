from tests.simulator.faults.conftest import mismatch, ready, set_image, the_set, until

from quorate.kube.clock import MINUTE, SECOND
from quorate.simulator.world import World


def test_changes_arrive_late(db: World) -> None:
    db.inject("informer-lag", by="20s")
    set_image(db, "registry.example.com/db:2")
    db.run_for(20 * SECOND - 1)
    assert mismatch(db)
    assert until(db, lambda: not mismatch(db), 2 * MINUTE)
    assert until(db, lambda: ready(db) == 3 and the_set(db)["status"].get("updatedReplicas") == 3, 20 * MINUTE)


def test_pending_changes_arrive_when_the_fault_ends(db: World) -> None:
    undo = db.inject("informer-lag", by="1h")
    set_image(db, "registry.example.com/db:2")
    db.run_for(10 * MINUTE)
    assert mismatch(db)
    db.undo(undo)
    db.run_for(SECOND)
    assert not mismatch(db)
    assert until(db, lambda: ready(db) == 3 and the_set(db)["status"].get("updatedReplicas") == 3)


def test_pod_addresses_stay_unique(db: World) -> None:
    """No address is used twice before, during and after the fault."""
    undo = db.inject("informer-lag", by="2s")
    db.client().patch("statefulsets.apps", "default", "db", {"spec": {"replicas": 6}})
    assert until(db, lambda: ready(db) == 6)
    db.undo(undo)
    db.client().patch("statefulsets.apps", "default", "db", {"spec": {"replicas": 9}})
    assert until(db, lambda: ready(db) == 9)
    addresses = [p["status"]["podIP"] for p in db.reader.list("pods", "default")]
    assert len(set(addresses)) == 9
