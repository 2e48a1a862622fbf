"""Watches of the CronJob controller: CronJobs and their Jobs."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.controllers.adoption import concerned_keys
from quorate.simulator.controllers.cronjob.names import CRON_JOBS, JOBS
from quorate.simulator.runtime.controller import Watch, own_key
from quorate.simulator.runtime.plan import Key


def of_job(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return concerned_keys(reader, old, new, CRON_JOBS, "CronJob")


WATCHES = (Watch(CRON_JOBS, own_key), Watch(JOBS, of_job))
