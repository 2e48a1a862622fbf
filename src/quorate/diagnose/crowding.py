"""Workloads that have taken the room of others: a CronJob whose runs pile up, or one that has many more pods than it had."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction

from quorate.diagnose.capacity import format_quantity, requested
from quorate.diagnose.case import Case
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR, Instant
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_finished
from quorate.kube.quantity import parse
from quorate.model.command import describe, get
from quorate.model.events import instant
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef

MANY = 3
LATELY = 6 * HOUR
SHARE = Fraction(1, 3)
"""With less of the nodes than this, a workload is one of several that fill them."""


@dataclass(frozen=True, slots=True)
class Growth:
    """A workload that has grown. `amount` is what its further pods request."""

    subject: ObjectRef
    amount: Fraction
    text: str

    @property
    def advice(self) -> Fix:
        it = self.subject
        summary = (
            f"Find out why the runs of {it.label} do not end, and end those that hang: that frees the room. concurrencyPolicy Forbid and an "
            "activeDeadlineSeconds keep them from piling up again"
            if it.kind == "CronJob"
            else f"See whether {it.label} is meant to have so many pods, and what has scaled it. If it is, add nodes"
        )
        others = "jobs" if it.kind == "CronJob" else "hpa"
        return Fix(summary, (describe(it.label.lower(), n=it.namespace), get(others, n=it.namespace)))


def grown_workload(case: Case, resource: str, nodes: Sequence[Obj], request: Fraction) -> Growth | None:
    """Return another workload whose growth takes much of these nodes, and at least `request`; None if there is none."""
    key = f"growth/{resource}/{','.join(n['metadata']['name'] for n in nodes)}"
    if key not in case.evidence.cache:
        case.evidence.cache[key] = _largest_growth(case.evidence, case.now, resource, nodes)
    found: Growth | None = case.evidence.cache[key]
    is_other = found is not None and found.subject != _source(case.evidence, case.obj)[0]
    return found if found is not None and is_other and found.amount >= request > 0 else None


def _largest_growth(evidence: Evidence, now: Instant, resource: str, nodes: Sequence[Obj]) -> Growth | None:
    groups: dict[ObjectRef, dict[str, list[Obj]]] = defaultdict(lambda: defaultdict(list))
    for node in nodes:
        for pod in evidence.objects.indexed("pods", "node", node["metadata"]["name"]):
            if not is_finished(pod):
                subject, controller = _source(evidence, pod)
                groups[subject][controller].append(pod)
    whole = sum(
        (parse(str(((n.get("status") or {}).get("allocatable") or {}).get(resource) or 0)) for n in nodes), Fraction(0)
    )
    found = []
    for subject, by_controller in groups.items():
        further, how = _further_pods(subject, [*by_controller.values()], now)
        amount = sum((requested(p, resource) for p in further), Fraction(0))
        if further and amount >= SHARE * whole:
            share = f"{format_quantity(resource, amount)} of {format_quantity(resource, whole)} {resource}"
            found.append(
                Growth(subject, amount, f"{subject.label} in {subject.namespace} {how}, which request {share}")
            )
    return max(found, key=lambda g: g.amount, default=None)


def _source(evidence: Evidence, obj: Obj) -> tuple[ObjectRef, str]:
    """Return the CronJob or the workload that an object comes from, and the name of its own controller."""
    workload = workload_of(evidence, obj)
    subject, above = ObjectRef.of(workload), controller_of(workload) or {}
    if above.get("kind") == "CronJob":
        subject = ObjectRef("CronJob", subject.namespace, above["name"])
    return subject, str((controller_of(obj) or {}).get("name"))


def _further_pods(subject: ObjectRef, by_controller: list[list[Obj]], now: Instant) -> tuple[list[Obj], str]:
    """Return the pods by which a workload has grown, and how to say so."""
    if subject.kind == "CronJob":
        runs = by_controller if len(by_controller) >= MANY else []
        return [p for pods in runs for p in pods], f"has {len(runs)} runs at the same time"
    # A rollout makes new pods, too, but by another ReplicaSet. Other kinds replace theirs under the same controller.
    for pods in by_controller if subject.kind in ("Deployment", "ReplicaSet") else ():
        new = [p for p in pods if now - (instant(p["metadata"].get("creationTimestamp")) or 0) < LATELY]
        if len(new) >= MANY and 0 < len(pods) - len(new) <= len(new):
            return new, f"has got {len(new)} new pods beside its {len(pods) - len(new)} older ones"
    return [], ""
