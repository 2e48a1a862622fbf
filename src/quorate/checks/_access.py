"""The roles and bindings by which a user may delete the claims of a namespace."""

from collections.abc import Iterator
from dataclasses import dataclass

from quorate.audit.resources import CLAIMS
from quorate.audit.scope import Scope
from quorate.kube import Obj
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.bootstrap import bootstrap
from quorate.simulator.apiserver.access.rbac import (
    CLUSTER_ROLE_BINDINGS,
    CLUSTER_ROLES,
    ROLE_BINDINGS,
    ROLES,
    matching_subject,
)
from quorate.simulator.apiserver.access.rules import rule_allows
from quorate.simulator.apiserver.access.user import User

DEFAULT_ROLES = {
    "cluster-admin": "cluster-admin",
    "admin": "system:aggregate-to-edit",
    "edit": "system:aggregate-to-edit",
}
"""The roles of every cluster that allow it -> the role that has the rule."""


@dataclass(frozen=True, slots=True)
class Grant:
    """A binding with its role, as manifests. `is_explicit`: whether the role was written for claims, rather than for everything."""

    binding: Obj
    role: Obj
    is_explicit: bool

    def __str__(self) -> str:
        return " of ".join(f"{o['kind']} {o['metadata']['name']}" for o in (self.binding, self.role))


def grants_to_delete(scope: Scope, user: User, claim: str) -> Iterator[Grant]:
    """Yield what lets the user delete this claim of the namespace."""
    attributes = Attributes("delete", resource=CLAIMS, name=claim, namespace=scope.namespace)
    for binding in (*scope.list(ROLE_BINDINGS), *scope.list(CLUSTER_ROLE_BINDINGS)):
        if matching_subject(user, binding.get("subjects") or (), binding["metadata"].get("namespace") or "") is None:
            continue
        ref = binding.get("roleRef") or {}
        is_default = ref.get("kind") == "ClusterRole" and ref.get("name") in DEFAULT_ROLES
        role = scope.get(ROLES if ref.get("kind") == "Role" else CLUSTER_ROLES, ref.get("name") or "")
        role = role or (_default_role(ref["name"]) if is_default else {})
        if rules := [rule for rule in role.get("rules") or () if rule_allows(rule, attributes)]:
            is_explicit = not is_default and any(CLAIMS in rule["resources"] for rule in rules)
            yield Grant(_reduced(binding, "roleRef", "subjects"), _reduced(role, "rules"), is_explicit)


def _reduced(obj: Obj, *fields: str) -> Obj:
    meta = {key: value for key, value in obj["metadata"].items() if key in ("name", "namespace")}
    return {"metadata": meta, **{field: obj[field] for field in ("apiVersion", "kind", *fields)}}


def _default_role(name: str) -> Obj:
    roles = {o["metadata"]["name"]: o for resource, o in bootstrap() if resource == CLUSTER_ROLES}
    return {**roles[DEFAULT_ROLES[name]], "metadata": {"name": name}}
