"""A PodDisruptionBudget never allows an eviction, so drains of its nodes hang."""

import re
from dataclasses import replace

from quorate.checks.mistakes import ALWAYS_ALLOW, ONE_UNAVAILABLE
from quorate.diagnose.case import Case, names
from quorate.diagnose.concerned import concerned_objects
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.node_states import node_states
from quorate.kube.budgets import Budget
from quorate.model.command import describe, get
from quorate.model.events import REFUSED
from quorate.model.fix import Fix, ObjectRef, Patch, Remedy
from quorate.model.pod_state import state_of
from quorate.model.wording import verb

ID = "budget-blocks"
TITLE = "A disruption budget blocks every drain"
NEEDS = ("poddisruptionbudgets.policy", "pods", "nodes")

REMOVED = ("karpenter.sh/disrupted", "karpenter.sh/disruption", "ToBeDeletedByClusterAutoscaler")


def detect(case: Case) -> Hypothesis | None:
    if case.kind == "PodDisruptionBudget":
        return _of_budget(case)
    if case.kind == "PersistentVolumeClaim":
        return None
    blocked_pods = (
        [p for p in case.pods if p.stage != "terminating" and _is_drained(case, p.node)] if case.budgets else []
    )
    for budget in case.budgets:
        none_allowed = budget.allowed == 0
        if not budget.never_allows and not (none_allowed and blocked_pods and case.unhealthy_pods):
            continue
        assessment = Assessment()
        severity: Severity = "problem"
        if budget.never_allows:
            assessment.supports(
                0.75, f"{budget.summary}: no pod may be evicted, even while all are ready", f"{budget.label} spec"
            )
            quorum = case.needed
            if case.desired <= 1 and not blocked_pods:
                severity = "notice"
            if quorum is not None and budget.required > quorum:
                assessment.supports(
                    0.2, f"its quorum is {quorum}, and the budget requires {budget.required}", f"{budget.label} spec"
                )
        else:
            assessment.supports(
                0.5,
                f"{budget.summary}, and only {case.ready} are ready: no pod may be evicted now",
                f"{budget.label} status.disruptionsAllowed",
            )
            policy = budget.obj["spec"].get("unhealthyPodEvictionPolicy") or "IfHealthyBudget"
            if policy == "IfHealthyBudget":
                assessment.supports(
                    0.3,
                    "unhealthyPodEvictionPolicy is IfHealthyBudget: pods that are not ready may not be evicted either",
                    f"{budget.label} spec",
                )
        if none_allowed and budget.never_allows:
            assessment.supports(0.3, "it allows 0 disruptions", f"{budget.label} status.disruptionsAllowed")
        if blocked_pods:
            assessment.supports(
                0.5,
                f"{blocked_pods[0].node} {'is cordoned' if blocked_pods[0].node in node_states(case.evidence).cordoned else 'is being removed'}, and {names(blocked_pods)} cannot leave it",
                f"Node/{blocked_pods[0].node} spec.unschedulable",
            )
        sentence = f"budget {budget.name} ({budget.summary}) allows no eviction of a pod of {case.label}" + (
            f": the drain of {blocked_pods[0].node} waits for it"
            if blocked_pods
            else ": a drain of any of its nodes will hang"
        )
        advice = _advice(case, budget)
        policy = budget.obj["spec"].get("unhealthyPodEvictionPolicy")
        # A member of a StatefulSet may count for its group though it is not ready.
        is_idle = case.kind == "Deployment" and blocked_pods and not any(p.is_healthy for p in blocked_pods)
        if is_idle and policy != "AlwaysAllow":
            sentence += f". With unhealthyPodEvictionPolicy: AlwaysAllow it would go on, as {names(blocked_pods)} {verb(blocked_pods, 'is')} not ready"
            advice = _let_unready_go(case, budget)
        return assessment.finding(
            ID,
            TITLE,
            sentence,
            objects=[budget.label, case.label, *(p.label for p in blocked_pods)],
            severity=severity,
            advice=advice,
            waits_for=() if budget.never_allows else [p.label for p in case.unhealthy_pods],
        )
    return _of_eviction(case)


def _is_drained(case: Case, name: str) -> bool:
    """Whether a node is cordoned, or an autoscaler removes it: these taint it instead."""
    node = case.evidence.get("nodes", "", name) or {"spec": {}}
    return name in node_states(case.evidence).cordoned or any(
        t.get("key") in REMOVED for t in node["spec"].get("taints") or ()
    )


def _of_eviction(case: Case) -> Hypothesis | None:
    """Find the budget for which kubectl could not evict a pod, where a table shows neither its selector nor the pod's labels."""
    refused = [(p, e) for p in case.pods for e in case.events_of(p.pod, REFUSED) if "disruption budget" in e.message]
    found = case.evidence.list("poddisruptionbudgets.policy", case.namespace)
    closed = [
        b for b in found if (b.get("status") or {}).get("disruptionsAllowed") == 0 and not b["spec"].get("selector")
    ]
    if not refused or len(closed) != 1:
        return None
    (pod, event), (budget,) = refused[-1], closed
    label, spec = f"PodDisruptionBudget/{budget['metadata']['name']}", budget["spec"]
    given = next((f"{k} {spec[k]}" for k in ("minAvailable", "maxUnavailable") if k in spec), "")
    family = re.compile(rf"{re.escape(re.sub(r'(-[a-z0-9]{8,10}-[a-z0-9]{5}|-[0-9]+)$', '', pod.name))}-")
    others = [
        state_of(p, case.now) for p in case.evidence.list("pods", case.namespace) if family.match(p["metadata"]["name"])
    ]
    unready = [p for p in others if p.stage != "ready"]
    assessment = Assessment().supports(0.8, event.message, "the output of the command", event.last)
    assessment.supports(0.6, f"it allows 0 disruptions ({given})", f"{label} status.disruptionsAllowed")
    if not unready:
        assessment.supports(0.3, f"all {len(others)} pods of its kind are ready", pod.label)
    sentence = f"budget {budget['metadata']['name']} ({given}) does not allow the eviction of {pod.name}" + (
        f", as {names(unready)} {'is' if len(unready) == 1 else 'are'} not ready"
        if unready
        else f", though all {len(others)} pods are ready: a drain of any of their nodes waits for ever"
    )
    change = Patch(case.ref_to("PodDisruptionBudget", budget["metadata"]["name"]), ONE_UNAVAILABLE)
    advice = Fix(
        f"Get {names(unready)} ready first: the budget then allows the eviction, and the drain goes on"
        if unready
        else "Let the budget allow one unavailable pod: the drain then goes on by itself",
        (get("pods", n=case.namespace),) if unready else (change,),
        "do not evict past the budget: it protects the other members",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[label, pod.label], advice=advice)


def _of_budget(case: Case) -> Hypothesis | None:
    """Find what a budget does to the workloads that it protects. If their pods are not ready, the cause lies there."""
    for obj in concerned_objects(case.evidence, case.obj):
        protected = Case(case.evidence, obj)
        finding = detect(protected)
        if finding is not None and case.label in finding.objects:
            by = ObjectRef(protected.kind, protected.namespace, protected.name) if protected.unhealthy_pods else None
            return replace(finding, suspect=by)
    return None if case.evidence.was_read("pods", case.namespace) else _of_budget_alone(case)


def _of_budget_alone(case: Case) -> Hypothesis | None:
    """Assess a budget whose pods were not seen, by its own count."""
    if case.status.get("disruptionsAllowed") != 0:
        return None
    given = next((f"{k} {case.spec[k]}" for k in ("minAvailable", "maxUnavailable") if k in case.spec), "")
    assessment = Assessment().supports(0.8, "it allows 0 disruptions", f"{case.label} status.disruptionsAllowed")
    advice = Fix(
        "If all its pods are ready, run one more replica, or let it allow one unavailable pod (maxUnavailable: 1). Else get them ready first",
        (get("pods", n=case.namespace), describe("pdb", case.name, n=case.namespace)),
    )
    sentence = f"budget {case.name}{f' ({given})' if given else ''} allows no eviction of a pod now, so a drain of their nodes waits"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)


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


def _advice(case: Case, budget: Budget) -> Fix:
    if not budget.never_allows:
        unhealthy = names(case.unhealthy_pods)
        if not case.ready and case.kind == "Deployment":
            return _let_unready_go(case, budget)
        return Fix(
            f"Get {unhealthy} ready first: then the budget allows the next eviction, and the drain continues",
            (get("pods", n=case.namespace),),
            "a weaker budget would let the drain take another member down while one is missing",
        )
    return Fix(
        "Run one more replica, or let the budget allow one unavailable pod"
        if case.desired > 1
        else "A single replica cannot be drained without an interruption: allow that (maxUnavailable: 1), or run more replicas",
        (Patch(case.ref_to("PodDisruptionBudget", budget.name), ONE_UNAVAILABLE),),
        "while one pod is down for maintenance, "
        + ("the other has no majority" if case.needed == case.desired else "there is less room for another failure"),
        (Remedy("budget", budget.label),),
    )
