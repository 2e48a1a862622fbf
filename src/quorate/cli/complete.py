"""Shell completion of fixed words, and of what exists in a running world.

Errors complete nothing: a completion must not fail, print messages or block the shell.
"""

from collections.abc import Callable
from pathlib import Path
from typing import Any

from quorate.cli.diagnose_complete import TIMEOUTS
from quorate.cli.parameters import Typed

Completion = Callable[..., list[str]]
RESOURCES = {
    "node": "nodes",
    "pod": "pods",
    "namespace": "namespaces",
    "storage_class": "storageclasses.storage.k8s.io",
    "claim": "persistentvolumeclaims",
}
"""The resource whose names complete a fault's parameter."""
WORKLOADS = ("statefulsets", "deployments", "daemonsets")
WORDS = {
    "component": ("kube-controller-manager", "kube-scheduler"),
    "probe": ("readiness", "liveness"),
    "operations": ("create", "update", "delete"),
    "resource": ("pods", "persistentvolumeclaims", *WORKLOADS),
}


def one_of(*words: str) -> Completion:
    """Return the completion of one of these words."""

    def complete(incomplete: str) -> list[str]:
        return [word for word in words if word.startswith(incomplete)]

    return complete


def parameter(name: str) -> Completion | None:
    """Return the completion of a fault's parameter; None if its values cannot be known."""
    if name in WORDS:
        return one_of(*WORDS[name])
    if name == "controller":
        return _controllers
    find = _zones if name == "zone" else _workloads if name == "name" else _names(RESOURCES.get(name, ""))
    if name not in (*RESOURCES, "zone", "name"):
        return None

    def complete(ctx: Typed, incomplete: str) -> list[str]:
        try:
            return [found for found in sorted(set(find(ctx))) if found.startswith(incomplete)]
        except Exception:  # no world, no such object
            return []

    return complete


def _controllers(incomplete: str) -> list[str]:
    from quorate.kube.clock import SECOND
    from quorate.simulator.controllers.registry import all_controllers

    known = [c.name for c in all_controllers(40 * SECOND)]
    return [name for name in known if name.startswith(incomplete) and " " not in name]


def _names(resource: str) -> Callable[[Typed], list[str]]:
    return lambda ctx: [obj["metadata"]["name"] for obj in _objects(ctx, resource)]


def _workloads(ctx: Typed) -> list[str]:
    return _names(f"{ctx.params.get('resource') or WORKLOADS[0]}.apps")(ctx)


def _zones(ctx: Typed) -> list[str]:
    labels = [node["metadata"].get("labels", {}) for node in _objects(ctx, "nodes")]
    return [zone for found in labels if (zone := found.get("topology.kubernetes.io/zone"))]


def _objects(ctx: Typed, resource: str) -> Any:
    from quorate.simulator.server.world_client import find_world
    from quorate.sources.cluster.connect import connect

    kubeconfig = ctx.params.get("kubeconfig")
    cluster = connect(*find_world(Path(kubeconfig) if kubeconfig else None))
    cluster.timeouts = TIMEOUTS
    return cluster.list(resource, ctx.params.get("namespace") or "")
