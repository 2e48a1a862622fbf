"""RBAC: the rules that a user is granted by bindings, and the decisions they lead to.

(Kubernetes: plugin/pkg/auth/authorizer/rbac/rbac.go, pkg/registry/rbac/validation/rule.go.)
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path

from quorate.kube import Obj, go_yaml
from quorate.kube.objects import name_of
from quorate.kube.patch.json_patch import quoted
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.user import User, split_service_account
from quorate.simulator.apiserver.validation.errors import aggregate

# RBAC PolicyRules: matching, coverage, and their text in error messages.
#
# (Kubernetes: pkg/apis/rbac/v1/evaluation_helpers.go, component-helpers/auth/rbac/validation/policy_comparator.go,
# pkg/registry/rbac/validation/policy_compact.go.)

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
    permissions = (permission for rule in requested for permission in break_down_rule(rule))
    return [permission for permission in permissions if not any(_covers(rule, permission) for rule in owner_rules)]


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
        return all(any(_path_matches(own, url) for own in owned.get("nonResourceURLs") or ()) for url in urls)
    if not _has_all(owned.get("apiGroups"), part["apiGroups"]):
        return False
    resource = part["resources"][0]
    _, slash, subresource = resource.partition("/")
    if {"*", resource, f"*/{subresource}" if slash else "*"}.isdisjoint(owned.get("resources") or ()):
        return False
    names, required = owned.get("resourceNames"), part.get("resourceNames")
    return not names or (bool(required) and set(required or ()) <= set(names))


def _has_all(owned: Sequence[str] | None, required: Sequence[str]) -> bool:
    return "*" in (owned or ()) or set(required) <= set(owned or ())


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


GROUP = "rbac.authorization.k8s.io"
ROLES, CLUSTER_ROLES = f"roles.{GROUP}", f"clusterroles.{GROUP}"
ROLE_BINDINGS, CLUSTER_ROLE_BINDINGS = f"rolebindings.{GROUP}", f"clusterrolebindings.{GROUP}"
RESOURCES = (ROLES, CLUSTER_ROLES, ROLE_BINDINGS, CLUSTER_ROLE_BINDINGS)


@dataclass(frozen=True, slots=True)
class GrantedRule:
    """A rule, and a description of the binding that grants it."""

    rule: Obj
    binding: str


@dataclass(frozen=True, slots=True)
class GrantedRules:
    """All rules that a user is granted in a namespace. `errors`: bindings whose role does not exist."""

    granted: tuple[GrantedRule, ...]
    errors: tuple[str, ...]

    def rules(self) -> list[Obj]:
        return [rule.rule for rule in self.granted]


class RbacAuthorizer:
    """Decides by RBAC rules. They are cached per user and namespace until a role or binding changes."""

    def __init__(self, reader: Reader) -> None:
        self._reader = reader
        self._lists: tuple[object, ...] = ()
        self._rules_by_user: dict[tuple[str, tuple[str, ...], str], GrantedRules] = {}

    def decide(self, user: User, attributes: Attributes) -> tuple[bool, str]:
        """Return (allowed, reason)."""
        granted = self.rules_for(user, attributes.namespace if attributes.resource else "")
        for rule in granted.granted:
            if rule_allows(rule.rule, attributes):
                return True, f"RBAC: allowed by {rule.binding}"
        return False, f"RBAC: {aggregate(granted.errors)}" if granted.errors else ""

    def rules_for(self, user: User, namespace: str) -> GrantedRules:
        """Return the rules that apply to a user in a namespace; "" for the cluster scope."""
        # The reader returns the identical list until one of its objects changes.
        lists = tuple(self._reader.list(resource) for resource in RESOURCES)
        if len(self._lists) != len(lists) or any(a is not b for a, b in zip(lists, self._lists, strict=True)):
            self._lists = lists
            self._rules_by_user.clear()
        key = (user.name, user.groups, namespace)
        found = self._rules_by_user.get(key)
        if found is None:
            found = self._rules_by_user[key] = self._resolve(user, namespace)
        return found

    def _resolve(self, user: User, namespace: str) -> GrantedRules:
        granted: list[GrantedRule] = []
        errors: list[str] = []
        bindings = [("ClusterRoleBinding", rule) for rule in self._reader.list(CLUSTER_ROLE_BINDINGS)]
        if namespace:
            bindings += [("RoleBinding", rule) for rule in self._reader.list(ROLE_BINDINGS, namespace)]
        for kind, binding in bindings:
            subject = matching_subject(user, binding.get("subjects") or (), namespace if kind == "RoleBinding" else "")
            if subject is None:
                continue
            rules = self.role_rules(binding["roleRef"], namespace)
            if rules is None:
                ref = binding["roleRef"]
                errors.append(f'{ref["kind"].lower()}.{GROUP} "{ref["name"]}" not found')
                continue
            source = _describe_binding(kind, binding, subject, namespace)
            granted += [GrantedRule(rule, source) for rule in rules]
        return GrantedRules(tuple(granted), tuple(errors))

    def role_rules(self, ref: Obj, namespace: str) -> Sequence[Obj] | None:
        """Return the rules of the role that a binding in `namespace` refers to; None if it does not exist."""
        if ref["kind"] == "ClusterRole":
            role = self._reader.get(CLUSTER_ROLES, "", ref["name"])
        else:
            role = self._reader.get(ROLES, namespace, ref["name"])
        return None if role is None else role.get("rules") or ()


def matching_subject(user: User, subjects: Sequence[Obj], namespace: str) -> Obj | None:
    """Return the first subject of a binding that matches the user. `namespace` is the binding's."""
    for subject in subjects:
        match subject.get("kind"):
            case "User":
                is_match = subject["name"] == user.name
            case "Group":
                is_match = subject["name"] in user.groups
            case "ServiceAccount":
                is_match = split_service_account(user.name) == (subject.get("namespace") or namespace, subject["name"])
            case _:
                is_match = False
        if is_match:
            return subject
    return None


def _describe_binding(kind: str, binding: Obj, subject: Obj, namespace: str) -> str:
    name, ref = name_of(binding), binding["roleRef"]
    if kind == "RoleBinding":
        name = f"{name}/{namespace}"
    subject_name = subject["name"]
    if subject["kind"] == "ServiceAccount":
        subject_name = f"{subject_name}/{subject.get('namespace') or namespace}"
    return f'{kind} "{name}" of {ref["kind"]} "{ref["name"]}" to {subject["kind"]} "{subject_name}"'


# The default ClusterRoles and ClusterRoleBindings, from data/roles.yaml.

API = f"{GROUP}/v1"
READ = ["get", "list", "watch"]
CHANGE = ["create", "delete", "deletecollection", "patch", "update"]
_VERBS = {"read": READ, "change": CHANGE, "all": sorted([*READ, *CHANGE])}


@lru_cache(maxsize=1)
def bootstrap() -> tuple[tuple[str, Obj], ...]:
    """Return (resource, object) pairs. The controller fills in the rules of aggregated roles."""
    data = go_yaml.load(Path(__file__).parent.joinpath("data/roles.yaml").read_bytes())
    roles = [(CLUSTER_ROLES, _role(row)) for row in data]
    return (*roles, *((CLUSTER_ROLE_BINDINGS, _binding(row)) for row in data if row.get("groups")))


def _role(row: Obj) -> Obj:
    meta = _meta(row["name"])
    if "into" in row:
        meta["labels"][f"rbac.authorization.k8s.io/aggregate-to-{row['into']}"] = "true"
    role: Obj = {
        "apiVersion": API,
        "kind": "ClusterRole",
        "metadata": meta,
        "rules": [_rule(r) for r in row.get("rules", ())],
    }
    if "from" in row:
        labels = {f"rbac.authorization.k8s.io/aggregate-to-{row['from']}": "true"}
        role["aggregationRule"] = {"clusterRoleSelectors": [{"matchLabels": labels}]}
    return role


def _rule(row: Obj) -> Obj:
    verbs = _VERBS.get(row["verbs"], [row["verbs"]])
    if "urls" in row:
        return {"verbs": verbs, "nonResourceURLs": row["urls"]}
    return {"verbs": verbs, "apiGroups": row["groups"], "resources": row["resources"]}


def _binding(row: Obj) -> Obj:
    subjects = [{"kind": "Group", "apiGroup": GROUP, "name": group} for group in row["groups"]]
    ref = {"apiGroup": GROUP, "kind": "ClusterRole", "name": row["name"]}
    meta = _meta(row["name"])
    return {"apiVersion": API, "kind": "ClusterRoleBinding", "metadata": meta, "roleRef": ref, "subjects": subjects}


def _meta(name: str) -> Obj:
    return {
        "name": name,
        "annotations": {"rbac.authorization.kubernetes.io/autoupdate": "true"},
        "labels": {"kubernetes.io/bootstrapping": "rbac-defaults"},
    }
