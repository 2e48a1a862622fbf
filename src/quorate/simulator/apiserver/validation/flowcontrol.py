"""Validation of FlowSchema and PriorityLevelConfiguration (Kubernetes: pkg/apis/flowcontrol/validation)."""

import math

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors
from quorate.simulator.apiserver.validation.fields import Fields, Rules
from quorate.simulator.apiserver.validation.formats import Errors, between, prefixed

MAX_PRECEDENCE = 10_000
METHODS = ("ByNamespace", "ByUser")
VERBS = ("create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch")
SUBJECT_FIELDS = {"ServiceAccount": "serviceAccount", "User": "user", "Group": "group"}
MAX_QUEUES = 10_000_000
MAX_ENTROPY_BITS = 60
"""Maximum number of bits of a flow's hash that shuffle sharding may use."""


def _conditions(obj: Fields, old: Obj | None = None) -> None:
    seen: set[str] = set()
    for condition in obj.child("status").each("conditions"):
        condition.unique("type", seen)
        condition.require("type", detail="must not be empty")


def _flow_schema(obj: Fields) -> None:
    spec, at = obj.child("spec"), "matchingPrecedence"
    spec.positive(at, "must be a positive value")
    if spec.number(at) > MAX_PRECEDENCE:
        spec.invalid(at, f"must not be greater than {MAX_PRECEDENCE}")
    if spec.get(at) == 1 and obj["metadata"].get("name") != "exempt":
        spec.invalid(at, "only the schema named 'exempt' may have matchingPrecedence 1")
    method = spec.child("distinguisherMethod")
    if spec.has("distinguisherMethod") and method.get("type") not in METHODS:
        method.not_supported("type", METHODS, {"Type": method.text("type")})
    level = spec.child("priorityLevelConfiguration")
    level.check_required("name", dns1123_subdomain_errors, "must reference a priority level")
    for rule in spec.each("rules"):
        rule.require("subjects", detail="subjects must contain at least one value")
        for subject in rule.each("subjects"):
            _subject(subject)
        if not rule.get("resourceRules") and not rule.get("nonResourceRules"):
            rule.required("", "at least one of resourceRules and nonResourceRules has to be non-empty")
        for inner in rule.each("resourceRules"):
            _resource_rule(inner)
        for inner in rule.each("nonResourceRules"):
            _verbs(inner)
            if _listed(
                inner, "nonResourceURLs", "nonResourceURLs must contain at least one value", "non-resource URLs"
            ):
                inner.check_each("nonResourceURLs", _url_errors)
    _conditions(obj)


def _subject(subject: Fields) -> None:
    if not subject.one_of("kind", sorted(SUBJECT_FIELDS)):
        return
    kind = subject["kind"]
    name = SUBJECT_FIELDS[kind]
    if subject.require_set(name, f"{name} is required when subject kind is '{kind}'"):
        named = subject.child(name)
        named.require("name")
        if kind == "ServiceAccount":
            if named.get("name") != "*":
                named.check_unless_empty("name", dns1123_subdomain_errors)
            named.check_required("namespace", dns1123_label_errors, "must specify namespace for service account")
    for owner, other in SUBJECT_FIELDS.items():
        if owner != kind:
            subject.forbid(other, detail=f"{other} is forbidden when subject kind is not '{owner}'")


def _listed(rule: Fields, name: str, missing: str, what: str) -> bool:
    """Validate a list that needs at least one item, and in which "*" must be alone. Return whether it has only names."""
    return rule.require(name, detail=missing) and not rule.wildcard_alone(name, what)


def _verbs(rule: Fields) -> None:
    if _listed(rule, "verbs", "verbs must contain at least one value", "verbs") and not set(rule["verbs"]) <= set(
        VERBS
    ):
        rule.not_supported("verbs", VERBS)


def _resource_rule(rule: Fields) -> None:
    _verbs(rule)
    _listed(rule, "apiGroups", "resource rules must supply at least one api group", "api groups")
    _listed(rule, "resources", "resource rules must supply at least one resource", "resources")
    missing = "resource rules that are not cluster scoped must supply at least one namespace"
    if (rule.get("namespaces") or not rule.get("clusterScope")) and _listed(rule, "namespaces", missing, "namespaces"):
        rule.check_each(
            "namespaces", prefixed(dns1123_label_errors, "each member of this list must be '*' or a DNS-1123 label; ")
        )


def _url_errors(path: str) -> Errors:
    if not path:
        return ("must not be empty",)
    if not path.startswith("/"):
        return ("must start with slash",)
    if " " in path:
        return ("must not contain white-space",)
    if "//" in path:
        return ("must not contain double slash",)
    return ("wildcard can only do suffix matching",) if "*" in path.removesuffix("/*") else ()


def _priority_level(obj: Fields) -> None:
    spec = obj.child("spec")
    if (obj["metadata"].get("name") == "exempt") != (spec.get("type") == "Exempt"):
        spec.invalid("type", "type must be 'Exempt' if and only if name is 'exempt'")
    if spec.get("type") == "Exempt":
        spec.forbid("limited", detail="must be nil if the type is not Limited")
        _shares(spec.child("exempt"), is_limited=False)
    elif spec.one_of("type", ("Exempt", "Limited")):
        spec.forbid("exempt", detail="must be nil if the type is Limited")
        if spec.require_set("limited", "must not be empty when type is Limited"):
            _shares(spec.child("limited"), is_limited=True)
    _conditions(obj)


def _shares(level: Fields, is_limited: bool) -> None:
    level.not_negative("nominalConcurrencyShares", detail="must be a non-negative integer")
    if is_limited:
        _limit_response(level.child("limitResponse"))
    level.within("lendablePercent", 0, 100, between(0, 100))
    level.not_negative("borrowingLimitPercent", detail="if specified, must be a non-negative integer")


def _limit_response(response: Fields) -> None:
    if not response.one_of("type", ("Queue", "Reject")):
        return
    if response["type"] == "Reject":
        response.forbid("queuing", detail="must be nil if limited.limitResponse.type is not Limited")
    elif response.require_set("queuing", "must not be empty if limited.limitResponse.type is Limited"):
        _queuing(response.child("queuing"))


def _queuing(queuing: Fields) -> None:
    queues, hand = queuing.number("queues"), queuing.number("handSize")
    queuing.positive("queueLengthLimit", "must be positive")
    if queuing.positive("queues", "must be positive") and queues > MAX_QUEUES:
        queuing.invalid("queues", f"must not be greater than {MAX_QUEUES}")
    if not queuing.positive("handSize", "must be positive"):
        return
    if hand > queues:
        queuing.invalid("handSize", f"should not be greater than queues ({queues})")
    elif _entropy_bits(queues, hand) > MAX_ENTROPY_BITS:
        detail = f"required entropy bits of deckSize {queues} and handSize {hand} should not be greater than {MAX_ENTROPY_BITS}"
        queuing.invalid("handSize", detail)


def _entropy_bits(queues: int, hand: int) -> int:
    """Return the hash bits needed to choose `hand` of `queues` (apiserver/pkg/util/shufflesharding)."""
    return math.ceil(math.log2(queues) * hand)


RULES = {
    "flowschemas.flowcontrol.apiserver.k8s.io": Rules(_flow_schema, status=_conditions),
    "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io": Rules(_priority_level, status=_conditions),
}
