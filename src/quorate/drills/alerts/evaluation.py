"""Finds out when each rule fires in each drill, with Prometheus' engine.

Evaluating every rule at every scrape of every drill would take minutes. So these cases are left out first, as they cannot fire:
those whose series are the healthy ones; those whose expression, as one range query, does not hold for as long as its "for";
and those whose first recording rules give what they give in a healthy cluster.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from quorate.drills.alerts.alert import Alert
from quorate.drills.alerts.rule import AlertRule, Definition, alert_rules, definitions_of, groups_of
from quorate.drills.alerts.series import (
    SCRAPE,
    Pieces,
    Series,
    accepts,
    last_change,
    metric_of,
    notation,
    pieces_of,
    selects,
)
from quorate.drills.drill import Step
from quorate.drills.sampling import JOB, KUBELET_JOB, KUBELET_METRICS, UP, Samples, Scrape, known_metrics
from quorate.kube import Obj
from quorate.kube.clock import HOUR, SECOND, Duration
from quorate.kube.objects import without
from quorate.monitoring.alerting import AVAILABLE
from quorate.monitoring.promql import Selector, selectors
from quorate.monitoring.rule_engine import Engine, EngineResult, EngineTask

# The series of a drill that a rule reads, and the task with which the engine evaluates rules on them.


HEALTHY = "healthy"
"""The drill in which nothing happens."""
Names = Callable[[str], str]
"""Returns a series under the names by which a rule sees it. Equal ones do the same."""


@dataclass(frozen=True, slots=True)
class AlertDrill:
    """One drill.

    is_normal        whether it is a normal operation, in which no alert should fire
    before         steps before the first scrape
    stops_serving  whether the workload is meant not to serve for a while
    renews_leases  whether the Leases are really renewed, at a write per second; else their series follow the clock
    synthesize        changes the simulated series
    """

    name: str
    about: str
    steps: tuple[Step, ...]
    is_normal: bool = False
    before: tuple[Step, ...] = ()
    stops_serving: bool = False
    renews_leases: bool = False
    synthesize: Callable[[Series], Series] | None = None


@dataclass(frozen=True, slots=True)
class SimulatedDrill:
    """A drill against one workload. Times are seconds since its start.

    outage     (start, end) of the longest time in which the workload took no writes, though it should have
    skipped    why the drill does not apply to the workload, or why it is not a normal operation for it
    """

    drill: AlertDrill
    workload: str
    length: int = 0
    series: Series = field(default_factory=dict)
    outage: tuple[int, int] = (0, 0)
    skipped: str = ""


@dataclass(frozen=True, slots=True)
class Case:
    """One rule in one drill: it is evaluated every `step` seconds, from `history` before the start until `length` after it."""

    rule: AlertRule
    simulated: SimulatedDrill
    names: Names
    series: Series
    step: int
    history: int
    length: int


@dataclass(slots=True)
class Inputs:
    """Makes the cases. `names`: position of a rule -> the names under which it sees the workload, if not its own."""

    names: Mapping[int, Names] = field(default_factory=dict)
    _by_metric: dict[tuple[str, str, Names], dict[str, dict[str, Pieces]]] = field(default_factory=dict)

    def case(self, rule: AlertRule, simulated: SimulatedDrill) -> Case:
        series = {
            name: pieces
            for selector in rule.inputs
            for name, pieces in self.of_metric(selector.metric, rule, simulated).items()
            if selects(selector, name)
        }
        # What is synthetic for a day drifts slowly, and a longer step sees it as well.
        step = rule.step(simulated.length if simulated.drill.synthesize else 0)
        history = rule.history(step)
        if simulated.drill.name == HEALTHY:
            length = rule.hold + 2 * step
        elif rule.calls("time|timestamp") or any(piece.slope for pieces in series.values() for piece in pieces):
            length = simulated.length
        else:  # after that nothing new can fire
            length = min(simulated.length, last_change(series) + rule.hold + history + step)
        return Case(
            rule, simulated, self.names.get(rule.position, str), series, step, history, max(1, length // step) * step
        )

    def of_metric(self, metric: str, rule: AlertRule, simulated: SimulatedDrill) -> Series:
        """Return all series of the metric, as the rule sees them."""
        names = self.names.get(rule.position, str)
        key = simulated.workload, simulated.drill.name, names
        if key not in self._by_metric:
            self._by_metric[key] = {}
            for name, pieces in simulated.series.items():
                own = names(name)
                self._by_metric[key].setdefault(metric_of(name), {})[own] = pieces
        return self._by_metric[key].get(metric, {})


def engine_task(cases: Sequence[Case], groups: tuple[Obj, ...], queries: Sequence[str]) -> EngineTask:
    """Return one task for cases of one drill with the same step, history and length."""
    step, history, length = cases[0].step, cases[0].history, cases[0].length
    series = notation({name: pieces for case in cases for name, pieces in case.series.items()}, step, history, length)
    return EngineTask(groups, series, (history + length) // step + 1, step, tuple(queries))


NEVER = 10**8
"""More seconds than any drill has."""
MAX_SAMPLES = 4000
"""promtool rejects a query that holds 10,000 samples at once, with those of its results. So long drills are queried in parts."""


@dataclass(frozen=True, slots=True)
class Firing:
    """The rule of a case fires, for the first time `after` so many seconds."""

    case: Case
    after: int
    severity: str


@dataclass(slots=True)
class Evaluation:
    """All by the position of the rule.

    holds    where its expression holds too briefly: (at most so many seconds, the drill)
    errors   (the engine's error, the drill)
    """

    firings: dict[int, list[Firing]] = field(default_factory=dict)
    holds: dict[int, tuple[int, SimulatedDrill]] = field(default_factory=dict)
    errors: dict[int, tuple[str, SimulatedDrill]] = field(default_factory=dict)


def evaluate(
    rules: Sequence[AlertRule], drills: Sequence[SimulatedDrill], inputs: Inputs, engine: Engine
) -> Evaluation:
    """`drills` must have the healthy one of each workload. A rule that fires there is not evaluated in others of that workload."""
    out = Evaluation()
    healthy = {(r.position, p.workload): inputs.case(r, p) for p in drills if p.drill.name == HEALTHY for r in rules}
    _fire(_that_hold(list(healthy.values()), engine, out), engine, out)
    always = {(position, f.case.simulated.workload) for position, firings in out.firings.items() for f in firings}
    cases = [
        case
        for simulated in drills
        for rule in rules
        if simulated.drill.name != HEALTHY and rule.position not in out.errors
        if (key := (rule.position, simulated.workload)) not in always
        if (case := inputs.case(rule, simulated)).series != healthy[key].series
    ]
    _fire(_that_record_changes(_that_hold(cases, engine, out), engine), engine, out)
    return out


def _together(cases: Iterable[Case]) -> list[list[Case]]:
    """Group the cases that one task can evaluate, each with the longest history and length of its group."""
    groups: dict[object, list[Case]] = {}
    for case in cases:
        # What a long step shows depends on all series of the task.
        alone = case.rule.position if case.step > SCRAPE else None
        size = max(256, (case.history + case.length) // case.step).bit_length()
        key = case.simulated.workload, case.simulated.drill.name, case.names, case.step, alone, size
        groups.setdefault(key, []).append(case)
    return [
        [replace(c, history=max(c.history for c in group), length=max(c.length for c in group)) for c in group]
        for group in groups.values()
    ]


def _that_hold(cases: Sequence[Case], engine: Engine, out: Evaluation) -> list[Case]:
    """Return the cases in which the expression holds long enough, each until then. Range queries know no recording rules."""
    kept = [case for case in cases if case.rule.recordings]
    own = {(id(c.simulated), c.rule.position): c for c in cases}
    groups = _together(case for case in cases if not case.rule.recordings)
    queries = {id(case): list(_best_attempts(case)) for group in groups for case in group}
    tasks = [engine_task(group, (), [query for case in group for query in queries[id(case)]]) for group in groups]
    for group, task, result in zip(groups, tasks, engine(tasks), strict=True):
        answers = dict(zip(task.queries, result.answers, strict=True))
        for case in group:
            alone, parts = own[id(case.simulated), case.rule.position], [answers[query] for query in queries[id(case)]]
            if any(isinstance(part, str) for part in parts):  # not all can be a subquery: the rule itself decides
                kept.append(alone)
            elif numbers := [number for part in parts if not isinstance(part, str) for _, number in part]:
                lacking, at = divmod(round(min(numbers)), NEVER)
                held = (_needed(case) - lacking - 1) * case.step
                if not lacking:
                    kept.append(replace(alone, length=min(alone.length, at - case.history + 2 * case.step)))
                elif held > out.holds.get(case.rule.position, (-1,))[0]:
                    out.holds[case.rule.position] = held, case.simulated
    return kept


def _parts(case: Case, steps: int) -> Iterator[str]:
    """Yield subqueries of so many steps that cover the drill, without its start. Prometheus 2 includes the start of a range."""
    for offset in range(0, case.length, steps * case.step):
        length = min(steps * case.step, case.length - offset)
        yield f"[{length - 1}s:{case.step}s]" + f" offset {offset}s" * bool(offset)


def _needed(case: Case) -> int:
    """Return at how many evaluations in a row the expression must hold."""
    return -(-case.rule.hold // case.step) + 1


def _best_attempts(case: Case) -> Iterator[str]:
    """Yield queries for the fewest evaluations that its "for" ever lacks, times NEVER, plus the first time at which it does."""
    needed, step = _needed(case), case.step
    held = f"max(count_over_time((\n{case.rule.definition.expr}\n)[{needed * step - 1}s:{step}s]))"
    for part in _parts(case, max(needed, 100, MAX_SAMPLES // max(1, len(case.series)) - needed)):
        yield f"min_over_time((({needed} - {held}) * {NEVER} + time()){part})"


def _that_record_changes(cases: Sequence[Case], engine: Engine) -> list[Case]:
    """Return the cases without those in which all that the long windows read stays as it was before the drill."""
    layers = {case.rule.position: case.rule for case in cases}
    probes = {position: _first_layer(rule) for position, rule in layers.items()}
    short: dict[object, Case] = {}
    keys: list[object] = []
    for case in cases:
        probe = probes[case.rule.position]
        key = probe and (id(case.simulated), case.names, case.step, tuple(d.position for d in probe.recordings))
        if probe is not None:
            short[key] = replace(case, rule=probe, history=probe.history(case.step) + case.step)
        keys.append(key)
    tasks = [engine_task([c], groups_of(c.rule.recordings), list(_changes(c))) for c in short.values()]
    results = dict(zip(short, engine(tasks), strict=True))
    return [c for c, key in zip(cases, keys, strict=True) if key is None or _has_answer(results[key])]


def _first_layer(rule: AlertRule) -> AlertRule | None:
    """Return a rule that reads what the others read of the recording rules for scraped metrics; None if that saves nothing."""
    if not rule.recordings or rule.calls("time|timestamp"):
        return None
    scraped = {selector.metric for selector in rule.inputs}
    first = [d for d in rule.definitions if any(s.metric in scraped for s in selectors(d.expr))]
    if any(d is rule.definition for d in first):
        return None
    names = {d.body["record"] for d in first}
    others = [d for d in rule.definitions if d.body.get("record") not in names]
    read = dict.fromkeys(s.metric for d in others for s in selectors(d.expr) if s.metric in names)
    reader = replace(rule.definition, body={"alert": rule.name, "expr": " or ".join(read)})
    (probe,) = alert_rules([*rule.recordings, reader])
    return probe if 2 * probe.lookback < rule.lookback else None


def _changes(case: Case) -> Iterable[str]:
    """Yield queries that have a result if a series that the rule reads changes, begins or ends."""
    for selector in selectors(case.rule.definition.expr):
        window = f"{selector.metric}[{case.length + case.step - 1}s]"
        yield f"count(changes({window}) > 0 or count_over_time({window}) <= {case.length // case.step})"


def _has_answer(result: EngineResult) -> bool:
    return bool(result.failed_rules) or any(result.answers)


def _fire(cases: Sequence[Case], engine: Engine, out: Evaluation) -> None:
    """Evaluate the rules as Prometheus does. The engine stops at the first error, so the others are then evaluated again."""
    while cases:
        own = {(id(c.simulated), c.rule.position): c for c in cases}
        groups = _together(cases)
        tasks = [engine_task(g, groups_of([d for c in g for d in _numbered(c.rule)]), _fired(g)) for g in groups]
        again: list[Case] = []
        for group, result in zip(groups, engine(tasks), strict=True):
            original = {f"a{c.rule.position}": own[id(c.simulated), c.rule.position] for c in group}
            refused = {name: answer for answer in result.answers if isinstance(answer, str) for name in original}
            if errors := result.failed_rules or refused:
                again += _without_failed(list(original.values()), errors.get, out)
                continue
            samples = [sample for answer in result.answers if not isinstance(answer, str) for sample in answer]
            for labels, at in sorted(samples, key=lambda sample: sample[1]):
                if (case := original.pop(labels["alertname"], None)) is not None:
                    firing = Firing(case, round(at) - group[0].history, labels.get("severity", ""))
                    out.firings.setdefault(case.rule.position, []).append(firing)
        cases = again


def _numbered(rule: AlertRule) -> list[Definition]:
    """Return its rules, the alert under a name that no other one has, and without its annotations."""
    body = without(rule.definition.body, "annotations") | {"alert": f"a{rule.position}"}
    return [replace(rule.definition, body=body), *rule.recordings]


def _fired(cases: Sequence[Case]) -> list[str]:
    """Return queries for when each alert fires first."""
    firing = 'min by (alertname, severity) (timestamp(ALERTS{alertstate="firing"}))'
    return [f"min_over_time(({firing}){part})" for part in _parts(cases[0], max(1, MAX_SAMPLES // 4 // len(cases)))]


def _without_failed(cases: list[Case], error_of: Callable[[str], str | None], out: Evaluation) -> list[Case]:
    left = []
    for case in cases:
        names = [d.body.get("alert") or d.body["record"] for d in _numbered(case.rule)]
        if error := next(filter(None, map(error_of, names)), None):
            out.errors.setdefault(case.rule.position, (error, case.simulated))
        else:
            left.append(case)
    assert len(left) < len(cases)
    return left


# Which rules an audit can evaluate, and which of them fire in one drill.

MAX_HISTORY: Duration = 6 * HOUR
"""Healthy time before a drill to which rules can look back. More would take the engine too long."""


@dataclass(frozen=True, slots=True)
class AlertRules:
    """The alerting rules that can be evaluated in a simulated cluster, and the metrics to sample for them."""

    alerts: tuple[AlertRule, ...]
    scrape: Scrape


def evaluable_rules(groups: Sequence[Obj]) -> AlertRules:
    """Find the rules that can be evaluated. They must be valid."""
    definitions = definitions_of([("", groups)])
    job = _state_metrics_job(definitions)
    rules = tuple(
        rule
        for rule in alert_rules(definitions)
        if rule.lookback * SECOND <= MAX_HISTORY and _has_inputs(rule.definition, rule.recordings, job, ())
    )
    metrics = frozenset(selector.metric for rule in rules for selector in rule.inputs) & known_metrics()
    return AlertRules(rules, Scrape(metrics, job))


def _has_inputs(rule: Definition, recordings: Sequence[Definition], job: str, within: tuple[str, ...]) -> bool:
    """Whether a simulated cluster has all series that the rule reads. `job` is the job label of kube-state-metrics."""

    def exists(selector: Selector) -> bool:
        name = selector.metric
        if recorders := [recording for recording in recordings if recording.body["record"] == name]:
            # Several rules may record one name: one that works is enough.
            return name in within or any(_has_inputs(one, recordings, job, (*within, name)) for one in recorders)
        return name == AVAILABLE or (
            name in known_metrics() and any(has_job(selector, one) for one in _jobs(name, job))
        )

    return all(map(exists, selectors(rule.expr)))


def _jobs(metric: str, state_metrics: str) -> tuple[str, ...]:
    if metric == UP:
        return state_metrics, KUBELET_JOB
    return (KUBELET_JOB if metric in KUBELET_METRICS else state_metrics,)


def has_job(selector: Selector, job: str) -> bool:
    """Whether it accepts series with this job label."""
    return all(accepts(operator, wanted, job) for label, operator, wanted in selector.matchers if label == "job")


def _state_metrics_job(definitions: Sequence[Definition]) -> str:
    """Return the job label by which most selectors find kube-state-metrics."""
    jobs = Counter(
        job
        for rule in definitions
        for selector in selectors(rule.expr)
        if selector.metric in known_metrics() - KUBELET_METRICS - {UP}
        for label, operator, value in selector.matchers
        if label == "job" and operator in ("=", "=~")
        for job in (value.split("|") if operator == "=~" else [value])
        if re.fullmatch(r"[\w/-]+", job)
    )
    return jobs.most_common(1)[0][0] if jobs else JOB


def as_simulated(samples: Samples) -> SimulatedDrill:
    series = {name: pieces_of(name, changes, renews_leases=True) for name, changes in samples.series.items()}
    return SimulatedDrill(AlertDrill("sampled", "", ()), "", (samples.scrapes - 1) * SCRAPE, series)


def alerts_in(rules: AlertRules, samples: Samples, engine: Engine) -> list[Alert]:
    """Return the alerts that begin to fire in a drill, the earliest first. The state at its start counts as healthy."""
    drill = as_simulated(samples)
    steady = {name: pieces[:1] for name, pieces in drill.series.items() if pieces[0].value is not None}
    healthy = SimulatedDrill(AlertDrill(HEALTHY, "", ()), "", series=steady)
    found = evaluate(rules.alerts, [healthy, drill], Inputs(), engine)
    firings = (firing for own in found.firings.values() for firing in own if firing.case.simulated is drill)
    alerts = sorted(Alert(f.after * SECOND, f.case.rule.name, f.severity) for f in firings)
    return sorted({(alert.name, alert.severity): alert for alert in reversed(alerts)}.values())  # names may repeat
