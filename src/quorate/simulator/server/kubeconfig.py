"""The kubeconfig of a served world: its entries, and how clients of the world read them again."""

import base64
from collections.abc import Mapping
from pathlib import Path
from typing import Any
from urllib.parse import quote

from quorate.errors import QuorateError
from quorate.kube import go_yaml
from quorate.system.atomic_file import replace_file

EXTENSION = "quorate"
"""Name of the extension that marks the contexts that `quorate up` has written."""
CERTIFICATE = "-certificate"
"""Suffix of the context that uses a client certificate instead of the token."""


class KubeconfigError(QuorateError):
    """The file cannot be written or read. The message names it and gives the reason."""


def kubeconfig(
    server: str, token: str, authority: bytes | None, client: tuple[bytes, bytes] | None = None, name: str = "quorate"
) -> dict[str, Any]:
    """Build a kubeconfig. Context `name` uses the token, "NAME-certificate" the client's (certificate, key) as PEM.

    client-go sends no token over plain HTTP, so there the URL contains it (see decision 22).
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
    """Write a kubeconfig of its own. To add a world to an existing file, see `edge.kubeconfig_merge`. Raises KubeconfigError."""
    write_file(path, go_yaml.dump(content).encode())


def write_file(path: Path, content: bytes) -> None:
    """Replace a kubeconfig atomically, mode 0600. Raises KubeconfigError."""
    try:
        replace_file(path, content)
    except OSError as error:
        raise KubeconfigError(f"cannot write the kubeconfig {path}: {error.strerror or error}") from None


def read_endpoint(path: Path, name: str | None = None) -> tuple[str, str, bytes | None]:
    """Return (server, token, CA certificate) of a context that `quorate up` wrote, by default the current one.

    Raises KubeconfigError.
    """
    try:
        content = go_yaml.load(path.read_bytes())
        context = _named(content["contexts"], name or content["current-context"])["context"]
        cluster = _named(content["clusters"], context["cluster"])["cluster"]
        # A client certificate is for kubectl: the world's own clients use the token of the same cluster.
        users = {c["context"]["user"] for c in content["contexts"] if c["context"]["cluster"] == context["cluster"]}
        tokens = [u["user"]["token"] for u in content["users"] if u["name"] in users and "token" in u["user"]]
        authority = cluster.get("certificate-authority-data")
        return cluster["server"], tokens[0], base64.b64decode(authority) if authority else None
    except OSError as error:
        raise KubeconfigError(f"cannot read the kubeconfig {path}: {error.strerror or error}") from None
    except (LookupError, TypeError, AttributeError, ValueError):
        raise KubeconfigError(
            f"{path}: {name or 'the current context'} is not a context that quorate up wrote"
        ) from None


def _named(entries: list[Mapping[str, Any]], name: str) -> Mapping[str, Any]:
    """Return the entry with this name. Raises LookupError."""
    found = next((entry for entry in entries if entry["name"] == name), None)
    if found is None:
        raise LookupError(name)
    return found
