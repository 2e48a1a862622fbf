"""The series of a drill that a rule reads, and the task with which the engine plays rules on them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from quorate.kube import Obj
from quorate.monitoring.rule_engine import EngineTask
from quorate.watch.alert_tests.built_in import Names, renamed
from quorate.watch.alert_tests.drills import HEALTHY
from quorate.watch.alert_tests.play import PlayedDrill
from quorate.watch.alert_tests.rule import AlertRule
from quorate.watch.alert_tests.series import Pieces, Series, last_change, metric_of, notation, selects


@dataclass(frozen=True, slots=True)
class Case:
    """One rule in one drill: it is evaluated every `step` seconds, from `history` before the start until `length` after it."""

    rule: AlertRule
    played: PlayedDrill
    names: Names
    series: Series
    step: int
    history: int
    length: int


@dataclass(slots=True)
class Inputs:
    """Makes the cases. `names`: position of a rule -> the names under which it sees the workload."""

    names: Mapping[int, Names]
    _by_metric: dict[tuple[str, str, Names], dict[str, dict[str, Pieces]]] = field(default_factory=dict)

    def case(self, rule: AlertRule, played: PlayedDrill) -> Case:
        series = {
            name: pieces
            for selector in rule.inputs
            for name, pieces in self.of_metric(selector.metric, rule, played).items()
            if selects(selector, name)
        }
        # What is made up for a day drifts slowly, and a longer step sees it as well.
        step = rule.step(played.length if played.drill.make_up else 0)
        history = rule.history(step)
        if played.drill.name == HEALTHY:
            length = rule.hold + 2 * step
        elif rule.calls("time|timestamp") or any(piece.slope for pieces in series.values() for piece in pieces):
            length = played.length
        else:  # after that nothing new can fire
            length = min(played.length, last_change(series) + rule.hold + history + step)
        return Case(rule, played, self.names[rule.position], series, step, history, max(1, length // step) * step)

    def of_metric(self, metric: str, rule: AlertRule, played: PlayedDrill) -> Series:
        """Return all series of the metric, as the rule sees them."""
        names = self.names[rule.position]
        key = played.workload, played.drill.name, names
        if key not in self._by_metric:
            self._by_metric[key] = {}
            for name, pieces in played.series.items():
                own = name if names == Names() else renamed(name, names)
                self._by_metric[key].setdefault(metric_of(name), {})[own] = pieces
        return self._by_metric[key].get(metric, {})


def engine_task(cases: Sequence[Case], groups: tuple[Obj, ...], queries: Sequence[str]) -> EngineTask:
    """Return one task for cases of one drill with the same step, history and length."""
    step, history, length = cases[0].step, cases[0].history, cases[0].length
    series = notation({name: pieces for case in cases for name, pieces in case.series.items()}, step, history, length)
    return EngineTask(groups, series, (history + length) // step + 1, step, tuple(queries))
