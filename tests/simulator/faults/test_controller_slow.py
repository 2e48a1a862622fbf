import pytest
from tests.simulator.faults.conftest import mismatch, ready, set_image, until

from quorate.kube.clock import MINUTE, SECOND
from quorate.simulator.faults.fault import FaultError
from quorate.simulator.world import World


def test_each_sync_is_delayed(db: World) -> None:
    db.inject("controller-slow", controller="statefulset", by="2m")
    set_image(db, "registry.example.com/db:2")
    db.run_for(2 * MINUTE - SECOND)
    assert mismatch(db)
    db.run_for(2 * MINUTE + 2 * SECOND)
    assert not mismatch(db)


def test_pending_syncs_run_when_the_fault_ends(db: World) -> None:
    undo = db.inject("controller-slow", controller="statefulset", by="1h")
    set_image(db, "registry.example.com/db:2")
    db.run_for(10 * MINUTE)
    assert mismatch(db)
    db.undo(undo)
    db.run_for(SECOND)
    assert not mismatch(db)
    assert until(db, lambda: ready(db) == 3)


def test_a_second_delay_for_the_same_controller_is_refused(db: World) -> None:
    db.inject("controller-slow", controller="statefulset", by="1m")
    with pytest.raises(FaultError, match="controller-slow-1"):
        db.inject("controller-slow", controller="statefulset", by="2m")


def test_the_delay_must_be_positive(db: World) -> None:
    with pytest.raises(FaultError, match="--by"):
        db.inject("controller-slow", controller="statefulset", by="0s")
