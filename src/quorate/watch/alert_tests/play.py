"""Plays one drill in a copy of the deployed world, and keeps its series and its outages."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from quorate.drills.deploy import Deployed
from quorate.drills.errors import NotApplicableError, StepError
from quorate.drills.runner import DrillRunner
from quorate.drills.simulated_application import SimulatedApplication
from quorate.drills.verdict import MAX_UNPLANNED_OUTAGE
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.model.wording import short_duration
from quorate.model.workload import claims_of
from quorate.rehearse.alerts.sampling import FOLLOWS_CLOCK, INSTANCE, JOB, WORLD_TIME, Sampler, Scrape, Value
from quorate.simulator.checkpoint import Checkpoint
from quorate.simulator.faults.injection.fault import FaultError
from quorate.simulator.world import World
from quorate.watch.alert_tests import built_in, made_up, steps
from quorate.watch.alert_tests.drills import AlertDrill
from quorate.watch.alert_tests.series import SCRAPE, Piece, Pieces, Series, metric_of


@dataclass(frozen=True, slots=True)
class PlayTask:
    """Plain data, as another process may play it.

    deployed, index  the world with its applications, and the one against which the drill runs
    metrics          what to sample
    jobs             exporter -> its job label
    """

    deployed: Deployed
    index: int
    drill: AlertDrill
    metrics: frozenset[str]
    jobs: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class PlayedDrill:
    """A drill against one workload. Times are seconds since its start.

    outage     (start, end) of the longest time in which the workload took no writes, though it should have
    skipped    why the drill does not apply to the workload, or is no good change for it
    """

    drill: AlertDrill
    workload: str
    length: int = 0
    series: Series = field(default_factory=dict)
    outage: tuple[int, int] = (0, 0)
    skipped: str = ""


def with_deployments(deployed: Deployed) -> Deployed:
    """Return the deployed world with a Deployment beside each workload, for the rules about Deployments."""
    world, applications = deployed.load()
    _renew_leases(world, False)
    world.run_for(MINUTE)
    deployment = built_in.objects()[-1]
    for application in applications:
        if steps.deployment_of(DrillRunner(world, application)) is None:
            meta = {**deployment["metadata"], "namespace": application.workload.namespace}
            try:
                world.client().create(steps.DEPLOYMENTS, {**deployment, "metadata": meta})
            except StatusError:
                continue  # the name is taken, or a policy refuses it: the drills that need it say so
            world.run_for(MINUTE)
    return Checkpoint((world, applications))


def play(task: PlayTask) -> PlayedDrill:
    world, applications = task.deployed.load()
    application: SimulatedApplication = applications[task.index]
    drill, title = task.drill, application.spec.title
    run = DrillRunner(world, application)
    pods = list(run.member_pods().values())
    invented = made_up.steady(
        run.workload.namespace,
        [pod["metadata"]["name"] for pod in pods],
        list(dict.fromkeys(claim for pod in pods for claim in claims_of(pod))),
        task.jobs,
    )
    if drill.renews_leases:
        _renew_leases(world, True)
    try:
        run.play(drill.before)
        start = world.now
        sampler = Sampler(world, Scrape(task.metrics - {WORLD_TIME}, task.jobs[JOB]))
        application.measure_from(start)
        _play_steps(run, drill)
    except (NotApplicableError, StepError, FaultError, StatusError) as error:
        return PlayedDrill(drill, title, skipped=str(error))
    outages = () if drill.stops_serving else application.model.report(world.now).outages
    begin, end = max(outages, key=lambda outage: outage[1] - outage[0], default=(start, start))
    if drill.is_good and end - begin > MAX_UNPLANNED_OUTAGE:
        return PlayedDrill(drill, title, skipped=f"it takes no writes for {short_duration(end - begin)}")
    samples = sampler.samples()
    series = {name: _pieces(name, changes, drill) for name, changes in samples.series.items()} | invented
    series[f'{WORLD_TIME}{{job="{task.jobs[JOB]}",instance="{INSTANCE}"}}'] = (Piece(0, 0, 1),)
    series = {name: pieces for name, pieces in series.items() if metric_of(name) in task.metrics}
    return PlayedDrill(
        drill,
        title,
        (samples.scrapes - 1) * SCRAPE,
        drill.make_up(series) if drill.make_up else series,
        ((begin - start) // SECOND, (end - start) // SECOND),
    )


def _play_steps(run: DrillRunner, drill: AlertDrill) -> None:
    """A trouble from which the workload does not recover is still a trouble; a good change must complete."""
    try:
        run.play(drill.steps)
    except StepError:
        if drill.is_good:
            raise
        run.world.run_for(30 * MINUTE)


def _renew_leases(world: World, renews: bool) -> None:
    for name, runner in world.manager.runners.items():
        if name.startswith("lease-of-"):
            (runner.resume if renews else runner.pause)("the Leases follow the clock")
    world.run_for(5 * SECOND)


def _pieces(name: str, changes: tuple[tuple[int, Value], ...], drill: AlertDrill) -> Pieces:
    pieces = tuple(Piece(scrape * SCRAPE, value) for scrape, value in changes)
    if metric_of(name) in FOLLOWS_CLOCK:
        # A Lease that is no longer renewed keeps its time.
        return (Piece(0, 0, 1), *((pieces[1:] or (Piece(1, 0),)) if drill.renews_leases else ()))
    return pieces if pieces[0].start == 0 else (Piece(0, None), *pieces)
