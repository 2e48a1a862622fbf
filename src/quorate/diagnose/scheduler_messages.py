"""Messages of the scheduler, also of older versions, with their reasons in the words of the newest."""

import re
from dataclasses import dataclass
from functools import lru_cache

from quorate.kube.lazy_regex import lazy_regex

_HEAD = lazy_regex(r"^(\d+)/(\d+) nodes are available: ?")
_PART = lazy_regex(r"(\d+) (.+?)(?=, \d+ |$)", re.S)
_END = lazy_regex(r"\. (?=preemption|no new claims|not found|[A-Z]|$)|\.$")
_PREDICATES = lazy_regex(r"^No nodes are available that match all of the (?:following )?predicates:+ ?(.*)", re.S)
"""Up to 1.8: "Insufficient cpu (2), MatchNodeSelector (1)."."""
_PREDICATE = lazy_regex(r"([A-Z][\w ./-]*?) \((\d+)\)")
_OF_POD = lazy_regex(
    r"pod has unbound (?:immediate )?PersistentVolumeClaims|persistentvolumeclaim \"[^\"]+\" not found"
)
"""Reasons that concern the pod on every node."""
_OLD = {
    "Insufficient pods": "Too many pods",
    "node(s) didn't match node selector": "node(s) didn't match Pod's node affinity/selector",
    "node(s) didn't match Pod's node affinity": "node(s) didn't match Pod's node affinity/selector",
    "node(s) were not ready": "node(s) had untolerated taint {node.kubernetes.io/not-ready: }",
    "MatchNodeSelector": "node(s) didn't match Pod's node affinity/selector",
    "PodToleratesNodeTaints": "node(s) had taints that the pod didn't tolerate",
    "MatchInterPodAffinity": "node(s) didn't match pod anti-affinity rules",
    "PodFitsHostPorts": "node(s) didn't have free ports for the requested pod ports",
    "NoVolumeZoneConflict": "node(s) had no available volume zone",
    "NoVolumeNodeConflict": "node(s) had volume node affinity conflict",
    "MaxVolumeCount": "node(s) exceed max volume count",
    "NodeUnschedulable": "node(s) were unschedulable",
    "NodeNotReady": "node(s) had untolerated taint {node.kubernetes.io/not-ready: }",
    "NodeUnderDiskPressure": "node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }",
    "NodeUnderMemoryPressure": "node(s) had untolerated taint {node.kubernetes.io/memory-pressure: }",
}
"""Reasons up to 1.20, and names of predicates up to 1.8, with the words of today."""


@dataclass(frozen=True, slots=True)
class SchedulingFailure:
    """A parsed message of the scheduler. `reasons` are (number of nodes, reason); `pod_reason` is a reason that concerns the pod itself."""

    total: int
    reasons: tuple[tuple[int, str], ...]
    pod_reason: str
    text: str

    def count(self, *words: str) -> int:
        """Return how many nodes have a reason with one of these words. A node may count several times."""
        return sum(n for n, reason in self.reasons if any(w in reason for w in words))


@lru_cache(maxsize=1024)
def parse(message: str) -> SchedulingFailure | None:
    """Parse a message of the scheduler; None if it is not a scheduling failure."""
    if (old := _PREDICATES.match(message)) is not None:
        reasons = tuple((int(n), _OLD.get(reason, reason)) for reason, n in _PREDICATE.findall(old[1]))
        return SchedulingFailure(max((n for n, _ in reasons), default=0), reasons, "" if reasons else old[1], message)
    head = _HEAD.match(message)
    if head is None:
        # Up to 1.12 this was a message of its own, and in 1.18 the error of a plugin.
        own = _OF_POD.search(message)
        return SchedulingFailure(0, (), own[0], message) if own is not None else None
    rest = _END.split(message[head.end() :], maxsplit=1)[0].strip()
    found = _PART.findall(rest) if rest[:1].isdigit() else ()
    parts = tuple((int(n), _OLD.get(text := reason.strip(" ."), text)) for n, reason in found)
    # From 1.19 to 1.22 it was counted for each node.
    of_pod = next((reason for _, reason in parts if _OF_POD.match(reason)), "")
    return SchedulingFailure(int(head[2]), parts, of_pod if parts else rest, message)
