"""Errors in a caller's log that no phrase explains, but that are about a server: they have a word of its name, or that of its software."""

import re
from collections.abc import Callable

from quorate.diagnose.connections.calls import MAX_PODS, STILL, Call, configured_calls
from quorate.diagnose.connections.complaints import Complaint
from quorate.diagnose.connections.listening import specs_behind
from quorate.diagnose.connections.settings import containers_at_work
from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import is_ready
from quorate.model.evidence import Evidence
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import LogMessage, log_of, messages_of
from quorate.software.log_phrases import GENERAL, Phrase
from quorate.software.servers import by_name, runs_one_of, usual_ports

ERROR = lazy_regex(
    r"\b(?:\w*error|\w*exception|fail(?:ed|ure|s)?|lost|cannot|can't|could not|couldn't|unable|wasn't able|timed? ?out|unavailable|"
    r"unreachable|refused|no (?:answer|response|reply))\b|(?:\" |status[=: ]+|-> |/\S* )50[234]\b",
    re.I,
)
GENERIC = frozenset(
    [
        "service",
        "server",
        "master",
        "primary",
        "main",
        "headless",
        "cluster",
        "store",
        "storage",
        "proxy",
        "internal",
        "external",
        "public",
        "api",
        "app",
        "web",
        "http",
    ]
)
"""Words of names that stand in any log."""
SHORTEST = 4
ENDING = 2
"""So many letters may be others in the log: currency, currencies."""
HINT = Phrase("refused", "", GENERAL)


def hint_about(evidence: Evidence, workload: Obj, call: Call) -> Complaint | None:
    """Return an error that a workload's log repeats to its end and that is probably about this call; None if there is none."""
    logs = _errors(evidence, workload)
    words = _words(evidence, workload, call) if logs else set()
    # A name of several words is no word of a sentence.
    full = [rf"(?<![\w-]){re.escape(call.name)}(?![\w-])"] if "-" in call.name else []
    if not logs or not (words or full):
        return None
    mentions = re.compile("|".join([*map(re.escape, sorted(words)), *full]), re.I)
    others = {c.name for c in configured_calls(evidence, workload) if c.service is not None} - {call.name}
    names_other = re.compile(rf"(?<![\w-])(?:{'|'.join(map(re.escape, sorted(others))) or '(?!)'})(?![\w-])", re.I)
    return repeated_error(evidence, workload, lambda text: mentions.search(text) and not names_other.search(text))


def repeated_error(evidence: Evidence, workload: Obj, is_meant: Callable[[str], object]) -> Complaint | None:
    """Return such an error that no phrase explains, and that a workload's log repeats to its end."""
    for pod, container, length, errors in _errors(evidence, workload):
        found = [(i, w) for i, w in errors if is_meant(w.text)]
        if found and length - found[-1][0] <= STILL and (len(found) > 1 or not is_ready(pod)):
            last = found[-1][1]
            message = LogMessage("refused", last.text, HINT, count=len(found), at=last.at)
            return Complaint(pod["metadata"]["name"], container, message)
    return None


def _errors(evidence: Evidence, workload: Obj) -> list[tuple[Obj, str, int, list[tuple[int, LogLine]]]]:
    """Return the logs of a workload with errors that no phrase explains: pod, container, number of lines, and each error with its place."""
    key = f"unexplained errors of {workload['metadata']['uid']}"
    if key not in evidence.cache:
        logs = []
        for pod in pods_of(evidence, workload)[:MAX_PODS]:
            for container in containers_at_work(pod):
                lines = [w for w in log_of(evidence, pod, container["name"]) if not w.is_frame]
                known = {m.text for m in messages_of(evidence, pod, container["name"]) if m.named("host")}
                errors = [
                    (i, w)
                    for i, w in enumerate(lines)
                    if (w.level in ("error", "fatal") or (not w.level and ERROR.search(w.text))) and w.text not in known
                ]
                if errors:
                    logs.append((pod, container["name"], len(lines), errors))
        evidence.cache[key] = logs
    found: list[tuple[Obj, str, int, list[tuple[int, LogLine]]]] = evidence.cache[key]
    return found


def _words(evidence: Evidence, workload: Obj, call: Call) -> set[str]:
    """Return what a log may call the server: the words of its name that are not the caller's own, and its software."""
    own = workload["metadata"]["name"].lower()
    stems = (re.sub(r"(?<=\w)(?:service|svc|server)$", "", w) for w in re.split(r"[^a-z]+", call.name.lower()))
    words = {w for w in stems if len(w) >= SHORTEST and w not in GENERIC and w not in own}
    specs = specs_behind(evidence, call.service) if call.service is not None else []
    containers = [c for spec in specs for c in spec.get("containers") or ()]
    words |= {
        n
        for n in usual_ports()
        if n not in GENERIC and len(n) >= SHORTEST and any(runs_one_of(c, (n,)) for c in containers)
    }
    words |= {name for word in words & by_name().keys() for name in by_name()[word].server.names}
    return {w[: max(SHORTEST, len(w) - ENDING)] if len(w) > SHORTEST + ENDING else w for w in words}
