"""API discovery, of this server's groups and of aggregated ones."""

from base64 import b64encode
from collections.abc import Iterable
from hashlib import sha256
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import API_SERVICES, APIResource, RESTMapper, is_available, is_remote, version_rank
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.http import HttpResponse, json_response, plain_text

# The API groups that other servers serve, as their APIServices say (kube-aggregator: pkg/apiserver).
#
# The servers behind them are simulated: one that is available serves its groups without any resources.

Versions = dict[str, bool]
"""Whether the server of each version is available, the preferred version first."""


def aggregated_groups(reader: Reader, mapper: RESTMapper) -> dict[str, Versions]:
    """Return the versions of the groups that this server does not serve itself."""
    found = [a for a in reader.list(API_SERVICES) if is_remote(a)]
    if not found:
        return {}
    own = mapper.groups()
    found = [a for a in found if a["spec"]["group"] not in own]
    found.sort(key=lambda a: (-a["spec"]["groupPriorityMinimum"], a["spec"]["group"], *_version_order(a["spec"])))
    groups: dict[str, Versions] = {}
    for api_service in found:
        spec = api_service["spec"]
        groups.setdefault(spec["group"], {})[spec["version"]] = is_available(api_service)
    return groups


def _version_order(spec: Obj) -> tuple[int, tuple[int, int, int, str]]:
    return -spec["versionPriority"], version_rank(spec["version"])


def serve_aggregated(groups: dict[str, Versions], path: str) -> HttpResponse | None:
    """Answer a request below /apis/GROUP as a proxy to its server; None if no APIService has the group or version."""
    parts = path.strip("/").split("/")
    versions = groups.get(parts[1]) if len(parts) > 1 and parts[0] == "apis" else None
    if versions is None:
        return None
    if len(parts) == 2:
        return json_response(200, {"kind": "APIGroup", "apiVersion": "v1", **group_entry(parts[1], versions)})
    if parts[2] not in versions:
        return None
    if not versions[parts[2]]:
        return plain_text(503, "service unavailable\n")
    if len(parts) > 3:
        return plain_text(404, "404 page not found\n")
    group_version = f"{parts[1]}/{parts[2]}"
    body = {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": group_version, "resources": []}
    return json_response(200, body)


def group_entry(group: str, versions: Iterable[str]) -> Obj:
    """Return the group as /apis lists it, available or not."""
    rows = [{"groupVersion": f"{group}/{version}", "version": version} for version in versions]
    return {"name": group, "versions": rows, "preferredVersion": rows[0]}


def add_groups(document: Any, groups: dict[str, Versions]) -> Obj:
    """Return the document of /apis, an APIGroupList or an APIGroupDiscoveryList, with these groups at its end.

    What a server served before it failed is not remembered.
    """
    if document["kind"] == "APIGroupList":
        return {**document, "groups": [*document["groups"], *(group_entry(*group) for group in groups.items())]}
    items = []
    for name, versions in groups.items():
        rows = [{"version": v, "freshness": "Current" if available else "Stale"} for v, available in versions.items()]
        items.append({"metadata": {"name": name}, "versions": rows})
    return {**document, "items": [*document["items"], *items]}


# API discovery: /api, /apis and below, unaggregated and aggregated (apidiscovery.k8s.io).

_PROXY = ("create", "delete", "get", "patch", "update")
_STREAM = ("create", "get")
_CHANGE = ("get", "patch", "update")
_OWN_KINDS: dict[str, tuple[str, str, str, tuple[str, ...]]] = {
    "scale": ("autoscaling", "v1", "Scale", _CHANGE),
    "attach": ("", "v1", "PodAttachOptions", _STREAM),
    "binding": ("", "v1", "Binding", ("create",)),
    "eviction": ("policy", "v1", "Eviction", ("create",)),
    "exec": ("", "v1", "PodExecOptions", _STREAM),
    "portforward": ("", "v1", "PodPortForwardOptions", _STREAM),
    "token": ("authentication.k8s.io", "v1", "TokenRequest", ("create",)),
}
"""Subresources with a kind of their own: (group, version, kind, verbs)."""
_PARENT_KIND_VERBS: dict[str, tuple[str, ...]] = {"finalize": ("update",), "log": ("get",)}
"""Verbs of subresources with the kind of their object, if they differ from those of the status."""

AGGREGATED = ("v2", "v2beta1")

_STORED_AT = {"customresourcedefinitions.apiextensions.k8s.io": "v1beta1"}
"""Resources that Kubernetes stores at a version that it no longer serves."""

Document = tuple[Obj, str]


def serve(mapper: RESTMapper, path: str, accept: str = "") -> Document | None:
    """Return (body, content type) for a discovery path; None for other paths and unserved groups."""
    parts = path.strip("/").split("/")
    if parts[0] not in ("api", "apis"):
        return None
    if len(parts) == 1:
        return _aggregated(mapper, parts[0], accept) or (_roots(mapper, parts[0]), "application/json")
    if parts[0] == "api":
        body = resource_list(mapper, "", parts[1]) if len(parts) == 2 else None
    elif len(parts) == 2:
        body = group(mapper, parts[1])
    else:
        body = resource_list(mapper, parts[1], parts[2]) if len(parts) == 3 else None
    return None if body is None else (body, "application/json")


def _roots(mapper: RESTMapper, root: str) -> Obj:
    if root == "api":
        address = {"clientCIDR": "0.0.0.0/0", "serverAddress": "127.0.0.1:443"}
        return {"kind": "APIVersions", "versions": ["v1"], "serverAddressByClientCIDRs": [address]}
    groups = [group_entry(name, _versions(mapper, name)) for name in mapper.groups()]
    return {"kind": "APIGroupList", "apiVersion": "v1", "groups": groups}


def group(mapper: RESTMapper, name: str) -> Obj | None:
    """/apis/NAME."""
    if name not in mapper.groups():
        return None
    return {"kind": "APIGroup", "apiVersion": "v1", **group_entry(name, _versions(mapper, name))}


def _versions(mapper: RESTMapper, name: str) -> list[str]:
    return list(dict.fromkeys(kind.version for kind in mapper.in_group(name)))


def resource_list(mapper: RESTMapper, group: str, version: str) -> Obj | None:
    """/api/v1 and /apis/GROUP/VERSION."""
    found = [kind for kind in mapper.in_group(group) if kind.version == version]
    if not found:
        return None
    rows = [row for kind in found for row in _rows(mapper, kind)]
    head: Obj = {"kind": "APIResourceList"}
    if group:
        head["apiVersion"] = "v1"
    return {**head, "groupVersion": found[0].api_version, "resources": sorted(rows, key=lambda row: row["name"])}


def _rows(mapper: RESTMapper, resource: APIResource) -> list[Obj]:
    """Return the APIResourceList entries of a resource and its subresources."""
    row: Obj = {
        "name": resource.plural,
        "singularName": resource.singular,
        "namespaced": resource.namespaced,
        "kind": resource.kind,
        "verbs": list(resource.verbs),
        **_aliases(resource),
    }
    if resource.stored:
        row["storageVersionHash"] = storage_version_hash(mapper, resource)
    out = [row]
    for name in resource.subresources:
        own_kind = _OWN_KINDS.get(name)
        subresource_row: Obj = {
            "name": f"{resource.plural}/{name}",
            "singularName": "",
            "namespaced": resource.namespaced,
        }
        if own_kind is not None and (own_kind[0], own_kind[1]) != (resource.group, resource.version):
            subresource_row |= {"group": own_kind[0], "version": own_kind[1]}
        _, _, response_kind, verbs = subresource_kind(resource, name)
        out.append({**subresource_row, "kind": response_kind, "verbs": list(verbs)})
    return out


def subresource_kind(resource: APIResource, subresource: str) -> tuple[str, str, str, tuple[str, ...]]:
    """Return (group, version, kind, verbs) of a subresource."""
    if subresource == "proxy":
        return resource.group, resource.version, f"{resource.kind}ProxyOptions", _PROXY
    verbs = _PARENT_KIND_VERBS.get(subresource, _CHANGE)
    return _OWN_KINDS.get(subresource) or (resource.group, resource.version, resource.kind, verbs)


def storage_version_hash(mapper: RESTMapper, resource: APIResource) -> str:
    """Return the hash of the stored group, version and kind. Clients only compare it."""
    stored = mapper.by_resource(resource.stored_resource) or resource
    version = (
        resource.custom.storage_version
        if resource.custom is not None
        else _STORED_AT.get(stored.group_resource, stored.version)
    )
    digest = sha256(f"{stored.group}/{version}/{stored.kind}".encode()).digest()
    return b64encode(digest[:8]).decode()


def _aggregated(mapper: RESTMapper, root: str, accept: str) -> Document | None:
    """Return aggregated discovery if the Accept header requests it, else None."""
    for version in AGGREGATED:
        parameters = f"g=apidiscovery.k8s.io;v={version};as=APIGroupDiscoveryList"
        if any(parameters in choice.replace(" ", "") for choice in accept.split(",")):
            body = aggregated(mapper, root, version)
            return body, f"application/json;{parameters}"
    return None


def aggregated(mapper: RESTMapper, root: str, version: str = "v2") -> Obj:
    """Return the APIGroupDiscoveryList of "api" or "apis"."""
    groups = ("",) if root == "api" else mapper.groups()
    items = []
    for name in groups:
        found = mapper.in_group(name)
        versions = [
            {
                "version": each,
                "resources": [
                    _resource(kind) for kind in sorted(found, key=lambda k: k.plural) if kind.version == each
                ],
                "freshness": "Current",
            }
            for each in _versions(mapper, name)
        ]
        metadata: Obj = {"name": name} if name else {}
        items.append({"metadata": metadata, "versions": versions})
    return {
        "kind": "APIGroupDiscoveryList",
        "apiVersion": f"apidiscovery.k8s.io/{version}",
        "metadata": {},
        "items": items,
    }


def _resource(resource: APIResource) -> Obj:
    row: Obj = {
        "resource": resource.plural,
        "responseKind": {"group": resource.group, "version": resource.version, "kind": resource.kind},
        "scope": "Namespaced" if resource.namespaced else "Cluster",
        "singularResource": resource.singular,
        "verbs": list(resource.verbs),
        **_aliases(resource),
    }
    if resource.subresources:
        row["subresources"] = [_subresource(resource, name) for name in resource.subresources]
    return row


def _subresource(resource: APIResource, name: str) -> Obj:
    group, version, response_kind, verbs = subresource_kind(resource, name)
    return {
        "subresource": name,
        "responseKind": {"group": group, "version": version, "kind": response_kind},
        "verbs": list(verbs),
    }


def _aliases(resource: APIResource) -> Obj:
    aliases = {"shortNames": resource.short_names, "categories": resource.categories}
    return {field: list(names) for field, names in aliases.items() if names}
