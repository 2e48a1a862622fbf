"""Watches of the CronJob controller: CronJobs and their Jobs."""

from collections.abc import Iterable

from quorate.contract.controller import Watch, own_key
from quorate.contract.plan import Key, Obj
from quorate.contract.ports import Reader
from quorate.controllers.adoption import concerned_keys
from quorate.controllers.cronjob.names import CRON_JOBS, JOBS


def of_job(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return concerned_keys(reader, old, new, CRON_JOBS, "CronJob")


WATCHES = (Watch(CRON_JOBS, own_key), Watch(JOBS, of_job, only_with=CRON_JOBS))
