"""Advice to go back to an earlier revision."""

from quorate.diagnose.case import Case
from quorate.diagnose.fixing.revisions import revision_before_trouble, rollback_remedy, undo_patch, unhealthy_pods
from quorate.diagnose.steps import corrects_template, is_complete
from quorate.diagnose.unfinished_change import unfinished_change
from quorate.kube.times import human_duration
from quorate.model.fix import Fix, Manual, Step
from quorate.model.pod_state import SETTLED


def advice_with_rollback(case: Case, summary: str, *commands: Step, risk: str = "") -> Fix:
    """Return advice with this summary, and with a rollback as an alternative if the newest revision began the trouble."""
    to = revision_before_trouble(case)
    if to is None:
        return Fix(summary, commands, risk)
    change = unfinished_change(case)
    if change is not None:
        # It notices another template, and stops.
        others = [c for c in commands if not corrects_template(case, c)]
        return Fix(
            f"{summary}. Or take back the {change.kind} that is under way", (*others, Manual(change.go_back)), risk
        )
    summary = f"{summary}. Or go back to revision {to.number} ({to.name})"
    remedy = rollback_remedy(case)
    if remedy.name == "fix-then-delete":
        replaces = (
            "under OnDelete no pod is replaced"
            if case.strategy == "OnDelete"
            else ("an ordered StatefulSet does not replace a pod that never became ready")
        )
        summary += f", and then delete the blocking pod: {replaces}"
        risk = risk or "delete the blocking pod only after the template is correct again"
    corrected = any(corrects_template(case, c) and is_complete(c) for c in commands)
    return Fix(summary, commands if corrected else (*commands, undo_patch(case, to)), risk, (remedy,))


def caused_by_update(case: Case, pods: list[str]) -> bool:
    """Whether only pods of the newest revision are affected, an older pod is ready, and nothing speaks against the update."""
    pods_by_name = {p.name: p for p in case.pods}
    affected = [pods_by_name[n] for n in pods if n in pods_by_name]
    is_new = bool(affected) and all(case.updated(p) for p in affected)
    return is_new and any(p.stage == "ready" for p in case.outdated) and not reason_against_update(case)


def reason_against_update(case: Case) -> str:
    """Say why the newest revision did not begin the trouble, whenever it was made; "" if nothing speaks against it."""
    troubled = unhealthy_pods(case)
    old = [p for p in troubled if case.update_hash and case.hash_of(p) and not case.updated(p)]
    if old:
        return f"{old[0].name} is not of the newest revision, and has the trouble, too"
    for pod in troubled:
        if pod.was_ready and pod.since is not None and pod.since - (pod.running_since or pod.since) > SETTLED:
            ran = human_duration(pod.since - (pod.running_since or pod.since))
            return f"{pod.name} ran with the newest revision for {ran} before"
    return ""
