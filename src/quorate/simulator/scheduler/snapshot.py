"""The state for one scheduling attempt of a pod, and the scheduler's memory of the last attempt."""

from dataclasses import dataclass
from typing import Any

from quorate.kube.clock import Instant
from quorate.kube.ports import Reader
from quorate.simulator.runtime.plan import Key
from quorate.simulator.scheduler.podinfo import PodInfo, is_pending
from quorate.simulator.scheduler.view import Cluster, ClusterView


@dataclass(frozen=True, slots=True)
class UnschedulablePod:
    """No node fitted when the view was at `version`. Without a change, the pod is not retried before `retry_at`.

    After an error (`errors` in a row) changes do not shorten the wait, and `version` is None.
    """

    version: int | None
    retry_at: Instant
    errors: int = 0


@dataclass(frozen=True, slots=True)
class AssumedPod:
    """A pod that is assumed on `node` until it is bound; its volumes must be bound by `until`."""

    node: str
    until: Instant
    errors: int = 0


@dataclass(frozen=True, slots=True)
class Snapshot:
    pod: PodInfo
    cluster: Cluster
    memory: UnschedulablePod | AssumedPod | None


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    """Return None for a pod that is deleted, assigned, terminating, finished, or another scheduler's."""
    view = reader.view(ClusterView)
    info = view.pending.get(key)
    if info is None:
        pod = reader.get("pods", *key)
        if pod is None or not is_pending(pod):
            return None
        info = view.pods.get(key) or PodInfo(pod)
    return Snapshot(info, Cluster(view, reader), memory)
