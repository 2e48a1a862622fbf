"""Validating and mutating admission policies (Kubernetes: apiserver/pkg/admission/plugin/policy)."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.cel import compiler
from quorate.kube.cel.program import CelError
from quorate.kube.cel.types import BOOL, DYN, STRING, Type
from quorate.kube.decode import DecodeError, cannot_handle
from quorate.kube.errors import StatusError
from quorate.kube.objects import field_at, name_of
from quorate.kube.patch import typed
from quorate.kube.patch.fieldset import Shape, shape_of
from quorate.kube.patch.json_patch import PatchError, apply_json_patch, first_failure
from quorate.kube.ports import Reader
from quorate.kube.selectors import matches
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.dynamic import review
from quorate.simulator.apiserver.admission.dynamic.matching import (
    APPLY_RESULT,
    PATCH_RESULT,
    Expression,
    MatchConditionError,
    Values,
    all_true,
    compile_conditions,
    compiled,
    is_exempt,
    is_selected,
    matching_kind,
    of_policies,
    request_variables,
    with_variables,
    without_authorizer,
)
from quorate.simulator.apiserver.admission.dynamic.review import with_mutated_object
from quorate.simulator.apiserver.admission.errors import new_forbidden_early
from quorate.simulator.apiserver.admission.simulated_webhooks import FAULT_USER
from quorate.simulator.apiserver.http import internal_error
from quorate.simulator.apiserver.strategies.registry import strategy_of

# Compiled ValidatingAdmissionPolicies (Kubernetes: apiserver/pkg/admission/plugin/policy/validating).

MAX_MESSAGE_BYTES = 5 * 1024


@dataclass(frozen=True, slots=True)
class Validation:
    """One of a policy's validations. `message` is its messageExpression, if there is one."""

    spec: Obj
    expression: Expression
    message: Expression | None


@dataclass(frozen=True, slots=True)
class PolicyDenial:
    """A validation that failed. `reason` is "" if it could not be evaluated."""

    message: str
    reason: str = ""


@dataclass(frozen=True, slots=True, eq=False)
class Policy:
    """A compiled validating or mutating policy and its bindings.

    fails       whether failurePolicy is Fail
    mutations   (whether it is a JSON patch, its expression), in order
    """

    name: str
    spec: Obj
    fails: bool
    conditions: tuple[Expression, ...]
    variables: tuple[tuple[str, Expression], ...]
    validations: tuple[Validation, ...]
    mutations: tuple[tuple[bool, Expression], ...]
    bindings: tuple[Obj, ...]

    def with_own_variables(self, variables: dict[str, Any]) -> dict[str, Any]:
        scope = dict(variables)
        scope["variables"] = Values({name: partial(expression.value, scope) for name, expression in self.variables})
        return scope


def compile_policy(policy: Obj, bindings: Sequence[Obj], mutating: bool) -> Policy:
    """Compile a policy. An expression with an error raises only when it is evaluated."""
    spec = policy["spec"]
    known = of_policies(bool(spec.get("paramKind")))
    variables, all_variables = compile_variables(spec.get("variables"), known, mutating)
    validations = tuple(
        Validation(
            validation,
            Expression(validation["expression"], compiled(validation["expression"], all_variables, BOOL)),
            Expression(message_source, compiled(message_source, without_authorizer(all_variables), STRING))
            if (message_source := validation.get("messageExpression"))
            else None,
        )
        for validation in spec.get("validations") or ()
    )
    mutations = []
    for mutation in spec.get("mutations") or ():
        is_patch = mutation.get("patchType") == "JSONPatch"
        source = field_at(mutation, "jsonPatch" if is_patch else "applyConfiguration").get("expression") or ""
        result = PATCH_RESULT if is_patch else APPLY_RESULT
        mutations.append((is_patch, Expression(source, compiled(source, all_variables, result, mutating=True))))
    conditions = compile_conditions(spec.get("matchConditions"), known)
    fails = spec.get("failurePolicy") != "Ignore"
    return Policy(name_of(policy), spec, fails, conditions, variables, validations, tuple(mutations), tuple(bindings))


def compile_variables(
    variables: Sequence[Obj] | None, known: Mapping[str, Type], mutating: bool = False
) -> tuple[tuple[tuple[str, Expression], ...], Mapping[str, Type]]:
    """Return (the variables, the types with them added). Each variable can use those before it."""
    types: dict[str, Type] = {}
    expressions: list[tuple[str, Expression]] = []
    for variable in variables or ():
        name, source = variable["name"], variable["expression"]
        program = compiled(source, with_variables(known, types), None, mutating)
        expressions.append((name, Expression(source, program)))
        types[name] = DYN if isinstance(program, str) else program.type
    return tuple(expressions), with_variables(known, types)


def evaluate(policy: Policy, variables: dict[str, Any]) -> list[PolicyDenial]:
    """Return the validations that deny the request. `variables` has a value for each name in `of_policies`."""
    try:
        if not all_true(policy.conditions, variables, policy.fails):
            return []
    except MatchConditionError as error:
        return [PolicyDenial(str(error))]
    all_variables = policy.with_own_variables(variables)
    out: list[PolicyDenial] = []
    for validation in policy.validations:
        try:
            passed = validation.expression.value(all_variables)
        except CelError as error:
            if policy.fails:
                out.append(PolicyDenial(str(error)))
            continue
        if passed is not True:
            out.append(PolicyDenial(_message(validation, all_variables), validation.spec.get("reason") or "Invalid"))
    return out


def _message(validation: Validation, variables: dict[str, Any]) -> str:
    """Return the value of messageExpression, else the message, else the expression itself."""
    if validation.message is not None:
        try:
            text = validation.message.value(variables)
        except CelError:
            text = None
        if isinstance(text, str):
            text = text.strip()
            if text and len(text.encode()) <= MAX_MESSAGE_BYTES and "\n" not in text:
                return text
    given = (validation.spec.get("message") or "").strip()
    return given or f"failed expression: {validation.spec['expression'].strip()}"


# Evaluates the validating policies that match a request, for each binding (Kubernetes: .../policy/validating/dispatcher.go).

CODES = {"Forbidden": 403, "Unauthorized": 401, "RequestEntityTooLarge": 413}


class BindingError(Exception):
    """A binding is misconfigured. The policy's failurePolicy decides."""


def validate(
    policies: Iterable[Policy], attributes: AdmissionAttributes, mapper: RESTMapper, reader: Reader
) -> AdmissionAttributes:
    """Return the request with the warnings of all matching policies. Raises StatusError."""
    if is_exempt(attributes):
        return attributes
    denials: list[StatusError] = []
    warnings: list[str] = []
    for policy in policies:
        kind = match_constraints(policy.spec.get("matchConstraints"), attributes, mapper, reader)
        if kind is None:
            continue
        for binding in policy.bindings:
            if not binding_matches(binding, attributes, mapper, reader):
                continue
            name = name_of(binding)
            try:
                param_objects = collect_params(policy.spec, binding["spec"], attributes, mapper, reader)
            except BindingError as error:
                if policy.fails:
                    denials.append(
                        _denied_error(attributes, policy, name, PolicyDenial(f"failed to configure binding: {error}"))
                    )
                continue
            actions = binding["spec"].get("validationActions") or ()
            for params in param_objects:
                for denial in evaluate(policy, expression_variables(policy.spec, params, attributes, kind, reader)):
                    if "Deny" in actions:
                        denials.append(_denied_error(attributes, policy, name, denial))
                    if "Warn" in actions:
                        warnings.append(
                            f"Validation failed for ValidatingAdmissionPolicy '{policy.name}' with binding '{name}': "
                            f"{denial.message}"
                        )
    if denials:
        denials[0].warnings = (*attributes.warnings, *warnings)
        raise denials[0]
    return attributes.with_warnings(warnings)


def match_constraints(
    spec: Obj | None, attributes: AdmissionAttributes, mapper: RESTMapper, reader: Reader, of_binding: bool = False
) -> APIResource | None:
    """Return the kind by which match constraints match this request, or None.

    `of_binding`: they are a binding's, which without rules matches all that its policy does.
    """
    spec = spec or {}
    if not is_selected(spec, attributes, reader):
        return None
    policy = spec.get("matchPolicy")
    if matching_kind(mapper, attributes, spec.get("excludeResourceRules") or (), policy) is not None:
        return None
    rules = spec.get("resourceRules") or ()
    if of_binding and not rules:
        return attributes.resource
    return matching_kind(mapper, attributes, rules, policy)


def binding_matches(binding: Obj, attributes: AdmissionAttributes, mapper: RESTMapper, reader: Reader) -> bool:
    spec = binding["spec"].get("matchResources")
    return spec is None or match_constraints(spec, attributes, mapper, reader, of_binding=True) is not None


def collect_params(
    policy: Obj, binding: Obj, attributes: AdmissionAttributes, mapper: RESTMapper, reader: Reader
) -> list[Obj | None]:
    """Return the parameter objects to evaluate a policy with; [None] if it takes none. Raises BindingError."""
    param_kind, ref = policy.get("paramKind"), binding.get("paramRef")
    if not param_kind or not ref:
        return [None]
    resource = mapper.by_kind(param_kind.get("apiVersion", ""), param_kind.get("kind", ""))
    if resource is None:
        shown = f"{param_kind.get('apiVersion', '')}, Kind={param_kind.get('kind', '')}"
        raise BindingError(f"paramKind kind `{shown}` not known")
    namespace = ref.get("namespace") or ""
    if not resource.namespaced and namespace:
        raise BindingError("paramRef.namespace must not be provided for a cluster-scoped `paramKind`")
    if resource.namespaced and not namespace:
        namespace = attributes.namespace
        if not namespace:
            raise BindingError("cannot use namespaced paramRef in policy binding that matches cluster-scoped resources")
    params: list[Obj | None]
    if ref.get("name"):
        param_object = reader.get(resource.stored_resource, namespace, ref["name"])
        params = [] if param_object is None else [review.to_version(resource, param_object)]
    else:
        candidates = reader.list(resource.stored_resource, namespace if resource.namespaced else None)
        selector = ref.get("selector")
        params = [review.to_version(resource, o) for o in candidates if matches(selector, o["metadata"].get("labels"))]
    if not params and ref.get("parameterNotFoundAction") == "Deny":
        raise BindingError("no params found for policy binding with `Deny` parameterNotFoundAction")
    return params


def expression_variables(
    spec: Obj,
    params: Obj | None,
    attributes: AdmissionAttributes,
    resource: APIResource,
    reader: Reader,
    mutating: bool = False,
) -> dict[str, Any]:
    """Return the values that a policy's expressions can use, without its own variables."""
    variables = request_variables(attributes, review.review_request(attributes, resource, mutating))
    namespace = attributes.namespace if attributes.resource.group_resource != "namespaces" else ""
    variables["namespaceObject"] = reader.get("namespaces", "", namespace) if namespace else None

    if spec.get("paramKind"):
        variables["params"] = params
    return variables


def _denied_error(attributes: AdmissionAttributes, policy: Policy, binding: str, denial: PolicyDenial) -> StatusError:
    message = f"ValidatingAdmissionPolicy '{policy.name}' with binding '{binding}' denied request: {denial.message}"
    forbidden = new_forbidden_early(attributes, message)
    reason = denial.reason or "Invalid"
    details = {**(forbidden.details or {}), "causes": [{"message": message}]}
    return StatusError(reason, forbidden.message, details, CODES.get(reason, 422))


# MutatingAdmissionPolicies: CEL that changes what is written (Kubernetes: apiserver/pkg/admission/plugin/policy/mutating).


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
