"""Which StatefulSets a fix for one of them can affect: those that a selector, a governing Service or a claim connects with it."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from quorate.kube import Obj
from quorate.kube.selectors import matches
from quorate.model.workload import is_rehearsed, named_claims, namespace_of, title_of


def related_sets(objects: Sequence[Obj], applications: Iterable[Iterable[str]] = ()) -> list[frozenset[str]]:
    """Group the titles of the StatefulSets. No Service, budget or scheduling rule concerns the pods of two groups.

    `applications`: titles of StatefulSets that belong together for another reason.
    """
    stateful_sets = [o for o in objects if is_rehearsed(o)]
    groups = [frozenset((title_of(s),)) for s in stateful_sets]
    for titles in applications:
        groups = _join(groups, frozenset(titles))
    for obj in objects:
        for connected in _connected(obj, [s for s in stateful_sets if namespace_of(s) == namespace_of(obj)]):
            groups = _join(groups, connected)
    return groups


def _join(groups: list[frozenset[str]], connected: frozenset[str]) -> list[frozenset[str]]:
    """Make one group of all that contain one of the connected titles."""
    joined = [g for g in groups if g & connected]
    if len(joined) < 2:
        return groups
    return [frozenset().union(*joined) if g is joined[0] else g for g in groups if g not in joined[1:]]


def _connected(obj: Obj, stateful_sets: Sequence[Obj]) -> Iterator[frozenset[str]]:
    """Yield the sets that each of its selectors concerns, those of which it is the governing Service, and those with its claims."""
    own = {title_of(obj)} if is_rehearsed(obj) else set()
    if own:
        claims = set(named_claims(obj))
        yield frozenset(own | {title_of(s) for s in stateful_sets if not claims.isdisjoint(named_claims(s))})
    spec = obj.get("spec") or {}
    if obj["kind"] == "Service":
        name = obj["metadata"].get("name")
        yield frozenset(title_of(s) for s in stateful_sets if s["spec"].get("serviceName") == name)
        # A Service has a plain mapping of labels; an empty one selects no pod.
        spec = {"selector": {"matchLabels": spec["selector"]}} if spec.get("selector") else {}
    for selector in _selectors(spec):
        yield frozenset(own | {title_of(s) for s in stateful_sets if matches(selector, _pod_labels(s))})


def _pod_labels(stateful_set: Obj) -> dict[str, str]:
    return (stateful_set["spec"]["template"].get("metadata") or {}).get("labels") or {}


def _selectors(value: Any) -> Iterator[Obj]:
    """Yield every label selector in a nested value."""
    if isinstance(value, list):
        for item in value:
            yield from _selectors(item)
    elif isinstance(value, dict):
        for key, item in value.items():
            if key in ("selector", "labelSelector") and isinstance(item, dict):
                yield item
            else:
                yield from _selectors(item)
