"""Causes outside the workload: its operator, other writers, chaos experiments, and what a pasted text describes."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from quorate.checks.finalizers import finalizer_owner
from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.chaos import IN_PODS, ONCE, Experiment, experiments_of
from quorate.diagnose.cluster.custom_resources import references, without_targets, wrong_reference
from quorate.diagnose.cluster.rbac import grant_advice, refused_access
from quorate.diagnose.graph import concerned_objects
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.kind_names import custom_resource
from quorate.diagnose.logs.messages import OperatorError, operator_error
from quorate.diagnose.logs.problems import logged_problems
from quorate.diagnose.network.calls import pods_behind
from quorate.diagnose.unfinished_change import unfinished_change
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.api_resources import resource_of
from quorate.kube.clock import MINUTE
from quorate.kube.objects import WORKLOADS, key_text, name_of, uid_of
from quorate.kube.pod import is_terminating
from quorate.kube.quantity import compare
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import Command, command, get, logs
from quorate.model.events import created_at
from quorate.model.evidence import Evidence
from quorate.model.external_owners import SYSTEM_MANAGERS, ManagedFieldsEntry, is_person, owner_of_object
from quorate.model.fix import Fix, ObjectRef
from quorate.model.operator_status import Complaint, complaints, is_custom
from quorate.model.unknown_fields import UNKNOWN_GROUP, UNNAMED, is_from_text
from quorate.model.wording import some

ENDS = ("completionTime", "completionTimestamp", "finishedAt", "completedAt")
"""Fields with the end of work that is done once."""
NOT_READY = lazy_regex(r"(?i)^(?:\w+: )?(?:\w+ ){0,2}(?:is )?not (?:yet )?(?:ready|healthy|available)\W*$")
PATIENCE = 10 * MINUTE
"""So long an operator may work on a change."""


@cause("An operator reports that a custom resource fails", "upkeep", needs=("the custom resource", "events"))
def custom_resource_failing(case: Case) -> Hypothesis | None:
    """The operator of a custom resource reports that it fails, or has not processed its newest spec."""
    group = str(case.obj.get("apiVersion") or "").rpartition("/")[0]
    if (wrong := wrong_reference(case) or without_targets(case)) is not None:
        return wrong
    if not is_custom(case.obj) or is_terminating(case.obj):
        return None
    return _impossible(case, group) or _reported(case, group) or _ignored(case, group) or _only_logged(case)


def _impossible(case: Case, group: str) -> Hypothesis | None:
    """Name a request above its limit: the API server checks it in pods, which the operator then cannot create, not in its own resources."""
    found = next(_above_limit(case.spec, "spec"), None)
    if found is None:
        return None
    where, name, request, limit = found
    sentence = f"{case.label} asks for more {name} ({request}) than its limit allows ({limit}), so the API server refuses every pod that is made from it"
    assessment = Assessment().proves(f"{name}: request {request}, limit {limit}", f"{case.label} {where}")
    advice = Fix(
        f"Set {where}.limits.{name} to at least {request}, or lower the request",
        (case.show(_resource(case, group), o="yaml"),),
    )
    return assessment.finding(sentence, advice, title="Its pods would be invalid")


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
    created = created_at(case.obj)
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
        assessment.notes(f"{event.reason}: {event.message}", f"event on {case.label}", event.first)
    troubled = _troubled(case)
    if troubled is not None:
        assessment.notes(f"{troubled.label}, which it depends on, is in trouble")
    # An event says what has just failed, a condition often only that something has.
    messages = (*(e.message for e in events), *(c.message for c in found))
    meaning = next((m for message in messages if (m := case.meaning_of(message)) is not None), None)
    commands = (case.describe(_resource(case, group)),)
    summary = "Do what its message says: correct the custom resource, or what it refers to. The operator then tries again by itself"
    advice = Fix(summary, commands)
    why, title = "", ""
    if meaning is not None and meaning.advice:
        why, title = f"{meaning.text}: ", meaning.title()
        known = tuple(c.filled({"namespace": case.namespace}) for c in meaning.commands)
        advice = Fix(meaning.advice, known or commands, meaning.risk)
    sentence, objects = f"{case.label} fails: {why}{_text(first)}", [case.label]
    if not why and troubled is None and (error := operator_error(case.evidence, case.obj)) is not None:
        assessment.notes(f"its operator logs: {error.text}", error.where)
        sentence, advice = f"{sentence}; its operator logs: {error.text}", _advice_for(case, error)
        objects.append(f"Pod/{name_of(error.pod)}")
    elif not why and troubled is None and not events and all(map(_says_nothing, found)):
        assessment.contradicts("its status does not say why")
        advice = Fix("Read in the log of its operator why", (*commands, _operator_command(case, group)))
    return assessment.finding(
        sentence, advice, objects, title=title, since=first.since, severity=severity, suspect=troubled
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
    assessment = Assessment().suggests(f"its operator logs: {error.text}", error.where)
    sentence = f"{case.label} has no status, and its operator logs: {error.text}"
    return assessment.finding(sentence, _advice_for(case, error), [case, f"Pod/{name_of(error.pod)}"])


def _advice_for(case: Case, error: OperatorError) -> Fix:
    if (refused := refused_access(error.text)) is not None:
        return grant_advice(refused)
    meaning = case.meaning_of(error.text)
    if meaning is not None and meaning.advice:
        return Fix(meaning.advice, (error.command,), meaning.risk)
    return Fix("Correct what its operator names: it then tries again by itself", (error.command,))


def _operator_command(case: Case, group: str) -> Command:
    """Return the command that shows the log of its operator, or finds that."""
    controller = finalizer_owner(case.evidence, group).controller
    if controller is None:
        return get("deployments", A=True)
    at = controller.subject
    return logs(at.argument, at.namespace, tail=100)


def _is_past_run(case: Case) -> bool:
    """Whether it stands for work that ended, such as a backup or a pipeline run, and a later one of its kind did not fail."""
    if not any(case.status.get(f) for f in ENDS):
        return False
    created = str(case.obj["metadata"].get("creationTimestamp") or "")
    same = case.listed(resource_of(case.obj))
    later = [o for o in same if str(o["metadata"].get("creationTimestamp") or "") > created]
    return any(not any(c.kind == "failed" for c in complaints(o)) for o in later)


def _text(complaint: Complaint) -> str:
    return f"{complaint.name}{f' ({complaint.message})' if complaint.message else ''}"


def _resource(case: Case, group: str) -> str:
    return f"{case.kind.lower()}{f'.{group}' if group != UNKNOWN_GROUP else ''}/{case.name}"


def _troubled(case: Case) -> ObjectRef | None:
    """Return an object that it refers to and that is in trouble itself, workloads first: that is mostly the reason."""
    found = references(case.evidence, case.obj) + concerned_objects(case.evidence, case.obj)
    others = [case.other(obj) for obj in found]
    workloads = [c for c in others if c.has_pods]
    troubled = [c for c in workloads if c.pods_read and (c.unhealthy_pods or c.missing_count)]
    owned = case.evidence.objects.indexed("*", "owners", uid_of(case.obj))
    claims = [case.other(o) for o in owned if o["kind"] == "PersistentVolumeClaim"]
    troubled += [c for c in claims if c.pending_claims or c.status.get("conditions")]
    troubled += [c for c in workloads if c.strategy == "OnDelete" and c.outdated]
    troubled += [c for c in others if is_custom(c.obj) and any(m.kind == "failed" for m in complaints(c.obj))]
    troubled += [c for c in workloads if c.ready and logged_problems(c)]
    troubled += [c for c in others if is_custom(c.obj) and complaints(c.obj)]
    return next((c.ref for c in troubled), None)


def _ignored(case: Case, group: str) -> Hypothesis | None:
    """Find a spec that its operator has not observed: it does not run, or cannot read it."""
    generation, observed = case.generation, case.status.get("observedGeneration")
    changed = case.spec_changed_at or created_at(case.obj)
    if not isinstance(observed, int) or observed >= generation or changed is None or case.now - changed < PATIENCE:
        return None
    keeper = finalizer_owner(case.evidence, group)
    age = case.age(changed)
    assessment = Assessment().suggests(
        f"generation is {generation}, and its operator has observed {observed}",
        f"{case.label} status.observedGeneration",
        changed,
    )
    if keeper.down is not None:
        assessment.suggests(keeper.text)
    sentence = f"{case.label} was changed {age} ago, and its operator has not processed that; {keeper.text}"
    by = keeper.down
    advice = Fix("See whether its operator runs, and what it logs", (_operator_command(case, group),))
    return assessment.finding(sentence, advice, title="The operator of a custom resource does not work", suspect=by)


SOON = 10 * MINUTE


@cause("Its owner reverts direct changes", "rollout", needs=("controllerrevisions", "replicasets"))
def owner_fights(case: Case) -> Hypothesis | None:
    """The workload was changed directly, and its owner (an operator or a GitOps tool) reverts the change."""
    owner = owner_of_object(case.obj, case.evidence)
    if owner is None or not owner.manager:
        return None
    owner_writes = [w for w in case.spec_writes if w.manager == owner.manager and w.at is not None]
    other_writes = [
        w
        for w in case.spec_writes
        if w.manager != owner.manager and w.manager not in SYSTEM_MANAGERS and w.at is not None
    ]
    if not owner_writes or not other_writes:
        return None
    last, other = owner_writes[0], other_writes[0]
    assert last.at is not None and other.at is not None
    delay = last.at - other.at
    # A manager that loses a field also loses its managedFields entry for it: only the times show the conflict.
    if not 0 <= delay <= SOON or case.generation < 3 or case.now - last.at > SOON:
        return None
    assessment = Assessment().suggests(
        f"{owner.name} wrote its spec {human_duration(delay)} after {other.manager} did",
        f"{case.label} metadata.managedFields",
        last.at,
    )
    assessment.notes(f"{owner.name} owns it", owner.where)
    reverted = _reverted(case)
    if reverted:
        assessment.notes(f"revision {reverted} is in use again", f"ControllerRevision/{reverted}")
    if is_person(other):
        assessment.notes(f"people use {other.manager}", f"{case.label} metadata.managedFields", other.at)
    sentence = f"{owner.name} reverts what {other.manager} changes in {case.label}"
    advice = Fix(
        f"Make the change in the source of {owner.name} (the repository or the custom resource), or suspend it first",
        (case.show(case.resource, o="yaml", show_managed_fields=True),),
        "direct changes do not last",
    )
    return assessment.finding(sentence, advice)


def _reverted(case: Case) -> str:
    """Return the newest revision if another one was created later: a rollback reuses a revision and its creation time."""
    if len(case.revisions) < 2:
        return ""
    created = [str(r.obj["metadata"].get("creationTimestamp") or "") for r in case.revisions]
    return case.revisions[-1].name if created[-1] < max(created[:-1]) else ""


MANY, RATE_WINDOW = 4, 10 * MINUTE


@cause("The spec is rewritten repeatedly", "rollout", "mechanism", needs=("controllerrevisions", "replicasets"))
def spec_rewritten(case: Case) -> Hypothesis | None:
    """A client rewrites the spec again and again, so no rollout finishes."""
    if case.kind not in ("StatefulSet", "Deployment", "DaemonSet"):
        return None
    writers = [w for w in case.spec_writes if w.manager not in SYSTEM_MANAGERS and w.subresource != "scale"]
    if _is_tuned(case, writers):
        return None
    assessment = Assessment()
    created = created_at(case.obj)
    recent = [r for r in case.revisions if (created_at(r.obj) or 0) > case.now - RATE_WINDOW]
    is_new = created is not None and case.now - created < RATE_WINDOW
    count = len(recent) - (1 if is_new else 0)
    if count >= MANY:
        assessment.supports(
            0.5 + min(0.4, 0.05 * count),
            f"{count} new revisions within {human_duration(RATE_WINDOW)}",
            f"revisions of {case.label}",
        )
    age = None if created is None else max(case.now - created, MINUTE)
    changed = case.spec_changed_at
    is_recent = changed is None or case.now - changed < 2 * MINUTE
    written_text = "" if changed is None else f", last written {case.age(changed)} ago"
    if age is not None and case.generation >= 10 and case.generation * MINUTE / age >= 0.5 and is_recent:
        assessment.suggests(
            f"generation {case.generation} after {human_duration(age)}{written_text}",
            f"{case.label} metadata.generation",
            changed,
        )
    elif assessment.supporting and case.generation >= 10 and is_recent:
        assessment.notes(f"generation {case.generation}{written_text}", f"{case.label} metadata.generation", changed)
    if not assessment.supporting:
        return None
    if not is_recent and changed is not None:
        assessment.contradicts(f"it was last written {case.age(changed)} ago: it has stopped")
    client = writers[0].manager if writers else ""
    if client:
        assessment.notes(
            f"{client} wrote it last ({writers[0].what})", f"{case.label} metadata.managedFields", writers[0].at
        )
        other_clients = [w.manager for w in writers[1:] if w.manager != client]
        if other_clients:
            assessment.notes(
                f"other clients that own fields of its spec: {', '.join(dict.fromkeys(other_clients))}",
                f"{case.label} metadata.managedFields",
            )
    else:
        assessment.missing("there are no managedFields, so the client is not known")
    sentence = (
        f"{client or 'a client'} rewrites the spec of {case.label} again and again: generation "
        f"{case.generation}, {count} new revisions recently"
    )
    advice = Fix(
        f"Stop {client or 'the writer'}, or the client that it competes with: only one client should own a field",
        (case.show(case.resource, o="yaml", show_managed_fields=True),),
    )
    return assessment.finding(sentence, advice)


def _is_tuned(case: Case, writers: list[ManagedFieldsEntry]) -> bool:
    """Whether people change it step by step: no program has written it lately, and earlier templates do not come back."""
    recent = [w for w in writers if w.at is not None and case.now - w.at < RATE_WINDOW]
    if not recent:  # without managedFields only a rollout that does not finish tells that the changes do harm
        return not case.outdated and case.ready >= case.desired
    return all(map(is_person, recent)) and _returns(case) < MANY


def _returns(case: Case) -> int:
    """Return how often an earlier template came back: its revision gets a new number, and the old one is missing."""
    numbers = [r.number for r in case.revisions]
    limit = case.spec.get("revisionHistoryLimit")
    is_complete = len(numbers) <= (10 if limit is None else limit)  # else the oldest revisions have been deleted
    return max(numbers) - len(numbers) - (0 if is_complete else min(numbers) - 1) if numbers else 0


@cause("A chaos experiment is disrupting pods", "creation", "origin", needs=("the custom resource", "events", "pods"))
def experiment_running(case: Case) -> Hypothesis | None:
    """A chaos experiment disturbs pods on purpose, and nobody has ended it."""
    # Find it at the experiment, and at the workloads that suffer from it: those that it disturbs, and their callers.
    for experiment in experiments_of(case.evidence):
        subject = experiment.subject
        if (case.label, case.namespace) == (subject.label, subject.namespace):
            return _finding(case, experiment, 0.85)
        if not case.has_pods:
            continue
        troubled = bool(case.unhealthy_pods or logged_problems(case))
        disturbed = [p for p in case.pods if experiment.disturbs(p.pod)]
        # Who is killed now and then may be well in between. The others are slow, or fail without a word.
        if disturbed and (troubled or (experiment.pods and not ONCE.search(experiment.effect))):
            return _finding(case, experiment, 0.85)
        if not troubled:
            continue
        services = [
            *(c.service for c in case.calls),
            # A log names servers that stand in no setting.
            *(case.service_of_host(p.named("host")) for p in logged_problems(case)),
        ]
        called = (p for s in services if s is not None for p in pods_behind(case.evidence, s))
        if any(experiment.disturbs(p) for p in called):
            return _finding(case, experiment, 0.8)
    return None


def _finding(case: Case, experiment: Experiment, weight: float) -> Hypothesis | None:
    subject = experiment.subject
    pods = [p for p in case.evidence.list("pods") if experiment.disturbs(p)]
    owners = sorted({key_text(p) for p in pods})
    is_flag = subject.kind == "ConfigMap"
    text = f"{subject.label}: {experiment.effect}" if is_flag else f"{subject.label} runs ({experiment.effect})"
    on = f"{', about' if is_flag else ' on'} {some([o.partition('/')[2] for o in owners], 2)}" if owners else ""
    assessment = Assessment().supports(
        weight, f"{text}{on}", f"{subject.label} {'data' if is_flag else 'status'}", experiment.since
    )
    is_read = is_flag or subject.kind in WORKLOADS or custom_resource(case.evidence, subject.kind) is not None
    how, command = experiment.end
    who = "has turned it on" if is_flag else "runs the experiment"
    advice = Fix(f"Ask who {who}, and {how} if it is not needed any more: the application needs no change", (command,))
    if subject.kind in IN_PODS:
        advice = Fix(f"Replace the pod: {subject.label} has rules that Chaos Mesh could not take out of it", (command,))
    title = "A feature flag makes a service fail" if is_flag else ""
    return assessment.finding(
        f"{text}{on}",
        advice,
        [subject, case],
        title=title,
        caused_by=subject if is_read and subject.label != case.label else None,
    )


@cause("A rollout or resize by Quorate is unfinished", "rollout", needs=("configmaps",))
def change_unfinished(case: Case) -> Hypothesis | None:
    """`quorate resize` or `quorate rollout` has begun to change the StatefulSet and has not ended: it still runs, waits, or was interrupted."""
    change = unfinished_change(case)
    if change is None:
        return None
    age = f", begun {case.age(change.since)} ago" if change.since is not None else ""
    assessment = Assessment().proves(
        f"{change.record} records a {change.kind} that has not ended", change.record, change.since
    )
    go_on, go_back = change.go_on, change.go_back
    summary = f"If nobody runs it any more, go on with it, or go back: {go_back}"
    if case.unhealthy_pods:
        # Below the first cause only the summary is shown.
        summary = f"If nobody runs it any more, go back ({go_back}), or go on once its pods are well: {go_on}"
        go_on = go_back
    if change.kind == "rollout" and case.strategy == "OnDelete" and case.outdated:
        pause = command("quorate", "rollout", "pause", change.label.lower(), n=case.namespace)
        summary += f". Until then lost members come back with the new template; to end that: {pause}"
    return assessment.finding(
        f"a {change.kind} of {change.label} is under way or was interrupted{age}",
        objects=[case.label],
        # Beside a problem only notices are shown.
        severity="notice" if case.unhealthy_pods else "progress",
        advice=Fix(summary, (go_on,)),
    )


RESOURCES = ("ingresses.networking.k8s.io", "services", "networkpolicies.networking.k8s.io")


@cause("A setting does not have the expected effect", "run", needs=())
def trouble_told(case: Case) -> Hypothesis | None:
    """A pasted text tells of a well-known trouble of networks, and shows the setting that it comes from."""
    if not case.evidence.text:
        return None
    from quorate.sources.kubectl_text.problem_reports import reported_problem  # only pasted text needs it

    found = reported_problem(case.evidence.text)
    if found is None or _subject(case.evidence) is not case.obj:
        return None
    trouble, parts = found
    assessment = Assessment()
    # A single expression is that of an exact message.
    weight = 0.9 if len(parts) == 1 else 0.75
    for part in parts:
        assessment.supports(weight if part is parts[0] else 0.2, f"the text says: {part[:200]}", "the text")
    advice = Fix(trouble.advice, (Command.from_template(trouble.command),) if trouble.command else (), trouble.risk)
    return assessment.finding(trouble.text, advice, title=trouble.title)


def _subject(evidence: Evidence) -> Obj | None:
    """Return the object at which it is reported: what leads visitors to pods, or else the pod of which nothing is known."""
    found = (o for r in RESOURCES for o in evidence.list(r) if name_of(o) != "kubernetes")
    pods = evidence.list("pods")
    unnamed = next((p for p in pods if name_of(p) == UNNAMED), None)
    return unnamed or next(found, None) or next((workload_of(evidence, p) for p in pods), None)
