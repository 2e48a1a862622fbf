"""Advice passes the gate: a corrected template reaches the broken members first, and what would cost the quorum is withheld.

A rolling update begins with the highest ordinal. Under Parallel it does so while others are down, which costs the quorum; and where
readiness needs the quorum, the update then never goes on. Under OrderedReady it waits instead, and the broken pods are deleted by
hand; but without `updateStrategy.rollingUpdate`, as many charts have it, they come back with the old template.
"""

from dataclasses import replace

from quorate.diagnose.advice.steps import is_complete, logs_first
from quorate.diagnose.case import Case, names
from quorate.diagnose.rollouts import broken_members, come_back_unchanged, reached_too_late, update_decision
from quorate.kube.clock import MINUTE
from quorate.model.command import Command
from quorate.model.disruption import gate
from quorate.model.evidence import Evidence
from quorate.model.fix import Action, Chain, Delete, Fix, ObjectRef, Patch, Step, Wait, changes_template


def gated(case: Case, advice: Fix, is_update: bool, is_problem: bool) -> Fix:
    """Return advice that may be followed now. `is_update`: it changes the pod template, here or at its source."""
    changes = [
        step for step in advice.steps if isinstance(step, Patch) and step.ref == case.ref and changes_template(step)
    ]
    if is_update or changes:
        advice = _with_broken_first(case, advice, changes)
    elif is_problem and advice.title:
        advice = _with_warning(case, advice)
    return safe(case.evidence, advice)


def safe(evidence: Evidence, advice: Fix) -> Fix:
    """Return the advice if it passes the gate; else without its actions, and with the reason."""
    decision = gate(evidence, advice.actions)
    if decision:
        is_told = decision.reason in advice.risk
        return advice if is_told else replace(advice, risk="; ".join(filter(None, (advice.risk, decision.reason))))
    # Half of a fix may do harm, too.
    shown = tuple(step for step in advice.steps if isinstance(step, Command))
    title = f"{advice.title}. Not now, so no command is given: {decision.reason}"
    return replace(advice, title=title, steps=shown, remedies=(), withheld=True)


def _with_warning(case: Case, advice: Fix) -> Fix:
    """Add how the pod template may be changed now: advice in words may lead to that, whatever its cause is."""
    if case.kind != "StatefulSet" or case.ready >= case.desired or (decision := update_decision(case)):
        return advice
    broken = broken_members(case)
    how = (
        f"Set updateStrategy OnDelete before any change of the pod template, then delete {names(broken)}, and set it back when all are ready"
        if broken
        else "Do not change the pod template until all members are ready"
    )
    return replace(advice, title=f"{advice.title}. {how}: a rolling update would not wait, and {decision.reason}")


def _with_broken_first(case: Case, advice: Fix, changes: list[Patch]) -> Fix:
    """Return the advice so that the broken members get the change first. Without `changes` it is made at its source."""
    remedies = tuple(remedy for remedy in advice.remedies if remedy.name != "resources")
    if stale := come_back_unchanged(case):
        partition = _strategy(case, {"rollingUpdate": {"partition": 0}})
        title = (
            f"{advice.title}. Set partition 0 first: without it {names(stale)} would come back with the old template"
        )
        return replace(advice, title=title, steps=logs_first((partition, *advice.steps)), remedies=remedies)
    if not (broken := reached_too_late(case)):
        return advice if changes else _with_warning(case, advice)
    first = max(case.pods, key=lambda pod: pod.ordinal)
    why = f"a rolling update would begin with {first.name}, " + (
        "which still serves" if first.stage == "ready" else "and wait for it, while it may need the others to get ready"
    )
    if not changes:
        how = f"Set updateStrategy OnDelete with the change, delete {names(broken)}, and set it back when all are ready"
        return replace(advice, title=f"{advice.title}. {how}", risk=why, remedies=remedies)
    # One line, as a diagnosis in between would no longer know the strategy to go back to.
    before = _strategy(case, {"type": "OnDelete", "rollingUpdate": None})
    after: tuple[Action, ...] = (
        *(Delete(ObjectRef.of(pod.pod)) for pod in broken),
        Wait(case.ref, "ready", within=15 * MINUTE, replicas=case.desired),
        _strategy(case, {"type": "RollingUpdate", **(case.spec.get("updateStrategy") or {})}),
    )
    alternatives = ([c for c in changes if not is_complete(c)], [c for c in changes if is_complete(c)])
    lines: dict[Step, Step] = {group[0]: Chain((before, *group, *after)) for group in alternatives if group}
    return replace(
        advice,
        title=f"{advice.title}. The command replaces {names(broken)} first: {why}",
        steps=tuple(lines.get(step, step) for step in advice.steps if step in lines or step not in changes),
        risk="the others then restart, one after the other. If the command ends early, the updateStrategy stays OnDelete",
        remedies=remedies,
    )


def _strategy(case: Case, strategy: dict[str, object]) -> Patch:
    return Patch(case.ref, {"spec": {"updateStrategy": strategy}})
