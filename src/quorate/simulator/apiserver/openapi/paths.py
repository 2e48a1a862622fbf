"""The paths of an OpenAPI document: the operations of each resource and its subresources with their query parameters.

kubectl reads here which resources accept strategic merge patches: custom resources do not.
"""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.schema import parameter_descriptions
from quorate.simulator.apiserver.discovery import subresource_kind
from quorate.simulator.apiserver.openapi.schemas import (
    DELETE_OPTIONS,
    PATCH,
    STATUS,
    SUBRESOURCE_TYPES,
    list_type_name,
    type_name,
)
from quorate.simulator.apiserver.strategies.registry import strategy_of

_TEXT, _FLAG, _NUMBER = "string", "boolean", "integer"
_WRITE = {"dryRun": _TEXT, "fieldManager": _TEXT, "fieldValidation": _TEXT}
_SELECT = {
    "continue": _TEXT,
    "fieldSelector": _TEXT,
    "labelSelector": _TEXT,
    "limit": _NUMBER,
    "resourceVersion": _TEXT,
    "resourceVersionMatch": _TEXT,
    "sendInitialEvents": _FLAG,
    "timeoutSeconds": _NUMBER,
}
_DELETE = {
    "dryRun": _TEXT,
    "gracePeriodSeconds": _NUMBER,
    "ignoreStoreReadErrorWithClusterBreakingPotential": _FLAG,
    "orphanDependents": _FLAG,
    "propagationPolicy": _TEXT,
}
_QUERY: dict[str, dict[str, str]] = {
    "list": {"allowWatchBookmarks": _FLAG, **_SELECT, "watch": _FLAG},
    "create": _WRITE,
    "deletecollection": _SELECT | _DELETE,
    "get": {},
    "update": _WRITE,
    "patch": {**_WRITE, "force": _FLAG},
    "delete": _DELETE,
}
_STREAMS = {"stderr": _FLAG, "stdin": _FLAG, "stdout": _FLAG, "tty": _FLAG}
_CONNECT: dict[str, dict[str, str]] = {
    "attach": {"container": _TEXT, **_STREAMS},
    "exec": {"command": _TEXT, "container": _TEXT, **_STREAMS},
    "portforward": {"ports": _NUMBER},
    "proxy": {"path": _TEXT},
}
"""Query parameters of the subresources that connect to a process instead of returning an object."""
_LOG = {
    "container": _TEXT,
    "follow": _FLAG,
    "insecureSkipTLSVerifyBackend": _FLAG,
    "limitBytes": _NUMBER,
    "previous": _FLAG,
    "sinceSeconds": _NUMBER,
    "tailLines": _NUMBER,
    "timestamps": _FLAG,
}
_METHODS = {
    "list": "get",
    "create": "post",
    "deletecollection": "delete",
    "get": "get",
    "update": "put",
    "patch": "patch",
    "delete": "delete",
}
_ACTIONS = {"create": "post", "update": "put"}
_CODES = {"create": (200, 201, 202), "update": (200, 201), "patch": (200, 201), "delete": (200, 202)}
_DESCRIPTIONS = {200: "OK", 201: "Created", 202: "Accepted"}
_PATCHES = ("application/apply-patch+yaml", "application/json-patch+json", "application/merge-patch+json")
_STRATEGIC = "application/strategic-merge-patch+json"
_JSON, _YAML, _WATCH = "application/json", "application/yaml", "application/json;stream=watch"


def paths_of(resources: Iterable[APIResource]) -> Obj:
    """Return the paths for OpenAPI 3."""
    return _Paths(3).of(resources)


def swagger_paths_of(resources: Iterable[APIResource]) -> tuple[Obj, Obj]:
    """Return the paths for Swagger 2, and the query parameters that they share."""
    paths = _Paths(2)
    return paths.of(resources), paths.shared


class _Paths:
    def __init__(self, version: int) -> None:
        self.version = version
        self.shared: Obj = {}
        """Query parameters with their descriptions, for Swagger 2. OpenAPI 3 has them in each operation, without."""

    def of(self, resources: Iterable[APIResource]) -> Obj:
        return {path: item for resource in resources for path, item in self._resource(resource).items()}

    def _resource(self, resource: APIResource) -> Obj:
        root = f"/apis/{resource.api_version}" if resource.group else f"/api/{resource.version}"
        base = (
            f"{root}/namespaces/{{namespace}}/{resource.plural}" if resource.namespaced else f"{root}/{resource.plural}"
        )
        place = ("namespace",) if resource.namespaced else ()
        gvk = (resource.group, resource.version, resource.kind)
        operations = {verb: self._operation(resource, verb, gvk) for verb in _QUERY if verb in resource.verbs}
        collection: Obj = {
            verb: operations.pop(verb) for verb in ("list", "create", "deletecollection") if verb in operations
        }
        out = {base: self._item(collection, place), f"{base}/{{name}}": self._item(operations, ("name", *place))}
        if resource.namespaced and resource.stored:
            out[f"{root}/{resource.plural}"] = self._item({"list": collection["list"]}, ())
        for subresource in resource.subresources:
            group, version, kind, verbs = subresource_kind(resource, subresource)
            # Real Kubernetes, too, names the custom kind here, although the body is a Scale.
            body_gvk = (group, version, kind) if resource.type else gvk
            item = {verb: self._operation(resource, verb, body_gvk, subresource) for verb in verbs}
            out[f"{base}/{{name}}/{subresource}"] = self._item(item, ("name", *place), subresource)
            if subresource == "proxy":
                out[f"{base}/{{name}}/proxy/{{path}}"] = self._item(item, ("name", *place, "path"), subresource)
        return {path: item for path, item in out.items() if len(item) > 1}

    def _item(self, operations: Obj, place: tuple[str, ...], subresource: str = "") -> Obj:
        """Return the operations of one path with their common parameters. `place`: the parameters in the path."""
        query = _LOG if subresource == "log" else _CONNECT.get(subresource, {})
        params = [self._param(name, _TEXT, "path") for name in place]
        params += [self._query(name, type, subresource) for name, type in query.items()]
        if subresource not in _CONNECT:
            params.append(self._query("pretty", _TEXT))
        return {**{_METHODS[verb]: operation for verb, operation in operations.items()}, "parameters": params}

    def _operation(self, resource: APIResource, verb: str, gvk: tuple[str, str, str], subresource: str = "") -> Obj:
        connects = subresource in _CONNECT
        operation: Obj = {
            "x-kubernetes-action": "connect" if connects else _ACTIONS.get(verb, verb),
            "x-kubernetes-group-version-kind": dict(zip(("group", "version", "kind"), gvk, strict=True)),
        }
        if connects or subresource == "log":
            return operation | self._responses({"type": _TEXT}, ("*/*",) if connects else ("text/plain",), (200,))
        body = SUBRESOURCE_TYPES.get(subresource, type_name(resource))
        response = list_type_name(resource) if verb == "list" else body
        if verb == "deletecollection" or (verb == "delete" and not strategy_of(resource).return_deleted_object):
            response = STATUS
        media_types = (_JSON, _YAML, _WATCH) if verb == "list" else (_JSON, _YAML)
        operation |= self._responses(self._ref(response), media_types, _CODES.get(verb, (200,)))
        operation["parameters"] = [self._query(name, type) for name, type in _QUERY[verb].items()]
        if verb in ("get", "list"):
            return operation
        request = self._ref(
            {"patch": PATCH, "delete": DELETE_OPTIONS, "deletecollection": DELETE_OPTIONS}.get(verb, body)
        )
        accepted = ("*/*",) if verb != "patch" else (*_PATCHES, _STRATEGIC) if resource.type else _PATCHES
        if self.version == 3:
            operation["requestBody"] = {"content": {media_type: {"schema": request} for media_type in accepted}}
        else:
            operation["consumes"] = list(accepted)
            operation["parameters"].append({"name": "body", "in": "body", "schema": request})
        return operation

    def _ref(self, name: str) -> Obj:
        return {"$ref": ("#/components/schemas/" if self.version == 3 else "#/definitions/") + name}

    def _responses(self, schema: Obj, media_types: tuple[str, ...], codes: tuple[int, ...]) -> Obj:
        content: Obj = (
            {"content": {each: {"schema": schema} for each in media_types}} if self.version == 3 else {"schema": schema}
        )
        responses: Obj = {str(code): {"description": _DESCRIPTIONS[code], **content} for code in codes}
        responses["401"] = {"description": "Unauthorized"}
        return {"responses": responses} | ({} if self.version == 3 else {"produces": list(media_types)})

    def _query(self, name: str, type: str, subresource: str = "") -> Obj:
        parameter = self._param(name, type, "query")
        if self.version == 3:
            return parameter
        own = parameter_descriptions(subresource)
        key, texts = (f"{name}-{subresource}", own) if subresource and name in own else (name, parameter_descriptions())
        self.shared[key] = {**parameter, "uniqueItems": True, "description": texts[name]}
        return {"$ref": f"#/parameters/{key}"}

    def _param(self, name: str, type: str, location: str) -> Obj:
        parameter: Obj = {"name": name, "in": location}
        if location == "path":
            parameter["required"] = True
        return parameter | ({"schema": {"type": type, "uniqueItems": True}} if self.version == 3 else {"type": type})
