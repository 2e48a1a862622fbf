"""Reads what a question needs from a cluster or a dump."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.model.replication import depends_on_config_maps
from quorate.sources.cluster.client import ClusterClient, StatusError
from quorate.sources.dump import reader as dump
from quorate.watch.questions.asking import OF_NAMESPACES, RESOURCES
from quorate.watch.what_if import QuestionError


@dataclass(frozen=True, slots=True)
class Reading:
    """`only`: the one namespace that could be read; "" for all."""

    objects: dict[str, list[Obj]]
    now: Instant
    only: str = ""


def read_cluster(cluster: ClusterClient, namespace: str = "") -> Reading:
    """Read all namespaces, as all pods compete for the nodes; if that is forbidden, this one or the context's.

    Raises QuestionError if pods or nodes cannot be read, and ClusterError.
    """
    cluster.begin()
    only = ""
    try:
        objects = {"pods": cluster.list("pods")}
    except StatusError:
        only, objects = namespace or cluster.namespace, {}
    for resource in (r for r in RESOURCES if r not in objects):
        scope = only if resource in OF_NAMESPACES else ""
        try:
            objects[resource] = cluster.list(resource, scope)
        except StatusError as error:
            if resource in ("pods", "nodes"):
                check = f"kubectl auth can-i list {resource}" + (f" -n {scope}" if scope else "")
                raise QuestionError(f"{cluster.source}: cannot list {resource}: {error.message} ({check})") from None
    sets = filter(depends_on_config_maps, objects.get("statefulsets.apps", ()))
    for name in sorted({obj["metadata"]["namespace"] for obj in sets}):
        cluster.begin()
        with suppress(StatusError):
            objects.setdefault("configmaps", []).extend(cluster.list("configmaps", name))
    return Reading(objects, cluster.now, only)


def read_dump(paths: Sequence[Path]) -> Reading:
    """Raises QuestionError if the dump has no nodes or no pods, and DumpError."""
    evidence = dump.read(paths)
    objects = {r: found for r in RESOURCES if (found := list(evidence.objects.list(r))) or r in (evidence.read or ())}
    for resource in ("nodes", "pods"):
        if not objects.get(resource):
            raise QuestionError(
                f"the dump has no {resource}: make one with kubectl get nodes,pv,pvc,pods,sts,deploy,pdb -A -o json"
            )
    return Reading({**objects, "configmaps": list(evidence.objects.list("configmaps"))}, evidence.now)
