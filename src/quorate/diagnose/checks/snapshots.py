"""VolumeSnapshots of its claims, if the cluster has them."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.model.events import instant

ID = "snapshots"

SNAPSHOTS = "volumesnapshots.snapshot.storage.k8s.io"


def observe(case: Case) -> Observation:
    read = (f"volumesnapshots in {case.namespace}",)
    snapshots = case.evidence.list(SNAPSHOTS, case.namespace)
    own_claims = {c["metadata"]["name"] for c in case.claims}
    lines, signals = [], []
    for snapshot in snapshots:
        source = (snapshot["spec"].get("source") or {}).get("persistentVolumeClaimName")
        error = (snapshot.get("status") or {}).get("error") or {}
        if source in own_claims and error:
            lines.append(f"{snapshot['metadata']['name']} of {source}: {error.get('message')}")
            at = instant(error.get("time"))
            if at is not None:
                signals.append(Signal(at, f"snapshot of {source} failed"))
    if not snapshots:
        return Observation(read, ("none was read",), known=False, message="no VolumeSnapshots were read")
    return Observation(read, tuple(lines) or ("none of its claims' snapshots has failed",), tuple(signals))
