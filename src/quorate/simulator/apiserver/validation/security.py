"""Validation of security contexts (core/validation, validatePodSpecSecurityContext and ValidateSecurityContext)."""

from collections.abc import Iterator

from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    forbidden,
    id_errors,
    invalid,
    not_supported,
    required,
    too_long,
)
from quorate.simulator.apiserver.validation.internal_template import go_name
from quorate.simulator.apiserver.validation.paths import descending_path

# Validation of pod annotations that Kubernetes reads (core/validation, ValidatePodSpecificAnnotations).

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
            errors += _seccomp_annotations(f"{field}.{key}", profile)
    for key, profile in annotations.items():
        if key.startswith(APPARMOR_CONTAINER):
            errors += _app_armor_annotations(f"{field}[{key}]", key, profile, spec)
    return errors


def _is_cost(text: str) -> bool:
    """Whether the text is an integer without a plus sign or leading zeros."""
    digits = text.removeprefix("-")
    if not (digits.isascii() and digits.isdigit()) or (text[0] == "0" and text != "0"):
        return False
    return -(1 << 31) <= int(text) < 1 << 31


def _seccomp_annotations(field: str, profile: str) -> list[FieldError]:
    if profile in ("runtime/default", "docker/default", "unconfined"):
        return []
    if profile.startswith("localhost/"):
        return descending_path(field, profile.removeprefix("localhost/"))
    return [invalid(field, profile, "must be a valid seccomp profile")]


def _app_armor_annotations(field: str, key: str, profile: str, spec: Obj) -> list[FieldError]:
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


_SYSCTL = lazy_regex(r"([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?")
_SYSCTL_RULE = f"must have at most 253 characters and match regex ^{_SYSCTL.pattern}$"
_MAX_PROFILE_BYTES = 4095
_PROFILES = ("Localhost", "RuntimeDefault", "Unconfined")
_LINUX_POD_FIELDS = (
    "appArmorProfile",
    "seLinuxOptions",
    "seccompProfile",
    "fsGroup",
    "fsGroupChangePolicy",
    "sysctls",
    "runAsUser",
    "runAsGroup",
    "supplementalGroups",
    "supplementalGroupsPolicy",
    "seLinuxChangePolicy",
)
_LINUX_CONTAINER_FIELDS = (
    "appArmorProfile",
    "seLinuxOptions",
    "seccompProfile",
    "capabilities",
    "readOnlyRootFilesystem",
    "privileged",
    "allowPrivilegeEscalation",
    "procMount",
    "runAsUser",
    "runAsGroup",
)


def _ids(field: str, context: Obj, names: tuple[str, ...]) -> list[FieldError]:
    errors: list[FieldError] = []
    for name in names:
        number = context.get(name)
        if number is not None:
            errors += each_invalid(f"{field}.{name}", number, id_errors(number))
    return errors


def pod_context(path: str, spec: Obj) -> list[FieldError]:
    """Validate the pod's security context. `path`: that of the pod spec."""
    context = spec.get("securityContext") or {}
    field = f"{path}.securityContext"
    errors = _ids(field, context, ("fsGroup", "runAsUser", "runAsGroup"))
    for i, group in enumerate(context.get("supplementalGroups") or ()):
        errors += each_invalid(f"{field}.supplementalGroups[{i}]", group, id_errors(group))
    if spec.get("shareProcessNamespace") and spec.get("hostPID"):
        detail = "ShareProcessNamespace and HostPID cannot both be enabled"
        errors.append(invalid(f"{field}.shareProcessNamespace", True, detail))
    errors += _sysctls(f"{field}.sysctls", context.get("sysctls") or [], spec)
    for name, choices in (
        ("fsGroupChangePolicy", ["Always", "OnRootMismatch"]),
        ("supplementalGroupsPolicy", ["Merge", "Strict"]),
        ("seLinuxChangePolicy", ["MountOption", "Recursive"]),
    ):
        if context.get(name) is not None and context[name] not in choices:
            errors.append(not_supported(f"{field}.{name}", context[name], choices))
    errors += _seccomp(f"{field}.seccompProfile", context.get("seccompProfile"))
    return errors + _app_armor(f"{field}.appArmorProfile", context.get("appArmorProfile"))


def _sysctls(field: str, sysctls: list[Obj], spec: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    seen: set[str] = set()
    for i, sysctl in enumerate(sysctls):
        at, name = f"{field}[{i}].name", sysctl.get("name", "")
        if not name:
            errors.append(required(at))
        elif len(name) > 253 or not _SYSCTL.fullmatch(name):
            errors.append(invalid(at, name, _SYSCTL_RULE))
        elif name in seen:
            errors.append(duplicate(at, name))
        dotted = name.replace("/", ".")
        if spec.get("hostNetwork") and dotted.startswith("net."):
            errors.append(invalid(at, name, "may not be specified when 'hostNetwork' is true"))
        elif spec.get("hostIPC") and dotted.startswith(("kernel.shm", "kernel.msg", "kernel.sem", "fs.mqueue.")):
            errors.append(invalid(at, name, "may not be specified when 'hostIPC' is true"))
        seen.add(name)
    return errors


def container_context(field: str, context: Obj | None, host_users: bool) -> list[FieldError]:
    """Validate a container's security context. `host_users`: whether the pod uses the host's user namespace."""
    if not context:
        return []
    errors = _ids(field, context, ("runAsUser", "runAsGroup"))
    proc = context.get("procMount")
    if proc is not None:
        if proc not in ("Default", "Unmasked"):
            errors.append(not_supported(f"{field}.procMount", proc, ["Default", "Unmasked"]))
        if host_users and proc == "Unmasked":
            errors.append(invalid(f"{field}.procMount", proc, "`hostUsers` must be false to use `Unmasked`"))
    errors += _seccomp(f"{field}.seccompProfile", context.get("seccompProfile"))
    if context.get("allowPrivilegeEscalation") is False:
        detail = "cannot set `allowPrivilegeEscalation` to false and "
        if context.get("privileged"):
            errors.append(invalid(field, _internal_context(context), f"{detail}`privileged` to true"))
        if "CAP_SYS_ADMIN" in ((context.get("capabilities") or {}).get("add") or ()):
            errors.append(invalid(field, _internal_context(context), f"{detail}`capabilities.Add` CAP_SYS_ADMIN"))
    return errors + _app_armor(f"{field}.appArmorProfile", context.get("appArmorProfile"))


_FIELDS = (
    "capabilities",
    "privileged",
    "seLinuxOptions",
    "windowsOptions",
    "runAsUser",
    "runAsGroup",
    "runAsNonRoot",
    "readOnlyRootFilesystem",
    "allowPrivilegeEscalation",
    "procMount",
    "seccompProfile",
    "appArmorProfile",
)


def _internal_context(context: Obj) -> Obj:
    """Return the context as Kubernetes prints its internal struct: every field, by its Go name."""
    capabilities = context.get("capabilities")
    values = {**context}
    if capabilities is not None:
        values["capabilities"] = {"Add": capabilities.get("add"), "Drop": capabilities.get("drop")}
    return {go_name(name): values.get(name) for name in _FIELDS}


def _seccomp(field: str, profile: Obj | None) -> list[FieldError]:
    if not profile:
        return []
    kind, local = profile.get("type", ""), profile.get("localhostProfile")
    errors: list[FieldError] = []
    if not kind:
        errors.append(required(f"{field}.type", "type is required when seccompProfile is set"))
    elif kind not in _PROFILES:
        errors.append(not_supported(f"{field}.type", kind, _PROFILES))
    if kind == "Localhost":
        if local is None:
            errors.append(required(f"{field}.localhostProfile", "must be set when seccomp type is Localhost"))
        else:
            errors += descending_path(f"{field}.localhostProfile", local)
    elif local is not None:
        shown = {"Type": kind, "LocalhostProfile": local}
        errors.append(invalid(f"{field}.localhostProfile", shown, "can only be set when seccomp type is Localhost"))
    return errors


def _app_armor(field: str, profile: Obj | None) -> list[FieldError]:
    if not profile:
        return []
    kind, local = profile.get("type", ""), profile.get("localhostProfile")
    at = f"{field}.localhostProfile"
    if not kind:
        return [required(f"{field}.type", "type is required when appArmorProfile is set")]
    if kind not in _PROFILES:
        return [not_supported(f"{field}.type", kind, _PROFILES)]
    if kind != "Localhost":
        return [] if local is None else [invalid(at, local, "can only be set when AppArmor type is Localhost")]
    errors: list[FieldError] = []
    if local is None or not local:
        errors.append(required(at, "must be set when AppArmor type is Localhost"))
    elif local.strip() != local:
        errors.append(invalid(at, local, "must not be padded with whitespace"))
    if local is not None and len(local.encode()) > _MAX_PROFILE_BYTES:
        errors.append(too_long(at, _MAX_PROFILE_BYTES))
    return errors


def host_users(path: str, spec: Obj) -> list[FieldError]:
    """Validate hostUsers: a pod with its own user namespace may not share the host's network, PID or IPC namespace."""
    if spec.get("hostUsers") is not False:
        return []
    names = (("hostNetwork", "hostNetwork"), ("hostPID", "HostPID"), ("hostIPC", "HostIPC"))
    detail = "when `pod.Spec.HostUsers` is false"
    return [forbidden(f"{path}.{shown}", detail) for field, shown in names if spec.get(field)]


def host_process(path: str, spec: Obj) -> list[FieldError]:
    """Validate Windows HostProcess containers: all containers of the pod or none, and with hostNetwork."""
    of_pod = _host_process(spec)
    errors: list[FieldError] = []
    count = total = 0
    for at, container in containers_of(path, spec):
        container_value = _host_process(container)
        total += 1
        if of_pod is not None and container_value is not None and of_pod != container_value:
            detail = f"pod hostProcess value must be identical if both are specified, was {str(of_pod).lower()}"
            errors.append(invalid(f"{at}.securityContext.windowsOptions.hostProcess", container_value, detail))
        count += bool(of_pod if container_value is None else container_value)
    if not count:
        return errors
    if count != total:
        detail = "If pod contains any hostProcess containers then all containers must be HostProcess containers"
        errors.append(invalid(path, "", detail))
    if not spec.get("hostNetwork"):
        detail = "hostNetwork must be true if pod contains any hostProcess containers"
        errors.append(invalid(f"{path}.hostNetwork", False, detail))
    return errors


def _host_process(owner: Obj) -> bool | None:
    value: bool | None = ((owner.get("securityContext") or {}).get("windowsOptions") or {}).get("hostProcess")
    return value


def operating_system(path: str, spec: Obj) -> list[FieldError]:
    """Validate spec.os: fields of the other operating system must be unset."""
    system = spec.get("os")
    if system is None:
        return []
    name = system.get("name", "")
    if not name:
        return [required(f"{path}.os.name", "cannot be empty")]
    if name not in ("linux", "windows"):
        return [not_supported(f"{path}.os", name, ["linux", "windows"])]
    if name == "linux":
        detail = "windows options cannot be set for a linux pod"
        return [forbidden(f"{at}.windowsOptions", detail) for at, c in _contexts(path, spec) if "windowsOptions" in c]
    detail = "cannot be set for a windows pod"
    errors = [
        forbidden(f"{path}.{field}", detail)
        for field in ("hostUsers", "hostPID", "hostIPC", "shareProcessNamespace")
        if spec.get(field) not in (None, *(() if field in ("hostUsers", "shareProcessNamespace") else (False,)))
    ]
    for at, context in _contexts(path, spec):
        fields = _LINUX_POD_FIELDS if at == f"{path}.securityContext" else _LINUX_CONTAINER_FIELDS
        errors += [forbidden(f"{at}.{field}", detail) for field in fields if context.get(field) is not None]
    return errors


def _contexts(path: str, spec: Obj) -> Iterator[tuple[str, Obj]]:
    yield f"{path}.securityContext", spec.get("securityContext") or {}
    for at, container in containers_of(path, spec):
        yield f"{at}.securityContext", container.get("securityContext") or {}
