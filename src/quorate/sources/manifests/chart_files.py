"""The files of a chart, from its folder or its archive, within limits."""

import gzip
import os
import posixpath
import re
import tarfile
import zlib
from collections.abc import Iterator
from io import BytesIO
from pathlib import Path

from quorate.kube import Obj, go_yaml
from quorate.model.fix import Fix
from quorate.sources.manifests.files import read_bytes
from quorate.sources.manifests.programs import RenderError

Files = dict[str, bytes]
"""The files of a chart by their paths in its folder."""
Package = bytes | Files
"""A chart. An archive stays packed until its files are needed."""
MAX_CHART = 100 << 20
"""Bytes to which a chart may expand: the limit of helm itself."""
MAX_FILES = 20_000


def within(path: Path, root: Path) -> Path:
    """Return the path without symbolic links. Raises RenderError if that is outside of the root."""
    real = Path(os.path.realpath(path))
    if not real.is_relative_to(os.path.realpath(root)) or ".git" in map(str.lower, real.parts[len(root.parts) :]):
        raise RenderError(f"{path} points outside the repository", Fix("Copy the file into the repository"))
    if os.path.exists(real) and not (real.is_file() or real.is_dir()):
        raise RenderError(f"{path} is not a regular file")
    return real


def read_file(path: Path) -> bytes:
    """Raises RenderError."""
    try:
        content = read_bytes(path, MAX_CHART + 1)
    except OSError as error:
        raise RenderError(f"{path}: {error.strerror}") from None
    if len(content) > MAX_CHART:
        raise RenderError(f"{path} has more than {MAX_CHART >> 20} MB")
    return content


def read_package(path: Path, root: Path) -> Package:
    """Read a folder or an archive. Symbolic links are followed, as by helm, but not out of the root. Raises RenderError."""
    if not path.is_dir():
        return read_file(within(path, root))
    files, size, entries = {}, 0, 0
    for folder, folders, names in os.walk(path, followlinks=True):
        folders[:] = [name for name in folders if not name.startswith(".")]
        real = within(Path(folder), root)
        entries += 1 + len(names)
        for file in (Path(folder, name) for name in names if name != ".git"):
            if size <= MAX_CHART and file.is_file():
                content = read_file(within(file, root) if file.is_symlink() else real / file.name)
                files[file.relative_to(path).as_posix()] = content
                size += len(content)
        if size > MAX_CHART or entries > MAX_FILES:
            raise RenderError(f"{path} has more than {MAX_CHART >> 20} MB or {MAX_FILES} files")
    return files


def unpacked(package: Package) -> Files:
    """Raises RenderError: a small archive can expand to any size, also by links to one file and by sparse files."""
    if isinstance(package, dict):
        return package
    try:
        with gzip.open(BytesIO(package)) as stream:
            content = stream.read(MAX_CHART + 1)
        if len(content) <= MAX_CHART:
            with tarfile.open(fileobj=BytesIO(content), mode="r:") as tar:
                members = [m for m in tar if m.isfile() and not m.name.endswith("/.helmignore")]  # already applied
                if len(members) <= MAX_FILES and sum(member.size for member in members) <= MAX_CHART:
                    return {_name_of(m): file.read() for m in members if (file := tar.extractfile(m))}
    except (OSError, EOFError, zlib.error, tarfile.TarError) as error:
        raise RenderError(f"the archive of a chart is damaged: {error}") from None
    raise RenderError(f"the archive of a chart expands to more than {MAX_CHART >> 20} MB")


def _name_of(member: tarfile.TarInfo) -> str:
    """Return the name as Helm reads it."""
    return posixpath.normpath(member.name.replace("\\", "/").partition("/")[2])


def all_files(files: Files) -> Iterator[tuple[str, bytes]]:
    """Yield the files, with those in the archives of subcharts at any depth. Raises RenderError."""
    pending, size = list(files.items()), 0
    while pending:
        name, content = pending.pop()
        if (size := size + len(content) + 512) > 2 * MAX_CHART:
            raise RenderError(f"the subcharts expand to more than {MAX_CHART >> 20} MB")
        if re.search(r"(^|/)charts/[^/]+\.tgz$", name):
            pending += unpacked(content).items()
        else:
            yield name, content


def write_files(files: Files, folder: Path) -> None:
    """Raises RenderError for a name that leads out of the folder, which must have no symbolic links."""
    try:
        for name, content in files.items():
            if not (path := Path(os.path.normpath(folder / name))).is_relative_to(folder):
                raise RenderError(f"the chart has a file outside of its folder: {name}")
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
    except (OSError, ValueError) as error:
        raise RenderError(f"the chart cannot be copied: {error}") from None


def mapping_in(text: str | bytes) -> Obj:
    """Return the YAML mapping of a text; {} if it has none. Helm reports any errors in it."""
    try:
        value = go_yaml.load(text)
    except go_yaml.YamlError:
        return {}
    return dict(value) if isinstance(value, dict) else {}


def dependencies_in(files: Files, *names: str) -> list[Obj]:
    """Return the dependencies that these files list; by default those that the chart declares."""
    lists = (
        mapping_in(files.get(name, b"")).get("dependencies") for name in names or ("Chart.yaml", "requirements.yaml")
    )
    return [d for listed in lists if isinstance(listed, list) for d in listed if isinstance(d, dict) and d.get("name")]


def subchart(files: Files, name: str) -> Package:
    """Return the subchart with this name or alias; {} if there is none."""
    folder = f"charts/{next((d['name'] for d in dependencies_in(files) if d.get('alias') == name), name)}"
    own = {file.removeprefix(f"{folder}/"): content for file, content in files.items() if file.startswith(f"{folder}/")}
    archives = [f for f in sorted(files) if re.fullmatch(re.escape(folder) + r"(-v?\d[^/]*)?\.tgz", f)]
    return own or (files[archives[0]] if archives else {})
