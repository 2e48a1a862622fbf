"""Findings and results that are made by hand, so that nothing has to be simulated."""

from dataclasses import replace
from typing import Any

from quorate.audit.engine import AuditResult
from quorate.kube import Obj
from quorate.model.finding import Finding, Simulated
from quorate.model.fix import Create, Fix, ObjectRef
from quorate.model.not_judged import Judged

CHECK, OTHER = "budget-missing", "spread-missing"
SIMULATED = Simulated("a drain stops writes for 32s", "node-drain", "fail", "pass", fix_helps=True)


def stateful_set(name: str = "db", namespace: str = "prod", **metadata: Any) -> Obj:
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": "main", "image": "etcd:3"}]}}
    claim = {
        "metadata": {"name": "data"},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
    }
    return {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": name, "namespace": namespace, **metadata},
        "spec": {
            "serviceName": name,
            "replicas": 3,
            "selector": {"matchLabels": {"app": name}},
            "template": template,
            "volumeClaimTemplates": [claim],
        },
    }


def budget(name: str = "db", namespace: str = "prod") -> Obj:
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": name}}},
    }


def finding(name: str = "db", namespace: str = "prod", place: str = "k8s/db.yaml:12", **fields: Any) -> Finding:
    ref, fix = (
        ObjectRef("StatefulSet", namespace, name),
        Fix("add a budget", (replace(Create.of(budget(name, namespace)), place=place),)),
    )
    whole = Finding(
        check=CHECK,
        subject=ref,
        field="spec.replicas",
        message="no budget covers it",
        evidence=("2 of 3 must serve",),
        proof=SIMULATED,
        fix=fix,
        workload=ref,
        place=place,
    )
    return replace(whole, **fields)


def result(*findings: Finding, **fields: Any) -> AuditResult:
    found = tuple(dict.fromkeys(f.workload or f.subject for f in findings or (finding(),)))
    workloads = fields.pop("workloads", found)
    return replace(
        AuditResult("manifests", "k8s/", findings, checks=(CHECK, OTHER), judged=tuple(map(Judged, workloads))),
        **fields,
    )
