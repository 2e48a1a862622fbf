"""Metrics that take several objects to compute."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass

from quorate.kube.indexer import key_of
from quorate.kube.ports import Reader
from quorate.monitoring.family import Sample, seconds, text
from quorate.monitoring.kinds import volumesnapshot
from quorate.monitoring.restore_drills import DRILL_PREFIX, drill_namespace


@dataclass(frozen=True, slots=True)
class JoinedFamily:
    """A gauge. `samples` returns all of its samples, with all their labels."""

    name: str
    about: str
    samples: Callable[[Reader], Iterable[Sample]]


def _last_volume_snapshots(reader: Reader) -> Iterator[Sample]:
    newest: dict[tuple[str, str], int] = {}
    for obj in reader.list(volumesnapshot.METRICS.resource):
        taken = text(obj, "status.creationTime") or text(obj, "metadata.creationTimestamp")
        if volumesnapshot.is_ready(obj) and taken and (claim := text(obj, volumesnapshot.SOURCE)):
            key = obj["metadata"]["namespace"], claim
            newest[key] = max(newest.get(key, 0), seconds(taken))
    for (namespace, claim), time in sorted(newest.items()):
        yield (("namespace", namespace), ("persistentvolumeclaim", claim)), time


def _running_drills(reader: Reader) -> Iterator[Sample]:
    names = {name for obj in reader.list("namespaces") if (name := obj["metadata"]["name"]).startswith(DRILL_PREFIX)}
    for namespace, name in map(key_of, reader.list("statefulsets.apps") if names else ()):
        if drill_namespace(namespace, name) in names:
            yield (("namespace", namespace), ("statefulset", name)), 1


JOINED = (
    JoinedFamily(
        "quorate_claim_last_volumesnapshot_time_seconds",
        "Unix time at which the newest ready VolumeSnapshot of a claim was taken.",
        _last_volume_snapshots,
    ),
    JoinedFamily(
        "quorate_restore_drill_running",
        "1 while the namespace of a StatefulSet's restore drill exists.",
        _running_drills,
    ),
)
