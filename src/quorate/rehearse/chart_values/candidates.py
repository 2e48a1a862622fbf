"""Values that may set a field, found by the keys that the chart has."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache, reduce
from pathlib import Path
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.model.fix import nested

MAX_DEPTH = 4
"""How deep a chart's values for one component are nested at most, e.g. server.ha."""


def candidates(field: str, value: Any, chart_values: Obj, words: Collection[str]) -> list[Obj]:
    """Return values that may give a field this value, the most likely first.

    chart_values   the chart's own values.yaml
    words          what the component is called in the manifests, e.g. "master", "primary"
    """
    ranked = []
    for path, section in _sections(chart_values):
        distance = sum(-1 if _is_named(key, words) else 1 for key in path)
        for number, unnamed in enumerate(shapes().get(field, ())):
            shape = _with_name(unnamed, section, words)
            if shape.keys() <= section.keys():
                ranked.append(((distance, _unknown_keys(shape, section), number), path, shape))
    ranked.sort(key=lambda entry: entry[0])
    return [nested(path, _filled(shape, value)) for _, path, shape in ranked]


@lru_cache(maxsize=1)
def shapes() -> Mapping[str, Sequence[Obj]]:
    """Return the contents of keys.yaml."""
    found: Mapping[str, Sequence[Obj]] = go_yaml.load(Path(__file__).with_name("keys.yaml").read_bytes())
    return found


def merged(values: Iterable[Obj]) -> Obj:
    """Merge values as helm does with files, the last one counts."""
    start: Obj = {}
    return reduce(merge, values, start)


def merge(old: Any, new: Any) -> Any:
    """Merge two nested mappings; other values of `new`, also None, replace those of `old`."""
    if isinstance(old, dict) and isinstance(new, dict):
        return {**old, **{key: merge(old.get(key), value) for key, value in new.items()}}
    return new


def _sections(values: Obj, path: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], Obj]]:
    yield path, values
    for key, value in values.items():
        if isinstance(value, dict) and len(path) < MAX_DEPTH:
            yield from _sections(value, (*path, key))


def words_of(*names: str) -> frozenset[str]:
    """Return names as a whole and their words, in a form that can be compared with keys: master-node is masterNode."""
    words = (word for name in names for word in (re.sub(r"\W", "", name), *re.split(r"\W", name)))
    return frozenset(word.lower() for word in words if len(word) > 2)


def _is_named(key: str, words: Collection[str]) -> bool:
    return any(word.startswith(key.lower()) or key.lower().startswith(word) for word in words)


def _with_name(shape: Any, section: Any, words: Collection[str]) -> Any:
    """Replace the key "$name" by the one in this section that is called like the component, if there is one."""
    if not isinstance(shape, dict) or not isinstance(section, dict):
        return shape
    named = next((key for key in section if _is_named(key, words)), "$name")
    keys = {key: named if key == "$name" else key for key in shape}
    return {new: _with_name(shape[old], section.get(new), words) for old, new in keys.items()}


def _unknown_keys(shape: Any, section: Any) -> int:
    """Return how many keys of the shape the chart does not name."""
    if not isinstance(shape, dict):
        return 0
    if not isinstance(section, dict):
        return len(shape)
    return sum(1 if key not in section else _unknown_keys(inner, section[key]) for key, inner in shape.items())


def _filled(shape: Any, value: Any) -> Any:
    """Return the shape with the value in its place, without keys that ask for a part which the value does not have."""
    if isinstance(shape, dict):
        filled = {key: _filled(inner, value) for key, inner in shape.items()}
        return {key: inner for key, inner in filled.items() if inner is not _MISSING}
    if isinstance(shape, list):
        return [_filled(inner, value) for inner in shape]
    if shape == "$yaml":
        return go_yaml.dump(value)
    if not isinstance(shape, str) or not shape.startswith("$"):
        return shape
    for key in shape.split(".")[1:]:
        value = value[int(key)] if isinstance(value, list) else value.get(key, _MISSING)
    return value


_MISSING = object()
