"""quorate diagnose --watch: prints changes, ends when everything is healthy or by Ctrl-C."""

import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import IO

import pytest
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.targets import parse_target

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.diagnose.from_input import DiagnosisReport
from quorate.diagnose.report.document import diagnosis_formats
from quorate.diagnose.request import DiagnosisRequest, diagnose_evidence
from quorate.diagnose.target import resolve
from quorate.diagnose.watching import changes, follow, main_cause_changed
from quorate.kube.clock import MINUTE
from quorate.model.evidence import Evidence, UnreadResource, collect
from quorate.model.target import Target
from quorate.testing import Cluster

SET = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  serviceName: web
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {NOTE}}
    spec: {containers: [{name: main, image: nginx}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {clusterIP: None, selector: {app: web}, ports: [{port: 80}]}
"""
STS = "statefulsets.apps"
CRASH = {"sim.quorate.dev/fault": "CrashLoopBackOff"}
BAD = '"sim.quorate.dev/fault": CrashLoopBackOff'


def look(cluster: ScenarioCluster, name: str) -> list[Diagnosis]:
    target = parse_target([name], NAMESPACE)
    assert target is not None
    evidence = cluster.evidence()
    return [diagnose(evidence, obj) for obj in resolve(evidence, target)]


def test_a_restarting_server_ends_no_watch_and_deletes_no_workload(capsys: pytest.CaptureFixture[str]) -> None:
    """While it starts, an API server refuses some requests."""
    well, ill = ScenarioCluster(1), ScenarioCluster(1)
    well.statefulset("db")
    ill.statefulset("db", annotations={"fault": "CrashLoopBackOff"})

    def answer(cluster: ScenarioCluster, refused: str = "", *targets: Target) -> DiagnosisReport:
        evidence = cluster.evidence()
        kept = [o for kind in evidence.objects.resources() if kind != refused for o in evidence.list(kind)]
        unread = [UnreadResource(refused, NAMESPACE, "503 starting")] if refused else []
        request = DiagnosisRequest(tuple((target, None) for target in targets), NAMESPACE)
        result = diagnose_evidence(Evidence(collect(kept), evidence.now, unread=unread), request)
        return DiagnosisReport(result, diagnosis_formats(result))

    steps = iter([(ill,), (ill, STS, Target("StatefulSet", "db")), (ill, STS, Target("", "db")), (ill, STS), (well,)])
    assert follow(lambda: answer(*next(steps)), 0) == 0
    out = capsys.readouterr().out
    assert out.count("503 starting; retrying") == 1 and "the cluster responds again" in out and ": deleted" not in out


def test_changes_are_printed() -> None:
    cluster = ScenarioCluster(1)
    db = cluster.statefulset("db")
    well = look(cluster, f"sts/{db}")
    cluster.edit("statefulsets.apps", db, lambda o: o["spec"]["template"]["metadata"].update(annotations=CRASH))
    cluster.run(5 * MINUTE)
    ill = look(cluster, f"sts/{db}")
    assert list(changes(well, well)) == list(changes(ill, ill)) == []
    lines = list(changes(well, ill))
    assert lines[0] == "statefulset/db: problem, was ready, members not asked"
    assert "statefulset/db: 2 of 3 ready; majority of 2 holds" in lines
    assert any(
        s.startswith("statefulset/db: found: The application exits with an error: db-2 crashes") for s in lines
    ), lines
    assert main_cause_changed(well, ill) and not main_cause_changed(ill, ill) and not main_cause_changed(ill, well)
    assert list(changes(ill, well)) == [f"statefulset/db: ready, members not asked, was problem: {well[0].headline}"]
    assert list(changes(ill, [])) == ["statefulset/db: deleted"]
    assert list(changes([], well)) == [] and next(iter(changes([], ill))).startswith("statefulset/db: problem: ")


# -- in a process of its own


@pytest.fixture
def cluster() -> Iterator[Cluster]:
    with Cluster(nodes=2, speed=10) as made:
        made.apply(SET.replace("NOTE", BAD))
        made.advance("5m")
        yield made


@contextmanager
def watching(cluster: Cluster) -> "Iterator[tuple[subprocess.Popen[str], IO[str]]]":
    command = [sys.executable, "-m", "quorate.cli.main", "diagnose", "sts/web", "--watch", "--every", "200ms"]
    env = {**os.environ, "KUBECONFIG": str(cluster.kubeconfig), "NO_COLOR": "1", "PYTHONUNBUFFERED": "1"}
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=env) as watch:
        assert watch.stdout is not None
        try:
            yield watch, watch.stdout
        finally:
            watch.kill()


def until(lines: IO[str], sign: str) -> str:
    """Return the output up to the line that contains `sign`."""
    output = ""
    for line in lines:
        output += line
        if sign in line:
            return output
    raise AssertionError(f"{sign!r} was never printed:\n{output}")


def test_watch_ends_when_everything_is_healthy(cluster: Cluster) -> None:
    with watching(cluster) as (watch, lines):
        first = until(lines, "-v shows")
        assert first.startswith("statefulset/web in default: problem") and "crash-application" in first
        cluster.apply(SET.replace("NOTE", ""))
        # Unhealthy pods block the update, so delete them first.
        cluster.apply(SET.replace("NOTE", "").replace("replicas: 3", "replicas: 0"))
        cluster.advance("2m")
        cluster.apply(SET.replace("NOTE", ""))
        cluster.advance("2m")
        rest = lines.read()
        assert watch.wait(300) == 0, rest
    last = rest.strip().splitlines()[-1]
    assert "statefulset/web: ready, was " in last and "Z (+" in last


def test_watch_waits_for_trouble(cluster: Cluster) -> None:
    def replace(note: str) -> None:
        """Scale to 0 before the update, since unhealthy pods would block it."""
        cluster.apply(SET.replace("NOTE", note).replace("replicas: 3", "replicas: 0"))
        cluster.advance("2m")
        cluster.apply(SET.replace("NOTE", note))
        cluster.advance("5m")

    replace("")
    with watching(cluster) as (watch, lines):
        assert "statefulset/web in default: ready" in until(lines, "watching for problems")
        replace(BAD)
        until(lines, "crash-application")
        replace("")
        assert "statefulset/web: ready, was " in lines.read() and watch.wait(300) == 0


def test_ctrl_c_ends_it_silently(cluster: Cluster) -> None:
    with watching(cluster) as (watch, lines):
        until(lines, "-v shows")
        watch.send_signal(signal.SIGINT)
        assert watch.wait(300) == 130
        assert watch.stderr is not None and watch.stderr.read() == ""


def test_an_unreachable_server_is_retried(cluster: Cluster) -> None:
    with watching(cluster) as (watch, lines):
        until(lines, "-v shows")
        cluster.stop()
        until(lines, "; retrying")
        watch.send_signal(signal.SIGINT)
        assert watch.wait(300) == 130
