"""Where the data of a pod is, and whether the next pod of the same name finds it again."""

from collections.abc import Callable

from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.node_labels import HOSTNAME
from quorate.simulator.runtime.plan import Obj

REMOTE = frozenset(
    {
        "awsElasticBlockStore",
        "azureDisk",
        "azureFile",
        "cephfs",
        "cinder",
        "fc",
        "flexVolume",
        "gcePersistentDisk",
        "glusterfs",
        "iscsi",
        "nfs",
        "portworxVolume",
        "rbd",
        "vsphereVolume",
    }
)
"""Volumes that are the same wherever the pod runs."""
SYSTEM_FOLDERS = ("/dev", "/etc", "/lib", "/proc", "/run", "/sys", "/usr", "/var/lib/docker", "/var/log", "/var/run")
"""Folders of a node that pods mount for other reasons than to keep data."""

NO_PROVISIONER = "kubernetes.io/no-provisioner"
_LOCAL = lazy_regex(r"(?:^|[-_./])(?:local|hostpath|topolvm|lvm|lvmpv|zfspv|zfs|directpv)(?:[-_./]|$)")


def keeps_data(volume: Obj) -> bool:
    """Whether a volume of a pod template outlives the pod."""
    return "persistentVolumeClaim" in volume or not REMOTE.isdisjoint(volume) or is_folder_of_node(volume)


def is_folder_of_node(volume: Obj) -> bool:
    """Whether data stays on the node when the pod moves to another one."""
    folder = (volume.get("hostPath") or {}).get("path", "")
    return folder != "" and not any(f"{folder}/".startswith(f"{system}/") for system in SYSTEM_FOLDERS)


def is_on_nodes(name: str) -> bool:
    """Whether the name of a provisioner or StorageClass tells that its volumes are on the disks of the nodes, like local-path."""
    return _LOCAL.search(name) is not None


def claims_of(pod: Obj) -> list[str]:
    """Return the names of the claims that the pod uses."""
    volumes = pod["spec"].get("volumes") or ()
    return [v["persistentVolumeClaim"]["claimName"] for v in volumes if v.get("persistentVolumeClaim")]


def hosts_of_volume(volume: Obj) -> list[str]:
    """Return the host names of the nodes to which a PersistentVolume is limited; [] if it is not limited to nodes."""
    terms = ((volume["spec"].get("nodeAffinity") or {}).get("required") or {}).get("nodeSelectorTerms") or ()
    expressions = (e for term in terms for e in term.get("matchExpressions") or ())
    return [host for e in expressions if (e["key"], e["operator"]) == (HOSTNAME, "In") for host in e["values"]]


def data_identity(pod: Obj, volume_of_claim: Callable[[str], str]) -> str:
    """Return the identity of the pod's data: two pods with the same one have the same data.

    `volume_of_claim` returns the name of a claim's volume, or "". Without volumes that outlive it, the data is the pod's own.
    """
    uid = str(pod["metadata"]["uid"])
    found = []
    for volume in pod["spec"].get("volumes") or ():
        if "persistentVolumeClaim" in volume:
            found.append(volume_of_claim(volume["persistentVolumeClaim"]["claimName"]) or uid)
        elif keeps_data(volume):
            found.append(pod["spec"].get("nodeName", "") if "hostPath" in volume else volume["name"])
    return "+".join(found) or uid
