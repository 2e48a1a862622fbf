"""Errors for missing objects, resources, groups, subresources and verbs, and the formats of responses."""

from typing import Any

import orjson
import pytest
import yaml
from tests.simulator.apiserver.conftest import CONFIG_MAPS, MERGE, TABLE, ApiClient, config_map, deployment

NOT_SERVED = "the server could not find the requested resource"
NOT_ALLOWED = "the server does not allow this method on the requested resource"
DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"
PARTIAL = "application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io"


@pytest.mark.parametrize(
    ("method", "path", "code", "message"),
    [
        ("GET", f"{CONFIG_MAPS}/none", 404, 'configmaps "none" not found'),
        ("GET", f"{DEPLOYMENTS}/none", 404, 'deployments.apps "none" not found'),
        ("DELETE", f"{DEPLOYMENTS}/none", 404, 'deployments.apps "none" not found'),
        ("GET", f"{DEPLOYMENTS}/none/scale", 404, 'deployments/scale.apps "none" not found'),
        ("GET", "/api/v1/namespaces/default/gadgets", 404, NOT_SERVED),
        ("GET", "/api/v1/namespaces/default/gadgets/g", 404, NOT_SERVED),
        ("GET", "/apis/apps/v9/deployments", 404, NOT_SERVED),
        ("GET", f"{CONFIG_MAPS}/none/status", 404, NOT_SERVED),
        ("GET", "/api/v1/namespaces/default/nodes", 404, NOT_SERVED),
        ("POST", f"{CONFIG_MAPS}/none", 405, NOT_ALLOWED),
        ("PUT", CONFIG_MAPS, 405, NOT_ALLOWED),
        ("PATCH", CONFIG_MAPS, 405, NOT_ALLOWED),
        ("POST", "/api/v1/configmaps", 405, NOT_ALLOWED),
        ("DELETE", "/api/v1/configmaps", 405, NOT_ALLOWED),
        ("DELETE", "/api/v1/namespaces", 405, NOT_ALLOWED),
        ("HEAD", CONFIG_MAPS, 405, NOT_ALLOWED),
        ("NONSENSE", f"{CONFIG_MAPS}/a", 405, NOT_ALLOWED),
        ("GET", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", 405, NOT_ALLOWED),
        ("POST", "/version", 405, NOT_ALLOWED),
        ("PATCH", "/api/v1/namespaces/default/finalize", 405, NOT_ALLOWED),
        ("GET", f"{CONFIG_MAPS}/..", 400, "Name parameter invalid: \"..\": may not be '..'"),
        ("GET", f"{CONFIG_MAPS}/50%", 400, "Name parameter invalid: \"50%\": may not contain '%'"),
    ],
)
def test_unserved_resources_are_not_found(api: ApiClient, method: str, path: str, code: int, message: str) -> None:
    body = config_map("none") if method in ("POST", "PUT") else None
    found, _, text = api.error(method, path, body)
    assert (found, text) == (code, message)


@pytest.mark.parametrize(
    "path", ["/nowhere", "/apis/no.such.group", "/apis/no.such.group/v1/x", "/api/v2", "/healthz/nope"]
)
def test_unknown_paths_are_not_found(api: ApiClient, path: str) -> None:
    made = api.raw("GET", path)
    assert (made.code, made.body, made.content_type) == (404, b"404 page not found\n", "text/plain; charset=utf-8")


def test_details_are_empty_where_kubernetes_has_them_empty(api: ApiClient) -> None:
    assert api.request("GET", "/apis/apps/v9/deployments")[1]["details"] == {}
    assert "details" not in api.request("GET", f"{CONFIG_MAPS}/..")[1]


def test_health(api: ApiClient) -> None:
    for path in ("/healthz", "/livez", "/readyz", "/readyz/ping"):
        made = api.raw("GET", path)
        assert (made.code, made.body, dict(made.headers)["X-Content-Type-Options"]) == (200, b"ok", "nosniff")
    assert api.raw("GET", "/readyz", query={"verbose": ""}).body.endswith(b"readyz check passed\n")
    api.handler.ready = False
    assert api.raw("GET", "/readyz").code == 500
    assert api.raw("GET", "/livez").code == 200


def test_a_namespace_need_not_exist_to_be_listed(api: ApiClient) -> None:
    listed = api.get("/api/v1/namespaces/nowhere/configmaps")
    assert (listed["kind"], listed["items"]) == ("ConfigMapList", [])


def test_yaml_is_read_and_written(api: ApiClient) -> None:
    body = b"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: v}\n"
    made = api.raw(
        "POST", CONFIG_MAPS, body, headers={"content-type": "application/yaml", "accept": "application/yaml"}
    )
    assert (made.code, made.content_type) == (201, "application/yaml")
    assert yaml.safe_load(made.body)["data"] == {"k": "v"}
    listed = api.raw("GET", CONFIG_MAPS, headers={"accept": "application/yaml"})
    assert yaml.safe_load(listed.body)["items"][0]["metadata"]["name"] == "a"
    refused = api.raw("GET", f"{CONFIG_MAPS}/none", headers={"accept": "application/yaml"})
    assert (refused.code, refused.content_type, yaml.safe_load(refused.body)["reason"]) == (
        404,
        "application/yaml",
        "NotFound",
    )


def test_interactive_tools_get_indented_json(api: ApiClient) -> None:
    made = api.raw("GET", "/api/v1/namespaces/default", headers={"user-agent": "curl/8"})
    assert made.body.startswith(b'{\n  "kind": "Namespace"')
    assert made.body.endswith(b"}\n")


def test_every_list_can_be_a_table(api: ApiClient) -> None:
    code, made = api.request("POST", CONFIG_MAPS, config_map("c", a="b"), accept=TABLE)
    assert (code, made["kind"], made["rows"][0]["cells"][:2]) == (201, "Table", ["c", 1])
    code, made = api.request("PATCH", f"{CONFIG_MAPS}/c", {"data": {"c": "d"}}, accept=TABLE, content_type=MERGE)
    assert (code, made["rows"][0]["cells"][:2]) == (200, ["c", 2])
    listed = api.get(CONFIG_MAPS, accept=TABLE)
    assert listed["metadata"]["resourceVersion"] == str(api.server.store.revision)
    assert listed["rows"][0]["object"]["kind"] == "PartialObjectMetadata"
    assert api.get(f"{CONFIG_MAPS}/c", {"includeObject": "None"}, TABLE)["rows"][0]["object"] is None
    old = api.get(CONFIG_MAPS, accept=TABLE.replace("v=v1;", "v=v1beta1;"))
    assert old["apiVersion"] == old["rows"][0]["object"]["apiVersion"] == "meta.k8s.io/v1beta1"
    code, status = api.request("DELETE", f"{CONFIG_MAPS}/c", accept=TABLE)
    assert (code, status["kind"], status["status"]) == (200, "Status", "Success")
    assert api.error("GET", f"{CONFIG_MAPS}/c", accept=TABLE)[0] == 404


def test_metadata_alone(api: ApiClient) -> None:
    api.post(CONFIG_MAPS, config_map("a", k="v"))
    one = api.get(f"{CONFIG_MAPS}/a", accept=PARTIAL)
    assert (one["kind"], one["apiVersion"], one["metadata"]["name"]) == ("PartialObjectMetadata", "meta.k8s.io/v1", "a")
    assert "data" not in one
    listed = api.get(CONFIG_MAPS, accept=PARTIAL.replace("Metadata;", "MetadataList;"))
    assert (listed["kind"], len(listed["items"])) == ("PartialObjectMetadataList", 1)


@pytest.mark.parametrize(
    ("method", "path", "accept", "message"),
    [
        (
            "GET",
            CONFIG_MAPS,
            PARTIAL,
            "you requested PartialObjectMetadata, but the requested object is a list (*core.ConfigMapList)",
        ),
        (
            "POST",
            CONFIG_MAPS,
            PARTIAL.replace("Metadata;", "MetadataList;"),
            "you requested PartialObjectMetadataList, but the requested object is not a list (*core.ConfigMap)",
        ),
    ],
)
def test_an_impossible_form_is_rejected_before_the_write(
    api: ApiClient, method: str, path: str, accept: str, message: str
) -> None:
    body = config_map("a") if method == "POST" else None
    assert api.error(method, path, body, accept=accept) == (406, "NotAcceptable", message)


def test_every_response_about_a_deprecated_kind_has_a_warning(api: ApiClient) -> None:
    path = "/api/v1/namespaces/default/endpoints"
    text = '299 - "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"'
    assert ("Warning", text) in api.raw("GET", path).headers
    assert ("Warning", text) in api.raw("GET", f"{path}/none").headers
    assert ("Warning", text) in api.raw("POST", path, {"metadata": {"name": "a"}}).headers


def test_warning_headers_have_no_duplicates(api: ApiClient) -> None:
    body = b'{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"a":"b","a":"c"},"dta":{"a\\n":1},"bta":1}'
    headers = api.raw("POST", CONFIG_MAPS, body, {"dryRun": "All"}).headers
    assert [text for _, text in headers] == [
        '299 - "duplicate field \\"data.a\\""',
        '299 - "unknown field \\"dta\\""',
        '299 - "unknown field \\"bta\\""',
    ]
    assert api.raw("POST", CONFIG_MAPS, body, {"dryRun": "All", "fieldValidation": "Ignore"}).headers == ()


def test_retry_after_header(api: ApiClient) -> None:
    made = api.raw("GET", CONFIG_MAPS, query={"resourceVersion": "99999"})
    assert (made.code, made.headers) == (504, (("Retry-After", "1"),))


def test_discovery_and_openapi_are_served(api: ApiClient) -> None:
    assert api.get("/version")["minor"] == "36"
    assert "/apis/apps/v1" in api.get("/")["paths"]
    assert api.get("/api")["versions"] == ["v1"]
    assert api.raw("GET", "/openapi/v3").code == 200


@pytest.mark.parametrize("path", ["", "/", "//", "/api/", "/api//v1", "/apis//", "/api/v1/watch", "/a/b/c/d/e/f"])
def test_odd_paths(api: ApiClient, path: str) -> None:
    made = api.raw("GET", path)
    assert made.code in (200, 404)


def test_bodies_of_another_kind_are_rejected(api: ApiClient) -> None:
    cases: list[tuple[Any, str]] = [
        (
            {"kind": "Secret", "apiVersion": "v1"},
            'Secret in version "v1" cannot be handled as a ConfigMap: converting (v1.Secret) to (core.ConfigMap): unknown conversion',
        ),
        (
            {"kind": "Deployment", "apiVersion": "apps/v1"},
            'Deployment in version "v1" cannot be handled as a ConfigMap: converting (v1.Deployment) to (core.ConfigMap): '
            "unknown conversion",
        ),
        (
            {"kind": "Foo", "apiVersion": "v1"},
            'Foo in version "v1" cannot be handled as a ConfigMap: no kind "Foo" is registered for version "v1" in scheme '
            '"pkg/api/legacyscheme/scheme.go:30"',
        ),
        (
            {"kind": "ConfigMap", "apiVersion": "a/b/c"},
            "the object provided is unrecognized (must be of type ConfigMap): unexpected GroupVersion string: a/b/c "
            '({"kind":"ConfigMap","apiVersio ...)',
        ),
        (
            [],
            "the object provided is unrecognized (must be of type ConfigMap): couldn't get version/kind; json parse error: "
            'json: cannot unmarshal array into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; '
            'Kind string "json:\\"kind,omitempty\\"" } (5b5d)',
        ),
    ]
    for body, message in cases:
        assert api.error("POST", CONFIG_MAPS, body) == (400, "BadRequest", message)
    old = {**deployment(), "apiVersion": "apps/v1beta1"}
    assert api.error("POST", DEPLOYMENTS, old)[2] == (
        "the API version in the data (apps/v1beta1) does not match the expected API version (apps/v1)"
    )


@pytest.mark.parametrize(
    ("path", "api_version", "kind", "message"),
    [
        (
            "/apis/networking.k8s.io/v1/namespaces/default/ingresses",
            "extensions/v1beta1",
            "Ingress",
            "the API version in the data (extensions/v1beta1) does not match the expected API version (networking.k8s.io/v1)",
        ),
        (
            "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers",
            "autoscaling/v2beta2",
            "HorizontalPodAutoscaler",
            'no kind "HorizontalPodAutoscaler" is registered for version "autoscaling/v2beta2"',
        ),
        (
            "/apis/batch/v1/namespaces/default/jobs",
            "batch/v1beta1",
            "Job",
            'no kind "Job" is registered for version "batch/v1beta1"',
        ),
        (
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
            "v1",
            "ConfigMap",
            'is registered for version "v1" in scheme "pkg/apiserver/apiserver.go:55"',
        ),
        (
            CONFIG_MAPS,
            "apiextensions.k8s.io/v1",
            "CustomResourceDefinition",
            'no kind "CustomResourceDefinition" is registered for version "apiextensions.k8s.io/v1"',
        ),
    ],
)
def test_bodies_of_versions_that_are_not_served(
    api: ApiClient, path: str, api_version: str, kind: str, message: str
) -> None:
    code, _, text = api.error("POST", path, {"apiVersion": api_version, "kind": kind, "metadata": {"name": "a"}})
    assert code == 400
    assert message in text


def test_a_body_can_omit_its_kind(api: ApiClient) -> None:
    made = api.post(CONFIG_MAPS, {"metadata": {"name": "a"}})
    assert (made["kind"], made["apiVersion"]) == ("ConfigMap", "v1")
    assert orjson.loads(api.raw("GET", f"{CONFIG_MAPS}/a").body)["kind"] == "ConfigMap"


def test_a_get_returns_the_newest_version_whether_its_json_is_kept_or_not(api: ApiClient) -> None:
    path = f"{CONFIG_MAPS}/kept"
    api.post(CONFIG_MAPS, config_map("kept"))
    before = api.raw("GET", path).body
    api.server.store.put("configmaps", {**api.server.store.get("configmaps", "default", "kept"), "data": {"k": "new"}})
    assert api.raw("GET", path).body == api.raw("GET", path).body != before
    api.raw("DELETE", path)
    assert api.raw("GET", path).code == 404
