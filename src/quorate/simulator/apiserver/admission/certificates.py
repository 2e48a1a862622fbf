"""Who may approve and sign CertificateSigningRequests, and for which users.

(Kubernetes: CertificateApproval, CertificateSigning, CertificateSubjectRestriction, pkg/certauthorization.)
"""

from quorate.kube.certificate_request import RESOURCE, request_of
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.user import MASTERS
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden

CLIENT_SIGNER = "kubernetes.io/kube-apiserver-client"
RESOURCES = frozenset({RESOURCE})


def check_approval(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) if the user may not approve or deny requests for the signer."""
    if attributes.subresource == "approval":
        _require_permission(attributes, "approve")


def check_signing(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) if the user may not sign for the signer, that is set the certificate or a condition."""
    old, new = ((obj or {}).get("status") or {} for obj in (attributes.old, attributes.obj))
    if attributes.subresource == "status" and any(
        (old.get(field) or None) != (new.get(field) or None) for field in ("certificate", "conditions")
    ):
        _require_permission(attributes, "sign")


def check_subject(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) for a request for a client certificate of system:masters, whom no rule restricts."""
    obj = attributes.obj
    if obj is None or attributes.subresource or obj["spec"].get("signerName") != CLIENT_SIGNER:
        return
    try:
        groups = request_of(obj).organizations
    except ValueError as error:
        raise new_forbidden(attributes, f"failed to parse CSR: {error}") from None
    if MASTERS in groups:
        raise new_forbidden(attributes, f"use of {CLIENT_SIGNER} signer with {MASTERS} group is not allowed")


def _require_permission(attributes: AdmissionAttributes, verb: str) -> None:
    """Require the verb on the signer, or on all signers of its domain ("example.com/*")."""
    assert attributes.old is not None and attributes.authorizer is not None
    if attributes.options is not None and attributes.options.internal:
        return  # the signers are part of this process
    # A request cannot change its signer, but it could name another one here.
    signer = attributes.old["spec"]["signerName"]
    for name in (signer, signer.partition("/")[0] + "/*"):
        permission = Attributes(verb, group="certificates.k8s.io", version="*", resource="signers", name=name)
        if attributes.authorizer.decide(attributes.user, permission)[0]:
            return
    raise new_forbidden(attributes, f'user not permitted to {verb} requests with signerName "{signer}"')
