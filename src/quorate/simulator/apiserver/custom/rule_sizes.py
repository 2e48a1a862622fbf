"""Size and number of values that a schema allows in one request (Kubernetes: apiserver/pkg/cel/common/schemas.go)."""

from quorate.kube import Obj

MAX_REQUEST_BYTES = 3 * 1024 * 1024
"""The maximum size of a request."""
_FORMAT_LENGTHS = {"duration": 32, "date": 12, "date-time": 32}
_MIN_STRING_SIZES = {"duration": 3, "date": 12, "date-time": 21}
_MIN_SIZES = {"boolean": 4, "number": 1, "integer": 1, "array": 2}


def max_length(schema: Obj) -> int:
    """Return the maximum length of a string or int-or-string in bytes. A character counts as four bytes."""
    maximum, format = schema.get("maxLength"), schema.get("format", "")
    is_text = not schema.get("x-kubernetes-int-or-string")
    if is_text and format in _FORMAT_LENGTHS:
        return _FORMAT_LENGTHS[format]
    if maximum is not None:
        return max(maximum, 0) if is_text and format == "byte" else max(maximum, 0) * 4
    if is_text and format != "byte" and schema.get("enum"):
        return max((len(v.encode()) for v in schema["enum"] if isinstance(v, str)), default=0)
    return MAX_REQUEST_BYTES - 2


def max_items(schema: Obj) -> int:
    if schema.get("maxItems") is not None:
        return max(schema["maxItems"], 0)
    return (MAX_REQUEST_BYTES - 2) // (min_serialized_size(schema["items"]) + 1)


def max_properties(schema: Obj) -> int:
    if schema.get("maxProperties") is not None:
        return max(schema["maxProperties"], 0)
    return (MAX_REQUEST_BYTES - 2) // (min_serialized_size(schema["additionalProperties"]) + 6)


def max_cardinality(schema: Obj) -> int:
    """Return how many values of this schema fit into a request."""
    return MAX_REQUEST_BYTES // (min_serialized_size(schema) + 1)


def min_serialized_size(schema: Obj) -> int:
    """Return the size of the smallest JSON value in bytes, including required fields without a default."""
    if schema.get("x-kubernetes-int-or-string"):
        return 1
    type = schema.get("type", "")
    if type == "string":
        return _MIN_STRING_SIZES.get(schema.get("format", ""), 2)
    if type != "object":
        return _MIN_SIZES.get(type, 0)
    properties = schema.get("properties") or {}
    needed = [name for name in schema.get("required") or () if name in properties]
    if isinstance(schema.get("additionalProperties"), dict):
        return 2
    return 2 + sum(
        len(name.encode()) + min_serialized_size(properties[name]) + 4
        for name in needed
        if properties[name].get("default") is None
    )
