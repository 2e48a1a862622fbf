"""The score plugins of the default profile. Each gives 0..100 points to each node, or None if it makes no difference for this pod.

ImageLocality is left out: simulated nodes hold no images, so it would give 0 to every node.
"""

from quorate.simulator.scheduler.scores import (
    balanced_allocation,
    inter_pod_affinity,
    least_allocated,
    node_affinity,
    pod_topology_spread,
    taint_toleration,
)

SCORES = (
    taint_toleration,
    node_affinity,
    least_allocated,
    pod_topology_spread,
    inter_pod_affinity,
    balanced_allocation,
)
