"""Threads of an application wait for each other's locks, and so for ever."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import assess, log_command, logged, state_of_pods
from quorate.diagnose.stack_frames import own_frame
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.fix import Fix, restart
from quorate.model.logs.messages import log_of

ID = "threads-deadlocked"
TITLE = "Its threads wait for each other"
NEEDS = ("pods",)
EXPLAINS = (
    "logged-error",
    "requests-fail",
    "service-degraded",
    "not-ready",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "crash-application",
    "crash-signal",
    "connections-leaked",
    "limit-reached",
    "progress-deadline",
)

HELD = lazy_regex(r'which is held by "([^"]+)"')


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "deadlock")
    if problem is None:
        return None
    assessment, lines = assess(case, problem), log_of(case.evidence, problem.first.pod, problem.container)
    threads = list(dict.fromkeys(m[1] for line in lines if (m := HELD.search(line.text))))
    if threads:
        assessment.supports(0.5, f"each holds a lock that the next one wants: {', '.join(threads[:5])}", problem.where)
    stacks = next((w.text for w in lines if w.text.startswith("Java stack information for the threads")), "")
    thread = next((w.text for w in lines if threads and w.text.startswith(f'"{threads[0]}":')), "")
    place = own_frame(lines, thread) or own_frame(lines, stacks)
    who = f"threads {' and '.join(threads[:2])}" if threads else "its threads"
    at = f", in {place}" if place else ""
    advice = Fix(
        f"Restart it: a deadlock does not end by itself. Its developers should take the locks in the same order everywhere{at}",
        (restart(case.ref),) if case.kind in ROLLED_OUT else (log_command(case, problem),),
        "keep the thread dump in its log before the restart",
    )
    sentence = f"{state_of_pods(problem)}: {who} wait for each other for ever{at}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, *problem.labels], advice=advice)
