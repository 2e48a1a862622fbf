"""Pods answer at their own addresses, and not at that of their Service: the nodes do not pass it on."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.model.command import command, get, kubectl
from quorate.model.events import BYPASSED
from quorate.model.fix import Fix, Manual

TITLE = "The address of a Service does not lead to its pods"

BRIDGED = "Answers between pods of one node do not pass the rules of kube-proxy"
FILTER = Fix(
    "On each node load br_netfilter and set net.bridge.bridge-nf-call-iptables=1, in files of /etc/modules-load.d and /etc/sysctl.d so that it holds after "
    "a restart. If that is so already, look at kube-proxy on this node",
    (
        Manual(
            command("sudo", "modprobe", "br_netfilter")
            & command("sudo", "sysctl", w="net.bridge.bridge-nf-call-iptables=1")
        ),
    ),
    "a restart of the DNS does not help",
)


def dead_address(case: Case) -> Hypothesis | None:
    """Return that only the pods of the DNS answer, and not its Service, as a finding of the cause."""
    event = next(reversed(case.events_of(case.obj, BYPASSED)), None)
    if event is None:
        return None
    assessment = Assessment().supports(0.85, event.message, "the lookups in the text", event.last)
    if "on the same node" in event.message:
        sentence = (
            f"{event.message}: between pods of one node the answer comes back over the bridge, past the rules that give it the address of the Service, "
            "as br_netfilter is not on"
        )
        return assessment.finding(sentence, title=BRIDGED, objects=[case.label], advice=FILTER)
    sentence = (
        f"{event.message}: the DNS itself works. The node of the client does not pass on the address of the Service"
    )
    advice = Fix(
        "Look at kube-proxy, or what replaces it, on the node of the client: whether it runs, what it logs, and whether it has rules for this address. "
        "See also that the Service has endpoints. With NodeLocal DNSCache the pods ask its address instead: then look at its pod on that node",
        (
            get("pods", n="kube-system", o="wide"),
            kubectl("logs", n="kube-system", l="k8s-app=kube-proxy", tail=50),
            get("service,endpoints", n=case.namespace),
        ),
        "a restart of the DNS does not help",
    )
    return assessment.finding(sentence, title=TITLE, objects=[case.label], advice=advice)
