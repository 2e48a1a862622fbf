"""Workloads as `kubectl describe` prints them, and what scales and protects them."""

import re

from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.sources.kubectl_text.describe_pod import template
from quorate.sources.kubectl_text.fields import counts, given, number, number_or_text
from quorate.sources.kubectl_text.sections import Section
from quorate.sources.kubectl_text.times import described_time


def _selector(section: Section) -> Obj:
    return given(matchLabels=section.labels("Selector"))


def _pods(section: Section) -> Obj:
    """Return the part of a workload's spec that says which pods it has."""
    return {"selector": _selector(section), "template": template(section.section("Pod Template"))}


def stateful_set(section: Section) -> Obj:
    desired, total, *_ = [*counts(section.get("Replicas")), 0, 0]
    strategy: Obj = {"type": section.get("Update Strategy") or "RollingUpdate"}
    rolling = section.section("Update Strategy")
    if rolling is not None and rolling.get("Partition"):
        strategy["rollingUpdate"] = {"partition": number(rolling.get("Partition"))}
    claims: list[Obj] = []
    claim: Obj | None = None
    for child in section.below("Volume Claims"):
        if child.key == "Name":
            claim = {"metadata": {"name": child.value}, "spec": {}}
            claims.append(claim)
        elif claim is not None and child.key == "StorageClass" and child.value:
            claim["spec"]["storageClassName"] = child.value
        elif claim is not None and child.key == "Capacity":
            claim["spec"]["resources"] = {"requests": {"storage": child.value}}
        elif claim is not None and child.key == "Access Modes":
            claim["spec"]["accessModes"] = child.value.strip("[]").split()
    spec = {"replicas": desired, **_pods(section), "updateStrategy": strategy, **given(volumeClaimTemplates=claims)}
    return {"spec": spec, "status": {"replicas": total}}


def deployment(section: Section) -> Obj:
    numbers = {name: int(count) for count, name in re.findall(r"(\d+) (\w+)", section.get("Replicas"))}
    available = numbers.get("available", 0)
    created = re.search(r"\((\d+)/(\d+) replicas", section.get("NewReplicaSet"))
    if not numbers and created is not None:  # only its end was pasted
        numbers = {"total": int(created[1]), "desired": int(created[2])}
    conditions = [
        {"type": row[0], "status": row[1], "reason": row[2] if len(row) > 2 else ""}
        for row in section.rows("Conditions")
    ]
    spec = {
        "replicas": numbers.get("desired", 0),
        **_pods(section),
        "strategy": {"type": section.get("StrategyType") or "RollingUpdate"},
        "minReadySeconds": number(section.get("MinReadySeconds")) or 0,
    }
    if any(c["reason"] == "DeploymentPaused" for c in conditions):
        spec["paused"] = True
    status = {
        "replicas": numbers.get("total", 0),
        "updatedReplicas": numbers.get("updated", 0),
        "availableReplicas": available,
        "readyReplicas": available,
        "unavailableReplicas": numbers.get("unavailable", 0),
        "conditions": conditions,
    }
    return {"spec": spec, "status": status}


def replica_set(section: Section) -> Obj:
    current, desired, *_ = [*counts(section.get("Replicas")), 0, 0]
    return {"spec": {"replicas": desired, **_pods(section)}, "status": {"replicas": current}}


def daemon_set(section: Section) -> Obj:
    count = {
        name: number(section.get(key)) or 0
        for key, name in (
            ("Desired Number of Nodes Scheduled", "desiredNumberScheduled"),
            ("Current Number of Nodes Scheduled", "currentNumberScheduled"),
            ("Number of Nodes Scheduled with Up-to-date Pods", "updatedNumberScheduled"),
            ("Number of Nodes Scheduled with Available Pods", "numberAvailable"),
            ("Number of Nodes Misscheduled", "numberMisscheduled"),
        )
    }
    return {"spec": {**_pods(section)}, "status": {**count, "numberReady": count["numberAvailable"]}}


def _job_spec(section: Section) -> Obj:
    return {
        "parallelism": number(section.get("Parallelism")) if section.get("Parallelism") else 1,
        "template": template(section.section("Pod Template")),
        **given(
            completions=number(section.get("Completions")),
            backoffLimit=number(section.get("Backoff Limit")),
            activeDeadlineSeconds=number(section.get("Active Deadline Seconds")),
        ),
    }


def job(section: Section) -> Obj:
    counts = {
        name.lower(): int(n)
        for n, name in re.findall(r"(\d+) (Active|Running|Ready|Succeeded|Failed)", section.get("Pods Statuses"))
    }
    status = given(
        startTime=described_time(section.get("Start Time")),
        completionTime=described_time(section.get("Completed At")),
        active=counts.get("active", counts.get("running")),
        ready=counts.get("ready"),
        succeeded=counts.get("succeeded"),
        failed=counts.get("failed"),
    )
    if status.get("completionTime"):
        status["conditions"] = [{"type": "Complete", "status": "True", "lastTransitionTime": status["completionTime"]}]
    return {"spec": {**_job_spec(section), "suspend": section.get("Suspend") == "true"}, "status": status}


def cron_job(section: Section) -> Obj:
    active = [{"kind": "Job", "name": name} for line in section.get("Active Jobs").split(",") if (name := line.strip())]
    spec = {
        "schedule": section.get("Schedule"),
        "concurrencyPolicy": section.get("Concurrency Policy"),
        "suspend": section.get("Suspend") == "True",
        "jobTemplate": {"spec": _job_spec(section)},
        **given(
            startingDeadlineSeconds=number(section.get("Starting Deadline Seconds")), timeZone=section.get("Time Zone")
        ),
    }
    return {
        "spec": spec,
        "status": given(lastScheduleTime=described_time(section.get("Last Schedule Time")), active=active),
    }


def autoscaler(section: Section) -> Obj:
    kind, _, name = section.get("Reference").partition("/")
    pods = next((c for c in section.children if c.key.endswith(" pods")), None)
    current, desired, *_ = [*counts(pods.value if pods is not None else ""), 0, 0]
    conditions = [
        given(type=row[0], status=row[1], reason=row[2] if len(row) > 2 else "", message=" ".join(row[3:]))
        for row in section.rows("Conditions")
    ]
    api_version = "apps/v1" if kind in ("Deployment", "StatefulSet", "ReplicaSet") else ""
    spec = given(
        scaleTargetRef=given(kind=kind, name=name, apiVersion=api_version),
        minReplicas=number(section.get("Min replicas")),
        maxReplicas=number(section.get("Max replicas")),
    )
    status = {"currentReplicas": current, "desiredReplicas": desired, "conditions": conditions}
    loads = [found for line in section.below("Metrics") if (found := _UTILIZATION.match(line.text))]
    spec |= given(metrics=[_metric(load[1], "target", load[3]) for load in loads])
    return {
        "spec": spec,
        "status": status | given(currentMetrics=[_metric(load[1], "current", load[2]) for load in loads]),
    }


_UTILIZATION = lazy_regex(r"resource (\w+) on pods\s+\(as a percentage of request\):\s+(\d+)% \(\S+\) / (\d+)%")


def _metric(name: str, field: str, percent: str) -> Obj:
    return {
        "type": "Resource",
        "resource": {"name": name, field: {"type": "Utilization", "averageUtilization": int(percent)}},
    }


def budget(section: Section) -> Obj:
    status = section.section("Status") or Section("")
    counts = {
        name: number(status.get(key)) or 0
        for key, name in (
            ("Allowed disruptions", "disruptionsAllowed"),
            ("Current", "currentHealthy"),
            ("Desired", "desiredHealthy"),
            ("Total", "expectedPods"),
        )
    }
    limits = {
        name: number_or_text(v)
        for key, name in (("Min available", "minAvailable"), ("Max unavailable", "maxUnavailable"))
        if (v := section.get(key))
    }
    return {"spec": {"selector": _selector(section), **limits}, "status": counts}
