"""What a check sees: one namespace with its stateful workloads, and the objects of the cluster."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property, partial
from typing import Any, Literal, TypeVar, cast

from quorate.checks.resources import DUMP_AGAIN, NOT_IN_DUMP, VOLUMES
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import controller_of, field_at, namespace_of
from quorate.model.application import Application, applications_of
from quorate.model.command import Command, kubectl, quorate
from quorate.model.discovery import Namespace, namespace_in
from quorate.model.evidence import Evidence, is_namespaced
from quorate.model.external_owners import Owner, has_operator_as_manager, owner_of_object
from quorate.model.finding import NOT_SIMULATED, Finding, Proof, Severity, undecided
from quorate.model.fix import Fix, ObjectRef
from quorate.model.operators.translation import Translation, is_made_by
from quorate.model.workload import NO_GOALS, Goals, Workload
from quorate.software.operator_entry import Operator, operator_of_pods

# A stateful workload with what belongs to it: its application, pods, PDBs, Services and configuration.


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

    def finding(
        self,
        field: str,
        message: str,
        *evidence: str,
        fix: Fix,
        subject: ObjectRef | None = None,
        severity: Severity = "error",
        proof: Proof = NOT_SIMULATED,
        simulation: Callable[[Any], Proof] | None = None,
        if_refuted: Literal["note"] | None = None,
        explains: tuple[str, ...] = (),
    ) -> Finding:
        """Return a finding that affects this workload. It is in a field of `subject`, by default the workload."""
        found = Finding(subject=subject or self.ref, workload=self.ref, field=field, message=message, evidence=evidence)
        return replace(
            found,
            severity=severity,
            proof=proof,
            fix=fix,
            simulation=simulation,
            if_refuted=if_refuted,
            explains=explains,
        )

    @property
    def configured_goals(self) -> Goals:
        goals = self.scope.evidence.goals
        resource = goals.get(self.translation.ref, NO_GOALS) if goals and self.translation is not None else NO_GOALS
        return resource.otherwise(goals.get(self.ref, NO_GOALS))

    @property
    def spec(self) -> Obj:
        return cast(Obj, self.obj["spec"])

    @property
    def service_name(self) -> str:
        """The name of its governing Service, which need not exist; "" if it names none."""
        return self.spec.get("serviceName") or ""

    @property
    def templates(self) -> Sequence[Obj]:
        """Its volumeClaimTemplates."""
        return self.spec.get("volumeClaimTemplates") or ()

    @property
    def keeps_data(self) -> bool:
        """Whether its application has members with volumes whose data matter; a cache has none."""
        has_volumes = any(peer.has_lasting_volume for peer in self.peers)
        return self.application is not None and self.application.holds_data and has_volumes

    @cached_property
    def operator(self) -> str:
        """The custom resource from which an operator makes it, as kubectl names it; "" if there is none."""
        if self.made_from:
            return self.made_from if self.translation is None else self.translation.ref.argument
        if self.owner is not None and self.owner.ref is not None:
            return self.owner.ref.argument
        return "its custom resource" if self.is_equivalent or has_operator_as_manager(self.obj) else ""

    @cached_property
    def operator_entry(self) -> Operator | None:
        """What is known of the operator that creates it: by its resource, or by the labels of its pods."""
        if self.translation is not None:
            return self.translation.operator
        operator = operator_of_pods(self.pod_labels)
        if operator is None or self.made_from or self.is_equivalent or controller_of(self.obj):
            return operator
        # Operators use OnDelete, and so do users of charts, whose pods have Kubernetes' recommended labels too.
        has_own_labels = any(
            not key.startswith("app.kubernetes.io/") for key in (operator.name_label, *operator.labels)
        )
        return operator if (self.on_delete and has_own_labels) or has_operator_as_manager(self.obj) else None

    @cached_property
    def translation(self) -> Translation | None:
        """The translation of its custom resource, if the manifests have it."""
        found = (t for t in self.scope.evidence.translations if is_made_by(t.operator, t.resource.obj, self.obj))
        return next(found, None)

    @property
    def written(self) -> ObjectRef:
        """The object that the user writes, under whose name it is reported."""
        return self.translation.ref if self.made_from and self.translation is not None else self.ref

    @property
    def named_by(self) -> tuple[Obj, ...]:
        """The objects by whose names or labels the user can select it."""
        return (self.obj, self.translation.resource.obj) if self.translation is not None else (self.obj,)

    @cached_property
    def owner(self) -> Owner | None:
        """The operator or GitOps tool that its ownerReferences, labels and annotations name."""
        obj = self.pods[0] if self.is_equivalent and self.pods else self.obj
        entry = self.operator_entry
        if entry is not None and (controller_of(obj) or {}).get("kind") != entry.kind:
            # Some operators set no ownerReferences, and others one to a resource of their own that is seldom read.
            resource = {"apiVersion": f"{entry.group}/{entry.versions[0]}", "kind": entry.kind, "controller": True}
            references = [{**resource, "name": self.pod_labels[entry.name_label]}]
            obj = {**obj, "metadata": {**obj["metadata"], "ownerReferences": references}}
        return owner_of_object(obj, self.scope.evidence)


def audited_workloads(scope: "Scope") -> list[AuditedWorkload]:
    """Return the stateful workloads of a namespace, each with its application."""
    workloads = scope.model.workloads(partial(AuditedWorkload, scope))
    for application in applications_of([w for w in workloads if not w.problem]):
        peers = cast(tuple[AuditedWorkload, ...], application.workloads)
        for workload in peers:
            workload.application, workload.peers = application, peers
    return workloads


T = TypeVar("T")


class Scope:
    """One namespace. Each audit also has the scope "", without workloads, for objects that belong to no namespace."""

    def __init__(self, evidence: Evidence, namespace: str) -> None:
        self.evidence, self.namespace = evidence, namespace

    @property
    def is_live(self) -> bool:
        return self.evidence.is_live

    @property
    def now(self) -> Instant:
        """When the objects were read; 0 for manifests."""
        return self.evidence.now

    def list(self, resource: str) -> Sequence[Obj]:
        """Return the objects in this namespace; all if the resource is cluster-scoped. Never change them."""
        return self.evidence.objects.list(resource, self._namespace_of(resource))

    def get(self, resource: str, name: str) -> Obj | None:
        return self.evidence.get(resource, self._namespace_of(resource), name)

    def volume_of(self, claim: Obj | None) -> Obj | None:
        """Return the PersistentVolume that the PVC names; None if it names none, or that was not read."""
        return self.get(VOLUMES, field_at(claim, "spec").get("volumeName") or "")

    def was_read(self, resource: str) -> bool:
        """Whether an object that is not listed does not exist. Manifests are complete only for their namespaced objects."""
        if not self.is_live:
            return is_namespaced(resource)
        return self.evidence.was_read(resource, self._namespace_of(resource) or None)

    def unread(self, resource: str) -> Finding:
        """Return an unknown result because this resource was not read, with the reason and the next step."""
        if self.evidence.kind == "dump":
            return undecided(self.namespace, f"{resource}: {NOT_IN_DUMP}", DUMP_AGAIN)
        message = self.evidence.why_unread(resource) or "not read"
        can_i = kubectl("auth", "can-i", "list", resource, n=self._namespace_of(resource))
        return undecided(self.namespace, f"{resource}: {message}", Fix("", (can_i,) if message == "forbidden" else ()))

    def cached(self, key: str, compute: Callable[[], T]) -> T:
        """Return what `compute` returns. It runs once for a key in the whole audit, whichever namespace asks."""
        if key not in self.evidence.cache:
            self.evidence.cache[key] = compute()
        value: T = self.evidence.cache[key]
        return value

    def _namespace_of(self, resource: str) -> str:
        return self.namespace if is_namespaced(resource) else ""

    @cached_property
    def workloads(self) -> tuple[AuditedWorkload, ...]:
        """The StatefulSets (also at 0 replicas), equivalents of operator-managed pods, and stateful Deployments."""
        return tuple(audited_workloads(self)) if self.namespace else ()

    def selects(self, obj: Obj) -> bool:
        return self.evidence.selects is None or self.evidence.selects(obj)

    @cached_property
    def selected(self) -> tuple[AuditedWorkload, ...]:
        """The workloads that the user has asked about, each with its whole application: they share a quorum."""
        return tuple(w for w in self.workloads if any(self.selects(o) for peer in w.peers for o in peer.named_by))

    @property
    def stateful_sets(self) -> Iterator[AuditedWorkload]:
        """The selected workloads that are StatefulSet objects."""
        return (w for w in self.selected if w.is_stateful_set)

    @property
    def applications(self) -> Iterator[AuditedWorkload]:
        """The first workload of each selected application that has pods."""
        return (w for w in self.selected if w.application is not None and w.application.title == w.title)

    @property
    def single_servers(self) -> Iterator[AuditedWorkload]:
        """Those of `applications` whose outages are chosen: they have one member, and state no RTO."""
        return (w for w in self.applications if w.application and w.application.is_single and w.goals.rto is None)

    @property
    def with_data(self) -> Iterator[AuditedWorkload]:
        """Those of `applications` that keep data in volumes."""
        return (w for w in self.applications if w.keeps_data)

    def workload(self, ref: ObjectRef | None) -> AuditedWorkload | None:
        return self._by_ref.get(ref)

    @cached_property
    def _by_ref(self) -> dict[ObjectRef | None, AuditedWorkload]:
        """A custom resource maps to the first workload that is created from it."""
        made: dict[ObjectRef | None, AuditedWorkload]
        made = {w.translation.ref: w for w in reversed(self.workloads) if w.translation is not None}
        return {**made, **{w.ref: w for w in self.workloads}}

    @cached_property
    def model(self) -> Namespace:
        return namespace_in(self.evidence, self.namespace)


def scopes_of(given: Evidence) -> list[Scope]:
    """Return a scope for each namespace that is audited, then the one for the cluster."""
    objects = given.objects
    present = {namespace_of(o) for resource in objects.resources() for o in objects.list(resource)}
    return [Scope(given, namespace) for namespace in (*(given.namespaces or sorted(present - {""})), "")]


def diagnose_command(ref: ObjectRef) -> Command:
    return quorate("diagnose", ref.argument, n=ref.namespace)


def command_for(given: Evidence, namespace: str, *words: str) -> Command:
    """Return the command of Quorate with these words that reads the same manifests, or this namespace of the cluster."""
    if not given.is_live:
        return quorate(*words).followed_by(*given.source.split(" "))
    return quorate(*words, n=namespace, dump=given.kind == "dump" and given.source)
