"""A diagnosis says what the evidence holds: not less, not more, and nothing that is over."""

from pathlib import Path

import pytest
from scenarios.catalogue import SCENARIOS
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.targets import parse_target
from tests.diagnose.small_cluster import NOW

from quorate.diagnose.case import Case
from quorate.diagnose.diagnosing import diagnose_dump
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose_case
from quorate.diagnose.fixing.session import choose
from quorate.diagnose.request import DiagnosisRequest
from quorate.diagnose.target import resolve
from quorate.kube.times import parse_time
from quorate.model.kubectl import shell_lines


def _table(folder: Path, *rows: str) -> list[Diagnosis]:
    lines = [f"{a:24}{b:8}{c:20}0          9d" for a, b, c in map(str.split, rows)]
    head = f"{'NAME':24}{'READY':8}{'STATUS':20}RESTARTS   AGE"
    (folder / "paste.txt").write_text("\n".join(["$ kubectl get pods -n shop", head, *lines, ""]))
    return list(diagnose_dump([folder], DiagnosisRequest((), "shop"), parse_time(NOW)).diagnoses)


@pytest.mark.parametrize(
    ("other", "is_blamed"),
    [
        ("web-6d4b75cb6d-b9q4z 1/1 Running", False),
        ("web-7f4b75cb6d-b9q4z 1/1 Running", False),
        ("api-6d4b75cb6d-b9q4z 1/1 Running", True),
    ],
)
def test_an_evicted_pod_is_over_once_it_is_replaced(other: str, is_blamed: bool, tmp_path: Path) -> None:
    found = _table(tmp_path, "web-6d4b75cb6d-x7k2p 0/1 Evicted", other)
    assert any(not d.is_ok for d in found) == is_blamed
    assert any(f.cause == "evicted" for d in found for f in d.findings)


def test_the_lowest_members_do_not_tell_the_size_of_a_set(tmp_path: Path) -> None:
    (found,) = _table(tmp_path, "db-0 1/1 Running", "db-1 0/1 CrashLoopBackOff")
    assert found.blast_radius.text() == "1 of the 2 pods that were read are ready, and there may be more"


def _staged(name: str) -> tuple[ScenarioCluster, str]:
    cluster = ScenarioCluster(2)
    return cluster, next(s for s in SCENARIOS if s.cause == name).faulty_variant(cluster)


def _case(cluster: ScenarioCluster, target: str) -> Case:
    evidence, parsed = cluster.evidence(), parse_target([target], NAMESPACE)
    assert parsed is not None
    return Case(evidence, resolve(evidence, parsed)[0])


@pytest.mark.parametrize("cause", ["crash-out-of-memory", "volume-full", "limit-range-refused"])
def test_the_fix_that_is_offered_has_all_its_values(cause: str) -> None:
    case = _case(*_staged(cause))
    finding = diagnose_case(case).findings[0]
    to_set = finding.advice.remedies[0].to_set
    assert to_set
    assert choose(case, finding, {s.partition("=")[0]: s.partition("=")[2] for s in to_set}).steps


def test_a_service_account_that_exists_by_now_is_not_to_be_created() -> None:
    cluster, target = _staged("service-account-missing")
    name = _case(cluster, target).template["spec"]["serviceAccountName"]
    cluster.create("serviceaccounts", "v1", "ServiceAccount", name, None)
    found = diagnose_case(_case(cluster, target))
    assert (found.verdict, shell_lines(found.findings[0].advice.steps)) == ("progressing", ())
