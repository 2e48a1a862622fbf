"""Validation of security contexts (core/validation, validatePodSpecSecurityContext and ValidateSecurityContext)."""

from collections.abc import Iterator

from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    forbidden,
    invalid,
    not_supported,
    required,
    too_long,
)
from quorate.simulator.apiserver.validation.internal_template import go_name
from quorate.simulator.apiserver.validation.paths import descending_path
from quorate.simulator.apiserver.validation.pod_annotations import containers_of
from quorate.simulator.apiserver.validation.texts import id_errors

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
