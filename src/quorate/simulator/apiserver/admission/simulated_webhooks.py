"""Simulated admission webhooks: rules that deny requests or annotate objects, and their plugins."""

from collections.abc import Iterable
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import partial

from quorate.kube import Obj
from quorate.kube.errors import StatusError
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.chain import Plugin

# Simulated admission webhooks, as data: one kind denies requests, one annotates objects.
#
# They stand for ValidatingWebhookConfigurations and MutatingWebhookConfigurations whose servers answer in a known way. The
# API server applies them where Kubernetes calls webhooks.

FAULT_USER = "quorate:faults"
"""User for the writes of injected faults. Simulated webhooks do not apply to it."""


@dataclass(frozen=True, slots=True)
class RuleScope:
    """The requests that a rule applies to.

    resource     "pods", "controllerrevisions.apps"
    operations   of "CREATE", "UPDATE", "DELETE"
    namespace    "" for all
    names        a shell pattern, e.g. "db-*"
    """

    resource: str
    operations: frozenset[str]
    namespace: str = ""
    names: str = "*"

    def matches(self, namespace: str, name: str) -> bool:
        return self.namespace in ("", namespace) and fnmatchcase(name, self.names)


@dataclass(frozen=True, slots=True)
class DenyRule:
    """Deny matching requests with this Status; `reason` is one of errors.CODES."""

    scope: RuleScope
    reason: str
    message: str
    code: int | None = None
    causes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class AnnotateRule:
    """Add these annotations to matching objects when they are created."""

    scope: RuleScope
    annotations: tuple[tuple[str, str], ...]


WebhookRule = DenyRule | AnnotateRule


def denied(webhook: str, message: str) -> str:
    """Return the message of a webhook's denial (apiserver/pkg/admission/plugin/webhook/errors)."""
    text = f'admission webhook "{webhook}" denied the request'
    return f"{text}: {message}" if message else f"{text} without explanation"


# Simulated webhooks (contract.webhook_rules) as admission plugins.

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
