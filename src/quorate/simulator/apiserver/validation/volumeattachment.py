"""Validation of VolumeAttachment (Kubernetes: pkg/apis/storage/validation)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, immutable, required
from quorate.simulator.apiserver.validation.volumes import driver_name

RESOURCE = "volumeattachments.storage.k8s.io"


def validate(obj: Obj) -> list[FieldError]:
    spec = obj.get("spec") or {}
    errors = driver_name("spec.attacher", spec.get("attacher") or "")
    source = spec.get("source") or {}
    volume = source.get("persistentVolumeName")
    if source.get("inlineVolumeSpec") is None and not volume:
        if volume is None:
            detail = "must specify exactly one of inlineVolumeSpec and persistentVolumeName"
            errors.append(required("spec.source", detail))
        else:
            detail = "must specify non empty persistentVolumeName"
            errors.append(required("spec.source.persistentVolumeName", detail))
    if not spec.get("nodeName"):
        errors.append(required("spec.nodeName"))
    return errors


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    errors = validate(new)
    if new.get("spec") != old.get("spec"):
        errors.append(immutable("spec", new.get("spec")))
    return errors
