"""The two phases of admission, mutating and validating: built-in plugins, then the cluster's own policies and webhooks.

The modules that evaluate policies and call webhooks are imported only once a cluster has configured some.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from quorate.kube.api_resources import RESTMapper
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.access.authorizer import Authorizer
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.chain import PluginChain
from quorate.simulator.apiserver.admission.dynamic.configurations import AdmissionConfigurations
from quorate.simulator.apiserver.admission.webhook_client import WebhookClient


@dataclass
class DynamicAdmission:
    """What both phases need to run the configured policies and webhooks."""

    configurations: AdmissionConfigurations
    rest_mapper: RESTMapper
    webhook_client: WebhookClient
    authorizer: Authorizer


class _Dispatcher:
    """Runs one request through the mutating policies, or the mutating webhooks.

    mutate    returns the request after one of them; None if that was not invoked. Raises StatusError
    changed   whether one of them has changed the object
    """

    def __init__(
        self, hooks: Sequence[Any], mutate: Callable[..., AdmissionAttributes | None], mapper: RESTMapper
    ) -> None:
        self.hooks, self.mutate, self.rest_mapper = hooks, mutate, mapper
        self.changed = False
        self._reinvocable: set[Any] = set()
        self._to_reinvoke: set[Any] = set()

    def run(self, attributes: AdmissionAttributes, reader: Reader, only: set[Any] | None = None) -> AdmissionAttributes:
        for hook in self.hooks:
            after = self.mutate(hook, attributes, self.rest_mapper, reader) if only is None or hook in only else None
            if after is None:
                continue
            if after.obj is not attributes.obj:
                self.changed = True
                self._to_reinvoke |= self._reinvocable
            if hook.spec.get("reinvocationPolicy") == "IfNeeded":
                self._reinvocable.add(hook)
            attributes = after
        return attributes

    def reinvoke(self, attributes: AdmissionAttributes, reader: Reader, changed_elsewhere: bool) -> AdmissionAttributes:
        """Invoke those with reinvocationPolicy IfNeeded again if the object has changed since, here or elsewhere."""
        return self.run(attributes, reader, self._reinvocable if changed_elsewhere else self._to_reinvoke)


@dataclass
class MutatingPhase:
    """Runs the built-in plugins, the mutating policies and the mutating webhooks.

    If a policy or webhook changes the object, the plugins run again, and so do the policies and webhooks with
    reinvocationPolicy IfNeeded.
    """

    plugins: PluginChain
    dynamic: DynamicAdmission

    def run(self, attributes: AdmissionAttributes, reader: Reader) -> AdmissionAttributes:
        """Return the request with the object as admission changes it. Raises StatusError."""
        attributes = self.plugins.run(attributes, reader)
        dynamic = self.dynamic
        if not dynamic.configurations.has_any:
            return attributes
        bound, hooks = dynamic.configurations.mutating_policies, dynamic.configurations.mutating_webhooks
        if not (bound or hooks):
            return attributes
        from quorate.simulator.apiserver.admission.dynamic import policies, webhooks

        attributes = attributes.with_authorizer(dynamic.authorizer)
        for_policies = _Dispatcher(bound, policies.mutate, dynamic.rest_mapper)
        for_webhooks = _Dispatcher(hooks, partial(webhooks.mutate, dynamic.webhook_client), dynamic.rest_mapper)
        attributes = for_webhooks.run(for_policies.run(attributes, reader), reader)
        if not (for_policies.changed or for_webhooks.changed):
            return attributes
        rerun = self.plugins.run(attributes, reader)
        by_plugins = rerun.obj != attributes.obj
        reinvoked = for_policies.reinvoke(rerun, reader, changed_elsewhere=by_plugins or for_webhooks.changed)
        return for_webhooks.reinvoke(reinvoked, reader, changed_elsewhere=by_plugins or reinvoked is not rerun)


@dataclass
class ValidatingPhase:
    """Runs the built-in plugins, the validating policies, the validating webhooks, and ResourceQuota last."""

    plugins: PluginChain
    quota: PluginChain
    dynamic: DynamicAdmission

    def run(self, attributes: AdmissionAttributes, reader: Reader) -> AdmissionAttributes:
        """Return the request with the warnings of this phase. Raises StatusError."""
        return self.quota.run(self.run_dynamic(self.plugins.run(attributes, reader), reader), reader)

    def run_dynamic(self, attributes: AdmissionAttributes, reader: Reader) -> AdmissionAttributes:
        """Run only the configured policies and webhooks. Raises StatusError."""
        dynamic = self.dynamic
        if not dynamic.configurations.has_any:
            return attributes
        bound, hooks = dynamic.configurations.validating_policies, dynamic.configurations.validating_webhooks
        if bound or hooks:
            attributes = attributes.with_authorizer(dynamic.authorizer)
        if bound:
            from quorate.simulator.apiserver.admission.dynamic import policies

            attributes = policies.validate(bound, attributes, dynamic.rest_mapper, reader)
        if hooks:
            from quorate.simulator.apiserver.admission.dynamic import webhooks

            attributes = webhooks.validate(hooks, attributes, dynamic.rest_mapper, reader, dynamic.webhook_client)
        return attributes
