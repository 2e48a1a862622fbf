"""What the record of a play means for one workload."""

from collections.abc import Callable, Iterator
from typing import Literal

from quorate.kube import Obj
from quorate.kube.clock import Duration
from quorate.kube.pod import is_terminating
from quorate.model.manifests import name_of
from quorate.model.pod_owner import REPLICATED
from quorate.model.wording import join_words, short_duration
from quorate.watch.questions.owners import node_of
from quorate.watch.questions.play import PLAYED, Play, Record
from quorate.watch.questions.software import cautions
from quorate.watch.questions.targets import Target
from quorate.watch.what_if import Effect

Span = tuple[Duration, Duration]


def effect_of(record: Record, play: Play, target: Target) -> Effect | None:
    """Return None if the event has stopped no member that served, and the workload does not hold up a drain."""
    owner = record.owner
    blocking = _blocking(record, play, target)
    if not blocking and not (record.lost and owner.is_stateful):
        return None
    application = owner.application
    needed = application.needed if owner.is_stateful else min(1, owner.wanted)
    primary = application.leader if owner.is_set else None

    def serves(members: frozenset[str]) -> bool:
        return len(members) >= needed and (not primary or primary in members)

    before, lowest = len(record.history[0][1]), min(len(members) for _, members in record.history)
    was_down = not serves(record.history[0][1])
    outages = [] if was_down or not owner.is_stateful else list(_spans(record, lambda members: not serves(members)))
    fewer = list(_spans(record, lambda members: len(members) < before))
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
        spare = ", and none to spare" if lowest == needed else ""
        sentences.append(
            f"Serves with {count}{spare}" + (f"; as before after {short_duration(back)}." if back else ".")
        )
        sentences += cautions(owner, record.lost, "hung" if target.loses_power else "stopped")
    if before < owner.wanted and not was_down:
        sentences.append(f"Only {before} of {owner.wanted} {'is' if before == 1 else 'are'} ready now.")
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


def _spans(record: Record, holds: Callable[[frozenset[str]], bool]) -> Iterator[Span]:
    """Yield the times in which something holds of the members that serve."""
    since = None
    for at, members in record.history:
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
        yield f"{join_words(stuck)} {'stays' if len(stuck) == 1 else 'stay'} {where} until somebody acts."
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
        yield f"It needs room on a node that can use its volumes, if need be: `kubectl uncordon {target.question.target}`."
    elif record.unplaced and not target.loses_power:
        yield "It needs room on a node that can use its volumes."
    if record.lost and (step := record.owner.application.recognised.manual_step("restart")):
        yield f"Unless its ConfigMaps say otherwise, a member that has restarted waits for a person to {step.do}."


def _story(record: Record, outages: list[Span]) -> tuple[tuple[Duration, str], ...]:
    entries = list(record.story)
    for start, end in outages:
        entries.append((start, "the outage begins"))
        if end < PLAYED:
            entries.append((end, f"it serves again, after {short_duration(end - start)}"))
    return tuple(sorted(entries, key=lambda entry: entry[0]))
