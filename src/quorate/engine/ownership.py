"""Give the fields that Quorate has written back to the field managers that owned them before.

The API server makes the writer of a field its only owner, even if it later writes the old value again. Server-side apply,
which Helm 4 and Flux use, then conflicts on that field, and no longer removes it. No request can both change a field and keep
its owner, so a second one rewrites metadata.managedFields (https://kubernetes.io/docs/reference/using-api/server-side-apply/).
"""

import logging
from collections.abc import Iterable, Sequence
from functools import reduce
from http import HTTPStatus

from quorate.engine.steps import Do
from quorate.kube import Obj
from quorate.kube.objects import metadata_of
from quorate.kube.patch import fieldset
from quorate.kube.patch.managed import ManagerId, id_of, sort_entries
from quorate.model.external_owners import OWN_MANAGERS
from quorate.model.fix import ObjectRef, Patch
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter

log = logging.getLogger(__name__)

MAX_ATTEMPTS = 8


def managers_of(obj: Obj) -> list[Obj]:
    """Return the entries of an object's managedFields, except those of its status, which no change writes."""
    return [entry for entry in _entries(obj) if entry.get("subresource") != "status"]


def hand_back(obj: Obj, before: Sequence[Obj], *, keeps_times: bool = True) -> Do | None:
    """Return the write after which Quorate owns no field of the object; None if it has taken none, or the object is its own.

    `before` is what `managers_of` returned before the change. A field that had no owner gets none. What other clients have
    written since then stays theirs. Without `keeps_times`, entries that get a field back take the time of our write.
    """
    own = [entry for entry in _entries(obj) if _is_own(entry)]
    if all(entry in before for entry in own) or _is_created_by_quorate(before):
        return None
    others = {_identity(entry): entry for entry in _entries(obj) if not _is_own(entry)}
    taken = _fields(own)
    foreign = fieldset.difference(_fields(others.values()), taken)
    for entry in before:
        present = others.get(_identity(entry))
        if present is None and entry["operation"] == "Apply":
            # The object was recreated. An applier also owns what is not stored, such as `hostNetwork: false`.
            returned = fieldset.difference(_fields([entry]), foreign)
        else:
            returned = fieldset.intersection(_fields([entry]), taken)
        if returned and not _is_own(entry):
            fields = fieldset.union(_fields([present or {}]), returned)
            others[_identity(entry)] = {**(present or entry), "fieldsV1": fields}
            if not keeps_times:
                others[_identity(entry)]["time"] = max(one.get("time") or "" for one in own) or None
    entries = sort_entries(list(others.values())) or [{}]  # The API server ignores an empty list.
    summary = f"restore the field managers of {ObjectRef.of(obj).argument}"
    return Do.patch(summary, obj, {"metadata": {"managedFields": entries}}, is_minor=True)


def hand_back_now(writer: ClusterWriter, before: Obj, patched: Obj) -> None:
    """Restore the field managers after a patch that no record covers. A failure is only logged, as the patch has worked."""
    for attempt in range(1, MAX_ATTEMPTS + 1):
        try:
            if attempt > 1:  # An empty patch reads the object without the permission to get it.
                patched = writer.send(Patch(ObjectRef.of(patched), {}), "", "", True)
            # Nothing but that time tells a diagnosis that a ConfigMap is newer than the pods that read it.
            if write := hand_back(patched, managers_of(before), keeps_times=False):
                writer.send(write.action, write.uid, write.version, False)
        except RequestError as error:
            if error.code == HTTPStatus.CONFLICT and attempt < MAX_ATTEMPTS:
                continue  # A controller has reacted to the patch.
            if error.code != HTTPStatus.NOT_FOUND:
                log.warning("%s keeps the field manager %s: %s", ObjectRef.of(patched).full_name, writer.manager, error)
        return


def _entries(obj: Obj) -> list[Obj]:
    return metadata_of(obj).get("managedFields") or []


def _is_own(entry: Obj) -> bool:
    return entry.get("manager") in OWN_MANAGERS


def _is_created_by_quorate(entries: Sequence[Obj]) -> bool:
    authors = [entry for entry in entries if _fields([entry]).keys() - {"f:metadata"}]
    return bool(authors) and all(map(_is_own, authors))


def _identity(entry: Obj) -> ManagerId:
    """An applier has one entry for all API versions."""
    manager = id_of(entry)
    return manager._replace(api_version="") if manager.operation == "Apply" else manager


def _fields(entries: Iterable[Obj]) -> fieldset.Node:
    return reduce(fieldset.union, (entry.get("fieldsV1") or {} for entry in entries), fieldset.EMPTY)
