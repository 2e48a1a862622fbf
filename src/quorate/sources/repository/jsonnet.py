"""Evaluate Jsonnet, in a copy of the files that it imports: an import could read any file of the machine."""

import os
from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import orjson

from quorate.model.command import Command
from quorate.model.fix import Fix
from quorate.model.manifests import Manifest
from quorate.sources.manifests.chart_files import write_files
from quorate.sources.manifests.documents import manifests_in
from quorate.sources.manifests.programs import RenderError, installed, run
from quorate.sources.repository.tree import FileError, Repository
from quorate.sources.repository.units import Unit
from quorate.system.cache import cache_key, load, store

IMPORT = r"""(?s)import(str|bin)?(?=(?>\s|(?://|#)[^\n]*|/\*.*?\*/)*+(?:(\|\|\|)|@?(["'])(.*?)\3(\3?)))"""
"""Imports are always literals. This also finds what only looks like one, in a comment or a text."""
PROJECT = "jsonnetfile.json"
COPY = "_copy/"
MARGIN = 8
"""Empty folders above the copy: "../a" is also tried from each library, which may lie higher than the importing file."""


def programs(repository: Repository) -> Iterator[Unit]:
    """Yield the .jsonnet files that may produce Kubernetes objects, and that no other imports."""
    found = {f: Program(repository, f) for f in repository.unclaimed() if f.suffix == ".jsonnet"}
    imported = {read for file, program in found.items() for read in program.reads if read != file}
    for file, program in found.items():
        if file not in imported and repository.mentions(program.reads, ("apiVersion", "k.libsonnet", "kube", "k8s")):
            name = repository.shown(file)
            yield Unit(name, name, partial(_of_environment, repository, file, program), program.reads)


def _of_environment(repository: Repository, file: Path, program: "Program") -> list[Manifest]:
    """Tanka has the namespace in spec.json. Its own functions run helm and kustomize on any path, so it needs consent."""
    if file.name != "main.jsonnet" or not (file.parent / "spec.json").exists():
        return program.evaluate()
    if repository.options.allow_exec:
        return manifests_in(run(["tk", "show", "--dangerous-allow-redirect", str(file.parent)]), repository.shown(file))
    try:
        manifests = program.evaluate()
    except RenderError as error:
        raise RenderError(error.reason, error.next_step or Fix("Let Tanka evaluate it, with --allow-exec")) from None
    spec = repository.mapping(file.parent / "spec.json").get("spec")
    for manifest in manifests if isinstance(spec, dict) and spec.get("namespace") else ():
        manifest.obj["metadata"].setdefault("namespace", spec["namespace"])  # type: ignore[index]
    return manifests


class Program:
    """A file of Jsonnet with all that it imports, `reads`.

    libraries   folders to import from, besides lib/ and vendor/ of the nearest jsonnetfile.json
    """

    def __init__(self, repository: Repository, file: Path, libraries: Sequence[Path] = ()) -> None:
        self._repository, self._file, self._error = repository, file, None
        above = (folder for folder in file.parents if folder.is_relative_to(repository.root))
        self._project = next((folder for folder in above if (folder / PROJECT).exists()), file.parent)
        self._libraries = [self._project / "vendor", self._project / "lib", file.parent, *libraries]
        found = {file: True}
        pending = [file]
        try:
            for importing in pending:
                for path, is_code in self._imports(importing):
                    pending += [path] if is_code and not found.get(path) else []
                    found[path] = is_code or found.get(path, False)
        except RenderError as error:
            self._error = error
        except TimeoutError:
            self._error = RenderError("its imports cannot be determined")
        self.reads = frozenset(found)

    def _imports(self, file: Path) -> Iterator[tuple[Path, bool]]:
        """Yield (file, whether it is code). Raises RenderError for an import that could lead out of the copy."""
        import regex

        for kind, block, _, name, doubled in regex.findall(IMPORT, self._repository.text(file), timeout=10):
            paths = [Path(os.path.normpath(folder / name)) for folder in (file.parent, *self._libraries)]
            depth = min(len(folder.parts) for folder in (file.parent, *self._libraries)) - len(
                self._repository.root.parts
            )
            found = [path for path in paths if path.is_relative_to(self._repository.root) and os.path.isfile(path)]
            climbs = Path(os.path.normpath(name)).parts.count("..")
            if (
                block
                or doubled
                or "\\" in name
                or os.path.isabs(name)
                or climbs > depth + MARGIN
                or (climbs and not found)
            ):
                reason = f"{self._repository.shown(file)} may import a file from outside the repository"
                raise FileError(reason, Fix("Import by a plain relative path"))
            yield from ((path, not kind) for path in found)

    def evaluate(self, arguments: Sequence[str] = ()) -> list[Manifest]:
        """Return the objects anywhere in its value. `arguments` are such as "--ext-str=a=b". Raises RenderError."""
        if self._error is not None:
            raise self._error
        root, shown = self._repository.root, self._repository.shown
        files = {str(file.relative_to(root)): self._repository.read(file) for file in sorted(self.reads)}
        paths = [f"--jpath={COPY}{folder.relative_to(root)}" for folder in self._libraries]
        options = [word for option in (*paths, *arguments) for word in option.split("=", 1)]
        command = ["jsonnet", *options, f"{COPY}{self._file.relative_to(root)}"]
        key = cache_key(installed("jsonnet"), *command, *(part for item in files.items() for part in item))
        if (output := load(key)) is None:
            with TemporaryDirectory() as temporary:
                write_files(files, copy := Path(temporary, *"_" * MARGIN, COPY))
                try:
                    store(key, output := run(command, cwd=copy.parent, seconds=60).encode())
                except RenderError as error:
                    needs_vendor = (self._project / PROJECT).exists() and not (self._project / "vendor").exists()
                    install = Command(("cd", shown(self._project))) & Command(("jb", "install"))
                    step = error.next_step or (Fix("Install its libraries", (install,)) if needs_vendor else None)
                    raise RenderError(error.reason.replace(COPY, ""), step) from None
        return [Manifest(f"{shown(self._file)}:1", obj) for obj in _objects(orjson.loads(output))]


def _objects(value: Any) -> Iterator[Any]:
    is_single = isinstance(value, dict) and value.get("kind") != "Environment" and "items" not in value
    if is_single and "apiVersion" in value and manifests_in(orjson.dumps(value).decode(), strict=False):
        yield value
        return
    for inner in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from _objects(inner)
