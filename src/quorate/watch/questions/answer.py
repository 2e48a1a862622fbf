"""The answer to a question: copy, play, and say what it means."""

from collections import Counter
from collections.abc import Iterator

from quorate.kube.budgets import BUDGETS
from quorate.model.evidence import Evidence
from quorate.model.manifests import name_of
from quorate.model.wording import join_words, short_duration
from quorate.simulator.cluster_copy import copy_cluster
from quorate.watch.questions.copies import ASSUMED_START, COPY, moves_roles, reduced
from quorate.watch.questions.effects import effect_of
from quorate.watch.questions.owners import LiveCluster, key_of
from quorate.watch.questions.play import PLAYED, Play, Record
from quorate.watch.questions.release import with_remedies
from quorate.watch.questions.selection import Selection, priority_of, select
from quorate.watch.questions.targets import Target, target_of
from quorate.watch.questions.volumes import Volumes
from quorate.watch.what_if import Answer, Effect, Question

VERDICTS = {
    "down": ("goes down", "go down"),
    "blocks": ("blocks the drain", "block the drain"),
    "degraded": ("loses members", "lose members"),
}
"""The worst first, each as it is said of one workload and of several."""
PHRASES = {"node-dies": "dies", "node-drained": "is drained", "zone-dies": "loses power", "pod-deleted": "is deleted"}


def answer(question: Question, evidence: Evidence, namespace: str = "") -> Answer:
    """Play the question in a copy of the cluster. Raises QuestionError.

    With `namespace` the answer is about its workloads, and about others only if they block a drain.
    """
    cluster = LiveCluster(evidence)
    target, volumes = target_of(question, cluster, namespace), Volumes(cluster)

    def played(selection: Selection) -> Play:
        play = Play(copy_cluster(reduced(cluster, selection, volumes), config=COPY), cluster, selection, target)
        play.run()
        return play

    selection = select(cluster, target, volumes)
    play = played(selection)
    if play.preempting is not None and any(priority_of(pod) < play.preempting for pod in cluster.pods.values()):
        selection = select(cluster, target, volumes, play.preempting)
        play = played(selection)
    found = [
        (record, effect)
        for record in play.records.values()
        if (effect := effect_of(record, play, target))
        and (namespace in ("", record.owner.namespace) or record.refusals or effect.verdict == "blocks")
    ]
    assumed = tuple(_assumptions(cluster, selection, target, volumes, [record for record, _ in found]))
    effects = sorted(with_remedies(found, cluster, selection, play, target, volumes), key=_worst_first)
    stateful = {id for id, owner in cluster.owners.items() if owner.is_stateful and namespace in ("", owner.namespace)}
    unaffected = len(stateful - {effect.workload for effect in effects})
    return Answer(
        target.question, _summary(cluster, target, play, effects), PLAYED, tuple(effects), unaffected, assumed
    )


def _worst_first(effect: Effect) -> tuple[int, int, int, str]:
    return list(VERDICTS).index(effect.verdict), -effect.outage, effect.lowest - effect.needed, effect.workload


def _summary(cluster: LiveCluster, target: Target, play: Play, effects: list[Effect]) -> str:
    question = target.question
    if target.loses_power and target.nodes <= cluster.dead:
        return f"{question.target} is down already: nothing changes."
    counts, parts = Counter(effect.verdict for effect in effects), []
    for verdict, (one, many) in VERDICTS.items():
        names = [effect.workload for effect in effects if effect.verdict == verdict]
        if names:
            subject = join_words(names) if len(names) <= 2 else f"{len(names)} workloads"
            parts.append(f"{subject} {one if len(names) == 1 else many}")
    if not counts["down"]:
        parts.append("nothing goes down" if effects else "no stateful workload loses a ready member")
    if play.drained is not None:
        parts.append(
            f"the drain ends after {short_duration(play.drained)}" if play.drained else "there is nothing to evict"
        )
    return f"If {question.target} {PHRASES[question.event]} now, {'; '.join(parts)}."


def _assumptions(
    cluster: LiveCluster, selection: Selection, target: Target, volumes: Volumes, records: list[Record]
) -> Iterator[str]:
    owners = [record.owner for record in records]
    yield "Nobody helps: no person, autoscaler or cloud adds, repairs or removes a node, and no update goes on."
    if target.loses_power:
        yield "The control plane survives, and notices a dead node after about 45s."
    if target.question.event == "node-drained":
        yield "The drain is kubectl drain --ignore-daemonsets --delete-emptydir-data --force, and the node stays cordoned."
        if not (cluster.evidence.list(BUDGETS) or cluster.evidence.was_read(BUDGETS)):
            yield "PodDisruptionBudgets were not read: none holds up the drain in the copy."
    hit = [cluster.pods[key] for key in sorted(target.pods) if cluster.owner_of[key].is_stateful]
    if broken := dict.fromkeys(
        name_of(p) for p in (*hit, *(p for o in owners for p in o.pods)) if cluster.is_broken(p)
    ):
        yield f"What is not ready now stays so, also in a new pod: {join_words(broken)}."
    if cluster.dead:
        yield f"Nodes that are not ready stay so: {join_words(sorted(cluster.dead))}."
    if owners:
        unknown = [owner.id for owner in owners if cluster.start_time(owner) is None]
        rest = f"; {short_duration(ASSUMED_START)} for {join_words(unknown)}, whose pods do not tell" if unknown else ""
        yield f"A new pod is ready as quickly as the present ones were{rest}. Workloads do not depend on each other."
    if operated := [owner.id for owner in owners if owner.is_operator]:
        yield (
            f"No operator runs in the copy. That of {join_words(operated)} is assumed to want the pods that exist, "
            "and to create each again once it is gone."
        )
    if roles := [name_of(b) for b, pods in selection.budgets if moves_roles(cluster.owner_of[key_of(pods[0])], pods)]:
        yield f"The operator moves the primary away in time, so that its budgets allow one eviction: {join_words(roles)}."
    if unread := [owner.id for owner in owners if not all(volumes.are_known(pod) for pod in owner.pods)]:
        yield f"The volumes of {join_words(unread)} were not read: each is taken for a disk in the zone of its pod."
    for only in cluster.evidence.namespaces or ():
        yield f"Only namespace {only} was read: pods of others take no room in the copy, and block no drain."
