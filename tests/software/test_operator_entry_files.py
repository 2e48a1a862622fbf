"""The built-in files of operators make of the resources in operators.yaml what their operators would."""

from functools import reduce
from pathlib import Path

import pytest
import yaml

from quorate.checks.registry import check_named
from quorate.checks.scope import AuditedWorkload, scopes_of
from quorate.kube import Obj
from quorate.kube.config import ConfigError
from quorate.kube.selectors import matches
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.manifests import Manifest
from quorate.model.operators.fixes import for_resource
from quorate.software.operator_entry import parse
from quorate.sources.manifests.reader import evidence_of

CASES = yaml.safe_load(Path(__file__).with_name("operators.yaml").read_text())
CHECKS = (
    *("budget-missing", "budget-blocks", "budget-selects-nothing", "spread-missing", "spread-selects-nothing"),
    *("retention-deletes", "bootstrap-deadlock", "parallel-start", "on-delete-drift", "operator-setting"),
)


def evidence_for(case: Obj) -> Evidence:
    kind, _, api_version = case["resource"].partition(".")
    obj = {"apiVersion": api_version, "kind": kind, "metadata": {"name": "a"}, "spec": case["spec"]}
    return evidence_of([Manifest(f"a.yaml:{i}", one) for i, one in enumerate((obj, *case.get("beside", ())), 1)])


def summary(workload: AuditedWorkload, evidence: Evidence) -> str:
    claims = [*workload.obj["spec"].get("volumeClaimTemplates", ()), *evidence.list("persistentvolumeclaims")]
    sizes = (claim["spec"]["resources"]["requests"]["storage"] for claim in claims)
    assert matches(workload.obj["spec"]["selector"], workload.pod_labels)
    assert workload.application is not None
    return " ".join((str(workload.replicas), workload.recognised.software.id, *sizes))


def limit(budget: Obj) -> str:
    return " ".join(f"{key[:3]} {value}" for key, value in budget["spec"].items() if key[:3] in ("min", "max"))


def sets_field(finding: Finding, field: str) -> bool:
    patches = (edit.body for edit in finding.fix.edits if edit.old is not None)
    return any(reduce(lambda tree, key: tree.get(key, {}), ["spec", *field.split(".")], patch) for patch in patches)


@pytest.mark.parametrize("case", CASES, ids=lambda case: case["resource"].partition(".")[0])
def test_what_is_made_and_found(case: Obj) -> None:
    evidence = evidence_for(case)
    if "refused" in case:
        (refused,) = evidence.not_judged
        assert case["refused"] in refused.reason
        return
    assert not evidence.not_judged
    scope = scopes_of(evidence)[0]
    assert {w.name: summary(w, evidence) for w in scope.workloads} == case.get("sets", {})
    budgets = evidence.list("poddisruptionbudgets.policy")
    assert {budget["metadata"]["name"]: limit(budget) for budget in budgets} == case.get("budgets", {})

    found = [for_resource(f, evidence.translations) for id in CHECKS for f in check_named(id).detect(scope)]
    expected = [text.partition(": ") for text in case.get("findings", ())]
    assert {f.check for f in found} == {*(check for check, _, _ in expected), *case.get("fixes", ())}
    for check, _, words in expected:
        assert any(f.check == check and words in f.message for f in found)
    for check, field in case.get("fixes", {}).items():
        assert any(f.check == check and sets_field(f, field) for f in found)


FIRST = (
    b"{name: x, version: '1', source: s, group: g, kind: A, versions: [v1], sets: [], variables: {a: 1, b: 2}}\n---\n"
)


def test_a_document_may_be_a_patch_of_an_earlier_one() -> None:
    first, second = parse("f.yaml", FIRST + b"{like: A, kind: B, variables: {a: 3}}")
    assert (first.variables, second.variables) == ({"a": 1, "b": 2}, {"a": 3, "b": 2})
    assert (second.group, second.kind) == ("g", "B")
    with pytest.raises(ConfigError, match=r"f\.yaml:3: like: no earlier document"):
        parse("f.yaml", FIRST + b"{like: C, kind: B}")
