"""The remedy for members that stay on a dead node. Whether the out-of-service taint helps is tried in the copy."""

from collections.abc import Iterator
from dataclasses import replace

from quorate.kube import Obj
from quorate.kube.taints import OUT_OF_SERVICE, tolerated
from quorate.model.manifests import name_of
from quorate.model.pod_owner import REPLICATED
from quorate.model.wording import join_words
from quorate.watch.questions.effects import stuck_pods
from quorate.watch.questions.owners import LiveCluster, key_of, node_of
from quorate.watch.questions.play import Play, Record
from quorate.watch.questions.selection import Selection
from quorate.watch.questions.targets import Target
from quorate.watch.questions.volumes import Volumes
from quorate.watch.what_if import Effect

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
    sentences.append(
        "Only if somebody has seen that the machine is powered off (one that is just cut off still writes to its volumes): "
        f"`kubectl taint nodes {' '.join(nodes)} {TAINT['key']}={TAINT['value']}:{TAINT['effect']}`."
    )
    if tolerant := [name_of(pod) for pod in pods if tolerated(TAINT, pod["spec"].get("tolerations") or ())]:
        sentences.append(
            f"Its pods tolerate that, so also: `kubectl delete pod -n {record.owner.namespace} {' '.join(tolerant)}`."
        )
    if was_tried:
        new = sorted(record.serving - (record.history[0][1] - set(record.lost)))
        moved = "a new pod" if record.owner.kind in REPLICATED else join_words(new)
        places = join_words(sorted({node_of(record.pods[name]) for name in new}))
        sentences.append(f"In the copy {moved} then {'start' if ' and ' in moved else 'starts'} on {places}.")
    return " ".join([*sentences, "Remove the taint once the node is back."])
