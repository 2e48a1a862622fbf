"""The kubeconfig of a served cluster: its entries, in a file of their own or merged into the user's."""

import base64
import os
import stat
import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any
from urllib.parse import quote

import yaml
from yaml.nodes import MappingNode, Node, ScalarNode, SequenceNode

from quorate.errors import QuorateError
from quorate.kube import go_yaml
from quorate.system.files import replace_file, try_lock

EXTENSION = "quorate"
"""Name of the extension that marks the contexts that `quorate sim up` has written."""
CERTIFICATE = "-certificate"
"""Suffix of the context that uses a client certificate instead of the token."""


class KubeconfigError(QuorateError):
    """The file cannot be written or read. The message names it and gives the reason."""


def kubeconfig(
    server: str, token: str, authority: bytes | None, client: tuple[bytes, bytes] | None = None, name: str = "quorate"
) -> dict[str, Any]:
    """Build a kubeconfig. Context `name` uses the token, "NAME-certificate" the client's (certificate, key) as PEM.

    client-go sends no token over plain HTTP, so there the URL contains it.
    """
    if server.startswith("http://") and token:
        # Quoted twice, because client-go decodes the path and encodes it again.
        server = f"{server}/token/{quote(quote(token, safe=''))}"
    cluster: dict[str, Any] = {"server": server}
    if authority is not None:
        cluster["certificate-authority-data"] = _base64(authority)
    users = [{"name": name, "user": {"token": token}}]
    if client is not None:
        credentials = {"client-certificate-data": _base64(client[0]), "client-key-data": _base64(client[1])}
        users.append({"name": f"{name}{CERTIFICATE}", "user": credentials})
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "preferences": {},
        "current-context": name,
        "clusters": [{"name": name, "cluster": cluster}],
        "users": users,
        "contexts": [{"name": user["name"], "context": _context(name, str(user["name"]))} for user in users],
    }


def _context(cluster: str, user: str) -> dict[str, Any]:
    return {"cluster": cluster, "user": user, "extensions": [{"name": EXTENSION, "extension": {"world": cluster}}]}


def _base64(raw: bytes) -> str:
    return base64.b64encode(raw).decode()


def write_kubeconfig(path: Path, content: dict[str, Any]) -> None:
    """Write a kubeconfig of its own. To add a cluster to an existing file, see `MergedKubeconfig`. Raises KubeconfigError."""
    write_file(path, go_yaml.dump(content).encode())


def write_file(path: Path, content: bytes) -> None:
    """Replace a kubeconfig atomically, mode 0600. Raises KubeconfigError."""
    try:
        replace_file(path, content)
    except OSError as error:
        raise KubeconfigError(f"cannot write the kubeconfig {path}: {error.strerror or error}") from None


def read_endpoint(path: Path, name: str | None = None) -> tuple[str, str, bytes | None]:
    """Return (server, token, CA certificate) of a context that `quorate sim up` wrote, by default the current one.

    Raises KubeconfigError.
    """
    try:
        content = go_yaml.load(path.read_bytes())
        context = _named(content["contexts"], name or content["current-context"])["context"]
        _named(context["extensions"], EXTENSION)  # never send the token of a real cluster
        cluster = _named(content["clusters"], context["cluster"])["cluster"]
        # A client certificate is for kubectl: the cluster's own clients use the token of the same cluster.
        users = {c["context"]["user"] for c in content["contexts"] if c["context"]["cluster"] == context["cluster"]}
        tokens = [u["user"]["token"] for u in content["users"] if u["name"] in users and "token" in u["user"]]
        authority = cluster.get("certificate-authority-data")
        return cluster["server"], tokens[0], base64.b64decode(authority) if authority else None
    except OSError as error:
        raise KubeconfigError(f"cannot read the kubeconfig {path}: {error.strerror or error}") from None
    except (LookupError, TypeError, AttributeError, ValueError):
        raise KubeconfigError(
            f"{path}: {name or 'the current context'} is not a context that quorate sim up wrote"
        ) from None


def _named(entries: list[Mapping[str, Any]], name: str) -> Mapping[str, Any]:
    """Return the entry with this name. Raises LookupError."""
    found = next((entry for entry in entries if entry["name"] == name), None)
    if found is None:
        raise LookupError(name)
    return found


# Adds a cluster to a kubeconfig file that may contain other clusters, and removes it again.
#
# The file is edited as YAML nodes, so that entries of others keep every field and the exact text of every value. Comments are
# lost, as with `kubectl config`; they are back when the cluster has been removed, unless the file was changed meanwhile.

SECTIONS = ("clusters", "users", "contexts")
LOCK_TIMEOUT = 5.0
"""Seconds to wait for another program that writes the file."""
OWN_LOCK_MODE = 0o400
"""Marks a lock file as ours in the same step that creates it. kubectl 1.32 creates its own with mode 0."""
PREVIOUS = "previous-context"
"""Field of our extension: the context that was current before, and will be again."""


class MergedKubeconfig:
    """The entries of one cluster in a kubeconfig file. Constructing it adds them and makes them current.

    Entries of the same name are replaced: choose a name that is not in `foreign_names`. Raises KubeconfigError.
    """

    def __init__(self, path: Path, config: dict[str, Any]) -> None:
        self.path, self.name = path, str(config["current-context"])
        with _locked(path) as file:
            old = _read(file)
            root = _parse(path, old)
            if _remove(root, self.name):
                old = _text(root) if _has_entries(root) else None
            self.others = _has_entries(root)
            """Whether the file has other entries."""
            _add(root, config)
            self._old, self._new = old, _text(root)
            write_file(file, self._new)

    def remove(self) -> None:
        """Remove the entries; the previous context is current again. Raises KubeconfigError."""
        with _locked(self.path) as file:
            content = _read(file)
            if content is None:
                return
            if content == self._new:
                content = self._old
            else:
                root = _parse(self.path, content)
                _remove(root, self.name)
                content = _text(root) if self._old is not None or _has_entries(root) else None
            if content is None:
                file.unlink()
            else:
                write_file(file, content)


def remove_world(path: Path, name: str) -> None:
    """Remove the entries that a killed cluster has left. Raises KubeconfigError."""
    with _locked(path) as file:
        content = _read(file)
        root = _parse(path, content)
        if content is None or not _remove(root, name):
            return
        if _has_entries(root):
            write_file(file, _text(root))
        else:
            file.unlink()


def foreign_names(path: Path) -> set[str]:
    """Return the names in the file that belong to other clusters, users and contexts. Raises KubeconfigError."""
    root = _parse(path, _read(path))
    return {_name(entry) for section in SECTIONS for entry in _entries(root, section)} - _own_names(root)


def current_world(path: Path, context: str | None = None) -> str | None:
    """Return the name of the simulated cluster of a context, by default the current one; None for any other cluster.

    Raises KubeconfigError.
    """
    root = _parse(path, _read(path))
    if context is None and isinstance(current := _get(root, "current-context"), ScalarNode):
        context = current.value
    extensions = [_extension(c) for c in _entries(root, "contexts") if _name(c) == context]
    names = [_get(e, "world") for e in extensions if isinstance(e, MappingNode)]
    return next((str(name.value) for name in names if name is not None), None)


# -- the file


@contextmanager
def _locked(path: Path) -> Iterator[Path]:
    """Hold kubectl's lock, FILE.lock. Return the file itself if `path` is a symbolic link. Raises KubeconfigError."""
    file = path.resolve()
    lock = file.with_name(f"{file.name}.lock")
    end = time.monotonic() + LOCK_TIMEOUT
    with ExitStack() as held:
        folder = None
        with suppress(OSError):  # Windows cannot open a folder
            folder = os.open(file.parent, os.O_RDONLY)
            held.callback(os.close, folder)
        while True:
            try:
                _create_lock(lock, holds_folder=folder is not None and try_lock(folder))
                break
            except FileExistsError:
                if time.monotonic() > end:
                    raise KubeconfigError(
                        f"cannot write the kubeconfig {path}: another program has locked it; if none is running, delete {lock}"
                    ) from None
                time.sleep(0.05)
            except OSError as error:
                raise KubeconfigError(f"cannot write the kubeconfig {path}: {error.strerror or error}") from None
        held.callback(lock.unlink, missing_ok=True)
        if file.exists() and not (file.stat().st_mode & 0o222 and os.access(file, os.W_OK)):
            raise KubeconfigError(
                f"cannot write the kubeconfig {path}: it is read-only; choose another with --kubeconfig"
            )
        yield file


def _create_lock(lock: Path, holds_folder: bool) -> None:
    """Create the lock file, in place of one that a killed Quorate has left. Raises OSError, FileExistsError if it is held.

    A lock file outlives SIGKILL, but the kernel's lock on its folder does not. Only the holder of the folder's lock
    creates a file with OWN_LOCK_MODE, so the next holder knows that such a file is stale.
    """
    with suppress(FileNotFoundError):
        if holds_folder and stat.S_IMODE(lock.lstat().st_mode) == OWN_LOCK_MODE:
            lock.unlink()
    os.close(os.open(lock, os.O_CREAT | os.O_EXCL, OWN_LOCK_MODE if holds_folder else 0))


def _read(path: Path) -> bytes | None:
    try:
        return path.read_bytes()
    except FileNotFoundError:
        return None
    except OSError as error:
        raise KubeconfigError(f"cannot read the kubeconfig {path}: {error.strerror or error}") from None


def _parse(path: Path, content: bytes | None) -> MappingNode:
    """Return the root node, a new one for an empty file. Raises KubeconfigError."""
    try:
        root = yaml.compose(content or b"", Loader=yaml.SafeLoader) or _node({"apiVersion": "v1", "kind": "Config"})
        if isinstance(root, MappingNode) and all(
            isinstance(entry, MappingNode) for section in SECTIONS for entry in _entries(root, section)
        ):
            return root
        message = "it is valid YAML with another structure"
    except (yaml.YAMLError, ValueError) as error:
        message = " ".join(str(error).split())
    raise KubeconfigError(f"{path} is not a kubeconfig, and was not changed: {message}")


def _text(root: MappingNode) -> bytes:
    return yaml.serialize(root, Dumper=yaml.SafeDumper, encoding="utf-8", allow_unicode=True, width=1 << 30)


# -- entries


def _add(root: MappingNode, config: dict[str, Any]) -> None:
    previous = _get(root, "current-context")
    if isinstance(previous, ScalarNode) and previous.value:
        extension = config["contexts"][0]["context"]["extensions"][0]["extension"]
        extension[PREVIOUS] = previous.value
    for section in SECTIONS:
        _set(
            root,
            section,
            SequenceNode("tag:yaml.org,2002:seq", [*_entries(root, section), *_node(config[section]).value]),
        )
    _set(root, "current-context", _node(config["current-context"]))


def _remove(root: MappingNode, name: str) -> bool:
    """Remove the entries of a cluster. Return whether there were any."""
    names = {name, f"{name}{CERTIFICATE}"} & _own_names(root)
    if not names:
        return False
    previous = next((_previous(c) for c in _entries(root, "contexts") if _name(c) == name), None)
    for section in SECTIONS:
        entries = _entries(root, section)
        _set(root, section, SequenceNode("tag:yaml.org,2002:seq", [e for e in entries if _name(e) not in names]))
    left = {_name(context): context for context in _entries(root, "contexts")}
    back = previous.value if previous is not None and previous.value in left else ""
    # A cluster that was started later returns to the context before this one.
    for node in (_get(root, "current-context"), *map(_previous, left.values())):
        if isinstance(node, ScalarNode) and node.value in names:
            node.value = back
    return True


def _own_names(root: MappingNode) -> set[str]:
    """Return the names of the entries that `quorate sim up` has written."""
    return {_name(c) for c in _entries(root, "contexts") if _extension(c) is not None}


def _extension(context: MappingNode) -> Node | None:
    body = _get(context, "context")
    extensions = _entries(body, "extensions") if isinstance(body, MappingNode) else []
    return next((_get(e, "extension") for e in extensions if _name(e) == EXTENSION), None)


def _previous(context: MappingNode) -> ScalarNode | None:
    extension = _extension(context)
    found = _get(extension, PREVIOUS) if isinstance(extension, MappingNode) else None
    return found if isinstance(found, ScalarNode) else None


def _has_entries(root: MappingNode) -> bool:
    return any(_entries(root, section) for section in SECTIONS)


# -- YAML nodes


def _node(value: Any) -> Any:
    return yaml.representer.SafeRepresenter(default_flow_style=False, sort_keys=False).represent_data(value)


def _get(mapping: MappingNode, key: str) -> Node | None:
    return next((value for name, value in mapping.value if name.value == key), None)


def _set(mapping: MappingNode, key: str, value: Node) -> None:
    if all(name.value != key for name, _ in mapping.value):
        mapping.value.append((_node(key), value))
    else:
        mapping.value = [(k, value if k.value == key else v) for k, v in mapping.value]


def _entries(mapping: MappingNode, key: str) -> list[Any]:
    """Return the items of a list; none if it is missing or null, as in a new file of kubectl."""
    found = _get(mapping, key)
    return found.value if isinstance(found, SequenceNode) else []


def _name(entry: MappingNode) -> str:
    found = _get(entry, "name")
    return str(found.value) if found is not None else ""
