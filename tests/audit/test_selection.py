"""An audit of named or labeled workloads judges and simulates only those, and hides nothing that concerns them."""

from pathlib import Path
from typing import Any

import pytest
import yaml
from tests.audit.results import budget, stateful_set

from quorate.audit import engine
from quorate.audit.api import AuditResult, audit_input
from quorate.audit.checklist import read_checklist
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.model.finding import Simulated
from quorate.model.target import TargetError

CHECKS = ("budget-missing", "budget-blocks", "class-cannot-grow", "schema")
UNKNOWN_OPERATOR = {"apiVersion": "x.io/v1", "kind": "MongoDB", "metadata": {"name": "m"}, "spec": {"replicas": 3}}


@pytest.fixture(autouse=True)
def simulated(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The names of the objects whose findings were simulated."""
    names: list[str] = []

    def simulate_all(candidates: Any, *_: Any) -> dict[str, Simulated]:
        names.extend(c.finding.subject.name for c in candidates)
        return {c.finding.key: Simulated("harm") for c in candidates}

    monkeypatch.setattr(engine, "simulate_all", simulate_all)
    monkeypatch.chdir(tmp_path)
    Path("k8s").mkdir()
    return names


def given(objects: list[Obj], *names: str, selector: str = "") -> Input:
    Path("k8s/all.yaml").write_text(yaml.safe_dump_all(objects))
    return Input.of(["k8s", *names], selector=selector)


def audited(objects: list[Obj], *names: str, selector: str = "") -> AuditResult:
    return audit_input(given(objects, *names, selector=selector), checks=CHECKS).result


def found(result: AuditResult) -> list[tuple[str, str]]:
    return sorted((f.check, f.subject.name) for f in result.findings)


@pytest.mark.parametrize(("names", "selector"), [(["sts/db"], ""), (["statefulset", "db"], ""), ([], "app=db")])
def test_other_workloads_are_neither_judged_nor_simulated(
    names: list[str], selector: str, simulated: list[str]
) -> None:
    result = audited([stateful_set(), stateful_set("logs"), stateful_set("bus", "dev")], *names, selector=selector)
    assert found(result) == [("budget-missing", "db")] and simulated == ["db"]
    assert [ref.name for ref in result.workloads] == ["db"]


def test_shared_objects_count_only_if_the_workload_uses_them() -> None:
    objects = []
    for name in ("db", "logs"):
        workload, pdb = stateful_set(name), budget(name)
        workload["spec"]["volumeClaimTemplates"][0]["spec"]["storageClassName"] = f"{name}-disks"
        pdb["spec"]["selektor"] = {}
        storage_class = {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "ebs.csi.aws.com"}
        objects += [workload, pdb, storage_class | {"metadata": {"name": f"{name}-disks"}}]
    assert found(audited(objects, "sts/logs")) == [("class-cannot-grow", "logs-disks"), ("schema", "logs")]


def test_a_budget_of_several_workloads_is_reported_for_each() -> None:
    shared = budget("all") | {"spec": {"maxUnavailable": 0, "selector": {}}}
    for name in ("db", "logs"):
        assert found(audited([stateful_set(), stateful_set("logs"), shared], f"sts/{name}")) == [
            ("budget-blocks", "all")
        ]


def test_what_was_not_judged_counts_only_if_it_may_be_selected() -> None:
    objects = [stateful_set(), budget(), UNKNOWN_OPERATOR]
    assert audited(objects, "sts/db").exit_code("error") == 0
    assert audited(objects, "mongodb/m").exit_code("error") == 2
    assert audited(objects, selector="app=db").exit_code("error") == 2
    with pytest.raises(TargetError, match=r"found: statefulset/db.*not judged: MongoDB/m"):
        audited(objects, "sts/bd")


def test_a_malformed_statefulset_is_no_pass() -> None:
    broken = stateful_set("broken")
    del broken["spec"]["selector"]
    result = audit_input(given([broken, stateful_set(), budget()], "sts/broken"), checks=["budget-missing"]).result
    assert result.exit_code("error") == 2 and not result.workloads


def test_a_baseline_keeps_the_workloads_that_were_not_selected() -> None:
    for name in ("db", "logs"):
        selection = given([stateful_set(), stateful_set("logs")], f"sts/{name}")
        audit_input(selection, checks=CHECKS, write_baseline=Path("known.json"))
    result = audit_input(Input.of(["k8s"]), checks=CHECKS, baseline=Path("known.json")).result
    assert not result.findings and len(result.baselined) == 2


def test_the_checklist_follows_the_selection() -> None:
    selection = given([stateful_set(), stateful_set("logs"), UNKNOWN_OPERATOR], "sts/logs")
    checklist = read_checklist("production", selection, None, engine.ignore_progress).checklist
    assert {entry.subject.name for item in checklist.items for entry in item.entries if entry.subject} == {"logs"}
    assert not checklist.not_judged
