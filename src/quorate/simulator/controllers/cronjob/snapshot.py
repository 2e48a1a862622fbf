"""The snapshot of one CronJob and its Jobs."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.owners import controller_of
from quorate.kube.ports import Reader
from quorate.simulator.controllers.cronjob.names import CRON_JOBS, JOBS
from quorate.simulator.runtime.controller import Index
from quorate.simulator.runtime.plan import Key

BY_OWNER_NAME = "cronjob-name"


class CreatedJob(NamedTuple):
    """A created Job that the status does not list yet."""

    name: str
    scheduled: Instant


class Memory(NamedTuple):
    """`schedule`, `zone`: of the last sync. `requeue_at`: the next sync that it planned; None for none."""

    schedule: str
    zone: str
    requeue_at: Instant | None
    created_job: CreatedJob | None = None


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`jobs`: Jobs whose controller has this CronJob's name, sorted by name. `get_job`: any Job of the namespace by name."""

    cron_job: Obj
    jobs: Sequence[Obj]
    get_job: Callable[[str], Obj | None]
    memory: Memory | None = None


def _owner_name(job: Obj) -> Iterable[str]:
    ref = controller_of(job)
    return () if ref is None else (f"{job['metadata']['namespace']}/{ref['name']}",)


INDEXES = (Index(JOBS, BY_OWNER_NAME, _owner_name),)


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    cron_job = reader.get(CRON_JOBS, *key)
    if cron_job is None:
        return None
    return Snapshot(
        cron_job, reader.indexed(JOBS, BY_OWNER_NAME, f"{key[0]}/{key[1]}"), partial(reader.get, JOBS, key[0]), memory
    )
