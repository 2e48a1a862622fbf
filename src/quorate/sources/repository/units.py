"""The interface between a tool such as Flux and the repository walk: entry points, and what an object declares."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal, Protocol

from quorate.kube import Obj
from quorate.model.custom_resources import looks_stateful
from quorate.model.manifests import Manifest, group_and_kind, identity_namespace, is_custom, name_of
from quorate.model.not_judged import NotJudged
from quorate.software.operator_entry import operators
from quorate.sources.repository.tree import KUSTOMIZATIONS, Repository

WORKLOADS = ("StatefulSet", "Deployment")
RELEASES = ("HelmRelease", "Application", "ApplicationSet")
PARENT_KINDS = frozenset(("Kustomization", "Application", "ApplicationSet"))
"""Objects of these kinds may refer to any folder of the repository."""

Rendered = Iterable[Manifest | NotJudged]


@dataclass(frozen=True, slots=True)
class Unit:
    """Objects that are rendered together: an application, a release, an overlay or a folder.

    name         "KIND/NAMESPACE/NAME", or a path. It is unique in its environment
    place        where it is declared, "apps/db.yaml:3", or its path
    render       is called in another thread, and only if the objects are needed. It may raise RenderError
    reads        the files of the repository that it is made from. They are not judged by themselves
    environment  None: that of the object that declares it. Entry points without one are sorted into environments
                 by what they define
    origin       of an entry point: "plain" files are cheap to read, and may be applied beside anything;
                 "stray" files lie beside a kustomization that does not list them
    defines      of an entry point: its workloads by `key_of`, and the bases or charts that they come from, as far as
                 that is known without rendering. So the names of environments do not depend on what is selected
    """

    name: str
    place: str
    render: Callable[[], Rendered]
    reads: frozenset[Path] = frozenset()
    environment: str | None = None
    origin: Literal["rendered", "plain", "stray"] = "rendered"
    defines: frozenset[tuple[str, ...]] = frozenset()


class Context(Protocol):
    """The context of an object that declares others."""

    @property
    def repository(self) -> Repository: ...

    @property
    def environment(self) -> str:
        """Its name; "" also if it is not known yet."""

    def get(self, kind: str, namespace: str, name: str) -> Manifest | None:
        """Return an object of the environment; one that names no namespace is in each. None if there is none.

        If it may still be rendered, the caller is interrupted by an exception, and called again later.
        """

    def all(self, kind: str) -> list[Manifest]:
        """Return the objects of this kind that the environment has so far."""


Declared = Iterable[Unit | NotJudged]
Declare = Callable[[Manifest, Context], Declared]


@dataclass(frozen=True, slots=True)
class Tool:
    """A way to deliver manifests.

    find       returns entry points. It is called again after each walk, until it returns none that is new
    declares   by (group, kind): what such an object declares, whichever tool rendered it. It may raise RenderError.
               If objects wait for others that are missing, the kinds that come first continue first
    """

    find: Callable[[Repository], Declared]
    declares: Mapping[tuple[str, str], Declare] = field(default_factory=dict)


def is_workload(obj: Obj) -> bool:
    """Whether the object has pods that are judged."""
    return obj["kind"] in WORKLOADS or (
        is_custom(obj) and bool(group_and_kind(obj) in operators() or looks_stateful(obj))
    )


def key_of(obj: Obj, namespace: str = "") -> tuple[str, ...]:
    """Return what identifies a workload or a release in a cluster; () for other objects."""
    own = namespace or str(identity_namespace(obj))
    return (obj["kind"], own, name_of(obj)) if obj["kind"] in RELEASES or is_workload(obj) else ()


def kinds_in(repository: Repository, unit: Unit) -> set[str]:
    """Return the kinds that the files of a unit name. It is not rendered, so this is cheap."""
    return {kind for file in unit.reads if file.name not in KUSTOMIZATIONS for kind in repository.kinds(file)}
