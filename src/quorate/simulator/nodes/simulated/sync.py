"""The context of one sync of a pod: its snapshot, and the actions and requeue time collected on the way."""

from dataclasses import dataclass
from typing import Any, Literal

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.simulator.nodes.simulated.annotations import Behaviour, behaviour
from quorate.simulator.nodes.simulated.lifecycle import PodLifecycle
from quorate.simulator.runtime.plan import RecordEvent

Role = Literal["main", "init", "sidecar"]

COMPONENT = "kubelet"


@dataclass(frozen=True, slots=True)
class Resize:
    """A resize in place. `reason`: "Deferred" or "Infeasible"; "" if the node has room for it."""

    reason: str = ""
    message: str = ""


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The kubelet's view of one of its pods.

    lifecycle            its memory of the pod; None if it has none
    address              for the pod's sandbox
    rejection            (reason, message) if the node cannot run the pod
    mount_error          why its volumes cannot be mounted; "" if they can
    config_errors        (container, error) for each container whose environment cannot be created
    present_images       images of the pod that the node has
    unattached_volumes   names of its volumes that are not attached to the node yet
    peers                the number of pods of its workload, itself included, that it finds by name; 0 if it needs none
    call_errors          (URL, what the client logs) of the calls that fail; calls.PEERS stands for those to its peers
    resize               None: its containers have the resources of its spec
    """

    pod: Obj
    node: Obj
    lifecycle: PodLifecycle | None
    address: str = ""
    rejection: tuple[str, str] | None = None
    mount_error: str = ""
    config_errors: tuple[tuple[str, str], ...] = ()
    present_images: frozenset[str] = frozenset()
    unattached_volumes: tuple[str, ...] = ()
    peers: int = 0
    call_errors: tuple[tuple[str, str], ...] = ()
    resize: Resize | None = None


@dataclass(frozen=True, slots=True)
class Idle:
    """In place of a snapshot while nothing happens to a pod: its kubelet is stopped."""

    lifecycle: PodLifecycle | None


class SyncContext:
    """What all steps of one sync share."""

    __slots__ = ("actions", "behaviour", "node", "now", "pod", "requeue_at", "snapshot", "stopping")

    def __init__(self, snapshot: Snapshot, now: Instant) -> None:
        self.snapshot, self.pod, self.now = snapshot, snapshot.pod, now
        self.node: str = snapshot.node["metadata"]["name"]
        self.behaviour: Behaviour = behaviour(snapshot.pod)
        self.stopping = bool(snapshot.pod["metadata"].get("deletionTimestamp"))
        self.actions: list[Any] = []
        self.requeue_at: Instant | None = None

    def requeue(self, at: Instant) -> None:
        """Sync again at `at`, unless an earlier time is already set."""
        if self.requeue_at is None or at < self.requeue_at:
            self.requeue_at = at

    def record_event(
        self, type: Literal["Normal", "Warning"], reason: str, message: str, container: str = "", role: Role = "main"
    ) -> None:
        """Record an event of the kubelet about the pod, or about one of its containers."""
        path = ""
        if container:
            path = f"spec.containers{{{container}}}" if role == "main" else f"spec.initContainers{{{container}}}"
        self.actions.append(RecordEvent(self.pod, type, reason, message, COMPONENT, self.node, path))
