"""Enforces the Pod Security Standards by the namespace's labels (Kubernetes: PodSecurity; k8s.io/pod-security-admission).

Without labels a namespace is privileged, and there are no exemptions: Kubernetes' defaults.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.objects import annotations_of, field_at, labels_of, name_of, owners_of, spec_of
from quorate.kube.ports import Reader
from quorate.kube.regexes import lazy_regex
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden
from quorate.simulator.apiserver.strategies.registry import STRATEGIES, strategy_of
from quorate.simulator.apiserver.validation.errors import FieldError, invalid, status_error

# The Pod Security Standards in a namespace's labels (pod-security-admission/api, PolicyToEvaluate).

PREFIX = "pod-security.kubernetes.io/"
MODES = ("enforce", "audit", "warn")
LEVELS = ("privileged", "baseline", "restricted")
LATEST = 1_000_000
"""The minor version that is used for "latest"."""
_VERSION = lazy_regex(r"v1\.(0|[1-9][0-9]*)", re.ASCII)


class Standard(NamedTuple):
    """A level and the minor version of Kubernetes that defines it."""

    level: str = "privileged"
    version: int = LATEST

    def __str__(self) -> str:
        return f"{self.level}:{'latest' if self.version == LATEST else f'v1.{self.version}'}"


@dataclass(frozen=True, slots=True)
class Policy:
    """The enforced standard and the one for warnings. There is no audit log, so the audit mode has no effect."""

    enforce: Standard
    warn: Standard


def policy_of(labels: Obj) -> tuple[Policy, list[FieldError]]:
    """Return the policy and the errors in the labels.

    With an invalid level, "restricted" is enforced and there are no warnings.
    """
    errors: list[FieldError] = []
    standards: dict[str, Standard] = {}
    for mode in MODES:
        level, version = labels.get(f"{PREFIX}{mode}"), labels.get(f"{PREFIX}{mode}-version")
        standard = Standard()
        if level is not None:
            if level not in LEVELS:
                message = f"must be one of {', '.join(LEVELS)}"
                errors.append(invalid(f"metadata.labels[{PREFIX}{mode}]", level, message))
                level = "restricted" if mode == "enforce" else "privileged"
            standard = standard._replace(level=level)
        if version is not None and version != "latest":
            match = _VERSION.fullmatch(version)
            if match is None:
                errors.append(
                    invalid(f"metadata.labels[{PREFIX}{mode}-version]", version, 'must be "latest" or "v1.x"')
                )
            else:
                standard = standard._replace(version=int(match[1]))
        standards[mode] = standard
    return Policy(standards["enforce"], _warn_standard(labels, standards)), errors


def _warn_standard(labels: Obj, standards: dict[str, Standard]) -> Standard:
    """Return the standard for warnings. By default it is the enforced one."""
    enforce, warn = standards["enforce"], standards["warn"]
    if f"{PREFIX}warn" in labels or labels.get(f"{PREFIX}enforce") not in ("baseline", "restricted"):
        return warn
    return warn._replace(
        level=enforce.level, version=warn.version if f"{PREFIX}warn-version" in labels else enforce.version
    )


# The Pod Security Standards (Kubernetes: pod-security-admission/policy).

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


def violations(standard: Standard, pod: Obj) -> list[Violation]:
    """Return the violations of a pod or pod template."""
    level, version = standard
    if level == "privileged":
        return []
    checks = [check for check in RESTRICTED_CHECKS if check.since <= version] if level == "restricted" else []
    replaced = {check.replaces for check in checks}
    checks = [c for c in BASELINE_CHECKS if c.since <= version and c.name not in replaced] + checks
    found = (check.find(pod, version) for check in checks)
    return [violation for violation in found if violation is not None]


def details(found: list[Violation]) -> str:
    return ", ".join(f"{reason} ({detail})" for reason, detail in found)


# The plugin.

RESOURCES = frozenset({"pods", "namespaces", *(name for name, kind in STRATEGIES.items() if kind.pod_template)})
_MAX_PODS = 3000
_CHECKED_SUBRESOURCES = frozenset({"", "ephemeralcontainers", "resize"})
"""Subresources of pods that can change checked fields."""


def check(attributes: AdmissionAttributes, reader: Reader) -> tuple[str, ...]:
    """Return warnings. Raises StatusError: 403 for a pod that violates the enforced level, 422 for invalid labels."""
    if attributes.obj is None:
        return ()
    if attributes.group_resource == "namespaces":
        return _namespace(attributes, attributes.obj, reader) if not attributes.subresource else ()
    if attributes.subresource not in (_CHECKED_SUBRESOURCES if attributes.group_resource == "pods" else ("",)):
        return ()
    namespace = reader.get("namespaces", "", attributes.namespace)
    labels = (namespace and namespace["metadata"].get("labels")) or {}
    for label in labels:
        if label.startswith(PREFIX):
            break
    else:
        return ()
    policy = policy_of(labels)[0]
    if attributes.group_resource == "pods":
        return _pod(attributes, attributes.obj, policy)
    template = field_at(attributes.obj, *strategy_of(attributes.resource).pod_template)
    return _warnings(policy.warn, template) if template else ()


def _pod(attributes: AdmissionAttributes, pod: Obj, policy: Policy) -> tuple[str, ...]:
    if attributes.old is not None and not _needs_check(pod, attributes.old):
        return ()
    found = violations(policy.enforce, pod)
    if found:
        raise new_forbidden(attributes, f'violates PodSecurity "{policy.enforce}": {details(found)}')
    return _warnings(policy.warn, pod)


def _warnings(standard: Standard, pod: Obj) -> tuple[str, ...]:
    found = violations(standard, pod)
    return (f'would violate PodSecurity "{standard}": {details(found)}',) if found else ()


def _needs_check(pod: Obj, old: Obj) -> bool:
    """Whether an update needs a check: only if it changes images or ephemeral containers."""
    for field in ("containers", "initContainers"):
        new_containers, old_containers = pod["spec"].get(field) or (), old["spec"].get(field) or ()
        if len(new_containers) != len(old_containers) or any(
            c.get("image") != b.get("image") for c, b in zip(new_containers, old_containers, strict=True)
        ):
            return True
    old_images = {c.get("name"): c.get("image") for c in old["spec"].get("ephemeralContainers") or ()}
    return any(old_images.get(c.get("name")) != c.get("image") for c in pod["spec"].get("ephemeralContainers") or ())


def _namespace(attributes: AdmissionAttributes, namespace: Obj, reader: Reader) -> tuple[str, ...]:
    policy, errors = policy_of(labels_of(namespace))
    if attributes.old is None:
        if errors:
            raise status_error(attributes.resource, attributes.name, errors)
        return ()
    old_policy, old_errors = policy_of(labels_of(attributes.old))
    if errors and errors != old_errors:
        raise status_error(attributes.resource, attributes.name, errors)
    new_standard, old_standard = policy.enforce, old_policy.enforce
    relaxed = new_standard.version == old_standard.version and LEVELS.index(new_standard.level) <= LEVELS.index(
        old_standard.level
    )
    return (
        ()
        if new_standard == old_standard or relaxed or new_standard.level == "privileged"
        else _existing_pods_warnings(attributes.name, new_standard, reader)
    )


def _existing_pods_warnings(namespace: str, standard: Standard, reader: Reader) -> tuple[str, ...]:
    """Return warnings for existing pods that violate a new level. One pod is checked first for each controller."""
    pods = _one_per_controller_first(list(reader.list("pods", namespace)))
    pods_by_reason: dict[str, list[str]] = {}
    for pod in pods[:_MAX_PODS]:
        found = violations(standard, pod)
        if found:
            pods_by_reason.setdefault(", ".join(violation.reason for violation in found), []).append(name_of(pod))
    warnings: list[str] = []
    if len(pods) > _MAX_PODS:
        warnings.append(
            f"new PodSecurity enforce level only checked against the first {_MAX_PODS} of {len(pods)} existing pods"
        )
    if pods_by_reason:
        warnings.append(
            f'existing pods in namespace "{namespace}" violate the new PodSecurity enforce level "{standard}"'
        )
    return (
        *warnings,
        *sorted(f"{min(names)}{_and_others(len(names) - 1)}: {reasons}" for reasons, names in pods_by_reason.items()),
    )


def _one_per_controller_first(pods: list[Obj]) -> list[Obj]:
    first: list[Obj] = []
    rest: list[Obj] = []
    owners: set[str] = set()
    for pod in pods:
        owner = next((o["uid"] for o in owners_of(pod) if o.get("controller")), None)
        (rest if owner in owners else first).append(pod)
        if owner is not None:
            owners.add(owner)
    return first + rest


def _and_others(count: int) -> str:
    return "" if not count else " (and 1 other pod)" if count == 1 else f" (and {count} other pods)"
