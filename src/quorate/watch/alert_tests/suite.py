"""A test of rules from start to end: what can be played, the drills, the engine, the verdicts."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace

from quorate.drills.alerts.evaluation import AlertDrill, Inputs, PlayedDrill, evaluate
from quorate.drills.alerts.rule import AlertRule, Definition
from quorate.drills.deploy import DeployedWorld
from quorate.drills.trial import Mapper
from quorate.monitoring.rule_engine import Engine
from quorate.watch.alert_tests import reasons
from quorate.watch.alert_tests.built_in import names_for
from quorate.watch.alert_tests.drills import PlayTask, play, with_deployments
from quorate.watch.alert_tests.verdicts import Expectation, Outage, Verdict, judge, outages, unplayable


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
    """`outages` is empty if only some rules were played. `drills` includes the skipped ones."""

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
