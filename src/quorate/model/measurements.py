"""Data from outside the API: volume usage, the loaded monitoring configuration, and firing alerts."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant

ClaimKey = tuple[str, str]
"""(namespace, name) of a PersistentVolumeClaim."""


@dataclass(frozen=True, slots=True)
class VolumeStats:
    """The file system of a PVC, in bytes.

    available     what a process may still write; without the blocks that are reserved for root
    inode_share   the part of its inodes that is used, 0 to 1; 0 if it has no limit
    growth        of `used` over the last day; None if that is not known
    """

    used: float
    available: float
    capacity: float
    inode_share: float = 0
    growth: float | None = None

    @property
    def share(self) -> float:
        """The part that is not available, 0 to 1."""
        return 1 - self.available / self.capacity


@dataclass(frozen=True, slots=True)
class Monitoring:
    """The answers of the servers that the user has named.

    groups          the rule groups that Prometheus has loaded, as in a rule file; None if it was not asked or has not answered
    configuration   that of Alertmanager; None likewise
    rules_error     why Prometheus has not answered; `routes_error`: why Alertmanager has not
    """

    groups: tuple[Obj, ...] | None = None
    configuration: Obj | None = None
    rules_error: str = ""
    routes_error: str = ""


@dataclass(frozen=True, slots=True)
class Sign:
    """A problem that an alert or metric reports since `since`. `labels` are its Prometheus labels."""

    kind: str
    text: str
    labels: Mapping[str, str]
    since: Instant | None


def stats_of_summary(summary: Any) -> Iterator[tuple[ClaimKey, VolumeStats]]:
    """Yield the PVCs in a kubelet's /stats/summary. Malformed entries are skipped."""
    pods = summary.get("pods") if isinstance(summary, dict) else None
    for pod in pods if isinstance(pods, list) else ():
        volumes = pod.get("volume") if isinstance(pod, dict) else None
        for volume in volumes if isinstance(volumes, list) else ():
            with suppress(KeyError, TypeError, ValueError):  # most volumes have no PVC
                key = str(volume["pvcRef"]["namespace"]), str(volume["pvcRef"]["name"])
                used, available, capacity = (float(volume[f"{k}Bytes"]) for k in ("used", "available", "capacity"))
                inodes = float(volume.get("inodesUsed") or 0) / float(volume["inodes"]) if volume.get("inodes") else 0
                if capacity > 0:
                    yield key, VolumeStats(used, available, capacity, inodes)
