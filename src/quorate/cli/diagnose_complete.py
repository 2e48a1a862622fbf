"""Shell completion of quorate diagnose: kinds, names, namespaces and contexts of the selected cluster or dump.

Errors complete nothing: a completion must not fail, print messages or block the shell.
"""

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any

from quorate.cli.parameters import Typed

if TYPE_CHECKING:
    from quorate.sources.cluster.client import ClusterClient

WORDS = (
    "statefulset/",
    "deployment/",
    "daemonset/",
    "pod/",
    "pvc/",
    "node/",
    "pdb/",
    "job/",
    "cronjob/",
    "hpa/",
    "service/",
    "ingress/",
    "namespace/",
    "networkpolicy/",
    "resourcequota/",
    "apiservice/",
)
TIMEOUTS = (2.0, 5.0)
"""Seconds to wait for a connection, and for a response."""


def target(ctx: Typed, incomplete: str) -> list[str]:
    word, slash, name_prefix = incomplete.partition("/")
    if slash:
        names = _or_nothing(lambda: _names(ctx, word))
        return [f"{word}/{name}" for name in names if name.startswith(name_prefix)]
    kinds = [w for w in WORDS if w.startswith(word)]
    return kinds or _or_nothing(lambda: [f"{word}/"] if _resource(word) else [])


def namespace(ctx: Typed, incomplete: str) -> list[str]:
    return [n for n in _or_nothing(lambda: _namespaces(ctx)) if n.startswith(incomplete)]


def context(ctx: Typed, incomplete: str) -> list[str]:
    from quorate.sources.cluster.connect import context_names

    return [n for n in _or_nothing(lambda: context_names(_path(ctx, "kubeconfig"))) if n.startswith(incomplete)]


def objects(ctx: Typed, resource: str) -> list[dict[str, Any]]:
    """Return the objects of a resource in the cluster or the dump: of the namespace that was given, else of all."""
    namespace_ = ctx.params.get("namespace")
    try:
        return (
            _in_dump(ctx, resource, namespace_)
            if ctx.params.get("dump")
            else _cluster(ctx).list(resource, namespace_ or "")
        )
    except Exception:
        return []


def playbook(incomplete: str) -> list[str]:
    from quorate.diagnose.playbook import built_in_names

    return [name for name in built_in_names() if name.startswith(incomplete)]


def remedy(incomplete: str) -> list[str]:
    from quorate.diagnose.remedies import load

    return [name for name in load() if name.startswith(incomplete)]


def _or_nothing(find: Callable[[], list[str]]) -> list[str]:
    try:
        return find()
    except Exception:  # no cluster, no permission, no such kind: complete nothing
        return []


def _resource(word: str) -> str:
    from quorate.diagnose.target import Target, parse_kind

    return Target(parse_kind(word), "").resource


def _names(ctx: Typed, word: str) -> list[str]:
    # Only the server knows the names of custom resources.
    resource, namespace_ = _resource(word) or word, ctx.params.get("namespace")
    if ctx.params.get("dump"):
        return sorted({o["metadata"]["name"] for o in _in_dump(ctx, resource, namespace_)})
    cluster = _cluster(ctx)
    return sorted(
        {
            o["metadata"]["name"]
            for o in cluster.list(resource, "" if _all_namespaces(ctx) else namespace_ or cluster.namespace)
        }
    )


def _namespaces(ctx: Typed) -> list[str]:
    return sorted({o["metadata"]["name"] for o in objects(ctx, "namespaces")})


def _in_dump(ctx: Typed, resource: str, namespace_: str | None) -> list[dict[str, Any]]:
    from quorate.model.evidence import resource_of
    from quorate.sources.dump.reader import Dump

    found = (o for o in Dump(map(Path, ctx.params["dump"])).objects if resource_of(o) == resource)
    return [o for o in found if namespace_ in (None, o["metadata"].get("namespace", namespace_))]


def _cluster(ctx: Typed) -> "ClusterClient":
    from quorate.sources.cluster.connect import connect

    cluster = connect(_path(ctx, "kubeconfig"), ctx.params.get("context"))
    cluster.timeouts = TIMEOUTS
    return cluster


def _path(ctx: Typed, name: str) -> Path | None:
    value = ctx.params.get(name)
    return Path(value).expanduser() if value else None


def _all_namespaces(ctx: Typed) -> bool:
    return bool(ctx.params.get("everywhere"))
