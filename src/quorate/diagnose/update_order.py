"""A corrected template must reach the broken members of a StatefulSet, and before any that serves.

A rolling update begins with the highest ordinal. Under Parallel it does so while others are down, which costs the majority; and where
readiness needs the majority, the update then never goes on. Under OrderedReady it waits instead, and the broken pods are deleted by
hand; but without `updateStrategy.rollingUpdate`, as many charts have it, they come back with the old template.
"""

from dataclasses import replace

from quorate.diagnose.case import Case, names
from quorate.diagnose.fixing.revisions import come_back_unchanged, reached_too_late
from quorate.diagnose.steps import corrects_template, is_complete, logs_first
from quorate.kube.clock import MINUTE
from quorate.model.fix import Action, Chain, Delete, Fix, ObjectRef, Patch, Step, Wait


def with_broken_first(case: Case, advice: Fix) -> Fix:
    """Take advice to change the template, here or at its source. Return it so that the broken members get the change first."""
    remedies = tuple(remedy for remedy in advice.remedies if remedy.name != "resources")
    if stale := come_back_unchanged(case):
        partition = _strategy_command(case, {"rollingUpdate": {"partition": 0}})

        summary = (
            f"{advice.title}. Set partition 0 first: without it {names(stale)} would come back with the old template"
        )
        commands = logs_first((partition, *advice.steps))
        return replace(advice, title=summary, steps=commands, remedies=remedies)
    if not (broken := reached_too_late(case)):
        return advice
    first = max(case.pods, key=lambda pod: pod.ordinal)
    why = f"a rolling update would begin with {first.name}, " + (
        "which still serves" if first.stage == "ready" else "and wait for it, while it may need the others to get ready"
    )
    changes = [c for c in advice.steps if isinstance(c, Patch) and corrects_template(case, c)]
    if not changes:
        how = f"Set updateStrategy OnDelete with the change, delete {names(broken)}, and set it back when all are ready"
        return replace(advice, title=f"{advice.title}. {how}", risk=why, remedies=remedies)
    # One line, as a diagnosis in between would no longer know the strategy to go back to.
    before = _strategy_command(case, {"type": "OnDelete", "rollingUpdate": None})
    after: tuple[Action, ...] = (
        *(Delete(ObjectRef.of(p.pod)) for p in broken),
        Wait(case.ref, "ready", within=15 * MINUTE, replicas=case.desired),
        _strategy_command(case, {"type": "RollingUpdate", **(case.spec.get("updateStrategy") or {})}),
    )
    alternatives = ([c for c in changes if not is_complete(c)], [c for c in changes if is_complete(c)])
    lines: dict[Step, Step] = {group[0]: Chain((before, *group, *after)) for group in alternatives if group}
    return replace(
        advice,
        title=f"{advice.title}. The command replaces {names(broken)} first: {why}",
        steps=tuple(lines.get(c, c) for c in advice.steps if c in lines or c not in changes),
        risk="the others then restart, one after the other. If the command ends early, the updateStrategy stays OnDelete",
        remedies=remedies,
    )


def _strategy_command(case: Case, strategy: dict[str, object]) -> Patch:
    return Patch(case.ref, {"spec": {"updateStrategy": strategy}})
