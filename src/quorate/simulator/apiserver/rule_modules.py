"""Packages with one module for each kind. A module is imported at its first use, which keeps the start fast."""

from importlib import import_module
from importlib.util import find_spec
from typing import Any

from quorate.kube.api_resources import built_in_resources, by_resource


class RuleModules:
    """The modules of one package, by resource.

    The module of "statefulsets.apps" is `statefulset`, after the kind. Its RESOURCE names the resource.
    """

    def __init__(self, package: str) -> None:
        self._package = package
        self._found: dict[str, Any] = {}

    def get(self, resource: str) -> Any:
        """Return the module of a resource; None if it has none or is a custom resource."""
        try:
            return self._found[resource]
        except KeyError:
            pass
        api_resource = by_resource(resource)
        if api_resource is None:
            return None  # custom resources come and go, so they are not cached
        name, module = f"{self._package}.{api_resource.kind.lower()}", None
        if find_spec(name) is not None:
            module = import_module(name)
            if getattr(module, "RESOURCE", None) != resource:
                module = None
        self._found[resource] = module
        return module

    def __getitem__(self, resource: str) -> Any:
        module = self.get(resource)
        if module is None:
            raise KeyError(resource)
        return module

    def resources(self) -> list[str]:
        """Return the resources that have a module. Imports all modules."""
        return sorted(
            {
                resource.group_resource
                for resource in built_in_resources()
                if self.get(resource.group_resource) is not None
            }
        )
