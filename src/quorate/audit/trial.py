"""Playing a finding: the objects of its application, with and without its fix, in simulated clusters."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Protocol

from quorate.drills.deploy import DeployedWorld
from quorate.drills.drill import Drill, drill_named
from quorate.drills.ports import RehearsalError, World
from quorate.drills.severity import severity, verdict_texts
from quorate.drills.verdict import Outcome
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.model.application import Application
from quorate.model.finding import Proof, Severity, Simulated, refuted
from quorate.model.fix import Edit, apply_actions
from quorate.model.wording import short_duration
from quorate.rehearse.alerts.report import Alert


class Simulator(Protocol):
    """Makes simulated clusters. `quorate.assemble` provides it. It deploys and plays nothing twice."""

    def deploy(self, objects: Sequence[Obj]) -> DeployedWorld:
        """Deploy as `quorate rehearse` does: what is missing is assumed, the placement is the worst. Raises RehearsalError."""
        ...

    def outcome(self, objects: Sequence[Obj], workload: str, drill: Drill) -> Outcome:
        """Play a drill against the application of the workload with this title. Raises RehearsalError."""
        ...

    def alerts(self, objects: Sequence[Obj], workload: str, drill: Drill, groups: Sequence[Obj]) -> Sequence[Alert]:
        """Play a drill, and return the alerts of these rule groups that fire. Raises RehearsalError, also without promtool."""
        ...

    def prepared(self, objects: Sequence[Obj], observed: bool = True) -> tuple[World, tuple[Obj, ...]]:
        """Return (a world with the nodes that the objects need, the objects to create in it with what they refer to).

        `observed`: it has endpoints and all events. Raises RehearsalError.
        """
        ...

    def empty(self, nodes: int = 0, volume_snapshots: bool = False) -> World:
        """Return a new cluster with three zones. Its storage classes are standard (the default), topology-aware and retained."""
        ...

    def copy_of(self, objects: Mapping[str, Sequence[Obj]], namespace: str, now: Instant) -> World:
        """Return a world with these objects of a cluster, by resource, as they are: nodes, pods, claims, volumes."""
        ...


@dataclass(frozen=True, slots=True)
class Trial:
    """What a Simulation gets.

    objects         the workloads of the application with their budgets, Services, configuration, claims and classes, as manifests.
                    Empty if the finding has no workload
    workload        the title of the finding's workload
    changes         those of the finding's fix
    other_changes   those of the application's other findings
    """

    simulator: Simulator
    objects: tuple[Obj, ...]
    workload: str
    changes: tuple[Edit, ...]
    other_changes: tuple[Edit, ...] = ()

    @property
    def fixed(self) -> tuple[Obj, ...]:
        return apply_actions(self.objects, self.changes)

    def application(self, objects: Sequence[Obj]) -> Application:
        """Return the workload's application as it is deployed. Raises RehearsalError."""
        specs = self.simulator.deploy(objects).workloads
        return next(s for s in specs if any(w.title == self.workload for w in s.workloads))


Simulation = Callable[[Trial], Proof]
"""Proves a finding. It runs in another process, so it must be picklable: a module's function, a partial of one, or a
dataclass. Raises RehearsalError if it cannot be simulated."""


@dataclass(frozen=True, slots=True)
class Comparison:
    """A Simulation: the finding matters if one of these drills has a worse verdict without the fix than with it.

    drills   (drill or its name, what happens in it: "a drain of two nodes at once"), the most telling first
    setup    changes for both sides, such as a slow start
    """

    drills: tuple[tuple[Drill | str, str], ...]
    setup: tuple[Edit, ...] = ()

    def __call__(self, trial: Trial) -> Simulated:
        objects = apply_actions(trial.objects, self.setup)
        try:
            return again_with_others_fixed(self._compare, trial, objects)
        except RehearsalError:
            with suppress(RehearsalError):  # if only the other fixes keep it from starting, the first proof stands
                return self._compare(trial, objects)
            raise

    def _compare(self, trial: Trial, objects: Sequence[Obj]) -> Simulated:
        fixed, worst = apply_actions(objects, trial.changes), "pass"
        for given, situation in self.drills:
            drill = built_in_drill(given) if isinstance(given, str) else given
            before = trial.simulator.outcome(objects, trial.workload, drill)
            if not severity(before):
                continue
            worst = before.verdict
            after = trial.simulator.outcome(fixed, trial.workload, drill)
            if severity(after) < severity(before):
                application = trial.application(objects)
                return Simulated(
                    f"{situation} {consequence(before, application)}",
                    drill.name,
                    *verdict_texts(before, after),
                    before.why,
                    fix_helps=True,
                    at_most=supported_severity(before, application),
                )
        names = [d if isinstance(d, str) else d.name for d, _ in self.drills]
        drills = " and ".join(names)
        text = (
            f"no harm shows in {drills}"
            if worst == "pass"
            else f"it matters little, as the fix is not enough for {drills}"
        )
        return refuted(text, names[0], worst, worst)


def again_with_others_fixed(
    compare: Callable[[Trial, Sequence[Obj]], Simulated], trial: Trial, objects: Sequence[Obj]
) -> Simulated:
    """Compare these objects; if they do not start, or the fix does not end the harm, again with the other findings fixed.

    One mistake can hide another. A proof whose `before` is "pass" shows no harm to hide. Raises RehearsalError.
    """
    others_fixed = apply_actions(objects, trial.other_changes)
    if others_fixed == tuple(objects):
        return compare(trial, objects)
    with suppress(RehearsalError):
        proof = compare(trial, objects)
        if not proof.is_harmless or proof.before == "pass":
            return proof
    proof = compare(trial, others_fixed)
    return replace(proof, text=f"with the other findings fixed, {proof.text}") if not proof.is_harmless else proof


def built_in_drill(name: str) -> Drill:
    drill = drill_named(name)
    assert drill is not None, name
    return drill


def supported_severity(outcome: Outcome, application: Application) -> Severity:
    """Of software that is not known, only a failed drill proves an error."""
    return "error" if application.is_known or outcome.verdict == "fail" else "warning"


def consequence(outcome: Outcome, application: Application) -> str:
    """Return the harm of a drill as a predicate: "stops writes for 16s"."""
    duration = short_duration(outcome.longest_outage)
    if outcome.lost_writes:
        return "destroys acknowledged writes" if application.is_known else "destroys data"
    if outcome.longest_outage and outcome.recovery is not None:
        if not application.is_known:
            return f"leaves no member running for {duration}"
        return f"stops {'writes' if application.holds_data else 'the service'} for {duration}"
    return f'ends in "{outcome.verdict}": {outcome.why}'
