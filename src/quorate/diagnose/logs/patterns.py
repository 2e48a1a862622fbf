"""Logs folded into patterns: lines that differ only in their values are one, with a count, times and a severity.

This follows Drain (He et al., ICWS 2017): mask what is surely a value, then join lines of one length that mostly agree.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.clock import Duration, Instant
from quorate.kube.objects import uid_of
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence
from quorate.model.logs.lines import KNOWN_LINES, Level, LogLine
from quorate.model.logs.messages import log_of, longest_gap

VALUE = "<*>"
SIMILAR = 0.8
"""The share of words that lines of one pattern have in common. Drain's 0.4 would join "login ok" and "login failed"."""
MAX_CANDIDATES = 50
"""A line is compared with so many patterns of its length and first word, which bounds the work on a log without repeats."""
_VALUE = lazy_regex(r"(?<![\w-])(?!(?:[45]\d\d)\b(?![.:]\d|\s?m?s\b))[\w.:/-]*?\d[\w.:/-]*")
"""A word with a digit. An HTTP status of failure is no value: it sets a request apart from those that were served."""
_FAILURE = lazy_regex(
    r"(?i)\b(?:fatal|panic\w*|\w*errors?|\w*exception|fail(?:s|ed|ing|ure)?|denied|cannot|can't|could not|couldn't|unable|invalid"
    r"|refus(?:ed|es|ing)|reject(?:ed|ing)|timed out|abort(?:ed|ing)|corrupt\w*|giving up|unreachable|unavailable)\b"
    r"(?![\"']?\s*[=:]\s*[\"']?(?:0|false|null|nil|none|<nil>)(?![\w.]))(?<!\b0 errors)(?<!\b0 failed)(?<!\bno errors)"
)
_SERVER_ERROR = lazy_regex(
    r'\b(?:GET|POST|PUT|PATCH|DELETE) /\S*(?: HTTP/[\d.]+)?"? (?:-> )?50\d\b|\bstatus(?:_?[cC]ode)?=50\d\b'
)
"""A line of an access log is an error by its status, whatever its level."""


@dataclass(frozen=True, slots=True)
class Pattern:
    """Lines of one form.

    template     their words, with VALUE where they differ
    line         the last of them
    level        the severity that they state. Where they state none, "error" if their words report a failure
    first, last  the positions of the first and the last among the messages of the log, from 0
    gap          the longest recent pause between two of them
    after        how many messages follow the last
    """

    template: tuple[str, ...]
    line: LogLine
    level: Level
    count: int
    first: int
    last: int
    first_at: Instant | None
    last_at: Instant | None
    gap: Duration = 0
    after: int = 0

    @property
    def text(self) -> str:
        return self.line.quoted

    @property
    def is_error(self) -> bool:
        return self.level in ("fatal", "error")


def fold(lines: Iterable[LogLine]) -> list[Pattern]:
    """Return the patterns of a log without its stack frames, in the order of their last lines."""
    groups: dict[tuple[object, ...], list[int]] = {}
    known: dict[tuple[tuple[str, ...], Level], int] = {}
    found: list[Pattern] = []
    messages = [line for line in lines if not line.is_frame and line.text]
    for position, line in enumerate(messages):
        words, level = form = _form(line.text, "error" if _SERVER_ERROR.search(line.quoted) else line.level)
        if form not in known:
            group = groups.setdefault((len(words), words[:1], level), [])
            alike = (i for i in group[-MAX_CANDIDATES:] if _are_alike(found[i].template, words))
            known[form] = next(alike, len(found))
            if known[form] == len(found):
                group.append(len(found))
                found.append(Pattern(words, line, level, 0, position, position, line.at, line.at))
        old = found[known[form]]
        template = tuple(a if a == b else VALUE for a, b in zip(old.template, words, strict=True))
        found[known[form]] = Pattern(
            template,
            line,
            level,
            old.count + 1,
            old.first,
            position,
            old.first_at,
            line.at or old.last_at,
            longest_gap(old.gap, old.last_at, line.at),
        )
    return sorted((replace(p, after=len(messages) - 1 - p.last) for p in found), key=lambda p: p.last)


def patterns_of(evidence: Evidence, pod: Obj, container: str) -> Sequence[Pattern]:
    """Return the patterns in the most informative log of a container: that of its last crash, else the current one."""
    key = fold, uid_of(pod), container
    if key not in evidence.cache:
        evidence.cache[key] = fold(log_of(evidence, pod, container))
    found: Sequence[Pattern] = evidence.cache[key]
    return found


def is_among(text: str, patterns: Iterable[Pattern]) -> bool:
    """Whether a line has one of these patterns."""
    return any(_are_alike(_form(text, "")[0], p.template) for p in patterns)


@lru_cache(maxsize=KNOWN_LINES)
def _form(text: str, level: Level) -> tuple[tuple[str, ...], Level]:
    return tuple(_VALUE.sub(VALUE, text[:400]).split()), level or ("error" if _FAILURE.search(text) else "")


def _are_alike(one: Sequence[str], other: Sequence[str]) -> bool:
    return len(one) == len(other) and sum(a == b for a, b in zip(one, other, strict=True)) >= SIMILAR * len(one)
