"""Validation of webhook configurations, admission policies and their bindings.

(Kubernetes: pkg/apis/admissionregistration/validation, apiserver/pkg/util/webhook.)
"""

from collections.abc import Callable, Mapping
from urllib.parse import urlsplit

from quorate.kube import Obj
from quorate.kube.cel.types import BOOL, NULL, STRING, Type
from quorate.kube.names import dns1035_label_errors, dns1123_subdomain_errors, qualified_name_errors
from quorate.kube.regexes import lazy_regex
from quorate.simulator.apiserver.admission.dynamic.matching import (
    APPLY_RESULT,
    PATCH_RESULT,
    checked,
    of_policies,
    of_webhooks,
    without_authorizer,
)
from quorate.simulator.apiserver.admission.dynamic.policies import compile_variables
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.fields import Fields, Rules, TextRule
from quorate.simulator.apiserver.validation.formats import (
    group_version_errors,
    joined,
    kind_errors,
    message_errors,
    path_segment_errors,
    prefixed,
    service_port_errors,
)

OPERATIONS = ("*", "CONNECT", "CREATE", "DELETE", "UPDATE")
FAILURE_POLICIES = ("Fail", "Ignore")
MATCH_POLICIES = ("Equivalent", "Exact")
MAX_CONDITIONS = 64
_IDENTIFIER = lazy_regex(r"[_a-zA-Z][_a-zA-Z0-9]*")
_RESERVED = frozenset(
    {
        "true",
        "false",
        "null",
        "in",
        "as",
        "break",
        "const",
        "continue",
        "else",
        "for",
        "function",
        "if",
        "import",
        "let",
        "loop",
        "package",
        "namespace",
        "return",
        "var",
        "void",
        "while",
    }
)
REVIEW_VERSIONS = ("v1", "v1beta1")
SIDE_EFFECTS = ("None", "NoneOnDryRun")
REINVOCATION = ("IfNeeded", "Never")
URL_FORMAT = "; desired format: https://host[/path]"
MAX_ANNOTATIONS = 20
MAX_VALUE_BYTES = 5 * 1024
NOTHING = "validations or auditAnnotations must contain at least one item"
_DENY_AND_WARN = (
    "must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers "
    "serves no purpose)"
)
PATCH_TYPES = {"ApplyConfiguration": "applyConfiguration", "JSONPatch": "jsonPatch"}
_NO_EXPRESSION = "expression is not specified"

# Rules and conditions of webhooks and policies.


def _rule(rule: Fields) -> None:
    rule.require("operations")
    rule.wildcard_alone("operations", "operations")
    rule.each_one_of("operations", OPERATIONS)
    for name, what in (("apiGroups", "API groups"), ("apiVersions", "API versions")):
        rule.require(name)
        rule.wildcard_alone(name, what)
    for at, version in rule.entries("apiVersions"):
        if not version:
            rule.required(at)
    if rule.require("resources"):
        _resources(rule)
    rule.one_of_if_set("scope", ("*", "Cluster", "Namespaced"))


def _resources(rule: Fields) -> None:
    seen: set[str] = set()
    plain = False
    for at, resource in rule.entries("resources"):
        name, slash, part = resource.partition("/")
        if not resource:
            rule.required(at)
        elif not slash:
            plain = resource != "*"
        for wildcard in (f"{name}/*", f"*/{part}") if slash else ():
            if wildcard in seen:
                rule.invalid(at, f"if '{wildcard}' is present, must not specify {resource}", resource)
        seen.add(resource)
    if len(rule["resources"]) > 1 and "*/*" in seen:
        rule.invalid("resources", "if '*/*' is present, must not specify other resources")
    if "*" in seen and plain:
        rule.invalid("resources", "if '*' is present, must not specify other resources without subresources")


def _match_resources(resources: Fields) -> None:
    """Validate matchConstraints of a policy or matchResources of a binding. They have their defaults."""
    if resources.require_set("matchPolicy"):
        resources.one_of("matchPolicy", MATCH_POLICIES)
    for name in ("namespaceSelector", "objectSelector"):
        resources.require_set(name)
        meta.label_selector(resources, name)
    for rule in resources.each("resourceRules") + resources.each("excludeResourceRules"):
        seen: set[str] = set()
        for at, name in rule.entries("resourceNames"):
            rule.check(at, path_segment_errors, name)
            rule.unique(at, seen, name)
        _rule(rule)


def _match_conditions(owner: Fields, known: Mapping[str, Type]) -> None:
    owner.max_items("matchConditions", MAX_CONDITIONS)
    names: set[str] = set()
    for condition in owner.each("matchConditions"):
        if text := condition.text("expression").strip():
            condition.check("expression", _compiles(known, BOOL), text)
        else:
            condition.required("expression")
        if condition.require("name"):
            condition.check("name", qualified_name_errors)
            condition.unique("name", names)


def _compiles(known: Mapping[str, Type], *results: Type, mutating: bool = False) -> TextRule:
    """Return the rule for CEL expressions of one of the types `results` (none: any). `mutating`: they may construct objects."""
    return lambda text: (message,) if (message := checked(text, known, results, mutating)) else ()


def _expression(owner: Fields, rule: TextRule) -> None:
    if owner.text("expression").strip():
        owner.check("expression", rule)
    else:
        owner.required("expression", _NO_EXPRESSION)


# Webhook configurations.


def _webhooks(obj: Fields, old: Obj | None = None) -> None:
    """Validate the webhooks of a configuration. Unchanged match conditions are not validated again."""
    conditions, old_conditions = ([h.get("matchConditions") for h in o.get("webhooks") or ()] for o in (obj, old or {}))
    names: set[str] = set()
    for webhook in obj.each("webhooks"):
        _webhook(webhook)
        if conditions != old_conditions:
            _match_conditions(webhook, of_webhooks())
        review_versions(webhook, "admissionReviewVersions", f"must specify one of {', '.join(REVIEW_VERSIONS)}")
        if webhook.get("name"):
            webhook.unique("name", names)


def _webhook(webhook: Fields) -> None:
    if webhook.check_required("name", joined(dns1123_subdomain_errors)) and webhook["name"].count(".") < 2:
        webhook.invalid("name", "should be a domain with at least three segments separated by dots")
    for rule in webhook.each("rules"):
        _rule(rule)
    webhook.one_of_if_set("failurePolicy", FAILURE_POLICIES)
    webhook.one_of_if_set("matchPolicy", MATCH_POLICIES)
    if webhook.require_set("sideEffects", f"must specify one of {', '.join(SIDE_EFFECTS)}"):
        webhook.one_of("sideEffects", SIDE_EFFECTS)
    if webhook.has("timeoutSeconds"):
        webhook.within("timeoutSeconds", 1, 30, "the timeout value must be between 1 and 30 seconds")
    meta.label_selector(webhook, "namespaceSelector")
    meta.label_selector(webhook, "objectSelector")
    webhook.one_of_if_set("reinvocationPolicy", REINVOCATION)
    client_config(webhook.child("clientConfig"))


def client_config(client: Fields) -> None:
    """Validate a clientConfig that has its defaults."""
    if client.has("url") == client.has("service"):
        client.required("", "exactly one of url or service is required")
    elif client.has("url"):
        _url(client)
    else:
        # Kubernetes mixes up name and namespace: it requires one if the other is missing.
        service = client.child("service")
        for name, other in (("name", "namespace"), ("namespace", "name")):
            if not service.get(other):
                service.required(name, f"service {name} is required")
        service.check_number("port", service_port_errors)
        service.check("path", _service_path_errors)


def _url(client: Fields) -> None:
    try:
        url = urlsplit(client["url"])
    except ValueError as error:
        client.required("url", f"url must be a valid URL: {error}{URL_FORMAT}")
        return
    if url.scheme != "https":
        client.invalid("url", f"'https' is the only allowed URL scheme{URL_FORMAT}", url.scheme)
    user, at, host = url.netloc.rpartition("@")
    if not host:
        client.invalid("url", f"host must be provided{URL_FORMAT}", host)
    if at:
        client.invalid("url", "user information is not permitted in the URL", user)
    if url.fragment:
        client.invalid("url", "fragments are not permitted in the URL", url.fragment)
    if url.query:
        client.invalid("url", "query parameters are not permitted in the URL", url.query)


def _service_path_errors(path: str) -> list[str]:
    if path in ("", "/"):
        return []
    errors = [] if path.startswith("/") else ["must start with a '/'"]
    for i, step in enumerate(path[1:].removesuffix("/").split("/")):
        errors += (
            prefixed(dns1123_subdomain_errors, f"segment[{i}]: ")(step) if step else [f"segment[{i}] may not be empty"]
        )
    return errors


def review_versions(owner: Fields, name: str, missing_detail: str = "") -> None:
    """Validate admissionReviewVersions or conversionReviewVersions."""
    if not owner.require(name, detail=missing_detail):
        return
    seen: set[str] = set()
    for at, version in owner.entries(name):
        if version in seen:
            owner.invalid(at, "duplicate version", version)
        else:
            owner.check(at, dns1035_label_errors, version)
        seen.add(version)
    if seen.isdisjoint(REVIEW_VERSIONS):
        owner.invalid(name, f"must include at least one of {', '.join(REVIEW_VERSIONS)}")


# Policies.


def _policy(spec: Fields, mutating: bool) -> Mapping[str, Type]:
    """Validate the fields of both kinds of policy. Return the CEL types of the names that its expressions can use."""
    if spec.require_set("failurePolicy"):
        spec.one_of("failurePolicy", FAILURE_POLICIES)
    if spec.has("paramKind"):
        _param_kind(spec.child("paramKind"))
    if spec.require_set("matchConstraints"):
        _match_resources(constraints := spec.child("matchConstraints"))
        constraints.require("resourceRules")
    known = of_policies(spec.has("paramKind"))
    _match_conditions(spec, known)
    declared: list[Obj] = []
    for variable in spec.each("variables"):
        name = variable.text("name")
        if not name.strip():
            variable.required("name", "name is not specified")
        elif not _IDENTIFIER.fullmatch(name) or name in _RESERVED:
            variable.invalid("name", "name is not a valid CEL identifier")
        _expression(variable, _compiles(compile_variables(declared, known, mutating)[1], mutating=mutating))
        if name and variable.get("expression"):
            declared.append(variable)
    return compile_variables(declared, known, mutating)[1]


def _param_kind(kind: Fields) -> None:
    if kind.check_required("apiVersion", group_version_errors):
        group, _, version = kind["apiVersion"].rpartition("/")
        if group:
            kind.check("apiVersion", joined(dns1123_subdomain_errors), group)
        if version:
            kind.check("apiVersion", joined(dns1035_label_errors), version)
        else:
            kind.invalid("apiVersion", "version must be specified")
    kind.check_required("kind", kind_errors)


def _validating_policy(obj: Fields) -> None:
    spec = obj.child("spec")
    known = _policy(spec, mutating=False)
    if not spec.get("validations") and not spec.get("auditAnnotations"):
        spec.require("validations", "auditAnnotations", detail=NOTHING)
    for validation in spec.each("validations"):
        _validation(validation, known)
    if len(spec.get("auditAnnotations") or ()) > MAX_ANNOTATIONS:
        spec.invalid("auditAnnotations", f"must not have more than {MAX_ANNOTATIONS} auditAnnotations")
    keys: set[str] = set()
    for note in spec.each("auditAnnotations"):
        _audit_annotation(note, obj["metadata"].get("name"), known)
        note.unique("key", keys)


def _validation(validation: Fields, known: Mapping[str, Type]) -> None:
    _expression(validation, _compiles(known, BOOL))
    if validation.text("messageExpression").isspace():
        validation.invalid("messageExpression", "must be non-empty if specified")
    else:
        validation.check_unless_empty("messageExpression", _compiles(without_authorizer(known), STRING))
    validation.check("message", message_errors)
    validation.one_of_if_set("reason", ("Forbidden", "Invalid", "RequestEntityTooLarge"))


def _audit_annotation(note: Fields, policy_name: str | None, known: Mapping[str, Type]) -> None:
    if policy_name:
        note.check("key", qualified_name_errors, f"{policy_name}/{note.text('key')}")
    else:
        note.invalid("key", "requires metadata.name be non-empty")
    text = note.text("valueExpression").strip()
    if not text:
        note.required("valueExpression", "valueExpression is not specified")
    elif len(text.encode()) > MAX_VALUE_BYTES:
        note.required("valueExpression", f"must not exceed {MAX_VALUE_BYTES} bytes in length")
    else:
        note.check("valueExpression", _compiles(known, STRING, NULL), text)


def _mutating_policy(obj: Fields) -> None:
    spec = obj.child("spec")
    known = _policy(spec, mutating=True)
    spec.require("mutations", detail="mutations must contain at least one item")
    for mutation in spec.each("mutations"):
        if not mutation.one_of_required("patchType", tuple(PATCH_TYPES)):
            continue
        type = mutation["patchType"]
        for owner, name in PATCH_TYPES.items():
            if owner != type:
                if mutation.has(name):
                    mutation.invalid(name, f"must not be specified when patchType is {type}", f"{{{name}}}")
            elif mutation.require_set(name, f"must be specified when patchType is {type}"):
                result = PATCH_RESULT if type == "JSONPatch" else APPLY_RESULT
                _expression(mutation.child(name), _compiles(known, result, mutating=True))
    spec.one_of_required("reinvocationPolicy", REINVOCATION)


def _policy_rules(create: Callable[[Fields], None]) -> Rules:
    """Return rules by which an unchanged spec is not validated again."""
    return Rules(create, lambda new, old: create(new) if new.changed(old, "spec") else None)


# Bindings.


def _binding(obj: Fields) -> None:
    """Validate a binding. Kubernetes misspells the path of matchResources."""
    spec = obj.child("spec")
    spec.check_required("policyName", dns1123_subdomain_errors)
    if spec.has("paramRef"):
        _param_ref(spec.child("paramRef"))
    if spec.has("matchResources"):
        _match_resources(spec.child("matchResouces", spec["matchResources"]))


def _param_ref(ref: Fields) -> None:
    both = "name and selector are mutually exclusive"
    ref.check("name", path_segment_errors)
    if ref.get("name") and ref.has("selector"):
        ref.forbidden("name", both)
    meta.label_selector(ref)
    if ref.get("name"):
        ref.forbid("selector", detail=both)
    elif not ref.has("selector"):
        ref.required("", "one of name or selector must be specified")
    ref.one_of_required("parameterNotFoundAction", ("Deny", "Allow"))


def _validating_binding(obj: Fields) -> None:
    _binding(obj)
    spec = obj.child("spec")
    spec.unique_choices("validationActions", ("Audit", "Deny", "Warn"))
    if {"Deny", "Warn"}.issubset(spec.get("validationActions") or ()):
        spec.invalid("validationActions", _DENY_AND_WARN)
    spec.require("validationActions", detail="at least one validation action is required")


RULES = {
    "mutatingwebhookconfigurations.admissionregistration.k8s.io": Rules(_webhooks, _webhooks),
    "validatingwebhookconfigurations.admissionregistration.k8s.io": Rules(_webhooks, _webhooks),
    "mutatingadmissionpolicies.admissionregistration.k8s.io": _policy_rules(_mutating_policy),
    "validatingadmissionpolicies.admissionregistration.k8s.io": _policy_rules(_validating_policy),
    "mutatingadmissionpolicybindings.admissionregistration.k8s.io": Rules(_binding),
    "validatingadmissionpolicybindings.admissionregistration.k8s.io": Rules(_validating_binding),
}
