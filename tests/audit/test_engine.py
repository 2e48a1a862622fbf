"""How findings get their severity, and what is simulated only once."""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

import pytest
from tests.audit.auditing import audited, example, manifests

from quorate.audit.api import run_audit
from quorate.audit.engine import AuditResult, audit, combined
from quorate.audit.simulations import WorldSimulator
from quorate.checks.registry import check_named
from quorate.checks.scope import Scope
from quorate.checks.trial import Trial
from quorate.drills.errors import RehearsalError
from quorate.kube import Obj
from quorate.model.finding import Finding, Observed, Proof, Simulated, refuted
from quorate.model.fix import Create, Fix, apply_actions, merge_three

CHECK = check_named("budget-missing")


def etcd(name: str, **spec: object) -> Obj:
    (obj,) = example("budget-missing")
    obj["metadata"]["name"] = obj["spec"]["selector"]["matchLabels"]["app"] = name
    obj["spec"]["template"]["metadata"]["labels"]["app"] = name
    obj["spec"].update(spec)
    return obj


def answer(result: Proof | Exception, trial: Trial) -> Proof:
    if isinstance(result, Exception):
        raise result
    return result


def audited_with(result: Proof | Exception, objects: list[Obj]) -> AuditResult:
    def detect(scope: Scope) -> Iterator[Finding]:
        for workload in scope.workloads:
            yield Finding(
                check=CHECK.id,
                subject=workload.ref,
                field="spec",
                message="wrong",
                evidence=(),
                simulation=partial(answer, result),
                fix=Fix("fix it"),
                workload=workload.ref,
            )

    return audit(manifests(objects), [replace(CHECK, function=detect)], WorldSimulator)


@pytest.mark.parametrize(
    ("result", "severities"),
    [
        (Simulated("harm"), ["error"]),
        (Simulated("perhaps harm", at_most="warning"), ["warning"]),
        (Observed("a fact"), ["warning"]),
        (RehearsalError("never became ready"), ["warning"]),
        (KeyError("spec"), ["warning"]),
        (refuted("no harm"), []),
    ],
)
def test_only_what_was_played_is_an_error(result: Proof | Exception, severities: list[str]) -> None:
    assert [f.severity for f in audited_with(result, [etcd("db")]).findings] == severities


def test_what_may_be_an_error_but_could_not_be_played_is_no_pass() -> None:
    assert audited_with(RehearsalError("never became ready"), [etcd("db")]).exit_code("error") == 2
    assert audited_with(Observed("a fact"), [etcd("db")]).exit_code("error") == 0


def test_what_an_operator_runs_is_no_error_as_the_operator_is_not_simulated() -> None:
    obj = etcd("db")
    obj["metadata"]["ownerReferences"] = [
        {"apiVersion": "x.io/v1", "kind": "Db", "name": "db", "uid": "1", "controller": True}
    ]
    assert [f.severity for f in audited_with(Simulated("harm"), [obj]).findings] == ["warning"]


def test_an_environment_whose_audit_fails_is_named_and_the_others_are_judged() -> None:
    good = replace(manifests([etcd("db")]), environment="prod")
    bad = replace(good, environment="test", translations=None)
    result = run_audit([bad, good], [CHECK], jobs=1)
    assert [f.environments for f in result.findings] == [("prod",)] and result.exit_code("error") == 2
    assert [entry.name for entry in result.not_judged] == ["test"]


def test_one_mistake_of_several_environments_is_one_finding_whatever_the_durations() -> None:
    def result(environment: str, proof: Proof) -> AuditResult:
        own = audited_with(proof, [etcd("db")])
        return replace(own, findings=tuple(replace(f, environments=(environment,)) for f in own.findings))

    milder = Simulated("stops writes for 3s", at_most="warning")
    results = [result("a", Simulated("stops writes for 16s")), result("b", Simulated("for 17s")), result("c", milder)]
    assert [f.environments for f in combined(results).findings] == [("a", "b"), ("c",)]


def test_a_check_that_fails_could_not_tell() -> None:
    def detect(scope: Scope) -> Iterator[Finding]:
        yield from (w.obj["no such field"] for w in scope.workloads)

    result = audit(manifests([etcd("db")]), [replace(CHECK, function=detect)], WorldSimulator)
    assert result.status(CHECK.id) == "unknown" and result.exit_code("error") == 2
    assert [entry.name for entry in result.not_judged] == ["StatefulSet/default/db"] and not result.judged


def test_a_fix_names_no_namespace_if_the_manifest_names_none() -> None:
    (finding,) = audited(manifests([etcd("db")]), CHECK.id).findings
    assert finding.fix.edits[0].new["metadata"] == {"name": "db"} and finding.place == "test.yaml:1"


@pytest.mark.parametrize(
    ("current", "old", "new", "merged"),
    [
        ({"a": 1, "b": 2}, {"a": 1}, {"c": 3}, {"b": 2, "c": 3}),
        ({"x": {"a": 1}}, {}, {"x": {"b": 2}}, {"x": {"a": 1, "b": 2}}),
        ([{"name": "a", "p": 1}], [{"name": "a"}], [{"name": "a", "q": 2}], [{"name": "a", "p": 1, "q": 2}]),
        ([1, 2, 3], [1, 2], [2, 4], [2, 3, 4]),
    ],
)
def test_changes_of_one_object_combine(current: object, old: object, new: object, merged: object) -> None:
    assert merge_three(current, old, new) == merged


def test_a_new_object_is_added() -> None:
    assert [o["metadata"]["name"] for o in apply_actions([etcd("a")], [Create.of(etcd("b"))])] == ["a", "b"]


def test_manifests_do_not_pass_for_backups_and_alerts() -> None:
    result = audited(manifests([etcd("db")]), "backup-missing", "alert-missing", "budgets-overlap")
    assert [result.status(c) for c in ("backup-missing", "alert-missing", "budgets-overlap")] == [
        "skipped",
        "skipped",
        "passed",
    ]
