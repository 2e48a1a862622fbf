"""The objects in the documents of a dump: single ones, lists, and lists without a head."""

from collections.abc import Iterator
from typing import Any

from quorate.diagnose.line_breaks import without_value
from quorate.kube import api_resources

Obj = dict[str, Any]


def unfold(document: Any, hint: api_resources.APIResource | None) -> Iterator[tuple[Obj | None, str]]:
    """Yield the objects of a document, each with its resource, and None with that of a list.

    `hint` is the kind of objects that do not name theirs.
    """
    if isinstance(document, list):
        if hint is not None:
            yield None, hint.stored_resource
        for item in document:
            yield from unfold(item, hint)
        return
    if not isinstance(document, dict):
        return
    kind, version = document.get("kind"), document.get("apiVersion")
    items = document.get("items")
    if isinstance(items, list) and (kind is None or str(kind).endswith("List")):
        item_kind = api_resources.by_kind(str(version or ""), str(kind)[:-4]) if kind and kind != "List" else None
        item_kind = item_kind or (hint if kind in (None, "List") else None)
        if item_kind is not None:
            yield None, item_kind.stored_resource
        for item in items:
            if not isinstance(item, dict):
                continue
            if not item.get("kind") and kind not in (None, "List"):
                item["kind"], item["apiVersion"] = str(kind)[:-4], version
            yield from unfold(item, item_kind)
        return
    if not kind and hint is not None and isinstance(document.get("metadata"), dict):
        document["kind"], document["apiVersion"] = hint.kind, hint.api_version
    if not isinstance(document.get("kind"), str) or not isinstance(document.get("metadata"), dict):
        return
    known = api_resources.by_kind(str(document.get("apiVersion") or ""), document["kind"])
    yield (
        _redact(document) if document["kind"] in ("Secret", "ConfigMap") else document,
        known.stored_resource if known else "",
    )


def _redact(obj: Obj) -> Obj:
    """Drop a Secret's values and keep its keys, and whether a value ends with a line break: reports are shared."""
    if obj["kind"] != "Secret":
        return obj
    data = obj.get("data")
    keys = {key: without_value(value) for key, value in data.items()} if isinstance(data, dict) else {}
    keys |= dict.fromkeys(obj.get("stringData") or {}, "")
    meta = {k: v for k, v in obj["metadata"].items() if k not in ("annotations", "managedFields")}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": meta, "type": obj.get("type"), "data": keys}
