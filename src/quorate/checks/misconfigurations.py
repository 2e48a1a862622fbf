"""Misconfigurations that are both an audit check and a diagnosis cause.

The function named after an id returns the fix if the objects have the problem, else None. The check calls it for every
stateful workload and simulates the harm; the cause calls it for a symptom. It works on single objects, also incomplete
ones from pasted text, and loads no simulator. The constants are JSON merge patches.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from quorate.checks.budgets.selection import Budget, counted, one_at_a_time, with_selector
from quorate.checks.finalizers import BUILT_IN, FinalizerOwner, finalizer_owner
from quorate.checks.network.names import selector_for, set_immutable
from quorate.checks.resources import CLASSES, SERVICES, SETS, VOLUMES
from quorate.checks.scope import Scope
from quorate.kube import Obj
from quorate.kube.budgets import allowed_evictions
from quorate.kube.claims import DEFAULT_CLASS, PROVISIONED_BY, annotation, default_class, has_class, storage_class_name
from quorate.kube.objects import (
    containers_in,
    field_at,
    finalizers_of,
    hash_label,
    is_terminating,
    labels_of,
    name_of,
    spec_of,
)
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches, selector
from quorate.kube.stateful_sets import is_on_delete, ordinals, partition_of
from quorate.kube.suggestions import nearest
from quorate.model.application import Application
from quorate.model.command import get, placeholder, quorate
from quorate.model.discovery import application_of
from quorate.model.evidence import Evidence
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import (
    Create,
    Delete,
    Edit,
    Fix,
    Manual,
    ObjectRef,
    Patch,
    Wait,
    create_service,
    edit,
    set_annotations,
)
from quorate.model.gate import needs_answers
from quorate.model.leaders import has_leading_label
from quorate.model.status.calls import status_section
from quorate.model.wording import join_words
from quorate.model.workload import pod_labels

# -- PodDisruptionBudgets

ALWAYS_ALLOW = {"spec": {"unhealthyPodEvictionPolicy": "AlwaysAllow"}}


def budget_blocks(budget: Obj, pods: int) -> Fix | None:
    """A PDB allows no eviction of this many pods, even when all are ready."""
    if not pods or allowed_evictions(budget, pods):
        return None
    return Fix("set maxUnavailable: 1", (one_at_a_time(budget),))


@dataclass(frozen=True, slots=True)
class Overlap:
    """PDBs that select the same pods. `kept` keeps them; `subject` is the first that must exclude them."""

    budgets: Sequence[Budget]
    kept: Budget
    subject: ObjectRef
    narrowed: Sequence[Edit]
    fix: Fix


def budgets_overlap(
    scope: Scope, labels: Mapping[str, str], peers: set[ObjectRef], is_partial: bool = False
) -> Overlap | None:
    """Several PDBs select the pods with these labels. `peers` are the workloads of their application.

    `is_partial`: the PDBs may count pods whose workloads were not read.
    """
    selecting = set(map(id, scope.model.budget_index.matching(labels)))
    budgets = [budget for budget in counted(scope) if id(budget.obj) in selecting] if len(selecting) > 1 else []
    if len(budgets) < 2:
        return None
    kept, *others = sorted(budgets, key=lambda budget: _unsuitability(budget, peers))
    changes = [_narrowed(other, kept, is_partial) for other in others]
    narrowed = [change for change in changes if change is not None]
    deleted = [other.ref for other, change in zip(others, changes, strict=True) if change is None]
    steps = [f"exclude them from PDB {c.ref.name}" for c in narrowed]
    steps += [f"delete PDB {ref.name}" for ref in deleted]
    is_written = not deleted and not any(other.is_of_operator for other in others)
    fix = Fix(
        f"keep PDB {kept.ref.name} for these pods, and {join_words(steps)}",
        tuple(narrowed) if is_written else tuple(Delete(ref) for ref in deleted if scope.is_live),
        risk=""
        if is_written
        else "make the change at the source of the PDBs: a chart or an operator would recreate them",
    )
    return Overlap(budgets, kept, others[0].ref, narrowed, fix)


def _unsuitability(budget: Budget, peers: set[ObjectRef]) -> tuple[int, ...]:
    """The best PDB was written for the application, counts all its members and no other pods, and allows few evictions."""
    selected = {group.ref for group in budget.groups}
    terms = len(selector(budget.obj["spec"].get("selector")).requirements)
    fit = len(peers - selected), len(selected - peers)
    return not budget.is_of_operator, not terms, *fit, not budget.allowed, budget.allowed, -terms


def _narrowed(wide: Budget, kept: Budget, is_partial: bool) -> Edit | None:
    """Exclude the pods of `kept` from `wide` by a label; None if it has no other pods, or no label distinguishes them."""
    own, common = (field_at(budget.obj, "spec", "selector", "matchLabels") for budget in (kept, wide))
    if is_partial:
        # With several further labels, or expressions, pods that have only some of them would be left without any PDB.
        further = [(key, [value]) for key, value in own.items() if key not in common]
        is_exact = len(further) == 1 and not field_at(kept.obj, "spec", "selector").get("matchExpressions")
        return Patch.between(wide.obj, _leaving_out(wide.obj, *further[0])) if is_exact else None
    shared = [group for group in wide.groups if group in kept.groups]
    rest = [group for group in wide.groups if group not in kept.groups]
    # The labels of a selector do not change with the version.
    for key in own | dict(shared[0].labels) if shared and rest else ():
        budget = _leaving_out(wide.obj, key, {group.labels.get(key, "") for group in shared})
        if all(matches(budget["spec"]["selector"], group.labels) == (group in rest) for group in wide.groups):
            blocks = not allowed_evictions(budget, sum(group.replicas for group in rest))
            return Patch.between(wide.obj, one_at_a_time(budget).new if blocks else budget)
    return None


def _leaving_out(budget: Obj, key: str, values: Iterable[str]) -> Obj:
    present = field_at(budget, "spec", "selector").get("matchExpressions") or ()
    terms = [*present, {"key": key, "operator": "NotIn", "values": sorted(values)}]
    return apply_merge_patch(budget, {"spec": {"selector": {"matchExpressions": terms}}})


# -- Services

PUBLISH = {"spec": {"publishNotReadyAddresses": True}}
PARALLEL = {"spec": {"podManagementPolicy": "Parallel"}}
ROLE_KEY = lazy_regex(r"(?i)(?:role|active|leader|primary|master|state|status|ready|serving)$")
ROLES = frozenset({"master", "primary", "leader", "active", "replica", "slave", "secondary", "standby", "follower"})


def is_headless(service: Obj) -> bool:
    return spec_of(service).get("clusterIP") == "None"


def _governing(scope: Scope, workload: Obj) -> tuple[str, Obj | None]:
    """Return the serviceName of a StatefulSet and that Service; "" and None for other objects."""
    name = (workload["kind"] == "StatefulSet" and workload["spec"].get("serviceName")) or ""
    return name, scope.get(SERVICES, name) if name else None


def bootstrap_deadlock(scope: Scope, stateful_set: Obj) -> Fix | None:
    """Members need each other to become ready, but are created, or get DNS records, only after one is ready."""
    (name, service), changes, risk = _governing(scope, stateful_set), {}, ""
    if name and not (service and service["spec"].get("publishNotReadyAddresses")):
        change = edit(service, PUBLISH) if service else Patch(ObjectRef("Service", scope.namespace, name), PUBLISH)
        changes[f"publishNotReadyAddresses: true on Service {name}"] = change
        risk = f"clients of Service {name} then also reach pods that are not ready: give them a separate Service"
    if is_ordered := stateful_set["spec"].get("podManagementPolicy") != "Parallel":
        changes["podManagementPolicy: Parallel"] = set_immutable(scope, stateful_set, "podManagementPolicy", "Parallel")
    immutable = "spec.podManagementPolicy" if is_ordered else ""
    return Fix(f"set {', and '.join(changes)}", (*changes.values(),), risk, immutable=immutable) if changes else None


def headless_service_missing(scope: Scope, workload: Obj) -> Fix | None:
    """The Service that spec.serviceName names does not exist. The new one selects all StatefulSets that name it."""
    name, service = _governing(scope, workload)
    if not name or service is not None or not scope.was_read(SERVICES):
        return None
    sharing = [pod_labels(s) for s in scope.list(SETS) if spec_of(s).get("serviceName") == name and ordinals(s)]
    shared = {k: v for k, v in pod_labels(workload).items() if all(labels.get(k) == v for labels in sharing)}
    labels = shared if len(sharing) > 1 else selector_for(scope, workload)
    new = headless_service(scope.namespace, name, labels, field_at(workload, "spec", "template", "spec"))
    return Fix(f"create the headless Service {name}", (new,) if labels else ())


def service_not_headless(scope: Scope, workload: Obj) -> Fix | None:
    """The governing Service resolves to a cluster IP. Without a selector, something else writes its endpoints.

    The fix keeps the names: a cluster does not recognize members that return under other names.
    """
    name, service = _governing(scope, workload)
    spec = spec_of(service or {})
    if service is None or is_headless(service) or not spec.get("selector") or spec.get("type") == "ExternalName":
        return None
    if obstacle := _why_not_headless(service, field_at(workload, "spec", "template", "spec")):
        return Fix(f"move its clients to a second Service, then recreate {name} with clusterIP: None", risk=obstacle)
    patch = {"spec": {"clusterIP": "None", "clusterIPs": None}}
    change = replace(edit(service, patch), recreate="cascade")
    # A dump may lack clusterIPs. With them the new Service would be rejected, after the old one is gone.
    return Fix(
        f"make Service {name} headless",
        (replace(change, body=patch) if scope.is_live else change,),
        risk="the Service is deleted and recreated: its clients lose their connections, then connect to the pods directly",
        immutable="spec.clusterIP",
    )


def service_selector_mismatch(scope: Scope, service: Obj, workload: Obj, ignored: Collection[str] = ()) -> Fix | None:
    """A Service that is meant for a workload, or a pod, does not select its pods. The keys in `ignored` stay as they are."""
    given = spec_of(service).get("selector") or {}
    labels = labels_of(workload) if workload["kind"] == "Pod" else pod_labels(workload)
    wrong = {key: value for key, value in given.items() if key not in ignored and labels.get(key) != value}
    if not labels or not wrong or any(_is_role(key, value, key not in labels) for key, value in wrong.items()):
        return None
    right = selector_for(scope, workload) | {key: value for key, value in given.items() if key in ignored}
    change = Patch.between(service, with_selector(service, right))
    return Fix(f"set the selector to {labels_text(right)}", (change,))


def _is_role(key: str, value: str, is_new: bool) -> bool:
    """Whether it is a label that the software, or a sidecar, sets on some pods at run time."""
    is_role = value in ROLES
    return (is_new and is_role) or bool(ROLE_KEY.search(key) and (is_new or is_role or value in ("true", "false")))


def labels_text(labels: Mapping[str, str]) -> str:
    return ",".join(f"{key}={value}" for key, value in labels.items())


def _why_not_headless(service: Obj, pod_spec: Obj) -> str:
    """Return why a Service for these pods must not be re-created without its cluster IP; "" if it may."""
    if (kind := service["spec"].get("type") or "ClusterIP") != "ClusterIP":
        return f"a Service of type {kind} cannot be headless"
    numbers = {port.get("name"): port.get("containerPort") for port in _ports(pod_spec)}
    targets = ((port["port"], port.get("targetPort") or port["port"]) for port in service["spec"].get("ports") or ())
    return (
        "a headless Service does not map port to targetPort"
        if any(port != numbers.get(to, to) for port, to in targets)
        else ""
    )


def headless_service(namespace: str, name: str, selector: Mapping[str, str], pod_spec: Obj) -> Create:
    """Return a new Service for the members. They have names before they are ready, as they may need each other for that."""
    ports: dict[str, Obj] = {}
    for port in {(p["containerPort"], p.get("protocol") or "TCP"): p for p in _ports(pod_spec)}.values():
        own = port.get("name") or f"{(port.get('protocol') or 'TCP').lower()}-{port['containerPort']}"
        ports[own] = {"name": own, "port": port["containerPort"], **{k: v for k, v in port.items() if k == "protocol"}}
    spec = {"clusterIP": "None", **PUBLISH["spec"], "selector": dict(selector)}
    return create_service(namespace, name, **spec, **({"ports": [*ports.values()]} if ports else {}))


def _ports(pod_spec: Obj) -> list[Obj]:
    return [p for c in containers_in(pod_spec) for p in c.get("ports") or () if "containerPort" in p]


# -- updates

NO_PARTITION = {"spec": {"updateStrategy": {"rollingUpdate": {"partition": 0}}}}
RECREATE = {"spec": {"strategy": {"type": "Recreate", "rollingUpdate": None}}}


def position_of(stateful_set: Obj, pod: Obj) -> int:
    """Return the number that a partition compares: the ordinal, counted from ordinals.start."""
    ordinal = name_of(pod).rpartition("-")[2]
    return int(ordinal) - ordinals(stateful_set).start if ordinal.isdecimal() else -1


def member_pods(workload: Obj, pods: Iterable[Obj]) -> list[Obj]:
    """Return the pods of the desired replicas and that are not being deleted, the lowest ordinal first."""
    staying = [pod for pod in pods if not is_terminating(pod)]
    if workload["kind"] != "StatefulSet":
        return staying
    position = partial(position_of, workload)
    return sorted((pod for pod in staying if 0 <= position(pod) < len(ordinals(workload))), key=position)


def outdated_pods(workload: Obj, pods: Iterable[Obj], newest: str) -> list[Obj]:
    """Return the members without the revision `newest`. status.currentRevision does not help: it stays behind under OnDelete."""
    label = hash_label(workload["kind"])
    return [p for p in member_pods(workload, pods) if newest and labels_of(p).get(label, "") not in ("", newest)]


def pod_names(pods: Iterable[Obj]) -> str:
    return join_words(map(name_of, pods))


def partition_forgotten(stateful_set: Obj, pods: Iterable[Obj], newest: str) -> tuple[list[Obj], Fix] | None:
    """A partition keeps pods from the revision with the hash `newest`. Return them, too."""
    partition = 0 if is_on_delete(stateful_set) else partition_of(stateful_set)
    if not (held := [p for p in outdated_pods(stateful_set, pods, newest) if position_of(stateful_set, p) < partition]):
        return None
    ref = ObjectRef.of(stateful_set)
    return held, Fix(
        "finish the rollout if the new revision is good; otherwise revert the template first",
        (Patch(ref, NO_PARTITION), Wait(ref, "rolled-out")),
        f"this restarts {pod_names(held)}, regardless of PDBs. Also remove the partition from the manifest",
    )


def on_delete_drift(
    workload: Obj, pods: Iterable[Obj], newest: str, application: Application | None
) -> tuple[list[Obj], Fix] | None:
    """OnDelete leaves pods without the revision with the hash `newest`. Return them, too.

    The fix names one pod only: a list of deletions would continue past a failed pod when pasted.
    """
    if not is_on_delete(workload) or not (old := outdated_pods(workload, pods, newest)):
        return None
    risk = "deleting a pod bypasses PDBs: first check that the others are in sync"
    if application is not None and application.restart_is_manual:
        risk += f"; after each restart, {application.manual_step('restart')}"
    elif workload["kind"] == "StatefulSet" and not workload["metadata"].get("ownerReferences"):
        ref = ObjectRef.of(workload)
        risk += f". This checks that, and replaces all of them: {quorate('rollout', ref.argument, n=ref.namespace)}"
    title = "delete the old pods one at a time, leader last, and wait until all are ready after each"
    return old, Fix(title, (Delete(ObjectRef.of(next_to_replace(old))),), risk)


def can_guard(evidence: Evidence, ref: ObjectRef) -> bool:
    """Whether this is a replicated StatefulSet that `quorate rollout` takes: it leaves those of operators alone."""
    obj = evidence.get(ref.resource, ref.namespace, ref.name)
    if obj is None or ref.kind != "StatefulSet":
        return False
    application = application_of(evidence, obj)
    owner = owner_of_object(obj, evidence)
    return application is not None and needs_answers(application) and (owner is None or bool(owner.gitops))


def by_rollout(
    evidence: Evidence, workload: Obj, pods: Sequence[Obj], fix: Fix, *, queries_fail: bool = False
) -> Fix | None:
    """Return a fix that updates these pods with `quorate rollout`, in place of the kubectl commands of `fix`.

    None unless it is replicated software in a live cluster. `queries_fail`: the members were asked in vain.
    """
    ref = ObjectRef.of(workload)
    application = application_of(evidence, workload)
    if evidence.kind != "cluster" or application is None or not can_guard(evidence, ref):
        return None
    title = "finish the rollout if the new revision is good; otherwise revert the template first"
    command = quorate("rollout", ref.argument, n=ref.namespace)
    if queries_fail or not status_section(application.software).queries:
        title += (
            ". The members cannot be queried, so the rollout needs --check-command, with a command that succeeds "
            "once $POD has caught up, or --no-exec to rely on readiness alone"
        )
        command = command.followed_by("--check-command", placeholder("command"))
    else:
        title += ". The command waits until the members are in sync before each restart, and takes a leader last"
    risk = f"this restarts {pod_names(pods)}"
    if application.restart_is_manual:
        risk += f"; after each restart, {application.manual_step('restart')}"
    if not is_on_delete(workload):
        risk += ". The partition stays, and holds the next update back too"
    return replace(fix, title=title, steps=(Manual(command, effects=fix.actions),), risk=risk)


def next_to_replace(outdated: Sequence[Obj]) -> Obj:
    """Return the pod to delete first under OnDelete: one that is not ready, else the highest ordinal, and the leader last."""
    return min(reversed(outdated), key=lambda pod: (is_ready(pod), has_leading_label(pod)))


# -- storage

EXPANDABLE = {"allowVolumeExpansion": True}


def is_statically_provisioned(volume: Obj) -> bool:
    """Whether a PersistentVolume is statically provisioned. Its class needs no object: the name only matches it to PVCs."""
    return not annotation(volume, PROVISIONED_BY)


def storage_class_missing(scope: Scope, claim: Obj, siblings: Iterable[Obj]) -> tuple[str, Fix] | None:
    """A PVC or a template names a class that is not among the objects. Return the one that may be meant, too, or "".

    No other class is meant if one of the `siblings`, the PVCs of the template, has its volume.
    """
    name = storage_class_name(claim)
    if not name or scope.get(CLASSES, name) is not None:
        return None
    for volume in (v for v in scope.list(VOLUMES) if storage_class_name(v) == name):
        # A PVC of another class would not get the data of a volume that is reserved for this one.
        ref = field_at(volume, "spec", "claimRef")
        is_reserved = (ref.get("namespace"), ref.get("name")) == (scope.namespace, name_of(claim))
        if is_reserved or (not ref and is_statically_provisioned(volume)):
            return None
    is_in_use = any(c["spec"].get("volumeName") for c in siblings)
    meant = "" if is_in_use else "".join(nearest(name, [*map(name_of, scope.list(CLASSES))], 1))
    risk = "storageClassName is immutable in PVCs and volumeClaimTemplates; a PVC that was never bound holds no data"
    return meant, Fix(f"create StorageClass {name}, or use {meant or 'an existing one'}", risk=risk)


def storage_class_unset(scope: Scope, claim: Obj, siblings: Iterable[Obj], in_doubt: str = "") -> Fix | None:
    """A PVC or a template names no class, and none is the default.

    The fix marks the class of its `siblings`, or the only one; of several the one named `in_doubt`, if any.
    """
    if has_class(claim) or claim["spec"].get("volumeName") or default_class(scope.list(CLASSES)) is not None:
        return None
    known = set(map(name_of, scope.list(CLASSES)))
    used = known.intersection(map(storage_class_name, siblings)) or known
    name = min(used) if len(used) == 1 else in_doubt
    mark = set_annotations(ObjectRef("StorageClass", "", name), {DEFAULT_CLASS: "true"})
    has_none = not known and scope.was_read(CLASSES)
    return Fix(
        "install a CSI driver and create a default StorageClass for it"
        if has_none
        else "mark a StorageClass as the default, or set storageClassName",
        (mark if name else get("storageclass"),),
        risk="all Pending PVCs without a class then get the default, in every namespace (Kubernetes 1.28 or later)",
    )


MORE_ATTACHMENTS = Fix(
    "add a node in the zone of its volumes, or use a node type with a higher volume limit",
    (get("csinodes", o="custom-columns=NODE:.metadata.name,LIMIT:.spec.drivers[*].allocatable.count"),),
)


def attach_limits(scope: Scope) -> dict[tuple[str, str], int]:
    """Return how many volumes can be attached, by (node, driver)."""
    return {
        (name_of(node), driver["name"]): int(count)
        for node in scope.list("csinodes.storage.k8s.io")
        for driver in spec_of(node).get("drivers") or ()
        if (count := field_at(driver, "allocatable").get("count")) is not None
    }


def expand(claim: Obj, size: str) -> Patch:
    return Patch(ObjectRef.of(claim), {"spec": {"resources": {"requests": {"storage": size}}}}, "strategic")


def retain_volume(volume: Obj) -> Patch:
    return Patch(ObjectRef.of(volume), {"spec": {"persistentVolumeReclaimPolicy": "Retain"}}, "strategic")


# -- deletions


def finalizer_stuck(evidence: Evidence, obj: Obj) -> FinalizerOwner | None:
    """A finalizer blocks the deletion of an object. Return its owner; built-in finalizers wait for the others."""
    finalizers = finalizers_of(obj) if is_terminating(obj) else []
    first = min(finalizers, key=lambda f: (f in BUILT_IN, f in BUILT_IN and "pvc-protection" not in f), default="")
    return finalizer_owner(evidence, first) if first else None
