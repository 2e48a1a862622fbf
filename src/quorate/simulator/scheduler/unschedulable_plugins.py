"""The plugins that rejected a pod, read back from the message of its PodScheduled condition.

All copies of a world share the condition, and it survives a restart.
"""

from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.pod import condition
from quorate.simulator.scheduler import reasons

ANY = "*"
"""A pod that no plugin rejected (there were no nodes, or an error occurred): any event may help it."""

CLAIMS = "VolumeBinding/claims"
"""Rejected because of its own claims: only a change of these or of their class can help."""

NO_PLUGINS: frozenset[str] = frozenset()

_NAMED = (
    (reasons.UNSCHEDULABLE, reasons.NODE_UNSCHEDULABLE),
    (reasons.OTHER_NAME, reasons.NODE_NAME),
    (reasons.UNTOLERATED, reasons.TAINT_TOLERATION),
    (reasons.OTHER_SELECTOR, reasons.NODE_AFFINITY),
    (reasons.NAMES_CONFLICT, reasons.NODE_AFFINITY),
    (reasons.OTHER_NODES, reasons.NODE_AFFINITY),
    (reasons.PORTS_TAKEN, reasons.NODE_PORTS),
    (reasons.TOO_MANY_PODS, reasons.NODE_RESOURCES_FIT),
    (reasons.INSUFFICIENT, reasons.NODE_RESOURCES_FIT),
    (reasons.ONE_POD_ONLY, reasons.VOLUME_RESTRICTIONS),
    (reasons.TOO_MANY_VOLUMES, reasons.NODE_VOLUME_LIMITS),
    (reasons.UNBOUND, CLAIMS),
    ("persistentvolumeclaim ", CLAIMS),
    ("PVC ", CLAIMS),
    (reasons.VOLUME_ELSEWHERE, reasons.VOLUME_BINDING),
    (reasons.NO_VOLUME, reasons.VOLUME_BINDING),
    (reasons.VOLUME_MISSING, reasons.VOLUME_BINDING),
    ('persistentvolume "', reasons.VOLUME_ZONE),
    (reasons.OTHER_ZONE, reasons.VOLUME_ZONE),
    (reasons.SPREAD, reasons.POD_TOPOLOGY_SPREAD),
    (reasons.AFFINITY, reasons.INTER_POD_AFFINITY),
    (reasons.ANTI_AFFINITY, reasons.INTER_POD_AFFINITY),
    (reasons.THEIR_ANTI_AFFINITY, reasons.INTER_POD_AFFINITY),
)


def unschedulable_plugins(pod: Obj) -> frozenset[str]:
    """Return the plugins that rejected the pod; empty if none did."""
    found = condition(pod, "PodScheduled")
    if found is None or found["status"] != "False" or found.get("reason") == "SchedulingGated":
        return NO_PLUGINS
    if found.get("reason") != "Unschedulable":
        return frozenset((ANY,))
    return _named(found.get("message") or "")


@lru_cache(maxsize=4096)
def _named(message: str) -> frozenset[str]:
    about_nodes = message.partition(" no new claims to deallocate")[0]
    return frozenset(plugin for words, plugin in _NAMED if words in about_nodes) or frozenset((ANY,))
