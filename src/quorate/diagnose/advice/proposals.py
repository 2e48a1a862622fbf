"""Turn the proposals of advice into actions. The words of one are printed only if the gate allows its actions."""

from collections.abc import Sequence
from dataclasses import replace
from typing import assert_never

from quorate.checks.misconfigurations import can_guard
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.members import leaders_last
from quorate.kube.budgets import is_healthy
from quorate.kube.objects import controller_of
from quorate.model.application import Decision
from quorate.model.command import quorate
from quorate.model.disruption import ROLLED_OUT
from quorate.model.evidence import Evidence
from quorate.model.fix import (
    Action,
    Delete,
    Evict,
    Fix,
    Manual,
    ObjectRef,
    Patch,
    ProposedStep,
    Step,
    is_restart,
    restart,
    scale,
)
from quorate.model.gate import gate
from quorate.model.kubectl import command_for
from quorate.model.pod_state import PodState
from quorate.model.storage.copies import Copies
from quorate.model.wording import join_words

WAIT_FOR_THE_GROUP = "Resolve that first, then diagnose again"
KEEP_A_COPY = "Before you discard any data, snapshot or copy its volume: it may have writes that the others lack"


def with_proposals(case: Case, finding: Hypothesis, advice: Fix) -> Fix:
    """Return the advice with the words and actions of each proposal, or with why it is refused and what to do instead."""
    proposals = () if advice.withheld else advice.proposals
    advice = replace(advice, proposals=())
    for proposal in proposals:
        subject = _subject(case, finding, proposal)
        if subject is None:
            advice = _continued(
                advice, "That takes a restart of the server: ask quorate status whether it can afford one"
            )
        else:
            advice = _with_proposal(subject, _pods(subject, finding, proposal), proposal, advice)
    return replace(advice, steps=tuple(_guarded(case.evidence, step) for step in advice.steps))


def refusal_text(decision: Decision) -> str:
    """Return why the gate refuses, and what to do instead."""
    return f"{decision.reason}. {decision.remediation or WAIT_FOR_THE_GROUP}"


def _with_proposal(case: Case, pods: Sequence[PodState], proposal: ProposedStep, advice: Fix) -> Fix:
    actions = [action for action in _actions(case, pods, proposal) if not _is_among(action, advice.actions)]
    decision = gate(case.evidence, [*advice.actions, *actions])
    names = [pod.name for pod in pods]
    if not decision:
        refusal = f"{_prohibition(case, names, proposal)}: {refusal_text(decision)}"
        return _preceded(advice, refusal) if proposal.operation == "rebuild" else _continued(advice, refusal)
    if proposal.operation == "rebuild" and case.application is not None:
        sources = Copies(case.evidence, case.application).sources_for(names)
        advice = _preceded(advice, _precautions(sources, names))
    if decision.reason not in advice.risk:
        advice = replace(advice, risk="; ".join(filter(None, (advice.risk, decision.reason))))
    return replace(_continued(advice, proposal.text), steps=(*advice.steps, *actions))


def _precautions(sources: Sequence[str], rebuilt: Sequence[str]) -> str:
    """Return what precedes every rebuild. No list of phrases finds every member that is ahead, so a copy is kept."""
    order = ", one at a time" if len(rebuilt) > 1 else ""
    scope = f"Keep the data of {join_words(sources)}, and change only {join_words(rebuilt)}{order}"
    return f"{scope}. {KEEP_A_COPY}"


def _is_among(action: Manual, others: Sequence[Action]) -> bool:
    return not action.wipes and all(effect in others for effect in action.effects)


def _continued(advice: Fix, sentence: str) -> Fix:
    return replace(advice, title=f"{advice.title}. {sentence}" if advice.title else sentence)


def _preceded(advice: Fix, sentence: str) -> Fix:
    return replace(advice, title=f"{sentence}. {advice.title}" if advice.title else sentence)


def _subject(case: Case, finding: Hypothesis, proposal: ProposedStep) -> Case | None:
    """Return the workload that a proposal is about; None for a server that is not known."""
    if proposal.operation != "restart-server":
        return _case_of(case, proposal.workload) or case
    return _case_of(case, proposal.workload or finding.suspect)


def _case_of(case: Case, ref: ObjectRef | None) -> Case | None:
    if ref is None:
        return None
    if ref == case.ref:
        return case
    obj = case.evidence.get(ref.resource, ref.namespace, ref.name)
    return case.other(obj) if obj else None


def _pods(case: Case, finding: Hypothesis, proposal: ProposedStep) -> Sequence[PodState]:
    if proposal.pods:
        return [pod for pod in case.pods if pod.name in proposal.pods]
    return [pod for pod in case.pods if pod.label in finding.objects] or case.unhealthy_pods or case.pods


def _actions(case: Case, pods: Sequence[PodState], proposal: ProposedStep) -> list[Manual]:
    """Return the actions of a proposal. They are manual, since each follows a check or a repair by a person."""
    # Of pods that serve, only one goes at a time.
    going = [pod for pod in pods if not is_healthy(pod.pod)] or leaders_last(case, pods)[:1]
    has_command = proposal.has_command and not case.evidence.text
    match proposal.operation:
        case "restart-pod":
            return [
                _by_hand(case.delete_pod(pod.name), has_command=has_command and controller_of(pod.pod) is not None)
                for pod in going
            ]
        case "restart" | "restart-server" if case.kind in ROLLED_OUT:
            # A crashing container restarts anyway, and a StatefulSet's update would wait for it.
            action = replace(restart(case.ref), guarded=can_guard(case.evidence, case.ref))
            return [_by_hand(action, has_command=has_command and not case.unhealthy_pods)]
        case "restart" | "restart-server":
            return [_by_hand(case.delete_pod(pod.name)) for pod in going]
        case "stop":
            return [_by_hand(scale(_workload_of(case), 0))]
        case "rebuild":
            refs = [ObjectRef.of(pod.pod) for pod in pods] or [case.ref]
            return [Manual(ref=ref, wipes=True, effects=(Delete(ref),) if ref == refs[0] else ()) for ref in refs]
        case "drain":
            return [
                Manual(quorate("drain", pod.node) if has_command else None, effects=(Evict(ObjectRef.of(pod.pod)),))
                for pod in going[:1]
            ]
        case "delete" | "orphan":
            return [_by_hand(Delete(_workload_of(case), orphan=proposal.operation == "orphan"))]
        case _:
            assert_never(proposal.operation)


def _by_hand(action: Action, *, has_command: bool = False) -> Manual:
    return Manual(command_for(action) if has_command else None, effects=(action,))


def _workload_of(case: Case) -> ObjectRef:
    """Return the StatefulSet of a pod that is diagnosed alone, else the diagnosed object."""
    owner = controller_of(case.obj) or {}
    return case.ref_to("StatefulSet", owner["name"]) if owner.get("kind") == "StatefulSet" else case.ref


def _prohibition(case: Case, pods: Sequence[str], proposal: ProposedStep) -> str:
    match proposal.operation:
        case "restart-pod" | "drain":
            return f"Leave {join_words(pods)} in place for now"
        case "restart" | "restart-server":
            return f"Do not restart {case.label} now"
        case "stop":
            return f"Keep the replicas of {_workload_of(case).label} for now"
        case "rebuild":
            return "Discard no data yet"
        case "delete" | "orphan":
            return f"Do not delete {_workload_of(case).label} now"
        case _:
            assert_never(proposal.operation)


def _guarded(evidence: Evidence, step: Step) -> Step:
    if isinstance(step, Patch) and is_restart(step):
        return replace(step, guarded=can_guard(evidence, step.ref))
    return step
