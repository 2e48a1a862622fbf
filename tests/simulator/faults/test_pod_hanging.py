from tests.simulator.faults.conftest import ready, until

from quorate.kube.clock import MINUTE
from quorate.simulator.world import World


def test_the_pod_is_unready_until_the_fault_ends(db: World) -> None:
    fault = db.inject("pod-hanging", pod="db-1")
    db.run_for(MINUTE)
    assert ready(db) == 2
    db.undo(fault)
    assert until(db, lambda: ready(db) == 3)
