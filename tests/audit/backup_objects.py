"""Small objects for the tests of backups, alerts and checklists."""

import json
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import DAY, EPOCH, Duration
from quorate.kube.times import time_text

NOW = EPOCH + 100 * DAY


def ago(age: Duration) -> str:
    return time_text(NOW - age)


def obj(
    api_version: str, kind: str, name: str, namespace: str = "shop", age: Duration = 50 * DAY, **fields: Any
) -> Obj:
    meta = {"name": name, "creationTimestamp": ago(age), **({"namespace": namespace} if namespace else {})}
    return {"apiVersion": api_version, "kind": kind, "metadata": meta, **fields}


def database(image: str = "postgres:17", replicas: int = 1, name: str = "db", **container: Any) -> Obj:
    claim = {
        "accessModes": ["ReadWriteOnce"],
        "storageClassName": "ssd",
        "resources": {"requests": {"storage": "10Gi"}},
    }
    main = {"name": "main", "image": image, "volumeMounts": [{"name": "data", "mountPath": "/data"}], **container}
    spec = {
        "replicas": replicas,
        "serviceName": name,
        "selector": {"matchLabels": {"app": name}},
        "template": {"metadata": {"labels": {"app": name}}, "spec": {"containers": [main]}},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
    }
    return obj("apps/v1", "StatefulSet", name, spec=spec)


def volume_snapshot(age: Duration, claim: str = "data-db-0", ready: bool = True) -> Obj:
    spec, status = {"source": {"persistentVolumeClaimName": claim}}, {"readyToUse": ready}
    return obj("snapshot.storage.k8s.io/v1", "VolumeSnapshot", f"of-{claim}", age=age, spec=spec, status=status)


def cron_job(
    command: str = "pg_dump -h db", succeeded: Duration | None = None, name: str = "nightly", **spec: Any
) -> Obj:
    container = {"name": "job", "image": "postgres:17", "command": ["sh", "-c", command]}
    job = {"spec": {"template": {"spec": {"containers": [container], "restartPolicy": "Never"}}}}
    status = {} if succeeded is None else {"lastSuccessfulTime": ago(succeeded)}
    return obj("batch/v1", "CronJob", name, spec={"schedule": "0 2 * * *", "jobTemplate": job, **spec}, status=status)


def velero_backup(age: Duration, volumes: int = 1, phase: str = "Completed", **spec: Any) -> Obj:
    status = {"phase": phase, "startTimestamp": ago(age), "progress": {}, "csiVolumeSnapshotsCompleted": volumes}
    return obj("velero.io/v1", "Backup", "daily-1", "velero", age, spec=spec, status=status)


def velero_schedule(age: Duration = 50 * DAY, **template: Any) -> Obj:
    return obj("velero.io/v1", "Schedule", "daily", "velero", age, spec={"schedule": "@daily", "template": template})


def volumes(ordinal: int = 0, reclaim: str = "Delete", driver: str = "disk.example.org") -> list[Obj]:
    """The bound claim of a member of `database`, and its volume."""
    name, size = f"pv-{ordinal}", {"storage": "10Gi"}
    request = {"storageClassName": "ssd", "volumeName": name, "resources": {"requests": size}}
    source = {"csi": {"driver": driver}} if driver else {"hostPath": {"path": "/data"}}
    return [
        obj(
            "v1",
            "PersistentVolumeClaim",
            f"data-db-{ordinal}",
            spec=request,
            status={"phase": "Bound", "capacity": size},
        ),
        obj("v1", "PersistentVolume", name, "", spec={"persistentVolumeReclaimPolicy": reclaim, **source}),
    ]


def snapshot_class(driver: str = "disk.example.org") -> Obj:
    return obj("snapshot.storage.k8s.io/v1", "VolumeSnapshotClass", "disks", "", driver=driver, deletionPolicy="Delete")


def alert(expr: str = "kube_statefulset_status_replicas_ready == 0", severity: str = "critical", **notes: str) -> Obj:
    return {"alert": "Down", "expr": expr, "for": "5m", "labels": {"severity": severity}, "annotations": notes}


def prometheus_rule(*rules: Obj, namespace: str = "monitoring") -> Obj:
    spec = {"groups": [{"name": "all", "rules": list(rules)}]}
    return obj("monitoring.coreos.com/v1", "PrometheusRule", "rules", namespace, spec=spec)


def routes(*children: Obj, default: str = "null") -> Obj:
    """The configuration of an Alertmanager with the receivers "null" and "pager"."""
    receivers = [{"name": "null"}, {"name": "pager", "webhook_configs": [{"url": "http://pager"}]}]
    return {"route": {"receiver": default, "routes": list(children)}, "receivers": receivers}


def drilled(verdict: str, age: int) -> Obj:
    history = obj("v1", "ConfigMap", "quorate-restore-drills")
    history["metadata"]["annotations"] = {
        "restore-drill.quorate.dev/db": json.dumps({"at": ago(age), "verdict": verdict})
    }
    return history
