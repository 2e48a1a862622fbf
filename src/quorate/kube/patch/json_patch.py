"""JSON Patch and JSON Merge Patch, with the errors of Go's implementation."""

from typing import Any

import orjson

from quorate.kube import Obj

# Formats JSON values as Go prints them, for Kubernetes' error messages.

TYPES = {
    dict: "map[string]interface {}",
    list: "[]interface {}",
    str: "string",
    bool: "bool",
    int: "int64",
    float: "float64",
}


def type_name(value: Any) -> str:
    """reflect.TypeOf: "[]interface {}"; a nil has no type."""
    return "%!s(<nil>)" if value is None else TYPES[type(value)]


def json_kind(value: Any) -> str:
    """The type of a value in errors of encoding/json: "object", "array", "string", "number", "bool"."""
    return {dict: "object", list: "array", str: "string", bool: "bool", int: "number", float: "number"}[type(value)]


def go_value(value: Any) -> str:
    """`%v`: map[image:app:2 name:main], [a b], <nil>. Keys are sorted, strings are not quoted."""
    match value:
        case None:
            return "<nil>"
        case bool():
            return "true" if value else "false"
        case dict():
            return "map[" + " ".join(f"{k}:{go_value(value[k])}" for k in sorted(value)) + "]"
        case list():
            return "[" + " ".join(map(go_value, value)) + "]"
        case float():
            return _float(value)
        case _:
            return str(value)


def go_syntax(value: Any) -> str:
    """`%#v`: strings quoted, maps and lists with their types."""
    match value:
        case None:
            return "interface {}(nil)"
        case str():
            return quoted(value)
        case dict():
            return (
                "map[string]interface {}{"
                + ", ".join(f"{quoted(k)}:{go_syntax(value[k])}" for k in sorted(value))
                + "}"
            )
        case list():
            return "[]interface {}{" + ", ".join(map(go_syntax, value)) + "}"
        case _:
            return go_value(value)


def quoted(text: str) -> str:
    """`%q`."""
    return orjson.dumps(text).decode()


def escape_html(text: str) -> str:
    """JSON text as encoding/json writes it: &, < and > escaped."""
    if "&" in text or "<" in text or ">" in text:
        text = text.replace("&", "\\u0026").replace("<", "\\u003c").replace(">", "\\u003e")
    return text


def _float(value: float) -> str:
    """The shortest form; an exponent from 1e+21 on and below 1e-4, as strconv's 'g' has it for %v."""
    if value.is_integer() and abs(value) < 1e21:
        return str(int(value))
    text = repr(value)
    if "e" in text and 1e-4 <= abs(value) < 1e21:
        return f"{value:f}".rstrip("0")
    return text


# Errors of patches. They carry what the API server needs for a Status, which `objects` does not know.
#
# PatchError
#     Conflict    server-side apply would change what another manager owns

Cause = dict[str, str]
"""One metav1.StatusCause: reason, message, field."""


class PatchError(ValueError):
    """A patch that Kubernetes rejects, with its message.

    `reason`, `code` and `details` are those of the Status. `reason` is "" and `details` None if Kubernetes sends none.
    """

    def __init__(self, message: str, reason: str = "", code: int = 500, details: dict[str, Any] | None = None) -> None:
        super().__init__(message)
        self.message, self.reason, self.code, self.details = message, reason, code, details

    def __reduce__(self) -> tuple[Any, ...]:
        return PatchError, (self.message, self.reason, self.code, self.details)


class ApplyConflictError(PatchError):
    """Other managers own fields that server-side apply would change (409). `causes` has each field and its manager."""

    def __init__(self, message: str, causes: list[Cause]) -> None:
        super().__init__(message, "Conflict", 409, {"causes": causes})
        self.causes = causes

    def __reduce__(self) -> tuple[Any, ...]:
        return ApplyConflictError, (self.message, self.causes)


def bad_request(message: str) -> PatchError:
    """400: the patch is malformed."""
    return PatchError(message, "BadRequest", 400)


def unprocessable() -> PatchError:
    """422: the patch is well-formed but does not fit the object. Kubernetes gives no more details."""
    return PatchError("the server rejected our request due to an error in our request", "Invalid", 422, {})


# JSON merge patch (RFC 7386) as Kubernetes applies it.


def apply_merge_patch(obj: Obj, patch: Any) -> Obj:
    """Merge the patch into the object: maps key by key, null removes a key, anything else replaces it.

    Returns `obj` itself if nothing changes, and shares unchanged parts. Raises PatchError if the patch is not an object.
    """
    if patch is None:
        return obj
    if not isinstance(patch, dict):
        kind = json_kind(patch)
        raise bad_request(
            f"error decoding patch: json: cannot unmarshal {kind} into Go value of type map[string]interface {{}}"
        )
    return _merged(obj, patch)


def _merged(old: Obj, patch: Obj) -> Obj:
    new = old
    for key, value in patch.items():
        if value is None:
            if key not in old:
                continue
        else:
            old_value = old.get(key)
            if isinstance(value, str):
                if value == old_value:
                    continue
            elif isinstance(value, dict) and isinstance(old_value, dict):
                value = _merged(old_value, value)
                if value is old_value:
                    continue
            elif same(old_value, value):
                continue
            else:
                value = without_nulls(value)
        if new is old:
            new = old.copy()
        if value is None:
            del new[key]
        else:
            new[key] = value
    return new


def same(a: Any, b: Any) -> bool:
    """Whether two values are equal as JSON. In Python, 1, 1.0 and True are equal too."""
    if a is b:
        return True
    if type(a) is not type(b) or a != b:
        return False
    if isinstance(a, dict):
        return all(same(v, b[k]) for k, v in a.items())
    return all(map(same, a, b)) if isinstance(a, list) else True


def without_nulls(value: Any) -> Any:
    """Remove nulls from all maps in a new value, as evanphx/json-patch does, also from maps in lists."""
    if isinstance(value, dict):
        return {k: without_nulls(v) for k, v in value.items() if v is not None}
    if isinstance(value, list):
        return [without_nulls(v) for v in value]
    return value


# JSON patch (RFC 6902) as Kubernetes applies it.
#
# Not left to a library, because Kubernetes uses evanphx/json-patch v4, which is laxer than the RFC, and clients rely on it: a
# `replace` of a missing member adds it, a `test` for null accepts a missing one, negative indices count from the end. Also,
# the result here shares all unchanged parts with the object.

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
