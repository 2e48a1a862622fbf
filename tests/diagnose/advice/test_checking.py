"""A fix is tried before it is printed, and the cluster stays as it is."""

from dataclasses import replace
from types import SimpleNamespace
from typing import Any

import orjson
import pytest
from scenarios.cluster import NAMESPACE, ScenarioCluster

from quorate.diagnose.advice.checking import with_checked_fixes
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.request import DiagnosisRequest, diagnose_evidence
from quorate.kube.clock import MINUTE
from quorate.model.fix import Delete, Fix, ObjectRef, Patch, Step, patch_pod_spec, restart, scale
from quorate.model.target import Target
from quorate.sources.simulated import WorldTransport

DB = ObjectRef("StatefulSet", NAMESPACE, "db")
ANY_NODE = patch_pod_spec(DB, nodeSelector=None)


def checked(cluster: ScenarioCluster, *steps: Step, live: Any = None) -> Hypothesis:
    """Return the first finding, with these steps as its advice if there are any."""
    result = diagnose_evidence(cluster.evidence(), DiagnosisRequest(((Target("StatefulSet", "db", NAMESPACE), None),)))
    (diagnosis,) = result.diagnoses
    assert diagnosis.first is not None
    if steps:
        diagnosis = replace(diagnosis, findings=(replace(diagnosis.first, advice=Fix("Do it", steps)),))
    first = with_checked_fixes(replace(result, diagnoses=(diagnosis,)), live).diagnoses[0].first
    assert first is not None
    return first


def client_of(cluster: ScenarioCluster, refusal: tuple[int, str] | None = None) -> Any:
    def request(method: str, path: str, query: dict[str, str], headers: dict[str, str], body: bytes) -> Any:
        assert query["dryRun"] == "All" and method != "DELETE"
        if refusal is not None:
            return SimpleNamespace(status=refusal[0], data=orjson.dumps({"kind": "Status", "message": refusal[1]}))
        status, data = WorldTransport(cluster.world).request(method, path, query, headers["Content-Type"], body)
        return SimpleNamespace(status=status, data=data)

    return SimpleNamespace(connection=SimpleNamespace(request=request), page_size=0)


@pytest.fixture
def unscheduled() -> ScenarioCluster:
    cluster = ScenarioCluster(1)
    cluster.statefulset(claims=False, podManagementPolicy="Parallel", pod={"nodeSelector": {"disk": "ssd"}}, wait=False)
    cluster.run(5 * MINUTE)
    return cluster


def test_a_fix_that_helps_says_so_and_changes_nothing(unscheduled: ScenarioCluster) -> None:
    revision = unscheduled.world.revision
    check = checked(unscheduled, ANY_NODE, live=client_of(unscheduled)).check
    assert check.text == "Checked: accepted by a server-side dry run; in a simulated copy the pods are scheduled"
    assert check.helps and unscheduled.world.revision == revision


def test_without_the_permission_to_write_only_the_copy_decides(unscheduled: ScenarioCluster) -> None:
    refusal = (403, 'statefulsets.apps "db" is forbidden: User "ann" cannot patch resource "statefulsets"')
    first = checked(unscheduled, ANY_NODE, live=client_of(unscheduled, refusal))
    assert first.check.helps and first.advice.actions and "no dry run" in first.check.text


def test_what_a_webhook_denies_is_not_printed(unscheduled: ScenarioCluster) -> None:
    refusal = (400, 'admission webhook "policy" denied the request: no')
    first = checked(unscheduled, ANY_NODE, live=client_of(unscheduled, refusal))
    assert first.advice.withheld and not first.advice.actions and "denied the request" in first.advice.title


def test_what_the_api_refuses_is_not_printed(unscheduled: ScenarioCluster) -> None:
    first = checked(unscheduled, Patch(DB, {"spec": {"serviceName": "other"}}))
    assert not first.advice.actions and "refuses" in first.advice.title


def test_what_does_not_help_is_not_printed() -> None:
    cluster = ScenarioCluster(1)
    cluster.statefulset(claims=False, pod={"serviceAccountName": "missing"}, wait=False)
    cluster.run(5 * MINUTE)
    assert checked(cluster).check.helps
    first = checked(cluster, scale(DB, 4))
    assert not first.advice.actions and "does not help" in first.advice.title


@pytest.mark.parametrize(
    ("policy", "step", "objection"),
    [
        ("OrderedReady", patch_pod_spec(DB, hostname="other"), "db-0 is never replaced"),
        ("Parallel", restart(DB), "fewer than the 2 members"),
    ],
)
def test_the_traps_of_a_rolling_update(policy: str, step: Step, objection: str) -> None:
    cluster = ScenarioCluster(1)
    cluster.statefulset(podManagementPolicy=policy, container={"image": "quay.io/coreos/etcd:v3.5.9"})
    cluster.inject("pod-crashing", pod="db-0", namespace=NAMESPACE)
    cluster.run(5 * MINUTE)
    first = checked(cluster, step)
    assert not first.advice.actions and objection in first.advice.title


def test_a_step_that_is_not_sent_is_not_called_accepted(unscheduled: ScenarioCluster) -> None:
    deletion = Delete(ObjectRef("Pod", NAMESPACE, "db-0"))
    assert "1 of 2 steps accepted" in checked(unscheduled, ANY_NODE, deletion, live=client_of(unscheduled)).check.text
