"""RBAC rules: what they allow, which rules cover others, and how they are printed."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.rbac import (
    FULL_AUTHORITY,
    break_down_rule,
    compact_rules,
    format_rules,
    rule_allows,
    uncovered_rules,
)


def rule(verbs: str, resources: str = "", groups: str = "core", names: str = "", urls: str = "") -> dict:
    made = {"verbs": verbs.split()}
    if urls:
        return {**made, "nonResourceURLs": urls.split()}
    made |= {"apiGroups": ["" if g == "core" else g for g in groups.split()], "resources": resources.split()}
    return {**made, "resourceNames": names.split()} if names else made


def attributes(verb: str, resource: str = "", name: str = "", group: str = "", path: str = "") -> Attributes:
    plural, _, subresource = resource.partition("/")
    return Attributes(verb, path, group, "v1", plural, subresource, name)


@pytest.mark.parametrize(
    ("held", "wanted", "allowed"),
    [
        (rule("get list", "pods"), attributes("get", "pods"), True),
        (rule("get list", "pods"), attributes("watch", "pods"), False),
        (rule("*", "pods"), attributes("anything", "pods"), True),
        (rule("get", "pods"), attributes("get", "pods/log"), False),
        (rule("get", "pods/log"), attributes("get", "pods/log"), True),
        (rule("get", "pods/log"), attributes("get", "pods"), False),
        (rule("get", "*/log"), attributes("get", "pods/log"), True),
        (rule("get", "*/log"), attributes("get", "log"), False),
        (rule("get", "*"), attributes("get", "pods/log"), True),
        (rule("get", "pods/*"), attributes("get", "pods/log"), False),
        (rule("get", "deployments", "apps"), attributes("get", "deployments"), False),
        (rule("get", "deployments", "*"), attributes("get", "deployments", group="apps"), True),
        (rule("get", "pods", names="a b"), attributes("get", "pods", "b"), True),
        (rule("get", "pods", names="a b"), attributes("get", "pods", "c"), False),
        (rule("list", "pods", names="a"), attributes("list", "pods"), False),
        (rule("get", urls="/healthz"), attributes("get", path="/healthz"), True),
        (rule("get", urls="/healthz"), attributes("get", path="/healthz/ping"), False),
        (rule("get", urls="/healthz/*"), attributes("get", path="/healthz/ping"), True),
        (rule("get", urls="/healthz/*"), attributes("get", path="/healthz"), False),
        (rule("get", urls="*"), attributes("get", path="/anything"), True),
        (rule("*", "*", "*"), attributes("get", path="/anything"), False),
        (rule("get", urls="*"), attributes("get", "pods"), False),
    ],
)
def test_allows(held: dict, wanted: Attributes, allowed: bool) -> None:
    assert rule_allows(held, wanted) is allowed


@pytest.mark.parametrize(
    ("held", "wanted", "lacking"),
    [
        ([rule("get", "pods")], [rule("get", "pods")], []),
        ([rule("get", "pods"), rule("list", "pods")], [rule("get list", "pods")], []),
        (
            [rule("get", "pods")],
            [rule("get list", "pods secrets")],
            [rule("list", "pods"), rule("get list", "secrets")],
        ),
        ([rule("*", "*", "*")], [rule("get", "pods/log", "core apps")], []),
        ([rule("*", "*", "*")], [rule("get", urls="/x")], [rule("get", urls="/x")]),
        ([rule("get", "*/log")], [rule("get", "pods/log")], []),
        ([rule("get", "pods", names="a")], [rule("get", "pods")], [rule("get", "pods")]),
        ([rule("get", "pods")], [rule("get", "pods", names="a")], []),
        ([rule("get", "pods", names="a b")], [rule("get", "pods", names="b c")], [rule("get", "pods", names="c")]),
        ([rule("get", urls="/a/*")], [rule("get", urls="/a/b /a/*")], []),
        ([rule("get list", "pods")], FULL_AUTHORITY, FULL_AUTHORITY),
    ],
)
def test_missing(held: list, wanted: list, lacking: list) -> None:
    assert format_rules(compact_rules(uncovered_rules(held, wanted))) == format_rules(lacking)


def test_rules_are_formatted_as_in_kubernetes() -> None:
    assert format_rules([rule("get list", "pods"), rule("get", urls="/x"), rule("get", "a", "g", names="n")]) == [
        '{APIGroups:[""], Resources:["pods"], Verbs:["get" "list"]}',
        '{APIGroups:["g"], Resources:["a"], ResourceNames:["n"], Verbs:["get"]}',
        '{NonResourceURLs:["/x"], Verbs:["get"]}',
    ]


words = st.lists(st.sampled_from("ab*"), min_size=1, max_size=2, unique=True).map(" ".join)
rules = st.lists(st.builds(rule, words, words, words, st.sampled_from(["", "n", "n m"])), max_size=3)


@given(rules, rules, st.builds(attributes, st.sampled_from("abc"), st.sampled_from("abc"), st.sampled_from(["", "n"])))
def test_covered_rules_allow_the_same_requests(held: list, wanted: list, one: Attributes) -> None:
    if not uncovered_rules(held, wanted) and any(rule_allows(r, one) for r in wanted):
        assert any(rule_allows(r, one) for r in held)


@given(rules)
def test_a_rule_covers_its_single_permissions(some: list) -> None:
    assert uncovered_rules(some, some) == []
    assert uncovered_rules([part for r in some for part in break_down_rule(r)], some) == []
