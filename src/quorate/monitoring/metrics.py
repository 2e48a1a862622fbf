"""Renders all metrics of a cluster in Prometheus' text format (version 0.0.4)."""

from collections.abc import Iterable, Iterator
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.indexer import key_of
from quorate.kube.objects import name_of
from quorate.kube.ports import Reader
from quorate.monitoring.family import Labels, ResourceMetrics, Sample, seconds, text
from quorate.monitoring.kinds import all_metrics
from quorate.monitoring.restore_drills import DRILL_PREFIX, drill_namespace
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
    names = {name for obj in reader.list("namespaces") if (name := name_of(obj)).startswith(DRILL_PREFIX)}
    for namespace, name in map(key_of, reader.list("statefulsets.apps") if names else ()):
        if drill_namespace(namespace, name) in names:
            yield (("namespace", namespace), ("statefulset", name)), 1


JOINED = (
    (
        "quorate_claim_last_volumesnapshot_time_seconds",
        "Unix time at which the newest ready VolumeSnapshot of a claim was taken.",
        _last_volume_snapshots,
    ),
    (
        "quorate_restore_drill_running",
        "1 while the namespace of a StatefulSet's restore drill exists.",
        _running_drills,
    ),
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
        """Return the metrics of all objects. `now` is the world's time."""
        out = [
            b"# HELP quorate_world_time_seconds The time in the world, in seconds since 1970.\n"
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
