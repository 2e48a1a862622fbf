"""The governing Service of a StatefulSet does not exist, so its pods have no DNS names.

The API server does not check it (kubernetes/kubernetes#69608): only the peers notice.
"""

from quorate.checks.mistakes import headless_service
from quorate.diagnose.case import Case
from quorate.diagnose.connections.complaints import logs_were_read
from quorate.diagnose.full_quotas import full_count
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import logged
from quorate.kube.suggestions import nearest
from quorate.model.fix import Fix
from quorate.model.logs.messages import may_say
from quorate.model.pod_state import is_placeholder

ID = "headless-service-missing"
TITLE = "The governing Service does not exist"
NEEDS = ("services",)
EXPLAINS = (
    "not-ready",
    "crash-application",
    "dns-not-ready",
    "readiness-probe-wrong",
    "slow-start",
    "service-selector-mismatch",
    "name-unresolved",
    "logged-error",
)


def detect(case: Case) -> Hypothesis | None:
    name = case.spec.get("serviceName") if case.kind == "StatefulSet" else None
    if not name or not case.evidence.was_read("services", case.namespace):
        return None
    if case.evidence.get("services", case.namespace, name) is not None:
        return None
    if case.pods and all(is_placeholder(p.pod) for p in case.pods):
        return None  # Nobody calls them.
    assessment = Assessment().supports(
        0.9, f"there is no Service {name} in {case.namespace}", f"{case.label} spec.serviceName"
    )
    other_services = [s["metadata"]["name"] for s in case.services]
    if other_services:
        assessment.supports(0.1, f"{', '.join(other_services)} selects its pods, but gives them no names under {name}")
    waiting = case.in_stage("unscheduled", "creating", "image", "config")
    if (waiting or case.missing_count) and not case.in_stage("crashing", "unready", "init"):
        assessment.contradicts(0.35, "its pods wait for something else: they start without a name")
    elif case.desired == 1 and case.in_stage("crashing", "unready") and _misses_no_name(case):
        assessment.contradicts(0.6, "it has no peers, and its log misses no name")
    alone = case.desired <= 1 and not case.unhealthy_pods and not case.missing_count
    suggestions = nearest(str(name), other_services, 1) or [n for n in other_services if n]
    sentence = (
        f"{case.label} names the Service {name}, which does not exist: "
        f"{case.name}-0.{name}.{case.namespace}.svc cannot be resolved"
    )
    labels = dict(sorted(((case.spec.get("selector") or {}).get("matchLabels") or case.pod_labels).items()))
    selector = ",".join(f"{k}={v}" for k, v in labels.items())
    advice = Fix(
        f"Create the headless Service {name} with the selector {selector}"
        + (
            f". If {suggestions[0]} was meant: serviceName is immutable, so re-create the StatefulSet without deleting its pods"
            if suggestions
            else ""
        ),
        (headless_service(case.namespace, str(name), labels, case.template.get("spec") or {}),),
        "none for running pods",
    )
    objects = [case.label, f"Service/{name}"]
    if (full := full_count(case.evidence, case.namespace, "services")) is not None:
        sentence += f", and {full.text}"
        advice, objects = full.before(advice), [full.label, *objects]
    return assessment.finding(
        ID, TITLE, sentence, objects=objects, advice=advice, severity="notice" if alone else "problem"
    )


def _misses_no_name(case: Case) -> bool:
    """Whether its log was read, and has neither a name that is not resolved nor that of its pod under the Service."""
    own = f"{case.name}-0.{case.spec.get('serviceName')}".lower()
    is_named = any(may_say(case.evidence, p.pod, p.container, (own,)) for p in case.unhealthy_pods)
    return logs_were_read(case.evidence, case.obj) and not is_named and logged(case, "unresolved") is None
