"""References to objects, changes of objects, and how several changes of one object combine."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.kube.api_resources import by_kind
from quorate.kube.patch.difference import strategic_difference
from quorate.kube.patch.merge import apply_merge_patch
from quorate.simulator.runtime.plan import Obj


@dataclass(frozen=True, slots=True)
class ObjectRef:
    """An object by its name. `namespace` is "" if its kind is cluster-scoped."""

    kind: str
    namespace: str
    name: str

    @classmethod
    def of(cls, obj: Obj) -> "ObjectRef":
        meta = obj["metadata"]
        return cls(obj["kind"], meta.get("namespace") or "", meta.get("name") or meta.get("generateName") or "")

    @property
    def label(self) -> str:
        """As kubectl takes it: "statefulset/db"."""
        return f"{self.kind.lower()}/{self.name}"

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"


@dataclass(frozen=True, slots=True)
class Change:
    """A whole object before and after a fix. `old` is None for a new object.

    place   where `old` stands, e.g. "k8s/db.yaml:12"; for a new object, where the finding does. The engine sets it
    """

    old: Obj | None
    new: Obj
    place: str = ""

    @property
    def patch(self) -> Obj:
        """The changed fields as a strategic merge patch; a new object completely."""
        resource = by_kind(self.new["apiVersion"], self.new["kind"])
        if self.old is None or resource is None:
            return self.new
        return strategic_difference(resource.type, self.old, self.new)

    def __repr__(self) -> str:
        return f"Change({ObjectRef.of(self.new)}, {self.patch})"


def patched(obj: Obj, patch: Obj) -> Change:
    """Return the change that a JSON merge patch makes: mappings merge, None removes a field, lists are replaced."""
    return Change(obj, apply_merge_patch(obj, patch))


def patched_pod_spec(workload: Obj, patch: Obj) -> Change:
    return patched(workload, {"spec": {"template": {"spec": patch}}})


def patched_container(workload: Obj, name: str, patch: Obj) -> Change:
    containers = workload["spec"]["template"]["spec"]["containers"]
    new = [apply_merge_patch(c, patch) if c.get("name") == name else c for c in containers]
    return patched_pod_spec(workload, {"containers": new})


def with_changes(objects: Sequence[Obj], changes: Iterable[Change]) -> tuple[Obj, ...]:
    """Return the objects with the changes, one after the other. Each changes only the fields in which its old and new differ."""
    by_ref = {ObjectRef.of(o): o for o in objects}
    for change in changes:
        ref = ObjectRef.of(change.new)
        is_known = change.old is not None and ref in by_ref
        by_ref[ref] = merge_three(by_ref[ref], change.old, change.new) if is_known else change.new
    return tuple(by_ref.values())


def merge_three(current: Any, old: Any, new: Any) -> Any:
    """Return `current` with what differs between `old` and `new`.

    Items of lists are matched by their names; maps without names by position if no list has more; else by value.
    """
    if old == new:
        return current
    if current == old:
        return new
    if isinstance(current, dict) and isinstance(new, dict):
        old = old if isinstance(old, dict) else {}
        kept = {k: v for k, v in current.items() if k in new or k not in old}
        return kept | {k: merge_three(current.get(k), old.get(k), v) for k, v in new.items() if old.get(k) != v}
    if isinstance(current, list) and isinstance(new, list):
        old = old if isinstance(old, list) else []
        if all(_have_different_names(items) for items in (current, old, new)):
            return list(merge_three(*({item_name(i): i for i in items} for items in (current, old, new))).values())
        if len(current) == len(old) == len(new) and all(isinstance(item, dict) for item in (*current, *old, *new)):
            return list(map(merge_three, current, old, new))
        return [
            *(i for i in current if i in new or i not in old),
            *(i for i in new if i not in old and i not in current),
        ]
    return new


def item_name(item: Any) -> str:
    """Return the name of an item of a list, such as a container or a claim template; "" if it has none."""
    named = item.get("metadata", item) if isinstance(item, dict) else None
    return str(named.get("name") or "") if isinstance(named, dict) else ""


def _have_different_names(items: Sequence[Any]) -> bool:
    return len(set(map(item_name, items)) - {""}) == len(items)
