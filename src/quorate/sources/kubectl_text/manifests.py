"""Manifests and descriptions as people paste them: with parts left out, cut off, or without their header."""

import re
from collections.abc import Mapping
from typing import Any

import orjson

from quorate.kube import Obj, go_yaml
from quorate.kube.go_yaml import YamlError
from quorate.kube.regexes import lazy_regex
from quorate.model.unknown_fields import UNNAMED, UNNAMED_CONTAINER
from quorate.sources.kubectl_text.descriptions import Section, indented, parse_sections
from quorate.sources.kubectl_text.fields import container_status, kind_named

# YAML and JSON as users paste them: with parts left out, cut off at the end, or with a line too many.

_OMITTED = lazy_regex(
    r"\s*(?:- *)?(?:#.*|\.{3,}|…|[\[(<{]\s*(?:\.{3}|…|snip\w*|omitted|truncated|redacted|cut).{0,40}"
    r"|-{2,}\s*(?:snip|omitted|cut|8<).*|\.{3}\s*.{0,60}\s*\.{3})\s*$",
    re.I,
)
"""A line in place of what was left out."""
MAX_REPAIRS = 12
"""Lines that may be dropped before the rest of a document is given up."""
MAX_REPAIRED_BYTES = 1 << 20


def parse_manifest(text: str) -> tuple[list[Any], bool]:
    """Return the documents of a text that can be read, and whether something was left out or had to be."""
    lines = [line for line in text.split("\n") if not _OMITTED.match(line)]
    cut = any(_OMITTED.match(line) and not line.lstrip().startswith("#") for line in text.split("\n"))
    kept = "\n".join(lines)
    if kept.lstrip()[:1] == '"':
        kept = f"{{{kept.strip().rstrip(',')}}}"  # fields without the braces of their object
    if kept.lstrip()[:1] in ("{", "["):
        return _json(kept.lstrip(), cut=cut)
    out: list[Any] = []
    for part in re.split(r"^---.*$", kept, flags=re.M):
        documents, part_cut = _yaml(part)
        out += documents
        cut = cut or part_cut
    return out, cut


def _json(text: str, *, cut: bool) -> tuple[list[Any], bool]:
    end = max(text.rfind("}"), text.rfind("]")) + 1
    try:
        return [orjson.loads(text[:end])], cut
    except orjson.JSONDecodeError:
        pass
    documents, _ = _yaml(text[:end])  # which allows the commas that a left-out part leaves behind
    if documents:
        return documents, cut
    closed = _closed(text)
    return ([closed], True) if closed is not None else ([], True)


def _closed(text: str) -> Any:
    """Parse JSON that ends in the middle, up to its last complete value."""
    if len(text) > MAX_REPAIRED_BYTES:
        return None
    open_: list[str] = []
    ends: list[tuple[int, str]] = []
    in_string = escaped = False
    for at, char in enumerate(text):
        if in_string:
            in_string = escaped or char != '"'
            escaped = char == "\\" and not escaped
        elif char == '"':
            in_string = True
        elif char in "{[":
            open_.append("}" if char == "{" else "]")
            ends.append((at + 1, "".join(reversed(open_))))
        elif char in "}]":
            if not open_:
                break
            open_.pop()
            ends.append((at + 1, "".join(reversed(open_))))
        elif char == ",":
            ends.append((at, "".join(reversed(open_))))
    for end, closing in ends[: -MAX_REPAIRS - 1 : -1]:
        try:
            return orjson.loads(text[:end] + closing)
        except orjson.JSONDecodeError:
            continue
    return None


def _yaml(text: str) -> tuple[list[Any], bool]:
    if not text.strip():
        return [], False
    lines = text.split("\n")
    for repair in range(MAX_REPAIRS):
        try:
            return [document.value for document in go_yaml.documents("\n".join(lines))], repair > 0
        except YamlError as error:
            if len(text) > MAX_REPAIRED_BYTES:
                break
            lines = _without(lines, error.line)
        except (RecursionError, ValueError):
            break
    return [], True


def _without(lines: list[str], number: int) -> list[str]:
    """Drop the line of an error. Near the end, the text was cut off there."""
    at = min(max(number, 1), len(lines)) - 1
    if at >= len(lines) - 3:
        while len(lines) > 1 and not lines[-1].strip():
            lines = lines[:-1]
        return lines[:-1]
    return lines[:at] + lines[at + 1 :]


# Parts of objects and descriptions that were pasted without their header: the fields identify the kind.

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
    """Return the object that a part of a manifest belongs to; None if its kind is unclear. `about` is the requested object."""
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
