"""The time axis of a drill's picture: quiet stretches are drawn shorter, so that what happens in seconds shows beside hours."""

from bisect import bisect_right
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import pairwise

from quorate.drills.models.history import Interval
from quorate.drills.timeline import Timeline
from quorate.kube.clock import SECOND, Duration

MIN_QUIET, MAX_QUIET = 5 * SECOND, 30 * SECOND
"""The longest quiet stretch that is drawn in full is between these: shorter if the drill has only short outages."""
QUIET_PER_OUTAGE = 4


@dataclass(frozen=True, slots=True)
class TimeAxis:
    """Places each time between 0 (the start of the drill) and 1 (its end).

    times, places   what is between two of these times is drawn to scale
    shortened       the quiet stretches that are drawn shorter than they were
    """

    times: tuple[Duration, ...]
    places: tuple[float, ...]
    shortened: tuple[Interval, ...]

    def place(self, at: Duration) -> float:
        if at >= self.times[-1]:
            return 1.0
        index = bisect_right(self.times, at) - 1
        start, end = self.times[index : index + 2]
        return self.places[index] + (self.places[index + 1] - self.places[index]) * (at - start) / (end - start)

    def time(self, place: float) -> Duration:
        """Return the time at this place."""
        index = min(max(0, bisect_right(self.places, place) - 1), len(self.times) - 2)
        start, end = self.places[index : index + 2]
        share = (place - start) / (end - start)
        return round(self.times[index] + (self.times[index + 1] - self.times[index]) * share)


def time_axis(timeline: Timeline, alerts: Iterable[Duration] = ()) -> TimeAxis:
    """Return an axis on which whatever changed at any time can be seen."""
    moments = {0, max(1, timeline.length), *alerts, *(at for at, _ in timeline.steps)}
    moments.update(at for outage in timeline.outages for at in outage)
    moments.update(span.start for spans in timeline.members.values() for span in spans)
    times = sorted(at for at in moments if 0 <= at <= max(1, timeline.length))
    longest = max((end - start for start, end in timeline.outages), default=MAX_QUIET)
    max_quiet = min(MAX_QUIET, max(MIN_QUIET, QUIET_PER_OUTAGE * longest))
    drawn = [0]
    for start, end in pairwise(times):
        drawn.append(drawn[-1] + min(end - start, max_quiet))
    shortened = tuple((start, end) for start, end in pairwise(times) if end - start > max_quiet)
    return TimeAxis(tuple(times), tuple(d / drawn[-1] for d in drawn), shortened)
