"""Apply manifests to a simulated cluster, like `kubectl apply --server-side --force-conflicts`."""

from collections.abc import Iterable, Mapping
from copy import deepcopy
from dataclasses import replace
from pathlib import Path
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import SECOND
from quorate.simulator.apiserver.negotiate import Body
from quorate.simulator.world import World
from quorate.sources.manifests.documents import ManifestError, manifests_in
from quorate.sources.repository.reader import read_documents

Manifests = str | Path | Mapping[str, Any] | Iterable["str | Path | Mapping[str, Any]"]
"""A file or folder, YAML text, an object, or several of these. A string with several lines is YAML, otherwise a path."""

MANAGER = "quorate-testing"


def apply(world: World, manifests: Manifests, namespace: str = "default", manager: str = MANAGER) -> list[Obj]:
    """Apply manifests and return copies of the committed objects. Raises StatusError, ManifestError."""
    client = world.client(manager=manager)
    options = replace(client.options, force=True, field_validation="Strict", internal=False)
    out = []
    for source, obj in _objects(manifests):
        kind = _kind(world, source, obj)
        meta = dict(obj["metadata"])
        object_namespace = meta.get("namespace") or namespace if kind.namespaced else ""
        if kind.namespaced:
            meta["namespace"] = object_namespace
        obj = {**obj, "metadata": meta}
        if not meta.get("name"):  # generateName always creates a new object
            out.append(world.server.create(kind, object_namespace, Body(obj), options).obj)
        else:
            out.append(world.server.patch(kind, object_namespace, meta["name"], Body(obj), "apply", options).obj)
    return [deepcopy(obj) for obj in out]


def _objects(manifests: Manifests) -> Iterable[tuple[str, Obj]]:
    if isinstance(manifests, str) and "\n" in manifests:
        found = manifests_in(manifests)
    elif isinstance(manifests, str | Path):
        found = read_documents([str(manifests)])
    elif isinstance(manifests, Mapping):
        yield "<object>", deepcopy(dict(manifests))  # a simulated cluster keeps its parts, and the test may change them
        return
    else:
        for item in manifests:
            yield from _objects(item)
        return
    for manifest in found:
        yield manifest.source, manifest.obj


def _kind(world: World, source: str, obj: Obj) -> APIResource:
    """Return the resource of a kind. A CRD that was just applied is served a moment later, so it may wait."""
    api_version, name = obj.get("apiVersion", ""), obj.get("kind", "")
    found = world.server.rest_mapper.by_kind(api_version, name)
    if found is None:
        world.run_for(SECOND)
        found = world.server.rest_mapper.by_kind(api_version, name)
    if found is None:
        raise ManifestError(f"{source}: {name} of {api_version} is not served by this cluster")
    return found
