"""What is ignored needs a reason, and a mistake in a rule ignores nothing."""

from dataclasses import replace
from typing import Any

import pytest
from tests.audit.auditing import cluster, manifests
from tests.audit.results import CHECK, OTHER, PLAYED, budget, finding, result, stateful_set

from quorate.audit.changes import ObjectRef
from quorate.audit.configuration import Configuration, ConfigurationError, parse_configuration
from quorate.audit.finding import Undecided
from quorate.audit.ignoring import ANNOTATION, configured

NONE = Configuration()


def ignoring(rule: str) -> Configuration:
    return parse_configuration(f"audit:\n  ignore:\n  - {{{rule}, reason: a cache}}\n", "c.yaml")


def test_an_annotation_of_the_object_or_its_workload_ignores_only_its_check() -> None:
    given = manifests([stateful_set(annotations={ANNOTATION + CHECK: "a cache"}), budget()])
    found = (finding(), finding(object=ObjectRef.of(budget())), finding(check=OTHER), finding("other"))
    after = configured(result(*found), given, NONE)
    assert after.findings == found[2:] and not after.warnings
    assert [(i.reason, str(i.by)) for i in after.ignored] == [("a cache", "StatefulSet prod/db")] * 2


def test_an_annotation_may_stand_in_the_pod_template() -> None:
    obj = stateful_set()
    obj["spec"]["template"]["metadata"]["annotations"] = {ANNOTATION + CHECK: "a cache"}
    after = configured(result(finding()), cluster([obj]), NONE)
    assert after.status(CHECK) == "ignored" and after.exit_code("note") == 0


@pytest.mark.parametrize(
    ("key", "value", "warning"),
    [
        *((ANNOTATION + CHECK, value, "is refused") for value in ("", " ", None, True, "true")),
        (ANNOTATION + "budget-mising", "a cache", "did you mean budget-missing"),
        ("audit.quorate.dev/ignore", CHECK, "write audit.quorate.dev/ignore.CHECK: REASON"),
    ],
)
def test_a_wrong_annotation_ignores_nothing_and_is_reported(key: str, value: Any, warning: str) -> None:
    after = configured(result(finding()), manifests([stateful_set(annotations={key: value})]), NONE)
    (message,) = after.warnings
    assert after.findings and message.startswith("test.yaml:1: ") and warning in message


@pytest.mark.parametrize(
    ("rule", "applies"),
    [
        (f"check: [{OTHER}, {CHECK}]", True),
        (f"check: {OTHER}", False),
        ("kind: statefulset", True),
        ("kind: Service", False),
        ("namespace: 'pr*'", True),
        ("namespace: pr", False),
        ("name: [x, 'd?']", True),
        ("name: db, namespace: dev", False),
        ("labels: {tier: cache}", True),
        ("labels: {tier: cache, app: x}", False),
    ],
)
def test_a_rule_applies_if_all_its_conditions_hold(rule: str, applies: bool) -> None:
    after = configured(result(finding()), manifests([stateful_set(labels={"tier": "cache"})]), ignoring(rule))
    assert [i.by for i in after.ignored] == ["c.yaml:3"] * applies and len(after.findings) == 1 - applies


@pytest.mark.parametrize(
    ("rule", "code"), [(f"check: {CHECK}", 0), ("namespace: prod", 0), ("name: [db, cache]", 0), ("name: db", 2)]
)
def test_could_not_tell_is_ignored_only_for_all_that_it_concerns(rule: str, code: int) -> None:
    objects = [stateful_set(), stateful_set("cache")]
    before = result(undecided=(Undecided(CHECK, "prod", "forbidden"),), workloads=tuple(map(ObjectRef.of, objects)))
    assert configured(before, cluster(objects), ignoring(rule)).exit_code("error") == code


def test_severities_are_overridden_but_what_does_no_harm_stays_a_note() -> None:
    configuration = parse_configuration(f"audit: {{severity: {{{CHECK}: note, {OTHER}: error}}}}", "c.yaml")
    refuted = finding("b", check=OTHER, severity="note", proof=replace(PLAYED, kind="refuted"))
    after = configured(
        result(finding(), finding("a", check=OTHER, severity="warning"), refuted), manifests([]), configuration
    )
    assert [(f.object.name, f.severity) for f in after.findings] == [("a", "error"), ("db", "note"), ("b", "note")]
    undecided = result(undecided=(Undecided(CHECK, "prod", "forbidden"),))
    assert configured(undecided, manifests([]), configuration).exit_code("error") == 0


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("ignore: []", "1: the file has no field ignore (it may have audit)"),
        ("audit:\n  ignores: []", "2: audit has no field ignores (did you mean ignore?)"),
        ("audit:\n  ignore: {name: db}", "2: ignore must be a list"),
        ("audit:\n  ignore:\n  - budget-missing", "3: a rule must be a mapping"),
        ("audit:\n  ignore:\n  - name: db", "3: a rule needs a reason"),
        ("audit:\n  ignore:\n  - name: db\n    reason: ' '", "4: a rule needs a reason"),
        ("audit:\n  ignore:\n  - reason: x", "3: this rule would ignore everything"),
        ("audit:\n  ignore:\n  - reason: x\n    name:", "4: name must be a text"),
        ("audit:\n  ignore:\n  - reason: x\n    check: []", "4: check must be a text"),
        ("audit:\n  ignore:\n  - reason: x\n    labels: {}", "4: labels must be a mapping of texts"),
        ("audit:\n  ignore:\n  - reason: x\n    check:\n    - budget-missing\n    - zzz", "6: no such check: zzz"),
        ("audit:\n  severity:\n    budget-missing: off", "3: no such severity"),
        ("audit: {}\naudit: {}", '2: key "audit" is written twice'),
        ("audit: {}\n---\naudit: {}", "3: a second document"),
        ("audit:\n\tignore: []", "2: "),
    ],
)
def test_a_mistake_in_the_file_is_named_with_its_line(text: str, error: str) -> None:
    with pytest.raises(ConfigurationError) as raised:
        parse_configuration(text, "c.yaml")
    assert str(raised.value).startswith(f"c.yaml:{error}")


@pytest.mark.parametrize("text", ["", "# nothing yet\n", "audit:\n", "audit:\n  ignore:\n  severity:\n"])
def test_an_empty_file_is_valid(text: str) -> None:
    assert parse_configuration(text, "c.yaml") == NONE
