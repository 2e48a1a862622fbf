"""Sync one volume: detach first, then attach (Kubernetes: attachdetach/reconciler/reconciler.go)."""

from dataclasses import dataclass, field

from quorate.kube import Obj
from quorate.kube.attachments import VOLUME_ATTACHMENTS, allows_multi_attach, attachment_name, is_attached, node_of
from quorate.kube.clock import MINUTE, Duration, Instant
from quorate.kube.pod import is_ready
from quorate.kube.taints import is_out_of_service
from quorate.simulator.controllers.attachdetach import events
from quorate.simulator.controllers.attachdetach.snapshot import Memory, NodeTime, Snapshot
from quorate.simulator.runtime.plan import IGNORE_EXISTING, IGNORE_NOT_FOUND, NOTHING, Action, Create, Delete, Plan, Ref

MAX_UNMOUNT_WAIT: Duration = 6 * MINUTE
"""How long to wait for an unready node to unmount an unused volume (maxWaitForUnmountDuration)."""
ATTACH_TIMEOUT: Duration = 2 * MINUTE
"""How long a CSI driver may take to attach a volume before an event reports it."""


@dataclass(slots=True)
class _SyncContext:
    actions: list[Action] = field(default_factory=list)
    attaching: dict[str, Instant] = field(default_factory=dict)
    detaching: dict[str, Instant] = field(default_factory=dict)
    multi_attach_errors: set[str] = field(default_factory=set)
    attach_errors: set[tuple[str, str]] = field(default_factory=set)
    due_times: list[Instant] = field(default_factory=list)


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
                context.actions += events.multi_attach_events(snapshot.name, snapshot.desired[node], others)
    memory = Memory(
        tuple(NodeTime(*entry) for entry in context.attaching.items()),
        tuple(NodeTime(*entry) for entry in context.detaching.items()),
        frozenset(context.multi_attach_errors),
        frozenset(context.attach_errors),
    )
    due_times = [at for at in context.due_times if at > now]
    if not context.actions and not due_times and memory == Memory():
        return NOTHING
    return Plan(tuple(context.actions), requeue_at=min(due_times, default=None), memory=memory)


def _detach(context: _SyncContext, snapshot: Snapshot, node: str, attachment: Obj, now: Instant) -> None:
    """Detach a volume unless it is mounted. Force it if the node is out of service or has been unready for too long."""
    meta = attachment["metadata"]
    if meta.get("deletionTimestamp"):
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
    context.actions.append(Delete(Ref.of(VOLUME_ATTACHMENTS, attachment), uid=meta["uid"], events=IGNORE_NOT_FOUND))


def _new_attachment(volume: Obj, node: str) -> Create:
    csi, name = volume["spec"]["csi"], volume["metadata"]["name"]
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
    if attachment["metadata"].get("deletionTimestamp"):
        return
    if is_attached(attachment):
        if since is not None:
            context.actions += events.attached_events(snapshot.name, pods)
        return
    since = now if since is None else since
    error = (attachment.get("status") or {}).get("attachError")
    if error:
        error_id = (node, str(error.get("time")))
        context.attach_errors.add(error_id)
        if error_id not in snapshot.memory.attach_errors:
            context.actions += events.failed_events(snapshot.name, pods, error.get("message", ""))
    if now >= since + ATTACH_TIMEOUT:
        spec = attachment["spec"]
        handle = ((snapshot.volume or {}).get("spec", {}).get("csi") or {}).get("volumeHandle", "")
        message = f"timed out waiting for external-attacher of {spec['attacher']} CSI driver to attach volume {handle}"
        context.actions += events.failed_events(snapshot.name, pods, message)
        since = now
    context.attaching[node] = since
    context.due_times.append(since + ATTACH_TIMEOUT)
