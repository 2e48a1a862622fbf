"""A server of the cluster refuses requests, because its own settings allow only so many."""

import re
from collections.abc import Iterator

from quorate.diagnose.called_server import troubled_callers
from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import calls_of
from quorate.diagnose.connections.listening import servers_of
from quorate.diagnose.connections.settings import Setting, settings_of
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, assess_complaint, logged
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix, ObjectRef
from quorate.model.logs.messages import LogMessage

ID = "rate-limited"
TITLE = "A server refuses requests, as its settings allow only so many"
NEEDS = ("pods", "services", "configmaps")
EXPLAINS = ("logged-error", "server-unavailable", "requests-fail", "service-degraded", "not-ready", "crash-application")

KIND = "too-many-requests"
_WORDS = lazy_regex(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
"""The words of namespaceRPS, max_requests and API-RATE."""
_LIMITS = frozenset(("rps", "qps", "rate", "limit", "limits", "limiter", "burst", "throttle", "quota", "requests"))
_ANY = _LIMITS | {"max", "value", "per", "second", "exceeded", "error", "server", "too", "many", "config", "global"}
"""Words that say nothing of what is limited."""
_ABOUT = lazy_regex(r".{0,40}\b(?:limit|too many|throttl).{0,40}", re.I)
_NUMBER = lazy_regex(r"(\d+(?:\.\d+)?)(?:\s*(?:r?/s|/sec|rps|qps))?$")


def detect(case: Case) -> Hypothesis | None:
    """Find it at the server, and at the clients that are refused."""
    if (problem := logged(case, KIND)) is not None:
        for server in _servers(case):
            if (limit := _limit(case, server, problem.message)) is not None:
                return _finding(case, Case(case.evidence, server), problem, limit, at_client=True)
    for client, complaint in troubled_callers(case, KIND):
        if (limit := _limit(case, case.obj, complaint.message)) is not None:
            return _finding(client, case, complaint, limit, at_client=False)
    return None


def _servers(client: Case) -> Iterator[Obj]:
    for call in calls_of(client.evidence, client.obj):
        for server in servers_of(client.evidence, call.service) if call.service is not None else ():
            if server is not client.obj:
                yield server


def _limit(case: Case, server: Obj, message: LogMessage) -> Setting | None:
    """Return the lowest limit among a server's settings that is about what the message names, such as a namespace."""
    place = _ABOUT.search(message.text)
    named = _words(place[0] if place is not None else message.text[:80]) - _ANY
    found = []
    for setting in settings_of(case.evidence, server):
        words, number = _words(setting.key), _NUMBER.match(setting.value)
        if number is not None and words & _LIMITS and words & named:
            found.append((-len(words & named), float(number[1]), setting))
    return min(found, key=lambda f: f[:2])[2] if found else None


def _words(text: str) -> frozenset[str]:
    return frozenset(w.lower() for w in _WORDS.findall(text))


def _finding(
    client: Case, server: Case, problem: LoggedProblem, limit: Setting, *, at_client: bool
) -> Hypothesis | None:
    key = re.sub(r"\.value$", "", limit.key)
    place = f"{key} in {limit.place} of {limit.holder}" if key != limit.place else f"{key} of {limit.holder}"
    assessment = assess_complaint(problem).supports(0.6, f"{place} is {limit.value}", limit.holder)
    sentence = f"{server.label} refuses requests of {client.label}: {place} allows only {limit.value}: {problem.message.text[:300]}"
    kind, _, name = limit.holder.partition("/")
    command = get(kind.lower(), name, n=server.namespace, o="yaml")
    advice = Fix(
        f"Raise {place}, unless it is meant to protect the server: then let its clients ask less often",
        (command,),
        "a server that does not read its files again by itself has to be restarted then",
    )
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[limit.holder, server.label, client.label, *problem.labels],
        advice=advice,
        caused_by=ObjectRef.of(server.obj) if at_client else None,
    )
