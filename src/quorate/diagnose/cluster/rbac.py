"""Why RBAC does not allow something to a service account, although a role for it exists: its binding or a rule names something else."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.objects import label_of, name_of, namespace_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import kubectl
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Manual

GROUP = "rbac.authorization.k8s.io"
BUILT_IN = ("view", "edit", "admin", "cluster-admin")
"""Roles of every cluster, which are not for one application."""

FORBIDDEN = lazy_regex(r'cannot (\w+) resource "([\w./-]+)" in API group "([\w.-]*)"(?: in the namespace "([\w-]+)")?')
GRANT = "Allow it with a role and a binding, or name the right serviceAccountName in the pod template"


@dataclass(frozen=True, slots=True)
class RefusedAccess:
    """What the API server refused: a verb on a resource ("pods/log") of a group, in a namespace or ("") in the whole cluster."""

    account: str
    account_namespace: str
    verb: str
    resource: str
    group: str
    namespace: str


@dataclass(frozen=True, slots=True)
class AccessFault:
    """The binding or role that was meant to allow it. `patch` corrects it, as a JSON patch: (path, value)."""

    obj: Obj
    text: str
    summary: str
    patch: tuple[str, str]


def refused_access(text: str) -> RefusedAccess | None:
    """Return what a message of the API server refuses to a service account; None if it is no such message."""
    account, refused = re.search(r"system:serviceaccount:([\w-]+):([\w.-]+)", text), FORBIDDEN.search(text)
    if account is None or refused is None:
        return None
    return RefusedAccess(account[2], account[1], refused[1], refused[2], refused[3], refused[4] or "")


def grant_advice(refused: RefusedAccess) -> Fix:
    """Advise to allow it by a role of its own."""
    verbs = "get,list,watch" if refused.verb in ("get", "list", "watch") else refused.verb
    kind, account = "role" if refused.namespace else "clusterrole", f"{refused.account_namespace}:{refused.account}"
    name = f"{refused.account}-{refused.resource.replace('/', '-')}"
    plural, _, sub = refused.resource.partition("/")
    full = f"{plural}{f'.{refused.group}' if refused.group else ''}{f'/{sub}' if sub else ''}"
    return Fix(
        f"{GRANT}. Where a chart or an operator made them, correct its values",
        (
            Manual(kubectl("create", kind, name, verb=verbs, resource=full, n=refused.namespace)),
            Manual(
                kubectl("create", f"{kind}binding", name, **{kind: name}, serviceaccount=account, n=refused.namespace)
            ),
        ),
        "grant no more than it needs",
    )


def access_fault(evidence: Evidence, refused: RefusedAccess) -> AccessFault | None:
    """Return the role or binding that nearly allows it; None if there is none."""
    bindings = list(_bindings(evidence, refused))
    for binding, role in bindings:
        subjects = binding.get("subjects") or []
        if _is_bound(subjects, refused) or not _allows(role, refused):
            continue
        for i, subject in enumerate(subjects):
            place = str(subject.get("namespace") or "")
            if subject.get("kind") != "ServiceAccount":
                continue
            if subject["name"] != refused.account and (
                _exists(evidence, subject) or not _is_named_after(binding, subject, refused.account)
            ):
                continue
            field, right = (
                ("name", refused.account)
                if place == refused.account_namespace
                else ("namespace", refused.account_namespace)
            )
            if field == "namespace" and subject["name"] != refused.account:
                continue
            text = (
                f"{label_of(binding)} gives {label_of(role)}, which allows it, to service account {subject['name']} of namespace {place}"
                f", not to {right}"
            )
            return AccessFault(binding, text, f"Correct the {field} of its subject", (f"/subjects/{i}/{field}", right))
    for binding, role in bindings:
        if not _is_bound(binding.get("subjects") or [], refused):
            continue
        for i, rule in enumerate(role.get("rules") or ()):
            if refused.resource not in (rule.get("resources") or ()) or rule.get("resourceNames"):
                continue
            groups, verbs = rule.get("apiGroups") or [], rule.get("verbs") or []
            if refused.group not in groups and "*" not in groups:
                shown = ", ".join(repr(g) for g in groups)
                text = f"{label_of(role)} allows {refused.resource} of API group {shown}, and they are in {refused.group!r}"
                return AccessFault(
                    role, text, "Correct apiGroups of that rule", (f"/rules/{i}/apiGroups/-", refused.group)
                )
            if refused.verb not in verbs and "*" not in verbs:
                text = f"{label_of(role)} allows {', '.join(verbs)} on {refused.resource}, but not {refused.verb}"
                return AccessFault(
                    role, text, f"Add the verb {refused.verb} to that rule", (f"/rules/{i}/verbs/-", refused.verb)
                )
    return _incomplete_role(bindings, refused)


def _incomplete_role(bindings: list[tuple[Obj, Obj]], refused: RefusedAccess) -> AccessFault | None:
    """Return the role of the account that allows the same with other resources of the group: this one was left out."""
    for binding, role in bindings:
        name = name_of(role)
        if not _is_bound(binding.get("subjects") or [], refused) or name in BUILT_IN or name.startswith("system:"):
            continue
        for i, rule in enumerate(role.get("rules") or ()):
            resources = rule.get("resources") or []
            if (
                refused.group in (rule.get("apiGroups") or ())
                and refused.verb in (rule.get("verbs") or ())
                and resources
            ):
                text = f"{label_of(role)}, which it has, allows {', '.join(resources)}, but not {refused.resource}"
                return AccessFault(
                    role, text, f"Add {refused.resource} to that rule", (f"/rules/{i}/resources/-", refused.resource)
                )
    return None


def _bindings(evidence: Evidence, refused: RefusedAccess) -> Iterator[tuple[Obj, Obj]]:
    """Yield the bindings that count there, with their roles."""
    found = [*evidence.list(f"clusterrolebindings.{GROUP}")]
    if refused.namespace:
        found = [*evidence.list(f"rolebindings.{GROUP}", refused.namespace), *found]
    for binding in found:
        if (role := _role(evidence, binding)) is not None:
            yield binding, role


def _role(evidence: Evidence, binding: Obj) -> Obj | None:
    ref = binding.get("roleRef") or {}
    if ref.get("kind") == "ClusterRole":
        return evidence.get(f"clusterroles.{GROUP}", "", str(ref.get("name")))
    return evidence.get(f"roles.{GROUP}", namespace_of(binding), str(ref.get("name")))


def _is_bound(subjects: list[Obj], refused: RefusedAccess) -> bool:
    return any(
        s.get("kind") == "ServiceAccount"
        and (s.get("namespace"), s.get("name")) == (refused.account_namespace, refused.account)
        for s in subjects
    )


def _allows(role: Obj, refused: RefusedAccess) -> bool:
    return any(
        {refused.resource, "*"} & set(rule.get("resources") or ())
        and {refused.group, "*"} & set(rule.get("apiGroups") or ())
        and {refused.verb, "*"} & set(rule.get("verbs") or ())
        for rule in role.get("rules") or ()
    )


def _is_named_after(binding: Obj, subject: Obj, account: str) -> bool:
    """Whether the binding seems to be meant for the account: a dump may lack the other account that it names."""
    return account in f"{name_of(binding)} {subject['name']}" or bool(nearest(subject["name"], [account], 1))


def _exists(evidence: Evidence, subject: Obj) -> bool:
    """Whether the service account is another one that exists, or may."""
    place = str(subject.get("namespace") or "")
    return (
        not evidence.was_read("serviceaccounts", place)
        or evidence.get("serviceaccounts", place, subject["name"]) is not None
    )
