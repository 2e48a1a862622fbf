"""The signers of kube-controller-manager, and the cleanup of old requests (Kubernetes: pkg/controller/certificates)."""

from collections.abc import Callable
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.certificate_request import RESOURCE, CertificateRequest, request_of
from quorate.kube.clock import HOUR, Instant
from quorate.kube.objects import status_of
from quorate.kube.ports import Reader
from quorate.kube.times import parse_time, time_text
from quorate.simulator.runtime.controller import (
    IGNORE_MISSING_OR_CHANGED,
    NOTHING,
    Controller,
    Key,
    Plan,
    SignCertificate,
    Watch,
    delete_object,
    own_key,
    update_status,
)

# Delete old CertificateSigningRequests: an hour after the answer, or after a day without one (cleaner/cleaner.go).

ANSWERED, PENDING = HOUR, 24 * HOUR


class CleaningSnapshot(NamedTuple):
    """A request. `due`: when to delete it."""

    request: Obj
    due: Instant


def take_cleaning_snapshot(reader: Reader, key: Key, memory: Any) -> CleaningSnapshot | None:
    """Return None for an approved request without a certificate: it waits for its signer as long as it takes."""
    request = reader.get(RESOURCE, *key)
    if request is None:
        return None
    status = status_of(request)
    conditions = status.get("conditions") or ()
    if not conditions:
        return CleaningSnapshot(request, parse_time(request["metadata"]["creationTimestamp"]) + PENDING)
    answers = [
        parse_time(condition["lastUpdateTime"])
        for condition in conditions
        if condition["type"] in ("Denied", "Failed") or (condition["type"] == "Approved" and status.get("certificate"))
    ]
    return CleaningSnapshot(request, min(answers) + ANSWERED) if answers else None


def decide_cleaning(snapshot: CleaningSnapshot, now: Instant) -> Plan:
    if now <= snapshot.due:
        return Plan(requeue_at=snapshot.due + 1)
    return Plan((delete_object(RESOURCE, snapshot.request, IGNORE_MISSING_OR_CHANGED),))


# Sign approved CertificateSigningRequests of Kubernetes' own signers (Kubernetes: signer/signer.go).
#
# A request that breaks the rules of its signer gets the condition Failed.

NODES, NODE_PREFIX = "system:nodes", "system:node:"
SIGNING, ENCIPHERMENT, CLIENT, SERVER = "digital signature", "key encipherment", "client auth", "server auth"


def take_signing_snapshot(reader: Reader, key: Key, memory: Any) -> Obj | None:
    """Return an approved request that has neither a certificate nor failed, if a signer of Kubernetes shall sign it."""
    request = reader.get(RESOURCE, *key)
    if request is None or request["spec"]["signerName"] not in SIGNERS:
        return None
    status = status_of(request)
    types = {condition["type"] for condition in status.get("conditions") or ()}
    return request if "Approved" in types and "Failed" not in types and not status.get("certificate") else None


def decide_signing(snapshot: Obj, now: Instant) -> Plan:
    try:
        request = request_of(snapshot)
    except ValueError:
        return NOTHING  # Kubernetes tries it again and again, and writes nothing
    if not request.signed:
        return NOTHING
    spec, status = snapshot["spec"], snapshot["status"]
    problem = SIGNERS[spec["signerName"]](request, spec["usages"])
    if not problem:
        return Plan((SignCertificate(snapshot, IGNORE_MISSING_OR_CHANGED),))
    failed = {
        "type": "Failed",
        "status": "True",
        "reason": "SignerValidationFailure",
        "message": problem,
        "lastUpdateTime": time_text(now),
    }
    status = {**status, "conditions": [*status["conditions"], failed]}
    return Plan((update_status(RESOURCE, snapshot, status, IGNORE_MISSING_OR_CHANGED),))


def _client_problem(request: CertificateRequest, usages: list[str]) -> str:
    for usage in usages:
        if usage not in (SIGNING, ENCIPHERMENT, CLIENT):
            return f"invalid usage for client certificate: {usage}"
    return "" if CLIENT in usages else f"missing required usage for client certificate: {CLIENT}"


def _kubelet_client_problem(request: CertificateRequest, usages: list[str]) -> str:
    if request.organizations != (NODES,):
        return f"subject organization is not {NODES}"
    for kind in ("DNS", "Email", "IP", "URI"):
        if kind in request.alternative_names:
            return f"{kind} subjectAltNames are not allowed"
    if not request.common_name.startswith(NODE_PREFIX):
        return f"subject common name does not begin with {NODE_PREFIX}"
    return _usages_problem(usages, CLIENT)


def _kubelet_serving_problem(request: CertificateRequest, usages: list[str]) -> str:
    if request.organizations != (NODES,):
        return f"subject organization is not {NODES}"
    if not request.alternative_names & {"DNS", "IP"}:
        return "DNS or IP subjectAltName is required"
    for kind in ("Email", "URI"):
        if kind in request.alternative_names:
            return f"{kind} subjectAltNames are not allowed"
    if problem := _usages_problem(usages, SERVER):
        return problem
    return (
        "" if request.common_name.startswith(NODE_PREFIX) else f"subject common name does not begin with {NODE_PREFIX}"
    )


def _usages_problem(usages: list[str], purpose: str) -> str:
    """Require exactly these usages. Only RSA keys need encipherment."""
    required = {SIGNING, ENCIPHERMENT, purpose}
    matches = set(usages) in (required, required - {ENCIPHERMENT})
    return "" if matches else f"usages did not match [{' '.join(sorted(required))}]"


SIGNERS: dict[str, Callable[[CertificateRequest, list[str]], str]] = {
    "kubernetes.io/kube-apiserver-client": _client_problem,
    "kubernetes.io/kube-apiserver-client-kubelet": _kubelet_client_problem,
    "kubernetes.io/kubelet-serving": _kubelet_serving_problem,
}
"""By the signer's name: what is wrong with a request, or ""."""


ACCOUNT = "certificate-controller"

CONTROLLERS = (
    Controller(
        name="certificatesigningrequest-signing-controller",
        watches=(Watch(RESOURCE, own_key),),
        take_snapshot=take_signing_snapshot,
        decide=decide_signing,
        account=ACCOUNT,
    ),
    Controller(
        name="certificatesigningrequest-cleaner-controller",
        watches=(Watch(RESOURCE, own_key),),
        take_snapshot=take_cleaning_snapshot,
        decide=decide_cleaning,
        account=ACCOUNT,
    ),
)
