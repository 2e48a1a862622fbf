"""When a text was printed."""

import re
from collections.abc import Iterable

from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import parse_time
from quorate.sources.kubectl_text.blocks import Block
from quorate.sources.kubectl_text.times import described_time, parse_age, times_in

_STARTED = lazy_regex(r"^Start Time:\s+(.*)$", re.M)
_SCHEDULED = lazy_regex(r"^\s+Normal\s+Scheduled\s+(\S+)\s+default-scheduler", re.M)


def printing_time(text: str, found: Iterable[Block], written: Instant) -> Instant:
    """Return when the text was printed: by a moment that it gives as a time and as an age, else not before any time in it."""
    latest = max((at for at in times_in(text) if at <= written + 24 * HOUR), default=0)
    by_age, precision = max((_by_age(block) for block in found if block.form == "description"), default=(0, 0))
    if by_age and not by_age <= written <= by_age + precision:
        return max(by_age, latest)
    return written if not latest or latest <= written <= latest + HOUR else latest


def _by_age(block: Block) -> tuple[Instant, Duration]:
    """Return the time of a pod's description and its precision: it was scheduled about when the kubelet started it."""
    text = block.text
    start, scheduled = _STARTED.search(text), _SCHEDULED.search(text)
    begun = described_time(start[1]) if start is not None else None
    age = parse_age(scheduled[1]) if scheduled is not None else None
    if begun is None or age is None:
        return 0, 0
    return parse_time(begun) + age, HOUR if age >= 8 * HOUR else MINUTE if age >= 10 * MINUTE else 2 * SECOND
