"""Affinity terms: which pods a term matches, by namespace and label (Kubernetes: scheduler/framework, AffinityTerm)."""

from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any, Generic, TypeVar

import orjson

from quorate.kube import Obj
from quorate.kube.selectors import Requirement, Selector, selector

Labels = Mapping[str, str]
NamespaceLabels = Callable[[str], Labels]
"""Returns the labels of a namespace."""
T = TypeVar("T")


class Term:
    """Matches pods of some namespaces by label; they are counted per value of the node label `topology_key`.

    `namespace_selector` adds further namespaces by their labels; None for none. Terms with the same content are equal; those
    that differ only in the topology key have the same `selection`. `required_labels` are those of the selector.
    """

    __slots__ = ("namespace_selector", "namespaces", "required_labels", "selection", "selector", "topology_key")

    def __init__(
        self, namespaces: frozenset[str], namespace_selector: Selector | None, selector: Selector, topology_key: str
    ) -> None:
        self.namespaces, self.namespace_selector, self.selector, self.topology_key = (
            namespaces,
            namespace_selector,
            selector,
            topology_key,
        )
        over = "-" if namespace_selector is None else _text(namespace_selector)
        self.selection = f"{','.join(sorted(namespaces))}|{over}|{_text(selector)}"
        self.required_labels = _required_labels(selector)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Term) and self.selection == other.selection and self.topology_key == other.topology_key

    def __hash__(self) -> int:
        return hash((self.selection, self.topology_key))

    def matches(self, namespace: str, labels: Labels, namespace_labels: NamespaceLabels) -> bool:
        if namespace not in self.namespaces and (
            self.namespace_selector is None or not self.namespace_selector.matches(namespace_labels(namespace))
        ):
            return False
        return self.selector.matches(labels)


def _text(label_selector: Selector) -> str:
    return "" if label_selector.nothing else repr([(r.key, r.operator, r.values) for r in label_selector.requirements])


def affinity_term(raw: Obj, namespace: str, labels: Labels) -> Term:
    """Parse a PodAffinityTerm of a pod of this namespace with these labels."""
    keys = raw.get("matchLabelKeys"), raw.get("mismatchLabelKeys")
    own = tuple((k, labels[k]) for ks in keys for k in ks or () if k in labels) if any(keys) else ()
    return _term(orjson.dumps(raw), namespace, own)


@lru_cache(maxsize=4096)
def _term(raw_text: bytes, namespace: str, own: tuple[tuple[str, str], ...]) -> Term:
    raw = orjson.loads(raw_text)
    label_selector = selector(raw.get("labelSelector"))
    own_labels = dict(own)
    requirements = [Requirement(k, "in", (own_labels[k],)) for k in raw.get("matchLabelKeys") or () if k in own_labels]
    requirements += [
        Requirement(k, "notin", (own_labels[k],)) for k in raw.get("mismatchLabelKeys") or () if k in own_labels
    ]
    names, over = raw.get("namespaces"), raw.get("namespaceSelector")
    if not names and over is None:
        names = [namespace]
    return Term(
        frozenset(names or ()),
        None if over is None else selector(over),
        narrowed(label_selector, requirements),
        raw["topologyKey"],
    )


def narrowed(label_selector: Selector, requirements: list[Requirement]) -> Selector:
    """Add requirements to a selector. One that matches nothing stays as it is."""
    if label_selector.nothing or not requirements:
        return label_selector
    return Selector(
        tuple(sorted({*label_selector.requirements, *requirements}, key=lambda r: (r.key, r.operator, r.values)))
    )


class SelectorIndex(Generic[T]):
    """Finds items by the labels that their term could match, without going through all of them."""

    __slots__ = ("_pairs", "_rest")

    def __init__(self) -> None:
        self._pairs: dict[tuple[str, str], dict[Any, T]] = {}
        self._rest: dict[Any, T] = {}

    def put(self, key: Any, term: Term, item: T) -> None:
        pairs = term.required_labels
        if pairs is None:
            self._rest[key] = item
        else:
            for pair in pairs:
                self._pairs.setdefault(pair, {})[key] = item

    def drop(self, key: Any, term: Term) -> None:
        pairs = term.required_labels
        if pairs is None:
            self._rest.pop(key, None)
            return
        for pair in pairs:
            found = self._pairs.get(pair)
            if found is not None:
                found.pop(key, None)
                if not found:
                    del self._pairs[pair]

    def candidates(self, labels: Labels) -> list[T]:
        """Return the items whose term may match these labels, each once."""
        out: list[T] = []
        for pair in labels.items():
            if pair in self._pairs:
                out += self._pairs[pair].values()
        if self._rest:
            out += self._rest.values()
        return out


def _required_labels(label_selector: Selector) -> tuple[tuple[str, str], ...] | None:
    """Return the (key, value) pairs of which an object must have one to match; None if any labels might match."""
    if label_selector.nothing:
        return ()
    for requirement in label_selector.requirements:
        if requirement.operator in ("=", "in"):
            return tuple((requirement.key, value) for value in requirement.values)
    return None
