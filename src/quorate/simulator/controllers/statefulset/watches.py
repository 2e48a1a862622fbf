"""Watches of the StatefulSet controller: sets and their pods, as in Kubernetes.

Claims enqueue nothing: their changes are found by the next sync. Revisions enqueue their set only after this controller's own
writes.
"""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.indexer import key_of
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_terminating
from quorate.kube.ports import Reader
from quorate.simulator.controllers.adoption import concerned_keys, owner_of
from quorate.simulator.controllers.statefulset.names import PODS, REVISIONS, STATEFULSETS, parse_pod_name
from quorate.simulator.runtime.controller import Watch, own_key
from quorate.simulator.runtime.plan import Key


def of_pod(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The sets that own or owned the pod. For an orphan that is new or has new labels: the set of its name.

    That set may adopt it, or finds the name taken. A deleted orphan enqueues nothing.
    """
    return concerned_keys(reader, old, new, STATEFULSETS, "StatefulSet", _set_by_name)


def _set_by_name(reader: Reader, pod: Obj) -> Iterable[Key]:
    key = (pod["metadata"]["namespace"], parse_pod_name(pod["metadata"]["name"])[0])
    return (key,) if key[1] and reader.get(STATEFULSETS, *key) is not None else ()


def of_revision(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The owner of a revision that is created, adopted or renumbered.

    A terminating set is not enqueued: the garbage collector deletes its revisions, and a sync would create another.
    """
    if new is None:
        return ()
    if old is not None and old["revision"] == new["revision"] and controller_of(old) == controller_of(new):
        return ()
    stateful_set = owner_of(reader, new, STATEFULSETS, "StatefulSet")
    return () if stateful_set is None or is_terminating(stateful_set) else (key_of(stateful_set),)


WATCHES = (Watch(STATEFULSETS, own_key), Watch(PODS, of_pod), Watch(REVISIONS, of_revision))
