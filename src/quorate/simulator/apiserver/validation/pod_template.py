"""Validation of a pod template (core/validation, ValidatePodTemplateSpec)."""

from quorate.kube import Obj
from quorate.kube.contents import skipping_valid
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.errors import FieldError, forbidden
from quorate.simulator.apiserver.validation.pod_annotations import matching_profiles, pod_annotations
from quorate.simulator.apiserver.validation.pod_spec import pod_spec

_template_spec = skipping_valid(pod_spec)


def pod_template(path: str, template: Obj) -> list[FieldError]:
    """Validate the template at `path`. In Kubernetes' messages the paths of labels and annotations lack `metadata`."""
    metadata, spec = template.get("metadata") or {}, template.get("spec") or {}
    annotations = metadata.get("annotations")
    errors = meta.labels(f"{path}.labels", metadata.get("labels"))
    errors += meta.annotations(f"{path}.annotations", annotations)
    errors += pod_annotations(f"{path}.annotations", annotations, spec)
    errors += _template_spec(f"{path}.spec", spec)
    errors += matching_profiles(f"{path}.spec", annotations, spec)
    if spec.get("ephemeralContainers"):
        errors.append(forbidden(f"{path}.spec.ephemeralContainers", "ephemeral containers not allowed in pod template"))
    return errors
