"""Recording rules about StatefulSets, on which objectives, alerts and dashboards build.

Each aggregates by `max`, so that two kube-state-metrics at once do no harm, and keeps `cluster`, so that a healthy set does
not hide a lost one of the same name.
"""

import json

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.monitoring.alerting import JOB
from quorate.monitoring.promql import duration_text

INTERVAL = 30 * SECOND
SET = "cluster, namespace, statefulset"
"""The labels that identify a StatefulSet."""
WANTED, WITHOUT_QUORUM, WITHOUT_MEMBER = (
    "quorate:members_wanted:min15m",
    "quorate:without_quorum:bool",
    "quorate:without_member:bool",
)


def quoted(text: str) -> str:
    """Return a string of PromQL."""
    return json.dumps(text, ensure_ascii=False)


def of_job(metric: str, job: str, *matchers: str) -> str:
    """Return a selector for a metric of kube-state-metrics; "" is any job."""
    inside = ", ".join([*matchers, *([f"job={quoted(job)}"] if job else [])])
    return f"{metric}{{{inside}}}" if inside else metric


def group(name: str, interval: Duration, rules: list[Obj]) -> Obj:
    return {"name": name, "interval": duration_text(interval), "rules": rules}


def recording_groups(job: str = JOB, interval: Duration = INTERVAL) -> list[Obj]:
    """Return the groups, as a rule file has them under `groups`.

    The members wanted are the fewest of the last 15 minutes, and a younger set has none: a first start, a start from 0 and a
    growth are no outage.
    """
    replicas = of_job("kube_statefulset_replicas", job)
    ready = f"max by ({SET}) ({of_job('kube_statefulset_status_replicas_ready', job)})"
    owner = of_job("kube_pod_owner", job, 'owner_kind="StatefulSet"')
    rules = {
        WANTED: f"max by ({SET}) (min_over_time({replicas}[15m]))\n"
        f"  and max by ({SET}) (max_over_time({replicas}[15m] offset 15m))",
        WITHOUT_QUORUM: f"{ready}\n  < bool floor(({WANTED} > 0) / 2) + 1",
        WITHOUT_MEMBER: f"({ready} < bool 1)\n  and {WANTED} > 0",
        "quorate:pod_owner:info": "max by (cluster, namespace, pod, statefulset) (\n"
        f'  label_replace({owner}, "statefulset", "$1", "owner_name", "(.*)")\n)',
    }
    return [group("quorate-recordings", interval, [{"record": name, "expr": expr} for name, expr in rules.items()])]
