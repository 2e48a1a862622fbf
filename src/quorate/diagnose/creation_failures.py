"""Objects that a controller could not create, from its events and conditions."""

import re
from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal

from quorate.kube.clock import Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import condition
from quorate.model.events import Event, instant

if TYPE_CHECKING:
    from quorate.diagnose.case import Case


_POD_OF_SET = lazy_regex(r"(?i)^create Pod (\S+) in StatefulSet \S+ failed error: (.*)", re.S)
_CLAIM_OF_SET = lazy_regex(r"(?i)^create Claim (\S+) (?:for )?Pod \S+ in StatefulSet \S+ failed error: (.*)", re.S)
_PLAIN = lazy_regex(r"^Error creating: (.*)", re.S)
_JOB = lazy_regex(r"^Error creating job: (.*)", re.S)
_REPLICA_SET = lazy_regex(r'^Failed to create new replica set "?([^":]+)"?: (.*)', re.S)


@dataclass(frozen=True, slots=True)
class CreationFailure:
    """A `what` that could not be created, with the message of the API server. `last` is None for a condition."""

    what: Literal["pod", "claim", "replicaset", "revision", "job"]
    name: str
    message: str
    where: str
    first: Instant | None
    last: Instant | None = None
    count: int = 1


def creation_failures_of(case: "Case") -> list[CreationFailure]:
    found = [*_conditions(case), *(r for t in case.events if (r := _event(t)) is not None)]
    out = [r for r in found if _matters(case, r)]
    return sorted(out, key=lambda r: (r.last is not None, r.last or 0), reverse=True)


def _event(event: Event) -> CreationFailure | None:
    if event.reason == "ReplicaSetCreateError":
        match = _REPLICA_SET.match(event.message)
        name, message = (match[1], match[2]) if match else ("", event.message)
        return CreationFailure(
            "replicaset", name, message, f"event on {event.regarding}", event.first, event.last, event.count
        )
    if event.reason != "FailedCreate":
        return None
    text = event.message.removeprefix("(combined from similar events): ")
    what: Literal["pod", "claim", "job"] = "pod"
    name, message = "", text
    if match := _POD_OF_SET.match(text):
        name, message = match[1], match[2]
    elif match := _CLAIM_OF_SET.match(text):
        what, name, message = "claim", match[1], match[2]
    elif match := _JOB.match(text):
        what, message = "job", match[1]
    elif match := _PLAIN.match(text):
        message = match[1]
    return CreationFailure(what, name, message, f"event on {event.regarding}", event.first, event.last, event.count)


def _conditions(case: "Case") -> list[CreationFailure]:
    out = []
    holders = [case.obj, *(r.obj for r in case.revisions)] if case.kind == "Deployment" else [case.obj]
    for obj in holders:
        failure = condition(obj, "ReplicaFailure")
        if failure is not None and failure.get("status") == "True" and failure.get("reason") == "FailedCreate":
            where = (
                f"{obj['kind'] if obj.get('kind') else 'ReplicaSet'}/{obj['metadata']['name']} condition ReplicaFailure"
            )
            out.append(
                CreationFailure(
                    "pod", "", failure.get("message") or "", where, instant(failure.get("lastTransitionTime"))
                )
            )
    progressing = condition(case.obj, "Progressing")
    if progressing is not None and progressing.get("reason") == "ReplicaSetCreateError":
        match = _REPLICA_SET.match(progressing.get("message") or "")
        name, message = (match[1], match[2]) if match else ("", progressing.get("message") or "")
        where = f"{case.label} condition Progressing"
        out.append(CreationFailure("replicaset", name, message, where, instant(progressing.get("lastTransitionTime"))))
    return out


def _matters(case: "Case", refusal: CreationFailure) -> bool:
    """Whether the object is still missing."""
    if refusal.what == "replicaset":
        return case.unobserved or not case.revisions
    if refusal.what == "job":
        made = (instant(j["metadata"].get("creationTimestamp")) for j in case.evidence.owned("jobs.batch", case.obj))
        return (refusal.last or 0) >= max((at for at in made if at is not None), default=0)
    if refusal.what == "claim":
        return case.evidence.get("persistentvolumeclaims", case.namespace, refusal.name) is None
    if case.kind == "StatefulSet" and refusal.name:
        return refusal.name in case.missing or (not case.pods_read and _may_be_missing(case, refusal.name))
    return (
        case.missing_count > 0
        or (not case.pods_read and _may_be_missing(case, refusal.name))
        or (case.kind == "Job" and not case.pods)
    )


def _may_be_missing(case: "Case", pod: str) -> bool:
    """Whether a pod may not exist, when the pods were not read. A table of workloads has no count of all pods."""
    if "replicas" in case.status or case.observed:
        return case.missing_count > 0
    return case.ready < case.desired and all(p.name != pod for p in case.pods)
