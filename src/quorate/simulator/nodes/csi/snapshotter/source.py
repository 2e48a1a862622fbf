"""The source claim and volume of a snapshot, or the error if they are missing."""

from quorate.kube import Obj
from quorate.kube.claims import is_volume_bound_to
from quorate.kube.patch.golang import quoted
from quorate.simulator.nodes.csi.snapshotter.names import CLAIM_FINALIZER, finalizers, source_claim
from quorate.simulator.nodes.csi.snapshotter.sync import SyncContext

_FAILED = "snapshot controller failed to update {} on API server: {}"


class SourceError(Exception):
    """The snapshot's source cannot be used; the message says why."""


def protected_claim(sync: SyncContext) -> Obj:
    """Return the claim, which must be kept until the snapshot is ready. Raises SourceError."""
    claim = sync.claim
    if claim is None:
        raise SourceError(_FAILED.format(sync.volume_snapshot["metadata"]["name"], "cannot get claim from snapshot"))
    meta = claim["metadata"]
    if meta.get("deletionTimestamp") and CLAIM_FINALIZER not in finalizers(claim):
        cause = "cannot add finalizer on claim because it is being deleted"
        raise SourceError(_FAILED.format(meta["name"], cause))
    return claim


def volume_of(sync: SyncContext) -> Obj | str:
    """Return the claim's volume, or an error message."""
    claim, name = sync.claim, source_claim(sync.volume_snapshot)
    if claim is None:
        missing = f'persistentvolumeclaim "{name}" not found'
        return f"failed to retrieve PVC {name} from the lister: {quoted(missing)}"
    if (claim.get("status") or {}).get("phase") != "Bound":
        return f"the PVC {name} is not yet bound to a PV, will not attempt to take a snapshot"
    if sync.volume is None:
        volume = claim["spec"].get("volumeName") or ""
        missing = f'persistentvolumes "{volume}" not found'
        return f"failed to retrieve PV {volume} from the API server: {quoted(missing)}"
    if not is_volume_bound_to(sync.volume, claim):
        return "claim in dataSource not bound or invalid"
    return sync.volume
