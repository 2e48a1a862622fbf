"""`quorate alerts test`: reads rules and expectations, deploys the workload, plays the drills on all cores, writes unit tests."""

import json
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from pathlib import Path

from quorate.alerts.rule_tests import built_in, reasons, verdicts
from quorate.alerts.rule_tests.built_in import names_for
from quorate.alerts.rule_tests.drills import ONE_UNREADY, ROLLOUT, PlayTask, alert_drills, play, with_deployments
from quorate.alerts.rule_tests.verdicts import (
    AlertTestError,
    Expectation,
    Outage,
    Verdict,
    judge,
    outages,
    seconds_text,
    unplayable,
)
from quorate.drills.alerts.evaluation import HEALTHY, AlertDrill, Case, Inputs, PlayedDrill, engine_task, evaluate
from quorate.drills.alerts.rule import AlertRule, Definition, alert_rules, definitions_of, groups_of
from quorate.drills.alerts.series import last_change, notation
from quorate.drills.deploy import DeployedWorld, deploy
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import prepare
from quorate.drills.trial import Mapper
from quorate.errors import ConfigError
from quorate.kube import Obj, go_yaml
from quorate.kube.objects import without
from quorate.model.manifests import Manifest
from quorate.monitoring.objectives import read_objectives
from quorate.monitoring.promtool import Promtool, PromtoolError
from quorate.monitoring.rule_engine import Engine, EngineTask, FiringAlert
from quorate.monitoring.slo.rules import all_groups
from quorate.sources.rule_files import RuleFileError, read_rules
from quorate.system.parallel import ParallelMap, WorkerError

# A test of rules from start to end: what can be simulated, the drills, the engine, the verdicts.


@dataclass(frozen=True, slots=True)
class Suite:
    """What to test.

    definitions   all rules that were given
    rules         the alerts to play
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
    """`outages` is empty if only some rules were simulated. `drills` includes the skipped ones."""

    suite: Suite
    is_built_in: bool
    verdicts: tuple[Verdict, ...]
    outages: tuple[Outage, ...]
    drills: tuple[PlayedDrill, ...]
    inputs: Inputs

    @property
    def gaps(self) -> list[Outage]:
        return [outage for outage in self.outages if outage.page is None]

    @property
    def workloads(self) -> list[str]:
        return list(dict.fromkeys(played.workload for played in self.drills))

    @property
    def has_failed(self) -> bool:
        return bool(self.gaps) or any(verdict.faults for verdict in self.verdicts)


def run_suite(
    suite: Suite,
    deployed: DeployedWorld,
    workloads: Sequence[int],
    *,
    is_built_in: bool,
    engine: Engine,
    mapper: Mapper,
    on_progress: Callable[[str], None],
) -> Result:
    """Play the rules in each drill against these workloads of the world."""
    jobs = reasons.jobs_of(suite.rules)
    recorded = [d.body["record"] for d in suite.definitions if "record" in d.body]
    verdicts = {r.position: unplayable(r, suite.expected.get(r.position), jobs, recorded) for r in suite.rules}
    playable = [rule for rule in suite.rules if verdicts[rule.position] is None]
    metrics = frozenset(selector.metric for rule in playable for selector in rule.inputs)
    checkpoint = with_deployments(deployed.checkpoint)
    tasks = [PlayTask(checkpoint, index, drill, metrics, jobs) for index in workloads for drill in suite.drills]
    drills: list[PlayedDrill] = []
    for played in mapper(play, tasks):
        drills.append(played)
        on_progress(f"{len(drills)} of {len(tasks)} drills done")
    ran = [played for played in drills if not played.skipped]
    inputs = Inputs({rule.position: names_for(rule, is_built_in=is_built_in) for rule in playable})
    evaluation = evaluate(playable, ran, inputs, engine)
    judged = tuple(
        verdicts[rule.position] or judge(rule, suite.expected.get(rule.position), evaluation, ran, inputs)
        for rule in suite.rules
    )
    if suite.is_strict:
        judged = tuple(
            replace(v, faults=(f"it fires in no drill: {v.why}",)) if v.status == "silent" and not v.faults else v
            for v in judged
        )
    # Rules that read only other exporters may well page: nothing is known about them.
    long = tuple(outages(judged, ran, inputs)) if suite.has_all_rules and any(r.inputs for r in playable) else ()
    return Result(suite, is_built_in, judged, long, tuple(drills), inputs)


# Unit tests for promtool, from the drills: a rule does not fire just before its time, fires then, and is silent in a rollout.

HEADER = "# Written by quorate alerts test."
RULES = "rules.yaml"
SUFFIX = ".test.yaml"


def unit_tests(result: Result, engine: Engine) -> dict[str, str]:
    """Return name of a file -> its text: the rules, and a test for each one that fires in a trouble.

    Each rule has its own file, as a file has one interval. The labels and annotations are those that the engine gives.
    """
    every = alert_rules(result.suite.definitions)
    shown = [v.main for v in result.verdicts if v.main is not None and v.status in ("fires", "noisy")]
    cases = [replace(f.case, length=f.after) for f in shown if not f.case.played.drill.is_good]
    # promtool compares all alerts of a name, whichever rule they are from.
    namesakes = [[rule for rule in every if rule.name == case.rule.name] for case in cases]
    tasks = [_task(case, rules) for case, rules in zip(cases, namesakes, strict=True)]
    files = {RULES: f"{HEADER}\n{go_yaml.dump({'groups': list(groups_of(result.suite.definitions))})}"}
    for case, rules, task, answer in zip(cases, namesakes, tasks, engine(tasks), strict=True):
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
        about = f"# {case.played.drill.about} It begins at {seconds_text(case.history)}."
        files[name + SUFFIX] = (
            f"{HEADER} Run: promtool test rules {name}{SUFFIX}\n{about}\n{go_yaml.dump(document, width=1000)}"
        )
    return files


def _task(case: Case, namesakes: Sequence[AlertRule]) -> EngineTask:
    task = engine_task([case], groups_of([d for rule in namesakes for d in rule.definitions]), ())
    # Series that begin later are of no use here.
    series = {name: values for name, values in task.series.items() if not re.fullmatch(r"_x\d+", values)}
    return replace(task, series=series, alerts=((case.rule.name, task.scrapes - 2), (case.rule.name, task.scrapes - 1)))


def _fires(case: Case, task: EngineTask, alerts: Sequence[Sequence[FiringAlert]]) -> Obj:
    played = case.played
    return {
        "name": f"fires after {seconds_text(case.length)} of {played.drill.name}{' (made-up series)' * bool(played.drill.make_up)}",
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
    fires = {f.case.played.drill.name for v in result.verdicts if v.rule is rule for f in v.firings}
    may_fire = rule.severity == "none" or (expected is not None and ROLLOUT in expected.drills)
    silent = {ROLLOUT: not may_fire, ONE_UNREADY: ONE_UNREADY not in fires}
    for played in result.drills:
        if not silent.get(played.drill.name) or played.workload != fired.played.workload or played.skipped:
            continue
        series = result.inputs.case(rule, played).series
        if played.drill.name == ONE_UNREADY and not last_change(series):
            continue
        length = min(played.length, last_change(series) + rule.hold + rule.lookback + 2 * step) // step * step or step
        # Of all the alerts of this name, those with the rule's own labels.
        own = {"alertname": rule.name, "alertstate": "firing"} | {
            k: v for k, v in rule.definition.labels.items() if "{{" not in v
        }
        matchers = ", ".join(f"{label}={json.dumps(value, ensure_ascii=False)}" for label, value in own.items())
        yield {
            "name": f"is silent in {played.drill.name}",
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


OURS = "quorate alerts rules"


@dataclass(frozen=True, slots=True)
class Selection:
    """Which rules to play in which drills.

    rules       files and folders; none: Quorate's own
    with_ours   whether Quorate's own are simulated beside them
    objectives  files of objectives, whose rules are among Quorate's own
    expect      a file of expectations
    only        patterns for the names of alerts; none: all
    drills      names; none: all
    is_strict   whether an alert that fires in no drill fails
    """

    rules: Sequence[str] = ()
    with_ours: bool = False
    objectives: Sequence[Path] = ()
    expect: Path | None = None
    only: Sequence[str] = ()
    drills: Sequence[str] = ()
    is_strict: bool = False


def check_manifests(paths: Sequence[str], selection: Selection) -> None:
    """Raise AlertTestError for a file of rules in the place of manifests, which would test Quorate's rules instead."""
    for path in () if selection.rules else filter(lambda path: Path(path).is_file(), paths):
        if not re.search(rb"\bkind\W+(StatefulSet|Deployment)", Path(path).read_bytes()):
            with suppress(RuleFileError):
                read_rules([path])
                raise AlertTestError(f"{path} has rules, and no workload: write --rules {path}")


def untested_rules(manifests: Sequence[Manifest], selection: Selection) -> str:
    """Return a warning if the manifests bring rules of their own, whose owner would take the verdict to be about them; else ""."""
    own = next((m.obj for m in manifests if m.obj["kind"] == "PrometheusRule"), None)
    if own is None or selection.rules:
        return ""
    return (
        f"these were Quorate's rules, not PrometheusRule {own['metadata'].get('name')} of the manifests: "
        "give it with --rules, e.g. helm template ... | quorate alerts test --rules - --chart ..."
    )


def read_suite(selection: Selection, *, is_built_in: bool = True) -> Suite:
    """Read and check all that is to be tested. Raises AlertTestError, also if promtool is missing."""
    try:
        documents: list[tuple[str, Sequence[Obj]]] = []
        if selection.with_ours or selection.objectives or not selection.rules:
            documents.append((OURS, all_groups(read_objectives(selection.objectives))))
        documents += [(document.source, document.groups) for document in read_rules(selection.rules)]
        Promtool().check(documents)
    except (ConfigError, PromtoolError, RuleFileError) as error:
        raise AlertTestError(str(error)) from None
    definitions = definitions_of(documents)
    rules = alert_rules(definitions)
    if not rules:
        raise AlertTestError(f"{', '.join(selection.rules)}: there are only recording rules, and no alert to test")
    for name in selection.drills:
        verdicts.check_drill(name, "--drill")
    drills = tuple(d for d in alert_drills() if not selection.drills or d.name in (HEALTHY, *selection.drills))
    expected = _expected(rules, selection, is_built_in)
    return Suite(definitions, _named(rules, selection.only), expected, drills, selection.is_strict)


def _named(rules: tuple[AlertRule, ...], patterns: Sequence[str]) -> tuple[AlertRule, ...]:
    for pattern in patterns:
        if not any(fnmatchcase(rule.name, pattern) for rule in rules):
            verdicts.check_names([pattern], [rule.name for rule in rules], "--only")
    return tuple(rule for rule in rules if not patterns or any(fnmatchcase(rule.name, p) for p in patterns))


def _expected(rules: Sequence[AlertRule], selection: Selection, is_built_in: bool) -> dict[int, Expectation]:
    """The file counts before the annotations. Quorate's own expectations are not about other workloads and objectives."""
    stated: dict[str, Expectation] = {}
    if selection.expect is not None:
        try:
            text = selection.expect.read_text("utf-8", "replace")
        except OSError as error:
            raise AlertTestError(f"{selection.expect}: {error.strerror}") from None
        stated = verdicts.parse_expectations(text, str(selection.expect))
        verdicts.check_names(stated, [n for rule in rules for n in (rule.name, rule.title)], str(selection.expect))
    ours = verdicts.our_expectations() if is_built_in else {}
    out = {}
    for rule in rules:
        expected = stated.get(rule.title) or stated.get(rule.name) or verdicts.annotated(rule)
        if expected is None and rule.definition.source == OURS and "slo" not in rule.definition.labels:
            expected = ours.get(rule.name) or ours.get(f"{rule.name} ({rule.severity})")
        if expected is not None:
            out[rule.position] = expected
    return out


def play_suite(
    suite: Suite,
    manifests: Sequence[Manifest] | None = None,
    workloads: Sequence[str] = (),
    on_progress: Callable[[str], None] = lambda text: None,
) -> Result:
    """Play it against these workloads of the manifests, by default all; None: the built-in one. Raises AlertTestError."""
    on_progress("deploying the workload")
    try:
        given = [Manifest("built-in", obj) for obj in built_in.objects()] if manifests is None else manifests
        prepared = prepare(given)
        deployed = deploy(replace(prepared.factory, monitored=True)(prepared.manifests), prepared.manifests)
        engine = Promtool(lambda done, total: on_progress(f"Prometheus evaluates the rules: {done} of {total} runs"))
        with ParallelMap() as mapper:
            return run_suite(
                suite,
                deployed,
                _indexes(deployed, workloads),
                is_built_in=manifests is None,
                engine=engine,
                mapper=mapper,
                on_progress=on_progress,
            )
    except (PromtoolError, RehearsalError, WorkerError) as error:
        raise AlertTestError(str(error)) from None


def _indexes(deployed: DeployedWorld, names: Sequence[str]) -> list[int]:
    titles = [workload.title for workload in deployed.workloads]
    known = [(title, title.rpartition("/")[2]) for title in titles]
    if unknown := [name for name in names if not any(name in own for own in known)]:
        raise AlertTestError(f"--workload: there is no {unknown[0]} (there are {', '.join(titles)})")
    return [index for index, own in enumerate(known) if not names or not set(names).isdisjoint(own)]


def check_folder(folder: Path) -> None:
    """Raise AlertTestError if unit tests cannot go there, or could replace a file that an earlier run has not written."""
    if folder.exists() and not folder.is_dir():
        raise AlertTestError(f"--unit-tests {folder}: it is no folder")
    for file in (folder / RULES, *sorted(folder.glob(f"*{SUFFIX}"))):
        if file.is_file() and not file.read_bytes().startswith(HEADER.encode()):
            raise AlertTestError(f"--unit-tests: {file} is no earlier output: choose another folder")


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
