"""Validation of CertificateSigningRequest (Kubernetes: pkg/apis/certificates/validation)."""

from base64 import b64decode

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    diff_text,
    duplicate,
    each_invalid,
    forbidden,
    invalid,
    not_supported,
    required,
    too_long,
)

RESOURCE = "certificatesigningrequests.certificates.k8s.io"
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
STATUSES = ("False", "True", "Unknown")
_BEGIN = "-----BEGIN CERTIFICATE REQUEST-----"


def validate(obj: Obj) -> list[FieldError]:
    """Validate a new object. Of spec.request only the PEM header is checked."""
    spec = obj.get("spec") or {}
    errors: list[FieldError] = []
    request = spec.get("request") or ""
    if _BEGIN not in b64decode(request).decode(errors="replace"):
        errors.append(invalid("spec.request", request or None, "PEM block type must be CERTIFICATE REQUEST"))
    usages = spec.get("usages") or ()
    if not usages:
        errors.append(required("spec.usages", "usages must be provided"))
    for i, usage in enumerate(usages):
        if usage not in USAGES:
            errors.append(not_supported(f"spec.usages[{i}]", usage, USAGES))
    errors += [duplicate(f"spec.usages[{i}]", usage) for i, usage in enumerate(usages) if usage in usages[:i]]
    signer = spec.get("signerName") or ""
    if signer == LEGACY:
        errors.append(invalid("spec.signerName", signer, "the legacy signerName is not allowed via this API version"))
    else:
        errors += _signer(signer)
    seconds = spec.get("expirationSeconds")
    if seconds is not None and seconds < MIN_SECONDS:
        detail = "may not specify a duration less than 600 seconds (10 minutes)"
        errors.append(invalid("spec.expirationSeconds", seconds, detail))
    return errors + _conditions(obj)


def _signer(name: str) -> list[FieldError]:
    """Validate a signer name like "example.com/signer": a domain of at least two labels, and a path of dotted names."""
    at = "spec.signerName"
    if not name:
        return [required(at)]
    parts = name.split("/")
    if len(parts) != 2:
        detail = "must be a fully qualified domain and path of the form 'example.com/signer-name'"
        return [invalid(at, name, detail)]
    domain, path = parts
    errors: list[FieldError] = []
    if len(domain) > 253:
        errors.append(too_long(at, 253))
    labels = domain.split(".")
    invalid_part = next(((label, messages) for label in labels if (messages := dns1123_label_errors(label))), None)
    if invalid_part:
        errors += each_invalid(
            at, domain, [f'validating label "{invalid_part[0]}": {detail}' for detail in invalid_part[1]]
        )
    if len(labels) < 2:
        errors.append(invalid(at, domain, "should be a domain with at least two segments separated by dots"))
    invalid_part = next(
        ((label, messages) for label in path.split(".") if (messages := dns1123_subdomain_errors(label))), None
    )
    if invalid_part:
        errors += each_invalid(
            at, path, [f'validating label "{invalid_part[0]}": {detail}' for detail in invalid_part[1]]
        )
    return errors


def _conditions(obj: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    seen: set[str] = set()
    for i, condition in enumerate((obj.get("status") or {}).get("conditions") or ()):
        at, type, status = f"status.conditions[{i}]", condition.get("type") or "", condition.get("status") or ""
        if not type:
            errors.append(required(f"{at}.type"))
        if not status:
            errors.append(required(f"{at}.status"))
        elif type in ("Approved", "Denied", "Failed") and status != "True":
            errors.append(not_supported(f"{at}.status", status, ("True",)))
        elif status not in STATUSES:
            errors.append(not_supported(f"{at}.status", status, STATUSES))
        other = {"Approved": "Denied", "Denied": "Approved"}.get(type)
        if other in seen:
            errors.append(invalid(f"{at}.type", type, "Approved and Denied conditions are mutually exclusive"))
        if type in seen:
            errors.append(duplicate(f"{at}.type", type))
        seen.add(type)
    return errors


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    return _update_errors(new, old, approves=False, signs=False)


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    return _update_errors(new, old, approves=False, signs=True)


def validate_approval_update(new: Obj, old: Obj) -> list[FieldError]:
    return _update_errors(new, old, approves=True, signs=False)


def _update_errors(new: Obj, old: Obj, approves: bool, signs: bool) -> list[FieldError]:
    """Validate an update. No condition may be removed.

    `approves`: the write may approve or deny; `signs`: it may set the certificate.
    """
    errors, at = validate(new), "status.conditions"
    for type in ("Approved", "Denied", "Failed"):
        old_conditions, conditions = _of_type(old, type), _of_type(new, type)
        if len(conditions) < len(old_conditions):
            errors.append(forbidden(at, f'updates may not remove a condition of type "{type}"'))
    for type in () if approves else ("Approved", "Denied"):
        old_conditions, conditions = _of_type(old, type), _of_type(new, type)
        if len(conditions) > len(old_conditions):
            errors.append(forbidden(at, f'updates may not add a condition of type "{type}"'))
        elif len(conditions) == len(old_conditions) and conditions != old_conditions:
            errors.append(
                forbidden(
                    at, f'updates may not modify a condition of type "{type}"\n{diff_text(old_conditions, conditions)}'
                )
            )
    old_certificate, certificate = ((o.get("status") or {}).get("certificate") or "" for o in (old, new))
    if old_certificate != certificate:
        if not signs:
            errors.append(forbidden("status.certificate", "updates may not set certificate content"))
        elif old_certificate:
            errors.append(forbidden("status.certificate", "updates may not modify existing certificate content"))
    return errors


def _of_type(obj: Obj, type: str) -> list[Obj]:
    return [c for c in (obj.get("status") or {}).get("conditions") or () if c.get("type") == type]
