"""The newest backup from which one member of a StatefulSet can be restored: VolumeSnapshots, or a Backup of Velero."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from quorate.change.restored_pod import template_names
from quorate.change.velero import newest_velero_backup
from quorate.change.view import SetView
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.stateful_sets import claim_name, ordinals, parse_pod_name
from quorate.kube.volume_snapshots import CONTENTS, SNAPSHOTS, bound_content, is_ready, source_claim
from quorate.model.backups import started_at, taken_at
from quorate.model.fix import ObjectRef
from quorate.sources.cluster.api_connection import RequestError
from quorate.sources.cluster.api_writer import ClusterWriter


@dataclass(frozen=True, slots=True)
class Backup:
    """The data of all claims of one member.

    taken              what was written later is lost
    volume_snapshots   by claim template, ready to use
    velero             or the Backup with the claims
    """

    ordinal: int
    taken: Instant
    volume_snapshots: dict[str, Obj] = field(default_factory=dict, hash=False)
    velero: Obj | None = field(default=None, hash=False)

    @property
    def label(self) -> str:
        """Return e.g. "VolumeSnapshot/nightly"."""
        objects = [self.velero] if self.velero is not None else self.volume_snapshots.values()
        return ", ".join(f"{o['kind']}/{o['metadata']['name']}" for o in objects)


def read_newest_backup(writer: ClusterWriter, view: SetView) -> Backup | None:
    """Return the backup that loses least; None if there is none. Raises RequestError."""
    assert view.obj is not None
    found = newest_backup(view, read_volume_snapshots(writer, view.namespace))
    velero = newest_velero_backup(writer, view.namespace)
    if velero is None or (found is not None and found.taken >= started_at(velero)):
        return found
    return Backup(next(iter(ordinals(view.obj)), 0), started_at(velero), velero=velero)


def newest_backup(view: SetView, volume_snapshots: Sequence[Obj]) -> Backup | None:
    """Return the VolumeSnapshots that lose least; None if no member has a ready one of each of its claims."""
    assert view.obj is not None
    newest: dict[str, Obj] = {}
    for volume_snapshot in sorted(filter(is_ready, volume_snapshots), key=taken_at):
        newest[source_claim(volume_snapshot)] = volume_snapshot
    templates = sorted(template_names(view.obj))
    backups = []
    for ordinal in sorted({parse_pod_name(claim)[1] for claim in newest}):
        claims = {t: newest.get(claim_name(t, view.name, ordinal)) for t in templates}
        complete = {t: s for t, s in claims.items() if s is not None}
        if templates and len(complete) == len(templates):
            backups.append(Backup(ordinal, min(map(taken_at, complete.values())), complete))
    return max(backups, key=lambda b: b.taken, default=None)


def read_volume_snapshots(writer: ClusterWriter, namespace: str) -> list[Obj]:
    """Return those of a namespace; none if the cluster does not know VolumeSnapshots. Raises RequestError."""
    try:
        return writer.list(SNAPSHOTS, namespace)
    except RequestError as error:
        if error.code != 404:
            raise
        return []


def read_contents(writer: ClusterWriter, backup: Backup) -> dict[str, Obj]:
    """Return the VolumeSnapshotContents by claim template. Raises RequestError."""
    refs = {t: content_ref(bound_content(s)) for t, s in backup.volume_snapshots.items()}
    contents = {template: writer.read(ref) for template, ref in refs.items()}
    if missing := [refs[t].label for t, c in contents.items() if c is None]:
        raise RequestError(f"{', '.join(missing)} does not exist, so the data of its VolumeSnapshot cannot be found")
    return {t: c for t, c in contents.items() if c is not None}


def content_ref(name: str) -> ObjectRef:
    return ObjectRef("VolumeSnapshotContent", "", name, CONTENTS)
