"""Watch a live cluster: `quorate watch`. It only reads the cluster."""

import hashlib
import sys
import threading
import time
from collections import deque
from collections.abc import Callable, Iterable, Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

from quorate.diagnose.api import Diagnosis
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.indexer import key_of
from quorate.kube.names import LEASES
from quorate.kube.objects import name_of
from quorate.kube.volume_snapshots import SNAPSHOTS
from quorate.model.evidence import Evidence
from quorate.model.parts import config_maps_of
from quorate.model.pod_owner import workload_id
from quorate.model.replication import depends_on_config_maps
from quorate.model.wording import some
from quorate.monitoring.group_metrics import group_metrics
from quorate.monitoring.slo.objective import DEFAULT_PERIOD, LONGEST, Objective
from quorate.rehearse.api import WHAT_IF_RESOURCES, WhatIfError
from quorate.simulator.server.running import state_folder
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.reflector import Reflector
from quorate.system.wall_clock import wall_microseconds
from quorate.watch import monitor, polling
from quorate.watch.diagnoser import CachedClient, Diagnoser
from quorate.watch.groups import DEPLOYMENTS, SETS
from quorate.watch.history import History, HistoryError, LiveOverview, StateWriter
from quorate.watch.metrics import ClusterMetrics, health_metrics
from quorate.watch.monitor import Change, Monitor, Step
from quorate.watch.polling import Poller, PollOptions
from quorate.watch.service import Outage, ready_changed_at
from quorate.watch.state import Cluster, Entry, Origin

# Reads the ConfigMaps that show whether a StatefulSet's members form a quorum. Of all others only metadata is cached.

PAUSE = 3.0
"""In seconds: between two checks for new StatefulSets."""


class ConfigMapReader:
    """`results` gets (workload, its ConfigMaps). They are read when a StatefulSet's spec changes, as its pods do."""

    def __init__(self, cluster: ClusterClient) -> None:
        self._cluster = ClusterClient(cluster.connection, cluster.source, cluster.namespace, cluster.context)
        self._changed: deque[Obj] = deque()
        self._waiting: dict[str, dict[str, Obj]] = {}
        self.results: deque[tuple[str, tuple[Obj, ...]]] = deque()

    def on_change(self, old: Obj | None, new: Obj | None) -> None:
        if new is not None and (old is None or old["spec"] != new["spec"]):
            self._changed.append(new)

    def run(self, stop: threading.Event) -> None:
        while not stop.wait(PAUSE):
            self.read(PAUSE)

    def read(self, timeout: float) -> None:
        """Read one namespace after the other, for so many seconds. What fails is tried again, unless it is forbidden."""
        for obj in filter(depends_on_config_maps, [self._changed.popleft() for _ in range(len(self._changed))]):
            self._waiting.setdefault(obj["metadata"]["namespace"], {})[name_of(obj)] = obj
        end = time.monotonic() + timeout
        for namespace in [*self._waiting]:
            if time.monotonic() < end:
                with suppress(ClusterError, RequestError):
                    listed = self._list(namespace)
                    for name, obj in self._waiting.pop(namespace).items():
                        self.results.append((workload_id("StatefulSet", namespace, name), config_maps_of(obj, listed)))

    def _list(self, namespace: str) -> list[Obj]:
        self._cluster.begin()
        try:
            return self._cluster.list("configmaps", namespace)
        except RequestError as error:
            if error.message != "forbidden":
                raise
            return []


FOR_DIAGNOSES = (
    "events",
    "replicasets.apps",
    "controllerrevisions.apps",
    "persistentvolumes",
    "storageclasses.storage.k8s.io",
)
"""Lists that nearly every diagnosis needs. Others are requested when they are."""
FOR_METRICS = (SNAPSHOTS, LEASES)
NEEDED = (SETS, "pods")
INTERVAL, HEARTBEAT, MAX_DELAY, LIST_TIMEOUT = 0.2, 3.0, 10.0, 300.0
"""In seconds: between steps; between health checks of the server; how late a change or a check may be; for the first lists."""
SET_BACK = 2 * MINUTE
"""If the cluster's clock goes back by more, the watcher starts over. Less may be due to a slow response."""
MAX_NAMED = 5


@dataclass(frozen=True, slots=True)
class WatchOptions:
    """What to watch, and where to keep its history.

    namespace   "" for all
    data_dir    None: the user's folder for this cluster. A dump or a simulation has its history in memory
    name        of the cluster; "" for that of its context
    selects     whether a workload is reported; `selection` is the same in words, "" for all
    remarks     what was assumed about a dump or a simulation
    """

    namespace: str = ""
    objectives: Sequence[Objective] = ()
    period: Duration = DEFAULT_PERIOD
    data_dir: Path | None = None
    keep: Duration = 24 * HOUR
    tested: str = ""
    test_failed: bool = False
    name: str = ""
    origin: Origin = "cluster"
    remarks: Sequence[str] = ()
    selects: Callable[[Obj], bool] = bool
    selection: str = ""
    polls: PollOptions = field(default_factory=PollOptions)

    def for_input(self, given: Input) -> "WatchOptions":
        """Return these options with the namespace, selection and origin of an input. Raises QuorateError."""
        return replace(
            self,
            namespace=given.scope or "",
            origin="cluster" if given.is_live else "dump" if given.dump_paths else "simulation",
            remarks=() if given.is_live else given.snapshot.remarks,
            selects=given.selects,
            selection=given.selector + " ".join(target.label for target in given.targets),
        )


def resources_for(options: WatchOptions) -> tuple[str, ...]:
    """Return the resources that are listed and watched. The Leases that matter are those of the control plane."""
    has_metrics = options.origin == "cluster"
    for_metrics = (r for r in FOR_METRICS if has_metrics and not (r == LEASES and options.namespace))
    return tuple(dict.fromkeys((*monitor.RESOURCES, *FOR_DIAGNOSES, *WHAT_IF_RESOURCES, *for_metrics)))


class Watcher:
    """Reads the cluster on construction; then call `step` every INTERVAL, and `close`. Raises ClusterError, HistoryError."""

    def __init__(self, cluster: ClusterClient, options: WatchOptions, log: Callable[[str], None]) -> None:
        self.name, self.context = options.name or cluster.context or cluster.source, cluster.context
        self.namespace, self._options = options.namespace, options
        self.more_warnings: list[Callable[[], Sequence[str]]] = []
        self._changes: deque[Change] = deque()
        self._results: deque[tuple[str, Diagnosis]] = deque()
        self._stop, self._history_error, self._unreachable = threading.Event(), "", ""
        self._metrics = ClusterMetrics(lambda: self.reflector.now())
        self._config_maps = ConfigMapReader(cluster)
        self.reflector = Reflector(
            cluster, resources_for(options), lambda _: None, options.namespace, self._on_change, (SETS, DEPLOYMENTS)
        )
        self.diagnoser = Diagnoser(
            cluster, self.reflector, lambda *result: self._results.append(result), lambda: self.monitor.answers(), log
        )
        self._poller = Poller(options.polls, CachedClient(cluster, self.reflector), self._evidence, log)
        with ExitStack() as stack:
            stack.callback(self.reflector.stop)
            self._read(cluster)
            self._config_maps.read(MAX_DELAY)
            self.data_dir = options.data_dir or state_folder() / "watch" / _identity(cluster, options)
            file = self.data_dir / "history.db" if options.origin == "cluster" else None
            self._history = History(file)
            stack.callback(self._history.close)
            self._begin()
            self._stack = stack.pop_all()
        self.diagnoser.start()
        self._poller.start()
        threading.Thread(target=self._config_maps.run, args=(self._stop,), name="config maps", daemon=True).start()
        threading.Thread(target=self._check_server, name="heartbeat", daemon=True).start()

    def _read(self, cluster: ClusterClient) -> None:
        self.reflector.start()
        if not self.reflector.wait_for_sync(LIST_TIMEOUT):
            raise ClusterError(f"{cluster.source}: timed out listing {', '.join(self.reflector.unsynced())}")
        if problem := self._unread():
            advice = "; with access to one namespace only, use -n" if not self._options.namespace else ""
            raise ClusterError(f"{cluster.source}: {problem}{advice if 'forbidden' in problem else ''}")

    def _begin(self) -> None:
        self.now = now = self.reflector.now()
        self.monitor = self._new_monitor(self._outages_until(now))
        self.overview = LiveOverview(self._history, self.status)
        self._writer = StateWriter(self._history, now, 5 * MINUTE)
        self._first, self._forgotten_at = self._history.first_time(), 0
        self._answered = time.monotonic()
        self._times = deque([(self._answered, now)])
        """The last steps: (the real time, the cluster's)."""
        self._notes: list[Entry] = []
        self._has_begun = False
        self._was_stale = False

    def _new_monitor(self, outages: dict[str, list[Outage]]) -> Monitor:
        options = self._options
        return Monitor(options.objectives, outages, options.period, options.selects, self.context)

    def _evidence(self, namespace: str) -> Evidence:
        """Return what shows the applications of a namespace. Thread-safe."""
        lists = self.reflector.read(lambda objects: {r: [*objects.list(r, namespace)] for r in polling.RESOURCES})
        read = (maps for id, maps in self.monitor.config_maps.copy().items() if id.startswith(f"{namespace}/"))
        known = {key_of(obj): obj for maps in read for obj in maps}
        return Evidence.of_lists({**lists, "configmaps": known.values()}, self.now)

    def _outages_until(self, now: Instant) -> dict[str, list[Outage]]:
        self._history.forget_after(now)
        return {id: [Outage(*row) for row in rows] for id, rows in self._history.outages().items()}

    def _begin_again(self, now: Instant) -> Step:
        """Return a first step with the present objects. Else no alert could begin until the clock has caught up."""
        known: dict[str, list[Outage]] = {}
        with suppress(HistoryError):
            known = self._outages_until(now)
            self._writer = StateWriter(self._history, now, 5 * MINUTE)
        objects, self.monitor = self.monitor.objects, self._new_monitor(known)
        self._notes.append(Entry(now, "", "watch", "the cluster's clock went back"))
        self.now, self._first, self._forgotten_at = now, min(self._first or now, now), 0
        self._times = deque([(time.monotonic(), now)])
        self._results.clear()
        present = [(resource, None, obj) for resource in monitor.RESOURCES for obj in objects.list(resource)]
        step = self.monitor.step(_latest([*present, *self._take_changes()]), now, now)
        step.removed = sorted({w.id for w in self.overview.workloads()} - {w.id for w in step.changed})
        return step

    def close(self) -> None:
        self._stop.set()
        self.diagnoser.stop()
        self._poller.stop()
        self._stack.close()

    def step(self) -> Step:
        """Apply what has happened since the last step. While the cluster cannot be read, everything stays as it was."""
        arrived, clock = (
            len(self._changes),
            self.reflector.now(),
        )  # In this order: none of them is later than the clock.
        self.now = now = max(self.now, clock)
        if not self._has_begun:  # The history has states from this time on, not from the construction.
            self._has_begun, self._first = True, self._first or now
            self._notes.append(Entry(now, "", "watch", "watch started"))
        problem = self.problem()
        if problem or self._was_stale:
            self._changes.extendleft(reversed(_latest(self._take_changes())))
            self._results.clear()
        if bool(problem) != self._was_stale:
            self._notes.append(Entry(now, "", "watch", problem or "the cluster can be read again"))
            self._was_stale = bool(problem)
        if problem:
            step = Step()
        elif clock < now - SET_BACK:
            step = self._begin_again(clock)
        else:
            while self._config_maps.results:
                self.monitor.take_config_maps(*self._config_maps.results.popleft())
            while self._results:
                self.monitor.take_diagnosis(*self._results.popleft())
            for result in self._poller.results():
                self.monitor.take_poll(*result)
            step = self.monitor.step(self._take_changes(arrived), self._times[0][1], now)
            self._times.append((time.monotonic(), now))
            while self._times[1][0] < self._times[-1][0] - MAX_DELAY:
                self._times.popleft()
        step.entries[:0], self._notes = self._notes, []
        self._remember(step, self.now)
        self.overview.publish(step)
        self.diagnoser.update(step)
        self._poller.update(step)
        return step

    def first_step(self, timeout: float) -> Step:
        """Step until the members are asked and the unhealthy workloads diagnosed, for up to `timeout` seconds. Return one step."""
        end, entries, is_last = time.monotonic() + timeout, self.step().entries, False
        while not is_last:
            is_last = time.monotonic() >= end or not (self.diagnoser.is_behind() or self._poller.is_behind())
            time.sleep(0 if is_last else INTERVAL / 4)
            entries += self.step().entries
        return Step(self.overview.workloads(), entries=entries)

    def problem(self) -> str:
        """Return why the workloads cannot be read; "" if they can."""
        if time.monotonic() - self._answered > MAX_DELAY:
            return self._unreachable or "the cluster does not respond"
        return self._unread()

    def metrics(self) -> bytes:
        """Return Prometheus' text format. Thread-safe. Raises ClusterError: old values must not pass for current."""
        if problem := self.problem():
            raise ClusterError(problem)
        groups = group_metrics(self.monitor.measurements.copy().values())
        return self._metrics.render(self.reflector) + groups + health_metrics(self.monitor.workloads())

    def absence(self) -> str:
        """Return a sentence if the watched namespace does not exist; "" if it does, or may."""
        is_known = self.namespace and "namespaces" not in self.reflector.unread
        is_absent = is_known and self.monitor.objects.get("namespaces", "", self.namespace) is None
        return f"namespace {self.namespace} not found: see kubectl get namespaces" if is_absent else ""

    def objects(self) -> tuple[dict[str, list[Obj]], Instant]:
        """Return the objects for a what-if by resource, and the cluster's time. Thread-safe. Raises WhatIfError."""
        if problem := self.problem():
            raise WhatIfError(f"no current state to simulate: {problem}")
        readable = [resource for resource in WHAT_IF_RESOURCES if resource not in self.reflector.unread]
        found = self.reflector.read(lambda objects: {r: [*objects.list(r)] for r in readable})
        return {
            **found,
            "configmaps": [c for of_set in self.monitor.config_maps.copy().values() for c in of_set],
        }, self.now

    def _unread(self) -> str:
        unread = self.reflector.unread.copy()
        return next((f"cannot read {resource}: {unread[resource]}" for resource in NEEDED if resource in unread), "")

    def _take_changes(self, at_most: int = sys.maxsize) -> list[Change]:
        return [self._changes.popleft() for _ in range(min(at_most, len(self._changes)))]

    def _on_change(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        self._metrics.on_change(resource, old, new)
        if resource == SETS:
            self._config_maps.on_change(old, new)
        if resource in monitor.RESOURCES:
            self._changes.append((resource, old, new))

    def _check_server(self) -> None:
        """Send a request regularly: a silent watch may be a dead connection."""
        answered = wall_microseconds()  # Unlike the monotonic clock, it advances while a laptop sleeps.
        while not self._stop.wait(HEARTBEAT):
            try:
                self.reflector.check_connection()
            except Exception as error:
                self._unreachable = str(error)
                continue
            if abs(wall_microseconds() - answered) > MAX_DELAY * SECOND:
                self.reflector.renew_watches()
            self._answered, answered, self._unreachable = time.monotonic(), wall_microseconds(), ""

    def _remember(self, step: Step, now: Instant) -> None:
        try:
            self._writer.write(step, now)
            if now - self._forgotten_at >= HOUR:
                self._forgotten_at = now
                self._history.forget(now - self._options.keep, now - LONGEST)
                self._history_error = ""
        except Exception as error:  # A full disk must not stop the paging.
            self._history_error = f"the history has gaps: {error}"

    def status(self) -> Cluster:
        (real, last), problem = self._times[-1], self.problem()
        unread = {} if problem else self.reflector.unread.copy()
        warnings = [
            *self._options.remarks,
            problem,
            self.absence(),
            self._history_error,
            self._poller.warning,
            *(line for more in self.more_warnings for line in more()),
        ]
        if unmatched := self.monitor.unmatched(self.namespace):
            warnings.append(f"SLOs name StatefulSets that do not exist: {some(unmatched, MAX_NAMED)}")
        if failures := self.monitor.failures.copy():
            warnings.append(
                f"cannot evaluate {some([f'{what} ({error})' for what, error in failures.items()], MAX_NAMED)}"
            )
        for reason in sorted(set(unread.values())):
            warnings.append(f"cannot read {', '.join(sorted(r for r in unread if unread[r] == reason))}: {reason}")
        is_stale = bool(problem) or time.monotonic() - real > MAX_DELAY
        kept_since = max(self._first or self.now, self.now - self._options.keep)
        return Cluster(
            self.name,
            self._options.namespace,
            self.now,
            kept_since,
            last if is_stale else None,
            tuple(filter(None, warnings)),
            self._options.tested,
            self._options.test_failed,
            self._options.origin,
        )


def _latest(changes: Iterable[Change]) -> list[Change]:
    """Keep the last change of each object: a list that was refused for a while has "deleted" all of them in between.

    A new list has its pods by name; an outage is timed by the order in which they have changed.
    """
    last = {(resource, key_of(new or old or {})): (resource, old, new) for resource, old, new in changes}
    return sorted(last.values(), key=lambda c: (c[0] == "pods" and c[2] and ready_changed_at(c[2])) or sys.maxsize)


def _identity(cluster: ClusterClient, options: WatchOptions) -> str:
    """Return a name for the folder of a cluster. Addresses and contexts get used again; the namespace kube-system does not."""
    key = cluster.source
    with suppress(RequestError, StopIteration):
        meta = next(n["metadata"] for n in cluster.list("namespaces") if name_of(n) == "kube-system")
        key = f"{meta.get('uid')} {meta.get('creationTimestamp')}"
    key += options.selection
    return hashlib.sha256(key.encode()).hexdigest()[:16] + (f"-{options.namespace}" if options.namespace else "")
