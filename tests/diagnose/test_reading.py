"""With its few requests, a live diagnosis finds what a whole dump shows."""

from dataclasses import replace
from typing import Any
from unittest.mock import Mock

import pytest
from scenarios.recorded_cluster import CASES, RecordedCluster, questions_about

from quorate.diagnose.diagnosing import diagnose_cluster
from quorate.sources.cluster.connection import RequestError

FAR_AWAY = {
    "the log of a server that is ready": "app-cache-full",
    "the log of a server's server": "app-error-passed-on",
    "the log of another member": "replica-without-wal",
    "the log of a device plugin": "gpu-plugin-sees-none",
    "the log of a storage driver": "volume-driver-down",
    "a Job that was never started": "app-migration-suspended",
    "an address in a ConfigMap": "zero-set-in-config",
    "the log of an init container that runs": "proxy-as-init-container",
    "a DaemonSet without pods": "daemon-set-on-no-node",
    "the autoscalers of a workload": "own-autoscalers-fight",
    "a policy": "policy-without-dns",
    "the events of a node": "node-conntrack-full",
    "what makes a Secret": "cert-issuer-missing",
    "a custom resource with warnings": "helm-release-fails",
    "an Ingress": "ingress-certificate-missing",
    "a service account": "wal-without-cloud-identity",
}


@pytest.mark.parametrize("where", FAR_AWAY)
def test_the_cause_is_found_in(where: str) -> None:
    questions = list(questions_about(CASES / f"{FAR_AWAY[where]}.json"))
    assert questions and all(q.from_dump() for q in questions)
    assert [q.live() for q in questions] == [q.from_dump() for q in questions]


def test_the_limit_is_kept_and_told_and_can_be_raised() -> None:
    question = next(questions_about(CASES / "kube-proxy-down-on-a-node.json"))
    cluster: Any = RecordedCluster(question.evidence)
    result = diagnose_cluster(cluster, question.request)
    assert result.requests == len(set(cluster.requested)) == 25
    (remark,) = result.evidence.remarks
    assert remark.startswith("not read (limit of 25 requests): the log of ") and remark.endswith("--requests 75")
    assert question.live(75) == question.from_dump() != ""


def test_what_was_listed_in_one_namespace_is_not_known_in_another() -> None:
    question = next(questions_about(CASES / "ok-policy.json"))
    cluster: Any = RecordedCluster(question.evidence)
    evidence = diagnose_cluster(cluster, question.request).evidence
    assert evidence.was_read("services", question.request.namespace) and not evidence.was_read("services", "another")


def test_while_there_is_time_it_reads_beyond_the_limit() -> None:
    question = next(questions_about(CASES / "kube-proxy-down-on-a-node.json"))
    cluster: Any = RecordedCluster(question.evidence)
    result = diagnose_cluster(cluster, replace(question.request, seconds=3600))
    assert result.requests > cluster.max_requests == 25 and not result.evidence.remarks
    assert diagnose_cluster(cluster, replace(question.request, seconds=1e-9)).requests < result.requests


def test_a_workload_whose_logs_cannot_be_read_is_not_healthy(monkeypatch: pytest.MonkeyPatch) -> None:
    question = next(questions_about(CASES / "ok-one-restart.json"))
    cluster: Any = RecordedCluster(question.evidence)
    request = replace(question.request, seconds=3600)
    assert diagnose_cluster(cluster, request).exit_code == 0
    monkeypatch.setattr(cluster, "log", Mock(side_effect=RequestError("forbidden")))
    result = diagnose_cluster(cluster, request)
    assert result.exit_code == 2 and "not read: log of" in result.diagnoses[0].headline
