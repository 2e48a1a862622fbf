"""A stateful workload with what belongs to it: its application, pods, budgets, Services and configuration."""

from functools import cached_property, partial
from typing import TYPE_CHECKING, cast

from quorate.diagnose.external_owners import Owner, owner_of_object
from quorate.diagnose.managed_fields import spec_writes
from quorate.kube import Obj
from quorate.kube.owners import controller_of
from quorate.model.application import Application, applications_of
from quorate.model.fix import ObjectRef
from quorate.model.workload import Workload

if TYPE_CHECKING:
    from quorate.audit.scope import Scope


class AuditedWorkload(Workload):
    """A workload in the scope of an audit. `obj` has a selector and containers.

    application   the group to which its pods belong; None at 0 replicas, and if `problem` says why not
    peers         the workloads of that application, with this one
    """

    def __init__(self, scope: "Scope", obj: Obj) -> None:
        super().__init__(obj)
        self.scope, self.ref = scope, ObjectRef.of(obj)
        self.application: Application | None = None
        self.peers: tuple[AuditedWorkload, ...] = (self,)

    @property
    def keeps_data(self) -> bool:
        """Whether its application has members with volumes whose data matter; a cache has none."""
        return self.application is not None and self.application.holds_data and self.application.has_volumes

    @property
    def rehearsed(self) -> Workload | None:
        """Itself, if it belongs to an application."""
        return None if self.application is None else self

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
    workloads = scope.model.workloads(partial(AuditedWorkload, scope))
    for application in applications_of([w for w in workloads if not w.problem]):
        peers = cast(tuple[AuditedWorkload, ...], application.workloads)
        for workload in peers:
            workload.application, workload.peers = application, peers
    return workloads
