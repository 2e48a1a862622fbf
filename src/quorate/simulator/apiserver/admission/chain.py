"""Runs the admission plugins that handle a request's operation and resource, in their order."""

from collections.abc import Callable
from typing import Any

from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

Handler = Callable[[AdmissionAttributes, Reader], Any]
"""A mutating one returns the changed object or None, a validating one a tuple of warnings or None.

Raises StatusError to deny the request."""

Plugin = tuple[str, frozenset[str] | None, frozenset[str], Handler]
"""(name, resources or None for all, operations, function)."""


def plugins_for(plugins: tuple[Plugin, ...], operation: str, resource: str) -> tuple[Plugin, ...]:
    """Return the plugins that handle this operation on this resource."""
    return tuple(
        plugin for plugin in plugins if operation in plugin[2] and (plugin[1] is None or resource in plugin[1])
    )


def without(plugins: tuple[Plugin, ...], disabled: frozenset[str]) -> tuple[Plugin, ...]:
    """Return the plugins except those with these names."""
    return tuple(plugin for plugin in plugins if plugin[0] not in disabled)


class PluginChain:
    def __init__(self, plugins: tuple[Plugin, ...]) -> None:
        self.plugins = plugins
        self._selected: dict[tuple[str, str], tuple[Plugin, ...]] = {}

    def run(self, attributes: AdmissionAttributes, reader: Reader) -> AdmissionAttributes:
        """Return the request with the plugins' changes and warnings. Raises StatusError."""
        key = (attributes.operation, attributes.group_resource)
        plugins = self._selected.get(key)
        if plugins is None:
            plugins = self._selected[key] = plugins_for(self.plugins, *key)
        for _, _, _, handler in plugins:
            result = handler(attributes, reader)
            if isinstance(result, tuple):
                attributes = attributes.with_warnings(result)
            elif result is not None:
                attributes = attributes.with_obj(result)
        return attributes
