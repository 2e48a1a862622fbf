"""Validation of roles and their bindings (Kubernetes: pkg/apis/rbac/validation)."""

from functools import partial

from quorate.kube import Obj
from quorate.kube.names import dns1123_subdomain_errors
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.fields import Fields, Rules
from quorate.simulator.apiserver.validation.formats import path_segment_errors

GROUP = "rbac.authorization.k8s.io"
SUBJECTS = ("ServiceAccount", "User", "Group")


def _role(role: Fields, namespaced: bool = True) -> None:
    for rule in role.each("rules"):
        rule.require("verbs", detail="verbs must contain at least one value")
        if not rule.get("nonResourceURLs"):
            rule.require("apiGroups", detail="resource rules must supply at least one api group")
            rule.require("resources", detail="resource rules must supply at least one resource")
            continue
        if namespaced:
            rule.invalid("nonResourceURLs", "namespaced rules cannot apply to non-resource URLs")
        if rule.get("apiGroups") or rule.get("resources") or rule.get("resourceNames"):
            rule.invalid("nonResourceURLs", "rules cannot apply to both regular resources and non-resource URLs")


def _cluster_role(role: Fields) -> None:
    _role(role, namespaced=False)
    if role.has("aggregationRule"):
        rule = role.child("aggregationRule")
        rule.require(
            "clusterRoleSelectors", detail="at least one clusterRoleSelector required if aggregationRule is non-nil"
        )
        for at, selector in rule.entries("clusterRoleSelectors"):
            meta.label_selector(rule, at, selector)


def _binding(binding: Fields, old: Obj | None = None, namespaced: bool = True) -> None:
    """Validate a binding. Its roleRef is immutable: the right to grant the role is checked only on create."""
    ref = binding.child("roleRef")
    ref.one_of("apiGroup", (GROUP,))
    ref.one_of("kind", ("Role", "ClusterRole") if namespaced else ("ClusterRole",))
    ref.check_required("name", path_segment_errors)
    for subject in binding.each("subjects"):
        subject.require("name")
        if subject.get("kind") == "ServiceAccount":
            subject.check_unless_empty("name", dns1123_subdomain_errors)
            subject.one_of("apiGroup", ("",))
            if not namespaced:
                subject.require("namespace")
        elif subject.one_of("kind", SUBJECTS):
            subject.one_of("apiGroup", (GROUP,))
    if old is not None and binding.changed(old, "roleRef"):
        shown = {"APIGroup": ref.text("apiGroup"), "Kind": ref.text("kind"), "Name": ref.text("name")}
        ref.invalid("", "cannot change roleRef", shown)


_cluster_binding = partial(_binding, namespaced=False)

RULES = {
    "roles.rbac.authorization.k8s.io": Rules(_role),
    "clusterroles.rbac.authorization.k8s.io": Rules(_cluster_role),
    "rolebindings.rbac.authorization.k8s.io": Rules(_binding, _binding),
    "clusterrolebindings.rbac.authorization.k8s.io": Rules(_cluster_binding, _cluster_binding),
}
