"""Faults of storage classes: sets the annotations that control the simulated provisioner."""

from quorate.simulator.faults.injection.fault import FaultError
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import annotate, annotations_of, classes_named

CLASSES = "storageclasses.storage.k8s.io"
OldAnnotations = tuple[tuple[str, str | None], ...]
"""(name of the class, old value of the annotation) each; None if it was absent."""


def annotate_classes(world: World, name: str, annotation: str, value: str) -> OldAnnotations:
    """Annotate the class with this name, all classes for "". Return the old values. Raises FaultError."""
    classes = classes_named(world, name)
    if not classes:
        raise FaultError("there are no StorageClasses")
    old = tuple((c["metadata"]["name"], annotations_of(c).get(annotation)) for c in classes)
    for storage_class in classes:
        annotate(world, CLASSES, storage_class, {annotation: value})
    return old


def restore_classes(world: World, annotation: str, old: OldAnnotations) -> None:
    for name, value in old:
        storage_class = world.reader.get(CLASSES, "", name)
        if storage_class is not None:
            annotate(world, CLASSES, storage_class, {annotation: value})
