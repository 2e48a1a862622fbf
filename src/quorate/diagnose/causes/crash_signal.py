"""A signal ends the container: the program is faulty, or something outside kills it."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.crashes import Crash, assess, describe_exit, largest_crash, log_command
from quorate.diagnose.huge_pages import denied_huge_pages
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import logged_problems
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.side_issues import LAST_WORDS
from quorate.model.wording import verb

ID = "crash-signal"
TITLE = "A signal ends the container"
TELLS_WHY = False
NEEDS = ("pods", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "not-ready", "bootstrap-deadlock", "budget-blocks")


def _signal(crash: Crash) -> int:
    if crash.exit is None or crash.exit.reason == "OOMKilled" or crash.killed_by:
        return 0
    return crash.exit.signal or (crash.exit.code - 128 if 128 < crash.exit.code < 160 else 0)


def detect(case: Case) -> Hypothesis | None:
    crash = largest_crash(case, lambda c: _signal(c) not in (0, 9))
    if crash is None:
        return None
    if (denied := denied_huge_pages(case, crash, ID)) is not None:
        return denied
    pod, signal = crash.first, _signal(crash)
    if signal == 6 and any(
        p.decides and p.message.lines_after <= LAST_WORDS and p.first in crash.pods for p in logged_problems(case)
    ):
        return None  # A program aborts by itself, and this one has said why.
    assessment = assess(case, crash, 0.9)
    summary = {
        11: "The program accesses invalid memory: report it with a core dump. A build for another architecture fails so too",
        6: "The program aborted, perhaps after a failed assertion: its log says why",
        15: "Something outside stopped the container: look for a liveness probe, a script or a sidecar that does it",
    }.get(signal, "A signal ended the program: its log may say why")
    sentence = f"{names(crash.pods)} {verb(crash.pods, 'crashes')}: {describe_exit(crash.exit)}"
    advice = advice_with_rollback(case, summary, log_command(case, pod))
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in crash.pods], advice=advice)
