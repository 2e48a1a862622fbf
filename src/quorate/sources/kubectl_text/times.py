"""Times in pasted text: kubectl prints ages ("5m32s", "3d4h"), describe prints RFC 1123 ("Thu, 24 Dec 2026 10:41:03 +0000")."""

from collections.abc import Iterator
from functools import lru_cache

from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import parse_time, time_text

UNKNOWN = "<unknown>"
"""kubectl's word for a time that it cannot tell. Stands for a deletion whose time was not printed."""
UNITS = {"y": 365 * 24 * HOUR, "d": 24 * HOUR, "h": HOUR, "m": MINUTE, "s": SECOND}
_AGE = lazy_regex(r"(?:\d+[ydhms])+$")
_PART = lazy_regex(r"(\d+)([ydhms])")
_RFC_1123 = lazy_regex(r"(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d? \w{3} \d{4} \d\d:\d\d:\d\d [+-]\d{4}")
_RFC_3339 = lazy_regex(r"\b20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:?\d\d)")


def parse_age(text: str) -> Duration | None:
    """Parse an age as kubectl prints it; None for "<unknown>" and anything else."""
    text = text.strip()
    if not _AGE.match(text) or len(text) > 20:
        return None
    return sum(int(number) * UNITS[unit] for number, unit in _PART.findall(text))


def before(now: Instant, age: str) -> str | None:
    """Return the API time of an age; None if it is not one."""
    duration = parse_age(age)
    return time_text(max(0, now - duration)) if duration is not None else None


@lru_cache(maxsize=1024)
def described_time(text: str) -> str | None:
    """Return a time of `kubectl describe` as the API writes it; None if it is none, or the zero time."""
    found = _RFC_1123.search(text)
    if found is None:
        return None
    from email.utils import parsedate_to_datetime  # few texts have such times

    try:
        at = parsedate_to_datetime(found[0])
        return time_text(parse_time(at.isoformat())) if at.year > 1970 else None
    except (ValueError, OverflowError):
        return None


def times_in(text: str) -> Iterator[Instant]:
    """Return all absolute times in a text."""
    for found in _RFC_1123.finditer(text):
        at = described_time(found[0])
        if at is not None:
            yield parse_time(at)
    for found in _RFC_3339.finditer(text):
        try:
            yield parse_time(found[0])
        except ValueError:
            continue
