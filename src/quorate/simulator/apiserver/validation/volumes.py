"""Validation of a pod's volumes: unique names and exactly one source each (core/validation, ValidateVolumes)."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    forbidden,
    invalid,
    required,
)
from quorate.simulator.apiserver.validation.volume_sources import SOURCES

_ORDER = {name: i for i, name in enumerate(SOURCES)}
_MESSAGE_NAMES = {"cephfs": "cephFS", "downwardAPI": "downwarAPI"}
"""Sources whose names differ in Kubernetes' error for a second source."""


def volumes(
    field: str, volumes: Sequence[Obj] | None, pod_name: str = "", in_pod: bool = False
) -> tuple[dict[str, Obj], list[FieldError]]:
    """Return (valid volumes by name, errors). `pod_name` is "" if it is unknown, as in a template.

    Mounts of an invalid volume get a "not found" error as well.
    """
    valid: dict[str, Obj] = {}
    errors: list[FieldError] = []
    claims = {f"{pod_name}-{v.get('name', '')}" for v in volumes or () if "ephemeral" in v} if pod_name else ()
    for i, volume in enumerate(volumes or ()):
        name = volume.get("name", "")
        volume_errors = _source(f"{field}[{i}]", volume, pod_name, in_pod)
        if not name:
            volume_errors.append(required(f"{field}[{i}].name"))
        else:
            labels = dns1123_label_errors(name)
            if labels:
                volume_errors += each_invalid(f"{field}[{i}].name", name, labels)
        if name in valid:
            volume_errors.append(duplicate(f"{field}[{i}].name", name))
        if volume_errors:
            errors += volume_errors
        else:
            valid[name] = volume
        if claims and "persistentVolumeClaim" in volume:
            claim = volume["persistentVolumeClaim"].get("claimName", "")
            if claim in claims:
                detail = "must not reference a PVC that gets created for an ephemeral volume"
                errors.append(invalid(f"{field}[{i}].persistentVolumeClaim.claimName", claim, detail))
    return valid, errors


def _source(field: str, volume: Obj, pod_name: str, in_pod: bool) -> list[FieldError]:
    sources = [source for source in volume if source in _ORDER]
    if not sources:
        return [required(field, "must specify a volume type")]
    if len(sources) > 1:
        sources.sort(key=_ORDER.__getitem__)
    errors: list[FieldError] = []
    rule = SOURCES[sources[0]]
    if rule is not None:
        errors += rule(field, volume)
    errors += [
        forbidden(f"{field}.{_MESSAGE_NAMES.get(source, source)}", "may not specify more than 1 volume type")
        for source in sources[1:]
    ]
    if sources[0] == "image" and in_pod and not volume["image"].get("reference"):
        errors.append(required(f"{field}.image.reference"))
    if sources[0] == "ephemeral" and pod_name and volume.get("name"):
        claim = f"{pod_name}-{volume['name']}"
        for detail in dns1123_subdomain_errors(claim):
            errors.append(invalid(f"{field}.name", volume["name"], f'PVC name "{claim}": {detail}'))
    return errors
