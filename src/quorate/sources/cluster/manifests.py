"""Read what a rehearsal needs from a live cluster: one list request for each resource, and nothing is written."""

from collections.abc import Sequence
from dataclasses import replace

from quorate.kube.claims import is_default, storage_class_name
from quorate.kube.objects import name_of
from quorate.model.evidence import ListRequest, without_empty_spec
from quorate.model.manifests import Manifest
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError
from quorate.sources.cluster.reader import read

NEEDS = (
    *(ListRequest(resource, required=True) for resource in ("statefulsets.apps", "pods")),
    *map(ListRequest, ("deployments.apps", "poddisruptionbudgets.policy", "services", "configmaps")),
    *map(ListRequest, ("persistentvolumeclaims", "storageclasses.storage.k8s.io")),
)


def read_cluster(cluster: ClusterClient, namespace: str | None = None) -> list[Manifest]:
    """Return the objects of a namespace, by default the context's. The first one has the warnings about what was not read.

    Raises ClusterError if the StatefulSets or pods cannot be read, or there are none.
    """
    namespace = namespace or cluster.namespace
    evidence = read(cluster, NEEDS, namespace)
    objects = [without_empty_spec(obj) for need in NEEDS for obj in evidence.list(need.resource)]
    if not any(obj["kind"] in ("StatefulSet", "Deployment", "Pod") for obj in objects):
        raise ClusterError(
            f"{cluster.source}: nothing runs in namespace {namespace}: choose another one (kubectl get sts,pod -A)"
        )
    warnings = tuple(
        f"{cluster.source}: cannot list {u.resource} in namespace {namespace}: {u.message}; the rehearsal continues without"
        for u in evidence.unread
    )
    first, *others = (Manifest(f"{namespace}/{name_of(obj)}", obj) for obj in objects)
    return _without_unused_classes([replace(first, warnings=warnings), *others])


def _without_unused_classes(manifests: Sequence[Manifest]) -> list[Manifest]:
    """Leave out the storage classes that no PVC uses, except the default one."""
    claims = [m.obj for m in manifests if m.obj["kind"] == "PersistentVolumeClaim"]
    for manifest in manifests:
        if manifest.obj["kind"] == "StatefulSet":
            claims += manifest.obj["spec"].get("volumeClaimTemplates") or ()
    used = {storage_class_name(claim) for claim in claims}
    return [m for m in manifests if m.obj["kind"] != "StorageClass" or name_of(m.obj) in used or is_default(m.obj)]
