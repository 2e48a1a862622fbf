"""Why RBAC does not allow something to a service account: which role or binding was meant to, and what it lacks."""

from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.objects import label_of, name_of, namespace_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import kubectl
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Manual, ObjectRef, Patch, Step

GROUP = "rbac.authorization.k8s.io"
BUILT_IN = ("view", "edit", "admin", "cluster-admin")
"""Roles of every cluster, which are not for one application."""
RISK = "grant no more than it needs"
_FORBIDDEN = lazy_regex(
    r'system:serviceaccount:([\w-]+):([\w.-]+)"? cannot (\w+) resource "([\w./-]+)" in API group "([\w.-]*)"'
    r'(?: in the namespace "([\w-]+)")?'
)


@dataclass(frozen=True, slots=True)
class RefusedAccess:
    """What the API server refused: a verb on a resource ("pods/log") of a group, in a namespace or ("") in the whole cluster."""

    account: str
    account_namespace: str
    verb: str
    resource: str
    group: str
    namespace: str

    @property
    def verbs(self) -> list[str]:
        """Who reads needs all ways to read: else it is refused the next one. A leader election also writes its Lease."""
        if self.resource == "leases":
            return list(dict.fromkeys(("get", "create", "update", self.verb)))
        return ["get", "list", "watch"] if self.verb in ("get", "list", "watch") else [self.verb]


@dataclass(frozen=True, slots=True)
class AccessFault:
    """The role or binding that was meant to allow it, what is wrong with it, and the correction."""

    label: str
    text: str
    fix: Fix


def refused_access(text: str) -> RefusedAccess | None:
    """Return what a message of the API server refuses to a service account; None if it is no such message."""
    found = _FORBIDDEN.search(text.replace("\\", ""))
    return found and RefusedAccess(found[2], found[1], found[3], found[4], found[5], found[6] or "")


def grant_advice(refused: RefusedAccess) -> Fix:
    """Advise to allow it by a role of its own."""
    kind = "role" if refused.namespace else "clusterrole"
    name = f"{refused.account}-{refused.resource.replace('/', '-')}"
    plural, slash, sub = refused.resource.partition("/")
    full = f"{plural}.{refused.group}".rstrip(".") + slash + sub
    role = kubectl("create", kind, name, verb=",".join(refused.verbs), resource=full, n=refused.namespace)
    return Fix(
        "Allow it with a role and a binding, or name the right serviceAccountName in the pod template. Where a chart or an "
        "operator made them, correct its values",
        (Manual(role), _bind(kind, name, refused)),
        RISK,
    )


def _bind(kind: str, role: str, refused: RefusedAccess) -> Step:
    account = f"{refused.account_namespace}:{refused.account}"
    binding = "rolebinding" if refused.namespace else "clusterrolebinding"
    return Manual(kubectl("create", binding, role, **{kind: role}, serviceaccount=account, n=refused.namespace))


def access_fault(evidence: Evidence, refused: RefusedAccess) -> AccessFault | None:
    """Return the role or binding that was meant to allow it; None if there is none, or if it is allowed by now."""
    bindings = [*evidence.list(f"clusterrolebindings.{GROUP}")]
    if refused.namespace:
        bindings[:0] = evidence.list(f"rolebindings.{GROUP}", refused.namespace)
    roles = [(b, role) for b in bindings if (role := _role(evidence, b)) is not None]
    account = refused.account_namespace, refused.account
    own = [role for binding, role in roles if account in _accounts(binding).values()]
    if any(_allows(role, refused) for role in own):
        return None
    for binding in (b for b, role in roles if _allows(role, refused) and _is_custom(role)):
        if (fault := _wrong_subject(evidence, binding, refused)) is not None:
            return fault
    return _unbound(evidence, refused, [role for _, role in roles]) or _incomplete(own, refused)


def _wrong_subject(evidence: Evidence, binding: Obj, refused: RefusedAccess) -> AccessFault | None:
    """Find a subject with the right name in another namespace, or with a name that no account has."""
    for i, (namespace, name) in _accounts(binding).items():
        is_gone = evidence.was_read("serviceaccounts", namespace) and not evidence.get(
            "serviceaccounts", namespace, name
        )
        if name == refused.account or (namespace == refused.account_namespace and is_gone):
            subject = {"kind": "ServiceAccount", "name": refused.account, "namespace": refused.account_namespace}
            # An account that may exist keeps its rights.
            change = {"op": "replace", "path": f"/subjects/{i}"} if is_gone else {"op": "add", "path": "/subjects/-"}
            patch = Patch(ObjectRef.of(binding), [{**change, "value": subject}], "json")
            text = f"{label_of(binding)} allows it to service account {name} of namespace {namespace} instead"
            return AccessFault(label_of(binding), text, Fix("Correct the subjects of that binding", (patch,), RISK))
    return None


def _unbound(evidence: Evidence, refused: RefusedAccess, bound: list[Obj]) -> AccessFault | None:
    """Find a role that allows it and that no binding gives to anybody."""
    roles = [*evidence.list(f"roles.{GROUP}", refused.namespace)] if refused.namespace else []
    # A ClusterRole may be bound in a namespace that was not read.
    roles += [r for r in evidence.list(f"clusterroles.{GROUP}") if refused.account in name_of(r)]
    role = next((r for r in roles if r not in bound and _is_custom(r) and _allows(r, refused)), None)
    if role is None:
        return None
    summary = f"Bind {label_of(role)} to service account {refused.account}. That holds at once: restart nothing"
    fix = Fix(summary, (_bind(role["kind"].lower(), name_of(role), refused),), RISK)
    return AccessFault(label_of(role), f"{label_of(role)} allows it, but is bound to no account", fix)


def _incomplete(own: list[Obj], refused: RefusedAccess) -> AccessFault | None:
    """Find the account's own role, rather one that has a rule for the resource."""
    rules = [(role, rule) for role in own if _is_custom(role) for rule in role.get("rules") or ()]
    if not rules:
        return None
    role, rule = max(rules, key=lambda found: refused.resource in (found[1].get("resources") or ()))
    text = f"{label_of(role)} has no rule for {refused.resource}"
    if refused.resource in (rule.get("resources") or ()):
        groups = "" if refused.group in (rule.get("apiGroups") or ()) else f" of API groups {rule.get('apiGroups')}"
        text = f"{label_of(role)} allows only {', '.join(rule.get('verbs') or ())} on {refused.resource}{groups}"
    added = {"apiGroups": [refused.group], "resources": [refused.resource], "verbs": refused.verbs}
    patch = Patch(ObjectRef.of(role), [{"op": "add", "path": "/rules/-", "value": added}], "json")
    summary = f"Let {label_of(role)} allow it, and whatever else the software documents. That holds at once"
    return AccessFault(label_of(role), text, Fix(summary, (patch,), f"others may have the same role: {RISK}"))


def _role(evidence: Evidence, binding: Obj) -> Obj | None:
    ref = binding.get("roleRef") or {}
    if ref.get("kind") == "ClusterRole":
        return evidence.get(f"clusterroles.{GROUP}", "", str(ref.get("name")))
    return evidence.get(f"roles.{GROUP}", namespace_of(binding), str(ref.get("name")))


def _accounts(binding: Obj) -> dict[int, tuple[str, str]]:
    """Return the service accounts among its subjects, by index. Without a namespace they have that of the binding."""
    subjects = enumerate(binding.get("subjects") or ())
    own = namespace_of(binding)
    return {i: (s.get("namespace") or own, s["name"]) for i, s in subjects if s.get("kind") == "ServiceAccount"}


def _is_custom(role: Obj) -> bool:
    return name_of(role) not in BUILT_IN and not name_of(role).startswith("system:")


def _allows(role: Obj, refused: RefusedAccess) -> bool:
    wanted = {"resources": refused.resource, "apiGroups": refused.group, "verbs": refused.verb}
    rules = (rule for rule in role.get("rules") or () if not rule.get("resourceNames"))
    return any(all({value, "*"} & {*(rule.get(field) or ())} for field, value in wanted.items()) for rule in rules)
