"""Format durations, counts and lists of names for messages."""

from collections.abc import Iterable, Sequence, Sized

from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.times import duration_text, human_duration


def short_duration(duration: Duration) -> str:
    """Round to 0.1 s below a minute and to 1 s above, but never to 0: "1.4s", "16m", "1h30m"."""
    step = SECOND // 10 if duration < MINUTE else SECOND
    text = duration_text(max(step, round(duration / step) * step))
    return text.removesuffix("0s") if text.endswith("m0s") else text


def duration_range(duration: Duration, assumed: Duration, separator: str = " to ") -> str:
    """Return "13s to 28s" for a duration of which a part is `assumed`: that part may be half or twice as long.

    If it is less than a tenth, or none, return the plain duration.
    """
    assumed = min(assumed, duration)
    if assumed * 10 <= duration:
        return short_duration(duration)
    step = SECOND if duration >= 2 * SECOND else SECOND // 10
    low, high = (duration - assumed // 2) // step * step, -(-(duration + assumed) // step) * step
    return f"{short_duration(low)}{separator}{short_duration(high)}"


MAX_WORDS = 7
"""The most names that are listed individually."""


def join_words(words: Iterable[str]) -> str:
    """Return "a", "a and b", "a, b and c", or "a, b, c and 47 more"."""
    named = [*words] or [""]
    if len(named) > MAX_WORDS:
        named = [*named[:3], f"{len(named) - 3} more"]
    *start, last = named
    return f"{', '.join(start)} and {last}" if start else last


def plural(count: int, one: str, several: str = "") -> str:
    """Return "1 pod" or "2 pods". `several`: the plural if it is not made with an s."""
    return f"{count} {one if count == 1 else several or one + 's'}"


def some(names: Sequence[str], most: int = 3, separator: str = ", ") -> str:
    """Return "a, b, c and 4 more"."""
    return separator.join(names[:most]) + (f" and {len(names) - most} more" if len(names) > most else "")


PLURAL = {"is": "are", "was": "were", "has": "have", "does": "do", "crashes": "crash"}


def verb(subjects: Sized | int, singular: str) -> str:
    """Return the verb for these subjects, or for this count: "waits" for one, "wait" for several."""
    count = subjects if isinstance(subjects, int) else len(subjects)
    return singular if count == 1 else PLURAL.get(singular, singular.removesuffix("s"))


def amount_text(number: int, unit: str) -> str:
    """Return e.g. "0", "1.5 MiB", "12 entries", "3m20s"."""
    if number and unit == "bytes":
        power = min((number.bit_length() - 1) // 10, 4)
        return f"{round(number / 1024**power, 1):g} {('B', 'KiB', 'MiB', 'GiB', 'TiB')[power]}"
    return human_duration(number * 10**6) if number and unit == "seconds" else f"{number} {unit}" if number else "0"
