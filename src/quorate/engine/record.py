"""The state of a change in progress, stored in a ConfigMap so that any process can resume or abort it.

The ConfigMap is created by the first write of a change and deleted by its last one. It is named after the StatefulSet, so it
also locks out a second change.
"""

from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from typing import TypeVar, cast, get_origin, get_type_hints

import msgspec
import orjson

from quorate.engine.ownership import hand_back, managers_of
from quorate.engine.steps import Do, Done, Stop
from quorate.engine.view import SetView, record_ref
from quorate.errors import QuorateError
from quorate.kube import Obj
from quorate.kube.objects import field_at, is_terminating, labels_of, name_of, uid_of
from quorate.kube.stateful_sets import RECORD_LABEL, split_claim_name
from quorate.model.command import get
from quorate.model.fix import Create, ObjectRef

C = TypeVar("C")
FIELD = "change.json"
MANAGERS = "managers.json"
"""The key with the managedFields that the StatefulSet and its PVCs had before the change, by "kind/name"."""
TAKEOVERS = "takeovers"
"""The key that counts the resumes and aborts. A process that sees it rise leaves the change to the newer one."""


class DamagedRecordError(QuorateError):
    """The ConfigMap of a running change cannot be read. The message names it and says what to do."""


def kind_of(record: Obj) -> str:
    """Return the kind of the change that a ConfigMap records, e.g. "resize"."""
    return str(labels_of(record).get(RECORD_LABEL) or "")


def load(record: Obj) -> Obj:
    """Return what the ConfigMap stores. Raises DamagedRecordError."""
    try:
        content = orjson.loads((record.get("data") or {}).get(FIELD) or "")
    except ValueError:
        content = None
    if not isinstance(content, dict):
        raise damaged(record)
    return content


def damaged(record: Obj) -> DamagedRecordError:
    meta = record["metadata"]
    return DamagedRecordError(
        f"ConfigMap {meta['name']} is corrupt, so its change cannot be resumed. Inspect it "
        f"({get('configmap', meta['name'], n=meta['namespace'], o='yaml')}), and delete it once the StatefulSet "
        "is correct"
    )


def parse(change: type[C], record: Obj, part: Obj | None = None) -> C:
    """Return what the ConfigMap stores, or this part of it, as this dataclass. Raises DamagedRecordError."""
    content, types = load(record) if part is None else part, _types_of(cast(type, change))
    if not all(isinstance(value, types.get(name, object)) for name, value in content.items()):
        raise damaged(record)
    try:
        return change(**content)
    except TypeError:
        name = name_of(record)
        raise DamagedRecordError(
            f"ConfigMap {name} was written by another version of quorate: finish the change with that version"
        ) from None


@cache
def _types_of(change: type) -> dict[str, type]:
    """Return the types that the fields of a dataclass have in JSON."""
    types = {name: get_origin(hint) or hint for name, hint in get_type_hints(change).items()}
    return {name: list if kind is Sequence else kind for name, kind in types.items()}


def reason_to_leave(first: Obj, present: Obj) -> str:
    """Return why a process that began with the record `first` must leave the StatefulSet to another one; "" if it need not."""
    if uid_of(present) != uid_of(first):
        return f"another process ended this {kind_of(first)}, and a new {kind_of(present)} is in progress"
    if load(present).get("aborting") and not load(first).get("aborting"):
        return f"another process is aborting this {kind_of(first)}"
    if _takeovers(present) != _takeovers(first):
        return f"another process has taken over this {kind_of(first)}"
    return ""


def take_over(view: SetView) -> Do:
    """Return the first write of a resume or an abort, after which no other process works on the change."""
    assert view.record is not None
    body = {"data": {TAKEOVERS: str(_takeovers(view.record) + 1)}}
    return Do.patch(f"take over the {kind_of(view.record)}", view.record, body)


def _takeovers(record: Obj) -> int:
    count = str(field_at(record, "data").get(TAKEOVERS))
    return int(count) if count.isdecimal() else 0


def after_removal(view: SetView, *, is_held: bool, is_complete: bool) -> Do | Done | Stop:
    """Return what follows if another client has removed the record while this process ran.

    is_held       whether the StatefulSet still has settings of the change: only the record knows its own
    is_complete   whether the StatefulSet has what the change was about
    """
    assert view.former is not None
    kind, label = kind_of(view.former), record_ref(view.namespace, view.name).argument
    if is_held:
        reason = f"{label} was deleted during the {kind}, and has been recreated"
        return replace(create(view, kind, load(view.former)), end=Stop(reason))
    if is_complete:
        return Done(f"the {kind} has ended")
    return Stop(f"another process aborted the {kind} of {view.ref.argument}, or deleted {label}")


def create(view: SetView, kind: str, content: Obj, other_claims: Sequence[Obj] = ()) -> Do:
    """Return the write that begins a change. `other_claims` are the PVCs that it writes besides those of the StatefulSet."""
    ref = record_ref(view.namespace, view.name)
    meta = {
        "name": ref.name,
        "namespace": ref.namespace,
        "labels": {"app.kubernetes.io/managed-by": "quorate", RECORD_LABEL: kind},
    }
    managers = {ObjectRef.of(one).argument: managers_of(one) for one in (*_own_objects(view), *other_claims)}
    data = {FIELD: _text(content), MANAGERS: _text(_managers(view.former) if view.former else managers)}
    obj = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": data}
    return Do(f"record the {kind} in {ref.argument}", Create(ref, obj))


def update(view: SetView, summary: str, content: Obj) -> Do:
    """Return the write that stores new content."""
    assert view.record is not None
    return Do.patch(summary, view.record, {"data": {FIELD: _text(content)}})


def delete(view: SetView, end: Done) -> Do:
    """Return the next of the last writes of a change: the field managers are restored, then the record goes with the result.

    Until then Quorate owns what it has written, so that a server-side apply cannot undo it in the middle of the change.
    """
    assert view.record is not None
    managers = _managers(view.record)
    for obj in filter(None, (*view.claims.values(), view.obj)):
        before = managers.get(ObjectRef.of(obj).argument)
        if before is not None and not is_terminating(obj) and (write := hand_back(obj, before)):
            return write
    return Do.delete(f"remove {record_ref(view.namespace, view.name).argument}", view.record, end=end)


def _own_objects(view: SetView) -> list[Obj]:
    claims = [claim for name, claim in view.claims.items() if split_claim_name(name)[0].endswith(f"-{view.name}")]
    return [*claims, view.obj] if view.obj else claims


def _managers(record: Obj) -> dict[str, list[Obj]]:
    try:
        return msgspec.json.decode(field_at(record, "data").get(MANAGERS) or "{}", type=dict[str, list[Obj]])
    except msgspec.DecodeError:
        raise damaged(record) from None


def _text(content: Obj) -> str:
    return orjson.dumps(content, option=orjson.OPT_SORT_KEYS).decode()
