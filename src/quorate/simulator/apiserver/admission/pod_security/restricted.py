"""The additional checks of the restricted level: hardening best practices (pod-security-admission/policy)."""

from collections.abc import Callable

from quorate.kube import Obj
from quorate.simulator.apiserver.admission.pod_security.baseline import (
    capabilities_message,
    forbidden_capabilities,
    proc_mount,
    seccomp,
    valid_seccomp,
)
from quorate.simulator.apiserver.admission.pod_security.violation import (
    Check,
    Violation,
    container_names,
    containers,
    noun_with_names,
    on_windows,
    pod_security_context,
    quote_names,
    relaxed_for_user_namespace,
    security_context,
    subjects,
)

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
    return version >= 25 and on_windows(pod)


def _escalation(pod: Obj, version: int) -> Violation | None:
    if _not_linux(pod, version):
        return None
    names = container_names(pod, lambda c: security_context(c).get("allowPrivilegeEscalation") is not False)
    subject = noun_with_names("container", names)
    detail = f"{subject} must set securityContext.allowPrivilegeEscalation=false"
    return Violation("allowPrivilegeEscalation != false", detail) if names else None


def _capabilities(pod: Obj, version: int) -> Violation | None:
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
    names: list[str] = []
    kinds: set[str] = set()
    for volume in (pod.get("spec") or {}).get("volumes") or ():
        if any(volume.get(kind) is not None for kind in _VOLUMES):
            continue
        names.append(volume.get("name", ""))
        kinds.add(next((kind for kind in _KNOWN if volume.get(kind) is not None), "unknown"))
    if not names:
        return None
    verb, plural = "uses" if len(names) == 1 else "use", "" if len(kinds) == 1 else "s"
    detail = f"{noun_with_names('volume', names)} {verb} restricted volume type{plural} {quote_names(sorted(kinds))}"
    return Violation("restricted volume types", detail)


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
    pod_setting = pod_security_context(pod).get("seccompProfile")
    set_by_pod = pod_setting is not None and valid_seccomp(pod_setting.get("type", ""))
    names = _missing_in(pod, set_by_pod, lambda c: security_context(c).get("seccompProfile") is not None)
    return (
        Violation("seccompProfile", f"pod or {noun_with_names('container', names)} {_SETS_PROFILE}") if names else None
    )


def _proc_mount(pod: Obj, _: int) -> Violation | None:
    return proc_mount(pod) if any(security_context(c).get("procMount") for c in containers(pod)) else None


CHECKS = (
    Check("allowPrivilegeEscalation", 8, _escalation),
    Check("capabilities_restricted", 22, _capabilities, replaces="capabilities_baseline"),
    Check("procMount_restricted", 35, _proc_mount, replaces="procMount"),
    Check("restrictedVolumes", 0, _volumes, replaces="hostPathVolumes"),
    Check("runAsNonRoot", 0, _not_root),
    Check("runAsUser", 23, _user),
    Check("seccompProfile_restricted", 19, _seccomp, replaces="seccompProfile_baseline"),
)
"""In Kubernetes' order: by name."""
