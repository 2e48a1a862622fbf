"""Samples the metrics that alerting rules use on virtual time, as Prometheus would scrape them."""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.kube.errors import StatusError
from quorate.kube.objects import name_of, uid_of
from quorate.monitoring.family import Family, ResourceMetrics
from quorate.monitoring.kinds import all_metrics
from quorate.monitoring.metrics import format_labels
from quorate.simulator.nodes.simulated.logs import page
from quorate.simulator.world import World

INTERVAL: Duration = 30 * SECOND
"""Between two scrapes, and between two evaluations of the rules."""
JOB = "kube-state-metrics"
INSTANCE = "kube-state-metrics:8080"
KUBELET_JOB = "kubelet"
KUBELET_METRICS = frozenset({"kubelet_node_name", "kubelet_running_pods", "kubelet_running_containers"})
WORLD_TIME = "quorate_world_time_seconds"
FOLLOWS_CLOCK = (WORLD_TIME, "kube_lease_renew_time")
"""Metrics whose value is about the time of the scrape while all is well."""
UP = "up"

Value = float | None
"""None: the series has no sample."""


@dataclass(frozen=True, slots=True)
class Scrape:
    """What to sample: the names of metrics, and the job label of kube-state-metrics."""

    metrics: frozenset[str]
    job: str = JOB


@dataclass(frozen=True, slots=True)
class Samples:
    """The samples of one drill. `series`: a series, as promtool writes it, -> (number of the scrape, its new value) at each change.

    Values that are times count from the start of the drill, in seconds.
    """

    scrapes: int
    series: Mapping[str, tuple[tuple[int, Value], ...]]


@lru_cache(maxsize=1)
def known_metrics() -> frozenset[str]:
    """The names of all metrics that a simulated cluster has."""
    own = {family.name for metrics in all_metrics() for family in metrics.families}
    return KUBELET_METRICS | own | {WORLD_TIME, UP}


def is_time(metric: str) -> bool:
    """Whether its values are seconds since 1970."""
    return re.search(r"_(created|started|time|timestamp|time_seconds)$", metric) is not None


@dataclass(slots=True)
class Sampler:
    """Samples a simulated cluster from its creation on, every INTERVAL. It only reads."""

    world: World
    scrape: Scrape
    _start: int = field(init=False)
    _scrapes: int = field(init=False, default=0)
    _changes: dict[str, list[tuple[int, Value]]] = field(init=False, default_factory=dict)
    _rows: dict[tuple[str, str], tuple[Obj, dict[str, float]]] = field(init=False, default_factory=dict)
    """(resource, uid) -> the object and its samples. Committed objects never change in place."""
    _has_changed: bool = field(init=False, default=True)

    def __post_init__(self) -> None:
        self._start = self.world.now // SECOND
        self.world.subscribe(self._on_change)
        self._sample()

    def samples(self) -> Samples:
        return Samples(self._scrapes, {series: tuple(changes) for series, changes in self._changes.items()})

    def _on_change(self, change: object) -> None:
        self._has_changed = True

    def _sample(self) -> None:
        if self._has_changed or WORLD_TIME in self.scrape.metrics:
            self._has_changed = False
            self._record_changes()
        self._scrapes += 1
        self.world.loop.call_later(INTERVAL, self._sample)

    def _record_changes(self) -> None:
        found: dict[str, float] = {}
        rows = {}
        for metrics, families in _families(self.scrape.metrics):
            for obj in self.world.reader.list(metrics.resource):
                key = metrics.resource, uid_of(obj)
                row = self._rows.get(key)
                rows[key] = row = row if row is not None and row[0] is obj else (obj, self._row(metrics, families, obj))
                found.update(row[1])
        self._rows = rows
        found.update(self._other_samples())
        for series in self._changes.keys() | found.keys():
            changes, value = self._changes.setdefault(series, []), found.get(series)
            if value != (changes[-1][1] if changes else None):
                changes.append((self._scrapes, value))

    def _row(self, metrics: ResourceMetrics, families: Iterable[Family], obj: Obj) -> dict[str, float]:
        identity = metrics.identity(obj)
        return {
            self._series(family.name, (*identity, *labels)): value - self._start if is_time(family.name) else value
            for family in families
            for labels, value in family.samples(obj)
        }

    def _series(self, metric: str, labels: Iterable[tuple[str, str]] = ()) -> str:
        scraped = ("job", self.scrape.job), ("instance", INSTANCE)
        return f"{metric}{{{format_labels((*labels, *scraped))}}}"

    def _other_samples(self) -> Iterator[tuple[str, float]]:
        """Samples that belong to no object: the time, the kubelets' pages, and whether the scrapes succeed."""
        metrics = self.scrape.metrics
        if WORLD_TIME in metrics:
            yield self._series(WORLD_TIME), self.world.now // SECOND - self._start
        if UP in metrics:
            yield self._series(UP), 1
        if not metrics & {UP, *KUBELET_METRICS}:
            return
        for node in self.world.reader.list("nodes"):
            name = name_of(node)
            target = f'instance="{name}:10250",job="{KUBELET_JOB}",metrics_path="/metrics",node="{name}"'
            text = _kubelet_page(self.world, node)
            if UP in metrics:
                yield f"{UP}{{{target}}}", int(text is not None)
            for line in (text or "").splitlines():
                series, _, value = line.rpartition(" ")
                metric, _, labels = series.rstrip("}").partition("{")
                if metric in metrics:  # kubelet_node_name has the label node itself
                    own = "" if labels.startswith("node=") else f"{labels}," * bool(labels)
                    yield f"{metric}{{{own}{target}}}", float(value)


def _kubelet_page(world: World, node: Obj) -> str | None:
    """Return the kubelet's metrics; None if it does not answer."""
    try:
        return page(world.reader, node, "", "metrics")
    except StatusError:
        return None


def _families(names: frozenset[str]) -> Iterator[tuple[ResourceMetrics, tuple[Family, ...]]]:
    for metrics in all_metrics():
        if families := tuple(family for family in metrics.families if family.name in names):
            yield metrics, families
