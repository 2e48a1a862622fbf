"""Why the API server refuses what a controller creates, and which quotas have no room."""

import re
from dataclasses import dataclass, replace

from quorate.diagnose.case import Case, CreationFailure, per_case
from quorate.kube import Obj
from quorate.kube.objects import name_of, status_of
from quorate.kube.quantity import add, parse
from quorate.kube.quota import matches_scopes, scopes_of, usage
from quorate.model.command import VALUE
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef, Patch

WEBHOOKS = ("validatingwebhookconfigurations", "mutatingwebhookconfigurations")
MESSAGES = {
    "webhook_refused": r'admission webhook "([^"]+)" denied the request(?: without explanation)?:? ?(.*)',
    "webhook_unreachable": r'failed calling webhook "([^"]+)": (.*)',
    "policy_refused": r"ValidatingAdmissionPolicy '([^']+)' with binding '[^']+' denied request: (.*)",
    "pod_security_refused": r'violates PodSecurity "([^":]+)[^"]*": (.*)',
    "quota_exceeded": r"(?:exceeded|failed) quota: ([^\s,:]+)(?:: must specify (.+)|, requested: (.+?), used: (.+?), limited: (.+))",
    "limit_range_refused": r"(?:usage|ratio) per (?:Container|Pod|Persistent)|requests: .*must be less than or equal to \S+ limit",
    "service_account_missing": r'serviceaccount "?([^" ]+)"? not found',
    "priority_class_missing": r"no PriorityClass with name (\S+) was found",
    "name_too_long": r'Invalid value: "([^"]+)": must (?:be no more than (\d+) (?:bytes|characters)|not contain dots)',
    "creation_refused": "",
}
"""The cause that each message of the API server names. The first that fits counts."""


@dataclass(frozen=True, slots=True)
class Refusal:
    """The last refusal."""

    cause: str
    match: re.Match[str]
    failure: CreationFailure

    @property
    def message(self) -> str:
        return self.failure.message.strip()

    @property
    def text(self) -> str:
        return f"{self.subject} cannot be created: {self.message or 'the reason was not read'}"

    @property
    def subject(self) -> str:
        unnamed = {"job": "its next run", "claim": "its PVCs"}.get(self.failure.what, "its pods")
        return f"{self.failure.what} {self.failure.name}" if self.failure.name else unnamed


@per_case
def refusal_of(case: Case) -> Refusal | None:
    """Return why pods, claims or runs of the object are refused; None if nothing shows that they are."""
    failures = [f for f in case.creation_failures if f.what != "replicaset"]
    failure = max(failures, key=lambda f: bool(f.message.strip()), default=None)
    if (failure := failure or _by_quota(case)) is None:
        return None
    matches = ((cause, re.search(pattern, failure.message, re.S)) for cause, pattern in MESSAGES.items())
    return next(Refusal(cause, match, failure) for cause, match in matches if match)


def _by_quota(case: Case) -> CreationFailure | None:
    """Return what a full quota would say of a missing pod: events expire after an hour."""
    pod = {"metadata": {}, "spec": case.pod_spec}
    for quota in case.listed("resourcequotas") if case.missing_count and not case.waits_for_earlier_pod else ():
        (hard, used), requested = amounts_of(quota), usage("pods", pod)
        if matches_scopes("pods", pod, scopes_of(quota)) and (over := needed_limits(quota, requested)):
            parts = [",".join(f"{n}={amounts.get(n, 0)}" for n in over) for amounts in (requested, used, hard)]
            message = "exceeded quota: {}, requested: {}, used: {}, limited: {}".format(name_of(quota), *parts)
            return CreationFailure("pod", "", message, f"ResourceQuota/{name_of(quota)}", None)
    return None


def amounts_of(quota: Obj) -> tuple[Obj, Obj]:
    """Return what a quota allows, and what is used."""
    return status_of(quota).get("hard") or quota["spec"].get("hard") or {}, status_of(quota).get("used") or {}


def needed_limits(quota: Obj, requested: dict[str, str]) -> dict[str, str]:
    """Return the entries of a quota that have no room for these further amounts, each with the limit that would have."""
    hard, used = amounts_of(quota)
    totals = {n: add(str(used.get(n, 0)), amount) for n, amount in requested.items() if n in hard}
    return {n: total for n, total in totals.items() if parse(total) > parse(str(hard[n]))}


def webhooks_named(case: Case, message: str) -> list[Obj]:
    """Return the configurations of the webhooks that a message of the API server names."""
    found = (c for resource in WEBHOOKS for c in case.evidence.list(f"{resource}.admissionregistration.k8s.io"))
    return [c for c in found if any(f'"{w.get("name")}"' in message for w in c.get("webhooks") or ())]


@dataclass(frozen=True, slots=True)
class FullQuota:
    """A quota, its entry that is used up, and how much of that is allowed and used."""

    quota: Obj
    limit: str
    hard: str
    used: str

    @property
    def label(self) -> str:
        return f"ResourceQuota/{name_of(self.quota)}"

    @property
    def text(self) -> str:
        return f"quota {name_of(self.quota)} has no room for it: {self.limit} is {self.hard}, and {self.used} are used"

    def before(self, advice: Fix) -> Fix:
        """Return the advice to create the object, with the step that makes room for it."""
        more = str(int(self.used) + 1) if self.used.isdecimal() else VALUE
        patch = Patch(ObjectRef.of(self.quota), {"spec": {"hard": {self.limit: more}}})
        title = f"Raise {self.limit} in quota {name_of(self.quota)}, or ask its owner to. {advice.title}"
        return replace(advice, title=title, steps=(patch, *advice.steps))


def full_count(evidence: Evidence, namespace: str, resource: str, *others: str) -> FullQuota | None:
    """Return a quota that allows no more objects of a resource, or has used up one of these other entries."""
    for quota in evidence.list("resourcequotas", namespace):
        hard, used = amounts_of(quota)
        for name in needed_limits(quota, {n: "1" for n in (resource, f"count/{resource}", *others) if n in used}):
            return FullQuota(quota, name, str(hard[name]), str(used[name]))
    return None
