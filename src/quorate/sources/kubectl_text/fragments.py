"""Parts of objects and descriptions that were pasted without their head: the fields tell the kind."""

from collections.abc import Mapping
from typing import Any

from quorate.kube.indexer import Obj
from quorate.model.unseen import UNNAMED, UNNAMED_CONTAINER
from quorate.sources.kubectl_text.fields import container_status, kind_named
from quorate.sources.kubectl_text.flat_text import indented
from quorate.sources.kubectl_text.sections import Section, parse_sections

_STATUS = frozenset(
    ("phase", "conditions", "containerStatuses", "initContainerStatuses", "hostIP", "podIP", "qosClass")
)
_CONTAINER_STATUS = frozenset(("state", "lastState", "restartCount"))
_STATE = frozenset(("waiting", "terminated", "running"))
_SPECS = (
    ("cronjob", {"jobTemplate"}),
    ("statefulset", {"volumeClaimTemplates"}),
    ("statefulset", {"serviceName", "template"}),
    ("deployment", {"template"}),
    ("pod", {"containers"}),
    ("horizontalpodautoscaler", {"scaleTargetRef"}),
    ("persistentvolumeclaim", {"accessModes", "resources"}),
    ("ingress", {"rules"}),
    ("service", {"selector", "ports"}),
)
"""Fields that only the spec of one kind has, most specific first."""
_OF_NODES = frozenset(("MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable"))
_IN_CONTAINER = frozenset(("State", "Last State", "Restart Count", "Exit Code", "Ready"))
_PLACE = "container"


def whole(document: Any, about: Obj | None) -> Obj | None:
    """Return the object that a part of a manifest belongs to; None if its fields do not tell. `about` is the requested object."""
    body = _body(document)
    if body is None:
        return None
    kind = about["kind"] if about is not None else _kind(body)
    found = kind_named(kind) if kind else ()
    if not found:
        return None
    if found[0].kind == "Pod":
        _mark_scheduled(body)
    meta = body.get("metadata") if isinstance(body.get("metadata"), dict) else {}
    named = about["metadata"] if about is not None else {"name": UNNAMED}
    return {**body, "apiVersion": found[0].api_version, "kind": found[0].kind, "metadata": {**named, **(meta or {})}}


def _mark_scheduled(pod: Obj) -> None:
    """Add the condition that follows from the state of a container, if the part does not have it."""
    status = pod.get("status")
    if not isinstance(status, dict) or not status.get("containerStatuses"):
        return
    conditions = status.get("conditions") if isinstance(status.get("conditions"), list) else []
    if not any(isinstance(c, dict) and c.get("type") == "PodScheduled" for c in conditions or ()):
        status["conditions"] = [*(conditions or ()), {"type": "PodScheduled", "status": "True"}]


def _body(document: Any) -> Obj | None:
    if isinstance(document, list) and document and all(isinstance(item, dict) for item in document):
        if any(_CONTAINER_STATUS & item.keys() for item in document):
            return {"status": {"containerStatuses": [_container_status(item) for item in document]}}
        return (
            {"status": {"conditions": document}}
            if all({"type", "status"} <= item.keys() for item in document)
            else None
        )
    if not isinstance(document, dict):
        return None
    if isinstance(document.get("spec"), dict) or isinstance(document.get("status"), dict):
        return document
    if _STATE & document.keys() and all(isinstance(v, dict) for v in document.values()):
        document = {"state": document}
    if _CONTAINER_STATUS & document.keys():
        return {"status": {"containerStatuses": [_container_status(document)]}}
    if _STATUS & document.keys():
        return {"status": document}
    return {"spec": document} if isinstance(document.get("containers"), list) else None


def _container_status(part: Mapping[str, Any]) -> Obj:
    is_running = isinstance(part.get("state"), dict) and "running" in part["state"]
    return {**container_status(UNNAMED_CONTAINER, {}, ready=is_running), **part}


def _kind(body: Obj) -> str:
    spec, status = body.get("spec"), body.get("status")
    if isinstance(spec, dict):
        return next((kind for kind, fields in _SPECS if fields <= spec.keys()), "")
    conditions = status.get("conditions") if isinstance(status, dict) else None
    types = {c.get("type") for c in conditions if isinstance(c, dict)} if isinstance(conditions, list) else set()
    if types & _OF_NODES:
        return "node"
    if any(str(t).startswith("NamespaceDeletion") for t in types):
        return "namespace"
    is_pod = isinstance(status, dict) and bool(
        (_STATUS - {"conditions", "phase"}) & status.keys() or "PodScheduled" in types
    )
    return "pod" if is_pod or types & {"ContainersReady", "Initialized"} else ""


def described_part(lines: list[str]) -> Section:
    """Return the tree of a description, or of a part of it: the state of a container becomes that of the only container."""
    keys = {line.partition(":")[0].strip() for line in lines}
    if keys & {"Containers", "Init Containers", "Name", "Status"} or not keys & _IN_CONTAINER:
        return parse_sections(indented(lines))
    is_flat = not any(line.startswith(" ") for line in lines)
    head = ["Containers:", f"{_PLACE}:" if is_flat else f"  {_PLACE}:"]
    section = parse_sections(indented([*head, *(line if is_flat else f"    {line}" for line in lines)]))
    for container in section.below("Containers"):
        container.key = UNNAMED_CONTAINER
    return section
