"""What a tool call may read: the input that the server was started with, or a part of it.

The arguments of a call are untrusted, because text in a log or a repository can steer the assistant.
"""

import os
from dataclasses import replace
from pathlib import Path

from quorate.errors import UsageError
from quorate.inputs.given import ARCHIVES, NAME, Input
from quorate.model.target import Target, parse_kind


def confined(given: Input) -> Input:
    """Return the input of the server: references in its manifests cannot leave its folder. Raises QuorateError."""
    if given.allow_exec:
        raise UsageError("--allow-exec would let an assistant run the repository's code: leave it out")
    if given.has_selection:
        raise UsageError("the assistant names the objects: leave out KIND/NAME and -l")
    paths = [_existing(path) for path in _paths(given) if path != given.chart or os.path.exists(path)]  # or a URL
    if given.is_live:
        # The server keeps its cluster if the user switches the current context.
        return replace(given, context=given.cluster.context or None, is_confined=bool(given.namespace))
    return replace(given, root=os.path.commonpath([p if p.is_dir() else p.parent for p in paths] or [Path.cwd()]))


def narrowed(served: Input, path: str = "", only: str = "", namespace: str = "", target: str = "") -> Input:
    """Return the input of a call. Raises UsageError if it asks for more than is served."""
    given = _at(served, path) if path else served
    if only:
        if served.patterns and only not in served.patterns:
            raise UsageError(f"this server reads only {', '.join(served.patterns)}")
        given = replace(given, patterns=(only,))
    if served.namespace and namespace not in ("", served.namespace):
        raise UsageError(f"this server reads only the namespace {served.namespace}")
    if namespace:
        given = replace(given, namespace=None if namespace == "*" else namespace, everywhere=namespace == "*")
    if target:
        # Not through Input.of, which would take some words for paths.
        if (found := NAME.fullmatch(target)) is None or not found[1]:  # a name alone may be a namespace
            raise UsageError(f"target {target}: write KIND/NAME, such as statefulset/db")
        given = replace(given, targets=(Target(parse_kind(found[1]), found[2], given.namespace),))
        if served.namespace and given.targets[0].kind == "Namespace" and found[2] != served.namespace:
            raise UsageError(f"this server reads only the namespace {served.namespace}")
    given.check()
    return given


def describe(served: Input) -> str:
    """Return what the server reads, for the assistant."""
    source = "a live cluster" if served.is_live else "the dump" if served.dump else "the manifests in"
    where = f"(context {served.context})" if served.context else ", ".join(_paths(served))
    namespace = f", only the namespace {served.namespace}" if served.is_confined else ""
    return f"{source} {where}".strip() + namespace


def _paths(given: Input) -> list[str]:
    return [*given.paths, *map(str, given.dump), *given.kustomize, *filter(None, [given.chart]), *given.values]


def _existing(path: str) -> Path:
    """Standard input belongs to the protocol, and a pipe can be read only once."""
    if path == "-" or not (os.path.isfile(path) or os.path.isdir(path)):
        raise UsageError(f"{path}: no such file or folder")
    return Path(path).resolve()


def _at(served: Input, path: str) -> Input:
    roots = [Path(root).resolve() for root in (*served.paths, *map(str, served.dump))]
    if "\0" in path or not any(Path(os.path.realpath(path)).is_relative_to(root) for root in roots):
        raise UsageError(f"path {path}: not allowed, because this server reads only {describe(served)}")
    _existing(path)
    is_dump = bool(served.dump) or path.endswith(ARCHIVES)
    whole = replace(served, kustomize=(), chart=None, values=(), set_values=(), release=None)
    return replace(whole, paths=(), patterns=(), dump=(Path(path),)) if is_dump else replace(whole, paths=(path,))
