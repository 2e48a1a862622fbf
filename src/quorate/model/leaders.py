"""Find the leaders of a group from labels, a lock or a Lease."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import chain

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.names import LEASES
from quorate.kube.objects import annotations_of, labels_of, name_of, spec_of
from quorate.model.events import instant
from quorate.software.entry import Catalogue, catalogue, per_catalogue

LEADING = ("primary", "master", "leader", "standby_leader", "standby-leader")
"""Values of the leader's "role" or "spilo-role" label in Patroni, Spilo, KubeDB and Redis operators."""


@dataclass(frozen=True, slots=True)
class Leaders:
    """The ordinals that lead, several if each shard has its own; none if that is not known. `by` is the source."""

    ordinals: tuple[int, ...] = ()
    by: str = ""


NO_LEADERS = Leaders()


def leaders_of(members: Mapping[int, str], pods: Iterable[Obj], holders: Iterable[tuple[str, set[str]]]) -> Leaders:
    """Return the leaders according to pod labels, else to `lock_holders`. `members`: ordinal -> name of the pod."""
    labelled = {name_of(pod) for pod in pods if has_leading_label(pod)}
    sources = chain([("by its label", labelled)], holders)
    found = (leaders_among(members, names.__contains__, by) for by, names in sources)
    return next((leaders for leaders in found if leaders.ordinals), NO_LEADERS)


def leaders_among(members: Mapping[int, str], leads: Callable[[str], bool], by: str) -> Leaders:
    """Return the members whose names satisfy the predicate; none if all do."""
    found = tuple(ordinal for ordinal, name in members.items() if leads(name))
    return Leaders(found, by) if 0 < len(found) < len(members) else NO_LEADERS


def lock_holders(listed: Callable[[str], Iterable[Obj]], now: Instant) -> Iterator[tuple[str, set[str]]]:
    """Yield (source, names of pods), the most reliable source first: a Lease may be that of a sidecar.

    `listed` returns the objects of a resource in the namespace of the pods.
    """
    for resource in ("endpoints", "configmaps"):
        notes = [annotations_of(o) for o in listed(resource)]
        for name, lock in ((e.name, e.failover.lock) for e in catalogue().values() if e.failover.lock):
            locks = (n for n in notes if n.get(lock.holder) and n.get(lock.seconds, "").isdecimal())
            holders = {n[lock.holder] for n in locks if _is_held(n.get(lock.renewed), int(n[lock.seconds]), now)}
            yield f"by {name}'s lock", holders
    leases = (spec_of(lease) for lease in listed(LEASES))
    held = (s for s in leases if _is_held(s.get("renewTime"), s.get("leaseDurationSeconds") or 0, now))
    # Holders are "db-1", "db-1_UUID" or "db-1.db.prod.svc:8080".
    yield "by a Lease", {re.split("[_.:]", s.get("holderIdentity") or "")[0] for s in held}


@per_catalogue
def _leader_labels(entries: Catalogue) -> set[tuple[str, str]]:
    return {label for entry in entries.values() for label in entry.failover.leader_labels.items()}


def has_leading_label(pod: Obj) -> bool:
    return any(
        (key.lower().endswith("role") and value.lower() in LEADING) or (key, value) in _leader_labels()
        for key, value in labels_of(pod).items()
    )


def _is_held(renewed: str | None, seconds: int, now: Instant) -> bool:
    at = instant(renewed)
    return at is not None and now <= at + seconds * SECOND
