"""Cron schedules as CronJobs parse them (robfig/cron's standard parser): five fields, or descriptors such as @hourly.

This is not left to a library: others accept other schedules, and behave differently when clocks are put forward or back.
"""

import re
from datetime import UTC, datetime
from functools import lru_cache
from typing import TYPE_CHECKING

from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.regexes import lazy_regex

if TYPE_CHECKING:
    from zoneinfo import ZoneInfo

_FIELDS = ((0, 59), (0, 23), (1, 31), (1, 12), (0, 6))
_MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
_DAYS = ("sun", "mon", "tue", "wed", "thu", "fri", "sat")
_NAMES: tuple[dict[str, int], ...] = (
    {},
    {},
    {},
    {name: i + 1 for i, name in enumerate(_MONTHS)},
    {name: i for i, name in enumerate(_DAYS)},
)
_DESCRIPTORS = {
    "@yearly": "0 0 1 1 *",
    "@annually": "0 0 1 1 *",
    "@monthly": "0 0 1 * *",
    "@weekly": "0 0 * * 0",
    "@daily": "0 0 * * *",
    "@midnight": "0 0 * * *",
    "@hourly": "0 * * * *",
}
_EVERY = lazy_regex(r"@every ((?:\d+(?:\.\d+)?(?:ns|us|µs|ms|s|m|h))+)")
_UNITS = {"ns": 0.001, "us": 1, "µs": 1, "ms": 1000, "s": SECOND, "m": 60 * SECOND, "h": 3600 * SECOND}
_MINUTE, _HOUR = 60, 3600
_MAX_YEARS = 5
"""A schedule without a matching day in so many years has none."""


class ScheduleError(ValueError):
    """An invalid schedule. The text is robfig/cron's message."""


@lru_cache(maxsize=512)
def zone(name: str) -> "ZoneInfo | None":
    """The time zone of this name; "" is UTC."""
    from zoneinfo import ZoneInfo

    try:
        return ZoneInfo(name or "UTC")
    except (OSError, ValueError, KeyError):
        return None


class Schedule:
    """A schedule of minutes, hours, days and months in a time zone (robfig/cron: SpecSchedule).

    `starred`: whether the day of the month or the day of the week is "*".
    """

    def __init__(self, fields: tuple[frozenset[int], ...], starred: bool, time_zone: "ZoneInfo") -> None:
        self._minutes, self._hours, self._days, self._months, self._weekdays = fields
        self._starred, self._zone = starred, time_zone

    def next(self, after: Instant) -> Instant | None:
        """The first scheduled time after this instant; None if there is none.

        Times that a clock change skips are skipped. Times that a clock change repeats come twice.
        """
        at = after // SECOND + 1
        last = self._local(at).year + _MAX_YEARS
        changed = False
        while True:
            local = self._local(at)
            if local.year > last:
                return None
            if local.month not in self._months:
                year, month = (local.year, local.month + 1) if local.month < 12 else (local.year + 1, 1)
                at, changed = self._instant(year, month, 1), True
            elif not self._matches_day(local):
                at, changed = self._tomorrow(local), True
            elif local.hour not in self._hours:
                if not changed:
                    at -= local.minute * _MINUTE + local.second
                at, changed = at + _HOUR, True
            elif local.minute not in self._minutes or local.second:
                at, changed = at - local.second + _MINUTE, True
            else:
                return at * SECOND

    def _matches_day(self, local: datetime) -> bool:
        """Whether the day is scheduled. If both day of month and day of week are restricted, one match is enough."""
        of_month, of_week = local.day in self._days, local.isoweekday() % 7 in self._weekdays
        return of_month and of_week if self._starred else of_month or of_week

    def _local(self, at: int) -> datetime:
        return datetime.fromtimestamp(at, self._zone)

    def _instant(self, year: int, month: int, day: int) -> int:
        return int(datetime(year, month, day, tzinfo=self._zone).timestamp())

    def _tomorrow(self, local: datetime) -> int:
        """The next midnight, or one o'clock if a clock change skips midnight."""
        noon = datetime(local.year, local.month, local.day, 12, tzinfo=UTC).timestamp() + 24 * _HOUR
        day = datetime.fromtimestamp(noon, UTC)
        at = self._instant(day.year, day.month, day.day)
        return at if self._local(at).day == day.day else at + _HOUR


class ConstantDelaySchedule:
    """ "@every 90s": a constant delay after the last time, in whole seconds."""

    def __init__(self, wait: Duration) -> None:
        self._wait = max(wait // SECOND, 1) * SECOND

    def next(self, after: Instant) -> Instant | None:
        return after // SECOND * SECOND + self._wait


@lru_cache(maxsize=1024)
def parse(line: str, zone_name: str = "") -> Schedule | ConstantDelaySchedule:
    """Parse a schedule. Its own time zone (TZ=...) takes precedence over `zone_name`. Raises ScheduleError."""
    if line.startswith(("TZ=", "CRON_TZ=")):
        named, _, line = line.partition(" ")
        zone_name = named.partition("=")[2]
        line = line.strip()
    time_zone = zone(zone_name)
    if time_zone is None:
        raise ScheduleError(f"provided bad location {zone_name}: unknown time zone {zone_name}")
    every = _EVERY.fullmatch(line)
    if every is not None:
        parts = re.findall(r"(\d+(?:\.\d+)?)(ns|us|µs|ms|s|m|h)", every[1])
        return ConstantDelaySchedule(round(sum(float(n) * _UNITS[unit] for n, unit in parts)))
    values, fields = _fields(line), _DESCRIPTORS.get(line, line).split()
    return Schedule(
        values, any(_is_star(part) for field in (fields[2], fields[4]) for part in field.split(",")), time_zone
    )


def _is_star(part: str) -> bool:
    """Whether the part does not restrict anything. A star with a step above 1 does."""
    bounds, _, step = part.partition("/")
    return bounds.split("-")[0] in ("*", "?") and (not step or int(step) == 1)


def schedule_error(line: str) -> str:
    """The error message for a schedule; "" if it is valid."""
    if line.startswith(("TZ=", "CRON_TZ=")):
        return schedule_error(line.partition(" ")[2].strip())
    try:
        if not _EVERY.fullmatch(line):
            _fields(line)
    except ScheduleError as error:
        return str(error)
    return ""


def _fields(line: str) -> tuple[frozenset[int], ...]:
    """Return the numbers of each field. Raises ScheduleError."""
    if line.startswith("@") and line not in _DESCRIPTORS:
        raise ScheduleError(f"unrecognized descriptor: {line}")
    fields = _DESCRIPTORS.get(line, line).split()
    if len(fields) != len(_FIELDS):
        raise ScheduleError(f"expected exactly 5 fields, found {len(fields)}: [{' '.join(fields)}]")
    return tuple(
        frozenset(n for part in field.split(",") for n in _numbers(part, *bounds, names))
        for field, bounds, names in zip(fields, _FIELDS, _NAMES, strict=True)
    )


def _numbers(part: str, low: int, high: int, names: dict[str, int]) -> range:
    bounds, slash, step = part.partition("/")
    if "/" in step:
        raise ScheduleError(f"too many slashes: {part}")
    ends = bounds.split("-")
    if len(ends) > 2:
        raise ScheduleError(f"too many hyphens: {part}")
    numbers = [low, high] if bounds in ("*", "?") else [_number(end, names) for end in ends]
    start, end = numbers[0], high if slash and len(numbers) == 1 else numbers[-1]
    every = _number(step, {}) if slash else 1
    if start < low:
        raise ScheduleError(f"beginning of range ({start}) below minimum ({low}): {part}")
    if end > high:
        raise ScheduleError(f"end of range ({end}) above maximum ({high}): {part}")
    if start > end:
        raise ScheduleError(f"beginning of range ({start}) beyond end of range ({end}): {part}")
    if every == 0:
        raise ScheduleError(f"step of range should be a positive number: {part}")
    return range(start, end + 1, every)


def _number(text: str, names: dict[str, int]) -> int:
    if text.lower() in names:
        return names[text.lower()]
    if not (text.isascii() and text.isdigit()):
        raise ScheduleError(f'failed to parse int from {text}: strconv.Atoi: parsing "{text}": invalid syntax')
    return int(text)
