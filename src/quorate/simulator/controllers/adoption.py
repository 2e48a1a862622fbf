"""Find, adopt and release objects of a controller (Kubernetes: pkg/controller/controller_ref_manager.go).

The uid in a patch makes it fail on another object of the same name.
"""

from collections.abc import Callable, Collection, Iterable
from functools import partial

from quorate.kube import Obj
from quorate.kube.objects import (
    controller_of,
    controller_reference,
    is_terminating,
    key_of,
    labels_of,
    name_of,
    namespace_of,
    spec_of,
    uid_of,
)
from quorate.kube.ports import Reader
from quorate.kube.selectors import Requirement, Selector, selector
from quorate.simulator.runtime.controller import IGNORE_NOT_FOUND, Action, Index, Key, Keys, Patch, Ref


def claim_objects(
    owner: Obj,
    resource: str,
    objects: Iterable[Obj],
    selector: Selector,
    belongs: Callable[[Obj], bool] | None = None,
    finalizer: str = "",
) -> tuple[list[Action], list[Obj]]:
    """Return patches that adopt matching orphans and release objects that no longer match, and the owned objects.

    `objects`: owned ones and orphans. `belongs`: a condition besides the selector. `finalizer`: comes and goes with the owner.
    A terminating owner neither adopts nor releases. Terminating objects are not adopted.
    """
    terminating = is_terminating(owner)
    actions: list[Action] = []
    owned = []
    for obj in objects:
        matches = selector.matches(labels_of(obj)) and (belongs is None or belongs(obj))
        if controller_of(obj) is None:
            if matches and not terminating and not is_terminating(obj):
                actions.append(adopt(owner, resource, obj, finalizer))
        elif matches:
            owned.append(obj)
        elif not terminating:
            actions.append(release(owner, resource, obj, finalizer))
    return actions, owned


def adopt(owner: Obj, resource: str, orphan: Obj, finalizer: str = "") -> Patch:
    body: Obj = {"ownerReferences": [controller_reference(owner)], "uid": uid_of(orphan)}
    if finalizer:
        body["finalizers"] = [finalizer]
    return Patch(Ref.of(resource, orphan), {"metadata": body}, "strategic", events=IGNORE_NOT_FOUND)


def release(owner: Obj, resource: str, obj: Obj, finalizer: str = "") -> Patch:
    reference = {"$patch": "delete", "uid": uid_of(owner)}
    body: Obj = {"ownerReferences": [reference], "uid": uid_of(obj)}
    if finalizer:
        body["$deleteFromPrimitiveList/finalizers"] = [finalizer]
    return Patch(Ref.of(resource, obj), {"metadata": body}, "strategic", events=IGNORE_NOT_FOUND)


def owner_of(reader: Reader, obj: Obj, resource: str, kind: str) -> Obj | None:
    """Return the object's controller if it is of this kind and its uid still matches the reference (resolveControllerRef)."""
    ref = controller_of(obj)
    if ref is None or ref["kind"] != kind:
        return None
    owner = reader.get(resource, namespace_of(obj), ref["name"])
    return owner if owner is not None and uid_of(owner) == ref["uid"] else None


Adopters = Callable[[Reader, Obj], Iterable[Key]]
"""Returns the controllers that may adopt an orphan."""


def owner_keys(resource: str, kind: str, adopters: Adopters | None = None) -> Keys:
    """Return the watch of a controller on the objects that it owns."""
    return partial(concerned_keys, resource, kind, adopters)


def selector_of(owner: Obj) -> Selector:
    return selector(spec_of(owner).get("selector"))


def concerned_keys(
    resource: str, kind: str, adopters: Adopters | None, reader: Reader, old: Obj | None, new: Obj | None
) -> list[Key]:
    """Return the controllers that own or owned a changed object. For an orphan that is new or has new labels also `adopters`."""
    reference = controller_of(new) if new is not None else None
    old_reference = controller_of(old) if old is not None else None
    keys: list[Key] = []
    for obj, ref in ((old, None if old_reference is reference else old_reference), (new, reference)):
        if (
            obj is not None
            and ref is not None
            and ref["kind"] == kind
            and (owner := owner_of(reader, obj, resource, kind))
        ):
            keys.append(key_of(owner))
    is_orphan = new is not None and reference is None
    if (
        adopters
        and new
        and is_orphan
        and (old is None or old_reference is not None or old["metadata"].get("labels") != new["metadata"].get("labels"))
    ):
        keys += adopters(reader, new)
    return list(dict.fromkeys(keys))


def orphan_namespace(obj: Obj) -> Iterable[str]:
    """Index values: the namespace of an object without a controller."""
    return () if controller_of(obj) is not None else (namespace_of(obj),)


def orphan_labels(pod: Obj) -> Iterable[str]:
    """Index values of an orphan: each of its labels, and its namespace for selectors without a label value."""
    if controller_of(pod) is not None:
        return ()
    meta = pod["metadata"]
    namespace = meta["namespace"]
    return [f"{namespace}/", *(f"{namespace}/{k}={v}" for k, v in (meta.get("labels") or {}).items())]


def index_value(namespace: str, selector: Selector) -> str:
    """Return the index value under which all objects that the selector matches are found."""
    for requirement in selector.requirements:
        if requirement.operator == "=" or (requirement.operator == "in" and len(requirement.values) == 1):
            return f"{namespace}/{requirement.key}={requirement.values[0]}"
    return f"{namespace}/"


ORPHAN_PODS = Index("pods", "orphans", orphan_labels)


def orphan_pods(reader: Reader, namespace: str, selector: Selector) -> list[Obj]:
    """Return the pods without a controller that the selector matches, except terminating ones. Needs the index ORPHAN_PODS."""
    candidates = reader.indexed("pods", ORPHAN_PODS.name, index_value(namespace, selector))

    return [pod for pod in candidates if not is_terminating(pod) and selector.matches(labels_of(pod))]


# Views to find pods by selector, and selectors by labels, without a full scan. Several controllers share them.

Pair = tuple[str, str, str]
"""(namespace, label, value)"""


class PodsByLabel:
    """An index from label to pod names. It has only the labels for which a selector has asked in that namespace."""

    resources: tuple[str, ...] = ("pods",)

    def __init__(self) -> None:
        self._labels: dict[str, list[str]] = {}
        self._names: dict[Pair, set[str]] = {}

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if not self._labels:
            return
        old_labels = labels_of(old) if old is not None else {}
        new_labels = labels_of(new) if new is not None else {}
        if old_labels is new_labels:
            return
        obj = new or old or {}
        namespace, name = key_of(obj)
        for label in self._labels.get(namespace, ()):
            old_value, new_value = old_labels.get(label), new_labels.get(label)
            if old_value is not None and old_value != new_value:
                _discard(self._names, (namespace, label, old_value), name)
            if new_value is not None and old_value != new_value:
                self._names.setdefault((namespace, label, new_value), set()).add(name)

    def names(self, reader: Reader, namespace: str, requirement: Requirement) -> Collection[str] | None:
        """Return the pods that match an equality or "in" requirement; None for other operators."""
        if requirement.operator not in ("=", "in"):
            return None
        label, values = requirement.key, requirement.values
        if label not in self._labels.get(namespace, ()):
            self._add_label(namespace, label, reader.list("pods", namespace))

        return {name for value in values for name in self._names.get((namespace, label, value), ())}

    def _add_label(self, namespace: str, label: str, pods: Iterable[Obj]) -> None:
        self._labels.setdefault(namespace, []).append(label)
        for pod in pods:
            value = labels_of(pod).get(label)
            if value is not None:
                self._names.setdefault((namespace, label, value), set()).add(name_of(pod))


def _discard(names: dict[Pair, set[str]], pair: Pair, name: str) -> None:
    existing = names.get(pair)
    if existing is not None:
        existing.discard(name)
        if not existing:
            del names[pair]


def selected_pods(reader: Reader, namespace: str, selector: Selector) -> list[Obj]:
    """Return the pods of a namespace that match a selector, sorted by name. Needs the view `PodsByLabel`."""
    if selector.nothing:
        return []
    view = reader.view(PodsByLabel)
    candidates: Collection[str] | None = None
    for requirement in selector.requirements:
        names = view.names(reader, namespace, requirement)
        if names is not None and (candidates is None or len(names) < len(candidates)):
            candidates = names
    if candidates is None:
        return [pod for pod in reader.list("pods", namespace) if selector.matches(labels_of(pod))]
    pods = [reader.get("pods", namespace, name) for name in sorted(candidates)]

    return [pod for pod in pods if pod is not None and selector.matches(labels_of(pod))]


class Selectors:
    """An index from labels to the objects that select them.

    Subclasses define `resources`, and maybe `selector_of`, which reads only the spec. `count`: the selectors that can match.
    """

    resources: tuple[str, ...] = ()

    def __init__(self) -> None:
        self.count = 0
        self._selectors: dict[tuple[str, str], Selector] = {}
        self._by_label: dict[Pair, set[str]] = {}
        self._without_label: dict[str, set[str]] = {}
        self._last_match: tuple[str, dict[str, str] | None, list[str]] | None = None

    def selector_of(self, obj: Obj) -> Selector:
        return selector_of(obj)

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if old is not None and new is not None and old.get("spec") is new.get("spec"):
            return
        obj = new or old or {}
        namespace, name = key_of(obj)
        old_selector = self._selectors.get((namespace, name))
        new_selector = self.selector_of(new) if new is not None else None
        if old_selector == new_selector:
            return
        self._last_match = None
        if old_selector is not None:
            del self._selectors[namespace, name]
            self.count -= not old_selector.nothing
            for pair in _pairs(namespace, old_selector):
                _discard(self._by_label, pair, name)
            self._without_label.get(namespace, set()).discard(name)
        if new_selector is not None:
            self._selectors[namespace, name] = new_selector
            self.count += not new_selector.nothing
            pairs = _pairs(namespace, new_selector)
            for pair in pairs:
                self._by_label.setdefault(pair, set()).add(name)
            if not pairs and not new_selector.nothing:
                self._without_label.setdefault(namespace, set()).add(name)

    def matching_names(self, namespace: str, labels: dict[str, str] | None) -> list[str]:
        """Return the sorted names of the objects in the namespace whose selector matches these labels. Never change them."""
        if not self.count:
            return []
        # Several watches ask about one pod in turn, and the pods of a template have the same labels.
        last = self._last_match
        if last is None or last[0] != namespace or last[1] != labels:
            last = self._last_match = namespace, labels, self._match(namespace, labels)
        return last[2]

    def _match(self, namespace: str, labels: dict[str, str] | None) -> list[str]:
        # An object is indexed by one label, of which `labels` has one value: no name is found twice.
        candidates = [*self._without_label.get(namespace, ())]
        for label, value in labels.items() if labels else ():
            candidates += self._by_label.get((namespace, label, value), ())
        candidates.sort()
        return [name for name in candidates if self._selectors[namespace, name].matches(labels)]


def selecting_keys(selectors: type[Selectors], reader: Reader, obj: Obj) -> list[Key]:
    """Return the keys of the objects that select `obj`, by a view of this class."""
    namespace = namespace_of(obj)
    return [(namespace, n) for n in reader.view(selectors).matching_names(namespace, obj["metadata"].get("labels"))]


def _pairs(namespace: str, selector: Selector) -> Iterable[Pair]:
    """Return labels of which every matching object has at least one; () if the selector has no such requirement."""
    if selector.nothing:
        return ()
    for requirement in selector.requirements:
        if requirement.operator in ("=", "in"):
            return [(namespace, requirement.key, value) for value in requirement.values]
    return ()
