"""Simulate the findings of an audit: each normalized application once, in parallel, with cached results."""

from collections.abc import Callable, Mapping, Sequence, Set
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from itertools import groupby
from math import ceil
from typing import Any, TypeVar, cast

import msgspec
import orjson

from quorate.audit.normalization import BUDGET, Normalizer, as_manifests, fewest_nodes, stays_in_one_zone
from quorate.checks.check import MALFORMED, MALFORMED_ERRORS
from quorate.checks.scope import Scope
from quorate.checks.trial import Simulation, Simulator, Trial, trial_objects
from quorate.drills.alerts.alert import Alert
from quorate.drills.cluster import ClusterOptions
from quorate.drills.conditions import UNKNOWN_CONDITIONS
from quorate.drills.deploy import Deployed, DeployedWorld, create_manifest, deploy
from quorate.drills.drill import Drill
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import PreparedManifests, prepare
from quorate.drills.simulated_application import SimulatedApplication
from quorate.drills.trial import NO_RECORDING, Mapper, Recording, run_drill
from quorate.drills.verdict import Outcome
from quorate.inputs.calibration import NO_CALIBRATION, Calibration
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.errors import StatusError
from quorate.kube.versions import DEFAULT, Kubernetes
from quorate.model.application import Application
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding, Observed, Proof, Simulated, Unknown
from quorate.model.fix import Edit, ObjectRef
from quorate.model.manifests import Manifest
from quorate.simulator.cluster_copy import copy_cluster
from quorate.simulator.world import World, WorldConfig, create_world
from quorate.software.entry import added
from quorate.system.cache import content_key, load_as, store_value
from quorate.system.memory import short_lived_world
from quorate.system.parallel import cores

T = TypeVar("T")
PROOFS = {kind.__name__: kind for kind in (Observed, Simulated, Unknown)}
BATCH = 64
"""Applications that a worker gets at once. They share simulated clusters, which stay in its memory."""


@dataclass(frozen=True, slots=True)
class Candidate:
    """A finding that has not been judged yet, and where it was found."""

    finding: Finding
    scope: Scope


@dataclass(frozen=True, slots=True)
class Task:
    """The findings of one application. Plain data, as another process may simulate them.

    changes   those of each finding's fix
    runs      (position in `changes`, the simulation, the title of its workload) for each finding to simulate
    """

    new_simulator: Callable[[], Simulator]
    objects: tuple[Obj, ...]
    changes: tuple[tuple[Edit, ...], ...]
    runs: tuple[tuple[int, Simulation, str], ...]


def simulate_all(
    candidates: Sequence[Candidate],
    new_simulator: Callable[[], Simulator],
    mapper: Mapper,
    on_progress: Callable[[str], None],
) -> dict[str, Proof]:
    """Return the proof of each finding, by its key. Those of an application that has not changed are from the cache."""
    proofs = {s.finding.key: s.finding.proof for s in candidates if s.finding.simulation is None}
    groups, catalogue = _by_application([s for s in candidates if s.finding.key not in proofs]), repr(added())
    waiting: list[tuple[list[Candidate], Task, str | None]] = []
    for group in groups:
        task = _task(group, new_simulator)
        if known := load_as(list[tuple[str, Obj]], key := content_key(task, catalogue)):
            proofs.update(
                (s.finding.key, PROOFS[kind](**fields)) for s, (kind, fields) in zip(group, known, strict=True)
            )
        else:
            waiting.append((group, task, key))
    size, done = min(BATCH, ceil(len(waiting) / (2 * cores()))), len(groups) - len(waiting)
    families = [list(family) for _, family in groupby(waiting, lambda entry: _family(entry[0]))]
    batches = [family[start : start + size] for family in families for start in range(0, len(family), size)]
    batches.sort(key=len, reverse=True)  # a long one at the end would leave the other processes idle
    cached = f" ({done} from the cache)" if done else ""
    on_progress(f"{done} of {len(groups)} workloads simulated{cached}")
    for batch, results in zip(batches, mapper(run_tasks, [[task for _, task, _ in b] for b in batches]), strict=True):
        for (group, _, key), (own, is_repeatable) in zip(batch, results, strict=True):
            proofs.update((s.finding.key, proof) for s, proof in zip(group, own, strict=True))
            store_value(key if is_repeatable else None, [(type(proof).__name__, proof) for proof in own])
        done += len(batch)
        on_progress(f"{done} of {len(groups)} workloads simulated{cached}")
    return proofs


def _family(group: Sequence[Candidate]) -> tuple[str, int]:
    """Only applications with the same software and number of members can be equal when normalized."""
    workload = group[0].scope.workload(group[0].finding.workload)
    application = workload.application if workload is not None else None
    return (application.software.id, application.replicas) if application is not None else ("", 0)


def _by_application(candidates: Sequence[Candidate]) -> list[list[Candidate]]:
    groups: dict[ObjectRef | str, list[Candidate]] = {}
    for candidate in candidates:
        workload = candidate.scope.workload(candidate.finding.workload)
        groups.setdefault(workload.peers[0].ref if workload else candidate.finding.check, []).append(candidate)
    return sorted(groups.values(), key=lambda group: (_family(group), [s.finding.check for s in group]))


def _task(group: Sequence[Candidate], new_simulator: Callable[[], Simulator]) -> Task:
    workloads = [s.scope.workload(s.finding.workload) for s in group]
    changes = tuple(s.finding.fix.edits for s in group)
    runs = tuple(
        (position, s.finding.simulation, w.title if w is not None else "")
        for position, (s, w) in enumerate(zip(group, workloads, strict=True))
        if s.finding.simulation is not None
    )
    objects = trial_objects(workloads[0], (c for own in changes for c in own)) if workloads[0] is not None else ()
    return Task(new_simulator, objects, changes, runs)


def run_tasks(tasks: Sequence[Task]) -> list[tuple[list[Proof], bool]]:
    """Return the proofs of each task, and whether they depend on nothing else."""
    simulator, results = tasks[0].new_simulator(), []
    for task in tasks:
        proofs, has_crashed, simulator.used_promtool = list[Proof](), False, False
        for position, simulate, workload in task.runs:
            others = tuple(c for i, own in enumerate(task.changes) if i != position and workload for c in own)
            try:
                proofs.append(simulate(Trial(simulator, task.objects, workload, task.changes[position], others)))
            except (RehearsalError, StatusError) as error:
                proofs.append(Unknown(str(error)))
            except Exception as error:  # one workload must not end the audit of the others
                reason = MALFORMED if isinstance(error, MALFORMED_ERRORS) else "the simulation failed"
                proofs.append(Unknown(f"{reason} ({type(error).__name__}: {error})"))
                has_crashed = True
        results.append((proofs, not has_crashed and not simulator.used_promtool))
    return results


# The simulated clusters of an audit.


class WorldSimulator:
    """Implements quorate.checks.trial.Simulator with the objects as they are."""

    def __init__(self, kubernetes: Kubernetes = DEFAULT) -> None:
        self.kubernetes = kubernetes
        self._deployed: dict[bytes, DeployedWorld | RehearsalError] = {}
        self._outcomes: dict[tuple[bytes, int, str], Outcome] = {}
        self.used_promtool = False

    def at(self, kubernetes: Kubernetes) -> Simulator:
        return WorldSimulator(kubernetes)

    def _prepare(self, objects: Sequence[Obj]) -> PreparedManifests:
        return prepare(as_manifests(objects), ClusterOptions(kubernetes=self.kubernetes))

    def deploy(self, objects: Sequence[Obj]) -> DeployedWorld:
        key = _key(objects)
        if key not in self._deployed:
            try:
                self._deployed[key] = self._deploy(self._prepare(objects))
            except RehearsalError as error:
                self._deployed[key] = error
        deployed = self._deployed[key]
        if isinstance(deployed, RehearsalError):
            raise deployed
        return deployed

    def _deploy(self, prepared: PreparedManifests) -> DeployedWorld:
        return deploy(prepared.factory(prepared.manifests), prepared.manifests)

    def outcome(self, objects: Sequence[Obj], workload: str, drill: Drill) -> Outcome:
        deployed = self.deploy(objects)
        index = _index_of(deployed, workload)
        key = _key(objects), index, repr(drill)
        if key not in self._outcomes:
            self._outcomes[key] = run_drill(
                (deployed.checkpoint, index, drill, NO_RECORDING, UNKNOWN_CONDITIONS)
            ).outcome
        return self._outcomes[key]

    def measure(self, experiment: Callable[[Trial], T], kind: type[T], objects: Sequence[Obj], workload: str) -> T:
        return experiment(Trial(self, tuple(objects), workload, ()))

    def applications(self, objects: Sequence[Obj]) -> Sequence[Application]:
        return self.deploy(objects).workloads

    def alerts(self, objects: Sequence[Obj], workload: str, drill: Drill, groups: Sequence[Obj]) -> Sequence[Alert]:
        from quorate.drills.alerts.evaluation import alerts_in, evaluable_rules  # they load all metrics
        from quorate.monitoring.promtool import Promtool, PromtoolError

        self.used_promtool = True
        try:
            engine, rules, deployed = Promtool(), evaluable_rules(groups), self.deploy(objects)
            task = (
                deployed.checkpoint,
                _index_of(deployed, workload),
                drill,
                Recording(scrape=rules.scrape),
                UNKNOWN_CONDITIONS,
            )
            result = run_drill(task)
            if result.samples is None:
                raise RehearsalError(f"the drill {drill.name} does not apply: {result.outcome.why}")
            return alerts_in(rules, result.samples, engine)
        except PromtoolError as error:
            raise RehearsalError(str(error)) from None

    def prepared(self, objects: Sequence[Obj], observed: bool = True) -> tuple[World, tuple[Obj, ...]]:
        prepared = self._prepare(objects)
        world = replace(prepared.factory, observed=observed)(prepared.manifests)
        return world, tuple(m.obj for m in prepared.manifests)

    def empty(self, nodes: int = 0, volume_snapshots: bool = False) -> World:
        return create_world(
            0,
            WorldConfig(
                nodes=nodes, zones=3, heartbeats=False, volume_snapshots=volume_snapshots, kubernetes=self.kubernetes
            ),
        )

    def copy_of(self, objects: Mapping[str, Sequence[Obj]], namespace: str, now: Instant) -> World:
        return copy_cluster(Evidence.of_lists(objects, now, namespaces=(namespace,), version=str(self.kubernetes)))


def _index_of(deployed: DeployedWorld, workload: str) -> int:
    titles = [[w.title for w in application.workloads] for application in deployed.workloads]
    index = next((i for i, own in enumerate(titles) if workload in own), None)
    if index is None:
        raise RehearsalError(f"{workload} has no pods")
    return index


def _key(objects: Sequence[Obj]) -> bytes:
    return orjson.dumps(objects, option=orjson.OPT_NON_STR_KEYS, default=str)


# Simulate normalized objects in place of the real ones.

NORMALIZABLE_STEPS = frozenset(
    {
        *("drain", "uncordon", "replace-nodes", "reclaim", "crash", "out-of-service", "power-on", "cut-network"),
        *("restore-network", "break", "resume", "fill-disk", "free-disk", "slow-start", "delete-pod", "kill"),
        *("lose-volume", "update", "revert", "delete-blocking-pods", "finish-update"),
        *("sleep", "wait-until-healthy", "wait-for-rollout"),
    }
)
"""The steps for which normalized objects are enough. Others may add pods, pull images, or need the grace period."""


class CachingSimulator(WorldSimulator):
    """Simulates the normalized form of an application if it has one, and caches each result."""

    def __init__(self, calibration: Calibration = NO_CALIBRATION, kubernetes: Kubernetes = DEFAULT) -> None:
        super().__init__(kubernetes)
        self._calibration = calibration
        self._normalizer, self._lean, self._exact = Normalizer(), _LeanSimulator(kubernetes), WorldSimulator(kubernetes)
        self._catalogue = repr(added())
        self._results: dict[str | None, tuple[Any, str]] = {}

    def at(self, kubernetes: Kubernetes) -> Simulator:
        return CachingSimulator(self._calibration, kubernetes)

    def deploy(self, objects: Sequence[Obj]) -> DeployedWorld:
        return super().deploy(self._calibrated(objects))

    def applications(self, objects: Sequence[Obj]) -> Sequence[Application]:
        return self._normalizer.applications(self._calibrated(objects))

    def _calibrated(self, objects: Sequence[Obj]) -> Sequence[Obj]:
        return tuple(map(self._calibration.applied, objects)) if self._calibration.timings else objects

    def outcome(self, objects: Sequence[Obj], workload: str, drill: Drill) -> Outcome:
        experiment, steps = partial(_outcome, drill), {step.name for step in drill.steps}
        objects = self._calibrated(objects)
        if steps <= NORMALIZABLE_STEPS:
            arguments = " ".join(step.text.removeprefix(step.name.replace("-", " ")) for step in drill.steps)
            with suppress(RehearsalError):
                return self._on_normalized(experiment, Outcome, objects, workload, arguments, steps)
        return self._once(self._exact, experiment, Outcome, objects, workload)

    def measure(self, experiment: Callable[[Trial], T], kind: type[T], objects: Sequence[Obj], workload: str) -> T:
        objects = self._calibrated(objects)
        with suppress(RehearsalError):
            return self._on_normalized(experiment, kind, objects, workload)
        return self._once(self._exact, experiment, kind, objects, workload)

    def _on_normalized(
        self,
        experiment: Callable[[Trial], T],
        kind: type[T],
        objects: Sequence[Obj],
        workload: str,
        mentioned: str = "",
        steps: Set[str] = NORMALIZABLE_STEPS,
    ) -> T:
        """Raises RehearsalError if the result must come from the true objects: so an error has their names and sizes."""
        if (normalized := self._normalizer.normalize(objects, mentioned)) is None:
            raise RehearsalError("the objects cannot be normalized")
        for reduced in normalized.for_steps(steps):
            result = self._once(self._lean, experiment, kind, reduced, normalized.renamed(workload))
            if isinstance(result, Outcome) and result.verdict == "pass":
                break
        if "Insufficient " in (text := msgspec.json.encode(result).decode()):
            raise RehearsalError("the scheduler names a resource")
        return msgspec.json.decode(normalized.restored(text), type=kind)

    def _once(
        self,
        simulator: WorldSimulator,
        experiment: Callable[[Trial], T],
        kind: Any,
        objects: Sequence[Obj],
        workload: str,
    ) -> T:
        key = content_key(type(simulator), self.kubernetes, experiment, objects, workload, self._catalogue)
        known: Any = (key and self._results.get(key)) or load_as(tuple[kind | None, str], key)
        if not known:
            try:
                with short_lived_world():
                    known = simulator.measure(experiment, kind, objects, workload), ""
            except (RehearsalError, StatusError) as error:
                known = None, str(error)
            store_value(key, known)
        result, problem = self._results[key] = known
        if problem:
            raise RehearsalError(problem)
        return cast(T, result)


def _outcome(drill: Drill, trial: Trial) -> Outcome:
    return trial.outcome(trial.objects, drill)


class _LeanSimulator(WorldSimulator):
    """Simulates normalized objects, in a cluster without the controllers and nodes that they cannot use."""

    def _deploy(self, prepared: PreparedManifests) -> DeployedWorld:
        objects = [m.obj for m in prepared.manifests]
        factory = replace(prepared.factory, lean=True, one_full_zone=stays_in_one_zone(objects))
        return deploy(factory(prepared.manifests), prepared.manifests, opened=fewest_nodes(objects))

    def deploy(self, objects: Sequence[Obj]) -> DeployedWorld:
        """PodDisruptionBudgets have no part in a start. So they are created last, and all their variants share one."""
        deployed = super().deploy([o for o in objects if o["kind"] != BUDGET])
        budgets = as_manifests([o for o in objects if o["kind"] == BUDGET])
        return replace(deployed, checkpoint=_WithBudgets(deployed.checkpoint, budgets))


class _WithBudgets(Deployed):
    def __init__(self, without: Deployed, budgets: Sequence[Manifest]) -> None:
        self._without, self._budgets = without, budgets

    def load(self) -> tuple[World, list[SimulatedApplication]]:
        world, applications = self._without.load()
        for budget in self._budgets:
            create_manifest(world, budget)
        world.run_for(0)
        return world, applications
