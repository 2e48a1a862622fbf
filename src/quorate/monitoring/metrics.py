"""Renders all metrics of a cluster in Prometheus' text format (version 0.0.4)."""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Literal

from quorate.kube import Obj
from quorate.kube.claims import CLAIMS, VOLUME_ATTACHMENTS, VOLUMES, is_attached, volume_of
from quorate.kube.clock import SECOND, Instant
from quorate.kube.indexer import key_of
from quorate.kube.objects import is_terminating, name_of, status_of
from quorate.kube.ports import Reader
from quorate.monitoring.family import Labels, ResourceMetrics, Sample, seconds, text
from quorate.monitoring.kinds import all_metrics
from quorate.monitoring.restore_tests import RESTORE_PREFIX, restore_namespace
from quorate.simulator.runtime.controller import Key

# Metrics that take several objects to compute.


def _last_volume_snapshots(reader: Reader) -> Iterator[Sample]:
    newest: dict[tuple[str, str], int] = {}
    for obj in reader.list("volumesnapshots.snapshot.storage.k8s.io"):
        taken = text(obj, "status.creationTime") or text(obj, "metadata.creationTimestamp")
        if (
            text(obj, "status.readyToUse") == "true"
            and taken
            and (claim := text(obj, "spec.source.persistentVolumeClaimName"))
        ):
            key = obj["metadata"]["namespace"], claim
            newest[key] = max(newest.get(key, 0), seconds(taken))
    for (namespace, claim), time in sorted(newest.items()):
        yield (("namespace", namespace), ("persistentvolumeclaim", claim)), time


def _running_drills(reader: Reader) -> Iterator[Sample]:
    names = {name for obj in reader.list("namespaces") if (name := name_of(obj)).startswith(RESTORE_PREFIX)}
    for namespace, name in map(key_of, reader.list("statefulsets.apps") if names else ()):
        if restore_namespace(namespace, name) in names:
            yield (("namespace", namespace), ("statefulset", name)), 1


JOINED = (
    (
        "quorate_claim_last_volumesnapshot_time_seconds",
        "Unix time at which the newest ready VolumeSnapshot of a PVC was taken.",
        _last_volume_snapshots,
    ),
    ("quorate_restore_drill_running", "1 while the namespace of a StatefulSet's restore test exists.", _running_drills),
)
"""Gauges: the name, the help text, and the function that returns all samples with all their labels."""


# The exposition.

CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8"

Row = tuple[bytes, ...]
"""The lines of one object, for each family of its kind."""


class Exposition:
    """Renders the metrics for repeated scrapes. It caches the lines of each object until the object changes.

    Committed objects are never changed in place, so the same object always has the same lines. They take 7 KB for a pod with one
    container.
    """

    def __init__(self) -> None:
        self._cache: dict[str, dict[Key, tuple[Obj, Row]]] = {}

    def render(self, reader: Reader, now: Instant) -> bytes:
        """Return the metrics of all objects. `now` is the cluster's time."""
        out = [
            b"# HELP quorate_world_time_seconds The cluster's time, in Unix seconds.\n"
            b"# TYPE quorate_world_time_seconds gauge\n"
            b"quorate_world_time_seconds %.3f\n" % (now / SECOND)
        ]
        for metrics in all_metrics():
            rows = self._rows(metrics, reader)
            for i, header in enumerate(_headers(metrics)):
                out.append(header)
                out += [row[i] for row in rows]
        out += [family_text(name, about, samples(reader)) for name, about, samples in JOINED]
        return b"".join(out)

    def _rows(self, metrics: ResourceMetrics, reader: Reader) -> list[Row]:
        old, new = self._cache.get(metrics.resource, {}), {}
        for obj in reader.list(metrics.resource):
            key = key_of(obj)
            cached = old.get(key)
            new[key] = cached if cached is not None and cached[0] is obj else (obj, _row(metrics, obj))
        self._cache[metrics.resource] = new
        return [row for _, row in new.values()]


def render(reader: Reader, now: Instant) -> bytes:
    """Render the metrics once, without a cache."""
    return Exposition().render(reader, now)


@lru_cache(maxsize=64)
def _headers(metrics: ResourceMetrics) -> tuple[bytes, ...]:
    return tuple(family_text(family.name, family.about, ()) for family in metrics.families)


def family_text(name: str, about: str, samples: Iterable[Sample]) -> bytes:
    """Return the lines of a family. It is a counter if its name ends in _total, else a gauge."""
    lines = "".join(f"{name}{{{format_labels(labels)}}} {value}\n" for labels, value in samples)
    return f"# HELP {name} {about}\n# TYPE {name} {'counter' if name.endswith('_total') else 'gauge'}\n{lines}".encode()


def _row(metrics: ResourceMetrics, obj: Obj) -> Row:
    identity = format_labels(metrics.identity(obj))
    row = []
    for family in metrics.families:
        lines = ""
        for labels, value in family.samples(obj):
            more = f",{format_labels(labels)}" if labels else ""
            lines += f"{family.name}{{{identity}{more}}} {value}\n"
        row.append(lines.encode())
    return tuple(row)


def format_labels(labels: Labels) -> str:
    return ",".join([f'{name}="{_escaped(text)}"' for name, text in labels])


def _escaped(text: str) -> str:
    if "\\" in text or '"' in text or "\n" in text:
        return text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n")
    return text


# Metrics that no object holds, and that follow from changes: results of rollouts, deleted PVCs, attach latency.

# How the rollouts of a StatefulSet end. It has no condition or deadline for that, so this follows its revisions.

Result = Literal["completed", "reverted", "superseded"]
RESULTS: tuple[Result, ...] = ("completed", "reverted", "superseded")


@dataclass(frozen=True, slots=True)
class Rollout:
    """The newest rollout of a StatefulSet.

    revision   its status.updateRevision; "" until the controller has set one
    before     the revision to which a revert returns; "" if there is none
    running    whether it has no result yet. The first start and a rollback are not rollouts
    """

    revision: str = ""
    before: str = ""
    running: bool = False


def follow(rollout: Rollout, stateful_set: Obj) -> tuple[Rollout, tuple[Result, ...]]:
    """Return the rollout after a change of its StatefulSet, and the results that the change brings."""
    status = status_of(stateful_set)
    revision, current = status.get("updateRevision") or "", status.get("currentRevision") or ""
    results: tuple[Result, ...] = ()
    if not rollout.revision:
        # Under OnDelete currentRevision never advances, so the pod counts decide.
        return Rollout(revision, current, current != revision and not _is_rolled_out(stateful_set)), ()
    if revision and revision != rollout.revision:
        if revision == rollout.before:  # a revert re-uses the ControllerRevision
            return Rollout(revision), ("reverted",)
        results = ("superseded",) if rollout.running else ()
        rollout = Rollout(revision, rollout.before if rollout.running else rollout.revision, True)
    if rollout.running and _is_rolled_out(stateful_set):
        return replace(rollout, running=False), (*results, "completed")
    return rollout, results


def _is_rolled_out(stateful_set: Obj) -> bool:
    status, wanted = status_of(stateful_set), stateful_set["spec"].get("replicas", 1)
    return all(status.get(field, 0) == wanted for field in ("replicas", "updatedReplicas", "readyReplicas"))


SETS = "statefulsets.apps"
RESOURCES = (SETS, CLAIMS, VOLUMES, VOLUME_ATTACHMENTS, "namespaces")
"""Changes of other resources are ignored."""
ROLLOUTS, DELETED, ATTACH = "quorate_rollout_total", "quorate_claims_deleted_total", "quorate_volume_attach_seconds"
KEPT_NAMESPACES = 100
"""Deleted namespaces whose deleted PVCs are still shown. Without that, no scrape would see the worst case."""


class ChangeMetrics:
    """Call `on_change` for each object that exists, with None for `old`, and then for each change. It is not thread-safe."""

    def __init__(self) -> None:
        self._rollouts: dict[Key, Rollout] = {}
        self._results: dict[Key, Counter[Result]] = {}
        self._deleted: dict[str, int] = {}
        self._gone_namespaces: dict[str, None] = {}
        self._volume_of: dict[Key, str] = {}
        self._attach_seconds: dict[str, int] = {}

    def on_change(self, resource: str, old: Obj | None, new: Obj | None, now: Instant) -> None:
        """`new` is None for a deleted object. `now` is the cluster's time; it is only read if `ends_attaching`."""
        if resource not in RESOURCES or (obj := new or old) is None:
            return
        if old is not None and new is not None and old["metadata"].get("uid") != new["metadata"].get("uid"):
            # A new list after an interrupted watch has found another object of that name.
            if resource == CLAIMS:
                self._count_deletion(old)
            self._forget(resource, key_of(old))
            old = None
        key = key_of(obj)
        if resource == CLAIMS and old is not None and _is_deleted(old, new):
            self._count_deletion(old)
        if new is None:
            self._forget(resource, key)
        elif resource == SETS:
            self._rollouts[key], results = follow(self._rollouts.get(key, Rollout()), new)
            self._results.setdefault(key, Counter()).update(results)
        elif resource == CLAIMS:
            self._volume_of[key] = text(new, "spec.volumeName")
        elif ends_attaching(resource, old, new) and (volume := volume_of(new)):
            self._attach_seconds[volume] = max(0, now // SECOND - seconds(new["metadata"]["creationTimestamp"]))
        if new is not None and resource in (SETS, CLAIMS):
            self._deleted.setdefault(key[0], 0)
            self._gone_namespaces.pop(key[0], None)

    def render(self) -> bytes:
        """Return the metrics in Prometheus' text format."""
        rollouts = (
            ((("namespace", namespace), ("statefulset", name), ("result", result)), counts[result])
            for (namespace, name), counts in sorted(self._results.items())
            for result in RESULTS
        )
        deleted = (((("namespace", namespace),), count) for namespace, count in sorted(self._deleted.items()))
        attached = (
            ((("namespace", namespace), ("persistentvolumeclaim", name)), self._attach_seconds[volume])
            for (namespace, name), volume in sorted(self._volume_of.items())
            if volume in self._attach_seconds
        )
        return (
            family_text(ROLLOUTS, "Rollouts of a StatefulSet, by result.", rollouts)
            + family_text(DELETED, "Deleted PVCs, excluding those of ephemeral volumes.", deleted)
            + family_text(ATTACH, "Duration of the last attach operation of a PVC's volume.", attached)
        )

    def _count_deletion(self, claim: Obj) -> None:
        """Count a PVC, unless its deletion was counted when it began."""
        meta = claim["metadata"]
        pods = (ref["name"] for ref in meta.get("ownerReferences") or () if ref.get("kind") == "Pod")
        is_ephemeral = any(meta["name"].startswith(f"{pod}-") for pod in pods)
        if not is_ephemeral and not meta.get("deletionTimestamp"):
            self._deleted[meta["namespace"]] = self._deleted.get(meta["namespace"], 0) + 1

    def _forget(self, resource: str, key: Key) -> None:
        name = key[1]
        if resource == SETS:
            self._rollouts.pop(key, None)
            self._results.pop(key, None)
        elif resource == CLAIMS:
            self._attach_seconds.pop(self._volume_of.pop(key, ""), None)
        elif resource == VOLUMES:
            self._attach_seconds.pop(name, None)
        elif resource == "namespaces" and not self._deleted.get(name):
            self._deleted.pop(name, None)
        elif resource == "namespaces":
            self._gone_namespaces[name] = None
            if len(self._gone_namespaces) > KEPT_NAMESPACES:
                oldest = next(iter(self._gone_namespaces))
                del self._gone_namespaces[oldest], self._deleted[oldest]


def ends_attaching(resource: str, old: Obj | None, new: Obj | None) -> bool:
    """Whether a VolumeAttachment has just become attached."""
    return resource == VOLUME_ATTACHMENTS and old is not None and not is_attached(old) and is_attached(new or {})


def _is_deleted(old: Obj, new: Obj | None) -> bool:
    """A PVC with finalizers gets a deletionTimestamp first. If it just vanishes, the permission to list PVCs may have been lost."""
    return not old["metadata"].get("finalizers") if new is None else is_terminating(new)
