"""Members that do not serve during an outage, and the reason for each."""

from collections.abc import Sequence
from dataclasses import dataclass

from quorate.drills.members import revision_of
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import labels_of, name_of, status_of
from quorate.kube.pod import condition
from quorate.model.wording import join_words

EVICTED, UPDATED, SCALED_DOWN, DELETED = "evicted", "replaced by the update", "removed by the scale-down", "deleted"
BROKEN_REVISION = "updated to a revision that never serves"
AWAITS_NODE = "volume on an unavailable node"
STARTING, UNSCHEDULABLE, ISOLATED, CATCHING_UP = "starting", "unschedulable", "cannot find its peers", "catching up"
OLD_ADDRESS = "DNS still has the old address"
NEEDS_INTERVENTION = "needs manual intervention"
HUNG, DISK_FULL, CUT_OFF = "hung", "disk full", "network partition"


@dataclass(frozen=True, slots=True)
class UnavailableMember:
    """A member that does not serve. `node` and `zone` are set only if its node has lost power."""

    name: str
    cause: str
    node: str = ""
    zone: str = ""


@dataclass(frozen=True, slots=True)
class Unavailability:
    """The unavailable members at one instant of an outage. `stores`: applications that it needs and that accepted no writes."""

    at: Instant
    members: tuple[UnavailableMember, ...]
    stores: tuple[str, ...] = ()


def deletion_cause(pod: Obj, stateful_set: Obj | None) -> str:
    """Why a pod is deleted, according to its conditions, else to the spec of its StatefulSet or Deployment at that time."""
    disruption = condition(pod, "DisruptionTarget")
    if disruption is not None and disruption.get("reason") == "EvictionByEvictionAPI":
        return EVICTED
    if stateful_set is not None and disruption is None:
        spec, status = stateful_set["spec"], status_of(stateful_set)
        if stateful_set.get("kind") == "Deployment":
            if revision_of(pod) != revision_of(spec["template"]):
                return UPDATED
            return SCALED_DOWN if status.get("replicas", 0) > spec["replicas"] else DELETED
        revision = labels_of(pod).get("controller-revision-hash")
        first_ordinal = (spec.get("ordinals") or {}).get("start") or 0
        ordinal = name_of(pod).rpartition("-")[2]
        if ordinal.isdigit() and int(ordinal) >= first_ordinal + (spec.get("replicas") or 0):
            return SCALED_DOWN
        # The controller deletes pods before it writes the new updateRevision to the status.
        status_outdated = status.get("observedGeneration") != stateful_set["metadata"].get("generation")
        if status_outdated or (revision and status.get("updateRevision") not in (None, revision)):
            return UPDATED
    return DELETED


def worst(unavailabilities: Sequence[Unavailability], since: Instant, until: Instant) -> Unavailability | None:
    """Return the first one with the most unavailable members in [since, until), if possible with those that wait for their node."""
    within = [u for u in unavailabilities if since <= u.at < until]
    return max(within, key=_weight, default=None)


def _weight(unavailability: Unavailability) -> tuple[int, int]:
    return len(unavailability.members), sum(m.cause == AWAITS_NODE for m in unavailability.members)


def describe(members: Sequence[UnavailableMember]) -> str:
    """Return e.g. "etcd-0 and etcd-1 down (evicted)": one group for each cause."""
    groups: dict[str, list[UnavailableMember]] = {}
    for member in members:
        groups.setdefault("power" if member.node else member.cause, []).append(member)
    return join_words(f"{join_words(m.name for m in group)} down ({_cause(group)})" for group in groups.values())


def _cause(group: list[UnavailableMember]) -> str:
    nodes = list(dict.fromkeys(m.node for m in group))
    if not nodes[0]:
        return group[0].cause
    zones = list(dict.fromkeys(m.zone for m in group))
    if len(nodes) == 1:
        return f"{nodes[0]} failed"
    return f"{join_words(zones)} failed" if all(zones) else f"{join_words(nodes)} failed"
