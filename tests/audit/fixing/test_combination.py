"""Which fixes are written together. The audits here are rules on the numbers of one object, so that nothing is simulated."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace

import pytest
from tests.audit.auditing import example, manifests

from quorate.audit.engine import AuditResult
from quorate.audit.fixing import combination as regressions
from quorate.audit.fixing.combination import AuditedTexts, Combination, Combiner, FixFilter, summary
from quorate.audit.fixing.file_changes import why_without_file, with_fixes
from quorate.audit.simulations import WorldSimulator
from quorate.drills.drill_file import drill_named
from quorate.kube import Obj
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding, Severity, Simulated
from quorate.model.fix import Create, Edit, Fix, ObjectRef, edit, edit_container, merge_three
from quorate.report.document import Document
from quorate.report.terminal import render
from quorate.sources.manifests.reader import evidence_of, manifests_in

TEXT = "apiVersion: v1\nkind: Service\nmetadata: {name: db}\nspec: {a: 0, b: 0, c: 0}\n"
DB = ObjectRef("Service", "default", "db")
Rules = Callable[[Obj], Iterator[tuple[str, Severity, Obj | None]]]
"""(spec) -> (check, severity, the patch of the spec that fixes it)."""


def finding(check: str, *changes: Edit, severity: Severity = "error") -> Finding:
    proof = Simulated("", fix_helps=True)
    return Finding(
        check=check,
        subject=DB,
        field="spec",
        message="wrong",
        evidence=(),
        proof=proof,
        fix=Fix("correct it", changes),
        severity=severity,
    )


def combined(
    rules: Rules, is_worse: Callable[[Obj], bool] = lambda spec: False, with_notes: bool = False, **known: Severity
) -> Combination:
    def audit_texts(texts: Mapping[str, str], others: Sequence[str] = ()) -> AuditedTexts:
        if others:
            return AuditedTexts(texts, [], [])
        given = evidence_of(manifests_in(texts["db.yaml"], "db.yaml"), "db.yaml")
        obj = given.manifests[0].obj
        findings = (
            finding(
                check, *([replace(edit(obj, {"spec": patch}), place="db.yaml:1")] if patch else []), severity=severity
            )
            for check, severity, patch in rules(obj["spec"])
        )
        return AuditedTexts(texts, [given], [AuditResult("manifests", "db.yaml", tuple(findings))])

    def worse_drill(before: Evidence, after: Evidence) -> str:
        return "a drill is worse" if is_worse(after.manifests[0].obj["spec"]) else ""

    baseline = {finding(check).key: severity for check, severity in known.items()}
    return Combiner(
        audit_texts({"db.yaml": TEXT}), FixFilter(baseline, with_notes), lambda _: TEXT, audit_texts, worse_drill
    ).combine()


def zeros(spec: Obj) -> Iterator[tuple[str, Severity, Obj | None]]:
    return ((key, "error", {key: 1}) for key, value in spec.items() if not value)


def outcome(combination: Combination) -> tuple[str, dict[str, str]]:
    spec = combination.after.texts["db.yaml"].partition("spec: ")[2].strip()
    return spec, {f.check: reason for f, reason in combination.refused}


def test_several_fixes_of_one_object_combine() -> None:
    assert outcome(combined(zeros)) == ("{a: 1, b: 1, c: 1}", {})


def test_a_finding_of_the_baseline_stays() -> None:
    assert outcome(combined(zeros, b="error")) == ("{a: 1, b: 0, c: 1}", {})


def test_a_note_is_fixed_only_on_request() -> None:
    def notes(spec: Obj) -> Iterator[tuple[str, Severity, Obj | None]]:
        return ((check, "note", patch) for check, _, patch in zeros(spec))

    spec, refused = outcome(combined(notes))
    assert spec == "{a: 0, b: 0, c: 0}" and "--fix --check a" in refused["a"]
    assert outcome(combined(notes, with_notes=True)) == ("{a: 1, b: 1, c: 1}", {})


def test_of_two_fixes_that_make_a_drill_worse_together_one_is_left_out() -> None:
    combination = combined(zeros, lambda spec: spec["a"] and spec["c"])
    assert outcome(combination) == ("{a: 1, b: 1, c: 0}", {"c": "with the fix a drill is worse"})
    assert "not fixed: c in service/db\n  with the fix a drill is worse" in render(
        Document("", summary(combination, is_written=True)), 80
    )


def test_a_fix_that_does_not_end_its_finding_is_left_out() -> None:
    spec, refused = outcome(combined(lambda spec: iter([("a", "error", {"a": 1})])))
    assert spec == "{a: 0, b: 0, c: 0}" and "still finds a" in refused["a"]


@pytest.mark.parametrize(
    ("severity", "patch", "spec"),
    [
        ("warning", None, "{a: 0, b: 0, c: 0}"),
        ("note", None, "{a: 1, b: 0, c: 0}"),
        ("warning", {"b": 1}, "{a: 1, b: 1, c: 0}"),
    ],
)
def test_a_new_warning_prevents_a_fix_unless_it_is_fixed_too(severity: Severity, patch: Obj | None, spec: str) -> None:
    def rules(spec: Obj) -> Iterator[tuple[str, Severity, Obj | None]]:
        if not spec["b"]:
            yield ("hidden", severity, patch) if spec["a"] else ("a", "error", {"a": 1})

    assert outcome(combined(rules))[0] == spec


def test_a_fix_is_tried_again_when_another_has_made_it_safe() -> None:
    assert outcome(combined(zeros, lambda spec: (spec["a"] and not spec["b"]) or spec["c"]))[0] == "{a: 1, b: 1, c: 0}"


def test_a_fix_of_an_immutable_field_says_so() -> None:
    combination = combined(zeros)
    fixed = replace(
        combination.fixed[0],
        fix=Fix(
            "rename it",
            (Create.of({"kind": "StatefulSet", "metadata": {}}),),
            risk="it costs",
            immutable="spec.serviceName",
        ),
    )
    text = render(Document("", summary(replace(combination, fixed=(fixed,)), is_written=False)), 200)
    assert all(part in text for part in ("would fix", "it costs", "spec.serviceName is immutable", "quorate resize"))


def test_objects_of_one_name_in_a_list_are_told_apart() -> None:
    item = "- {apiVersion: v1, kind: Service, metadata: {name: db%s}, spec: {a: 0}}\n"
    text = "kind: List\nitems:\n" + item % ", namespace: prod" + item % ""
    given = evidence_of(manifests_in(text, "db.yaml"), "db.yaml")
    change = replace(edit(given.manifests[1].obj, {"spec": {"a": 1}}), place="db.yaml:1")
    fixed = with_fixes(lambda _: text, [(finding("a", change), given)])["db.yaml"]
    assert [m.obj["spec"]["a"] for m in manifests_in(fixed)] == [0, 1]


def test_two_changes_of_one_claim_template_make_no_second_one() -> None:
    old, larger, named = ([{"metadata": {"name": "data"}, "spec": spec}] for spec in ({}, {"size": 2}, {"class": "a"}))
    assert merge_three(larger, old, named) == [{"metadata": {"name": "data"}, "spec": {"size": 2, "class": "a"}}]
    assert merge_three([{"a": 1}], [{}], [{"b": 2}]) == [{"a": 1, "b": 2}]


@pytest.mark.parametrize(
    ("kind", "place", "advice"),
    [
        ("manifests", "<stdin>:3", "standard input"),
        ("manifests", "shop/charts/db/templates/set.yaml", "rendered from shop/charts/db/templates/set.yaml"),
        ("dump", "", "a dump"),
        ("cluster", "", "never changes"),
    ],
)
def test_what_has_no_file_is_named_with_what_to_use_instead(kind: str, place: str, advice: str) -> None:
    given = replace(manifests([]), kind=kind)
    reason = why_without_file(finding("a", Create(ObjectRef("Service", "", "a"), {}, place)), given)
    assert reason.startswith("service/db ") and advice in reason


def test_the_drills_show_a_change_that_does_harm(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(regressions, "default_drills", lambda: [drill_named("rolling-update")])
    (etcd,) = example("budget-missing")
    without_probe = edit_container(etcd, "etcd", {"readinessProbe": None}).new
    invalid = apply_merge_patch(etcd, {"spec": {"podManagementPolicy": "None"}})

    def worse(before: Obj, after: Obj) -> str:
        return regressions.worse_drill(manifests([before]), manifests([after]), WorldSimulator, map)

    assert "rolling-update of etcd would go from pass to fail" in worse(etcd, without_probe)
    assert "would not start" in worse(etcd, invalid)
    assert worse(invalid, without_probe) == ""


def test_some_fixes_are_written_only_if_their_check_is_named_or_never() -> None:
    on_request, advice = (replace(finding("a"), fix=Fix("correct it", written=w)) for w in ("if named", "never"))
    assert "use --fix --check a to apply it" in FixFilter({}, with_notes=True).objection(on_request)
    assert not FixFilter({}, are_named=True).objection(on_request)
    assert FixFilter({}, with_notes=True, are_named=True).objection(advice)
