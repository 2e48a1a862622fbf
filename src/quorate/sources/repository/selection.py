"""The selected part of a repository: by --only, or by changed files."""

import re
from collections.abc import Collection, Iterable, Sequence
from fnmatch import fnmatchcase
from pathlib import Path

from quorate.model.manifests import Manifest, name_of
from quorate.model.not_judged import NotJudged
from quorate.sources.repository.tree import CHART, KUSTOMIZATIONS, Repository, path_of
from quorate.sources.repository.units import PARENT_KINDS, WORKLOADS, Unit, kinds_in

CONTEXT_KINDS = frozenset(("PodDisruptionBudget", "HorizontalPodAutoscaler"))
"""They change the verdict on a workload of another application."""


class Selection:
    """All of a repository, unless there are patterns or changed files.

    patterns   globs for whole segments of a name, a path or an environment: "db" matches "HelmRelease/db/postgres"
    is_lazy    whether units are skipped that neither name what is asked for, nor lead to it
    """

    def __init__(
        self,
        repository: Repository,
        patterns: Sequence[str] = (),
        changed: Collection[Path] = (),
        *,
        is_lazy: bool = True,
    ) -> None:
        self.is_all = not (patterns or changed)
        self.unmatched = dict.fromkeys(patterns)
        self._repository, self._changed, self._is_lazy = repository, frozenset(changed), is_lazy
        self._folders = {file.parent for file in changed}
        self._globs = {pattern: self._glob(pattern) for pattern in patterns}
        self._words = [max(re.split(r"[*?]|\[.*?\]", Path(p).name), key=len) for p in patterns]
        for file in changed:
            self._words += [name_of(manifest.obj) for manifest in repository.manifests(file)]
            self._words += [folder.name for folder in file.parents if (folder / CHART).exists()]
            self._words += [] if repository.manifests(file) or file.name in KUSTOMIZATIONS else [file.name]

    def _glob(self, pattern: str) -> str:
        """An existing path is relative to the working directory, unless it is a bare name."""
        path = Path(pattern).resolve()
        if ("/" in pattern or pattern == ".") and path.exists() and path.is_relative_to(self._repository.root):
            return re.sub(r"([*?[])", r"[\1]", f"/{self._relative(path)}/").replace("/./", "/") + "*"
        return f"*/{pattern.strip('/')}/*"

    def _relative(self, path: Path) -> str:
        root = self._repository.root
        return path.relative_to(root).as_posix() if path.is_relative_to(root) else path.as_posix()

    def matches(self, *names: str) -> bool:
        """Whether a pattern matches one of the names. A kind may be in lower case, as in reports."""
        names += tuple(
            kind.lower() + slash + rest for kind, slash, rest in (name.partition("/") for name in names) if rest
        )
        found = [p for p, glob in self._globs.items() if any(fnmatchcase(f"/{name}/", glob) for name in names)]
        for pattern in found:
            self.unmatched.pop(pattern, None)
        return bool(found)

    def _has_files(self, files: Iterable[Path]) -> list[Path]:
        return [file for file in files if file in self._changed or (self._globs and self.matches(self._relative(file)))]

    def has_unit(self, unit: Unit, environment: str | None) -> bool:
        """Whether a whole unit is selected, with all that it declares."""
        if self.is_all:
            return True
        name = self._relative(path_of(unit.name)) if unit.name == unit.place else unit.name
        return self.matches(name, environment or "") or (
            not unit.reads and bool(self._has_files([path_of(unit.place)]))
        )

    def has_input(self, unit: Unit, objects: Sequence[Manifest], not_judged: Sequence[NotJudged]) -> bool:
        """Whether a file is selected that may change any object of the unit, such as a patch or a values file."""
        written = {path_of(manifest.source) for manifest in objects if manifest.chart is None}
        if unit.origin != "rendered":
            return bool(self._has_files(path_of(item.place) for item in not_judged))
        return any(file not in written for file in self._has_files(unit.reads))

    def has_object(self, manifest: Manifest) -> bool:
        """Whether an object is selected. A changed file selects its folder: it may configure its siblings."""
        if self.is_all:
            return True
        obj, file = manifest.obj, path_of(manifest.source)
        name = f"{obj['kind']}/{obj['metadata'].get('namespace') or 'default'}/{name_of(obj)}"
        return file.parent in self._folders or self.matches(name, f"{obj['kind']}/{name_of(obj)}", self._relative(file))

    def needs(self, unit: Unit, declaring: set[str]) -> bool:
        """Whether a unit that is not selected as a whole must be rendered, for a part of it or as context."""
        if unit.origin != "rendered" or not self._is_lazy or self._has_files(unit.reads):
            return True
        kinds = kinds_in(self._repository, unit)
        is_for_others = "StorageClass" in kinds or (kinds & CONTEXT_KINDS and not kinds & {*WORKLOADS, *declaring})
        if kinds & PARENT_KINDS or (is_for_others and all(file.name != CHART for file in unit.reads)):
            return True
        may_lead_there = bool(self._globs or kinds & (declaring | CONTEXT_KINDS))
        return may_lead_there and self._repository.mentions(unit.reads, self._words, whole=not self._globs)
