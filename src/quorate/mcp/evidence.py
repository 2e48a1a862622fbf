"""One object, its events or its logs, as text without secrets."""

from contextlib import suppress
from typing import Any

import orjson

from quorate.errors import UsageError
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.kube.objects import all_containers_in, name_of, namespace_of, without
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import time_text
from quorate.model.evidence import Evidence, is_namespaced, without_empty_spec
from quorate.model.external_owners import LAST_APPLIED
from quorate.model.redaction import MASK, may_be_secret, sanitize_data, without_opaque_data
from quorate.model.target import TargetError, unknown_kind
from quorate.report.data import yaml_text
from quorate.sources.cluster.client import LOG_LINES
from quorate.sources.cluster.connection import RequestError

ENCODED = lazy_regex(r"(?<![A-Za-z\d+/])(?:H4sI|UEsDB|LS0tLS1CRUdJT|eyJ)[A-Za-z\d+/]{20,}=*")
"""Base64 of gzip, ZIP, PEM and JSON. Several tools keep a copy of the object in such an annotation."""


def find(given: Input) -> Obj:
    """Return the one object that the input names. Raises QuorateError."""
    (target,) = given.targets
    custom = None if target.resource else given.cluster.custom_resource(target.kind)
    if not (resource := custom.group_resource if custom else target.resource):
        raise TargetError(unknown_kind(target.kind))
    if resource == "secrets":
        raise UsageError("Secrets are never shown")
    listed = given.cluster.list(resource, (given.scope or "") if is_namespaced(resource) else "")
    found = [obj for obj in listed if name_of(obj) == target.name] or given.select(listed, "object")
    if len(found) > 1:
        raise TargetError(f"{target.label} is in several namespaces: give one of {', '.join(map(namespace_of, found))}")
    return found[0]


def manifest(obj: Obj) -> str:
    """Return it as YAML, without the fields that repeat it or hold encoded data, in which no secret would be recognised."""
    meta = without(obj["metadata"], "managedFields")
    if annotations := meta.get("annotations"):
        meta["annotations"] = without(annotations, LAST_APPLIED)
    shown = without_empty_spec({**obj, "metadata": meta})
    is_release = obj["kind"] == "ConfigMap" and (meta.get("labels") or {}).get("owner") == "helm"
    if is_release and "data" in shown:
        shown["data"] = dict.fromkeys(shown["data"] or (), MASK)
    return yaml_text(_masked(without_opaque_data(shown)))


def _masked(value: Any) -> Any:
    """Mask more than a report does, which quotes only what it needs: encoded text, and each variable with a suspect name."""
    if isinstance(value, list):
        return [_masked(item) for item in value]
    if isinstance(value, dict):
        is_suspect = "value" in value and may_be_secret(str(value.get("name") or ""))
        return {key: MASK if is_suspect and key == "value" else _masked(item) for key, item in value.items()}
    if not isinstance(value, str):
        return value
    with suppress(orjson.JSONDecodeError):
        if isinstance(data := orjson.loads(value), dict | list) and (masked := sanitize_data(_masked(data))) != data:
            return orjson.dumps(masked).decode()
    return ENCODED.sub(MASK, value)


def events(given: Input, obj: Obj) -> str:
    """Return a line for each event of the object, the newest first. Raises QuorateError."""
    listed = given.cluster.list("events", namespace_of(obj) or "default")  # which has those of nodes and PVs
    lines = [
        f"{time_text(event.last)} {event.type} {event.reason} (x{event.count}): {event.message}"
        for event in reversed(Evidence.of_lists({"events": listed}, 0).events_of(obj))
    ]
    return "\n".join(lines) or "No events. A cluster keeps them for about an hour."


def logs(given: Input, pod: Obj, previous: bool) -> str:
    """Return the end of the log of each container, or why it was not read. Raises QuorateError."""
    if pod["kind"] != "Pod":
        raise UsageError(f"only pods have logs: give one of the pods of {given.targets[0].label}")
    lines = []
    for container in all_containers_in(pod["spec"]):
        lines.append(f"==> container {container['name']}, up to the last {LOG_LINES} lines <==")
        try:
            log = given.cluster.log(namespace_of(pod), name_of(pod), container["name"], previous)
            lines += log[-LOG_LINES:] or ["(empty)" if given.is_live else "(not in the input)"]
        except RequestError as error:
            lines.append(f"(not read: {error.message})")
    return "\n".join(lines)
