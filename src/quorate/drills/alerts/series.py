"""Series of a drill as linear pieces, so that a day costs as little as a minute, and their samples in promtool's notation."""

import re
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from typing import NamedTuple

from quorate.drills.sampling import FOLLOWS_CLOCK, INTERVAL, Value, is_time
from quorate.kube.clock import SECOND
from quorate.kube.regexes import lazy_regex
from quorate.monitoring.promql import Selector

SCRAPE = INTERVAL // SECOND
AGE = 24 * 3600
"""Added to the age of what is there at the start of a drill: it was deployed a minute before, and rules may ask for its age."""
_LABEL = lazy_regex(r'(\w+)="((?:[^"\\]|\\.)*)"')


class Piece(NamedTuple):
    """From `start` on, in seconds since the start of the drill. `value` None: no samples. `slope` is per second."""

    start: int
    value: float | None
    slope: float = 0

    def at(self, time: int) -> float | None:
        return None if self.value is None else self.value + self.slope * (time - self.start)


Pieces = tuple[Piece, ...]
"""The first one starts at 0, and also holds for all time before the drill."""
Series = Mapping[str, Pieces]
"""By the name and labels as promtool writes them. Values that are times count from the start of the drill."""


def pieces_of(series: str, changes: Iterable[tuple[int, Value]], renews_leases: bool) -> Pieces:
    """Return a series that was sampled. Without `renews_leases`, those that are times of renewals follow the clock."""
    pieces = tuple(Piece(scrape * SCRAPE, value) for scrape, value in changes)
    if metric_of(series) in FOLLOWS_CLOCK and not (renews_leases and pieces[0].start):
        # A Lease that is no longer renewed keeps its time.
        return (Piece(0, 0, 1), *((pieces[1:] or (Piece(1, 0),)) if renews_leases else ()))
    return pieces if pieces[0].start == 0 else (Piece(0, None), *pieces)


def metric_of(series: str) -> str:
    return series.partition("{")[0]


@lru_cache(maxsize=1 << 16)
def series_labels(series: str) -> Mapping[str, str]:
    return dict(_LABEL.findall(series))


def accepts(operator: str, wanted: str, value: str) -> bool:
    """Whether a matcher accepts the value of a label. A pattern that only Go can read accepts all: the engine decides."""
    if operator in ("=", "!="):
        return (value == wanted) == (operator == "=")
    try:
        if "[[:" in wanted:
            return True
        return (re.fullmatch(wanted, value) is not None) == (operator == "=~")
    except re.error:
        return True


@lru_cache(maxsize=1 << 18)
def selects(selector: Selector, series: str) -> bool:
    labels = series_labels(series)
    return all(accepts(operator, wanted, labels.get(label, "")) for label, operator, wanted in selector.matchers)


def last_change(series: Series) -> int:
    return max((pieces[-1].start for pieces in series.values()), default=0)


def notation(series: Series, step: int, history: int, length: int) -> dict[str, str]:
    """Return a sample every `step` seconds, from `history` seconds before the drill until `length` after its start."""
    times = range(-history, length + 1, step)
    moments = [0] * (history // step + 1) + list(_moments(series, step, length))
    return {name: _compressed(_values(name, pieces, times, moments)) for name, pieces in sorted(series.items())}


def _moments(series: Series, step: int, length: int) -> Iterator[int]:
    """Yield for each sample of the drill the moment whose state it shows.

    A long step shows the state that lasted longest in it. Shorter states are shown once they add up to a whole step: so a blip
    does not count as five minutes, and many of them burn as much of an error budget as they should.
    """
    if step <= SCRAPE:
        yield from range(step, length + 1, step)
        return
    starts = sorted({0, *(piece.start for pieces in series.values() for piece in pieces)})
    numbers: dict[object, int] = {}
    states = [numbers.setdefault(tuple(_piece_at(p, at)[1:] for p in series.values()), at) for at in starts]
    owed: Counter[int] = Counter()
    for end in range(step, length + 1, step):
        seen = Counter(states[bisect_right(starts, at) - 1] for at in range(end, end - step, -SCRAPE))
        owed.update(seen)
        ((longest, _),) = seen.most_common(1)
        state = next((s for s in seen if s != longest and owed[s] >= seen.total()), longest)
        owed[state] -= seen.total()
        yield state


def _piece_at(pieces: Pieces, moment: int) -> Piece:
    return pieces[bisect_right(pieces, moment, key=lambda piece: piece.start) - 1]


def _values(name: str, pieces: Pieces, times: range, moments: list[int]) -> list[float | None]:
    if is_time(metric_of(name)):  # promtool's clock begins with the history
        pieces = tuple(
            p if p.value is None else p._replace(value=p.value - times.start - (0 if p.start or p.slope else AGE))
            for p in pieces
        )
    if len(pieces) == 1 and not pieces[0].slope:
        return [pieces[0].value] * len(times)
    return [_piece_at(pieces, moment).at(time) for time, moment in zip(times, moments, strict=True)]


def _compressed(values: list[float | None]) -> str:
    """E.g. "3x9 2 stale _x4 0+30x5": "x9" repeats a value nine more times, but "_x4" is four gaps in all."""
    parts, i = [], 0
    while i < len(values):
        value, end = values[i], i + 1
        if value is None:
            while end < len(values) and values[end] is None:
                end += 1
            gaps = end - i - (i > 0)
            parts += ["stale"] * (i > 0) + [f"_x{gaps}"] * (gaps > 0)
        else:
            rise = _rise(value, values[i + 1 : i + 3])
            while end < len(values) and values[end] == value + rise * (end - i):
                end += 1
            repeated = f"{'+' * (rise > 0)}{_number(rise) if rise else ''}x{end - i - 1}"
            parts.append(_number(value) + (repeated if end - i > 1 else ""))
        i = end
    return " ".join(parts)


def _rise(value: float, following: list[float | None]) -> float:
    """Return the difference from one value to the next if three in a row have it, else 0."""
    match following:
        case [int() | float() as second, int() | float() as third] if third - second == second - value:
            return second - value
    return 0


def _number(value: float) -> str:
    return str(int(value)) if value == int(value) else repr(value)
