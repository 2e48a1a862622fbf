"""Which Deployments are rehearsed: those that run a database or keep files. Web applications just run beside them."""

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import replace

from quorate.drills.cluster import replicas_of
from quorate.kube import Obj
from quorate.model.manifests import Manifest
from quorate.model.workload import Workload, as_rehearsed, shared_claim, title_of


def with_rehearsed_deployments(manifests: Sequence[Manifest], running: Collection[str] = ()) -> tuple[Manifest, ...]:
    """Annotate the Deployments that are rehearsed. Web applications with files are if there is nothing else.

    `running`: the places of objects from a cluster. There the other Deployments are left out: they may be many.
    """
    objects = [m.obj for m in manifests]
    sets = {title_of(o) for o in objects if o["kind"] == "StatefulSet"}  # reports name workloads without their kind
    deployments = [o for o in objects if o["kind"] == "Deployment" and title_of(o) not in sets]
    chosen = [o for o in deployments if _is_stateful(o, objects)]
    if not any(map(replicas_of, chosen)) and not any(o["kind"] == "StatefulSet" and replicas_of(o) for o in objects):
        chosen += [o for o in deployments if _mounts_claim(o)]
    ids = {id(o) for o in chosen}
    return tuple(
        replace(m, obj=as_rehearsed(m.obj)) if id(m.obj) in ids else m
        for m in manifests
        if id(m.obj) in ids or m.obj["kind"] != "Deployment" or m.source not in running
    )


def _mounts_claim(deployment: Obj) -> bool:
    with suppress(KeyError, TypeError, AttributeError):
        return bool(shared_claim(deployment))
    return False


def _is_stateful(deployment: Obj, objects: Sequence[Obj]) -> bool:
    with suppress(KeyError, TypeError, AttributeError, ValueError):  # the API server reports invalid manifests
        return Workload(deployment, objects).is_stateful
    return False
