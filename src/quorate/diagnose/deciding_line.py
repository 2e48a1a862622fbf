"""Which line of a log that no phrase explains says why a program has ended: the root of a chain of exceptions, not what follows from it."""

import re
from collections.abc import Sequence

from quorate.kube.lazy_regex import lazy_regex
from quorate.model.logs.lines import LogLine

POINTER = lazy_regex(
    r"^\W*(?:https?://\S+|sudo \S.*|\^+)\W*$|\bfull (?:trace|log)\b|\bcomplete log of this run\b|for more (?:information|details)\b[^.]{0,60}$"
    r"|^tasks: top\b|^(?:finalize|run|try|see|check|please)\b.{0,80}:$|\bexit(?:ed|ing)? (?:with )?(?:status|code|\d)|^\W*(?:ELIFECYCLE|errno|code|syscall)\b",
    re.I,
)
"""Lines that only say where to read more, or how the process ended."""
VAGUE = lazy_regex(
    r"\b(?:see|check|read|look at)\b.{0,40}\b(?:above|below|trace|root cause|logs?)\b|\b(?:an|some|unexpected|unknown|internal) error (?:has )?occurr?ed\b[^:]{0,60}:?$"
    r"|:$|(?:start\w*|init\w*|boot\w*|process|worker|engine|command|task)\b.{0,30}\b(?:failed|aborted|crashed|died)\W*$"
    r"|^(?:\S+ )?(?:failed|unable|could not|cannot) (?:to )?(?:start|initiali[sz]e|boot|run)(?: \w+){0,2}\W*$|aborted!$|caught exception|^error\W*$",
    re.I,
)
"""Lines that say that something failed, but not why."""
ROOT = lazy_regex(r"^\s*Caused by: |^Uncaught\b|^panic: |^PHP Fatal error")
THROWN = lazy_regex(
    r"(?:^|[\]|>:] ?)[\w.$\\:]*(?:Error|Exception|Exit|Interrupt|Fault|OutOfRange|NotFound)\b(?: \[\w+\])?: |\((?:\w+::)*\w*(?:Error|Exception)\)$"
)
"""How runtimes begin, or Ruby ends, the message of an exception."""
PANICKED = lazy_regex(r"panicked at \S+:\d+:\d+:$")
"""Rust writes the message of a panic below."""
CONTRAST = lazy_regex(
    r"\bexpected\b.+\b(?:but|got|found|instead)\b|\bbecause\b|\brequires?\b|\bmust\b|\bnot (?:allowed|supported|valid)\b",
    re.I,
)
"""Words with which a message says what should be otherwise."""
COMPLAINT = lazy_regex(
    r"\b(?:fatal|error|exception|fail\w*|denied|cannot|can't|unable|invalid|refus\w+|missing|unknown)\b", re.I
)
MAX_LINES = 80


def deciding_line(lines: Sequence[LogLine]) -> str:
    """Return the message that says most about why the program has ended, the last of equals; "" if none says anything."""
    messages = [w for w in lines if not w.is_frame and w.text.strip()][-MAX_LINES:]
    best, found = 0, ""
    for i, line in enumerate(messages):
        weight = _weight(line, messages[i - 1].text if i else "")
        if weight and weight >= best:
            best, found = weight, line.text
    return found


def _weight(line: LogLine, before: str) -> int:
    text = line.text
    if POINTER.search(text):
        return 0
    if VAGUE.search(text):
        return 1 if COMPLAINT.search(text) else 0
    if PANICKED.search(before) or ROOT.search(text):
        return 5
    # Of exceptions that follow from each other, and of an error and its message, the last specific one counts.
    weight = 4 if THROWN.search(text) or (CONTRAST.search(text) and VAGUE.search(before)) else 0
    return weight or (
        3 if line.level in ("fatal", "error") else 2 if COMPLAINT.search(text) or CONTRAST.search(text) else 0
    )
