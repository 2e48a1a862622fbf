"""The status of PodDisruptionBudgets (Kubernetes: pkg/controller/disruption)."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, expected_and_desired, is_healthy, needs_scale
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.indexer import key_of
from quorate.kube.pod import is_terminating
from quorate.kube.ports import Reader
from quorate.kube.selectors import Selector, go_text, selector
from quorate.kube.times import parse_time
from quorate.simulator.controllers.adoption import PodsByLabel, Selectors, selected_pods, selecting_keys
from quorate.simulator.controllers.disruption.scale import UnknownScaleError, expected_pods
from quorate.simulator.controllers.disruption.status import failed_status, new_status
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import Action, Key, Plan, RecordEvent, Update

DELETION_TIMEOUT = 2 * MINUTE
"""How long an evicted pod counts as disrupted if its deletion does not start (DeletionTimeout)."""
COMPONENT = "controllermanager"
"""The source of the events: the disruption controller uses the name of the whole controller manager."""


class BudgetSelectors(Selectors):
    """The selectors of PodDisruptionBudgets."""

    resources: tuple[str, ...] = (BUDGETS,)

    def selector_of(self, obj: Obj) -> Selector:
        return selector((obj.get("spec") or {}).get("selector"))


@dataclass(frozen=True, slots=True)
class Snapshot:
    """A budget and its pods. `expected`: the replicas of their owners, if the budget needs them."""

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
    pods = tuple(selected_pods(reader, key[0], selector((budget.get("spec") or {}).get("selector"))))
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
        events.append(_event(budget, "Normal", "NoPods", "No matching pods found"))
    try:
        if snapshot.scale_error:
            raise UnknownScaleError(snapshot.scale_error)
        expected, desired = expected_and_desired(budget["spec"], snapshot.expected, len(snapshot.pods))
    except (UnknownScaleError, ValueError) as error:
        message = f"Failed to calculate the number of expected pods: {error}"
        events.append(_event(budget, "Warning", "CalculateExpectedPodCountFailed", message))
        return _sync_result(budget, failed_status(budget, str(error), now), events)
    if snapshot.unmanaged:
        events.append(_event(budget, "Warning", "UnmanagedPods", _unmanaged_message(budget)))
    disrupted, recheck, overdue_events = _build_disrupted_pods(snapshot, now)
    events += overdue_events
    healthy = sum(is_healthy(pod) and pod["metadata"]["name"] not in disrupted for pod in snapshot.pods)
    return _sync_result(budget, new_status(budget, expected, healthy, desired, disrupted, now), events, recheck)


def _sync_result(budget: Obj, status: Obj | None, events: list[Action], requeue_at: Instant | None = None) -> Plan:
    """A conflict of the status update only triggers another sync."""
    update = Update(BUDGETS, {**budget, "status": status}, "status") if status is not None else None
    return Plan(tuple(events), update, requeue_at)


def _event(regarding: Obj, type: Any, reason: str, message: str) -> RecordEvent:
    return RecordEvent(regarding, type, reason, message, COMPONENT)


def _build_disrupted_pods(snapshot: Snapshot, now: Instant) -> tuple[dict[str, str], Instant | None, list[Action]]:
    """Return (evicted pods not yet terminating -> eviction time, when the first of them times out, events of timeouts)."""
    old: dict[str, str] = (snapshot.budget.get("status") or {}).get("disruptedPods") or {}
    still_disrupted: dict[str, str] = {}
    recheck: Instant | None = None
    overdue_events: list[Action] = []
    if old:
        namespace = snapshot.budget["metadata"]["namespace"]
        for pod in snapshot.pods:
            since = old.get(pod["metadata"]["name"])
            if since is None or is_terminating(pod):
                continue
            due = parse_time(since) + DELETION_TIMEOUT
            if due <= now:
                # Kubernetes prints the namespace twice instead of the budget's name.
                message = f"Pod was expected by PDB {namespace}/{namespace} to be deleted but it wasn't"
                overdue_events.append(_event(pod, "Warning", "NotDeleted", message))
            else:
                still_disrupted[pod["metadata"]["name"]] = since
                recheck = due if recheck is None else min(recheck, due)
    return still_disrupted, recheck, overdue_events


def _unmanaged_message(budget: Obj) -> str:
    selector_text = go_text(budget["spec"].get("selector"))
    return (
        f"Pods selected by this PodDisruptionBudget (selector: {selector_text}) were found to be unmanaged. "
        "As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. "
        'To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.'
    )


def pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The budgets that select the pod now. One that no longer selects it after a label change is not enqueued."""
    pod = new if new is not None else old
    assert pod is not None
    return selecting_keys(BudgetSelectors, reader, pod)


def budget_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return (key_of(new),) if new is not None else ()


CONTROLLER = Controller(
    name="disruption-controller",
    watches=(Watch(BUDGETS, budget_changed), Watch("pods", pod_changed)),
    take_snapshot=take_snapshot,
    decide=decide,
    views=(PodsByLabel, BudgetSelectors),
)
