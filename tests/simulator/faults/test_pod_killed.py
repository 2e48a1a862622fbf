from tests.simulator.faults.conftest import pod, ready

from quorate.kube.clock import MINUTE
from quorate.simulator.world import World


def test_its_containers_restart_once(db: World) -> None:
    db.run_for(MINUTE)
    db.inject("pod-killed", pod="db-1")
    db.run_for(5 * MINUTE)
    (status,) = pod(db, "db-1")["status"]["containerStatuses"]
    assert (status["restartCount"], status["lastState"]["terminated"]["exitCode"], ready(db)) == (1, 137, 3)
