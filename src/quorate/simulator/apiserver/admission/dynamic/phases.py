"""The two phases of admission, mutating and validating: built-in plugins, then the cluster's own policies and webhooks.

The modules that evaluate policies and call webhooks are imported only once a cluster has configured some.
"""

from quorate.kube.api_resources import RESTMapper
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.access.authorizer import Authorizer
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.chain import PluginChain
from quorate.simulator.apiserver.admission.dynamic.configurations import AdmissionConfigurations
from quorate.simulator.apiserver.admission.webhook_client import WebhookClient


class DynamicAdmission:
    """What both phases need to run the configured policies and webhooks."""

    def __init__(
        self,
        configurations: AdmissionConfigurations,
        mapper: RESTMapper,
        webhook_client: WebhookClient,
        authorizer: Authorizer,
    ) -> None:
        self.configurations, self.rest_mapper = configurations, mapper
        self.webhook_client, self.authorizer = webhook_client, authorizer


class MutatingPhase:
    """Runs the built-in plugins, the mutating policies and the mutating webhooks.

    If a policy or webhook changes the object, the plugins run again, and so do the policies and webhooks with
    reinvocationPolicy IfNeeded.
    """

    def __init__(self, plugins: PluginChain, dynamic: DynamicAdmission) -> None:
        self.plugins, self.dynamic = plugins, dynamic

    def run(self, attributes: AdmissionAttributes, reader: Reader) -> AdmissionAttributes:
        """Return the request with the object as admission changes it. Raises StatusError."""
        attributes = self.plugins.run(attributes, reader)
        dynamic = self.dynamic
        if not dynamic.configurations.has_any:
            return attributes
        policies, hooks = dynamic.configurations.mutating_policies, dynamic.configurations.mutating_webhooks
        if not (policies or hooks):
            return attributes
        from quorate.simulator.apiserver.admission.dynamic import mutating_policy, webhooks

        attributes = attributes.with_authorizer(dynamic.authorizer)
        for_policies = mutating_policy.MutatingPolicyDispatcher(policies, dynamic.rest_mapper)
        for_webhooks = webhooks.MutatingWebhookDispatcher(hooks, dynamic.rest_mapper, dynamic.webhook_client)
        attributes = for_webhooks.run(for_policies.run(attributes, reader), reader)
        if not (for_policies.changed or for_webhooks.changed):
            return attributes
        rerun = self.plugins.run(attributes, reader)
        by_plugins = rerun.obj != attributes.obj
        reinvoked = for_policies.reinvoke(rerun, reader, changed_elsewhere=by_plugins or for_webhooks.changed)
        return for_webhooks.reinvoke(reinvoked, reader, changed_elsewhere=by_plugins or reinvoked is not rerun)


class ValidatingPhase:
    """Runs the built-in plugins, the validating policies, the validating webhooks, and ResourceQuota last."""

    def __init__(self, plugins: PluginChain, quota: PluginChain, dynamic: DynamicAdmission) -> None:
        self.plugins, self.quota, self.dynamic = plugins, quota, dynamic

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
