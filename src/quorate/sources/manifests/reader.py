"""Read manifests from files, folders, kustomizations and charts, each with its file and line."""

import re
import sys
from bisect import bisect
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from operator import itemgetter
from pathlib import Path
from typing import Any

from quorate.kube import yaml_documents
from quorate.kube.api_resources import built_in_resources
from quorate.kube.go_yaml import YamlError
from quorate.kube.lazy_regex import lazy_regex
from quorate.simulator.runtime.plan import Obj
from quorate.sources.manifests.folders import SUFFIXES, ChoiceError, choose_environment, contents_of, is_kustomization
from quorate.sources.manifests.rendering import Chart, RenderError, build_kustomization, render_chart

TEMPLATE = lazy_regex(r"^# Source: (\S+/templates/\S+)$", re.MULTILINE)
"""The comment that helm writes above each object."""
HELM_HOOK = "helm.sh/hook"
HEAD = frozenset(("apiVersion", "kind", "metadata"))


class ManifestError(Exception):
    """A file cannot be read as Kubernetes manifests. The message gives the file, the line and the problem."""


@dataclass(frozen=True, slots=True)
class Manifest:
    """An object and its source, e.g. "etcd.yaml:12".

    skipped    why a document of a folder is not an object; else ""
    warnings   what kubectl accepts but the author hardly meant, such as a key that is written twice
    template   the template of a chart from which helm rendered it, e.g. "shop/charts/redis/templates/set.yaml"; else ""
    chart      the chart, if it was rendered here
    is_broken  whether a skipped document was meant to be an object, but lacks its name or the like
    unseparated  the place above which "---" is missing, so that this object has replaced the one before; else ""
    """

    source: str
    obj: Obj
    skipped: str = ""
    warnings: tuple[str, ...] = ()
    template: str = ""
    chart: Chart | None = None
    is_broken: bool = False
    unseparated: str = ""


class _NotAnObjectError(Exception):
    """A YAML document is not a Kubernetes object."""


def read_manifests(
    paths: list[str], kustomizations: list[str] | None = None, chart: Chart | None = None
) -> list[Manifest]:
    """Return the documents of files and folders ("-": standard input), kustomizations and a chart, in order.

    Raises ManifestError. A document that is not a Kubernetes object is an error in a file that was named. In a folder, which
    may also hold chart values and the like, it is skipped.
    """
    out: list[Manifest] = []
    try:
        for path in paths:
            out += _read(path)
        for folder in kustomizations or ():
            if not is_kustomization(Path(folder)):
                raise ManifestError(f"{folder}: no kustomization.yaml in this folder")
            out += _built(folder)
        if chart is not None:
            out += _rendered(chart)
    except (ChoiceError, RenderError) as error:
        raise ManifestError(str(error)) from None
    return out


def _read(path: str) -> list[Manifest]:
    if path == "-":
        return list(_documents("<stdin>", yaml_documents.decode(sys.stdin.buffer.read()), strict=True))
    if not Path(path).exists():
        raise ManifestError(f"{path}: no such file or folder")
    return _read_folder(path) if Path(path).is_dir() else _read_file(Path(path), strict=True)


def _read_file(file: Path, *, strict: bool) -> list[Manifest]:
    try:
        text = yaml_documents.decode(file.read_bytes())
    except OSError as error:
        raise ManifestError(f"{file}: {error.strerror}") from None
    return list(_documents(str(file), text, strict))


def _read_folder(path: str) -> list[Manifest]:
    contents = contents_of(Path(path))
    out: list[Manifest] = []
    sets: dict[tuple[str, str, str], list[Path]] = {}
    for file in contents.files:
        for manifest in _read_file(file, strict=False):
            out.append(manifest)
            if (kind := manifest.obj.get("kind")) in ("StatefulSet", "Deployment"):
                meta = manifest.obj["metadata"]
                sets.setdefault((str(kind), str(meta.get("namespace")), str(meta.get("name"))), []).append(file)
    if any(kind == "StatefulSet" for kind, _, _ in sets):
        sets = {key: files for key, files in sets.items() if key[0] == "StatefulSet"}
    choose_environment(Path(path), sets, contents.files)
    for folder in contents.kustomizations:
        out += _built(path if folder == Path(path) else str(folder))
    for chart in contents.charts:
        out += _rendered(Chart(str(chart)))
    if not (out or contents.files or contents.kustomizations or contents.charts):
        raise ManifestError(f"{path}: no {', '.join(SUFFIXES[:-1])} or {SUFFIXES[-1]} file in this folder")
    why = "skipped, as by kubectl: its suffix is not in lower case"
    return [*(Manifest(str(file), {}, f"{file}: {why}") for file in contents.unread), *out]


def _built(folder: str) -> list[Manifest]:
    return list(_documents(f"{folder} (kustomize)", build_kustomization(folder), strict=True))


def _rendered(chart: Chart, values: Obj | None = None) -> list[Manifest]:
    """The source of each object is its template."""
    found = [m for m in _documents(chart.path, render_chart(chart, values), strict=True) if _stays_installed(m.obj)]
    return [replace(m, source=f"{chart.path}/{m.template.partition('/')[2]}", chart=chart) for m in found]


def _stays_installed(obj: Obj) -> bool:
    """Whether an object of a chart runs after `helm install`. Some charts install their database as a hook."""
    annotations = obj["metadata"].get("annotations")
    if not isinstance(annotations, dict) or HELM_HOOK not in annotations:  # the API server reports what is wrong
        return True
    hooks = re.split(r"[\s,]+", str(annotations[HELM_HOOK]))
    is_deleted = "hook-succeeded" in str(annotations.get(f"{HELM_HOOK}-delete-policy"))
    return (
        obj["kind"] not in ("Job", "Pod") and not is_deleted and not {"pre-install", "post-install"}.isdisjoint(hooks)
    )


def with_values(manifests: Sequence[Manifest], chart: Chart, values: Obj) -> list[Manifest]:
    """Return the manifests with those of this chart rendered again, with these values added. Raises ManifestError."""
    try:
        return [*(m for m in manifests if m.chart != chart), *_rendered(chart, values)]
    except RenderError as error:
        raise ManifestError(str(error)) from None


def manifests_in(text: str, source: str = "<text>", *, strict: bool = True) -> list[Manifest]:
    """Return the documents of a text. Raises ManifestError; unless `strict`, not for documents that are no objects."""
    return list(_documents(source, text, strict))


def check_complete(manifests: Sequence[Manifest]) -> None:
    """Raise ManifestError for a document that is meant to be an object, but was skipped or replaced by the next one."""
    for manifest in manifests:
        if manifest.is_broken:
            raise ManifestError(manifest.skipped.removesuffix(": skipped"))
        if manifest.unseparated and not manifest.template:  # who renders a chart often may not edit it
            raise ManifestError(
                f"{manifest.unseparated}: --- is missing above this object; kubectl would drop the one before"
            )


def _documents(file: str, text: str, strict: bool) -> Iterator[Manifest]:
    templates = [(0, ""), *((text.count("\n", 0, m.start()) + 1, m[1]) for m in TEMPLATE.finditer(text))]
    try:
        for document in yaml_documents.documents(text):
            warnings = tuple(
                f'{file}:{line}: key "{key}" is written twice; the last one counts, as for kubectl'
                for line, key in document.duplicates
            )
            _, template = templates[bisect(templates, document.line, key=itemgetter(0)) - 1]
            twice = {key: line for line, key in reversed(document.duplicates)}
            unseparated = f"{file}:{min(map(twice.__getitem__, HEAD))}" if twice.keys() >= HEAD else ""
            try:
                for manifest in _objects(f"{file}:{document.line}", document.value):
                    yield replace(manifest, warnings=warnings, template=template, unseparated=unseparated)
                    warnings = ()
            except _NotAnObjectError as error:
                if strict:
                    raise ManifestError(str(error)) from None
                yield Manifest(f"{file}:{document.line}", {}, f"{error}: skipped", is_broken=_is_meant(document.value))
    except YamlError as error:
        at = f":{error.line}" if error.line else ""
        hint = " (a Helm template? helm template CHART | quorate rehearse -)" if "{{" in text else ""
        raise ManifestError(f"{file}{at}: {error}{hint}") from None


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
        raise _NotAnObjectError(f"{source}: expected a Kubernetes object, found {_describe(obj)}")
    if str(obj.get("kind", "")).endswith("List") and isinstance(obj.get("items", ""), list | None):
        for item in obj["items"] or ():
            yield from _objects(source, item, obj)
        return
    if list_of is not None and list_of["kind"] != "List" and not obj.get("kind"):
        obj = {"apiVersion": list_of.get("apiVersion"), "kind": list_of["kind"].removesuffix("List"), **obj}
    for field in ("apiVersion", "kind"):
        if not isinstance(obj.get(field), str):
            raise _NotAnObjectError(f"{source}: {field} is missing: not a Kubernetes object")
    meta = obj.get("metadata")
    if not isinstance(meta, dict) or not (meta.get("name") or meta.get("generateName")):
        raise _NotAnObjectError(f"{source}: {obj['kind']} without metadata.name")
    if not isinstance(meta.get("name", ""), str):
        raise _NotAnObjectError(f"{source}: metadata.name of this {obj['kind']} is not text: write it in quotes")
    yield Manifest(source, obj)


def _describe(value: Any) -> str:
    if isinstance(value, list):
        return "a list"
    if value is None:
        return "nothing"
    return "text" if isinstance(value, str) else f"{type(value).__name__} {value!r}"
