import pytest
from tests.simulator.faults.conftest import messages, ready, until

from quorate.kube.clock import MINUTE
from quorate.simulator.faults.fault import FaultError
from quorate.simulator.world import World


def test_claims_are_bound_after_the_fault_ends(db: World) -> None:
    undo = db.inject("provisioner-failing", storage_class="standard")
    db.client().patch("statefulsets.apps", "default", "db", {"spec": {"replicas": 4}})
    db.run_for(10 * MINUTE)
    claim = db.get("persistentvolumeclaims", "default", "data-db-3") or {}
    assert claim["status"] == {"phase": "Pending"}
    assert any(
        'failed to provision volume with StorageClass "standard"' in m for m in messages(db, "ProvisioningFailed")
    )
    assert ready(db) == 3
    db.undo(undo)
    assert until(db, lambda: ready(db) == 4, 6 * MINUTE)


def test_an_unknown_class_is_refused(db: World) -> None:
    with pytest.raises(FaultError, match='no StorageClass is named "fast"'):
        db.inject("provisioner-failing", storage_class="fast")
