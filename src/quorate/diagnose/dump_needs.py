"""Which part of a dump a diagnosis of single workloads needs. Reading the rest would take most of the time."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.diagnose import reading
from quorate.diagnose.case import Case
from quorate.diagnose.connections.addresses import addresses_in
from quorate.diagnose.connections.calls import calls_of
from quorate.diagnose.connections.complaints import complaints_of
from quorate.diagnose.connections.listening import servers_of
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.target import Target
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.network_policies import POLICIES
from quorate.kube.owners import controller_of
from quorate.model.evidence import Evidence

Obj = dict[str, Any]

KINDS_WITH_NAMED_DEPENDENTS = ("StatefulSet", "Deployment", "DaemonSet", "ReplicaSet", "Job", "Pod")
"""Kinds whose dependent objects have names that begin with the owner's name."""
UNEXPLAINED_STAGES = frozenset({"unscheduled", "image", "unready", "crashing"})
"""Stages of a pod that other pods of the namespace may explain."""


def can_be_read_by_name(targets: Sequence[Target]) -> bool:
    """Whether names tell which objects belong to the targets."""
    return bool(targets) and all(t.kind in KINDS_WITH_NAMED_DEPENDENTS for t in targets)


def has_known_names(targets: Sequence[Target]) -> bool:
    """Whether the targets themselves tell the namespaces and names to read; if not, `locate` finds them."""
    return all(t.namespace for t in targets) and not any(t.kind in ("Pod", "ReplicaSet", "Job") for t in targets)


def locate(targets: Sequence[Target], objects: Iterable[Obj]) -> tuple[frozenset[str], frozenset[str]]:
    """Return the namespaces of the targets, and the names that their objects contain.

    `objects` are the pods and the objects of the targets' kinds whose names contain those of the targets.
    """
    namespaces = {t.namespace for t in targets if t.namespace}
    names = {t.name for t in targets}
    for obj in objects:
        ref, meta = controller_of(obj), obj["metadata"]
        for target in targets:
            is_target = obj.get("kind") == target.kind and meta["name"] == target.name
            if is_target and ref is not None:
                # A Deployment's pod is controlled by a ReplicaSet, whose name is the Deployment's with a hash.
                names.add(ref["name"].rpartition("-")[0] if ref.get("kind") == "ReplicaSet" else ref["name"])
            if is_target or (ref is not None and (ref.get("kind"), ref.get("name")) == (target.kind, target.name)):
                namespaces.add(meta.get("namespace", ""))
    return frozenset(namespaces), frozenset(n for n in names if n)


@dataclass(frozen=True, slots=True)
class FurtherNeeds:
    """names       further names that objects may contain
    whole       resources of which every object in the namespaces is needed
    everywhere  resources that are needed from all namespaces
    """

    names: frozenset[str]
    whole: frozenset[str]
    everywhere: frozenset[str]


def _servers(case: Case) -> Iterator[str]:
    """Yield the names of the workloads that it calls: the cause of its problem may lie there."""
    for call in calls_of(case.evidence, case.obj):
        yield from (s["metadata"]["name"] for s in (servers_of(case.evidence, call.service) if call.service else ()))


_IN_NAMESPACE = lazy_regex(r"[a-z][\w-]*\.(?!(?:com|org|net|io|dev|local|internal|lan)$)[a-z][\w-]*")
"""A name that may be SERVICE.NAMESPACE: only that namespace tells."""
OF_SERVERS = ("services", "pods", "deployments.apps", "replicasets.apps", "statefulsets.apps", POLICIES)


def _of_other_namespaces(case: Case) -> tuple[str, ...]:
    """Return what is needed of other namespaces if a workload in trouble calls a server there, or misses one that may be there."""
    if not case.template or not (case.unhealthy_pods or complaints_of(case.evidence, case.obj)):
        return ()
    calls = calls_of(case.evidence, case.obj)
    unknown = [c for c in calls if c.name and c.service is None]
    hosts = {a.host for a in addresses_in(settings_of(case.evidence, case.obj))} - {c.host for c in calls}
    if any(c.namespace != case.namespace for c in unknown) or any(map(_IN_NAMESPACE.fullmatch, hosts)):
        return OF_SERVERS
    return ("services",) if unknown else ()


def _has_unplaced(evidence: Evidence) -> bool:
    """Whether a claim lacks its volume, or a pod its node: the volumes of others may be the reason."""
    phases = ((c.get("status") or {}).get("phase") for c in evidence.list("persistentvolumeclaims"))
    return any(p != "Bound" for p in phases) or not all(p["spec"].get("nodeName") for p in evidence.list("pods"))


def further_needs(names: frozenset[str], cases: Sequence[Case]) -> FurtherNeeds:
    """Return what the state of the cases calls for, after the objects with these names were read."""
    everywhere = {w.resource for w in reading.further_requests(cases) if w.scope == "everywhere"}
    everywhere |= {resource for case in cases for resource in _of_other_namespaces(case)}
    whole = {"pods"} if any(p.stage in UNEXPLAINED_STAGES for c in cases for p in c.pods) else set()
    if cases and _has_unplaced(cases[0].evidence):
        whole.add("persistentvolumes")
    # A claim need not be named after the workload whose pods mount it.
    others = {c["metadata"]["name"] for case in cases for c in case.claims}
    others |= {
        n for case in cases if case.unhealthy_pods or complaints_of(case.evidence, case.obj) for n in _servers(case)
    }
    return FurtherNeeds(
        frozenset(c for c in others if not any(n in c for n in names)), frozenset(whole), frozenset(everywhere)
    )
