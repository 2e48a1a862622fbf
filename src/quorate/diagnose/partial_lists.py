"""Lists of a dump that lack objects: people send a set and its one sick pod."""

from collections.abc import Iterator

from quorate.diagnose.workload import WORKLOADS
from quorate.kube.indexer import Indexer
from quorate.model.evidence import UnreadResource

LEASES = "leases.coordination.k8s.io"


def partial_pod_lists(objects: Indexer) -> Iterator[UnreadResource]:
    """Yield the namespaces of which pods were left out: a workload counts more in its status.

    With the control plane's Leases, the dump is of a whole cluster: then the count is old, because its controller is down.
    """
    if objects.count(LEASES):
        return
    for kind in ("StatefulSet", "ReplicaSet", "DaemonSet", "ReplicationController"):
        for obj in objects.list(WORKLOADS[kind]):
            status = obj.get("status") or {}
            total = status.get("replicas") or status.get("currentNumberScheduled") or 0
            found = len(objects.indexed("pods", "owner", obj["metadata"]["uid"]))
            if isinstance(total, int) and found < total:
                name = f"{kind}/{obj['metadata']['name']}"
                message = f"{found} of the {total} pods of {name} are among the data that was read"
                yield UnreadResource("pods", obj["metadata"].get("namespace", ""), message)
