from tests.simulator.faults.conftest import pod, ready, until

from quorate.kube.clock import MINUTE
from quorate.simulator.world import World


def test_its_pods_are_unready_but_are_not_restarted(db: World) -> None:
    fault = db.inject("node-partitioned", node=pod(db, "db-1")["spec"]["nodeName"])
    db.run_for(2 * MINUTE)
    assert ready(db) < 3
    db.undo(fault)
    assert until(db, lambda: ready(db) == 3)
    assert pod(db, "db-1")["status"]["containerStatuses"][0]["restartCount"] == 0
