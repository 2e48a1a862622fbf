"""Status reports of evidence that a test has made."""

from collections.abc import Iterable
from pathlib import Path
from typing import Any

from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.model.evidence import Evidence, collect
from quorate.sources.fallbacks import completed
from quorate.status.reading import Reading, selected
from quorate.status.report import StatusReport

DUMP = Input(dump=(Path("dump"),))


def report_of(evidence: Evidence) -> StatusReport:
    workloads = selected(DUMP, evidence)
    evidence = completed(evidence, [workload.application for workload in workloads if workload.application])
    return StatusReport(DUMP, Reading(evidence, workloads, {}))


def evidence_of(objects: Iterable[Obj], **fields: Any) -> Evidence:
    return Evidence(collect(objects), 0, **fields)


def running(
    name: str, image: str, replicas: int = 3, *, ready: int = 99, data: bool = True, **labels: str
) -> list[Obj]:
    """A StatefulSet and its pods, of which the first `ready` are. Pod N is on node-N."""
    labels, meta = {"app": name, **labels}, {"name": name, "namespace": "prod"}
    spec = {"containers": [{"name": "main", "image": image}]}
    template = {"metadata": {"labels": labels}, "spec": spec}
    claims = [{"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "1Gi"}}}}] * data
    own = {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template}
    owners = [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "controller": True}]
    pods = [
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {**meta, "name": f"{name}-{n}", "labels": {**labels}, "ownerReferences": owners},
            "spec": {
                **spec,
                "nodeName": f"node-{n}",
                "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": f"data-{name}-{n}"}}] * data,
            },
            "status": {
                "phase": "Running",
                "conditions": [{"type": "Ready", "status": str(n < ready)}],
                "containerStatuses": [{"name": "main", "state": {"running": {}}}],
            },
        }
        for n in range(replicas)
    ]
    stateful_set = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": meta}
    return [{**stateful_set, "spec": {**own, "volumeClaimTemplates": claims}}, *pods]
