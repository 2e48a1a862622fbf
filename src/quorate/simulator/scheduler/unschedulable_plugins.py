"""The plugins that rejected a pod, read back from the message of its PodScheduled condition.

All copies of a world share the condition, and it survives a restart.
"""

from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.pod import condition
from quorate.simulator.scheduler import framework

ANY = "*"
"""A pod that no plugin rejected (there were no nodes, or an error occurred): any event may help it."""

CLAIMS = "VolumeBinding/claims"
"""Rejected because of its own claims: only a change of these or of their class can help."""

NO_PLUGINS: frozenset[str] = frozenset()

_NAMED = (
    (framework.UNSCHEDULABLE, framework.NODE_UNSCHEDULABLE),
    (framework.OTHER_NAME, framework.NODE_NAME),
    (framework.UNTOLERATED, framework.TAINT_TOLERATION),
    (framework.OTHER_SELECTOR, framework.NODE_AFFINITY),
    (framework.NAMES_CONFLICT, framework.NODE_AFFINITY),
    (framework.OTHER_NODES, framework.NODE_AFFINITY),
    (framework.PORTS_TAKEN, framework.NODE_PORTS),
    (framework.TOO_MANY_PODS, framework.NODE_RESOURCES_FIT),
    (framework.INSUFFICIENT, framework.NODE_RESOURCES_FIT),
    (framework.ONE_POD_ONLY, framework.VOLUME_RESTRICTIONS),
    (framework.TOO_MANY_VOLUMES, framework.NODE_VOLUME_LIMITS),
    (framework.UNBOUND, CLAIMS),
    ("persistentvolumeclaim ", CLAIMS),
    ("PVC ", CLAIMS),
    (framework.VOLUME_ELSEWHERE, framework.VOLUME_BINDING),
    (framework.NO_VOLUME, framework.VOLUME_BINDING),
    (framework.VOLUME_MISSING, framework.VOLUME_BINDING),
    ('persistentvolume "', framework.VOLUME_ZONE),
    (framework.OTHER_ZONE, framework.VOLUME_ZONE),
    (framework.SPREAD, framework.POD_TOPOLOGY_SPREAD),
    (framework.AFFINITY, framework.INTER_POD_AFFINITY),
    (framework.ANTI_AFFINITY, framework.INTER_POD_AFFINITY),
    (framework.THEIR_ANTI_AFFINITY, framework.INTER_POD_AFFINITY),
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
