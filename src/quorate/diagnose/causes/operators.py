"""Causes outside the workload: its operator, its controller, other writers, and chaos experiments."""

from dataclasses import replace

from quorate.checks.finalizers import finalizer_owner
from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.chaos import Experiment, experiments_of
from quorate.diagnose.cluster.controllers import (
    MANAGER,
    OBSERVE_LIMIT,
    last_controller_event,
    leader_of,
    unobserved_for,
)
from quorate.diagnose.cluster.custom_resources import references, spec_errors
from quorate.diagnose.graph import concerned_objects
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import custom_resource
from quorate.diagnose.logs.messages import operator_error
from quorate.diagnose.logs.problems import logged_problems
from quorate.diagnose.network.calls import pods_behind
from quorate.diagnose.unfinished_change import any_unfinished_change
from quorate.diagnose.workload import REVISION_RESOURCES
from quorate.kube.api_resources import resource_of
from quorate.kube.clock import MINUTE
from quorate.kube.objects import WORKLOADS, finalizers_of, name_of, status_of
from quorate.kube.pod import is_terminating
from quorate.kube.quantity import compare
from quorate.kube.stateful_sets import HELD
from quorate.kube.times import human_duration
from quorate.model.command import Command, command, get, grep, kubectl, logs
from quorate.model.events import COMPONENT, created_at
from quorate.model.external_owners import OWN_MANAGERS, SYSTEM_MANAGERS, is_person, owner_of_object
from quorate.model.fix import Fix, ObjectRef
from quorate.model.operators.status import complaints, is_custom
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import some

ENDS = ("completionTime", "completionTimestamp", "finishedAt", "completedAt")
"""Fields with the end of work that is done once."""
LATELY = 10 * MINUTE
"""So long an operator may work on a change, and writes of a spec count as recent."""
MANY_REVISIONS = 4


@cause("An operator reports that a custom resource fails", "upkeep", needs=("the custom resource", "events"))
def custom_resource_failing(case: Case) -> Hypothesis | None:
    """The operator of a custom resource reports that it fails, or has not processed its newest spec."""
    if not is_custom(case.obj) or is_terminating(case.obj) or _is_past_run(case):
        return None
    if error := next(spec_errors(case), ""):
        advice = Fix("Correct that in the custom resource", (case.show(case.ref.argument, o="yaml"),))
        return Assessment(case).suggests(error, f"{case.label} spec").finding(error, advice)
    return _reported(case) or _ignored(case)


def _reported(case: Case) -> Hypothesis | None:
    """Return what its status says, with the best explanation: a known phrase, an object that it needs, or the log of its operator."""
    created = created_at(case.obj)
    is_young = created is not None and case.now - created < LATELY
    found = [
        c
        for c in complaints(case.obj)
        if c.kind == "failed" or not (is_young or (c.since and case.now - c.since <= LATELY))
    ]
    if not found:
        return None
    first, texts, assessment = (
        found[0],
        [f"{c.name} ({c.message})".removesuffix(" ()") for c in found],
        Assessment(case),
    )
    (assessment.proves if first.kind == "failed" and first.message else assessment.suggests)(
        texts[0], f"{case.label} {first.where}", first.since
    )
    events = [event for event in case.events_of(case.obj) if event.warning][-1:]
    for event in events:
        assessment.notes(event, case.label)
    # An event says what has just failed, a condition often only that something has.
    meaning = next(
        filter(None, map(case.meaning_of, (*(e.message for e in events), *(c.message for c in found)))), None
    )
    sentence, title, troubled = f"{case.label} fails: {texts[0]}", "", _troubled(case)
    steps = (case.describe(case.ref.argument),)
    advice = Fix(
        "Do what its message says: correct the custom resource, or what it refers to. The operator then tries again by itself",
        steps,
    )
    if meaning is not None and meaning.advice:
        sentence, title = f"{case.label} fails: {meaning.text}: {texts[0]}", meaning.title()
        advice = Fix(
            meaning.advice,
            tuple(c.filled({"namespace": case.namespace}) for c in meaning.commands) or steps,
            meaning.risk,
            proposals=meaning.proposals,
        )
    elif troubled is None and (error := operator_error(case.evidence, case.obj)):
        assessment.notes(error.text, error.where)
        sentence += f"; its operator logs: {error.text}"
        advice = Fix("Correct what its operator names: it then tries again by itself", (error.command,))
    # Without a time nobody can tell whether work has only begun. Who pastes it has waited.
    is_new = first.kind == "busy" and first.since is None and not is_from_text(case.obj)
    return assessment.finding(
        sentence, advice, title=title, since=first.since, severity="notice" if is_new else "problem", suspect=troubled
    )


def _is_past_run(case: Case) -> bool:
    """Whether it stands for work that ended, such as a backup or a pipeline run, and a later one of its kind did not fail."""
    if not any(map(case.status.get, ENDS)):
        return False
    later = (o for o in case.listed(resource_of(case.obj)) if (created_at(o) or 0) > (created_at(case.obj) or 0))
    return any(all(c.kind != "failed" for c in complaints(o)) for o in later)


def _troubled(case: Case) -> ObjectRef | None:
    """Return an object that it refers to and that is in trouble itself, workloads first: that is mostly the reason."""
    others = [
        case.other(o) for o in (*references(case.evidence, case.obj), *concerned_objects(case.evidence, case.obj))
    ]
    signs = (
        (c for c in others if c.has_pods and c.pods_read and (c.unhealthy_pods or c.missing_count)),
        (c for c in others if c.kind == "PersistentVolumeClaim" and (c.pending_claims or c.status.get("conditions"))),
        (c for c in others if is_custom(c.obj) and any(m.kind == "failed" for m in complaints(c.obj))),
        (c for c in others if c.has_pods and (logged_problems(c) or (c.strategy == "OnDelete" and c.outdated))),
        (c for c in others if is_custom(c.obj) and complaints(c.obj)),
    )
    return next((other.ref for troubled in signs for other in troubled), None)


def _ignored(case: Case) -> Hypothesis | None:
    """Find a spec that its operator has not processed."""
    observed, changed = case.status.get("observedGeneration"), case.spec_changed_at or created_at(case.obj)
    if not isinstance(observed, int) or observed >= case.generation or changed is None or case.now - changed < LATELY:
        return None
    operator = finalizer_owner(case.evidence, str(case.obj["apiVersion"]).partition("/")[0])
    at = operator.controller and operator.controller.subject
    step: Command = logs(at.argument, at.namespace, tail=100) if at else get("deployments", A=True)
    text = f"generation is {case.generation}, and its operator has observed {observed}"
    return (
        Assessment()
        .suggests(text, f"{case.label} status.observedGeneration", changed)
        .finding(
            f"{case.label} was changed {case.age(changed)} ago, and its operator has not processed that; {operator.text}",
            Fix("See whether its operator runs, and what it logs", (step,)),
            title="The operator of a custom resource does not work",
            suspect=operator.down,
        )
    )


@cause(
    "The controller's own writes are rejected",
    "creation",
    "origin",
    needs=("resourcequotas", "controllerrevisions", "replicasets", "events", "leases"),
)
def writes_rejected(case: Case) -> Hypothesis | None:
    """The controller's own writes are refused: a ControllerRevision or a ReplicaSet cannot be created, so nothing can start."""
    assessment = Assessment()
    if case.kind not in REVISION_RESOURCES or not (why := _why_no_revision(case, assessment)):
        return None
    advice = Fix(
        f"Let the controller create {REVISION_RESOURCES[case.kind].partition('.')[0]} again: raise the quota, or correct the webhook or policy that refuses them",
        (
            case.describe("resourcequota"),
            get("validatingwebhookconfigurations,mutatingwebhookconfigurations,validatingadmissionpolicies"),
            kubectl("logs", n="kube-system", l="component=kube-controller-manager", tail=200) | grep(case.name),
        ),
    )
    return assessment.finding(f"the newest spec of {case.label} cannot be processed: {why}", advice)


def _why_no_revision(case: Case, assessment: Assessment) -> str:
    """Return what keeps the controller from creating a revision, and add the evidence; "" if nothing does."""
    if failure := next((f for f in case.creation_failures if f.what == "replicaset"), None):
        assessment.proves(failure.message.strip(), failure.where, failure.first)
        return f"its ReplicaSet {failure.name} is refused: {failure.message.strip()}"
    if not case.unobserved or ((waited := unobserved_for(case)) is not None and waited < OBSERVE_LIMIT):
        return ""
    if (leader := leader_of(case, MANAGER)) is not None and not leader.is_healthy:
        return ""
    assessment.notes(
        f"generation {case.generation}, observed {case.observed}",
        f"{case.label} status.observedGeneration",
        case.spec_changed_at,
    )
    resource = REVISION_RESOURCES[case.kind]
    for quota in case.listed("resourcequotas"):
        hard, used = ((status_of(quota).get(key) or {}).get(f"count/{resource}") for key in ("hard", "used"))
        if hard is not None and compare(used or "0", hard) >= 0:
            why = f"quota {name_of(quota)} allows {hard} {resource}, and {used} exist"
            assessment.proves(why, f"ResourceQuota/{name_of(quota)} status.used")
            return why
    if last_controller_event(case, own=True) is None:
        return ""
    assessment.suggests("the controller has processed other objects since, but not this one")
    assessment.missing("the error is only in the log of the controller manager")
    return "the controller works, so most likely its new revision is refused"


@cause("Its owner reverts direct changes", "rollout", needs=("controllerrevisions", "replicasets"))
def owner_fights(case: Case) -> Hypothesis | None:
    """The workload was changed directly, and its owner (an operator or a GitOps tool) reverts the change."""
    owner = owner_of_object(case.obj, case.evidence)
    if owner is None or not owner.manager or case.generation < 3:
        return None
    last = next((w.at for w in case.spec_writes if w.manager == owner.manager), None)
    other = next(
        (w for w in case.spec_writes if w.manager not in (owner.manager, *SYSTEM_MANAGERS, *OWN_MANAGERS)), None
    )
    # A manager that loses a field also loses its managedFields entry for it: only the times show the conflict.
    if (
        last is None
        or other is None
        or other.at is None
        or not 0 <= last - other.at <= LATELY
        or case.now - last > LATELY
    ):
        return None
    text = f"{owner.name} wrote its spec {human_duration(last - other.at)} after {other.manager} did"
    advice = Fix(
        f"Make the change in the source of {owner.name} (the repository or the custom resource), or suspend it first",
        (case.show(case.resource, o="yaml", show_managed_fields=True),),
        "direct changes do not last",
    )
    assessment = (
        Assessment()
        .suggests(text, f"{case.label} metadata.managedFields", last)
        .notes(f"{owner.name} owns it", owner.where)
    )
    return assessment.finding(f"{owner.name} reverts what {other.manager} changes in {case.label}", advice)


@cause("The spec is rewritten repeatedly", "rollout", "mechanism", needs=("controllerrevisions", "replicasets"))
def spec_rewritten(case: Case) -> Hypothesis | None:
    """A client rewrites the spec again and again, so no rollout finishes."""
    created, changed = created_at(case.obj), case.spec_changed_at
    if not case.has_generation or created is None or (changed is not None and case.now - changed > 2 * MINUTE):
        return None
    count = sum((created_at(r.obj) or 0) > case.now - LATELY for r in case.revisions[1:])
    writers = [w for w in case.spec_writes if w.manager not in SYSTEM_MANAGERS and w.subresource != "scale"]
    # Each step of a change by Quorate is a generation, and each of its rollouts a revision.
    own_steps = sum(event.source == COMPONENT for event in case.events)
    is_own = any(w.manager in OWN_MANAGERS for w in writers)
    many_revisions = 2 * MANY_REVISIONS if own_steps or is_own else MANY_REVISIONS
    is_frequent = count >= many_revisions or case.generation - own_steps >= max(10, (case.now - created) / (2 * MINUTE))
    recent = [w for w in writers if w.at is not None and case.now - w.at <= 2 * MINUTE]
    programs = [w.manager for w in recent if not is_person(w) and w.manager not in OWN_MANAGERS]
    # A template that comes back gets a new number. People who tune a workload go forward.
    returns = case.revisions[-1].number - case.revisions[0].number + 1 - len(case.revisions) if case.revisions else 0
    returns = max(returns, case.revisions[0].number - 1 if 0 < len(case.revisions) < 4 else 0)
    does_harm = (programs or returns >= MANY_REVISIONS) if writers else (case.outdated or case.ready < case.desired)
    if not is_frequent or not does_harm:
        return None
    client = next(iter(programs or [w.manager for w in writers if w.manager not in OWN_MANAGERS]), "a client")
    facts = f"generation {case.generation}, {count} new revisions recently"
    assessment = Assessment().suggests(facts, f"{case.label} metadata.generation", changed)
    if not writers:
        assessment.missing("there are no managedFields, so the client is not known")
    do = f"Stop {client}, or the client that it competes with: only one client should own a field"
    advice = Fix(do, (case.show(case.resource, o="yaml", show_managed_fields=True),))
    return assessment.finding(f"{client} rewrites the spec of {case.label} again and again: {facts}", advice)


@cause("A chaos experiment is disrupting pods", "creation", "origin", needs=("the custom resource", "events", "pods"))
def experiment_running(case: Case) -> Hypothesis | None:
    """A chaos experiment disturbs pods on purpose, and nobody has ended it."""
    experiment = next((e for e in experiments_of(case.evidence) if _suffers(case, e)), None)
    if experiment is None:
        return None
    subject, pods = experiment.subject, sorted(name_of(p) for p in case.evidence.list("pods") if experiment.disturbs(p))
    sentence = f"{subject.label} runs ({experiment.effect})" + (f" on {some(pods, 2)}" if pods else "")
    do = f"Ask who runs the experiment, and {experiment.end[0]} if it is not needed any more: the application needs no change"
    assessment = Assessment(subject, case)
    # That a flag does harm is only inferred from its name.
    (assessment.suggests if subject.kind == "ConfigMap" else assessment.proves)(
        sentence, subject.label, experiment.since
    )
    found = assessment.finding(sentence, Fix(do, (experiment.end[1],)))
    is_read = subject.kind in (*WORKLOADS, "ConfigMap") or custom_resource(case.evidence, subject.kind) is not None
    return found and replace(found, caused_by=subject if is_read and subject.label != case.label else None)


def _suffers(case: Case, experiment: Experiment) -> bool:
    """Whether the case is the experiment, a workload that it disturbs, or a failing caller of one."""
    if (case.label, case.namespace) == (experiment.subject.label, experiment.subject.namespace):
        return True
    is_troubled = case.has_pods and bool(case.unhealthy_pods or logged_problems(case))
    if case.has_pods and any(experiment.disturbs(pod.pod) for pod in case.pods):
        # Who is killed now and then may be well in between. The others are slow, or fail without a word.
        return is_troubled or experiment.lasts
    if not is_troubled:
        return False
    services = (
        *(call.service for call in case.calls),
        *(case.service_of_host(p.named("host")) for p in logged_problems(case)),
    )
    return any(
        experiment.disturbs(pod) for service in filter(None, services) for pod in pods_behind(case.evidence, service)
    )


@cause("A change by Quorate is unfinished", "rollout", needs=("configmaps", "nodes"))
def change_unfinished(case: Case) -> Hypothesis | None:
    """A rollout, resize, drain or live rehearsal by Quorate still runs, waits, or was interrupted."""
    if (change := any_unfinished_change(case)) is None:
        return None
    target = change.target
    advice = change.fix
    sentence = change.text + (f", begun {case.age(change.since)} ago" if change.since is not None else "")
    if case.unhealthy_pods and change.abort:  # Below another cause, only the title is shown.
        step = change.abort if change.kind == "rollout" else change.resume
        advice = Fix(f"If it no longer runs, resume it ({change.resume}) or abort it ({change.abort})", (step,))
    if change.kind == "rollout" and case.strategy == "OnDelete" and case.outdated:
        pause = command("quorate", "rollout", "pause", target.argument, n=case.namespace)
        advice = replace(advice, risk=f"until then lost members come back with the new template; to end that: {pause}")
    if held := [p.name for p in case.pods if p.stage == "terminating" and HELD in finalizers_of(p.pod)]:
        sentence += f", and keeps {', '.join(held)} stopped"
    has_set = target.kind == "StatefulSet" and case.find(target.resource, target.name)
    if target.kind == "StatefulSet" and not has_set and case.was_read(target.resource):
        sentence += ". The StatefulSet does not exist, so no lost pod is replaced"
    record = change.record.label
    assessment = Assessment().proves(f"{record} records a {change.kind} that has not ended", record, change.since)
    is_orphan = case.kind == "Pod" and target.kind == "StatefulSet" and not has_set
    if held:
        return assessment.finding(sentence, advice, depth="origin")
    finding = assessment.finding(sentence, advice, caused_by=change.record if is_orphan else None)
    # Unless it keeps a pod stopped, the reason why a pod fails comes first.
    return replace(finding, phase="upkeep") if finding else None
