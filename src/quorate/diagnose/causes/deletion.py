"""Causes for which an eviction or a deletion does not finish."""

import re
from collections.abc import Sequence
from dataclasses import replace

from quorate.checks import misconfigurations
from quorate.checks.budgets.selection import one_at_a_time
from quorate.checks.finalizers import BUILT_IN, RISK, FinalizerOwner, finalizer_owner, remaining_resources
from quorate.checks.misconfigurations import ALWAYS_ALLOW
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import SCHEDULING, cause
from quorate.diagnose.cluster.api_servers import api_service
from quorate.diagnose.graph import concerned_objects
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.nodes.states import node_states
from quorate.diagnose.symptoms import overdue
from quorate.kube import Obj
from quorate.kube.api_resources import API_SERVICES
from quorate.kube.budgets import Budget
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import field_at, finalizers_of, has_condition, label_of, name_of, status_of
from quorate.kube.pod import condition, container_statuses, grace_period, is_finished, is_terminating
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import Command, describe, get, grep
from quorate.model.events import REFUSED, Event, deleted_at, instant
from quorate.model.fix import Fix, ObjectRef, Patch, Remedy
from quorate.model.pod_state import state_of
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural, some, verb

REMOVED = ("karpenter.sh/disrupted", "karpenter.sh/disruption", "ToBeDeletedByClusterAutoscaler")


@cause(
    "A PodDisruptionBudget blocks every drain", "rollout", "mechanism", needs=("poddisruptionbudgets", "pods", "nodes")
)
def budget_blocks(case: Case) -> Hypothesis | None:
    """A PodDisruptionBudget never allows an eviction, so drains of its nodes hang."""
    if case.kind == "PodDisruptionBudget":
        return _of_budget(case)
    if case.kind == "PersistentVolumeClaim":
        return None
    blocked_pods = (
        [p for p in case.pods if p.stage != "terminating" and _is_drained(case, p.node)] if case.budgets else []
    )
    for budget in case.budgets:
        none_allowed, fix = budget.allowed == 0, misconfigurations.budget_blocks(budget.obj, budget.pods)
        if fix is None and not (none_allowed and blocked_pods and case.unhealthy_pods):
            continue
        assessment = Assessment()
        severity: Severity = "problem"
        if budget.never_allows:
            assessment.suggests(
                f"{budget.summary}: no pod may be evicted, even while all are ready", f"{budget.label} spec"
            )
            quorum = case.needed
            if case.desired <= 1 and not blocked_pods:
                severity = "notice"
            if quorum is not None and budget.required > quorum:
                assessment.notes(
                    f"its quorum is {quorum}, and the budget requires {budget.required}", f"{budget.label} spec"
                )
        else:
            assessment.suggests(
                f"{budget.summary}, and only {case.ready} are ready: no pod may be evicted now",
                f"{budget.label} status.disruptionsAllowed",
            )
            policy = budget.obj["spec"].get("unhealthyPodEvictionPolicy") or "IfHealthyBudget"
            if policy == "IfHealthyBudget":
                assessment.notes(
                    "unhealthyPodEvictionPolicy is IfHealthyBudget: pods that are not ready may not be evicted either",
                    f"{budget.label} spec",
                )
        if none_allowed and budget.never_allows:
            assessment.notes("it allows 0 disruptions", f"{budget.label} status.disruptionsAllowed")
        if blocked_pods:
            assessment.suggests(
                f"{blocked_pods[0].node} {'is cordoned' if blocked_pods[0].node in node_states(case.evidence).cordoned else 'is being removed'}, and {names(blocked_pods)} cannot leave it",
                f"Node/{blocked_pods[0].node} spec.unschedulable",
            )
        sentence = f"budget {budget.name} ({budget.summary}) allows no eviction of a pod of {case.label}" + (
            f": the drain of {blocked_pods[0].node} waits for it"
            if blocked_pods
            else ": a drain of any of its nodes will hang"
        )
        advice = _advice(case, budget, fix)
        policy = budget.obj["spec"].get("unhealthyPodEvictionPolicy")
        # A member of a StatefulSet may count for its group though it is not ready.
        is_idle = case.kind == "Deployment" and blocked_pods and not any(p.is_healthy for p in blocked_pods)
        if is_idle and policy != "AlwaysAllow":
            sentence += f". With unhealthyPodEvictionPolicy: AlwaysAllow it would go on, as {clause(blocked_pods, 'is')} not ready"
            advice = _let_unready_go(case, budget)
        return assessment.finding(
            sentence,
            advice,
            [budget, case, *blocked_pods],
            severity=severity,
            waits_for=() if budget.never_allows else [p.label for p in case.unhealthy_pods],
        )
    return _of_eviction(case)


def _is_drained(case: Case, name: str) -> bool:
    """Whether a node is cordoned, or an autoscaler removes it: these taint it instead."""
    node = case.node_named(name) or {"spec": {}}
    return name in node_states(case.evidence).cordoned or any(
        t.get("key") in REMOVED for t in node["spec"].get("taints") or ()
    )


def _of_eviction(case: Case) -> Hypothesis | None:
    """Find the budget for which kubectl could not evict a pod, where a table shows neither its selector nor the pod's labels."""
    refused = [(p, e) for p in case.pods for e in case.events_of(p.pod, REFUSED) if "disruption budget" in e.message]
    found = case.listed("poddisruptionbudgets.policy")
    closed = [b for b in found if status_of(b).get("disruptionsAllowed") == 0 and not b["spec"].get("selector")]
    if not refused or len(closed) != 1:
        return None
    (pod, event), (budget,) = refused[-1], closed
    label, spec = f"PodDisruptionBudget/{name_of(budget)}", budget["spec"]
    given = next((f"{k} {spec[k]}" for k in ("minAvailable", "maxUnavailable") if k in spec), "")
    family = re.compile(rf"{re.escape(re.sub(r'(-[a-z0-9]{8,10}-[a-z0-9]{5}|-[0-9]+)$', '', pod.name))}-")
    others = [state_of(p, case.now) for p in case.listed("pods") if family.match(name_of(p))]
    unready = [p for p in others if p.stage != "ready"]
    assessment = Assessment().proves(event.message, "the output of the command", event.last)
    assessment.suggests(f"it allows 0 disruptions ({given})", f"{label} status.disruptionsAllowed")
    if not unready:
        assessment.notes(f"all {len(others)} pods of its kind are ready", pod.label)
    sentence = f"budget {name_of(budget)} ({given}) does not allow the eviction of {pod.name}" + (
        f", as {clause(unready, 'is')} not ready"
        if unready
        else f", though all {len(others)} pods are ready: a drain of any of their nodes waits for ever"
    )
    change = one_at_a_time(budget)
    advice = Fix(
        f"Get {names(unready)} ready first: the budget then allows the eviction, and the drain goes on"
        if unready
        else "Let the budget allow one unavailable pod: the drain then goes on by itself",
        (case.show("pods"),) if unready else (change,),
        "do not evict past the budget: it protects the other members",
    )
    return assessment.finding(sentence, advice, [label, pod])


def _of_budget(case: Case) -> Hypothesis | None:
    """Find what a budget does to the workloads that it protects. If their pods are not ready, the cause lies there."""
    for obj in concerned_objects(case.evidence, case.obj):
        protected = case.other(obj)
        finding = budget_blocks.function(protected)
        if finding is not None and case.label in finding.objects:
            by = protected.ref if protected.unhealthy_pods else None
            return replace(finding, suspect=by)
    return None if case.was_read("pods") else _of_budget_alone(case)


def _of_budget_alone(case: Case) -> Hypothesis | None:
    """Assess a budget whose pods were not seen, by its own count."""
    if case.status.get("disruptionsAllowed") != 0:
        return None
    given = next((f"{k} {case.spec[k]}" for k in ("minAvailable", "maxUnavailable") if k in case.spec), "")
    assessment = Assessment().proves("it allows 0 disruptions", f"{case.label} status.disruptionsAllowed")
    advice = Fix(
        "If all its pods are ready, run one more replica, or let it allow one unavailable pod (maxUnavailable: 1). Else get them ready first",
        (case.show("pods"), case.describe("pdb", case.name)),
    )
    sentence = f"budget {case.name}{f' ({given})' if given else ''} allows no eviction of a pod now, so a drain of their nodes waits"
    return assessment.finding(sentence, advice)


def _let_unready_go(case: Case, budget: Budget) -> Fix:
    first = (
        "Let"
        if budget.never_allows
        else f"Get {names(case.unhealthy_pods)} ready: then the budget allows the next eviction. Or let"
    )
    return Fix(
        f"{first} the budget allow the eviction of pods that are not ready (unhealthyPodEvictionPolicy: AlwaysAllow): they serve nobody, and the drain goes on",
        (Patch(case.ref_to("PodDisruptionBudget", budget.name), ALWAYS_ALLOW),),
        "keep the budget: it protects the pods when they are ready again",
    )


def _advice(case: Case, budget: Budget, fix: Fix | None) -> Fix:
    if fix is None:
        unhealthy = names(case.unhealthy_pods)
        if not case.ready and case.kind == "Deployment":
            return _let_unready_go(case, budget)
        return Fix(
            f"Get {unhealthy} ready first: then the budget allows the next eviction, and the drain continues",
            (case.show("pods"),),
            "a weaker budget would let the drain take another member down while one is missing",
        )
    cost = "the other has no majority" if case.needed == case.desired else "there is less room for another failure"
    risk = (
        f"while one pod is down for maintenance, {cost}"
        if case.desired > 1
        else "a single replica cannot be drained without an interruption"
    )
    return as_advice(fix, also=". Or run one more replica", risk=risk, remedies=(Remedy("budget", budget.label),))


@cause("Two PodDisruptionBudgets select the same pods", "rollout", needs=("poddisruptionbudgets", "pods"))
def budgets_overlap(case: Case) -> Hypothesis | None:
    """Two PodDisruptionBudgets select the same pods, so every eviction fails with an error."""
    overlapping = case.budgets
    overlap = (
        misconfigurations.budgets_overlap(case.scope, case.pod_labels, {case.ref}, is_partial=True)
        if overlapping
        else None
    )
    if overlap is None:
        return None
    budget_names = " and ".join(b.name for b in overlapping[:3])
    assessment = Assessment().proves(f"{budget_names} both select its pods", f"{overlapping[0].label} spec.selector")
    sentence = (
        f"budgets {budget_names} both select the pods of {case.label}: evictions (and so drains) fail with an error"
    )
    # It deletes no budget, and leaves the pods only to one that protects them and lets them go.
    kept = next(b for b in overlapping if b.obj is overlap.kept.obj)
    is_safe = overlap.fix.edits and kept.required and not kept.never_allows
    risk = f"{overlap.subject.name} then counts fewer pods: see that its minAvailable, if it has one, can still be met"
    advice = as_advice(overlap.fix, risk=risk) if is_safe else _decision(case, overlapping)
    return assessment.finding(sentence, advice, overlapping)


def _decision(case: Case, overlapping: Sequence[Budget]) -> Fix:
    """Which budget goes is not for the person on call to say: a chart or an operator brings it back."""
    strongest = max(overlapping, key=lambda b: (not b.never_allows, b.required))
    return Fix(
        f"Whoever owns these budgets has to decide, where they are written, which one the pods keep. {strongest.name} protects them best",
        (case.show("pdb", *(b.name for b in overlapping), o="yaml"),),
        "a pod without any budget may be evicted together with its peers",
    )


@cause("A finalizer blocks deletion", "deletion")
def finalizer_stuck(case: Case) -> Hypothesis | None:
    """An object should be gone, but a finalizer keeps it: the controller that set it has not removed it."""
    return _pods(case) or _object(case)


def _pods(case: Case) -> Hypothesis | None:
    pods = [
        p
        for p in case.in_stage("terminating")
        if p.pod["metadata"].get("finalizers") and (overdue(case, p) or _ended(p.pod))
    ]
    if not pods or (keeper := misconfigurations.finalizer_stuck(case.evidence, pods[0].pod)) is None:
        return None
    pod, finalizers = pods[0], finalizers_of(pods[0].pod)
    age = case.lasting(pod.since)
    assessment = Assessment().proves(
        f"{clause(pods, 'is')} Terminating{age}, with the finalizer(s) {', '.join(finalizers)}",
        f"{pod.label} metadata.finalizers",
        pod.since,
    )
    if _ended(pod.pod):
        assessment.suggests(
            "its containers have ended, so only the finalizer keeps it", f"{pod.label} status.containerStatuses"
        )
    waits = f"; {case.label} creates no new {pod.name} meanwhile" if case.kind == "StatefulSet" else ""
    sentence = f"{clause(pods, 'has')} ended but {verb(pods, 'is')} kept by {', '.join(finalizers)}{age}{waits}"
    show = case.show("pod", pod.name, o="jsonpath={.metadata.finalizers}")
    return _found(assessment, sentence, [p.label for p in pods], keeper, show)


def _object(case: Case) -> Hypothesis | None:
    """Find an object without pods, such as a custom resource or a volume, whose deletion waits."""
    meta, since = case.obj["metadata"], deleted_at(case.obj)
    finalizers, keeper = meta.get("finalizers") or (), misconfigurations.finalizer_stuck(case.evidence, case.obj)
    if since is None or keeper is None or case.kind in ("Pod", "PersistentVolumeClaim", "Namespace"):
        return None
    # Who pastes it has waited.
    is_new = case.now - since < MINUTE
    if (is_new and not is_from_text(case.obj)) or (keeper.finalizer in BUILT_IN and case.pods):
        return None  # Its pods are still ending.
    age = "a while" if is_new else case.age(since)
    assessment = Assessment().proves(
        f"it was deleted {age} ago, and has the finalizer(s) {', '.join(finalizers)}",
        f"{case.label} metadata.finalizers",
        since,
    )
    for event in [e for e in case.events_of(case.obj) if e.warning][-1:]:
        assessment.notes(event, case.label)
    sentence = f"{case.label} was deleted {age} ago and is kept by {keeper.finalizer}; {keeper.text}"
    if case.kind == "CustomResourceDefinition":
        return _kind_of_object(case, assessment, sentence)
    return _found(assessment, sentence, [case.label], keeper, case.show_yaml())


def _kind_of_object(case: Case, assessment: Assessment, sentence: str) -> Hypothesis | None:
    """Say what keeps a kind of object: mostly one that waits for the operator, which was removed first."""
    summary = (
        "List the objects of this kind that are left, with their finalizers. Start their operator again: it cleans up and lets them go, and "
        "the kind with them. Only if it is gone for good, whoever knows what they guard may take the finalizers out of these objects, not out of the kind"
    )
    columns = "NAMESPACE:.metadata.namespace,NAME:.metadata.name,FINALIZERS:.metadata.finalizers"
    advice = Fix(summary, (get(case.name, A=True, o=f"custom-columns={columns}"),), RISK)
    return assessment.finding(sentence, advice, [case])


def _found(
    assessment: Assessment, sentence: str, objects: list[str], keeper: FinalizerOwner, show: Command
) -> Hypothesis | None:
    advice = replace(keeper.fix, title=_summary(keeper), steps=(show, *keeper.fix.steps))
    return assessment.finding(sentence, advice, objects, suspect=keeper.down)


def _summary(keeper: FinalizerOwner) -> str:
    last_resort = ". Only if it is gone for good, whoever knows what the finalizer guards may clean that up by hand and take it out"
    return as_advice(keeper.fix, also="" if keeper.controller or keeper.finalizer in BUILT_IN else last_resort).title


def _ended(pod: Obj) -> bool:
    states = [s.get("state") or {} for s in container_statuses(pod)]
    return is_finished(pod) or (bool(states) and all("terminated" in s for s in states))


@cause("A pod is shutting down within its grace period", "deletion", "symptom")
def grace_period_running(case: Case) -> Hypothesis | None:
    """Nothing is wrong: a pod is shutting down within its grace period."""
    pods = [p for p in case.in_stage("terminating") if not overdue(case, p) and p.node not in case.unreachable_nodes]
    if not pods or any(p.stage not in ("terminating", "ready", "succeeded") for p in case.pods):
        return None
    pod = pods[0]
    grace = grace_period(pod.pod)
    elapsed = case.now - (pod.since or case.now)
    assessment = Assessment().proves(
        f"{clause(pods, 'was')} asked to stop {human_duration(elapsed)} ago and {verb(pods, 'has')} {grace // SECOND} s to shut down",
        f"{pod.label} metadata.deletionTimestamp",
        pod.since,
    )
    sentence = f"{clause(pods, 'is')} shutting down: {human_duration(elapsed)} of {grace // SECOND} s have passed"
    advice = Fix(
        "Wait. A preStop hook runs within the grace period, and a database needs the time to shut down cleanly"
    )
    return assessment.finding(sentence, advice, pods, severity="progress")


_GROUP_VERSION = lazy_regex(r"(?<![a-z0-9.-])([a-z0-9-]+(?:\.[a-z0-9-]+)+)/(v[0-9a-z]+)")
_IN_INSTANCES = lazy_regex(r"([^\s,:]+) in \d+ resource instances")
EMPTYING_RISK = "emptying a list of finalizers by hand skips the clean-up: what it guards is left behind, and nothing shows it any more"


@cause("A namespace is stuck in Terminating", "deletion", "origin", needs=("namespaces", "apiservices", "pods"))
def namespace_stuck(case: Case) -> Hypothesis | None:
    """A namespace that is being deleted does not go: a finalizer, an API group that is not served, or what is left in it keeps it."""
    since = deleted_at(case.obj)
    if case.kind == "Namespace" and since is None and case.status.get("phase") == "Terminating":
        return _discovery(case, None) or _content(case) or _listed(case)
    if case.kind != "Namespace" or since is None:
        return None
    return _ending(case) or (
        _discovery(case, since) or _content(case) or _own(case, since)
        if case.now - since >= MINUTE or case.evidence.text
        else None
    )


def _listed(case: Case) -> Hypothesis | None:
    """Judge a namespace of which only a table tells that it is being deleted: who pastes it has waited."""
    assessment = Assessment().suggests("its status is Terminating", f"{case.label} status.phase")
    assessment.missing("its conditions were not read: they say what keeps it")
    advice = Fix(
        "Its conditions name what is left in it, or an API group that does not answer. Correct that, and the namespace goes by itself",
        (get("namespace", case.name, o="jsonpath={.status.conditions}"), get("apiservices") | grep("False")),
        EMPTYING_RISK,
    )
    return assessment.finding(f"{case.label} is being deleted, and still there", advice)


def _true(case: Case, kind: str) -> str:
    """Return the message of a condition that is True; "" if it is not."""
    found = condition(case.obj, kind)
    return str(found.get("message") or "") if found is not None and found.get("status") == "True" else ""


def _ending(case: Case) -> Hypothesis | None:
    """Find pods that are still within their grace period: the namespace goes when they have ended."""
    pods = [p for p in case.evidence.list("pods", case.name) if is_terminating(p)]
    ends = {name_of(p): instant(p["metadata"]["deletionTimestamp"]) or 0 for p in pods}
    latest = max(ends, key=lambda n: ends[n], default="")
    if not latest or ends[latest] < case.now:
        return None
    (pod,) = [p for p in pods if name_of(p) == latest]
    left, period = human_duration(ends[latest] - case.now), human_duration(grace_period(pod))
    assessment = Assessment().proves(
        f"{latest} has {left} left of its grace period of {period}", f"Pod/{latest} metadata.deletionTimestamp"
    )
    advice = Fix("Wait", (get("pods", n=case.name),), "a forced deletion may damage data that the pod still writes")
    sentence = f"{case.label} is on its way: {latest} ends within its grace period, at most {left} from now"
    return assessment.finding(sentence, advice, title="A namespace is being deleted", severity="progress")


def _discovery(case: Case, since: int | None) -> Hypothesis | None:
    """Find API groups whose objects cannot be listed: the namespace controller cannot know what is left to delete."""
    message = _true(case, "NamespaceDeletionDiscoveryFailure") or _true(
        case, "NamespaceDeletionGroupVersionParsingFailure"
    )
    if not message:
        return None
    groups = dict.fromkeys(f"{version}.{group}" for group, version in _GROUP_VERSION.findall(message))
    down = [s.name for s in map(api_service, case.evidence.list(API_SERVICES)) if not s.is_available]
    names = [n for n in groups if n in down] or down or [*groups]
    assessment = Assessment().proves(message, f"{case.label} condition NamespaceDeletionDiscoveryFailure", since)
    what = f"APIService {names[0]} is not available" if names else "an API group cannot be discovered"
    advice = Fix(
        "Bring the server of this API group back, or delete its APIService if it is gone for good: the namespace then goes by itself",
        (describe("apiservice", names[0]) if names else get("apiservices"),),
        EMPTYING_RISK,
    )
    sentence = f"{case.label} is not deleted: {what}, so what is left in the namespace cannot be listed"
    by = ObjectRef("APIService", "", names[0]) if names else None
    return assessment.finding(sentence, advice, [case, *(f"APIService/{n}" for n in names)], suspect=by)


def _content(case: Case) -> Hypothesis | None:
    """Find objects that their own finalizers keep, or that cannot be deleted."""
    message, failure = _true(case, "NamespaceFinalizersRemaining"), _true(case, "NamespaceDeletionContentFailure")
    held = [o for o in _objects(case) if o["metadata"].get("finalizers") and is_terminating(o)]
    finalizers = dict.fromkeys(
        [*_IN_INSTANCES.findall(message), *(f for o in held for f in o["metadata"]["finalizers"])]
    )
    if not finalizers:
        if not failure:
            return None
        assessment = Assessment().proves(failure, f"{case.label} condition NamespaceDeletionContentFailure")
        advice = Fix(
            "Remove the reason for the failure, such as a webhook whose server is gone",
            (get("namespace", case.name, o="yaml"),),
            EMPTYING_RISK,
        )
        hooks = [
            label_of(c)
            for kind in ("validating", "mutating")
            for c in case.evidence.list(f"{kind}webhookconfigurations.admissionregistration.k8s.io")
            if any(f'webhook "{w.get("name")}"' in failure for w in c.get("webhooks") or ())
        ]
        if hooks:
            summary = f"Bring the server of {hooks[0]} back. If it was removed for good, its owner deletes that configuration, too"
            advice = Fix(summary, (get(hooks[0].lower(), o="yaml"),), EMPTYING_RISK)
        return assessment.finding(
            f"{case.label} is not deleted: its content cannot be: {failure}", advice, [*hooks, case]
        )
    finalizer = next(iter(finalizers))
    labels = [label_of(o) for o in held if finalizer in o["metadata"]["finalizers"]]
    keeper = finalizer_owner(case.evidence, finalizer)
    assessment = Assessment()
    if message:
        assessment.proves(message, f"{case.label} condition NamespaceFinalizersRemaining")
    for obj in held[:2]:
        label = label_of(obj)
        assessment.proves(
            f"{label} has the finalizer(s) {', '.join(obj['metadata']['finalizers'])}", f"{label} metadata.finalizers"
        )
    summary, commands = _summary(keeper), keeper.fix.steps
    state = keeper.text
    if keeper.down is None and (failed := _failed_clean_up(case, held)) is not None:
        assessment.suggests(failed.message, "event", failed.last)
        state = f"its controller fails to clean up: {failed.message}"
        summary = "Remove the reason that its controller names: it then cleans up, and removes the finalizer"
        commands = ()
    else:
        assessment.notes(keeper.text)
    what = some(labels, 1) or "something in it"
    left = _true(case, "NamespaceContentRemaining")
    show = (
        get(",".join(remaining_resources(case.obj)) or "all", n=case.name)
        if left
        else get("namespace", case.name, o="yaml")
    )
    sentence = f"{case.label} is not deleted: finalizer {finalizer} keeps {what}; {state}"
    return assessment.finding(
        sentence, Fix(summary, (show, *commands), EMPTYING_RISK), [case, *labels], suspect=keeper.down
    )


def _failed_clean_up(case: Case, held: list[Obj]) -> Event | None:
    """Return the last warning about an object since its deletion: its controller is there, and says why it does not let go."""
    events = [
        e
        for o in held
        for e in case.events_of(o)
        if e.type == "Warning" and e.last >= (instant(o["metadata"]["deletionTimestamp"]) or 0)
    ]
    return max(events, key=lambda e: e.last, default=None)


def _own(case: Case, since: int) -> Hypothesis | None:
    """Find finalizers of the namespace itself. Kubernetes removes only its own."""
    meta, age = case.obj["metadata"], case.age(since)
    own = [f for f in (*(case.spec.get("finalizers") or ()), *(meta.get("finalizers") or ())) if f != "kubernetes"]
    if not own:
        if case.status.get("conditions") or case.now - since < 5 * MINUTE:
            return None
        assessment = Assessment().suggests(
            f"it has been Terminating for {age}, and its controller has reported nothing", f"{case.label} status", since
        )
        advice = Fix(
            "See whether the controller manager works: it deletes what is in a namespace",
            (
                get("lease", "kube-controller-manager", n="kube-system"),
                get("pods", n="kube-system", l="component=kube-controller-manager"),
            ),
            EMPTYING_RISK,
        )
        return assessment.finding(f"{case.label} is not processed by the controller manager", advice)
    field = "spec.finalizers" if own[0] in (case.spec.get("finalizers") or ()) else "metadata.finalizers"
    keeper = finalizer_owner(case.evidence, own[0])
    assessment = Assessment().proves(
        f"{field} has {', '.join(own)}, {age} after the deletion", f"{case.label} {field}", since
    )
    if has_condition(case.obj, "NamespaceContentRemaining", "False"):
        assessment.notes("all that was in it is gone", f"{case.label} condition NamespaceContentRemaining")
    assessment.notes(keeper.text)
    advice = Fix(_summary(keeper), (get("namespace", case.name, o="yaml"), *keeper.fix.steps), EMPTYING_RISK)
    sentence = f"{case.label} is not deleted: it has the {plural(len(own), 'finalizer')[2:]} {', '.join(own)} in {field}; {keeper.text}"
    by = keeper.down
    return assessment.finding(sentence, advice, suspect=by)


def _objects(case: Case) -> list[Obj]:
    """Return all objects that were read of the namespace."""
    return [
        o
        for resource in [*case.evidence.objects.resources()]
        for o in case.evidence.list(resource, case.name)
        if resource != "events"
    ]


LONG_HOOK = 20 * MINUTE
"""Hooks that hand over a role or drain connections are done by then. Operators allow days for those that wait for their group."""


@cause("A pod is stuck in Terminating", "deletion", "mechanism", needs=SCHEDULING)
def terminating_stuck(case: Case) -> Hypothesis | None:
    """A pod still exists after its grace period although its node answers: the kubelet cannot stop it. Or its preStop hook does not end."""
    pods = [p for p in case.in_stage("terminating") if overdue(case, p) and not p.pod["metadata"].get("finalizers")]
    pods = [p for p in pods if p.since is not None]  # a table does not tell since when
    if not pods:
        return _held_by_hook(case)
    pod = pods[0]
    age = case.age(pod.since or case.now)
    assessment = Assessment().suggests(
        f"{clause(pods, 'was')} asked to stop {age} ago, and the grace period has passed",
        f"{pod.label} metadata.deletionTimestamp",
        pod.since,
    )
    events = case.events_of(pod.pod, "FailedKillPod", "FailedUnMount", "FailedPreStopHook", "KillingFailed")
    if events:
        assessment.suggests(events[-1].message, f"event on {pod.label}", events[-1].last)
    if pod.node in case.unreachable_nodes:
        assessment.contradicts(f"its node {pod.node} does not answer: that is why")
    state = f"its node {pod.node} answers, but has not stopped the pod in {age}"
    if pod.node not in case.ready_nodes:
        assessment.missing(f"node {pod.node} was not read, so it may not answer")
        state = f"node {pod.node} has not stopped the pod in {age}"
    sentence = f"{clause(pods, 'does')} not terminate: {state}"
    summary = f"Check the kubelet of {pod.node}: an unmount may hang, or the container runtime may not answer"
    if events:
        sentence += f": {events[-1].message[-400:]}"
        if "destroy network" in events[-1].message:
            summary = f"Get the network plugin on {pod.node} to work: the kubelet tries again to release the address of the pod"
        meaning = case.meaning_of(events[-1].message)
        summary = meaning.advice if meaning is not None and meaning.is_exact and meaning.advice else summary
    advice = Fix(
        summary,
        (case.describe("pod", pod.name), describe("node", pod.node)),
        "a forced deletion only removes the object: the old processes may keep writing to the volume next to "
        "those of the new pod",
    )
    return assessment.finding(sentence, advice, pods)


def _held_by_hook(case: Case) -> Hypothesis | None:
    """Find a member that cannot be replaced because its preStop hook goes on, within a very long grace period."""
    for pod in case.in_stage("terminating") if case.kind in ("StatefulSet", "Pod") else ():
        if (
            pod.since is None
            or case.now - pod.since < LONG_HOOK
            or overdue(case, pod)
            or pod.node in case.unreachable_nodes
        ):
            continue
        for container in pod.containers:
            hook = field_at(container.get("lifecycle") or {}, "preStop", "exec").get("command") or ()
            text = " ".join(map(str, hook))
            if not text or re.fullmatch(r"(?:\S*sh -c )?\S*sleep \w+", text):
                continue
            age, grace = case.age(pod.since), human_duration(grace_period(pod.pod))
            assessment = Assessment().suggests(
                f"it was asked to stop {age} ago, and has {grace} for that",
                f"{pod.label} metadata.deletionTimestamp",
                pod.since,
            )
            sentence = f"{pod.name} does not terminate for {age}: its preStop hook seems to wait, and may do so for {grace}: {text[:300]}"
            advice = Fix(
                "See in its log what the hook waits for, and give it that: mostly other members that are ready and in sync, or room for its data. "
                "If it still moves data, let it finish",
                (case.show_logs(pod.name, container["name"]), case.show("pods", o="wide")),
                "the hook protects data that the other members do not have yet: a forced deletion skips it",
            )
            others = [p.label for p in case.unhealthy_pods if p.stage != "terminating"]
            return assessment.finding(sentence, advice, [pod], title="Its preStop hook does not end", waits_for=others)
    return None
