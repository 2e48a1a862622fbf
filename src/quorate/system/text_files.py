"""Read the YAML and JSON files of a folder as text."""

from pathlib import Path

from quorate.kube.go_yaml import decode

SUFFIXES = (".yaml", ".yml", ".json")


class TextFileError(Exception):
    """A file cannot be read. The message gives its path and the problem."""


def read_texts(path: Path) -> list[tuple[Path, str]]:
    """Return the files of a folder and the folders in it, sorted, or the file at `path`. Raises TextFileError."""
    if not path.exists():
        raise TextFileError(f"{path}: no such file or folder")
    files = sorted(f for f in path.rglob("*") if f.suffix in SUFFIXES and f.is_file()) if path.is_dir() else [path]
    if not files:
        raise TextFileError(f"{path}: no .yaml, .yml or .json file in this folder")
    try:
        return [(file, decode(file.read_bytes())) for file in files]
    except OSError as error:
        raise TextFileError(f"{error.filename}: {error.strerror}") from None
