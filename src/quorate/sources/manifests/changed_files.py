"""What has to be read because some files of a repository have changed: their charts, overlays and neighbours."""

import os
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from quorate.kube.go_yaml import decode
from quorate.kube.regexes import lazy_regex
from quorate.model.manifests import Chart, Manifest
from quorate.sources.manifests.folders import CHART, KUSTOMIZATIONS, SUFFIXES, read_by, references_of
from quorate.sources.manifests.reader import ManifestError, check_complete, manifests_in, read_manifests

WORKLOADS = ("StatefulSet", "Deployment")
RELATED = lazy_regex(
    r"""\bkind["']?: *["']?(StatefulSet|Deployment|PodDisruptionBudget|Service|ConfigMap|Secret|PersistentVolumeClaim"""
    r"""|StorageClass|HorizontalPodAutoscaler|CronJob|(Cluster)?Role(Binding)?|VolumeSnapshot(Class)?|Schedule"""
    r"""|PrometheusRule)\b"""
)
"""Files without one of these kinds say nothing about stateful workloads, and are not parsed."""
FOREIGN = ("node_modules", "vendor")


@dataclass(frozen=True, slots=True)
class Unit:
    """Objects that are applied together.

    folders   those with the changed files, if the objects of others are only their context; else None
    """

    name: str
    manifests: tuple[Manifest, ...]
    folders: frozenset[Path] | None = None


class ChangedFiles:
    """Paths are relative to the working directory, and `root` is that of the repository.

    unread     why changed files, or their charts and overlays, could not be read
    warnings   why other files could not
    """

    def __init__(self, root: Path, namespace: str = "") -> None:
        self.root, self.namespace = _relative(root), namespace
        self.unread: list[str] = []
        self.warnings: list[str] = []
        self._parsed: dict[Path, tuple[list[Manifest], str]] = {}
        files = list(_walk(self.root))
        self._references = {f.parent: references_of(f) for f in files if f.name in KUSTOMIZATIONS}
        referenced = {path.resolve() for paths in self._references.values() for path in paths}
        self._overlays = {
            k: read_by(k, self._references) | {k.resolve()} for k in self._references if k.resolve() not in referenced
        }
        self._plain = [f for f in files if f.parent not in self._references and f.resolve() not in referenced]

    def units(self, paths: Iterable[str]) -> Iterator[Unit]:
        """Yield each unit once. Raises ManifestError for a path that is no file."""
        built: dict[Chart | Path, None] = {}
        groups: dict[frozenset[Path], tuple[list[Path], set[Path]]] = {}
        for file in map(_relative, paths):
            if not file.is_file():
                raise ManifestError(f"{file}: no such file")
            if (chart := self._chart_folder(file)) is not None:
                built |= {self._chart(chart, file): None} if _may_have_workloads(chart) else {}
            elif overlays := [
                k for k, read in self._overlays.items() if read & {file.resolve(), file.parent.resolve()}
            ]:
                built |= dict.fromkeys(overlays)
            elif problem := self._parse(file)[1]:
                self.unread.append(problem)
            elif self._parse(file)[0]:
                files = self._with_neighbours(file)
                groups.setdefault(frozenset(files), (files, set()))[1].add(file.parent)
        for source in built:
            yield from self._build(source)
        for files, folders in groups.values():
            nearest = {_key(m): m for file in reversed(files) for m in self._parse(file)[0]}
            yield Unit(str(files[0].parent), tuple(nearest.values()), frozenset(folders))
        self.warnings = [f"left out: {p}" for _, p in self._parsed.values() if p and p not in self.unread]

    def _folders_above(self, file: Path) -> list[Path]:
        """Return the folders from the file's own up to the root."""
        root = os.path.abspath(self.root)
        above = [_relative(f) for f in Path(os.path.abspath(file)).parents if f.is_relative_to(root)]
        return above or [file.parent]

    def _chart_folder(self, file: Path) -> Path | None:
        return next((f for f in reversed(self._folders_above(file)) if (f / CHART).is_file()), None)

    def _chart(self, folder: Path, file: Path) -> Chart:
        """A changed file of values, such as values-prod.yaml, is rendered with the chart."""
        is_values = "values" in file.name and file.stem not in ("values", "values.schema") and file.suffix in SUFFIXES
        is_own = not {"templates", "charts"} & set(Path(os.path.relpath(file, folder)).parts)
        return Chart(str(folder), (str(file),) if is_values and is_own else (), namespace=self.namespace)

    def _build(self, source: Chart | Path) -> Iterator[Unit]:
        try:
            if isinstance(source, Chart):
                yield Unit(" -f ".join((source.path, *source.values)), tuple(read_manifests([], None, source)))
            else:
                yield Unit(str(source), tuple(read_manifests([], [str(source)])))
        except ManifestError as error:
            self.unread.append(str(error))

    def _parse(self, file: Path) -> tuple[list[Manifest], str]:
        """Return (its objects, ""), or ([], why it cannot be read)."""
        if file not in self._parsed:
            try:
                text = decode(file.read_bytes()) if file.suffix in SUFFIXES else ""
                documents = manifests_in(text, str(file), strict=False) if RELATED.search(text) else []
                check_complete(documents)
                self._parsed[file] = [d for d in documents if not d.skipped], ""
            except (ManifestError, OSError) as error:
                self._parsed[file] = [], f"{file}: {error.strerror}" if isinstance(error, OSError) else str(error)
        return self._parsed[file]

    def _with_neighbours(self, file: Path) -> list[Path]:
        """Return the file and those around it, the nearest first.

        A file or folder that defines a workload again is another environment. It is left out, and the search ends in its folder.
        """
        taken, workloads = {file: None}, set(self._workloads([file]))
        for folder in self._folders_above(file):
            entries: dict[str, list[Path]] = {}
            for other in self._plain:
                parts = Path(os.path.relpath(other, folder)).parts
                if parts[0] != ".." and other not in taken:
                    entries.setdefault(parts[0], []).append(other)
            is_last = False
            for files in sorted(entries.values(), key=lambda files: files[0].parent != folder):
                own = self._workloads(files)
                if workloads.isdisjoint(own) and max(own.values(), default=1) == 1:
                    taken |= dict.fromkeys(files)
                    workloads.update(own)
                else:
                    is_last = True
            if is_last:
                break
        return list(taken)

    def _workloads(self, files: Sequence[Path]) -> Counter[tuple[str, ...]]:
        return Counter(_key(m) for file in files for m in self._parse(file)[0] if m.obj["kind"] in WORKLOADS)


def _key(manifest: Manifest) -> tuple[str, ...]:
    meta = manifest.obj["metadata"]
    return manifest.obj["kind"], str(meta.get("namespace") or ""), meta.get("name") or manifest.source


def _relative(path: str | Path) -> Path:
    return Path(os.path.relpath(path))


def _walk(root: Path) -> Iterator[Path]:
    """Yield the files that may be manifests or kustomizations, except in charts and hidden folders."""
    for folder, below, names in os.walk(root):
        below[:] = [] if CHART in names else sorted(n for n in below if not n.startswith(".") and n not in FOREIGN)
        if CHART not in names:
            yield from (
                _relative(Path(folder, n)) for n in sorted(names) if n.endswith(SUFFIXES) or n in KUSTOMIZATIONS
            )


def _may_have_workloads(chart: Path) -> bool:
    """Other charts are not rendered, so that they need neither helm nor values."""
    description = decode((chart / CHART).read_bytes())
    if re.search(r"^type: *[\"']?library", description, re.M):
        return False
    texts = (f.read_bytes() for f in chart.rglob("*") if f.is_file())
    return "dependencies:" in description or any(kind.encode() in text for text in texts for kind in WORKLOADS)
