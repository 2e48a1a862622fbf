"""The answer to a question: copy, play, and say what it means."""

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Literal

from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS
from quorate.kube.clock import SECOND, Duration
from quorate.kube.pod import is_terminating, node_of
from quorate.kube.taints import OUT_OF_SERVICE, tolerated
from quorate.model.command import kubectl
from quorate.model.evidence import Evidence
from quorate.model.manifests import name_of
from quorate.model.pod_owner import REPLICATED
from quorate.model.replication import copies_needed
from quorate.model.wording import join_words, plural, short_duration, verb
from quorate.simulator.cluster_copy import copy_cluster
from quorate.software.entry import Loss
from quorate.watch.questions.copies import (
    ASSUMED_START,
    COPY,
    LiveCluster,
    Selection,
    Target,
    Volumes,
    key_of,
    moves_roles,
    priority_of,
    reduced,
    select,
    target_of,
)
from quorate.watch.questions.play import PLAYED, History, Play, Record
from quorate.watch.questions.question import Answer, Effect, Question

# What the catalogue knows about the loss of members, beyond their number.


def cautions(record: Record, loss: Loss) -> list[str]:
    """Return sentences about a workload that has enough members without the lost ones."""
    owner, application, lost = record.owner, record.part.application, record.lost
    found, software, names = application.recognised, application.software, join_words(lost)
    if not software.known:
        enough = "a majority" if application.needed > 1 else "one member"
        return [f"Its software is not known: {enough} is assumed to be enough."]
    if software.leadership == "separate" and found.holds_data and owner.kind != "Deployment":
        return [f"Each member of {software.name} has its own data: that of {names} is unavailable meanwhile."]
    out = []
    if software.replication.factor_setting:
        copies = found.settings[software.replication.factor_setting]
        number = round(copies.number)
        if len(lost) > min(number, application.replicas) - copies_needed(found, application.replicas):
            kept = f"{plural(number, 'copy', 'copies')} ({copies.where or 'the default'})"
            out.append(f"Data that {software.name} keeps in {kept} may take no writes without {names}.")
    if loss in software.failover.takes:
        low, high = (
            short_duration(round(seconds * SECOND)) for seconds in found.seconds(software.failover.takes[loss])
        )
        time = high if low == high else f"up to {high}"
        if software.leadership == "elected":
            out.append(
                f"If {names if len(lost) == 1 else 'one of them'} leads, writes pause for {time} ({software.name})."
            )
        else:
            out.append(f"Some writes pause for {time}, until the others take over ({software.name}).")
    return out


# What the record of a play means for one workload.

Span = tuple[Duration, Duration]


def effect_of(record: Record, play: Play, target: Target) -> Effect | None:
    """Return None if the event has stopped no member that served, and the workload does not hold up a drain."""
    owner = record.owner
    blocking = _blocking(record, play, target)
    if not blocking and not (record.lost and owner.is_stateful):
        return None
    part, history = record.part, play.history_with_others(record)
    leader = part.application.leader or ""
    primary = leader if leader in owner.ordinals else None

    def needed_beside(members: frozenset[str]) -> int:
        if not owner.is_stateful:
            return min(1, owner.wanted)
        return part.needed(part.workload.size, members)

    def serves(members: frozenset[str]) -> bool:
        return sum(map(owner.is_member, members)) >= needed_beside(members) and (not primary or primary in members)

    needed = max(needed_beside(members) for _, members in history)
    before, lowest = len(record.history[0][1]), min(len(members) for _, members in record.history)
    was_down = not serves(history[0][1])
    outages = [] if was_down or not owner.is_stateful else list(_spans(history, lambda members: not serves(members)))
    fewer = list(_spans(record.history, lambda members: len(members) < before))
    back = None if fewer and fewer[-1][1] == PLAYED else fewer[-1][1] if fewer else 0
    count = f"{lowest} of {owner.wanted} ready"
    sentences = []
    if outages:
        length = short_duration(sum(end - start for start, end in outages))
        time = "and does not come back by itself" if outages[-1][1] == PLAYED else f"for {length}"
        why = (
            f"{count}, needs {needed}"
            if lowest < needed
            else f"{primary} is the primary, and no other member takes over"
        )
        sentences.append(
            f"{'Down' if lowest < needed else 'Takes no writes'}{',' if time[0] == 'a' else ''} {time}: {why}."
        )
    elif was_down and record.lost:
        sentences.append(
            f"It is down already, with {before} of {owner.wanted} ready, and loses {join_words(record.lost)} too."
        )
    elif record.lost and owner.is_stateful:
        spare = ", and none to spare" if 0 < lowest == needed else ""
        sentences.append(
            f"Serves with {count}{spare}" + (f"; as before after {short_duration(back)}." if back else ".")
        )
        sentences += cautions(record, "hung" if target.loses_power else "stopped")
    if before < owner.wanted and not was_down:
        sentences.append(f"Only {before} of {owner.wanted} {verb(before, 'is')} ready now.")
    if blocking:
        sentences.insert(len(sentences) if outages else 0, blocking)
    if back is None and owner.is_stateful:
        sentences += _still_missing(record, play, target)
    verdict: Literal["down", "blocks", "degraded"] = "down" if outages else "blocks" if blocking else "degraded"
    return Effect(
        owner.id,
        verdict,
        " ".join(sentences),
        owner.wanted,
        lowest,
        sum(end - start for start, end in outages),
        back if len(record.serving) >= owner.wanted else None,
        _story(record, outages),
        before,
        needed,
        " ".join(_remedies(record, target)),
    )


def stuck_pods(record: Record, play: Play, target: Target) -> list[Obj]:
    """Return the lost members that stay on a dead node. They keep their names and disks, which a new pod would need."""
    if not target.loses_power or (record.owner.kind in REPLICATED and len(record.serving) >= len(record.history[0][1])):
        return []
    return [pod for name in record.lost if (pod := record.pods.get(name)) and node_of(pod) in play.dead]


def _blocking(record: Record, play: Play, target: Target) -> str:
    if target.question.event != "node-drained" or play.drained is not None:
        return ""
    for name, refusal in record.refusals.items():
        return f"Blocks the drain: {name} cannot be evicted. {refusal}."
    node = target.question.target
    if waiting := [name for name, pod in record.pods.items() if node_of(pod) == node and is_terminating(pod)]:
        why = f", as {node} is not ready" if node in play.dead else ""
        return f"Blocks the drain: {join_words(waiting)} stays Terminating{why}."
    return ""


def _spans(history: History, holds: Callable[[frozenset[str]], bool]) -> Iterator[Span]:
    """Yield the times in which something holds of the members that serve."""
    since = None
    for at, members in history:
        if since is None and holds(members):
            since = at
        elif since is not None and not holds(members):
            yield since, at
            since = None
    if since is not None:
        yield since, PLAYED


def _still_missing(record: Record, play: Play, target: Target) -> Iterator[str]:
    owner = record.owner
    stuck = [name_of(pod) for pod in stuck_pods(record, play, target)]
    if stuck and owner.kind in REPLICATED and not record.unplaced and len(record.pods) > len(record.history[0][1]):
        yield f"Its new pod waits for the disk, which {join_words(stuck)} keeps attached to the dead node until somebody acts."
    elif stuck and not record.unplaced:
        where = "its dead node" if len(stuck) == 1 else target.question.target
        where = f"{'in' if target.question.event == 'zone-dies' and len(stuck) > 1 else 'on'} {where}"
        yield f"{join_words(stuck)} {verb(stuck, 'stays')} {where} until somebody acts."
    elif record.unplaced:
        name, message = next(iter(record.unplaced.items()))
        yield f"{'Its new pod' if owner.kind in REPLICATED else name} finds no node: {message}."
    elif failing := [name for name in record.lost if name in record.broken]:
        yield f"{join_words(failing)} comes back on a revision of which no pod is ready now."
    elif owner.is_set and (gone := [name for name in record.lost if name not in record.pods]):
        first = next(name for name in owner.ordinals if name not in record.serving)
        yield f"{join_words(gone)} is not created again while {first} is not ready (OrderedReady)."
    else:
        yield f"No pod has taken the place of {join_words(record.lost)} after {short_duration(PLAYED)}."


def _remedies(record: Record, target: Target) -> Iterator[str]:
    """Yield what a person would have to do, except about pods that stay on a dead node."""
    if record.refusals:
        if len(record.serving) < record.owner.wanted:
            yield "Get all members ready before the drain."
        else:
            yield "Let its budget allow one disruption, or delete the pod when that does no harm: a deletion ignores budgets."
    if record.unplaced and target.question.event == "node-drained":
        yield f"It needs room on a node that can use its volumes, if need be: `{kubectl('uncordon', target.question.target)}`."
    elif record.unplaced and not target.loses_power:
        yield "It needs room on a node that can use its volumes."
    if record.lost and (step := record.part.application.recognised.manual_step("restart")):
        yield f"Unless its ConfigMaps say otherwise, a member that has restarted waits for a person to {step.do}."


def _story(record: Record, outages: list[Span]) -> tuple[tuple[Duration, str], ...]:
    entries = list(record.story)
    for start, end in outages:
        entries.append((start, "the outage begins"))
        if end < PLAYED:
            entries.append((end, f"it serves again, after {short_duration(end - start)}"))
    return tuple(sorted(entries, key=lambda entry: entry[0]))


# The remedy for members that stay on a dead node. Whether the out-of-service taint helps is tried in the copy.

TAINT = {"key": OUT_OF_SERVICE, "value": "nodeshutdown", "effect": "NoExecute"}


def with_remedies(
    found: list[tuple[Record, Effect]],
    cluster: LiveCluster,
    selection: Selection,
    play: Play,
    target: Target,
    volumes: Volumes,
) -> Iterator[Effect]:
    """Yield the effects with their remedies. It goes on playing, so the records change."""
    stuck = {record.owner.id: stuck_pods(record, play, target) for record, _ in found}
    movable = {
        key_of(p) for pods in stuck.values() for p in pods if volumes.can_use(cluster.pods[key_of(p)], play.dead)
    }
    untried = {owner.id for owner in selection.stranded}
    play.release([pod for id, pods in stuck.items() if id not in untried for pod in pods if key_of(pod) in movable])
    for record, effect in found:
        pods = stuck[record.owner.id]
        if bound := [pod for pod in pods if key_of(pod) not in movable]:
            remedy = _for_bound_volumes(bound, target)
        else:
            remedy = _for_movable(record, pods, record.owner.id not in untried) if pods else ""
        yield replace(effect, remedy=f"{remedy} {effect.remedy}".strip())


def _for_bound_volumes(pods: list[Obj], target: Target) -> str:
    return (
        f"Bring {target.question.target} back: no other node can use the volume of {join_words(map(name_of, pods))}. "
        "If it is gone for good, that data has to come from a member with a copy, or from a backup."
    )


def _for_movable(record: Record, pods: list[Obj], was_tried: bool) -> str:
    nodes = sorted({node_of(pod) for pod in pods})
    sentences = [f"Bring {join_words(nodes)} back."]
    if was_tried and len(record.serving) < len(record.history[0][1]):
        why = next((f"finds no node: {message}" for message in record.unplaced.values()), "does not become ready")
        return f"{sentences[0]} The out-of-service taint alone would not help, as a new pod {why}."
    taint = kubectl("taint", "nodes", *nodes, f"{TAINT['key']}={TAINT['value']}:{TAINT['effect']}")
    sentences.append(
        "Only if somebody has seen that the machine is powered off (one that is just cut off still writes to its volumes): "
        f"`{taint}`."
    )
    if tolerant := [name_of(pod) for pod in pods if tolerated(TAINT, pod["spec"].get("tolerations") or ())]:
        sentences.append(
            f"Its pods tolerate that, so also: `{kubectl('delete', 'pod', *tolerant, n=record.owner.namespace)}`."
        )
    if was_tried:
        new = sorted(record.serving - (record.history[0][1] - set(record.lost)))
        moved = "a new pod" if record.owner.kind in REPLICATED else join_words(new)
        places = join_words(sorted({node_of(record.pods[name]) for name in new}))
        sentences.append(f"In the copy {moved} then {'start' if ' and ' in moved else 'starts'} on {places}.")
    return " ".join([*sentences, "Remove the taint once the node is back."])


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
