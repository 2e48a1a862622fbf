"""Evaluates the validating policies that match a request, for each binding (Kubernetes: .../policy/validating/dispatcher.go)."""

from collections.abc import Iterable
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.errors import StatusError
from quorate.kube.objects import name_of
from quorate.kube.ports import Reader
from quorate.kube.selectors import matches
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.dynamic import review
from quorate.simulator.apiserver.admission.dynamic.expressions import request_variables
from quorate.simulator.apiserver.admission.dynamic.matching import is_exempt, is_selected, matching_kind
from quorate.simulator.apiserver.admission.dynamic.validating_policy import Policy, PolicyDenial, evaluate
from quorate.simulator.apiserver.admission.errors import new_forbidden_early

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
