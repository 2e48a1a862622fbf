"""Diagnoses watched workloads in threads of its own, as `quorate diagnose` would, but from the watcher's cache."""

import re
import threading
import time
import traceback
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import islice

from quorate.diagnose.api import Diagnosis, DiagnosisRequest, DiagnosisResult, Target, TargetError, diagnose_cluster
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.names import LEASES
from quorate.kube.objects import name_of
from quorate.model.events import about_of
from quorate.model.status.answers import Answers
from quorate.model.status.health import NO_PROBLEM
from quorate.model.workload import RESOURCES
from quorate.sources.cluster.client import MAX_REQUESTS, ClusterClient, Lines
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.reflector import Reflector
from quorate.watch.monitor import Step
from quorate.watch.state import Workload

# Which workloads are diagnosed next. Times are seconds of a real clock: they limit the load on the API server.

FIRST_PAUSE, LONGEST_PAUSE = 1.0, 60.0
"""Between two diagnoses of an unhealthy workload: after a change, and when nothing has changed for long."""
AFTER_CHANGE, ROUND = 3.0, 300.0
"""When a workload that looks healthy is diagnosed: after a change, and otherwise."""
AT_ONCE, HEALTHY_AT_ONCE = 10, 25


def is_unhealthy(workload: Workload) -> bool:
    volumes = (volume for member in workload.members for volume in member.volumes)
    return workload.state not in (*NO_PROBLEM, "unknown") or any(volume.phase != "Bound" for volume in volumes)


def target_of(workload: Workload) -> Target | None:
    """Return what to diagnose. For an operator's workload that is a pod, preferably one that is not ready."""
    if workload.kind in RESOURCES:
        return Target(workload.kind, workload.name, workload.namespace)
    present = [member for member in workload.members if member.state != "missing"]
    pod = min(present, key=lambda member: member.state == "ready", default=None)
    return Target("Pod", pod.pod, workload.namespace) if pod is not None else None


@dataclass(slots=True)
class _QueueEntry:
    workload: Workload
    due: float
    pause: float = FIRST_PAUSE
    last: float = -LONGEST_PAUSE


class DiagnosisQueue:
    def __init__(self) -> None:
        self._places: dict[str, _QueueEntry] = {}

    def update(self, changed: Sequence[Workload], removed: Sequence[str], touched: set[str], now: float) -> None:
        for id in removed:
            self._places.pop(id, None)
        for workload in changed:
            place = self._places.setdefault(workload.id, _QueueEntry(workload, now))
            if is_unhealthy(workload) and not is_unhealthy(place.workload):
                place.due = now
            place.workload = workload
        for place in filter(None, map(self._places.get, touched)):
            wanted = max(now, place.last + FIRST_PAUSE) if is_unhealthy(place.workload) else now + AFTER_CHANGE
            place.due, place.pause = min(place.due, wanted), FIRST_PAUSE

    def take(self, now: float, *, healthy: bool) -> list[Workload]:
        """Return workloads of one namespace that are due: unhealthy ones, and if there are none and `healthy`, others."""
        due = [place for place in self._places.values() if place.due <= now]
        unhealthy = [place for place in due if is_unhealthy(place.workload)]
        # Workloads without a diagnosis come first.
        due = sorted(
            unhealthy or (due if healthy else []), key=lambda p: (p.workload.problem is not None, p.last, p.due)
        )
        if not due:
            return []
        first = due[0].workload
        alike = [p for p in due if p.workload.namespace == first.namespace and p.workload.kind in RESOURCES]
        taken = alike[: AT_ONCE if unhealthy else HEALTHY_AT_ONCE] if first.kind in RESOURCES else due[:1]
        for place in taken:
            place.last, place.pause = now, min(2 * place.pause, LONGEST_PAUSE)
            place.due = now + (place.pause if unhealthy else ROUND)
        return [place.workload for place in taken]

    def is_behind(self) -> bool:
        """Whether an unhealthy workload has never been diagnosed."""
        return any(place.last < 0 and is_unhealthy(place.workload) for place in self._places.values())


# Diagnoses in a crowded namespace. A diagnosis looks at all neighbours, which takes seconds among thousands of pods.
#
# So a workload is first diagnosed without the other workloads, and only if the cause does not lie within it, with them.

CROWDED = 200
"""The number of pods in a namespace above which this is faster."""
_OF_WORKLOADS = frozenset(
    {"pods", "statefulsets.apps", "deployments.apps", "replicasets.apps", "controllerrevisions.apps"}
)


def narrowed_to(names: Iterable[str]) -> Callable[[str, list[Obj]], list[Obj]]:
    """Return a filter of (resource, objects) that leaves out other workloads than these, with their pods and events."""
    is_own = re.compile(rf"(?:^|-)(?:{'|'.join(map(re.escape, names))})(?:-|$)").search

    def is_needed(event: Obj) -> bool:
        about = about_of(event)
        is_warning = event.get("type") == "Warning" and about.get("kind") != "Pod"
        return is_warning or about.get("kind") == "Node" or is_own(about.get("name") or "") is not None

    def narrow(resource: str, objects: list[Obj]) -> list[Obj]:
        if resource == "events":
            return [*filter(is_needed, objects)]
        return [obj for obj in objects if is_own(name_of(obj))] if resource in _OF_WORKLOADS else objects

    return narrow


def stands_alone(diagnosis: Diagnosis) -> bool:
    """Whether a diagnosis without the neighbours is reliable: it blames none of them, whose pods it has not read."""
    problems = [finding for finding in diagnosis.findings if finding.severity == "problem"]
    if not problems:
        return diagnosis.verdict != "unknown"
    blamed = (subject for finding in problems for subject in finding.leads)
    return problems[0].grade == "confirmed" and all(subject.kind == "Node" for subject in blamed)


# A client for diagnoses that repeat: it takes lists from a reflector, and keeps the others for a few seconds.

FRESH, REFUSED = 5.0, 300.0
"""Seconds for which a list is used again, and for which a refused one is not requested again."""


class CachedClient(ClusterClient):
    """For one thread. Only requests that reach the server count against the limit. Without `reads_logs` all logs are empty."""

    def __init__(self, cluster: ClusterClient, reflector: Reflector) -> None:
        super().__init__(cluster.connection, cluster.source, cluster.namespace, cluster.context)
        self.reads_logs, self.fresh = True, FRESH
        self.narrow: Callable[[str, list[Obj]], list[Obj]] | None = None
        """Filters the reflector's lists of single namespaces."""
        self._reflector, self._now = reflector, 0
        self._lists: dict[tuple[str, str], tuple[float, list[Obj] | RequestError]] = {}

    @property
    def now(self) -> Instant:
        """That of the beginning: on a fast clock, a Lease that was read a moment ago would otherwise look expired."""
        return self._now

    def begin(self) -> None:
        super().begin()
        self._now, now = self._reflector.now(), time.monotonic()
        self._lists = {
            key: (at, result)
            for key, (at, result) in self._lists.items()
            if now - at < (REFUSED if isinstance(result, RequestError) else 0 if key[0] == LEASES else self.fresh)
        }

    def log(self, namespace: str, pod: str, container: str, previous: bool) -> Lines:
        return super().log(namespace, pod, container, previous) if self.reads_logs else []

    def list(self, resource: str, namespace: str = "") -> list[Obj]:
        if resource == "secrets":  # A list has their values, which a long-running server should never receive.
            raise RequestError("quorate watch does not read Secrets")
        if resource != LEASES and (mirrored := self._reflector.listed(resource, namespace)) is not None:
            return self.narrow(resource, mirrored) if self.narrow is not None and namespace else mirrored
        if (resource, namespace) not in self._lists:
            try:
                self._lists[resource, namespace] = time.monotonic(), super().list(resource, namespace)
            except RequestError as error:
                if error.message not in ("forbidden", "not served"):
                    raise
                self._lists[resource, namespace] = time.monotonic(), RequestError(error.message)
        result = self._lists[resource, namespace][1]
        if isinstance(result, RequestError):
            raise RequestError(result.message)
        return result


IDLE = 0.1
REST = 9
"""After diagnosing healthy workloads it sleeps this many times as long."""


class Diagnoser:
    """`on_result` is called from its threads, with the id of the workload. So is `answers`: it never asks members itself."""

    def __init__(
        self,
        cluster: ClusterClient,
        reflector: Reflector,
        on_result: Callable[[str, Diagnosis], None],
        answers: Callable[[], Answers],
        log: Callable[[str], None],
    ) -> None:
        self._answers = answers
        self._cluster, self._reflector, self._on_result, self._log = cluster, reflector, on_result, log
        self._client, self._for_others, self._for_healthy = (CachedClient(cluster, reflector) for _ in range(3))
        self._for_healthy.reads_logs, self._for_healthy.fresh = False, ROUND / 5
        self._queue, self._queue_lock, self._others_lock = DiagnosisQueue(), threading.Lock(), threading.Lock()
        self._stop, self._is_busy = threading.Event(), False
        self._began = time.monotonic()
        self._unexplained: dict[str, Workload] = {}
        """Those that need a diagnosis with their neighbours."""
        self._failures: set[str] = set()

    def start(self) -> None:
        threading.Thread(target=self._run, name="diagnoses", daemon=True).start()
        threading.Thread(target=self._run_with_neighbours, name="slow diagnoses", daemon=True).start()

    def stop(self) -> None:
        self._stop.set()

    def update(self, step: Step) -> None:
        with self._queue_lock:
            self._queue.update(step.changed, step.removed, step.touched, time.monotonic() - self._began)

    def is_behind(self) -> bool:
        """Whether an unhealthy workload waits for its first diagnosis."""
        with self._queue_lock:
            return self._is_busy or bool(self._unexplained) or self._queue.is_behind()

    def diagnose(self, request: DiagnosisRequest) -> DiagnosisResult:
        """For other threads. Raises ClusterError, TargetError."""
        with self._others_lock:
            return diagnose_cluster(self._for_others, replace(request, answers=self._answers()), at_once=AT_ONCE)

    def _run(self) -> None:
        rested_at = 0.0
        while not self._stop.is_set():
            now = time.monotonic() - self._began
            with self._queue_lock:
                batch = self._queue.take(now, healthy=now >= rested_at)
                self._is_busy = unhealthy = any(map(is_unhealthy, batch))
            if not batch:
                self._stop.wait(IDLE)
            elif unhealthy:
                self._diagnose_unhealthy(batch)
            else:
                self._diagnose_healthy(batch)
                rested_at = now + (1 + REST) * (time.monotonic() - self._began - now)

    def _diagnose_healthy(self, batch: Sequence[Workload]) -> None:
        """Without logs, and by older lists, it only selects the candidates."""
        self._for_healthy.narrow = self._narrow(batch)
        results = self._results(batch, self._for_healthy)
        for workload, diagnosis in results:
            if diagnosis.is_ok:
                self._on_result(workload.id, diagnosis)
        if others := [workload for workload, diagnosis in results if not diagnosis.is_ok]:
            self._diagnose_unhealthy(others)

    def _diagnose_unhealthy(self, batch: Sequence[Workload]) -> None:
        self._client.narrow = narrow = self._narrow(batch)
        for workload, diagnosis in self._results(batch, self._client):
            is_final = narrow is None or stands_alone(diagnosis)
            with self._queue_lock:
                if is_final:
                    self._unexplained.pop(workload.id, None)
                    self._on_result(workload.id, diagnosis)
                else:
                    self._unexplained[workload.id] = workload

    def _run_with_neighbours(self) -> None:
        """In a second thread, as each takes seconds, and new problems must not wait."""
        client, pause = CachedClient(self._cluster, self._reflector), IDLE
        while not self._stop.wait(pause):
            began = time.monotonic()
            with self._queue_lock:
                waiting = [*self._unexplained.values()]
            alike = (w for w in waiting if w.namespace == waiting[0].namespace and w.kind in RESOURCES)
            batch = [*islice(alike, AT_ONCE)] if waiting and waiting[0].kind in RESOURCES else waiting[:1]
            results = {workload.id: diagnosis for workload, diagnosis in self._results(batch, client)}
            with self._queue_lock:
                for workload in batch:  # It may have recovered meanwhile.
                    if self._unexplained.pop(workload.id, None) is not None and workload.id in results:
                        self._on_result(workload.id, results[workload.id])
            pause = IDLE + time.monotonic() - began

    def _narrow(self, batch: Sequence[Workload]) -> Callable[[str, list[Obj]], list[Obj]] | None:
        if self._reflector.read(lambda objects: len(objects.list("pods", batch[0].namespace))) < CROWDED:
            return None
        return narrowed_to(name for w in batch for name in (w.name, *(member.pod for member in w.members)))

    def _results(self, batch: Sequence[Workload], client: CachedClient) -> list[tuple[Workload, Diagnosis]]:
        """Diagnose workloads of one namespace."""
        targets = [(workload, target) for workload in batch if (target := target_of(workload)) is not None]
        if not targets:
            return []
        client.max_requests = MAX_REQUESTS + 5 * (len(targets) - 1)
        request = DiagnosisRequest(
            tuple((target, None) for _, target in targets), batch[0].namespace, answers=self._answers()
        )
        try:
            found = diagnose_cluster(client, request, at_once=AT_ONCE * len(targets)).diagnoses
            if any(namespace == request.namespace for namespace, _ in self._answers().keys() ^ request.answers.keys()):
                return []  # A fix that was found without them may do harm in a split brain. The next diagnosis has them.
        except ClusterError:
            return []  # The page says that the cluster does not respond.
        except Exception as error:
            # One workload that was deleted meanwhile, or that raises an exception, must not fail the whole batch.
            if len(batch) > 1:
                return [result for workload in batch for result in self._results([workload], client)]
            if not isinstance(error, TargetError) and batch[0].id not in self._failures:
                self._failures.add(batch[0].id)
                self._log(f"the diagnosis of {batch[0].id} failed:\n{traceback.format_exc()}")
            return []
        by_name = {(d.kind, d.name): d for d in found}
        # The diagnosis of an operator's pod is that of its custom resource, if that could be read.
        own = (
            (w, by_name.get((w.kind.partition(".")[0], w.name)) or by_name.get((t.kind, t.name))) for w, t in targets
        )
        return [(workload, diagnosis) for workload, diagnosis in own if diagnosis is not None]
