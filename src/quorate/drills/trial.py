"""Runs drills, each in its own clone of the deployed cluster."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, Protocol, TypeVar

from quorate.drills.conditions import DNS_GAP, UNKNOWN_CONDITIONS, ConditionName, Conditions
from quorate.drills.deploy import Deployed, DeployedWorld, deploy
from quorate.drills.drill import Drill
from quorate.drills.errors import RehearsalError
from quorate.drills.models.history import length
from quorate.drills.runner import DrillRunner
from quorate.drills.simulated_application import SimulatedApplication, effects_on_dependents
from quorate.drills.timeline import Timeline
from quorate.drills.trace import Trace
from quorate.drills.variants import with_stated, worst_outcome
from quorate.drills.verdict import Outcome, judge
from quorate.kube.clock import HOUR, MINUTE, Duration
from quorate.model.manifests import Manifest
from quorate.model.wording import short_duration
from quorate.model.workload import Judgement
from quorate.simulator.world import World

if TYPE_CHECKING:
    from quorate.drills.sampling import Samples, Scrape


T = TypeVar("T")


R = TypeVar("R")


class CreateWorld(Protocol):
    @property
    def has_room(self) -> bool:
        """Whether there are as many and as big nodes as the manifests need, so that their workloads do not compete for them."""
        ...

    def __call__(self, manifests: tuple[Manifest, ...], /) -> World:
        """Create a simulated cluster with enough nodes for these manifests."""
        ...


class Mapper(Protocol):
    def __call__(self, call: Callable[[T], R], tasks: Sequence[T], /) -> Iterable[R]:
        """Like the built-in map, perhaps in several processes, so `call` and the tasks must be picklable."""
        ...


@dataclass(frozen=True, slots=True)
class Recording:
    """What to record of a drill beside its outcome. `scrape`: the metrics to sample; None: none."""

    trace: bool = False
    timeline: bool = False
    scrape: "Scrape | None" = None


NO_RECORDING = Recording()
AFTERMATH: Duration = 5 * MINUTE
UNRECOVERED_AFTERMATH: Duration = HOUR
"""How long metrics are sampled after a drill. If the workload has not recovered, alerts may still wait for their "for"."""

DrillTask = tuple[Deployed, int, Drill, Recording, Conditions]
"""(the deployed cluster, index of the workload, drill, what to record, known conditions). Another process may run it."""


@dataclass(frozen=True, slots=True)
class DrillResult:
    """The outcome of a drill, and what was recorded of it. `mattered`: the conditions that could have changed the outcome."""

    outcome: Outcome
    trace: tuple[dict[str, Any], ...] = ()
    timeline: Timeline | None = None
    samples: "Samples | None" = None
    mattered: frozenset[ConditionName] = frozenset()


def drill_tasks(
    deployed: DeployedWorld,
    drills: Sequence[Drill],
    recording: Recording = NO_RECORDING,
    conditions: Conditions = UNKNOWN_CONDITIONS,
) -> list[DrillTask]:
    """Return a task for every drill against every workload that it concerns."""
    return [
        (deployed.checkpoint, i, drill, recording, conditions)
        for i, workload in enumerate(deployed.workloads)
        for drill in drills
        if drill.concerns(workload.title)
    ]


def drill_task(
    deployed: DeployedWorld, workload: str, drill: Drill, conditions: Conditions = UNKNOWN_CONDITIONS
) -> DrillTask:
    """Return the task for one drill against the workload with this title."""
    return deployed.checkpoint, [w.title for w in deployed.workloads].index(workload), drill, NO_RECORDING, conditions


def run_drill(task: DrillTask) -> DrillResult:
    """Return the worst result of the variants, with what was recorded of that one. Metrics are sampled without variants."""
    checkpoint, index, drill, recording, known = task
    world, applications = checkpoint.load()
    spec = applications[index].spec
    known = with_stated(known, spec)
    results = {known: _run_once(world, applications[index], drill, recording, known)}
    if recording.scrape is not None or results[known].outcome.verdict == "skipped":
        return results[known]

    def run(conditions: Conditions) -> Outcome:
        if conditions not in results:
            world, applications = checkpoint.load()
            results[conditions] = _run_once(world, applications[index], drill, recording, conditions)
        return results[conditions].outcome

    outcome = worst_outcome(run, known, results[known].mattered, spec)
    return replace(results[outcome.conditions], outcome=outcome)


def _run_once(
    world: World, application: SimulatedApplication, drill: Drill, recording: Recording, conditions: Conditions
) -> DrillResult:
    application.assume(conditions)
    trace = Trace(world) if recording.trace else None
    sampler = None
    if recording.scrape is not None:
        from quorate.drills.sampling import Sampler

        sampler = Sampler(world, recording.scrape)
    start = world.now
    application.measure_from(start, recording.timeline or recording.trace)
    for dependent in application.dependents:
        dependent.measure_from(start)
    log = DrillRunner(world, application).run(drill)
    end = world.now
    report = application.model.report(end)
    # Clients get old addresses from the cache as the members do, and get no answer there.
    old_address = application.dns_cache if "dns_cache" in application.mattered else 0
    outcome = judge(
        application.spec,
        drill,
        log,
        report,
        application.recovery_time(start, end),
        application.unavailabilities,
        shared_data=application.shared_data.total(start, end),
        silence=max([old_address, *map(length, application.silence.within(start, end))]),
    )
    may_wait = application.needed_dns and conditions.dns_fails is None
    by_dns = [f"{short_duration(DNS_GAP)} more if a CoreDNS pod fails with the node"] * may_wait
    why = "; ".join((outcome.why, *by_dns, *effects_on_dependents(application, end)))
    outcome = replace(outcome, why=why, conditions=conditions)
    timeline = application.recorder.timeline(end, report.outages) if application.recorder is not None else None
    if trace is not None and timeline is not None:
        trace.add_result(outcome, timeline, application.workload.namespace)
    labels = {"workload": application.spec.title, "drill": drill.name}
    lines = tuple({**labels, **line} for line in trace.lines) if trace is not None else ()
    result = DrillResult(outcome, lines, timeline if recording.timeline else None, mattered=application.mattered)
    if sampler is None or log.skipped:
        return result
    world.run_for(AFTERMATH if outcome.recovery is not None else UNRECOVERED_AFTERMATH)
    return replace(result, samples=sampler.samples())


@dataclass(frozen=True, slots=True)
class Trial:
    """Deploys manifests in a new simulated cluster. Fixes are evaluated with it, under the `conditions` that are known."""

    make_world: CreateWorld
    judgement: Judgement
    conditions: Conditions = UNKNOWN_CONDITIONS

    def deploy(self, manifests: tuple[Manifest, ...]) -> DeployedWorld:
        """Raises RehearsalError if the manifests cannot be deployed."""
        return deploy(self.make_world(manifests), manifests, self.judgement, is_placed=bool(self.conditions.spread))

    def __call__(self, manifests: tuple[Manifest, ...]) -> DeployedWorld | None:
        """Return None if the manifests cannot be deployed."""
        try:
            return self.deploy(manifests)
        except RehearsalError:
            return None
