"""Simulated admission webhooks, as data: one kind denies requests, one annotates objects.

They stand for ValidatingWebhookConfigurations and MutatingWebhookConfigurations whose servers answer in a known way. The
API server applies them where Kubernetes calls webhooks.
"""

from dataclasses import dataclass
from fnmatch import fnmatchcase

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
