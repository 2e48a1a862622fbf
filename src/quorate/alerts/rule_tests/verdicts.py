"""The verdict on each rule, and the outages in which nothing pages."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from difflib import get_close_matches
from importlib import resources
from typing import Annotated, Literal

from msgspec import Meta

from quorate.alerts.rule_tests import reasons, synthetic
from quorate.alerts.rule_tests.built_in import NAMESPACE, Names
from quorate.alerts.rule_tests.drills import alert_drills
from quorate.drills.alerts.evaluation import HEALTHY, Evaluation, Firing, Inputs, SimulatedDrill
from quorate.drills.alerts.rule import AlertRule, pages
from quorate.drills.alerts.series import accepts
from quorate.errors import ConfigError
from quorate.kube.clock import SECOND
from quorate.kube.config import Field, Texts, document, listed

# In which drills a rule must fire, and how soon: from its annotations, or from a file.

DRILL, WITHIN = "quorate_drill", "quorate_within"
"""Annotations of a rule. Prometheus 2 rejects names with dots or slashes."""


class AlertTestError(ConfigError):
    """The rules cannot be tested as they were given. The message says where and why, in one line."""


@dataclass(frozen=True, slots=True)
class Expectation:
    """The rule must fire in each of the `drills`, at most `within` so many seconds; None: at any time."""

    drills: tuple[str, ...]
    within: int | None = None


def check_drill(name: str, source: str) -> None:
    """Raise AlertTestError if there is no drill of this name."""
    known = [drill.name for drill in alert_drills()]
    if name not in known:
        similar = get_close_matches(name, known, n=1)
        hint = f"did you mean {similar[0]}?" if similar else "quorate alerts test --list shows them"
        raise AlertTestError(f"{source}: unknown drill {name}: {hint}")


def annotated(rule: AlertRule) -> Expectation | None:
    """Raises ConfigError."""
    annotations = rule.definition.body.get("annotations") or {}
    if DRILL not in annotations and WITHIN not in annotations:
        return None
    entry = {"drill": annotations.get(DRILL), "within": annotations.get(WITHIN)}
    return _expectation(Field(entry, f"{rule.definition.source}: {rule.name}"))


def parse_expectations(text: str, source: str) -> dict[str, Expectation]:
    """Read lines such as "MyAlert: {drill: node-crash, within: 10m}". Raises ConfigError."""
    file = document(text, source)
    names = file.read(Annotated[dict, Meta(description="lines such as MyAlert: {drill: node-crash, within: 10m}")])
    return {name: _expectation(file[name]) for name in names}


def built_in_expectations() -> dict[str, Expectation]:
    """Return those of the built-in rules, for the sample workload and the default SLO."""
    file = resources.files("quorate.alerts.rule_tests").joinpath("expected.yaml")
    return parse_expectations(file.read_text("utf-8"), file.name)


def check_names(names: Iterable[str], known: Sequence[str], source: str) -> None:
    """Raise AlertTestError for an alert that does not exist: it would pass without a test."""
    for name in names:
        if name not in known:
            hint = "".join(f": did you mean {similar}?" for similar in get_close_matches(name, known, n=1))
            raise AlertTestError(f"{source}: no alert is named {name}{hint}")


def _expectation(entry: Field) -> Expectation:
    entry = (
        entry.only("drill", "within") if isinstance(entry.value, dict) else replace(entry, value={"drill": entry.value})
    )
    drills = " ".join(listed(entry["drill"].read(Texts | None) or ())).replace(",", " ").split()
    if not drills:
        raise entry.error("name the drill in which it must fire; quorate alerts test --list shows them")
    for name in drills:
        check_drill(name, entry.place)
    return Expectation(tuple(drills), entry["within"].duration(0) // SECOND if entry["within"].is_set else None)


Status = Literal["fires", "noisy", "always", "silent", "untestable", "error"]
MAX_UNPAGED_OUTAGE = 300
"""Seconds. A longer outage must page before it ends."""


@dataclass(frozen=True, slots=True)
class Verdict:
    """What a rule does.

    status    fires: in a failure. noisy: in a normal operation. always: in a healthy cluster. silent: in no drill.
              untestable: drills lack what it reads. error: the engine cannot evaluate it
    firings   in the order of the drills
    why       for silent and untestable rules
    failures    what makes the test fail
    missing   metric that no drill has -> where it is from
    """

    rule: AlertRule
    status: Status
    expected: Expectation | None = None
    firings: tuple[Firing, ...] = ()
    why: str = ""
    failures: tuple[str, ...] = ()
    missing: Mapping[str, str] = field(default_factory=dict)

    @property
    def main(self) -> Firing | None:
        """Where it fires in its drill; without one where it fires first, if possible on simulated series."""
        wanted = self.expected.drills if self.expected else ()

        def rank(firing: Firing) -> tuple[bool, bool, bool, int]:
            drill = firing.case.simulated.drill
            return drill.name not in wanted, drill.is_normal, drill.synthesize is not None, firing.after

        return min(self.firings, key=rank, default=None)

    @property
    def noise(self) -> Firing | None:
        """The first normal operation in which it should not have fired."""
        wanted = self.expected.drills if self.expected else ()
        good = (
            f for f in self.firings if f.case.simulated.drill.is_normal and f.case.simulated.drill.name not in wanted
        )
        return next(good, None) if self.status == "noisy" else None

    @property
    def is_synthetic(self) -> bool:
        """Whether it was seen to fire only on series that are synthetic."""
        return (
            self.status == "fires" and self.main is not None and self.main.case.simulated.drill.synthesize is not None
        )


@dataclass(frozen=True, slots=True)
class Outage:
    """A long outage of `workload`. `page`: the first one before it ends; None: it is a gap."""

    simulated: SimulatedDrill
    workload: str
    page: Firing | None

    @property
    def length(self) -> int:
        return self.simulated.outage[1] - self.simulated.outage[0]


def seconds_text(seconds: int) -> str:
    """Return e.g. "16m30s" or "25h2m", as people and Prometheus read it."""
    parts = zip((seconds // 3600, seconds // 60 % 60, seconds % 60), "hms", strict=True)
    return "".join(f"{number}{unit}" for number, unit in parts if number) or "0s"


def untestable(
    rule: AlertRule, expected: Expectation | None, jobs: Mapping[str, str], recorded: Sequence[str]
) -> Verdict | None:
    """Return the verdict on a rule that no drill can test; None for others."""
    missing = reasons.missing(rule, jobs)
    listed = ", ".join(f"{metric} ({exporter})" for metric, exporter in missing.items())
    misspelt = reasons.misspelling(missing, recorded)
    why = misspelt or (f"no drill has {listed}" if missing else reasons.too_long(rule))
    if not why:
        return None
    failures = (f"it should fire in {', '.join(expected.drills)}, but {why}",) if expected else ()
    return Verdict(rule, "silent" if misspelt else "untestable", expected, (), why, failures, missing)


def judge(
    rule: AlertRule,
    expected: Expectation | None,
    evaluation: Evaluation,
    drills: Sequence[SimulatedDrill],
    inputs: Inputs,
) -> Verdict:
    if rule.position in evaluation.errors:
        error, simulated = evaluation.errors[rule.position]
        if "too many samples" in error:
            return Verdict(rule, "untestable", expected, why="it reads more samples at once than promtool allows")
        return Verdict(
            rule, "error", expected, failures=(f"Prometheus cannot evaluate it in {simulated.drill.name}: {error}",)
        )
    order = [id(simulated) for simulated in drills]
    firings = tuple(sorted(evaluation.firings.get(rule.position, ()), key=lambda f: order.index(id(f.case.simulated))))
    wanted = expected.drills if expected else ()
    unwanted = [f for f in firings if f.case.simulated.drill.is_normal and f.case.simulated.drill.name not in wanted]
    is_always = any(f.case.simulated.drill.name == HEALTHY for f in firings)
    if is_always and unwanted and rule.calls("absent|absent_over_time") and (why := _unmatched(rule, drills, inputs)):
        return Verdict(rule, "untestable", expected, why=f"it reports what is absent, and {why}")
    if is_always and unwanted and (history := rule.history(rule.step())) < rule.lookback:
        return Verdict(rule, "untestable", expected, why=f"it counts samples of more than {seconds_text(history)}")
    if rule.severity == "none" or not rule.inputs:  # it is not delivered, or is a heartbeat such as Watchdog
        unwanted = []
    why = "" if firings else _why_silent(rule, evaluation, drills, inputs)
    failures = (*_noise(unwanted), *(_misses(expected, firings, drills, why) if expected else ()))
    status: Status = "always" if is_always else "noisy" if unwanted else "fires" if firings else "silent"
    return Verdict(rule, status, expected, firings, why, failures)


def _noise(unwanted: Sequence[Firing]) -> Iterator[str]:
    changes = {f.case.simulated.drill.name: f.after for f in reversed(unwanted)}
    if HEALTHY in changes:
        yield "it fires in a healthy cluster"
    elif changes:
        where = ", ".join(f"{name} after {seconds_text(after)}" for name, after in reversed(changes.items()))
        yield f"it fires in a normal operation: {where}"


def _misses(
    expected: Expectation, firings: Sequence[Firing], drills: Sequence[SimulatedDrill], why: str
) -> Iterator[str]:
    """With several workloads it must fire for one of them: a rule may be about that one only."""
    for name in expected.drills:
        times = [f.after for f in firings if f.case.simulated.drill.name == name]
        if not times and any(simulated.drill.name == name for simulated in drills):
            yield f"it does not fire in {name}{f': {why}' if why else ''}"
        elif times and expected.within is not None and min(times) > expected.within:
            yield f"it fires in {name} after {seconds_text(min(times))}, not within {seconds_text(expected.within)}"


def _why_silent(rule: AlertRule, evaluation: Evaluation, drills: Sequence[SimulatedDrill], inputs: Inputs) -> str:
    if rule.position in evaluation.holds:
        held, simulated = evaluation.holds[rule.position]
        longest = f"only {seconds_text(held)}" if held else "one evaluation"
        return (
            f"its condition holds for {longest} (in {simulated.drill.name}), and its `for` is {seconds_text(rule.hold)}"
        )
    if why := _unmatched(rule, drills, inputs):
        return why
    note = ", some synthetic" * any(selector.metric in synthetic.METRICS for selector in rule.inputs)
    return f"its series exist{note}, but no drill meets its condition{' for long enough' * bool(rule.hold)}"


def _unmatched(rule: AlertRule, drills: Sequence[SimulatedDrill], inputs: Inputs) -> str:
    for selector in (s for s in rule.required if s in rule.inputs):
        series = {name: None for simulated in drills for name in inputs.of_metric(selector.metric, rule, simulated)}
        if why := reasons.unmatched(selector, list(series)):
            return why
    return ""


def outages(verdicts: Sequence[Verdict], drills: Sequence[SimulatedDrill], inputs: Inputs) -> Iterator[Outage]:
    """Yield the long outages. Each StatefulSet that the rules name has every outage: a page for one does not cover another."""
    named = {(n.namespace, n.statefulset): n for n in inputs.names.values() if isinstance(n, Names) and n.statefulset}
    paging = [f for v in verdicts if v.status != "always" for f in v.firings if pages(f.severity)]
    for simulated in (p for p in drills if p.outage[1] - p.outage[0] > MAX_UNPAGED_OUTAGE):
        for names in named.values() or [Names()]:
            own = [f for f in paging if f.case.simulated is simulated and f.after <= simulated.outage[1]]
            first = min((f for f in own if _is_about(f.case.rule, names)), key=lambda f: f.after, default=None)
            title = f"{names.namespace or NAMESPACE}/{names.statefulset}" if names.statefulset else simulated.workload
            yield Outage(simulated, title, first)


def _is_about(rule: AlertRule, names: Names) -> bool:
    matchers = [matcher for selector in rule.required for matcher in selector.matchers]
    for label, name in (("namespace", names.namespace), ("statefulset", names.statefulset)):
        own = [accepts(operator, wanted, name) for other, operator, wanted in matchers if other == label]
        if name and own and not any(own):
            return False
    return True
