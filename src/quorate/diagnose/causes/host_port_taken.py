"""The pod needs a host port, and another pod uses it on every node that could run the pod."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.placement import volume_affinity_text, volumes_of
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.scheduling import assess, find_unschedulable, node_names
from quorate.diagnose.surge import end_old_pod_first, kept_old_pods
from quorate.kube import Obj
from quorate.kube.pod import is_finished
from quorate.model.command import get, grep
from quorate.model.fix import Fix

ID = "host-port-taken"
TITLE = "The host port is taken"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "bootstrap-deadlock")

REASON = "didn't have free ports"


def detect(case: Case) -> Hypothesis | None:
    blocked_pods = find_unschedulable(case, REASON)
    if blocked_pods is None:
        return None
    pod = blocked_pods.pods[0]
    ports = sorted(_host_ports(pod.pod))
    assessment = assess(case, blocked_pods, REASON)
    if ports:
        assessment.supports(
            0.4, f"it needs the host port(s) {', '.join(ports)}", f"{pod.label} spec.containers[].ports[].hostPort"
        )
    sentence = (
        f"{names(blocked_pods.pods)} cannot be scheduled: host port {', '.join(ports) or 'it needs'} is taken on "
        "every node that could run it"
    )
    summary = "Use a Service instead of a host port: a host port allows only one such pod on a node, and no surge"
    there = [
        p for n in blocked_pods.nodes for p in case.evidence.objects.indexed("pods", "node", n["metadata"]["name"])
    ]
    holders = [p["metadata"]["name"] for p in there if not is_finished(p) and _host_ports(p) & {*ports}]
    sentence += f", by {', '.join(holders[:3])}" if holders else ""
    pinned = next((v for v in volumes_of(case, pod.pod) if volume_affinity_text(v)), None)
    if pinned is not None and blocked_pods.nodes:
        sentence += f": its volume {pinned['metadata']['name']} lets it run only on {node_names(blocked_pods.nodes)}"
        summary += f". Or add a node where its volume is ({volume_affinity_text(pinned)}), or move what has the port"
    advice = advice_with_rollback(case, summary)
    if any("klipper-lb" in str(c.get("image")) for c in pod.pod["spec"].get("containers") or ()):
        sentence += ". k3s makes these pods for a Service of type LoadBalancer, with its ports as host ports"
        advice = Fix(
            "Give that Service another port, or make it a ClusterIP behind the ingress controller if that has the port. For two Services on one "
            "port, use a load balancer with addresses of its own, such as MetalLB, and start k3s with --disable=servicelb",
            (get("services", A=True) | grep("LoadBalancer"),),
            "k3s takes back changes of the DaemonSet; without servicelb, no Service has the addresses of the nodes any more",
        )
    elif any(p.name in holders or (not holders and _host_ports(p.pod) & {*ports}) for p in kept_old_pods(case, pod)):
        sentence += ". The rolling update keeps the old pod until the new one is ready"
        advice = end_old_pod_first(case, "use a Service instead of a host port")
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in blocked_pods.pods], advice=advice)


def _host_ports(pod: Obj) -> set[str]:
    containers = pod["spec"].get("containers") or ()
    return {str(p["hostPort"]) for c in containers for p in c.get("ports") or () if p.get("hostPort")}
