"""ValidatingAdmissionPolicies and their bindings."""

from typing import Any

import pytest

Obj = dict[str, Any]
MAPS = "/api/v1/namespaces/default/configmaps"
PREFIX = "configmaps \"a\" is forbidden: ValidatingAdmissionPolicy 'rules' with binding 'rules-here' denied request: "


@pytest.mark.parametrize(
    ("validation", "message"),
    [
        ("object.data.k == '1'", None),
        ("object.data.k == '2'", "failed expression: object.data.k == '2'"),
        ({"expression": "false", "message": " no "}, "no"),
        ({"expression": "false", "message": "no", "messageExpression": "'k is ' + object.data.k"}, "k is 1"),
        ({"expression": "false", "message": "no", "messageExpression": "string(object.data.gone)"}, "no"),
        ({"expression": "false", "message": "no", "messageExpression": r"'a\nb'"}, "no"),
        ("object.data.gone == '1'", "expression 'object.data.gone == '1'' resulted in error: no such key: gone"),
        ("oldObject == null && request.operation == 'CREATE' && request.name == 'a'", None),
        ("request.userInfo.username == 'system:admin' && !request.dryRun", None),
        ("namespaceObject.metadata.name == 'default' && namespaceObject.status.phase == 'Active'", None),
        ("has(object.metadata.labels)", "failed expression: has(object.metadata.labels)"),
        ("object.kind == 'ConfigMap' && object.apiVersion == 'v1'", None),
    ],
)
def test_validation_messages(api: Any, validation: Any, message: str | None) -> None:
    made = api.policy(validation)
    assert made["_code"] == 201, made
    response = api.map("a", {"k": "1"})
    if message is None:
        assert response["_code"] == 201, response
        return
    assert (response["_code"], response["reason"], response["message"]) == (422, "Invalid", PREFIX + message)
    assert response["details"] == {
        "name": "a",
        "kind": "configmaps",
        "causes": [{"message": response["message"].split(": ", 1)[1]}],
    }


@pytest.mark.parametrize(("reason", "code"), [("Forbidden", 403), ("RequestEntityTooLarge", 413), ("Invalid", 422)])
def test_reasons(api: Any, reason: str, code: int) -> None:
    api.policy({"expression": "false", "reason": reason})
    response = api.map()
    assert (response["_code"], response["code"], response["reason"]) == (code, code, reason)


def test_variables_are_lazy_and_can_use_previous_ones(api: Any) -> None:
    api.policy(
        "variables.wanted == '1' && variables.both == '1-1'",
        "!has(object.data.k) || variables.wanted != 'x'",
        variables=[
            {"name": "wanted", "expression": "object.data.k"},
            {"name": "both", "expression": "variables.wanted + '-' + variables.wanted"},
            {"name": "broken", "expression": "object.data.gone"},
            {"name": "nothing", "expression": "has(object.data.gone) ? object.data.gone : null"},
        ],
    )
    assert api.map("a", {"k": "1"})["_code"] == 201
    assert "resulted in error: no such key: data" in api.map("b")["message"]
    api.policy(
        "variables.nothing == null",
        name="null",
        variables=[{"name": "nothing", "expression": "has(object.data.gone) ? object.data.gone : null"}],
    )
    assert api.map("c", {"k": "1"})["_code"] == 201


def test_errors_and_conditions_follow_the_failure_policy(api: Any) -> None:
    api.policy("object.data.gone == '1'", failurePolicy="Ignore")
    assert api.map("a", {"k": "1"})["_code"] == 201
    api.policy("false", name="unsure", matchConditions=[{"name": "x", "expression": "object.data.gone == '1'"}])
    response = api.map("b", {"k": "1"})
    assert response["message"].endswith(
        "denied request: expression 'object.data.gone == '1'' resulted in error: no such key: gone"
    )
    api("DELETE", "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings/unsure-here")
    api.policy("false", name="never", matchConditions=[{"name": "x", "expression": "request.name == 'special'"}])
    assert api.map("b", {"k": "1"})["_code"] == 201
    assert api.map("special", {"k": "1"})["_code"] == 422


@pytest.mark.parametrize(
    ("actions", "code", "warnings"),
    [(["Warn"], 201, 1), (["Audit"], 201, 0), (["Warn", "Audit"], 201, 1), (["Deny"], 422, 0)],
)
def test_actions(api: Any, actions: list[str], code: int, warnings: int) -> None:
    api.policy({"expression": "false", "message": "no"}, binding={"validationActions": actions})
    response = api.map()
    assert (response["_code"], len(response["_warnings"])) == (code, warnings)
    if warnings:
        assert response["_warnings"] == [
            "\"Validation failed for ValidatingAdmissionPolicy 'rules' with binding 'rules-here': no\""
        ]


CONFIG = {"apiVersion": "v1", "kind": "ConfigMap"}


NO_PARAMS = "failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction"


@pytest.mark.parametrize(
    ("ref", "message"),
    [
        ({"name": "limits"}, None),
        ({"selector": {"matchLabels": {"for": "policies"}}}, None),
        ({"selector": {"matchLabels": {"for": "nobody"}}}, "*"),
        ({"name": "none", "parameterNotFoundAction": "Deny"}, NO_PARAMS),
        (None, "expression 'object.data.k == params.data.k' resulted in error: no such overload"),
    ],
)
def test_parameters(api: Any, ref: Obj | None, message: str | None) -> None:
    api.map("limits", {"k": "1"}, namespace="kube-system", labels={"for": "policies"})
    if ref is not None:
        ref = {"namespace": "kube-system", "parameterNotFoundAction": "Allow", **ref}
    api.policy("object.data.k == params.data.k", paramKind=CONFIG, binding={"paramRef": ref} if ref else {})
    response = api.map("a", {"k": "2"})
    if message == "*":
        assert response["_code"] == 201
        return
    assert response["_code"] == 422, response
    assert response["message"] == PREFIX + (message or "failed expression: object.data.k == params.data.k")
    assert api.map("b", {"k": "1"})["_code"] == (201 if message is None else 422)


def test_namespaced_parameters_come_from_the_objects_namespace(api: Any) -> None:
    api.map("limits", {"k": "1"})
    api.policy(
        "object.metadata.name == 'limits' || object.data.k == params.data.k",
        paramKind=CONFIG,
        binding={"paramRef": {"name": "limits", "parameterNotFoundAction": "Deny"}},
    )
    assert api.map("a", {"k": "1"})["_code"] == 201
    assert api.map("b", {"k": "2"})["_code"] == 422
    assert "no params found" in api.map("b", {"k": "2"}, namespace="kube-system")["message"]


def test_bindings_narrow_the_match_of_a_policy(api: Any) -> None:
    here = {"matchResources": {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "default"}}}}
    api.policy("false", binding=here)
    assert api.map()["_code"] == 422
    assert api.map(namespace="kube-system")["_code"] == 201


def test_excluded_rules_and_resource_names(api: Any) -> None:
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}
    api.policy(
        "false",
        matchConstraints={"resourceRules": [rule], "excludeResourceRules": [{**rule, "resourceNames": ["fine"]}]},
    )
    assert api.map("fine")["_code"] == 201 and api.map("other")["_code"] == 422


def test_deletions_are_validated_as_well(api: Any) -> None:
    api.map("a")
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["DELETE"], "resources": ["configmaps"]}
    api.policy("object == null && oldObject.metadata.name != 'a'", matchConstraints={"resourceRules": [rule]})
    assert api("DELETE", f"{MAPS}/a")["_code"] == 422


def test_policies_apply_in_a_forked_world(api: Any) -> None:
    api.policy("false")
    api.map()
    assert type(api)(api.world.fork()).map()["_code"] == 422


def test_configuration_defaults(api: Any) -> None:
    spec = api.policy("true")["spec"]
    assert spec["failurePolicy"] == "Fail"
    assert spec["matchConstraints"]["matchPolicy"] == "Equivalent"
    assert spec["matchConstraints"]["namespaceSelector"] == {}
    assert spec["matchConstraints"]["resourceRules"][0]["scope"] == "*"
