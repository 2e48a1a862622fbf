"""The webhooks and admission policies that a cluster has configured, compiled, in order of their names."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from quorate.kube import Obj
from quorate.kube.indexer import Indexer
from quorate.kube.objects import name_of
from quorate.simulator.apiserver.store import Change

if TYPE_CHECKING:  # the CEL modules are imported only when a cluster has configured something
    from quorate.simulator.apiserver.admission.dynamic.matching import Expression
    from quorate.simulator.apiserver.admission.dynamic.mutating_policy import MutatingPolicy
    from quorate.simulator.apiserver.admission.dynamic.validating_policy import ValidatingPolicy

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

    @property
    def reinvoke(self) -> bool:
        """Whether the webhook is called again if the object changes after its call."""
        return self.spec.get("reinvocationPolicy") == "IfNeeded"


class AdmissionConfigurations:
    """Caches the compiled configurations until one of them changes in the store.

    `has_any`: whether there are webhooks or bound policies. Each write asks, so it is kept up to date.
    """

    def __init__(self, objects: Indexer, disabled_plugins: frozenset[str] = frozenset()) -> None:
        self._objects, self._disabled_plugins = objects, disabled_plugins
        self._cache: dict[str, Any] = {}
        self.has_any = self._any()

    def __getstate__(self) -> dict[str, Any]:
        return {
            "_objects": self._objects,
            "_disabled_plugins": self._disabled_plugins,
            "_cache": {},
            "has_any": self.has_any,
        }

    def on_change(self, change: Change) -> None:
        """Take note of a change of one of `RESOURCES`."""
        self._cache.clear()
        self.has_any = self._any()

    @property
    def mutating_webhooks(self) -> tuple[Webhook, ...]:
        found: tuple[Webhook, ...] = self._cached(MUTATING_WEBHOOKS, _compile_webhooks)
        return found

    @property
    def validating_webhooks(self) -> tuple[Webhook, ...]:
        found: tuple[Webhook, ...] = self._cached(VALIDATING_WEBHOOKS, _compile_webhooks)
        return found

    @property
    def has_webhooks(self) -> bool:
        return self.has_any and bool(self.mutating_webhooks or self.validating_webhooks)

    def _any(self) -> bool:
        return bool(
            self.mutating_webhooks or self.validating_webhooks or self.validating_policies or self.mutating_policies
        )

    @property
    def validating_policies(self) -> "tuple[ValidatingPolicy, ...]":
        """The validating policies that have a binding."""
        found: tuple[ValidatingPolicy, ...] = self._cached(VALIDATING_POLICIES, self._compile_validating)
        return found

    @property
    def mutating_policies(self) -> "tuple[MutatingPolicy, ...]":
        """The mutating policies that have a binding."""
        found: tuple[MutatingPolicy, ...] = self._cached(MUTATING_POLICIES, self._compile_mutating)
        return found

    def _cached(self, resource: str, make: Callable[[list[Obj]], Any]) -> Any:
        found = self._cache.get(resource)
        if found is None:
            objects = [] if PLUGIN_OF[resource] in self._disabled_plugins else list(self._objects.list(resource))
            found = self._cache[resource] = make(objects)
        return found

    def _bindings_by_policy(self, resource: str) -> dict[str, list[Obj]]:
        bindings: dict[str, list[Obj]] = {}
        for binding in self._objects.list(resource):
            bindings.setdefault(binding["spec"].get("policyName", ""), []).append(binding)
        return bindings

    def _compile_mutating(self, found: list[Obj]) -> "tuple[MutatingPolicy, ...]":
        bindings = self._bindings_by_policy(MUTATING_BINDINGS)
        if not bindings:
            return ()
        from quorate.simulator.apiserver.admission.dynamic import mutating_policy

        return tuple(mutating_policy.compile_policy(p, bindings[name_of(p)]) for p in found if name_of(p) in bindings)

    def _compile_validating(self, found: list[Obj]) -> "tuple[ValidatingPolicy, ...]":
        bindings = self._bindings_by_policy(VALIDATING_BINDINGS)
        if not bindings:
            return ()
        from quorate.simulator.apiserver.admission.dynamic import validating_policy

        compiled = (validating_policy.compile_policy(p, bindings.get(name_of(p), ())) for p in found)
        return tuple(p for p in compiled if p.bindings)


PLUGIN_OF = {
    MUTATING_POLICIES: "MutatingAdmissionPolicy",
    MUTATING_WEBHOOKS: "MutatingAdmissionWebhook",
    VALIDATING_POLICIES: "ValidatingAdmissionPolicy",
    VALIDATING_WEBHOOKS: "ValidatingAdmissionWebhook",
}
RESOURCES = frozenset(
    {
        MUTATING_WEBHOOKS,
        VALIDATING_WEBHOOKS,
        VALIDATING_POLICIES,
        VALIDATING_BINDINGS,
        MUTATING_POLICIES,
        MUTATING_BINDINGS,
    }
)


def _compile_webhooks(configurations: list[Obj]) -> tuple[Webhook, ...]:
    if not configurations:
        return ()
    from quorate.simulator.apiserver.admission.dynamic.expressions import of_webhooks
    from quorate.simulator.apiserver.admission.dynamic.matching import compile_conditions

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
