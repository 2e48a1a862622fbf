"""A world made of a live cluster's objects, in which a change is tried before it is done. The cluster is only read."""

import zlib
from collections.abc import Iterable, Sequence
from contextlib import suppress

import orjson

from quorate.errors import QuorateError
from quorate.kube import Obj, api_resources
from quorate.kube.claims import with_annotations
from quorate.kube.clock import Instant
from quorate.kube.errors import StatusError
from quorate.kube.times import without_null_times
from quorate.model.references import referenced_objects
from quorate.simulator.apiserver.store.store import Store
from quorate.simulator.bootstrap import bootstrap_objects
from quorate.simulator.nodes.csi.driver import DRIVER, FAULT
from quorate.simulator.nodes.csi.snapshotter.names import CONTENTS
from quorate.simulator.nodes.simulated.annotations import REGISTRY_DOWN
from quorate.simulator.world import World, create_world
from quorate.simulator.world_config import WorldConfig
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.client import StatusError as ReadError

OF_NAMESPACE = (
    "statefulsets.apps",
    "pods",
    "persistentvolumeclaims",
    "controllerrevisions.apps",
    "services",
    "configmaps",
    "poddisruptionbudgets.policy",
    "resourcequotas",
    "limitranges",
    "horizontalpodautoscalers.autoscaling",
)
OF_CLUSTER = ("nodes", "persistentvolumes", "storageclasses.storage.k8s.io", "priorityclasses.scheduling.k8s.io")
NEEDED = ("statefulsets.apps", "pods", "persistentvolumeclaims", "nodes", "storageclasses.storage.k8s.io")
"""Without one of these a change cannot be tried. Secrets are never read: those that pods refer to are assumed to exist."""


class CopyError(QuorateError):
    """The cluster cannot be copied. The message says what could not be read, and which right is missing."""


def read_objects(cluster: ClusterClient, namespace: str) -> dict[str, list[Obj]]:
    """Return the objects of the namespace, and the nodes, volumes and classes, by resource. Raises CopyError, ClusterError."""
    out: dict[str, list[Obj]] = {}
    cluster.begin()
    for resource in (*OF_NAMESPACE, *OF_CLUSTER):
        try:
            out[resource] = cluster.list(resource, namespace if resource in OF_NAMESPACE else "")
        except ReadError as error:
            if resource in NEEDED:
                where = f" -n {namespace}" if resource in OF_NAMESPACE else ""
                raise CopyError(
                    f"{cluster.source}: cannot list {resource}: {error.message} (kubectl auth can-i list {resource}{where})"
                ) from None
    return out


def copy_of_cluster(objects: dict[str, list[Obj]], namespace: str, now: Instant, new: Sequence[Obj] = ()) -> World:
    """Return a world with these objects (by resource), as they are, at this time. Every volume belongs to the simulated driver.

    `new` are workloads that will be written: what they refer to, and was not read, is assumed to exist.
    """
    config = WorldConfig(start=now, managed_fields=True, heartbeats=False)
    present = {(resource, obj["metadata"]["name"]) for resource, items in objects.items() for obj in items}
    basics = [
        (resource, obj)
        for resource, obj in bootstrap_objects(WorldConfig(nodes=0, runs_pods=False), now)
        if (resource, obj["metadata"]["name"]) not in present and resource != "services"
    ]
    names = {obj["metadata"]["name"] for resource, obj in basics if resource == "namespaces"}
    if namespace not in names:
        basics.append(("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}))
    entries = [*basics, *((r, simulated(r, obj)) for r, items in objects.items() for obj in items)]
    world = world_of(entries, config)
    for obj in (*objects.get("statefulsets.apps", ()), *new):
        _create_unread(world, objects, obj)
    return world


def world_of(entries: Sequence[tuple[str, Obj]], config: WorldConfig) -> World:
    """Return a world that has only these (resource, object). They are stored as they are, without admission."""
    store = Store(config.watch_cache_size)
    store.restore(_versions(entries), len(entries), len(entries))
    # A copy of a simulated cluster must not have its seed: it would give new objects the uids of present ones.
    seed = zlib.crc32("".join(obj["metadata"].get("uid") or "" for _, obj in entries).encode())
    return create_world(seed, config, store, bootstrapped=True)


def _create_unread(world: World, objects: dict[str, list[Obj]], workload: Obj) -> None:
    """Create what the workload refers to, if objects of that kind were not read."""
    client = world.client(manager="kubectl")
    for referred, _ in referenced_objects(workload):
        resource = world.resource_of(referred)
        if resource is None or resource in objects:
            continue
        with suppress(StatusError):  # it exists
            client.create(resource, referred)


def _versions(entries: Iterable[tuple[str, Obj]]) -> Iterable[tuple[int, str, bool, bytes]]:
    """Yield (revision, resource, deleted, JSON), as `Store.restore` takes them."""
    for revision, (resource, obj) in enumerate(entries, 1):
        kind = api_resources.by_resource(resource)
        assert kind is not None, resource
        meta = {"uid": f"00000000-0000-4000-8000-{revision:012d}", **obj["metadata"], "resourceVersion": str(revision)}
        yield (
            revision,
            resource,
            False,
            orjson.dumps({**obj, "kind": kind.kind, "apiVersion": kind.api_version, "metadata": meta}),
        )


def simulated(resource: str, obj: Obj) -> Obj:
    """Return a live object as the simulated nodes and the simulated driver can serve it."""
    if resource in ("statefulsets.apps", "controllerrevisions.apps"):
        # Otherwise a template that is written again would differ from its revision.
        return without_null_times(obj)
    if resource == "storageclasses.storage.k8s.io":
        return {**obj, "provisioner": DRIVER}
    if resource == "persistentvolumes" and "csi" in obj["spec"]:
        return {**obj, "spec": {**obj["spec"], "csi": {**obj["spec"]["csi"], "driver": DRIVER}}}
    if resource == "nodes" and REGISTRY_DOWN in (obj["metadata"].get("annotations") or {}):
        # The copy does not know which images the nodes have, so every image can be pulled there.
        return with_annotations(obj, {REGISTRY_DOWN: ""})
    if resource == CONTENTS:
        return {**obj, "spec": {**obj["spec"], "driver": DRIVER}}
    if resource == "pods" and obj["spec"].get("restartPolicy") == "Never":
        return with_annotations(obj, {FAULT: "Succeeded"})
    return obj
