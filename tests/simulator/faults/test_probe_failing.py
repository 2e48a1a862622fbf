import pytest
from tests.simulator.faults.conftest import pod, ready, until

from quorate.kube.clock import MINUTE
from quorate.simulator.faults.fault import FaultError
from quorate.simulator.world import World


def test_readiness_removes_the_pod_from_its_services(db: World) -> None:
    undo = db.inject("probe-failing", pod="db-1")
    db.run_for(MINUTE)
    assert ready(db) == 2
    assert pod(db, "db-1")["status"]["containerStatuses"][0]["restartCount"] == 0
    db.undo(undo)
    assert until(db, lambda: ready(db) == 3, MINUTE)


def test_liveness_restarts_the_container(db: World) -> None:
    undo = db.inject("probe-failing", pod="db-1", probe="liveness")
    db.run_for(MINUTE)
    assert pod(db, "db-1")["status"]["containerStatuses"][0]["restartCount"] > 0
    db.undo(undo)
    assert until(db, lambda: ready(db) == 3)


def test_readiness_and_liveness_are_separate_faults(db: World) -> None:
    db.inject("probe-failing", pod="db-1")
    with pytest.raises(FaultError, match="already active there"):
        db.inject("probe-failing", pod="db-1", probe="liveness")


def test_an_unknown_probe_is_refused(db: World) -> None:
    with pytest.raises(FaultError, match="no probe is named"):
        db.inject("probe-failing", pod="db-1", probe="startup")
