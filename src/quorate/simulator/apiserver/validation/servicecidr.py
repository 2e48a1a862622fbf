"""Validation of ServiceCIDR (Kubernetes: pkg/apis/networking/validation)."""

import ipaddress

from quorate.kube import Obj
from quorate.kube.string_formats import is_cidr
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    cidr_errors,
    each_invalid,
    immutable,
    invalid,
    required,
)

RESOURCE = "servicecidrs.networking.k8s.io"


def validate(obj: Obj) -> list[FieldError]:
    at, blocks = "spec.cidrs", (obj.get("spec") or {}).get("cidrs") or []
    shown = {"CIDRs": blocks}
    if not blocks:
        return [required(at, "at least one CIDR required")]
    if len(blocks) > 2:
        return [invalid(at, shown, "may only hold up to 2 values")]
    if len(blocks) == 2 and {_version(block) for block in blocks} != {4, 6}:
        detail = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64"
        return [invalid(at, shown, detail)]
    return [
        error
        for i, block in enumerate(blocks)
        for error in each_invalid(f"{at}[{i}]", block, cidr_errors(block) or _form_errors(block))
    ]


def _form_errors(block: str) -> tuple[str, ...]:
    plain = str(ipaddress.ip_network(block))
    return () if plain == block else (f'must be in canonical form ("{plain}")',)


def _version(block: str) -> int:
    return ipaddress.ip_interface(block).version if is_cidr(block) else 0


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    blocks = (new.get("spec") or {}).get("cidrs")
    return [] if blocks == (old.get("spec") or {}).get("cidrs") else [immutable("spec.cidrs", blocks)]
