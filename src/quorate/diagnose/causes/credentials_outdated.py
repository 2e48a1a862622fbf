"""A workload still has a key or password that was changed since it has started, and the other side has the new one.

Variables are read when a container starts, and most programs read files with keys only then, too.
"""

from collections.abc import Iterable

from quorate.diagnose.called_server import server_of
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, assess, log_command, logged, state_of_pods
from quorate.diagnose.shared_credentials import credentials_of
from quorate.diagnose.target import workloads
from quorate.diagnose.volatile_data import volatile_place
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.times import human_duration
from quorate.model.events import instant
from quorate.model.fix import Fix, restart
from quorate.software.servers import has_data

ID = "credentials-outdated"
TITLE = "It still has a key or password that has changed since it started"
NEEDS = ("pods", "services", "configmaps")
EXPLAINS = ("login-refused", "logged-error", "requests-fail", "service-degraded", "not-ready", "crash-application")


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "signature", "login-denied")
    if problem is None:
        return None
    is_token = problem.message.kind == "signature"
    server = None if is_token else server_of(case, problem.message)
    if not is_token and (server is None or server["kind"] not in ROLLED_OUT or server is case.obj):
        return None
    # A database takes the password of its settings only if it begins without data.
    newer = None if server is None else Case(case.evidence, server)
    if newer is not None and not all(volatile_place(p) for p in newer.in_stage("ready")):
        return None
    others = [newer] if newer is not None else _neighbours(case)
    for source in credentials_of(case.evidence, case.obj, keys=is_token):
        users = [o for o in others if source in credentials_of(case.evidence, o.obj, keys=is_token)]
        latest = max(users, key=lambda u: _started(u) or 0, default=None)
        first, since = problem.message.first_at, _started(latest) if latest is not None else None
        began_then = first is None or since is None or first >= since - MINUTE
        if latest is not None and began_then and _is_older(case, latest):
            return _finding(case, problem, source, latest)
    if not is_token:
        return None
    advice = Fix(
        "Compare the key with which the tokens are signed with the one that checks them, and restart whoever has read it before it was changed",
        (log_command(case, problem),),
    )
    return assess(case, problem).finding(
        ID,
        "It refuses tokens that were signed with another key",
        f"{_refusal(problem)}: {problem.message.text[:300]}",
        objects=[*problem.labels, case.label],
        advice=advice,
    )


def _refusal(problem: LoggedProblem) -> str:
    what = (
        "it refuses tokens, as they were signed with another key"
        if problem.message.kind == "signature"
        else "its login is refused"
    )
    return f"{state_of_pods(problem)}: {what}"


def _finding(case: Case, problem: LoggedProblem, source: str, newer: Case) -> Hypothesis | None:
    since, is_token = _started(newer), problem.message.kind == "signature"
    users = [u for u in (case, *_neighbours(case)) if source in credentials_of(case.evidence, u.obj, keys=is_token)]
    older = [u for u in users if u.obj is not newer.obj and _is_older(u, newer) and not _is_database(u)]
    if not older:
        return None
    started = f"{newer.label} has started later{f', {human_duration(case.now - since)} ago' if since else ''}"
    assessment = assess(case, problem)
    assessment.supports(0.75, f"{_names(older)} and {newer.label} take it from {source}; {started}", newer.label, since)
    advice = Fix(
        f"If {source} was changed, restart all that still have what it said before",
        tuple(restart(u.ref) for u in older),
        "tokens that were signed with the old key are no longer valid" if is_token else "",
    )
    return assessment.finding(
        ID,
        TITLE,
        f"{_refusal(problem)}: {problem.message.text[:300]}. {started}, and has read {source} again",
        objects=[source, *problem.labels, case.label, newer.label],
        advice=advice,
    )


def _is_database(case: Case) -> bool:
    """Whether it runs a server with data: a new start does not give that another password, and may cost what no volume keeps."""
    containers = (case.template.get("spec") or {}).get("containers") or ()
    return any(has_data(c) for c in containers)


def _names(users: Iterable[Case]) -> str:
    return ", ".join(u.label for u in users)


def _neighbours(case: Case) -> list[Case]:
    found = (Case(case.evidence, w) for w in workloads(case.evidence, case.namespace) if w is not case.obj)
    return [c for c in found if c.kind in ROLLED_OUT]


def _is_older(case: Case, newer: Case) -> bool:
    """Whether a workload has started well before another one: those that start together have read the same."""
    ours, theirs = _started(case), _started(newer)
    return ours is not None and theirs is not None and theirs - ours > 10 * MINUTE


def _started(case: Case) -> Instant | None:
    """Return when the last of its containers has started."""
    return max((t for p in case.pods for t in _starts(p.pod)), default=None)


def _starts(pod: Obj) -> Iterable[Instant]:
    for status in (pod.get("status") or {}).get("containerStatuses") or ():
        at = instant(((status.get("state") or {}).get("running") or {}).get("startedAt"))
        if at is not None:
            yield at
