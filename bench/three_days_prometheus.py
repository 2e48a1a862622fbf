"""The three days with ten incidents as Prometheus and Alertmanager see them, with Quorate's rules, routes and silences.

The world runs on virtual time and is scraped every 30 s. A real Prometheus evaluates all rules of `quorate alerts rules`, once without a
file of objectives and once with that of `quorate alerts slos`. The messages come from a real Alertmanager in fast motion: on a busy
machine their times are some seconds late.
"""

import json
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory, mkdtemp
from types import SimpleNamespace

import yaml
from click.testing import CliRunner
from scenarios.three_days import COMMANDS, LENGTH, NAMESPACE, NODES, SETS, Incident, ThreeDays
from tests.watch.monitored import Monitored

from bench.alertmanager_replay import Message, replay
from bench.prometheus_replay import Firing, evaluate
from quorate.change import resize, rollout
from quorate.change.rollout import Plan
from quorate.change.trial import CopyWriter, begin_and_run
from quorate.cli.main import app
from quorate.drills.sampling import INTERVAL, Sampler, Samples, Scrape
from quorate.engine.steps import Done
from quorate.engine.view import read_view
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration
from quorate.monitoring.objectives import read_objectives
from quorate.monitoring.promql import selectors
from quorate.monitoring.slo.limits import pages_after
from quorate.monitoring.slo.objective import DEFAULT, Objective
from quorate.simulator.world import World, create_world
from quorate.simulator.world_config import WorldConfig
from quorate.sources.silences import SetKey
from quorate.watch.tracker import PlannedSilences

BUDGET = "quorate:slo_budget_left:ratio"
DELAY = INTERVAL + 30 * SECOND
"""What a page may take longer than the watcher's own: a scrape and group_wait. A ticket's group_wait is 4.5 minutes more."""


@dataclass
class Setup:
    """One choice of objectives, and what comes of it. `watcher`: (when, set, severity) of the watcher's own alerts."""

    title: str
    objectives: Sequence[Objective]
    groups: list[Obj]
    silences: dict[Duration, dict[SetKey, str]] = field(default_factory=dict)
    watcher: list[tuple[Duration, str, str]] = field(default_factory=list)
    alerts: list[Firing] = field(default_factory=list)
    budgets: dict[str, float] = field(default_factory=dict)

    def objective(self, name: str) -> Objective:
        return next((o for o in self.objectives if o.availability.statefulset == name), DEFAULT)


def quorate(*words: str) -> str:
    done = CliRunner().invoke(app, words, catch_exceptions=False)
    assert done.exit_code == 0, done.output
    return done.stdout


def setups_of(world: World, folder: Path) -> list[Setup]:
    manifests, file = folder / "sets.yaml", folder / "slos.yaml"
    manifests.write_text("\n---\n".join(map(json.dumps, world.reader.list(SETS))))
    file.write_text(quorate("alerts", "slos", str(manifests)))
    plain, with_file = (yaml.safe_load(quorate("alerts", "rules", *o))["groups"] for o in ((), ("--slo", str(file))))
    return [Setup("without a file", (), plain), Setup("with generated SLOs", read_objectives([file]), with_file)]


def rules_of(groups: Sequence[Obj]) -> list[Obj]:
    return [rule for group in groups for rule in group["rules"]]


def metrics_of(rules: Sequence[Obj]) -> set[str]:
    return {selector.metric for rule in rules for selector in selectors(rule["expr"])}


# -- the world


def simulate(folder: Path) -> tuple[ThreeDays, Samples, list[Setup]]:
    world = create_world(1, WorldConfig(nodes=NODES, heartbeats=False))
    days = ThreeDays(world)
    setups = setups_of(world, folder)
    sampler = Sampler(world, Scrape(frozenset(metrics_of([r for setup in setups for r in rules_of(setup.groups)]))))
    watchers = [Monitored(SimpleNamespace(world=world), *setup.objectives) for setup in setups]

    def watch(setup: Setup, watcher: Monitored, silences: PlannedSilences) -> None:
        watcher.step()
        setup.silences[world.now - days.start] = silences.wanted(watcher.workloads.values(), world.now)
        world.loop.call_later(INTERVAL, watch, setup, watcher, silences)

    for setup, watcher in zip(setups, watchers, strict=True):
        watch(setup, watcher, PlannedSilences())
    for at, words in COMMANDS:
        world.run_for(days.start + at - world.now)
        change(world, *words)
    world.run_for(days.start + LENGTH - world.now)
    for setup, watcher in zip(setups, watchers, strict=True):
        setup.watcher = [(at - days.start, name, severity) for at, name, _, severity in watcher.fired]
    return days, sampler.samples(), setups


def change(world: World, command: str, target: str, option: str, value: str) -> None:
    """Do what `quorate rollout --image` or `quorate resize --storage` does after its checks."""
    writer = CopyWriter(world)
    view = read_view(writer, NAMESPACE, target.partition("/")[2])
    if command == "rollout":
        template = view.obj["spec"]["template"]
        pod = {**template["spec"], "containers": [{**c, "image": value} for c in template["spec"]["containers"]]}
        begin, machine = partial(rollout.begin, template={**template, "spec": pod}, plan=Plan()), rollout.MACHINE
    else:
        begin, machine = partial(resize.begin, sizes={"data": value}, fields={}), resize.MACHINE
    result = begin_and_run(writer, view, begin, machine, lambda _: None)
    assert isinstance(result, Done), result


# -- the result


def report(days: ThreeDays, setup: Setup, messages: list[Message]) -> None:
    print(f"{setup.title}: {len(rules_of(setup.groups))} rules, {len(setup.alerts)} alerts, {len(messages)} messages")
    for incident in days.incidents:
        own = [m for m in messages if m.workload == incident.workload and 0 <= m.at - incident.at < 8 * HOUR]
        messages = [m for m in messages if m not in own]
        report_incident(incident, own, setup)
    planned = sorted([*days.planned, *((at, "quorate " + " ".join(words[:2])) for at, words in COMMANDS)])
    pages = [m for m in messages if m.route == "page"]
    print(
        f"{len(planned)} planned changes and harmless accidents: {len(pages)} messages to page, {len(messages)} in all"
    )
    for message in messages:
        at, what = max(work for work in [(0, "the start"), *planned] if work[0] <= message.at)
        print(f"  {'WRONG ' * (message in pages)}{message.workload}, after '{what}': {text_of(message, at)}")
    for name, left in sorted(setup.budgets.items()):
        objective = setup.objective(name)
        spent, known = (1 - left) * objective.budget * objective.period / SECOND, days.outage[name] / SECOND
        print(f"{name}: {left:.1%} of its budget is left, so {spent:.0f} s are spent; the world knows {known:.0f} s")


def report_incident(incident: Incident, messages: list[Message], setup: Setup) -> None:
    """It is right if it opens one group, at its route and in time."""
    opened = [m for m in messages if m.kind == "new"]
    # The generated SLO of a single replica allows it more time than the scenario does.
    within = max(incident.within, pages_after(setup.objective(incident.workload)))
    limit = incident.at + within + DELAY + (incident.route == "ticket") * 270 * SECOND
    is_right = [m.route for m in opened] == [incident.route] and opened[0].at <= limit
    severity = "critical" if incident.route == "page" else "warning"
    own = [at - incident.at for at, *alert in setup.watcher if alert == [incident.workload, severity]]
    watcher = next((f"after {after / MINUTE:.1f} min" for after in own if 0 <= after < HOUR), "never")
    print(f"{'ok   ' if is_right else 'WRONG'} {incident.workload}: {incident.what} (the watcher's alert: {watcher})")
    for message in messages:
        print(f"        {text_of(message, incident.at)}")


def text_of(message: Message, since: Duration) -> str:
    return (
        f"{(message.at - since) / MINUTE:5.1f} min {message.route} {message.kind} {' '.join(message.alerts)}".rstrip()
    )


def measure(folder: Path, samples: Samples, setup: Setup) -> list[Message]:
    own = Path(mkdtemp(dir=folder))
    setup.alerts, budgets = evaluate(own, setup.groups, samples, BUDGET)
    setup.budgets = {sample["metric"]["statefulset"]: float(sample["value"][1]) for sample in budgets}
    return replay(own, setup.alerts, setup.silences)


def main() -> None:
    with TemporaryDirectory(prefix="quorate-") as folder, ThreadPoolExecutor() as pool:
        days, samples, setups = simulate(Path(folder))
        sent = list(pool.map(partial(measure, Path(folder), samples), setups))
    for setup, messages in zip(setups, sent, strict=True):
        report(days, setup, messages)
