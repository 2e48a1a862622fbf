"""StatefulSets, Deployments, ReplicaSets, DaemonSets, Jobs, CronJobs, PDBs and autoscalers."""

from collections.abc import Callable
from typing import Any

from quorate.kube import Obj, selectors
from quorate.kube.objects import conditions_of, controller_of, is_terminating
from quorate.kube.times import human_duration, parse_time
from quorate.simulator.apiserver.columns.printer import (
    AGE,
    NAME,
    Column,
    Printer,
    Row,
    field,
    labels_text,
    length,
    number,
    optional,
    reference,
    selector_text,
    template_columns,
    text,
)


def _count(title: str, description: str, type: str = "integer") -> Column:
    """Return the column for the number that a description like "@ScaleSpec.replicas" names."""
    struct, _, name = description.partition(".")
    return Column(title, description, number(f"{'spec' if struct.endswith('Spec') else 'status'}.{name}"), type)


def _template(kind: str, show: Callable[[Any], str] = selector_text, spec: str = "spec") -> tuple[Column, ...]:
    """Return the wide columns of a workload whose spec is at this path."""
    selector = Column("Selector", f"@{kind}Spec.selector", field(f"{spec}.selector", show), wide=True)
    return (*template_columns(f"{spec}.template"), selector)


def _ready(row: Row) -> str:
    return f"{row.status.get('readyReplicas') or 0}/{row.spec.get('replicas') or 0}"


def _controller(row: Row) -> str:
    """Return e.g. "statefulset.apps/web"."""
    ref = controller_of(row.obj)
    if ref is None:
        return "<none>"
    group, slash, _ = ref["apiVersion"].partition("/")
    kind = f"{ref['kind']}.{group}" if slash else ref["kind"]
    return f"{kind.lower()}/{ref['name']}"


def _job_status(row: Row) -> str:
    true = {c["type"] for c in conditions_of(row.obj) if c.get("status") == "True"}
    states = ("Complete", "Failed") if is_terminating(row.obj) else ("Complete", "Failed", "Suspended", "FailureTarget")
    return next((state for state in states if state in true), "Terminating" if is_terminating(row.obj) else "Running")


def _completions(row: Row) -> str:
    succeeded, parallelism = row.status.get("succeeded") or 0, row.spec.get("parallelism") or 0
    if row.spec.get("completions") is not None:
        return f"{succeeded}/{row.spec['completions']}"
    return f"{succeeded}/1 of {parallelism}" if parallelism > 1 else f"{succeeded}/1"


def _duration(row: Row) -> str:
    started, ended = row.status.get("startTime"), row.status.get("completionTime")
    return human_duration((parse_time(ended) if ended else row.now) - parse_time(started)) if started else ""


def _last_schedule(row: Row) -> str:
    return row.since(last) if (last := row.status.get("lastScheduleTime")) else "<none>"


def _metrics(row: Row) -> str:
    """Return the first two metrics, each as "current/target"."""
    metrics, current = row.spec.get("metrics") or [], row.status.get("currentMetrics") or []
    if "targetCPUUtilizationPercentage" in row.spec:
        # autoscaling/v1 has only this metric.
        target = {"averageUtilization": row.spec["targetCPUUtilizationPercentage"]}
        metrics = [{"type": "Resource", "resource": {"name": "cpu", "target": target}}]
        current = [{"resource": {"current": {"averageUtilization": row.status.get("currentCPUUtilizationPercentage")}}}]
    texts = [_metric(metric, current[i] if i < len(current) else {}) for i, metric in enumerate(metrics)]
    more = f" + {len(texts) - 2} more..." if len(texts) > 2 else ""
    return ", ".join(texts[:2]) + more if texts else "<none>"


_SOURCES = {
    "External": "external",
    "Pods": "pods",
    "Object": "object",
    "Resource": "resource",
    "ContainerResource": "containerResource",
}


def _metric(spec_metric: Obj, status_metric: Obj) -> str:
    source = _SOURCES.get(spec_metric.get("type", ""))
    if source is None:
        return "<unknown type>"
    metric, current = spec_metric.get(source) or {}, (status_metric.get(source) or {}).get("current")
    target = metric.get("target") or {}
    average = target.get("averageValue")
    if source in ("resource", "containerResource"):
        if average is not None:
            return f"{metric.get('name')}: {_value(current, 'averageValue')}/{average}"
        return f"{metric.get('name')}: {_percent(current) or '<unknown>'}/{_percent(target) or '<auto>'}"
    if source == "pods":
        return f"{_value(current, 'averageValue')}/{average}"
    if average is not None:
        return f"{_value(current, 'averageValue')}/{average} (avg)"
    return f"{_value(current, 'value')}/{target.get('value')}"


def _value(current: Obj | None, field: str) -> str:
    return str((current or {}).get(field) or "<unknown>")


def _percent(value: Obj | None) -> str:
    share = (value or {}).get("averageUtilization")
    return "" if share is None else f"{share}%"


_READY = Column("Ready", "Number of the pod with ready state", _ready)
_COUNTS = (
    _count("Desired", "@ReplicaSetSpec.replicas"),
    _count("Current", "@ReplicaSetStatus.replicas"),
    _count("Ready", "@ReplicaSetStatus.readyReplicas"),
)

PRINTERS = {
    "statefulsets.apps": Printer(NAME, _READY, AGE, *template_columns()),
    "deployments.apps": Printer(
        NAME,
        _READY,
        _count("Up-to-date", "@DeploymentStatus.updatedReplicas", "string"),
        _count("Available", "@DeploymentStatus.availableReplicas", "string"),
        AGE,
        *_template("Deployment", selectors.text),
    ),
    "replicasets.apps": Printer(NAME, *_COUNTS, AGE, *_template("ReplicaSet")),
    "replicationcontrollers": Printer(NAME, *_COUNTS, AGE, *_template("ReplicationController", labels_text)),
    "daemonsets.apps": Printer(
        NAME,
        _count("Desired", "@DaemonSetStatus.desiredNumberScheduled"),
        _count("Current", "@DaemonSetStatus.currentNumberScheduled"),
        _count("Ready", "@DaemonSetStatus.numberReady"),
        _count("Up-to-date", "@DaemonSetStatus.updatedNumberScheduled"),
        _count("Available", "@DaemonSetStatus.numberAvailable"),
        Column("Node Selector", "@PodSpec.nodeSelector", field("spec.template.spec.nodeSelector", labels_text)),
        AGE,
        *_template("DaemonSet"),
    ),
    "jobs.batch": Printer(
        NAME,
        Column("Status", "Status of the job.", _job_status),
        Column("Completions", "@JobStatus.succeeded", _completions),
        Column("Duration", "Time required to complete the job.", _duration),
        AGE,
        *_template("Job"),
    ),
    "cronjobs.batch": Printer(
        NAME,
        Column("Schedule", "@CronJobSpec.schedule", text("spec.schedule")),
        Column("Timezone", "@CronJobSpec.timeZone", text("spec.timeZone", "<none>")),
        Column("Suspend", "@CronJobSpec.suspend", optional("spec.suspend"), "boolean"),
        Column("Active", "@CronJobStatus.active", length("status.active"), "integer"),
        Column("Last Schedule", "@CronJobStatus.lastScheduleTime", _last_schedule),
        AGE,
        *_template("Job", spec="spec.jobTemplate.spec"),
    ),
    "scales.autoscaling": Printer(
        NAME, _count("Desired", "@ScaleSpec.replicas"), _count("Available", "@ScaleStatus.replicas"), AGE
    ),
    "controllerrevisions.apps": Printer(
        NAME,
        Column("Controller", "Controller of the object", _controller),
        Column("Revision", "@ControllerRevision.revision", number("revision")),
        AGE,
    ),
    "poddisruptionbudgets.policy": Printer(
        NAME,
        Column(
            "Min Available", "The minimum number of pods that must be available.", optional("spec.minAvailable", "N/A")
        ),
        Column(
            "Max Unavailable",
            "The maximum number of pods that may be unavailable.",
            optional("spec.maxUnavailable", "N/A"),
        ),
        Column(
            "Allowed Disruptions",
            "Calculated number of pods that may be disrupted at this time.",
            number("status.disruptionsAllowed"),
            "integer",
        ),
        AGE,
    ),
    "horizontalpodautoscalers.autoscaling": Printer(
        NAME,
        Column(
            "Reference", "@HorizontalPodAutoscalerSpec.scaleTargetRef", reference("spec.scaleTargetRef", "kind", "name")
        ),
        Column("Targets", "@HorizontalPodAutoscalerSpec.metrics", _metrics),
        Column("MinPods", "@HorizontalPodAutoscalerSpec.minReplicas", optional("spec.minReplicas")),
        _count("MaxPods", "@HorizontalPodAutoscalerSpec.maxReplicas", "string"),
        _count("Replicas", "@HorizontalPodAutoscalerStatus.currentReplicas", "string"),
        AGE,
    ),
}
