"""Causes for which an eviction or a deletion does not finish."""

from dataclasses import replace

from quorate.checks import misconfigurations
from quorate.checks.finalizers import BUILT_IN, RISK, finalizer_owner, remaining_resources
from quorate.checks.misconfigurations import ALWAYS_ALLOW
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import SCHEDULING, cause
from quorate.diagnose.cluster.admission import webhooks_named
from quorate.diagnose.graph import concerned_objects
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.symptoms import overdue
from quorate.diagnose.unfinished_change import unfinished_change
from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, Budget
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import field_at, finalizers_of, label_of, name_of, spec_of, status_of
from quorate.kube.pod import grace_period, is_finished, is_terminating
from quorate.kube.regexes import lazy_regex
from quorate.kube.stateful_sets import HELD
from quorate.model.command import Command, describe, get
from quorate.model.events import REFUSED, deleted_at, instant
from quorate.model.fix import Fix, ObjectRef, Patch, Remedy
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import some, verb

REMOVED = ("karpenter.sh/disrupted", "karpenter.sh/disruption", "ToBeDeletedByClusterAutoscaler")
"""The taints with which autoscalers drain a node."""
LONG_HOOK = 20 * MINUTE
"""Hooks that hand over a role or drain connections are done by then."""
_GROUP_VERSION = lazy_regex(r"(?<![a-z0-9.-])([a-z0-9-]+(?:\.[a-z0-9-]+)+)/(v[0-9a-z]+)")
_IN_INSTANCES = lazy_regex(r"([^\s,:]+) in \d+ resource instances")


@cause(
    "A PodDisruptionBudget blocks every drain", "rollout", "mechanism", needs=("poddisruptionbudgets", "pods", "nodes")
)
def budget_blocks(case: Case) -> Hypothesis | None:
    """A PodDisruptionBudget never allows an eviction, so drains of its nodes hang."""
    if case.kind != "PodDisruptionBudget":
        return next(filter(None, (_blocks(case, budget) for budget in case.budgets)), None) or _by_count(case)
    for protected in map(case.other, concerned_objects(case.evidence, case.obj)):
        for budget in protected.budgets:
            if budget.name == case.name and (found := _blocks(protected, budget)):
                return replace(found, suspect=protected.ref if protected.unhealthy_pods else None)
    return _by_count(case)


def _blocks(case: Case, budget: Budget) -> Hypothesis | None:
    held = [p for p in case.pods if p.stage != "terminating" and _is_drained(spec_of(case.node_named(p.node) or {}))]
    fix = misconfigurations.budget_blocks(budget.obj, budget.pods)
    if fix is None and not (budget.allowed == 0 and held and case.unhealthy_pods):
        return None
    why = "even while all are ready" if budget.never_allows else f"as only {case.ready} are ready"
    assessment = Assessment(budget, case, *held).suggests(
        f"{budget.summary}: no pod may be evicted, {why}", budget.label
    )
    if held:
        assessment.suggests(
            f"{held[0].node} is drained, and {names(held)} cannot leave it", f"Node/{held[0].node} spec"
        )
    effect = f"the drain of {held[0].node} waits for it" if held else "a drain of any of its nodes will hang"
    # A member of a StatefulSet may count for its group though it is not ready.
    is_idle = case.kind == "Deployment" and held and not any(p.is_healthy for p in held)
    if is_idle and budget.obj["spec"].get("unhealthyPodEvictionPolicy") != "AlwaysAllow":
        do = f"Get {names(held)} ready, or let pods that are not ready be evicted (unhealthyPodEvictionPolicy: AlwaysAllow)"
        advice = Fix(do, (Patch(ObjectRef.of(budget.obj), ALWAYS_ALLOW),), "keep the budget: it protects ready pods")
    elif fix is None:
        do = f"Get {names(case.unhealthy_pods)} ready first: then the budget allows the next eviction"
        advice = Fix(do, (case.show("pods"),), "a weaker budget would let the drain take another member down")
    else:
        cost = "it does not serve" if case.desired in (1, case.needed) else "there is less room for another failure"
        risk, remedy = f"while one pod is down for maintenance, {cost}", Remedy("budget", budget.label)
        advice = as_advice(fix, also=". Or run one more replica", risk=risk, remedies=(remedy,))
    return assessment.finding(
        f"budget {budget.name} ({budget.summary}) allows no eviction of a pod of {case.label}: {effect}",
        advice,
        severity="problem" if held or case.desired > 1 else "notice",
        waits_for=() if budget.never_allows else [p.label for p in case.unhealthy_pods],
    )


def _is_drained(node: Obj) -> bool:
    return bool(node.get("unschedulable")) or any(t.get("key") in REMOVED for t in node.get("taints") or ())


def _by_count(case: Case) -> Hypothesis | None:
    """Judge a budget by its own count, where a table shows neither its selector nor the labels of pods."""
    refused = [e for p in case.pods for e in case.events_of(p.pod, REFUSED) if "disruption budget" in e.message]
    is_alone = case.kind == "PodDisruptionBudget" and not case.was_read("pods")
    budgets = [case.obj] if is_alone else [b for b in case.listed(BUDGETS) if refused and not b["spec"].get("selector")]
    closed = [b for b in budgets if status_of(b).get("disruptionsAllowed") == 0]
    if len(closed) != 1:
        return None
    assessment = Assessment(closed[0], case).suggests("it allows 0 disruptions", f"{label_of(closed[0])} status")
    advice = Fix(
        "If all its pods are ready, run one more replica, or set maxUnavailable to 1. Else get them ready first",
        (case.show("pods"), case.describe("pdb", name_of(closed[0]))),
        "do not evict past the budget: it protects the other members",
    )
    return assessment.finding(f"budget {name_of(closed[0])} allows no eviction now, so a drain waits", advice)


@cause("Two PodDisruptionBudgets select the same pods", "rollout", needs=("poddisruptionbudgets", "pods"))
def budgets_overlap(case: Case) -> Hypothesis | None:
    """Two PodDisruptionBudgets select the same pods, so every eviction fails with an error."""
    budgets = case.budgets
    overlap = budgets and misconfigurations.budgets_overlap(case.scope, case.pod_labels, {case.ref}, is_partial=True)
    if not overlap:
        return None
    # It deletes no budget, and leaves the pods only to one that protects them and lets them go.
    kept = next(b for b in budgets if b.obj is overlap.kept.obj)
    if overlap.fix.edits and kept.required and not kept.never_allows:
        advice = as_advice(overlap.fix, risk=f"see that {overlap.subject.name} can still be met with fewer pods")
    else:
        best = max(budgets, key=lambda b: (not b.never_allows, b.required))
        advice = Fix(
            f"Whoever owns these budgets has to decide which one the pods keep. {best.name} protects them best",
            (case.show("pdb", *(b.name for b in budgets), o="yaml"),),
            "a pod without any budget may be evicted together with its peers",
        )
    fact = f"budgets {' and '.join(b.name for b in budgets[:3])} both select the pods of {case.label}"
    assessment = Assessment(*budgets).proves(fact, f"{budgets[0].label} spec.selector")
    return assessment.finding(f"{fact}: evictions (and so drains) fail with an error", advice)


@cause("A finalizer blocks deletion", "deletion")
def finalizer_stuck(case: Case) -> Hypothesis | None:
    """An object should be gone, but a finalizer keeps it: the controller that set it has not removed it."""
    held = [
        p.pod for p in case.in_stage("terminating") if finalizers_of(p.pod) and (overdue(case, p) or is_finished(p.pod))
    ]
    # Who pastes it has waited.
    has_waited = case.now - (deleted_at(case.obj) or case.now) >= MINUTE or is_from_text(case.obj)
    if not held and has_waited and case.kind not in ("Pod", "PersistentVolumeClaim", "Namespace"):
        held = [case.obj] if is_terminating(case.obj) else []
    keeper = misconfigurations.finalizer_stuck(case.evidence, held[0]) if held else None
    if keeper is None or (keeper.finalizer == HELD and unfinished_change(case)):
        return None
    if held[0] is case.obj and case.kind != "Pod" and keeper.finalizer in BUILT_IN and case.pods:
        return None
    since, what = deleted_at(held[0]), some([label_of(obj) for obj in held], 3)
    assessment = Assessment(*held).proves(
        f"{what}: deleted, with the finalizer(s) {', '.join(finalizers_of(held[0]))}", "metadata.finalizers", since
    )
    show = case.show(ObjectRef.of(held[0]).argument, o="jsonpath={.metadata.finalizers}")
    sentence = f"{what} {verb(held, 'is')} kept by {keeper.finalizer}{case.lasting(since)}"
    return _kept(case, assessment, sentence, keeper.finalizer, held, show)


def _kept(
    case: Case, assessment: Assessment, sentence: str, finalizer: str, held: list[Obj], show: Command
) -> Hypothesis | None:
    """Say why the controller of a finalizer does not remove it. The advice never is to take it out."""
    keeper = finalizer_owner(case.evidence, finalizer)
    for event in [e for obj in held for e in case.events_of(obj) if e.warning and obj["kind"] != "Pod"][-1:]:
        sentence += f" (its last warning: {event.message})"
    is_known = keeper.controller or finalizer in BUILT_IN
    also = (
        "" if is_known else ". Only if it is gone for good, whoever knows what it guards may clean up and take it out"
    )
    advice = as_advice(keeper.fix, also=also, steps=(show, *keeper.fix.steps))
    return assessment.finding(f"{sentence}; {keeper.text}", advice, suspect=keeper.down)


@cause("A pod is shutting down within its grace period", "deletion", "symptom")
def grace_period_running(case: Case) -> Hypothesis | None:
    """Nothing is wrong: a pod is shutting down within its grace period."""
    pods = [p for p in case.in_stage("terminating") if not overdue(case, p) and p.node not in case.unreachable_nodes]
    if not pods or any(p.stage not in ("terminating", "ready", "succeeded") for p in case.pods):
        return None
    passed = f"{case.age(pods[0].since or case.now)} of {grace_period(pods[0].pod) // SECOND} s have passed"
    assessment = Assessment(*pods).proves(passed, f"{pods[0].label} metadata.deletionTimestamp", pods[0].since)
    advice = Fix(
        "Wait. A preStop hook runs within the grace period, and a database needs the time to shut down cleanly"
    )
    return assessment.finding(f"{clause(pods, 'is')} shutting down: {passed}", advice, severity="progress")


@cause("A namespace is stuck in Terminating", "deletion", "origin", needs=("namespaces", "apiservices", "pods"))
def namespace_stuck(case: Case) -> Hypothesis | None:
    """A namespace that is being deleted does not go: a finalizer, an API group that is not served, or what is left in it keeps it."""
    if case.kind != "Namespace" or not (is_terminating(case.obj) or case.status.get("phase") == "Terminating"):
        return None
    since, show = deleted_at(case.obj), get("namespace", case.name, o="yaml")
    for pod in case.evidence.list("pods", case.name):
        if (instant(pod["metadata"].get("deletionTimestamp")) or 0) >= case.now:
            sentence = f"{case.label} is on its way: {name_of(pod)} ends within its grace period"
            ending = Assessment().proves(sentence, f"{label_of(pod)} metadata.deletionTimestamp")
            return ending.finding(sentence, Fix("Wait"), title="A namespace is being deleted", severity="progress")
    waited = case.now - since if since is not None and not case.evidence.text else LONG_HOOK
    conditions = {
        c["type"]: str(c.get("message")) for c in case.status.get("conditions") or () if c.get("status") == "True"
    }
    if waited < MINUTE:
        return None
    if found := _failure(case, conditions, "Discovery", "GroupVersionParsing") or _finalizers(case, conditions):
        return found
    if (found := _failure(case, conditions, "Content")) or case.status.get("conditions") or waited < 5 * MINUTE:
        return found
    advice = Fix(
        "Its conditions name what keeps it. If it has none, see whether the controller manager works", (show,), RISK
    )
    assessment = Assessment().suggests("its status is Terminating", f"{case.label} status.phase", since)
    return assessment.finding(f"{case.label} is being deleted, and still there", advice)


def _failure(case: Case, conditions: dict[str, str], *steps: str) -> Hypothesis | None:
    """The namespace controller states what it cannot list or delete. That names an API group or a webhook."""
    message = next(filter(None, (conditions.get(f"NamespaceDeletion{step}Failure") for step in steps)), "")
    if not message:
        return None
    assessment = Assessment().proves(message, f"{case.label} status.conditions", deleted_at(case.obj))
    if "Discovery" in steps and (group := _GROUP_VERSION.search(message)):
        api = ObjectRef("APIService", "", f"{group[2]}.{group[1]}")
        do = "Bring the server of this API group back, or delete its APIService if it is gone for good"
        sentence = (
            f"{case.label} is not deleted: APIService {api.name} is not available, so its content cannot be listed"
        )
        advice = Fix(do, (describe("apiservice", api.name),), RISK)
        return assessment.finding(sentence, advice, [case, api], suspect=api)
    advice = Fix("Remove the reason that the message names", (get("namespace", case.name, o="yaml"),), RISK)
    return assessment.finding(f"{case.label} is not deleted: {message}", advice, [*webhooks_named(case, message), case])


def _finalizers(case: Case, conditions: dict[str, str]) -> Hypothesis | None:
    """Find the finalizer of what is left in the namespace, or else of the namespace itself."""
    inside = (o for resource in [*case.evidence.objects.resources()] for o in case.evidence.list(resource, case.name))
    held, message = [o for o in inside if is_terminating(o)], conditions.get("NamespaceFinalizersRemaining", "")
    of_content = [*_IN_INSTANCES.findall(message), *(f for obj in held for f in finalizers_of(obj))]
    own = [f for f in (*(case.spec.get("finalizers") or ()), *finalizers_of(case.obj)) if f != "kubernetes"]
    if not (finalizer := next(iter(of_content or own), "")):
        return None
    held = [obj for obj in held if finalizer in finalizers_of(obj)]
    what = some([label_of(obj) for obj in held], 1) or ("something in it" if of_content else "the namespace itself")
    fact, left = f"finalizer {finalizer} keeps {what}", ",".join(remaining_resources(case.obj))
    assessment = Assessment(case, *held).proves(message or fact, case.label, deleted_at(case.obj))
    show = get(left, n=case.name) if left else get("namespace", case.name, o="yaml")
    return _kept(case, assessment, f"{case.label} is not deleted: {fact}", finalizer, held, show)


@cause("A pod is stuck in Terminating", "deletion", "mechanism", needs=SCHEDULING)
def terminating_stuck(case: Case) -> Hypothesis | None:
    """A pod still exists after its grace period although its node answers: the kubelet cannot stop it. Or its preStop hook does not end."""
    ending = [p for p in case.in_stage("terminating") if p.since is not None and p.node not in case.unreachable_nodes]
    hooked = [p for p in ending if not overdue(case, p) and _waits_in_hook(case, p)]
    pods = [p for p in ending if overdue(case, p) and not finalizers_of(p.pod)] or hooked
    if not pods:
        return None
    pod, assessment = pods[0], Assessment(*pods)
    assessment.suggests(f"{pod.name} is Terminating{case.lasting(pod.since)}", pod.label, pod.since)
    why = f"node {pod.node} has not stopped it after its grace period"
    do = f"Check the kubelet of {pod.node}: an unmount, the network plugin or the container runtime may hang"
    if pod in hooked:
        why, do = "its preStop hook seems to wait", "See what the hook waits for. If it moves data, let it finish"
    for event in case.events_of(pod.pod, "FailedKillPod", "FailedUnMount", "FailedPreStopHook", "KillingFailed")[-1:]:
        assessment.suggests(event)
        why += f": {event.message[-400:]}"
    if pod.node not in case.ready_nodes:
        assessment.missing(f"node {pod.node} was not read, so it may not answer")
    risk = "a forced deletion only removes the object: its processes may keep writing beside those of the new pod"
    advice = Fix(do, (case.describe("pod", pod.name), describe("node", pod.node)), risk)
    return assessment.finding(f"{clause(pods, 'does')} not terminate: {why}", advice)


def _waits_in_hook(case: Case, pod: PodState) -> bool:
    hooks = (" ".join(field_at(c, "lifecycle", "preStop", "exec").get("command") or ()) for c in pod.containers)
    is_late = case.kind in ("StatefulSet", "Pod") and pod.in_stage_for(case.now, LONG_HOOK)
    return is_late and any(hook and "sleep" not in hook.split()[-2:] for hook in hooks)
