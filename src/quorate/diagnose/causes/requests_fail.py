"""An application answers requests with errors of its own: its pods are ready, and only logs tell."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import lru_cache

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import all_callers_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.model.command import kubectl, logs
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix
from quorate.model.logs.lines import LogLine, searcher
from quorate.model.logs.messages import ASIDE, is_probed, is_request, log_of, message_in, phrases_for
from quorate.software.log_phrases import built_in_files
from quorate.software.servers import runs_one_of

ID = "requests-fail"
TITLE = "The application answers with errors of its own"
NEEDS = ("pods", "services")

MAX_PODS = 2
TIMES = 2
"""A single error is what somebody typed."""
STILL = 12
"""So many other messages after the last error say that it is over."""
FEW = 3
"""One of so many errors may be of another kind."""
TELLING = 16
"""Shorter messages are found in others by chance."""
MANY = 0.2
"""With this share of its messages an error that nobody else complains about counts, too."""
THROWN = lazy_regex(
    r"\b[\w.$]*[a-z](?:Exception|Error)\b(?!\w)|\bpanic(?:ked)?\b|\bunhandled\b|\buncaught\b|\bsegfault\b", re.I
)
OF_OTHERS = lazy_regex(
    r"rpc error|RpcException|StatusRuntimeException|RpcError|https?://|HTTP\S*Pool|upstream|status code|time(?:d )?.?out|connect|socket|"
    r"broken pipe|ClientAbort|cancel|unauthori[sz]ed|forbidden|invalid (?:user|password|token|credential)|not found|validation|deprecat",
    re.I,
)
"""Errors that a server or a client of the application causes."""
NO_PAGE = lazy_regex(
    r"RoutingError|No route matches|NoRouteFound|NotFoundHttpException|Http404|NoHandlerFoundException|NoResourceFoundException|"
    r"No static resource|RouteNotFound|Cannot (?:GET|POST|HEAD) /"
)
"""Somebody asked for a page that there is not, as bots do all day."""
WRAPPED = lazy_regex(
    r"rpc error|RpcException|StatusRuntimeException|https?://|connect|refused|time(?:d )?.?out|no such host", re.I
)
"""The message of another server, passed on."""
ANSWERED = lazy_regex(
    r"\b50\d\b(?! ?m?s\b)|internal server error|server error|code = (?:Internal|Unknown)|\bINTERNAL\b|StatusCode\W+Internal",
    re.I,
)
"""How a caller says that it was answered with an error."""
PARTS = lazy_regex(r"[0-9a-f]{6,}|\d+|\"[^\"]*\"|'[^']*'", re.I)
"""What differs when the same error happens again."""
is_thrown, is_wrapped, is_answered = searcher(THROWN), searcher(WRAPPED), searcher(ANSWERED)


def detect(case: Case) -> Hypothesis | None:
    if case.kind not in WORKLOADS or case.unhealthy_pods or not case.pods:
        return None
    complaints = [text for _, text in _complaints(case)]
    for pod in case.in_stage("ready")[:MAX_PODS]:
        for container in pod.pod["spec"].get("containers") or ():
            lines = log_of(case.evidence, pod.pod, container["name"])
            if not lines or runs_one_of(container, _servers()):
                continue
            found = _repeated_to_callers(lines, complaints) or _own_error(lines)
            if found is not None:
                return _assess(case, pod.name, container["name"], *found)
    return None


@lru_cache(maxsize=1)
def _servers() -> frozenset[str]:
    return frozenset(name for file in built_in_files() for name in file.servers)


def _repeated_to_callers(lines: Sequence[LogLine], complaints: list[str]) -> tuple[LogLine, int, float] | None:
    """Return what the application says itself and its callers repeat as the error that they got: it began here."""
    messages = [w for w in lines if not w.is_frame and len(w.text) >= TELLING and not is_wrapped(w.text)]
    passed_on = [w for w in messages if any(w.text in complaint for complaint in complaints)]
    return (passed_on[-1], len(passed_on), len(passed_on) / len(messages)) if passed_on else None


def _own_error(lines: Sequence[LogLine]) -> tuple[LogLine, int, float] | None:
    """Return the last error that repeats and that no other server is the reason of, how often it happened, and its share of the log."""
    messages = [w for w in lines if not w.is_frame and not is_probed(w.text)]
    errors = [
        (i, w)
        for i, w in enumerate(messages)
        if (w.level in ("error", "fatal") or is_thrown(w.text)) and not NO_PAGE.search(w.text)
    ]
    errors = [(i, w) for i, w in errors if not ASIDE.search(w.text)]
    others = [w for _, w in errors[-STILL:] if OF_OTHERS.search(w.text) or message_in(w, phrases_for([w]))]
    # What a server does to it may be the reason of all the rest. A few errors of clients are not.
    if len(others) * FEW > len(errors[-STILL:]) or any(
        is_wrapped(w.text) or message_in(w, phrases_for([w])) for w in others
    ):
        return None
    errors = [(i, w) for i, w in errors if not OF_OTHERS.search(w.text)]
    counts = Counter(PARTS.sub("", w.text) for _, w in errors)
    repeated = [(i, w) for i, w in errors if counts[PARTS.sub("", w.text)] >= TIMES]
    if not repeated or sum(not is_request(w.text) for w in messages[repeated[-1][0] + 1 :]) > STILL:
        return None
    # The exception says more than the line of the framework above it.
    last = next((w for _, w in reversed(repeated) if is_thrown(w.text)), repeated[-1][1])
    return last, counts[PARTS.sub("", last.text)], len(repeated) / len(messages)


def _assess(case: Case, pod: str, container: str, error: LogLine, times: int, share: float) -> Hypothesis | None:
    thrown = is_thrown(error.text) is not None
    weight = (0.5 if thrown else 0.35) + (0.05 if thrown and share >= MANY else 0)
    assessment = Assessment().supports(
        weight, f"its log says {times} times: {error.text[:300]}", f"log of {pod} ({container})", error.at
    )
    for caller, text in list(_complaints(case))[:2]:
        named = any(re.search(rf"(?<![\w-]){re.escape(s['metadata']['name'])}(?![\w-])", text) for s in case.services)
        name = caller["metadata"]["name"]
        assessment.supports(0.7 if named else 0.3, f"{name} is answered with errors: {text[:200]}", f"log of {name}")
    advice = Fix(
        f"This is for the developers of {case.name}. If it began with a new version or setting, go back to the one before",
        (
            logs(pod, case.namespace, container, tail=100),
            kubectl("rollout", "history", case.resource, n=case.namespace),
        ),
    )
    return assessment.finding(
        ID,
        TITLE,
        f"{case.label} is ready, but requests fail in it: {error.text[:300]}",
        objects=[case.label, f"Pod/{pod}"],
        advice=advice,
    )


def _complaints(case: Case) -> Iterator[tuple[Obj, str]]:
    """Yield the callers that were answered with errors, with the last line that says so."""
    known: dict[str, str] = case.evidence.cache.setdefault("answered with errors", {})
    callers = {
        w["metadata"]["uid"]: w for s in case.services for w, _ in all_callers_of(case.evidence, s) if w is not case.obj
    }
    for uid, caller in callers.items():
        if uid not in known:
            known[uid] = _answered(case.evidence, caller)
        if known[uid]:
            yield caller, known[uid]


def _answered(evidence: Evidence, caller: Obj) -> str:
    """Return the last line of a caller that says that it was answered with an error; "" if there is none."""
    lines = (
        w.text
        for pod in reversed(pods_of(evidence, caller)[:MAX_PODS])
        for container in reversed(pod["spec"].get("containers") or ())
        for w in reversed(log_of(evidence, pod, container["name"]))
        if not w.is_frame and is_answered(w.text)
    )
    return next(lines, "")
