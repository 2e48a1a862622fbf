"""How full volumes are, as kubelets report it. No object of the API has that."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

ClaimKey = tuple[str, str]
"""(namespace, name) of a PersistentVolumeClaim."""


@dataclass(frozen=True, slots=True)
class VolumeStats:
    """The file system of a claim, in bytes.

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


def stats_of_summary(summary: Any) -> Iterator[tuple[ClaimKey, VolumeStats]]:
    """Yield the claims in a kubelet's /stats/summary. Whatever has another form is left out."""
    pods = summary.get("pods") if isinstance(summary, dict) else None
    for pod in pods if isinstance(pods, list) else ():
        volumes = pod.get("volume") if isinstance(pod, dict) else None
        for volume in volumes if isinstance(volumes, list) else ():
            with suppress(KeyError, TypeError, ValueError):  # most volumes have no claim
                key = str(volume["pvcRef"]["namespace"]), str(volume["pvcRef"]["name"])
                used, available, capacity = (float(volume[f"{k}Bytes"]) for k in ("used", "available", "capacity"))
                inodes = float(volume.get("inodesUsed") or 0) / float(volume["inodes"]) if volume.get("inodes") else 0
                if capacity > 0:
                    yield key, VolumeStats(used, available, capacity, inodes)


def stats_queries(namespace: str | None) -> dict[str, str]:
    """Return the PromQL for each field of VolumeStats."""

    def metric(name: str, offset: str = "") -> str:
        labels = f'{{namespace="{namespace}"}}' if namespace else ""
        return f"max by (namespace, persistentvolumeclaim) (kubelet_volume_stats_{name}{labels}{offset})"

    return {
        "used": metric("used_bytes"),
        "available": metric("available_bytes"),
        "capacity": f"{metric('capacity_bytes')} > 0",
        "inode_share": f"{metric('inodes_used')} / ({metric('inodes')} > 0)",
        "growth": f"{metric('used_bytes')} - {metric('used_bytes', ' offset 1d')}",
    }


def stats_of_series(results: Mapping[str, Any]) -> dict[ClaimKey, VolumeStats]:
    """Return the claims in the instant vectors of `stats_queries`, by field."""
    fields: dict[ClaimKey, dict[str, float]] = {}
    for field, vector in results.items():
        for series in vector:
            with suppress(IndexError, KeyError, TypeError, ValueError):
                key = series["metric"]["namespace"], series["metric"]["persistentvolumeclaim"]
                fields.setdefault(key, {})[field] = float(series["value"][1])
    return {key: VolumeStats(**own) for key, own in fields.items() if own.keys() >= {"used", "available", "capacity"}}
