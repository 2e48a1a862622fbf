"""The update strategy, and whether a partition, OnDelete or a pause holds the rollout."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal

ID = "strategy"


def observe(case: Case) -> Observation:
    read = (f"{case.resource}: spec.{'strategy' if case.kind == 'Deployment' else 'updateStrategy'}, spec.paused",)
    rolling = (case.spec.get("strategy") or case.spec.get("updateStrategy") or {}).get("rollingUpdate") or {}
    detail = ", ".join(f"{k} {v}" for k, v in rolling.items())
    lines = [f"{case.strategy}" + (f": {detail}" if detail else "")]
    signals = []
    reason = ""
    if case.kind == "StatefulSet":
        lines.append(
            f"podManagementPolicy {case.spec.get('podManagementPolicy') or 'OrderedReady'}; a StatefulSet cannot "
            "be paused"
        )
        if case.partition and case.outdated:
            reason = f"partition {case.partition} holds the pods below it"
    if case.strategy == "OnDelete" and case.outdated:
        reason = "OnDelete: pods are updated only when they are deleted"
    if case.spec.get("paused"):
        reason = "paused: nothing is rolled out, but the generation is observed all the same"
    if reason:
        lines.append(reason)
        if case.spec_changed_at is not None:
            signals.append(Signal(case.spec_changed_at, reason))
    return Observation(read, tuple(lines), tuple(signals))
