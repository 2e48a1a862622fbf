"""The filter plugins in order; a node's first rejection is the one reported.

NODE_PLUGINS depend only on the pod's spec and the Node object, so their result is cached until the node changes. The
others are prepared once per pod (see Check). (Kubernetes: the default profile, apis/config/v1/default_plugins.go.)
"""

from quorate.simulator.scheduler.filters import (
    inter_pod_affinity,
    node_affinity,
    node_name,
    node_ports,
    node_resources_fit,
    node_unschedulable,
    node_volume_limits,
    pod_topology_spread,
    taint_toleration,
    volume_binding,
    volume_restrictions,
    volume_zone,
)

NODE_PLUGINS = (node_unschedulable, node_name, taint_toleration, node_affinity)
PRE_FILTER_PLUGINS = (
    node_ports,
    node_resources_fit,
    volume_restrictions,
    node_volume_limits,
    volume_binding,
    volume_zone,
    pod_topology_spread,
    inter_pod_affinity,
)
