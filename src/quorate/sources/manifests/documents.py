"""Turn the text of manifests into objects, each with its line."""

import re
from bisect import bisect
from collections.abc import Iterator, Sequence
from operator import itemgetter
from typing import Any

from quorate.errors import QuorateError
from quorate.kube import Obj, go_yaml
from quorate.kube.api_resources import built_in_resources
from quorate.kube.go_yaml import YamlError
from quorate.kube.regexes import lazy_regex
from quorate.model.manifests import Manifest

TEMPLATE = lazy_regex(r"^# Source: (\S+/templates/\S+)$", re.MULTILINE)
"""The comment that helm writes above each object."""
HEAD = frozenset(("apiVersion", "kind", "metadata"))


class ManifestError(QuorateError):
    """A file cannot be read as Kubernetes manifests. The message gives the file, the line and the problem."""


class NotAnObjectError(ManifestError):
    """A YAML document is not a Kubernetes object. `is_meant`: it is intended as one, but lacks e.g. a name."""

    is_meant = False


def manifests_in(text: str, source: str = "<text>", *, strict: bool = True) -> list[Manifest]:
    """Return the objects of a text. Raises ManifestError; unless `strict`, not for documents that are not objects."""
    objects, others = documents_in(text, source)
    if strict and others:
        raise others[0]
    return objects


def documents_in(text: str, file: str) -> tuple[list[Manifest], list[NotAnObjectError]]:
    """Return (the objects of a text, the errors in its other documents). Raises ManifestError for invalid YAML."""
    objects, others = [], []
    templates = [(0, ""), *((text.count("\n", 0, m.start()) + 1, m[1]) for m in TEMPLATE.finditer(text))]
    try:
        for document in go_yaml.documents(text):
            warnings = tuple(
                f'{file}:{line}: key "{key}" is written twice; the last one counts, as for kubectl'
                for line, key in document.duplicates
            )
            _, template = templates[bisect(templates, document.line, key=itemgetter(0)) - 1]
            twice = {key: line for line, key in reversed(document.duplicates)}
            unseparated = f"{file}:{min(map(twice.__getitem__, HEAD))}" if twice.keys() >= HEAD else ""
            try:
                for manifest in _objects(f"{file}:{document.line}", document.value):
                    objects.append(
                        Manifest(
                            manifest.source, manifest.obj, warnings=warnings, template=template, unseparated=unseparated
                        )
                    )
                    warnings = ()
            except NotAnObjectError as error:
                error.is_meant = _is_meant(document.value)
                others.append(error)
    except YamlError as error:
        at = f":{error.line}" if error.line else ""
        hint = " (a Helm template? Give the chart's folder instead)" if "{{" in text else ""
        raise ManifestError(f"{file}{at}: {error}{hint}") from None
    return objects, others


def complete(objects: Sequence[Manifest], others: Sequence[NotAnObjectError] = ()) -> list[Manifest]:
    """Return the objects. Raises ManifestError if a document that is meant to be one is not, or the next has replaced it."""
    for error in (error for error in others if error.is_meant):
        raise error
    for place in (
        m.unseparated for m in objects if m.unseparated and not m.template
    ):  # most users cannot edit the chart
        raise ManifestError(f"{place}: --- is missing above this object; kubectl would drop the one before")
    return list(objects)


def _is_meant(value: Any) -> bool:
    """Whether a document is meant to be an object of Kubernetes. The values of a chart may have a kind, but no spec."""
    if isinstance(value, list):
        return any(isinstance(item, dict) and item.keys() >= HEAD and _is_meant(item) for item in value)
    if not isinstance(value, dict) or not value.keys() & {"metadata", "spec", "items"}:
        return False
    return any(r.kind == value.get("kind") or r.api_version == value.get("apiVersion") for r in built_in_resources())


def _objects(source: str, obj: Any, list_of: Obj | None = None) -> Iterator[Manifest]:
    """Yield the object, or those of a list. The items of a list such as PodList need no kind of their own."""
    if not isinstance(obj, dict):
        raise NotAnObjectError(f"{source}: expected a Kubernetes object, found {_describe(obj)}")
    if str(obj.get("kind", "")).endswith("List") and isinstance(obj.get("items", ""), list | None):
        for item in obj["items"] or ():
            yield from _objects(source, item, obj)
        return
    if list_of is not None and list_of["kind"] != "List" and not obj.get("kind"):
        obj = {"apiVersion": list_of.get("apiVersion"), "kind": list_of["kind"].removesuffix("List"), **obj}
    for field in ("apiVersion", "kind"):
        if not isinstance(obj.get(field), str):
            raise NotAnObjectError(f"{source}: {field} is missing: not a Kubernetes object")
    meta = obj.get("metadata")
    if not isinstance(meta, dict) or not (meta.get("name") or meta.get("generateName")):
        raise NotAnObjectError(f"{source}: {obj['kind']} without metadata.name")
    if not isinstance(meta.get("name", ""), str):
        raise NotAnObjectError(f"{source}: metadata.name of this {obj['kind']} is not text: write it in quotes")
    yield Manifest(source, obj)


def _describe(value: Any) -> str:
    if isinstance(value, list):
        return "a list"
    if value is None:
        return "nothing"
    return "text" if isinstance(value, str) else f"{type(value).__name__} {value!r}"
