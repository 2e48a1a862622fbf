"""Healthy clusters that look like broken ones, and advice that would make matters worse."""

from typing import Any

import pytest

from quorate.diagnose.case import Case
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.diagnose.rollouts import revision_before_trouble
from quorate.model.events import instant
from quorate.model.evidence import Evidence, collect

Obj = dict[str, Any]

AT = instant("2026-03-02T10:10:00Z") or 0


def obj(kind: str, name: str, spec: Obj, status: Obj | None = None, owner: Obj | None = None, **meta: Any) -> Obj:
    group = {"Job": "batch/v1", "Pod": "v1"}.get(kind, "apps/v1")
    if owner is not None:
        reference = {k: owner[k] for k in ("apiVersion", "kind")} | {"name": owner["metadata"]["name"]}
        meta["ownerReferences"] = [{**reference, "uid": owner["metadata"]["uid"], "controller": True}]
    metadata = {"name": name, "namespace": "shop", "uid": f"{kind}-{name}", "creationTimestamp": "2026-03-02T10:00:00Z"}
    return {"apiVersion": group, "kind": kind, "metadata": {**metadata, **meta}, "spec": spec, "status": status or {}}


def answer(target: Obj, *others: Obj, log: dict[tuple[str, str], list[str]] | None = None) -> Diagnosis:
    logs = {("shop", pod, container, False): lines for (pod, container), lines in (log or {}).items()}
    return diagnose(evidence(target, *others, logs=logs), target)


def evidence(*objects: Obj, logs: Any = None) -> Evidence:
    read = frozenset({"deployments.apps", "replicasets.apps", "jobs.batch", "pods"})
    return Evidence(collect(objects), AT, read=read, logs=logs)


def upgrade(job_fails: bool) -> tuple[Obj, ...]:
    """A Deployment whose new pod waits for the migration of the schema, while the old one serves."""
    labels = {"app.kubernetes.io/instance": "tickets", "app": "web"}
    wait = {"name": "wait-for-db", "image": "tickets:8", "command": ["tickets", "check-migrations", "--timeout=0"]}
    new, old = (
        {"initContainers": [{**wait, "image": image}], "containers": [{"name": "web", "image": image}]}
        for image in ("tickets:8", "tickets:7")
    )
    deployment = obj(
        "Deployment",
        "tickets-web",
        {"replicas": 1, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": new}},
        {"replicas": 2, "readyReplicas": 1, "updatedReplicas": 1, "availableReplicas": 1},
        labels=labels,
    )
    sets, pods = [], []
    for number, (spec, hashed) in enumerate(((old, "aaa"), (new, "bbb")), 1):
        with_hash = {**labels, "pod-template-hash": hashed}
        template = {"metadata": {"labels": with_hash}, "spec": spec}
        meta: Obj = {"labels": with_hash}
        meta["annotations"] = {"deployment.kubernetes.io/revision": str(number)}
        name = f"tickets-web-{hashed}"
        sets.append(obj("ReplicaSet", name, {"replicas": 1, "template": template}, {"replicas": 1}, deployment, **meta))
        is_old = hashed == "aaa"
        running = {"running": {"startedAt": "2026-03-02T10:00:05Z"}}
        status = {
            "phase": "Running" if is_old else "Pending",
            "conditions": [
                {"type": "PodScheduled", "status": "True"},
                {"type": "Ready", "status": str(is_old), "lastTransitionTime": "2026-03-02T10:00:05Z"},
            ],
            "initContainerStatuses": []
            if is_old
            else [{"name": "wait-for-db", "restartCount": 0, "ready": False, "state": running}],
            "containerStatuses": [
                {"name": "web", "restartCount": 0, "ready": is_old}
                | {"state": running if is_old else {"waiting": {"reason": "PodInitializing"}}}
            ],
        }
        pods.append(obj("Pod", f"{name}-x", {**spec, "nodeName": "node-1"}, status, sets[-1], labels=with_hash))
    job_spec = {"template": {"spec": {"containers": [{"name": "migrate", "image": "tickets:8"}]}}}
    job = obj("Job", "tickets-migrate-12", job_spec, {"active": 1}, labels={"app.kubernetes.io/instance": "tickets"})
    ended = {"exitCode": 1, "reason": "Error", "finishedAt": "2026-03-02T10:08:00Z"}
    state = (
        {"state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": ended}, "restartCount": 5}
        if job_fails
        else {"state": {"running": {"startedAt": "2026-03-02T10:00:05Z"}}, "restartCount": 0, "ready": True}
    )
    ready = {"type": "Ready", "status": str(not job_fails), "lastTransitionTime": "2026-03-02T10:00:05Z"}
    migrating = {
        "phase": "Running",
        "conditions": [{"type": "PodScheduled", "status": "True"}, ready],
        "containerStatuses": [{"name": "migrate", "ready": False, **state}],
    }
    return (
        deployment,
        *sets,
        *pods,
        job,
        obj("Pod", "tickets-migrate-12-k", {**job_spec["template"]["spec"], "nodeName": "node-1"}, migrating, job),
    )


@pytest.mark.parametrize("pod", [("tickets-web-bbb-x", "wait-for-db"), ("tickets-migrate-12-k", "migrate")])
def test_a_migration_that_waits_for_its_database_is_a_problem(pod: tuple[str, str]) -> None:
    log = {pod: ["waiting for db:5432", "connect to db:5432: Connection refused"]}
    assert answer(*upgrade(job_fails=False), log=log).verdict == "problem"


@pytest.mark.parametrize("job_fails", [True, False])
def test_no_rollback_is_advised_amid_a_migration(job_fails: bool) -> None:
    deployment, *others = upgrade(job_fails)
    for objects, expected in (((deployment, *others), None), ((deployment, *others[:-2]), "tickets-web-aaa")):
        revision = revision_before_trouble(Case(evidence(*objects), deployment))
        assert (revision.name if revision is not None else None) == expected


def pending(image: str, priority: int) -> Obj:
    message = "0/3 nodes are available: 3 Insufficient memory."
    scheduled = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message}
    spec = {"priority": priority, "containers": [{"name": "main", "image": image}]}
    return obj("Pod", "spare-1", spec, {"phase": "Pending", "conditions": [scheduled]})


@pytest.mark.parametrize(
    ("image", "priority", "verdict"),
    [
        ("registry.k8s.io/pause:3.10", -10, "healthy"),
        ("mcr.microsoft.com/oss/kubernetes/pause@sha256:1f", -1, "healthy"),
        ("registry.k8s.io/pause:3.10", 0, "problem"),
        ("example.com/batch:1", -10, "problem"),
    ],
)
def test_placeholders_may_wait_for_a_node(image: str, priority: int, verdict: str) -> None:
    assert answer(pending(image, priority)).verdict == verdict


@pytest.mark.parametrize("line", ["checking the schema", "12 pending migrations"])
def test_pods_that_wait_for_a_running_migration_are_in_progress(line: str) -> None:
    diagnosis = answer(*upgrade(job_fails=False), log={("tickets-web-bbb-x", "wait-for-db"): [line]})
    assert diagnosis.verdict == "progressing", diagnosis.headline
    assert "tickets-migrate-12" in diagnosis.headline
    assert "Do not go back" in diagnosis.findings[0].advice.title


def test_pods_that_wait_for_a_failing_migration_lead_to_its_job() -> None:
    diagnosis = answer(*upgrade(job_fails=True))
    assert diagnosis.verdict == "problem"
    assert diagnosis.findings[0].caused_by is not None and diagnosis.findings[0].caused_by.kind == "Job"
