"""The snapshot of one DaemonSet, its nodes, pods and revisions."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from quorate.kube import Obj, selectors
from quorate.kube.clock import Duration, Instant
from quorate.kube.indexer import key_of
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_finished, is_ready, is_terminating
from quorate.kube.ports import Reader
from quorate.kube.selectors import Selector
from quorate.simulator.controllers.adoption import (
    ORPHAN_PODS,
    Selectors,
    concerned_keys,
    orphan_namespace,
    orphan_pods,
    selecting_keys,
)
from quorate.simulator.controllers.daemonset.pods import (
    DAEMONSETS,
    NODES,
    NOWHERE,
    PODS,
    RUNS,
    Placement,
    TemplateLabels,
    age,
    revision_name,
    should_run_on,
    target_node,
    template_labels,
    tolerations,
)
from quorate.simulator.controllers.history import REVISIONS
from quorate.simulator.runtime.controller import Index, Watch, own_key
from quorate.simulator.runtime.plan import Key

# The pods of every DaemonSet on every node, updated with each change, so that a sync visits only nodes out of sync.


class NodePods(NamedTuple):
    """The pods of one DaemonSet on one node, oldest first. `node_exists` is False for a deleted node."""

    node: str
    node_exists: bool
    placement: Placement
    pods: tuple[Obj, ...]

    @property
    def live(self) -> list[Obj]:
        """The pods without those that have finished and are being deleted."""
        return [pod for pod in self.pods if not (is_terminating(pod) and is_finished(pod))]


class DaemonSetNodes:
    """The nodes of one DaemonSet.

    in_sync      template labels -> node -> pod: nodes that need one pod and have one that is Ready and available
    out_of_sync  all other nodes that need or have a pod
    to_release   node -> owned pods that the selector no longer matches
    """

    def __init__(self, daemon_set: Obj) -> None:
        spec = daemon_set["spec"]
        self.in_sync: dict[TemplateLabels, dict[str, Obj]] = {}
        self.out_of_sync: dict[str, NodePods] = {}
        self.to_release: dict[str, tuple[Obj, ...]] = {}
        self._spec = spec["template"]["spec"]
        self._tolerations = tolerations(self._spec)
        self._selector = selectors.selector(spec.get("selector"))
        # With minReadySeconds a pod becomes available by time alone, without a change that updates this index.
        self._has_min_ready = bool(spec.get("minReadySeconds"))
        self._placements: dict[str, Placement] = {}
        self._labels_by_node: dict[str, TemplateLabels] = {}

    def is_current(self, daemon_set: Obj) -> bool:
        """Whether the pod spec and minReadySeconds are unchanged. If not, the index of the DaemonSet is rebuilt."""
        spec = daemon_set["spec"]
        template = spec["template"]["spec"]
        has_min_ready = bool(spec.get("minReadySeconds"))
        return (template is self._spec or template == self._spec) and self._has_min_ready == has_min_ready

    def placement_on(self, node: Obj) -> Placement:
        return should_run_on(self._spec, self._tolerations, node)

    def pods(self) -> list[Obj]:
        """Return all pods of the DaemonSet."""
        in_sync = [pod for group in self.in_sync.values() for pod in group.values()]
        return in_sync + [pod for node_pods in self.out_of_sync.values() for pod in node_pods.pods]

    def set_node(self, name: str, node: Obj | None) -> None:
        """Store the placement on a changed node; None for a deleted node."""
        if node is None:
            self._placements.pop(name, None)
        else:
            self._placements[name] = self.placement_on(node)

    def update_node(self, name: str, owned: Mapping[str, Obj] | None) -> None:
        """Reclassify a node after a change of its placement or its pods."""
        labels = self._labels_by_node.pop(name, None)
        if labels is not None:
            group = self.in_sync[labels]
            del group[name]
            if not group:
                del self.in_sync[labels]
        self.out_of_sync.pop(name, None)
        self.to_release.pop(name, None)
        pods: tuple[Obj, ...] = ()
        placement = self._placements.get(name)
        if owned:
            pods, to_release = self._sorted(owned.values())
            if to_release:
                self.to_release[name] = to_release
            if not name:
                pods = ()  # Not created by this controller: they target no single node.
        if len(pods) == 1 and placement == RUNS and not self._has_min_ready and _is_in_sync(pods[0]):
            labels = self._labels_by_node[name] = template_labels(pods[0])
            self.in_sync.setdefault(labels, {})[name] = pods[0]
        elif pods or (placement is not None and placement.runs):
            self.out_of_sync[name] = NodePods(name, placement is not None, placement or NOWHERE, pods)

    def _sorted(self, owned: Iterable[Obj]) -> tuple[tuple[Obj, ...], tuple[Obj, ...]]:
        selected: list[Obj] = []
        to_release: list[Obj] = []
        for pod in owned:
            (selected if self._selector.matches(pod["metadata"].get("labels")) else to_release).append(pod)
        return tuple(sorted(selected, key=age)), tuple(to_release)


def _is_in_sync(pod: Obj) -> bool:
    return not is_terminating(pod) and not is_finished(pod) and is_ready(pod)


class DaemonSetIndex:
    """A view (see contract.controller.View): the nodes of each DaemonSet, by its uid."""

    resources: tuple[str, ...] = (DAEMONSETS, NODES, PODS)

    def __init__(self) -> None:
        self._daemon_sets: dict[str, DaemonSetNodes] = {}
        self._nodes: dict[str, Obj] = {}
        self._pods: dict[str, dict[str, dict[str, Obj]]] = {}

    def of(self, daemon_set: Obj) -> DaemonSetNodes:
        return self._daemon_sets[daemon_set["metadata"]["uid"]]

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if resource == PODS:
            self._apply_pod(old, new)
        elif resource == NODES:
            self._apply_node(old, new)
        else:
            self._apply_daemon_set(old, new)

    def _apply_daemon_set(self, old: Obj | None, new: Obj | None) -> None:
        if old is not None and (new is None or new["metadata"]["uid"] != old["metadata"]["uid"]):
            self._daemon_sets.pop(old["metadata"]["uid"], None)
        if new is None:
            return
        uid = new["metadata"]["uid"]
        nodes = self._daemon_sets.get(uid)
        if nodes is not None and nodes.is_current(new):
            return
        nodes = self._daemon_sets[uid] = DaemonSetNodes(new)
        pods = self._pods.get(uid) or {}
        for name, node in self._nodes.items():
            nodes.set_node(name, node)
        for name in {**self._nodes, **pods}:
            nodes.update_node(name, pods.get(name))

    def _apply_node(self, old: Obj | None, new: Obj | None) -> None:
        if old is not None and new is not None and same_scheduling_fields(old, new):
            self._nodes[new["metadata"]["name"]] = new
            return
        name = (new or old or {})["metadata"]["name"]
        if new is None:
            self._nodes.pop(name, None)
        else:
            self._nodes[name] = new
        for uid, nodes in self._daemon_sets.items():
            nodes.set_node(name, new)
            nodes.update_node(name, (self._pods.get(uid) or {}).get(name))

    def _apply_pod(self, old: Obj | None, new: Obj | None) -> None:
        # The old pod can only have a place if there are pods of DaemonSets.
        if not self._pods and old is not None and (new is None or _same_owners(old, new)):
            return
        old_place = _owner_and_node(old) if old is not None and self._pods else None
        new_place = _owner_and_node(new) if new is not None else None
        if old_place is not None and old_place != new_place:
            self._remove_pod(*old_place, (old or {})["metadata"]["name"])
            self._update_node(*old_place)
        if new_place is not None and new is not None:
            uid, node = new_place
            self._pods.setdefault(uid, {}).setdefault(node, {})[new["metadata"]["name"]] = new
            self._update_node(uid, node)

    def _remove_pod(self, uid: str, node: str, name: str) -> None:
        nodes = self._pods.get(uid) or {}
        pods = nodes.get(node) or {}
        pods.pop(name, None)
        if not pods:
            nodes.pop(node, None)
        if not nodes:
            self._pods.pop(uid, None)

    def _update_node(self, uid: str, node: str) -> None:
        nodes = self._daemon_sets.get(uid)
        if nodes is not None:
            nodes.update_node(node, (self._pods.get(uid) or {}).get(node))


def _same_owners(old: Obj, new: Obj) -> bool:
    return old["metadata"].get("ownerReferences") is new["metadata"].get("ownerReferences")


def _owner_and_node(pod: Obj) -> tuple[str, str] | None:
    """Return (uid of the pod's DaemonSet, target node); None for other pods."""
    owner = controller_of(pod)
    if owner is None or owner["kind"] != "DaemonSet":
        return None
    return owner["uid"], target_node(pod)


def same_scheduling_fields(old: Obj, new: Obj) -> bool:
    """Whether labels and taints of a node are unchanged, and with them the placement of pods."""
    if old["metadata"].get("labels") != new["metadata"].get("labels"):
        return False
    return ((old.get("spec") or {}).get("taints") or []) == ((new.get("spec") or {}).get("taints") or [])


ORPHAN_REVISIONS = "daemonset-orphan-revisions"


class FailedNode(NamedTuple):
    """The back-off of a node on which a pod failed. `since`: its start. `retry_at`: the next sync for it; None for none."""

    node: str
    backoff: Duration
    since: Instant
    retry_at: Instant | None = None


class Memory(NamedTuple):
    """`failed`: nodes with failed pods. `generation`: the observedGeneration for which they count."""

    generation: int = 0
    failed: tuple[FailedNode, ...] = ()


BLANK = Memory()


@dataclass(frozen=True, slots=True)
class Snapshot:
    """orphans        pods that it may adopt
    revisions      owned ones, and orphans of its namespace
    name_conflict  an existing revision with the name of the template's revision
    """

    daemon_set: Obj
    nodes: DaemonSetNodes
    orphans: Sequence[Obj] = ()
    revisions: Sequence[Obj] = ()
    name_conflict: Obj | None = None
    memory: Memory = BLANK


INDEXES = (ORPHAN_PODS, Index(REVISIONS, ORPHAN_REVISIONS, orphan_namespace))


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    namespace, name = key
    daemon_set = reader.get(DAEMONSETS, namespace, name)
    if daemon_set is None or is_terminating(daemon_set):
        # Its revisions may be deleted before its pods, so a terminating DaemonSet has no reliable status.
        return None
    selector = selectors.selector(daemon_set["spec"].get("selector"))
    orphans = orphan_pods(reader, namespace, selector)
    owned, orphan_revisions = (
        reader.indexed(REVISIONS, "owner", daemon_set["metadata"]["uid"]),
        reader.indexed(REVISIONS, ORPHAN_REVISIONS, namespace),
    )
    name_conflict = reader.get(REVISIONS, namespace, revision_name(daemon_set)[0])
    return Snapshot(
        daemon_set,
        reader.view(DaemonSetIndex).of(daemon_set),
        orphans,
        [*owned, *orphan_revisions],
        name_conflict,
        memory or BLANK,
    )


# Watches of the DaemonSet controller: DaemonSets, pods, revisions and nodes.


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
