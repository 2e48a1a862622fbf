"""List all objects in a namespace, including custom resources."""

from dataclasses import dataclass
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.api_resources import built_in_resources
from quorate.kube.ports import Reader
from quorate.simulator.controllers.resources import CRDS


@dataclass(frozen=True, slots=True)
class ResourceObjects:
    """The objects of one resource. `display_name`: its name in conditions, e.g. "configmaps." or "jobs.batch"."""

    resource: str
    display_name: str
    objects: tuple[Obj, ...]


@lru_cache(maxsize=1)
def _built_in() -> tuple[tuple[str, str], ...]:
    names = {
        k.group_resource: f"{k.plural}.{k.group}"
        for k in built_in_resources()
        if k.namespaced and k.stored and not k.stored_as
    }
    return tuple(names.items())


def namespace_contents(reader: Reader, namespace: str) -> tuple[ResourceObjects, ...]:
    """Return the resources that have objects in the namespace."""
    kinds = list(_built_in())
    for definition in reader.list(CRDS):
        spec = definition.get("spec") or {}
        if spec.get("scope") == "Namespaced":
            name = f"{spec['names']['plural']}.{spec['group']}"
            kinds.append((name, name))
    groups = (
        ResourceObjects(resource, display_name, tuple(reader.list(resource, namespace)))
        for resource, display_name in kinds
    )
    return tuple(group for group in groups if group.objects)
