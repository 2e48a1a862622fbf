"""Attach volumes to the nodes of the pods that use them, and detach them (Kubernetes: pkg/controller/volume/attachdetach)."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.claims import (
    ATTACHMENTS_BY_NODE,
    ATTACHMENTS_BY_VOLUME,
    CLAIMS,
    CSI_DRIVERS,
    VOLUME_ATTACHMENTS,
    VOLUMES,
    allows_multi_attach,
    attachment_name,
    by_node,
    by_volume,
    claims_of,
    driver_of,
    is_attached,
    must_attach,
    node_of,
    unique_volume_name,
    volume_of,
)
from quorate.kube.clock import MINUTE, Duration, Instant
from quorate.kube.objects import is_terminating, name_of, namespace_of, status_of
from quorate.kube.pod import container_statuses, is_finished, is_ready, phase
from quorate.kube.ports import Reader
from quorate.kube.taints import is_out_of_service
from quorate.simulator.runtime.controller import (
    IGNORE_EXISTING,
    NOTHING,
    Action,
    Controller,
    Create,
    Index,
    Key,
    Patch,
    Plan,
    RecordEvent,
    Ref,
    Watch,
    delete_object,
    if_changed,
    normal,
    warning,
)

# Sync one volume: detach first, then attach (Kubernetes: attachdetach/reconciler/reconciler.go).

# The snapshot of one volume: where it is needed, attached and mounted.


class Memory(NamedTuple):
    """attaching            nodes with a pending attachment, and since when
    detaching            nodes that still have the unneeded volume mounted, and since when
    multi_attach_errors  nodes whose pods have a Multi-Attach event already
    attach_errors        (node, time) of attach errors that have been reported
    """

    attaching: tuple[tuple[str, Instant], ...] = ()
    detaching: tuple[tuple[str, Instant], ...] = ()
    multi_attach_errors: frozenset[str] = frozenset()
    attach_errors: frozenset[tuple[str, str]] = frozenset()


BLANK = Memory()


class Snapshot(NamedTuple):
    """volume       None if deleted
    desired      node -> its pods that use the volume
    attachments  all VolumeAttachments of the volume
    nodes        existing nodes with an attachment, by name
    mounted      nodes whose kubelet reports the volume in use
    """

    name: str
    volume: Obj | None
    desired: Mapping[str, Sequence[Obj]]
    attachments: Sequence[Obj]
    nodes: Mapping[str, Obj]
    mounted: frozenset[str]
    memory: Memory = BLANK


INDEXES = (
    Index(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_VOLUME, by_volume),
    Index(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_NODE, by_node),
)


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    name = key[1]
    volume = reader.get(VOLUMES, "", name)
    attachments = reader.indexed(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_VOLUME, name)
    desired: dict[str, list[Obj]] = {}
    if volume is not None and must_attach(volume, reader.get(CSI_DRIVERS, "", driver_of(volume))):
        for pod in _pods_of_claim(reader, volume):
            node = pod["spec"].get("nodeName")
            if node and needs_volumes(pod) and reader.get("nodes", "", node) is not None:
                desired.setdefault(node, []).append(pod)
    if not desired and not attachments:
        return None
    nodes_by_name = {node_of(a): reader.get("nodes", "", node_of(a)) for a in attachments}
    nodes = {at: node for at, node in nodes_by_name.items() if node is not None}
    # The state on a deleted node is unknown, so the volume counts as mounted there.
    mounted = {
        at for at in nodes_by_name if at not in nodes or (volume is not None and _has_mounted(nodes[at], volume))
    }
    return Snapshot(name, volume, desired, attachments, nodes, frozenset(mounted), memory or BLANK)


def _pods_of_claim(reader: Reader, volume: Obj) -> Iterable[Obj]:
    """Return the pods that use the volume's bound PVC."""
    ref = volume["spec"].get("claimRef")
    if not ref:
        return ()
    claim = reader.get(CLAIMS, ref.get("namespace", ""), ref.get("name", ""))
    if claim is None or claim["spec"].get("volumeName") != name_of(volume) or phase(claim) != "Bound":
        return ()
    return reader.indexed("pods", "claim", f"{ref['namespace']}/{ref['name']}")


def needs_volumes(pod: Obj) -> bool:
    """Whether a pod still needs its volumes: it has not finished, and if it is terminating, a container still runs."""
    if is_finished(pod):
        return False
    if not is_terminating(pod):
        return True
    statuses = container_statuses(pod)
    return any("running" in (c.get("state") or {}) for c in statuses)


def _has_mounted(node: Obj, volume: Obj) -> bool:
    return bool(driver_of(volume)) and unique_volume_name(volume) in (status_of(node).get("volumesInUse") or ())


# Events of the attach/detach controller, as Kubernetes words them. They regard the pods that wait for the volume.


def attached_events(volume: str, pods: Sequence[Obj]) -> list[RecordEvent]:
    """The trailing space is Kubernetes' own."""
    message = f'AttachVolume.Attach succeeded for volume "{volume}" '
    return [normal(pod, "SuccessfulAttachVolume", message) for pod in pods]


def failed_events(volume: str, pods: Sequence[Obj], error: str) -> list[RecordEvent]:
    message = f'AttachVolume.Attach failed for volume "{volume}" : {error}'
    return [warning(pod, "FailedAttachVolume", message) for pod in pods]


def multi_attach_events(volume: str, pods: Sequence[Obj], others: Mapping[str, Sequence[Obj]]) -> list[RecordEvent]:
    """`others`: node -> pods that use the volume there. Pods of other namespaces are counted, not named."""
    return [_multi_attach_event(volume, pod, [o for some in others.values() for o in some]) for pod in pods]


def _multi_attach_event(volume: str, pod: Obj, others: Sequence[Obj]) -> RecordEvent:
    same_namespace = [name_of(o) for o in others if namespace_of(o) == namespace_of(pod)]
    other_namespaces = len(others) - len(same_namespace)
    if not others:
        message = "Volume is already exclusively attached to one node and can't be attached to another"
    elif same_namespace:
        message = f"Volume is already used by pod(s) {', '.join(same_namespace)}"
        message += f" and {other_namespaces} pod(s) in different namespaces" if other_namespaces else ""
    else:
        message = f"Volume is already used by {other_namespaces} pod(s) in different namespaces"
    return warning(pod, "FailedAttachVolume", f'Multi-Attach error for volume "{volume}" {message}')


MAX_UNMOUNT_WAIT: Duration = 6 * MINUTE
"""How long to wait for an unready node to unmount an unused volume (maxWaitForUnmountDuration)."""
ATTACH_TIMEOUT: Duration = 2 * MINUTE
"""How long a CSI driver may take to attach a volume before an event reports it."""


class _SyncContext:
    def __init__(self) -> None:
        self.actions: list[Action] = []
        self.attaching: dict[str, Instant] = {}
        self.detaching: dict[str, Instant] = {}
        self.multi_attach_errors: set[str] = set()
        self.attach_errors: set[tuple[str, str]] = set()
        self.due_times: list[Instant] = []


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    context = _SyncContext()
    attachments = {node_of(attachment): attachment for attachment in snapshot.attachments}
    for node in sorted(attachments):
        if node not in snapshot.desired:
            _detach(context, snapshot, node, attachments[node], now)
    for node in sorted(snapshot.desired):
        attachment = attachments.get(node)
        if attachment is not None:
            _check_attachment(context, snapshot, node, attachment, now)
        elif snapshot.volume is not None and (allows_multi_attach(snapshot.volume) or not attachments):
            context.actions.append(_new_attachment(snapshot.volume, node))
            context.attaching[node] = now
            attachments[node] = {}
            context.due_times.append(now + ATTACH_TIMEOUT)
        else:
            context.multi_attach_errors.add(node)
            if node not in snapshot.memory.multi_attach_errors:
                others = {at: snapshot.desired[at] for at in sorted(attachments) if at in snapshot.desired}
                context.actions += multi_attach_events(snapshot.name, snapshot.desired[node], others)
    memory = Memory(
        tuple(context.attaching.items()),
        tuple(context.detaching.items()),
        frozenset(context.multi_attach_errors),
        frozenset(context.attach_errors),
    )
    due_times = [at for at in context.due_times if at > now]
    if not context.actions and not due_times and memory == Memory():
        return NOTHING
    return Plan(tuple(context.actions), requeue_at=min(due_times, default=None), memory=memory)


def _detach(context: _SyncContext, snapshot: Snapshot, node: str, attachment: Obj, now: Instant) -> None:
    """Detach a volume unless it is mounted. Force it if the node is out of service or has been unready for too long."""
    if is_terminating(attachment):
        return
    since = dict(snapshot.memory.detaching).get(node, now)
    node_object = snapshot.nodes.get(node)
    node_ready = node_object is not None and is_ready(node_object)
    is_forced = not node_ready and now - since > MAX_UNMOUNT_WAIT
    if node in snapshot.mounted and not is_forced and not (node_object is not None and is_out_of_service(node_object)):
        context.detaching[node] = since
        if not node_ready:
            context.due_times.append(since + MAX_UNMOUNT_WAIT + 1)
        return
    context.actions.append(delete_object(VOLUME_ATTACHMENTS, attachment))


def _new_attachment(volume: Obj, node: str) -> Create:
    csi, name = volume["spec"]["csi"], name_of(volume)
    spec = {"attacher": csi["driver"], "nodeName": node, "source": {"persistentVolumeName": name}}
    attachment = {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "VolumeAttachment",
        "metadata": {"name": attachment_name(csi["driver"], csi["volumeHandle"], node)},
        "spec": spec,
    }
    return Create(VOLUME_ATTACHMENTS, attachment, IGNORE_EXISTING)


def _check_attachment(context: _SyncContext, snapshot: Snapshot, node: str, attachment: Obj, now: Instant) -> None:
    """Report the result of an attachment on the pods. One that is being deleted is created again once it is gone."""
    since = dict(snapshot.memory.attaching).get(node)
    pods = snapshot.desired[node]
    if is_terminating(attachment):
        return
    if is_attached(attachment):
        if since is not None:
            context.actions += attached_events(snapshot.name, pods)
        return
    since = now if since is None else since
    error = status_of(attachment).get("attachError")
    if error:
        error_id = (node, str(error.get("time")))
        context.attach_errors.add(error_id)
        if error_id not in snapshot.memory.attach_errors:
            context.actions += failed_events(snapshot.name, pods, error.get("message", ""))
    if now >= since + ATTACH_TIMEOUT:
        spec = attachment["spec"]
        handle = ((snapshot.volume or {}).get("spec", {}).get("csi") or {}).get("volumeHandle", "")
        message = f"timed out waiting for external-attacher of {spec['attacher']} CSI driver to attach volume {handle}"
        context.actions += failed_events(snapshot.name, pods, message)
        since = now
    context.attaching[node] = since
    context.due_times.append(since + ATTACH_TIMEOUT)


# Watches that enqueue a volume: its pods, its PVC, its attachments and their nodes.


def pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The volumes of a pod that is bound to a node, is deleted or no longer needs its volumes."""
    pod = new or old or {}
    node = pod["spec"].get("nodeName")
    if not node or not pod["spec"].get("volumes"):
        return ()
    if old and new and old["spec"].get("nodeName") == node and needs_volumes(old) == needs_volumes(new):
        return ()
    return [("", claim["spec"]["volumeName"]) for claim in claims_of(reader, pod) if claim["spec"].get("volumeName")]


def claim_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The volumes of a PVC whose binding changes."""
    before = old["spec"].get("volumeName") if old is not None else None
    after = new["spec"].get("volumeName") if new is not None else None
    if before != after:
        return [("", name) for name in (before, after) if name]
    return (("", after),) if after and old and new and phase(old) != phase(new) else ()


def attachment_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return [("", name) for name in by_volume(new or old or {})]


def node_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The volumes attached to a node."""
    attached = reader.indexed(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_NODE, name_of(new or old or {}))
    return [("", name) for a in attached if (name := volume_of(a))]


def _relevant_fields(node: Obj) -> tuple[bool, bool, list[str]]:
    return is_ready(node), is_out_of_service(node), status_of(node).get("volumesInUse") or []


WATCHES = (
    Watch("pods", pod_changed),
    Watch(CLAIMS, claim_changed),
    Watch(VOLUME_ATTACHMENTS, attachment_changed),
    Watch("nodes", if_changed(_relevant_fields, node_changed)),
)


# Update a node's status.volumesAttached (Kubernetes: attachdetach/statusupdater). The key is the node.


class NodeSnapshot(NamedTuple):
    """`attached`: sorted unique names of the attached volumes."""

    node: Obj
    attached: tuple[str, ...]


def take_node_snapshot(reader: Reader, key: Key, memory: Any) -> NodeSnapshot | None:
    node = reader.get("nodes", "", key[1])
    if node is None:
        return None
    names = set()
    for attachment in reader.indexed(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_NODE, key[1]):
        volume = reader.get(VOLUMES, "", volume_of(attachment))
        # A volume that is being detached is not reported, so that the kubelet does not mount it.
        if _is_in_use(attachment) and volume is not None and driver_of(volume):
            names.add(unique_volume_name(volume))
    return NodeSnapshot(node, tuple(sorted(names)))


def decide_node(snapshot: NodeSnapshot, now: Instant) -> Plan:
    old = status_of(snapshot.node).get("volumesAttached") or []
    if sorted(volume["name"] for volume in old) == list(snapshot.attached):
        return NOTHING
    new = [{"name": name, "devicePath": ""} for name in snapshot.attached] or None
    ref = Ref.of("nodes", snapshot.node)
    return Plan((Patch(ref, {"status": {"volumesAttached": new}}, "merge", "status"),))


def _is_in_use(attachment: Obj) -> bool:
    return is_attached(attachment) and not is_terminating(attachment)


def node_of_attachment(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return (("", node_of(new or old or {})),)


NODE_WATCHES = (Watch(VOLUME_ATTACHMENTS, if_changed(_is_in_use, node_of_attachment)),)


ACCOUNT = "attachdetach-controller"

CONTROLLERS = (
    Controller(
        name="attachdetach-controller",
        watches=WATCHES,
        take_snapshot=take_snapshot,
        decide=decide,
        indexes=INDEXES,
        account=ACCOUNT,
    ),
    Controller(
        name="attachdetach-controller-nodes",
        watches=NODE_WATCHES,
        take_snapshot=take_node_snapshot,
        decide=decide_node,
        indexes=INDEXES,
        account=ACCOUNT,
    ),
)
