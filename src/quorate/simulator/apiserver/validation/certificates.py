"""Validation of CertificateSigningRequest (Kubernetes: pkg/apis/certificates/validation)."""

from base64 import b64decode
from collections.abc import Sequence
from functools import partial

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors
from quorate.simulator.apiserver.validation.errors import diff_text
from quorate.simulator.apiserver.validation.fields import Fields, Rules, TextRule
from quorate.simulator.apiserver.validation.formats import prefixed

LEGACY = "kubernetes.io/legacy-unknown"
MIN_SECONDS = 600
USAGES = (
    "any",
    "cert sign",
    "client auth",
    "code signing",
    "content commitment",
    "crl sign",
    "data encipherment",
    "decipher only",
    "digital signature",
    "email protection",
    "encipher only",
    "ipsec end system",
    "ipsec tunnel",
    "ipsec user",
    "key agreement",
    "key encipherment",
    "microsoft sgc",
    "netscape sgc",
    "ocsp signing",
    "s/mime",
    "server auth",
    "signing",
    "timestamping",
)
_BEGIN = "-----BEGIN CERTIFICATE REQUEST-----"
_DECISIONS = ("Approved", "Denied")


def _request(obj: Fields) -> None:
    """Validate a new object. Of spec.request only the PEM header is checked."""
    spec = obj.child("spec")
    if _BEGIN not in b64decode(spec.text("request")).decode(errors="replace"):
        spec.invalid("request", "PEM block type must be CERTIFICATE REQUEST", spec.get("request") or None)
    spec.require("usages", detail="usages must be provided")
    spec.each_one_of("usages", USAGES)
    spec.no_duplicates("usages")
    if spec.get("signerName") == LEGACY:
        spec.invalid("signerName", "the legacy signerName is not allowed via this API version")
    elif spec.require("signerName"):
        _signer(spec)
    if spec.has("expirationSeconds") and spec["expirationSeconds"] < MIN_SECONDS:
        spec.invalid("expirationSeconds", "may not specify a duration less than 600 seconds (10 minutes)")
    seen: set[str] = set()
    for condition in obj.child("status").each("conditions"):
        type = condition.text("type")
        condition.require("type")
        condition.one_of_required(
            "status", ("True",) if type in (*_DECISIONS, "Failed") else ("False", "True", "Unknown")
        )
        if {"Approved": "Denied", "Denied": "Approved"}.get(type) in seen:
            condition.invalid("type", "Approved and Denied conditions are mutually exclusive")
        condition.unique("type", seen)


def _signer(spec: Fields) -> None:
    """Validate a signer name like "example.com/signer": a domain of at least two labels, and a path of dotted names."""
    if spec["signerName"].count("/") != 1:
        spec.invalid("signerName", "must be a fully qualified domain and path of the form 'example.com/signer-name'")
        return
    domain, path = spec["signerName"].split("/")
    if len(domain) > 253:
        spec.too_long("signerName", 253)
    spec.check("signerName", partial(_first_label_errors, dns1123_label_errors), domain)
    if "." not in domain:
        spec.invalid("signerName", "should be a domain with at least two segments separated by dots", domain)
    spec.check("signerName", partial(_first_label_errors, dns1123_subdomain_errors), path)


def _first_label_errors(rule: TextRule, name: str) -> Sequence[str]:
    """Return the errors of the first invalid label of a dotted name."""
    label = next(filter(rule, name.split(".")), None)
    return () if label is None else prefixed(rule, f'validating label "{label}": ')(label)


def _update(new: Fields, old: Obj, approves: bool = False, signs: bool = False) -> None:
    """Validate an update. No condition may be removed.

    `approves`: the write may approve or deny; `signs`: it may set the certificate.
    """
    _request(new)
    status = new.child("status")
    for type in (*_DECISIONS, "Failed"):
        if len(_of_type(new, type)) < len(_of_type(old, type)):
            status.forbidden("conditions", f'updates may not remove a condition of type "{type}"')
    for type in () if approves else _DECISIONS:
        before, after = _of_type(old, type), _of_type(new, type)
        if len(after) > len(before):
            status.forbidden("conditions", f'updates may not add a condition of type "{type}"')
        elif len(after) == len(before) and after != before:
            status.forbidden(
                "conditions", f'updates may not modify a condition of type "{type}"\n{diff_text(before, after)}'
            )
    if status.changed(old.get("status"), "certificate"):
        if not signs:
            status.forbidden("certificate", "updates may not set certificate content")
        elif (old.get("status") or {}).get("certificate"):
            status.forbidden("certificate", "updates may not modify existing certificate content")


def _of_type(obj: Obj, type: str) -> list[Obj]:
    return [c for c in (obj.get("status") or {}).get("conditions") or () if c.get("type") == type]


RULES = {
    "certificatesigningrequests.certificates.k8s.io": Rules(
        _request, _update, partial(_update, signs=True), {"approval": partial(_update, approves=True)}
    )
}
