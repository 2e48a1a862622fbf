"""`quorate resize` or `quorate rollout` has begun to change the StatefulSet and has not ended: it still runs, waits, or was interrupted."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.unfinished_change import unfinished_change
from quorate.kube.times import human_duration
from quorate.model.command import command
from quorate.model.fix import Fix

ID = "change-unfinished"
TITLE = "A change by quorate has not ended"
NEEDS = ("configmaps",)


def detect(case: Case) -> Hypothesis | None:
    change = unfinished_change(case)
    if change is None:
        return None
    age = f", begun {human_duration(case.now - change.since)} ago" if change.since is not None else ""
    assessment = Assessment().supports(
        0.9, f"{change.record} records a {change.kind} that has not ended", change.record, change.since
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
        ID,
        TITLE,
        f"a {change.kind} of {change.label} is under way or was interrupted{age}",
        objects=[case.label],
        # Beside a problem only notices are shown.
        severity="notice" if case.unhealthy_pods else "progress",
        advice=Fix(summary, (go_on,)),
    )
