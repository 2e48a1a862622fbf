"""The outages of one workload, and what they leave of its error budget."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from quorate.kube.clock import HOUR, SECOND, Duration, Instant
from quorate.monitoring.slo.objective import Objective
from quorate.watch.workload import ErrorBudget


@dataclass(frozen=True, slots=True)
class Outage:
    """A time without service. A planned one spends the budget like any other, but pages nobody."""

    start: Instant
    end: Instant
    planned: bool = False


class Outages:
    """In order of time; they do not overlap."""

    def __init__(self, known: Iterable[Outage] = ()) -> None:
        self._all = sorted(known, key=lambda outage: outage.start)
        self.changed_from: Instant | None = None
        """Outages that start here or later have changed since this was last reset."""

    @property
    def last_end(self) -> Instant:
        return self._all[-1].end if self._all else 0

    @property
    def last(self) -> Outage | None:
        return self._all[-1] if self._all else None

    def since(self, start: Instant) -> list[Outage]:
        """Return those that start at this time or later."""
        first = len(self._all)
        while first and self._all[first - 1].start >= start:
            first -= 1
        return self._all[first:]

    def add(self, start: Instant, end: Instant, *, planned: bool) -> None:
        """Add what is not counted yet of this time."""
        start = max(start, self.last_end)
        if end <= start:
            return
        if self._all and (self._all[-1].end, self._all[-1].planned) == (start, planned):
            start = self._all.pop().start
        self._all.append(Outage(start, end, planned))
        self._mark(start)

    def cut(self, at: Instant) -> None:
        """Take back what was counted after this time: the news that an outage has ended comes late."""
        while self._all and self._all[-1].end > at:
            last = self._all.pop()
            self._mark(last.start)
            if last.start < at:
                self._all.append(replace(last, end=at))

    def forget(self, before: Instant) -> None:
        while self._all and self._all[0].end < before:
            del self._all[0]

    def within(self, window: Duration, now: Instant, *, planned: bool = True) -> Duration:
        """Return the time without service in the window that ends now; without `planned` only that which nobody planned."""
        total, begin = 0, now - window
        for outage in reversed(self._all):
            if outage.end <= begin:
                break
            if planned or not outage.planned:
                total += max(0, min(outage.end, now) - max(outage.start, begin))
        return total

    def burn_rate(self, objective: Objective, window: Duration, now: Instant, *, planned: bool = True) -> float:
        """Time that was not observed counts as served, so a short history cannot make a small outage look large."""
        return self.within(window, now, planned=planned) / window / objective.budget

    def budget(self, objective: Objective, now: Instant) -> ErrorBudget:
        outage, allowed = self.within(objective.period, now), round(objective.budget * objective.period)
        return ErrorBudget(
            objective.name,
            objective.target,
            objective.period,
            outage // SECOND * SECOND,
            allowed,
            round(1 - outage / allowed, 4),
            round(self.burn_rate(objective, HOUR, now), 1),
            round(self.burn_rate(objective, 6 * HOUR, now), 1),
        )

    def _mark(self, start: Instant) -> None:
        self.changed_from = start if self.changed_from is None else min(start, self.changed_from)
