"""A server runs but is not ready, and refuses logins or handshakes. No Service sends it clients then: it refuses its probe or its peers."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.logged_problems import (
    LoggedProblem,
    assess,
    log_command,
    logged_problems,
    state_of_pods,
    title_of,
)
from quorate.diagnose.probing import find_flaw, probe_of
from quorate.diagnose.start_work import unfinished_work
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.fix import Fix
from quorate.model.logs.messages import log_of, messages_of
from quorate.model.pod_state import PodState
from quorate.software.configuration import says
from quorate.software.entry import catalogue
from quorate.software.servers import runs_one_of

LOGINS, HANDSHAKES = ("login-denied", "auth-method"), ("certificate", "tls-mismatch")
UNANSWERED = lazy_regex(r"connection refused|no route to host|timed out|timeout|deadline exceeded", re.I)
"""What a probe says that has not got as far as being refused."""
LAST = 3
"""So many other messages may follow a refusal that goes on."""

_LOGIN = (
    "See in its log who is refused: its readiness probe, or another member. Give that one the user and password that the data of the server has: "
    "most servers keep those of their first start",
    "a new volume would lose the data: do not delete the claim for this",
)
_HANDSHAKE = (
    "See in its log who is refused: its readiness probe, or another member. Both sides have to speak TLS or neither, with certificates that are "
    "valid for the names in use and come from an authority that the other trusts",
    "do not turn the verification off: then anybody can answer in the server's place",
)


def refusing_server(case: Case, kinds: tuple[str, ...]) -> Hypothesis | None:
    """Return the finding for a server whose log ends with a refusal of these kinds, if nothing else says why it is not ready."""
    late = [p for p in case.in_stage("unready") if p.in_stage_for(case.now, case.startup_limit(p))]
    problem = next(filter(None, (_refusal(case, p) for p in late)), None) if not logged_problems(case) else None
    if problem is None or problem.message.kind not in kinds:
        return None
    message, is_login = problem.message, problem.message.kind in LOGINS
    title = "It refuses a login" if is_login else "Its TLS handshakes fail"
    sentence = f"{state_of_pods(problem)}: {message.meaning if message.phrase.meaning else title[0].lower() + title[1:]}: {message.text}"
    summary, risk = _LOGIN if is_login else _HANDSHAKE
    assessment = assess(case, problem)
    assessment.contradicts(0.15, "a client that calls the pod by its own address may be the one that is refused")
    advice = Fix(summary, (log_command(case, problem),), risk)
    objects = [*problem.labels, case.label]
    return assessment.finding(sentence, title=title_of(problem, title), objects=objects, advice=advice)


def _refusal(case: Case, pod: PodState) -> LoggedProblem | None:
    spec = pod.container_spec()
    messages = (m for m in messages_of(case.evidence, pod.pod, pod.container) if not m.phrase.routine)
    message = next((m for m in messages if m.kind in (*LOGINS, *HANDSHAKES)), None)
    if message is None or message.lines_after > LAST or not runs_one_of(spec, message.phrase.servers):
        return None
    if message.at is not None and pod.since is not None and message.at < pod.since:
        return None  # It still had clients then.
    asks = spec.get("readinessProbe") or {}
    command = " ".join(map(str, (asks.get("exec") or {}).get("command") or ()))
    if "tcpSocket" in asks or any(says(command, entry.health.without_login) for entry in catalogue().values()):
        return None  # Such probes fill the log of a healthy server with refusals.
    probe = probe_of(case, pod, "readiness")
    output = probe.event.message if probe is not None and probe.event is not None else ""
    if probe is not None and find_flaw(case, pod, probe) is not None:
        return None
    if UNANSWERED.search(output) or (output and meaning_of(case.evidence, output) is not None):
        return None
    if unfinished_work(log_of(case.evidence, pod.pod, pod.container)):
        return None
    return LoggedProblem([pod], pod.container, message, decides=True)
