"""Finds which of many selectors match certain labels, without trying each: those of a namespace's Services or policies."""

from collections import Counter
from collections.abc import Iterable, Mapping
from operator import itemgetter

from quorate.kube import Obj
from quorate.kube.selectors import Selector

Pair = tuple[str, str]


class SelectorIndex:
    def __init__(self, objects: Iterable[tuple[Selector, Obj]]) -> None:
        """Index objects by a label that their selectors require."""
        self._by_pair: dict[Pair | None, list[tuple[int, Selector, Obj]]] = {}
        entries = [(selector, obj) for selector, obj in objects if not selector.nothing]
        counts = Counter(pair for selector, _ in entries for pair in _required(selector))
        for number, (selector, obj) in enumerate(entries):
            # Many selectors require a label such as that of the release: the rarest tells most.
            pair = min(_required(selector), key=counts.__getitem__, default=None)
            self._by_pair.setdefault(pair, []).append((number, selector, obj))

    def matching(self, labels: Mapping[str, str]) -> list[Obj]:
        """Return the objects whose selectors match, in the order in which they were given."""
        candidates = (e for pair in (None, *labels.items()) for e in self._by_pair.get(pair, ()))
        found = [entry for entry in candidates if entry[1].matches(labels)]
        return [obj for _, _, obj in sorted(found, key=itemgetter(0))]


def _required(selector: Selector) -> list[Pair]:
    return [(r.key, r.values[0]) for r in selector.requirements if r.operator in ("=", "in") and len(r.values) == 1]
