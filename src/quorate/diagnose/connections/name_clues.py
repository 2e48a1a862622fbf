"""Why a name of the cluster has no address, as far as the message, the pod that it names and a pasted text tell."""

import re
from dataclasses import dataclass

from quorate.checks.mistakes import PUBLISH
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import is_ready
from quorate.model.command import get, kubectl
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef, Patch, Step
from quorate.model.unseen import UNNAMED
from quorate.software.configuration import says
from quorate.software.entry import catalogue
from quorate.software.servers import client_programs

NO_ANSWER = lazy_regex(
    r"server misbehaving|SERVFAIL|EAI_AGAIN|i/o timeout|temporary failure|try again|timed out|timeout", re.I
)
"""Other than "no such host", these say that a DNS server had no answer, not that the name does not exist."""
_SERVER = lazy_regex(r"(?:\bon |->)\[?(?P<server>[\da-f.:]+?)\]?:53\b")
_DENIED = lazy_regex(
    r"(?<!no )\b(?:egress|network ?polic(?:y|ies))\b[^.\n]{0,60}\b(?:den(?:y|ies|ied)|block(?:s|ed)?)\b|\bdefault[- ]deny\b|\bdeny[- ]all\b",
    re.I,
)
_OTHER_SYSTEM = lazy_regex(r"nodename nor servname|No such host is known", re.I)
"""How macOS and Windows say it, on which no pods run that ask for names of the cluster."""
_OUTSIDE = lazy_regex(
    r"\bport-forward\b|\b(?:outside|external to)(?: of)?(?: the| my| our)?(?: k8s| kubernetes| k3s)? cluster\b|"
    r"\bfrom (?:the )?outside\b|\bmy (?:local )?(?:laptop|machine|pc|mac)\b",
    re.I | re.M,
)
_MEMBER = lazy_regex(r"-\d+$")
_NO_ADDRESS = lazy_regex(
    r"not find address|host not found|no such host|not known|ENOTFOUND|NXDOMAIN|unknown ?host|resolve", re.I
)
_DOMAIN = r"^\s*(?:Name:|search)\s.*\.svc\.(?!{own}\b)([a-z][\w.-]*\w)"
"""Where nslookup and resolv.conf name the domain of the cluster."""


@dataclass(frozen=True, slots=True)
class Clue:
    """Why a name is not resolved. `weight`: how much the text says so itself."""

    title: str
    text: str
    summary: str
    commands: tuple[Step, ...] = ()
    weight: float = 0


def silent_dns(message: str) -> Clue | None:
    """Return that the DNS server does not answer, if the message names it: then nothing is known about the name."""
    found = _SERVER.search(message) if NO_ANSWER.search(message) else None
    if found is None:
        return None
    return Clue(
        "The cluster's DNS does not answer",
        f"the DNS server {found['server']} does not answer, so this is not about the name",
        "See whether the pods of the DNS run. If they do, ask them from a pod on their own node: if only pods on other nodes get no answer, the nodes keep "
        "each other's packets out. Let the traffic of the pod network through their firewalls (VXLAN: UDP 8472 with flannel, 4789 with Calico)",
        (get("pods", n="kube-system", l="k8s-app=kube-dns", o="wide"),),
        0.5,
    )


def full_name_known(evidence: Evidence, host: str) -> Clue | None:
    """Return that the DNS has the name, if the text shows a lookup that found it with its domain."""
    found = re.search(rf"^Name:\s+({re.escape(host)}\.[\w.-]*svc[\w.-]*)$", evidence.text, re.M) if host else None
    if found is None:
        return None
    return Clue(
        "The nslookup of newer busybox images does not complete names",
        f"the DNS knows {found[1]}: it is nslookup that does not try the domains of /etc/resolv.conf, as in busybox since 1.29",
        "Ask for the full name, or use busybox:1.28 or another image for tests. Other programs are not affected",
        (
            kubectl("run", "dns-test", rm=True, it=True, restart="Never", image="busybox:1.28").running(
                "nslookup", "kubernetes.default"
            ),
        ),
        0.6,
    )


def clue_of(evidence: Evidence, host: str, place: tuple[str, str], message: str, log: str, pod: str) -> Clue | None:
    """Return why the name of a Service, or of a pod behind it, is not resolved; None if nothing tells.

    `place` is (namespace, name) of that Service, `log` and `pod` are those that ask for it.
    """
    context = evidence.text or log
    if (silent := silent_dns(message)) is not None:
        return silent
    if found := _DENIED.search(evidence.text):
        return Clue(
            "A network policy keeps it from the DNS",
            f"the text says that traffic is denied ({found[0].strip()}), and that includes the questions to the DNS",
            "Allow its pods to send to port 53 (UDP and TCP) of the cluster's DNS, and to each other on the ports of their group",
            (get("networkpolicies", n=place[0]),),
            0.5,
        )
    if host == "kubernetes" and place[0] not in ("default", ""):
        return Clue(
            "A name without a namespace is looked up in that of the pod",
            f"the Service kubernetes is in namespace default, and a name alone is looked up in that of the pod, {place[0]}",
            "Ask for kubernetes.default.svc, in which the certificate of the API server is valid as well",
            weight=0.8,
        )
    domain = host.rstrip(".").partition(".svc.")[2]
    if domain and (other := re.search(_DOMAIN.format(own=re.escape(domain)), context, re.M | re.I)):
        return Clue(
            "The cluster has another DNS domain",
            f"the domain of this cluster is {other[1]}, not {domain}",
            f"Give the software the right domain: in most Helm charts clusterDomain={other[1]}",
            (get("configmap", "coredns", n="kube-system", o="yaml"),),
            0.6,
        )
    is_client = any(says(context, entry.clients.redirected) for entry in catalogue().values())
    run_by_hand = rf"^\W{{0,4}}{client_programs()}\b.*\$\(kubectl\b"
    is_outside = (pod == UNNAMED or is_client) and bool(
        _OUTSIDE.search(evidence.text) or says(evidence.text, run_by_hand)
    )
    if is_outside and host.split(".")[0] == place[1] and not is_client:
        return Clue(
            "A client outside of the cluster calls a name that exists only within it",
            "names of Services have an address only for pods, and the client seems to run outside of the cluster",
            f"Run the client in a pod, or forward a port and call localhost instead: {kubectl('port-forward', f'service/{place[1]}')} with the port of the Service. "
            "Who is outside for good needs a Service of type LoadBalancer or NodePort",
            (get("service", place[1], n=place[0]),),
            0.4,
        )
    if _OTHER_SYSTEM.search(log) or is_outside or (pod == UNNAMED and is_client):
        return Clue(
            "A client outside of the cluster is sent to an address within it",
            "it exists only within the cluster, and the client seems to be outside. A server such as Kafka tells its clients the address of each "
            "member, whatever address they called first",
            "Let the members advertise an address that the client reaches: for Kafka a listener of its own for clients outside (Strimzi: type nodeport or "
            "loadbalancer; Bitnami's chart: externalAccess.enabled). Or run the client in the cluster. A port-forward to one Service is not enough",
            (get("services", n=place[0]),),
            0.4,
        )
    return _member(evidence, host, place, log)


def _member(evidence: Evidence, host: str, place: tuple[str, str], log: str) -> Clue | None:
    """Return that a pod has no name while it is not ready, if the name is that of a pod and nothing says that it is ready."""
    (namespace, name), labels = place, host.split(".")
    if len(labels) < 2 or labels[1] != name or not _MEMBER.search(labels[0]):
        return None
    service, member = evidence.get("services", namespace, name), evidence.get("pods", namespace, labels[0])
    lists_all = service is not None and bool(service["spec"].get("publishNotReadyAddresses"))
    if lists_all or (member is not None and is_ready(member)):
        return None
    later = _members_after_the_first(labels[0], name, log) if member is None else []
    if later:
        return Clue(
            "The first pod waits for others that are created only when it is ready",
            f"{' and '.join(later)} have no address, and probably do not exist: a StatefulSet creates its pods one after the other, each when the one "
            "before it is ready",
            f"See whether {later[0]} exists, and how many replicas the StatefulSet has. If it waits for this pod, let it start all at once: "
            f"podManagementPolicy: Parallel, for which the StatefulSet is made again (kubectl delete statefulset NAME --cascade=orphan keeps the pods), and "
            f"publishNotReadyAddresses: true in Service {name}",
            (get("statefulsets,pods", n=namespace),),
            0.3,
        )
    text = f"the name of the pod {labels[0]} exists only while that is ready, unless Service {name} publishes the others as well"
    patch = Patch(ObjectRef("Service", namespace, name), PUBLISH, "strategic")
    return Clue(
        "A pod has no name in the DNS before it is ready",
        text,
        f"See whether {labels[0]} runs, and why it is not ready. If the members have to find each other before they are ready, let Service {name} publish "
        "the addresses of all of them (publishNotReadyAddresses: true)",
        (get("pod", labels[0], n=namespace), patch),
    )


def _members_after_the_first(pod: str, service: str, log: str) -> list[str]:
    """Return the pods of a StatefulSet that a log does not find, if these are several, and all but the first."""
    member = re.compile(rf"\b({re.escape(pod.rpartition('-')[0])}-(\d+))\.{re.escape(service)}\b")
    lines = [line for line in log.splitlines() if _NO_ADDRESS.search(line)]
    missing = {int(m[2]): m[1] for line in lines for m in member.finditer(line)}
    return [missing[i] for i in sorted(missing)] if len(missing) > 1 and 0 not in missing else []
