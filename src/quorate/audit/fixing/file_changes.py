"""Makes the edits of a fix in the files of its objects. The result is read again as kubectl would, and must be as intended."""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any

from quorate.kube import Obj
from quorate.kube.go_yaml import YamlError, documents
from quorate.kube.objects import non_null, without
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.fix import ObjectRef, item_name, merge_three, value_at
from quorate.model.manifests import STDIN, ValuesPlace
from quorate.sources.manifests.documents import ManifestError, manifests_in
from quorate.sources.manifests.places import Texts, changed_paths, file_and_line, manifest_of, patch_with
from quorate.sources.manifests.yaml_edits import (
    DIFFERS,
    EditError,
    Key,
    Style,
    canonical,
    document_spans,
    document_value,
    edited_document,
    parse,
    style_of,
    value_in,
)
from quorate.sources.repository.kustomize import built_from
from quorate.sources.repository.tree import CHART, FOREIGN, KUSTOMIZATIONS
from quorate.sources.repository.unknown_values import PREFIX as UNKNOWN
from quorate.sources.repository.unread import SOPS
from quorate.system.cache import cache_folder


@dataclass(frozen=True, slots=True)
class ObjectEdit:
    """An object as it is read from the document at this line, what it becomes, and the new objects that belong to it."""

    line: int
    old: Obj
    new: Obj
    added: tuple[Obj, ...] = ()


def edited_text(text: str, edits: Sequence[ObjectEdit]) -> str:
    """Return the text with these edits. New objects go to its end, or to the end of their workload's List. Raises EditError."""
    try:
        return _edited_text(text, edits)
    except YamlError as error:
        raise EditError(f"{DIFFERS}: {error}") from None


def _edited_text(text: str, edits: Sequence[ObjectEdit]) -> str:
    newline = "\r\n" if 2 * text.count("\r\n") > text.count("\n") else "\n"
    spans = [span for span in document_spans(text) if document_value(text[span[0] : span[1]]) is not None]
    last = text[spans[-1][0] :] if spans else ""
    if not text.endswith("\n") and document_value(last) != document_value(last + newline):
        raise EditError("it ends inside a string without a newline: add one")
    parts, done, intended, waiting = [], 0, [], list(edits)
    appended: list[tuple[Obj, Style]] = []
    for (start, end, is_json), document in zip(spans, documents(text), strict=True):
        part, value = text[start:end], document.value
        own = [e for e in waiting if e.line == document.line and _with_object(value, e.old, {}) != value]
        if own:
            style = style_of(part, parse(part), newline, is_json)
            for edit in own:
                waiting.remove(edit)
                value = _with_object(value, edit.old, edit.new)
                if edit.added and value.get("kind") == "List":
                    value = {**value, "items": [*value["items"], *edit.added]}
                else:
                    appended += [(obj, style) for obj in edit.added]
            parts += [text[done:start], edited_document(part, value, style)]
            done = end
        intended.append(value)
    if waiting:
        raise EditError("it has changed since it was read")
    result = "".join((*parts, text[done:]))
    for obj, style in appended:
        result = _with_document(result, obj, style if spans[-1][2] else replace(style, json_indent=None))
    if canonical([d.value for d in documents(result)]) != canonical([*intended, *(obj for obj, _ in appended)]):
        raise EditError(DIFFERS)
    return result


def _with_object(value: Any, old: Obj, new: Obj, list_of: Obj | None = None) -> Any:
    """Return a document with an object replaced. The items of a list such as PodList need no kind of their own."""
    if not isinstance(value, dict):
        return new if value == old else value
    if str(value.get("kind")).endswith("List") and isinstance(value.get("items"), list):
        return {**value, "items": [_with_object(item, old, new, value) for item in value["items"]]}
    implied = {k: old[k] for k in ("apiVersion", "kind") if k not in value and list_of is not None}
    return {k: v for k, v in new.items() if k not in implied} if {**value, **implied} == old else value


def _with_document(text: str, obj: Obj, style: Style) -> str:
    text += "" if text.endswith("\n") else style.newline
    if style.json_indent is not None:
        return text + style.flow(obj, "") + style.newline
    separator = [] if text.rstrip().endswith("\n---") else ["---"]
    return text + "".join(line + style.newline for line in (*separator, *style.block(obj)))


# The file in which each change of a fix is made, and why some have none.

PLACEHOLDER = lazy_regex(r"\$\{[^}]*\}|\{\{[^{}]*\}\}")
GENERATED = lazy_regex(r"(?im)^\s*#.*(do not (edit|modify)|(code|auto|automatically)[ -]?generated|@generated)")
TEMPLATES = (".jsonnet", ".libsonnet", ".gotmpl", ".j2", ".tpl", ".tmpl")


@dataclass(frozen=True, slots=True)
class _Change:
    """What becomes of the value at a path in a document, or of the object `old` in it, and the objects that go beside it."""

    at: ValuesPlace
    change: Callable[[Any], Any] = lambda value: value
    old: Obj | None = None
    added: tuple[Obj, ...] = ()


def why_not_edited(path: Path, text: str, roots: Sequence[Path]) -> str:
    """Return why this file must not be edited; "" if it may. It must be one of the `roots`, or in one."""
    real = path.resolve()
    root = next((root for root in roots if real.is_relative_to(root)), None)
    if root is None or real.is_relative_to(cache_folder().resolve()):
        return "is outside the repository"
    if SOPS.search(text):
        return "is encrypted"
    if GENERATED.search("\n".join(text.split("\n", 10)[:10])):
        return "is generated"
    is_pulled = any(folder.name == "charts" and _pulls_charts(folder.parent) for folder in real.parents[1:])
    if is_pulled or not set(FOREIGN).isdisjoint(real.relative_to(root).parts):
        return "is vendored"
    return "is a template" if real.suffix in TEMPLATES else ""


def _pulls_charts(folder: Path) -> bool:
    """Helm and kustomize keep the charts that they pull in charts/ beside the file that names them."""
    files = (file for name in (CHART, *KUSTOMIZATIONS) if (file := folder / name).is_file())
    return any(re.search(rb"\brepo(sitory)?: *\W?(http|oci)", file.read_bytes()) for file in files)


def why_without_file(finding: Finding, given: Evidence) -> str:
    """Return why the fix cannot be written and what to use instead; "" if a file has its objects or its values."""
    offer = finding.fix.values
    if offer is not None and offer.values:
        return (
            ""
            if offer.at
            else f"no plain YAML file has the values of release {offer.release}: the report shows what to add"
        )
    change = next((c for c in finding.fix.edits if given.is_live or file_and_line(c.place) is None), None)
    if offer is not None and (change is not None or any(c.old is not None for c in finding.fix.edits)):
        return offer.heading
    if change is None:
        return ""
    ref = ObjectRef.of(change.old) if change.old is not None else finding.workload or finding.subject
    if given.is_live:
        origin = "a dump" if given.kind == "dump" else "the cluster, which an audit never changes"
        return f"{ref.argument} comes from {origin}: run --fix on its manifest, or use the commands of the report"
    if change.place.rpartition(":")[0] == STDIN:
        return f"{ref.argument} comes from standard input: name its file, or use quorate rehearse - --write-fixes DIR"
    return f"{ref.argument} is rendered from {change.place}: make the change there"


def with_fixes(texts: Texts, findings: Iterable[tuple[Finding, Evidence]]) -> dict[str, str]:
    """Return the new texts, by file, with the fixes of these findings, each in its environment. Raises EditError."""
    edits: dict[str, dict[tuple[int, str], ObjectEdit]] = {}
    try:
        for change in (c for finding, given in findings for c in _changes(finding, given, texts)):
            file = change.at.file
            line, old = next(((d.line, d.value) for d in documents(texts(file)) if d.line >= change.at.line), (0, {}))
            old = change.old or old
            edit = edits.setdefault(file, {}).get(key := (line, canonical(old))) or ObjectEdit(line, old, old)
            known = {ObjectRef.of(obj) for own in edits[file].values() for obj in own.added}
            added = (*edit.added, *(obj for obj in change.added if ObjectRef.of(obj) not in known))
            edits[file][key] = replace(edit, new=_changed_at(edit.new, change.at.path, change.change), added=added)
    except (YamlError, ManifestError) as error:
        raise EditError(f"its file is not plain YAML: {error}") from None
    return {file: _edited_file(file, texts(file), list(own.values())) for file, own in edits.items()}


def _edited_file(file: str, text: str, edits: Sequence[ObjectEdit]) -> str:
    try:
        new = edited_text(text, edits) if edits[0].old else _with_first_values(text, edits[0].new)
    except EditError as error:
        raise EditError(f"{file}: {error}") from None
    if lost := Counter(PLACEHOLDER.findall(text)) - Counter(PLACEHOLDER.findall(new)):
        raise EditError(f"{file}: the edit would replace {next(iter(lost))}: change that variable where it is set")
    if new.count(UNKNOWN) > text.count(UNKNOWN):
        raise EditError(f"{file}: the edit needs the value of a variable that is not in the repository")
    return new


def _with_first_values(text: str, values: Obj) -> str:
    """Return a text that has only comments, or {}, with these values."""
    comments = re.sub(r"(?m)^ *\{ *\}\s*", "", text).rstrip("\n")
    return "".join(f"{line}\n" for line in (*filter(None, [comments]), *Style().block(values)))


def _changed_at(tree: Any, path: Sequence[Key], change: Callable[[Any], Any]) -> Any:
    """Return the tree with a change at this path, which may lead through texts of YAML. Their comments stay."""
    if isinstance(tree, str) and isinstance(inner := document_value(tree), dict | list | None):
        new = _changed_at(inner, path, change)
        if not inner:
            return _with_first_values(tree, new)
        return edited_document(tree, new, style_of(tree, parse(tree), "\n", False))
    if not path:
        return change(tree)
    if isinstance(position := path[0], int):  # it may be that of a new item
        items = list(tree or ())
        return [*items[:position], _changed_at(value_at(items, [position]), path[1:], change), *items[position + 1 :]]
    fields = tree if isinstance(tree, dict) else {}
    return {**fields, path[0]: _changed_at(fields.get(path[0]), path[1:], change)}


def _changes(finding: Finding, given: Evidence, texts: Texts) -> Iterator[_Change]:
    offer = finding.fix.values
    if offer is not None and offer.values and offer.at is not None:
        at = offer.at
        source = value_in(texts(at.file), at.line, at.path[:-2]) if at.path[:2] == ("spec", "template") else {}
        if any("{{" in str(value_at(source, [key])) for key in ("chart", "path")):
            raise EditError(
                f"{at.file} gives the same values to several charts: add these for {offer.release} manually"
            )
        rest = offer.values
        for keys, own in offer.elsewhere:
            yield _Change(own, partial(_as_written, value=value_at(offer.values, keys)))
            rest = _without(rest, keys)
        yield from [_Change(at, partial(_with_values, values=rest))] if rest else ()
        return
    for change in finding.fix.edits:
        manifest = manifest_of(change, finding, given)
        if manifest is None or (place := file_and_line(manifest.source)) is None:
            raise EditError(f"{change.ref.argument} has no place in {change.place}")
        at, built = ValuesPlace(*place), manifest.obj
        if manifest.chart is not None and change.old is None:  # Flux applies what stands beside a HelmRelease
            yield _Change(at, old=_written({**built, "kind": "HelmRelease"}, at, texts), added=(change.new,))
            continue
        written = _written(built, at, texts)
        old, new = (_before_build(obj, built, written) for obj in (change.old, change.new))
        if old is None:
            if any(ObjectRef.of(m.obj) == change.ref for m in given.manifests):
                raise EditError(f"{change.ref.argument} would be added, but exists already")
            yield _Change(at, old=written, added=(_named_as(new, built, written),))
        elif patch := patch_with(manifest, list(changed_paths(change.old, change.new)), texts):
            old, new = (value_at(obj, patch[1]) for obj in (old, new))
            yield _Change(patch[0], partial(_onto, old=old, new=new, is_patch=not patch[1]))
        else:
            yield _Change(at, partial(_onto, old=old, new=new), written)


def _written(built: Obj, at: ValuesPlace, texts: Texts) -> Obj:
    """Return the object as its file has it."""
    documents = manifests_in(texts(at.file), "", strict=False)
    if (found := built_from(built, [m for m in documents if m.source == f":{at.line}"])) is None:
        raise EditError(f"{at.file} only declares the source of {item_name(built)}: the report shows what to change")
    return found.obj


def _before_build(tree: Any, built: Obj, written: Obj) -> Any:
    """Take from selectors the labels that kustomize adds to the pods, as it does to them. Variables stay variables."""
    after, before = (value_at(obj, ("spec", "template", "metadata", "labels")) or {} for obj in (built, written))
    if after == before or not isinstance(tree, dict | list):
        return tree
    if isinstance(tree, list):
        return [_before_build(item, built, written) for item in tree]
    new = {key: _before_build(value, built, written) for key, value in tree.items()}
    for key in ("matchLabels", "selector"):
        if isinstance(labels := tree.get(key), dict) and all(after.get(k) == v for k, v in labels.items()):
            new[key] = {name: before[name] for name in labels if name in before} or labels
    return new


def _named_as(obj: Obj, built: Obj, written: Obj) -> Obj:
    """Return a new object without the prefix, the suffix and the namespace that the build gives it."""
    meta = {**obj["metadata"], "name": item_name(obj).replace(item_name(built), item_name(written), 1)}
    if meta.get("namespace") and meta["namespace"] == built["metadata"].get("namespace"):
        meta["namespace"] = written["metadata"].get("namespace")
    return {**obj, "metadata": non_null(meta)}


def _onto(written: Any, old: Any, new: Any, is_patch: bool = False) -> Any:
    """Return what is written with what differs between `old` and `new`. A patch has only a part of them, and null removes."""
    if old == new:
        return written
    if isinstance(old, dict) and isinstance(new, dict):
        fields = dict(written) if isinstance(written, dict) else {}
        for key in (key for key in new | old if old.get(key) != new.get(key)):
            fields[key] = _onto(fields.get(key), old.get(key), new.get(key), is_patch)
        return {key: value for key, value in fields.items() if key in new or key not in old or is_patch}
    names = [list(map(item_name, items)) if isinstance(items, list) else [] for items in (old, new)]
    if not names[0] or names[0] != names[1] or not all(names[0]):
        return new if written is None else merge_three(written, old, new)
    items = list(written or ())
    for number, name in enumerate(names[0]):
        own = [n for n, item in enumerate(items) if item_name(item) == name or (n == number and "$" in item_name(item))]
        if own:
            items[own[0]] = _onto(items[own[0]], old[number], new[number], is_patch)
        elif old[number] != new[number]:
            items.append(_onto({"name": name}, old[number], new[number], is_patch))
    return items


def _as_written(written: Any, value: Any) -> Any:
    """The parameters of Argo CD are texts."""
    return str(value).lower() if isinstance(written, str) and isinstance(value, int) else _with_values(written, value)


def _without(values: Obj, keys: Sequence[str]) -> Obj:
    inner = _without(values[keys[0]], keys[1:]) if keys[1:] else {}
    return without(values, keys[0]) | ({keys[0]: inner} if inner else {})


def _with_values(written: Any, values: Any) -> Any:
    """Merge values as helm does. A list is replaced, but its items with variables stay as they are written."""
    if isinstance(written, dict) and isinstance(values, dict):
        return written | {key: _with_values(written.get(key), value) for key, value in values.items()}
    if isinstance(written, list) and isinstance(values, list):
        kept = {number: item for number, item in enumerate(written) if PLACEHOLDER.search(str(item))}
        return [kept.get(number, item) for number, item in enumerate(values)]
    return values
