"""Diagnoses watched workloads in a thread of its own, as `quorate diagnose` would, but from the watcher's copy of the objects."""

import threading
import time
import traceback
from collections.abc import Callable, Sequence

from quorate.assemble.diagnosing import diagnose_cluster
from quorate.diagnosis.diagnosis import Diagnosis
from quorate.diagnosis.request import DiagnosisRequest, DiagnosisResult
from quorate.diagnosis.target import TargetError
from quorate.edge.cached_client import CachedClient
from quorate.edge.cluster_client import MAX_REQUESTS, ClusterClient, ClusterError
from quorate.edge.reflector import Reflector
from quorate.watch.diagnosis_queue import ROUND, DiagnosisQueue, is_troubled, target_of
from quorate.watch.monitor import Step
from quorate.watch.workload import Workload

IDLE = 0.1
REST = 9
"""After a look at healthy workloads it rests so many times as long."""


class Diagnoser:
    """`on_result` is called from its thread, with the id of the workload."""

    def __init__(
        self, cluster: ClusterClient, reflector: Reflector, on_result: Callable[[str, Diagnosis], None],
        log: Callable[[str], None],
    ) -> None:  # fmt: skip
        self._on_result, self._log = on_result, log
        self._client, self._for_others, self._for_healthy = (CachedClient(cluster, reflector) for _ in range(3))
        self._for_healthy.reads_logs, self._for_healthy.fresh = False, ROUND / 5
        self._queue, self._queue_lock, self._others_lock = DiagnosisQueue(), threading.Lock(), threading.Lock()
        self._stop, self._is_busy = threading.Event(), False
        self._began = time.monotonic()
        self._failures: set[str] = set()

    def start(self) -> None:
        threading.Thread(target=self._run, name="diagnoses", daemon=True).start()

    def stop(self) -> None:
        self._stop.set()

    def update(self, step: Step) -> None:
        with self._queue_lock:
            self._queue.update(step.changed, step.removed, step.touched, time.monotonic() - self._began)

    def is_behind(self) -> bool:
        """Whether a workload in trouble waits for its first diagnosis."""
        with self._queue_lock:
            return self._is_busy or self._queue.is_behind()

    def diagnose(self, request: DiagnosisRequest) -> DiagnosisResult:
        """For other threads. Raises ClusterError, TargetError."""
        with self._others_lock:
            return diagnose_cluster(self._for_others, request)

    def _run(self) -> None:
        rested_at = 0.0
        while not self._stop.is_set():
            now = time.monotonic() - self._began
            with self._queue_lock:
                batch = self._queue.take(now, healthy=now >= rested_at)
                self._is_busy = troubled = any(map(is_troubled, batch))
            if not batch:
                self._stop.wait(IDLE)
                continue
            self._diagnose(batch, self._client if troubled else self._for_healthy)
            if not troubled:
                rested_at = now + (1 + REST) * (time.monotonic() - self._began - now)

    def _diagnose(self, batch: Sequence[Workload], client: CachedClient) -> None:
        targets = tuple((target, None) for workload in batch if (target := target_of(workload)) is not None)
        client.max_requests = MAX_REQUESTS + 5 * (len(batch) - 1)
        try:
            found = diagnose_cluster(client, DiagnosisRequest(targets, batch[0].namespace)).diagnoses if targets else ()
        except ClusterError:
            return  # The page says that the cluster does not respond.
        except Exception as error:
            # One workload that was deleted meanwhile, or that the diagnosis stumbles over, must not end it for all.
            if len(batch) > 1:
                for workload in batch:
                    self._diagnose([workload], client)
            elif not isinstance(error, TargetError) and batch[0].id not in self._failures:
                self._failures.add(batch[0].id)
                self._log(f"the diagnosis of {batch[0].id} has failed:\n{traceback.format_exc()}")
            return
        by_name = {(d.kind, d.name): d for d in found}
        for workload, (target, _) in zip(batch, targets, strict=False):
            diagnosis = by_name.get((target.kind, target.name)) or (
                found[0] if target.kind == "Pod" and found else None
            )
            # Without logs, and by older lists, it only tells where to look.
            if diagnosis is not None and diagnosis.verdict != "healthy" and client is self._for_healthy:
                self._diagnose([workload], self._client)
            elif diagnosis is not None:
                self._on_result(workload.id, diagnosis)
