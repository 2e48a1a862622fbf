"""Why the scheduler found no node for a pod, from its messages and the nodes."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace
from functools import lru_cache

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment
from quorate.kube import Obj
from quorate.kube.claims import affinity_expressions
from quorate.kube.objects import field_at, labels_of, name_of, spec_of, status_of
from quorate.kube.pod import claim_names, condition
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import fits_node, node_selector_matches, required_affinity, selector
from quorate.kube.taints import untolerated
from quorate.model.events import transition_at
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural, some

# Messages of the scheduler, also of older versions, with their reasons in the words of the newest.

_HEAD = lazy_regex(r"^(\d+)/(\d+) nodes are available: ?")
_PART = lazy_regex(r"(\d+) (.+?)(?=, \d+ |$)", re.S)
_END = lazy_regex(r"\. (?=preemption|no new claims|not found|[A-Z]|$)|\.$")
_PREDICATES = lazy_regex(r"^No nodes are available that match all of the (?:following )?predicates:+ ?(.*)", re.S)
"""Up to 1.8: "Insufficient cpu (2), MatchNodeSelector (1)."."""
_PREDICATE = lazy_regex(r"([A-Z][\w ./-]*?) \((\d+)\)")
_OF_POD = lazy_regex(
    r"pod has unbound (?:immediate )?PersistentVolumeClaims|persistentvolumeclaim \"[^\"]+\" not found"
)
"""Reasons that concern the pod on every node."""
_OLD = {
    "Insufficient pods": "Too many pods",
    "node(s) didn't match node selector": "node(s) didn't match Pod's node affinity/selector",
    "node(s) didn't match Pod's node affinity": "node(s) didn't match Pod's node affinity/selector",
    "node(s) were not ready": "node(s) had untolerated taint {node.kubernetes.io/not-ready: }",
    "MatchNodeSelector": "node(s) didn't match Pod's node affinity/selector",
    "PodToleratesNodeTaints": "node(s) had taints that the pod didn't tolerate",
    "MatchInterPodAffinity": "node(s) didn't match pod anti-affinity rules",
    "PodFitsHostPorts": "node(s) didn't have free ports for the requested pod ports",
    "NoVolumeZoneConflict": "node(s) had no available volume zone",
    "NoVolumeNodeConflict": "node(s) had volume node affinity conflict",
    "MaxVolumeCount": "node(s) exceed max volume count",
    "NodeUnschedulable": "node(s) were unschedulable",
    "NodeNotReady": "node(s) had untolerated taint {node.kubernetes.io/not-ready: }",
    "NodeUnderDiskPressure": "node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }",
    "NodeUnderMemoryPressure": "node(s) had untolerated taint {node.kubernetes.io/memory-pressure: }",
}
"""Reasons up to 1.20, and names of predicates up to 1.8, with the words of today."""


@dataclass(frozen=True, slots=True)
class SchedulingFailure:
    """A parsed message of the scheduler. `reasons` are (number of nodes, reason); `pod_reason` is a reason that concerns the pod itself."""

    total: int
    reasons: tuple[tuple[int, str], ...]
    pod_reason: str
    text: str

    def count(self, *words: str) -> int:
        """Return how many nodes have a reason with one of these words. A node may count several times."""
        return sum(n for n, reason in self.reasons if any(w in reason for w in words))


@lru_cache(maxsize=1024)
def parse(message: str) -> SchedulingFailure | None:
    """Parse a message of the scheduler; None if it is not a scheduling failure."""
    if (old := _PREDICATES.match(message)) is not None:
        reasons = tuple((int(n), _OLD.get(reason, reason)) for reason, n in _PREDICATE.findall(old[1]))
        return SchedulingFailure(max((n for n, _ in reasons), default=0), reasons, "" if reasons else old[1], message)
    head = _HEAD.match(message)
    if head is None:
        # Up to 1.12 this was a message of its own, and in 1.18 the error of a plugin.
        own = _OF_POD.search(message)
        return SchedulingFailure(0, (), own[0], message) if own is not None else None
    rest = _END.split(message[head.end() :], maxsplit=1)[0].strip()
    found = _PART.findall(rest) if rest[:1].isdigit() else ()
    parts = tuple((int(n), _OLD.get(text := reason.strip(" ."), text)) for n, reason in found)
    # From 1.19 to 1.22 it was counted for each node.
    of_pod = next((reason for _, reason in parts if _OF_POD.match(reason)), "")
    return SchedulingFailure(int(head[2]), parts, of_pod if parts else rest, message)


# Which nodes satisfy the nodeSelector, affinity and volumes of a pod.

_NAMES_NODE = lazy_regex(r"(node|host|^metadata\.)(name)?$")
"""Keys whose value is the name of a node. Drivers of local volumes have their own: topology.topolvm.io/node."""


def selector_text(pod: Obj) -> str:
    return ",".join(f"{k}={v}" for k, v in sorted((pod["spec"].get("nodeSelector") or {}).items()))


def affinity_text(pod: Obj) -> str:
    terms = (required_affinity(pod) or {}).get("nodeSelectorTerms") or ()
    texts = []
    for term in terms:
        parts = (*(term.get("matchExpressions") or ()), *(term.get("matchFields") or ()))
        texts.append(
            " and ".join(f"{e.get('key')} {e.get('operator')} {','.join(e.get('values') or ())}".strip() for e in parts)
        )
    return " or ".join(texts)


def anti_terms(pod: Obj) -> list[Obj]:
    found = field_at(pod["spec"], "affinity", "podAntiAffinity")
    return list(found.get("requiredDuringSchedulingIgnoredDuringExecution") or ())


def affinity_terms(pod: Obj) -> list[Obj]:
    found = field_at(pod["spec"], "affinity", "podAffinity")
    return list(found.get("requiredDuringSchedulingIgnoredDuringExecution") or ())


def term_for_own_pods(case: Case, terms: Iterable[Obj]) -> Obj | None:
    """Return the term that selects the workload's own pods; None if there is none."""
    return next((t for t in terms if selector(t.get("labelSelector")).matches(case.pod_labels)), None)


def domains(case: Case, key: str, usable: bool = True) -> set[str]:
    """Return the values of a topology label on the nodes; if `usable`, only on nodes that the template's selector and affinity allow."""
    nodes = allowed_nodes(case, {"spec": case.pod_spec}) if usable else case.all_nodes
    return {value for node in nodes if (value := labels_of(node).get(key)) is not None}


def volume_nodes(case: Case, volume: Obj) -> list[Obj]:
    """Return the nodes on which a volume can be used."""
    required = ((volume["spec"].get("nodeAffinity") or {}).get("required")) or None
    return [n for n in case.all_nodes if required is None or node_selector_matches(required, n)]


def volumes_of(case: Case, pod: Obj) -> list[Obj]:
    """Return the volumes that the pod's PVCs are bound to."""
    claims = (case.claim_named(name) or {} for name in claim_names(pod))
    return [v for claim in claims if (v := case.volume_named(spec_of(claim).get("volumeName") or "")) is not None]


def lost_node(case: Case, volume: Obj) -> str:
    """Return the name of the node to which the volume is local, if that does not exist any more; else ""."""
    if volume_nodes(case, volume) or not case.all_nodes:
        return ""
    terms = field_at(volume["spec"], "nodeAffinity", "required").get("nodeSelectorTerms") or ()
    expressions = [e for t in terms for field in ("matchExpressions", "matchFields") for e in t.get(field) or ()]
    names_ = [n for e in expressions if _NAMES_NODE.search(str(e.get("key"))) for n in e.get("values") or ()]
    return str(names_[0]) if len(names_) == 1 else ""


def volume_affinity_text(volume: Obj) -> str:
    """Return the node affinity of a volume as text: "topology.kubernetes.io/zone in zone-a"; "" if it has none."""
    parts = affinity_expressions(volume)
    return " and ".join(
        f"{e.get('key')} {str(e.get('operator')).lower()} {', '.join(e.get('values') or ())}" for e in parts
    )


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
    words: tuple[str, ...] = ()
    """Those by which the reason was found."""

    def assess(self, case: Case) -> Assessment:
        """Assess the scheduler's message: its weight grows with the share of nodes."""
        weight = 0.95 if self.share >= 1 else 0.45 + 0.4 * self.share
        pod = self.pods[0]
        reason = next(
            (f"{n} {r}" for n, r in self.failure.reasons if any(w in r for w in self.words)),
            self.failure.pod_reason or f"{node_names(self.nodes)}: {self.reason}",
        )
        at = transition_at(condition(pod.pod, "PodScheduled"))
        out = Assessment(*self.pods).supports(
            weight,
            f"the scheduler found no node for {names(self.pods)}: {reason}",
            f"{pod.label} condition PodScheduled",
            at,
        )
        events = case.events_of(pod.pod, "FailedScheduling")
        if events:
            out.notes(
                f"FailedScheduling was reported {plural(events[-1].count, 'time')}",
                f"event on {pod.label}",
                events[-1].first,
            )
        return out

    @property
    def first(self) -> PodState:
        return self.pods[0]

    def because(self, reason: str) -> str:
        """Return the sentence of a finding."""
        return f"{names(self.pods)} cannot be scheduled: {reason}"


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
    return replace(best, pods=pods, words=words) if best is not None else None


def _blocked(case: Case, pod: PodState, failure: SchedulingFailure, words: tuple[str, ...]) -> UnschedulablePods | None:

    from quorate.diagnose.nodes.fit import is_decidable, meant_nodes

    if any(w in failure.pod_reason for w in words):
        return UnschedulablePods([pod], failure, 1.0)
    count = failure.count(*words)
    # A table of nodes tells neither their taints nor their room.
    nodes = [n for n in case.all_nodes if not is_from_text(n) or status_of(n).get("allocatable")]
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
    return [n for n in case.all_nodes if fits_node(pod, n)]


def untolerated_taints(pod: Obj, node: Obj) -> list[Obj]:
    """Return the taints of the node that keep the pod away."""
    return untolerated(node["spec"].get("taints") or (), pod["spec"].get("tolerations"))


def taint_text(taint: Obj) -> str:
    value = f"={taint['value']}" if taint.get("value") else ""
    return f"{taint.get('key')}{value}:{taint.get('effect')}"


def node_names(nodes: Iterable[Obj]) -> str:
    return some([name_of(n) for n in nodes], 4)
