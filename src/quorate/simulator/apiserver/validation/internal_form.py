"""Values as Kubernetes prints its internal structs in errors: every field by its Go name, in the struct's order.

Source: pkg/apis/core/types.go. The metadata of a template is an embedded struct with JSON names, without empty fields.
Fields that the tables below lack are printed under capitalized names, without unset ones.
"""

from typing import Any

from quorate.kube import Obj

Table = dict[str, Any]
"""The zero value of each field of a struct, by its Go name."""
_META = ("name", "generateName", "namespace", "labels", "annotations", "finalizers")


def _pointers(*names: str) -> Table:
    return dict.fromkeys(names)


_PORT: Table = {"Name": "", "HostPort": 0, "ContainerPort": 0, "Protocol": "", "HostIP": ""}
_MOUNT: Table = {
    "Name": "",
    "ReadOnly": False,
    "RecursiveReadOnly": None,
    "MountPath": "",
    "SubPath": "",
    "MountPropagation": None,
    "SubPathExpr": "",
}
CONTAINER_SECURITY = _pointers(
    "Capabilities",
    "Privileged",
    "SELinuxOptions",
    "WindowsOptions",
    "RunAsUser",
    "RunAsGroup",
    "RunAsNonRoot",
    "ReadOnlyRootFilesystem",
    "AllowPrivilegeEscalation",
    "ProcMount",
    "SeccompProfile",
    "AppArmorProfile",
)
_CONTAINER: Table = {
    "Name": "",
    "Image": "",
    "Command": None,
    "Args": None,
    "WorkingDir": "",
    **_pointers("Ports", "EnvFrom", "Env"),
    "Resources": {},
    **_pointers("ResizePolicy", "RestartPolicy", "RestartPolicyRules", "VolumeMounts", "VolumeDevices"),
    **_pointers("LivenessProbe", "ReadinessProbe", "StartupProbe", "Lifecycle"),
    "TerminationMessagePath": "",
    "TerminationMessagePolicy": "",
    "ImagePullPolicy": "",
    "SecurityContext": None,
    "Stdin": False,
    "StdinOnce": False,
    "TTY": False,
}
_SOURCES = (
    "HostPath",
    "EmptyDir",
    "GCEPersistentDisk",
    "AWSElasticBlockStore",
    "GitRepo",
    "Secret",
    "NFS",
    "ISCSI",
    "Glusterfs",
    "PersistentVolumeClaim",
    "RBD",
    "Quobyte",
    "FlexVolume",
    "Cinder",
    "CephFS",
    "Flocker",
    "DownwardAPI",
    "FC",
    "AzureFile",
    "ConfigMap",
    "VsphereVolume",
    "AzureDisk",
    "PhotonPersistentDisk",
    "Projected",
    "PortworxVolume",
    "ScaleIO",
    "StorageOS",
    "CSI",
    "Ephemeral",
    "Image",
)
_VOLUME: Table = {"Name": "", **_pointers(*_SOURCES)}
_POD_SECURITY: Table = {
    "HostNetwork": False,
    "HostPID": False,
    "HostIPC": False,
    **_pointers("ShareProcessNamespace", "HostUsers", "SELinuxOptions", "WindowsOptions"),
    **_pointers("RunAsUser", "RunAsGroup", "RunAsNonRoot", "SupplementalGroups", "SupplementalGroupsPolicy"),
    **_pointers(
        "FSGroup", "FSGroupChangePolicy", "Sysctls", "SeccompProfile", "AppArmorProfile", "SELinuxChangePolicy"
    ),
}
_POD: Table = {
    **_pointers("Volumes", "InitContainers", "Containers", "EphemeralContainers"),
    "RestartPolicy": "",
    "TerminationGracePeriodSeconds": None,
    "ActiveDeadlineSeconds": None,
    "DNSPolicy": "",
    "NodeSelector": None,
    "ServiceAccountName": "",
    "AutomountServiceAccountToken": None,
    "NodeName": "",
    "SecurityContext": None,
    "ImagePullSecrets": None,
    "Hostname": "",
    "Subdomain": "",
    "SetHostnameAsFQDN": None,
    "Affinity": None,
    "SchedulerName": "",
    "Tolerations": None,
    "HostAliases": None,
    "PriorityClassName": "",
    **_pointers("Priority", "PreemptionPolicy", "DNSConfig", "ReadinessGates", "RuntimeClassName", "Overhead"),
    **_pointers("EnableServiceLinks", "TopologySpreadConstraints", "OS", "SchedulingGates", "ResourceClaims"),
    **_pointers("Resources", "HostnameOverride", "SchedulingGroup"),
}
_IN_CONTAINER: dict[str, Table] = {
    "Ports": _PORT,
    "Env": {"Name": "", "Value": "", "ValueFrom": None},
    "Resources": _pointers("Limits", "Requests", "Claims"),
    "VolumeMounts": _MOUNT,
    "SecurityContext": CONTAINER_SECURITY,
}
_IN_POD: dict[str, Table] = {
    "Volumes": _VOLUME,
    "InitContainers": _CONTAINER,
    "Containers": _CONTAINER,
    "SecurityContext": _POD_SECURITY,
    "Affinity": _pointers("NodeAffinity", "PodAffinity", "PodAntiAffinity"),
    "Tolerations": {"Key": "", "Operator": "", "Value": "", "Effect": "", "TolerationSeconds": None},
}
"""The tables of the structs that are nested in a pod spec."""
_HOST_FIELDS = ("hostNetwork", "hostPID", "hostIPC", "shareProcessNamespace", "hostUsers")
"""Fields of the pod spec that are part of the security context in Kubernetes' internal struct."""
_AS_THEY_ARE = frozenset({"Labels", "Annotations", "NodeSelector", "Limits", "Requests", "Overhead"})
"""Maps whose keys are not field names."""

_GO_NAMES = {name.lower(): name for table in (_POD, _CONTAINER, _POD_SECURITY, _VOLUME) for name in table}
_ACRONYMS = (
    "tty",
    "dnsPolicy",
    "dnsConfig",
    "os",
    "nfs",
    "iscsi",
    "rbd",
    "cephfs",
    "fc",
    "csi",
    "gcePersistentDisk",
    "seLinuxOptions",
    "awsElasticBlockStore",
    "seLinuxChangePolicy",
)
"""Fields whose Go name has more capitals than the first letter."""


def go_name(name: str) -> str:
    """Return the Go name of a field: "RunAsUser" for "runAsUser"."""
    return _GO_NAMES[name.lower()] if name in _ACRONYMS else name[:1].upper() + name[1:]


def internal_struct(struct: Obj, /, **zeros: Any) -> Obj:
    """Return the internal form of a flat struct. `zeros`: its fields in order, each with its zero value."""
    return {go_name(name): struct.get(name, zero) for name, zero in zeros.items()}


def internal_template(template: Obj) -> Obj:
    """Return the internal form of a template that has its defaults."""
    meta, spec = template.get("metadata") or {}, dict(template.get("spec") or {})
    if spec.get("securityContext") is not None:
        host = {field: spec[field] for field in _HOST_FIELDS if spec.get(field)}
        spec["securityContext"] = {**host, **spec["securityContext"]}
    out: Obj = {field: meta[field] for field in _META if meta.get(field)}
    for field in ("labels", "annotations"):
        if field in out:
            out[field] = dict(sorted(out[field].items()))
    return {**out, "Spec": _struct(_POD, spec)}


def _struct(table: Table, value: Obj) -> Obj:
    values = {go_name(name): item for name, item in value.items()}
    nested = _IN_POD if table is _POD else _IN_CONTAINER if table is _CONTAINER else {}
    out: Obj = {}
    for name, zero in table.items():
        item = values.get(name, zero)
        if name in nested and isinstance(item, list):
            item = [_struct(nested[name], element) for element in item]
        elif name in nested and isinstance(item, dict):
            item = _struct(nested[name], item)
        elif name in _AS_THEY_ARE and item is not None:
            item = dict(sorted(item.items()))
        else:
            item = _any(item)
        out[name] = item
    return out


def _any(value: Any) -> Any:
    if isinstance(value, dict):
        return {go_name(name): _any(item) for name, item in value.items()}
    return [_any(item) for item in value] if isinstance(value, list) else value
