"""The result of a playbook's check."""

from collections.abc import Iterable
from dataclasses import dataclass

from quorate.kube.clock import Instant
from quorate.model.events import Event


@dataclass(frozen=True, slots=True)
class Signal:
    """Something that happened at `at`, or lasted until `until`, and may be related to the problem."""

    at: Instant
    message: str
    until: Instant | None = None


@dataclass(frozen=True, slots=True)
class Observation:
    """What a check has read and found: `lines` for people, `signals` with times for the rules.

    If `known` is False, the data was incomplete and missing signals prove nothing; `message` says what is missing.
    """

    read: tuple[str, ...]
    lines: tuple[str, ...]
    signals: tuple[Signal, ...] = ()
    known: bool = True
    message: str = ""


def of_events(events: Iterable[Event], max_: int = 4) -> tuple[tuple[str, ...], tuple[Signal, ...]]:
    """Return lines for the newest events, and signals for all."""
    all_events = list(events)
    lines = tuple(
        f"{t.regarding}: {t.reason}: {t.message}" + (f" (x{t.count})" if t.count > 1 else "")
        for t in all_events[-max_:]
    )
    return lines, tuple(Signal(t.first, f"{t.reason} on {t.regarding}", t.last) for t in all_events)
