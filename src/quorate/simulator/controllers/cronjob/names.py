"""Names and annotations of a CronJob's Jobs."""

from datetime import UTC, datetime

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.cron import zone

CRON_JOBS, JOBS = "cronjobs.batch", "jobs.batch"
SCHEDULED_TIMESTAMP = "batch.kubernetes.io/cronjob-scheduled-timestamp"


def job_name(cron_job: Obj, scheduled: Instant) -> str:
    """Return the Job's name. It contains the scheduled minute, so the same run cannot be created twice."""
    return f"{cron_job['metadata']['name']}-{scheduled // MINUTE}"


def time_zone(cron_job: Obj) -> str:
    """Return spec.timeZone; "" if unset."""
    return cron_job["spec"].get("timeZone") or ""


def local_text(scheduled: Instant, zone_name: str) -> str:
    """RFC 3339 in the CronJob's time zone: "2026-01-01T09:00:00+09:00"."""
    local = datetime.fromtimestamp(scheduled // SECOND, zone(zone_name) or UTC)
    return local.isoformat().replace("+00:00", "Z")


def rfc1123(instant: Instant) -> str:
    """ "Thu, 01 Jan 2026 00:00:00 +0000"."""
    return datetime.fromtimestamp(instant // SECOND, UTC).strftime("%a, %d %b %Y %H:%M:%S +0000")
