"""Manifests of which only some name their namespace: they are meant for kubectl apply -n NAMESPACE."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.model.command import kubectl
from quorate.model.manifests import Manifest, name_of
from quorate.model.references import referenced_objects, until_malformed


def in_common_namespace(manifests: Sequence[Manifest]) -> tuple[tuple[Manifest, ...], tuple[str, ...]]:
    """Return the manifests, and a warning if those without a namespace were moved to that of the others.

    That is so if they name only one, and an object in it refers to one without.
    """
    named = {m.obj["metadata"].get("namespace") for m in manifests} - {None, ""}
    without = [m for m in manifests if _lacks_namespace(m.obj)]
    own = [m.obj for m in manifests if m.obj["metadata"].get("namespace")]
    missing = {_key(o) for obj in own for o, _ in until_malformed(referenced_objects(obj))} - set(map(_key, own))
    if len(named) != 1 or named == {"default"} or missing.isdisjoint(_key(m.obj) for m in without):
        return tuple(manifests), ()
    (namespace,) = named
    more = f" (and {len(without) - 1} more)" if len(without) > 1 else ""
    warning = (
        f"{without[0].source}: {without[0].obj['kind']} {name_of(without[0].obj)}{more} without a namespace: {namespace} is "
        f"assumed, as with {kubectl('apply', n=str(namespace))}"
    )
    return tuple(_moved(m, namespace) if m in without else m for m in manifests), (warning,)


def _key(obj: Obj) -> tuple[str, str]:
    return obj["kind"], name_of(obj)


def _lacks_namespace(obj: Obj) -> bool:
    resource = by_kind(obj["apiVersion"], obj["kind"])
    return resource is not None and resource.namespaced and not obj["metadata"].get("namespace")


def _moved(manifest: Manifest, namespace: str) -> Manifest:
    return Manifest(manifest.source, {**manifest.obj, "metadata": {**manifest.obj["metadata"], "namespace": namespace}})
