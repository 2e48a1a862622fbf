"""Recreate: delete all old pods before creating new ones (Kubernetes: deployment/recreate.go)."""

from collections.abc import Mapping, Sequence

from quorate.kube import Obj
from quorate.kube.pod import is_finished
from quorate.simulator.controllers.deployment.replicasets import active
from quorate.simulator.controllers.deployment.scaling import scale_replica_set
from quorate.simulator.runtime.plan import Action


def scale_down_old(deployment: Obj, old: Sequence[Obj]) -> list[Action]:
    return [action for replica_set in active(old) for action in scale_replica_set(deployment, replica_set, 0)]


def old_pods_running(new: Obj | None, old: Sequence[Obj], pods: Mapping[str, Sequence[Obj]]) -> bool:
    """Whether an old pod still exists. Terminating pods count, finished ones do not."""
    if any((replica_set.get("status") or {}).get("replicas", 0) > 0 for replica_set in old):
        return True
    new_uid = new["metadata"]["uid"] if new is not None else None
    return any(not is_finished(pod) for uid, owned in pods.items() if uid != new_uid for pod in owned)
