"""Splits an environment into what is rehearsed together. The rest of a repository then costs no time, and refuses nothing."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from quorate.checks.resources import CLAIMS, CLASSES, DEPLOYMENTS, SETS, VOLUMES
from quorate.checks.scope import AuditedWorkload, Scope, scopes_of
from quorate.kube import Obj
from quorate.kube.claims import DEFAULT_CLASS, storage_class_name
from quorate.kube.objects import annotations_of, field_at, name_of
from quorate.kube.selectors import matches
from quorate.model.discovery import manifest_of
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.manifests import Manifest
from quorate.model.workload import as_rehearsed, named_claims, pod_labels
from quorate.sources.manifests.reader import evidence_of

NAMED_BY_PODS = {
    "serviceaccounts": "serviceAccountName",
    "priorityclasses.scheduling.k8s.io": "priorityClassName",
    "runtimeclasses.node.k8s.io": "runtimeClassName",
}
FOR_ALL_PODS = ("limitranges", "resourcequotas")


@dataclass(frozen=True, slots=True)
class Group:
    """Workloads that form an application, depend on each other, or share a PodDisruptionBudget or a PVC.

    refs        of the StatefulSets and Deployments, also those that an operator would make
    workloads   those of them that are complete enough to be understood
    manifests   what people have written for them
    """

    refs: tuple[ObjectRef, ...]
    workloads: tuple[AuditedWorkload, ...]
    manifests: tuple[Manifest, ...]


def groups_of(scope: Scope) -> Iterator[Group]:
    """Yield the groups of a namespace. A malformed StatefulSet is a group, too: the API server will say what is wrong."""
    by_tie: dict[object, list[AuditedWorkload]] = {}
    for workload in scope.workloads:
        ties = list(_ties(workload))
        joined = list(dict.fromkeys((*(other for tie in ties for other in by_tie.get(tie, ())), workload)))
        by_tie |= {tie: joined for member in joined for tie in _ties(member)}
    for workloads in {id(group): group for group in by_tie.values()}.values():
        objects = (obj for workload in workloads for obj in _objects_of(workload))
        refs = tuple(workload.ref for workload in workloads)
        yield Group(refs, tuple(workloads), _written(scope.evidence, dict.fromkeys(map(ObjectRef.of, objects)), refs))
    for ref in map(ObjectRef.of, scope.list(SETS) if scope.namespace else ()):
        if scope.workload(ref) is None:
            yield Group((ref,), (), _written(scope.evidence, [ref], ()))


def without_others(manifests: Sequence[Manifest], others: Collection[str]) -> list[Manifest]:
    """Return what the groups in the manifests need, except those whose workloads all have one of these labels: "StatefulSet/db"."""
    groups = (group for scope in scopes_of(evidence_of(manifests)) for group in groups_of(scope))
    kept = (m for group in groups if any(ref.label not in others for ref in group.refs) for m in group.manifests)
    return list({(m.source, ObjectRef.of(m.obj)): m for m in kept}.values())


def _ties(workload: AuditedWorkload) -> Iterator[object]:
    yield from (workload.written, *map(ObjectRef.of, workload.budgets))
    yield from ((CLAIMS, name) for name in named_claims(workload.obj))
    yield from (workload.application.title, *workload.application.stores) if workload.application else ()


def _objects_of(workload: AuditedWorkload) -> Iterator[Obj]:
    scope, translation = workload.scope, workload.translation
    yield from (workload.obj, *workload.budgets, *workload.context, *_companions(workload))
    yield from (m.obj for m in (translation.resource, *translation.related)) if translation else ()
    yield from (obj for resource in FOR_ALL_PODS for obj in scope.list(resource))
    # A PodDisruptionBudget or a Service of its name that misses its pods is to be corrected, not to be added.
    named = [(resource, workload.name) for resource in ("poddisruptionbudgets.policy", "services")]
    named += [(resource, workload.pod_spec.get(key) or "") for resource, key in NAMED_BY_PODS.items()]
    yield from filter(None, (scope.get(*pair) for pair in (*named, ("namespaces", scope.namespace))))
    claims = [claim for name in named_claims(workload.obj) if (claim := scope.get(CLAIMS, name))]
    classes = {storage_class_name(claim) for claim in (*claims, *workload.templates)}
    yield from claims
    yield from (c for c in scope.list(CLASSES) if name_of(c) in classes or DEFAULT_CLASS in annotations_of(c))
    yield from (volume for volume in scope.list(VOLUMES) if storage_class_name(volume) in classes)


def _companions(workload: AuditedWorkload) -> Iterator[Obj]:
    """Yield the Deployments beside which its pods must run, and those whose pods its PodDisruptionBudgets count."""
    terms = field_at(workload.pod_spec, "affinity", "podAffinity").get("requiredDuringSchedulingIgnoredDuringExecution")
    selectors = [term.get("labelSelector") for term in terms or ()] + [
        b["spec"].get("selector") for b in workload.budgets
    ]
    others = workload.scope.list(DEPLOYMENTS) if selectors else ()
    return (other for other in others if any(matches(selector, pod_labels(other)) for selector in selectors))


def _written(given: Evidence, refs: Collection[ObjectRef], stateful: Collection[ObjectRef]) -> tuple[Manifest, ...]:
    """What an operator makes has no manifest. Stateful Deployments are marked, as beside a StatefulSet not all are rehearsed."""
    return tuple(
        replace(manifest, obj=as_rehearsed(manifest.obj)) if ref in stateful and len(stateful) > 1 else manifest
        for ref in refs
        if (manifest := manifest_of(given, ref)) is not None
    )
