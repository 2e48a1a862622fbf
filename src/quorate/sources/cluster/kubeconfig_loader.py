"""Load kubeconfigs as kubectl does: files are merged, the first entry of a name counts, and paths are relative to their file."""

import base64
import binascii
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from quorate.kube import Obj, go_yaml
from quorate.sources.cluster.api_connection import ClusterError


@dataclass(frozen=True, slots=True)
class Entry:
    """A named cluster, user or context, and the file that defines it."""

    name: str
    fields: Obj
    file: Path

    def text(self, field: str) -> str:
        """Return a text field, "" if it is absent. Raises ClusterError if it is something else."""
        value = self.fields.get(field)
        if value is None or isinstance(value, str):
            return value or ""
        raise self.error(f"{field} is not text: put it in quotes")

    def list(self, field: str) -> list[Any]:
        value = self.fields.get(field) or []
        if not isinstance(value, list):
            raise self.error(f"{field} is not a list")
        return value

    def map(self, field: str) -> Obj:
        value = self.fields.get(field) or {}
        if not isinstance(value, dict):
            raise self.error(f"{field} is not a map")
        return value

    def path(self, field: str) -> Path | None:
        return self.file.parent / text if (text := self.text(field)) else None

    def content(self, field: str) -> bytes:
        """Return what `<field>-data` holds, else the file that `field` names, else b"". Raises ClusterError."""
        try:
            if data := self.text(f"{field}-data"):
                return base64.b64decode(data, validate=True)
            path = self.path(field)
            return path.read_bytes() if path is not None else b""
        except binascii.Error:
            raise self.error(f"{field}-data is not base64: fetch a new kubeconfig") from None
        except OSError as error:
            raise self.error(f"cannot read its {field} {error.filename}: {error.strerror}") from None

    def error(self, message: str) -> ClusterError:
        return ClusterError(f"kubeconfig {self.file}: {self.name}: {message}")


@dataclass(frozen=True, slots=True)
class Kubeconfig:
    """Merged kubeconfigs; each map is by name."""

    current_context: str
    contexts: dict[str, Entry]
    clusters: dict[str, Entry]
    users: dict[str, Entry]


def load_kubeconfig(files: Iterable[Path]) -> Kubeconfig:
    """Load and merge files. Raises ClusterError."""
    current_context = ""
    contexts: dict[str, Entry] = {}
    clusters: dict[str, Entry] = {}
    users: dict[str, Entry] = {}
    for file in files:
        content = _read(file)
        current_context = current_context or str(content.get("current-context") or "")
        for kind, entries in (("context", contexts), ("cluster", clusters), ("user", users)):
            for item in content.get(f"{kind}s") or ():
                if not isinstance(item, dict) or not isinstance(item.get(kind) or {}, dict):
                    raise ClusterError(f"kubeconfig {file}: not a kubeconfig: an entry of {kind}s has no {kind}")
                name = str(item.get("name") or "")
                entries.setdefault(name, Entry(name, item.get(kind) or {}, file))
    return Kubeconfig(current_context, contexts, clusters, users)


def _read(file: Path) -> Obj:
    try:
        content = go_yaml.load(file.read_bytes())
    except go_yaml.YamlError as error:
        where = f"line {error.line}: " if error.line else ""
        raise ClusterError(f"kubeconfig {file}: not YAML: {where}{error}") from None
    except OSError as error:
        raise ClusterError(f"cannot read the kubeconfig {file}: {error.strerror}") from None
    if content is None:
        raise ClusterError(f"kubeconfig {file}: the file is empty")
    if not isinstance(content, dict) or not all(
        isinstance(content.get(part) or [], list) for part in ("contexts", "clusters", "users")
    ):
        raise ClusterError(f"kubeconfig {file}: not a kubeconfig")
    return content
