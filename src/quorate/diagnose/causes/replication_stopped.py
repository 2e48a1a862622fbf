"""A copy of a database no longer follows its primary: it runs and answers, but with old data."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import advice_of, assess, log_command, logged, state_of_pods
from quorate.model.wording import verb

ID = "replication-stopped"
TITLE = "A copy no longer follows its primary"
NEEDS = ("pods",)
EXPLAINS = ("not-ready", "slow-start", "crash-application", "logged-error", "progress-deadline", "login-refused")


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "left-behind")
    if problem is None:
        return None
    runs = f"{names(problem.pods)} {verb(problem.pods, 'runs' if problem.is_running else 'crashes')}"
    state = f"{runs}, but does not follow its primary" if problem.first.stage != "unseen" else state_of_pods(problem)
    sentence = f"{state}: {problem.message.meaning}: {problem.message.text}"
    advice = advice_of(
        problem,
        "Build the copy again from its primary, and let clients read from the primary until then",
        log_command(case, problem),
        risk="make sure that the primary has all data that counts",
    )
    return assess(case, problem).finding(ID, TITLE, sentence, objects=[*problem.labels, case.label], advice=advice)
