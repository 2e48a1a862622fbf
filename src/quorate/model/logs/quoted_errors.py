"""Log errors that match no known phrase: the decisive line can be quoted, though not explained."""

import re
from collections.abc import Iterable, Sequence

from quorate.kube.regexes import lazy_regex
from quorate.model.logs.lines import LogLine, parse_lines
from quorate.model.logs.messages import HARMLESS, LogMessage, end_of, message_in, phrases_for
from quorate.software.log_phrases import GENERAL, built_in_index

_WORDS = (
    r"\b(?:\w*errors?|fail(?:ed|ure|s)?|fatal|panic|\w*exception|cannot|can't|could not|couldn't|unable|forbidden|denied|refused|exceeded"
    r"|timed out|not (?:found|allowed|permitted|safe|supported)|no such|invalid|illegal|killed|unknown|missing|must (?:be|not)|aborting)\b"
)
COMPLAINT = lazy_regex(
    _WORDS + r"|\"status\" ?: ?\"(?:red|yellow)\"|HEALTH_(?:ERR|WARN)|cluster_state:fail|CLUSTERDOWN", re.I
)
"""Words in a line that reports an error, or in the response of an unhealthy server."""
_ERROR = lazy_regex(_WORDS, re.I)
_NONE = lazy_regex(
    r"\b(?:no|0|without(?: any)?) (?:errors?|failures?)\b|\b(?:errors?|failed|failures?)[=:] ?(?:0|nil|none|null|false)\b",
    re.I,
)
"""Phrases that report the absence of errors."""
_END = lazy_regex(
    r"\b(?:exit(?:ed|ing)?|terminat\w+) (?:with )?(?:status|code)|shutting down|\bstopp(?:ed|ing)\b|\bentered FATAL state\b|\bcode=(?:exited|killed|dumped)\b|\bFailed with result\b|\bback-?off\b",
    re.I,
)
"""Consequences of an error."""
_CAUSE = lazy_regex(r"^\s*Caused by: ")
_WELL = lazy_regex(
    r"\b(?:initiali[sz]ed|started|connected|completed) successfully\b|\bsuccessfully (?:initiali[sz]ed|started|connected)\b|\b[1-9]\d* Online, 0 Offline",
    re.I,
)
"""After this, an earlier error was part of startup."""
WHOLE = 20
"""A match of this many characters within a sentence is not accidental."""
_RANKS = {"fatal": 2, "error": 1, "": 0}


def is_known(text: str) -> bool:
    """Whether a phrase explains a line of the text."""
    phrases = [p for p in built_in_index().phrases_in(text.lower()) if not p.routine]
    return any(not line.is_frame and message_in(line, phrases) is not None for line in parse_lines(text.splitlines()))


def message_within(sentence: str) -> str:
    """Return a software-specific message quoted in a sentence, with the text after it; "" if there is none."""
    for phrase in built_in_index().phrases_in(sentence.lower()):
        if (
            phrase.software == GENERAL
            or phrase.routine
            or phrase.vague
            or not phrase.meaning
            or phrase.kind == HARMLESS
        ):
            continue
        found = phrase.regex.search(sentence)
        if found is not None and len(found[0]) >= WHOLE:
            return sentence[found.start() :]
    return ""


def harmless_meaning(lines: Iterable[str]) -> str:
    """Return the meaning of the last line that looks like an error but is harmless; "" if there is none."""
    parsed = parse_lines(lines)
    harmless = [p for p in phrases_for(parsed) if p.kind == HARMLESS and p.meaning]
    found = (message_in(line, harmless) for line in reversed(parsed))
    return next((message.meaning for message in found if message is not None), "")


def deciding_error(lines: Sequence[LogLine], still: int) -> str:
    """Return the decisive error: the last cause of an exception, else the last of the worst errors; "" if there is none.

    It no longer counts if more than `still` other messages followed. An error right above it belongs to it: many
    programs say first what failed, and then in which component.
    """
    errors = {i: line for i, line in enumerate(lines) if _is_error(line)}
    phrases = [p for p in phrases_for(errors.values()) if p.kind == HARMLESS or p.over] if errors else []
    found = [
        i
        for i, line in errors.items()
        if (known := message_in(line, phrases)) is None or not _is_over(known, lines[i + 1 :])
    ]
    if not found:
        return ""
    causes = [i for i in found if _CAUSE.match(lines[i].text)]
    at = max(causes or found, key=lambda i: (_RANKS[lines[i].level], i))
    first = at - 1 if at - 1 in found and not causes else at
    later = [line for line in lines[at + 1 : end_of(lines)] if not line.is_frame]
    if len(later) > still or any(_WELL.search(line.text) for line in later):
        return ""
    return "; ".join(dict.fromkeys(line.text.strip() for line in lines[first : at + 1]))


def _is_over(message: LogMessage, later: Sequence[LogLine]) -> bool:
    """Whether there is no problem, or it is resolved."""
    ending = message.phrase.ending
    return message.kind == HARMLESS or (ending is not None and any(ending.names_in(w.text) is not None for w in later))


def _is_error(line: LogLine) -> bool:
    if line.is_frame or line.level not in _RANKS or _NONE.search(line.text) or _END.search(line.text):
        return False
    return bool(_ERROR.search(line.text)) or line.level != ""


def complaining_lines(lines: Iterable[str]) -> list[str]:
    """Return the lines that report an error."""
    return [line for line in lines if COMPLAINT.search(line)]
