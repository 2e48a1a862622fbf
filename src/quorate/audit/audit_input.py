"""What an audit looks at. It has the same form for manifests, a live cluster and a dump."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal

from quorate.audit.changes import ObjectRef
from quorate.audit.monitoring import NO_MONITORING, Monitoring
from quorate.audit.resources import AUTOSCALERS, DEPLOYMENTS, SETS, is_namespaced
from quorate.kube.indexer import Indexer
from quorate.kube.well_formed import well_formed
from quorate.model.evidence import Evidence, resource_of
from quorate.model.manifests import Manifest, is_helm_test, latest, name_of
from quorate.model.measurements import ClaimKey, VolumeStats
from quorate.model.retired_versions import read_as_successors
from quorate.sources.manifests.common_namespace import in_common_namespace


@dataclass(frozen=True, slots=True)
class AuditInput:
    """The objects, and what is known about them.

    evidence     the objects by resource, well-formed, at served versions, each with its namespace; and what could not be read
    namespaces   those to audit; None: all
    manifests    the documents as they were written, each object once; empty for a cluster and a dump
    places       where each object stands, e.g. "k8s/db.yaml:12"
    implicit     objects whose manifest names no namespace
    version      of Kubernetes, e.g. "1.35.2" or "1.35": the server's, or the one that the user aims at; "" if not known
    warnings     what was left out or assumed in reading
    monitoring   what Prometheus and Alertmanager have loaded
    volume_stats how full the volumes are, as far as that was reported
    unread_stats node -> why its kubelet has not reported
    helm_output  the places of documents that helm has rendered elsewhere, for a cluster that is not known
    mistyped     object -> the first field that is left out of it, as its value has a wrong type
    autoscaled   workloads whose manifest has no replicas; in the evidence they have the minimum of their autoscaler
    """

    kind: Literal["manifests", "cluster", "dump"]
    source: str
    evidence: Evidence
    namespaces: tuple[str, ...] | None = None
    manifests: tuple[Manifest, ...] = ()
    places: Mapping[ObjectRef, str] = field(default_factory=dict)
    implicit: frozenset[ObjectRef] = frozenset()
    version: str = ""
    warnings: tuple[str, ...] = ()
    monitoring: Monitoring = NO_MONITORING
    volume_stats: Mapping[ClaimKey, VolumeStats] = field(default_factory=dict)
    unread_stats: Mapping[str, str] = field(default_factory=dict)
    helm_output: frozenset[str] = frozenset()
    mistyped: Mapping[ObjectRef, str] = field(default_factory=dict)
    autoscaled: frozenset[ObjectRef] = frozenset()

    @property
    def is_live(self) -> bool:
        """Whether the objects come from a cluster, with their status, pods and nodes."""
        return self.kind != "manifests"


def input_of_manifests(
    manifests: Sequence[Manifest], source: str, *, namespace: str = "", version: str = "", warnings: Sequence[str] = ()
) -> AuditInput:
    """Index manifests. `namespace` is for those that name none, as with kubectl apply -n."""
    given, replaced = latest([m for m in manifests if not is_helm_test(m)])
    successors = read_as_successors(given)[0]
    left_out: list[list[str]] = [[] for _ in successors]
    served = [Manifest(m.source, well_formed(m.obj, own.append)) for m, own in zip(successors, left_out, strict=True)]
    moved, assumed = (served, ()) if namespace else in_common_namespace(served)
    objects, places, implicit, mistyped = Indexer(), {}, set(), {}
    for written, manifest, paths in zip(served, moved, left_out, strict=True):
        stored = resource_of(manifest.obj)
        own = manifest.obj["metadata"].get("namespace") or namespace or "default"
        meta = {**manifest.obj["metadata"], "name": name_of(manifest.obj), "namespace": own}
        if not is_namespaced(stored):
            del meta["namespace"]
        obj = {**manifest.obj, "metadata": meta}
        ref = ObjectRef.of(obj)
        objects.apply(stored, objects.get(stored, ref.namespace, ref.name), obj, 0)
        places[ref] = manifest.source
        if not written.obj["metadata"].get("namespace"):
            implicit.add(ref)
        if paths:
            mistyped[ref] = paths[0]
    autoscaled = _scale_to_minimum(objects)
    return AuditInput(
        "manifests",
        source,
        Evidence(objects, 0, source=source),
        None,
        tuple(given),
        places,
        frozenset(implicit),
        version,
        (*warnings, *replaced, *assumed),
        mistyped=mistyped,
        autoscaled=autoscaled,
    )


def _scale_to_minimum(objects: Indexer) -> frozenset[ObjectRef]:
    """Do what the autoscalers will. The manifest of an autoscaled workload should have no replicas, which apply would reset."""
    scaled = set()
    for autoscaler in objects.list(AUTOSCALERS):
        spec = autoscaler.get("spec") or {}
        target, minimum = spec.get("scaleTargetRef") or {}, spec.get("minReplicas") or 1
        ref = ObjectRef(target.get("kind", ""), autoscaler["metadata"]["namespace"], target.get("name", ""))
        resource = {"StatefulSet": SETS, "Deployment": DEPLOYMENTS}.get(ref.kind, "")
        obj = objects.get(resource, ref.namespace, ref.name) if resource and minimum > 1 else None
        if obj is not None and obj.get("spec") and "replicas" not in obj["spec"]:
            objects.apply(resource, obj, {**obj, "spec": {**obj["spec"], "replicas": minimum}}, 0)
            scaled.add(ref)
    return frozenset(scaled)
