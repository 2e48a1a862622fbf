"""MutatingAdmissionPolicies: CEL that changes what is written (Kubernetes: apiserver/pkg/admission/plugin/policy/mutating)."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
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
from quorate.simulator.apiserver.admission.dynamic.expressions import (
    APPLY_RESULT,
    PATCH_RESULT,
    Values,
    compiled,
    of_policies,
)
from quorate.simulator.apiserver.admission.dynamic.matching import (
    Expression,
    MatchConditionError,
    all_true,
    compile_conditions,
    is_exempt,
)
from quorate.simulator.apiserver.admission.dynamic.mutated_object import with_mutated_object
from quorate.simulator.apiserver.admission.dynamic.policies import (
    BindingError,
    collect_params,
    expression_variables,
    match_constraints,
)
from quorate.simulator.apiserver.admission.dynamic.review import internal_error
from quorate.simulator.apiserver.admission.dynamic.validating_policy import compile_variables
from quorate.simulator.apiserver.admission.errors import new_forbidden_early
from quorate.simulator.apiserver.admission.simulated_webhooks import FAULT_USER
from quorate.simulator.apiserver.strategies.registry import strategy_of


class MutationError(Exception):
    """A mutation could not be applied. The failurePolicy decides whether the request fails."""


@dataclass(frozen=True, slots=True, eq=False)
class MutatingPolicy:
    """A compiled MutatingAdmissionPolicy and its bindings.

    fails       whether failurePolicy is Fail
    mutations   (whether it is a JSON patch, its expression), in order
    """

    name: str
    spec: Obj
    fails: bool
    conditions: tuple[Expression, ...]
    variables: tuple[tuple[str, Expression], ...]
    mutations: tuple[tuple[bool, Expression], ...]
    bindings: tuple[Obj, ...]

    @property
    def reinvoke(self) -> bool:
        return self.spec.get("reinvocationPolicy") == "IfNeeded"


def compile_policy(policy: Obj, bindings: Sequence[Obj]) -> MutatingPolicy:
    """Compile a policy. An expression with an error raises only when it is evaluated."""
    spec = policy["spec"]
    known = of_policies(bool(spec.get("paramKind")))
    variables, all_variables = compile_variables(spec.get("variables"), known, mutating=True)
    mutations = []
    for mutation in spec.get("mutations") or ():
        is_patch = mutation.get("patchType") == "JSONPatch"
        source = (mutation.get("jsonPatch" if is_patch else "applyConfiguration") or {}).get("expression") or ""
        result = PATCH_RESULT if is_patch else APPLY_RESULT
        mutations.append((is_patch, Expression(source, compiled(source, all_variables, result, mutating=True))))
    found = compile_conditions(spec.get("matchConditions"), known)
    fails = spec.get("failurePolicy") != "Ignore"
    return MutatingPolicy(name_of(policy), spec, fails, found, variables, tuple(mutations), tuple(bindings))


class MutatingPolicyDispatcher:
    """Runs one request through the mutating policies.

    changed   whether a policy has changed the object
    """

    def __init__(self, policies: tuple[MutatingPolicy, ...], mapper: RESTMapper) -> None:
        self.policies, self.rest_mapper = policies, mapper
        self.changed = False
        self._reinvocable: set[MutatingPolicy] = set()
        self._to_reinvoke: set[MutatingPolicy] = set()

    def run(self, attributes: AdmissionAttributes, reader: Reader) -> AdmissionAttributes:
        """Return the request with the object as the matching policies change it. Raises StatusError."""
        for policy in self.policies:
            attributes = self._apply_policy(policy, attributes, reader)
        return attributes

    def reinvoke(self, attributes: AdmissionAttributes, reader: Reader, changed_elsewhere: bool) -> AdmissionAttributes:
        """Apply the policies with reinvocationPolicy IfNeeded again if the object has changed since.

        `changed_elsewhere`: whether a plugin or webhook has changed it, too. Raises StatusError.
        """
        due = self._reinvocable if changed_elsewhere else self._to_reinvoke
        for policy in self.policies:
            if policy in due:
                attributes = self._apply_policy(policy, attributes, reader)
        return attributes

    def _apply_policy(
        self, policy: MutatingPolicy, attributes: AdmissionAttributes, reader: Reader
    ) -> AdmissionAttributes:
        if attributes.obj is None or is_exempt(attributes) or attributes.user.name == FAULT_USER:
            return attributes
        before, spec = attributes, policy.spec
        for binding in policy.bindings:
            kind = match_constraints(spec.get("matchConstraints"), attributes, self.rest_mapper, reader)
            if kind is None:
                break
            match_resources = binding["spec"].get("matchResources")
            if (
                match_resources is not None
                and match_constraints(match_resources, attributes, self.rest_mapper, reader, of_binding=True) is None
            ):
                continue
            try:
                for params in collect_params(spec, binding["spec"], attributes, self.rest_mapper, reader):
                    attributes = self._mutate(policy, attributes, kind, params, reader)
            except BindingError as error:
                if policy.fails:
                    raise _denied_error(attributes, policy, binding, str(error), "Forbidden") from None
            except MutationError as error:
                if policy.fails:
                    raise _denied_error(attributes, policy, binding, str(error), "Invalid") from None
        if attributes is not before:
            self.changed = True
            self._to_reinvoke |= self._reinvocable
        if policy.reinvoke:
            self._reinvocable.add(policy)
        return attributes

    def _mutate(
        self,
        policy: MutatingPolicy,
        attributes: AdmissionAttributes,
        resource: APIResource,
        params: Obj | None,
        reader: Reader,
    ) -> AdmissionAttributes:
        """Apply the mutations of a policy, in order. Raises MutationError."""
        variables = expression_variables(policy.spec, params, attributes, resource, reader, mutating=True)
        try:
            if not all_true(policy.conditions, variables, policy.fails):
                return attributes
        except MatchConditionError as error:
            raise MutationError(str(error)) from None
        for is_patch, expression in policy.mutations:
            variables = expression_variables(policy.spec, params, attributes, resource, reader, mutating=True)
            all_variables: dict[str, Any] = dict(variables)
            all_variables["variables"] = Values(
                {name: partial(found.value, all_variables) for name, found in policy.variables}
            )
            shown = review.without_system_fields(
                attributes, review.to_version(resource, attributes.obj, review.name_is_generated(attributes))
            )
            assert shown is not None
            try:
                value = expression.value(all_variables)
                obj = _patched(resource, shown, value) if is_patch else _applied(resource, shown, value)
            except (CelError, compiler.TypeMismatchError) as error:
                raise MutationError(str(error)) from None
            if obj != shown:
                attributes = with_mutated_object(attributes, resource, obj, self.rest_mapper)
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
        prefix = f'{resource.kind} in version "{resource.version}" cannot be handled as a {resource.kind}: '
        raise internal_error(str(error).removeprefix(prefix)) from None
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


def _denied_error(
    attributes: AdmissionAttributes, policy: MutatingPolicy, binding: Obj, message: str, reason: str
) -> StatusError:
    message = f"policy '{policy.name}' with binding '{name_of(binding)}' denied request: {message}"
    details = {**(new_forbidden_early(attributes, message).details or {}), "causes": [{"message": message}]}
    error = StatusError(reason, message, details, 403)
    error.warnings = attributes.warnings
    return error
