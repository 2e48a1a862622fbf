"""Diagnoses watched workloads in threads of its own, as `quorate diagnose` would, but from the watcher's copy of the objects."""

import threading
import time
import traceback
from collections.abc import Callable, Sequence
from itertools import islice

from quorate.diagnose.api import Diagnosis, DiagnosisRequest, DiagnosisResult, TargetError, diagnose_cluster
from quorate.kube import Obj
from quorate.model.workload import RESOURCES
from quorate.sources.cluster.client import MAX_REQUESTS, ClusterClient
from quorate.sources.cluster.connection import ClusterError
from quorate.sources.cluster.reflector import Reflector
from quorate.watch.cached_client import CachedClient
from quorate.watch.diagnosis_queue import AT_ONCE, ROUND, DiagnosisQueue, is_troubled, target_of
from quorate.watch.monitor import Step
from quorate.watch.narrowing import CROWDED, narrowed_to, stands_alone
from quorate.watch.workload import Workload

IDLE = 0.1
REST = 9
"""After a look at healthy workloads it rests so many times as long."""


class Diagnoser:
    """`on_result` is called from its threads, with the id of the workload."""

    def __init__(
        self,
        cluster: ClusterClient,
        reflector: Reflector,
        on_result: Callable[[str, Diagnosis], None],
        log: Callable[[str], None],
    ) -> None:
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
        """Whether a workload in trouble waits for its first diagnosis."""
        with self._queue_lock:
            return self._is_busy or bool(self._unexplained) or self._queue.is_behind()

    def diagnose(self, request: DiagnosisRequest) -> DiagnosisResult:
        """For other threads. Raises ClusterError, TargetError."""
        with self._others_lock:
            return diagnose_cluster(self._for_others, request, at_once=AT_ONCE)

    def _run(self) -> None:
        rested_at = 0.0
        while not self._stop.is_set():
            now = time.monotonic() - self._began
            with self._queue_lock:
                batch = self._queue.take(now, healthy=now >= rested_at)
                self._is_busy = troubled = any(map(is_troubled, batch))
            if not batch:
                self._stop.wait(IDLE)
            elif troubled:
                self._diagnose_troubled(batch)
            else:
                self._diagnose_healthy(batch)
                rested_at = now + (1 + REST) * (time.monotonic() - self._began - now)

    def _diagnose_healthy(self, batch: Sequence[Workload]) -> None:
        """Without logs, and by older lists, it only tells where to look."""
        self._for_healthy.narrow = self._narrow(batch)
        results = self._results(batch, self._for_healthy)
        for workload, diagnosis in results:
            if diagnosis.verdict == "healthy":
                self._on_result(workload.id, diagnosis)
        if others := [workload for workload, diagnosis in results if diagnosis.verdict != "healthy"]:
            self._diagnose_troubled(others)

    def _diagnose_troubled(self, batch: Sequence[Workload]) -> None:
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
        """In a second thread, as each takes seconds, in which new trouble must not wait."""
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
        request = DiagnosisRequest(tuple((target, None) for _, target in targets), batch[0].namespace)
        try:
            found = diagnose_cluster(client, request, at_once=AT_ONCE * len(targets)).diagnoses
        except ClusterError:
            return []  # The page says that the cluster does not respond.
        except Exception as error:
            # One workload that was deleted meanwhile, or that the diagnosis stumbles over, must not end it for all.
            if len(batch) > 1:
                return [result for workload in batch for result in self._results([workload], client)]
            if not isinstance(error, TargetError) and batch[0].id not in self._failures:
                self._failures.add(batch[0].id)
                self._log(f"the diagnosis of {batch[0].id} has failed:\n{traceback.format_exc()}")
            return []
        by_name = {(d.kind, d.name): d for d in found}
        # The diagnosis of an operator's pod is that of its custom resource, if that could be read.
        own = (
            (w, by_name.get((w.kind.partition(".")[0], w.name)) or by_name.get((t.kind, t.name))) for w, t in targets
        )
        return [(workload, diagnosis) for workload, diagnosis in own if diagnosis is not None]
