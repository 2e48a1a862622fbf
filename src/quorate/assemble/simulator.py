"""The simulated clusters in which an audit plays its findings."""

import pickle
from collections.abc import Mapping, Sequence
from dataclasses import replace

import orjson

from quorate.assemble.cluster_copy import copy_of_cluster
from quorate.assemble.rehearsing import PreparedManifests, prepare
from quorate.assemble.world import World, WorldConfig, create_world
from quorate.contract.plan import Obj
from quorate.edge.manifests import Manifest
from quorate.kernel.clock import Instant
from quorate.rehearsal.deploy import DeployedWorld, deploy
from quorate.rehearsal.drill import Drill
from quorate.rehearsal.ports import RehearsalError
from quorate.rehearsal.trial import NO_RECORDING, run_drill
from quorate.rehearsal.verdict import Outcome


class WorldSimulator:
    """Implements quorate.audit.trial.Simulator."""

    def __init__(self) -> None:
        self._deployed: dict[bytes, DeployedWorld | RehearsalError] = {}
        self._outcomes: dict[tuple[bytes, int, str], Outcome] = {}

    def deploy(self, objects: Sequence[Obj]) -> DeployedWorld:
        key = _key(objects)
        if key not in self._deployed:
            try:
                prepared = _prepare(objects)
                self._deployed[key] = deploy(prepared.factory(prepared.manifests), prepared.manifests)
            except RehearsalError as error:
                self._deployed[key] = error
        deployed = self._deployed[key]
        if isinstance(deployed, RehearsalError):
            raise deployed
        return deployed

    def outcome(self, objects: Sequence[Obj], workload: str, drill: Drill) -> Outcome:
        deployed = self.deploy(objects)
        titles = [[w.title for w in application.workloads] for application in deployed.workloads]
        index = next((i for i, own in enumerate(titles) if workload in own), None)
        if index is None:
            raise RehearsalError(f"{workload} has no members")
        key = _key(objects), index, repr(drill)
        if key not in self._outcomes:
            self._outcomes[key] = run_drill((deployed.pickled, index, drill, NO_RECORDING)).outcome
        return self._outcomes[key]

    def running(self, objects: Sequence[Obj]) -> World:
        world: World = pickle.loads(self.deploy(objects).pickled)[0]
        return world

    def prepared(self, objects: Sequence[Obj]) -> tuple[World, tuple[Obj, ...]]:
        prepared = _prepare(objects)
        return replace(prepared.factory, observed=True)(prepared.manifests), tuple(m.obj for m in prepared.manifests)

    def empty(self, nodes: int = 0, zones: int = 3) -> World:
        return create_world(0, WorldConfig(nodes=nodes, zones=zones, heartbeats=False))

    def copy_of(self, objects: Mapping[str, Sequence[Obj]], namespace: str, now: Instant) -> World:
        return copy_of_cluster({resource: list(items) for resource, items in objects.items()}, namespace, now)


def _key(objects: Sequence[Obj]) -> bytes:
    return orjson.dumps(objects, option=orjson.OPT_NON_STR_KEYS, default=str)


def _prepare(objects: Sequence[Obj]) -> PreparedManifests:
    return prepare([Manifest(f"{o['kind']} {o['metadata']['name']}", o) for o in objects])
