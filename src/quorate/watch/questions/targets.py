"""The nodes or the pod that a question names."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import get_args

from quorate.kube.names import ZONE
from quorate.kube.suggestions import nearest
from quorate.model.wording import join_words
from quorate.watch.questions.owners import LiveCluster, PodKey, node_of, object_labels
from quorate.watch.what_if import Event, Question, QuestionError

EVENTS: tuple[Event, ...] = get_args(Event)


@dataclass(frozen=True, slots=True)
class Target:
    """`question` has the target's full name. `pods` are those on the nodes, or the one that is deleted."""

    question: Question
    nodes: frozenset[str]
    pods: frozenset[PodKey]

    @property
    def loses_power(self) -> bool:
        return self.question.event in ("node-dies", "zone-dies")


def event_named(name: str) -> Event:
    """Raises QuestionError."""
    for event in EVENTS:
        if event == name:
            return event
    raise QuestionError(f'there is no event "{name}": choose from {", ".join(EVENTS)}')


def target_of(question: Question, cluster: LiveCluster, namespace: str = "") -> Target:
    """Raises QuestionError, with similar names, if there is no such thing. A pod needs no namespace if its name is unique."""
    event_named(question.event)
    namespaces = {owner.namespace for owner in cluster.owners.values()}
    if namespace and namespace not in namespaces:
        raise _unknown("namespace with workloads", namespace, namespaces)
    if not cluster.nodes:
        raise QuestionError("no nodes were read, and a copy needs them (kubectl auth can-i list nodes)")
    name = question.target
    if question.event == "pod-deleted":
        name = name if "pod" in namespaces else name.removeprefix("pod/")  # as kubectl prints it
        key = _pod(f"{namespace}/{name}" if namespace and "/" not in name else name, cluster)
        return Target(Question(question.event, "/".join(key)), frozenset(), frozenset({key}))
    if question.event == "zone-dies":
        zones = {node: zone for node, obj in cluster.nodes.items() if (zone := object_labels(obj).get(ZONE))}
        if not zones:
            raise QuestionError(f"there are no zones: no node has the label {ZONE}")
        nodes = frozenset(node for node, zone in zones.items() if zone == name)
        if not nodes:
            raise _unknown("zone", name, set(zones.values()))
    elif (name := name.removeprefix("node/")) in cluster.nodes:
        nodes = frozenset({name})
    else:
        raise _unknown("node", name, cluster.nodes)
    pods = frozenset(key for key, pod in cluster.pods.items() if node_of(pod) in nodes)
    return Target(Question(question.event, name), nodes, pods)


def _pod(name: str, cluster: LiveCluster) -> PodKey:
    found = [key for key in cluster.pods if name in ("/".join(key), key[1])]
    if len(found) > 1:
        raise QuestionError(f"several pods are named {name}: choose from {join_words(sorted(map('/'.join, found)))}")
    if not found:
        raise _unknown("running pod", name, ["/".join(key) for key in cluster.pods])
    return found[0]


def _unknown(what: str, name: str, known: Collection[str]) -> QuestionError:
    if similar := nearest(name, known):
        return QuestionError(f'there is no {what} "{name}": did you mean {" or ".join(similar)}?')
    return QuestionError(
        f'there is no {what} "{name}"' + (f": choose from {join_words(sorted(known))}" if known else "")
    )
