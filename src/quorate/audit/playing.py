"""Plays the findings of an audit, application by application, perhaps in several processes."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from quorate.audit.equal_trials import fingerprinter
from quorate.checks.check import MALFORMED, MALFORMED_ERRORS
from quorate.checks.scope import Scope
from quorate.checks.trial import Simulation, Simulator, Trial, trial_objects
from quorate.drills.errors import RehearsalError
from quorate.drills.trial import Mapper
from quorate.kube import Obj
from quorate.kube.errors import StatusError
from quorate.model.finding import Finding, Proof, Unknown
from quorate.model.fix import Edit, ObjectRef


@dataclass(frozen=True, slots=True)
class Suspicion:
    """A finding that has not been judged yet, and where it was found."""

    finding: Finding
    scope: Scope


@dataclass(frozen=True, slots=True)
class Task:
    """The findings of one application. Plain data, as another process may play them.

    changes   those of each finding's fix
    plays     (position in `changes`, what plays the finding, the title of its workload) for those that are to be played
    """

    new_simulator: Callable[[], Simulator]
    objects: tuple[Obj, ...]
    changes: tuple[tuple[Edit, ...], ...]
    plays: tuple[tuple[int, Simulation, str], ...]


def play_all(
    suspicions: Sequence[Suspicion],
    new_simulator: Callable[[], Simulator],
    mapper: Mapper,
    on_progress: Callable[[str], None],
) -> dict[str, Proof]:
    """Return the proof of each finding, by its key. Of trials that differ in names only, the first stands for all."""
    proofs = {s.finding.key: s.finding.proof for s in suspicions if s.finding.simulation is None}
    first: dict[str, Finding] = {}
    represented: dict[str, Finding] = {}
    tasks: list[Task] = []
    played: list[list[Finding]] = []
    for group in _by_application([s for s in suspicions if s.finding.key not in proofs]):
        task = _task(group, new_simulator)
        for suspicion, fingerprint in zip(group, _fingerprints(group, task), strict=True):
            if first.setdefault(fingerprint, suspicion.finding) is not suspicion.finding:
                represented[suspicion.finding.key] = first[fingerprint]
        if plays := tuple(play for play in task.plays if group[play[0]].finding.key not in represented):
            tasks.append(replace(task, plays=plays))
            played.append([group[position].finding for position, _, _ in plays])
    on_progress(f"0 of {len(tasks)} workloads played")
    for number, (findings, results) in enumerate(zip(played, mapper(play_task, tasks), strict=True), 1):
        proofs.update((f.key, proof) for f, proof in zip(findings, results, strict=True))
        on_progress(f"{number} of {len(tasks)} workloads played")
    for key, finding in represented.items():
        proof = proofs[finding.key]
        proofs[key] = replace(proof, text=f"{proof.text} (with {finding.workload}, which differs in names only)")
    return proofs


def _by_application(suspicions: Sequence[Suspicion]) -> list[list[Suspicion]]:
    groups: dict[ObjectRef | str, list[Suspicion]] = {}
    for suspicion in suspicions:
        workload = suspicion.scope.workload(suspicion.finding.workload)
        groups.setdefault(workload.peers[0].ref if workload else suspicion.finding.check, []).append(suspicion)
    return sorted(groups.values(), key=len, reverse=True)  # a long one at the end would leave the other processes idle


def _task(group: Sequence[Suspicion], new_simulator: Callable[[], Simulator]) -> Task:
    workloads = [s.scope.workload(s.finding.workload) for s in group]
    changes = tuple(s.finding.fix.edits for s in group)
    plays = tuple(
        (position, s.finding.simulation, w.title if w is not None else "")
        for position, (s, w) in enumerate(zip(group, workloads, strict=True))
        if s.finding.simulation is not None
    )
    objects = trial_objects(workloads[0], (c for own in changes for c in own)) if workloads[0] is not None else ()
    return Task(new_simulator, objects, changes, plays)


def _fingerprints(group: Sequence[Suspicion], task: Task) -> list[str]:
    """Return a text for each finding that is the same for findings with equal trials."""
    workload = group[0].scope.workload(group[0].finding.workload)
    if workload is None:
        return [s.finding.key for s in group]
    fingerprint = fingerprinter(workload.peers)
    shared = fingerprint((task.objects, task.changes))
    return [shared + fingerprint(play) for play in task.plays]


def play_task(task: Task) -> list[Proof]:
    simulator, proofs = task.new_simulator(), list[Proof]()
    for position, play, workload in task.plays:
        others = tuple(c for i, own in enumerate(task.changes) if i != position and workload for c in own)
        try:
            proofs.append(play(Trial(simulator, task.objects, workload, task.changes[position], others)))
        except (RehearsalError, StatusError) as error:
            proofs.append(Unknown(str(error)))
        except MALFORMED_ERRORS as error:
            proofs.append(Unknown(f"{MALFORMED} ({type(error).__name__}: {error})"))
    return proofs
