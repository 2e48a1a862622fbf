"""`status`, `diagnose` and `watch` give one verdict."""

from dataclasses import replace

import pytest
from tests.recorded_members import RECORDINGS, load, replay
from tests.status.reports import evidence_of, report_of, running

from quorate.diagnose.engine import diagnose
from quorate.kube.clock import HOUR
from quorate.model.evidence import UnreadResource
from quorate.model.status.answers import Answer
from quorate.model.status.health import NO_PROBLEM, NOT_ASKED, TROUBLE
from quorate.watch.metrics import health_metrics
from quorate.watch.monitor import RESOURCES, Monitor
from quorate.watch.polling import ids_of
from quorate.watch.replication import Poll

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
