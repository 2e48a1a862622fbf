"""A CronJob is suspended and starts no runs."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.cron_runs import MAX_MISSED, CronRuns
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.kube.clock import DAY, Duration
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import time_text
from quorate.model.fix import Fix, Patch
from quorate.model.wording import plural

ID = "cronjob-suspended"
TITLE = "A CronJob is suspended"
NEEDS = ("cronjobs.batch",)
EXPLAINS = ("cronjob-not-started", "cronjob-run-unfinished")

LONG = 21 * DAY
"""A pause that nobody has ended for so long is hardly an oversight,"""
_UNNOTICED = lazy_regex(r"back-?up|dump|snapshot|renew|rotat|prune|clean", re.I)
"""except for work that is missed only when it is too late."""
_MEANT = lazy_regex(
    r"\b(?:finished|completed|done|retired|deprecated|obsolete|replaced by|superseded|no longer|not needed|kept for|for reference|one-?off|"
    r"on purpose|intentional\w*|disabled|archived|by hand|manual(?:ly)?|on demand)\b",
    re.I,
)
"""What notes at a CronJob say that need not run."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "CronJob" or not case.spec.get("suspend"):
        return None
    runs = CronRuns(case)
    if not runs.missed:
        return None
    count = f"{'more than ' if runs.missed == MAX_MISSED else ''}{plural(runs.missed, 'run')}"
    assessment = Assessment().supports(
        0.5, f"it is suspended, and {count} would have been due", f"{case.label} spec.suspend"
    )
    if runs.last is not None:
        # One that never ran may be a template for runs that people start.
        assessment.supports(
            0.3, f"it ran until {time_text(runs.last)}", f"{case.label} status.lastScheduleTime", runs.last
        )
    sentence = f"{case.label} starts no runs, because it is suspended" + (
        f"; the last one was due at {time_text(runs.last)}" if runs.last is not None else ""
    )
    late = case.spec.get("startingDeadlineSeconds") is None
    advice = Fix(
        "Whoever suspended it may have had a reason, such as a migration: ask first, then resume it",
        (Patch(case.ref, {"spec": {"suspend": False}}),),
        "without a startingDeadlineSeconds the run that was due last starts at once" if late else "",
    )
    severity: Severity = "notice" if runs.last is None or _is_on_purpose(case, case.now - runs.last) else "problem"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], severity=severity, advice=advice)


def _is_on_purpose(case: Case, pause: Duration) -> bool:
    """Whether a note says why it is suspended, or it has been for so long that somebody must want it."""
    notes = case.obj["metadata"].get("annotations") or {}
    if any(_MEANT.search(str(text)) for name, text in notes.items() if not name.startswith("kubectl.kubernetes.io/")):
        return True
    return pause > LONG and not _UNNOTICED.search(case.name)
