"""MutatingAdmissionPolicies: CEL that changes what is written (Kubernetes: apiserver/pkg/admission/plugin/policy/mutating)."""

from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.cel import compiler
from quorate.kube.cel.program import CelError
from quorate.kube.decode import DecodeError
from quorate.kube.errors import StatusError
from quorate.kube.objects import name_of
from quorate.kube.patch import typed
from quorate.kube.patch.fieldset import Shape, shape_of
from quorate.kube.patch.json_patch import PatchError, apply_json_patch, first_failure
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.dynamic import review
from quorate.simulator.apiserver.admission.dynamic.matching import MatchConditionError, all_true, is_exempt
from quorate.simulator.apiserver.admission.dynamic.mutated_object import with_mutated_object
from quorate.simulator.apiserver.admission.dynamic.policies import (
    BindingError,
    binding_matches,
    collect_params,
    expression_variables,
    match_constraints,
)
from quorate.simulator.apiserver.admission.dynamic.validating_policy import Policy
from quorate.simulator.apiserver.admission.errors import new_forbidden_early
from quorate.simulator.apiserver.admission.simulated_webhooks import FAULT_USER
from quorate.simulator.apiserver.custom.crd_strategy import cannot_handle
from quorate.simulator.apiserver.http import internal_error
from quorate.simulator.apiserver.strategies.registry import strategy_of


class MutationError(Exception):
    """A mutation could not be applied. The failurePolicy decides whether the request fails."""


def mutate(policy: Policy, attributes: AdmissionAttributes, mapper: RESTMapper, reader: Reader) -> AdmissionAttributes:
    """Return the request with the object as the policy changes it, if it matches. Raises StatusError."""
    if attributes.obj is None or is_exempt(attributes) or attributes.user.name == FAULT_USER:
        return attributes
    for binding in policy.bindings:
        kind = match_constraints(policy.spec.get("matchConstraints"), attributes, mapper, reader)
        if kind is None:
            break
        if not binding_matches(binding, attributes, mapper, reader):
            continue
        try:
            for params in collect_params(policy.spec, binding["spec"], attributes, mapper, reader):
                attributes = _apply_mutations(policy, attributes, kind, params, mapper, reader)
        except (BindingError, MutationError, MatchConditionError) as error:
            if policy.fails:
                reason = "Forbidden" if isinstance(error, BindingError) else "Invalid"
                raise _mutation_error(attributes, policy, binding, str(error), reason) from None
    return attributes


def _apply_mutations(
    policy: Policy,
    attributes: AdmissionAttributes,
    resource: APIResource,
    params: Obj | None,
    mapper: RESTMapper,
    reader: Reader,
) -> AdmissionAttributes:
    """Apply the mutations of a policy, in order. Raises MutationError, MatchConditionError."""
    variables = expression_variables(policy.spec, params, attributes, resource, reader, mutating=True)
    if not all_true(policy.conditions, variables, policy.fails):
        return attributes
    for is_patch, expression in policy.mutations:
        variables = expression_variables(policy.spec, params, attributes, resource, reader, mutating=True)
        shown = review.object_to_mutate(attributes, resource)
        try:
            value = expression.value(policy.with_own_variables(variables))
            obj = _patched(resource, shown, value) if is_patch else _applied(resource, shown, value)
        except (CelError, compiler.TypeMismatchError) as error:
            raise MutationError(str(error)) from None
        if obj != shown:
            attributes = with_mutated_object(attributes, resource, obj, mapper)
    return attributes


def _patched(resource: APIResource, shown: Obj, value: Any) -> Obj:
    """Apply a JSON patch. If one of its tests fails, return the object unchanged.

    Raises MutationError, TypeMismatchError, and StatusError (500) if the result does not match the kind.
    """
    operations = [
        {field: compiler.to_json(inner) if field == "value" else inner for field, inner in operation.items()}
        for operation in value
    ]
    try:
        result = apply_json_patch(shown, operations)
    except PatchError:
        operation, message = first_failure(shown, operations)
        if operation.get("op") == "test":
            return shown
        raise MutationError(f"JSON Patch: {message}") from None
    try:
        unknown = strategy_of(resource).decode(resource, result).unknown
    except DecodeError as error:
        raise internal_error(str(error).removeprefix(cannot_handle(resource))) from None
    if unknown:
        raise internal_error(f"strict decoding error: {', '.join(unknown)}")
    return result


def _applied(resource: APIResource, shown: Obj, value: Any) -> Obj:
    """Merge an apply configuration as server-side apply does. Raises MutationError, TypeMismatchError."""
    shape = shape_of(strategy_of(resource).field_ownership(resource)[0])
    given = {**compiler.to_json(value, compiler.OBJECT), "apiVersion": resource.api_version, "kind": resource.kind}
    problems = typed.validation_errors(shape, given)
    if problems:
        text = problems[0] if len(problems) == 1 else "\n".join(["errors:", *(f"  {one}" for one in problems)])
        group, _, version = resource.api_version.rpartition("/")
        what = f"/; {group}/{version}, Kind={resource.kind}"
        message = (
            f"failed to convert patch object to typed object: failed to create typed patch object ({what}): {text}"
        )
        raise MutationError(f"error applying patch: {message}")
    atomic = _atomics(shape, given, "")
    if atomic:
        message = f"may not mutate atomic arrays, maps or structs: {', '.join(atomic)}"
        raise MutationError(f"error applying patch: invalid ApplyConfiguration: {message}")
    merged: Obj = typed.merge(shape, shown, given)
    return merged


def _atomics(shape: Shape, value: Any, path: str) -> list[str]:
    """Return the paths of the atomic lists, maps and structs that a configuration would replace as a whole."""
    out: list[str] = []
    if isinstance(value, dict) and shape.kind in ("object", "map"):
        out += [path] if shape.atomic else []
        for name, inner in value.items():
            if shape.has(name):
                out += _atomics(shape.field(name), inner, f"{path}.{name}")
    elif isinstance(value, list) and shape.kind == "list":
        out += [path] if shape.atomic else []
        for i, inner in enumerate(value):
            if shape.element is not None:
                out += _atomics(shape.element, inner, f"{path}[{i}]")
    return out


def _mutation_error(
    attributes: AdmissionAttributes, policy: Policy, binding: Obj, message: str, reason: str
) -> StatusError:
    message = f"policy '{policy.name}' with binding '{name_of(binding)}' denied request: {message}"
    details = {**(new_forbidden_early(attributes, message).details or {}), "causes": [{"message": message}]}
    error = StatusError(reason, message, details, 403)
    error.warnings = attributes.warnings
    return error
