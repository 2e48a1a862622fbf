"""What a command has judged, and what it has not. Every report names the latter, which never counts as a pass."""

import re
from collections.abc import Callable, Hashable, Iterable, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from typing import Any, Literal, TypeVar

from quorate.kube.api_resources import by_resource
from quorate.kube.indexer import Indexer
from quorate.kube.regexes import lazy_regex
from quorate.model.fix import Fix, ObjectRef
from quorate.model.unknown_fields import UNKNOWN_GROUP, is_unnamed, readable

CONFIGURATION, ACCEPT = ".quorate.yaml", "accept-not-judged"
"""The file, and its key under which users accept what is not judged."""
NOT_DEPLOYED = "fix what prevents it from starting; if it does start in your cluster, report this as a bug of Quorate"
REPORT_IT = "check that the manifests are valid; if they are, report this as a bug of Quorate"
T = TypeVar("T")
Stateful = Literal["yes", "maybe", "no"]


@dataclass(frozen=True, slots=True)
class Judged:
    """A stateful workload that was judged.

    ref       the object that the user writes: for an operator's workload, its custom resource
    place     where the user edits it; "" in a cluster
    release   the Helm release that installs it
    """

    ref: ObjectRef
    place: str = ""
    release: str = ""
    environments: tuple[str, ...] = ()

    @property
    def title(self) -> str:
        """Such as "statefulset/db", "statefulset/db (release shop)" or "cluster.postgresql.cnpg.io/invoices"."""
        return f"{shown_name(self.ref)} (release {self.release})" if self.release else shown_name(self.ref)


def shown_name(ref: ObjectRef) -> str:
    """Return "statefulset/db", as kubectl takes it. Also for a path, and for an object of pasted text that lacks a name."""
    if not ref.kind or is_unnamed(ref.name):
        return readable(ref.label.removeprefix("/"))
    return ref.argument.replace(f".{UNKNOWN_GROUP}/", "/")


_LABEL = lazy_regex(r"(?<![\w./=\"'-])([A-Z][A-Za-z0-9]+)/([a-z0-9](?:[\w.:-]*\w)?)(?![\w/-])")
"""Not within a path or a URL, nor at the start of a quotation."""


def with_shown_names(text: str, objects: Indexer | None = None) -> str:
    """Return a text with "pod/web-0" for each label "Pod/web-0". Custom resources are looked up in `objects`."""

    def shown(found: re.Match[str]) -> str:
        ref = ObjectRef(found[1], "", found[2])
        if ref.resource or objects is None:
            return shown_name(ref) if ref.resource else found[0]
        custom = (resource for resource in objects.resources() if by_resource(resource) is None)
        known = (ObjectRef.of(obj) for resource in custom for obj in objects.list(resource))
        return next((shown_name(other) for other in known if other.label == ref.label), found[0])

    return _LABEL.sub(shown, text) if "/" in text else text


@dataclass(frozen=True, slots=True)
class NotJudged:
    """A workload, an application or a file.

    Attributes:
        name: "KIND/NAMESPACE/NAME" ("KIND/NAME" without a namespace), or a path. The configuration accepts it by this name
        place: where it is written: "apps/db/release.yaml:3", or a path
        reason: on one line: "the chart redis 20.1.0 is not in the cache"
        next_step: what would let it be judged: a title, and commands to paste
        stateful: "yes": a stateful workload; "maybe": it may hide one, as a chart that was not rendered does;
            "no": it cannot, as an encrypted Secret
        accepted: why the configuration accepts that, and where; "" if it does not
    """

    name: str
    place: str
    reason: str
    next_step: Fix
    stateful: Stateful = "maybe"
    environments: tuple[str, ...] = ()
    accepted: str = ""

    @property
    def is_blocking(self) -> bool:
        """Whether it keeps a run from passing."""
        return self.stateful != "no" and not self.accepted

    @property
    def ref(self) -> ObjectRef:
        """The object that its name refers to; without a kind for a path."""
        kind, *rest = self.name.split("/")
        is_object = kind[:1].isupper() and len(rest) in (1, 2) and not self.place.startswith(self.name)
        return ObjectRef(kind, "".join(rest[:-1]), rest[-1]) if is_object else ObjectRef("", "", self.name)

    @property
    def title(self) -> str:
        """Its name in a report: "statefulset/db in prod", or a path."""
        return self.ref.full_name if self.ref.kind else self.name

    @property
    def spelling(self) -> str:
        """Its name as users write it in the configuration: "statefulset/prod/db", or a path."""
        return self.ref.kind.lower() + self.name.removeprefix(self.ref.kind)


def unexpected(error: Exception) -> str:
    """Format an unexpected exception as a reason."""
    return f"an unexpected error ({type(error).__name__}: {error})"


def blocking(not_judged: Iterable[NotJudged]) -> list[NotJudged]:
    return [entry for entry in not_judged if entry.is_blocking]


def exit_code(has_failed: bool, not_judged: Iterable[NotJudged]) -> int:
    """Return 2 if a stateful workload was not judged, else 1 for a failure, else 2 if one may be hidden, else 0."""
    kinds = {entry.stateful for entry in blocking(not_judged)}
    return 2 if "yes" in kinds else 1 if has_failed else 2 if kinds else 0


@dataclass(frozen=True, slots=True)
class Acceptance:
    """An entry of the configuration. `names` and `environments` are globs; without environments, all."""

    names: tuple[str, ...]
    reason: str
    environments: tuple[str, ...] = ()


def matches_any(name: str, patterns: Sequence[str]) -> bool:
    """Whether one of these globs matches, or there are none."""
    return not patterns or any(fnmatchcase(name, pattern) for pattern in patterns)


def with_acceptances(not_judged: Iterable[NotJudged], acceptances: Sequence[Acceptance]) -> tuple[NotJudged, ...]:
    """Give each the reason of the first entry that accepts it, environment by environment."""

    def reason(entry: NotJudged) -> str:
        here = (a for a in acceptances if matches_any("".join(entry.environments), a.environments))
        names = entry.name, entry.spelling, entry.ref.name
        return next((a.reason for a in here if any(matches_any(name, a.names) for name in names)), "")

    return merge_environments(replace(entry, accepted=reason(entry)) for entry in split_environments(not_judged))


def merge_environments(items: Iterable[T], key: Callable[[T], Hashable] = lambda item: item) -> tuple[T, ...]:
    """Merge items whose keys differ only in `environments`: keep the first, with the environments of all."""
    merged: dict[Hashable, tuple[Any, dict[str, None]]] = {}
    item: Any
    for item in items:
        _, names = merged.setdefault(key(replace(item, environments=()) if item.environments else item), (item, {}))
        names.update(dict.fromkeys(item.environments))
    return tuple(replace(item, environments=tuple(names)) if names else item for item, names in merged.values())


def split_environments(items: Iterable[T]) -> list[T]:
    """Undo `merge_environments`."""
    given: Iterable[Any] = items
    return [one for item in given for one in [replace(item, environments=(n,)) for n in item.environments] or [item]]
