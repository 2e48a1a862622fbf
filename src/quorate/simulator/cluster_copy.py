"""Copy a cluster into the simulator, to try a change or a failure there."""

import zlib
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import cast

import orjson

from quorate.kube import Obj, api_resources
from quorate.kube.claims import MIGRATED_TO, PROVISIONED_BY, annotation, is_on_nodes, with_annotations
from quorate.kube.errors import StatusError
from quorate.kube.objects import with_metadata, without
from quorate.kube.times import time_text, without_null_times
from quorate.kube.volume_snapshots import CONTENTS, SNAPSHOTS, source_claim
from quorate.model.evidence import Evidence, without_empty_spec
from quorate.model.references import referenced_objects
from quorate.simulator.apiserver.store import Store
from quorate.simulator.bootstrap import NAMESPACES, bootstrap_objects
from quorate.simulator.inferred_objects import inferred_objects, is_forbidden, without_placement
from quorate.simulator.nodes.csi.driver import DISK_DRIVER, DRIVER, FAULT
from quorate.simulator.nodes.csi.snapshotter import RESTORE_SIZE
from quorate.simulator.nodes.simulated.annotations import REGISTRY_DOWN
from quorate.simulator.world import World, create_world
from quorate.simulator.world_config import WorldConfig

FOR_CHANGES = WorldConfig(managed_fields=True, heartbeats=False)


def copy_cluster(
    evidence: Evidence, new: Sequence[Obj] = (), config: WorldConfig = FOR_CHANGES, *, infers: bool = False
) -> World:
    """Return a simulated cluster with the objects of the evidence, at its time. They are stored as they are, without admission.

    What was not read is assumed to exist: namespaces, and what the StatefulSets refer to, such as Secrets. `new` are
    workloads that will be written, for which the same holds. With `infers`, the nodes, StorageClasses and PersistentVolumes
    that the user may not list get stand-ins; the caller has to say so.
    """
    entries = [(r, simulated(r, obj)) for r in evidence.objects.resources() for obj in evidence.list(r)]
    if infers:
        created = time_text(evidence.now)
        entries += [(r, with_metadata(obj, creationTimestamp=created)) for r, obj in inferred_objects(evidence, new)]
    if infers and is_forbidden(evidence, "nodes"):
        config = replace(config, ignores_placement=True)
        entries = [(resource, without_placement(resource, obj)) for resource, obj in entries]
    basics = [e for e in bootstrap_objects(WorldConfig(nodes=0, runs_pods=False), evidence.now) if e[0] != "services"]
    namespaces = {obj["metadata"].get("namespace") for _, obj in entries} | set(evidence.namespaces or ())
    basics += [
        ("namespaces", {"metadata": {"name": name}}) for name in sorted(filter(None, namespaces - set(NAMESPACES)))
    ]
    entries[:0] = [(r, obj) for r, obj in basics if evidence.get(r, "", obj["metadata"]["name"]) is None]
    store = Store(config.watch_cache_size)
    store.restore(_versions(entries), len(entries), len(entries))
    # A copy of a simulated cluster must not have its seed: it would give new objects the uids of present ones.
    seed = zlib.crc32("".join(obj["metadata"].get("uid") or "" for _, obj in entries).encode())
    world = create_world(
        seed, replace(config, start=evidence.now, kubernetes=evidence.kubernetes), store, bootstrapped=True
    )
    for workload in (*evidence.list("statefulsets.apps"), *new):
        _create_unread(world, evidence, workload)
    return world


def _create_unread(world: World, evidence: Evidence, workload: Obj) -> None:
    """Create what the workload refers to, if objects of that kind were not read."""
    client = world.client(manager="kubectl")
    for referred, _ in referenced_objects(workload):
        resource = world.resource_of(referred)
        if resource is None or evidence.was_read(resource):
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


def _expands_without_csi_source(volume: Obj) -> bool:
    """Whether something can be expected to expand such a PersistentVolume, if its class allows that.

    A CSI driver expands the volumes of a former in-tree plugin, such as awsElasticBlockStore, and an unknown provisioner
    is trusted. Nothing expands a folder of a node or of an NFS server, or a volume that was made by hand.
    """
    if volume["spec"].keys() & {"csi", "hostPath", "nfs"}:
        return False
    provisioner = annotation(volume, MIGRATED_TO) or annotation(volume, PROVISIONED_BY) or ""
    return bool(provisioner) and not is_on_nodes(provisioner)


def simulated(resource: str, obj: Obj) -> Obj:
    """Return a live object as the simulated nodes and the simulated driver can serve it."""
    obj = without_empty_spec(obj)
    if resource in ("statefulsets.apps", "controllerrevisions.apps"):
        # Otherwise a template that is written again would differ from its revision.
        return cast(Obj, without_null_times(obj))
    if resource == "storageclasses.storage.k8s.io":
        return {**obj, "provisioner": DRIVER}
    if resource == "persistentvolumes" and (obj["spec"].get("csi") or {}).get("driver") not in (None, DISK_DRIVER):
        return {**obj, "spec": {**obj["spec"], "csi": {**obj["spec"]["csi"], "driver": DRIVER}}}
    if resource == "persistentvolumes" and _expands_without_csi_source(obj):
        return with_annotations(obj, {MIGRATED_TO: DRIVER})
    if resource == "nodes" and REGISTRY_DOWN in (obj["metadata"].get("annotations") or {}):
        # The copy does not know which images the nodes have, so every image can be pulled there.
        return with_annotations(obj, {REGISTRY_DOWN: ""})
    if resource == SNAPSHOTS and source_claim(obj):  # The simulated driver has a default class.
        return {**obj, "spec": without(obj["spec"], "volumeSnapshotClassName")}
    if resource == CONTENTS:
        # Only the real storage can tell whether it has the handle.
        return with_annotations({**obj, "spec": {**obj["spec"], "driver": DRIVER}}, {RESTORE_SIZE: "0"})
    if resource == "pods" and obj["spec"].get("restartPolicy") == "Never":
        return with_annotations(obj, {FAULT: "Succeeded"})
    return obj
