"""Validates and defaults the IP families of a Service.

(Kubernetes: pkg/registry/core/service/storage/alloc.go, initIPFamilyFields.) This cluster supports only IPv4.
"""

from typing import Any

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, invalid
from quorate.simulator.apiserver.validation.service_addresses import address_fields, family_of, is_headless

FAMILY = "IPv4"
SINGLE, PREFER, REQUIRE = "SingleStack", "PreferDualStack", "RequireDualStack"
_POLICY = "spec.ipFamilyPolicy"


def init_ip_families(spec: Obj, old: Obj | None) -> list[FieldError]:
    """Set ipFamilyPolicy and ipFamilies in place on a copied spec. Returns errors."""
    if spec.get("type") == "ExternalName" or _is_unchanged_preference(spec, old):
        return []
    headless = is_headless(spec)
    without_selector = headless and not spec.get("selector")
    if spec.get("ipFamilyPolicy") is None:
        old_policy = (old or {}).get("ipFamilyPolicy")
        # The endpoints of a headless Service without selector are created manually, and can be of both families.
        spec["ipFamilyPolicy"] = old_policy or (REQUIRE if without_selector else SINGLE)
    policy = spec["ipFamilyPolicy"]
    errors = address_fields(spec) or _policy_errors(spec, old, policy) or _infer_from_addresses(spec)
    if errors:
        return errors
    families: list[str] = spec.get("ipFamilies") or []
    if without_selector:
        families = families or [FAMILY]
        if len(families) < 2 and policy != SINGLE:
            families = [*families, "IPv6" if families[0] == FAMILY else FAMILY]
        spec["ipFamilies"] = families
        return []
    if policy == REQUIRE:
        errors.append(invalid(_POLICY, policy, "this cluster is not configured for dual-stack services"))
    for i, family in enumerate(families):
        if family != FAMILY:
            errors.append(invalid(f"spec.ipFamilies[{i}]", family, "not configured on this cluster"))
    if not errors:
        spec["ipFamilies"] = families or [FAMILY]
    return errors


def _is_unchanged_preference(spec: Obj, old: Obj | None) -> bool:
    """Whether an update leaves the families of a PreferDualStack Service unchanged."""
    if old is None or not spec.get("ipFamilyPolicy") == old.get("ipFamilyPolicy") == PREFER:
        return False
    return all(_values(spec, f) == _values(old, f) for f in ("clusterIPs", "ipFamilies"))


def _values(spec: Obj, field: str) -> list[Any]:
    return spec.get(field) or []


def _policy_errors(spec: Obj, old: Obj | None, policy: str) -> list[FieldError]:
    errors: list[FieldError] = []
    for field, one, many in (("clusterIPs", "cluster IP", "cluster IPs"), ("ipFamilies", "IP family", "IP families")):
        values, old_values = _values(spec, field), _values(old or {}, field)
        if policy == SINGLE:
            if len(values) > 1 and values == old_values:
                spec[field] = values = values[:1]
            if len(values) > 1:
                message = f"must be 'RequireDualStack' or 'PreferDualStack' when multiple {many} are specified"
                errors.append(invalid(_POLICY, policy, message))
        elif len(old_values) > 1 and values == old_values[:1]:
            errors.append(invalid(_POLICY, policy, f"must be 'SingleStack' to release the secondary {one}"))
    return errors


def _infer_from_addresses(spec: Obj) -> list[FieldError]:
    """Derive the families from the requested addresses."""
    ips, families = _values(spec, "clusterIPs"), _values(spec, "ipFamilies")
    for i, ip in enumerate(ips):
        if ip == "None":
            break
        if i < len(families):
            continue
        family = family_of(ip)
        if family != FAMILY:
            return [invalid(f"spec.clusterIPs[{i}]", ips, f"{family} is not configured on this cluster")]
        families = [*families, family]
    if families:
        spec["ipFamilies"] = families
    return []
