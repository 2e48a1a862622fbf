"""The files of a repository, and which of them an application has read. Nothing outside it can be read from here."""

import os
import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache, cached_property
from pathlib import Path
from tempfile import gettempdir
from typing import TYPE_CHECKING

from quorate.kube import Obj
from quorate.kube.go_yaml import YamlError, decode, load
from quorate.model.fix import Fix, value_at
from quorate.model.manifests import Manifest, RenderOptions, group_and_kind, name_of, split_place
from quorate.sources.manifests.documents import ManifestError, NotAnObjectError, documents_in
from quorate.sources.manifests.files import read_bytes
from quorate.sources.manifests.programs import RenderError

if TYPE_CHECKING:
    from pathspec import GitIgnoreSpec

SUFFIXES = (".yaml", ".yml", ".json")
KUSTOMIZATIONS = ("kustomization.yaml", "kustomization.yml", "Kustomization")
CHART = "Chart.yaml"
FOREIGN = (".git", "node_modules", "vendor")
"""Folders that are only read where something refers to them."""
VISIBLE = (".k8s", ".kubernetes", ".helm", ".kustomize", ".manifests", ".deploy", ".argocd")
"""The hidden folders in which applications keep their manifests. Others hold tool files or archives."""
MAX_FILE = 32 << 20
"""Bytes. The largest bundles of CustomResourceDefinitions have about 10 MB."""
MAX_DEPTH = 100
SMALL_FILE = 16 << 10
"""In characters. Several tools read each file, so files up to this size are cached."""
KIND = r"""kind["']? *[:=] *["']?(\w+)"""

Ignores = tuple[tuple[str, "GitIgnoreSpec"], ...]
"""Patterns, each with the folder to which they are relative; the outermost first."""


class FileError(RenderError):
    """A file is missing, too large, not a regular file, or outside the repository."""


class Repository:
    """A folder tree, of which the user has asked for the parts `scope`. All paths are absolute, and links are resolved.

    namespace   that of the objects that name none
    absolute    whether messages show absolute paths, because the user has given such
    """

    def __init__(
        self, root: Path, scope: Sequence[Path], options: RenderOptions, namespace: str = "", *, absolute: bool = False
    ) -> None:
        self.root, self.scope, self.options, self.namespace = root, scope, options, namespace
        self.claimed: set[Path] = set()
        self._start = "" if absolute else os.getcwd()
        self._resolved: dict[tuple[Path, str], Path] = {}
        self._real_folder = cache(os.path.realpath)
        self._texts: dict[Path, str] = {}
        self._kinds: dict[Path, frozenset[str]] = {}
        self._documents: dict[Path, tuple[list[Manifest], list[NotAnObjectError]]] = {}
        self._objects: dict[tuple[str, bool], list[Manifest]] = {}
        self._mappings: dict[Path, Obj] = {}

    @cached_property
    def files(self) -> list[Path]:
        """The files in the scope, except hidden ones and those that Git ignores."""
        return list(dict.fromkeys(f for path in self.scope for f in (self.below(path) if path.is_dir() else [path])))

    @cached_property
    def possible_roots(self) -> Sequence[Path]:
        """Without Git, a folder that the user has given is more likely the root than the working directory is."""
        return [self.root] if (self.root / ".git").exists() else [*self.scope, self.root]

    @cached_property
    def all_files(self) -> list[Path]:
        """The files of the whole repository. Without Git its extent is a guess, so these are the files in the scope."""
        return self.below(self.root) if (self.root / ".git").exists() else self.files

    def unclaimed(self) -> list[Path]:
        """Return the files in the scope that no application has read so far."""
        return [file for file in self.files if file not in self.claimed]

    def shown(self, path: Path) -> str:
        """Return the path as the user would write it."""
        text = str(path)
        if self._start and text.startswith(self._start + os.sep):  # relpath is slow
            return text[len(self._start) + 1 :]
        return os.path.relpath(text, self._start) if self._start else text

    def file_of(self, manifest: Manifest) -> Path:
        """Return the file in which the object is written."""
        return path_of(manifest.source)

    def resolve(self, folder: Path, name: str = ".") -> Path:
        """Return what a name in the folder refers to, whether it exists or not. Raises FileError."""
        if (folder, name) not in self._resolved:
            parent, last = os.path.split(path := os.path.join(folder, name.replace("\0", "")).removesuffix("/."))
            is_plain = last not in ("", ".", "..") and not os.path.islink(path)
            path = os.path.join(self._real_folder(parent), last) if is_plain else os.path.realpath(path)
            root = os.path.join(self.root, "")
            if not (path + os.sep).startswith(root) or ".git" in path[len(root) :].lower().split(os.sep):
                shown = self.shown(Path(os.path.normpath(folder / name)))
                raise FileError(f"{shown} points outside the repository", Fix("Move it into the repository"))
            self._resolved[folder, name] = Path(path)
        return self._resolved[folder, name]

    def read(self, file: Path) -> bytes:
        """Raises FileError."""
        path, step = self.resolve(file), Fix("Restore the file, or remove what refers to it")
        try:
            if path.stat().st_size > MAX_FILE:
                raise FileError(f"{self.shown(file)} is larger than {MAX_FILE >> 20} MB", Fix("Split the file"))
            if not path.is_file():
                raise FileError(f"{self.shown(file)} is not a regular file", step)
            return read_bytes(path)
        except OSError as error:
            raise FileError(f"{self.shown(file)}: {error.strerror}", step) from None

    def text(self, file: Path) -> str:
        """Raises FileError."""
        text = self._texts.get(file) or decode(self.read(file))
        if len(text) <= SMALL_FILE:
            self._texts[file] = text
        return text

    def findall(self, pattern: str, files: Iterable[Path]) -> Iterator[str]:
        """Yield the matches of a regular expression with at most one group. Files that cannot be read have none."""
        for file in files:
            with suppress(FileError):
                yield from re.findall(pattern, self.text(file))

    def kinds(self, file: Path) -> frozenset[str]:
        """Return every word that follows a key `kind` in the file. It is not parsed, so this is cheap."""
        if file not in self._kinds:
            self._kinds[file] = frozenset(self.findall(KIND, [file]))
        return self._kinds[file]

    def mentions(self, files: Iterable[Path], words: Sequence[str], *, whole: bool = False) -> bool:
        """Whether one of the files has one of the words; unless `whole`, also as a part of another."""
        pattern = (r"\b(%s)\b" if whole else "%s") % "|".join(map(re.escape, words))
        return any(True for _ in self.findall(pattern, files if words else ()))

    def may_define(self, kind: str, name: str) -> bool:
        """Whether a file in the scope has an object of this kind and name."""
        return any(name_of(manifest.obj) == name for manifest in self._of_kind(kind, everywhere=False))

    def mapping(self, file: Path) -> Obj:
        """Return the first document of a file; {} if it is not a mapping. Never change it. Raises FileError."""
        if file not in self._mappings:
            try:
                value = load(self.text(file))
            except YamlError as error:
                raise FileError(f"{self.shown(file)}:{error.line}: {error}", Fix("Repair the YAML")) from None
            self._mappings[file] = value if isinstance(value, dict) else {}
        return self._mappings[file]

    def documents(self, file: Path) -> tuple[list[Manifest], list[NotAnObjectError]]:
        """Return what `documents_in` finds in a file. Never change it. Raises FileError, ManifestError."""
        if file not in self._documents:
            self._documents[file] = documents_in(self.text(file), self.shown(file))
        return self._documents[file]

    def manifests(self, file: Path) -> list[Manifest]:
        """Return the objects of a file as they are written; none if it cannot be read."""
        try:
            return self.documents(file)[0]
        except (FileError, ManifestError):
            return []

    def objects(self, group: str, kind: str, *, everywhere: bool = False) -> list[Manifest]:
        """Return the objects of a kind as they are written in the scope, or in the whole repository."""
        return [manifest for manifest in self._of_kind(kind, everywhere) if group_and_kind(manifest.obj)[0] == group]

    def _of_kind(self, kind: str, everywhere: bool) -> list[Manifest]:
        if (kind, everywhere) not in self._objects:
            files = (f for f in (self.all_files if everywhere else self.files) if f.name.endswith(SUFFIXES))
            found = (manifest for file in files if kind in self.kinds(file) for manifest in self.manifests(file))
            self._objects[kind, everywhere] = [manifest for manifest in found if manifest.obj["kind"] == kind]
        return self._objects[kind, everywhere]

    def below(self, folder: Path, *, hidden: bool = False, ignore: str = ".gitignore") -> list[Path]:
        """Return the files in a folder and below it, sorted. Links and closed folders are listed, but not entered.

        ignore   the name of the files whose patterns say what to leave out; "" for none
        """
        above = [str(f) for f in reversed(folder.parents) if f.is_relative_to(self.root)]
        ignores = tuple(found for parent in above for found in self._patterns(parent, ignore))
        if self._is_ignored(str(folder) + "/", ignores):  # it was requested explicitly
            ignores = ()
        return [Path(file) for file in self._walk(str(folder), hidden, ignore, ignores)]

    def _walk(self, folder: str, hidden: bool, ignore: str, ignores: Ignores) -> Iterator[str]:
        entries: list[os.DirEntry[str]] = []
        with suppress(OSError):
            entries = sorted(os.scandir(folder), key=lambda entry: entry.name)
        if any(entry.name == ignore for entry in entries):
            ignores += self._patterns(folder, ignore)
        for entry in entries:
            is_folder = entry.is_dir(follow_symlinks=False)
            path = entry.path + "/" * is_folder
            is_hidden = entry.name in FOREIGN or (entry.name.startswith(".") and entry.name not in VISIBLE)
            if entry.name == ".git" or (is_hidden and not hidden):
                continue
            if self._is_ignored(path, ignores) and not (ignore == ".gitignore" and self._is_tracked(path)):
                continue
            is_open = is_folder and path.count(os.sep) < MAX_DEPTH and os.access(path, os.R_OK | os.X_OK)
            yield from self._walk(entry.path, hidden, ignore, ignores) if is_open else (entry.path,)

    def _patterns(self, folder: str, name: str) -> Ignores:
        if not os.path.isfile(os.path.join(folder, name)):
            return ()
        from pathspec import GitIgnoreSpec

        try:
            return ((folder, GitIgnoreSpec.from_lines(self.text(Path(folder, name)).splitlines())),)
        except (FileError, ValueError):
            return ()

    @staticmethod
    def _is_ignored(path: str, ignores: Ignores) -> bool:
        verdicts = (spec.check_file(path[len(folder) + 1 :]).include for folder, spec in reversed(ignores))
        return next((verdict for verdict in verdicts if verdict is not None), False)

    def _is_tracked(self, path: str) -> bool:
        """A file that was committed is deployed, whatever .gitignore says. Git's index has each path as plain text."""
        name = os.fsencode(os.path.relpath(path, self.root))
        return name + (b"/" if path.endswith("/") else b"\0") in self._index

    @cached_property
    def _index(self) -> bytes:
        try:
            if (git := self.root / ".git").is_file():  # a linked work tree, or a submodule
                git = self.root / os.fsdecode(git.read_bytes()).removeprefix("gitdir:").strip()
            return (git / "index").read_bytes() if (git / "index").is_file() else b""
        except OSError:
            return b""


def path_of(place: str) -> Path:
    """Return the absolute path of a place such as "apps/db.yaml:12"."""
    return Path(os.path.abspath(split_place(place)[0]))


def mappings_in(value: object) -> list[Obj]:
    """Return the mappings of what should be a list of them."""
    return [item for item in value if isinstance(item, dict)] if isinstance(value, list) else []


def mapping_at(value: object, *keys: str) -> Obj:
    """Return the mapping at a path; {} if there is none."""
    return found if isinstance(found := value_at(value, keys), dict) else {}


def root_of(paths: Sequence[Path]) -> Path:
    """Return the root of the Git repository that has these paths.

    Without one, it is the folder that has them and the bases and charts that they refer to, or else the working directory.
    The files decide that, so it never has the home or the temporary folder.
    """
    common = Path(os.path.commonpath([path if path.is_dir() else path.parent for path in paths]))
    if root := next((folder for folder in (common, *common.parents) if (folder / ".git").exists()), None):
        return root
    anywhere, names = Repository(Path(common.anchor), paths, RenderOptions()), (*KUSTOMIZATIONS, CHART)
    files = [file for file in anywhere.files if file.name in names]
    for file in files:
        with suppress(FileError):
            folders = {
                anywhere.resolve(file.parent, name) for name in re.findall(r"\.\./[\w./-]*", anywhere.text(file))
            }
            outer = (folder / name for folder in folders if not folder.is_relative_to(common) for name in names)
            files += [found for found in outer if found not in files and os.path.isfile(found)]
    wider = Path(os.path.commonpath([common, *(file.parent for file in files)]))
    private = {folder for own in (Path.home(), Path(gettempdir())) for folder in (own, *own.resolve().parents)}
    return next((root for root in (Path.cwd(), wider) if wider.is_relative_to(root) and root not in private), common)
