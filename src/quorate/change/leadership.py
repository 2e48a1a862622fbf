"""Which pods of a rollout go last, and what its plan says about the leader."""

from collections.abc import Iterator, Sequence

from quorate.engine.group_view import GroupView
from quorate.engine.view import SetView
from quorate.kube.stateful_sets import pod_name
from quorate.model.workload import Workload

NO_LEADER = "none"
"""In place of a pod's name: the ordinals alone give the order."""


def goes_last(view: SetView, group: GroupView, stated: str) -> tuple[int, ...]:
    """Return the ordinals of the leaders. `stated`, from --leader, takes precedence."""
    return tuple(i for i, name in view.members.items() if name == stated) if stated else group.leaders.ordinals


def notes_on_leader(
    view: SetView, group: GroupView, stated: str, members: Sequence[int], *, by_partition: bool = True
) -> Iterator[str]:
    """Yield what the leadership means for a rollout of these ordinals. Without `by_partition` it only deletes pods."""
    assert view.obj is not None
    if len(members) < 2 or stated == NO_LEADER:
        return
    if last := goes_last(view, group, stated):
        by = "from --leader" if stated else group.leaders.by
        yield from _notes_on_order(view, members if by_partition else (), [i for i in last if i in members], by)
        return
    software = Workload(view.obj).recognised.software
    if group.status is not None:
        return
    if software.leadership == "fixed":
        yield (
            f"{software.name} has no automatic failover. {pod_name(view.name, members[0])} is assumed to be the "
            "primary and is updated last; if the primary is another pod, pass --leader POD"
        )
    elif software.leadership == "elected" and software.known:
        yield f"the leader of {software.name} is unknown. To update it last, pass --leader POD"


def _notes_on_order(view: SetView, held: Sequence[int], leaders: list[int], by: str) -> Iterator[str]:
    if not leaders:
        return
    names = ", ".join(pod_name(view.name, i) for i in leaders)
    yield f"{names} {'is the leader and is' if len(leaders) == 1 else 'are leaders and are'} updated last ({by})"
    if below := [pod_name(view.name, i) for i in held if i < max(leaders) and i not in leaders]:
        yield (
            f"until then, if {' or '.join(below) if len(below) < 4 else 'a pod with a lower ordinal'} is lost "
            "after its update, it may restart with the old template and be updated again. If the old version "
            f"must never run on the new version's data, pass --leader {NO_LEADER}"
        )
