"""The snapshot of one Job. Its pods are read only if the sync needs them."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from quorate.kube import Obj, selectors
from quorate.kube.clock import Instant
from quorate.kube.ports import Reader
from quorate.simulator.controllers.adoption import orphan_pods
from quorate.simulator.controllers.job.backoff import BackoffRecord
from quorate.simulator.controllers.job.names import JOBS, PODS, finished, is_managed_externally
from quorate.simulator.runtime.plan import Key


class Memory(NamedTuple):
    """uid, generation  the Job and its generation at the last complete sync
    due              when to sync the changes since then; None without changes
    timer            when to sync without any change, e.g. at the end of a back-off; None for never
    record           failures of pods, for the back-off
    pods             number of existing pods when the last sync created some; -1 if it created none
    """

    uid: str = ""
    generation: int = -1
    due: Instant | None = None
    timer: Instant | None = None
    record: BackoffRecord = BackoffRecord()
    pods: int = -1


BLANK = Memory()


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`pods()` reads the owned pods and the orphans that the Job may adopt."""

    job: Obj
    pods: Callable[[], Sequence[Obj]]
    memory: Memory = BLANK


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    job = reader.get(JOBS, *key)
    if job is None or finished(job) is not None or is_managed_externally(job):
        return None
    kept = memory if memory is not None and memory.uid == job["metadata"]["uid"] else Memory(job["metadata"]["uid"])
    return Snapshot(job, partial(_pods, reader, job), kept)


def _pods(reader: Reader, job: Obj) -> list[Obj]:
    meta, selector = job["metadata"], selectors.selector(job["spec"].get("selector"))
    return [*reader.indexed(PODS, "owner", meta["uid"]), *orphan_pods(reader, meta["namespace"], selector)]
