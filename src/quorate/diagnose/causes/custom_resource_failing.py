"""The operator of a custom resource reports that it fails, or has not processed its newest spec."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from quorate.checks.finalizers import keeper_of
from quorate.diagnose.case import Case
from quorate.diagnose.concerned import concerned_objects
from quorate.diagnose.custom_references import wrong_reference
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.logged_problems import logged_problems
from quorate.diagnose.monitor_selection import without_targets
from quorate.diagnose.operator_logs import OperatorError, operator_error
from quorate.diagnose.rbac import grant_advice, refused_access
from quorate.diagnose.references import references
from quorate.kube.api_resources import resource_of
from quorate.kube.clock import MINUTE
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.kube.quantity import compare
from quorate.kube.times import human_duration
from quorate.model.command import Command, describe, get, logs
from quorate.model.events import instant
from quorate.model.fix import Fix, ObjectRef
from quorate.model.operator_status import Complaint, complaints, is_custom
from quorate.model.unseen import UNSEEN_GROUP, is_from_text

ID = "custom-resource-failing"
TITLE = "An operator reports that a custom resource fails"
NEEDS = ("the custom resource", "events")

ENDS = ("completionTime", "completionTimestamp", "finishedAt", "completedAt")
"""Fields with the end of work that is done once."""
NOT_READY = lazy_regex(r"(?i)^(?:\w+: )?(?:\w+ ){0,2}(?:is )?not (?:yet )?(?:ready|healthy|available)\W*$")
PATIENCE = 10 * MINUTE
"""So long an operator may work on a change."""


def detect(case: Case) -> Hypothesis | None:
    group = str(case.obj.get("apiVersion") or "").rpartition("/")[0]
    if (wrong := wrong_reference(case, ID) or without_targets(case, ID)) is not None:
        return wrong
    if not is_custom(case.obj) or case.obj["metadata"].get("deletionTimestamp"):
        return None
    return _impossible(case, group) or _reported(case, group) or _ignored(case, group) or _only_logged(case)


def _impossible(case: Case, group: str) -> Hypothesis | None:
    """Name a request above its limit: the API server checks it in pods, which the operator then cannot create, not in its own resources."""
    found = next(_above_limit(case.spec, "spec"), None)
    if found is None:
        return None
    where, name, request, limit = found
    sentence = f"{case.label} asks for more {name} ({request}) than its limit allows ({limit}), so the API server refuses every pod that is made from it"
    assessment = Assessment().supports(0.88, f"{name}: request {request}, limit {limit}", f"{case.label} {where}")
    advice = Fix(
        f"Set {where}.limits.{name} to at least {request}, or lower the request",
        (get(_resource(case, group), n=case.namespace, o="yaml"),),
    )
    return assessment.finding(ID, "Its pods would be invalid", sentence, objects=[case.label], advice=advice)


def _above_limit(value: Any, where: str) -> Iterator[tuple[str, str, str, str]]:
    """Yield the place, the resource, the request and the limit of each request above its limit in a spec."""
    if isinstance(value, dict):
        requests, limits = value.get("requests"), value.get("limits")
        if isinstance(requests, dict) and isinstance(limits, dict):
            for name in ("cpu", "memory"):
                request, limit = str(requests.get(name) or "0"), str(limits.get(name) or "")
                with suppress(ValueError):
                    if limit and compare(request, limit) > 0:
                        yield where, name, request, limit
        for key, inner in value.items():
            yield from _above_limit(inner, f"{where}.{key}")
    elif isinstance(value, list):
        for i, inner in enumerate(value):
            yield from _above_limit(inner, f"{where}[{i}]")


def _reported(case: Case, group: str) -> Hypothesis | None:
    found = [c for c in complaints(case.obj) if c.kind == "failed" or c.since is None or case.now - c.since > PATIENCE]
    created = instant(case.obj["metadata"].get("creationTimestamp"))
    if not found or (found[0].kind == "busy" and created is not None and case.now - created < PATIENCE):
        return None
    first = found[0]
    if _is_past_run(case):
        return None
    # Without a time nobody can tell whether work has only begun. Who pastes it has waited.
    is_new = first.kind == "busy" and first.since is None and not is_from_text(case.obj)
    severity: Severity = "notice" if is_new else "problem"
    assessment = Assessment()
    for i, complaint in enumerate(found[:3]):
        weight = (0.85 if complaint.kind == "failed" else 0.55) if i == 0 else 0.2
        assessment.supports(weight, _text(complaint), f"{case.label} {complaint.where}", complaint.since)
    events = [e for e in case.events_of(case.obj) if e.warning][-1:]
    for event in events:
        assessment.supports(0.4, f"{event.reason}: {event.message}", f"event on {case.label}", event.first)
    troubled = _troubled(case)
    if troubled is not None:
        assessment.supports(0.4, f"{troubled.label}, which it depends on, is in trouble")
    # An event says what has just failed, a condition often only that something has.
    messages = (*(e.message for e in events), *(c.message for c in found))
    meaning = next((m for message in messages if (m := meaning_of(case.evidence, message)) is not None), None)
    commands = (describe(_resource(case, group), n=case.namespace),)
    summary = "Do what its message says: correct the custom resource, or what it refers to. The operator then tries again by itself"
    advice = Fix(summary, commands)
    why, title = "", TITLE
    if meaning is not None and meaning.advice:
        why, title = f"{meaning.text}: ", meaning.title(TITLE)
        known = tuple(c.filled({"namespace": case.namespace}) for c in meaning.commands)
        advice = Fix(meaning.advice, known or commands, meaning.risk)
    sentence, objects = f"{case.label} fails: {why}{_text(first)}", [case.label]
    if not why and troubled is None and (error := operator_error(case.evidence, case.obj)) is not None:
        assessment.supports(0.3, f"its operator logs: {error.text}", error.where)
        sentence, advice = f"{sentence}; its operator logs: {error.text}", _advice_for(case, error)
        objects.append(f"Pod/{error.pod['metadata']['name']}")
    elif not why and troubled is None and not events and all(map(_says_nothing, found)):
        assessment.contradicts(0.25, "its status does not say why")
        advice = Fix("Read in the log of its operator why", (*commands, _operator_command(case, group)))
    return assessment.finding(
        ID, title, sentence, objects=objects, since=first.since, severity=severity, advice=advice, suspect=troubled
    )


def _says_nothing(complaint: Complaint) -> bool:
    """Whether its message is missing, or only repeats that it is not ready."""
    return not complaint.message or NOT_READY.search(complaint.message) is not None


def _only_logged(case: Case) -> Hypothesis | None:
    """Find a resource without a status of which its operator has made nothing, and logs why."""
    if case.status or concerned_objects(case.evidence, case.obj):
        return None
    error = operator_error(case.evidence, case.obj)
    if error is None or case.kind.lower() not in error.line.lower():
        return None
    assessment = Assessment().supports(0.75, f"its operator logs: {error.text}", error.where)
    sentence = f"{case.label} has no status, and its operator logs: {error.text}"
    objects = [case.label, f"Pod/{error.pod['metadata']['name']}"]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=_advice_for(case, error))


def _advice_for(case: Case, error: OperatorError) -> Fix:
    if (refused := refused_access(error.text)) is not None:
        return grant_advice(refused)
    meaning = meaning_of(case.evidence, error.text)
    if meaning is not None and meaning.advice:
        return Fix(meaning.advice, (error.command,), meaning.risk)
    return Fix("Correct what its operator names: it then tries again by itself", (error.command,))


def _operator_command(case: Case, group: str) -> Command:
    """Return the command that shows the log of its operator, or finds that."""
    controller = keeper_of(case.evidence, group).controller
    if controller is None:
        return get("deployments", A=True)
    at = controller.subject
    return logs(f"{at.kind.lower()}/{at.name}", at.namespace, tail=100)


def _is_past_run(case: Case) -> bool:
    """Whether it stands for work that ended, such as a backup or a pipeline run, and a later one of its kind did not fail."""
    if not any(case.status.get(f) for f in ENDS):
        return False
    created = str(case.obj["metadata"].get("creationTimestamp") or "")
    same = case.evidence.list(resource_of(case.obj), case.namespace)
    later = [o for o in same if str(o["metadata"].get("creationTimestamp") or "") > created]
    return any(not any(c.kind == "failed" for c in complaints(o)) for o in later)


def _text(complaint: Complaint) -> str:
    return f"{complaint.name}{f' ({complaint.message})' if complaint.message else ''}"


def _resource(case: Case, group: str) -> str:
    return f"{case.kind.lower()}{f'.{group}' if group != UNSEEN_GROUP else ''}/{case.name}"


def _troubled(case: Case) -> ObjectRef | None:
    """Return an object that it refers to and that is in trouble itself, workloads first: that is mostly the reason."""
    found = references(case.evidence, case.obj) + concerned_objects(case.evidence, case.obj)
    others = [Case(case.evidence, obj) for obj in found]
    workloads = [c for c in others if c.kind in (*WORKLOADS, "Pod")]
    troubled = [c for c in workloads if c.pods_read and (c.unhealthy_pods or c.missing_count)]
    owned = case.evidence.objects.indexed("*", "owners", case.obj["metadata"]["uid"])
    claims = [Case(case.evidence, o) for o in owned if o["kind"] == "PersistentVolumeClaim"]
    troubled += [c for c in claims if c.pending_claims or c.status.get("conditions")]
    troubled += [c for c in workloads if c.strategy == "OnDelete" and c.outdated]
    troubled += [c for c in others if is_custom(c.obj) and any(m.kind == "failed" for m in complaints(c.obj))]
    troubled += [c for c in workloads if c.ready and logged_problems(c)]
    troubled += [c for c in others if is_custom(c.obj) and complaints(c.obj)]
    return next((ObjectRef(c.kind, c.namespace, c.name) for c in troubled), None)


def _ignored(case: Case, group: str) -> Hypothesis | None:
    """Find a spec that its operator has not observed: it does not run, or cannot read it."""
    generation, observed = case.generation, case.status.get("observedGeneration")
    changed = case.spec_changed_at or instant(case.obj["metadata"].get("creationTimestamp"))
    if not isinstance(observed, int) or observed >= generation or changed is None or case.now - changed < PATIENCE:
        return None
    keeper = keeper_of(case.evidence, group)
    age = human_duration(case.now - changed)
    assessment = Assessment().supports(
        0.6,
        f"generation is {generation}, and its operator has observed {observed}",
        f"{case.label} status.observedGeneration",
        changed,
    )
    if keeper.down is not None:
        assessment.supports(0.7, keeper.text)
    sentence = f"{case.label} was changed {age} ago, and its operator has not processed that; {keeper.text}"
    by = keeper.down
    advice = Fix("See whether its operator runs, and what it logs", (_operator_command(case, group),))
    return assessment.finding(
        ID, "The operator of a custom resource does not work", sentence, objects=[case.label], advice=advice, suspect=by
    )
