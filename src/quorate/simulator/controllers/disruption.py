"""The status of PodDisruptionBudgets, and stale disruptions of pods (Kubernetes: pkg/controller/disruption)."""

from collections.abc import Iterable
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, disruptions_allowed, expected_and_desired, is_healthy, needs_scale
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.objects import (
    condition_of,
    controller_of,
    generation_of,
    is_terminating,
    name_of,
    namespace_of,
    set_condition,
    status_of,
    uid_of,
)
from quorate.kube.pod import is_finished
from quorate.kube.ports import Reader
from quorate.kube.selectors import go_text
from quorate.kube.times import parse_time
from quorate.simulator.controllers.adoption import (
    PodsByLabel,
    Selectors,
    owner_of,
    selected_pods,
    selecting_keys,
    selector_of,
)
from quorate.simulator.controllers.resources import resource_of
from quorate.simulator.runtime.controller import (
    Action,
    Controller,
    Key,
    Plan,
    Watch,
    earliest,
    existing,
    normal,
    update_status,
    warning,
)

# The replicas of a pod's owner, to which a PDB's percentages refer (Kubernetes: disruption's pod finders).

Scale = tuple[str, int]
"""(uid of the workload, its replicas)."""


class UnknownScaleError(Exception):
    """The replicas of an owner cannot be determined."""


def expected_pods(reader: Reader, pods: Iterable[Obj]) -> tuple[int, bool]:
    """Return (replicas of all owners of the pods, whether a pod has no owner). Raises UnknownScaleError."""
    by_owner: dict[str, int] = {}
    unmanaged, last_ref = False, None
    for pod in pods:
        ref = controller_of(pod)
        if ref is None:
            unmanaged = True
        elif ref is not last_ref and ref["uid"] not in by_owner:
            last_ref = ref  # The pods of a ReplicaSet share it, but count under the uid of its Deployment.
            scale = scale_of(reader, ref, namespace_of(pod))
            if scale is None:
                raise UnknownScaleError(f'found no controllers for pod "{name_of(pod)}"')
            by_owner[scale[0]] = scale[1]
    return sum(by_owner.values()), unmanaged


def scale_of(reader: Reader, ref: Obj, namespace: str) -> Scale | None:
    """Return the scale of a controller reference; for a Deployment's ReplicaSet the Deployment's. Raises UnknownScaleError."""
    resource = resource_of(reader, ref["apiVersion"], ref["kind"])
    if resource is None:
        raise UnknownScaleError(f'no matches for kind "{ref["kind"]}" in version "{ref["apiVersion"]}"')
    owner = reader.get(resource.name, namespace if resource.namespaced else "", ref["name"])
    if owner is not None and uid_of(owner) == ref["uid"] and resource.name == "replicasets.apps":
        deployment = owner_of(reader, owner, "deployments.apps", "Deployment")
        if deployment is not None:
            return uid_of(deployment), resource.replicas_of(deployment, 1)
    if not resource.replicas:
        raise UnknownScaleError(f"{resource.name} does not implement the scale subresource")
    if owner is None or uid_of(owner) != ref["uid"]:
        return None
    default = 1 if resource.replicas == ("spec", "replicas") and "apps/" in owner["apiVersion"] else 0
    return ref["uid"], resource.replicas_of(owner, default)


# The new status of a PDB.


def new_status(
    budget: Obj, expected: int, healthy: int, desired: int, disrupted: dict[str, str], now: Instant
) -> Obj | None:
    """Return the new status; None if nothing changes."""
    allowed = disruptions_allowed(expected, desired, healthy)
    generation = generation_of(budget)
    old = status_of(budget)
    counts: Obj = {
        "disruptionsAllowed": allowed,
        "currentHealthy": healthy,
        "desiredHealthy": desired,
        "expectedPods": expected,
        "observedGeneration": generation,
    }
    is_allowed = "True" if allowed else "False"
    if counts.items() <= old.items() and (old.get("disruptedPods") or {}) == disrupted:
        old_condition = condition_of(budget, "DisruptionAllowed")
        if old_condition is not None and old_condition["status"] == is_allowed:
            return None
    conditions = set_condition(
        old.get("conditions") or (),
        "DisruptionAllowed",
        is_allowed,
        now,
        reason="SufficientPods" if allowed else "InsufficientPods",
        message="",
        observedGeneration=generation,
    )
    return {**counts, "conditions": conditions, **({"disruptedPods": disrupted} if disrupted else {})}


def failed_status(budget: Obj, message: str, now: Instant) -> Obj | None:
    """Return the status for unknown pod counts: no disruption is allowed, the other fields stay unchanged."""
    old = status_of(budget)
    fields = {"reason": "SyncFailed", "message": message}
    if old.get("observedGeneration"):
        fields["observedGeneration"] = old["observedGeneration"]
    conditions = set_condition(old.get("conditions") or (), "DisruptionAllowed", "False", now, **fields)
    status = {**old, "disruptionsAllowed": 0, "conditions": conditions}
    return None if status == old else status


# The status of PodDisruptionBudgets (Kubernetes: pkg/controller/disruption).

DELETION_TIMEOUT = 2 * MINUTE
"""How long an evicted pod counts as disrupted if its deletion does not start (DeletionTimeout)."""
COMPONENT = "controllermanager"
"""The source of the events: the disruption controller uses the name of the whole controller manager."""


class BudgetSelectors(Selectors):
    """The selectors of PodDisruptionBudgets."""

    resources: tuple[str, ...] = (BUDGETS,)


class Snapshot(NamedTuple):
    """A PDB and its pods. `expected`: the replicas of their owners, if the PDB needs them."""

    budget: Obj
    pods: tuple[Obj, ...]
    expected: int = 0
    unmanaged: bool = False
    scale_error: str = ""
    """Why `expected` is unknown; "" if it is known."""


def take_snapshot(reader: Reader, key: Key, _: Any) -> Snapshot | None:
    budget = reader.get(BUDGETS, *key)
    if budget is None:
        return None
    pods = tuple(selected_pods(reader, key[0], selector_of(budget)))
    if not needs_scale(budget["spec"]):
        return Snapshot(budget, pods)
    try:
        expected, unmanaged = expected_pods(reader, pods)
    except UnknownScaleError as error:
        return Snapshot(budget, pods, scale_error=str(error))
    return Snapshot(budget, pods, expected, unmanaged)


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    budget, events = snapshot.budget, list[Action]()
    if not snapshot.pods:
        events.append(normal(budget, "NoPods", "No matching pods found", COMPONENT))
    try:
        if snapshot.scale_error:
            raise UnknownScaleError(snapshot.scale_error)
        expected, desired = expected_and_desired(budget["spec"], snapshot.expected, len(snapshot.pods))
    except (UnknownScaleError, ValueError) as error:
        message = f"Failed to calculate the number of expected pods: {error}"
        events.append(warning(budget, "CalculateExpectedPodCountFailed", message, COMPONENT))
        return _sync_result(budget, failed_status(budget, str(error), now), events)
    if snapshot.unmanaged:
        events.append(warning(budget, "UnmanagedPods", _unmanaged_message(budget), COMPONENT))
    disrupted, recheck, overdue_events = _build_disrupted_pods(snapshot, now)
    events += overdue_events
    healthy = sum(is_healthy(pod) and name_of(pod) not in disrupted for pod in snapshot.pods)
    return _sync_result(budget, new_status(budget, expected, healthy, desired, disrupted, now), events, recheck)


def _sync_result(budget: Obj, status: Obj | None, events: list[Action], requeue_at: Instant | None = None) -> Plan:
    """A conflict of the status update only triggers another sync."""
    update = update_status(BUDGETS, budget, status) if status is not None else None
    return Plan(tuple(events), update, requeue_at)


def _build_disrupted_pods(snapshot: Snapshot, now: Instant) -> tuple[dict[str, str], Instant | None, list[Action]]:
    """Return (evicted pods not yet terminating -> eviction time, when the first of them times out, events of timeouts)."""
    old: dict[str, str] = status_of(snapshot.budget).get("disruptedPods") or {}
    still_disrupted: dict[str, str] = {}
    recheck: Instant | None = None
    overdue_events: list[Action] = []
    if old:
        namespace = namespace_of(snapshot.budget)
        for pod in snapshot.pods:
            since = old.get(name_of(pod))
            if since is None or is_terminating(pod):
                continue
            due = parse_time(since) + DELETION_TIMEOUT
            if due <= now:
                # Kubernetes prints the namespace twice instead of the PDB's name.
                message = f"Pod was expected by PDB {namespace}/{namespace} to be deleted but it wasn't"
                overdue_events.append(warning(pod, "NotDeleted", message, COMPONENT))
            else:
                still_disrupted[name_of(pod)] = since
                recheck = earliest(recheck, due)
    return still_disrupted, recheck, overdue_events


def _unmanaged_message(budget: Obj) -> str:
    selector_text = go_text(budget["spec"].get("selector"))
    return (
        f"Pods selected by this PodDisruptionBudget (selector: {selector_text}) were found to be unmanaged. "
        "As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. "
        'To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.'
    )


def pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The PDBs that select the pod now. One that no longer selects it after a label change is not enqueued."""
    pod = new or old or {}
    return selecting_keys(BudgetSelectors, reader, pod)


BUDGET_CONTROLLER = Controller(
    name="disruption-controller",
    watches=(Watch(BUDGETS, existing()), Watch("pods", pod_changed)),
    take_snapshot=take_snapshot,
    decide=decide,
    views=(PodsByLabel, BudgetSelectors),
)


# Single pods of the disruption controller: report several PDBs for one pod, and reset stale DisruptionTarget
# conditions.

STALE_DISRUPTION_TIMEOUT = 2 * MINUTE


class PodSnapshot(NamedTuple):
    pod: Obj
    budgets: tuple[str, ...]


def stale_or_shared_pod(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None:
        return ()
    meta = new["metadata"]
    budgets = reader.view(BudgetSelectors)
    has_several = budgets.count > 1 and len(budgets.matching_names(meta["namespace"], meta.get("labels"))) > 1
    return ((meta["namespace"], meta["name"]),) if stale_at(new) is not None or has_several else ()


def take_pod_snapshot(reader: Reader, key: Key, _: Any) -> PodSnapshot | None:
    pod = reader.get("pods", *key)
    if pod is None:
        return None
    return PodSnapshot(pod, tuple(reader.view(BudgetSelectors).matching_names(key[0], pod["metadata"].get("labels"))))


def stale_at(pod: Obj) -> Instant | None:
    """Return when a pod's DisruptionTarget condition becomes stale; None for none. Conditions set by the kubelet never do."""
    target = condition_of(pod, "DisruptionTarget")
    if target is None or target["status"] != "True" or is_terminating(pod) or is_finished(pod):
        return None
    if target.get("reason") == "TerminationByKubelet":
        return None
    return parse_time(target["lastTransitionTime"]) + STALE_DISRUPTION_TIMEOUT


def decide_pod(snapshot: PodSnapshot, now: Instant) -> Plan:
    pod, actions = snapshot.pod, list[Action]()
    meta = pod["metadata"]
    if len(snapshot.budgets) > 1:
        prefix = f'Pod "{meta["namespace"]}"/"{meta["name"]}" matches multiple PodDisruptionBudgets.'
        message = f'{prefix}  Chose "{snapshot.budgets[0]}" arbitrarily.'
        actions.append(warning(pod, "MultiplePodDisruptionBudgets", message, COMPONENT))
    due = stale_at(pod)
    if due is None or now < due:
        return Plan(tuple(actions), requeue_at=due)
    conditions = set_condition(pod["status"]["conditions"], "DisruptionTarget", "False", now, lastProbeTime=None)
    status = {**pod["status"], "conditions": conditions}
    actions.append(update_status("pods", pod, status))
    return Plan(tuple(actions))


POD_CONTROLLER = Controller(
    name="disruption-controller-pods",
    watches=(Watch("pods", stale_or_shared_pod),),
    take_snapshot=take_pod_snapshot,
    decide=decide_pod,
    views=(BudgetSelectors,),
    account="disruption-controller",
)


CONTROLLERS: tuple[Controller, ...] = (BUDGET_CONTROLLER, POD_CONTROLLER)
