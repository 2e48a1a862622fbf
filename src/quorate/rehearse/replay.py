"""Steps through recorded drills: where the replay is, and what a key does. The terminal is edge/keyboard.py and cli/replay.py."""

from collections.abc import Callable
from dataclasses import dataclass, replace

from quorate.kube.clock import SECOND, Duration
from quorate.rehearse.recording import RecordedDrill

SPEEDS = (1, 2, 5, 10, 30, 60, 300)
MAX_WAIT = 2.0
"""Seconds in front of the screen after which a quiet stretch is skipped."""


@dataclass(frozen=True, slots=True)
class Replay:
    """A position in the recorded drills.

    index   of the drill
    at      time since the start of the drill
    speed   seconds of the drill for each second in front of the screen
    """

    drills: tuple[RecordedDrill, ...]
    index: int = 0
    at: Duration = 0
    speed: int = 5
    playing: bool = False

    @property
    def drill(self) -> RecordedDrill:
        return self.drills[self.index]

    def play(self, seconds: float) -> "Replay":
        """Go on by this time in front of the screen. Time in which nothing happens is skipped after MAX_WAIT."""
        upcoming = _next_time(self)
        if upcoming is None:
            return replace(self, playing=False)
        at = self.at + round(seconds * self.speed * SECOND)
        earliest = upcoming - round(MAX_WAIT * self.speed * SECOND)
        return replace(self, at=min(upcoming, max(at, earliest)))


def _next_time(replay: Replay) -> Duration | None:
    return next((e.at for e in replay.drill.events if e.at > replay.at), None)


def _next(replay: Replay) -> Replay:
    at = _next_time(replay)
    return replace(replay, playing=False) if at is None else replace(replay, at=at, playing=False)


def _previous(replay: Replay) -> Replay:
    at = next((e.at for e in reversed(replay.drill.events) if e.at < replay.at), 0)
    return replace(replay, at=at, playing=False)


def _toggle(replay: Replay) -> Replay:
    is_over = _next_time(replay) is None
    return replace(replay, playing=not replay.playing, at=0 if is_over and not replay.playing else replay.at)


def _faster(replay: Replay) -> Replay:
    return replace(replay, speed=next((s for s in SPEEDS if s > replay.speed), replay.speed))


def _slower(replay: Replay) -> Replay:
    return replace(replay, speed=next((s for s in reversed(SPEEDS) if s < replay.speed), replay.speed))


def _outage(replay: Replay) -> Replay:
    """Go to the next outage, after the last one to the first."""
    starts = [start for start, _ in replay.drill.timeline.outages]
    if not starts:
        return replay
    return replace(replay, at=next((s for s in starts if s > replay.at), starts[0]), playing=False)


def _next_drill(replay: Replay) -> Replay:
    return replace(replay, index=min(replay.index + 1, len(replay.drills) - 1), at=0, playing=False)


def _previous_drill(replay: Replay) -> Replay:
    return replace(replay, index=max(replay.index - 1, 0), at=0, playing=False)


KEYS: dict[str, Callable[[Replay], Replay]] = {
    "right": _next,
    "left": _previous,
    "space": _toggle,
    "+": _faster,
    "-": _slower,
    "o": _outage,
    "down": _next_drill,
    "up": _previous_drill,
    "l": _next,
    "h": _previous,
    "j": _next_drill,
    "k": _previous_drill,
    "=": _faster,
}
"""What each key does. Keys that are not here do nothing."""
HELP = "→ next  ← previous  space play  + - speed  o outage  ↓ ↑ drill  q quit"
