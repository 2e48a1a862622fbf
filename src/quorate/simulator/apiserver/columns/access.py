"""Role bindings, certificates, admission, API priority and fairness, API services, device claims."""

from typing import Any

from quorate.kube.clock import SECOND
from quorate.kube.objects import condition_of, conditions_of, is_terminating
from quorate.kube.times import human_duration
from quorate.simulator.apiserver.columns.printer import (
    AGE,
    NAME,
    Column,
    Printer,
    Row,
    field,
    length,
    number,
    reference,
    selector_text,
    text,
)


def _role_binding(kind: str) -> Printer:
    def subjects(of_kind: str) -> Column:
        def names(row: Row) -> str:
            found = [s for s in row.obj.get("subjects") or () if s.get("kind") == of_kind]
            return ", ".join(
                f"{s.get('namespace', '')}/{s['name']}" if of_kind == "ServiceAccount" else s["name"] for s in found
            )

        return Column(f"{of_kind}s", f"{of_kind}s in the {kind[0].lower()}{kind[1:]}", names, wide=True)

    role = Column("Role", f"@{kind}.roleRef", reference("roleRef", "kind", "name"))
    return Printer(NAME, role, AGE, subjects("User"), subjects("Group"), subjects("ServiceAccount"))


def _duration(seconds: int | None) -> str:
    return "<none>" if seconds is None else human_duration(seconds * SECOND)


def _request_state(row: Row) -> str:
    types = {c.get("type") for c in conditions_of(row.obj)}
    state = "Denied" if "Denied" in types else "Approved" if "Approved" in types else "Pending"
    return state + ",Failed" * ("Failed" in types) + ",Issued" * bool(row.status.get("certificate"))


def _policy(rules: str, description: str) -> Printer:
    kind = reference("spec.paramKind", "apiVersion", "kind", "<unset>")
    return Printer(
        NAME,
        Column(rules.title(), description, length(f"spec.{rules}"), "integer"),
        Column("ParamKind", "ParamKind specifies the kind of resources used to parameterize this policy", kind),
        AGE,
    )


def _param_ref(row: Row) -> str:
    param = row.spec.get("paramRef") or {}
    if param.get("name"):
        return f"{param.get('namespace') or '*'}/{param['name']}"
    return "<unset>" if param.get("selector") is None else selector_text(param["selector"])


def _dangling(row: Row) -> str:
    condition = condition_of(row.obj, "Dangling")
    return "?" if condition is None else condition["status"]


def _shares(row: Row) -> Any:
    return "<none>" if row.spec.get("limited") is None else row.spec["limited"].get("nominalConcurrencyShares")


def _queuing(title: str, name: str) -> Column:
    cell = field(f"spec.limited.limitResponse.queuing.{name}", lambda value: "<none>" if value is None else value)
    return Column(title, f"@QueuingConfiguration.{name}", cell)


def _available(row: Row) -> str:
    condition = condition_of(row.obj, "Available")
    if condition is None:
        return "Unknown"
    return "True" if condition["status"] == "True" else f"{condition['status']} ({condition.get('reason', '')})"


def _claim_state(row: Row) -> str:
    states = ["deleted"] if is_terminating(row.obj) else []
    if row.status.get("allocation"):
        states += ["allocated", "reserved"] if row.status.get("reservedFor") else ["allocated"]
    return ",".join(states) or "pending"


_WEBHOOKS = Printer(
    NAME,
    Column(
        "Webhooks",
        "Webhooks indicates the number of webhooks registered in this configuration",
        length("webhooks"),
        "integer",
    ),
    AGE,
)
_POLICY_BINDING = Printer(
    NAME,
    Column(
        "PolicyName",
        "PolicyName indicates the policy definition which the policy binding binded to",
        text("spec.policyName"),
    ),
    Column("ParamRef", "ParamRef indicates the param resource which sets the configration param", _param_ref),
    AGE,
)

PRINTERS = {
    "rolebindings.rbac.authorization.k8s.io": _role_binding("RoleBinding"),
    "clusterrolebindings.rbac.authorization.k8s.io": _role_binding("ClusterRoleBinding"),
    "certificatesigningrequests.certificates.k8s.io": Printer(
        NAME,
        AGE,
        Column("SignerName", "@CertificateSigningRequestSpec.signerName", text("spec.signerName", "<none>")),
        Column("Requestor", "@CertificateSigningRequestSpec.request", text("spec.username")),
        Column(
            "RequestedDuration",
            "@CertificateSigningRequestSpec.expirationSeconds",
            field("spec.expirationSeconds", _duration),
        ),
        Column("Condition", "@CertificateSigningRequestStatus.conditions", _request_state),
    ),
    "mutatingwebhookconfigurations.admissionregistration.k8s.io": _WEBHOOKS,
    "validatingwebhookconfigurations.admissionregistration.k8s.io": _WEBHOOKS,
    "validatingadmissionpolicies.admissionregistration.k8s.io": _policy(
        "validations", "Validations indicates the number of validation rules defined in this configuration"
    ),
    "mutatingadmissionpolicies.admissionregistration.k8s.io": _policy(
        "mutations", "Mutation indicates the number of mutations rules defined in this configuration"
    ),
    "validatingadmissionpolicybindings.admissionregistration.k8s.io": _POLICY_BINDING,
    "mutatingadmissionpolicybindings.admissionregistration.k8s.io": _POLICY_BINDING,
    "flowschemas.flowcontrol.apiserver.k8s.io": Printer(
        NAME,
        Column(
            "PriorityLevel", "@PriorityLevelConfigurationReference.name", text("spec.priorityLevelConfiguration.name")
        ),
        Column("MatchingPrecedence", "@FlowSchemaSpec.matchingPrecedence", number("spec.matchingPrecedence")),
        Column(
            "DistinguisherMethod",
            "@FlowSchemaSpec.distinguisherMethod",
            text("spec.distinguisherMethod.type", "<none>"),
        ),
        AGE,
        Column("MissingPL", "references a broken or non-existent PriorityLevelConfiguration", _dangling),
    ),
    "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io": Printer(
        NAME,
        Column("Type", "@PriorityLevelConfigurationSpec.type", text("spec.type")),
        Column("NominalConcurrencyShares", "@LimitedPriorityLevelConfiguration.nominalConcurrencyShares", _shares),
        _queuing("Queues", "queues"),
        _queuing("HandSize", "handSize"),
        _queuing("QueueLengthLimit", "queueLengthLimit"),
        AGE,
    ),
    "apiservices.apiregistration.k8s.io": Printer(
        NAME,
        Column(
            "Service",
            "The reference to the service that hosts this API endpoint.",
            reference("spec.service", "namespace", "name", "Local"),
        ),
        Column("Available", "Whether this service is available.", _available),
        AGE,
    ),
    "resourceclaims.resource.k8s.io": Printer(
        NAME, Column("State", "A summary of the current state (allocated, pending, reserved, etc.).", _claim_state), AGE
    ),
    "resourceclaimtemplates.resource.k8s.io": Printer(NAME, AGE),
    "deviceclasses.resource.k8s.io": Printer(NAME, AGE),
    "resourceslices.resource.k8s.io": Printer(
        NAME,
        Column("Node", "@ResourceSliceSpec.nodeName", text("spec.nodeName")),
        Column("Driver", "@ResourceSliceSpec.driver", text("spec.driver")),
        Column("Pool", "@ResourcePool.name", text("spec.pool.name")),
        AGE,
    ),
}
