"""The ValidatingAdmissionPolicy of a check, and its binding. Whatever they do, they keep no one from scaling or repairing."""

import re
from collections.abc import Iterator, Sequence

from quorate.audit.ignoring import ANNOTATION, NO_REASONS
from quorate.audit.policies import Policy, load
from quorate.audit.policies.terms import expanded
from quorate.checks.check import Check
from quorate.checks.resources import DEPLOYMENTS, SETS
from quorate.kube import Obj
from quorate.kube.stateful_sets import FROZEN
from quorate.model.evidence import is_namespaced

API_VERSION = "admissionregistration.k8s.io/v1"
LABELS = {"app.kubernetes.io/part-of": "quorate-audit"}
SYSTEM_NAMESPACES = ("kube-system", "kube-public", "kube-node-lease")
LABELS_OF_TOOLS = ("velero.io/restore-name", "addonmanager.kubernetes.io/mode")
"""Of objects that a restore brings back, or that the cluster's provider keeps."""


def has_policy(check: Check, namespace: str = "") -> bool:
    """A binding cannot limit objects that belong to no namespace to one."""
    return check.id in load() and (not namespace or is_namespaced(load()[check.id].resource))


def admission_objects(checks: Sequence[Check], *, enforce: bool = False, namespace: str = "") -> list[Obj]:
    """Return a policy and a binding for each check that has one. `enforce`: those that can find errors deny, and do not warn."""
    return [
        obj
        for check in checks
        if has_policy(check, namespace)
        for obj in (
            _policy(load()[check.id]),
            _binding(load()[check.id], enforce and check.severity == "error", namespace),
        )
    ]


def _name(policy: Policy) -> str:
    return f"quorate-{policy.check}"


def _policy(policy: Policy) -> Obj:
    resource, _, group = policy.resource.partition(".")
    rule = {"apiGroups": [group], "apiVersions": ["v1"], "operations": ["CREATE", "UPDATE"], "resources": [resource]}
    mistake = expanded(policy.mistake)
    in_old = re.sub(r"\bobject\.", "oldObject.", mistake)
    spec = {
        "failurePolicy": "Ignore",  # an expression that fails lets the request pass
        "matchConstraints": {"resourceRules": [rule]},
        "matchConditions": [{"name": name, "expression": expanded(text)} for name, text in _conditions(policy)],
        "variables": [
            {"name": "hasMistake", "expression": mistake},
            {"name": "hadMistake", "expression": f"oldObject != null && ({in_old})"},
        ],
        "validations": [
            {
                "expression": "!variables.hasMistake || variables.hadMistake",
                "message": f"{policy.message}. Fix: {policy.fix}. To accept it, annotate {ANNOTATION}{policy.check}: REASON",
            }
        ],
    }
    return _object("ValidatingAdmissionPolicy", _name(policy), spec)


def _conditions(policy: Policy) -> Iterator[tuple[str, str]]:
    """Yield (name, CEL) for what must hold for a request to be judged."""
    is_workload = policy.resource in (SETS, DEPLOYMENTS)
    places = ("metadata", "spec.template.metadata") if is_workload else ("metadata",)
    reasons = ", ".join(f"object.{place}.?annotations[?'{ANNOTATION}{policy.check}'].orValue('')" for place in places)
    yield "matters", policy.only_if
    yield "not-ignored", f"[{reasons}].all(reason, reason.trim().lowerAscii() in {['', *NO_REASONS]})"
    yield (
        "not-from-an-operator",
        "!object.metadata.?ownerReferences.orValue([]).exists(o, o.?controller.orValue(false))",
    )
    yield (
        "not-from-a-restore-or-the-provider",
        f"!object.metadata.?labels.orValue({{}}).exists(k, k in {[*LABELS_OF_TOOLS]})",
    )
    if is_workload:
        # The way back from a change that leaves a member Pending may well be to a template with the mistake.
        yield "no-repair", "oldObject == null || oldObject.?status.?readyReplicas.orValue(0) >= oldObject.spec.replicas"
    if policy.resource == SETS:
        # quorate resize deletes the set, and creates it again with this partition.
        yield "no-resize", f"object.spec.updateStrategy.?rollingUpdate.?partition.orValue(0) != {FROZEN}"


def _binding(policy: Policy, denies: bool, namespace: str) -> Obj:
    """The bindings of different namespaces have different names, so that they add up."""
    spec: Obj = {"policyName": _name(policy), "validationActions": ["Deny" if denies else "Warn", "Audit"]}
    if is_namespaced(policy.resource):
        operator, values = ("In", [namespace]) if namespace else ("NotIn", list(SYSTEM_NAMESPACES))
        requirement = {"key": "kubernetes.io/metadata.name", "operator": operator, "values": values}
        spec["matchResources"] = {"namespaceSelector": {"matchExpressions": [requirement]}}
    return _object("ValidatingAdmissionPolicyBinding", ".".join(filter(None, (_name(policy), namespace))), spec)


def _object(kind: str, name: str, spec: Obj) -> Obj:
    return {"apiVersion": API_VERSION, "kind": kind, "metadata": {"name": name, "labels": LABELS}, "spec": spec}
