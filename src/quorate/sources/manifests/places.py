"""Where a fix belongs: in the manifest, in the kustomize patch that sets the field, or in the values of a chart."""

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache
from operator import itemgetter
from pathlib import Path
from typing import Any

from quorate.kube.go_yaml import YamlError, decode
from quorate.model import discovery
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.fix import Edit, ObjectRef, item_name, value_at
from quorate.model.manifests import Chart, Manifest, ValuesPlace, is_written, split_place
from quorate.model.operators.fixes import pointer_keys
from quorate.sources.manifests.files import read_bytes
from quorate.sources.manifests.yaml_edits import EditError, Key, line_of, value_in
from quorate.system.cache import cache_key, load_as, store_value

Texts = Callable[[str], str]
"""Returns the text of a file."""


def file_and_line(place: str) -> tuple[str, int] | None:
    """Return ("k8s/db.yaml", 12) for "k8s/db.yaml:12"; None for what was rendered, piped or read from a cluster."""
    return split_place(place) if is_written(place) else None


def manifest_of(change: Edit | None, finding: Finding, given: Evidence) -> Manifest | None:
    """Return the object that an edit changes; for a new object, or without an edit, the one that the finding is about."""
    own = finding.workload or finding.subject
    refs = [own, finding.subject] if change is None else [finding.subject, own]
    if change is not None and change.old is not None:
        ref = ObjectRef.of(change.old)
        if found := discovery.manifest_of(given, ref):
            return found
        refs = [replace(ref, namespace=name) for name in (own.namespace, "")]
    return next(filter(None, (discovery.manifest_of(given, ref) for ref in refs)), None)


def changed_paths(old: Any, new: Any) -> Iterator[tuple[Key, ...]]:
    """Yield the paths of what differs. An item of a list is given by its name, or else by its position."""
    if old == new:
        return
    if isinstance(new, list) and isinstance(old, list) and len(old) == len(new):
        old, new = ({item_name(item) or number: item for number, item in enumerate(items)} for items in (old, new))
    if isinstance(new, dict) and new:
        old = old if isinstance(old, dict) else {}
        for key in new | old:
            yield from ((key, *rest) for rest in changed_paths(old.get(key), new.get(key)))
    else:
        yield ()


def patch_with(
    manifest: Manifest, paths: Sequence[tuple[Key, ...]], texts: Texts
) -> tuple[ValuesPlace, list[str]] | None:
    """Return the last kustomize patch that sets one of these fields, and the object path of its content.

    The path is empty for a strategic merge patch. For a JSON patch, the location is that of the operation's value.
    """
    for at in reversed([at for place in manifest.patches for at in _patches_at(place, manifest, texts)]):
        patch = value_in(texts(at.file), at.line, at.path)
        if isinstance(patch, dict) and any(_sets(patch, path) for path in paths):
            return at, []
        for number, operation in reversed(list(enumerate(patch))) if isinstance(patch, list) else ():
            keys = pointer_keys(str(value_at(operation, ["path"])))
            if keys and "value" in operation and any(_leads_to(keys, path, manifest.obj) for path in paths):
                return replace(at, path=(*at.path, number, "value")), keys
    return None


def _patches_at(place: str, manifest: Manifest, texts: Texts) -> Iterator[ValuesPlace]:
    """A place without a line is a kustomization that has the patches inline."""
    from quorate.sources.repository.kustomize import may_target

    if found := file_and_line(place):
        yield ValuesPlace(*found)
        return
    for number, entry in enumerate(value_in(texts(place), 1, ("patches",)) or ()):
        patch = value_in(texts(place), 1, path := ("patches", number, "patch"))
        named = {"kind": patch.get("kind"), "name": item_name(patch)} if isinstance(patch, dict) else {}
        if patch and may_target(entry.get("target") or named, manifest.obj):
            yield ValuesPlace(place, 1, path)


def _sets(tree: Any, path: Sequence[Key]) -> bool:
    """Whether a patch has a value at the path, or a list or scalar above it, which replaces that of the base."""
    if isinstance(tree, list) and path and all(map(item_name, tree)):
        tree = {item_name(item): item for item in tree}
    return not path or not isinstance(tree, dict) or (path[0] in tree and _sets(tree[path[0]], path[1:]))


def _leads_to(keys: Sequence[str], path: Sequence[Key], tree: Any) -> bool:
    for key, step in zip(keys, path, strict=False):
        tree = value_at(tree, [key])
        if key != str(step) and not (key.isdigit() and step == item_name(tree)):
            return False
    return len(keys) <= len(path)


def with_lines(findings: Sequence[Finding], given: Evidence) -> list[Finding]:
    """Return the findings, each located at the line that its fix changes, or the nearest existing one."""
    texts = cache(lambda file: decode(read_bytes(Path(file))) if Path(file).is_file() else "")
    # To parse each file again would take a fifth of an audit whose proofs are in the cache.
    entry = cache_key("lines", str(Path.cwd()), given.source, given.environment)
    known, used = load_as(dict[str, int], entry) or {}, dict[str, int]()

    def line_in(at: ValuesPlace, paths: Sequence[tuple[Key, ...]]) -> int:
        text = texts(at.file)
        if (key := cache_key(text, repr((at, paths)))) not in known:
            known[key] = max((line_of(text, at.line, (*at.path, *p)) for p in paths or [()]), key=itemgetter(0))[1]
        return used.setdefault(key, known[key])

    placed = list(findings)
    for number, finding in sorted(enumerate(() if given.is_live else findings), key=lambda pair: pair[1].place):
        with suppress(OSError, EditError, YamlError):
            placed[number] = _with_line(finding, given, texts, line_in)
    store_value(entry if used else None, used)
    return placed


def _overriding(
    paths: Sequence[tuple[Key, ...]], chart: Chart, given: Evidence, texts: Texts
) -> Iterator[tuple[tuple[str, ...], ValuesPlace]]:
    """Yield the keys of the values that a parameter of the release or a kustomize patch of it sets, each with that place."""
    if (place := file_and_line(chart.place)) is None or (at := chart.values_at) is None:
        return
    release = next((m for m in given.documents if m.source == chart.place and m.chart != chart), None)
    for keys in (tuple(map(str, path)) for path in paths):
        name, line = ".".join(keys), at.line if at.file == place[0] else place[1]
        if any(setting.startswith(f"{name}=") for setting in chart.settings):
            named = list(_paths_of_named(value_in(texts(place[0]), line, ()), name))
            yield from [(keys, ValuesPlace(place[0], line, (*named[0], "value")))] if len(named) == 1 else ()
        elif release and at.file == place[0] and (patch := patch_with(release, [(*at.path, *keys)], texts)):
            yield keys, replace(patch[0], path=(*patch[0].path, *(*at.path, *keys)[len(patch[1]) :]))


def _paths_of_named(tree: Any, name: str) -> Iterator[tuple[Key, ...]]:
    """Yield the paths of the maps that have this `name` and a `value`."""
    if isinstance(tree, dict) and tree.get("name") == name and "value" in tree:
        yield ()
    for key, inner in tree.items() if isinstance(tree, dict) else enumerate(tree) if isinstance(tree, list) else ():
        yield from ((key, *rest) for rest in _paths_of_named(inner, name))


def _in_template(finding: Finding, texts: Texts) -> Finding:
    """A template is not YAML, so use the first line that names this kind, or any kind."""
    text = "" if is_written(finding.place) else texts(finding.place)
    found = re.search(rf"(?m)^kind: *{re.escape(finding.subject.kind)}\b", text) or re.search("(?m)^kind:", text)
    return replace(finding, place=f"{finding.place}:{len(text[: found.end()].splitlines())}") if found else finding


def _with_line(
    finding: Finding, given: Evidence, texts: Texts, line_in: Callable[[ValuesPlace, Sequence[tuple[Key, ...]]], int]
) -> Finding:
    offer, change = finding.fix.values, next((c for c in finding.fix.edits if c.old is not None), None)
    manifest = manifest_of(change, finding, given) if change else discovery.manifest_of(given, finding.subject)
    paths: list[tuple[Key, ...]] = []
    if offer is not None and (offer.values or offer.key):
        at, paths = offer.at, list(changed_paths(None, offer.values)) if offer.values else [tuple(offer.key.split("."))]
        chart = owner.chart if (owner := manifest or manifest_of(None, finding, given)) else None
        if chart and (elsewhere := tuple(_overriding(paths, chart, given, texts))):
            finding = replace(finding, fix=replace(finding.fix, values=replace(offer, elsewhere=elsewhere)))
            at, paths = elsewhere[0][1], []
        elif chart and at is None:  # a template declares the release
            finding = replace(finding, place=chart.place or finding.place)
    elif manifest is not None and manifest.chart is not None:
        at = manifest.chart.values_at if manifest.source == manifest.chart.place else None  # else it is a template
    elif manifest is None or (found := file_and_line(manifest.source)) is None:
        return finding
    else:
        at = ValuesPlace(*found)
        if change is not None:
            paths = list(changed_paths(change.old, change.new))
        elif not finding.fix.edits:  # else a new object goes beside this one
            keys = re.findall(r"[^.\[\]]+", finding.field)
            paths = [tuple(int(key) if key.isdecimal() else key for key in keys)]
        if patch := patch_with(manifest, [path for path in paths if len(path) > 1], texts):
            at, paths = patch[0], [path[len(patch[1]) :] for path in paths]
            steps = (replace(s, place=f"{at.file}:{at.line}") if s is change else s for s in finding.fix.steps)
            finding = replace(finding, fix=replace(finding.fix, steps=tuple(steps)))
    if at is None or not texts(at.file):
        return _in_template(finding, texts)
    return replace(finding, place=f"{at.file}:{line_in(at, paths)}")
