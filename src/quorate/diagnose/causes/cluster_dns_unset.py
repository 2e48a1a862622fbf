"""The kubelet of a node has no address of the cluster's DNS, so pods there ask the DNS of the node, which knows no Services."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.model.command import get
from quorate.model.fix import Fix

ID = "cluster-dns-unset"
TITLE = "The kubelet does not know the cluster's DNS"
NEEDS = ("events", "pods")
EXPLAINS = ("name-unresolved", "logged-error", "not-ready", "crash-application")

REASON = "MissingClusterDNS"


def detect(case: Case) -> Hypothesis | None:
    events = [(pod, event) for pod in case.pods for event in case.events_of(pod.pod, REASON)]
    if not events:
        return None
    pod, event = events[-1]
    node = pod.node or "its node"
    assessment = Assessment().supports(0.93, event.message, f"event on {pod.label}: {REASON}", event.last)
    sentence = (
        f"the kubelet of {node} has no clusterDNS, so {pod.name} asks the DNS of the node: names of Services have no address there, "
        "others have"
    )
    advice = Fix(
        "Set clusterDNS in /var/lib/kubelet/config.yaml of the node to the address of the Service kube-dns, and clusterDomain to cluster.local "
        "(k3s, RKE2: leave --cluster-dns out). Restart the kubelet, then let the pods of that node be created again",
        (get("service", "kube-dns", n="kube-system"), get(raw=f"/api/v1/nodes/{node}/proxy/configz")),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[f"Node/{node}", pod.label], advice=advice)
