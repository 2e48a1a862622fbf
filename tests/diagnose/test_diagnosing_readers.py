"""A diagnosis is the same for a simulated world, a live cluster and a dump of the same state.

The tests use each scenario, with workloads of the same kinds in another namespace.
"""

from pathlib import Path
from types import SimpleNamespace
from typing import Any
from urllib.parse import parse_qsl, unquote, urlsplit

import pytest
from scenarios.catalogue import SCENARIOS
from scenarios.cluster import NAMESPACE, ScenarioCluster, new_cluster
from scenarios.record import write
from scenarios.scenario import Scenario
from scenarios.targets import parse_target

from quorate.diagnose.diagnosing import diagnose_cluster, diagnose_dump, diagnose_world
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult, diagnose_evidence
from quorate.kube.clock import SECOND
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse
from quorate.sources.cluster.client import MAX_REQUESTS, ClusterClient

Obj = dict[str, Any]
ELSEWHERE = "kube-system"


class WorldConnection:
    """The connection of a live diagnosis. It hands the requests directly to the simulated world."""

    def __init__(self, cluster: ScenarioCluster, own_logs: bool = False) -> None:
        self.cluster, self.own_logs = cluster, own_logs
        self.server_time = 0

    def request(self, method: str, path: str, **_: Any) -> Any:
        address = urlsplit(path)
        query, parts = dict(parse_qsl(address.query)), address.path.split("/")
        self.server_time = self.cluster.world.now // SECOND * SECOND  # as in a Date header
        if parts[-1] == "log" and not self.own_logs:
            key = parts[4], parts[6], query["container"]
            lines = self.cluster.logs.get((*key, query.get("previous") == "true"))
            if lines is None and query.get("previous") != "true":
                lines = self.cluster.logs.get(
                    (*key, True)
                )  # A kubelet gives the last log of a container that has ended.
            body = b'{"message": "there is none"}' if lines is None else "\n".join(lines).encode()
            return SimpleNamespace(status=400 if lines is None else 200, data=body, headers={})
        response = self.cluster.world.handler.handle(HttpRequest(method, unquote(address.path), query, {}))
        assert isinstance(response, HttpResponse)
        return SimpleNamespace(status=response.code, data=response.body, headers={})


def create_scenario(case: Scenario) -> tuple[ScenarioCluster, DiagnosisRequest, str]:
    """Create the fault, and workloads of another namespace that get a new revision after it."""
    cluster = new_cluster(3, case.leases)
    kinds = {"StatefulSet": "statefulsets.apps", "Deployment": "deployments.apps"}
    labels = {"app": "calm"}
    template: Obj = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": "calm:1"}]}}
    for kind, resource in kinds.items():
        spec = {"replicas": 1, "selector": {"matchLabels": labels}, "template": template, "serviceName": "calm"}
        if kind == "Deployment":
            del spec["serviceName"]
        meta = {"name": "calm", "namespace": ELSEWHERE}
        cluster.client.create(resource, {"apiVersion": "apps/v1", "kind": kind, "metadata": meta, "spec": spec})
    target = case.faulty_variant(cluster)
    new_revision = {"spec": {"template": {"metadata": {"annotations": {"touched": "yes"}}}}}
    for resource in kinds.values():
        cluster.client.patch(resource, ELSEWHERE, "calm", new_revision)
    cluster.run(20 * SECOND)
    say_something(cluster)
    parsed = parse_target([target], NAMESPACE)
    assert parsed is not None
    return cluster, DiagnosisRequest(((parsed, None),), NAMESPACE), target


def diagnose_live(cluster: ScenarioCluster, request: DiagnosisRequest, own_logs: bool = False) -> DiagnosisResult:
    connection: Any = WorldConnection(cluster, own_logs)
    return diagnose_cluster(ClusterClient(connection, "here", NAMESPACE), request)


def say_something(cluster: ScenarioCluster) -> None:
    """Give each running container a log: no reader may take it for one that was not read."""
    cluster.logs.update(cluster.evidence().logs)  # type: ignore[call-overload]
    for pod in cluster.world.reader.list("pods", NAMESPACE):
        for status in pod["status"].get("containerStatuses") or ():
            if "running" in status["state"]:
                cluster.logs.setdefault((NAMESPACE, pod["metadata"]["name"], status["name"], False), ["it has begun"])


def summary_of(result: DiagnosisResult) -> Obj:
    (diagnosis,) = result.diagnoses
    return {
        "verdict": diagnosis.verdict,
        "headline": diagnosis.headline,
        "findings": [(f.cause, f.grade, f.sentence, f.explained_by) for f in diagnosis.findings],
    }


@pytest.mark.parametrize("case", SCENARIOS, ids=lambda c: c.id)
def test_all_readers_give_the_same_diagnosis(case: Scenario, tmp_path: Path) -> None:
    cluster, request, target = create_scenario(case)
    expected = summary_of(diagnose_evidence(cluster.evidence(), request))
    live = diagnose_live(cluster, request)
    assert summary_of(live) == expected
    assert live.requests <= MAX_REQUESTS and not any(u.message.startswith("left out") for u in live.evidence.unread)
    dump = tmp_path / "dump.tar"
    write(dump, target, cluster.objects(), cluster.logs, managed=True)
    assert summary_of(diagnose_dump([dump], request, cluster.world.now)) == expected


def test_a_world_reads_its_own_logs_as_a_live_diagnosis_does() -> None:
    cluster, request, _ = create_scenario(next(c for c in SCENARIOS if c.cause == "crash-application"))
    cluster.logs.clear()
    expected = diagnose_world(cluster.world, request)
    assert summary_of(diagnose_live(cluster, request, own_logs=True)) == summary_of(expected)
    assert "does not say why: FATAL cannot go on" in str(expected.diagnoses[0].findings[0])


def test_a_live_diagnosis_reads_what_shows_why_connections_fail() -> None:
    """The logs of running pods that call others, and the ConfigMaps and policies of the namespace."""
    cluster = ScenarioCluster(3)
    cluster.config_map("routes", conf="proxy_pass http://seats:8081;")
    volumes = [{"name": "r", "configMap": {"name": "routes"}}]
    _, gate = cluster.deployment("seats"), cluster.deployment("gate", pod={"volumes": volumes})
    pod = next(p["metadata"]["name"] for p in cluster.evidence().list("pods") if p["metadata"]["name"].startswith(gate))
    cluster.logs[NAMESPACE, pod, "app", False] = [
        'connect() failed, upstream: "http://seats:8081/": Connection refused'
    ]
    result = diagnose_live(cluster, DiagnosisRequest(namespace=NAMESPACE))
    first = result.diagnoses[0].first
    assert first is not None and first.cause == "call-port-wrong"
    assert "Connection refused" in str(first.evidence_for) and result.requests <= MAX_REQUESTS
