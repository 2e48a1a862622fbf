"""Plays the findings of an audit, application by application, perhaps in several processes."""

from collections.abc import Callable, Sequence

from quorate.audit.changes import Change, ObjectRef
from quorate.audit.finding import AuditProof, Finding, Play
from quorate.audit.scope import Scope
from quorate.audit.trial import Simulator, Trial
from quorate.audit.trial_objects import trial_objects
from quorate.contract.errors import StatusError
from quorate.contract.plan import Obj
from quorate.kernel.dataclass import dataclass
from quorate.rehearsal.ports import Mapper, RehearsalError


@dataclass(frozen=True, slots=True)
class Suspicion:
    """A finding that has not been judged yet, and where it was found."""

    finding: Finding
    scope: Scope


@dataclass(frozen=True, slots=True)
class Task:
    """The findings of one application. Plain data, as another process may play them.

    plays   (what plays it, the title of its workload, the changes of its fix) for each
    """

    new_simulator: Callable[[], Simulator]
    objects: tuple[Obj, ...]
    plays: tuple[tuple[Play, str, tuple[Change, ...]], ...]


def play_all(
    suspicions: Sequence[Suspicion], new_simulator: Callable[[], Simulator], mapper: Mapper, on_progress: Callable[[str], None]
) -> dict[str, AuditProof]:  # fmt: skip
    """Return the proof of each finding, by its key."""
    proofs = {s.finding.key: s.finding.proof for s in suspicions if isinstance(s.finding.proof, AuditProof)}
    groups: dict[ObjectRef | str, list[Suspicion]] = {}
    for suspicion in (s for s in suspicions if s.finding.key not in proofs):
        workload = suspicion.scope.workload(suspicion.finding.workload)
        groups.setdefault(workload.peers[0].ref if workload is not None else suspicion.finding.check, []).append(
            suspicion
        )
    tasks = [_task(group, new_simulator) for group in groups.values()]
    on_progress(f"0 of {len(tasks)} workloads played")
    for number, (group, results) in enumerate(zip(groups.values(), mapper(play_task, tasks), strict=True), 1):
        proofs.update((s.finding.key, proof) for s, proof in zip(group, results, strict=True))
        on_progress(f"{number} of {len(tasks)} workloads played")
    return proofs


def _task(group: Sequence[Suspicion], new_simulator: Callable[[], Simulator]) -> Task:
    workloads = [s.scope.workload(s.finding.workload) for s in group]
    changes = [c for s in group for c in s.finding.fix.changes]
    plays = tuple(
        (s.finding.proof, w.title if w is not None else "", s.finding.fix.changes)
        for s, w in zip(group, workloads, strict=True) if not isinstance(s.finding.proof, AuditProof)
    )  # fmt: skip
    return Task(new_simulator, trial_objects(workloads[0], changes) if workloads[0] is not None else (), plays)


def play_task(task: Task) -> list[AuditProof]:
    simulator, proofs = task.new_simulator(), []
    for number, (play, workload, changes) in enumerate(task.plays):
        others = tuple(c for i, (_, _, own) in enumerate(task.plays) if i != number and workload for c in own)
        try:
            proofs.append(play(Trial(simulator, task.objects, workload, changes, others)))
        except (RehearsalError, StatusError) as error:
            proofs.append(AuditProof("not played", str(error)))
    return proofs
