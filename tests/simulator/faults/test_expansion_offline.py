from quorate.kube.claims import CLAIMS, VOLUMES, capacity, volume_name
from quorate.kube.clock import MINUTE
from quorate.simulator.world import World


def test_the_volume_grows_after_a_scale_down_but_not_after_a_restart(db: World) -> None:
    client = db.client()
    db.inject("expansion-offline")
    claim = client.patch(CLAIMS, "default", "data-db-0", {"spec": {"resources": {"requests": {"storage": "2Gi"}}}})
    db.run_for(MINUTE)
    client.delete("pods", "default", "db-0")
    db.run_for(10 * MINUTE)
    status = client.get(CLAIMS, "default", "data-db-0")["status"]
    assert status["allocatedResourceStatuses"] == {"storage": "ControllerResizeInProgress"}
    assert capacity(client.get(VOLUMES, "", volume_name(claim))) == "1Gi"
    client.patch("statefulsets.apps", "default", "db", {"spec": {"replicas": 0}})
    db.run_for(2 * MINUTE)
    assert capacity(client.get(VOLUMES, "", volume_name(claim))) == "2Gi"
