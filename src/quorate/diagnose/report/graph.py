"""The graph and the folded logs of a diagnosis as plain text, for an assistant that looks for the cause itself."""

from collections.abc import Iterator

from quorate.diagnose.case import Case
from quorate.diagnose.graph import Edge, reachable
from quorate.diagnose.logs.digest import folded_logs
from quorate.diagnose.selection import unique
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS
from quorate.kube.times import time_text
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.redaction import sanitize

MAX_PATTERNS = 12


def graph_text(evidence: Evidence, obj: Obj) -> str:
    """Return a line for each edge that can be reached from an object, then the log patterns of the workloads among them."""
    ref = ObjectRef.of(obj)
    obj = evidence.get(ref.resource, ref.namespace, ref.name) or obj
    edges = reachable(evidence, obj)
    workloads = unique((obj, *(e.found for e in edges if e.found is not None and e.found["kind"] in WORKLOADS)))
    lines = [*(_edge(evidence, edge) for edge in edges), *(w for o in workloads for w in _state(Case(evidence, o)))]
    return "\n".join(map(sanitize, lines))


def _edge(evidence: Evidence, edge: Edge) -> str:
    is_read = evidence.was_read(edge.target.resource, edge.target.namespace or None)
    state = "" if edge.found is not None else ", which does not exist" if is_read else ", which was not read"
    return f"{edge.source.label} {edge.kind} {edge.target.label}{state} ({edge.where})"


def _state(case: Case) -> Iterator[str]:
    if case.has_pods:
        yield ""
        yield "; ".join(
            (
                f"{case.label}: {case.ready} of {case.desired} ready",
                *(f"{p.name}: {p.stage}" for p in case.unhealthy_pods),
            )
        )
    for log in folded_logs(case, MAX_PATTERNS):
        yield f"log of {log.pod} ({log.container}), folded:"
        for p in log.patterns:
            times = " to ".join(dict.fromkeys(time_text(at) for at in (p.first_at, p.last_at) if at is not None))
            yield "  " + " ".join(filter(None, (f"{p.count}x", times, p.level and f"[{p.level}]", p.text[:400])))
