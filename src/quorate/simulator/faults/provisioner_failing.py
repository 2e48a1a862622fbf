"""The CSI provisioner fails: claims stay Pending with ProvisioningFailed, and it retries with back-off.

When the fault ends, the next retry of each claim succeeds, at most five minutes later.
"""

from quorate.simulator.faults.injection.fault import subject
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.storage_classes import OldAnnotations, annotate_classes, restore_classes
from quorate.simulator.loop import RandomStreams

PARAMETERS = (subject("storage_class", "only this StorageClass; default: all", ""),)
EXAMPLES = ("quorate fault inject provisioner-failing topology-aware --for 30m",)
FAULT = "sim.quorate.dev/fault"


def inject(world: World, rng: RandomStreams, *, storage_class: str) -> OldAnnotations:
    return annotate_classes(world, storage_class, FAULT, "ProvisioningFailed")


def undo(world: World, undo_data: OldAnnotations) -> None:
    restore_classes(world, FAULT, undo_data)
