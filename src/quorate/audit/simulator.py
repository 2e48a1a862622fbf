"""The simulated clusters in which an audit plays its findings."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

import orjson

from quorate.drills.alerts.judging import judge_alerts, sort_rules
from quorate.drills.alerts.report import Alert
from quorate.drills.deploy import DeployedWorld, deploy
from quorate.drills.drill import Drill
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import PreparedManifests, prepare
from quorate.drills.trial import NO_RECORDING, Recording, run_drill
from quorate.drills.verdict import Outcome
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import name_of
from quorate.model.evidence import Evidence
from quorate.model.manifests import Manifest
from quorate.monitoring.promtool import Promtool, PromtoolError
from quorate.simulator.cluster_copy import copy_cluster
from quorate.simulator.world import World, WorldConfig, create_world


class WorldSimulator:
    """Implements quorate.checks.trial.Simulator."""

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
        index = _index_of(deployed, workload)
        key = _key(objects), index, repr(drill)
        if key not in self._outcomes:
            self._outcomes[key] = run_drill((deployed.checkpoint, index, drill, NO_RECORDING)).outcome
        return self._outcomes[key]

    def alerts(self, objects: Sequence[Obj], workload: str, drill: Drill, groups: Sequence[Obj]) -> Sequence[Alert]:
        try:
            engine, rules, deployed = Promtool(), sort_rules(groups), self.deploy(objects)
            task = deployed.checkpoint, _index_of(deployed, workload), drill, Recording(scrape=rules.scrape)
            result, key = run_drill(task), (workload, drill.name)
            if result.samples is None:
                raise RehearsalError(f"the drill {drill.name} does not apply: {result.outcome.why}")
            return judge_alerts(rules, {key: result.samples}, engine).firing[key]
        except PromtoolError as error:
            raise RehearsalError(str(error)) from None

    def prepared(self, objects: Sequence[Obj], observed: bool = True) -> tuple[World, tuple[Obj, ...]]:
        prepared = _prepare(objects)
        world = replace(prepared.factory, observed=observed)(prepared.manifests)
        return world, tuple(m.obj for m in prepared.manifests)

    def empty(self, nodes: int = 0, volume_snapshots: bool = False) -> World:
        return create_world(0, WorldConfig(nodes=nodes, zones=3, heartbeats=False, volume_snapshots=volume_snapshots))

    def copy_of(self, objects: Mapping[str, Sequence[Obj]], namespace: str, now: Instant) -> World:
        return copy_cluster(Evidence.of_lists(objects, now, namespaces=(namespace,)))


def _index_of(deployed: DeployedWorld, workload: str) -> int:
    titles = [[w.title for w in application.workloads] for application in deployed.workloads]
    index = next((i for i, own in enumerate(titles) if workload in own), None)
    if index is None:
        raise RehearsalError(f"{workload} has no members")
    return index


def _key(objects: Sequence[Obj]) -> bytes:
    return orjson.dumps(objects, option=orjson.OPT_NON_STR_KEYS, default=str)


def _prepare(objects: Sequence[Obj]) -> PreparedManifests:
    return prepare([Manifest(f"{o['kind']} {name_of(o)}", o) for o in objects])
