"""Validation of security contexts (core/validation, validatePodSpecSecurityContext and ValidateSecurityContext)."""

from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex
from quorate.simulator.apiserver.validation.fields import Fields
from quorate.simulator.apiserver.validation.formats import Errors, descending_path_errors, id_errors
from quorate.simulator.apiserver.validation.internal_form import CONTAINER_SECURITY, go_name, internal_struct

MIRROR = "kubernetes.io/config.mirror"
DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"
SECCOMP = "seccomp.security.alpha.kubernetes.io/pod"
SECCOMP_CONTAINER = "container.seccomp.security.alpha.kubernetes.io/"
APPARMOR_CONTAINER = "container.apparmor.security.beta.kubernetes.io/"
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
_DEFAULT_PROFILES = {"seccomp": ("runtime/default", "docker/default"), "apparmor": ("runtime/default",)}
_CONTAINER_LISTS = ("initContainers", "containers", "ephemeralContainers")


def _containers(spec: Fields) -> list[Fields]:
    """Return the containers in Kubernetes' order: init, regular, ephemeral."""
    return [container for name in _CONTAINER_LISTS for container in spec.each(name)]


def pod_context(spec: Fields) -> None:
    """Validate the pod's security context."""
    context, has_both = spec.get("securityContext"), spec.get("shareProcessNamespace") and spec.get("hostPID")
    if not context and not has_both:
        return
    context = spec.child("securityContext")
    for name in ("fsGroup", "runAsUser", "runAsGroup"):
        context.check_if_set(name, id_errors)
    context.check_each("supplementalGroups", id_errors)
    if has_both:
        context.invalid("shareProcessNamespace", "ShareProcessNamespace and HostPID cannot both be enabled", True)
    _sysctls(context, spec)
    context.one_of_if_set("fsGroupChangePolicy", ("Always", "OnRootMismatch"))
    context.one_of_if_set("supplementalGroupsPolicy", ("Merge", "Strict"))
    context.one_of_if_set("seLinuxChangePolicy", ("MountOption", "Recursive"))
    _seccomp(context.child("seccompProfile"))
    _app_armor(context.child("appArmorProfile"))


def _sysctls(context: Fields, spec: Obj) -> None:
    seen: set[str] = set()
    for sysctl in context.each("sysctls"):
        if sysctl.check_required("name", _sysctl_errors):
            sysctl.unique("name", seen)
        dotted = sysctl.text("name").replace("/", ".")
        if spec.get("hostNetwork") and dotted.startswith("net."):
            sysctl.invalid("name", "may not be specified when 'hostNetwork' is true")
        elif spec.get("hostIPC") and dotted.startswith(("kernel.shm", "kernel.msg", "kernel.sem", "fs.mqueue.")):
            sysctl.invalid("name", "may not be specified when 'hostIPC' is true")


def _sysctl_errors(name: str) -> Errors:
    return () if len(name) <= 253 and _SYSCTL.fullmatch(name) else (_SYSCTL_RULE,)


def container_context(context: Fields, host_users: bool) -> None:
    """Validate a container's security context. `host_users`: whether the pod uses the host's user namespace."""
    context.check_if_set("runAsUser", id_errors)
    context.check_if_set("runAsGroup", id_errors)
    context.one_of_if_set("procMount", ("Default", "Unmasked"))
    if host_users and context.get("procMount") == "Unmasked":
        context.invalid("procMount", "`hostUsers` must be false to use `Unmasked`")
    _seccomp(context.child("seccompProfile"))
    if context.get("allowPrivilegeEscalation") is False:
        detail = "cannot set `allowPrivilegeEscalation` to false and "
        if context.get("privileged"):
            context.invalid("", f"{detail}`privileged` to true", _internal_context(context))
        if "CAP_SYS_ADMIN" in (context.child("capabilities").get("add") or ()):
            context.invalid("", f"{detail}`capabilities.Add` CAP_SYS_ADMIN", _internal_context(context))
    _app_armor(context.child("appArmorProfile"))


def _internal_context(context: Fields) -> Obj:
    """Return the context as Kubernetes prints its internal struct: every field, by its Go name."""
    values = {go_name(name): value for name, value in context.items()}
    if context.has("capabilities"):
        values["Capabilities"] = internal_struct(context["capabilities"], add=None, drop=None)
    return {name: values.get(name) for name in CONTAINER_SECURITY}


def _seccomp(profile: Fields) -> None:
    if not profile:
        return
    profile.one_of_required("type", _PROFILES, "type is required when seccompProfile is set")
    if profile.get("type") == "Localhost":
        if profile.require_set("localhostProfile", "must be set when seccomp type is Localhost"):
            profile.check("localhostProfile", descending_path_errors)
    elif profile.has("localhostProfile"):
        shown = internal_struct(profile, type="", localhostProfile=None)
        profile.invalid("localhostProfile", "can only be set when seccomp type is Localhost", shown)


def _app_armor(profile: Fields) -> None:
    if not profile or not profile.one_of_required("type", _PROFILES, "type is required when appArmorProfile is set"):
        return
    at, name = "localhostProfile", profile.text("localhostProfile")
    if profile["type"] != "Localhost":
        if profile.has(at):
            profile.invalid(at, "can only be set when AppArmor type is Localhost")
        return
    profile.require(at, detail="must be set when AppArmor type is Localhost")
    if name.strip() != name:
        profile.invalid(at, "must not be padded with whitespace")
    if len(name.encode()) > _MAX_PROFILE_BYTES:
        profile.too_long(at, _MAX_PROFILE_BYTES)


def host_users(spec: Fields) -> None:
    """Validate hostUsers: a pod with its own user namespace may not share the host's network, PID or IPC namespace."""
    if spec.get("hostUsers") is False:
        for name, shown in (("hostNetwork", "hostNetwork"), ("hostPID", "HostPID"), ("hostIPC", "HostIPC")):
            if spec.get(name):
                spec.forbidden(shown, "when `pod.Spec.HostUsers` is false")


def host_process(spec: Fields) -> None:
    """Validate Windows HostProcess containers: all containers of the pod or none, and with hostNetwork."""
    of_pod, values = _host_process(spec), []
    for name in _CONTAINER_LISTS:
        for at, container in spec.entries(name):
            own = _host_process(container)
            if of_pod is not None and own is not None and of_pod != own:
                detail = f"pod hostProcess value must be identical if both are specified, was {str(of_pod).lower()}"
                spec.invalid(f"{at}.securityContext.windowsOptions.hostProcess", detail, own)
            values.append(of_pod if own is None else own)
    if not any(values):
        return
    if not all(values):
        spec.invalid(
            "", "If pod contains any hostProcess containers then all containers must be HostProcess containers"
        )
    if not spec.get("hostNetwork"):
        spec.invalid("hostNetwork", "hostNetwork must be true if pod contains any hostProcess containers", False)


def _host_process(owner: Obj) -> bool | None:
    value: bool | None = ((owner.get("securityContext") or {}).get("windowsOptions") or {}).get("hostProcess")
    return value


def operating_system(spec: Fields) -> None:
    """Validate spec.os: fields of the other operating system must be unset."""
    system = spec.child("os")
    if not system.require("name", detail="cannot be empty") or not spec.one_of(
        "os", ("linux", "windows"), system["name"]
    ):
        return
    of_pod, *of_containers = (owner.child("securityContext") for owner in (spec, *_containers(spec)))
    if system["name"] == "linux":
        for context in (of_pod, *of_containers):
            context.forbid("windowsOptions", detail="windows options cannot be set for a linux pod")
        return
    detail = "cannot be set for a windows pod"
    enabled = [name for name in ("hostPID", "hostIPC") if spec.get(name)]
    spec.forbid("hostUsers", *enabled, "shareProcessNamespace", detail=detail)
    of_pod.forbid(*_LINUX_POD_FIELDS, detail=detail)
    for context in of_containers:
        context.forbid(*_LINUX_CONTAINER_FIELDS, detail=detail)


# Pod annotations that Kubernetes reads (ValidatePodSpecificAnnotations).


def pod_annotations(metadata: Fields, spec: Obj) -> None:
    annotations = metadata.get("annotations")
    if not annotations or not any("kubernetes.io/" in key for key in annotations):
        return
    if MIRROR in annotations and not spec.get("nodeName"):
        detail = "must set spec.nodeName if mirror pod annotation is set"
        metadata.invalid(f"annotations[{MIRROR}]", detail, annotations[MIRROR])
    cost = annotations.get(DELETION_COST)
    if cost is not None and not _is_cost(cost):
        metadata.invalid(f"annotations[{DELETION_COST}]", "must be a 32bit integer", cost)
    for key, profile in annotations.items():
        if key == SECCOMP or key.startswith(SECCOMP_CONTAINER):
            if profile.startswith("localhost/"):
                metadata.check(f"annotations.{key}", descending_path_errors, profile.removeprefix("localhost/"))
            elif profile not in (*_DEFAULT_PROFILES["seccomp"], "unconfined"):
                metadata.invalid(f"annotations.{key}", "must be a valid seccomp profile", profile)
    for key, profile in annotations.items():
        if key.startswith(APPARMOR_CONTAINER):
            name = key.removeprefix(APPARMOR_CONTAINER)
            if all(container.get("name") != name for container in _containers(Fields(spec))):
                metadata.invalid(f"annotations[{key}]", "container not found", name)
            if profile not in ("", "runtime/default", "unconfined") and not profile.startswith("localhost/"):
                metadata.invalid(f"annotations[{key}]", f'invalid AppArmor profile name: "{profile}"', profile)


def _is_cost(text: str) -> bool:
    """Whether the text is an integer without a plus sign or leading zeros."""
    digits = text.removeprefix("-")
    if not (digits.isascii() and digits.isdigit()) or (text[0] == "0" and text != "0"):
        return False
    return -(1 << 31) <= int(text) < 1 << 31


def matching_profiles(owner: Fields) -> None:
    """Validate a new pod or template: a security profile must be the same as field and as annotation."""
    annotations = (owner.get("metadata") or {}).get("annotations")
    if not annotations or not any(key.startswith(("container.", "seccomp.")) for key in annotations):
        return
    spec = owner.child("spec")
    of_pod = spec.child("securityContext")
    contexts = [(container.text("name"), container.child("securityContext")) for container in _containers(spec)]
    _matching_profile(of_pod.child("seccompProfile"), "seccomp", annotations.get(SECCOMP))
    for name, context in contexts:
        _matching_profile(context.child("seccompProfile"), "seccomp", annotations.get(SECCOMP_CONTAINER + name))
    for name, context in contexts:
        profile = context.child("appArmorProfile", context.get("appArmorProfile") or of_pod.get("appArmorProfile"))
        _matching_profile(profile, "apparmor", annotations.get(APPARMOR_CONTAINER + name))


def _matching_profile(profile: Fields, what: str, annotation: str | None) -> None:
    if annotation is None:
        return
    differs = {
        "Unconfined": annotation != "unconfined",
        "RuntimeDefault": annotation not in _DEFAULT_PROFILES[what],
        "Localhost": not annotation.startswith("localhost/"),
    }
    if differs.get(profile.text("type")):
        profile.forbidden("type", f"{what} type in annotation and field must match")
    elif profile.get("type") == "Localhost" and annotation.removeprefix("localhost/") != profile.get(
        "localhostProfile"
    ):
        profile.forbidden("localhostProfile", f"{what} profile in annotation and field must match")


def annotation_changes(metadata: Fields, old: Obj) -> None:
    """Validate an update: annotations that the node has already applied are immutable. `old`: the old annotations."""
    new = metadata.get("annotations") or {}
    changed = [key for key, value in old.items() if new.get(key) != value]
    for verb, keys in (("remove or update", changed), ("add", new.keys() - old.keys())):
        for key in keys:
            if key.startswith(APPARMOR_CONTAINER):
                metadata.forbidden(f"annotations[{key}]", f"may not {verb} AppArmor annotations")
            if key == MIRROR:
                metadata.forbidden(f"annotations[{key}]", f"may not {verb} mirror pod annotation")
