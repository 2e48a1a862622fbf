"""The pods that a CronJob makes."""

from quorate.kube import Obj
from quorate.simulator.apiserver.access.user import service_account_username


def pod_template(cron_job: Obj) -> Obj:
    job = (cron_job.get("spec") or {}).get("jobTemplate") or {}
    return (job.get("spec") or {}).get("template") or {}


def username_of(cron_job: Obj) -> str:
    """Return the user as which its pods reach the API server."""
    account = (pod_template(cron_job).get("spec") or {}).get("serviceAccountName") or "default"
    return service_account_username(cron_job["metadata"].get("namespace") or "", account)
