"""The objects that a manifest refers to by name, each with the minimal contents that it needs."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import TypeVar

from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.claims import NO_PROVISIONER, is_on_nodes, storage_class_name
from quorate.kube.objects import name_of
from quorate.kube.pod import config_references
from quorate.model.command import kubectl
from quorate.model.fix import new_object
from quorate.model.manifests import Manifest
from quorate.model.manifests import name_of as written_name
from quorate.model.workload import is_rehearsed, namespace_of

T = TypeVar("T")

DRIVER = "csi.sim.quorate.dev"
BUILT_IN_CLASSES = frozenset({"standard", "topology-aware", "retained"})
"""Storage classes that every simulated cluster has."""
EXISTS = "it is assumed to exist"


def referenced_objects(obj: Obj) -> Iterator[tuple[Obj, str]]:
    """Yield (object, what is assumed about it). Raises AttributeError, KeyError or TypeError if the manifest is malformed."""
    namespace = namespace_of(obj)
    yield from _storage_classes(obj)
    spec = obj.get("spec") if obj.get("kind") == "Pod" else obj.get("spec", {}).get("template", {}).get("spec")
    if not spec:
        return
    account = spec.get("serviceAccountName") or spec.get("serviceAccount")
    if account and account != "default":
        yield new_object("v1", "ServiceAccount", account, namespace), EXISTS
    priority = spec.get("priorityClassName")
    if priority and not priority.startswith("system-"):
        yield new_object("scheduling.k8s.io/v1", "PriorityClass", priority, value=1000), EXISTS
    if spec.get("runtimeClassName"):
        yield new_object("node.k8s.io/v1", "RuntimeClass", spec["runtimeClassName"], handler="assumed"), EXISTS
    templates = {name_of(t) for t in obj["spec"].get("volumeClaimTemplates") or ()}
    for volume in spec.get("volumes") or ():
        # The StatefulSet controller replaces volumes that have the name of a volumeClaimTemplate.
        if volume.get("persistentVolumeClaim") and volume["name"] not in templates:
            claim = new_object("v1", "PersistentVolumeClaim", volume["persistentVolumeClaim"]["claimName"], namespace)
            # Several replicas could not even start with ReadWriteOnce.
            is_database = obj["kind"] == "Deployment" and is_rehearsed(obj) and obj["spec"].get("replicas", 1) == 1
            claim_spec = {
                "accessModes": ["ReadWriteOnce" if is_database else "ReadWriteMany"],
                "resources": {"requests": {"storage": "1Gi"}},
                "storageClassName": "standard",
            }
            where = "on one node at a time (ReadWriteOnce)" if is_database else "available in every zone"
            yield {**claim, "spec": claim_spec}, f"its volume is assumed to be {where}"
    for kind, name, keys in _config_references(spec):
        field = "data" if kind == "ConfigMap" else "stringData"
        yield {**new_object("v1", kind, name, namespace), field: dict.fromkeys(keys, "assumed")}, EXISTS


def merge_keys(obj: Obj, other: Obj) -> Obj:
    """Return a ConfigMap or Secret with the keys of both."""
    return {**obj, **{field: {**obj[field], **other[field]} for field in ("data", "stringData") if field in obj}}


def _storage_classes(obj: Obj) -> Iterator[tuple[Obj, str]]:
    if obj.get("kind") == "PersistentVolumeClaim":
        claims = [obj]
    else:
        claims = list(obj.get("spec", {}).get("volumeClaimTemplates") or ())
    for claim in claims:
        name = storage_class_name(claim)
        if name and name not in BUILT_IN_CLASSES:
            storage_class = new_object("storage.k8s.io/v1", "StorageClass", name)
            if is_on_nodes(name):
                local = {"provisioner": NO_PROVISIONER, "volumeBindingMode": "WaitForFirstConsumer"}
                yield {**storage_class, **local}, "its volumes are assumed to be on the disks of the nodes"
                continue
            fields = {"provisioner": DRIVER, "volumeBindingMode": "WaitForFirstConsumer", "allowVolumeExpansion": True}
            yield {**storage_class, **fields}, "it is assumed to create zonal volumes on first use"


def _config_references(spec: Obj) -> Iterator[tuple[str, str, list[str]]]:
    """Yield (kind, name, keys) for the ConfigMaps and Secrets without which the pods cannot start."""
    required: dict[tuple[str, str], dict[str, None]] = {}
    for kind, name, keys, is_required in config_references(spec):
        if is_required:
            required.setdefault((kind, name), {}).update(dict.fromkeys(keys))
    for (kind, name), all_keys in required.items():
        yield kind, name, list(all_keys)


def until_malformed(items: Iterator[T]) -> Iterator[T]:
    """Yield the items up to the first error that a field of the wrong type causes."""
    with suppress(AttributeError, KeyError, TypeError, ValueError):
        yield from items


# Manifests of which only some name their namespace: they are meant for kubectl apply -n NAMESPACE.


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
        f"{without[0].source}: {without[0].obj['kind']} {written_name(without[0].obj)}{more} without a namespace: {namespace} is "
        f"assumed, as with {kubectl('apply', n=str(namespace))}"
    )
    return tuple(_moved(m, namespace) if m in without else m for m in manifests), (warning,)


def _key(obj: Obj) -> tuple[str, str]:
    return obj["kind"], written_name(obj)


def _lacks_namespace(obj: Obj) -> bool:
    resource = by_kind(obj["apiVersion"], obj["kind"])
    return resource is not None and resource.namespaced and not obj["metadata"].get("namespace")


def _moved(manifest: Manifest, namespace: str) -> Manifest:
    return Manifest(manifest.source, {**manifest.obj, "metadata": {**manifest.obj["metadata"], "namespace": namespace}})
