"""Makes the edits of a fix in the files of its objects. The result is read again as kubectl would, and must be as intended."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from quorate.audit.engine import BUILT, STDIN
from quorate.audit.fixing.places import file_and_line
from quorate.audit.fixing.yaml_edits import EditError, Editor, Style, canonical, document_spans, parse, style_of
from quorate.kube import Obj
from quorate.kube.go_yaml import YamlError, documents
from quorate.model.command import quorate
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.fix import Edit, ObjectRef, merge_three
from quorate.model.manifests import Manifest

MOST_PASSES = 100
DIFFERS = "after the edit kubectl would read something else than intended"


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
    spans = [span for span in document_spans(text) if _value(text[span[0] : span[1]]) is not None]
    last = text[spans[-1][0] :] if spans else ""
    if not text.endswith("\n") and _value(last) != _value(last + newline):
        raise EditError("it ends inside a text, without a line break: add one")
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
                if value.get("kind") == "List":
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


def edited_document(text: str, new: Any, style: Style) -> str:
    """Return the text of one document with another value. Raises EditError and YamlError."""
    for _ in range(MOST_PASSES):
        old = _value(text)
        if canonical(old) == canonical(new):
            return text
        before, text = text, Editor(text, style).edited(parse(text), old, new)
        if text == before:
            break
    raise EditError(DIFFERS)


def _value(text: str) -> Any:
    return next((document.value for document in documents(text)), None)


def _with_object(value: Any, old: Obj, new: Obj, list_of: Obj | None = None) -> Any:
    """Return a document with an object replaced. The items of a list such as PodList need no kind of their own."""
    if not isinstance(value, dict):
        return value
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


def why_without_file(finding: Finding, given: Evidence) -> str:
    """Return why the fix cannot be written and what to use instead; "" if all its objects were read from files."""
    change = next((c for c in finding.fix.edits if given.is_live or file_and_line(c.place) is None), None)
    if change is None:
        return ""
    ref = ObjectRef.of(change.old) if change.old is not None else finding.workload or finding.subject
    source = change.place.rpartition(":")[0]
    if given.is_live:
        origin = "a dump" if given.kind == "dump" else "the cluster, which an audit only reads"
        return f"{ref.argument} comes from {origin}: run --fix on its manifest, or use the commands of the report"
    if source == STDIN:
        return f"{ref.argument} comes from standard input: name its file, or use quorate rehearse - --write-fixes DIR"
    if source.endswith(BUILT):
        command = quorate("rehearse", k=source.removesuffix(BUILT)).followed_by("--write-fixes", "DIR")
        return f"{ref.argument} is built by kustomize: run --fix on its own file, or get an overlay from {command}"
    command = quorate("rehearse").followed_by(
        "--chart", change.place.partition("/charts/")[0].partition("/templates/")[0]
    )
    return f"{ref.argument} is rendered from {change.place}: {command} --write-fixes DIR offers values of the chart"


def with_fixes(texts: Mapping[str, str], given: Evidence, findings: Sequence[Finding]) -> dict[str, str]:
    """Return the texts, by file, with the changes of these findings. `given` was read from them. Raises EditError."""
    edits: dict[tuple[str, ObjectRef], ObjectEdit] = {}
    added: set[ObjectRef] = set()
    for finding in findings:
        for change in finding.fix.edits:
            manifest = _manifest_of(change, finding, given)
            _, line = file_and_line(manifest.source) or ("", 0)
            key = manifest.source, ObjectRef.of(manifest.obj)
            edit = edits.get(key) or ObjectEdit(line, manifest.obj, manifest.obj)
            if change.old is not None:
                edits[key] = replace(edit, new=merge_three(edit.new, change.old, change.new))
            elif (ref := ObjectRef.of(change.new)) not in added:
                if any(ObjectRef.of(m.obj) == ref for m in given.manifests):
                    raise EditError(f"{ref.argument} would be added, but exists already")
                added.add(ref)
                edits[key] = replace(edit, added=(*edit.added, change.new))
    out = dict(texts)
    for file, text in texts.items():
        if own := [edit for (place, _), edit in edits.items() if place.rpartition(":")[0] == file]:
            try:
                out[file] = edited_text(text, own)
            except EditError as error:
                raise EditError(f"{file}: {error}") from None
    return out


def _manifest_of(change: Edit, finding: Finding, given: Evidence) -> Manifest:
    """Return the object to change as it is written; for a new object, the one beside which it goes."""
    refs = [ObjectRef.of(change.old)] if change.old is not None else [finding.subject, finding.workload]
    for ref in filter(None, refs):
        written = replace(ref, namespace="") if ref in given.implicit else ref
        candidates = [m for m in given.manifests if m.source == change.place and m.obj["kind"] == ref.kind]
        for namespaces in ((written.namespace,), None):  # a cluster-scoped object may name a namespace
            for manifest in candidates:
                own = ObjectRef.of(manifest.obj)
                if own.name == ref.name and (namespaces is None or own.namespace in namespaces):
                    return manifest
    raise EditError(f"{ObjectRef.of(change.new).argument} has no place in {change.place}")
