"""Trouble that only the log of a ready pod shows, in words that no phrase knows: errors that go on, and requests that became slow."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from quorate.diagnose.case import Case, per_case
from quorate.diagnose.logs.patterns import Pattern, patterns_of
from quorate.kube.clock import Instant
from quorate.kube.regexes import lazy_regex
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import ASIDE, HARMLESS, OVER, QUIET, is_probed, message_in, phrases_for
from quorate.model.pod_state import PodState
from quorate.software.log_phrases import built_in_files
from quorate.software.servers import runs_one_of

MAX_PODS = 3
"""Logs of more pods say the same."""
REPEATS = 3
STILL = 12
"""Without times, a pattern is over when so many other messages have followed."""
MOST, MANY = 0.5, 0.15
"""With this share of the messages, an error that has always been there is no noise; MANY suffices for an exception."""
OF_REQUESTS = lazy_regex(
    r"(?i)unauthori[sz]ed|\bforbidden\b|not.?found|no such (?!host|file|device)|validat|invalid (?:user|password|token|credential|input|request|e?mail|param)"
    r"|duplicate|unique.?(?:constraint|violation)|already exists|bad request|RoutingError|no route match|NoRouteFound|No\w+FoundException"
    r"|Cannot (?:GET|POST|HEAD) /|No static resource|Http404|broken pipe|ClientAbort|cancel|deprecat|declined|\b4\d\d\b(?![.:]\d| ?m?s\b)"
)
"""What single requests cause, as users and bots send them all day."""
THROWN = lazy_regex(r"\b[\w.$]*[a-z](?:Exception|Error)\b|(?i:\b(?:panic(?:ked)?|unhandled|uncaught|segfault)\b)")
DENIES = lazy_regex(
    r"(?i)\b(?:no|not|never|none|without|dropp\w+|lost|discard\w+|skipp\w+|stuck|stall\w+|blocked|waiting|retry\w*|timeout|full)\b"
)
"""Words that report trouble only in a line that has taken the place of the usual one."""


@dataclass(frozen=True, slots=True)
class LastingError:
    """An error that a ready pod repeats to the end of its log.

    share     of the messages since it began
    replaces  the line that was usual before, and has not been logged since; "" if there is none
    is_new    whether the pod had worked without it
    """

    pod: PodState
    container: str
    pattern: Pattern
    share: float
    replaces: str
    is_new: bool

    @property
    def text(self) -> str:
        return f"its log says {self.pattern.count} times: {self.pattern.text[:300]}"

    @property
    def where(self) -> str:
        return f"log of {self.pod.label} ({self.container})"

    @property
    def since(self) -> Instant | None:
        return self.pattern.first_at

    @property
    def stops_work(self) -> bool:
        """Whether it is more than noise beside work that goes on."""
        if OF_REQUESTS.search(self.pattern.line.text):
            return bool(self.replaces) and self.share >= MOST
        return bool(self.replaces) or self.is_new or self.share >= (MANY if THROWN.search(self.pattern.text) else MOST)


@per_case
def lasting_errors(case: Case) -> list[LastingError]:
    """Return the unknown errors of its ready pods, the most telling first."""
    found = [
        error
        for pod in case.in_stage("ready")[:MAX_PODS]
        for container in pod.containers
        for error in _errors_of(case, pod, container["name"], runs_one_of(container, _servers()))
    ]
    return sorted(
        found, key=lambda e: (not e.stops_work, not THROWN.search(e.pattern.text), -e.pattern.count, e.pattern.after)
    )


def _servers() -> frozenset[str]:
    return frozenset(name for file in built_in_files() for name in file.servers)


def _errors_of(case: Case, pod: PodState, container: str, is_server: bool) -> Iterator[LastingError]:
    patterns = [p for p in patterns_of(case.evidence, pod.pod, container) if not is_probed(p.text)]
    for pattern in (p for p in patterns if p.count >= REPEATS and goes_on(p, case.now)):
        before = [p for p in patterns if p.count >= REPEATS and p.first < pattern.first and not p.is_error]
        ended = [p for p in before if p.last <= pattern.first + 1]
        replaces = ended[-1].text if ended and len(ended) == len(before) else ""
        if not (pattern.is_error or (replaces and pattern.level != "info" and DENIES.search(pattern.text))):
            continue
        line = pattern.line
        known = message_in(line, phrases_for([line]))
        stands_out = known and known.phrase.routine and known.kind != HARMLESS and replaces and not is_server
        if ASIDE.search(line.text) or (known and not stands_out):
            continue
        well = sum(_count_from(p, pattern.first) for p in patterns if not p.is_error and p is not pattern)
        share = pattern.count / (pattern.count + well)
        # A database logs the mistakes of its clients, which they report themselves if they matter.
        if not is_server or (share >= MOST and not OF_REQUESTS.search(line.text)):
            is_new = any(_count_from(p, 0) - _count_from(p, pattern.first) >= 2 * REPEATS / share for p in before)
            yield LastingError(pod, container, pattern, share, replaces, is_new)


def _count_from(pattern: Pattern, position: int) -> float:
    """Estimate how many of its lines come at or after a position."""
    if pattern.first >= position or pattern.last < position:
        return pattern.count * (pattern.last >= position)
    return pattern.count * (pattern.last - position + 1) / (pattern.last - pattern.first + 1)


def goes_on(pattern: Pattern, now: Instant) -> bool:
    """Whether a pattern has not stopped: it is the end of the log, or has paused no longer than it did before."""
    if pattern.last_at is not None and pattern.gap:
        return now - pattern.last_at <= max(OVER * pattern.gap, QUIET) or pattern.after < 2
    return pattern.after <= min(STILL, OVER * (pattern.last - pattern.first + 1) / pattern.count)


SLOW, TIMES, SAMPLES = 0.5, 8, 4
"""Requests are slow if the last SAMPLES took SLOW seconds or more, and TIMES as long as those before."""


@dataclass(frozen=True, slots=True)
class Slowdown:
    """Durations in a log, in seconds."""

    usual: float
    now: float
    since: Instant | None
    where: str

    @property
    def text(self) -> str:
        return f"its requests take {_duration(self.now)}, where they took {_duration(self.usual)}"


@per_case
def slowdown_of(case: Case) -> Slowdown | None:
    """Return by how much the requests of a ready pod have become slower; None if they have not."""
    logs = ((p, c["name"]) for p in case.in_stage("ready")[:MAX_PODS] for c in p.containers)
    found = (_slowdown(case.log_of(pod, name), f"log of {pod.label} ({name})") for pod, name in logs)
    return next(filter(None, found), None)


def _slowdown(lines: Sequence[LogLine], where: str) -> Slowdown | None:
    timed = [(line.took, line.at) for line in lines if line.took is not None and not is_probed(line.text)]
    if len(timed) < 2 * SAMPLES:
        return None
    usual = _median(took for took, _ in timed[: max(SAMPLES, len(timed) // 4)])
    limit = max(SLOW, TIMES * usual)
    if min(took for took, _ in timed[-SAMPLES:]) < limit:
        return None
    slow = timed[max(i for i, (took, _) in enumerate(timed) if took < limit) + 1 :]
    return Slowdown(usual, _median(took for took, _ in slow), slow[0][1], where)


def _median(values: Iterable[float]) -> float:
    ordered = sorted(values)
    return ordered[len(ordered) // 2]


def _duration(seconds: float) -> str:
    return f"{seconds:.1f} s" if seconds >= 1 else f"{seconds * 1000:.0f} ms"
