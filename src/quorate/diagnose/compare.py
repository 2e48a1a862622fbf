"""What sets a failing pod apart: from its healthy peers, from its own healthy time, and its node from theirs.

None of this needs knowledge of the software.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.diagnose.logs.patterns import Pattern, fold, is_among, patterns_of
from quorate.kube.clock import MINUTE
from quorate.kube.objects import status_of
from quorate.model.logs.lines import parse_lines
from quorate.model.pod_state import PodState

MAX_PEERS = 3
HEALTHY_RUN = 10 * MINUTE
"""A run that has lasted so long had a healthy time."""
NODE_FACTS = {
    "architecture": "architecture",
    "kernelVersion": "kernel",
    "osImage": "operating system",
    "containerRuntimeVersion": "container runtime",
    "kubeletVersion": "kubelet",
}


def usual_patterns(case: Case, pod: PodState, container: str) -> list[Pattern]:
    """Return what a container of a pod that is not ready also logs when all is well.

    That is what its ready peers log, and what it logged itself long before it failed.
    """
    peers = case.in_stage("ready")[:MAX_PEERS] if pod.stage != "ready" else []
    found = [pattern for peer in peers for pattern in patterns_of(case.evidence, peer.pod, container)]
    if pod.stage == "unready" and pod.was_ready and pod.since is not None:
        own = patterns_of(case.evidence, pod.pod, container)
        found += [p for p in own if p.first_at is not None and p.first_at < pod.since - HEALTHY_RUN]
    elif pod.stage == "unready" and pod.exit is not None and (pod.exit.duration or 0) > HEALTHY_RUN:
        earlier = fold(parse_lines(case.evidence.timed_log(pod.pod, container, True)))
        found += [p for p in earlier if p.first_at and p.first_at < (pod.exit.finished or 0) - HEALTHY_RUN]
    return found


def unusual_patterns(case: Case, pod: PodState, container: str) -> list[Pattern]:
    """Return the patterns of its log but the usual ones, in order."""
    usual = usual_patterns(case, pod, container)
    return [p for p in patterns_of(case.evidence, pod.pod, container) if not is_among(p.line.text, usual)]


@dataclass(frozen=True, slots=True)
class NodeDifference:
    """A fact in which the nodes of all failing pods differ from those of all healthy ones."""

    nodes: tuple[str, ...]
    text: str


def node_differences(case: Case, failing: Sequence[PodState], healthy: Sequence[PodState]) -> Iterator[NodeDifference]:
    here, there = (sorted({p.node for p in pods if p.node}) for pods in (failing, healthy))
    for field, name in NODE_FACTS.items() if here and there else ():
        own, usual = ({_fact(case, node, field) for node in nodes} for nodes in (here, there))
        if len(own) == len(usual) == 1 and own != usual and "" not in own | usual:
            yield NodeDifference(
                tuple(here), f"{', '.join(here)} has {name} {own.pop()}, where the others have {usual.pop()}"
            )


def _fact(case: Case, node: str, field: str) -> str:
    return str((status_of(case.node_named(node) or {}).get("nodeInfo") or {}).get(field) or "")
