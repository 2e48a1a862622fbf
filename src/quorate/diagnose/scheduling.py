"""Why the scheduler found no node for a pod, from its messages and the nodes."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment
from quorate.diagnose.placement import affinity_terms, anti_terms
from quorate.diagnose.scheduler_messages import SchedulingFailure, parse
from quorate.kube import Obj
from quorate.kube.pod import condition
from quorate.kube.selectors import matches_affinity, matches_selector
from quorate.kube.taints import untolerated
from quorate.model.events import instant
from quorate.model.pod_state import PodState
from quorate.model.unseen import is_from_text
from quorate.model.wording import plural

AFTER_VOLUMES = ("pod affinity", "anti-affinity", "topology spread")
"""The scheduler names the first reason of each node, and tries these after the volumes."""
EITHER = "pod affinity/anti-affinity"
"""Up to 1.21 the scheduler had one reason for both."""


def scheduling_failure(case: Case, pod: PodState) -> SchedulingFailure | None:
    """Return the scheduling failure from the pod's condition, or from its last FailedScheduling event."""
    failure = parse(pod.message)
    if failure is None:
        events = reversed(case.events_of(pod.pod, "FailedScheduling"))
        failure = next(filter(None, (parse(event.message) for event in events)), None)
    return _which_affinity(failure, pod.pod) if failure is not None and failure.count(EITHER) else failure


def _which_affinity(failure: SchedulingFailure, pod: Obj) -> SchedulingFailure:
    """Return a failure with the kind of affinity that the pod has, where the scheduler names both and no more."""
    if failure.count("pod affinity rules", "pod anti-affinity rules", "pods anti-affinity rules"):
        return failure
    kind = "affinity" if affinity_terms(pod) and not anti_terms(pod) else "anti-affinity"
    exact = f"node(s) didn't match pod {kind} rules"
    return replace(failure, reasons=tuple((n, exact if EITHER in r else r) for n, r in failure.reasons))


@dataclass(frozen=True, slots=True)
class UnschedulablePods:
    """Pods that are unschedulable for the same reason.

    `share` is the share of the nodes meant for them with that reason, 0 to 1. `nodes` are these nodes for the first pod, and
    `reason` is the scheduler's message for them; empty if the nodes were not read.
    """

    pods: list[PodState]
    failure: SchedulingFailure
    share: float
    nodes: tuple[Obj, ...] = ()
    reason: str = ""


def find_unschedulable(case: Case, *words: str) -> UnschedulablePods | None:
    """Return the unscheduled pods with one of these words in a reason; None if there are none."""
    pods: list[PodState] = []
    best: UnschedulablePods | None = None
    for pod in case.in_stage("unscheduled"):
        failure = scheduling_failure(case, pod)
        found = None if failure is None else _blocked(case, pod, failure, words)
        if found is None:
            continue
        pods.append(pod)
        if best is None or found.share > best.share:
            best = found
    return replace(best, pods=pods) if best is not None else None


def _blocked(case: Case, pod: PodState, failure: SchedulingFailure, words: tuple[str, ...]) -> UnschedulablePods | None:
    from quorate.diagnose.node_fit import (
        is_decidable,
        meant_nodes,  # With the scheduler, which few diagnoses need.
    )

    if any(w in failure.pod_reason for w in words):
        return UnschedulablePods([pod], failure, 1.0)
    count = failure.count(*words)
    # A table of nodes tells neither their taints nor their room.
    nodes = [
        n for n in case.evidence.list("nodes") if not is_from_text(n) or (n.get("status") or {}).get("allocatable")
    ]
    fits = meant_nodes(case.evidence, pod.pod) if failure.reasons and len(nodes) >= failure.total else []
    if not fits:
        is_late = any(late in word for word in words for late in AFTER_VOLUMES)
        elsewhere = failure.count("volume node affinity", "PersistentVolume's node affinity") if is_late else 0
        return UnschedulablePods([pod], failure, min(1.0, count / max(1, failure.total - elsewhere))) if count else None
    found = [(f, r) for f in fits for r in f.reasons if any(w in r for w in words)]
    affected = {f.name: f.node for f, _ in found}
    unexplained = [f for f in fits if not f.reasons]
    is_silent = len(unexplained) == len(fits) and count == failure.total
    if unexplained and count > len(affected) and (is_silent or not is_decidable(case.evidence, words)):
        # Pods of other namespaces may not have been read, or a part of what was: the message knows more.
        affected |= {f.name: f.node for f in unexplained[: count - len(affected)]}
    if not affected:
        return None
    reason = found[0][1] if found else ""
    return UnschedulablePods([pod], failure, len(affected) / len(fits), tuple(affected.values()), reason)


def allowed_nodes(case: Case, pod: Obj) -> list[Obj]:
    """Return the nodes that its nodeSelector and its required node affinity allow."""
    return [n for n in case.evidence.list("nodes") if matches_selector(pod, n) and matches_affinity(pod, n)]


def assess(case: Case, blocked_pods: UnschedulablePods, *words: str) -> Assessment:
    """Assess the scheduler's message: its weight grows with the share of nodes."""
    weight = 0.95 if blocked_pods.share >= 1 else 0.45 + 0.4 * blocked_pods.share
    pod = blocked_pods.pods[0]
    reason = next(
        (f"{n} {r}" for n, r in blocked_pods.failure.reasons if any(w in r for w in words)),
        blocked_pods.failure.pod_reason or f"{node_names(blocked_pods.nodes)}: {blocked_pods.reason}",
    )
    at = instant((condition(pod.pod, "PodScheduled") or {}).get("lastTransitionTime"))
    out = Assessment().supports(
        weight,
        f"the scheduler found no node for {names(blocked_pods.pods)}: {reason}",
        f"{pod.label} condition PodScheduled",
        at,
    )
    events = case.events_of(pod.pod, "FailedScheduling")
    if events:
        out.supports(
            0.2,
            f"FailedScheduling was reported {plural(events[-1].count, 'time')}",
            f"event on {pod.label}",
            events[-1].first,
        )
    return out


def untolerated_taints(pod: Obj, node: Obj) -> list[Obj]:
    """Return the taints of the node that keep the pod away."""
    return untolerated(node["spec"].get("taints") or (), pod["spec"].get("tolerations"))


def taint_text(taint: Obj) -> str:
    value = f"={taint['value']}" if taint.get("value") else ""
    return f"{taint.get('key')}{value}:{taint.get('effect')}"


def node_names(nodes: Iterable[Obj], max_: int = 4) -> str:
    names_ = [n["metadata"]["name"] for n in nodes]
    return ", ".join(names_[:max_]) + (f" and {len(names_) - max_} more" if len(names_) > max_ else "")
