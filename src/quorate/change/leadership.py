"""Leader detection for a rollout: which pod is the leader, and how long that answer is valid."""

from collections.abc import Callable, Collection, Iterator
from functools import partial

from quorate.change.view import SetView
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.objects import uid_of
from quorate.kube.stateful_sets import ordinals, pod_name
from quorate.model.leaders import Leaders, leaders_among, leaders_of, lock_holders
from quorate.model.workload import Workload
from quorate.sources.cluster.writer import ClusterWriter

NO_LEADER = "none"
"""In place of a pod's name: the ordinals alone give the order."""


Leads = Callable[[SetView, str], Leaders]
"""Takes what is seen now, and the pod that the user has named as the leader, or ""."""


ANSWER_TTL: Duration = 5 * SECOND


class KnownLeaders:
    """The last known leaders. They are valid for the few writes that replace one pod: a user's command may take minutes."""

    def __init__(self, leads: Leads) -> None:
        self.leads = leads
        self.ordinals: tuple[int, ...] = ()
        self.had_any = False
        self.about: tuple[str, ...] = ()
        self.since: Instant | None = None

    def ask(self, view: SetView, stated: str) -> None:
        self.ordinals = self.leads(view, stated).ordinals
        self.had_any = stated != NO_LEADER and bool(self.had_any or self.ordinals or stated)
        self.about, self.since = _subject(view, stated), None

    def on_read(self, now: Instant) -> None:
        """The age of an answer counts from the first read after it, however slow the server is."""
        self.since = now if self.since is None else self.since
        if now - self.since >= ANSWER_TTL:
            self.about = ()

    def is_current(self, view: SetView, stated: str) -> bool:
        return self.about == _subject(view, stated)


def _subject(view: SetView, stated: str) -> tuple[str, ...]:
    return stated, *(uid_of(pod) for pod in view.pods.values())


def read_leaders(writer: ClusterWriter, view: SetView, stated: str) -> Leaders:
    """Return the current leaders. `stated` takes precedence. Raises RequestError."""
    if stated:
        return leaders_among(view.members, lambda pod: pod == stated, "from --leader")
    holders = lock_holders(partial(writer.list_if_allowed, namespace=view.namespace), view.now)
    return leaders_of(view.members, view.pods.values(), holders)


def notes_on_leader(view: SetView, leaders: Leaders, stated: str, kept: int) -> Iterator[str]:
    """Yield what the leadership means for a rollout that leaves the lowest `kept` pods alone."""
    assert view.obj is not None
    members = ordinals(view.obj)[kept:]
    if len(members) < 2 or stated == NO_LEADER:
        return
    if leaders.ordinals:
        yield from _notes_on_order(view, members, [i for i in leaders.ordinals if i in members], leaders.by)
        return
    software = Workload(view.obj).recognised.software
    say = "pass --leader POD or --leader-command"
    if software.leadership == "fixed":
        yield (
            f"{software.name} has no automatic failover. {pod_name(view.name, members[0])} is assumed to be the "
            f"primary and is updated last; if the primary is another pod, {say}"
        )
    elif software.leadership == "elected" and software.known:
        yield f"the leader of {software.name} is unknown. To update it last, {say}"


def _notes_on_order(view: SetView, members: range, leaders: Collection[int], by: str) -> Iterator[str]:
    if not leaders:
        return
    names = ", ".join(pod_name(view.name, i) for i in leaders)
    yield f"{names} {'is the leader and is' if len(leaders) == 1 else 'are leaders and are'} updated last ({by})"
    if below := [pod_name(view.name, i) for i in members if i < max(leaders) and i not in leaders]:
        yield (
            f"until then, if {' or '.join(below) if len(below) < 4 else 'a pod with a lower ordinal'} is lost "
            "after its update, it may restart with the old template and be updated again. If the old version "
            f"must never run on the new version's data, pass --leader {NO_LEADER}"
        )
