"""Watches that enqueue a volume: its pods, its claim, its attachments and their nodes."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.attachments import ATTACHMENTS_BY_NODE, VOLUME_ATTACHMENTS, volume_of
from quorate.kube.pod import claim_names, is_ready
from quorate.kube.ports import Reader
from quorate.kube.taints import is_out_of_service
from quorate.simulator.controllers.attachdetach.snapshot import CLAIMS, needs_volumes
from quorate.simulator.runtime.controller import Watch
from quorate.simulator.runtime.plan import Key


def pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The volumes of a pod that is bound to a node, is deleted or no longer needs its volumes."""
    pod = new if new is not None else old
    assert pod is not None
    node = pod["spec"].get("nodeName")
    if not node or not pod["spec"].get("volumes"):
        return ()
    if old and new and old["spec"].get("nodeName") == node and needs_volumes(old) == needs_volumes(new):
        return ()
    namespace, keys = pod["metadata"]["namespace"], []
    for name in claim_names(pod):
        claim = reader.get(CLAIMS, namespace, name)
        if claim is not None and claim["spec"].get("volumeName"):
            keys.append(("", claim["spec"]["volumeName"]))
    return keys


def claim_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The volumes of a claim whose binding changes."""
    before = old["spec"].get("volumeName") if old is not None else None
    after = new["spec"].get("volumeName") if new is not None else None
    if before != after:
        return [("", name) for name in (before, after) if name]
    return (("", after),) if after and old and new and _phase(old) != _phase(new) else ()


def _phase(claim: Obj) -> str | None:
    return (claim.get("status") or {}).get("phase")


def attachment_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    attachment = new if new is not None else old
    assert attachment is not None
    name = volume_of(attachment)
    return (("", name),) if name else ()


def node_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The volumes attached to a node whose readiness, out-of-service taint or volumesInUse changes."""
    if old is not None and new is not None and _relevant_fields(old) == _relevant_fields(new):
        return ()
    node = new if new is not None else old
    assert node is not None
    attached = reader.indexed(VOLUME_ATTACHMENTS, ATTACHMENTS_BY_NODE, node["metadata"]["name"])
    return [("", name) for a in attached if (name := volume_of(a))]


def _relevant_fields(node: Obj) -> tuple[bool, bool, list[str]]:
    return is_ready(node), is_out_of_service(node), (node.get("status") or {}).get("volumesInUse") or []


WATCHES = (
    Watch("pods", pod_changed),
    Watch(CLAIMS, claim_changed),
    Watch(VOLUME_ATTACHMENTS, attachment_changed),
    Watch("nodes", node_changed),
)
