"""Which Deployments are rehearsed: those that run a database or keep files. Web applications just run beside them."""

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import replace

from quorate.drills.cluster_size import replicas_of
from quorate.model.grouping import JUDGED_AS
from quorate.model.manifests import Manifest
from quorate.model.workload import REHEARSED, services_of, shared_claim, title_of
from quorate.simulator.runtime.plan import Obj
from quorate.software.configuration import configuration_of
from quorate.software.recognition import recognise


def with_rehearsed_deployments(manifests: Sequence[Manifest], running: Collection[str] = ()) -> tuple[Manifest, ...]:
    """Annotate the Deployments that are rehearsed. Web applications with files are if there is nothing else.

    `running`: the places of objects from a cluster. There the other Deployments are left out: they may be many.
    """
    objects = [m.obj for m in manifests]
    sets = {title_of(o) for o in objects if o["kind"] == "StatefulSet"}  # reports name workloads without their kind
    deployments = [o for o in objects if o["kind"] == "Deployment" and title_of(o) not in sets]
    chosen = [o for o in deployments if holds_data(o, objects)]
    if not any(map(replicas_of, chosen)) and not any(o["kind"] == "StatefulSet" and replicas_of(o) for o in objects):
        chosen += [o for o in deployments if mounts_claim(o)]
    ids = {id(o) for o in chosen}
    return tuple(
        replace(m, obj=_annotated(m.obj)) if id(m.obj) in ids else m
        for m in manifests
        if id(m.obj) in ids or m.obj["kind"] != "Deployment" or m.source not in running
    )


def holds_data(deployment: Obj, objects: Sequence[Obj]) -> bool:
    """Whether its software is known and holds data; of unknown software, whether it mounts a claim."""
    with suppress(KeyError, TypeError, AttributeError):  # the API server reports invalid manifests
        if JUDGED_AS in (deployment["metadata"].get("annotations") or {}):
            return True
        found = recognise(configuration_of(deployment, objects))
        if not found.software.known:
            return mounts_claim(deployment)
        return found.holds_data and not found.software.web_application and _serves(deployment, objects)
    return False


def _serves(deployment: Obj, objects: Sequence[Obj]) -> bool:
    """Whether it runs the server. A script that looks after a database often has its image, but no port and no Service."""
    containers = deployment["spec"]["template"]["spec"]["containers"]
    is_server = any(c.get("ports") or not c.get("command") for c in containers)
    return is_server or mounts_claim(deployment) or any(services_of(deployment, objects))


def mounts_claim(deployment: Obj) -> bool:
    with suppress(KeyError, TypeError, AttributeError):
        return bool(shared_claim(deployment))
    return False


def as_rehearsed(workload: Obj) -> Obj:
    """Return a StatefulSet as it is, and a Deployment with the annotation that makes its pods members."""
    return _annotated(workload) if workload["kind"] == "Deployment" else workload


def _annotated(deployment: Obj) -> Obj:
    meta = deployment["metadata"]
    return {**deployment, "metadata": {**meta, "annotations": {**(meta.get("annotations") or {}), REHEARSED: "true"}}}
