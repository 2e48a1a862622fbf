"""A stateful workload with what belongs to it: its application, pods, budgets, Services and configuration."""

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import TYPE_CHECKING

from quorate.audit.changes import ObjectRef
from quorate.diagnose.external_owners import Owner, owner_of_object
from quorate.diagnose.managed_fields import spec_writes
from quorate.drills.deployments import as_rehearsed, holds_data, mounts_claim
from quorate.drills.member_sets import pod_labels
from quorate.kube.config_references import config_references
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_finished
from quorate.kube.selectors import matches
from quorate.model.application import NO_JUDGEMENT, Application
from quorate.model.grouping import applications_of, software_set
from quorate.model.manifests import Manifest
from quorate.model.operator_sets import with_equivalent_sets
from quorate.model.workload import AnnotationError, Workload, title_of
from quorate.simulator.runtime.plan import Obj
from quorate.software.recognition import SettingError

if TYPE_CHECKING:
    from quorate.audit.scope import Scope

SETS_OF_OPERATORS = ("statefulsets.apps.kruise.io", "petsets.apps.k8s.appscode.com", "strimzipodsets.core.strimzi.io")
MOST_MEMBERS = 1000
"""A larger number is mostly a typo, and comparing that many members takes minutes."""


class AuditedWorkload:
    """A StatefulSet, or a Deployment that holds data. `obj` has a selector and containers; manifests lack the defaults.

    is_equivalent   whether `obj` only stands for pods that an operator makes without a StatefulSet
    application     the software and the group to which its pods belong; None at 0 replicas, and if `problem` says why not
    peers           the workloads of that application, with this one
    """

    def __init__(self, scope: "Scope", obj: Obj, is_equivalent: bool) -> None:
        self.scope, self.obj, self.is_equivalent = scope, obj, is_equivalent
        self.ref, self.title = ObjectRef.of(obj), title_of(obj)
        self.application: Application | None = None
        self.problem = ""
        self.peers: tuple[AuditedWorkload, ...] = (self,)

    @property
    def is_stateful_set(self) -> bool:
        """Whether it is a StatefulSet object: neither a Deployment, nor what stands for an operator's pods."""
        return self.ref.kind == "StatefulSet" and not self.is_equivalent

    @property
    def keeps_data(self) -> bool:
        """Whether its application has members with volumes whose data matter; a cache has none."""
        return self.application is not None and self.application.holds_data and self.application.has_volumes

    @property
    def replicas(self) -> int:
        replicas = self.obj["spec"].get("replicas")
        return 1 if replicas is None else int(replicas)

    @property
    def pod_spec(self) -> Obj:
        spec: Obj = self.obj["spec"]["template"]["spec"]
        return spec

    @property
    def pod_labels(self) -> dict[str, str]:
        return pod_labels(self.obj)

    @property
    def rehearsed(self) -> Workload | None:
        """What a rehearsal knows about it: its quorum, what its probe tells, the Service of its peers."""
        workloads = self.application.workloads if self.application is not None else ()
        return next((w for w in workloads if w.title == self.title), None)

    @cached_property
    def operator(self) -> str:
        """The custom resource from which an operator makes it, e.g. "Kafka/prod"; "" if people write it."""
        if self.owner is not None and self.owner.label:
            return self.owner.label
        return "its custom resource" if self.is_equivalent or _has_operator_as_manager(self.obj) else ""

    @cached_property
    def owner(self) -> Owner | None:
        """The operator or GitOps tool that its references and marks name."""
        obj = self.pods[0] if self.is_equivalent and self.pods else self.obj
        return owner_of_object(_owned_by_strimzi_cluster(obj), self.scope.evidence)

    @cached_property
    def pods(self) -> Sequence[Obj]:
        """Its pods in a cluster; none for manifests."""
        if not self.scope.is_live:
            return ()
        if self.is_stateful_set:
            return self.scope.evidence.owned("pods", self.obj)
        selector, prefix = self.obj["spec"]["selector"], f"{self.ref.name}-"
        named = (p for p in self.scope.list("pods") if p["metadata"]["name"].startswith(prefix))
        return [p for p in named if matches(selector, p["metadata"].get("labels"))]

    @cached_property
    def pods_by_member(self) -> dict[str, Obj]:
        """Its pods by the names that its application knows. An operator's pg-1, pg-3 and pg-4 are pg-1 to pg-3 there."""
        pods = {p["metadata"]["name"]: p for p in self.pods if not is_finished(p)}
        if not self.is_equivalent or self.rehearsed is None:
            return pods
        numbered = {int(n): p for name, p in pods.items() if (n := name.removeprefix(f"{self.ref.name}-")).isdecimal()}
        if len(numbered) != self.replicas:
            return pods
        names = map(self.rehearsed.pod_name, self.rehearsed.ordinals)
        return dict(zip(names, (numbered[n] for n in sorted(numbered)), strict=False))

    @cached_property
    def budgets(self) -> Sequence[Obj]:
        """The PodDisruptionBudgets that select the labels of its template."""
        return self.scope.budget_index.matching(self.pod_labels)

    @cached_property
    def budgets_with_roles(self) -> Sequence[Obj]:
        """Those, and the ones that select pods by a label that they get while they run, such as role=primary."""
        by_pods = (b for p in self.pods for b in self.scope.budget_index.matching(p["metadata"].get("labels") or {}))
        return list({id(b): b for b in (*self.budgets, *by_pods)}.values())

    @cached_property
    def services(self) -> Sequence[Obj]:
        """The Services that select the labels of its template."""
        return self.scope.service_index.matching(self.pod_labels)

    @property
    def governing_service(self) -> Obj | None:
        """The Service that spec.serviceName names; None if there is none."""
        return self.scope.get("services", self.obj["spec"].get("serviceName") or "")

    @cached_property
    def configuration(self) -> Sequence[Obj]:
        """The ConfigMaps and Secrets to which its template refers, as far as they were read."""
        names = dict.fromkeys((f"{kind.lower()}s", name) for kind, name, _, _ in config_references(self.pod_spec))
        return [obj for resource, name in names if (obj := self.scope.get(resource, name)) is not None]

    @cached_property
    def context(self) -> Sequence[Obj]:
        """The objects that tell how its software is set up: its configuration and its Services."""
        governing = self.governing_service
        services = [*self.services, *([governing] if governing is not None and governing not in self.services else ())]
        return [*services, *self.configuration]


def _has_operator_as_manager(obj: Obj) -> bool:
    """Some operators set no ownerReferences, such as Zalando's for PostgreSQL."""
    label = (obj["metadata"].get("labels") or {}).get("app.kubernetes.io/managed-by") or ""
    managers = (w.manager for w in spec_writes(obj) if any(f.startswith("selector") for f in w.fields))
    return any(str(name).endswith("-operator") and "helm" not in name for name in (label, *managers))


def _owned_by_strimzi_cluster(obj: Obj) -> Obj:
    """People write the Kafka. Its operator overwrites the StrimziPodSet, which owns the pods and is seldom read."""
    labels, owner = obj["metadata"].get("labels") or {}, controller_of(obj) or {}
    kind, name = labels.get("strimzi.io/kind"), labels.get("strimzi.io/cluster")
    if owner.get("kind") != "StrimziPodSet" or not (kind and name):
        return obj
    cluster = {"apiVersion": "kafka.strimzi.io/v1", "kind": kind, "name": name, "controller": True}
    return {**obj, "metadata": {**obj["metadata"], "ownerReferences": [cluster]}}


def audited_workloads(scope: "Scope") -> list[AuditedWorkload]:
    """Return the stateful workloads of a namespace, each with its application."""
    sets = list(filter(_is_complete, scope.list("statefulsets.apps")))
    workloads = [AuditedWorkload(scope, s, False) for s in sets]
    workloads += [AuditedWorkload(scope, s, True) for s in _equivalent_sets(scope, sets)]
    titles = {w.title for w in workloads}  # rehearsals name workloads without their kind
    deployments = (d for d in scope.list("deployments.apps") if _is_complete(d) and title_of(d) not in titles)
    candidates = (AuditedWorkload(scope, d, False) for d in deployments)
    workloads += [w for w in candidates if _has_only_pod_with_claim(w) or holds_data(w.obj, w.context)]
    workloads = [w for w in workloads if w.replicas <= MOST_MEMBERS]
    _find_applications(workloads)
    return workloads


def _has_only_pod_with_claim(deployment: AuditedWorkload) -> bool:
    """Whatever its software is, such a pod has files that no other has: a web application has its uploads there."""
    return deployment.obj["spec"].get("replicas") in (None, 1) and mounts_claim(deployment.obj)


def _is_complete(obj: Obj) -> bool:
    """Whether it has what the API server requires, as far as checks rely on it. The check "schema" reports the others."""
    spec = obj.get("spec") or {}
    containers = ((spec.get("template") or {}).get("spec") or {}).get("containers")
    has_names = all(
        (t.get("metadata") or {}).get("name") and t.get("spec") for t in spec.get("volumeClaimTemplates") or ()
    )
    return bool(spec.get("selector") and containers and has_names)


def _equivalent_sets(scope: "Scope", sets: Sequence[Obj]) -> Iterator[Obj]:
    resources = ("pods", "persistentvolumeclaims", *SETS_OF_OPERATORS)
    objects = [*sets, *(o for resource in resources for o in scope.list(resource))]
    known = set(map(id, sets))
    found = (m.obj for m in with_equivalent_sets([Manifest("", o) for o in objects])[0])
    return (o for o in found if o["kind"] == "StatefulSet" and id(o) not in known and _is_complete(o))


def _find_applications(workloads: Sequence[AuditedWorkload]) -> None:
    found = []
    for workload in workloads:
        try:
            found.append(software_set(as_rehearsed(workload.obj), workload.context, NO_JUDGEMENT))
        except (AnnotationError, SettingError) as error:
            workload.problem = str(error)
    by_title = {w.title: w for w in workloads}
    for spec in applications_of(found, NO_JUDGEMENT):
        peers = tuple(by_title[w.title] for w in spec.workloads)
        for workload in peers:
            workload.application, workload.peers = spec, peers
