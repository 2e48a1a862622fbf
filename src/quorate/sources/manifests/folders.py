"""Find out what a folder holds: manifests, kustomizations or Helm charts, and whether several environments are side by side."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations
from pathlib import Path
from typing import Any

from quorate.kube import go_yaml
from quorate.kube.go_yaml import YamlError, load
from quorate.model.command import quorate

SUFFIXES = (".yaml", ".yml", ".json")
KUSTOMIZATIONS = ("kustomization.yaml", "kustomization.yml", "Kustomization")
CHART = "Chart.yaml"


class ChoiceError(Exception):
    """A folder holds several environments of the same objects. The message has a command for each of them."""

    def __init__(self, folder: Path, what: str, choices: Iterable[Sequence[object]]) -> None:
        lines = (
            f"{folder} holds {what}: choose one",
            *(f"  {quorate('rehearse').followed_by(*map(str, words))}" for words in choices),
        )
        super().__init__("\n".join(lines))


@dataclass(frozen=True, slots=True)
class FolderContents:
    """What is to be read: files with manifests, and the folders of kustomizations and charts that are to be built.

    unread   files whose suffix is not in lower case, such as db.YAML: kubectl passes over them, too
    """

    files: tuple[Path, ...]
    kustomizations: tuple[Path, ...] = ()
    charts: tuple[Path, ...] = ()
    unread: tuple[Path, ...] = ()


def is_kustomization(folder: Path) -> bool:
    return any((folder / name).is_file() for name in KUSTOMIZATIONS)


def contents_of(folder: Path) -> FolderContents:
    """Return what to read in the folder and below it, except in hidden folders. Raises ChoiceError.

    A link to nothing is among the files: reading it is an error, as for kubectl.
    """
    if is_kustomization(folder):
        return FolderContents((), (folder,))
    paths = [p for p in sorted(folder.rglob("*")) if not _is_hidden(p, folder) and (p.is_file() or not p.exists())]
    charts = _outermost([p.parent for p in paths if p.name == CHART])
    paths = [p for p in paths if not _is_below(p, charts)]
    kustomizations = {p.parent: references_of(p) for p in paths if p.name in KUSTOMIZATIONS}
    referenced = {path.resolve() for references in kustomizations.values() for path in references}
    plain = [
        p
        for p in paths
        if p.suffix.lower() in SUFFIXES and p.resolve() not in referenced and not _is_below(p, list(kustomizations))
    ]
    files = tuple(p for p in plain if p.suffix in SUFFIXES)
    overlays = [k for k in kustomizations if k.resolve() not in referenced]
    if _share_a_base(overlays, kustomizations):
        raise ChoiceError(folder, "several overlays of one base", (("-k", k) for k in overlays))
    _check_charts(folder, charts, [*overlays, *(f for f in files if charts and _has_stateful_set(f))])
    return FolderContents(files, tuple(overlays), tuple(charts), tuple(p for p in plain if p.suffix not in SUFFIXES))


def _check_charts(folder: Path, charts: Sequence[Path], others: Sequence[Path]) -> None:
    """Raise ChoiceError unless there is at most one chart, nothing beside it, and one file of values."""
    commands = [(str(chart), file) for chart in charts for file in ("", *_values_files(chart))]
    if len(commands) < 2 and not (charts and others):
        return
    choices: list[Sequence[object]] = [("--chart", chart, *(("-f", file) if file else ())) for chart, file in commands]
    if others:
        choices += [(p,) for p in dict.fromkeys(_entry(folder, other) for other in others)]
    raise ChoiceError(folder, "a chart with several files of values" if len(charts) == 1 else "several charts", choices)


def _has_stateful_set(file: Path) -> bool:
    return file.exists() and b"StatefulSet" in file.read_bytes()


def _values_files(chart: Path) -> list[Path]:
    """The chart's files of values for environments, such as values-prod.yaml. values.yaml has the defaults."""
    found = [p for p in sorted(chart.iterdir()) if p.suffix in SUFFIXES and "values" in p.name and p.is_file()]
    return [p for p in found if p.stem not in ("values", "values.schema")]


def choose_environment(folder: Path, files_of_sets: Mapping[Any, Sequence[Path]], files: Iterable[Path]) -> None:
    """Raise ChoiceError if a StatefulSet is in several subfolders, as in dev/ and prod/.

    `files_of_sets` has the files in which each StatefulSet is defined, `files` all files that were read.
    """
    for places in files_of_sets.values():
        if len({place.parent for place in places}) < 2:
            continue
        common = Path(*_common_parts([place.parent for place in places]))
        environments = list(dict.fromkeys(_entry(common, place) for place in places))
        shared = [e for e in dict.fromkeys(_entry(folder, f) for f in files) if not _overlaps(e, environments)]
        raise ChoiceError(
            folder, "several environments that define the same objects", ((e, *shared) for e in environments)
        )


def _common_parts(folders: Sequence[Path]) -> Iterator[str]:
    for parts in zip(*(f.parts for f in folders), strict=False):
        if len(set(parts)) > 1:
            return
        yield parts[0]


def _entry(folder: Path, path: Path) -> Path:
    """Return the file or folder directly in `folder` that is or contains `path`."""
    return folder / path.relative_to(folder).parts[0] if path != folder else folder


def _overlaps(path: Path, others: Iterable[Path]) -> bool:
    return any(path == o or path in o.parents or o in path.parents for o in others)


def _is_hidden(path: Path, folder: Path) -> bool:
    return any(part.startswith(".") for part in path.relative_to(folder).parts)


def _is_below(path: Path, folders: Sequence[Path]) -> bool:
    return any(folder in path.parents for folder in folders)


def _outermost(folders: Sequence[Path]) -> list[Path]:
    return [f for f in folders if not _is_below(f, folders)]


def references_of(file: Path) -> list[Path]:
    """Return the files and folders that a kustomization reads; a Component itself is only read by others."""
    try:
        content = load(go_yaml.decode(file.read_bytes()))
    except (OSError, YamlError):
        return []
    if not isinstance(content, dict):
        return []
    found = [file.parent] if content.get("kind") == "Component" else []
    for field in ("resources", "bases", "components", "patchesStrategicMerge", "crds", "configurations"):
        found += [file.parent / name for name in content.get(field) or () if isinstance(name, str) and "\n" not in name]
    patches = [p for field in ("patches", "patchesJson6902") for p in content.get(field) or () if isinstance(p, dict)]
    return found + [file.parent / p["path"] for p in patches if isinstance(p.get("path"), str)]


def _share_a_base(overlays: Sequence[Path], references: Mapping[Path, Sequence[Path]]) -> bool:
    return any(read_by(a, references) & read_by(b, references) for a, b in combinations(overlays, 2))


def read_by(folder: Path, references: Mapping[Path, Sequence[Path]]) -> set[Path]:
    """Return all that a kustomization reads, also through others, resolved. `references` has those of each kustomization."""
    by_path = {other.resolve(): paths for other, paths in references.items()}
    found: set[Path] = set()
    waiting = [folder]
    while waiting:
        for path in (p.resolve() for p in by_path.get(waiting.pop().resolve(), ())):
            if path not in found:
                found.add(path)
                waiting.append(path)
    return found
