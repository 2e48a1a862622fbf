"""What the objects of Flux and Argo CD refer to: other objects, their data, and folders of a Git repository."""

import base64
import json
import os
import re
from functools import lru_cache
from pathlib import Path

from quorate.kube import Obj, go_yaml
from quorate.kube.objects import field_at, name_of, namespace_of
from quorate.model.command import Command
from quorate.model.fix import Fix
from quorate.model.manifests import Manifest, ValuesPlace, split_place
from quorate.sources.manifests.programs import RenderError
from quorate.sources.repository.tree import CHART, SUFFIXES, Repository
from quorate.sources.repository.units import Context

ENCRYPTED = ("ENC[", "**SOPS**")
"""The prefix of a SOPS-encrypted value, in a file and in the output of flux build."""
URL = r"""(?:url|repoURL)["']?: *["']?([^\s"']+)"""


def look_up(context: Context, group: str, kind: str, namespace: str, name: str) -> Manifest | None:
    """Return an object of the environment; else that of the whole repository, unless several differ.

    The latter is for a part of a repository, and for what is applied manually to bootstrap a cluster.
    """
    if found := context.get(kind, namespace, name):
        return found
    repository = context.repository
    written = [m for m in repository.objects(group, kind, everywhere=True) if name_of(m.obj) == name]
    if not group:  # data that another cluster applies says nothing about this one
        written = [m for m in written if repository.file_of(m) not in repository.claimed]
    written = [m for m in written if not namespace or namespace_of(m.obj) in (namespace, "")]
    contents = {repr([m.obj.get(key) for key in ("spec", "data", "stringData")]) for m in written}
    return written[0] if len(contents) == 1 else None


def data_of(obj: Obj) -> dict[str, str | None]:
    """Return the texts of a ConfigMap or Secret by their keys; None for one that is encrypted."""
    texts = {key: str(text) for key, text in field_at(obj, "data").items()}
    if obj["kind"] == "Secret":
        texts = {key: _decoded(text) for key, text in texts.items()}
    texts |= {key: str(text) for key, text in field_at(obj, "stringData").items()}
    return {key: None if text.startswith(ENCRYPTED) else text for key, text in texts.items()}


def _decoded(text: str) -> str:
    try:
        return base64.b64decode("".join(text.split()), validate=True).decode()
    except ValueError:
        return ENCRYPTED[0]


def as_yaml(value: Obj) -> str:
    """Return JSON that Go's YAML parser accepts: it rejects the surrogate pairs that escape emoji."""
    return json.dumps(value, ensure_ascii=False)


def parsed(text: str, what: str) -> Obj:
    """Return a mapping in YAML. Raises RenderError."""
    try:
        value = go_yaml.load(text) or {}
    except go_yaml.YamlError as error:
        raise RenderError(f"{what}: {error}", Fix("Correct the YAML")) from None
    if not isinstance(value, dict):
        raise RenderError(f"{what} is no mapping", Fix("Correct the YAML"))
    return value


def checkout_of(repository: Repository, manifest: Manifest, url: str, path: str = ".") -> Path:
    """Return the root of the Git repository `url`, in which an object refers to `path`. Raises RenderError if it is another.

    It is this one if a remote has its name, whatever the host and owner: forks and mirrors count. If no object names a
    remote, as after a move, or if there is no URL, it is if it has the path.
    """
    root, path = repository.root, path.strip("/") or "."
    remotes = _remotes(root)
    if url and _project(url) in {*remotes, root.name.lower()}:
        return root
    above = [folder for folder in reversed(repository.file_of(manifest).parents) if folder.is_relative_to(root)]
    if url:  # the given folder may be a repository nested in another
        given = [folder for folder in above if folder != root and folder in (*repository.scope, Path.cwd())]
        own = [] if _names_itself(repository) else [root]
        # Every repository has a root, but few have a chart there.
        above = [f for f in (*own, *given) if Path(path).parts or (not remotes and (f / CHART).is_file())]
    first = [folder for folder in repository.possible_roots if folder in above]
    for folder in (*first, *above) if url else (*first, root, *above):
        if repository.resolve(folder, path).exists():
            return folder
    if not url:
        raise RenderError(
            f"this repository has no {path}", Fix("Correct the path, or audit the repository that has it")
        )
    url = re.sub(r"(?<=://)(?!git@)[^/@]*@", "", url)
    step = Fix("Audit a checkout of that repository")
    if remotes and repository.resolve(root, path).exists() and (Path(path).parts or not _names_itself(repository)):
        title = f"{step.title}. If it is this one, add its URL as a Git remote"
        step = Fix(title, (Command(("git", "remote", "add", "--", _project(url), url)),))
    raise RenderError(f"it comes from another repository, {url}", step)


def folder_in(repository: Repository, checkout: Path, path: str) -> Path:
    """Return a folder of the checkout; a leading slash is its root. Raises RenderError."""
    folder = repository.resolve(checkout, path.lstrip("/"))
    if not folder.exists():
        raise RenderError(f"{repository.shown(folder)} does not exist", Fix("Correct the path"))
    if folder.is_dir() and not any(folder.iterdir()) and (checkout / ".gitmodules").exists():
        fetch = Command(("git", "submodule", "update", "--init"))
        raise RenderError(f"{repository.shown(folder)} is empty", Fix("Check out the submodule", (fetch,)))
    return folder


def values_place(place: str, *path: str | int) -> ValuesPlace | None:
    """Return the values at a path in the document at "FILE:LINE"; None if the place has no line."""
    file, line = split_place(place)
    return ValuesPlace(file, line, path) if line else None


def components_of(repository: Repository, folder: Path, spec: Obj) -> list[str]:
    """Return the components that an object adds to a kustomization, relative to its folder. Raises RenderError."""
    paths = [repository.resolve(folder, name) for name in spec.get("components") or ()]
    # Without "./", kustomize may mistake a folder name for a URL.
    return [
        "./" + os.path.relpath(path, folder)
        for path in paths
        if path.exists() or not spec.get("ignoreMissingComponents")
    ]


def _project(url: str) -> str:
    return re.split("[/:]", url.rstrip("/").removesuffix(".git"))[-1].lower()


@lru_cache(maxsize=1)
def _names_itself(repository: Repository) -> bool:
    """Whether a manifest has the URL of one of its remotes."""
    remotes, kinds = _remotes(repository.root), {"GitRepository", "Application", "ApplicationSet"}
    files = (f for f in repository.all_files if remotes and f.name.endswith(SUFFIXES) and repository.kinds(f) & kinds)
    return not remotes.isdisjoint(map(_project, repository.findall(URL, files)))


def _remotes(root: Path) -> set[str]:
    """Return the names of the projects that are its Git remotes."""
    try:
        text = (root / ".git" / "config").read_text(errors="replace")
    except OSError:
        return set()
    return set(map(_project, re.findall(r"(?m)^\s*url *= *(\S+)", text)))
