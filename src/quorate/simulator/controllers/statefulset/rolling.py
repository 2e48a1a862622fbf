"""The pods that a rolling update deletes, once all replicas exist and none is condemned."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.int_or_percent import scaled_value
from quorate.simulator.controllers.statefulset.pods import Replica


def partition_of(stateful_set: Obj) -> int | None:
    """Return the number of lowest replicas that are not updated; None without updateStrategy.rollingUpdate.

    It is relative to the first ordinal: with ordinals from 5 on, a partition of 2 keeps 5 and 6.
    """
    rolling = (stateful_set["spec"].get("updateStrategy") or {}).get("rollingUpdate")
    return None if rolling is None else rolling.get("partition") or 0


def keeps_current(stateful_set: Obj, index: int) -> bool:
    """Whether the set's missing pod number `index` is created at the current revision, not the update revision.

    Without a partition, the lowest status.currentReplicas pods are.
    """
    partition = partition_of(stateful_set)
    if partition is not None:
        return index < partition
    rolling = (stateful_set["spec"].get("updateStrategy") or {}).get("type", "RollingUpdate") == "RollingUpdate"
    return rolling and index < ((stateful_set.get("status") or {}).get("currentReplicas") or 0)


def pods_to_delete(stateful_set: Obj, replicas: Sequence[Replica], update: str) -> list[Replica]:
    """Return the pods to delete, highest ordinal first; none while the update waits for an unavailable pod.

    `replicas`: all desired ones by ordinal. `update`: name of the update revision.
    """
    strategy = stateful_set["spec"].get("updateStrategy") or {}
    if strategy.get("type") == "OnDelete":
        return []
    value = (strategy.get("rollingUpdate") or {}).get("maxUnavailable")
    if value is not None:
        parallel = stateful_set["spec"].get("podManagementPolicy") == "Parallel"
        limit = max_unavailable(value, len(replicas))
        return _within_max_unavailable(replicas, update, partition_of(stateful_set) or 0, limit, parallel)
    for replica in reversed(replicas[partition_of(stateful_set) or 0 :]):
        if replica.revision != update and not replica.terminating:
            return [replica]
        if replica.unavailable:
            return []
    return []


def max_unavailable(value: int | str, replicas: int) -> int:
    """Return an absolute number or a percentage of the replicas, rounded down, but at least 1."""
    return max(1, scaled_value(value, replicas, round_up=False))


def _within_max_unavailable(
    replicas: Sequence[Replica], update: str, partition: int, at_most: int, parallel: bool
) -> list[Replica]:
    """Return the pods to delete so that at most `at_most` pods are unavailable, wherever in the set they are.

    With Parallel, outdated pods that are unavailable already are all deleted first. Otherwise a broken revision could use up
    maxUnavailable and block its own fix.
    """
    budget = at_most - sum(replica.unavailable for replica in replicas)
    old = [replica for replica in reversed(replicas) if replica.revision != update and not replica.terminating]
    if budget <= 0 and not (parallel and any(replica.unavailable for replica in old)):
        return []
    outdated = [
        replica for replica in reversed(replicas[partition:]) if replica.revision != update and not replica.terminating
    ]
    if not parallel:
        return outdated[:budget]
    broken = [replica for replica in outdated if not replica.available]
    return broken + [replica for replica in outdated if replica.available][: max(0, budget)]
