"""The pod must run near other pods, but these do not run, or run where it cannot."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.placement import affinity_terms
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.scheduling import assess, find_unschedulable
from quorate.kube.selectors import selector, text

ID = "pod-affinity-unmatched"
TITLE = "The pods that it must be near do not run"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "bootstrap-deadlock")

REASON = "didn't match pod affinity rules"


def detect(case: Case) -> Hypothesis | None:
    blocked_pods = find_unschedulable(case, REASON)
    if blocked_pods is None:
        return None
    pod = blocked_pods.pods[0]
    assessment = assess(case, blocked_pods, REASON)
    detail = ""
    for term in affinity_terms(pod.pod):
        pod_selector = selector(term.get("labelSelector"))
        running = [
            p
            for p in case.evidence.list("pods", case.namespace)
            if pod_selector.matches(p["metadata"].get("labels")) and p["spec"].get("nodeName")
        ]
        detail = f"{text(term.get('labelSelector'))} in the same {term.get('topologyKey')}"
        if not running:
            assessment.supports(
                0.7,
                f"no pod with {text(term.get('labelSelector'))} runs in {case.namespace}",
                f"{pod.label} spec.affinity.podAffinity",
            )
            break
    sentence = f"{names(blocked_pods.pods)} cannot be scheduled: it must be near pods with {detail}, and no node satisfies that"
    advice = advice_with_rollback(case, "Start the pods that it must be near, or make the affinity a preference")
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in blocked_pods.pods], advice=advice)
