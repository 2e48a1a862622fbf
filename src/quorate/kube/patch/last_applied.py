"""kubectl's client-side apply and its annotation, so that `kubectl apply --server-side` can take over from it.

(Kubernetes: apimachinery/pkg/util/managedfields, lastAppliedManager and lastAppliedUpdater.)
"""

import orjson

from quorate.kube import Obj
from quorate.kube.patch import fieldset as sets
from quorate.kube.patch import typed
from quorate.kube.patch.compare import compare
from quorate.kube.patch.fieldset import Node
from quorate.kube.patch.golang import escape_html
from quorate.kube.patch.shape import Shape

ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration"
LIMIT = 262_144
"""The maximum size of an object's annotations in bytes. If this annotation would exceed it, it is dropped."""


def allowed_conflicts(shape: Shape, live: Obj) -> Node | None:
    """The fields that client-side apply set and that have not changed since. None if it did not apply the object."""
    text = (live["metadata"].get("annotations") or {}).get(ANNOTATION)
    if not text:
        return None
    try:
        config = orjson.loads(text)
    except orjson.JSONDecodeError:
        return None
    if (
        not isinstance(config, dict)
        or config.get("apiVersion") != live.get("apiVersion")
        or typed.validation_errors(shape, config)
    ):
        return None
    changed, removed = compare(shape, config, live)
    return sets.difference(sets.difference(typed.to_field_set(shape, config), changed), removed)


def with_last_applied(obj: Obj, config: Obj) -> Obj:
    """Update the annotation if the object has one."""
    annotations = obj["metadata"].get("annotations") or {}
    if not annotations.get(ANNOTATION):
        return obj
    meta = config.get("metadata") or {}
    own = {k: v for k, v in (meta.get("annotations") or {}).items() if k != ANNOTATION}
    meta = {**meta, "annotations": own} if own else {k: v for k, v in meta.items() if k != "annotations"}
    text = escape_html(orjson.dumps({**config, "metadata": meta}, option=orjson.OPT_SORT_KEYS).decode()) + "\n"
    if text == annotations[ANNOTATION]:
        return obj
    kept = {k: v for k, v in annotations.items() if k != ANNOTATION}
    if len(text) + sum(len(k) + len(v) for k, v in kept.items()) <= LIMIT:
        kept[ANNOTATION] = text
    return {**obj, "metadata": {**obj["metadata"], "annotations": kept}}
