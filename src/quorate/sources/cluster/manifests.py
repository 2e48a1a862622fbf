"""Read what a rehearsal needs from a live cluster: one list request for each resource, and nothing is written."""

from collections.abc import Sequence
from dataclasses import replace

from quorate.kube.claims import is_default, storage_class_name
from quorate.model.manifests import Manifest
from quorate.sources.cluster.client import ClusterClient, StatusError
from quorate.sources.manifests.reader import ManifestError

NEEDED = ("statefulsets.apps", "pods")
"""Without one of these there may be nothing to rehearse."""
ALSO_READ = (
    "deployments.apps",
    "poddisruptionbudgets.policy",
    "services",
    "configmaps",
    "persistentvolumeclaims",
    "storageclasses.storage.k8s.io",
)


def read_cluster(cluster: ClusterClient, namespace: str | None = None) -> list[Manifest]:
    """Return the objects of a namespace, by default the context's. The first one has the warnings about what cannot be read.

    Raises ManifestError if the StatefulSets or pods cannot be read; ClusterError if the cluster does not respond.
    """
    namespace = namespace or cluster.namespace
    out: list[Manifest] = []
    warnings = []
    for resource in (*NEEDED, *ALSO_READ):
        try:
            objects = cluster.list(resource, namespace)
        except StatusError as error:
            message = f"{cluster.source}: cannot list {resource} in namespace {namespace}: {error.message}"
            if resource in NEEDED:
                hint = f" (kubectl auth can-i list {resource} -n {namespace})" if error.code in (0, 403) else ""
                raise ManifestError(message + hint) from None
            warnings.append(f"{message}; the rehearsal goes on without")
            continue
        out += [Manifest(f"{namespace}/{obj['metadata']['name']}", obj) for obj in objects]
    if not any(m.obj["kind"] in ("StatefulSet", "Deployment", "Pod") for m in out):
        raise ManifestError(
            f"{cluster.source}: nothing runs in namespace {namespace}: choose another one (kubectl get sts,pod -A)"
        )
    return _without_unused_classes([replace(out[0], warnings=tuple(warnings)), *out[1:]])


def _without_unused_classes(manifests: Sequence[Manifest]) -> list[Manifest]:
    """Leave out the storage classes that no claim uses, except the default one."""
    claims = [m.obj for m in manifests if m.obj["kind"] == "PersistentVolumeClaim"]
    for manifest in manifests:
        if manifest.obj["kind"] == "StatefulSet":
            claims += manifest.obj["spec"].get("volumeClaimTemplates") or ()
    used = {storage_class_name(claim) for claim in claims}
    return [
        m
        for m in manifests
        if m.obj["kind"] != "StorageClass" or m.obj["metadata"]["name"] in used or is_default(m.obj)
    ]
