"""Runs a restore drill, times it, and notes its result in a ConfigMap beside the StatefulSet."""

from collections import Counter
from dataclasses import dataclass
from functools import partial
from typing import Literal

import orjson

from quorate.change import restore
from quorate.change.backups import OF_RESTORE, RESTORES, Backup
from quorate.change.machine import Decision, Do, Done, Stop, Wait, until_all
from quorate.change.restored_pod import DRILL, new_object
from quorate.change.run import Event, Judge, Show, run
from quorate.kube import Obj, quantity
from quorate.kube.claims import requested_storage
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import labels_of, name_of
from quorate.kube.pod import is_terminating
from quorate.kube.stateful_sets import CLAIMS
from quorate.kube.times import human_duration, time_text
from quorate.kube.volume_snapshots import CONTENTS
from quorate.kube.volume_snapshots import content_ref as content_ref_of
from quorate.model.command import get
from quorate.model.fix import Create, ObjectRef
from quorate.monitoring.restore_drills import HISTORY, NEWEST, drill_namespace, newest_results
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter

# Removes what drills of restore.py have created, also those that were killed. What was there before is never deleted.
#
# The disks of a drill are deleted with its namespace, whatever their class says; the data of VolumeSnapshots is not.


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
    if found is not None and labels_of(found).get(DRILL) != name:
        return Leftovers(None)  # somebody else's
    all_volumes = writer.list("persistentvolumes", "")
    bound = [v for v in all_volumes if (v["spec"].get("claimRef") or {}).get("namespace") == name]
    disks = Counter(map(_disk, all_volumes))
    own = [v for v in bound if disks[_disk(v)] == 1 and _is_new(v, found)]
    contents = tuple(c for c in _listed(writer, CONTENTS) if _is_of(c, name))
    restores = tuple(r for r in _listed(writer, RESTORES) if name_of(r) == name)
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
        name = name_of(leftovers.namespace)
        return Wait(f"until namespace {name} is gone", 10 * MINUTE, str(get("namespace", name, o="yaml")))
    if leftovers:
        return Wait(until_all([ObjectRef.of(obj).label for obj in (*going, *leftovers.volumes)], "gone"), 10 * MINUTE)
    return Done("nothing of the drill is left")


def _is_new(volume: Obj, namespace: Obj | None) -> bool:
    """Whether the volume was made for a claim of the drill."""
    if namespace is not None:
        return bool(volume["metadata"]["creationTimestamp"] >= namespace["metadata"]["creationTimestamp"])
    return bool(name_of(volume).endswith(volume["spec"]["claimRef"].get("uid") or " "))


def _listed(writer: ClusterWriter, resource: str) -> list[Obj]:
    """Return the objects of a resource that the cluster may not know."""
    return writer.list_if_allowed(resource, "", (403, 404) if resource == RESTORES else (404,))


def _is_of(content: Obj, name: str) -> bool:
    """Whether the drill has created the VolumeSnapshotContent, or Velero for it."""
    labels = labels_of(content)
    return name in (labels.get(DRILL), labels.get(OF_RESTORE), content_ref_of(content).get("namespace"))


def _disk(volume: Obj) -> tuple[str, str] | str:
    csi = volume["spec"].get("csi")
    return (csi["driver"], csi["volumeHandle"]) if csi else name_of(volume)


def _patch(what: str, obj: Obj, field: str, value: str) -> Do:
    return Do.patch(f"{what} {ObjectRef.of(obj).label}", obj, {"spec": {field: value}})


MAX_RESULTS = 50
"""Results that are kept of each StatefulSet."""
CHECK_PATIENCE: Duration = MINUTE
"""How long a check may fail: without a readiness probe, a member is ready before it answers."""


@dataclass(frozen=True, slots=True)
class Result:
    """How a drill ended. Durations count from the first request for data; None: it did not come so far.

    verdict    "restorable": the user's check agrees; "starts": nobody has looked at the data
    taken      when the data was as it was restored: `loss` before the drill
    size       of the member's claims, in bytes
    """

    at: Instant
    verdict: Literal["restorable", "starts", "failed"]
    reason: str = ""
    member: str = ""
    backup: str = ""
    taken: Instant | None = None
    ready: Duration | None = None
    verified: Duration | None = None
    size: int | None = None

    @property
    def loss(self) -> Duration | None:
        return None if self.taken is None else self.at - self.taken

    @property
    def summary(self) -> str:
        parts = []
        if self.taken is not None:
            age = human_duration(self.at - self.taken)
            parts.append(f"{self.member} has the data of {time_text(self.taken)}, {age} before the drill")
        parts += [
            f"{what} after {human_duration(time)}"
            for what, time in (("ready", self.ready), ("verified", self.verified))
            if time is not None
        ]
        return f"{self.verdict}: {', '.join(parts)}{': ' if parts and self.reason else ''}{self.reason}"

    def data(self) -> Obj:
        """Return it for -o json, which is also its line in the ConfigMap."""
        seconds = {"dataAgeSeconds": self.loss, "readySeconds": self.ready, "verifiedSeconds": self.verified}
        return {
            "at": time_text(self.at),
            "verdict": self.verdict,
            "member": self.member,
            "backup": self.backup,
            "dataOf": None if self.taken is None else time_text(self.taken),
            **{k: None if v is None else v // SECOND for k, v in seconds.items()},
            "sizeBytes": self.size,
            "summary": self.summary,
        }


def perform(
    drill: restore.Drill, backup: Backup, writer: ClusterWriter, show: Show, judge: Judge | None = None
) -> Result | Stop:
    """Restore the backup and return the result; a Stop if nothing was restored, which says nothing about the backup."""

    def read(writer: ClusterWriter, *_: str) -> restore.DrillView:
        return restore.read_drill(drill, writer)

    try:
        ended = run(partial(restore.decide, drill), writer, drill.namespace, drill.pod.name, show, read=read)
    except RequestError as error:
        ended = Stop(str(error))
    view = read(writer)
    began = restore.began_at(drill, view)
    removed = Stop(f"somebody else removes namespace {drill.namespace}, perhaps another drill of the same set")
    if _is_removed(view):
        return removed
    if began is None:
        assert isinstance(ended, Stop)
        return ended
    size = sum(quantity.value(requested_storage(obj)) for ref, obj in drill.objects if ref.resource == CLAIMS)
    result = partial(Result, began, member=drill.pod.name, backup=backup.label, taken=backup.taken, size=size)
    since = restore.ready_since(view.objects.get(drill.pod) or {})
    if isinstance(ended, Stop) or since is None:
        return result("failed", ended.reason if isinstance(ended, Stop) else f"{drill.pod.name} is not ready any more")
    if judge is None:
        return result("starts", ready=since - began)
    show(Event(writer.now, "waiting", f"until your command succeeds for {drill.pod.name}", view))
    if objection := _objection(judge, drill.pod.name, writer):
        if _is_removed(read(writer)):
            return removed
        return result("failed", objection, ready=since - began)
    return result("restorable", ready=since - began, verified=read(writer).now - began)


def _is_removed(view: restore.DrillView) -> bool:
    """Whether the drill's namespace is being deleted, which says nothing about the backup."""
    return any(ref.kind == "Namespace" and is_terminating(obj) for ref, obj in view.objects.items())


def _objection(judge: Judge, pod: str, writer: ClusterWriter) -> str:
    until = writer.now + CHECK_PATIENCE
    while (objection := judge(pod)) and writer.now < until:
        writer.wait(5 * SECOND)
    return objection


def clean_up(writer: ClusterWriter, namespace: str, set_name: str, show: Show) -> Done | Stop:
    """Remove everything that drills of the StatefulSet have left. Raises RequestError."""
    return run(decide, writer, namespace, set_name, show, read=read_leftovers)


def history_ref(namespace: str) -> ObjectRef:
    return ObjectRef("ConfigMap", namespace, HISTORY)


def note_result(writer: ClusterWriter, namespace: str, set_name: str, result: Result, show: Show) -> None:
    """Add the result to the ConfigMap. Raises RequestError."""
    line = orjson.dumps(result.data()).decode()

    def read(writer: ClusterWriter, *_: str) -> Obj | None:
        return writer.read(history_ref(namespace))

    def decide(history: Obj | None) -> Decision:
        ref, noted = history_ref(namespace), Done("the result is noted")
        if history is None:
            meta = {"labels": {"app.kubernetes.io/managed-by": "quorate"}, **_newest(None, set_name, result)}
            _, obj = new_object("ConfigMap", "configmaps", namespace, HISTORY, metadata=meta, data={set_name: line})
            return Do(f"create {ref.label}", Create(ref, obj), end=noted)
        lines = str((history.get("data") or {}).get(set_name) or "").splitlines()
        if line in lines:
            return noted
        text = "\n".join([*lines, line][-MAX_RESULTS:])
        return Do.patch(
            f"update {ref.label}",
            history,
            {"metadata": _newest(history, set_name, result), "data": {set_name: text}},
            end=noted,
        )

    if isinstance(ended := run(decide, writer, namespace, set_name, show, read=read), Stop):
        raise RequestError(ended.reason)


def _newest(history: Obj | None, set_name: str, result: Result) -> Obj:
    """Return the metadata from which the metrics of this result are made."""
    before = dict(newest_results(history)).get(set_name, {}) if history is not None else {}
    restored = before.get("restoredAt") if result.verdict == "failed" else time_text(result.at)
    figures = {k: v for k, v in result.data().items() if k not in ("summary", "backup")}
    return {"annotations": {NEWEST + set_name: orjson.dumps({**figures, "restoredAt": restored}).decode()}}


def past_results(writer: ClusterWriter, namespace: str) -> dict[str, list[Obj]]:
    """Return the results that are noted in a namespace by StatefulSet, the newest first. Raises RequestError."""
    data = (writer.read(history_ref(namespace)) or {}).get("data") or {}
    return {name: list(filter(None, map(_parsed, reversed(text.splitlines())))) for name, text in sorted(data.items())}


def _parsed(line: str) -> Obj | None:
    """Return None for a line that is no result: anybody may have edited the ConfigMap."""
    try:
        result = orjson.loads(line)
    except ValueError:
        return None
    return result if isinstance(result, dict) and {"at", "summary"} <= result.keys() else None
