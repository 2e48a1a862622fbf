"""API discovery: /api, /apis and below, unaggregated and aggregated (apidiscovery.k8s.io)."""

from base64 import b64encode
from hashlib import sha256

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.simulator.apiserver.aggregation import group_entry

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
    groups = [_group(mapper, name) for name in mapper.groups()]
    return {"kind": "APIGroupList", "apiVersion": "v1", "groups": groups}


def group(mapper: RESTMapper, name: str) -> Obj | None:
    """/apis/NAME."""
    if name not in mapper.groups():
        return None
    return {"kind": "APIGroup", "apiVersion": "v1", **_group(mapper, name)}


def _group(mapper: RESTMapper, name: str) -> Obj:
    return group_entry(name, _versions(mapper, name))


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
