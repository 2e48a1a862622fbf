"""Validation of CustomResourceDefinition (Kubernetes: pkg/apis/apiextensions/validation), in `custom/crd_validation.py`."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError

RESOURCE = "customresourcedefinitions.apiextensions.k8s.io"


def validate(obj: Obj) -> list[FieldError]:
    # Imported here: most worlds have no CustomResourceDefinitions.
    from quorate.simulator.apiserver.custom import crd_validation

    return crd_validation.validate(obj)


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    from quorate.simulator.apiserver.custom import crd_validation

    return crd_validation.validate_update(new, old)


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    from quorate.simulator.apiserver.custom import crd_validation

    return crd_validation.validate_status_update(new, old)
