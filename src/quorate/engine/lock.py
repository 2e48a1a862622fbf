"""The lock of a workload: the ConfigMap quorate-change-NAME, which only one change can create.

A resumable change of a StatefulSet stores its record in it (record.py), and holds it until it is finished or aborted. All
other changes hold it only while their process runs: they renew it, and it expires if they are killed.
"""

import logging
import threading
from collections.abc import Iterable, Iterator
from contextlib import contextmanager

from quorate.engine.record import kind_of
from quorate.engine.steps import RefusedError
from quorate.engine.view import record_ref
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import labels_of, uid_of
from quorate.kube.stateful_sets import LOCK_LABEL
from quorate.kube.times import human_duration, parse_time, time_text
from quorate.model.command import quorate
from quorate.model.fix import Create, Delete, ObjectRef, Patch
from quorate.model.redaction import sanitize
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter

log = logging.getLogger(__name__)

TTL: Duration = 2 * MINUTE
RENEW_INTERVAL: Duration = 20 * SECOND
FORBIDDEN = 403
TAKEN = (404, 409, 422)
"""HTTP codes of a write to a lock that another process has deleted, created or replaced."""


class LockedError(RefusedError):
    """Another change holds the lock of a workload. The message names it, and says what to do."""


class LockLost(KeyboardInterrupt):
    """Another process has taken a lock over. As after Ctrl-C, the change stops at its next safe point."""


class Locks:
    """The locks that one change holds. Methods raise RequestError if the API server fails.

    holder     names the change to other users, e.g. "drain node/a"
    resumes    whether it takes over the locks of an earlier process with the same `holder`
    warnings   a sentence for each lock that was free, but could not be created
    """

    def __init__(self, writer: ClusterWriter, holder: str, *, resumes: bool = False) -> None:
        self.holder = holder
        self.warnings: list[str] = []
        self._writer = writer
        self._resumes = resumes
        self._uids: dict[ObjectRef, str] = {}
        self._renewed_at = writer.now
        self._thread = threading.current_thread()

    def check(self, workload: ObjectRef) -> Obj | None:
        """Raise LockedError if another change holds the lock. Return the lock if it exists and may be taken over."""
        if workload in self._uids:
            return None
        lock = self._writer.read(_lock_ref(workload))
        if lock is None:
            return None
        if LOCK_LABEL not in labels_of(lock):
            raise LockedError(_in_progress(workload, lock))
        data = lock.get("data") or {}
        remaining = _renew_time(data) + TTL - self._writer.server_time
        if remaining <= 0 or (self._resumes and data.get("holder") == self.holder):
            return lock
        raise LockedError(
            f"{workload.argument} is locked by another change ({sanitize(data.get('holder', 'unknown'))}): wait until "
            f"that has ended. If its process was killed, the lock expires in {human_duration(remaining)}"
        )

    def clear(self, workload: ObjectRef) -> None:
        """Delete a lock that may be taken over. Raises LockedError if another change holds it."""
        if stale := self.check(workload):
            with _losing_race(workload):
                version = stale["metadata"]["resourceVersion"]
                self._writer.send(Delete(_lock_ref(workload)), uid_of(stale), version, dry_run=False)

    def acquire(self, workload: ObjectRef) -> None:
        """Take the lock, unless this change has it. Raises LockedError.

        A full quota or a missing permission must not keep a repair from running, so these only give a warning.
        """
        if workload in self._uids:
            return
        ref = _lock_ref(workload)
        labels = {"app.kubernetes.io/managed-by": "quorate", LOCK_LABEL: "true"}
        metadata = {"name": ref.name, "namespace": ref.namespace, "labels": labels}
        self.check(workload)
        lock = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": self._data()}
        try:
            self.clear(workload)
            with _losing_race(workload):
                self._uids[workload] = uid_of(self._writer.send(Create(ref, lock), "", "", dry_run=False))
        except RequestError as error:
            if error.code != FORBIDDEN:
                raise
            warning = f"{workload.full_name} could not be locked, so start no other change of it meanwhile: {error}"
            if warning not in self.warnings:
                self.warnings.append(warning)
        else:
            log.info("locked %s", workload.full_name)

    def release(self, workload: ObjectRef) -> None:
        """Give up the lock, if this change has it. Raises nothing: a lock that is left expires."""
        if uid := self._uids.pop(workload, None):
            try:
                self._writer.send(Delete(_lock_ref(workload)), uid, "", dry_run=False)
            except RequestError as error:
                log.info("the lock of %s was not released: %s", workload.full_name, error)

    @contextmanager
    def held(self, workloads: Iterable[ObjectRef]) -> Iterator[None]:
        """Hold these locks, and those acquired in the block. Requests of the writer renew them, and raise LockLost."""
        self._renewed_at = self._writer.now
        try:
            for workload in sorted(workloads, key=lambda ref: (ref.namespace, ref.name)):
                self.acquire(workload)
            self._writer.before_request = self._renew
            yield
        finally:
            self._writer.before_request = None
            for workload in list(self._uids):
                self.release(workload)

    def _renew(self) -> None:
        previous = self._renewed_at
        if threading.current_thread() is not self._thread or self._writer.now - previous < RENEW_INTERVAL:
            return
        self._renewed_at = self._writer.now
        for workload, uid in list(self._uids.items()):
            body = [
                {"op": "test", "path": "/metadata/uid", "value": uid},
                {"op": "replace", "path": "/data", "value": self._data()},
            ]
            try:
                self._writer.send(Patch(_lock_ref(workload), body, "json"), "", "", dry_run=False)
            except RequestError as error:
                if error.code in TAKEN:
                    del self._uids[workload]
                    raise LockLost(f"another process has taken over the lock of {workload.argument}") from None
                self._renewed_at = previous  # No request goes out until the lock is known to hold.
                raise

    def _data(self) -> dict[str, str]:
        return {"holder": self.holder, "renewTime": time_text(self._writer.server_time)}


def _lock_ref(workload: ObjectRef) -> ObjectRef:
    return record_ref(workload.namespace, workload.name)


def _renew_time(data: Obj) -> Instant:
    try:
        return parse_time(data.get("renewTime", ""))
    except ValueError:
        return 0


def _in_progress(workload: ObjectRef, record: Obj) -> str:
    kind = kind_of(record)
    status = quorate("rollout" if kind == "rollout" else "resize", "status", workload.argument, n=workload.namespace)
    return f"a {kind or 'change'} of {workload.argument} is in progress: finish or abort it first ({status})"


@contextmanager
def _losing_race(workload: ObjectRef) -> Iterator[None]:
    try:
        yield
    except RequestError as error:
        if error.code in TAKEN:
            raise LockedError(
                f"another change of {workload.argument} has just begun: wait until it has ended"
            ) from None
        raise
