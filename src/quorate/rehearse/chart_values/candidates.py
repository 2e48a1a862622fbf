"""The chart of a StatefulSet, the fields that a fix changes, and the values that may set them."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache, reduce
from importlib import resources
from pathlib import Path
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.kube.objects import field_at, labels_of, metadata_of, name_of
from quorate.model.fix import ChartValues, Edit, Fix, nested
from quorate.rehearse.fixes import Proposal

# Values that may set a field, found by the keys that the chart has.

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


# The fields that a fix changes, by the names that keys.yaml uses.

Field = tuple[str, str]
"""(name, the container to which it belongs or "")."""
WHOLE = {"PodDisruptionBudget": "budget"}
"""Kinds that charts describe with one group of values."""


def changed_fields(fix: Fix) -> dict[Field, Any]:
    """Return each field with its new value, in which None stands for a key that must go: values are merged into others."""
    return {field: _overriding(old, new) for change in fix.edits for field, old, new in _fields(change)}


def _fields(change: Edit) -> Iterator[tuple[Field, Any, Any]]:
    """Yield (field, old value, new value)."""
    kind, (old, new) = change.ref.kind, (field_at(obj, "spec") for obj in (change.old, change.new))
    if kind in WHOLE or not new:
        yield (WHOLE.get(kind, kind), ""), old, new
        return
    old_pod, new_pod = (field_at(spec, "template", "spec") for spec in (old, new))
    for before, after in zip(old_pod.get("containers") or (), new_pod.get("containers") or (), strict=True):
        yield from _differences(before, after, after["name"])
    yield from _differences(old, new, without=("template",))
    # Volumes are replaced by claims: one value says both.
    yield from _differences(old_pod, new_pod, without=("containers", "volumes"))


def _differences(
    old: Obj, new: Obj, container: str = "", without: Collection[str] = ()
) -> Iterator[tuple[Field, Any, Any]]:
    changed = (key for key in old | new if key not in without and old.get(key) != new.get(key))
    return (((key, container), old.get(key), new.get(key)) for key in changed)


def _overriding(old: Any, new: Any) -> Any:
    if not isinstance(old, dict) or not isinstance(new, dict | None):
        return new
    new = new or {}
    removed = {key: None for key, value in old.items() if value is not None and key not in new}
    return {**removed, **{key: _overriding(old.get(key), value) for key, value in new.items()}}


# The chart from which a StatefulSet comes, by its labels and the place of its template.

LABELS = ("helm.sh/chart", "chart")
MANAGED_BY = ("app.kubernetes.io/managed-by", "heritage")
COMPONENT = ("app.kubernetes.io/component", "component")
RELEASE = ("app.kubernetes.io/instance", "release")


@dataclass(frozen=True, slots=True)
class Release:
    """A chart that made a StatefulSet.

    name       how it is installed
    chart      its name, with the version if it is known
    whole      the chart that is installed: the same, or the one of which it is a subchart
    path       keys under which the values of this subchart stand; () for the chart itself
    words      what the component is called
    template   where the chart describes the StatefulSet, perhaps several of them; "" if that is not known
    """

    name: str
    chart: str
    whole: str
    path: tuple[str, ...]
    words: frozenset[str]
    template: str = ""


def release_of(stateful_set: Obj, template: str = "") -> Release | None:
    """Return None if no chart made it. `template`: as helm names it, e.g. "shop/charts/redis/templates/master/set.yaml"."""
    labels = set_labels(stateful_set)
    chart = _first(labels, LABELS)
    if not template and not (chart and _first(labels, MANAGED_BY) in ("Helm", "Tiller")):
        return None
    folders, _, file = template.partition("/templates/")
    names = folders.split("/charts/")
    chart = chart or names[-1]
    containers = [c["name"] for c in stateful_set["spec"]["template"]["spec"]["containers"]]
    texts = (_first(labels, COMPONENT), file, name_of(stateful_set), "statefulset", *containers)
    whole = names[0] if len(names) > 1 else chart
    return Release(_first(labels, RELEASE) or chart, chart, whole, tuple(names[1:]), words_of(*texts), template)


def _first(labels: Mapping[str, str], names: Sequence[str]) -> str:
    return next((labels[name] for name in names if labels.get(name)), "")


def set_labels(stateful_set: Obj) -> dict[str, str]:
    template = metadata_of(stateful_set["spec"]["template"])
    return {**(template.get("labels") or {}), **labels_of(stateful_set)}


# The keys of well-known charts, for manifests that were rendered elsewhere.


@dataclass(frozen=True, slots=True)
class KnownChart:
    """The keys of a chart that is not at hand.

    version    the version that has them
    sign       text in the StatefulSet, as charts of several publishers have the same name
    keys       the chart's values for one component
    sections   label of the component, or "" for the others -> where its values stand; by default at the top
    replicate_with   values with which another member takes over or has a copy of the data; {} if it has none
    """

    name: str
    version: str
    sign: str
    keys: Obj
    sections: Mapping[str, str]
    replicate_with: Obj


def known_values_for(proposal: Proposal, stateful_set: Obj, release: Release) -> ChartValues | None:
    """Return the values that the chart most likely has for the fix; None if those are not known."""
    known = _known_chart(stateful_set, release.chart)
    if known is None:
        return None
    labels = (*set_labels(stateful_set).values(), "")
    section = next((known.sections[label] for label in labels if label in known.sections), "")
    path = (*release.path, *filter(None, section.split(".")))
    found: dict[str, Obj] = {}
    for part in proposal.parts:
        fields = changed_fields(part.fix).items()
        values = [_value_for(name, value, known.keys, stateful_set) for (name, _), value in fields]
        if None not in values:
            found[part.check] = nested(path, merged(filter(None, values)))
    if not found:
        return None
    untested = f"keys of {known.name} {known.version}, not tested: give the chart with --chart"
    if not release.template:
        untested += "; those of a subchart belong under its name"
    return ChartValues(release.whole, release.name, merged(found.values()), frozenset(found), untested)


def replicating_values(workload: Obj, release: Release) -> Obj:
    """Return the values with which the chart has another member take over or keep a copy of the data; {} if none are known."""
    known = _known_chart(workload, release.chart)
    return nested(release.path, known.replicate_with) if known is not None and known.replicate_with else {}


def _value_for(field: str, value: Any, keys: Obj, stateful_set: Obj) -> Obj | None:
    found = candidates(field, value, keys, ())
    if field == "affinity" and str(stateful_set["spec"]["selector"]) not in str(value):
        # Its members are in several StatefulSets, and a preset keeps only the pods of one apart.
        found = [values for values in found if str(value) in str(values)]
    return next(iter(found), None)


def _known_chart(stateful_set: Obj, chart: str) -> KnownChart | None:
    name = re.sub(r"-v?\d+\.\d.*$", "", chart)
    text = str(stateful_set["spec"]).lower()
    return next((known for known in known_charts().get(name, ()) if known.sign in text), None)


@lru_cache(maxsize=1)
def known_charts() -> Mapping[str, Sequence[KnownChart]]:
    """Return the charts of the folder known/ by name."""
    out: dict[str, list[KnownChart]] = {}
    for file in sorted(resources.files(__package__).joinpath("known").iterdir(), key=lambda f: f.name):
        if not file.name.endswith(".yaml"):
            continue
        publisher: dict[str, Any] = go_yaml.load(file.read_bytes())
        for name, chart in publisher["charts"].items():
            keys = chart.get("keys") or publisher["keys"]
            known = KnownChart(
                name,
                chart["version"],
                publisher["sign"],
                keys,
                chart.get("sections") or {},
                chart.get("replicate-with") or {},
            )
            out.setdefault(name, []).append(known)
    return out
