"""RBAC: the rules that a user is granted by bindings, and the decisions they lead to.

(Kubernetes: plugin/pkg/auth/authorizer/rbac/rbac.go, pkg/registry/rbac/validation/rule.go.)
"""

from collections.abc import Sequence
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.rules import rule_allows
from quorate.simulator.apiserver.access.user import User, split_service_account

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
        return False, f"RBAC: {join_errors(granted.errors)}" if granted.errors else ""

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
    name, ref = binding["metadata"]["name"], binding["roleRef"]
    if kind == "RoleBinding":
        name = f"{name}/{namespace}"
    subject_name = subject["name"]
    if subject["kind"] == "ServiceAccount":
        subject_name = f"{subject_name}/{subject.get('namespace') or namespace}"
    return f'{kind} "{name}" of {ref["kind"]} "{ref["name"]}" to {subject["kind"]} "{subject_name}"'


def join_errors(errors: Sequence[str]) -> str:
    """Join error messages without duplicates, as apimachinery does (Aggregate.Error)."""
    once = list(dict.fromkeys(errors))
    return once[0] if len(once) == 1 else f"[{', '.join(once)}]"
