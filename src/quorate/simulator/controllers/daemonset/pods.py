"""Pods of a DaemonSet: creation, deletion, target node (Kubernetes: daemon/util/daemonset_util.go)."""

from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.selectors import node_selector_matches, of_labels
from quorate.kube.taints import untolerated
from quorate.simulator.controllers import history
from quorate.simulator.controllers.history import REVISIONS, template_hash, template_patch
from quorate.simulator.controllers.pod_control import create_pod, pod_metadata
from quorate.simulator.runtime.plan import Action, Create, Patch, Ref, Update

# Resources, labels and annotations of the DaemonSet controller.

DAEMONSETS, PODS, NODES = "daemonsets.apps", "pods", "nodes"
HASH_LABEL = "controller-revision-hash"
GENERATION_LABEL, GENERATION_ANNOTATION = "pod-template-generation", "deprecated.daemonset.template.generation"

TemplateLabels = tuple[str, str]
"""(revision hash, template generation) of a pod's labels; "" if missing."""


def template_labels(pod: Obj) -> TemplateLabels:
    all_labels = pod["metadata"].get("labels") or {}
    return all_labels.get(HASH_LABEL, ""), all_labels.get(GENERATION_LABEL, "")


def template_generation(daemon_set: Obj) -> str:
    """Return the template generation for the pods' label; "" if the annotation is missing or not a number."""
    text: str = (daemon_set["metadata"].get("annotations") or {}).get(GENERATION_ANNOTATION, "")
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
    meta = node["metadata"]
    if spec.get("nodeName") and spec["nodeName"] != meta["name"]:
        return NOWHERE
    selector = spec.get("nodeSelector")
    if selector and not of_labels(selector).matches(meta.get("labels")):
        return NOWHERE
    affinity = (spec.get("affinity") or {}).get("nodeAffinity") or {}
    if not node_selector_matches(affinity.get("requiredDuringSchedulingIgnoredDuringExecution"), node):
        return NOWHERE
    taints = (node.get("spec") or {}).get("taints")
    effects = {taint["effect"] for taint in untolerated(taints or (), tolerated)}
    if "NoExecute" in effects:
        return NOWHERE
    return STAYS if effects else RUNS


_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_FIELD = "metadata.name"


def target_node(pod: Obj) -> str:
    """Return the pod's node, or else the node of its affinity; "" if that names none or several."""
    name: str = pod["spec"].get("nodeName") or ""
    if name:
        return name
    affinity = (pod["spec"].get("affinity") or {}).get("nodeAffinity") or {}
    for term in (affinity.get(_REQUIRED) or {}).get("nodeSelectorTerms") or ():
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
        template_affinity = self._spec.get("affinity") or {}
        other_terms = {k: v for k, v in (template_affinity.get("nodeAffinity") or {}).items() if k != _REQUIRED}
        affinity = {**template_affinity, "nodeAffinity": {_REQUIRED: _node_name_selector(node), **other_terms}}
        return create_pod(self.daemon_set, self._meta, {**self._spec, "affinity": affinity})


@lru_cache(maxsize=8192)
def _node_name_selector(node: str) -> Obj:
    return {"nodeSelectorTerms": [{"matchFields": [{"key": _FIELD, "operator": "In", "values": [node]}]}]}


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
    return (revision["metadata"].get("labels") or {}).get(HASH_LABEL, "")


def revision_name(daemon_set: Obj) -> tuple[str, str]:
    """Return (name, hash) of the template's revision."""
    collisions = (daemon_set.get("status") or {}).get("collisionCount")
    revision_hash = template_hash(daemon_set["spec"]["template"], collisions)
    return f"{daemon_set['metadata']['name']}-{revision_hash}", revision_hash


def construct_history(
    daemon_set: Obj, revisions: Sequence[Obj], name_conflict: Obj | None, pods: Callable[[], Iterable[Obj]]
) -> History:
    """Find or create the template's revision (constructHistory).

    `name_conflict` is the revision that has its name already. `pods` are relabelled when duplicate revisions are merged.
    A template that returns to an earlier state gets its old revision back, with the newest number.
    """
    writes: list[Action] = []
    for revision in revisions:
        if not hash_of(revision):
            writes.append(Update(REVISIONS, _with_hash_label(revision)))
    data = template_patch(daemon_set["spec"]["template"])
    same = [r for r in revisions if r.get("data") == data]
    old = history.sort_revisions(r for r in revisions if r.get("data") != data)
    number = max((r["revision"] for r in old), default=0) + 1
    if not same:
        return _create_revision(daemon_set, old, name_conflict, number, writes)
    # Of duplicates the last one with the highest number is kept.
    current = max(enumerate(same), key=lambda one: (one[1]["revision"], one[0]))[1]
    if len(same) > 1:
        writes += _relabel_pods(pods(), hash_of(current))
        writes += history.delete_revisions(r for r in same if r is not current)
    if current["revision"] < number:
        writes.append(Update(REVISIONS, {**current, "revision": number}))
    return History(current, old, writes)


def _with_hash_label(revision: Obj) -> Obj:
    """Use the revision's name in place of a missing hash label."""
    meta = revision["metadata"]
    return {**revision, "metadata": {**meta, "labels": {**(meta.get("labels") or {}), HASH_LABEL: meta["name"]}}}


def _relabel_pods(pods: Iterable[Obj], revision_hash: str) -> list[Action]:
    out: list[Action] = []
    for pod in pods:
        meta = pod["metadata"]
        if (meta.get("labels") or {}).get(HASH_LABEL) != revision_hash:
            body = {"metadata": {"labels": {HASH_LABEL: revision_hash}}}
            out.append(Patch(Ref.of(PODS, pod), body))
    return out


def _create_revision(
    daemon_set: Obj, old: list[Obj], name_conflict: Obj | None, number: int, writes: list[Action]
) -> History:
    """Create the template's revision. If its name is taken by other data, increase collisionCount, which changes the hash."""
    if name_conflict is not None and name_conflict.get("data") == template_patch(daemon_set["spec"]["template"]):
        return History(name_conflict, old, writes)
    if name_conflict is not None:
        old_status = daemon_set.get("status") or {}
        status = {**old_status, "collisionCount": (old_status.get("collisionCount") or 0) + 1}
        writes.append(Update(DAEMONSETS, {**daemon_set, "status": status}, "status"))
        return History(None, old, writes)
    name, revision_hash = revision_name(daemon_set)
    writes.append(Create(REVISIONS, history.new_revision(daemon_set, number, name, HASH_LABEL, revision_hash)))
    return History(None, old, writes)


def cleanup_history(daemon_set: Obj, old: Sequence[Obj], live: set[str]) -> list[Action]:
    """Delete the oldest revisions beyond revisionHistoryLimit, except those that a pod's label refers to."""
    surplus = len(old) - daemon_set["spec"].get("revisionHistoryLimit", 10)
    idle = [r for r in old if hash_of(r) not in live]
    return [*history.delete_revisions(idle[: max(0, surplus)])]
