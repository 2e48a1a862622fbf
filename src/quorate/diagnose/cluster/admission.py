"""Why the API server refuses an object: LimitRanges, quotas and SecurityContextConstraints."""

import re
from dataclasses import dataclass, replace

from quorate.diagnose.case import Case, CreationFailure
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.kube.objects import annotations_of, containers_in, name_of, resources_of, status_of
from quorate.kube.pod import totals
from quorate.kube.quantity import compare, parse
from quorate.kube.regexes import lazy_regex
from quorate.model.command import VALUE, command, placeholder
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Manual, ObjectRef, Patch
from quorate.model.wording import plural

# Creation failures, distinguished by the message of the API server.

LONGEST_RETRY: Duration = 1000 * SECOND
"""The longest pause of a controller between two tries that fail."""


@dataclass(frozen=True, slots=True)
class StatusError:
    failure: CreationFailure
    match: re.Match[str]

    @property
    def message(self) -> str:
        return self.failure.message.strip()

    @property
    def subject(self) -> str:
        if self.failure.name:
            return f"{self.failure.what} {self.failure.name}"
        return {"pod": "its pods", "claim": "its PVCs", "replicaset": "its new ReplicaSet", "job": "its next run"}[
            self.failure.what
        ]

    def assess(self, case: Case) -> Assessment:
        failure = self.failure
        out = Assessment(*missing_pods(case)).proves(self.message, failure.where, failure.first)
        if failure.count > 1:
            out.notes(f"refused {plural(failure.count, 'time')}", failure.where, failure.last)
        return out


def find_creation_failure(case: Case, pattern: re.Pattern[str], *, pods_only: bool = True) -> StatusError | None:
    """Return the latest creation failure whose message matches."""
    for failure in case.creation_failures:
        if pods_only and failure.what == "replicaset":
            continue
        match = pattern.search(failure.message)
        if match is not None:
            return StatusError(failure, match)
    return None


def missing_pods(case: Case) -> list[str]:
    return [case.label, *(f"Pod/{n}" for n in case.missing)]


def retried_soon(case: Case, failure: CreationFailure, gone: str, where: str) -> Hypothesis | None:
    """Return that a refusal is over and the controller has only not tried again yet; None if it should have by now."""
    if failure.last is None or case.now - failure.last > LONGEST_RETRY:
        return None
    assessment = Assessment().proves(gone, where)
    assessment.notes(f"the last try: {failure.message.strip()}", failure.where, failure.last)
    sentence = f"{case.label} waits for the next try of its controller: {gone}"
    advice = Fix("Wait: the pauses between its tries double, up to 17 minutes")
    title = "The cause of the rejected pods is fixed"
    return assessment.finding(sentence, advice, title=title, severity="progress")


# Check pods and PVCs against a LimitRange, as the API server does.


def limit_violations(limit_range: Obj, pod: Obj) -> list[str]:
    """Return every limit that the pod or one of its containers violates: "container app requests 2 cpu, the maximum is 1"."""
    violations: list[str] = []
    for item in limit_range["spec"].get("limits") or ():
        if item.get("type") == "Container":
            for container in containers_in(pod["spec"]):
                resources = container.get("resources") or {}
                requests = {**(item.get("defaultRequest") or {}), **(resources.get("requests") or {})}
                limits = {**(item.get("default") or {}), **(resources.get("limits") or {})}
                violations += _bounds(f"container {container.get('name')}", item, requests, limits)
        elif item.get("type") == "Pod":
            violations += _bounds("the pod", item, totals(pod["spec"], "requests"), totals(pod["spec"], "limits"))
    return violations


def has_default_limit(pod: Obj, container: str, resource: str) -> bool:
    """Whether a LimitRange gave a container this limit, by the note of the admission plugin: "cpu, memory limit for container app"."""
    note = str(annotations_of(pod).get("kubernetes.io/limit-ranger") or "")
    parts = (part.strip().partition(" limit for ") for part in note.removeprefix("LimitRanger plugin set:").split(";"))
    return any(resource in given.split(", ") and whose.split()[-1:] == [container] for given, _, whose in parts)


def claim_limit_violations(limit_range: Obj, claim: Obj) -> list[str]:
    """Return every limit that a PVC or volumeClaimTemplate violates."""
    requests = resources_of(claim["spec"], "requests")
    violations: list[str] = []
    for item in limit_range["spec"].get("limits") or ():
        if item.get("type") == "PersistentVolumeClaim":
            violations += _bounds(f"PVC {claim['metadata'].get('name')}", item, requests, {})
    return violations


def _bounds(subject: str, item: Obj, requests: dict[str, str], limits: dict[str, str]) -> list[str]:
    violations = []
    for name, min_ in (item.get("min") or {}).items():
        amount = requests.get(name) or limits.get(name)
        if amount is not None and compare(amount, min_) < 0:
            violations.append(f"{subject} requests {amount} {name}, the minimum is {min_}")
    for name, max_ in (item.get("max") or {}).items():
        amount = limits.get(name) or requests.get(name)
        if amount is not None and compare(amount, max_) > 0:
            violations.append(f"{subject} requests {amount} {name}, the maximum is {max_}")
    return violations


# Quotas that have no room for another object. The API server tells that only to the client that creates one: no event does.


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
        meta, more = self.quota["metadata"], str(int(self.used) + 1) if self.used.isdecimal() else VALUE
        command = Patch(
            ObjectRef("ResourceQuota", meta["namespace"], meta["name"]), {"spec": {"hard": {self.limit: more}}}
        )
        return replace(
            advice,
            title=f"Raise {self.limit} in quota {meta['name']}, or ask its owner to. {advice.title}",
            steps=(command, *advice.steps),
        )


def full_count(evidence: Evidence, namespace: str, resource: str, *others: str) -> FullQuota | None:
    """Return a quota that allows no more objects of a resource, or has used up one of these other entries."""
    for quota in evidence.list("resourcequotas", namespace):
        status = status_of(quota)
        hard, used = status.get("hard") or quota["spec"].get("hard") or {}, status.get("used") or {}
        for name in (resource, f"count/{resource}", *others):
            if name in hard and name in used and parse(str(used[name])) >= parse(str(hard[name])):
                return FullQuota(quota, name, str(hard[name]), str(used[name]))
    return None


# What OpenShift forbids to pods: its message lists what each SecurityContextConstraints says, most of which does not concern
# them.

_REFUSED = lazy_regex(r"unable to validate against any security context constraint: *\[(.*)", re.S)
_FIELD = lazy_regex(r"([A-Za-z]\w*(?:\[\d+\])?): Invalid value: ((?:\[\]int64)?\S+?): ")
_HOST = lazy_regex(r"host|privileged|hostPath", re.I)


def refused_fields(message: str) -> list[str] | None:
    """Return the fields that no constraint allows ("fsGroup 1000"); [] if the message names none; None if it is another message."""
    found = _REFUSED.search(message)
    if found is None:
        return None
    fields = []
    for name, value in _FIELD.findall(found[1]):
        number = re.fullmatch(r"\[\]int64\{(\d+)\}", value)
        fields.append(f"{name} {number[1] if number is not None else value}")
    return list(dict.fromkeys(fields))


def advice_for(fields: list[str], namespace: str, account: str) -> Fix:
    """Return how pods with such fields become possible."""

    def allow(constraint: str) -> Manual:
        user = account or placeholder("serviceaccount")
        return Manual(command("oc", "adm", "policy", "add-scc-to-user", constraint, z=user, n=namespace))

    if any(_HOST.search(field) for field in fields):
        return Fix(
            "They want to use their node itself. If that is their purpose (agents, drivers), let their service account use a constraint that allows it",
            (allow("privileged"),),
            "with it the pods can do everything on their node: ask the cluster's security team",
        )
    constraint = "anyuid" if any(re.search(r" 0$", f) for f in fields) else "nonroot-v2"
    return Fix(
        "Take these fields out of the securityContext (charts mostly have a value for it): OpenShift then sets a user and group of the namespace itself. If the "
        f"image needs its own user, let the service account use the constraint {constraint}",
        (allow(constraint),),
        "it holds for all pods of that service account",
    )
