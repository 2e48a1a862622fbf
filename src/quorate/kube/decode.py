"""Decodes request bodies as the API server does: to the object that Go would hold and write back as JSON.

    decoded = decode(resource, body)     -> Decoded(obj, unknown)
    DecodeError                      a value of the wrong type: the API answers 400 with its text

Unknown fields are dropped and reported. Null counts as absent. Zero values are dropped where Go omits them
(`hostNetwork: false`) and added where Go always writes them (`resources: {}`). Quantities and times get their canonical
form. Parts that do not change are returned as the same Python objects.

The functions of `decode_steps` handle only valid bodies without unknown fields. For any other body they raise FastPathError,
and `decode_errors` finds the place and the reason.

An update mostly consists of parts of the committed object (`old`), the same Python objects. They need no second decoding.
"""

from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.decode_errors import DecodeError, check
from quorate.kube.decode_scalars import FastPathError
from quorate.kube.decode_steps import Step, object_step
from quorate.kube.schema import Type, type_named

__all__ = ["DecodeError", "Decoded", "decode", "decode_type", "zero_value"]

_STEPS: dict[str, Step] = {}
"""The steps of the resources that were decoded so far, by the name of their type."""


class Decoded(NamedTuple):
    """An object, and an error for each unknown field in document order: 'unknown field "spec.foo"'."""

    obj: Obj
    unknown: tuple[str, ...] = ()


def decode(resource: APIResource, body: Any, old: Obj | None = None) -> Decoded:
    """Return the body as an object of this resource, with apiVersion and kind set. Raises DecodeError.

    `old`: the committed object that an update changes; None for others.
    The body of a custom resource is returned unchanged: its CustomResourceDefinition has the schema.
    """
    step = _STEPS.get(resource.type)
    if step is None:
        if not resource.type:
            return _custom(resource, body)
        step = _STEPS[resource.type] = object_step(type_named(resource.type))
    unknown: tuple[str, ...] = ()
    try:
        obj = step(body, old)
    except FastPathError:
        try:
            known, unknown = check(type_named(resource.type), body)
        except DecodeError as error:
            raise DecodeError(_prefix(resource) + str(error), error.restoring) from None
        obj = step(known)
    if obj.get("kind") != resource.kind or obj.get("apiVersion") != resource.api_version:
        obj = {**obj, "apiVersion": resource.api_version, "kind": resource.kind}
    return Decoded(obj, unknown)


def _custom(resource: APIResource, body: Any) -> Decoded:
    if not isinstance(body, dict):
        raise DecodeError(f"{_prefix(resource)}json: cannot unmarshal into Go value of type map[string]interface {{}}")
    return Decoded(body)


def _prefix(resource: APIResource) -> str:
    return f'{resource.kind} in version "{resource.version}" cannot be handled as a {resource.kind}: '


def decode_type(type: Type, body: Any, old: Obj | None = None) -> Decoded:
    """Decode a body that is not a resource, e.g. DeleteOptions. Raises DecodeError without the prefix."""
    run = object_step(type)
    try:
        return Decoded(run(body, old))
    except FastPathError:
        known, unknown = check(type, body)
        return Decoded(run(known), unknown)


def zero_value(type_name: str) -> Obj:
    """What Go writes for an empty struct, e.g. {"replicas": 0, "availableReplicas": 0} for a StatefulSetStatus."""
    found: Obj = object_step(type_named(type_name))({})
    return found
