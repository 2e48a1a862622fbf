"""The nodes, pods and revisions of a DaemonSet, and their snapshot."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Duration, Instant
from quorate.kube.objects import (
    annotations_of,
    controller_of,
    field_at,
    is_terminating,
    key_of,
    labels_of,
    name_of,
    spec_of,
    status_of,
    uid_of,
    with_metadata,
    without,
)
from quorate.kube.pod import is_active, is_finished, is_ready, node_of
from quorate.kube.ports import Reader
from quorate.kube.selectors import REQUIRED, fits_node, required_affinity
from quorate.kube.stateful_sets import REVISIONS
from quorate.kube.taints import untolerated
from quorate.simulator.controllers import history
from quorate.simulator.controllers.adoption import (
    ORPHAN_PODS,
    Selectors,
    orphan_namespace,
    orphan_pods,
    owner_keys,
    selecting_keys,
    selector_of,
)
from quorate.simulator.controllers.history import template_hash, template_patch
from quorate.simulator.controllers.pod_control import create_pod, pod_metadata
from quorate.simulator.runtime.controller import (
    Action,
    Create,
    Index,
    Key,
    Patch,
    Ref,
    Update,
    Watch,
    own_key,
    update_status,
)

# Pods of a DaemonSet: creation, deletion, target node (Kubernetes: daemon/util/daemonset_util.go).

# Resources, labels and annotations of the DaemonSet controller.

DAEMONSETS, PODS, NODES = "daemonsets.apps", "pods", "nodes"
HASH_LABEL = "controller-revision-hash"
GENERATION_LABEL, GENERATION_ANNOTATION = "pod-template-generation", "deprecated.daemonset.template.generation"

TemplateLabels = tuple[str, str]
"""(revision hash, template generation) of a pod's labels; "" if missing."""


def template_labels(pod: Obj) -> TemplateLabels:
    all_labels = labels_of(pod)
    return all_labels.get(HASH_LABEL, ""), all_labels.get(GENERATION_LABEL, "")


def template_generation(daemon_set: Obj) -> str:
    """Return the template generation for the pods' label; "" if the annotation is missing or not a number."""
    text: str = annotations_of(daemon_set).get(GENERATION_ANNOTATION, "")
    digits = text.removeprefix("-")
    return str(int(text)) if digits.isascii() and digits.isdigit() else ""


def is_updated(labels: TemplateLabels, revision_hash: str, generation: str) -> bool:
    """Whether a pod with these labels has the current template. Old pods have a generation instead of a hash."""
    return (revision_hash != "" and labels[0] == revision_hash) or (generation != "" and labels[1] == generation)


# Which nodes should run a daemon pod, by affinity and taints, not by capacity (Kubernetes: NodeShouldRunDaemonPod).

_PREFIX = "node.kubernetes.io/"
_DAEMON_TOLERATIONS = (
    ("not-ready", "NoExecute"),
    ("unreachable", "NoExecute"),
    ("disk-pressure", "NoSchedule"),
    ("memory-pressure", "NoSchedule"),
    ("pid-pressure", "NoSchedule"),
    ("unschedulable", "NoSchedule"),
)
_HOST_NETWORK_TOLERATION = ("network-unavailable", "NoSchedule")


class Placement(NamedTuple):
    """runs   the node should run a pod (shouldRun)
    stays  an existing pod may continue to run (shouldContinueRunning)
    """

    runs: bool
    stays: bool


NOWHERE, STAYS, RUNS = Placement(False, False), Placement(False, True), Placement(True, True)


def tolerations(spec: Obj) -> list[Obj]:
    """Return the tolerations of a template's pod spec and those that every daemon pod gets (AddOrUpdateDaemonPodTolerations)."""
    out = list(spec.get("tolerations") or ())
    for name, effect in (*_DAEMON_TOLERATIONS, *((_HOST_NETWORK_TOLERATION,) if spec.get("hostNetwork") else ())):
        required = {"key": _PREFIX + name, "operator": "Exists", "effect": effect}
        same = [i for i, toleration in enumerate(out) if _same_toleration(toleration, required)]
        for i in same:
            out[i] = required
        if not same:
            out.append(required)
    return out


def _same_toleration(left: Obj, right: Obj) -> bool:
    return all((left.get(field) or "") == (right.get(field) or "") for field in ("key", "effect", "operator", "value"))


def should_run_on(spec: Obj, tolerated: Sequence[Obj], node: Obj) -> Placement:
    """Return whether a node should run a pod of this template spec with these tolerations."""
    if spec.get("nodeName") not in (None, "", name_of(node)) or not fits_node({"spec": spec}, node):
        return NOWHERE
    taints = spec_of(node).get("taints")
    effects = {taint["effect"] for taint in untolerated(taints or (), tolerated)}
    if "NoExecute" in effects:
        return NOWHERE
    return STAYS if effects else RUNS


_FIELD = "metadata.name"


def target_node(pod: Obj) -> str:
    """Return the pod's node, or else the node of its affinity; "" if that names none or several."""
    if name := node_of(pod):
        return name
    for term in (required_affinity(pod) or {}).get("nodeSelectorTerms") or ():
        for field in term.get("matchFields") or ():
            if field.get("key") == _FIELD and field.get("operator") == "In":
                values: list[str] = field.get("values") or []
                return values[0] if len(values) == 1 else ""
    return ""


def age(pod: Obj) -> tuple[bool, str, str]:
    """Sort key for the pods of one node: scheduled ones first, then the oldest."""
    meta = pod["metadata"]
    return not pod["spec"].get("nodeName"), meta.get("creationTimestamp") or "", meta["name"]


class PodFactory:
    """Creates the pods of one sync, which differ only in their node."""

    def __init__(self, daemon_set: Obj, revision_hash: str) -> None:
        self.daemon_set = daemon_set
        template, generation = daemon_set["spec"]["template"], template_generation(daemon_set)
        labels = {HASH_LABEL: revision_hash, **({GENERATION_LABEL: generation} if generation else {})}
        self._meta = pod_metadata(daemon_set, template, labels)
        self._spec = {**template["spec"], "tolerations": tolerations(template["spec"])}

    def create(self, node: str) -> Create:
        """Create the pod of a node. The scheduler binds it, but its affinity allows only this node."""
        required = {"nodeSelectorTerms": [{"matchFields": [{"key": _FIELD, "operator": "In", "values": [node]}]}]}
        other_terms = without(field_at(self._spec, "affinity", "nodeAffinity"), REQUIRED)
        affinity = {**field_at(self._spec, "affinity"), "nodeAffinity": {REQUIRED: required, **other_terms}}
        return create_pod(self.daemon_set, self._meta, {**self._spec, "affinity": affinity})


# The ControllerRevisions of a DaemonSet (Kubernetes: daemon/update.go).


class History(NamedTuple):
    """`current`: the template's revision, None until it exists. `old`: the others, oldest first. `writes`: pending writes."""

    current: Obj | None
    old: list[Obj]
    writes: list[Action]

    @property
    def revision_hash(self) -> str:
        return hash_of(self.current) if self.current is not None else ""


def hash_of(revision: Obj) -> str:
    return labels_of(revision).get(HASH_LABEL, "")


def revision_name(daemon_set: Obj) -> tuple[str, str]:
    """Return (name, hash) of the template's revision."""
    collisions = status_of(daemon_set).get("collisionCount")
    revision_hash = template_hash(daemon_set["spec"]["template"], collisions)
    return f"{name_of(daemon_set)}-{revision_hash}", revision_hash


def construct_history(
    daemon_set: Obj, revisions: Sequence[Obj], name_conflict: Obj | None, pods: Callable[[], Iterable[Obj]]
) -> History:
    """Find or create the template's revision (constructHistory).

    `name_conflict` is the revision that has its name already. `pods` are relabelled when duplicate revisions are merged.
    A template that returns to an earlier state gets its old revision back, with the newest number.
    """
    writes: list[Action] = []
    for revision in revisions:
        if not hash_of(revision):  # its name takes the place of the missing hash
            writes.append(
                Update(
                    REVISIONS, with_metadata(revision, labels={**labels_of(revision), HASH_LABEL: name_of(revision)})
                )
            )
    data = template_patch(daemon_set["spec"]["template"])
    same = [r for r in revisions if r.get("data") == data]
    old = history.sort_revisions(r for r in revisions if r.get("data") != data)
    number = max((r["revision"] for r in old), default=0) + 1
    if not same:
        return _create_revision(daemon_set, old, name_conflict, number, writes)
    # Of duplicates the last one with the highest number is kept.
    current = max(enumerate(same), key=lambda one: (one[1]["revision"], one[0]))[1]
    if len(same) > 1:
        body = {"metadata": {"labels": {HASH_LABEL: hash_of(current)}}}
        writes += [
            Patch(Ref.of(PODS, pod), body) for pod in pods() if labels_of(pod).get(HASH_LABEL) != hash_of(current)
        ]
        writes += history.delete_revisions(r for r in same if r is not current)
    if current["revision"] < number:
        writes.append(Update(REVISIONS, {**current, "revision": number}))
    return History(current, old, writes)


def _create_revision(
    daemon_set: Obj, old: list[Obj], name_conflict: Obj | None, number: int, writes: list[Action]
) -> History:
    """Create the template's revision. If its name is taken by other data, increase collisionCount, which changes the hash."""
    if name_conflict is not None and name_conflict.get("data") == template_patch(daemon_set["spec"]["template"]):
        return History(name_conflict, old, writes)
    if name_conflict is not None:
        old_status = status_of(daemon_set)
        status = {**old_status, "collisionCount": (old_status.get("collisionCount") or 0) + 1}
        writes.append(update_status(DAEMONSETS, daemon_set, status))
        return History(None, old, writes)
    name, revision_hash = revision_name(daemon_set)
    writes.append(Create(REVISIONS, history.new_revision(daemon_set, number, name, HASH_LABEL, revision_hash)))
    return History(None, old, writes)


def cleanup_history(daemon_set: Obj, old: Sequence[Obj], live: set[str]) -> list[Action]:
    """Delete the oldest revisions beyond revisionHistoryLimit, except those that a pod's label refers to."""
    surplus = len(old) - daemon_set["spec"].get("revisionHistoryLimit", 10)
    idle = [r for r in old if hash_of(r) not in live]
    return [*history.delete_revisions(idle[: max(0, surplus)])]


# The snapshot of one DaemonSet, its nodes, pods and revisions.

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
        self._selector = selector_of(daemon_set)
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
        if (
            len(pods) == 1
            and placement == RUNS
            and not self._has_min_ready
            and is_active(pods[0])
            and is_ready(pods[0])
        ):
            labels = self._labels_by_node[name] = template_labels(pods[0])
            self.in_sync.setdefault(labels, {})[name] = pods[0]
        elif pods or (placement is not None and placement.runs):
            self.out_of_sync[name] = NodePods(name, placement is not None, placement or NOWHERE, pods)

    def _sorted(self, owned: Iterable[Obj]) -> tuple[tuple[Obj, ...], tuple[Obj, ...]]:
        selected: list[Obj] = []
        to_release: list[Obj] = []
        for pod in owned:
            (selected if self._selector.matches(labels_of(pod)) else to_release).append(pod)
        return tuple(sorted(selected, key=age)), tuple(to_release)


class DaemonSetIndex:
    """A view (see kube.indexer.View): the nodes of each DaemonSet, by its uid."""

    resources: tuple[str, ...] = (DAEMONSETS, NODES, PODS)

    def __init__(self) -> None:
        self._daemon_sets: dict[str, DaemonSetNodes] = {}
        self._nodes: dict[str, Obj] = {}
        self._pods: dict[str, dict[str, dict[str, Obj]]] = {}

    def of(self, daemon_set: Obj) -> DaemonSetNodes:
        return self._daemon_sets[uid_of(daemon_set)]

    def apply(self, resource: str, old: Obj | None, new: Obj | None) -> None:
        if resource == PODS:
            self._apply_pod(old, new)
        elif resource == NODES:
            self._apply_node(old, new)
        else:
            self._apply_daemon_set(old, new)

    def _apply_daemon_set(self, old: Obj | None, new: Obj | None) -> None:
        if old is not None and (new is None or uid_of(new) != uid_of(old)):
            self._daemon_sets.pop(uid_of(old), None)
        if new is None:
            return
        uid = uid_of(new)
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
            self._nodes[name_of(new)] = new
            return
        name = name_of(new or old or {})
        if new is None:
            self._nodes.pop(name, None)
        else:
            self._nodes[name] = new
        for uid, nodes in self._daemon_sets.items():
            nodes.set_node(name, new)
            nodes.update_node(name, (self._pods.get(uid) or {}).get(name))

    def _apply_pod(self, old: Obj | None, new: Obj | None) -> None:

        old_place = _owner_and_node(old) if old is not None and self._pods else None
        new_place = _owner_and_node(new) if new is not None else None
        if old_place is not None and old_place != new_place:
            self._remove_pod(*old_place, (old or {})["metadata"]["name"])
            self._update_node(*old_place)
        if new_place is not None and new is not None:
            uid, node = new_place
            self._pods.setdefault(uid, {}).setdefault(node, {})[name_of(new)] = new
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
    return (spec_of(old).get("taints") or []) == (spec_of(new).get("taints") or [])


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


class Snapshot(NamedTuple):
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
    selector = selector_of(daemon_set)
    orphans = orphan_pods(reader, namespace, selector)
    owned = reader.indexed(REVISIONS, "owner", uid_of(daemon_set))
    orphan_revisions = reader.indexed(REVISIONS, ORPHAN_REVISIONS, namespace)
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


of_owned = owner_keys(DAEMONSETS, "DaemonSet", partial(selecting_keys, DaemonSetSelectors))
WATCHES = (Watch(DAEMONSETS, own_key), Watch(PODS, of_owned), Watch(REVISIONS, of_owned), Watch(NODES, of_node))
