"""The status of ValidatingAdmissionPolicies. (Kubernetes: pkg/controller/validatingadmissionpolicystatus.)"""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, built_in_resources, by_kind
from quorate.kube.clock import Instant
from quorate.kube.objects import generation_of, status_of
from quorate.kube.ports import Reader
from quorate.simulator.runtime.controller import NOTHING, Controller, Key, Patch, Plan, Ref, Watch, existing

# The snapshot of the controller: the policy itself.

POLICIES = "validatingadmissionpolicies.admissionregistration.k8s.io"


def take_snapshot(reader: Reader, key: Key, _: Any) -> Obj | None:
    return reader.get(POLICIES, *key)


# Type checking of a policy's expressions (Kubernetes: policy/validating/typechecking.go).
#
# Only built-in kinds are checked, not custom resources.

if TYPE_CHECKING:
    from quorate.kube.cel.types import Type

MAX_KINDS = 10


def type_checking_warnings(policy: Obj) -> list[Obj]:
    """Return the status' `expressionWarnings`."""
    spec = policy["spec"]
    kinds = types_to_check(spec)
    warnings: list[Obj] = []
    for i, rule in enumerate(spec.get("validations") or () if kinds else ()):
        for field in ("expression", "messageExpression"):
            errors = [text for kind in kinds if (text := _type_error(rule.get(field) or "", spec, kind))]
            if errors:
                warnings.append({"fieldRef": f"spec.validations[{i}].{field}", "warning": "\n".join(errors)})
    return warnings


def types_to_check(spec: Obj) -> list[APIResource]:
    """Return the kinds that the policy names without a wildcard, at most ten, sorted."""
    found: dict[tuple[str, str, str], APIResource] = {}
    kinds = sorted(built_in_resources(), key=lambda kind: (kind.group, kind.version, kind.plural))
    for rule in (spec.get("matchConstraints") or {}).get("resourceRules") or ():
        groups, versions = rule.get("apiGroups") or (), rule.get("apiVersions") or ()
        if any("*" in text for text in (*groups, *versions)):
            continue
        plurals = {text for text in rule.get("resources") or () if "*" not in text and "/" not in text}
        matching = [k for k in kinds if k.group in groups and k.version in versions and k.plural in plurals]
        found |= {(k.group, k.version, k.kind): k for k in matching[:MAX_KINDS]}
        if len(matching) >= MAX_KINDS:
            break
    return [found[key] for key in sorted(found)]


def _type_error(text: str, spec: Obj, kind: APIResource) -> str:
    """Return the compiler's error for an expression on objects of this kind; "" for none."""
    # Imported late: most clusters have no policies.
    from quorate.kube.cel.program import CompileError, compile_text

    if not text or not kind.type:
        return ""
    types = _variable_types(spec, kind)
    try:
        compile_text(text, types)
    except CompileError as error:
        return f"{kind.group}/{kind.version}, Kind={kind.kind}: {error}\n"
    return ""


def _variable_types(spec: Obj, kind: APIResource) -> "Mapping[str, Type]":
    from quorate.kube.cel.kubernetes import VARIABLES
    from quorate.kube.cel.kubernetes_types import namespace_type, request_type, type_of
    from quorate.kube.cel.program import CompileError, compile_text
    from quorate.kube.cel.types import DYN, Type

    object_type = type_of(kind.type)
    types: dict[str, Type] = {
        "object": object_type,
        "oldObject": object_type,
        "request": request_type(),
        "namespaceObject": namespace_type(),
        **VARIABLES,
    }
    param_kind = spec.get("paramKind")
    if param_kind:
        params = by_kind(param_kind.get("apiVersion") or "", param_kind.get("kind") or "")
        types["params"] = type_of(params.type) if params is not None and params.type else DYN
    variables: dict[str, Type] = {}
    for variable in spec.get("variables") or ():
        types["variables"] = Type("object", name="kubernetes.variables", fields=dict(variables), nullable=True)
        try:
            variables[variable["name"]] = compile_text(variable["expression"], types).type
        except CompileError:
            variables[variable["name"]] = DYN
    types["variables"] = Type("object", name="kubernetes.variables", fields=variables, nullable=True)
    return types


# Report a policy's observed generation and the type errors of its expressions.


def decide(policy: Obj, _: Instant) -> Plan:
    generation = generation_of(policy)
    if generation <= status_of(policy).get("observedGeneration", 0):
        return NOTHING
    warnings = type_checking_warnings(policy)
    status = {"observedGeneration": generation, "typeChecking": {"expressionWarnings": warnings} if warnings else {}}
    return Plan((Patch(Ref.of(POLICIES, policy), {"status": status}, subresource="status"),))


NAME = "validatingadmissionpolicy-status"

CONTROLLERS = (
    Controller(
        name=NAME,
        watches=(Watch(POLICIES, existing()),),
        take_snapshot=take_snapshot,
        decide=decide,
        account=f"{NAME}-controller",
        field_manager=NAME,
    ),
)
