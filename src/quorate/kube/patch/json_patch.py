"""JSON patch (RFC 6902) as Kubernetes applies it.

Not left to a library, because Kubernetes uses evanphx/json-patch v4, which is laxer than the RFC, and clients rely on it: a
`replace` of a missing member adds it, a `test` for null accepts a missing one, negative indices count from the end. Also,
the result here shares all unchanged parts with the object.
"""

from typing import Any

from quorate.kube import Obj
from quorate.kube.patch.errors import PatchError, bad_request, unprocessable
from quorate.kube.patch.golang import json_kind
from quorate.kube.patch.merge import same

MAX_OPERATIONS = 10_000
"""kube-apiserver's own limit for one patch."""

_STRING_FIELDS = ("op", "path", "from")


def apply_json_patch(obj: Obj, ops: Any) -> Obj:
    """Apply the operations in order. Raises PatchError if one of them fails."""
    _check(ops)
    result: Any = obj
    for op in ops or ():
        result = _apply(result, op or {})
    if not isinstance(result, dict):
        raise unprocessable()
    return result


def first_failure(obj: Obj, ops: list[Obj]) -> tuple[Obj, str]:
    """Return the operation that does not apply, and why, as json-patch words it. Only policies show this."""
    doc: Any = obj
    for op in ops:
        try:
            doc = _apply(doc, op)
        except PatchError:
            return op, _failure(doc, op)
    raise ValueError("all operations apply")


def _failure(doc: Any, op: Obj) -> str:
    kind, path = op.get("op"), op.get("path") or ""
    *parents, last = _parts(path) if path.startswith("/") else [path]
    try:
        for part in parents:
            doc = _child(doc, part)
    except PatchError:
        shown = f'"{path}"' if kind in ("add", "remove") else path
        return f"{kind} operation does not apply: doc is missing path: {shown}: missing value"
    if kind == "replace":
        return f"replace operation does not apply: doc is missing key: {path}: missing value"
    if kind == "remove" and isinstance(doc, dict):
        return f"error in remove for path: '{path}': Unable to remove nonexistent key: {last}: missing value"
    if kind in ("add", "remove"):
        return f"error in {kind} for path: '{path}': Unable to access invalid index: {last}: invalid index referenced"
    return f"testing value {path} failed: test failed" if kind == "test" else f"Unexpected kind: {kind}"


def _check(ops: Any) -> None:
    decoding = "error decoding patch: json: cannot unmarshal"
    if ops is not None and not isinstance(ops, list):
        raise bad_request(f"{decoding} {json_kind(ops)} into Go value of type []handlers.jsonPatchOp")
    for op in ops or ():
        if op is None:
            continue  # an empty operation
        if not isinstance(op, dict):
            raise bad_request(f"{decoding} {json_kind(op)} into Go value of type handlers.jsonPatchOp")
        for key in _STRING_FIELDS:
            value = op.get(key)
            if value is not None and not isinstance(value, str):
                raise bad_request(
                    f"{decoding} {json_kind(value)} into Go struct field jsonPatchOp.{key} of type string"
                )
    if ops and len(ops) > MAX_OPERATIONS:
        raise PatchError(
            "Request entity too large: The allowed maximum operations in a JSON patch is "
            f"{MAX_OPERATIONS}, got {len(ops)}",
            "RequestEntityTooLarge",
            413,
        )


def _apply(doc: Any, op: Obj) -> Any:
    path = op.get("path")
    if path is None:
        raise unprocessable()
    match op.get("op"):
        case "add":
            return _set(doc, path, op.get("value"), insert=True)
        case "replace":
            if path == "":
                return op.get("value")
            return _set(doc, path, op.get("value"), insert=False)
        case "remove":
            return _remove(doc, path)
        case "move":
            source = op.get("from")
            value = _get(doc, source, required=True)
            return _set(_remove(doc, source), path, value, insert=True)
        case "copy":
            return _set(doc, path, _get(doc, op.get("from"), required=False), insert=True)
        case "test":
            value = doc if path == "" else _get(doc, path, required=False)
            if not same(value, op.get("value")):
                raise unprocessable()
            return doc
        case _:
            raise unprocessable()


def _parts(path: Any) -> list[str]:
    if not isinstance(path, str) or not path.startswith("/"):
        raise unprocessable()
    return [part.replace("~1", "/").replace("~0", "~") for part in path[1:].split("/")]


def _index(part: str, max_index: int) -> int:
    """The list index that `part` means. Raises PatchError if it is above `max_index`."""
    try:
        at = int(part)
    except ValueError:
        raise unprocessable() from None
    if at < 0:
        at += max_index + 1
    if not 0 <= at <= max_index:
        raise unprocessable()
    return at


def _get(doc: Any, path: Any, required: bool) -> Any:
    """The value at the path. A missing last member is null, or an error if `required`."""
    *parents, last = _parts(path)
    for part in parents:
        doc = _child(doc, part)
    if isinstance(doc, dict):
        if required and last not in doc:
            raise unprocessable()
        return doc.get(last)
    return _child(doc, last)


def _child(doc: Any, part: str) -> Any:
    if isinstance(doc, dict) and part in doc:
        return doc[part]
    if isinstance(doc, list) and doc:
        return doc[_index(part, len(doc) - 1)]
    raise unprocessable()


def _set(doc: Any, path: Any, value: Any, insert: bool) -> Any:
    return _change(doc, _parts(path), lambda parent, last: _set_member(parent, last, value, insert))


def _set_member(parent: Any, last: str, value: Any, insert: bool) -> Any:
    if isinstance(parent, dict):
        return {**parent, last: value}
    if not isinstance(parent, list):
        raise unprocessable()
    if insert and last == "-":
        return [*parent, value]
    max_index = len(parent) if insert else len(parent) - 1
    at = _index(last, max_index)
    return [*parent[:at], value, *parent[at if insert else at + 1 :]]


def _remove(doc: Any, path: Any) -> Any:
    return _change(doc, _parts(path), _remove_member)


def _remove_member(parent: Any, last: str) -> Any:
    if isinstance(parent, dict) and last in parent:
        return {k: v for k, v in parent.items() if k != last}
    if isinstance(parent, list) and parent:
        at = _index(last, len(parent) - 1)
        return [*parent[:at], *parent[at + 1 :]]
    raise unprocessable()


def _change(doc: Any, parts: list[str], change: Any) -> Any:
    """Apply `change` to the container of the last part. Only the containers on the way are copied."""
    if len(parts) == 1:
        return change(doc, parts[0])
    inner = _change(_child(doc, parts[0]), parts[1:], change)
    if isinstance(doc, dict):
        return {**doc, parts[0]: inner}
    at = _index(parts[0], len(doc) - 1)
    return [*doc[:at], inner, *doc[at + 1 :]]
