"""CustomResourceDefinitions: validation, establishment, served versions, deletion."""

import sys
from pathlib import Path
from typing import Any

import pytest

sys.path.insert(0, str(Path(__file__).parent))
from conftest import CRDS, WIDGETS, Api, spec_of
from quorate.kube.clock import MINUTE, SECOND

AT = "spec.validation.openAPIV3Schema"
OPEN: dict[str, Any] = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}


def causes(response: dict[str, Any]) -> list[str]:
    assert response["_code"] == 422
    return [f"{c['field']}: {c['message']}" for c in response["details"]["causes"]]


@pytest.mark.parametrize(
    ("properties", "expected"),
    [
        ({"a": {}}, ["properties[a].type: Required value: must not be empty for specified object fields"]),
        ({"a": {"type": "array"}}, ["properties[a].items: Required value: must be specified"]),
        (
            {"a": {"type": "array", "items": {}}},
            ["properties[a].items.type: Required value: must not be empty for specified array items"],
        ),
        (
            {"a": {"type": "text"}},
            [
                'properties[a].type: Unsupported value: "text": supported values: "array", "boolean", "integer", '
                '"number", "object", "string"'
            ],
        ),
        (
            {"a": {"type": "string", "anyOf": [{"type": "string"}]}},
            ["properties[a].anyOf[0].type: Forbidden: must be empty to be structural"],
        ),
        (
            {"a": {"type": "object", "not": {"properties": {"b": {"minLength": 1}}}}},
            [
                f"properties[a].properties[b]: Required value: because it is defined in {AT}.properties[a].not.properties[b]"
            ],
        ),
        (
            {"a": {"type": "string", "pattern": "["}},
            [
                'properties[a].pattern: Invalid value: "[": must be a valid regular expression, but isn\'t: error parsing '
                "regexp: missing closing ]: `[`"
            ],
        ),
        (
            {"a": {"type": "integer", "default": "x"}},
            ['properties[a].default: Invalid value: "string":  in body must be of type integer: "string"'],
        ),
        (
            {"a": {"type": "object", "default": {"b": 1}}},
            ['properties[a].default: Invalid value: {"b":1}: must not have unknown fields'],
        ),
        (
            {"metadata": {"type": "object", "properties": {"labels": {"type": "object"}}}},
            [
                "properties[metadata]: Forbidden: must not specify anything other than name and generateName, but metadata is "
                "implicitly specified"
            ],
        ),
        (
            {
                "a": {
                    "type": "object",
                    "properties": {"b": {"type": "string"}},
                    "additionalProperties": {"type": "string"},
                }
            },
            ["properties[a].additionalProperties: Forbidden: additionalProperties and properties are mutual exclusive"],
        ),
        (
            {"a": {"type": "array", "items": {"type": "string"}, "x-kubernetes-list-type": "map"}},
            [
                "properties[a].x-kubernetes-list-map-keys: Required value: must not be empty if x-kubernetes-list-type is map",
                'properties[a].items.type: Invalid value: "string": must be object if parent array\'s '
                "x-kubernetes-list-type is map",
            ],
        ),
        (
            {"a": {"type": "string", "x-kubernetes-list-type": "set"}},
            ['properties[a].type: Invalid value: "string": must be array if x-kubernetes-list-type is specified'],
        ),
        (
            {"a": {"type": "object", "x-kubernetes-embedded-resource": True}},
            [
                "properties[a].properties: Required value: must not be empty if x-kubernetes-embedded-resource is true "
                "without x-kubernetes-preserve-unknown-fields"
            ],
        ),
        (
            {"a": {"type": "array", "items": {"type": "string"}, "uniqueItems": True}},
            [
                "properties[a].uniqueItems: Forbidden: uniqueItems cannot be set to true since the runtime complexity "
                "becomes quadratic"
            ],
        ),
    ],
)
def test_invalid_schemas(api: Api, properties: Any, expected: list[str]) -> None:
    response = api.declare({"type": "object", "properties": properties})
    assert causes(response) == [f"{AT}.{text}" for text in expected]


def test_errors_name_the_schema_of_their_version(api: Api) -> None:
    versions = [
        {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}},
        {"name": "v2", "served": True, "storage": False, "schema": {"openAPIV3Schema": {"type": "string"}}},
    ]
    found = causes(api.declare(versions=versions))
    assert found == [
        'spec.versions[1].schema.openAPIV3Schema.type: Invalid value: "string": must be object at the root'
    ]


def test_exactly_one_storage_version(api: Api) -> None:
    [first, *_] = causes(api.declare(OPEN, storage=False))
    assert first == (
        'spec.versions: Invalid value: [{"Name":"v1","Served":true,"Storage":false,"Deprecated":false,'
        '"DeprecationWarning":null,"Schema":null,"Subresources":null,"AdditionalPrinterColumns":null,'
        '"SelectableFields":null}]: must have exactly one version marked as storage version'
    )


def test_metadata_name_is_plural_and_group(api: Api) -> None:
    response = api(
        "POST",
        CRDS,
        {
            "apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition",
            "metadata": {"name": "x.ex.io"},
            "spec": {
                "group": "ex.io",
                "scope": "Any",
                "names": {"plural": "widgets", "kind": "Widget"},
                "versions": [{"name": "v1", "served": True, "storage": True}],
            },
        },
    )
    assert causes(response) == [
        'metadata.name: Invalid value: "x.ex.io": must be spec.names.plural+"."+spec.group',
        'spec.scope: Unsupported value: "Any": supported values: "Cluster", "Namespaced"',
        "spec.versions[0].schema.openAPIV3Schema: Required value",
    ]


def test_invalid_subresources_and_columns(api: Api) -> None:
    response = api.declare(
        OPEN,
        subresources={"scale": {"specReplicasPath": "spec.n", "statusReplicasPath": ".spec.n"}},
        additionalPrinterColumns=[{"name": "A", "type": "text", "jsonPath": ".a"}],
        selectableFields=[{"jsonPath": ".spec.a"}],
    )
    assert causes(response) == [
        'spec.subresources.scale.specReplicasPath: Invalid value: "spec.n": must be a simple json path starting with .',
        'spec.subresources.scale.statusReplicasPath: Invalid value: ".spec.n": should be a json path under .status',
        'spec.additionalPrinterColumns[0].type: Invalid value: "text": must be one of boolean,date,integer,number,string',
        'spec.selectableFields[0].jsonPath: Invalid value: ".spec.a": is an invalid path: does not refer to a valid field',
    ]


def status_of(api: Api, name: str = "widgets.ex.io") -> dict[str, Any]:
    found: dict[str, Any] = api("GET", f"{CRDS}/{name}")["status"]
    return found


def conditions(api: Api, name: str = "widgets.ex.io") -> dict[str, tuple[str, str, str]]:
    found = status_of(api, name)["conditions"]
    return {c["type"]: (c["status"], c["reason"], c["message"]) for c in found}


def test_a_new_definition_is_established_and_served(api: Api) -> None:
    made = api.declare(OPEN)
    assert made["status"] == {"conditions": None, "acceptedNames": {"plural": "", "kind": ""}, "storedVersions": ["v1"]}
    assert made["spec"]["names"] == {
        "plural": "widgets",
        "singular": "widget",
        "kind": "Widget",
        "listKind": "WidgetList",
    }
    assert made["spec"]["conversion"] == {"strategy": "None"}
    assert conditions(api) == {
        "NamesAccepted": ("True", "NoConflicts", "no conflicts found"),
        "Established": ("True", "InitialNamesAccepted", "the initial names have been accepted"),
    }
    assert status_of(api)["acceptedNames"] == made["spec"]["names"]
    resources = api("GET", "/apis/ex.io/v1")["resources"]
    assert [r["name"] for r in resources] == ["widgets"]
    assert "/apis/ex.io/v1/namespaces/{namespace}/widgets/{name}" in api("GET", "/openapi/v3/apis/ex.io/v1")["paths"]


def test_name_conflicts(api: Api) -> None:
    api.declare(OPEN)
    api.declare(OPEN, plural="gadgets", names={"shortNames": ["widget"]})
    assert conditions(api, "gadgets.ex.io") == {
        "NamesAccepted": ("False", "ListKindConflict", '"WidgetList" is already in use'),
        "Established": ("False", "NotAccepted", "not all names are accepted"),
    }
    assert api("GET", "/apis/ex.io/v1/gadgets")["_code"] == 404
    api("DELETE", f"{CRDS}/widgets.ex.io")
    api.world.run_for(SECOND)
    assert conditions(api, "gadgets.ex.io")["Established"][0] == "True"
    assert api("GET", "/apis/ex.io/v1/gadgets")["_code"] == 200


def test_a_scale_brings_no_status_subresource(api: Api) -> None:
    scale = {"specReplicasPath": ".spec.n", "statusReplicasPath": ".status.n"}
    made = api.declare(OPEN, subresources={"scale": scale})
    assert made["spec"]["versions"][0]["subresources"] == {"scale": scale}
    api.make(name="a", status={"n": 1})
    assert api("GET", f"{WIDGETS}/a")["status"] == {"n": 1}
    for subresource in ("status", "other"):
        assert api("GET", f"{WIDGETS}/a/{subresource}")["message"] == 'widgets.ex.io "a" not found'


def test_deletion_waits_for_the_objects(api: Api) -> None:
    api.declare(OPEN)
    api.make(metadata={"name": "a", "finalizers": ["ex.io/hold"]})
    api.make(name="b")
    going = api("DELETE", f"{CRDS}/widgets.ex.io")
    assert going["metadata"]["finalizers"] == ["customresourcecleanup.apiextensions.k8s.io"]
    assert going["status"]["conditions"][-1]["reason"] == "InstanceDeletionPending"
    assert conditions(api)["Terminating"][:2] == ("True", "InstanceDeletionInProgress")
    assert [o["metadata"]["name"] for o in api("GET", WIDGETS)["items"]] == ["a"]
    response = api.make(name="c")
    assert (response["_code"], response["message"]) == (
        403,
        'widgets.ex.io "c" is forbidden: create not allowed while custom resource definition is terminating',
    )
    api.world.run_for(2 * MINUTE)
    assert conditions(api)["Terminating"][1] == "InstanceDeletionCheck"
    api.merge(f"{WIDGETS}/a", {"metadata": {"finalizers": None}})
    api.world.run_for(SECOND)
    assert api("GET", f"{CRDS}/widgets.ex.io")["_code"] == 404
    assert api("GET", WIDGETS)["_code"] == 404
    assert api("GET", "/apis/ex.io")["_code"] == 404


def test_immutable_fields_of_an_established_definition(api: Api) -> None:
    api.declare(OPEN)
    response = api.merge(f"{CRDS}/widgets.ex.io", {"spec": {"scope": "Cluster", "names": {"kind": "Other"}}})
    assert causes(response) == [
        'spec.scope: Invalid value: "Cluster": field is immutable',
        'spec.names.kind: Invalid value: "Other": field is immutable',
    ]


def two_versions(storage: str) -> list[dict[str, Any]]:
    def version(name: str, **properties: Any) -> dict[str, Any]:
        schema = {"openAPIV3Schema": spec_of({"a": {"type": "string"}, **properties})}
        return {"name": name, "served": True, "storage": name == storage, "schema": schema}

    return [version("v1", b={"type": "integer", "default": 3}), version("v2", c={"type": "string", "default": "x"})]


def test_every_version_serves_every_object(api: Api) -> None:
    api.declare(versions=two_versions("v1"))
    made = api.make({"a": "1", "c": "y"}, version="v2")
    assert (made["apiVersion"], made["spec"]) == ("ex.io/v2", {"a": "1", "c": "y"})
    kept = api.world.get("widgets.ex.io", "default", "a")
    assert kept is not None and kept["apiVersion"] == "ex.io/v1"
    assert api("GET", WIDGETS + "/a")["spec"] == {"a": "1", "b": 3}
    [listed] = api("GET", "/apis/ex.io/v2/widgets")["items"]
    assert (listed["apiVersion"], listed["spec"]) == ("ex.io/v2", {"a": "1", "c": "y"})
    groups = api("GET", "/apis/ex.io")
    assert [v["version"] for v in groups["versions"]] == ["v2", "v1"]


def test_a_stored_version_cannot_be_removed(api: Api) -> None:
    api.declare(versions=two_versions("v1"))
    at = f"{CRDS}/widgets.ex.io"
    assert api.merge(at, {"spec": {"versions": two_versions("v2")}})["status"]["storedVersions"] == ["v1", "v2"]
    [cause] = causes(api.merge(at, {"spec": {"versions": two_versions("v2")[1:]}}))
    assert cause.startswith(
        'status.storedVersions[0]: Invalid value: "v1": missing from spec.versions; v1 was previously'
    )
    api.merge(f"{at}/status", {"status": {"storedVersions": ["v2"]}})
    assert api.merge(at, {"spec": {"versions": two_versions("v2")[1:]}})["_code"] == 200
    assert api("GET", WIDGETS)["_code"] == 404


def test_a_deprecated_version_warns(api: Api) -> None:
    api.declare(OPEN, deprecated=True)
    assert api("GET", WIDGETS)["_warnings"] == ['"ex.io/v1 Widget is deprecated"']


def test_unknown_formats_warn_once(api: Api) -> None:
    def schema(*formats: str) -> dict[str, Any]:
        texts = {f"t{i}": {"type": "string", "format": name} for i, name in enumerate(formats)}
        inner = {"type": "array", "items": {"type": "object", "properties": texts}}
        return {"type": "object", "properties": {"spec": {"type": "object", "properties": {"list": inner}}}}

    made = api.declare(schema("date-time", "k8s-short-name", "ip", "ip"))
    assert (made["_code"], made["_warnings"]) == (201, ['"unrecognized format \\"ip\\""'])
    versions = [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema("ip", "path")}}]
    changed = api.merge(f"{CRDS}/widgets.ex.io", {"spec": {"versions": versions}})
    assert (changed["_code"], changed["_warnings"]) == (200, ['"unrecognized format \\"path\\""'])


@pytest.mark.parametrize(
    ("conversion", "expected"),
    [
        ({"strategy": "Foo"}, ['strategy: Unsupported value: "Foo": supported values: "None", "Webhook"']),
        (
            {"strategy": "Webhook"},
            [
                "webhookClientConfig: Required value: required when strategy is set to Webhook",
                "conversionReviewVersions: Required value",
            ],
        ),
        (
            {"strategy": "None", "webhook": {"clientConfig": {"url": "https://a"}, "conversionReviewVersions": ["v1"]}},
            [
                "webhookClientConfig: Forbidden: should not be set when strategy is not set to Webhook",
                "conversionReviewVersions: Forbidden: should not be set when strategy is not set to Webhook",
            ],
        ),
        (
            {
                "strategy": "Webhook",
                "webhook": {"clientConfig": {"url": "http://a"}, "conversionReviewVersions": ["v3", "v3"]},
            },
            [
                "webhookClientConfig.url: Invalid value: \"http\": 'https' is the only allowed URL scheme; desired format: "
                "https://host[/path]",
                'conversionReviewVersions[1]: Invalid value: "v3": duplicate version',
                'conversionReviewVersions: Invalid value: ["v3","v3"]: must include at least one of v1, v1beta1',
            ],
        ),
        (
            {
                "strategy": "Webhook",
                "webhook": {"clientConfig": {"service": {"name": "a"}}, "conversionReviewVersions": ["v1"]},
            },
            ["webhookClientConfig.service.name: Required value: service name is required"],
        ),
    ],
)
def test_invalid_conversions(api: Api, conversion: dict[str, Any], expected: list[str]) -> None:
    api.declare(versions=two_versions("v1"))
    response = api.merge(f"{CRDS}/widgets.ex.io", {"spec": {"conversion": conversion}})
    assert causes(response) == [f"spec.conversion.{line}" for line in expected]


def test_conversion_webhooks_are_not_supported(api: Api) -> None:
    api.declare(versions=two_versions("v1"))
    webhook = {"clientConfig": {"url": "https://a.b/c"}, "conversionReviewVersions": ["v1"]}
    at = f"{CRDS}/widgets.ex.io"
    assert api.merge(at, {"spec": {"conversion": {"strategy": "Webhook", "webhook": webhook}}})["_code"] == 200
    assert api.make({"a": "1"})["_code"] == 201
    response = api("GET", "/apis/ex.io/v2/namespaces/default/widgets/a")
    assert response["_code"] == 500
    assert "conversion webhooks are not supported; use the storage version ex.io/v1" in response["message"]


def test_a_forked_world_serves_the_same_resources(api: Api) -> None:
    api.declare(OPEN)
    api.make({"n": 1})
    other = Api(api.world.fork())
    assert other("GET", f"{WIDGETS}/a")["spec"] == {"n": 1}
    other("DELETE", f"{CRDS}/widgets.ex.io")
    other.world.run_for(SECOND)
    assert other("GET", WIDGETS)["_code"] == 404
    assert api("GET", WIDGETS)["_code"] == 200


def test_a_restored_store_serves_its_definitions(api: Api) -> None:
    from quorate.simulator.world import WorldConfig, create_world

    api.declare(OPEN)
    api.make({"n": 1})
    again = Api(create_world(seed=2, config=WorldConfig(nodes=0, watch_cache_size=100), store=api.world.store))
    assert again("GET", f"{WIDGETS}/a")["spec"] == {"n": 1}


def test_owner_references_of_custom_objects(api: Api) -> None:
    api.declare(OPEN)
    owner = api.make()
    ref = {"apiVersion": "ex.io/v1", "kind": "Widget", "name": "a", "uid": owner["metadata"]["uid"]}
    api(
        "POST",
        "/api/v1/namespaces/default/configmaps",
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c", "ownerReferences": [ref]}},
    )
    api.make(metadata={"name": "b", "ownerReferences": [ref]})
    api("DELETE", f"{WIDGETS}/a")
    api.world.run_for(5 * SECOND)
    assert api("GET", "/api/v1/namespaces/default/configmaps/c")["_code"] == 404
    assert api("GET", f"{WIDGETS}/b")["_code"] == 404


def test_selectable_fields_shared_by_versions_with_different_schemas(api: Api) -> None:
    text = {"type": "string"}
    shared = {"served": True, "selectableFields": [{"jsonPath": ".spec.a"}]}
    found = api.declare(
        versions=[
            {"name": "v1", "storage": True, "schema": {"openAPIV3Schema": spec_of({"a": text, "b": text})}, **shared},
            {"name": "v2", "storage": False, "schema": {"openAPIV3Schema": spec_of({"a": text})}, **shared},
        ]
    )
    assert [c["message"] for c in found["details"]["causes"]] == [
        'Invalid value: "": may only be set when validations.schema is included'
    ]


def test_selectable_fields_of_one_of_two_equal_versions(api: Api) -> None:
    version = {"served": True, "schema": {"openAPIV3Schema": spec_of({"a": {"type": "string"}})}}
    found = api.declare(
        versions=[
            {"name": "v1", "storage": True, **version, "selectableFields": [{"jsonPath": ".spec.a"}]},
            {"name": "v2", "storage": False, **version},
        ]
    )
    assert causes(found) == [
        'spec.versions[0].selectableFields: Invalid value: "": may only be set when `version.schema.openAPIV3Schema` is not '
        "included"
    ]


def test_what_definitions_that_preserve_unknown_fields_cannot_have(api: Api) -> None:
    at = "spec.preserveUnknownFields: Invalid value: true"
    response = api(
        "POST",
        CRDS,
        {
            "apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition",
            "metadata": {"name": "widgets.ex.io"},
            "spec": {
                "group": "ex.io",
                "scope": "Cluster",
                "names": {"plural": "widgets", "kind": "Widget"},
                "preserveUnknownFields": True,
                "versions": [
                    {
                        "name": "v1",
                        "served": True,
                        "storage": True,
                        "schema": {"openAPIV3Schema": spec_of({"a": {"type": "string", "default": "x"}})},
                    }
                ],
            },
        },
    )
    assert causes(response) == [
        f"{at}: must be false in order to use defaults in the schema",
        f"{at}: cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead",
    ]


def test_objects_of_an_unserved_version_are_deleted_with_the_definition(api: Api) -> None:
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    other = {**version, "name": "v2", "storage": False}
    api.declare(versions=[version, other])
    assert api.make()["_code"] == 201
    now = api("GET", f"{CRDS}/widgets.ex.io")
    now["spec"]["versions"] = [{**version, "served": False}, {**other, "served": False}]
    assert api("PUT", f"{CRDS}/widgets.ex.io", now)["_code"] == 200
    assert api("GET", WIDGETS)["_code"] == 404
    api("DELETE", f"{CRDS}/widgets.ex.io")
    api.world.run_for(MINUTE)
    assert api("GET", f"{CRDS}/widgets.ex.io")["_code"] == 404
    assert not api.world.store.objects.list("widgets.ex.io")
