"""`status`, `diagnose` and `watch` give one verdict."""

from dataclasses import replace
from types import SimpleNamespace

import pytest
from tests.recorded_members import RECORDINGS, load, replay
from tests.status.reports import evidence_of, report_of, running

from quorate.diagnose.engine import diagnose
from quorate.diagnose.report.document import diagnosis_formats
from quorate.diagnose.request import DiagnosisRequest, diagnose_evidence
from quorate.kube.clock import HOUR
from quorate.kube.stateful_sets import RECORD_LABEL, RECORD_PREFIX
from quorate.model.evidence import UnreadResource
from quorate.model.pod_owner import POD_NAME
from quorate.model.status.answers import Answer
from quorate.model.status.health import NO_PROBLEM, NOT_ASKED, TROUBLE
from quorate.model.target import TargetError
from quorate.status.screen import status_formats
from quorate.watch.metrics import health_metrics
from quorate.watch.monitor import RESOURCES, Monitor
from quorate.watch.polling import ids_of
from quorate.watch.replication import Poll
from quorate.watch.report import summary

RECORDED = sorted(f"{file.parent.name}/{file.stem}" for file in RECORDINGS.glob("*/*.yaml"))


def results(evidence, application):
    """Return the status of an application, and the diagnosis and the watched state of each of its workloads."""
    status = next(w for w in report_of(evidence).workloads if w.ref.name == application.name)
    diagnoses = [diagnose(evidence, workload.obj) for workload in application.workloads]
    monitor = Monitor()
    monitor.step([(r, None, obj) for r in RESOURCES for obj in evidence.list(r)], HOUR, HOUR)
    ids = [*ids_of(application)]
    monitor.take_poll(ids, Poll(application, evidence.answers, is_queried=bool(evidence.answers)))
    monitor.step((), HOUR, HOUR)
    shown = {workload.id: workload for workload in monitor.workloads()}
    assert not monitor.failures
    return status, diagnoses, [shown[id] for id in ids]


def all_ready(name):
    recording = load(name)
    recording["pods"] = {pod: {**seen, "ready": True} for pod, seen in recording["pods"].items()}
    return replay(recording)


@pytest.mark.parametrize("name", RECORDED)
def test_the_commands_agree_on_every_recording(name):
    recording = load(name)
    status, diagnoses, watched = results(*replay(recording))
    assert {one.health for one in (*diagnoses, *watched)} == {status.verdict}
    if recording["status"].get("problems"):
        assert status.verdict in TROUBLE
    if status.verdict in NO_PROBLEM:
        assert {workload.state for workload in watched} == {status.verdict}
        # A manifest may have a mistake of its own, which only a diagnosis finds.
        assert all(one.verdict == status.verdict or (one.first and not one.symptoms) for one in diagnoses)
    else:
        assert not all(one.is_ok for one in diagnoses)
        assert not all(workload.state in NO_PROBLEM for workload in watched)
        assert "healthy" not in {*(one.verdict for one in diagnoses), *(workload.state for workload in watched)}


@pytest.mark.parametrize(
    ("outcome", "verdict", "exit_code"),
    [
        (None, NOT_ASKED, 0),
        ("forbidden", NOT_ASKED, 0),
        ("missing-tool", NOT_ASKED, 0),
        ("denied", "unknown", 2),
        ("unreachable", "unknown", 2),
    ],
)
def test_ready_pods_without_answers_are_not_healthy(outcome, verdict, exit_code):
    evidence, application = all_ready("etcd/healthy")
    answers = {pod: [Answer(outcome)] for pod in evidence.answers if outcome}
    status, [diagnosis], [watched] = results(replace(evidence, answers=answers), application)
    assert {status.verdict, diagnosis.verdict, watched.state} == {verdict}
    assert diagnosis.exit_code == exit_code
    assert f'workload="etcd",verdict="{verdict}"}} 1' in health_metrics([watched]).decode()


@pytest.mark.parametrize(("retried", "verdict"), [(True, "problem"), (False, "unknown")])
def test_a_hung_member_is_named_although_its_pod_is_ready_and_its_log_is_quiet(retried, verdict):
    evidence, application = all_ready("etcd/healthy")
    hung = next(pod for pod, answers in evidence.answers.items() if not answers[-1].state.leads)
    logs = {(*pod, "etcd", False): ["ready to serve client requests"] for pod in evidence.answers}
    evidence = replace(evidence, logs=logs, answers={**evidence.answers, hung: [Answer("timeout", retried=retried)]})
    status, [diagnosis], [watched] = results(evidence, application)
    assert (status.verdict, diagnosis.verdict, watched.state) == ("degraded", verdict, "degraded")
    assert hung[1] in diagnosis.headline


@pytest.mark.parametrize(
    ("kind", "image", "error", "verdict"),
    [
        ("StatefulSet", "etcd:3", "504", "unknown"),
        ("Deployment", "nginx:1", "504", "unknown"),
        ("StatefulSet", "etcd:3", None, NOT_ASKED),
        ("Deployment", "nginx:1", None, "ready"),
    ],
)
def test_pods_that_were_not_read_are_never_healthy(kind, image, error, verdict):
    obj = {**running("db", image, data=False)[0], "kind": kind, "status": {"replicas": 3, "readyReplicas": 3}}
    unread = [UnreadResource("pods", "prod", error)] if error else []
    evidence = evidence_of([obj], read=frozenset({"statefulsets.apps", "deployments.apps"}), unread=unread)
    assert diagnose(evidence, obj).verdict == verdict
    assert [w.verdict for w in report_of(evidence).workloads] == ([verdict] if kind == "StatefulSet" else [])


def diagnosed(evidence):
    return diagnose_evidence(evidence, DiagnosisRequest(namespace="prod"))


def text_of(result):
    return " ".join(diagnosis_formats(result).render("text").split())


def watched_in(evidence):
    monitor = Monitor()
    monitor.step([(r, None, obj) for r in RESOURCES for obj in evidence.list(r)], HOUR, HOUR)
    assert not monitor.failures
    return monitor.workloads()


def members(image, *, data=True):
    """The pods of a StatefulSet, as a cluster has them."""
    pods = running("db", image, data=data)[1:]
    for meta in (pod["metadata"] for pod in pods):
        meta["uid"] = f"uid-{meta['name']}"
        meta["ownerReferences"][0]["uid"] = "uid-db"
    return pods


def orphans(image, *, data=True):
    pods = members(image, data=data)
    for meta in (pod["metadata"] for pod in pods):
        del meta["ownerReferences"]
        meta["labels"][POD_NAME] = meta["name"]
    return pods


@pytest.mark.parametrize(
    ("image", "data", "error", "verdict", "exit_code"),
    [
        ("etcd:3", True, "500 try later", "unknown", 2),
        ("etcd:3", True, "forbidden", "unknown", 2),
        ("etcd:3", True, None, NOT_ASKED, 0),
        ("nginx:1", False, "forbidden", "healthy", 0),
    ],
)
def test_members_whose_stateful_set_was_not_read_are_not_healthy(image, data, error, verdict, exit_code):
    unread = [UnreadResource("statefulsets.apps", "prod", error)] if error else []
    result = diagnosed(evidence_of(members(image, data=data), read=frozenset({"pods"}), unread=unread))
    assert ({one.verdict for one in result.diagnoses}, result.exit_code) == ({verdict}, exit_code)


def test_members_whose_stateful_set_was_deleted_are_unknown():
    evidence = evidence_of(orphans("etcd:3"))
    report, result, [watched] = report_of(evidence), diagnosed(evidence), watched_in(evidence)
    assert {report.workloads[0].verdict, watched.state, watched.health} == {"unknown"}
    assert {one.health for one in result.diagnoses} == {"unknown"}
    assert (report.exit_code, result.exit_code) == (2, 2)
    assert "statefulset/db does not exist" in text_of(result)
    assert "statefulset/db does not exist" in next(iter(report.unknowns)).reason


def test_an_unready_member_without_its_stateful_set_is_a_problem():
    pods = orphans("etcd:3")
    pods[2]["status"]["conditions"] = [{"type": "Ready", "status": "False"}]
    evidence = evidence_of(pods)
    report, [watched] = report_of(evidence), watched_in(evidence)
    assert {report.workloads[0].verdict, watched.health, diagnose(evidence, pods[2]).health} == {"degraded"}
    assert "not ready (db-2)" in status_formats(report).render("text")


def test_stateless_orphans_and_bare_pods_are_no_alarm():
    bare = orphans("etcd:3")
    for pod in bare:
        del pod["metadata"]["labels"][POD_NAME]
    for evidence in map(evidence_of, (bare, orphans("nginx:1", data=False))):
        assert (report_of(evidence).exit_code, diagnosed(evidence).exit_code, watched_in(evidence)) == (0, 0, [])


@pytest.mark.parametrize(
    ("error", "is_here", "verdict", "exit_code"),
    [("500 try later", True, "unknown", 2), ("500 try later", False, "healthy", 0), ("forbidden", True, "healthy", 0)],
)
def test_a_failed_list_of_config_maps_may_hide_a_change(error, is_here, verdict, exit_code):
    evidence, application = all_ready("etcd/healthy")
    unread = [UnreadResource("configmaps", application.namespace if is_here else "kube-system", error)]
    evidence = replace(evidence, unread=unread)
    status, [diagnosis], _ = results(evidence, application)
    assert (status.verdict, diagnosis.verdict, diagnosis.exit_code) == (verdict, verdict, exit_code)


@pytest.mark.parametrize("resource", ["configmaps", "statefulsets.apps"])
@pytest.mark.parametrize(("error", "exit_code"), [("500 try later", 2), ("forbidden", 0)])
def test_a_failed_list_may_hide_a_workload_that_has_no_pods(resource, error, exit_code):
    evidence = evidence_of(members("nginx:1", data=False), unread=[UnreadResource(resource, "prod", error)])
    report, result = report_of(evidence), diagnosed(evidence)
    assert (report.exit_code, result.exit_code) == (exit_code, exit_code)
    assert bool(report.unknowns) == (f"cannot list {resource}" in text_of(result)) == bool(exit_code)


def test_a_set_that_a_resize_has_deleted_is_not_free_of_problems():
    meta = {"name": f"{RECORD_PREFIX}db", "namespace": "prod", "labels": {RECORD_LABEL: "resize"}}
    record = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta}
    watched = watched_in(evidence_of([record, *orphans("etcd:3")]))
    assert summary(SimpleNamespace(origin="cluster"), watched) == "statefulset/db in prod is changing."


DELETED = {"deletionTimestamp": "1970-01-01T00:00:01Z", "finalizers": ["example.com/keep"]}


@pytest.mark.parametrize(
    ("set_fields", "claim_fields", "phase", "problem"),
    [
        (DELETED, {}, "Bound", "being-deleted"),
        ({}, DELETED, "Bound", "claim-terminating"),
        ({}, {}, "Lost", "claim-lost"),
    ],
)
def test_ready_pods_that_would_not_come_back_are_degraded(set_fields, claim_fields, phase, problem):
    stateful_set, *pods = running("db", "etcd:3")
    stateful_set["metadata"] |= set_fields
    meta = {"name": "data-db-1", "namespace": "prod", **claim_fields}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "status": {"phase": phase}}
    evidence = evidence_of([stateful_set, *pods, claim])
    [status], [watched] = report_of(evidence).workloads, watched_in(evidence)
    assert [issue.id for issue in status.issues] == [problem]
    assert {status.verdict, diagnose(evidence, stateful_set).health, watched.health, watched.state} == {"degraded"}


def test_a_set_without_replicas_is_stopped():
    evidence = evidence_of(running("db", "etcd:3", 0))
    [status], [watched], result = report_of(evidence).workloads, watched_in(evidence), diagnosed(evidence)
    [diagnosis] = result.diagnoses
    assert {status.verdict, watched.state, diagnosis.verdict, diagnosis.health} == {"stopped"}
    assert (result.exit_code, text_of(result)) == (0, "1 workload stopped: statefulset/db")


def test_the_claims_of_a_deleted_set_are_named():
    meta = {"name": "data-db-0", "namespace": "prod"}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "status": {"phase": "Bound"}}
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "prod"}}
    result = diagnosed(evidence_of([namespace, claim]))
    assert text_of(result) == "There are no workloads or pods here, only 1 PVC that no pod uses: data-db-0"
    assert result.exit_code == 0
    with pytest.raises(TargetError, match="only 1 PVC that no pod uses"):
        diagnosed(evidence_of([claim], read=frozenset({"pods", "persistentvolumeclaims"})))
