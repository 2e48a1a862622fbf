"""The current and the update revision of a set (Kubernetes: stateful_set_control.go, getStatefulSetRevisions).

A revision's name contains a hash of its data, as in Kubernetes.
"""

from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple

import orjson

from quorate.kube import Obj
from quorate.simulator.controllers import history
from quorate.simulator.controllers.history import REVISIONS, fnv1, safe_encode, template_patch
from quorate.simulator.runtime.plan import Action, Create, Update

HASH_LABEL = "controller.kubernetes.io/hash"
_MAX_PREFIX_LENGTH = 223


class RevisionName(NamedTuple):
    """The name of the template's revision, and the collision count that leads to it.

    `existing`: a revision with this name and the same data, whatever its owner; None for none.
    """

    name: str
    collisions: int
    existing: Obj | None


class History(NamedTuple):
    """The current and update revision, the collision count, and the write that has to come first; None for none."""

    current: Obj
    update: Obj
    collisions: int
    write: Action | None


def _bytes(data: Obj) -> bytes:
    """Serialize like Go's encoding/json: sorted keys, escaped angle brackets and ampersands."""
    raw = orjson.dumps(data, option=orjson.OPT_SORT_KEYS)
    raw = raw.replace(b"&", b"\\u0026").replace(b"<", b"\\u003c").replace(b">", b"\\u003e")
    return raw.replace("\u2028".encode(), b"\\u2028").replace("\u2029".encode(), b"\\u2029")


@lru_cache(maxsize=1024)
def _hash(raw: bytes, collisions: int) -> str:
    return safe_encode(fnv1(raw + str(collisions).encode()))


def hash_of(data: Obj, collisions: int) -> str:
    """Return the hash of a revision's data for its name and label, e.g. "776999688b"."""
    return _hash(_bytes(data), collisions)


def revision_name(set_name: str, revision_hash: str) -> str:
    return f"{set_name[:_MAX_PREFIX_LENGTH]}-{revision_hash}"


def _number(label: str | None) -> int | None:
    """Parse a hash label. Kubernetes compares hashes only if both are int32 numbers."""
    if label is None or not label.isascii() or not label.isdigit():
        return None
    number = int(label)
    return number if number < 2**31 else None


def _equal_revision(revision: Obj, data: Obj, collisions: int) -> bool:
    if revision.get("data") != data:
        return False
    number = _number((revision["metadata"].get("labels") or {}).get(HASH_LABEL))
    if number is None:
        return True
    other = _number(hash_of(data, collisions))
    return other is None or other == number


def _collision_count(stateful_set: Obj) -> int:
    return (stateful_set.get("status") or {}).get("collisionCount") or 0


def _equal_revisions(stateful_set: Obj, revisions: Sequence[Obj]) -> list[Obj]:
    data, collisions = template_patch(stateful_set["spec"]["template"]), _collision_count(stateful_set)
    return [r for r in revisions if _equal_revision(r, data, collisions)]


def has_template(stateful_set: Obj, revisions: Sequence[Obj]) -> bool:
    """Whether one of these revisions has the set's template."""
    return bool(_equal_revisions(stateful_set, revisions))


def new_revision_name(stateful_set: Obj, get_revision: Callable[[str], Obj | None]) -> RevisionName:
    """Return the name for a new revision of the set's template. `get_revision`: finds a revision by name.

    If a name is taken by other data, the collision count increases, which changes the hash.
    """
    data, collisions = template_patch(stateful_set["spec"]["template"]), _collision_count(stateful_set)
    while True:
        name = revision_name(stateful_set["metadata"]["name"], hash_of(data, collisions))
        existing = get_revision(name)
        if existing is None or existing.get("data") == data:
            return RevisionName(name, collisions, existing)
        collisions += 1


def get_revisions(
    stateful_set: Obj, revisions: Sequence[Obj], new_name: RevisionName | None, known_collisions: int
) -> History:
    """Return the current and the update revision of a set, and the write for them.

    On a rollback, the old revision of the template gets a new number. `known_collisions`: the collision count of the last
    sync, which may not be in the status yet.
    """
    collisions = max(_collision_count(stateful_set), known_collisions)
    number = revisions[-1]["revision"] + 1 if revisions else 1
    write: Action | None = None
    equal = _equal_revisions(stateful_set, revisions)
    if equal and _same_data(revisions[-1], equal[-1]):
        update = revisions[-1]
    elif equal:
        update = {**equal[-1], "revision": number}
        write = Update(REVISIONS, update)
    else:
        new_name = new_name or new_revision_name(stateful_set, lambda _: None)
        collisions = max(collisions, new_name.collisions)
        update = new_name.existing or new_revision(stateful_set, number, new_name.name)
        write = Create(REVISIONS, update) if new_name.existing is None else None
    current_name = (stateful_set.get("status") or {}).get("currentRevision")
    current = next((r for r in revisions if r["metadata"]["name"] == current_name), update)
    return History(current, update, collisions, write)


def _same_data(left: Obj, right: Obj) -> bool:
    if left is right:
        return True
    if left.get("data") != right.get("data"):
        return False
    numbers = [_number((r["metadata"].get("labels") or {}).get(HASH_LABEL)) for r in (left, right)]
    return None in numbers or numbers[0] == numbers[1]


def new_revision(stateful_set: Obj, number: int, name: str) -> Obj:
    revision_hash = hash_of(template_patch(stateful_set["spec"]["template"]), _collision_count(stateful_set))
    return history.new_revision(stateful_set, number, name, HASH_LABEL, revision_hash)


def truncate_history(
    stateful_set: Obj, revisions: Sequence[Obj], in_use: History, running: Iterable[str]
) -> list[Action]:
    """Delete the oldest unused revisions beyond revisionHistoryLimit. `running`: names of the pods' revisions."""
    limit = stateful_set["spec"].get("revisionHistoryLimit", 10)
    if limit < 0 or len(revisions) <= limit:
        return []
    live = {*running, in_use.current["metadata"]["name"], in_use.update["metadata"]["name"]}
    idle = [r for r in revisions if r["metadata"]["name"] not in live]
    return [*history.delete_revisions(history.oldest(idle, limit))]
