"""The ControllerRevisions of a DaemonSet (Kubernetes: daemon/update.go)."""

from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from quorate.kube import Obj
from quorate.simulator.controllers import history
from quorate.simulator.controllers.daemonset.names import DAEMONSETS, HASH_LABEL, PODS
from quorate.simulator.controllers.hashing import template_hash
from quorate.simulator.controllers.history import REVISIONS, template_patch
from quorate.simulator.runtime.plan import Action, Create, Patch, Ref, Update


class History(NamedTuple):
    """`current`: the template's revision, None until it exists. `old`: the others, oldest first. `writes`: pending writes."""

    current: Obj | None
    old: list[Obj]
    writes: list[Action]

    @property
    def revision_hash(self) -> str:
        return hash_of(self.current) if self.current is not None else ""


def hash_of(revision: Obj) -> str:
    return (revision["metadata"].get("labels") or {}).get(HASH_LABEL, "")


def revision_name(daemon_set: Obj) -> tuple[str, str]:
    """Return (name, hash) of the template's revision."""
    collisions = (daemon_set.get("status") or {}).get("collisionCount")
    revision_hash = template_hash(daemon_set["spec"]["template"], collisions)
    return f"{daemon_set['metadata']['name']}-{revision_hash}", revision_hash


def construct_history(
    daemon_set: Obj, revisions: Sequence[Obj], name_conflict: Obj | None, pods: Callable[[], Iterable[Obj]]
) -> History:
    """Find or create the template's revision (constructHistory).

    `name_conflict` is the revision that has its name already. `pods` are relabelled when duplicate revisions are merged.
    A template that returns to an earlier state gets its old revision back, with the newest number.
    """
    writes: list[Action] = []
    for revision in revisions:
        if not hash_of(revision):
            writes.append(Update(REVISIONS, _with_hash_label(revision)))
    data = template_patch(daemon_set["spec"]["template"])
    same = [r for r in revisions if r.get("data") == data]
    old = history.sort_revisions(r for r in revisions if r.get("data") != data)
    number = max((r["revision"] for r in old), default=0) + 1
    if not same:
        return _create_revision(daemon_set, old, name_conflict, number, writes)
    # Of duplicates the last one with the highest number is kept.
    current = max(enumerate(same), key=lambda one: (one[1]["revision"], one[0]))[1]
    if len(same) > 1:
        writes += _relabel_pods(pods(), hash_of(current))
        writes += history.delete_revisions(r for r in same if r is not current)
    if current["revision"] < number:
        writes.append(Update(REVISIONS, {**current, "revision": number}))
    return History(current, old, writes)


def _with_hash_label(revision: Obj) -> Obj:
    """Use the revision's name in place of a missing hash label."""
    meta = revision["metadata"]
    return {**revision, "metadata": {**meta, "labels": {**(meta.get("labels") or {}), HASH_LABEL: meta["name"]}}}


def _relabel_pods(pods: Iterable[Obj], revision_hash: str) -> list[Action]:
    out: list[Action] = []
    for pod in pods:
        meta = pod["metadata"]
        if (meta.get("labels") or {}).get(HASH_LABEL) != revision_hash:
            body = {"metadata": {"labels": {HASH_LABEL: revision_hash}}}
            out.append(Patch(Ref.of(PODS, pod), body))
    return out


def _create_revision(
    daemon_set: Obj, old: list[Obj], name_conflict: Obj | None, number: int, writes: list[Action]
) -> History:
    """Create the template's revision. If its name is taken by other data, increase collisionCount, which changes the hash."""
    if name_conflict is not None and name_conflict.get("data") == template_patch(daemon_set["spec"]["template"]):
        return History(name_conflict, old, writes)
    if name_conflict is not None:
        old_status = daemon_set.get("status") or {}
        status = {**old_status, "collisionCount": (old_status.get("collisionCount") or 0) + 1}
        writes.append(Update(DAEMONSETS, {**daemon_set, "status": status}, "status"))
        return History(None, old, writes)
    name, revision_hash = revision_name(daemon_set)
    writes.append(Create(REVISIONS, history.new_revision(daemon_set, number, name, HASH_LABEL, revision_hash)))
    return History(None, old, writes)


def cleanup_history(daemon_set: Obj, old: Sequence[Obj], live: set[str]) -> list[Action]:
    """Delete the oldest revisions beyond revisionHistoryLimit, except those that a pod's label refers to."""
    surplus = len(old) - daemon_set["spec"].get("revisionHistoryLimit", 10)
    idle = [r for r in old if hash_of(r) not in live]
    return [*history.delete_revisions(idle[: max(0, surplus)])]
