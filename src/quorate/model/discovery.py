"""Find the applications in evidence: in manifests, a dump or a cluster."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from typing import TypeVar

from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS
from quorate.kube.objects import controller_of, labels_of, metadata_of, name_of, spec_of
from quorate.kube.pod import config_references
from quorate.kube.selectors import Selector, SelectorIndex, matches, of_labels, selector
from quorate.model.application import Application, applications_of
from quorate.model.custom_resources import unknown_stateful
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef
from quorate.model.leaders import leaders_of, lock_holders
from quorate.model.manifests import Manifest, is_custom
from quorate.model.not_judged import Judged, NotJudged, Stateful
from quorate.model.operators.equivalent_sets import SETS_OF_OPERATORS, equivalent_sets
from quorate.model.operators.fixes import origin_of
from quorate.model.pod_owner import owner_of
from quorate.model.workload import RESOURCES, Workload, claims_of, namespace_of, with_template
from quorate.software.operator_entry import described_kinds

W = TypeVar("W", bound=Workload)

MAX_MEMBERS = 1000
"""A larger number is mostly a typo, and comparing that many members takes minutes."""


def application_of(evidence: Evidence, obj: Obj) -> Application | None:
    """Return the application of a StatefulSet, a Deployment or a pod; None if it has no members or is not stateful."""
    return namespace_in(evidence, namespace_of(obj)).application_of(obj)


def written_ref(evidence: Evidence, ref: ObjectRef) -> ObjectRef:
    """Return the custom resource from which an operator creates this object; else the object itself."""
    origin = origin_of(ref, evidence.translations)
    return origin[0].ref if origin else ref


def judged_workload(evidence: Evidence, ref: ObjectRef) -> Judged:
    """Return a workload of the evidence as reports name it."""
    ref = written_ref(evidence, ref)
    manifest = manifest_of(evidence, ref)
    chart = manifest.chart if manifest else None
    place = (chart and chart.place) or evidence.places.get(ref, "")
    return Judged(ref, place, chart.release if chart else "", evidence.environments)


def not_judged_workload(evidence: Evidence, ref: ObjectRef, reason: str, next_step: Fix) -> NotJudged:
    """Return the NotJudged entry for a workload or a whole Namespace."""
    workload = judged_workload(evidence, ref)
    name = "/".join(filter(None, workload.ref.data.values()))
    stateful: Stateful = "maybe" if ref.kind == "Namespace" else "yes"
    return NotJudged(name, workload.place, " ".join(reason.split()), next_step, stateful, evidence.environments)


def not_judged_in(evidence: Evidence) -> list[NotJudged]:
    """Return what no command can judge, as it was not read or is not understood."""
    has_custom = any(is_custom(manifest.obj) for manifest in evidence.manifests)
    unknown = unknown_stateful(evidence, described_kinds()) if has_custom else ()
    return [replace(entry, environments=evidence.environments) for entry in (*evidence.not_judged, *unknown)]


def manifest_of(evidence: Evidence, ref: ObjectRef) -> Manifest | None:
    """Return the manifest of an object as it was written."""
    if "manifests" not in evidence.cache:
        evidence.cache["manifests"] = {
            (m.obj["kind"], m.obj["metadata"].get("name"), str(m.obj["metadata"].get("namespace") or ""), m.source): m
            for m in evidence.manifests
        }
    found = (
        evidence.cache["manifests"].get((ref.kind, ref.name, n, evidence.places.get(ref))) for n in (ref.namespace, "")
    )
    return next(filter(None, found), None)


def namespace_in(evidence: Evidence, name: str) -> "Namespace":
    """Return the Namespace with this name. Its results are cached with the evidence."""
    namespaces: dict[str, Namespace] = evidence.cache.setdefault("namespaces", {})
    return namespaces.get(name) or namespaces.setdefault(name, Namespace(evidence, name))


class Namespace:
    """The stateful workloads of one namespace, with the objects that belong to them."""

    def __init__(self, evidence: Evidence, name: str) -> None:
        self.evidence, self.name = evidence, name
        self._alone: dict[tuple[str, str], Application | None] = {}

    def workloads(self, create: Callable[[Obj], W]) -> list[W]:
        """Return the StatefulSets (also at 0 replicas), equivalents of operator-managed pods, and stateful Deployments."""
        sets = [obj for obj in self._list(RESOURCES["StatefulSet"]) if _is_complete(obj)]
        sources = [o for r in ("pods", "persistentvolumeclaims", *SETS_OF_OPERATORS) for o in self._list(r)]
        found = [self._observed(create(obj)) for obj in sets]
        found += [self._observed(create(o), True) for o in equivalent_sets(sources, sets) if _is_complete(o)]
        names = {w.name for w in found}  # reports name workloads without their kind
        for obj in self._list(RESOURCES["Deployment"]):
            if _is_complete(obj) and name_of(obj) not in names:
                found += self._if_stateful(create(obj))
        return [w for w in found if w.replicas <= MAX_MEMBERS]

    @cached_property
    def applications(self) -> list[Application]:
        return applications_of(self.workloads(Workload))

    def application_of(self, obj: Obj) -> Application | None:
        if obj["kind"] == "Pod":
            if (owner := self._workload_of_pod(obj)) is None:
                is_operated = (controller_of(obj) or {}).get("kind") not in (None, "ReplicaSet", "DaemonSet", "Job")
                return self._by_pod.get(name_of(obj)) if is_operated else None
            obj = owner
        key = obj["kind"], name_of(obj)
        if key not in self._alone:
            self._alone[key] = self._application_of_workload(obj) if key[0] in RESOURCES else None
        return self._alone[key]

    def _application_of_workload(self, obj: Obj) -> Application | None:
        workload = Workload(with_template(obj, self.evidence.owned("pods", obj)))
        found = [self._observed(workload)] if workload.kind == "StatefulSet" else self._if_stateful(workload)
        if not found or not 0 < workload.replicas <= MAX_MEMBERS:
            return None
        # Only known software has members in other workloads, and checking all of them is slow.
        known = self._by_workload.get((workload.kind, workload.name)) if workload.own.software.known else None
        return known or Application(found)

    @cached_property
    def _by_workload(self) -> dict[tuple[str, str], Application]:
        return {(w.kind, w.name): a for a in self.applications for w in a.workloads}

    @cached_property
    def _by_pod(self) -> dict[str, Application]:
        return {name_of(pod): a for a in self.applications for w in a.workloads for pod in w.pods}

    def _workload_of_pod(self, pod: Obj) -> Obj | None:
        owner = owner_of(pod)
        return self.evidence.get(RESOURCES[owner.kind], self.name, owner.name) if owner.kind in RESOURCES else None

    def _if_stateful(self, deployment: W) -> list[W]:
        """A single pod with a PVC is stateful whatever its software, e.g. a web application with uploads."""
        deployment.context = self._context(deployment)
        is_stateful = (deployment.replicas == 1 and deployment.shared_claim) or deployment.is_stateful
        return [self._observed(deployment)] if is_stateful else []

    def _observed(self, workload: W, is_equivalent: bool = False) -> W:
        """Add what the evidence says about the workload."""
        workload.context, workload.is_equivalent = workload.context or self._context(workload), is_equivalent
        workload.budgets = self.budget_index.matching(workload.pod_labels)
        workload.neighbours = self._neighbours
        if not self.evidence.is_live:
            return workload
        workload.is_live, workload.pods_read = True, self.evidence.was_read("pods", self.name)
        workload.pods = pods = self._pods_of(workload)
        by_pods = (b for pod in pods for b in self.budget_index.matching(labels_of(pod)))
        workload.role_budgets = list({id(b): b for b in by_pods if b not in workload.budgets}.values())
        if workload.kind == "StatefulSet":
            members = {o: workload.pods_by_member.get(workload.pod_name(o)) for o in workload.ordinals[:MAX_MEMBERS]}
            names = {o: name_of(pod) if pod else workload.pod_name(o) for o, pod in members.items()}
            workload.leaders = leaders_of(names, pods, self._lock_holders)
        if is_equivalent:
            is_own = re.compile(rf"(?:^|-){re.escape(workload.name)}-\d+$").search
            workload.unclaimed = [name for name in self._unused_claims if is_own(name)]
        return workload

    @cached_property
    def _neighbours(self) -> Sequence[Obj]:
        return [o for resource in ("jobs.batch", RESOURCES["Deployment"], "configmaps") for o in self._list(resource)]

    def _pods_of(self, workload: Workload) -> Sequence[Obj]:
        if workload.is_stateful_set:
            return self.evidence.owned("pods", workload.obj)
        named = (pod for pod in self._list("pods") if name_of(pod).startswith(f"{workload.name}-"))
        return [pod for pod in named if matches(workload.obj["spec"].get("selector"), pod["metadata"].get("labels"))]

    def _context(self, workload: Workload) -> list[Obj]:
        """Return its Services, and the ConfigMaps and Secrets to which its template refers, as far as they were read."""
        names = [("services", workload.obj["spec"].get("serviceName") or "")]
        names += [(f"{kind.lower()}s", name) for kind, name, _, _ in config_references(workload.pod_spec)]
        named = (self.evidence.get(resource, self.name, name) for resource, name in names)
        return list({id(o): o for o in (*self.service_index.matching(workload.pod_labels), *named) if o}.values())

    def _list(self, resource: str) -> Sequence[Obj]:
        return self.evidence.list(resource, self.name)

    @cached_property
    def _lock_holders(self) -> list[tuple[str, set[str]]]:
        return list(lock_holders(self._list, self.evidence.now))

    @cached_property
    def _unused_claims(self) -> list[str]:
        used = {name for pod in self._list("pods") for name in claims_of(pod)}
        return [name for claim in self._list("persistentvolumeclaims") if (name := name_of(claim)) not in used]

    @cached_property
    def budget_index(self) -> SelectorIndex:
        return SelectorIndex(_with_selectors(self._list(BUDGETS)))

    @cached_property
    def service_index(self) -> SelectorIndex:
        selectors = ((spec_of(s).get("selector"), s) for s in self._list("services"))
        return SelectorIndex((of_labels(labels), service) for labels, service in selectors if labels)


def _with_selectors(budgets: Iterable[Obj]) -> Iterator[tuple[Selector, Obj]]:
    for budget in budgets:
        with suppress(KeyError, ValueError):  # the check "schema" reports invalid selectors
            yield selector(spec_of(budget).get("selector")), budget


def _is_complete(obj: Obj) -> bool:
    """Whether it has the required fields that checks rely on. The check "schema" reports the rest."""
    spec = spec_of(obj)
    containers = ((spec.get("template") or {}).get("spec") or {}).get("containers")
    has_names = all(metadata_of(t).get("name") and t.get("spec") for t in spec.get("volumeClaimTemplates") or ())
    return bool(spec.get("selector") and containers and has_names)
