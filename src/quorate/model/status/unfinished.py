"""The changes that Quorate has begun in a cluster and not ended, read from their records.

A record does not show whether a process still works on it. A mere lock is no record: it leaves nothing to resume.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

import msgspec

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import annotations_of, controller_of, labels_of, name_of, namespace_of, spec_of
from quorate.kube.pod import node_of
from quorate.kube.stateful_sets import FROZEN, RECORD_LABEL, RECORD_PREFIX, is_on_delete, partition_of
from quorate.model.application import Application
from quorate.model.command import Command, quorate
from quorate.model.events import created_at, instant
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef

CHANGE_UNFINISHED = "change-unfinished"
"""The id of the problem, in all commands."""
COMMANDS: Mapping[str, str] = {"rollout": "rollout", "resize": "resize", "scale": "resize", "pvc-adoption": "resize"}
"""The command that ends a change of a StatefulSet, by the RECORD_LABEL of its ConfigMap. A move is a resize."""
DRAIN_RECORD = "quorate.dev/drain"
"""The annotation of a node that records its drain."""
JOURNAL = "quorate-rehearsal"
"""The ConfigMap in which `rehearse --live` records what it has to undo."""


@dataclass(frozen=True, slots=True)
class UnfinishedChange:
    """A change that is in progress, paused or interrupted.

    kind        "rollout", "resize", "drain" or "live rehearsal"
    target      the StatefulSet, Node or Namespace. A resize deletes its StatefulSet for a moment
    record      the ConfigMap or Node that records it
    abort       None if `resume` is the only way to end it
    workloads   of a drain: those that had members on its nodes when it began
    """

    kind: str
    target: ObjectRef
    record: ObjectRef
    since: Instant | None
    resume: Command
    abort: Command | None = None
    workloads: tuple[ObjectRef, ...] = ()

    @property
    def text(self) -> str:
        return f"a {self.kind} of {self.target.argument} is in progress, paused or interrupted"

    @property
    def fix(self) -> Fix:
        if self.abort is None:
            return Fix("If it no longer runs, start it again: it first offers to undo what was left", (self.resume,))
        return Fix(f"If it no longer runs, abort it ({self.abort}) or resume it", (self.resume,))

    def concerns(self, workload: ObjectRef, pods: Iterable[Obj]) -> bool:
        """Whether it may change a workload that has these pods."""
        if self.target.kind == "Namespace":
            return self.target.name == workload.namespace
        if self.target.kind == "Node":
            return workload in self.workloads or self.target.name in map(node_of, pods)
        return self.target == workload


def recorded_in(obj: Obj) -> UnfinishedChange | None:
    """Return the change that a Node or a ConfigMap records. The metadata of a ConfigMap is enough."""
    if obj.get("kind") == "Node":
        return _drain(obj)
    return _rehearsal(obj) if name_of(obj) == JOURNAL else _change_of_set(obj)


@remembered
def unfinished_changes(evidence: Evidence, namespace: str | None) -> tuple[UnfinishedChange, ...]:
    """Return the changes that are recorded in a namespace (None: in any), and all drains."""
    return (*filter(None, map(recorded_in, evidence.list("configmaps", namespace))), *_drains(evidence))


def changes_of(evidence: Evidence, application: Application) -> Iterator[UnfinishedChange]:
    """Yield the changes that concern an application."""
    for change in unfinished_changes(evidence, application.namespace):
        if any(change.concerns(ObjectRef.of(workload.obj), workload.pods) for workload in application.workloads):
            yield change


def change_of_set(evidence: Evidence, namespace: str, name: str) -> UnfinishedChange | None:
    """Return the rollout or resize of a StatefulSet, which need not exist."""
    record = evidence.get("configmaps", namespace, RECORD_PREFIX + name)
    return None if record is None else recorded_in(record)


def has_leftover_partition(evidence: Evidence, obj: Obj) -> bool:
    """Whether a StatefulSet has the partition by which a change stops all updates, although no change is recorded."""
    if obj["kind"] != "StatefulSet" or is_on_delete(obj) or partition_of(obj) != FROZEN:
        return False
    if controller_of(obj):  # An operator may hold its updates back in the same way.
        return False
    return change_of_set(evidence, namespace_of(obj), name_of(obj)) is None


def _change_of_set(record: Obj) -> UnfinishedChange | None:
    command = COMMANDS.get(labels_of(record).get(RECORD_LABEL, ""))
    if command is None or not name_of(record).startswith(RECORD_PREFIX):
        return None
    namespace = namespace_of(record)
    target = ObjectRef("StatefulSet", namespace, name_of(record).removeprefix(RECORD_PREFIX))
    return UnfinishedChange(
        kind=command,
        target=target,
        record=ObjectRef("ConfigMap", namespace, name_of(record)),
        since=created_at(record),
        resume=quorate(command, "resume", target.argument, n=namespace),
        abort=quorate(command, "abort", target.argument, n=namespace),
    )


def _rehearsal(journal: Obj) -> UnfinishedChange | None:
    if (journal.get("data") or {}).get("changes") == "[]":  # only a lock
        return None
    namespace = namespace_of(journal)
    return UnfinishedChange(
        kind="live rehearsal",
        target=ObjectRef("Namespace", "", namespace),
        record=ObjectRef("ConfigMap", namespace, JOURNAL),
        since=created_at(journal),
        resume=quorate("rehearse", live=True, n=namespace),
    )


class _DrainedGroup(msgspec.Struct):
    ref: ObjectRef


class _DrainRecord(msgspec.Struct):
    """The fields of `change.drain.Record` that matter here."""

    since: str = ""
    groups: tuple[_DrainedGroup, ...] = ()


@remembered
def _drains(evidence: Evidence) -> tuple[UnfinishedChange, ...]:
    return tuple(filter(None, map(_drain, evidence.list("nodes"))))


def _drain(node: Obj) -> UnfinishedChange | None:
    text = annotations_of(node).get(DRAIN_RECORD)
    if text is None or not spec_of(node).get("unschedulable"):  # An uncordon ends a drain.
        return None
    try:
        record = msgspec.json.decode(text, type=_DrainRecord)
    except msgspec.MsgspecError:  # `drain resume` says how to remove it.
        record = _DrainRecord()
    ref = ObjectRef("Node", "", name_of(node))
    return UnfinishedChange(
        kind="drain",
        target=ref,
        record=ref,
        since=instant(record.since),
        resume=quorate("drain", "resume", ref.name),
        abort=quorate("drain", "abort", ref.name),
        workloads=tuple(group.ref for group in record.groups),
    )
