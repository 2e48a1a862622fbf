from quorate.kube.claims import CLAIMS
from quorate.kube.clock import MINUTE
from quorate.simulator.world import World


def test_a_refused_request_can_be_lowered(db: World) -> None:
    def request(size: str) -> dict:
        db.client().patch(CLAIMS, "default", "data-db-0", {"spec": {"resources": {"requests": {"storage": size}}}})
        db.run_for(MINUTE)
        return db.client().get(CLAIMS, "default", "data-db-0")["status"]

    db.inject("expansion-infeasible", above="10Gi")
    refused = request("500Gi")
    assert refused["allocatedResourceStatuses"] == {"storage": "ControllerResizeInfeasible"}
    assert [c["type"] for c in refused["conditions"]] == ["Resizing", "ControllerResizeError"]
    assert request("10Gi")["capacity"] == {"storage": "10Gi"}
