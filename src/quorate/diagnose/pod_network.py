"""The network between the nodes does not carry the traffic of pods: they reach those on their own node, and no others."""

import ipaddress

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, assess, logged_problems
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get, kubectl, placeholder
from quorate.model.events import ONE_NODE, UNHEARD
from quorate.model.fix import Fix

TITLE = "Pods do not reach those on other nodes"
UNREACHED = "The DNS runs, and pods do not reach it"
LOST = "Several servers do not answer, as if the network lost what pods send"
ADVICE = Fix(
    "Let the nodes pass what the network plugin sends between them, in firewalls and security groups: UDP 8472 for flannel and Cilium, UDP 4789, "
    "IP-in-IP or TCP 179 for Calico. Stop firewalld and ufw on the nodes, or let them forward the ranges of the pods. With several network cards the "
    "plugin has to use the one that connects the nodes. On VMware and some other virtual machines only ping gets through until the checksums are "
    "computed by the system: ethtool -K flannel.1 tx-checksum-ip-generic off",
    (get("nodes", o="wide"), get("pods", A=True, o="wide")),
    "a restart of the DNS or of the pods does not help for long",
)
CLOSED = "Pods reach nothing outside of the cluster"
WAY_OUT = Fix(
    "Ask one of these servers from a node, and from a pod there. If only the node gets an answer, it does not pass on what pods send: the network plugin "
    "has to hide their addresses behind that of the node (masquerade, natOutgoing), the node has to forward (net.ipv4.ip_forward, the policy of the chain "
    "FORWARD, firewalld), and the range of the pods must not be one that the network outside uses, too",
    (
        kubectl("run", "net-test", rm=True, it=True, restart="Never", image="busybox:1.28").running(
            "nslookup", "example.com", placeholder("address-of-the-server")
        ),
        get("nodes", o="wide"),
    ),
    "a restart of the DNS does not help",
)
_SILENT = lazy_regex(r"i/o timeout|timed out|no route to host")


def one_node_only(case: Case) -> Hypothesis | None:
    """Return that the DNS answers some lookups of a text and not others, as a finding of the cause."""
    event = next(reversed(case.events_of(case.obj, ONE_NODE)), None)
    if event is None:
        return None
    is_unheard = event.message.startswith(UNHEARD)
    assessment = Assessment().supports(0.6 if is_unheard else 0.8, event.message, "the lookups in the text", event.last)
    if is_unheard:
        sentence = f"{event.message}: what pods send to those on other nodes gets lost, or kube-proxy does not run on the node of the client"
        return assessment.finding(sentence, title=UNREACHED, objects=[case.label], advice=ADVICE)
    sentence = f"{event.message}: it works, but the network between the nodes does not carry what pods send to those on other nodes"
    return assessment.finding(sentence, title=TITLE, objects=[case.label], advice=ADVICE)


def several_unreached(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    """Return that several addresses within the cluster give no answer, as a finding of the cause: one server alone may be down."""
    found = [p for p in logged_problems(case) if p.message.kind == "refused" and _SILENT.search(p.message.text)]
    hosts = list(dict.fromkeys(p.named("host") for p in found if _is_private(p.named("host"))))
    others = [h for h in hosts if h != problem.named("host")]
    if problem not in found or len(hosts) < 2 or problem.first.stage != "unseen":
        return None
    assessment = assess(case, problem).supports(
        0.5, f"{', '.join(others)} {'does' if len(others) == 1 else 'do'} not answer either", problem.where
    )
    if all(p.named("port") == "53" and p.message.phrase.software == "CoreDNS" for p in found):
        sentence = f"neither {' nor '.join(hosts[:3])} answers the DNS of the cluster: pods seem to reach nothing outside of the cluster"
        return assessment.finding(sentence, title=CLOSED, objects=[case.label], advice=WAY_OUT)
    assessment.missing("on which nodes their pods run")
    sentence = f"{' and '.join(hosts[:3])} give no answer at all: mostly not the servers are at fault, but the network in between"
    return assessment.finding(sentence, title=LOST, objects=[case.label], advice=ADVICE)


def _is_private(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_private
    except ValueError:
        return False
