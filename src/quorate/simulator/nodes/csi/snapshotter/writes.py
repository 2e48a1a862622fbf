"""The writes of the snapshot controller and its sidecar. All are patches, because other clients write the same objects."""

from typing import Any, Literal

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.times import time_text
from quorate.kube.volume_snapshots import CONTENTS, SNAPSHOTS, finalizers, status_of
from quorate.simulator.runtime.plan import IGNORE_NOT_FOUND, Action, ActionEvents, Patch, RecordEvent, Ref


def set_finalizers(resource: str, obj: Obj, added: tuple[str, ...] = (), removed: tuple[str, ...] = ()) -> list[Action]:
    """Add and remove finalizers; no request if nothing changes."""
    old = finalizers(obj)
    new = [f for f in old if f not in removed] + [f for f in added if f not in old]
    if new == old:
        return []
    return [Patch(Ref.of(resource, obj), {"metadata": {"finalizers": new or None}}, events=IGNORE_NOT_FOUND)]


def annotate(content: Obj, name: str, value: str | None) -> list[Action]:
    if (content["metadata"].get("annotations") or {}).get(name) == value:
        return []
    return [Patch(Ref.of(CONTENTS, content), {"metadata": {"annotations": {name: value}}}, events=IGNORE_NOT_FOUND)]


def patch_spec(resource: str, obj: Obj, spec: dict[str, Any]) -> Patch:
    return Patch(Ref.of(resource, obj), {"spec": spec}, events=IGNORE_NOT_FOUND)


def patch_status(resource: str, obj: Obj, fields: dict[str, Any], event: RecordEvent | None = None) -> Patch:
    events = ActionEvents(event, ignore=IGNORE_NOT_FOUND.ignore)
    return Patch(Ref.of(resource, obj), {"status": fields}, subresource="status", events=events)


def event(
    regarding: Obj, type: Literal["Normal", "Warning"], reason: str, message: str, component: str = ""
) -> RecordEvent:
    return RecordEvent(regarding, type, reason, message, component)


def report_error(
    resource: str, obj: Obj, reason: str, message: str, now: Instant, *, unready: bool = True, component: str = ""
) -> list[Action]:
    """Set the error in the status and record an event, once per error message."""
    if (status_of(obj).get("error") or {}).get("message") == message:
        return []
    fields: dict[str, Any] = {"error": {"message": message, "time": time_text(now)}}
    if unready:
        fields["readyToUse"] = False
    return [patch_status(resource, obj, fields), event(obj, "Warning", reason, message, component)]


def report_snapshot_error(obj: Obj, reason: str, message: str, now: Instant, *, unready: bool = True) -> list[Action]:
    return report_error(SNAPSHOTS, obj, reason, message, now, unready=unready)
