"""Why a pod is Pending: the constraints that exclude its nodes, and how many nodes the removal of each would free."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache, wraps

from quorate.diagnose.case import Case, names, per_case
from quorate.diagnose.causes import SCHEDULING, Cause, cause
from quorate.diagnose.hypothesis import Assessment, Concerned, Hypothesis, Strength
from quorate.diagnose.nodes.states import UNWELL
from quorate.kube import Obj
from quorate.kube.claims import affinity_expressions
from quorate.kube.clock import HOUR
from quorate.kube.names import CONTROL_PLANE
from quorate.kube.objects import field_at, name_of, spec_of, status_of
from quorate.kube.pod import claim_names, condition
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import fits_node
from quorate.kube.taints import NODE_STATE_TAINTS
from quorate.model.events import Event, transition_at
from quorate.model.fix import Fix, ObjectRef
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import some

CORDONED = "node(s) were unschedulable"
OTHER_LABELS = "node(s) didn't match Pod's node affinity/selector"
VOLUME_ELSEWHERE = "node(s) didn't match PersistentVolume's node affinity"

# Messages of the scheduler, also of older versions, with their reasons in the words of the newest.

_HEAD = lazy_regex(r"^(\d+)/(\d+) nodes are available: ?")
_PART = lazy_regex(r"(\d+) (.+?)(?=, \d+ |$)", re.S)
_END = lazy_regex(r"\. (?=preemption|no new claims|not found|[A-Z]|$)|\.$")
_OLD = {
    "Insufficient pods": "Too many pods",
    "node(s) didn't match node selector": OTHER_LABELS,
    "node(s) didn't match Pod's node affinity": OTHER_LABELS,
    "node(s) were not ready": UNWELL,
    "node(s) had volume node affinity conflict": VOLUME_ELSEWHERE,
}
"""Earlier reasons, with the words of today."""


@dataclass(frozen=True, slots=True)
class SchedulingFailure:
    """A parsed message of the scheduler. `reasons` are (number of nodes, reason); none if the pod itself is the reason."""

    total: int
    reasons: tuple[tuple[int, str], ...]
    text: str

    def count(self, *words: str) -> int:
        """Return how many nodes have a reason with one of these words. A node may count several times."""
        return sum(n for n, reason in self.reasons if any(w in reason for w in words))


@lru_cache(maxsize=1024)
def parse(message: str) -> SchedulingFailure | None:
    """Parse a message of the scheduler; None if it is not a scheduling failure."""
    head = _HEAD.match(message)
    if head is None:
        # Up to 1.12 a PVC that is missing or unbound was a message of its own.
        return SchedulingFailure(0, (), message) if "persistentvolumeclaim" in message.lower() else None
    rest = _END.split(message[head.end() :], maxsplit=1)[0].strip()
    found = _PART.findall(rest) if rest[:1].isdigit() else ()
    parts = tuple((int(n), _OLD.get(text := reason.strip(" ."), text)) for n, reason in found)
    return SchedulingFailure(int(head[2]), parts, message)


def scheduling_failure(case: Case, pod: PodState) -> SchedulingFailure | None:
    """Return the scheduling failure from the pod's condition, or from its last FailedScheduling event."""
    events = reversed(case.events_of(pod.pod, "FailedScheduling"))
    return parse(pod.message) or next(filter(None, (parse(event.message) for event in events)), None)


# The analysis.


@dataclass(frozen=True, slots=True)
class UnschedulablePods:
    """Pods that the same constraint excludes, in the scheduler's words (`reason`).

    nodes   those that its removal would free for the first pod; empty if only the scheduler's message is known
    share   their number against that of the constraint that frees most, 0 to 1
    """

    pods: list[PodState]
    failure: SchedulingFailure
    reason: str
    share: float = 1
    nodes: tuple[Obj, ...] = ()

    @property
    def first(self) -> PodState:
        return self.pods[0]

    def assess(self, case: Case) -> Assessment:
        """Only the constraint that frees most nodes is proven to be the cause."""
        pod, strength = self.first, Strength.PROOF if self.share == 1 else Strength.INDICATION
        message = self.failure.text.partition(" preemption:")[0]
        at = transition_at(condition(pod.pod, "PodScheduled"))
        out = Assessment(*self.pods).add(strength, message, f"{pod.label} condition PodScheduled", at)
        if self.nodes:
            out.notes(f"of the nodes that are meant for it, {node_names(self.nodes)}: {self.reason}", case.label)
        return out

    def because(self, reason: str) -> str:
        """Return the sentence of a finding."""
        return f"{names(self.pods)} cannot be scheduled: {reason}"


def find_unschedulable(case: Case, *words: str) -> UnschedulablePods | None:
    """Return the pods that a constraint with one of these words or patterns excludes; None if there are none."""
    found = [one for one in _constraints(case) if any(w in one.reason or re.search(w, one.reason) for w in words)]
    if not found:
        return None
    best = max(found, key=lambda one: one.share)
    return replace(best, pods=[*{one.first.name: one.first for one in (best, *found)}.values()])


@per_case
def _constraints(case: Case) -> list[UnschedulablePods]:
    found = []
    for pod in case.in_stage("unscheduled"):
        if (failure := scheduling_failure(case, pod)) is None or not failure.reasons:
            continue
        freed = _freed_nodes(case, pod, failure)
        # At equal numbers, what has closed a node that fits otherwise is the cause.
        counts = {r: len(nodes) + (r in (CORDONED, UNWELL)) / 2 for r, nodes in freed.items()} or _counted(failure)
        for reason, count in counts.items():
            share = count / max(counts.values())
            found.append(UnschedulablePods([pod], failure, reason, share, tuple(freed.get(reason, ()))))
    return found


def _freed_nodes(case: Case, pod: PodState, failure: SchedulingFailure) -> dict[str, list[Obj]]:
    """Return the nodes that the removal of each constraint frees, or brings nearest; empty if the objects do not tell."""
    from quorate.diagnose.nodes.fit import meant_nodes

    # A table of nodes tells neither their taints nor their room.
    if sum(not is_from_text(n) or bool(status_of(n).get("allocatable")) for n in case.all_nodes) < max(
        failure.total, 1
    ):
        return {}
    fits = meant_nodes(case.evidence, pod.pod, failure.reasons)
    fewest = min(len(fit.reasons) for fit in fits)
    freed = defaultdict(list)
    for node, reasons in fits:
        # To uncordon a node helps only if nothing else is in the way.
        for reason in sorted(reasons - {CORDONED} or reasons) if len(reasons) == fewest else ():
            freed[reason].append(node)
    return freed


def _counted(failure: SchedulingFailure) -> dict[str, float]:
    """Count the nodes in the scheduler's message, without those that are not meant for the pod.

    It names the first filter that a node fails: taints, labels, room, volumes, then other pods. So a node with a later
    reason has passed the earlier ones, and one that is closed may not fit anyway.
    """
    counts: dict[str, float] = defaultdict(float)
    for count, reason in failure.reasons:
        is_closed = reason == CORDONED or "taint" in reason
        if not any(key in reason for key in CONTROL_PLANE) or count == failure.total:
            counts[UNWELL if NODE_STATE_TAINTS in reason else reason] += count - is_closed / 2
    if failure.count("affinity rules", "topology spread"):
        counts.pop(VOLUME_ELSEWHERE, None)
    if failure.count("Insufficient", "Too many", "ports", "olume", "affinity rules", "topology spread"):
        counts.pop(OTHER_LABELS, None)
    return counts


@dataclass(frozen=True, slots=True)
class Explanation:
    """What a constraint means for the pods. `objects` are at fault besides them."""

    text: str
    fix: Fix
    objects: Sequence[Concerned] = ()
    title: str = ""
    suspect: ObjectRef | None = None


Explain = Callable[[Case, UnschedulablePods], Explanation | None]


def constraint(title: str, *words: str, needs: tuple[str, ...] = ()) -> Callable[[Explain], Cause]:
    """Declare the cause for the constraint that the scheduler names with one of these words."""

    def declare(explain: Explain) -> Cause:
        @wraps(explain)
        def detect(case: Case) -> Hypothesis | None:
            blocked = find_unschedulable(case, *words)
            if blocked is None or (found := explain(case, blocked)) is None:
                return None
            sentence, objects = blocked.because(found.text), [*found.objects, *blocked.pods]
            return blocked.assess(case).finding(
                sentence, found.fix, objects, title=found.title, suspect=found.suspect, reach=blocked.share
            )

        return cause(title, "scheduling", "mechanism", needs=(*SCHEDULING, *needs))(detect)

    return declare


# The constraints of a pod and of its volumes.


def selector_text(pod: Obj) -> str:
    return ",".join(f"{k}={v}" for k, v in sorted((pod["spec"].get("nodeSelector") or {}).items()))


def required_terms(spec: Obj, kind: str) -> list[Obj]:
    """Return the required terms of its "podAffinity" or "podAntiAffinity"."""
    return list(field_at(spec, "affinity", kind).get("requiredDuringSchedulingIgnoredDuringExecution") or ())


def allowed_nodes(case: Case, pod: Obj) -> list[Obj]:
    """Return the nodes that its nodeSelector and its required node affinity allow."""
    return [n for n in case.all_nodes if fits_node(pod, n)]


def pinned_volume(case: Case, pod: PodState) -> Obj | None:
    """Return a volume of the pod that only some nodes can use."""
    claims = (case.claim_named(name) or {} for name in claim_names(pod.pod))
    volumes = (case.volume_named(spec_of(claim).get("volumeName") or "") for claim in claims)
    return next((v for v in volumes if v and v["spec"].get("nodeAffinity")), None)


def volume_affinity_text(volume: Obj) -> str:
    """Return the node affinity of a volume as text: "topology.kubernetes.io/zone in zone-a"; "" if it has none."""
    return expressions_text(affinity_expressions(volume))


def expressions_text(expressions: Iterable[Obj]) -> str:
    texts = (f"{e.get('key')} {str(e.get('operator')).lower()} {', '.join(e.get('values') or ())}" for e in expressions)
    return " and ".join(text.strip() for text in texts)


def events_of_its_pods(case: Case, reason: str) -> list[Event]:
    """Return the events of the last hour about its pods, also about those that were replaced since."""
    own = {*case.missing, *(p.name for p in case.pods)}
    generated = {f"{name_of(r.obj)}-" for r in case.revisions} if case.kind == "Deployment" else set()
    generated |= {f"{case.name}-"} if case.kind in ("ReplicaSet", "DaemonSet", "Job") else set()
    named = (e for e in case.evidence.events_in(case.namespace, reason) if e.name in own or e.name[:-5] in generated)
    events = dict.fromkeys((*named, *(e for p in case.pods for e in case.events_of(p.pod, reason))))
    return sorted((e for e in events if e.kind == "Pod" and case.now - e.last < HOUR), key=lambda e: e.last)


def node_names(nodes: Iterable[Obj]) -> str:
    return some([name_of(n) for n in nodes], 4)
