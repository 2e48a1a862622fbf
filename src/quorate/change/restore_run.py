"""Runs a restore drill, times it, and notes its result in a ConfigMap beside the StatefulSet."""

from dataclasses import dataclass
from functools import partial
from typing import Literal

import orjson

from quorate.change import restore, restore_cleanup
from quorate.change.backups import Backup
from quorate.change.decision import Decision, Do, Done, Stop
from quorate.change.run import Event, Judge, Show, run
from quorate.kube import Obj, quantity
from quorate.kube.claims import requested_storage
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.pod import is_terminating
from quorate.kube.stateful_sets import CLAIMS
from quorate.kube.times import human_duration, time_text
from quorate.model.fix import Create, ObjectRef
from quorate.monitoring.restore_drills import HISTORY, NEWEST, newest_results
from quorate.sources.cluster.api_connection import RequestError
from quorate.sources.cluster.api_writer import ClusterWriter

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
        parts = (
            []
            if self.taken is None or self.loss is None
            else [
                f"{self.member} has the data of {time_text(self.taken)}, {human_duration(self.loss)} before the drill"
            ]
        )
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
    return run(restore_cleanup.decide, writer, namespace, set_name, show, read=restore_cleanup.read_leftovers)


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
            meta = {"name": HISTORY, "namespace": namespace, "labels": {"app.kubernetes.io/managed-by": "quorate"}}
            obj = {
                "apiVersion": "v1",
                "kind": "ConfigMap",
                "metadata": {**meta, **_newest(None, set_name, result)},
                "data": {set_name: line},
            }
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
