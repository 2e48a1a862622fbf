"""Field errors, worded as Kubernetes words them (apimachinery/pkg/util/validation/field)."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any, Literal

import orjson

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import StatusError

Cause = Literal[
    "FieldValueRequired",
    "FieldValueInvalid",
    "FieldValueNotSupported",
    "FieldValueForbidden",
    "FieldValueDuplicate",
    "FieldValueNotFound",
    "FieldValueTooLong",
    "FieldValueTooMany",
    "FieldValueTypeInvalid",
    "InternalError",
]


@dataclass(frozen=True, slots=True)
class FieldError:
    """An error of one field. `message` does not include the field."""

    cause: Cause
    field: str
    message: str


def _value(value: Any) -> str:
    """Return the value as Go prints it in an error: strings quoted, objects as JSON."""
    text = orjson.dumps(value).decode()
    if isinstance(value, str) or not ("<" in text or ">" in text or "&" in text):
        return text
    # Go's JSON encoder keeps its output safe to embed in HTML; its string quoting does not.
    return text.replace("&", "\\u0026").replace("<", "\\u003c").replace(">", "\\u003e")


def _detailed(text: str, detail: str) -> str:
    return f"{text}: {detail}" if detail else text


def required(field: str, detail: str = "") -> FieldError:
    return FieldError("FieldValueRequired", field, _detailed("Required value", detail))


def invalid(field: str, value: Any, detail: str) -> FieldError:
    """`value` is printed unchanged: where Kubernetes prints a struct, pass its fields in the struct's order."""
    return FieldError("FieldValueInvalid", field, _detailed(f"Invalid value: {_value(value)}", detail))


def without_value(field: str, detail: str) -> FieldError:
    """Return an "Invalid value" error without the value."""
    return FieldError("FieldValueInvalid", field, f"Invalid value: {detail}")


def not_supported(field: str, value: Any, supported: Sequence[str]) -> FieldError:
    """`supported` must be in Kubernetes' order: alphabetical only where Kubernetes uses a set."""
    choices = ", ".join(_value(x) for x in supported)
    return FieldError(
        "FieldValueNotSupported", field, f"Unsupported value: {_value(value)}: supported values: {choices}"
    )


def forbidden(field: str, detail: str) -> FieldError:
    return FieldError("FieldValueForbidden", field, f"Forbidden: {detail}")


def duplicate(field: str, value: Any, detail: str = "") -> FieldError:
    return FieldError("FieldValueDuplicate", field, _detailed(f"Duplicate value: {_value(value)}", detail))


def not_found(field: str, value: Any, detail: str = "") -> FieldError:
    return FieldError("FieldValueNotFound", field, _detailed(f"Not found: {_value(value)}", detail))


def immutable(field: str, value: Any) -> FieldError:
    return invalid(field, value, "field is immutable")


def too_long(field: str, limit: int) -> FieldError:
    return FieldError("FieldValueTooLong", field, f"Too long: may not be more than {limit} bytes")


def too_many(field: str, actual: int, limit: int) -> FieldError:
    return FieldError("FieldValueTooMany", field, f"Too many: {actual}: must have at most {limit} items")


def aggregate(messages: Iterable[str]) -> str:
    """Join error messages without duplicates, as apimachinery does (Aggregate.Error)."""
    texts = list(dict.fromkeys(messages))
    return texts[0] if len(texts) == 1 else f"[{', '.join(texts)}]"


def summary(errors: list[FieldError]) -> str:
    """Return the errors in one text, each once."""
    return aggregate(f"{e.field}: {e.message}" for e in errors)


def status_error(kind: APIResource, name: str, errors: list[FieldError]) -> StatusError:
    """Return the 422 for these errors. A repeated error appears once in the message, but in each cause."""
    details: Obj = {"name": name, "group": kind.group, "kind": kind.kind}
    details = {k: v for k, v in details.items() if v}
    details["causes"] = [{"reason": e.cause, "message": e.message, "field": e.field} for e in errors]
    return StatusError("Invalid", f'{kind.group_kind} "{name}" is invalid: {summary(errors)}', details)


def diff_text(old: Any, new: Any) -> str:
    """Return the unified diff that Kubernetes appends to errors about immutable fields (apimachinery/pkg/util/diff)."""
    from difflib import unified_diff

    lines = unified_diff(_lines(old), _lines(new), lineterm="")
    return "\n".join(list(lines)[2:])


def _lines(value: Any) -> list[str]:
    return orjson.dumps(value, option=orjson.OPT_INDENT_2).decode().splitlines()
