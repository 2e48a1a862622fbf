"""Removes what drills of restore.py have created, also those that were killed. What was there before is never deleted.

The disks of a drill are deleted with its namespace, whatever their class says; the data of VolumeSnapshots is not.
"""

from collections import Counter
from dataclasses import dataclass

from quorate.change.decision import Decision, Do, Done, Wait, until_all
from quorate.change.isolation import DRILL
from quorate.change.velero import OF_RESTORE, RESTORES
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.pod import is_terminating
from quorate.kube.volume_snapshots import CONTENTS
from quorate.kube.volume_snapshots import content_ref as content_ref_of
from quorate.model.command import get
from quorate.model.fix import ObjectRef
from quorate.monitoring.restore_drills import drill_namespace
from quorate.sources.cluster.api_connection import RequestError
from quorate.sources.cluster.api_writer import ClusterWriter


@dataclass(frozen=True, slots=True)
class Leftovers:
    """What exists of the drills of a StatefulSet.

    namespace   of the drill; None if it is gone
    contents    its VolumeSnapshotContents
    restores    its Restores of Velero
    volumes     the PersistentVolumes that were made for its claims
    foreign     others that its claims have got: their disks are somebody else's
    """

    namespace: Obj | None
    contents: tuple[Obj, ...] = ()
    restores: tuple[Obj, ...] = ()
    volumes: tuple[Obj, ...] = ()
    foreign: tuple[Obj, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.namespace or self.contents or self.restores or self.volumes)


def read_leftovers(writer: ClusterWriter, namespace: str, set_name: str) -> Leftovers:
    """Raises RequestError."""
    name = drill_namespace(namespace, set_name)
    found = writer.read(ObjectRef("Namespace", "", name))
    if found is not None and (found["metadata"].get("labels") or {}).get(DRILL) != name:
        return Leftovers(None)  # somebody else's
    all_volumes = writer.list("persistentvolumes", "")
    bound = [v for v in all_volumes if (v["spec"].get("claimRef") or {}).get("namespace") == name]
    disks = Counter(map(_disk, all_volumes))
    own = [v for v in bound if disks[_disk(v)] == 1 and _is_new(v, found)]
    contents = tuple(c for c in _listed(writer, CONTENTS) if _is_of(c, name))
    restores = tuple(r for r in _listed(writer, RESTORES) if r["metadata"]["name"] == name)
    return Leftovers(found, contents, restores, tuple(own), tuple(v for v in bound if v not in own))


def decide(leftovers: Leftovers) -> Decision:
    """Return the next step. First it is made sure that the right data goes and the right data stays."""
    if leftovers.namespace is not None:
        for volume in leftovers.foreign:
            if volume["spec"].get("persistentVolumeReclaimPolicy") != "Retain":
                return _patch("keep the disk of", volume, "persistentVolumeReclaimPolicy", "Retain")
    for volume in leftovers.volumes:
        if volume["spec"].get("persistentVolumeReclaimPolicy") != "Delete":
            return _patch("let the disk go with", volume, "persistentVolumeReclaimPolicy", "Delete")
    for content in leftovers.contents:
        if content["spec"]["deletionPolicy"] != "Retain":
            return _patch("keep the data of", content, "deletionPolicy", "Retain")
    going = [leftovers.namespace] if leftovers.namespace is not None else [*leftovers.restores, *leftovers.contents]
    for obj in going:
        if not is_terminating(obj):
            return Do.delete(f"delete {ObjectRef.of(obj).label}", obj)
    if leftovers.namespace is not None:
        name = leftovers.namespace["metadata"]["name"]
        return Wait(f"until namespace {name} is gone", 10 * MINUTE, str(get("namespace", name, o="yaml")))
    if leftovers:
        return Wait(until_all([ObjectRef.of(obj).label for obj in (*going, *leftovers.volumes)], "gone"), 10 * MINUTE)
    return Done("nothing of the drill is left")


def _is_new(volume: Obj, namespace: Obj | None) -> bool:
    """Whether the volume was made for a claim of the drill."""
    if namespace is not None:
        return bool(volume["metadata"]["creationTimestamp"] >= namespace["metadata"]["creationTimestamp"])
    return bool(volume["metadata"]["name"].endswith(volume["spec"]["claimRef"].get("uid") or " "))


def _listed(writer: ClusterWriter, resource: str) -> list[Obj]:
    """Return the objects of a resource that the cluster may not know."""
    try:
        return writer.list(resource, "")
    except RequestError as error:
        if error.code == 404 or (error.code == 403 and resource == RESTORES):
            return []
        raise


def _is_of(content: Obj, name: str) -> bool:
    """Whether the drill has created the VolumeSnapshotContent, or Velero for it."""
    labels = content["metadata"].get("labels") or {}
    return name in (labels.get(DRILL), labels.get(OF_RESTORE), content_ref_of(content).get("namespace"))


def _disk(volume: Obj) -> tuple[str, str] | str:
    csi = volume["spec"].get("csi")
    return (csi["driver"], csi["volumeHandle"]) if csi else str(volume["metadata"]["name"])


def _patch(what: str, obj: Obj, field: str, value: str) -> Do:
    return Do.patch(f"{what} {ObjectRef.of(obj).label}", obj, {"spec": {field: value}})
