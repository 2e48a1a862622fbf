"""Weekly times such as "sat 02:00-04:00 Europe/Berlin", as Alertmanager's time intervals."""

from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex

DAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
FORM = "write it as [DAYS] [HH:MM-HH:MM] [ZONE], e.g. 'sat 02:00-04:00 Europe/Berlin'"
_MIDNIGHT = 24 * 60
_HOURS = lazy_regex(r"([01]?[0-9]|2[0-3]):([0-5][0-9])-([01]?[0-9]|2[0-3]|24(?=:00)):([0-5][0-9])")


def time_intervals(text: str) -> list[Obj]:
    """Parse days ("sat,sun", "mon-fri"), hours, or both, and a time zone; by default UTC. Raises ValueError.

    Hours that go past midnight begin on the named days. Whether the zone exists is not checked.
    """
    words = text.split()
    zone = words.pop() if words and ("/" in words[-1] or words[-1] == "UTC") else "UTC"
    hours = words.pop() if words and words[-1][0].isdigit() else ""
    if len(words) > 1 or not (words or hours):
        raise ValueError(FORM)
    days = _days(words[0]) if words else set(range(7))
    start, end = _minutes(hours) if hours else (0, _MIDNIGHT)
    if start < end:
        return [_interval(days, start, end, zone)]
    # Alertmanager refuses hours that end before they start.
    return [_interval(days, start, _MIDNIGHT, zone), _interval({(day + 1) % 7 for day in days}, 0, end, zone)]


def _days(text: str) -> set[int]:
    days: set[int] = set()
    for part in text.split(","):
        first, dash, last = part.partition("-")
        start, end = _day(first), _day(last if dash else first)
        days.update((start + n) % 7 for n in range((end - start) % 7 + 1))
    return days


def _day(word: str) -> int:
    for number, name in enumerate(DAYS):
        if word.lower() in (name, name[:3]):
            return number
    raise ValueError(f"{word!r} is no day: {FORM}")


def _minutes(text: str) -> tuple[int, int]:
    found = _HOURS.fullmatch(text)
    if found is None:
        raise ValueError(FORM)
    start, end = int(found[1]) * 60 + int(found[2]), int(found[3]) * 60 + int(found[4])
    if start == end:
        raise ValueError("it ends when it starts: for whole days leave out the hours")
    return start, end or _MIDNIGHT


def _interval(days: set[int], start: int, end: int, zone: str) -> Obj:
    # Single days: Alertmanager's week begins on Sunday, so that it refuses the range "saturday:sunday".
    weekdays = {"weekdays": [DAYS[day] for day in sorted(days)]} if len(days) < 7 else {}
    return {**weekdays, "times": [{"start_time": _clock(start), "end_time": _clock(end)}], "location": zone}


def _clock(minutes: int) -> str:
    return f"{minutes // 60:02}:{minutes % 60:02}"
