"""Instants as the API writes them (RFC 3339, UTC) and durations as people write them."""

import re
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from typing import Any

from quorate.kube.clock import HOUR, MILLISECOND, MINUTE, SECOND, Duration, Instant

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_UNITS = {"us": 1, "µs": 1, "ms": MILLISECOND, "s": SECOND, "m": MINUTE, "h": HOUR, "d": 24 * HOUR}


@lru_cache(maxsize=256)
def _whole_hours(hours: int) -> str:
    return (_EPOCH + timedelta(hours=hours)).strftime("%Y-%m-%dT%H")


@lru_cache(maxsize=4096)
def _whole_seconds(seconds: int) -> str:
    return f"{_whole_hours(seconds // 3600)}:{seconds // 60 % 60:02d}:{seconds % 60:02d}"


@lru_cache(maxsize=4096)
def _seconds_text(seconds: int) -> str:
    return _whole_seconds(seconds) + "Z"


@lru_cache(maxsize=256)
def time_text(instant: Instant) -> str:
    """metav1.Time: whole seconds, e.g. "2026-01-01T00:00:00Z". The objects of one second share the string."""
    return _seconds_text(instant // SECOND)


@lru_cache(maxsize=256)
def micro_time_text(instant: Instant) -> str:
    """metav1.MicroTime: "2026-01-01T00:00:00.000000Z"."""
    return f"{_whole_seconds(instant // SECOND)}.{instant % SECOND:06d}Z"


@lru_cache(maxsize=4096)
def parse_time(text: str) -> Instant:
    """Parse a Time or MicroTime. Raises ValueError for anything else."""
    at = datetime.fromisoformat(text)
    if at.tzinfo is None:
        raise ValueError(f"no time zone in {text!r}")
    return (at - _EPOCH) // timedelta(microseconds=1)


@lru_cache(maxsize=1024)
def parse_duration(text: str) -> Duration:
    """Go's notation, as in annotations and flags: "300ms", "2s", "1m30s", "10m"; also days, "1d". Raises ValueError."""
    parts = re.findall(r"(\d+(?:\.\d+)?)(us|µs|ms|s|m|h|d)", text)
    if not parts or "".join(n + u for n, u in parts) != text:
        if text == "0":
            return 0
        raise ValueError(f"not a duration: {text!r} (write it like 90s, 10m, 1h30m or 300ms)")
    return sum(round(float(n) * _UNITS[u]) for n, u in parts)


def optional_duration(text: str | None) -> Duration | None:
    """Return None for a text that is missing or invalid."""
    try:
        return parse_duration(text) if text else None
    except ValueError:
        return None


def optional_time(text: str | None) -> Instant | None:
    """Return None for a text that is missing or invalid."""
    try:
        return parse_time(text) if text else None
    except ValueError:
        return None


def optional_time_text(instant: Instant | None) -> str | None:
    return None if instant is None else time_text(instant)


def duration_text(duration: Duration) -> str:
    """Go's notation: "1m30s", "5m0s", "300ms", "0s"."""
    if duration == 0:
        return "0s"
    if abs(duration) < SECOND:
        return f"{duration / MILLISECOND:g}ms"
    sign, rest = ("-", -duration) if duration < 0 else ("", duration)
    hours, rest = divmod(rest, HOUR)
    minutes, rest = divmod(rest, MINUTE)
    out = f"{hours}h" if hours else ""
    out += f"{minutes}m" if hours or minutes else ""
    return f"{sign}{out}{rest / SECOND:g}s"


def without_null_times(value: Any) -> Any:
    """Return a value without fields `creationTimestamp: null`: API servers before 1.34 write them into pod templates."""
    if isinstance(value, dict):
        return {k: without_null_times(v) for k, v in value.items() if k != "creationTimestamp" or v is not None}
    return [without_null_times(v) for v in value] if isinstance(value, list) else value


# Durations for people: AGE columns, "(5m ago)" (apimachinery/pkg/util/duration).

_YEAR = 24 * 365


def human_duration(duration: Duration) -> str:
    """At most two units, the smaller one only for short durations: "45s", "5m30s", "3h", "2d4h", "400d", "3y10d"."""
    if duration <= -2 * SECOND:
        # Up to two seconds of clock skew are tolerated.
        return "<invalid>"
    seconds = max(duration, 0) // SECOND
    minutes, hours = seconds // 60, seconds // 3600
    if seconds < 120:
        return f"{seconds}s"
    if minutes < 10:
        return _two(minutes, "m", seconds % 60, "s")
    if minutes < 180:
        return f"{minutes}m"
    if hours < 8:
        return _two(hours, "h", minutes % 60, "m")
    if hours < 48:
        return f"{hours}h"
    if hours < 24 * 8:
        return _two(hours // 24, "d", hours % 24, "h")
    if hours < 2 * _YEAR:
        return f"{hours // 24}d"
    if hours < 8 * _YEAR:
        return _two(hours // _YEAR, "y", hours // 24 % 365, "d")
    return f"{hours // _YEAR}y"


def _two(first: int, unit: str, second: int, finer: str) -> str:
    return f"{first}{unit}{second}{finer}" if second else f"{first}{unit}"
