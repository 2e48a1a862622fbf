"""Validation of PersistentVolume.

(Kubernetes: pkg/apis/core/validation, ValidatePersistentVolume and ValidatePersistentVolumeUpdate.)
"""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.claim_specs import access_modes, class_name, volume_mode
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    diff_text,
    forbidden,
    immutable,
    invalid,
    not_supported,
    required,
)
from quorate.simulator.apiserver.validation.paths import no_backsteps
from quorate.simulator.apiserver.validation.quantities import positive
from quorate.simulator.apiserver.validation.volumes import driver_name, host_path, nfs

RESOURCE = "persistentvolumes"
RECLAIM = ("Delete", "Recycle", "Retain")
SOURCES = (
    "hostPath",
    "gcePersistentDisk",
    "awsElasticBlockStore",
    "glusterfs",
    "flocker",
    "nfs",
    "rbd",
    "quobyte",
    "cephfs",
    "iscsi",
    "cinder",
    "fc",
    "azureFile",
    "vsphereVolume",
    "photonPersistentDisk",
    "portworxVolume",
    "azureDisk",
    "scaleIO",
    "local",
    "storageos",
    "csi",
)
"""Volume sources in the order in which Kubernetes checks them: only the first may be set."""


def validate(obj: Obj) -> list[FieldError]:
    spec: Obj = obj.get("spec") or {}
    modes: list[str] = spec.get("accessModes") or []
    errors: list[FieldError] = [] if modes else [required("spec.accessModes")]
    errors += access_modes("spec.accessModes", modes)
    errors += _capacity(spec.get("capacity"))
    reclaim = spec.get("persistentVolumeReclaimPolicy")
    if reclaim and reclaim not in RECLAIM:
        errors.append(not_supported("spec.persistentVolumeReclaimPolicy", reclaim, RECLAIM))
    errors += _affinity(spec.get("nodeAffinity"))
    errors += _sources(spec)
    if (spec.get("hostPath") or {}).get("path") == "/" and reclaim == "Recycle":
        detail = "may not be 'recycle' for a hostPath mount of '/'"
        errors.append(forbidden("spec.persistentVolumeReclaimPolicy", detail))
    errors += class_name("spec.storageClassName", spec.get("storageClassName"))
    return errors + volume_mode("spec.volumeMode", spec.get("volumeMode"))


def _capacity(capacity: Obj | None) -> list[FieldError]:
    errors: list[FieldError] = [] if capacity else [required("spec.capacity")]
    if not capacity or set(capacity) != {"storage"}:
        errors.append(not_supported("spec.capacity", capacity or None, ["storage"]))
    for name, amount in (capacity or {}).items():
        errors += positive(f"spec.capacity[{name}]", amount)
    return errors


def _affinity(affinity: Obj | None) -> list[FieldError]:
    if affinity is None:
        return []
    required_terms = affinity.get("required")
    if required_terms is None:
        return [required("spec.nodeAffinity.required", "must specify required node constraints")]
    if not required_terms.get("nodeSelectorTerms"):
        detail = "must have at least one node selector term"
        return [required("spec.nodeAffinity.required.nodeSelectorTerms", detail)]
    return []


def _sources(spec: Obj) -> list[FieldError]:
    sources = [source for source in SOURCES if spec.get(source) is not None]
    if not sources:
        return [required("spec", "must specify a volume type")]
    first, *others = sources
    errors = _source(first, spec[first], spec)
    return errors + [forbidden(f"spec.{other}", "may not specify more than 1 volume type") for other in others]


def _source(kind: str, source: Obj, spec: Obj) -> list[FieldError]:
    at = f"spec.{kind}"
    match kind:
        case "hostPath":
            return host_path("spec", spec)
        case "local":
            path = source.get("path") or ""
            errors = no_backsteps(f"{at}.path", path) if path else [required(f"{at}.path")]
            if not spec.get("nodeAffinity"):
                errors.append(required("spec.nodeAffinity", "Local volume requires node affinity"))
            return errors
        case "nfs":
            return nfs("spec", spec)
        case "csi":
            errors = driver_name(f"{at}.driver", source.get("driver") or "")
            if not source.get("volumeHandle"):
                errors.append(required(f"{at}.volumeHandle"))
            return errors
    return []


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    errors = validate(new)
    spec, old_spec = new.get("spec") or {}, old.get("spec") or {}
    if spec is old_spec:
        return errors
    sources, old_sources = ({s: x[s] for s in SOURCES if x.get(s) is not None} for x in (spec, old_spec))
    if sources != old_sources and _without_new_expand_secret(sources, old_sources) != old_sources:
        detail = f"spec.persistentvolumesource is immutable after creation\n{diff_text(old_sources, sources)}"
        errors.append(forbidden("spec.persistentvolumesource", detail))
    if spec.get("volumeMode") != old_spec.get("volumeMode"):
        errors.append(immutable("volumeMode", spec.get("volumeMode")))
    if old_spec.get("nodeAffinity") is not None and spec.get("nodeAffinity") != old_spec["nodeAffinity"]:
        detail = "field is immutable, except for updating from beta label to GA"
        errors.append(invalid("nodeAffinity", spec.get("nodeAffinity"), detail))
    if old_spec.get("volumeAttributesClassName") is not None and spec.get("volumeAttributesClassName") is None:
        errors.append(forbidden("spec.volumeAttributesClassName", "update from non-nil value to nil is forbidden"))
    return errors


def _without_new_expand_secret(sources: Obj, old_sources: Obj) -> Obj:
    """Return the new sources without a CSI secret for expansion that the old ones lack: it may be added later."""
    secret = "controllerExpandSecretRef"
    if "csi" not in sources or secret in old_sources.get("csi", {secret: None}):
        return sources
    return {**sources, "csi": {k: v for k, v in sources["csi"].items() if k != secret}}
