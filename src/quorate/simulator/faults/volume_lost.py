"""A claim's PersistentVolume is deleted: the claim becomes Lost.

This happens if the finalizers that protect the volume are removed before it is deleted. Running pods keep the mounted
volume; new pods cannot mount it. When the fault ends, the volume is created again, and the claim becomes Bound.
"""

from quorate.kube import Obj
from quorate.kube.errors import StatusError
from quorate.kube.names import SERVER_FIELDS
from quorate.simulator.faults.injection.fault import FaultError, subject, unknown
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import writer
from quorate.simulator.loop import RandomStreams

PARAMETERS = (
    subject("claim", "name of the PersistentVolumeClaim, e.g. data-db-0"),
    subject("namespace", "namespace of the claim", "default"),
)
EXAMPLES = ("quorate fault inject volume-lost data-db-0 --for 5m",)


def inject(world: World, rng: RandomStreams, *, claim: str, namespace: str) -> Obj:
    """Return the deleted volume, which `undo` creates again."""
    found = world.reader.get("persistentvolumeclaims", namespace, claim)
    if found is None:
        known = [c["metadata"]["name"] for c in world.reader.list("persistentvolumeclaims", namespace)]
        raise FaultError(f"{unknown('claim', claim, known)} in namespace {namespace}")
    name = found["spec"].get("volumeName")
    volume = world.reader.get("persistentvolumes", "", name) if name else None
    if volume is None:
        raise FaultError(f"claim {claim} has no volume")
    client = writer(world)
    client.patch("persistentvolumes", "", name, {"metadata": {"finalizers": None}})
    client.delete("persistentvolumes", "", name)
    meta = {k: v for k, v in volume["metadata"].items() if k not in SERVER_FIELDS}
    return {**{k: v for k, v in volume.items() if k != "status"}, "metadata": meta}


def undo(world: World, undo_data: Obj) -> None:
    ref = undo_data["spec"].get("claimRef") or {}
    claim = world.reader.get("persistentvolumeclaims", ref.get("namespace", ""), ref.get("name", ""))
    if claim is None or claim["metadata"]["uid"] != ref.get("uid"):
        return  # the claim was deleted meanwhile
    try:
        writer(world).create("persistentvolumes", undo_data)
    except StatusError as error:
        if error.reason != "AlreadyExists":
            raise
