from tests.simulator.faults.conftest import messages, until

from quorate.kube.clock import MINUTE
from quorate.simulator.world import World


def test_claims_grow_after_the_fault_ends(db: World) -> None:
    active = db.inject("expansion-failing")
    db.client().patch(
        "persistentvolumeclaims", "default", "data-db-0", {"spec": {"resources": {"requests": {"storage": "2Gi"}}}}
    )

    def size() -> str:
        claim = db.get("persistentvolumeclaims", "default", "data-db-0") or {}
        return str(claim["status"]["capacity"]["storage"])

    db.run_for(10 * MINUTE)
    assert size() == "1Gi" and messages(db, "VolumeResizeFailed")
    db.undo(active)
    assert until(db, lambda: size() == "2Gi", 6 * MINUTE)
