"""Prevents privilege escalation: users can only grant permissions that they have themselves.

(Kubernetes: pkg/registry/rbac/{role,clusterrole,rolebinding,clusterrolebinding}/policybased/storage.go,
pkg/registry/rbac/validation/rule.go, pkg/registry/rbac/escalation_check.go.)
"""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.errors import forbidden, not_found
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.authorizer import Authorizer
from quorate.simulator.apiserver.access.rbac import (
    CLUSTER_ROLES,
    FULL_AUTHORITY,
    GROUP,
    compact_rules,
    format_rules,
    quote_list,
    uncovered_rules,
)
from quorate.simulator.apiserver.access.user import User
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

NEEDS_CLUSTER_ADMIN = "must have cluster-admin privileges to use the aggregationRule"


def check(authorizer: Authorizer, attributes: AdmissionAttributes) -> None:
    """Check the write of a role or binding. Raises StatusError (403; 404 if a binding's role does not exist)."""
    if attributes.resource.group != GROUP or authorizer.is_superuser(attributes.user) or attributes.obj is None:
        return
    if attributes.resource.plural in ("roles", "clusterroles"):
        _check_role(authorizer, attributes, attributes.obj)
    else:
        _check_binding(authorizer, attributes, attributes.obj)


def _check_role(authorizer: Authorizer, attributes: AdmissionAttributes, role: Obj) -> None:
    old = attributes.old or {}
    fields = ("rules", "aggregationRule")
    if attributes.old is not None and all((old.get(k) or None) == (role.get(k) or None) for k in fields):
        return
    if _is_allowed(authorizer, attributes, "escalate", attributes.resource.plural, attributes.name):
        return
    _check_covered(authorizer, attributes, role.get("rules") or ())
    if attributes.resource.group_resource == CLUSTER_ROLES and (_aggregates(role) or _aggregates(old)):
        granted = authorizer.rbac.rules_for(attributes.user, "").rules()
        if uncovered_rules(granted, FULL_AUTHORITY):
            raise forbidden(attributes.resource.plural, GROUP, attributes.name, NEEDS_CLUSTER_ADMIN)


def _aggregates(role: Obj) -> bool:
    return bool((role.get("aggregationRule") or {}).get("clusterRoleSelectors"))


def _check_binding(authorizer: Authorizer, attributes: AdmissionAttributes, binding: Obj) -> None:
    ref = binding.get("roleRef") or {}
    if attributes.old is not None and all(
        (attributes.old.get(k) or None) == (binding.get(k) or None) for k in ("roleRef", "subjects")
    ):
        return
    kind, name = ref.get("kind", ""), ref.get("name", "")
    if kind not in ("Role", "ClusterRole"):
        return  # validation reports it
    plural = f"{kind.lower()}s"
    if _is_allowed(authorizer, attributes, "bind", plural, name):
        return
    rules = authorizer.rbac.role_rules(ref, attributes.namespace)
    if rules is None:
        raise not_found(plural, GROUP, name)
    _check_covered(authorizer, attributes, rules)


def _is_allowed(authorizer: Authorizer, attributes: AdmissionAttributes, verb: str, resource: str, name: str) -> bool:
    permission = Attributes(verb, "", GROUP, "v1", resource, "", name, attributes.namespace)
    return authorizer.decide(attributes.user, permission)[0]


def _check_covered(authorizer: Authorizer, attributes: AdmissionAttributes, rules: Sequence[Obj]) -> None:
    granted = authorizer.rbac.rules_for(attributes.user, attributes.namespace)
    missing = uncovered_rules(granted.rules(), rules)
    if missing:
        message = f"{_describe_user(attributes.user)} is attempting to grant RBAC permissions not currently held:\n"
        message += "\n".join(format_rules(compact_rules(missing)))
        if granted.errors:
            message += f"; resolution errors: [{', '.join(granted.errors)}]"
        raise forbidden(attributes.resource.plural, GROUP, attributes.name, message)


def _describe_user(user: User) -> str:
    return f'user "{user.name}" (groups={quote_list(user.groups)})'
