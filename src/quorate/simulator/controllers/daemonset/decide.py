"""Sync one DaemonSet (Kubernetes: pkg/controller/daemon/daemon_controller.go, syncDaemonSet).

adopt and release -> write the template's revision -> create and delete pods by node, or roll out an update -> status
"""

from quorate.kube import selectors
from quorate.kube.clock import Instant
from quorate.kube.pod import next_available
from quorate.simulator.controllers import slowstart
from quorate.simulator.controllers.adoption import adopt, claim_objects, release
from quorate.simulator.controllers.daemonset import revisions, rolling, status
from quorate.simulator.controllers.daemonset.manage import PodChanges
from quorate.simulator.controllers.daemonset.names import HASH_LABEL, PODS
from quorate.simulator.controllers.daemonset.pods import PodFactory
from quorate.simulator.controllers.daemonset.rolling import SyncContext
from quorate.simulator.controllers.daemonset.snapshot import Memory, Snapshot
from quorate.simulator.controllers.history import REVISIONS
from quorate.simulator.controllers.pod_control import delete_pod
from quorate.simulator.runtime.plan import Action, Chain, Plan, RecordEvent

BURST = 250
"""Maximum number of pods that one sync creates, and that it deletes (BurstReplicas)."""


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    daemon_set = snapshot.daemon_set
    if daemon_set["spec"].get("selector") == {}:
        message = "This daemon set is selecting all pods. A non-empty selector is required."
        return Plan((RecordEvent(daemon_set, "Warning", "SelectingAll", message),))
    selector = selectors.selector(daemon_set["spec"].get("selector"))
    claims, owned = claim_objects(daemon_set, REVISIONS, snapshot.revisions, selector)
    claims += [adopt(daemon_set, PODS, pod) for pod in snapshot.orphans]
    claims += [release(daemon_set, PODS, pod) for pods in snapshot.nodes.to_release.values() for pod in pods]
    if claims:
        return Plan(tuple(claims), memory=_memory(snapshot))
    history = revisions.construct_history(daemon_set, owned, snapshot.name_conflict, snapshot.nodes.pods)
    if history.writes or history.current is None:
        return Plan(tuple(history.writes), memory=_memory(snapshot))
    out_of_sync = [snapshot.nodes.out_of_sync[node] for node in sorted(snapshot.nodes.out_of_sync)]
    context = SyncContext(daemon_set, snapshot.nodes, out_of_sync, history.revision_hash, now)
    changes = PodChanges(daemon_set, history.revision_hash, rolling.surges(daemon_set), snapshot.memory, now)
    changes.add_nodes(out_of_sync)
    to_create, to_delete = changes.create, changes.delete
    if not to_create and not to_delete and rolling.is_rolling(daemon_set):
        to_create, to_delete = rolling.rolling_update(context)
    creations = slowstart.batches(_create_pods(snapshot, to_create[:BURST], history.revision_hash))
    actions: list[Action] = [delete_pod(daemon_set, name) for name in to_delete[:BURST]]
    actions += revisions.cleanup_history(daemon_set, history.old, _live_hashes(snapshot))
    status_update = status.write(daemon_set, status.counts(context))
    live = (pod for node_pods in out_of_sync for pod in node_pods.live)
    available_at = next_available(live, daemon_set["spec"].get("minReadySeconds") or 0, now)
    times = [at for at in (changes.retry_at, available_at) if at is not None and at > now]
    return Plan(
        tuple(actions),
        status_update,
        min(times, default=None),
        changes.memory(),
        on_error="continue",  # Pods are deleted even if creating others fails.
        batches=((tuple(changes.events),), *creations),
    )


def _memory(snapshot: Snapshot) -> Memory | None:
    return snapshot.memory if snapshot.memory.failed else None


def _create_pods(snapshot: Snapshot, nodes: list[str], revision_hash: str) -> list[Chain]:
    if not nodes:
        return []
    factory = PodFactory(snapshot.daemon_set, revision_hash)
    return [(factory.create(node),) for node in nodes]


def _live_hashes(snapshot: Snapshot) -> set[str]:
    """Return the revision hashes in the labels of the pods."""
    live = {labels[0] for labels in snapshot.nodes.in_sync}
    for node_pods in snapshot.nodes.out_of_sync.values():
        live |= {(pod["metadata"].get("labels") or {}).get(HASH_LABEL, "") for pod in node_pods.pods}
    return live - {""}
