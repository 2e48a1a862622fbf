"""NodeVolumeLimits: CSINode may limit how many volumes of a CSI driver a node can attach."""

from collections.abc import Iterable

from quorate.kube.claims import storage_class_name
from quorate.kube.ports import Reader
from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import Check, FilterStatus
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.view import Cluster

CSI_NODES = "csinodes.storage.k8s.io"


def pre_filter(pod: PodInfo, cluster: Cluster) -> Check | None:
    if not pod.claims or not any(_limits(n) for n in cluster.reader.list(CSI_NODES)):
        return None
    wanted = set(_volumes(pod.claims, cluster.reader))
    return Limits(wanted, cluster.reader) if wanted else None


def _limits(csi_node: dict[str, object] | None) -> dict[str, int]:
    """Return driver -> maximum number of volumes."""
    spec = (csi_node or {}).get("spec") or {}
    out = {}
    for driver in spec.get("drivers") or ():  # type: ignore[attr-defined]
        max_volumes = (driver.get("allocatable") or {}).get("count")
        if max_volumes is not None:
            out[driver["name"]] = max_volumes
    return out


def _volumes(claims: Iterable[str], reader: Reader) -> Iterable[tuple[str, str]]:
    """Return (driver, unique volume id) of each claim; an unbound claim counts for the provisioner of its class."""
    for key in claims:
        namespace, _, name = key.partition("/")
        claim = reader.get("persistentvolumeclaims", namespace, name)
        if claim is None:
            continue
        volume = reader.get("persistentvolumes", "", claim["spec"].get("volumeName") or "")
        if volume is not None:
            csi = volume["spec"].get("csi")
            if csi:
                yield csi["driver"], csi["volumeHandle"]
            continue
        found = reader.get("storageclasses.storage.k8s.io", "", storage_class_name(claim))
        if found is not None:
            yield found["provisioner"], key


class Limits(Check):
    __slots__ = ("reader", "wanted")

    def __init__(self, wanted: set[tuple[str, str]], reader: Reader) -> None:
        self.wanted, self.reader = wanted, reader

    def check(self, node: NodeInfo) -> FilterStatus | None:
        limits = _limits(self.reader.get(CSI_NODES, "", node.name))
        if not limits:
            return None
        attached = {v for pod in node.pods.values() for v in _volumes(pod.claims, self.reader)}
        new = self.wanted - attached
        for driver, max_volumes in limits.items():
            added = sum(d == driver for d, _ in new)
            if added and sum(d == driver for d, _ in attached) + added > max_volumes:
                return FilterStatus((framework.TOO_MANY_VOLUMES,))
        return None
