"""The cluster's DNS does not run, so pods cannot resolve the names of their peers."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.connections.listening import pods_behind
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import assess, logged
from quorate.diagnose.pods_with_labels import labels_of_pods
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.owners import WORKLOADS
from quorate.model.command import describe, get, kubectl
from quorate.model.fix import Fix, ObjectRef, Patch, scale
from quorate.model.pod_state import state_of

ID = "dns-not-ready"
TITLE = "The cluster's DNS is not ready"
NEEDS = ("pods", "deployments.apps", "services")
EXPLAINS = (
    "name-unresolved",
    "logged-error",
    "not-ready",
    "crash-application",
    "bootstrap-deadlock",
    "progress-deadline",
    "unhealthy-surge",
)

LABEL = ("k8s-app", "kube-dns")


def detect(case: Case) -> Hypothesis | None:
    if case.namespace == "kube-system":
        return None
    servers = [
        p
        for p in case.evidence.list("pods", "kube-system")
        if (p["metadata"].get("labels") or {}).get(LABEL[0]) == LABEL[1]
    ]
    states = [state_of(p, case.now, case.unreachable_nodes) for p in servers]
    if not states:
        return _without_pods(case)
    if any(s.stage == "ready" for s in states):
        return _unselected(case, servers)
    affected, problem = case.in_stage("unready", "crashing", "init"), logged(case, "unresolved")
    assessment = Assessment().supports(
        0.75 if affected else 0.5,
        f"0 of {len(states)} DNS pods are ready: {states[0].name} is {states[0].stage}",
        f"Pod/{states[0].name} (kube-system)",
        states[0].since,
    )
    if problem is not None:
        assessment.supports(0.6, f"its log says: {problem.message.text}", problem.where)
    if not affected:
        assessment.contradicts(0.3, "its own pods are ready")
    sentence = "names cannot be resolved: the DNS of the cluster is not ready" + (
        f"; this affects {names(affected)}" if affected else ""
    )
    advice = Fix(
        "Bring CoreDNS back. Old answers stay cached for up to 30 s",
        (
            get("pods", n="kube-system", l="k8s-app=kube-dns", o="wide"),
            kubectl("logs", n="kube-system", l="k8s-app=kube-dns", tail=50),
        ),
    )
    # Why a container is not ready says less than that the DNS is down.
    server = workload_of(case.evidence, servers[0]) if states[0].stage != "unready" else None
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[p.label for p in affected] or [case.label],
        advice=advice,
        suspect=ObjectRef(server["kind"], "kube-system", server["metadata"]["name"]) if server is not None else None,
    )


def _without_pods(case: Case) -> Hypothesis | None:
    """Find the Deployment of the DNS without a pod: it is scaled to 0, or its pods are not created."""
    found = case.evidence.list(WORKLOADS["Deployment"], "kube-system")
    servers = [d for d in found if labels_of_pods(d).get(LABEL[0]) == LABEL[1]]
    if not servers or any((d.get("status") or {}).get("readyReplicas") for d in servers):
        return None
    name = servers[0]["metadata"]["name"]
    subject = ObjectRef("Deployment", "kube-system", name)
    if any(d["spec"].get("replicas", 1) for d in servers):
        advice = Fix("See why it has no pods", (describe(f"deployment/{name}", n="kube-system"),))
        return _of_log(case, subject, "has no ready pod", advice)
    advice = Fix("Scale it up again", (scale(ObjectRef("Deployment", "kube-system", name), 2),))
    return _of_log(case, subject, "is scaled to 0", advice)


def _unselected(case: Case, servers: list[Obj]) -> Hypothesis | None:
    """Find the Service of the DNS that leads to none of its pods."""
    service = case.evidence.get("services", "kube-system", "kube-dns")
    if service is None or not service["spec"].get("selector") or pods_behind(case.evidence, service):
        return None
    change: list[Obj] = [{"op": "replace", "path": "/spec/selector", "value": dict([LABEL])}]
    advice = Fix("Let it select the pods of the DNS", (Patch(ObjectRef.of(service), change, "json"),))
    text = f"does not select {servers[0]['metadata']['name']}, nor any other pod"
    return _of_log(case, ObjectRef("Service", "kube-system", "kube-dns"), text, advice)


def _of_log(case: Case, at: ObjectRef, fault: str, advice: Fix) -> Hypothesis | None:
    """Return the fault if the log misses a name: a cluster may have another DNS in the place of this one."""
    problem = logged(case, "unresolved")
    if problem is None:
        return None
    assessment = assess(case, problem).supports(0.85, f"{at.label} {fault}", f"{at.label} (kube-system)")
    sentence = f"names cannot be resolved: {at.label} in kube-system, the DNS of the cluster, {fault}"
    return assessment.finding(ID, TITLE, sentence, objects=[at.label, *problem.labels], advice=advice)
