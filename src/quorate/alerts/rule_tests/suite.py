"""Read rules and expectations, deploy the workloads, run the drills on all cores, and write unit tests."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

from quorate.alerts.rule_tests import reasons, verdicts
from quorate.alerts.rule_tests.built_in import names_for
from quorate.alerts.rule_tests.deploying import Workloads, deploy_input, deploy_sample
from quorate.alerts.rule_tests.drills import ONE_UNREADY, ROLLOUT, DrillTask, alert_drills, run_alert_drill
from quorate.alerts.rule_tests.verdicts import (
    AlertTestError,
    Expectation,
    Outage,
    Verdict,
    judge,
    outages,
    seconds_text,
    untestable,
)
from quorate.drills.alerts.evaluation import HEALTHY, AlertDrill, Case, Inputs, SimulatedDrill, engine_task, evaluate
from quorate.drills.alerts.rule import AlertRule, Definition, alert_rules, definitions_of, groups_of
from quorate.drills.alerts.series import last_change, notation
from quorate.drills.errors import RehearsalError
from quorate.drills.trial import Mapper
from quorate.errors import ConfigError
from quorate.inputs.given import Input, Progress
from quorate.kube import Obj, go_yaml
from quorate.kube.objects import without
from quorate.model.manifests import Manifest
from quorate.monitoring.alerting import matching
from quorate.monitoring.objectives import read_objectives
from quorate.monitoring.promtool import Promtool, PromtoolError
from quorate.monitoring.rule_engine import Engine, EngineTask, FiringAlert
from quorate.monitoring.slo.rules import all_groups
from quorate.sources.cluster.connection import ClusterError
from quorate.sources.rule_files import RuleFileError, read_rules, rules_in
from quorate.system.parallel import ParallelMap, WorkerError

# A test of rules from start to end: what can be simulated, the drills, the engine, the verdicts.


@dataclass(frozen=True, slots=True)
class Suite:
    """What to test.

    definitions   all rules that were given
    rules         the alerts to test
    expected      position of a rule -> what it must do
    drills        with the healthy one
    is_strict     whether a rule that fires in no drill fails
    """

    definitions: tuple[Definition, ...]
    rules: tuple[AlertRule, ...]
    expected: Mapping[int, Expectation]
    drills: tuple[AlertDrill, ...]
    is_strict: bool = False

    @property
    def has_all_rules(self) -> bool:
        return len(self.rules) == sum("alert" in d.body for d in self.definitions)


@dataclass(frozen=True, slots=True)
class Result:
    """`outages` is empty if only some rules were tested. `drills` includes the skipped ones."""

    suite: Suite
    is_sample: bool
    verdicts: tuple[Verdict, ...]
    outages: tuple[Outage, ...]
    drills: tuple[SimulatedDrill, ...]
    inputs: Inputs
    untested: tuple[str, ...]

    @property
    def gaps(self) -> list[Outage]:
        return [outage for outage in self.outages if outage.page is None]

    @property
    def workloads(self) -> list[str]:
        return list(dict.fromkeys(simulated.workload for simulated in self.drills))

    @property
    def exit_code(self) -> int:
        """1 if a rule fails or an outage does not page; 2 if an application, or every rule, could not be tested."""
        if self.gaps or any(verdict.failures for verdict in self.verdicts):
            return 1
        return 2 if self.untested or all(verdict.status == "untestable" for verdict in self.verdicts) else 0


def _evaluate_suite(
    suite: Suite, workloads: Workloads, engine: Engine, mapper: Mapper, on_progress: Progress
) -> Result:
    jobs = reasons.jobs_of(suite.rules)
    recorded = [d.body["record"] for d in suite.definitions if "record" in d.body]
    verdicts = {r.position: untestable(r, suite.expected.get(r.position), jobs, recorded) for r in suite.rules}
    testable = [rule for rule in suite.rules if verdicts[rule.position] is None]
    metrics = frozenset(selector.metric for rule in testable for selector in rule.inputs)
    tasks = [DrillTask(subject, drill, metrics, jobs) for subject in workloads.subjects for drill in suite.drills]
    drills: list[SimulatedDrill] = []
    for simulated in mapper(run_alert_drill, tasks):
        drills.append(simulated)
        on_progress(f"{len(drills)} of {len(tasks)} drills done")
    ran = [simulated for simulated in drills if not simulated.skipped]
    inputs = Inputs({rule.position: names_for(rule, is_sample=workloads.is_sample) for rule in testable})
    evaluation = evaluate(testable, ran, inputs, engine)
    judged = tuple(
        verdicts[rule.position] or judge(rule, suite.expected.get(rule.position), evaluation, ran, inputs)
        for rule in suite.rules
    )
    if suite.is_strict:
        judged = tuple(
            replace(v, failures=(f"it fires in no drill: {v.why}",)) if v.status == "silent" and not v.failures else v
            for v in judged
        )
    # Rules that read only other exporters may well page: nothing is known about them.
    long = tuple(outages(judged, ran, inputs)) if suite.has_all_rules and any(r.inputs for r in testable) else ()
    return Result(suite, workloads.is_sample, judged, long, tuple(drills), inputs, workloads.untested)


# Unit tests for promtool, from the drills: a rule does not fire just before its time, fires then, and is silent in a rollout.

HEADER = "# Written by quorate alerts test."
RULES = "rules.yaml"
SUFFIX = ".test.yaml"


def unit_tests(result: Result, engine: Engine) -> dict[str, str]:
    """Return name of a file -> its text: the rules, and a test for each one that fires in a failure.

    Each rule has its own file, as a file has one interval. The labels and annotations are those that the engine gives.
    """
    every = alert_rules(result.suite.definitions)
    shown = [v.main for v in result.verdicts if v.main is not None and v.status in ("fires", "noisy")]
    cases = [replace(f.case, length=f.after) for f in shown if not f.case.simulated.drill.is_normal]
    # promtool compares all alerts of a name, whichever rule they are from.
    same_name = [[rule for rule in every if rule.name == case.rule.name] for case in cases]
    tasks = [_task(case, rules) for case, rules in zip(cases, same_name, strict=True)]
    files = {RULES: f"{HEADER}\n{go_yaml.dump({'groups': list(groups_of(result.suite.definitions))})}"}
    for case, rules, task, answer in zip(cases, same_name, tasks, engine(tasks), strict=True):
        tests = [_fires(case, task, answer.alerts), *_stays_silent(case, result)]
        order = [group["name"] for group in task.groups]
        document = {
            "rule_files": [RULES],
            "evaluation_interval": seconds_text(case.step),
            **({"group_eval_order": order} if len(order) > 1 else {}),
            "tests": tests,
        }
        name = re.sub(r"[^\w.-]+", "-", case.rule.title if len(rules) > 1 else case.rule.name).strip("-.")
        while f"{name}{SUFFIX}" in files:
            name += "+"
        about = f"# {case.simulated.drill.about} It begins at {seconds_text(case.history)}."
        files[name + SUFFIX] = (
            f"{HEADER} Run: promtool test rules {name}{SUFFIX}\n{about}\n{go_yaml.dump(document, width=1000)}"
        )
    return files


def _task(case: Case, same_name: Sequence[AlertRule]) -> EngineTask:
    task = engine_task([case], groups_of([d for rule in same_name for d in rule.definitions]), ())
    # Series that begin later are of no use here.
    series = {name: values for name, values in task.series.items() if not re.fullmatch(r"_x\d+", values)}
    return replace(task, series=series, alerts=((case.rule.name, task.scrapes - 2), (case.rule.name, task.scrapes - 1)))


def _fires(case: Case, task: EngineTask, alerts: Sequence[Sequence[FiringAlert]]) -> Obj:
    simulated = case.simulated
    return {
        "name": f"fires after {seconds_text(case.length)} of {simulated.drill.name}"
        + " (synthetic series)" * bool(simulated.drill.synthesize),
        "interval": seconds_text(case.step),
        "input_series": [{"series": name, "values": values} for name, values in task.series.items()],
        "alert_rule_test": [
            {
                "eval_time": seconds_text(scrape * case.step),
                "alertname": name,
                "exp_alerts": [_alert(a) for a in firing],
            }
            for (name, scrape), firing in zip(task.alerts, alerts, strict=True)
        ],
    }


def _alert(alert: FiringAlert) -> Obj:
    labels = without(alert.labels, "alertname")
    return {"exp_labels": labels, **({"exp_annotations": dict(alert.annotations)} if alert.annotations else {})}


def _stays_silent(fired: Case, result: Result) -> Iterator[Obj]:
    """Yield the test of the rollout, which fails for a rule that fires there until the rule is repaired.

    A rule that sees one unready member and lets it pass gets a test of that too: it guards the threshold from the other side.
    """
    rule, step = fired.rule, fired.step
    expected = result.suite.expected.get(rule.position)
    fires = {f.case.simulated.drill.name for v in result.verdicts if v.rule is rule for f in v.firings}
    may_fire = rule.severity == "none" or (expected is not None and ROLLOUT in expected.drills)
    silent = {ROLLOUT: not may_fire, ONE_UNREADY: ONE_UNREADY not in fires}
    for simulated in result.drills:
        if not silent.get(simulated.drill.name) or simulated.workload != fired.simulated.workload or simulated.skipped:
            continue
        series = result.inputs.case(rule, simulated).series
        if simulated.drill.name == ONE_UNREADY and not last_change(series):
            continue
        length = (
            min(simulated.length, last_change(series) + rule.hold + rule.lookback + 2 * step) // step * step or step
        )
        # Of all the alerts of this name, those with the rule's own labels.
        own = {"alertname": rule.name, "alertstate": "firing"} | {
            k: v for k, v in rule.definition.labels.items() if "{{" not in v
        }
        matchers = ", ".join(f"{label}={json.dumps(value, ensure_ascii=False)}" for label, value in own.items())
        yield {
            "name": f"is silent in {simulated.drill.name}",
            "interval": seconds_text(step),
            "input_series": [
                {"series": n, "values": v} for n, v in notation(series, step, fired.history, length).items()
            ],
            "promql_expr_test": [
                {
                    "expr": f"count_over_time(ALERTS{{{matchers}}}[{seconds_text(length - 1)}])",
                    "eval_time": seconds_text(fired.history + length),
                    "exp_samples": [],
                }
            ],
        }


BUILT_IN = "quorate alerts rules"


@dataclass(frozen=True, slots=True)
class Selection:
    """Which rules to test in which drills.

    rules       files and folders; none: the PrometheusRules of the manifests, or else the built-in rules
    with_built_in  whether the built-in rules are tested too
    objectives  SLO files, whose rules are added to the built-in ones
    expect      a file of expectations
    alerts      patterns for the names of alerts; none: all
    drills      names; none: all
    is_strict   whether an alert that fires in no drill fails
    """

    rules: Sequence[str] = ()
    with_built_in: bool = False
    objectives: Sequence[Path] = ()
    expect: Path | None = None
    alerts: Sequence[str] = ()
    drills: Sequence[str] = ()
    is_strict: bool = False


def run_tests(given: Input | None, selection: Selection, on_progress: Progress) -> Result:
    """Test the rules on the workloads of the input; None: on the sample. Raises QuorateError."""
    if given is None:
        return run_suite(read_suite(selection), deploy_sample(), on_progress)
    _check_manifests(given.paths, selection)
    try:
        evidence = given.read(on_progress)
    except ClusterError as error:
        raise AlertTestError(f"{error}. To test without a cluster, give manifests or --sample") from None
    return run_suite(read_suite(selection, evidence.documents), deploy_input(given, evidence, on_progress), on_progress)


def _check_manifests(paths: Sequence[str], selection: Selection) -> None:
    """Raise AlertTestError for a file of rules in the place of manifests, which is a common mistake."""
    for path in () if selection.rules else filter(lambda path: Path(path).is_file(), paths):
        if not re.search(rb"\bkind\W+(StatefulSet|Deployment|PrometheusRule)", Path(path).read_bytes()):
            with suppress(RuleFileError):
                read_rules([path])
                raise AlertTestError(f"{path} has rules, but no workload: use --rules {path}")


def read_suite(selection: Selection, manifests: Sequence[Manifest] | None = None) -> Suite:
    """Read and check the rules. `manifests` None: the sample workload. Raises AlertTestError, also if promtool is missing."""
    try:
        embedded = (document for m in manifests or () for document in rules_in(m.source, m.obj))
        own = read_rules(selection.rules) or list(embedded)
        documents: list[tuple[str, Sequence[Obj]]] = [(document.source, document.groups) for document in own]
        if selection.with_built_in or selection.objectives or not own:
            documents.insert(0, (BUILT_IN, all_groups(read_objectives(selection.objectives))))
        Promtool().check(documents)
    except (ConfigError, PromtoolError, RuleFileError) as error:
        raise AlertTestError(str(error)) from None
    definitions = definitions_of(documents)
    rules = alert_rules(definitions)
    if not rules:
        raise AlertTestError(f"{own[0].source}: no alert to test, only recording rules")
    for name in selection.drills:
        verdicts.check_drill(name, "--drill")
    drills = tuple(d for d in alert_drills() if not selection.drills or d.name in (HEALTHY, *selection.drills))
    expected = _expected(rules, selection, is_sample=manifests is None)
    return Suite(definitions, _named(rules, selection.alerts), expected, drills, selection.is_strict)


def _named(rules: tuple[AlertRule, ...], patterns: Sequence[str]) -> tuple[AlertRule, ...]:
    try:
        names = matching([rule.name for rule in rules], patterns)
    except ValueError as error:
        raise AlertTestError(f"--alertname: {error}") from None
    return tuple(rule for rule in rules if rule.name in names)


def _expected(rules: Sequence[AlertRule], selection: Selection, is_sample: bool) -> dict[int, Expectation]:
    """The file overrides the annotations. The built-in expectations hold only for the sample workload and the default SLO."""
    stated: dict[str, Expectation] = {}
    if selection.expect is not None:
        try:
            text = selection.expect.read_text("utf-8", "replace")
        except OSError as error:
            raise AlertTestError(f"{selection.expect}: {error.strerror}") from None
        stated = verdicts.parse_expectations(text, str(selection.expect))
        verdicts.check_names(stated, [n for rule in rules for n in (rule.name, rule.title)], str(selection.expect))
    ours = verdicts.built_in_expectations() if is_sample else {}
    out = {}
    for rule in rules:
        expected = stated.get(rule.title) or stated.get(rule.name) or verdicts.annotated(rule)
        if expected is None and rule.definition.source == BUILT_IN and "slo" not in rule.definition.labels:
            expected = ours.get(rule.name) or ours.get(f"{rule.name} ({rule.severity})")
        if expected is not None:
            out[rule.position] = expected
    return out


def run_suite(suite: Suite, workloads: Workloads, on_progress: Progress = lambda _: None) -> Result:
    """Evaluate the rules in each drill against each application. Raises AlertTestError."""
    try:
        engine = Promtool(lambda done, total: on_progress(f"evaluating the rules: {done} of {total} runs"))
        with ParallelMap() as mapper:
            return _evaluate_suite(suite, workloads, engine, mapper, on_progress)
    except (PromtoolError, RehearsalError, WorkerError) as error:
        raise AlertTestError(str(error)) from None


def check_folder(folder: Path) -> None:
    """Raise AlertTestError if unit tests cannot go there, or could replace a file that an earlier run has not written."""
    if folder.exists() and not folder.is_dir():
        raise AlertTestError(f"--unit-tests {folder}: not a folder")
    for file in (folder / RULES, *sorted(folder.glob(f"*{SUFFIX}"))):
        if file.is_file() and not file.read_bytes().startswith(HEADER.encode()):
            raise AlertTestError(f"--unit-tests: {file} was not generated by this command: choose another folder")


def write_unit_tests(result: Result, folder: Path) -> int:
    """Write the rules and their tests, and return the number of tests. Raises AlertTestError."""
    try:
        files = unit_tests(result, Promtool())
        folder.mkdir(parents=True, exist_ok=True)
        for name, text in files.items():
            (folder / name).write_text(text, "utf-8")
    except PromtoolError as error:
        raise AlertTestError(str(error)) from None
    except OSError as error:
        raise AlertTestError(f"--unit-tests {folder}: {error.strerror}") from None
    return len(files) - 1
