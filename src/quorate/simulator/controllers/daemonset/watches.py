"""Watches of the DaemonSet controller: DaemonSets, pods, revisions and nodes."""

from collections.abc import Iterable
from functools import partial

from quorate.kube import Obj, selectors
from quorate.kube.indexer import key_of
from quorate.kube.ports import Reader
from quorate.kube.selectors import Selector
from quorate.simulator.controllers.adoption import concerned_keys
from quorate.simulator.controllers.daemonset.names import DAEMONSETS, NODES, PODS
from quorate.simulator.controllers.daemonset.node_pods import DaemonSetIndex, same_scheduling_fields
from quorate.simulator.controllers.daemonset.placement import NOWHERE
from quorate.simulator.controllers.history import REVISIONS
from quorate.simulator.controllers.selecting import Selectors, selecting_keys
from quorate.simulator.runtime.controller import Watch, own_key
from quorate.simulator.runtime.plan import Key


class DaemonSetSelectors(Selectors):
    """The selectors of DaemonSets."""

    resources: tuple[str, ...] = (DAEMONSETS,)

    def selector_of(self, obj: Obj) -> Selector:
        return selectors.selector(obj["spec"].get("selector"))


_selecting_daemon_sets = partial(selecting_keys, DaemonSetSelectors)


def of_owned(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return concerned_keys(reader, old, new, DAEMONSETS, "DaemonSet", _selecting_daemon_sets)


def of_node(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The DaemonSets that should run on a new node, or whose placement on a changed node differs.

    A deleted node enqueues nothing: the deletion of its pods does.
    """
    if new is None or (old is not None and same_scheduling_fields(old, new)):
        return []
    index = reader.view(DaemonSetIndex)
    keys = []
    for daemon_set in reader.list(DAEMONSETS):
        nodes = index.of(daemon_set)
        old_placement, new_placement = nodes.placement_on(old) if old is not None else NOWHERE, nodes.placement_on(new)
        if old_placement != new_placement and (old is not None or new_placement.runs):
            keys.append(key_of(daemon_set))
    return keys


WATCHES = (Watch(DAEMONSETS, own_key), Watch(PODS, of_owned), Watch(REVISIONS, of_owned), Watch(NODES, of_node))
