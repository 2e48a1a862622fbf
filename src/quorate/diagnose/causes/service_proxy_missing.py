"""kube-proxy has no pod on the node of a caller, so the addresses of Services lead nowhere there, or to pods that are gone."""

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import service_of_host
from quorate.diagnose.connections.listening import is_headless, ready_behind
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import assess, logged, state_of_pods
from quorate.diagnose.missing_daemons import missing_plugin
from quorate.model.command import get
from quorate.model.components import pod_on
from quorate.model.fix import Fix

ID = "service-proxy-missing"
TITLE = "kube-proxy does not run on the node"
NEEDS = ("pods", "services", "nodes", "daemonsets.apps")
EXPLAINS = (
    "logged-error",
    "crash-application",
    "not-ready",
    "init-stuck",
    "slow-start",
    "progress-deadline",
    "unhealthy-surge",
)

REPLACEMENTS = ("cilium", "kube-router", "antrea", "ovnkube")
"""Network plugins that do its work. Their installers switch it off by a nodeSelector that no node has."""


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "refused")
    service = service_of_host(case.evidence, problem.named("host"), case.namespace) if problem is not None else None
    if problem is None or service is None or is_headless(service) or not ready_behind(case.evidence, service):
        return None
    node = problem.first.node
    missing = missing_plugin(case.evidence, node, ("kube-proxy",))
    if missing is None or pod_on(case.evidence, node, REPLACEMENTS) is not None:
        return None
    assessment = assess(case, problem).supports(0.5, missing.text, missing.where)
    sentence = f"{state_of_pods(problem)}: Service {service['metadata']['name']} has ready pods, and is not reached: {missing.text}"
    advice = Fix(
        f"Let {missing.label} run on {node} again",
        (get("daemonsets,pods", n="kube-system", o="wide"),),
        "not if the network plugin does its work, as Calico with eBPF: then it was switched off on purpose",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[missing.label, *problem.labels], advice=advice)
