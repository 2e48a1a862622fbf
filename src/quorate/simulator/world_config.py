"""The configuration of a simulated cluster."""

from dataclasses import dataclass
from typing import Literal

from quorate.kube.clock import EPOCH, SECOND, Duration, Instant
from quorate.kube.versions import DEFAULT, Kubernetes


@dataclass(frozen=True, slots=True)
class WorldConfig:
    """The configuration of a simulated cluster.

    nodes, zones                nodes are spread over the zones in turn: node-0 in zone-a, node-1 in zone-b, ...
    node_monitor_grace_period   time without a heartbeat after which a node is unreachable
    lag                         maximal delay between a commit and the controllers' caches
    watch_cache_size            changes in memory for watches to resume from
    leader_election             whether the control plane renews its Leases, which costs a write per simulated second
    heartbeats                  whether kubelets write the heartbeats that change nothing, which cost a write per node and 10 s
    observed                    whether it is read: if not, Normal events and the endpoints of Services are left out, which no
                                controller reads
    managed_fields              whether the API server maintains metadata.managedFields
    authorization               "always": authenticated users may do everything; "rbac": what roles and bindings grant
    bootstrap_roles             whether to create the default roles and bindings; "rbac" implies it
    service_cidr                the range of cluster IPs, as an object; "": the default one, without
    runs_pods                   whether there are a scheduler, the simulated CSI driver and its storage classes
    volume_snapshots            whether VolumeSnapshots are served, with a class for the simulated driver
    start                       the time at the start
    cpu, memory                 capacity of each node
    zone_names                  names of the first zones, in place of zone-a, ...
    disabled_admission_plugins  by kube-apiserver's names: "ServiceAccount"
    labels                      additional labels of every node
    lean                        whether the controllers of Jobs, DaemonSets, quotas, custom resources and the like are left out
    one_full_zone               whether each zone but the first has only its first node
    kubernetes                  its version
    ignores_placement           whether new pods lose their node selector, affinity and spread: the nodes are stand-ins
    """

    nodes: int = 3
    zones: int = 3
    node_monitor_grace_period: Duration = 50 * SECOND
    lag: Duration = 0
    watch_cache_size: int = 0
    leader_election: bool = False
    heartbeats: bool = True
    observed: bool = True
    managed_fields: bool = False
    authorization: Literal["always", "rbac"] = "always"
    bootstrap_roles: bool = False
    service_cidr: str = ""
    runs_pods: bool = True
    volume_snapshots: bool = False
    start: Instant = EPOCH
    cpu: str = "4"
    memory: str = "16Gi"
    zone_names: tuple[str, ...] = ()
    disabled_admission_plugins: tuple[str, ...] = ()
    labels: tuple[tuple[str, str], ...] = ()
    lean: bool = False
    one_full_zone: bool = False
    kubernetes: Kubernetes = DEFAULT
    ignores_placement: bool = False
