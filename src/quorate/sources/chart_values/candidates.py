"""Candidate values for a field of a chart's object: those that its templates write there, and the conventional ones."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, reduce
from importlib import resources
from itertools import pairwise, starmap, takewhile
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.kube.budgets import LIMITS
from quorate.kube.regexes import lazy_regex
from quorate.model.fix import merge_difference, merge_three, merged, nested, value_at
from quorate.sources.chart_values.fields import BUDGET, Field
from quorate.sources.chart_values.templates import ANY, Conditions, Logic, Output, Path, Value

Keys = tuple[str, ...]
Settings = dict[Keys, Any]
"""Values by their paths. None removes a value."""
AMOUNT = lazy_regex(r"\d+%?")
CHOSEN_BY_CHART = frozenset({"selector", "labelSelector", "metadata"})


def words_of(*names: str) -> tuple[str, ...]:
    """Return names as a whole and their words, in a form that can be compared with keys: master-node is masterNode."""
    words = (word for name in names for word in (re.sub(r"\W", "", name), *re.split(r"\W", name)))
    return tuple(dict.fromkeys(word.lower() for word in words if word))


def _distance(keys: Iterable[str], words: Collection[str]) -> int:
    """Return a number that is lower for keys that are named like a component."""
    return sum(-1 if _is_named(key, words) else 1 for key in keys)


def _is_named(key: str, words: Collection[str]) -> bool:
    return any(word.startswith(key.lower()) or key.lower().startswith(word) for word in words if len(word) > 2)


# Candidates from the templates.


@dataclass(frozen=True, slots=True)
class _Assignment:
    """Values that are written into a field, if the conditions hold."""

    settings: Settings
    conditions: Conditions

    def __add__(self, other: "_Assignment") -> "_Assignment":
        return _Assignment(self.settings | other.settings, self.conditions + other.conditions)


@dataclass(frozen=True, slots=True)
class TemplateValues:
    """Finds values for a field among what one template writes.

    mentioned   the paths of all values that it reads
    values      those of the chart with those of the user
    words       what the container and the component are called, the most specific first
    members     the number of pods of the workload
    """

    outputs: Value
    mentioned: Collection[Keys]
    values: Obj
    words: Sequence[str]
    members: int

    def candidates(self, field: Field) -> list[Obj]:
        """Return values, the fewest first."""
        is_new = field.old is None and (not field.path or field.kind == BUDGET)
        found: list[Settings] = []
        starts = [number for number, output in enumerate(self.outputs) if output.keys == ("kind",)]
        for start, end in pairwise([*starts, len(self.outputs)]):
            if self.outputs[start].term != field.kind:
                continue
            # Many charts have one template for several objects: each has its own conditions around all its lines.
            kind = self.outputs[start].conditions
            own = [o for o in self.outputs[start:end] if _starts_with(o.conditions, kind)]
            if is_new:
                found += replace(self, outputs=own)._settings(field) + self._solved([_Assignment({}, kind)])
            else:  # they hold, since the object exists
                outputs = [o._replace(conditions=o.conditions[len(kind) :]) for o in own]
                found += replace(self, outputs=outputs)._settings(field)
        found = found or ([] if is_new else self._settings(field))
        return [merged(*starmap(nested, settings.items())) for settings in found]

    def _settings(self, field: Field) -> list[Settings]:
        if field.kind == BUDGET or not field.path:
            return self._solved(self._limits(field)) if field.path else []
        found = self._solved(self._inner(field.path, field.name, field.old, field.new))
        for depth in range(len(field.path) - 1, -1, -1) if not field.container else ():
            # Some charts merge a value into the spec of the pod, or into the whole object.
            rest = nested(field.path[depth:], merge_difference(field.old, field.new))
            written = self._written(field.path[:depth], "")
            found += self._solved(
                _Assignment({p: rest}, o.conditions) for o, p in written if o.keys == field.path[:depth]
            )
        if not field.container and field.old is not None:
            # The Kubernetes default may replace what the chart spells out.
            guards = (value for o in self._fitting(field.path, field.name) for value, _ in o.conditions[-1:])
            found += [{keys: False} for guard in guards for keys in self._paths(guard) if self._at(keys) is True]
        return found

    def _paths(self, value: Value) -> Iterator[Keys]:
        for term in (output.term for output in value):
            yield self.keys_of(term)
            for argument in term.arguments if isinstance(term, Logic) else ():
                yield from self._paths(argument)

    def usual(self, field: Field) -> list[Obj]:
        """Return values by their usual names, among those that the template reads; among all if it computes its whole object."""
        paths = filter(None, (self.keys_of(Path(("Values", *keys))) for keys in self.mentioned))
        keys = merged(*(nested(path, {}) for path in sorted(paths)))
        is_computed = not any(output.keys == ("kind",) for output in self.outputs)
        if field.kind == BUDGET and not is_computed:
            return []
        value = merge_difference(field.old, field.new)
        keys = merged(keys, self.values) if is_computed else keys
        return [_known_part(values, keys) for values in usual_values(field.name, value, keys, self.words)]

    def _limits(self, field: Field) -> list[_Assignment]:
        """One eviction at a time can be expressed in two ways. A chart may have only one, or a default for the other."""
        old = {key: value for key, value in (field.old or {}).items() if key in LIMITS}
        new = {key: value for key, value in field.new.items() if key in LIMITS}
        if new == old:
            return self._inner(field.path, "spec", field.old, field.new)
        is_one = new == {"maxUnavailable": 1} and self.members > 1
        assignments = []
        for limits in (new, *[{"minAvailable": self.members - 1}] * is_one):
            unset = {key: None for key in LIMITS if key not in limits}
            others = [path for key in unset for _, path in self._written(("spec", key), key) if self._at(path)]
            for assignment in (
                w for key, value in limits.items() for w in self._direct(("spec", key), key, None, value)
            ):
                # The limits of other PDBs in the template are in other sections.
                sections = {path[:-1] for path in assignment.settings}
                assignments.append(_Assignment({p: None for p in others if p[:-1] in sections}, ()) + assignment)
            for output, path in self._written(("spec",), "spec"):
                removed = {(*path, key): None for key in unset if self._at((*path, key)) is not None}
                assignments.append(
                    _Assignment(removed | {(*path, key): value for key, value in limits.items()}, output.conditions)
                )
        return assignments

    def _inner(self, path: Keys, name: str, old: Any, new: Any) -> list[_Assignment]:
        """Return assignments that write a part of the field `name`: as a whole, by a switch, or key by key."""
        assignments = self._direct(path, name, old, new)
        if isinstance(new, list) and len(added := [i for i in new if i not in (old or ())]) == 1:
            gone = [item for item in old or () if item not in new]
            old, new = gone[0] if gone else None, added[0]
        if not isinstance(new, dict):
            return assignments
        before = old if isinstance(old, dict) else {}
        changed = [key for key in new if key not in CHOSEN_BY_CHART and before.get(key) != new[key]]
        parts = [found for key in changed if (found := self._best((*path, key), name, before.get(key), new[key]))]
        switches = [_Assignment({}, o.conditions) for o in self._fitting(path, name) if o.term == "" and old is None]
        return assignments + switches + ([reduce(_Assignment.__add__, parts)] if parts else [])

    def _best(self, path: Keys, name: str, old: Any, new: Any) -> _Assignment | None:
        """Conditions are solved last, as the values of other keys may meet them."""
        assignments = [
            assignment
            for assignment in self._inner(path, name, old, new)
            if assignment.settings or self._solve(assignment)
        ]
        return min(assignments, key=self._rank, default=None)

    def _direct(self, path: Keys, name: str, old: Any, new: Any) -> list[_Assignment]:
        assignments = []
        for output, keys in self._written(path, name):
            current = self._at(keys)
            if not isinstance(new, dict | list):
                values = [new]
            elif current and type(current) is type(new):
                values = [merge_difference(current, merge_three(current, old, new))]
            else:  # some charts take text, to evaluate it as a template
                values = [new, go_yaml.dump(new)] if isinstance(current, str) else [new]
            assignments += [_Assignment({keys: value}, output.conditions) for value in values]
        return assignments + [_Assignment({}, o.conditions) for o in self._fitting(path, name) if o.term == _text(new)]

    def _fitting(self, path: Keys, name: str) -> list[Output]:
        """Return what is written under this key of the field `name`, first where most of the keys above it agree."""
        outputs = (_with_key(o, path[-1]) if o.keys[-2:] == (*path[-2:-1], ANY) and path else o for o in self.outputs)
        found = (o for o in outputs if o.keys[-1:] == path[-1:] and (not name or name in o.keys))
        agreeing = [(sum(1 for _ in takewhile(bool, map(str.__eq__, o.keys[::-1], path[::-1]))), o) for o in found]
        best = max((number for number, _ in agreeing), default=0)
        return [output for number, output in agreeing if number == best]

    def _written(self, path: Keys, name: str) -> list[tuple[Output, Keys]]:
        return [(o, keys) for o in self._fitting(path, name) if (keys := self.keys_of(o.term))]

    def keys_of(self, term: object) -> Keys:
        """Return the path in the values, with the keys of the component in place of computed ones; () if it is none."""
        if not isinstance(term, Path) or term.keys[:1] != ("Values",):
            return ()
        keys: Keys = ()
        for position, key in enumerate(term.keys[1:], 2):
            section = self._at(keys)
            if key == ANY and section and isinstance(section, dict):
                order = {word: number for number, word in enumerate(self.words)}
                key = min(section, key=lambda name: order.get(re.sub(r"\W", "", name).lower(), len(order)))
            elif key == ANY:
                return keys if position == len(term.keys) else ()  # the items of a list
            keys += (key,)
        return keys

    def _at(self, keys: Keys) -> Any:
        return value_at(self.values, keys)

    def _solved(self, assignments: Iterable[_Assignment]) -> list[Settings]:
        """Conditions may be misread, so values whose conditions no value meets are still tried last."""
        found = (self._solve(assignment) or assignment.settings for assignment in sorted(assignments, key=self._rank))
        return [settings for settings in found if any(self._at(keys) != new for keys, new in settings.items())]

    def _rank(self, assignment: _Assignment) -> tuple[object, ...]:
        solved = self._solve(assignment)
        return (
            any(keys[0] not in self.values for keys in assignment.settings),
            not solved,
            self._cost(solved or assignment.settings),
        )

    def _cost(self, settings: Settings) -> tuple[int, int, int]:
        """Keys that values.yaml does not name are often deprecated."""
        unknown = sum(_unknown_keys(nested(keys, None), self.values) for keys in settings)
        return _size(settings), unknown, min((_distance(keys[:-1], self.words) for keys in settings), default=0)

    def _solve(self, assignment: _Assignment) -> Settings | None:
        """Return its values, after those that make its conditions hold; None if no value does."""
        switches: Settings = {}
        for value, is_true in reversed(assignment.conditions):
            if (needed := self._making(value, is_true, switches | assignment.settings)) is None:
                return None
            switches = needed | switches
        return switches | assignment.settings

    def _making(self, value: Value, is_true: bool, settings: Settings) -> Settings | None:
        """Return the further values that make an expression true or false. An unsupported expression needs none."""
        if is_true and (answers := [o.conditions for o in value if o.term == "true" and o.conditions and not o.keys]):
            return self._either([self._solve(_Assignment({}, conditions)) for conditions in answers], needs_all=False)
        terms = [None if o.keys else o.term for o in value]
        return self._either([self._making_term(term, is_true, settings) for term in terms], needs_all=not is_true)

    def _making_term(self, term: object, is_true: bool, settings: Settings) -> Settings | None:
        if isinstance(term, Logic):
            if term.function in ("eq", "ne"):
                return self._making_equal(term.arguments, is_true == (term.function == "eq"), settings)
            is_true = is_true != (term.function in ("not", "empty"))
            each = [self._making(argument, is_true, settings) for argument in term.arguments]
            return self._either(each, needs_all=is_true == (term.function == "and"))
        if not (keys := self.keys_of(term)):
            return {}
        current = self._with(settings, keys)
        if bool(current) == is_true:
            return {}
        if keys in settings:
            return None
        if is_true:
            return {keys: True} if current is False or (current is None and self._is_switch(keys)) else None
        # Other settings of the user, such as an affinity or an existing PVC, are never dropped.
        return {keys: False} if current is True else {keys: None} if AMOUNT.fullmatch(str(current)) else None

    def _is_switch(self, keys: Keys) -> bool:
        """Whether the template only tests for the value's presence."""
        has_parts = any(path[: len(keys)] == keys != path for path in self.mentioned)
        return not has_parts and not any(o.term == Path(("Values", *keys)) for o in self.outputs)

    def _making_equal(self, arguments: Sequence[Value], is_equal: bool, settings: Settings) -> Settings | None:
        texts = [a[0].term for a in arguments if len(a) == 1 and isinstance(a[0].term, str) and not a[0].conditions]
        if (
            texts == ["true"]
            and is_equal
            and (answer := [o for a in arguments for o in a if o.term == "true" and o.conditions])
        ):
            return self._making(answer, True, settings)
        paths = [keys for argument in arguments for o in argument if (keys := self.keys_of(o.term))]
        if not texts or len(paths) != 1:
            return {}
        current = self._with(settings, paths[0])
        if (_text(current) in texts) == is_equal or (current is None and not is_equal):
            return {}
        if paths[0] in settings or not is_equal:
            return None
        return {paths[0]: {"true": True, "false": False}.get(texts[0], texts[0])}

    def _either(self, options: Sequence[Settings | None], *, needs_all: bool) -> Settings | None:
        possible = [option for option in options if option is not None]
        if needs_all or not options:
            return {k: v for option in possible for k, v in option.items()} if len(possible) == len(options) else None
        return min(possible, key=self._cost, default=None)

    def _with(self, settings: Settings, keys: Keys) -> Any:
        own = (nested(path, value) for path, value in settings.items() if path[0] == keys[0])
        return value_at(merged({keys[0]: self.values.get(keys[0])}, *own), keys)


def _with_key(output: Output, key: str) -> Output:
    """Match a computed key, as in `{{ $key }}: {{ $value }}`, to this one."""
    term = output.term
    term = Path((*term.keys[:-1], key)) if isinstance(term, Path) and term.keys[-1:] == (ANY,) else term
    return Output(term, (*output.keys[:-1], key), output.conditions)


def _starts_with(conditions: Conditions, outer: Conditions) -> bool:
    return [(id(value), is_true) for value, is_true in conditions[: len(outer)]] == [(id(v), t) for v, t in outer]


def _text(value: Any) -> str:
    return str(value).lower() if isinstance(value, bool) else "" if value is None else str(value)


def _size(value: Any) -> int:
    """Multi-line text counts as larger than the structure that it spells out."""
    if isinstance(value, dict | list):
        return sum(map(_size, value.values() if isinstance(value, dict) else value))
    return 1 + str(value).count("\n")


# Conventional names of a field, for templates that compute their objects and for charts that are not available.

MAX_DEPTH = 4
"""The maximum nesting depth of a chart's values for one component, e.g. server.ha."""


def usual_values(field: str, value: Any, chart_values: Obj, words: Collection[str]) -> list[Obj]:
    """Return values that may give a field this value, the most likely first.

    chart_values   the keys that the chart has
    words          what the component is called in the manifests, e.g. "master", "primary"
    """
    ranked = []
    for path, section in _sections(chart_values):
        for number, shape in enumerate(shapes().get(field, [{field: "$"}])):
            if shape.keys() <= section.keys():
                ranked.append(((_distance(path, words), _unknown_keys(shape, section), number), path, shape))
    ranked.sort(key=lambda entry: entry[0])
    return [nested(path, _filled(shape, value)) for _, path, shape in ranked]


@cache
def shapes() -> Mapping[str, Sequence[Obj]]:
    """Return the contents of keys.yaml."""
    found: Mapping[str, Sequence[Obj]] = go_yaml.load(resources.files(__package__).joinpath("keys.yaml").read_bytes())
    return found


def _sections(values: Obj, path: Keys = ()) -> Iterator[tuple[Keys, Obj]]:
    yield path, values
    for key, value in values.items():
        if isinstance(value, dict) and len(path) < MAX_DEPTH:
            yield from _sections(value, (*path, key))


def _unknown_keys(shape: Any, section: Any) -> int:
    """Return how many keys of the shape the chart does not name."""
    if not isinstance(shape, dict):
        return 0
    if not isinstance(section, dict):
        return len(shape)
    return sum(1 if key not in section else _unknown_keys(inner, section[key]) for key, inner in shape.items())


def _known_part(values: Any, section: Any) -> Any:
    """Leave out the scalars that the chart does not name beside those that it does: it would ignore them."""
    if not (isinstance(values, dict) and isinstance(section, dict) and values.keys() & section.keys()):
        return values
    return {k: _known_part(v, section.get(k)) for k, v in values.items() if k in section or isinstance(v, dict)}


def _filled(shape: Any, value: Any) -> Any:
    """Return the shape with the value in its place, without keys that ask for a part which the value does not have."""
    if isinstance(shape, dict):
        filled = {key: _filled(inner, value) for key, inner in shape.items()}
        return {key: inner for key, inner in filled.items() if inner is not _MISSING}
    if isinstance(shape, list):
        return [_filled(inner, value) for inner in shape]
    if not isinstance(shape, str) or not shape.startswith("$"):
        return shape
    for key in shape.split(".")[1:]:
        parts = {str(number): item for number, item in enumerate(value)} if isinstance(value, list) else value
        value = parts.get(key, _MISSING) if isinstance(parts, dict) else _MISSING
    return value


_MISSING = object()
