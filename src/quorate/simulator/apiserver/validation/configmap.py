"""Validation of ConfigMap (core/validation, ValidateConfigMap)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.data_keys import (
    MAX_BYTES,
    encoded_bytes,
    immutable_errors,
    keys,
    text_bytes,
)
from quorate.simulator.apiserver.validation.errors import FieldError, invalid, too_long

RESOURCE = "configmaps"


def validate(obj: Obj) -> list[FieldError]:
    data, binary = obj.get("data"), obj.get("binaryData")
    errors, size = keys("data", data), text_bytes(data)
    if binary:
        for key in (data or {}).keys() & binary.keys():
            errors.append(invalid(f"data[{key}]", key, "duplicate of key present in binaryData"))
        errors += keys("binaryData", binary)
        size += encoded_bytes(binary)
    if size > MAX_BYTES:
        errors.append(too_long("", MAX_BYTES))
    return errors


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    return immutable_errors(new, old, "data", "binaryData") + validate(new)
