"""Single pods of the disruption controller: report several budgets for one pod, and reset stale DisruptionTarget conditions."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.conditions import set_condition
from quorate.kube.pod import condition, is_finished, is_terminating
from quorate.kube.ports import Reader
from quorate.kube.times import parse_time
from quorate.simulator.controllers.disruption.budget import COMPONENT, BudgetSelectors
from quorate.simulator.runtime.controller import Controller, Watch
from quorate.simulator.runtime.plan import Action, Key, Plan, RecordEvent, Update

STALE_DISRUPTION_TIMEOUT = 2 * MINUTE


@dataclass(frozen=True, slots=True)
class Snapshot:
    pod: Obj
    budgets: tuple[str, ...]


def pod_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is None:
        return ()
    meta = new["metadata"]
    budgets = reader.view(BudgetSelectors)
    has_several = budgets.count > 1 and len(budgets.matching_names(meta["namespace"], meta.get("labels"))) > 1
    return ((meta["namespace"], meta["name"]),) if stale_at(new) is not None or has_several else ()


def take_snapshot(reader: Reader, key: Key, _: Any) -> Snapshot | None:
    pod = reader.get("pods", *key)
    if pod is None:
        return None
    return Snapshot(pod, tuple(reader.view(BudgetSelectors).matching_names(key[0], pod["metadata"].get("labels"))))


def stale_at(pod: Obj) -> Instant | None:
    """Return when a pod's DisruptionTarget condition becomes stale; None for none. Conditions set by the kubelet never do."""
    target = condition(pod, "DisruptionTarget")
    if target is None or target["status"] != "True" or is_terminating(pod) or is_finished(pod):
        return None
    if target.get("reason") == "TerminationByKubelet":
        return None
    return parse_time(target["lastTransitionTime"]) + STALE_DISRUPTION_TIMEOUT


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    pod, actions = snapshot.pod, list[Action]()
    meta = pod["metadata"]
    if len(snapshot.budgets) > 1:
        prefix = f'Pod "{meta["namespace"]}"/"{meta["name"]}" matches multiple PodDisruptionBudgets.'
        message = f'{prefix}  Chose "{snapshot.budgets[0]}" arbitrarily.'
        actions.append(RecordEvent(pod, "Warning", "MultiplePodDisruptionBudgets", message, COMPONENT))
    due = stale_at(pod)
    if due is None or now < due:
        return Plan(tuple(actions), requeue_at=due)
    conditions = set_condition(pod["status"]["conditions"], "DisruptionTarget", "False", now, lastProbeTime=None)
    status = {**pod["status"], "conditions": conditions}
    actions.append(Update("pods", {**pod, "status": status}, "status"))
    return Plan(tuple(actions))


CONTROLLER = Controller(
    name="disruption-controller-pods",
    watches=(Watch("pods", pod_changed),),
    take_snapshot=take_snapshot,
    decide=decide,
    views=(BudgetSelectors,),
    user="system:serviceaccount:kube-system:disruption-controller",
)
