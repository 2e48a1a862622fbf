"""The API groups that other servers serve, as their APIServices say (kube-aggregator: pkg/apiserver).

The servers behind them are simulated: one that is available serves its groups without any resources.
"""

from collections.abc import Iterable
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import API_SERVICES, RESTMapper, is_available, is_remote, version_rank
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.http import HttpResponse, json_response, plain_text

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
