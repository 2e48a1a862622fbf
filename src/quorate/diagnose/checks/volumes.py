"""The volumes of the claims: where they can be used, and errors of attaching and mounting."""

from quorate.diagnose.case import Case
from quorate.diagnose.mounts import pods_waiting_for_volumes
from quorate.diagnose.observation import Observation, Signal
from quorate.diagnose.placement import volume_affinity_text

ID = "volumes"


def observe(case: Case) -> Observation:
    read = (
        "persistentvolumes and volumeattachments of its claims",
        "FailedAttachVolume and FailedMount events of its pods",
    )
    lines, signals = [], []
    for claim in case.claims:
        volume = case.evidence.get("persistentvolumes", "", claim["spec"].get("volumeName") or "")
        if volume is not None:
            where = volume_affinity_text(volume)
            policy = volume["spec"].get("persistentVolumeReclaimPolicy")
            modes = "/".join(volume["spec"].get("accessModes") or ())
            lines.append(f"{claim['metadata']['name']}: {modes}, {policy}" + (f", pinned to {where}" if where else ""))
    for waiting_pod in pods_waiting_for_volumes(case):
        newest = waiting_pod.newest
        if newest is not None:
            lines.append(f"{waiting_pod.pod.name}: {newest.reason}: {newest.message}")
            signals.append(Signal(newest.first, f"{newest.reason} on {waiting_pod.pod.name}", newest.last))
    known = case.evidence.was_read("persistentvolumes")
    if not lines:
        none = (
            "it has no claims"
            if not case.claims
            else "its claims have no volumes"
            if known
            else "the volumes were not read"
        )
        lines = [f"{none}, and there are no events about attaching or mounting"]
    return Observation(
        read, tuple(lines[:8]), tuple(signals), known or bool(signals), "" if known else "the volumes were not read"
    )
