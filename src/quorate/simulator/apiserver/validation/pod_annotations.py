"""Validation of pod annotations that Kubernetes reads (core/validation, ValidatePodSpecificAnnotations)."""

from collections.abc import Iterator

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import FieldError, forbidden, invalid
from quorate.simulator.apiserver.validation.paths import descending_path

MIRROR = "kubernetes.io/config.mirror"
DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"
SECCOMP = "seccomp.security.alpha.kubernetes.io/pod"
SECCOMP_CONTAINER = "container.seccomp.security.alpha.kubernetes.io/"
APPARMOR_CONTAINER = "container.apparmor.security.beta.kubernetes.io/"


def pod_annotations(field: str, annotations: Obj | None, spec: Obj) -> list[FieldError]:
    """Validate the annotations at `field`."""
    if not annotations or not any("kubernetes.io/" in key for key in annotations):
        return []
    errors: list[FieldError] = []
    if MIRROR in annotations and not spec.get("nodeName"):
        detail = "must set spec.nodeName if mirror pod annotation is set"
        errors.append(invalid(f"{field}[{MIRROR}]", annotations[MIRROR], detail))
    cost = annotations.get(DELETION_COST)
    if cost is not None and not _is_cost(cost):
        errors.append(invalid(f"{field}[{DELETION_COST}]", cost, "must be a 32bit integer"))
    for key, profile in annotations.items():
        if key == SECCOMP or key.startswith(SECCOMP_CONTAINER):
            errors += _seccomp(f"{field}.{key}", profile)
    for key, profile in annotations.items():
        if key.startswith(APPARMOR_CONTAINER):
            errors += _app_armor(f"{field}[{key}]", key, profile, spec)
    return errors


def _is_cost(text: str) -> bool:
    """Whether the text is an integer without a plus sign or leading zeros."""
    digits = text.removeprefix("-")
    if not (digits.isascii() and digits.isdigit()) or (text[0] == "0" and text != "0"):
        return False
    return -(1 << 31) <= int(text) < 1 << 31


def _seccomp(field: str, profile: str) -> list[FieldError]:
    if profile in ("runtime/default", "docker/default", "unconfined"):
        return []
    if profile.startswith("localhost/"):
        return descending_path(field, profile.removeprefix("localhost/"))
    return [invalid(field, profile, "must be a valid seccomp profile")]


def _app_armor(field: str, key: str, profile: str, spec: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    name = key.removeprefix(APPARMOR_CONTAINER)
    if all(container.get("name") != name for _, container in containers_of("", spec)):
        errors.append(invalid(field, name, "container not found"))
    if profile not in ("", "runtime/default", "unconfined") and not profile.startswith("localhost/"):
        errors.append(invalid(field, profile, f'invalid AppArmor profile name: "{profile}"'))
    return errors


def containers_of(path: str, spec: Obj) -> Iterator[tuple[str, Obj]]:
    """Yield (path, container) in Kubernetes' order: init, regular, ephemeral."""
    for field in ("initContainers", "containers", "ephemeralContainers"):
        for i, container in enumerate(spec.get(field) or ()):
            yield f"{path}.{field}[{i}]", container


def matching_profiles(path: str, annotations: Obj | None, spec: Obj) -> list[FieldError]:
    """Validate a new pod or template: a security profile must be the same as field and as annotation. `path`: that of the spec."""
    if not annotations or not any(key.startswith(("container.", "seccomp.")) for key in annotations):
        return []
    errors: list[FieldError] = []
    pod = spec.get("securityContext") or {}
    if "seccompProfile" in pod and SECCOMP in annotations:
        field = f"{path}.securityContext.seccompProfile"
        errors += _matching_profile(
            field, "seccomp", pod["seccompProfile"], annotations[SECCOMP], ("runtime/default", "docker/default")
        )
    for at, container in containers_of(path, spec):
        field_profile = (container.get("securityContext") or {}).get("seccompProfile")
        annotation = annotations.get(SECCOMP_CONTAINER + container.get("name", ""))
        if field_profile is not None and annotation is not None:
            field = f"{at}.securityContext.seccompProfile"
            errors += _matching_profile(
                field, "seccomp", field_profile, annotation, ("runtime/default", "docker/default")
            )
    for at, container in containers_of(path, spec):
        field_profile = (container.get("securityContext") or {}).get("appArmorProfile") or pod.get("appArmorProfile")
        annotation = annotations.get(APPARMOR_CONTAINER + container.get("name", ""))
        if field_profile is not None and annotation is not None:
            errors += _matching_profile(
                f"{at}.securityContext.appArmorProfile", "apparmor", field_profile, annotation, ("runtime/default",)
            )
    return errors


def _matching_profile(
    field: str, what: str, profile: Obj, annotation: str, defaults: tuple[str, ...]
) -> list[FieldError]:
    kind, local = profile.get("type"), profile.get("localhostProfile")
    differs = {
        "Unconfined": annotation != "unconfined",
        "RuntimeDefault": annotation not in defaults,
        "Localhost": not annotation.startswith("localhost/"),
    }.get(kind or "", False)
    if differs:
        return [forbidden(f"{field}.type", f"{what} type in annotation and field must match")]
    if kind == "Localhost" and annotation.removeprefix("localhost/") != local:
        return [forbidden(f"{field}.localhostProfile", f"{what} profile in annotation and field must match")]
    return []


def annotation_changes(new: Obj | None, old: Obj | None) -> list[FieldError]:
    """Validate an update: annotations that the node has already applied are immutable."""
    errors: list[FieldError] = []
    new, old, field = new or {}, old or {}, "metadata.annotations"
    if new is old:
        return errors
    for key, value in old.items():
        if new.get(key) != value:
            if key.startswith(APPARMOR_CONTAINER):
                errors.append(forbidden(f"{field}[{key}]", "may not remove or update AppArmor annotations"))
            if key == MIRROR:
                errors.append(forbidden(f"{field}[{key}]", "may not remove or update mirror pod annotation"))
    for key in new.keys() - old.keys():
        if key.startswith(APPARMOR_CONTAINER):
            errors.append(forbidden(f"{field}[{key}]", "may not add AppArmor annotations"))
        if key == MIRROR:
            errors.append(forbidden(f"{field}[{key}]", "may not add mirror pod annotation"))
    return errors
