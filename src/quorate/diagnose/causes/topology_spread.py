"""A topology spread constraint excludes every node: the spread would become too uneven."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.placement import domains
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.scheduling import assess, find_unschedulable
from quorate.model.command import get

ID = "topology-spread"
TITLE = "Topology spread excludes every node"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "bootstrap-deadlock")

REASON = "didn't match pod topology spread constraints"


def detect(case: Case) -> Hypothesis | None:
    blocked_pods = find_unschedulable(case, REASON)
    if blocked_pods is None:
        return None
    pod = blocked_pods.pods[0]
    assessment = assess(case, blocked_pods, REASON)
    constraints = [
        c
        for c in pod.pod["spec"].get("topologySpreadConstraints") or ()
        if c.get("whenUnsatisfiable") != "ScheduleAnyway"
    ]
    details = []
    for constraint in constraints:
        key, domain_values = (
            str(constraint.get("topologyKey")),
            domains(case, str(constraint.get("topologyKey")), usable=False),
        )
        min_domains = int(constraint.get("minDomains") or 0)
        count = f"{len(domain_values)} " if case.evidence.list("nodes") else ""
        details.append(f"maxSkew {constraint.get('maxSkew', 1)} over {count}{key}")
        if not domain_values and case.evidence.list("nodes"):
            assessment.supports(0.7, f"no node has the label {key}", f"{pod.label} spec.topologySpreadConstraints")
        elif min_domains > len(domain_values) > 0:
            assessment.supports(
                0.7,
                f"it needs {min_domains} {key}, and there are {len(domain_values)}",
                f"{pod.label} spec.topologySpreadConstraints",
            )
        else:
            assessment.supports(0.2, details[-1], f"{pod.label} spec.topologySpreadConstraints")
    sentence = f"{names(blocked_pods.pods)} cannot be scheduled: no node satisfies the spread constraints ({'; '.join(details) or 'not known'})"
    summary = "Add nodes in the missing domains, raise maxSkew, or use whenUnsatisfiable: ScheduleAnyway"
    if not case.evidence.list("nodes") and (cordoned := blocked_pods.failure.count("were unschedulable")):
        sentence += f", and {cordoned} {'node is' if cordoned == 1 else 'nodes are'} cordoned"
        summary = f"If a node is being drained, wait until it is uncordoned. Otherwise a{summary[1:]}"
    advice = advice_with_rollback(case, summary, get("nodes", L="topology.kubernetes.io/zone"))
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in blocked_pods.pods], advice=advice)
