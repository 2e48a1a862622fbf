"""Connect the PVCs that a renamed StatefulSet or volumeClaimTemplate has left with the empty ones that replace them.

A cluster does not record a rename, so this is a likeness of labels, names and times, never a proof.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.claims import annotation, requested_storage
from quorate.kube.clock import HOUR, MINUTE, SECOND, Instant
from quorate.kube.indexer import key_of
from quorate.kube.objects import labels_of, name_of
from quorate.kube.pod import is_terminating
from quorate.kube.stateful_sets import parse_pod_name
from quorate.model.command import Command, get, quorate
from quorate.model.events import created_at
from quorate.model.fix import Fix, Manual
from quorate.model.storage.claim_usage import DELETED, EMPTY_AT, TEMPLATE_GONE, Claim, began_at, came_with_data
from quorate.model.wording import join_words

RELEASE_LABELS = ("app.kubernetes.io/instance", "release")
TOGETHER = 10 * SECOND
"""The PVCs of one pod are created within this time."""
AT_ONCE = 10 * MINUTE
"""One upgrade deletes the old set and creates the new one within this time."""
SIDE_BY_SIDE = HOUR
"""Sets that ran together for longer were probably migrated on purpose."""


@dataclass(frozen=True, slots=True)
class Rename:
    """A StatefulSet that began on new volumes while those of its likely predecessor are unused.

    owner     the new one: "StatefulSet/db"
    old, new  the unused PVCs, and those in their place, by name
    likeness  why they are connected, as a clause
    """

    owner: str
    old: tuple[Claim, ...]
    new: tuple[Claim, ...]
    likeness: str

    @property
    def since(self) -> Instant:
        """When the first of the new PVCs was created."""
        return min(began_at(claim.obj) for claim in self.new)

    @property
    def sentence(self) -> str:
        names = join_words(name_of(claim.obj) for claim in self.old)
        return f"{self.owner} began on empty volumes, and its data may be in the unused {names}"

    @property
    def mark(self) -> Command:
        """The command with which a user says that the old PVCs are left over on purpose."""
        names = (name_of(claim.obj) for claim in self.old)
        return quorate("claims", "mark", *names, n=key_of(self.old[0].obj)[0]).followed_by("--keep-for", "30d")

    @property
    def adopt(self) -> Command:
        """The command that gives the new PVCs the old volumes."""
        name, old = self.owner.partition("/")[2], _prefix(self.old[0].obj)
        template = _prefix(self.new[0].obj).removesuffix(f"-{name}")
        is_of_set = self.old[0].idle != TEMPLATE_GONE and old.startswith(f"{template}-")
        option = old.removeprefix(f"{template}-") if is_of_set else f"{template}={old}"
        return quorate("resize", f"statefulset/{name}", n=key_of(self.old[0].obj)[0]).followed_by("--adopt", option)

    @property
    def fix(self) -> Fix:
        what = "volumeClaimTemplate" if self.old[0].idle == TEMPLATE_GONE else "StatefulSet"
        return Fix(
            f"Keep the old PVCs. If the {what} was renamed by mistake, give it its former name again: its pods then get "
            "their old volumes. Else let it adopt them, which stops all its pods",
            (get("pvc", n=key_of(self.old[0].obj)[0]).followed_by("--show-labels"), Manual(self.adopt)),
            risk="what was written since is only on the new volumes. If the data was moved on purpose, quorate claims "
            "mark on the old PVCs ends this warning",
        )


def renames_among(claims: Sequence[Claim]) -> list[Rename]:
    """Return the likely renames among all PVCs of some namespaces. PVCs that the user has marked are not part of one."""
    in_use = [c for c in claims if c.member and c.idle in ("", "stopped") and _began_empty(c)]
    found = []
    for old in _by_template([c for c in claims if _is_abandoned(c)]):
        candidates = ((_likeness(old, new), new) for new in _by_template(in_use))
        if fitting := [(likeness, new) for likeness, new in candidates if likeness]:
            (_, why), new = min(fitting, key=lambda pair: (pair[0], -began_at(pair[1][0].obj)))
            found.append(Rename(new[0].owner, old, new, why))
    return found


def _is_abandoned(claim: Claim) -> bool:
    # Without managedFields, as in the output of kubectl get, only its name and labels show that a set has made it.
    is_of_set = not claim.owner and "managedFields" not in claim.obj["metadata"] and labels_of(claim.obj)
    return (
        (claim.idle in (DELETED, TEMPLATE_GONE) or bool(is_of_set and parse_pod_name(name_of(claim.obj))[1] >= 0))
        and bool(claim.obj["spec"].get("volumeName"))
        and not (claim.users or claim.delete_after or is_terminating(claim.obj))
    )


def _began_empty(claim: Claim) -> bool:
    """A volume that is older than its PVC may have been given to it with the data."""
    created = began_at(claim.obj)
    is_adopted = claim.volume is not None and (created_at(claim.volume) or created) < created - TOGETHER
    return not (is_adopted or came_with_data(claim.obj))


def _by_template(claims: Sequence[Claim]) -> Iterator[tuple[Claim, ...]]:
    """Yield the PVCs that differ only in their ordinal, the lowest first."""
    groups: dict[tuple[str, str], list[Claim]] = {}
    for claim in sorted(claims, key=lambda c: parse_pod_name(name_of(c.obj))):
        groups.setdefault((key_of(claim.obj)[0], _prefix(claim.obj)), []).append(claim)
    return map(tuple, groups.values())


def _prefix(claim: Obj) -> str:
    return parse_pod_name(name_of(claim))[0]


def _likeness(old: Sequence[Claim], new: Sequence[Claim]) -> tuple[int, str] | None:
    """Return (rank, why `new` may replace `old`), where 0 is the strongest sign; None if it does not."""
    was, now = old[0], new[0]
    began = min(began_at(claim.obj) for claim in new)
    if key_of(was.obj)[0] != key_of(now.obj)[0] or began <= began_at(was.obj) + TOGETHER:
        return None
    # One that an aborted adoption has created again is unused only since then.
    if was.since is not None and was.since - began > SIDE_BY_SIDE and not annotation(was.obj, EMPTY_AT):
        return None
    if was.idle == TEMPLATE_GONE:
        return (0, "they belong to a volumeClaimTemplate that it no longer has") if was.owner == now.owner else None
    name = now.owner.partition("/")[2]
    template = _prefix(now.obj).removesuffix(name)
    has_template = _prefix(was.obj).startswith(template)
    old_name = _prefix(was.obj).removeprefix(template)
    before, after = labels_of(was.obj), labels_of(now.obj)
    differing = {key for key in (*before, *after) if before.get(key) != after.get(key)}
    is_at_once = was.since is not None and abs(was.since - began) <= AT_ONCE
    signs = (
        (has_template and before and not differing, "they have the same labels and volumeClaimTemplate"),
        (before and not differing, "they have the same labels"),
        (
            has_template and differing < {*before} and differing <= {*RELEASE_LABELS},
            "their labels differ only in the name of the release",
        ),
        (
            has_template and is_at_once and requested_storage(was.obj) == requested_storage(now.obj),
            "they have the same volumeClaimTemplate and size, and were left when it was created",
        ),
        (
            has_template and (f"-{old_name}-" in f"-{name}-" or f"-{name}-" in f"-{old_name}-"),
            "they have the same volumeClaimTemplate, and one name is part of the other",
        ),
    )
    return next(((rank, why) for rank, (holds, why) in enumerate(signs) if holds), None)
