"""Whether the pods of drained nodes can start elsewhere."""

from collections.abc import Collection
from typing import NamedTuple

from quorate.checks.resources import SETS
from quorate.kube.budgets import BUDGETS
from quorate.kube.objects import with_spec
from quorate.model.evidence import Evidence
from quorate.model.pod_owner import REPLICATED
from quorate.rehearse.what_if.cluster import LiveCluster, PodKey, Target, key_of
from quorate.rehearse.what_if.reduction import Volumes
from quorate.rehearse.what_if.scenario import Scenario
from quorate.rehearse.what_if.simulation import simulate


class Placement(NamedTuple):
    """unschedulable   the pods whose replacements find no node, with the scheduler's message
    preempted       the pods on other nodes that make room for the rest
    """

    unschedulable: dict[PodKey, str]
    preempted: list[PodKey]


def placement_after_drain(evidence: Evidence, nodes: Collection[str], pods: Collection[PodKey]) -> Placement:
    """Simulate that all these nodes are cordoned, and these pods evicted."""
    # A PDB, or the order of a StatefulSet, would hold pods back, and then it stays unknown whether they fit.
    lists = {resource: evidence.list(resource) for resource in evidence.objects.resources() if resource != BUDGETS}
    lists[SETS] = [with_spec(obj, podManagementPolicy="Parallel") for obj in evidence.list(SETS)]
    cluster = LiveCluster(Evidence.of_lists(lists, evidence.now))
    volumes, result = Volumes(cluster), Placement({}, [])
    # Pods that find no node stay where they are, which can change where the others fit.
    while moved := frozenset(pods).intersection(cluster.pods).difference(result.unschedulable):
        _, simulation = simulate(cluster, Target(Scenario("node-drain", ""), frozenset(nodes), moved), volumes)
        known, preempted = len(result.unschedulable), []
        for record in simulation.records.values():
            owner, own = record.owner, [key for key in map(key_of, record.owner.pods) if key in moved]
            if owner.kind in REPLICATED:  # The new pods have other names.
                result.unschedulable.update(zip(own, record.unschedulable.values(), strict=False))
            else:
                result.unschedulable.update(
                    (key, record.unschedulable[key[1]]) for key in own if key[1] in record.unschedulable
                )
            preempted += [(owner.namespace, name) for name in record.lost if (owner.namespace, name) not in own]
        if len(result.unschedulable) == known:
            return Placement(result.unschedulable, preempted)
    return result
