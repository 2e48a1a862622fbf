"""The webhooks and admission policies that a cluster has configured, compiled, in order of their names."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar

from quorate.kube import Obj
from quorate.kube.indexer import Indexer
from quorate.kube.objects import name_of
from quorate.simulator.apiserver.store import Change

if TYPE_CHECKING:  # the CEL modules are imported only when a cluster has configured something
    from quorate.simulator.apiserver.admission.dynamic.matching import Expression
    from quorate.simulator.apiserver.admission.dynamic.policies import Policy

T = TypeVar("T")
MUTATING_WEBHOOKS = "mutatingwebhookconfigurations.admissionregistration.k8s.io"
VALIDATING_WEBHOOKS = "validatingwebhookconfigurations.admissionregistration.k8s.io"
VALIDATING_POLICIES = "validatingadmissionpolicies.admissionregistration.k8s.io"
VALIDATING_BINDINGS = "validatingadmissionpolicybindings.admissionregistration.k8s.io"
MUTATING_POLICIES = "mutatingadmissionpolicies.admissionregistration.k8s.io"
MUTATING_BINDINGS = "mutatingadmissionpolicybindings.admissionregistration.k8s.io"


@dataclass(frozen=True, slots=True, eq=False)
class Webhook:
    """A webhook of a configuration. `fails`: whether failurePolicy is Fail."""

    name: str
    spec: Obj
    fails: bool
    conditions: "tuple[Expression, ...]"


class AdmissionConfigurations:
    """Caches the compiled configurations until one of them changes in the store.

    `has_any`: whether there are webhooks or bound policies. Each write asks, so it is kept up to date.
    """

    def __init__(self, objects: Indexer, disabled_plugins: frozenset[str] = frozenset()) -> None:
        self._objects, self._disabled_plugins = objects, disabled_plugins
        self._cache: dict[str, tuple[Any, ...]] = {}
        self.on_change()

    def __getstate__(self) -> dict[str, Any]:
        return {**vars(self), "_cache": {}}

    def on_change(self, change: Change | None = None) -> None:
        """Take note of a change of one of `RESOURCES`."""
        self._cache.clear()
        self.has_any = bool(
            self.mutating_webhooks or self.validating_webhooks or self.validating_policies or self.mutating_policies
        )

    @property
    def mutating_webhooks(self) -> tuple[Webhook, ...]:
        return self._cached(MUTATING_WEBHOOKS, _compile_webhooks)

    @property
    def validating_webhooks(self) -> tuple[Webhook, ...]:
        return self._cached(VALIDATING_WEBHOOKS, _compile_webhooks)

    @property
    def has_webhooks(self) -> bool:
        return self.has_any and bool(self.mutating_webhooks or self.validating_webhooks)

    @property
    def validating_policies(self) -> "tuple[Policy, ...]":
        """The validating policies that have a binding."""
        return self._cached(VALIDATING_POLICIES, partial(self._compile_policies, VALIDATING_BINDINGS))

    @property
    def mutating_policies(self) -> "tuple[Policy, ...]":
        """The mutating policies that have a binding."""
        return self._cached(MUTATING_POLICIES, partial(self._compile_policies, MUTATING_BINDINGS))

    def _cached(self, resource: str, make: Callable[[list[Obj]], tuple[T, ...]]) -> tuple[T, ...]:
        found = self._cache.get(resource)
        if found is None:
            objects = [] if PLUGIN_OF[resource] in self._disabled_plugins else list(self._objects.list(resource))
            found = self._cache[resource] = make(objects)
        return found

    def _compile_policies(self, binding_resource: str, policies: list[Obj]) -> "tuple[Policy, ...]":
        bindings: dict[str, list[Obj]] = {}
        for binding in self._objects.list(binding_resource):
            bindings.setdefault(binding["spec"].get("policyName", ""), []).append(binding)
        if not bindings:
            return ()
        from quorate.simulator.apiserver.admission.dynamic.policies import compile_policy

        mutating = binding_resource == MUTATING_BINDINGS
        return tuple(compile_policy(p, bindings[name_of(p)], mutating) for p in policies if name_of(p) in bindings)


PLUGIN_OF = {
    MUTATING_POLICIES: "MutatingAdmissionPolicy",
    MUTATING_WEBHOOKS: "MutatingAdmissionWebhook",
    VALIDATING_POLICIES: "ValidatingAdmissionPolicy",
    VALIDATING_WEBHOOKS: "ValidatingAdmissionWebhook",
}
RESOURCES = frozenset({*PLUGIN_OF, VALIDATING_BINDINGS, MUTATING_BINDINGS})


def _compile_webhooks(configurations: list[Obj]) -> tuple[Webhook, ...]:
    if not configurations:
        return ()
    from quorate.simulator.apiserver.admission.dynamic.matching import compile_conditions, of_webhooks

    known = of_webhooks()
    return tuple(
        Webhook(
            spec["name"],
            spec,
            spec.get("failurePolicy") != "Ignore",
            compile_conditions(spec.get("matchConditions"), known),
        )
        for configuration in configurations
        for spec in configuration.get("webhooks") or ()
    )
