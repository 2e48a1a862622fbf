"""Changes objects in the text of a file and adds new ones. The result is read again as kubectl would, and must be as intended."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from quorate.audit.fixing.yaml_edits import Editor, canonical
from quorate.audit.fixing.yaml_nodes import EditError, document_spans, parse
from quorate.audit.fixing.yaml_style import Style, style_of
from quorate.kube import Obj
from quorate.kube.go_yaml import YamlError, documents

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
