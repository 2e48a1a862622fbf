"""The custom resources that the API server serves, kept up to date from the CustomResourceDefinitions in its store."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper, by_resource
from quorate.kube.indexer import Indexer, key_of
from quorate.kube.objects import name_of
from quorate.simulator.apiserver.custom.version import CRDS, served_resources, storage_resource
from quorate.simulator.apiserver.store import Change


class CustomResources:
    """Contains the names of all custom resources, present and future, and that of their definitions."""

    def __contains__(self, resource: object) -> bool:
        return resource == CRDS or by_resource(str(resource)) is None


class Registry:
    def __init__(self, kinds: RESTMapper) -> None:
        self.kinds = kinds
        self._custom: dict[str, list[APIResource]] = {}
        self.storage_resources: dict[str, APIResource] = {}
        """The resource at its storage version, served or not, by "plural.group"."""

    def load(self, stored: Indexer) -> None:
        """Serve the stored definitions. Needed after a restart, which brings no changes for them."""
        for definition in stored.list(CRDS):
            self._add(definition)

    def on_change(self, change: Change) -> None:
        if change.resource != CRDS:
            if change.type == "DELETED" and change.resource in self._custom:
                for resource in self._custom[change.resource]:
                    resource.custom.read_cache.pop(key_of(change.new), None)
            return
        if change.type == "DELETED":
            self._remove(name_of(change.new))
        elif change.old is None or _served_state(change.old) != _served_state(change.new):
            self._add(change.new)

    def _add(self, definition: Obj) -> None:
        name = name_of(definition)
        self._remove(name)
        resources = self._custom[name] = served_resources(definition)
        for resource in resources:
            self.kinds.add(resource)
        stored_as = storage_resource(definition)
        if stored_as is not None:
            self.storage_resources[name] = stored_as

    def _remove(self, name: str) -> None:
        self._custom.pop(name, None)
        self.storage_resources.pop(name, None)
        self.kinds.remove(name)


def _served_state(definition: Obj) -> tuple[Any, Any]:
    """Return the fields that determine which resources are served."""
    return definition.get("spec"), definition.get("status")
