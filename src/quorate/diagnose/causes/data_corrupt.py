"""The application cannot start with its data: it was not shut down cleanly, or the volume is damaged."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import (
    advice_of,
    assess,
    log_command,
    logged,
    sentence_of,
    state_of_pods,
    title_of,
)

ID = "data-corrupt"
TITLE = "The data on the volume is damaged"
NEEDS = ("pods",)
EXPLAINS = (
    "crash-application",
    "crash-signal",
    "not-ready",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
)


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "corrupt")
    if problem is None or logged(case, "disk-fails") is not None:
        return None  # Data that cannot be read need not be damaged.
    sentence = (
        f"{state_of_pods(problem)}: container {problem.container} cannot start with its data: {problem.message.text}"
    )
    advice = advice_of(
        problem,
        "If the application is still recovering, let it finish. If the data is damaged, copy the volume first. Then let "
        "the member fetch its data from its peers again, or restore a snapshot",
        log_command(case, problem),
        risk="with an empty volume the member has lost acknowledged writes: do this only while the others form a quorum",
    )
    return assess(case, problem).finding(
        ID, title_of(problem, TITLE), sentence_of(problem, sentence), objects=problem.labels, advice=advice
    )
