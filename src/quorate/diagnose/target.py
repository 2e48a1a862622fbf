"""Find the objects to diagnose for "sts/kafka", "pod kafka-0", "svc/web", a node or a custom resource."""

from collections.abc import Iterable
from dataclasses import replace

from quorate.diagnose.graph import concerned_objects
from quorate.diagnose.kind_names import CRDS, custom_resource, custom_resources
from quorate.diagnose.network.calls import callers_of
from quorate.diagnose.selection import unique
from quorate.diagnose.workload import ALONE, KINDS, OTHERS, claim_owner, has_succeeded_since, workload_of
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, name_of, namespace_of, status_of, uid_of
from quorate.kube.pod import is_terminating
from quorate.kube.stateful_sets import RECORD_PREFIX
from quorate.kube.suggestions import nearest
from quorate.model.evidence import Evidence, remembered
from quorate.model.status.unfinished import recorded_in, unfinished_changes
from quorate.model.target import Target, TargetError, built_in_names, unknown_kind


class UnreadTargetError(TargetError):
    """The target may exist, but the server did not list its kind."""


class AmbiguousTargetError(TargetError):
    """Several objects have the name. `choices` are targets that each name one of them."""

    def __init__(self, name: str, choices: "tuple[Target, ...]") -> None:
        options = ", ".join(f"{c.label}{f' -n {c.namespace}' if c.namespace else ''}" for c in choices)
        super().__init__(f"several objects are named {name}: choose one ({options})")
        self.name, self.choices = name, choices


def resolve(evidence: Evidence, target: Target) -> list[Obj]:
    """Return the objects to diagnose for a target: it or its workload, then the workloads that it concerns. Raises TargetError."""
    if records := _records_of_deleted_set(evidence, target):
        return records
    target = identify(evidence, target)
    inside = everything(evidence, target.name) if target.kind == "Namespace" else []
    if inside and evidence.get("namespaces", "", target.name) is None:
        return inside  # a dump of a namespace mostly lacks the namespace itself
    obj = _find(evidence, target)
    match target.kind:
        case "Pod" | "ReplicaSet" | "Job":
            return [workload_of(evidence, obj)]
        case "PersistentVolumeClaim":
            return [claim_owner(evidence, obj)]
        case "Node":
            concerned = concerned_objects(evidence, obj)
            return unique([obj, *concerned]) if recorded_in(obj) else concerned
        case "Namespace":
            return unique([obj, *inside])
        case "Service":
            # A healthy Service is still unreachable for clients that use another port.
            ports = {None, *(p.get("port") for p in obj["spec"].get("ports") or ())}
            astray = [
                w
                for w, call in callers_of(evidence, obj)
                if call.port not in ports and obj["spec"].get("clusterIP") != "None"
            ]
            return unique([obj, *concerned_objects(evidence, obj), *astray])
        case _:
            return [obj, *concerned_objects(evidence, obj)]


def identify(evidence: Evidence, target: Target) -> Target:
    """Return the target with its kind. Raises AmbiguousTargetError if several workloads have the name, and TargetError if nothing has."""
    if target.kind:
        return target if target.resource else _of_custom_kind(evidence, target)
    if _records_of_deleted_set(evidence, target):
        return replace(target, kind="StatefulSet")
    custom = [Target(evidence.list(r)[0]["kind"], "", None, r) for r in custom_resources(evidence)]
    kinds = (*ALONE, "Node", "PodDisruptionBudget", *(k for k in OTHERS if k != "Namespace"))
    for choices in (
        [Target(k, "") for k in WORKLOADS],
        [*(Target(k, "") for k in kinds), *custom],
        [Target("Namespace", "")],
    ):
        found = [
            replace(choice, name=target.name, namespace=o["metadata"].get("namespace"))
            for choice in choices
            for o in evidence.list(choice.resource)
            if name_of(o) == target.name and _is_in(o, target.namespace)
        ]
        if len(found) > 1 and found[0].kind not in WORKLOADS:
            # A PVC, a Service and a PDB of one name mostly concern the same workload.
            concerned = {frozenset(uid_of(o) for o in resolve(evidence, t) if o["kind"] in WORKLOADS) for t in found}
            found = found[:1] if len(concerned) == 1 and concerned != {frozenset()} else found
        if len(found) == 1:
            return found[0]
        if found:
            raise AmbiguousTargetError(target.name, tuple(found))
    raise _unknown_name(evidence, target)


def _records(evidence: Evidence, namespace: str | None) -> list[Obj]:
    """Return the ConfigMaps and Nodes that record an unfinished change for which no StatefulSet stands."""
    records = []
    for change in unfinished_changes(evidence, namespace):
        target = change.target
        has_set = target.kind == "StatefulSet" and evidence.get(target.resource, target.namespace, target.name)
        if not has_set and namespace in (None, change.record.namespace):
            records.append(evidence.get(change.record.resource, change.record.namespace, change.record.name))
    return [*filter(None, records)]


def _records_of_deleted_set(evidence: Evidence, target: Target) -> list[Obj]:
    if target.kind not in ("", "StatefulSet"):
        return []
    return [obj for obj in _records(evidence, target.namespace) if name_of(obj) == RECORD_PREFIX + target.name]


def _of_custom_kind(evidence: Evidence, target: Target) -> Target:
    found = custom_resource(evidence, target.kind)
    if found is None:
        raise TargetError(unknown_kind(target.kind))
    return replace(target, kind=found[0], custom=found[1])


def _unknown_name(evidence: Evidence, target: Target) -> TargetError:
    where = f" in namespace {target.namespace}" if target.namespace is not None else ""
    kind = built_in_names().get(target.name.lower())
    if kind is not None:
        names = sorted({name_of(o) for o in evidence.list(Target(kind, "").resource, target.namespace)})
        example = names[0] if names else "NAME"
        return TargetError(f"specify the {kind}'s name, e.g. {target.name}/{example}")
    known = [o for resource in KINDS.values() for o in evidence.list(resource)]
    elsewhere = [o for o in known if name_of(o) == target.name]
    if elsewhere:
        return TargetError(f"nothing is named {target.name}{where}; {_offer(elsewhere)}")
    here = [o for o in known if target.namespace in (None, o["metadata"].get("namespace"))]
    hint = _did_you_mean(target.name, here)
    unread = {u.resource: u.message for u in evidence.unread if not evidence.was_read(u.resource, target.namespace)}
    kinds = [resource for resource in WORKLOADS.values() if resource in unread]
    if kinds:
        reason = unread[kinds[0]]
        message = f"{target.name} was not found{where}{hint}: listing {', '.join(kinds)} there: {reason}"
        return UnreadTargetError(f"{message}{hint_for(reason)}")
    check_namespace(evidence, target.namespace)
    return TargetError(f"nothing that can be diagnosed is named {target.name}{where}{hint}")


def check_namespace(evidence: Evidence, name: str | None) -> None:
    """Raise TargetError if it is known that there is no such namespace."""
    if name and evidence.was_read("namespaces") and evidence.get("namespaces", "", name) is None:
        raise TargetError(f"there is no namespace {name}{_did_you_mean(name, evidence.list('namespaces'))}")


def _did_you_mean(name: str, objects: Iterable[Obj]) -> str:
    suggestions = nearest(name, map(name_of, objects), 3)
    return f" (did you mean {', '.join(suggestions)}?)" if suggestions else ""


def _offer(objects: Iterable[Obj]) -> str:
    """Say where objects of the wanted name are."""
    found = [f"{o['kind'].lower()}/{name_of(o)} -n {namespace_of(o)}" for o in objects]
    return f"there is {' and '.join(found[:3])}"


def _find(evidence: Evidence, target: Target) -> Obj:
    named = [o for o in evidence.list(target.resource) if name_of(o) == target.name]
    found = named
    if target.namespace is not None and not target.is_cluster_scoped:
        found = [o for o in named if o["metadata"].get("namespace") in (None, target.namespace)][:1]
    if len(found) > 1:
        spaces = ", ".join(sorted(map(namespace_of, found)))
        raise TargetError(f"there are several {target.kind.lower()}s {target.name}: choose one with -n ({spaces})")
    if not found:
        raise _missing(evidence, target, named)
    return found[0]


def _missing(evidence: Evidence, target: Target, named: list[Obj]) -> TargetError:
    where = f" in namespace {target.namespace}" if target.namespace is not None and not target.is_cluster_scoped else ""
    what = f"{target.kind.lower()} {target.name}"
    if not evidence.was_read(target.resource, target.namespace):
        message = f"{what} was not found{where}"
        if reason := next((u.message for u in evidence.unread if u.resource == target.resource), ""):
            return UnreadTargetError(f"{message}: listing {target.resource} there: {reason}{hint_for(reason)}")
        return TargetError(f"{message}: the data that was read has no {target.resource}")
    if named:
        return TargetError(f"no {what}{where}; {_offer(named)}")
    check_namespace(evidence, target.name if target.kind == "Namespace" else target.namespace)
    here = [o for o in evidence.list(target.resource) if _is_in(o, target.namespace)]
    other = next((o for o in workloads(evidence, target.namespace) if name_of(o) == target.name), None)
    hint = f"; there is {other['kind'].lower()}/{target.name}" if other else "" if here else f"; there are none{where}"
    return TargetError(f"no {what}{where}{_did_you_mean(target.name, here) or hint}")


def _is_in(obj: Obj, namespace: str | None) -> bool:
    return namespace in (None, obj["metadata"].get("namespace", namespace))


def hint_for(message: str) -> str:
    """Return a hint for a read error; "" if there is none."""
    return ' (ask for the role "view", or use another --context or -n)' if message == "forbidden" else ""


def workloads(evidence: Evidence, namespace: str | None = None) -> list[Obj]:
    """Return everything to diagnose in a namespace: workloads, and pods and pending PVCs without a known workload."""
    return list(_workloads(evidence, namespace))


@remembered
def _workloads(evidence: Evidence, namespace: str | None) -> list[Obj]:
    out: list[Obj] = []
    for kind, resource in WORKLOADS.items():
        for obj in evidence.list(resource, namespace):
            if kind in ("ReplicaSet", "Job") and workload_of(evidence, obj) is not obj:
                continue
            if kind != "Job" or not has_succeeded_since(evidence, obj):
                out.append(obj)
    # This includes pods whose controller was not read or is a custom resource.
    out += [pod for pod in evidence.list("pods", namespace) if workload_of(evidence, pod) is pod]
    unbound = (c for c in evidence.list("persistentvolumeclaims", namespace) if status_of(c).get("phase") != "Bound")
    return out + [claim for claim in unbound if claim_owner(evidence, claim) is claim]


def others(evidence: Evidence, namespace: str | None = None) -> list[Obj]:
    """Return the objects without pods of their own to diagnose in a namespace, and the namespace itself, or in the cluster."""
    out: list[Obj] = []
    for resource in (*OTHERS.values(), *custom_resources(evidence)):
        for obj in evidence.list(resource, None if resource == "namespaces" else namespace):
            # A bound volume is diagnosed with the workload that uses it, and there are as many as pods.
            is_bound = resource == "persistentvolumes" and status_of(obj).get("phase") in ("Bound", "Available")
            if not is_bound and (resource != "namespaces" or namespace in (None, name_of(obj))):
                out.append(obj)
    # A kind of object only matters if it cannot be deleted.
    definitions = evidence.list(CRDS) if namespace is None else ()
    return out + [d for d in definitions if is_terminating(d)]


def everything(evidence: Evidence, namespace: str | None = None) -> list[Obj]:
    """Return all objects to diagnose. Nodes and PDBs are diagnosed with the workloads that they concern, unless there are none."""
    found = [*workloads(evidence, namespace), *others(evidence, namespace), *_records(evidence, namespace)]
    nodes = evidence.list("nodes") if namespace is None else ()
    return found or [*nodes, *evidence.list("poddisruptionbudgets.policy", namespace)]
