"""NodeAffinity: spec.nodeSelector and the required node affinity.

If every term of a pod names nodes (matchFields metadata.name, as a DaemonSet's pods do), only those nodes are checked.
"""

from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import FilterStatus, PreFilterStatus
from quorate.simulator.scheduler.nodeinfo import NodeInfo
from quorate.simulator.scheduler.podinfo import PodInfo, required_node_selector
from quorate.simulator.scheduler.view import fits_selector


def check(pod: PodInfo, node: NodeInfo) -> FilterStatus | None:
    if not fits_selector(pod, node):
        return FilterStatus((framework.OTHER_SELECTOR,), unresolvable=True)
    return None


def named_nodes(pod: PodInfo) -> frozenset[str] | PreFilterStatus | None:
    """Return the only nodes to check; None for all; PreFilterStatus if the terms exclude every node."""
    required = required_node_selector(pod.pod["spec"])
    terms = (required or {}).get("nodeSelectorTerms") or ()
    if not terms:
        return None
    names: set[str] = set()
    for term in terms:
        of_term: set[str] | None = None
        for field in term.get("matchFields") or ():
            if field.get("key") == "metadata.name" and field.get("operator") == "In":
                values = set(field.get("values") or ())
                of_term = values if of_term is None else of_term & values
        if of_term is None:
            return None
        names |= of_term
    return frozenset(names) if names else PreFilterStatus(framework.NAMES_CONFLICT)
