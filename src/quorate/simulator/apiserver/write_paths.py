"""Decides once for each resource, subresource and operation which steps and admission plugins can have an effect on a write.

The decision depends on the settings of a server but not on its objects, so servers with equal settings share it.
"""

from functools import lru_cache
from typing import Any

from quorate.kube.api_resources import APIResource, by_resource
from quorate.simulator.apiserver import prepare, write_steps
from quorate.simulator.apiserver.access.rbac import GROUP as RBAC_GROUP
from quorate.simulator.apiserver.admission import MUTATING, STATUS_PLUGINS, VALIDATING, webhook_rules
from quorate.simulator.apiserver.admission.chain import Handler, Plugin, plugins_for, without
from quorate.simulator.apiserver.admission.simulated_webhooks import WebhookRule
from quorate.simulator.apiserver.conversion import is_converted
from quorate.simulator.apiserver.defaults import DEFAULTS
from quorate.simulator.apiserver.strategies.registry import strategy_of

MAX_PATHS = 4096
"""Custom resources come and go."""


class WritePath:
    """What the creates, or the updates, of one resource or subresource go through.

    stored_kind            the kind as which the objects are stored; None if it is that of the request
    is_dynamic             whether the cluster has policies or webhooks
    mutating, validating   the plugins that run if it has none
    warns                  whether the strategy may have warnings
    steps                  those of `write_steps.STEPS` that can have an effect
    """

    __slots__ = ("is_dynamic", "mutating", "steps", "stored_kind", "strategy", "validating", "warns")

    def __init__(
        self, paths: "WritePaths", resource: APIResource, subresource: str, creates: bool, is_dynamic: bool
    ) -> None:
        self.stored_kind = by_resource(resource.stored_resource) if is_converted(resource) else None
        stored, is_status = self.stored_kind or resource, subresource == "status"
        self.strategy = strategy = strategy_of(stored)
        self.is_dynamic = is_dynamic
        self.mutating = _handlers(paths.mutating, stored, creates, is_status)
        self.validating = _handlers(paths.validating, stored, creates, is_status)
        self.warns = not subresource and (strategy.warn is not None or strategy.overrides("warnings"))
        completes = strategy.completes_status if is_status else strategy.overrides("complete")
        has_initial_fields = strategy.initial_status is not None or strategy.overrides("prepare_for_create")
        applies: dict[write_steps.Step, bool] = {
            write_steps.set_identity: creates,
            prepare.set_system_fields: not creates or has_initial_fields,
            prepare.apply_defaults: stored.group_resource in DEFAULTS or strategy.overrides("drop_disabled_fields"),
            prepare.bump_generation: not (creates or is_status),
            write_steps.track_managers: paths.managed_fields,
            write_steps.find_free_name: creates,
            write_steps.check_create: creates and strategy.overrides("check_create"),
            write_steps.check_resource_version: not creates,
            write_steps.check_escalation: stored.group == RBAC_GROUP,
            write_steps.complete: completes,
            write_steps.admit: is_dynamic or bool(self.validating),
        }
        self.steps = tuple(step for step in write_steps.STEPS if applies.get(step, True))


def _handlers(
    plugins: tuple[Plugin, ...], resource: APIResource, creates: bool, is_status: bool
) -> tuple[Handler, ...]:
    selected = plugins_for(plugins, "CREATE" if creates else "UPDATE", resource.group_resource)
    return tuple(handler for name, _, _, handler in selected if not is_status or name in STATUS_PLUGINS)


class WritePaths:
    """The paths of the servers with these settings. `mutating` and `validating` are all their plugins, in order."""

    def __init__(self, disabled_plugins: frozenset[str], rules: tuple[WebhookRule, ...], managed_fields: bool) -> None:
        self._settings = (disabled_plugins, rules, managed_fields)
        self.managed_fields = managed_fields
        self.mutating = webhook_rules.add_annotate_rules(without(MUTATING, disabled_plugins), rules)
        self.validating = webhook_rules.add_deny_rules(without(VALIDATING, disabled_plugins), rules)
        self._paths: dict[tuple[str, str, str, bool, bool], WritePath] = {}

    def __reduce__(self) -> tuple[Any, ...]:
        return write_paths, self._settings

    def get(self, resource: APIResource, subresource: str, creates: bool, is_dynamic: bool) -> WritePath:
        """Return the path of a write. `is_dynamic`: whether the cluster has policies or webhooks."""
        key = (resource.group_resource, resource.type, subresource, creates, is_dynamic)
        path = self._paths.get(key)
        if path is None:
            if len(self._paths) >= MAX_PATHS:
                self._paths.clear()
            path = self._paths[key] = WritePath(self, resource, subresource, creates, is_dynamic)
        return path


@lru_cache(maxsize=32)
def write_paths(disabled_plugins: frozenset[str], rules: tuple[WebhookRule, ...], managed_fields: bool) -> WritePaths:
    """Return the paths for a server with these settings."""
    return WritePaths(disabled_plugins, rules, managed_fields)
