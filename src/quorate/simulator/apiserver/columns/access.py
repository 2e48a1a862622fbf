"""Role bindings, certificates, admission, API priority and fairness, API services, device claims."""

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.times import human_duration
from quorate.simulator.apiserver.columns.printer import (
    AGE,
    NAME,
    Cells,
    Column,
    Printer,
    age,
    name,
    selector_text,
    spec,
    status,
)


def _binding(obj: Obj, now: Instant) -> Cells:
    role, subjects = obj.get("roleRef") or {}, obj.get("subjects") or ()
    accounts = [f"{s.get('namespace', '')}/{s['name']}" for s in subjects if s.get("kind") == "ServiceAccount"]
    named = [", ".join(s["name"] for s in subjects if s.get("kind") == kind) for kind in ("User", "Group")]
    return [name(obj), f"{role.get('kind', '')}/{role.get('name', '')}", age(obj, now), *named, ", ".join(accounts)]


def _signing_request(obj: Obj, now: Instant) -> Cells:
    request = spec(obj)
    seconds = request.get("expirationSeconds")
    return [
        name(obj),
        age(obj, now),
        request.get("signerName") or "<none>",
        request.get("username", ""),
        "<none>" if seconds is None else human_duration(seconds * SECOND),
        _request_state(obj),
    ]


def _request_state(obj: Obj) -> str:
    types = {c.get("type") for c in status(obj).get("conditions") or ()}
    state = "Denied" if "Denied" in types else "Approved" if "Approved" in types else "Pending"
    return state + ",Failed" * ("Failed" in types) + ",Issued" * bool(status(obj).get("certificate"))


def _webhooks(obj: Obj, now: Instant) -> Cells:
    return [name(obj), len(obj.get("webhooks") or ()), age(obj, now)]


def _validating_policy(obj: Obj, now: Instant) -> Cells:
    return _policy(obj, now, "validations")


def _mutating_policy(obj: Obj, now: Instant) -> Cells:
    return _policy(obj, now, "mutations")


def _policy(obj: Obj, now: Instant, rules: str) -> Cells:
    kind = spec(obj).get("paramKind")
    text = f"{kind.get('apiVersion', '')}/{kind.get('kind', '')}" if kind else "<unset>"
    return [name(obj), len(spec(obj).get(rules) or ()), text, age(obj, now)]


def _policy_binding(obj: Obj, now: Instant) -> Cells:
    param, text = spec(obj).get("paramRef") or {}, "<unset>"
    if param.get("name"):
        text = f"{param.get('namespace') or '*'}/{param['name']}"
    elif param.get("selector") is not None:
        text = selector_text(param["selector"])
    return [name(obj), spec(obj).get("policyName", ""), text, age(obj, now)]


def _flow_schema(obj: Obj, now: Instant) -> Cells:
    schema = spec(obj)
    dangling = next((c["status"] for c in status(obj).get("conditions") or () if c.get("type") == "Dangling"), "?")
    return [
        name(obj),
        (schema.get("priorityLevelConfiguration") or {}).get("name", ""),
        schema.get("matchingPrecedence") or 0,
        (schema.get("distinguisherMethod") or {}).get("type") or "<none>",
        age(obj, now),
        dangling,
    ]


def _priority_level(obj: Obj, now: Instant) -> Cells:
    limited = spec(obj).get("limited")
    queuing = ((limited or {}).get("limitResponse") or {}).get("queuing") or {}
    shares = "<none>" if limited is None else limited.get("nominalConcurrencyShares")
    queues = [queuing.get(field, "<none>") for field in ("queues", "handSize", "queueLengthLimit")]
    return [name(obj), spec(obj).get("type", ""), shares, *queues, age(obj, now)]


def _api_service(obj: Obj, now: Instant) -> Cells:
    service = spec(obj).get("service")
    condition = next((c for c in status(obj).get("conditions") or () if c.get("type") == "Available"), None)
    available = "Unknown" if condition is None else condition["status"]
    if condition is not None and condition["status"] != "True":
        available = f"{condition['status']} ({condition.get('reason', '')})"
    where = f"{service.get('namespace', '')}/{service.get('name', '')}" if service else "Local"
    return [name(obj), where, available, age(obj, now)]


def _claim_state(obj: Obj, now: Instant) -> Cells:
    deleted, claim_status = bool(obj["metadata"].get("deletionTimestamp")), status(obj)
    states = ["deleted"] if deleted else []
    if not claim_status.get("allocation"):
        states += [] if deleted else ["pending"]
    else:
        states += ["allocated", *(["reserved"] if claim_status.get("reservedFor") else [])]
    return [name(obj), ",".join(states), age(obj, now)]


def _named(obj: Obj, now: Instant) -> Cells:
    return [name(obj), age(obj, now)]


def _resource_slice(obj: Obj, now: Instant) -> Cells:
    slice_spec = spec(obj)
    return [
        name(obj),
        slice_spec.get("nodeName") or "",
        slice_spec.get("driver", ""),
        (slice_spec.get("pool") or {}).get("name", ""),
        age(obj, now),
    ]


def _subjects(kind: str) -> tuple[Column, ...]:
    return tuple(
        Column(subject, description=f"{subject} in the {kind}", wide=True)
        for subject in ("Users", "Groups", "ServiceAccounts")
    )


_WEBHOOKS = Printer(
    (
        NAME,
        Column("Webhooks", "integer", "Webhooks indicates the number of webhooks registered in this configuration"),
        AGE,
    ),
    _webhooks,
)
_PARAM_KIND = Column(
    "ParamKind", description="ParamKind specifies the kind of resources used to parameterize this policy"
)
_POLICY_BINDING = Printer(
    (
        NAME,
        Column(
            "PolicyName", description="PolicyName indicates the policy definition which the policy binding binded to"
        ),
        Column("ParamRef", description="ParamRef indicates the param resource which sets the configration param"),
        AGE,
    ),
    _policy_binding,
)

PRINTERS = {
    "rolebindings.rbac.authorization.k8s.io": Printer(
        (NAME, Column("Role", description="@RoleBinding.roleRef"), AGE, *_subjects("roleBinding")), _binding
    ),
    "clusterrolebindings.rbac.authorization.k8s.io": Printer(
        (NAME, Column("Role", description="@ClusterRoleBinding.roleRef"), AGE, *_subjects("clusterRoleBinding")),
        _binding,
    ),
    "certificatesigningrequests.certificates.k8s.io": Printer(
        (
            NAME,
            AGE,
            Column("SignerName", description="@CertificateSigningRequestSpec.signerName"),
            Column("Requestor", description="@CertificateSigningRequestSpec.request"),
            Column("RequestedDuration", description="@CertificateSigningRequestSpec.expirationSeconds"),
            Column("Condition", description="@CertificateSigningRequestStatus.conditions"),
        ),
        _signing_request,
    ),
    "mutatingwebhookconfigurations.admissionregistration.k8s.io": _WEBHOOKS,
    "validatingwebhookconfigurations.admissionregistration.k8s.io": _WEBHOOKS,
    "validatingadmissionpolicies.admissionregistration.k8s.io": Printer(
        (
            NAME,
            Column(
                "Validations",
                "integer",
                "Validations indicates the number of validation rules defined in this configuration",
            ),
            _PARAM_KIND,
            AGE,
        ),
        _validating_policy,
    ),
    "mutatingadmissionpolicies.admissionregistration.k8s.io": Printer(
        (
            NAME,
            Column(
                "Mutations", "integer", "Mutation indicates the number of mutations rules defined in this configuration"
            ),
            _PARAM_KIND,
            AGE,
        ),
        _mutating_policy,
    ),
    "validatingadmissionpolicybindings.admissionregistration.k8s.io": _POLICY_BINDING,
    "mutatingadmissionpolicybindings.admissionregistration.k8s.io": _POLICY_BINDING,
    "flowschemas.flowcontrol.apiserver.k8s.io": Printer(
        (
            NAME,
            Column("PriorityLevel", description="@PriorityLevelConfigurationReference.name"),
            Column("MatchingPrecedence", description="@FlowSchemaSpec.matchingPrecedence"),
            Column("DistinguisherMethod", description="@FlowSchemaSpec.distinguisherMethod"),
            AGE,
            Column("MissingPL", description="references a broken or non-existent PriorityLevelConfiguration"),
        ),
        _flow_schema,
    ),
    "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io": Printer(
        (
            NAME,
            Column("Type", description="@PriorityLevelConfigurationSpec.type"),
            Column(
                "NominalConcurrencyShares", description="@LimitedPriorityLevelConfiguration.nominalConcurrencyShares"
            ),
            Column("Queues", description="@QueuingConfiguration.queues"),
            Column("HandSize", description="@QueuingConfiguration.handSize"),
            Column("QueueLengthLimit", description="@QueuingConfiguration.queueLengthLimit"),
            AGE,
        ),
        _priority_level,
    ),
    "apiservices.apiregistration.k8s.io": Printer(
        (
            NAME,
            Column("Service", description="The reference to the service that hosts this API endpoint."),
            Column("Available", description="Whether this service is available."),
            AGE,
        ),
        _api_service,
    ),
    "resourceclaims.resource.k8s.io": Printer(
        (
            NAME,
            Column("State", description="A summary of the current state (allocated, pending, reserved, etc.)."),
            AGE,
        ),
        _claim_state,
    ),
    "resourceclaimtemplates.resource.k8s.io": Printer((NAME, AGE), _named),
    "deviceclasses.resource.k8s.io": Printer((NAME, AGE), _named),
    "resourceslices.resource.k8s.io": Printer(
        (
            NAME,
            Column("Node", description="@ResourceSliceSpec.nodeName"),
            Column("Driver", description="@ResourceSliceSpec.driver"),
            Column("Pool", description="@ResourcePool.name"),
            AGE,
        ),
        _resource_slice,
    ),
}
