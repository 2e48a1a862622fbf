"""Accept the names of a definition that no other one of its group has (Kubernetes: controller/status)."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.simulator.controllers.crds.conditions import is_condition_true, set_condition

AcceptedNames = tuple[Obj, str, str]
"""(accepted names, reason and message of the last conflict); "" without a conflict."""


def calculate_names_status(definition: Obj, others: Iterable[Obj], now: Instant) -> Obj | None:
    """Return the new status with accepted names and conditions; None if nothing changes."""
    status: Obj = definition.get("status") or {}
    accepted = _non_empty(status.get("acceptedNames") or {})
    if _non_empty(definition["spec"]["names"]) == accepted:
        return None
    names, reason, message = _accept_names(definition, others)
    is_accepted = not reason
    if is_accepted:
        reason, message = "NoConflicts", "no conflicts found"
    new_status = {**status, "acceptedNames": {"kind": "", "plural": "", **names}}
    new_status = set_condition(new_status, "NamesAccepted", "True" if is_accepted else "False", reason, message, now)
    if not is_condition_true(definition, "Established"):
        if is_accepted:
            new_status = set_condition(
                new_status, "Established", "False", "Installing", "the initial names have been accepted", now
            )
        else:
            new_status = set_condition(
                new_status, "Established", "False", "NotAccepted", "not all names are accepted", now
            )
    return None if new_status == status else new_status


def _non_empty(names: Obj) -> Obj:
    return {k: v for k, v in names.items() if v}


def _names_in_use(definitions: Iterable[Obj]) -> tuple[set[str], set[str]]:
    """Return the accepted (resource names, kinds) of these definitions."""
    resources: set[str] = set()
    kinds: set[str] = set()
    for definition in definitions:
        names = (definition.get("status") or {}).get("acceptedNames") or {}
        resources |= {names.get("plural", ""), names.get("singular", ""), *(names.get("shortNames") or ())}
        kinds |= {names.get("kind", ""), names.get("listKind", "")}
    return resources - {""}, kinds - {""}


def _accept_names(definition: Obj, others: Iterable[Obj]) -> AcceptedNames:
    requested: Obj = definition["spec"]["names"]
    accepted: Obj = (definition.get("status") or {}).get("acceptedNames") or {}
    resources, kinds = _names_in_use([*others, definition])
    names, reason, message = dict(accepted), "", ""
    for field, in_use, conflict_reason in (
        ("plural", resources, "PluralConflict"),
        ("singular", resources, "SingularConflict"),
    ):
        conflict = _conflict(requested.get(field, ""), accepted.get(field, ""), in_use)
        if conflict:
            reason, message = conflict_reason, conflict
        else:
            names[field] = requested.get(field, "")
    short_names, accepted_short_names = list(requested.get("shortNames") or ()), list(accepted.get("shortNames") or ())
    if short_names != accepted_short_names:
        own_names = {*accepted_short_names, accepted.get("plural"), accepted.get("singular")}
        conflicts = [p for p in (_conflict(name, "", resources) for name in short_names if name not in own_names) if p]
        if conflicts:
            reason = "ShortNamesConflict"
            message = conflicts[0] if len(conflicts) == 1 else "[" + ", ".join(dict.fromkeys(conflicts)) + "]"
        else:
            names["shortNames"] = short_names
    for field, in_use, conflict_reason in (("kind", kinds, "KindConflict"), ("listKind", kinds, "ListKindConflict")):
        conflict = _conflict(requested.get(field, ""), accepted.get(field, ""), in_use)
        if conflict:
            reason, message = conflict_reason, conflict
        else:
            names[field] = requested.get(field, "")
    names["categories"] = list(requested.get("categories") or ())
    return _non_empty(names), reason, message


def _conflict(requested: str, accepted: str, in_use: set[str]) -> str:
    return "" if requested == accepted or requested not in in_use else f'"{requested}" is already in use'
