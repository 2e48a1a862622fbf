"""The Pod Security Standards (Kubernetes: pod-security-admission/policy)."""

from collections.abc import Callable, Iterable, Iterator
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.objects import annotations_of, field_at, spec_of
from quorate.simulator.apiserver.admission.pod_security.policy import Standard

# The result of a Pod Security check, and helpers for its wording.


class Violation(NamedTuple):
    """Errors show both fields: "hostPort (container "c" uses hostPort 80)". Warnings about existing pods show `reason` only."""

    reason: str
    detail: str


class Check(NamedTuple):
    """One check of a level.

    since      the first minor version of the standard that has it
    replaces   the name of the baseline check that it includes, or ""
    """

    name: str
    since: int
    find: Callable[[Obj, int], Violation | None]
    """(pod or pod template, minor version of the standard) -> violation"""
    replaces: str = ""


def containers(pod: Obj) -> Iterator[Obj]:
    spec = spec_of(pod)
    for field in ("initContainers", "containers", "ephemeralContainers"):
        yield from spec.get(field) or ()


def security_context(owner: Obj) -> Obj:
    """Return the securityContext of a container or a pod spec."""
    return owner.get("securityContext") or {}


def pod_security_context(pod: Obj) -> Obj:
    return security_context(spec_of(pod))


def quote_names(names: Iterable[str]) -> str:
    return ", ".join(f'"{name}"' for name in names)


def noun_with_names(noun: str, names: list[str]) -> str:
    """`container "a"`, `containers "a", "b"`."""
    return f"{noun}{'s' if len(names) != 1 else ''} {quote_names(names)}"


def subjects(in_pod: bool, names: list[str]) -> str:
    """Return the subject of a message: "pod", the containers, or both."""
    parts = ["pod"] if in_pod else []
    if names:
        parts.append(noun_with_names("container", names))
    return " and ".join(parts)


def container_names(pod: Obj, is_match: Callable[[Obj], bool]) -> list[str]:
    """Return the names of the containers for which `is_match` is true."""
    return [c.get("name", "") for c in containers(pod) if is_match(c)]


def offenders(items: Iterable[Obj], values_of: Callable[[Obj], Iterable[Any]]) -> tuple[list[str], list[str]]:
    """Return (the names of the containers or volumes that have forbidden values, these values in order)."""
    found = [(item.get("name", ""), set(values_of(item))) for item in items]
    return [name for name, values in found if values], sorted({value for _, values in found for value in values})


def uses(noun: str, names: list[str], what: str, values: list[str]) -> str:
    """`container "a" uses hostPorts`."""
    return f"{noun_with_names(noun, names)} {'uses' if len(names) == 1 else 'use'} {what}{'s' * (len(values) != 1)}"


def relaxed_for_user_namespace(pod: Obj, version: int) -> bool:
    """Whether user checks are relaxed: root in a pod with a user namespace is unprivileged on the node (since 1.35)."""
    return version >= 35 and spec_of(pod).get("hostUsers") is False


# The checks of the baseline level: no known privilege escalations (pod-security-admission/policy).

_CAPABILITIES = frozenset(
    {
        "AUDIT_WRITE",
        "CHOWN",
        "DAC_OVERRIDE",
        "FOWNER",
        "FSETID",
        "KILL",
        "MKNOD",
        "NET_BIND_SERVICE",
        "SETFCAP",
        "SETGID",
        "SETPCAP",
        "SETUID",
        "SYS_CHROOT",
    }
)
_SYSCTLS = {
    "kernel.shm_rmid_forced": 0,
    "net.ipv4.ip_local_port_range": 0,
    "net.ipv4.tcp_syncookies": 0,
    "net.ipv4.ping_group_range": 0,
    "net.ipv4.ip_unprivileged_port_start": 0,
    "net.ipv4.ip_local_reserved_ports": 27,
    "net.ipv4.tcp_keepalive_time": 29,
    "net.ipv4.tcp_fin_timeout": 29,
    "net.ipv4.tcp_keepalive_intvl": 29,
    "net.ipv4.tcp_keepalive_probes": 29,
    "net.ipv4.tcp_rmem": 32,
    "net.ipv4.tcp_wmem": 32,
}
"""Allowed sysctls, each with the first minor version of the standard that allows it."""
_SELINUX = {"": 0, "container_t": 0, "container_init_t": 0, "container_kvm_t": 0, "container_engine_t": 31}
_APPARMOR = "container.apparmor.security.beta.kubernetes.io/"
_PROFILES = ("RuntimeDefault", "Localhost")
_HANDLERS = (
    ("livenessProbe",),
    ("readinessProbe",),
    ("startupProbe",),
    ("lifecycle", "postStart"),
    ("lifecycle", "preStop"),
)
_SECCOMP = "seccomp.security.alpha.kubernetes.io/pod"
_SECCOMP_OF = "container.seccomp.security.alpha.kubernetes.io/"


def forbidden_capabilities(pod: Obj, allowed: frozenset[str]) -> tuple[list[str], list[str]]:
    """Return (the containers that add capabilities other than `allowed`, those capabilities)."""
    return offenders(
        containers(pod), lambda c: set(field_at(c, "securityContext", "capabilities").get("add") or ()) - allowed
    )


def capabilities_message(names: list[str], capabilities: list[str]) -> str:
    subject = noun_with_names("container", names)
    return f"{subject} must not include {quote_names(capabilities)} in securityContext.capabilities.add"


def _capabilities(pod: Obj, version: int) -> Violation | None:
    if relaxed_for_user_namespace(pod, version):
        return None
    names, forbidden = forbidden_capabilities(pod, _CAPABILITIES)
    return Violation("non-default capabilities", capabilities_message(names, forbidden)) if names else None


def _app_armor(pod: Obj, _: int) -> Violation | None:
    in_pod, names, values = forbidden_profiles(pod, "appArmorProfile")
    subject = [subjects(in_pod, names)] if in_pod or names else []
    annotations = annotations_of(pod)
    bad_annotations = sorted(
        f'{key}="{value}"'
        for key, value in annotations.items()
        if key.startswith(_APPARMOR) and value and value != "runtime/default" and not value.startswith("localhost/")
    )
    if bad_annotations:
        subject.append("annotation" if len(bad_annotations) == 1 else "annotations")
        values = [*values, *bad_annotations]
    if not subject:
        return None
    reason = f"forbidden AppArmor profile{'s' if len(values) != 1 else ''}"
    return Violation(reason, f"{' and '.join(subject)} must not set AppArmor profile type to {quote_names(values)}")


def forbidden_profiles(pod: Obj, field: str) -> tuple[bool, list[str], list[str]]:
    """Return (whether the pod has a forbidden profile, the containers that have one, the forbidden types)."""
    values: set[str] = set()

    def is_forbidden(owner: Obj) -> bool:
        profile = security_context(owner).get(field)
        if profile is None or profile.get("type") in _PROFILES:
            return False
        values.add(profile.get("type", ""))
        return True

    in_pod = is_forbidden(spec_of(pod))
    names = container_names(pod, is_forbidden)
    return in_pod, names, sorted(values)


def _namespaces(pod: Obj, _: int) -> Violation | None:
    spec = spec_of(pod)
    shared = [f"{field}=true" for field in ("hostNetwork", "hostPID", "hostIPC") if spec.get(field)]
    return Violation("host namespaces", ", ".join(shared)) if shared else None


def _host_paths(pod: Obj, _: int) -> Violation | None:
    names = [v.get("name", "") for v in spec_of(pod).get("volumes") or () if v.get("hostPath") is not None]
    return Violation("hostPath volumes", noun_with_names("volume", names)) if names else None


def _ports(pod: Obj, _: int) -> Violation | None:
    names, ports = offenders(
        containers(pod), lambda c: (str(p["hostPort"]) for p in c.get("ports") or () if p.get("hostPort"))
    )
    return Violation("hostPort", f"{uses('container', names, 'hostPort', ports)} {', '.join(ports)}") if names else None


def _handler_hosts(pod: Obj, _: int) -> Violation | None:
    def hosts_of(container: Obj) -> Iterable[str]:
        actions = (field_at(container, *path, kind) for path in _HANDLERS for kind in ("httpGet", "tcpSocket"))
        return (action["host"] for action in actions if action.get("host"))

    names, hosts = offenders(containers(pod), hosts_of)
    reason = "probe or lifecycle host"
    return (
        Violation(reason, f"{uses('container', sorted(set(names)), reason, hosts)} {quote_names(hosts)}")
        if names
        else None
    )


def _privileged(pod: Obj, _: int) -> Violation | None:
    names = container_names(pod, lambda c: bool(security_context(c).get("privileged")))
    subject = noun_with_names("container", names)
    return Violation("privileged", f"{subject} must not set securityContext.privileged=true") if names else None


def _proc_mount(pod: Obj, version: int) -> Violation | None:
    return None if relaxed_for_user_namespace(pod, version) else proc_mount(pod)


def proc_mount(pod: Obj) -> Violation | None:
    names, kinds = offenders(containers(pod), lambda c: {security_context(c).get("procMount")} - {None, "Default"})
    detail = f"{noun_with_names('container', names)} must not set securityContext.procMount to {quote_names(kinds)}"
    return Violation("procMount", detail) if names else None


def _selinux(pod: Obj, version: int) -> Violation | None:
    types: set[str] = set()
    fields: set[str] = set()

    def is_forbidden(owner: Obj) -> bool:
        options = security_context(owner).get("seLinuxOptions") or {}
        kind = options.get("type") or ""
        set_fields = {field for field in ("user", "role") if options.get(field)}
        fields.update(set_fields)
        if _SELINUX.get(kind, version + 1) > version:
            types.add(kind)
            return True
        return bool(set_fields)

    in_pod = is_forbidden(spec_of(pod))
    names = container_names(pod, is_forbidden)
    if not in_pod and not names:
        return None
    problems = [noun_with_names("type", sorted(types))] if types else []
    problems += [f"{field} may not be set" for field in ("user", "role") if field in fields]
    subject = subjects(in_pod, names)
    return Violation("seLinuxOptions", f"{subject} set forbidden securityContext.seLinuxOptions: {'; '.join(problems)}")


def seccomp(pod: Obj, version: int) -> Violation | None:
    if version < 19:
        return _seccomp_annotations(pod)
    in_pod, names, values = forbidden_profiles(pod, "seccompProfile")
    if not in_pod and not names:
        return None
    detail = f"must not set securityContext.seccompProfile.type to {quote_names(values)}"
    return Violation("seccompProfile", f"{subjects(in_pod, names)} {detail}")


def _seccomp_annotations(pod: Obj) -> Violation | None:
    annotations = annotations_of(pod)
    keys = {_SECCOMP, *(f"{_SECCOMP_OF}{c.get('name', '')}" for c in containers(pod))}
    forbidden = sorted(
        f'{key}="{annotations[key]}"'
        for key in keys
        if key in annotations
        and annotations[key] not in ("runtime/default", "docker/default")
        and not annotations[key].startswith("localhost/")
    )
    plural = "s" if len(forbidden) != 1 else ""
    return Violation("seccompProfile", f"forbidden annotation{plural} {', '.join(forbidden)}") if forbidden else None


def _sysctls(pod: Obj, version: int) -> Violation | None:
    names = [s.get("name", "") for s in pod_security_context(pod).get("sysctls") or ()]
    forbidden = [name for name in names if _SYSCTLS.get(name, version + 1) > version]
    return Violation("forbidden sysctls", ", ".join(forbidden)) if forbidden else None


def _host_process(pod: Obj, _: int) -> Violation | None:
    def is_forbidden(owner: Obj) -> bool:
        return bool((security_context(owner).get("windowsOptions") or {}).get("hostProcess"))

    in_pod, names = is_forbidden(spec_of(pod)), container_names(pod, is_forbidden)
    if not in_pod and not names:
        return None
    detail = "must not set securityContext.windowsOptions.hostProcess=true"
    return Violation("hostProcess", f"{subjects(in_pod, names)} {detail}")


BASELINE_CHECKS = (
    Check("appArmorProfile", 0, _app_armor),
    Check("capabilities_baseline", 0, _capabilities),
    Check("hostNamespaces", 0, _namespaces),
    Check("hostPathVolumes", 0, _host_paths),
    Check("hostPorts", 0, _ports),
    Check("hostProbesAndHostLifecycle", 34, _handler_hosts),
    Check("privileged", 0, _privileged),
    Check("procMount", 0, _proc_mount),
    Check("seLinuxOptions", 0, _selinux),
    Check("seccompProfile_baseline", 0, seccomp),
    Check("sysctls", 0, _sysctls),
    Check("windowsHostProcess", 0, _host_process),
)
"""In Kubernetes' order: by name."""


# The additional checks of the restricted level: hardening best practices (pod-security-admission/policy).

_BIND = frozenset({"NET_BIND_SERVICE"})
_VOLUMES = frozenset(
    {"configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "persistentVolumeClaim", "projected", "secret"}
)
_KNOWN = (
    "hostPath",
    "gcePersistentDisk",
    "awsElasticBlockStore",
    "gitRepo",
    "nfs",
    "iscsi",
    "glusterfs",
    "rbd",
    "flexVolume",
    "cinder",
    "cephfs",
    "flocker",
    "fc",
    "azureFile",
    "vsphereVolume",
    "quobyte",
    "azureDisk",
    "photonPersistentDisk",
    "portworxVolume",
    "scaleIO",
    "storageos",
)
_SETS_PROFILE = 'must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"'


def _not_linux(pod: Obj, version: int) -> bool:
    """Whether Linux-only checks are skipped, because the pod is for Windows (since 1.25)."""
    return version >= 25 and field_at(pod, "spec", "os").get("name") == "windows"


def _escalation(pod: Obj, version: int) -> Violation | None:
    if _not_linux(pod, version):
        return None
    names = container_names(pod, lambda c: security_context(c).get("allowPrivilegeEscalation") is not False)
    subject = noun_with_names("container", names)
    detail = f"{subject} must set securityContext.allowPrivilegeEscalation=false"
    return Violation("allowPrivilegeEscalation != false", detail) if names else None


def _restricted_capabilities(pod: Obj, version: int) -> Violation | None:
    if _not_linux(pod, version):
        return None
    not_dropping = container_names(
        pod, lambda c: "ALL" not in ((security_context(c).get("capabilities") or {}).get("drop") or ())
    )
    details: list[str] = []
    if not_dropping:
        details.append(
            f'{noun_with_names("container", not_dropping)} must set securityContext.capabilities.drop=["ALL"]'
        )
    names, capabilities = forbidden_capabilities(pod, _BIND)
    if names:
        details.append(capabilities_message(names, capabilities))
    return Violation("unrestricted capabilities", "; ".join(details)) if details else None


def _volumes(pod: Obj, _: int) -> Violation | None:
    volumes = [v for v in spec_of(pod).get("volumes") or () if all(v.get(kind) is None for kind in _VOLUMES)]
    names, kinds = offenders(volumes, lambda v: [next((kind for kind in _KNOWN if v.get(kind) is not None), "unknown")])
    detail = f"{uses('volume', names, 'restricted volume type', kinds)} {quote_names(kinds)}"
    return Violation("restricted volume types", detail) if names else None


def _missing_in(pod: Obj, set_by_pod: bool, is_set: Callable[[Obj], bool]) -> list[str]:
    return [] if set_by_pod else container_names(pod, lambda c: not is_set(c))


def _not_root(pod: Obj, version: int) -> Violation | None:
    if relaxed_for_user_namespace(pod, version):
        return None
    reason, pod_setting = "runAsNonRoot != true", pod_security_context(pod).get("runAsNonRoot")
    names = container_names(pod, lambda c: security_context(c).get("runAsNonRoot") is False)
    if pod_setting is False or names:
        return Violation(
            reason, f"{subjects(pod_setting is False, names)} must not set securityContext.runAsNonRoot=false"
        )
    names = _missing_in(pod, bool(pod_setting), lambda c: security_context(c).get("runAsNonRoot") is not None)
    detail = f"pod or {noun_with_names('container', names)} must set securityContext.runAsNonRoot=true"
    return Violation(reason, detail) if names else None


def _user(pod: Obj, version: int) -> Violation | None:
    if relaxed_for_user_namespace(pod, version):
        return None
    in_pod = pod_security_context(pod).get("runAsUser") == 0
    names = container_names(pod, lambda c: security_context(c).get("runAsUser") == 0)
    if not in_pod and not names:
        return None
    return Violation("runAsUser=0", f"{subjects(in_pod, names)} must not set runAsUser=0")


def _seccomp(pod: Obj, version: int) -> Violation | None:
    if _not_linux(pod, version):
        return None
    violation = seccomp(pod, version)
    if violation is not None:
        return violation
    set_by_pod = field_at(pod_security_context(pod), "seccompProfile").get("type") in _PROFILES
    names = _missing_in(pod, set_by_pod, lambda c: security_context(c).get("seccompProfile") is not None)
    return (
        Violation("seccompProfile", f"pod or {noun_with_names('container', names)} {_SETS_PROFILE}") if names else None
    )


RESTRICTED_CHECKS = (
    Check("allowPrivilegeEscalation", 8, _escalation),
    Check("capabilities_restricted", 22, _restricted_capabilities, replaces="capabilities_baseline"),
    Check("procMount_restricted", 35, lambda pod, _: proc_mount(pod), replaces="procMount"),
    Check("restrictedVolumes", 0, _volumes, replaces="hostPathVolumes"),
    Check("runAsNonRoot", 0, _not_root),
    Check("runAsUser", 23, _user),
    Check("seccompProfile_restricted", 19, _seccomp, replaces="seccompProfile_baseline"),
)
"""In Kubernetes' order: by name."""


# All violations of a Pod Security Standard, in Kubernetes' order: baseline, then restricted.


class Violations(NamedTuple):
    found: tuple[Violation, ...]

    def __bool__(self) -> bool:
        return bool(self.found)

    def reasons(self) -> str:
        return ", ".join(v.reason for v in self.found)

    def details(self) -> str:
        return ", ".join(f"{v.reason} ({v.detail})" for v in self.found)


def violations(standard: Standard, pod: Obj) -> Violations:
    """Return the violations of a pod or pod template."""
    level, version = standard
    if level == "privileged":
        return Violations(())
    checks = [check for check in RESTRICTED_CHECKS if check.since <= version] if level == "restricted" else []
    replaced = {check.replaces for check in checks}
    checks = [c for c in BASELINE_CHECKS if c.since <= version and c.name not in replaced] + checks
    found = (check.find(pod, version) for check in checks)
    return Violations(tuple(v for v in found if v is not None))
