"""Deploys and runs drills, unless the user's cache has the results for exactly these manifests."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from quorate.drills.deploy import Deployed, DeployedWorld, applications_in, in_creation_order
from quorate.drills.simulated_application import SimulatedApplication
from quorate.drills.trial import NO_RECORDING, DrillResult, DrillTask, Mapper, Trial, run_drill
from quorate.drills.verdict import Outcome
from quorate.model.manifests import Manifest
from quorate.simulator.world import World
from quorate.software.entry import added
from quorate.system.cache import content_key, load_as, store_value

Manifests = tuple[Manifest, ...]


class _Deployment(Deployed):
    """Stands for a deployed cluster, which is created only for a drill whose outcome is not known."""

    def __init__(self, trial: Trial, manifests: Manifests) -> None:
        self._trial, self._manifests = trial, manifests
        self._checkpoint: Deployed | None = None
        self.key = content_key(trial, [replace(m, chart=None) for m in manifests], repr(added()))

    def known(self) -> DeployedWorld | None:
        if (entry := load_as(tuple[set[int], tuple[str, ...]], self.key)) is None:
            return None
        created = in_creation_order([m for position, m in enumerate(self._manifests) if position in entry[0]])
        return DeployedWorld(self, tuple(applications_in(created, self._trial.judgement)), entry[1])

    def keep(self, deployed: DeployedWorld) -> DeployedWorld:
        objects = deployed.workloads[0].workloads[0].context
        store_value(self.key, ([i for i, m in enumerate(self._manifests) if m.obj in objects], deployed.warnings))
        self._checkpoint = deployed.checkpoint
        return replace(deployed, checkpoint=self)

    def deploy(self) -> DeployedWorld:
        return self.keep(self._trial.deploy(self._manifests))

    def checkpoint(self) -> Deployed:
        if self._checkpoint is None:
            self.deploy()
        assert self._checkpoint is not None
        return self._checkpoint

    def load(self) -> tuple[World, list[SimulatedApplication]]:
        return self.checkpoint().load()


def deploy_once(trial: Trial, manifests: Manifests) -> DeployedWorld:
    """Raises RehearsalError if the members do not serve."""
    deployment = _Deployment(trial, manifests)
    return deployment.known() or deployment.deploy()


def deploy_all(trial: Trial, variants: Sequence[Manifests], mapper: Mapper) -> list[DeployedWorld | None]:
    """Return a deployed cluster for each variant; None if it cannot be deployed."""
    deployments = [_Deployment(trial, manifests) for manifests in variants]
    worlds = [deployment.known() for deployment in deployments]
    unknown = [position for position, world in enumerate(worlds) if world is None]
    for position, world in zip(unknown, mapper(trial, [variants[position] for position in unknown]), strict=True):
        worlds[position] = world and deployments[position].keep(world)
    return worlds


def run_drills(tasks: Sequence[DrillTask], mapper: Mapper) -> Iterator[DrillResult]:
    """Yield the result of each task. What is recorded beside the outcome is not kept, so such a drill always runs."""
    keys = [*map(_key, tasks)]
    known = [load_as(Outcome, key) for key in keys]
    unknown = (task for task, outcome in zip(tasks, known, strict=True) if outcome is None)
    results = iter(mapper(run_drill, [(_checkpoint(task[0]), *task[1:]) for task in unknown]))
    for key, outcome in zip(keys, known, strict=True):
        if outcome is None:
            store_value(key, (result := next(results)).outcome)
        yield result if outcome is None else DrillResult(outcome)


def _key(task: DrillTask) -> str | None:
    world, index, drill, recording, conditions = task
    if isinstance(world, _Deployment) and world.key and recording == NO_RECORDING:
        return content_key(world.key, index, drill, conditions)
    return None


def _checkpoint(world: Deployed) -> Deployed:
    return world.checkpoint() if isinstance(world, _Deployment) else world
