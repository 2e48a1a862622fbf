"""Parses resource paths of the API."""

from dataclasses import dataclass

from quorate.kube.api_resources import APIResource, RESTMapper


@dataclass(slots=True)
class Route:
    """A parsed resource path.

    namespace    None for all namespaces and for cluster-scoped kinds
    name         "" for a collection
    watch        whether it is one of the deprecated /watch/ paths
    proxy_path   the path behind NAME/proxy/
    """

    resource: APIResource
    namespace: str | None
    name: str
    subresource: str
    watch: bool = False
    proxy_path: str = ""


def parse_route(mapper: RESTMapper, path: str) -> Route | None:
    """Parse a path under /api or /apis. Returns None if it is not served, except for subresources of custom objects."""
    parts = list(filter(None, path.split("/")))
    if len(parts) >= 3 and parts[0] == "api":
        group, version, rest = "", parts[1], parts[2:]
    elif len(parts) >= 4 and parts[0] == "apis":
        group, version, rest = parts[1], parts[2], parts[3:]
    else:
        return None
    watch = rest[0] == "watch" and len(rest) > 1
    if watch:
        rest = rest[1:]
    namespace: str | None = None
    if rest[0] == "namespaces" and len(rest) >= 3 and not _of_namespace(group, rest):
        namespace, rest = rest[1], rest[2:]
    resource = mapper.by_gvr(group, version, rest[0])
    if resource is None or (len(rest) > 3 and rest[2] != "proxy"):
        return None
    if (namespace is not None) != resource.namespaced and (namespace is not None or len(rest) > 1):
        return None
    name = rest[1] if len(rest) > 1 else ""
    subresource = rest[2] if len(rest) > 2 else ""
    if subresource and (watch or (subresource not in resource.subresources and resource.custom is None)):
        return None
    return Route(resource, namespace, name, subresource, watch, "/".join(rest[3:]))


def _of_namespace(group: str, rest: list[str]) -> bool:
    """Whether the path is a subresource of a Namespace, not a collection in it."""
    return group == "" and len(rest) == 3 and rest[2] in ("status", "finalize")
