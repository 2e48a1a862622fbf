"""What has to be copied: the owners that the event hits, and the pods that decide where theirs may go. The rest only takes room."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS
from quorate.kube.pod import host_ports, is_terminating
from quorate.kube.selectors import selector
from quorate.model.workload import claims_of
from quorate.watch.questions.owners import WITH_THEIR_NODE, LiveCluster, Owner, PodKey, key_of, node_of, object_labels
from quorate.watch.questions.targets import Target
from quorate.watch.questions.volumes import Volumes

MAX_RELEASED = 60
"""For how many workloads the out-of-service taint is tried."""
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


@dataclass(frozen=True, slots=True)
class Selection:
    """owners       those whose pods are replaced in the copy
    neighbours   further pods, which are only there
    budgets      each with the pods that it selects
    stranded     owners whose pods only stay on their dead nodes, so that they need no copy
    alike        one of their pods, which is a neighbour -> all of them that share its node and tolerations, and so its fate
    """

    owners: tuple[Owner, ...]
    neighbours: tuple[Obj, ...]
    budgets: tuple[tuple[Obj, list[Obj]], ...]
    stranded: tuple[Owner, ...]
    alike: dict[PodKey, list[Obj]]


class _PodsByLabel:
    def __init__(self, pods: Iterable[Obj]) -> None:
        self._pods = list(pods)
        self._index: dict[tuple[str, str], list[Obj]] = defaultdict(list)
        for pod in self._pods:
            for label in (("", key_of(pod)[0]), *object_labels(pod).items()):
                self._index[label].append(pod)

    def select(self, spec: Obj | None, namespace: str | None) -> list[Obj]:
        """Return the pods that a LabelSelector matches; `namespace` None: in all."""
        if spec is None:
            return []
        lists = [self._index.get(label, []) for label in (spec.get("matchLabels") or {}).items()]
        lists += [
            [pod for value in e.get("values") or () for pod in self._index.get((e["key"], value), ())]
            for e in spec.get("matchExpressions") or ()
            if e["operator"] == "In"
        ]
        lists.append(self._pods if namespace is None else self._index.get(("", namespace), []))
        matches = selector(spec).matches
        return [p for p in min(lists, key=len) if namespace in (None, key_of(p)[0]) and matches(object_labels(p))]


def select(cluster: LiveCluster, target: Target, volumes: Volumes, preempting: int | None = None) -> Selection:
    """`preempting`: a priority that finds no room, so that the owners of all pods with a lower one are played, too."""
    victims = [key for key, pod in cluster.pods.items() if preempting is not None and priority_of(pod) < preempting]
    hit = sorted({*target.pods, *victims})
    owners = {o.id: o for key in hit if (o := cluster.owner_of[key]).kind not in WITH_THEIR_NODE}
    exposed = {cluster.owner_of[key].id for key in victims}
    stranded = _stranded(cluster, target, volumes, [owner for id, owner in owners.items() if id not in exposed])
    alike: dict[tuple[str, str], list[Obj]] = defaultdict(list)
    for owner in stranded:
        del owners[owner.id]
        for pod in _stopped(cluster, target, owner):
            alike[node_of(pod), str(pod["spec"].get("tolerations"))].append(pod)
    if target.loses_power and not any(owner.is_stateful for owner in owners.values()):
        # No member looks for room, so other pods matter only if they can preempt one.
        members = (pod for owner in cluster.owners.values() if owner.is_stateful for pod in owner.pods)
        lowest = min(map(priority_of, members), default=0)
        owners = {id: owner for id, owner in owners.items() if id in exposed or priority_of(owner.pods[0]) > lowest}
    played = {key_of(pod): pod for owner in owners.values() for pod in owner.pods}
    everywhere = _PodsByLabel(cluster.pods.values())
    budgets = []
    if target.question.event == "node-drained" or preempting is not None:
        for budget in cluster.evidence.list(BUDGETS):
            pods = everywhere.select((budget.get("spec") or {}).get("selector"), key_of(budget)[0])
            if any(key_of(pod) in played for pod in pods):
                budgets.append((budget, pods))
    others = [pod for key, pod in cluster.pods.items() if key not in played and node_of(pod)]
    found = [
        *_deciding(played, others),
        *(pod for _, pods in budgets for pod in pods),
        *(pods[0] for pods in alike.values()),
    ]
    neighbours = {key_of(pod): pod for pod in found if key_of(pod) not in played}
    by_first = {key_of(pods[0]): pods for pods in alike.values()}
    return Selection(tuple(owners.values()), tuple(neighbours.values()), tuple(budgets), tuple(stranded), by_first)


def _stranded(cluster: LiveCluster, target: Target, volumes: Volumes, owners: list[Owner]) -> list[Owner]:
    """Return those of the owners in which nothing can move: their pods keep their names, and none of them is on its way back."""
    if not target.loses_power:
        return []
    still = [o for o in owners if (o.is_set or o.is_operator) and not any(is_terminating(pod) for pod in o.pods)]
    dead = cluster.dead | target.nodes
    movable = [o.id for o in still if any(volumes.can_use(pod, dead) for pod in _stopped(cluster, target, o))]
    tried = set(movable[:MAX_RELEASED])
    return [owner for owner in still if owner.id not in tried]


def _stopped(cluster: LiveCluster, target: Target, owner: Owner) -> list[Obj]:
    return [pod for pod in owner.pods if key_of(pod) in target.pods and cluster.serves(pod)]


def priority_of(pod: Obj) -> int:
    return int(pod["spec"].get("priority") or 0)


def _deciding(played: dict[PodKey, Obj], others: list[Obj]) -> Iterator[Obj]:
    """Yield the other pods that attract or repel the played ones, or have their host ports or claims."""
    own, foreign = _PodsByLabel(played.values()), _PodsByLabel(others)
    seen = set()
    for (namespace, _), pod in played.items():
        spread = [
            c
            for c in pod["spec"].get("topologySpreadConstraints") or ()
            if c.get("whenUnsatisfiable") != "ScheduleAnyway"
        ]
        for term in (*_terms(pod, "podAffinity"), *_terms(pod, "podAntiAffinity"), *spread):
            if (identity := (namespace, str(term))) not in seen:
                seen.add(identity)
                yield from foreign.select(term.get("labelSelector"), _scope(term, namespace))
    ports = {port for pod in played.values() for _, _, port in host_ports(pod["spec"])}
    claims = {(namespace, claim) for (namespace, _), pod in played.items() for claim in claims_of(pod)}
    for pod in others:
        namespace = key_of(pod)[0]
        if (
            any(own.select(t.get("labelSelector"), _scope(t, namespace)) for t in _terms(pod, "podAntiAffinity"))
            or (ports and any(port in ports for _, _, port in host_ports(pod["spec"])))
            or any((namespace, claim) in claims for claim in claims_of(pod))
        ):
            yield pod


def _terms(pod: Obj, kind: str) -> list[Obj]:
    return ((pod["spec"].get("affinity") or {}).get(kind) or {}).get(REQUIRED) or []


def _scope(term: Obj, namespace: str) -> str | None:
    return None if term.get("namespaces") or term.get("namespaceSelector") is not None else namespace
