"""Follows the records of Quorate's changes. One that makes progress is planned; one that has stalled is a problem."""

from dataclasses import replace

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.model.command import KubeconfigOptions
from quorate.model.finding import Finding
from quorate.model.fix import ObjectRef
from quorate.model.status.health import OWN_TITLES
from quorate.model.status.unfinished import CHANGE_UNFINISHED, UnfinishedChange, recorded_in
from quorate.watch.groups import Group
from quorate.watch.service import PLANNED_FOR


class ChangeRecords:
    """The unfinished changes of a cluster, each with the time of its last progress."""

    def __init__(self) -> None:
        self._progress: dict[UnfinishedChange, Instant] = {}

    def update(self, old: Obj | None, new: Obj | None, now: Instant) -> bool:
        """Take a change of a ConfigMap or a Node. Return whether a record has appeared, differs or is gone."""
        before = recorded_in(old) if old else None
        after = recorded_in(new) if new else None
        if before and before != after:
            self._progress.pop(before, None)
        if after and before is None:
            self._progress[after] = after.since or now
        elif after and (after != before or after.record.kind != "Node"):  # The kubelet writes its node, too.
            self._progress[after] = now
        return before != after

    def note_eviction(self, now: Instant) -> None:
        """Take an eviction as progress of all drains: one drain may empty several nodes in turn."""
        self._progress |= {change: now for change in self._progress if change.record.kind == "Node"}

    def concerning(self, group: Group) -> list[UnfinishedChange]:
        ref = ObjectRef(group.kind, group.namespace, group.name)
        return [change for change in self._progress if change.concerns(ref, group.pods)]

    def stalled(self, now: Instant) -> set[UnfinishedChange]:
        return {change for change, at in self._progress.items() if now >= at + PLANNED_FOR}


def finding_of(change: UnfinishedChange, subject: ObjectRef, context: str) -> Finding:
    """Return a change as the problem of a workload. `context` is kubectl's name of the cluster."""
    options = KubeconfigOptions(context)
    abort = change.abort.for_cluster(options) if change.abort else None
    return Finding(
        check=CHANGE_UNFINISHED,
        subject=subject,
        title=OWN_TITLES[CHANGE_UNFINISHED],
        message=change.text,
        since=change.since,
        fix=replace(change, resume=change.resume.for_cluster(options), abort=abort).fix,
    )
