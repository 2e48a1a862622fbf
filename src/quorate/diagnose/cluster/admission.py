"""Why the API server refuses what a controller creates: by its message, or by running its admission on the objects."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

from quorate.diagnose.case import Case, CreationFailure, per_case
from quorate.kube import Obj
from quorate.kube.claims import default_class, has_class
from quorate.kube.objects import annotations_of, labels_of, name_of, status_of
from quorate.kube.pod import claim_names
from quorate.kube.quantity import add, parse
from quorate.kube.quota import matches_scopes, scopes_of, unspecified_resources, usage
from quorate.model.command import VALUE
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef, Patch
from quorate.model.unknown_fields import UNNAMED_CONTAINER

CLAIMS, CLASSES = "persistentvolumeclaims", "priorityclasses.scheduling.k8s.io"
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
    """The last refusal. `is_stated`: the API server has said so; else it follows from the objects."""

    cause: str
    match: re.Match[str]
    failure: CreationFailure
    is_stated: bool

    @property
    def message(self) -> str:
        return self.failure.message.strip()

    @property
    def subject(self) -> str:
        unnamed = {"job": "its next run", "claim": "its PVCs"}.get(self.failure.what, "its pods")
        return f"{self.failure.what} {self.failure.name}" if self.failure.name else unnamed


@per_case
def refusal_of(case: Case) -> Refusal | None:
    """Return why pods, claims or runs of the object are refused; None if nothing shows that they are."""
    failures = [f for f in case.creation_failures if f.what != "replicaset"]
    stated = next((f for f in failures if f.message.strip()), None)
    failure = stated or next(_predicted(case), None) or next(iter(failures), None)
    if failure is None:
        return None
    matches = ((cause, re.search(pattern, failure.message, re.S)) for cause, pattern in MESSAGES.items())
    return next(Refusal(cause, match, failure, stated is not None) for cause, match in matches if match)


def _predicted(case: Case) -> Iterator[CreationFailure]:
    """Yield what the API server would say: events expire, and what is refused at `kubectl apply` leaves none."""
    if not (wanted := wanted_objects(case)):
        return
    resource, obj = wanted[0]
    refusals = [
        *(_against_pod(case, obj) if resource == "pods" else ()),
        *_against_amounts(case, wanted[0], wanted[-1]),
    ]
    for message, where in refusals:
        yield CreationFailure("pod" if resource == "pods" else "claim", name_of(obj), message, where, None)


def _against_pod(case: Case, pod: Obj) -> Iterator[tuple[str, str]]:
    from quorate.simulator.apiserver.admission import pod_security  # Few diagnoses need it.

    account, priority = pod["spec"].get("serviceAccountName") or "default", pod["spec"].get("priorityClassName")
    if case.was_read("serviceaccounts") and case.find("serviceaccounts", account) is None:
        yield f'serviceaccount "{account}" not found', case.label
    if priority and case.evidence.was_read(CLASSES) and case.evidence.get(CLASSES, "", priority) is None:
        yield f"no PriorityClass with name {priority} was found", case.label
    namespace = case.evidence.get("namespaces", "", case.namespace) or {"metadata": {}}
    standard = pod_security.policy_of(dict(labels_of(namespace)))[0].enforce
    if violations := pod_security.violations(standard, pod):
        yield f'violates PodSecurity "{standard}": {pod_security.details(violations)}', f"Namespace/{case.namespace}"


def _against_amounts(case: Case, *wanted: tuple[str, Obj]) -> Iterator[tuple[str, str]]:
    from quorate.simulator.apiserver.admission.limits import claim_errors, pod_errors

    for resource, obj in wanted:
        for ranges in case.listed("limitranges") if obj["spec"] != _UNKNOWN_CLAIM else ():
            check = pod_errors if resource == "pods" else claim_errors
            yield from ((e, f"LimitRange/{name_of(ranges)}") for e in check(obj, ranges["spec"].get("limits") or []))
        for quota in (q for q in case.listed("resourcequotas") if matches_scopes(resource, obj, scopes_of(q))):
            name, (hard, used), requested = name_of(quota), amounts_of(quota), usage(resource, obj)
            if resource == "pods" and (unset := unspecified_resources(obj, hard)):
                yield f"failed quota: {name}: must specify {unset}", f"ResourceQuota/{name}"
            if over := needed_limits(quota, requested):
                parts = [",".join(f"{n}={amounts.get(n, 0)}" for n in over) for amounts in (requested, used, hard)]
                yield (
                    "exceeded quota: {}, requested: {}, used: {}, limited: {}".format(name, *parts),
                    f"ResourceQuota/{name}",
                )


_UNKNOWN_CLAIM = {"resources": {"requests": {"storage": "1"}}}


def wanted_objects(case: Case) -> list[tuple[str, Obj]]:
    """Return the pods and claims that should exist and do not, each with its resource, as admission would see them."""
    lacking = {n: _UNKNOWN_CLAIM for p in case.in_stage("unscheduled") for n in claim_names(p.pod)}
    pods = []
    if (case.missing_count and not case.waits_for_earlier_pod) or case.creation_failures:
        pods = [("pods", _next_pod(case))] * max(case.missing_count, 1)
        default = default_class(case.evidence.list("storageclasses.storage.k8s.io"))
        for template in case.spec.get("volumeClaimTemplates") or ():
            of_class = {"storageClassName": name_of(default)} if default and not has_class(template) else {}
            lacking |= {f"{name_of(template)}-{pod}": template["spec"] | of_class for pod in case.missing}
    claims = [{"metadata": {"name": n}, "spec": spec} for n, spec in lacking.items() if case.claim_named(n) is None]
    return [*pods, *((CLAIMS, claim) for claim in claims if case.was_read(CLAIMS))]


def _next_pod(case: Case) -> Obj:
    from quorate.simulator.apiserver.admission.limits import apply_defaults

    unread = [{"name": UNNAMED_CONTAINER}] if case.creation_failures else []
    pod = {"metadata": {"name": ""}, "spec": {**case.pod_spec, "containers": case.pod_spec.get("containers") or unread}}
    for ranges in case.listed("limitranges"):
        pod = apply_defaults(pod, ranges)
    return pod


def amounts_of(quota: Obj) -> tuple[Obj, Obj]:
    """Return what a quota allows, and what is used."""
    return status_of(quota).get("hard") or quota["spec"].get("hard") or {}, status_of(quota).get("used") or {}


def needed_limits(quota: Obj, requested: dict[str, str]) -> dict[str, str]:
    """Return the entries of a quota that have no room for these further amounts, each with the limit that would have."""
    hard, used = amounts_of(quota)
    totals = {n: add(str(used.get(n, 0)), amount) for n, amount in requested.items() if n in hard}
    return {n: total for n, total in totals.items() if parse(total) > parse(str(hard[n]))}


def has_default_limit(pod: Obj, container: str, resource: str) -> bool:
    """Whether a LimitRange gave a container this limit, by the note of the admission plugin: "cpu, memory limit for container app"."""
    note = str(annotations_of(pod).get("kubernetes.io/limit-ranger") or "")
    parts = (part.strip().partition(" limit for ") for part in note.removeprefix("LimitRanger plugin set:").split(";"))
    return any(resource in given.split(", ") and whose.split()[-1:] == [container] for given, _, whose in parts)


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
