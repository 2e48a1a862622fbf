"""Log timestamps with a month name or AM/PM, as C, Apache, Boost, Java, PHP, Redis and Node.js write them."""

from quorate.kube.clock import Instant
from quorate.kube.regexes import lazy_regex
from quorate.model.events import instant

MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
BEGINNING = 64
"""A line's timestamp is within this many characters. A later time is part of the message."""
_MONTH = f"(?P<month>{'|'.join(MONTHS)})"
_CLOCK = r"(?P<hour>\d{1,2}):(?P<rest>\d\d:\d\d)"
is_named = lazy_regex(rf"{_MONTH}|\b[AP]M\b")
STAMPS = (
    # Fri Dec 11 19:06:01 2026, and Dec 11, 2026 7:06:01 PM
    lazy_regex(
        rf"\b{_MONTH}[a-z]* +(?P<day>\d{{1,2}}),? (?:(?P<year>\d{{4}}),? )?{_CLOCK}(?:\.\d+)?(?: (?P<half>[AP]M))?(?: (?P<year_after>\d{{4}}))?"
    ),
    # 11/Dec/2026:19:06:01 +0000, 11-Dec-2026 19:06:01 and 11 Dec 2026 19:06:01
    lazy_regex(rf"\b(?P<day>\d{{1,2}})[-/ ]{_MONTH}[-/ ](?P<year>\d{{4}})[ :T]{_CLOCK}(?: (?P<zone>[+-]\d{{4}}))?"),
    # 2026-Dec-11 19:06:01
    lazy_regex(rf"\b(?P<year>\d{{4}})-{_MONTH}-(?P<day>\d\d) {_CLOCK}"),
    # 12/11/2026, 7:06:01 PM, as Node.js writes it for the United States
    lazy_regex(rf"\b(?P<number>\d{{1,2}})/(?P<day>\d{{1,2}})/(?P<year>\d{{4}}),? {_CLOCK} (?P<half>[AP]M)\b"),
)


def named_time(line: str) -> Instant | None:
    """Return the time at the beginning of a line if it names the month or AM/PM, and has a year; else None.

    Without a zone it is UTC.
    """
    beginning = line[:BEGINNING]
    if is_named.search(beginning) is None:
        return None
    found = next((m.groupdict() for stamp in STAMPS if (m := stamp.search(beginning))), {})
    year = found.get("year") or found.get("year_after")
    if not year:
        return None
    hour = int(found["hour"])
    if half := found.get("half"):
        hour = hour % 12 + (12 if half == "PM" else 0)
    zone = f"{z[:3]}:{z[3:]}" if (z := found.get("zone")) else "Z"
    month = int(found.get("number") or MONTHS.index(found["month"]) + 1)
    return instant(f"{year}-{month:02}-{int(found['day']):02}T{hour:02}:{found['rest']}{zone}")
