"""Generate a starter SLO file, with one availability SLO for each StatefulSet."""

import json
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import count, groupby

from quorate.kube.clock import MINUTE, Duration
from quorate.monitoring.promql import duration_text
from quorate.monitoring.slo.limits import pages_after
from quorate.monitoring.slo.objective import BURN_ALERT, DEFAULT_TARGET, Availability, Objective
from quorate.monitoring.slo.queries import query_of, selector_of

RESTARTING_TARGET = 99.5
"""For StatefulSets in which each restart is an outage: a restart of a few minutes does not page."""
_NAME_LENGTH = 63


@dataclass(frozen=True, slots=True)
class Candidate:
    """A StatefulSet. `needed`: how many of its `replicas` must be ready. `software` is "" if it is not known."""

    availability: Availability
    replicas: int
    needed: int
    software: str

    @property
    def has_no_spare(self) -> bool:
        return 0 < self.replicas <= self.needed

    def objective(self, target: float | None, period: Duration) -> Objective:
        usual = RESTARTING_TARGET if self.has_no_spare else DEFAULT_TARGET
        return Objective("", usual if target is None else target, period, self.availability)


def sloth_file(candidates: Iterable[Candidate], target: float | None, period: Duration) -> str:
    """Return one document for each namespace. `target` None: a default for each StatefulSet."""
    option = "" if duration_text(period) == "30d" else f" --period {duration_text(period)}"
    documents = []
    for namespace, named in groupby(_named(candidates), lambda pair: pair[1].availability.namespace):
        lines = ["version: prometheus/v1", f"service: {json.dumps(namespace)}", "slos:"]
        for name, candidate in named:
            objective = candidate.objective(target, period)
            lines += [
                *(f"  # {remark}" for remark in _remarks(candidate, objective)),
                f"  - name: {name}",
                f"    objective: {objective.target:.10g}",
                "    sli:",
                "      raw:",
                f"        error_ratio_query: {query_of(candidate.availability)}",
                "    alerting:",
                f"      name: {BURN_ALERT}",
                "      page_alert: {labels: {severity: critical}}",
                "      ticket_alert: {labels: {severity: warning}}",
            ]
        documents.append(lines)
    return _file("Sloth's format", option, documents)


def openslo_file(candidates: Iterable[Candidate], target: float | None, period: Duration) -> str:
    """Return one document for each StatefulSet. `target` None: a default for each StatefulSet."""
    documents = []
    taken: set[str] = set()
    for own, candidate in _named(candidates):
        objective, namespace = candidate.objective(target, period), candidate.availability.namespace
        name = _unused(f"{namespace}-{own}".replace(".", "-")[: _NAME_LENGTH - 4].rstrip("-"), "", taken)
        documents.append(
            [
                *(f"# {remark}" for remark in _remarks(candidate, objective)),
                "apiVersion: openslo/v1",
                "kind: SLO",
                f"metadata: {{name: {name}}}",
                "spec:",
                f"  service: {json.dumps(namespace)}",
                "  indicator:",
                f"    metadata: {{name: {name}}}",
                "    spec:",
                "      ratioMetric:",
                "        rawType: failure",
                "        raw:",
                "          metricSource:",
                "            type: Prometheus",
                "            spec:",
                f"              query: {selector_of(candidate.availability)}",
                f"  timeWindow: [{{duration: {duration_text(period)}, isRolling: true}}]",
                "  budgetingMethod: Occurrences",
                f"  objectives: [{{targetPercent: {objective.target:.10g}}}]",
            ]
        )
    return _file("OpenSLO v1", "", documents)


def _file(form: str, option: str, documents: Sequence[list[str]]) -> str:
    head = (
        f"# SLOs in {form}. Generate Prometheus rules with: quorate alerts rules --slo FILE{option}\n"
        "# without_quorum counts the time without a majority of ready pods, without_member the time without any.\n"
    )
    return head + "---\n".join("".join(f"{line}\n" for line in lines) for lines in documents)


def _named(candidates: Iterable[Candidate]) -> Iterator[tuple[str, Candidate]]:
    """Yield them in order, each with a name that is unique after its namespace and a dash, as a-b/c and a/b-c would not be."""
    taken: set[str] = set()
    for candidate in sorted(candidates, key=lambda c: (c.availability.namespace, c.availability.statefulset)):
        availability = candidate.availability
        yield _unused(f"{availability.statefulset}-availability", f"{availability.namespace}-", taken), candidate


def _unused(name: str, prefix: str, taken: set[str]) -> str:
    free = next(n for i in count(1) if prefix + (n := f"{name}-{i}" if i > 1 else name) not in taken)
    taken.add(prefix + free)
    return free


def _remarks(candidate: Candidate, objective: Objective) -> Iterator[str]:
    replicas, is_voting = candidate.replicas, candidate.availability.needs == "majority"
    what = candidate.software or "Unknown software"
    if replicas < 2:
        yield f"{what}, {'1 replica' if replicas else 'scaled to 0: it is measured when it runs again'}."
    else:
        yield f"{what}, {replicas} replicas; it needs {f'{candidate.needed}, a majority' if is_voting else 'one'}."
    if replicas > 1 and is_voting and not candidate.software:
        yield "If one replica is enough, replace without_quorum with without_member."
    if candidate.has_no_spare:
        minutes = pages_after(objective) / MINUTE
        yield f"Each restart is an outage. At {objective.target:.10g} % it pages after {minutes:.1f} minutes."
