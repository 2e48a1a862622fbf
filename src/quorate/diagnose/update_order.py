"""A corrected template must reach the broken members of a StatefulSet, and before any that serves.

A rolling update begins with the highest ordinal. Under Parallel it does so while others are down, which costs the majority; and where
readiness needs the majority, the update then never goes on. Under OrderedReady it waits instead, and the broken pods are deleted by
hand; but without `updateStrategy.rollingUpdate`, as many charts have it, they come back with the old template.
"""

from dataclasses import replace

from quorate.diagnose.case import Case, names
from quorate.diagnose.commands import changes_template, is_complete, patch_command
from quorate.diagnose.finding import Advice
from quorate.diagnose.fixing.revisions import come_back_unchanged, reached_too_late


def with_broken_first(case: Case, advice: Advice) -> Advice:
    """Take advice to change the template, here or at its source. Return it so that the broken members get the change first."""
    remedies = tuple(remedy for remedy in advice.remedies if remedy.remedy != "resources")
    if stale := come_back_unchanged(case):
        partition = _strategy_command(case, {"rollingUpdate": {"partition": 0}})
        logs = [c for c in advice.commands if c.startswith("kubectl logs")]
        summary = (
            f"{advice.summary}. Set partition 0 first: without it {names(stale)} would come back with the old template"
        )
        commands = tuple(dict.fromkeys((*logs, partition, *advice.commands)))
        return replace(advice, summary=summary, commands=commands, remedies=remedies)
    if not (broken := reached_too_late(case)):
        return advice
    first = max(case.pods, key=lambda pod: pod.ordinal)
    why = f"a rolling update would begin with {first.name}, " + (
        "which still serves" if first.stage == "ready" else "and wait for it, while it may need the others to get ready"
    )
    changes = [c for c in advice.commands if changes_template(case, c)]
    if not changes:
        how = f"Set updateStrategy OnDelete with the change, delete {names(broken)}, and set it back when all are ready"
        return replace(advice, summary=f"{advice.summary}. {how}", risk=why, remedies=remedies)
    # One line, as a diagnosis in between would no longer know the strategy to go back to.
    before = _strategy_command(case, {"type": "OnDelete", "rollingUpdate": None})
    after = (
        f"kubectl delete pod {' '.join(p.name for p in broken)} -n {case.namespace}",
        f"kubectl wait {case.resource} -n {case.namespace} --for=jsonpath='{{.status.readyReplicas}}'={case.desired} --timeout=15m",
        _strategy_command(case, {"type": "RollingUpdate", **(case.spec.get("updateStrategy") or {})}),
    )
    alternatives = ([c for c in changes if not is_complete(c)], [c for c in changes if is_complete(c)])
    lines = {group[0]: " && ".join((before, *group, *after)) for group in alternatives if group}
    return replace(
        advice,
        summary=f"{advice.summary}. The command replaces {names(broken)} first: {why}",
        commands=tuple(lines.get(c, c) for c in advice.commands if c in lines or c not in changes),
        risk="the others then restart, one after the other. If the command ends early, the updateStrategy stays OnDelete",
        remedies=remedies,
    )


def _strategy_command(case: Case, strategy: dict[str, object]) -> str:
    return patch_command(case.resource, case.namespace, {"spec": {"updateStrategy": strategy}})
