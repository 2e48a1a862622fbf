"""The CSI provisioner is slow: new claims stay Pending until their volumes are created.

The annotation sim.quorate.dev/provision-after on a claim takes precedence.
"""

from quorate.kube.clock import Duration
from quorate.kube.times import duration_text
from quorate.simulator.faults.injection.fault import duration, subject
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.storage_classes import OldAnnotations, annotate_classes, restore_classes
from quorate.simulator.loop import RandomStreams

PARAMETERS = (
    subject("storage_class", "only this StorageClass; default: all", ""),
    duration("by", "how long the creation of a volume takes", "5m"),
)
EXAMPLES = ("quorate fault inject provisioner-slow standard --by 10m",)
PROVISION_AFTER = "sim.quorate.dev/provision-after"


def inject(world: World, rng: RandomStreams, *, storage_class: str, by: Duration) -> OldAnnotations:
    return annotate_classes(world, storage_class, PROVISION_AFTER, duration_text(by))


def undo(world: World, undo_data: OldAnnotations) -> None:
    restore_classes(world, PROVISION_AFTER, undo_data)
