"""Which field of a custom resource gave a workload the setting that a cause is about: operators pass such fields on."""

import re
from collections.abc import Iterator
from functools import reduce
from typing import Any, cast

from quorate.diagnose.steps import is_complete
from quorate.kube import Obj
from quorate.kube.owners import controller_of
from quorate.model.command import VALUE, get
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef, Patch, Step

FIELDS = {
    "taints-untolerated": ("tolerations",),
    "node-selector-unmatched": ("nodeselector",),
    "node-affinity-unmatched": ("affinity", "nodeselector"),
    "anti-affinity": ("affinity",),
    "pod-affinity-unmatched": ("affinity",),
    "topology-spread": ("topologyspreadconstraints",),
    "scheduler-silent": ("schedulername",),
    "priority-class-missing": ("priorityclassname",),
    "storage-class-missing": ("storageclassname", "storageclass", "class"),
    "image-not-found": ("image", "version"),
    "config-error": ("securitycontext",),
    "volume-permission": ("securitycontext",),
    "service-account-missing": ("serviceaccount", "serviceaccountname"),
    "on-delete-drift": ("updatestrategy",),
    "insufficient-memory": ("resources", "requests"),
    "insufficient-cpu": ("resources", "requests"),
    "crash-out-of-memory": ("resources", "limits"),
}
"""The fields that a cause is about, by the end of their names in lower case: statefulSetUpdateStrategy, podSecurityContext."""
DEPTH = 4
"""So many custom resources may stand above each other."""


def custom_resource_above(evidence: Evidence, obj: Obj) -> Obj | None:
    """Return the custom resource that people write and from which operators make an object; None if it was not read."""
    found = None
    for _ in range(DEPTH):
        ref = controller_of(found or obj)
        above = evidence.objects.indexed("*", "uid", str(ref.get("uid"))) if ref is not None else ()
        if not above:
            break
        found = above[0]
    return found


def field_above(evidence: Evidence, obj: Obj, cause: str) -> str:
    """Return the field of the custom resource from which a workload has what the cause is about: "spec.tikv.tolerations"; "" if not known."""
    above, endings = custom_resource_above(evidence, obj), FIELDS.get(cause, ())
    if above is None or not endings:
        return ""
    passed_on = [value for _, value in _fields(obj.get("spec"), "spec", endings)]
    places = [
        p for p, value in _fields(above.get("spec"), "spec", endings) if any(_is_within(value, v) for v in passed_on)
    ]
    # Several parts may have the same setting: the one whose name the workload has.
    own = [p for p in places if any(part.lower() in obj["metadata"]["name"].lower() for part in p.split(".")[1:-1])]
    places = own or places
    return places[0] if len(places) == 1 else ""


def change_above(evidence: Evidence, obj: Obj, cause: str, owner: ObjectRef, new: Any = None) -> Step:
    """Return the patch that gives the field of the custom resource a value; it shows the resource if the field is not known.

    Of `new` as a mapping the field takes the keys, and keeps its others. None: only a person knows the value.
    """
    above, field = custom_resource_above(evidence, obj), field_above(evidence, obj, cause)
    if above is None or not field:
        return get(owner.argument, n=owner.namespace, o="yaml")
    path = [int(p) if p.isdecimal() else p for p in re.split(r"[.\[\]]+", field) if p]
    present = reduce(lambda value, key: value[key], path, cast(Any, above))
    new = (
        _merged(present, new) if isinstance(present, dict) and isinstance(new, dict) else VALUE if new is None else new
    )
    return Patch(owner, [{"op": "replace", "path": f"/{'/'.join(map(str, path))}", "value": new}], "json")


def _merged(old: Obj, new: Obj) -> Obj:
    both = {
        k: _merged(old[k], v) if isinstance(old.get(k), dict) and isinstance(v, dict) else v for k, v in new.items()
    }
    return {k: v for k, v in {**old, **both}.items() if v is not None}


def value_in(step: Step | None, cause: str) -> Any:
    """Return the value that a patch of the workload gives to what the cause is about; None if it has none."""
    if not isinstance(step, Patch) or not isinstance(step.body, dict) or not is_complete(step):
        return None
    return next((value for _, value in _fields(step.body, "", FIELDS.get(cause, ()))), None)


def _fields(value: Any, where: str, endings: tuple[str, ...]) -> Iterator[tuple[str, Any]]:
    if isinstance(value, dict):
        for key, inner in value.items():
            if inner and key.lower().endswith(endings):
                yield f"{where}.{key}", inner
            else:
                yield from _fields(inner, f"{where}.{key}", endings)
    elif isinstance(value, list):
        for i, inner in enumerate(value):
            yield from _fields(inner, f"{where}[{i}]", endings)


def _is_within(value: Any, other: Any) -> bool:
    """Whether a value stands in another one, which may have more, such as defaults."""
    if isinstance(value, dict) and isinstance(other, dict):
        return all(k in other and _is_within(v, other[k]) for k, v in value.items())
    if isinstance(value, list) and isinstance(other, list):
        return all(any(_is_within(v, o) for o in other) for v in value)
    return bool(value == other or (isinstance(other, dict) and value in other.values()))
