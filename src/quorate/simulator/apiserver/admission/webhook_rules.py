"""Simulated webhooks (contract.webhook_rules) as admission plugins."""

from collections.abc import Iterable
from functools import partial

from quorate.kube import Obj
from quorate.kube.errors import StatusError
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.chain import Plugin
from quorate.simulator.apiserver.admission.simulated_webhooks import FAULT_USER, AnnotateRule, DenyRule, WebhookRule

QUOTA = "ResourceQuota"
"""Runs last, because it counts only admitted objects."""


def deny(rule: DenyRule, attributes: AdmissionAttributes, _: Reader) -> None:
    """Deny a request in the scope of the rule. Subresources do not match, as in a webhook's rules."""
    if (
        attributes.subresource
        or attributes.user.name == FAULT_USER
        or not rule.scope.matches(attributes.namespace, attributes.name)
    ):
        return
    details = {"causes": [{"message": cause} for cause in rule.causes]} if rule.causes else None
    raise StatusError(rule.reason, rule.message, details, rule.code)


def annotate(rule: AnnotateRule, attributes: AdmissionAttributes, _: Reader) -> Obj | None:
    obj = attributes.obj
    if obj is None or attributes.subresource or not rule.scope.matches(attributes.namespace, attributes.name):
        return obj
    meta = obj["metadata"]
    annotations = {**(meta.get("annotations") or {}), **dict(rule.annotations)}
    return {**obj, "metadata": {**meta, "annotations": annotations}}


def add_annotate_rules(plugins: tuple[Plugin, ...], rules: Iterable[WebhookRule]) -> tuple[Plugin, ...]:
    """Return the mutating plugins with the annotating webhooks after them."""
    webhooks: list[Plugin] = [
        ("MutatingAdmissionWebhook", frozenset({rule.scope.resource}), rule.scope.operations, partial(annotate, rule))
        for rule in rules
        if isinstance(rule, AnnotateRule)
    ]
    return (*plugins, *webhooks)


def add_deny_rules(plugins: tuple[Plugin, ...], rules: Iterable[WebhookRule]) -> tuple[Plugin, ...]:
    """Return the validating plugins with the denying webhooks before ResourceQuota."""
    webhooks: list[Plugin] = [
        ("ValidatingAdmissionWebhook", frozenset({rule.scope.resource}), rule.scope.operations, partial(deny, rule))
        for rule in rules
        if isinstance(rule, DenyRule)
    ]
    others = [plugin for plugin in plugins if plugin[0] != QUOTA]
    return (*others, *webhooks, *(plugin for plugin in plugins if plugin[0] == QUOTA))
