"""What an audit looks at. It has the same form for manifests, a live cluster and a dump."""

from collections.abc import Mapping, Sequence
from dataclasses import field
from typing import Literal

from quorate.audit.changes import ObjectRef
from quorate.audit.monitoring import NO_MONITORING, Monitoring
from quorate.audit.resources import is_namespaced
from quorate.audit.volume_stats import ClaimKey, VolumeStats
from quorate.diagnosis.evidence import Evidence, resource_of
from quorate.kernel.dataclass import dataclass
from quorate.objects.indexer import Indexer
from quorate.objects.well_formed import well_formed
from quorate.rehearsal.common_namespace import in_common_namespace
from quorate.rehearsal.manifests import Manifest, is_helm_test, latest, name_of
from quorate.rehearsal.retired_versions import read_as_successors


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

    @property
    def is_live(self) -> bool:
        """Whether the objects come from a cluster, with their status, pods and nodes."""
        return self.kind != "manifests"


def input_of_manifests(
    manifests: Sequence[Manifest], source: str, *, namespace: str = "", version: str = "", warnings: Sequence[str] = ()
) -> AuditInput:
    """Index manifests. `namespace` is for those that name none, as with kubectl apply -n."""
    given, replaced = latest([m for m in manifests if not is_helm_test(m)])
    served = [Manifest(m.source, well_formed(m.obj, _ignore)) for m in read_as_successors(given)[0]]
    moved, assumed = (served, ()) if namespace else in_common_namespace(served)
    objects, places, implicit = Indexer(), {}, set()
    for written, manifest in zip(served, moved, strict=True):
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
    return AuditInput(
        "manifests", source, Evidence(objects, 0, source=source), None, tuple(given), places, frozenset(implicit), version,
        (*warnings, *replaced, *assumed),
    )  # fmt: skip


def _ignore(path: str) -> None:
    """The check "schema" reports values of a wrong type."""
