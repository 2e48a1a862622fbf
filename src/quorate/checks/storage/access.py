"""The check of which CronJobs can delete PVCs."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from quorate.checks.api_server import BareServer
from quorate.checks.check import check
from quorate.checks.resources import CLAIMS, CRON_JOBS, POLICIES, POLICY_BINDINGS, SETS, pod_template
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.storage.simulations import plain_claim
from quorate.checks.trial import Trial
from quorate.drills.live_objects import without_server_fields
from quorate.kube import Obj
from quorate.kube.names import strings_in
from quorate.kube.objects import labels_of, name_of, namespace_of, spec_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.stateful_sets import claim_name, ordinals
from quorate.model.command import kubectl
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Create, Fix, ObjectRef, new_object
from quorate.model.wording import join_words
from quorate.model.workload import named_claims
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.rbac import (
    CLUSTER_ROLE_BINDINGS,
    CLUSTER_ROLES,
    ROLE_BINDINGS,
    ROLES,
    bootstrap,
    matching_subject,
    rule_allows,
)
from quorate.simulator.apiserver.access.rbac import RESOURCES as RBAC
from quorate.simulator.apiserver.access.user import User, service_account_username, user_named

# The roles and bindings by which a user may delete the PVCs of a namespace.

DEFAULT_ROLES = {
    "cluster-admin": "cluster-admin",
    "admin": "system:aggregate-to-edit",
    "edit": "system:aggregate-to-edit",
}
"""The default roles that allow it -> the role that has the rule."""


@dataclass(frozen=True, slots=True)
class Grant:
    """A binding with its role, as manifests. `is_explicit`: whether the role was written for PVCs, rather than for everything."""

    binding: Obj
    role: Obj
    is_explicit: bool

    def __str__(self) -> str:
        return " of ".join(f"{o['kind']} {name_of(o)}" for o in (self.binding, self.role))


def grants_to_delete(scope: Scope, user: User, claim: str) -> Iterator[Grant]:
    """Yield the grants that let the user delete this PVC."""
    attributes = Attributes("delete", resource=CLAIMS, name=claim, namespace=scope.namespace)
    for binding in (*scope.list(ROLE_BINDINGS), *scope.list(CLUSTER_ROLE_BINDINGS)):
        if matching_subject(user, binding.get("subjects") or (), namespace_of(binding)) is None:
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
    roles = {name_of(o): o for resource, o in bootstrap() if resource == CLUSTER_ROLES}
    return {**roles[DEFAULT_ROLES[name]], "metadata": {"name": name}}


# claims-unprotected

RELEASED = "quorate.dev/may-delete"
ADMISSION = "admissionregistration.k8s.io"
POLICY_RESOURCES = (POLICIES, POLICY_BINDINGS)
_DELETES_CLAIMS = lazy_regex(r"\bdelete\b[^\n]*\b(?:pvc|persistentvolumeclaims?)\b")


@dataclass(frozen=True, slots=True)
class Claim:
    """One PVC of a workload, with the labels that all of its PVCs have."""

    workload: ObjectRef
    name: str
    labels: Mapping[str, str]


@check(
    "claims-unprotected",
    "CronJob can delete PVCs",
    severity="note",
    reads="CronJobs with their service accounts, roles and bindings; ValidatingAdmissionPolicies",
    proof="runs a SubjectAccessReview and a deletion in the simulated API server, without and with the policy",
    fix="add a ValidatingAdmissionPolicy (Kubernetes 1.30 or later) that lets the CronJob delete only PVCs labeled "
    "for deletion",
    not_reported="users, operators and CSI drivers; CronJobs with an admin role whose commands delete no PVCs; a "
    "policy already denies it",
    reference="reference/access-authn-authz/validating-admission-policy/",
    needs=(SETS, CRON_JOBS),
)
def claims_unprotected(scope: Scope) -> Iterator[Finding]:
    """A CronJob is allowed to delete the PVCs of a stateful workload, and nothing stops its script from picking the
    wrong ones.

    A PVC in use is removed only when its pod is, so the loss shows at the next restart, long after the script ran.
    """
    jobs = scope.evidence.objects.list(CRON_JOBS)
    claims = [claim for w in scope.selected if (claim := _claim_of(w)) is not None] if jobs else []
    reported: set[User] = set()
    for job in jobs if claims else ():
        pod = spec_of(pod_template(job))
        ref = ObjectRef.of(job)
        user = user_named(username_of(job))
        deletes = _DELETES_CLAIMS.search(" ".join(strings_in(pod.get("containers")))) is not None
        grants = {c.name: g for c in claims for g in grants_to_delete(scope, user, c.name) if g.is_explicit or deletes}
        if grants and user not in reported:
            reported.add(user)
            exposed = [claim for claim in claims if claim.name in grants]
            yield _finding(scope, ref, user, exposed, grants[exposed[0].name])
        elif not grants and scope.is_live and ref.namespace == scope.namespace:
            yield from [scope.unread(r) for r in RBAC if not scope.was_read(r)][:1]


def _claim_of(workload: AuditedWorkload) -> Claim | None:
    """The controller gives a StatefulSet's PVCs the labels of its selector, except pre-existing ones."""
    spec, scope = workload.spec, workload.scope
    if workload.application is not None and workload.application.is_known and not workload.application.holds_data:
        return None
    first, templates = ordinals(workload.obj).start, workload.templates
    members = range(first, first + max(1, workload.replicas))
    names = [claim_name(name_of(t), workload.name, ordinal) for t in templates for ordinal in members]
    names = names or list(named_claims(workload.obj))
    found = [labels_of(c) for name in names if (c := scope.get(CLAIMS, name)) is not None]
    labels = (spec["selector"].get("matchLabels") or {}) if templates or found else {}
    common = {key: value for key, value in labels.items() if all(own.get(key) == value for own in found)}
    return Claim(workload.ref, names[0], common) if names else None


def _finding(scope: Scope, job: ObjectRef, user: User, claims: Sequence[Claim], grant: Grant) -> Finding:
    account = user.name.rpartition(":")[2]
    policy = _policy(f"protect-claims.{scope.namespace}.{account}", user)
    bindings = [_binding(name_of(policy), claim) for claim in claims]
    present = tuple(without_server_fields(o) for resource in POLICY_RESOURCES for o in scope.list(resource))
    evidence = [f"it runs as service account {account}, which has {grant}"]
    if scope.is_live and not all(map(scope.was_read, POLICY_RESOURCES)):
        evidence.append("admission policies were not read: one may already deny it")
    release = kubectl("label", "pvc", "NAME", n=scope.namespace).followed_by(f"{RELEASED}=true")
    fix = Fix(
        f"add a ValidatingAdmissionPolicy that lets {account} delete these PVCs only if they have the label {RELEASED}=true",
        tuple(Create.of(obj) for obj in (policy, *bindings)),
        risk=f"to allow the deletion of a PVC, run: {release}",
    )
    owners = join_words([c.workload.name for c in claims]) if len(claims) <= 3 else f"{len(claims)} workloads"
    where = "" if job.namespace == scope.namespace else f" in {scope.namespace}"
    return Finding(
        subject=job,
        field=f"spec.jobTemplate.spec.template.spec.serviceAccountName{where and f'[{scope.namespace}]'}",
        message=f"this CronJob can delete the PVCs of {owners}{where}",
        evidence=tuple(evidence),
        simulation=Deletion(user, claims[0], grant, present),
        fix=fix,
    )


def _policy(name: str, user: User) -> Obj:
    labels = "oldObject.metadata.labels"
    spec = {
        "matchConstraints": {
            "resourceRules": [
                {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["DELETE"], "resources": [CLAIMS]}
            ]
        },
        "matchConditions": [{"name": "script", "expression": f"request.userInfo.username == '{user.name}'"}],
        "validations": [
            {
                "expression": f"has({labels}) && '{RELEASED}' in {labels} && {labels}['{RELEASED}'] == 'true'",
                "message": f"this PVC holds data: label it {RELEASED}=true before deleting it",
                "reason": "Forbidden",
            }
        ],
    }
    return new_object(f"{ADMISSION}/v1", "ValidatingAdmissionPolicy", name, spec=spec)


def _binding(policy: str, claim: Claim) -> Obj:
    """If the PVCs have no label in common, it covers the whole namespace."""
    resources = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": claim.workload.namespace}}}
    resources |= {"objectSelector": {"matchLabels": dict(claim.labels)}} if claim.labels else {}
    return new_object(
        f"{ADMISSION}/v1",
        "ValidatingAdmissionPolicyBinding",
        f"{policy}.{claim.workload.name}",
        spec={"policyName": policy, "validationActions": ["Deny"], "matchResources": resources},
    )


@dataclass(frozen=True, slots=True)
class Deletion:
    """A Simulation: the user asks whether it may delete the PVC, and tries. `policies`: those that exist, with their bindings."""

    user: User
    claim: Claim
    grant: Grant
    policies: tuple[Obj, ...]

    def __call__(self, trial: Trial) -> Simulated:
        server, namespace = BareServer(), self.claim.workload.namespace
        server.create(new_object("v1", "Namespace", namespace))
        released = Claim(self.claim.workload, "released", {**self.claim.labels, RELEASED: "true"})
        for obj in (_manifest(self.claim), _manifest(released), self.grant.role, self.grant.binding, *self.policies):
            server.create(obj)
        attributes = {"verb": "delete", "resource": CLAIMS, "namespace": namespace, "name": self.claim.name}
        review = {"spec": {"user": self.user.name, "groups": self.user.groups, "resourceAttributes": attributes}}
        status = server.request("POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews", review)[1]["status"]
        if not status["allowed"] or self._delete(server, self.claim) >= 400:
            return refuted("the deletion is denied", "access-review", "refused")
        present = set(map(ObjectRef.of, self.policies))
        for obj in (change.new for change in trial.changes if ObjectRef.of(change.new) not in present):
            server.create(obj)
        after, after_release = self._delete(server, self.claim), self._delete(server, released)
        return Simulated(
            f"RBAC allows it, and no policy denies the deletion of {self.claim.name}",
            "access-review",
            "deleted",
            "refused" if after >= 400 else "deleted",
            status["reason"],
            fix_helps=after >= 400 > after_release,
        )

    def _delete(self, server: BareServer, claim: Claim) -> int:
        path = f"/api/v1/namespaces/{claim.workload.namespace}/{CLAIMS}/{claim.name}"
        return server.request("DELETE", path, user=self.user, dryRun="All")[0]


def _manifest(claim: Claim) -> Obj:
    meta = {"name": claim.name, "namespace": claim.workload.namespace, "labels": dict(claim.labels)}
    return {**plain_claim(claim.name), "metadata": meta}


def username_of(cron_job: Obj) -> str:
    """Return the username with which its pods authenticate to the API server."""
    account = spec_of(pod_template(cron_job)).get("serviceAccountName") or "default"
    return service_account_username(namespace_of(cron_job), account)
