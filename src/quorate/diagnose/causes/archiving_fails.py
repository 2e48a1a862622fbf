"""A database cannot store its write-ahead log in the archive: it keeps all of it, until its volume is full."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import advice_of, assess, log_command, logged
from quorate.model.wording import verb

ID = "archiving-fails"
TITLE = "A database cannot archive its write-ahead log"
NEEDS = ("pods",)
EXPLAINS = (
    "volume-full",
    "file-missing",
    "logged-error",
    "not-ready",
    "crash-application",
    "crash-signal",
    "progress-deadline",
)


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "archive")
    if problem is None:
        return None
    assessment, full = assess(case, problem), logged(case, "disk-full")
    fills = ""
    if full is not None:
        assessment.supports(0.6, f"its volume is full, too: {full.message.text[:200]}", full.where, full.message.since)
        fills = ", which has filled its volume"
    sentence = f"{names(problem.pods)} {verb(problem.pods, 'cannot')} archive the write-ahead log{fills}: {problem.message.text}"
    advice = advice_of(
        problem,
        "Let it write to its archive again: correct the access, address or command that the message is about. The log is then removed "
        f"by itself{'. Expand the claim if the database needs room before that' if full is not None else ''}",
        log_command(case, problem),
        risk="delete no files in pg_wal, and do not switch archiving off: the database or its backups would be lost",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[*problem.labels, case.label], advice=advice)
