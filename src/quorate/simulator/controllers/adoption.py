"""Find, adopt and release objects of a controller (Kubernetes: pkg/controller/controller_ref_manager.go).

The uid in a patch makes it fail on another object of the same name.
"""

from collections.abc import Callable, Iterable

from quorate.kube import Obj
from quorate.kube.owners import controller_of, controller_reference
from quorate.kube.pod import is_terminating
from quorate.kube.ports import Reader
from quorate.kube.selectors import Selector
from quorate.simulator.runtime.controller import Index
from quorate.simulator.runtime.plan import IGNORE_NOT_FOUND, Action, Key, Patch, Ref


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
    last_labels, selected = None, selector.matches(None)
    for obj in objects:
        labels = obj["metadata"].get("labels")
        if labels is not last_labels:  # The pods of a template share their labels.
            last_labels, selected = labels, selector.matches(labels)
        matches = selected and (belongs is None or belongs(obj))
        if controller_of(obj) is None:
            if matches and not terminating and not is_terminating(obj):
                actions.append(adopt(owner, resource, obj, finalizer))
        elif matches:
            owned.append(obj)
        elif not terminating:
            actions.append(release(owner, resource, obj, finalizer))
    return actions, owned


def adopt(owner: Obj, resource: str, orphan: Obj, finalizer: str = "") -> Patch:
    body: Obj = {"ownerReferences": [controller_reference(owner)], "uid": orphan["metadata"]["uid"]}
    if finalizer:
        body["finalizers"] = [finalizer]
    return Patch(Ref.of(resource, orphan), {"metadata": body}, "strategic", events=IGNORE_NOT_FOUND)


def release(owner: Obj, resource: str, obj: Obj, finalizer: str = "") -> Patch:
    reference = {"$patch": "delete", "uid": owner["metadata"]["uid"]}
    body: Obj = {"ownerReferences": [reference], "uid": obj["metadata"]["uid"]}
    if finalizer:
        body["$deleteFromPrimitiveList/finalizers"] = [finalizer]
    return Patch(Ref.of(resource, obj), {"metadata": body}, "strategic", events=IGNORE_NOT_FOUND)


def owner_of(reader: Reader, obj: Obj, resource: str, kind: str) -> Obj | None:
    """Return the object's controller if it is of this kind and its uid still matches the reference (resolveControllerRef)."""
    ref = controller_of(obj)
    if ref is None or ref["kind"] != kind:
        return None
    owner = reader.get(resource, obj["metadata"]["namespace"], ref["name"])
    return owner if owner is not None and owner["metadata"]["uid"] == ref["uid"] else None


def concerned_keys(
    reader: Reader,
    old: Obj | None,
    new: Obj | None,
    resource: str,
    kind: str,
    adopters: Callable[[Reader, Obj], Iterable[Key]] = lambda *_: (),
) -> list[Key]:
    """Return the controllers that own or owned a changed object. For an orphan that is new or has new labels also `adopters`."""
    keys: list[Key] = []
    reference = controller_of(new) if new is not None else None
    old_reference = controller_of(old) if old is not None else None
    if old is not None and old_reference is not None and old_reference is not reference:
        keys += _owner_keys(reader, old, old_reference, resource, kind)
    if new is None:
        return keys
    if reference is not None:
        keys += _owner_keys(reader, new, reference, resource, kind)
    elif old is None or old_reference is not None or old["metadata"].get("labels") != new["metadata"].get("labels"):
        keys += adopters(reader, new)
    return keys if len(keys) < 2 else list(dict.fromkeys(keys))


def _owner_keys(reader: Reader, obj: Obj, reference: Obj, resource: str, kind: str) -> tuple[Key, ...]:
    if reference["kind"] != kind:
        return ()
    namespace, name = obj["metadata"]["namespace"], reference["name"]
    owner = reader.get(resource, namespace, name)
    return ((namespace, name),) if owner is not None and owner["metadata"]["uid"] == reference["uid"] else ()


def orphan_namespace(obj: Obj) -> Iterable[str]:
    """Index values: the namespace of an object without a controller."""
    return () if controller_of(obj) is not None else (obj["metadata"]["namespace"],)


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
    if not candidates:
        return []
    return [pod for pod in candidates if not is_terminating(pod) and selector.matches(pod["metadata"].get("labels"))]
