"""Which members of a group lead: as the user says, or as labels, Patroni's lock or a Lease tell."""

import re
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass
from functools import partial
from typing import Any

from quorate.change.view import CONFIG_MAPS, SetView, listed_if_allowed, ordinals
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.model.events import instant
from quorate.simulator.controllers.statefulset.names import pod_name
from quorate.software.configuration import configuration_of
from quorate.software.recognition import recognise
from quorate.sources.cluster.cluster_writer import ClusterWriter

Obj = dict[str, Any]
NOBODY = "none"
"""In place of a pod's name: the ordinals alone give the order."""
LEADING = ("primary", "master", "leader", "standby_leader", "standby-leader")
"""What Patroni, Spilo, KubeDB and operators for Redis write into a label of the leader such as "role" or "spilo-role"."""
LEASES = "leases.coordination.k8s.io"


@dataclass(frozen=True, slots=True)
class Leaders:
    """The ordinals that lead, several if each shard has its own; none if that is not known. `by`: what tells it."""

    ordinals: tuple[int, ...] = ()
    by: str = ""


Leads = Callable[[SetView, str], Leaders]
"""Takes what is seen now, and the pod that the user has named as the leader, or ""."""


ANSWER_LASTS: Duration = 5 * SECOND


class KnownLeaders:
    """The last answer to who leads. It serves the few writes that replace one member: a user's command may take minutes."""

    def __init__(self, leads: Leads) -> None:
        self.leads = leads
        self.ordinals: tuple[int, ...] = ()
        self.had_any = False
        self.about: tuple[str, ...] = ()
        self.since: Instant | None = None

    def ask(self, view: SetView, stated: str) -> None:
        self.ordinals = self.leads(view, stated).ordinals
        self.had_any = stated != NOBODY and bool(self.had_any or self.ordinals or stated)
        self.about, self.since = _subject(view, stated), None

    def on_look(self, now: Instant) -> None:
        """The age of an answer counts from the first look after it, however slow the server is."""
        self.since = now if self.since is None else self.since
        if now - self.since >= ANSWER_LASTS:
            self.about = ()

    def is_current(self, view: SetView, stated: str) -> bool:
        return self.about == _subject(view, stated)


def _subject(view: SetView, stated: str) -> tuple[str, ...]:
    return stated, *(pod["metadata"]["uid"] for pod in view.pods.values())


def read_leaders(writer: ClusterWriter, view: SetView, stated: str) -> Leaders:
    """Return who leads now. The user's word counts first. Raises RequestError."""
    if stated:
        return leaders_among(view, lambda pod: pod == stated, "as you say")
    listed = partial(listed_if_allowed, writer, namespace=view.namespace)
    for by, names in claims_to_lead(view.pods.values(), listed, view.now):
        if (found := leaders_among(view, names.__contains__, by)).ordinals:
            return found
    return Leaders()


def leaders_among(view: SetView, leads: Callable[[str], bool], by: str) -> Leaders:
    """Return the members of whose names this holds. What holds of all tells nothing."""
    members = ordinals(view.obj) if view.obj is not None else ()
    found = tuple(i for i in members if leads(pod_name(view.name, i)))
    return Leaders(found, by) if 0 < len(found) < len(members) else Leaders()


def claims_to_lead(
    pods: Iterable[Obj], listed: Callable[[str], Iterable[Obj]], now: Instant
) -> Iterator[tuple[str, set[str]]]:
    """Yield (source, names of pods), the most reliable source first: a Lease may be that of a sidecar.

    `listed` returns the objects of a resource in the namespace of the pods.
    """
    yield "by its label", {p["metadata"]["name"] for p in pods if has_leading_label(p)}
    for resource in ("endpoints", CONFIG_MAPS):
        notes = (o["metadata"].get("annotations") or {} for o in listed(resource))
        # Patroni's objects SCOPE-sync and SCOPE-failover name a leader too, but only the lock is renewed.
        locks = (n for n in notes if n.get("leader") and n.get("ttl", "").isdigit())
        yield "by Patroni's lock", {n["leader"] for n in locks if _is_held(n.get("renewTime"), int(n["ttl"]), now)}
    leases = (lease.get("spec") or {} for lease in listed(LEASES))
    held = (s for s in leases if _is_held(s.get("renewTime"), s.get("leaseDurationSeconds") or 0, now))
    # Holders are "db-1", "db-1_UUID" or "db-1.db.prod.svc:8080".
    yield "by a Lease", {re.split("[_.:]", s.get("holderIdentity") or "")[0] for s in held}


def has_leading_label(pod: Obj) -> bool:
    return any(
        (key.lower().endswith("role") and value.lower() in LEADING) or (key, value) == ("vault-active", "true")
        for key, value in (pod["metadata"].get("labels") or {}).items()
    )


def _is_held(renewed: str | None, seconds: int, now: Instant) -> bool:
    at = instant(renewed)
    return at is not None and now <= at + seconds * SECOND


def notes_on_leader(view: SetView, leaders: Leaders, stated: str, kept: int) -> Iterator[str]:
    """Yield what the leadership means for a rollout that leaves the lowest `kept` members alone."""
    assert view.obj is not None
    members = ordinals(view.obj)[kept:]
    if len(members) < 2 or stated == NOBODY:
        return
    if leaders.ordinals:
        yield from _notes_on_order(view, members, [i for i in leaders.ordinals if i in members], leaders.by)
        return
    software = recognise(configuration_of(view.obj, ())).software
    say = "say it with --leader POD or --leader-command"
    if software.leadership == "fixed":
        yield (
            f"nothing takes over from the primary of {software.name}. {pod_name(view.name, members[0])} is updated last, as "
            f"that is usually the lowest ordinal; if it is another member, {say}"
        )
    elif software.leadership == "elected" and software.id != "unknown":
        yield f"one member of {software.name} leads, and the cluster does not tell which. So that it is updated last, {say}"


def _notes_on_order(view: SetView, members: range, leaders: Collection[int], by: str) -> Iterator[str]:
    if not leaders:
        return
    names = ", ".join(pod_name(view.name, i) for i in leaders)
    yield f"{names} {'leads and is' if len(leaders) == 1 else 'lead and are'} updated last ({by})"
    if below := [pod_name(view.name, i) for i in members if i < max(leaders) and i not in leaders]:
        yield (
            f"until then, {' or '.join(below) if len(below) < 4 else 'a member below it'} may come back with the old template if "
            "it is lost after its update, and is then updated again. If the old version must never see the new one's data: "
            f"--leader {NOBODY}"
        )
