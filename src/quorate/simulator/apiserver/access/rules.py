"""RBAC PolicyRules: matching, coverage, and their text in error messages.

(Kubernetes: pkg/apis/rbac/v1/evaluation_helpers.go, component-helpers/auth/rbac/validation/policy_comparator.go,
pkg/registry/rbac/validation/policy_compact.go.)
"""

from collections.abc import Iterable, Sequence

from quorate.kube import Obj
from quorate.kube.patch.golang import quoted
from quorate.simulator.apiserver.access.attributes import Attributes

FULL_AUTHORITY: list[Obj] = [
    {"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"]},
    {"verbs": ["*"], "nonResourceURLs": ["*"]},
]
_PARTS = (
    ("APIGroups", "apiGroups"),
    ("Resources", "resources"),
    ("NonResourceURLs", "nonResourceURLs"),
    ("ResourceNames", "resourceNames"),
    ("Verbs", "verbs"),
)


def rule_allows(rule: Obj, attributes: Attributes) -> bool:
    verbs = rule.get("verbs") or ()
    if "*" not in verbs and attributes.verb not in verbs:
        return False
    if not attributes.resource:
        return any(_path_matches(pattern, attributes.path) for pattern in rule.get("nonResourceURLs") or ())
    groups = rule.get("apiGroups") or ()
    if "*" not in groups and attributes.group not in groups:
        return False
    names = rule.get("resourceNames") or ()
    if names and attributes.name not in names:
        return False
    return _resource_matches(rule.get("resources") or (), attributes.combined_resource, attributes.subresource)


def _resource_matches(resources: Iterable[str], combined: str, subresource: str) -> bool:
    return any(pattern in ("*", combined) or (subresource and pattern == f"*/{subresource}") for pattern in resources)


def _path_matches(pattern: str, path: str) -> bool:
    return pattern in ("*", path) or (pattern.endswith("*") and path.startswith(pattern.rstrip("*")))


def uncovered_rules(owner_rules: Sequence[Obj], requested: Iterable[Obj]) -> list[Obj]:
    """Return the single permissions of `requested` that `owner_rules` do not cover."""
    out = []
    for rule in requested:
        for permission in break_down_rule(rule):
            if not any(_covers(owned_rule, permission) for owned_rule in owner_rules):
                out.append(permission)
    return out


def break_down_rule(rule: Obj) -> list[Obj]:
    """Split a rule into one for each group, resource, name and verb (BreakdownRule)."""
    out: list[Obj] = []
    names = rule.get("resourceNames") or ()
    for group in rule.get("apiGroups") or ():
        for resource in rule.get("resources") or ():
            for verb in rule.get("verbs") or ():
                single_rule: Obj = {"apiGroups": [group], "resources": [resource], "verbs": [verb]}
                out += [{**single_rule, "resourceNames": [name]} for name in names] if names else [single_rule]
    for verb in rule.get("verbs") or ():
        out += [{"nonResourceURLs": [url], "verbs": [verb]} for url in rule.get("nonResourceURLs") or ()]
    return out


def _covers(owned: Obj, part: Obj) -> bool:
    """Whether a rule covers a single permission."""
    if not _has_all(owned.get("verbs"), part["verbs"]):
        return False
    urls = part.get("nonResourceURLs")
    if urls:
        return all(any(_covers_url(own, url) for own in owned.get("nonResourceURLs") or ()) for url in urls)
    if not _has_all(owned.get("apiGroups"), part["apiGroups"]):
        return False
    own, resource = owned.get("resources") or (), part["resources"][0]
    _, slash, subresource = resource.partition("/")
    if not ("*" in own or resource in own or (slash and f"*/{subresource}" in own)):
        return False
    names, required = owned.get("resourceNames"), part.get("resourceNames")
    return not names or (bool(required) and set(required or ()) <= set(names))


def _has_all(owned: Sequence[str] | None, required: Sequence[str]) -> bool:
    return "*" in (owned or ()) or set(required) <= set(owned or ())


def _covers_url(own: str, url: str) -> bool:
    return own in ("*", url) or (own.endswith("*") and url.startswith(own.rstrip("*")))


def compact_rules(parts: Iterable[Obj]) -> list[Obj]:
    """Merge the verbs of rules for the same resource, if they have no other fields (CompactRules)."""
    out: list[Obj] = []
    simple: dict[tuple[str, str], Obj] = {}
    for part in parts:
        if len(part) != 3 or len(part.get("apiGroups") or ()) != 1 or len(part.get("resources") or ()) != 1:
            out.append(part)
            continue
        key = (part["apiGroups"][0], part["resources"][0])
        found = simple.setdefault(key, {**part, "verbs": []})
        found["verbs"] = [*found["verbs"], *part["verbs"]]
    return [*out, *simple.values()]


def format_rules(rules: Iterable[Obj]) -> list[str]:
    """Format rules as in error messages: {APIGroups:[""], Resources:["pods"], Verbs:["get" "list"]}"""
    return sorted({_text(rule) for rule in rules})


def _text(rule: Obj) -> str:
    parts = [f"{name}:{quote_list(rule[field])}" for name, field in _PARTS if rule.get(field)]
    return "{" + ", ".join(parts) + "}"


def quote_list(texts: Iterable[str]) -> str:
    """Format a list of strings like Go's %q."""
    return "[" + " ".join(map(quoted, texts)) + "]"
