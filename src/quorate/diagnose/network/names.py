"""Why the name of a Service or of a member has no address."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher

from quorate.checks.misconfigurations import PUBLISH
from quorate.diagnose.case import Case
from quorate.diagnose.cluster.admission import full_count
from quorate.diagnose.network.calls import Call, service_named, specs_behind
from quorate.diagnose.network.dns import DOMAIN
from quorate.diagnose.network.settings import addresses_in
from quorate.diagnose.selection import labels_of_pods, services_selecting
from quorate.diagnose.workload import ROLLED_OUT, desired_pods
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, containers_in, name_of, namespace_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get, kubectl
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef, Patch, Step
from quorate.model.unknown_fields import UNNAMED
from quorate.software.configuration import has_pattern
from quorate.software.entry import catalogue
from quorate.software.servers import WEB, client_programs, runs_one_of, usual_ports

# Why a Service that is called does not exist: a quota refused it, or it has another name or namespace.

LIMITS = ("services", "count/services", "services.loadbalancers", "services.nodeports")
MEMBERS_OF_RELEASE = 3
SHORTEST = 4
"""Shorter names differ by a letter or two without a slip."""


def full_quota(evidence: Evidence, namespace: str) -> Obj | None:
    """Return a quota that has no room for another Service. The API server refuses it to the client that creates it, without an event."""
    full = full_count(evidence, namespace, "services", *LIMITS[2:])
    return full.quota if full is not None else None


def unserved_workload(evidence: Evidence, call: Call) -> Obj | None:
    """Return the workload with the name of the missing Service, if no other Service selects its pods."""
    found = (evidence.get(WORKLOADS[kind], call.namespace, call.name) for kind in ROLLED_OUT)
    return next((w for w in found if w is not None and is_unserved(evidence, w)), None)


def is_unserved(evidence: Evidence, workload: Obj) -> bool:
    """Whether no Service selects the pods of a workload."""
    return not services_selecting(evidence, namespace_of(workload), labels_of_pods(workload))


def _stem(name: str) -> str:
    """Return a name without what it says of every Service: cart for cart-service and cartsvc."""
    return re.sub(r"(?<=\w)[-_]?(service|svc|server)$", "", name)


def fitting_service(evidence: Evidence, namespace: str, called: str, port: int | None) -> Obj | None:
    """Return the Service that was probably meant: of the same name elsewhere, the most similar one with this port, or the only one
    that has the port or runs the software that the name says."""
    named = [s for s in evidence.list("services") if name_of(s) == called]
    if named:
        return named[0]
    if (renamed := _renamed(evidence, namespace, called, port)) is not None:
        return renamed
    services = evidence.list("services", namespace)
    release = _release(called, [name_of(s) for s in services])
    name = _stem(called.removeprefix(release))
    with_port = [
        s for s in services if port is None or any(p.get("port") == port for p in s["spec"].get("ports") or ())
    ]
    ratings = [
        (SequenceMatcher(None, name, n).ratio() + 0.3 * (n in name or name in n), s)
        for s in with_port
        for n in (_stem(name_of(s).removeprefix(release)),)
    ]
    rating, service = max(ratings, key=lambda r: r[0], default=(0.0, None))
    if rating >= 0.75:
        return service
    software = [n for n, usual in usual_ports().items() if n in name or (port == usual and n not in WEB)]
    running = [s for s in with_port if software and _runs(evidence, s, software)]
    return running[0] if len(running) == 1 else None


def _runs(evidence: Evidence, service: Obj, software: Sequence[str]) -> bool:
    containers = [c for spec in specs_behind(evidence, service) for c in containers_in(spec)]
    return any(runs_one_of(c, software) for c in containers)


def is_slip(written: str, right: str) -> bool:
    """Whether two names differ by a letter or two, as if mistyped. A digit or a word more is another name."""
    blocks = SequenceMatcher(None, written, right, autojunk=False).get_opcodes()
    changed = [written[a:b] + right[c:d] for tag, a, b, c, d in blocks if tag != "equal"]
    return 0 < sum(map(len, changed)) <= 2 and all(map(str.isalpha, changed)) and len(right) >= SHORTEST


def _renamed(evidence: Evidence, namespace: str, called: str, port: int | None) -> Obj | None:
    """Return the Service, if possible with this port, that selects the workload with the name of the missing one."""
    for kind in ROLLED_OUT:
        if (workload := evidence.get(WORKLOADS[kind], namespace, called)) is not None:
            found = services_selecting(evidence, namespace, labels_of_pods(workload))
            with_port = [s for s in found if any(p.get("port") == port for p in s["spec"].get("ports") or ())]
            return next(iter(with_port or found), None)
    return None


def _release(name: str, others: Sequence[str]) -> str:
    """Return the longest beginning "shop-" that a name shares with several Services. It tells only which release they belong to."""
    words = name.split("-")
    starts = ("-".join(words[:i]) + "-" for i in range(len(words) - 1, 0, -1))
    return next((s for s in starts if sum(n.startswith(s) for n in others) >= MEMBERS_OF_RELEASE), "")


# Why a name of the cluster has no address, as far as the message, the pod that it names and a pasted text tell.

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
        "See whether the DNS pods are running. If they do, ask them from a pod on their own node: if only pods on other nodes get no answer, the nodes keep "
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
    is_client = any(has_pattern(context, entry.clients.redirected) for entry in catalogue().values())
    run_by_hand = rf"^\W{{0,4}}{client_programs()}\b.*\$\(kubectl\b"
    is_outside = (pod == UNNAMED or is_client) and bool(
        _OUTSIDE.search(evidence.text) or has_pattern(evidence.text, run_by_hand)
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


# Host names that are almost those of a Service: with another domain or namespace, or of a member that its StatefulSet does not
# have.

ENDINGS = frozenset({"com", "org", "net", "io", "dev", "app", "cloud", "info"})
"""Last words of public names, which are no namespaces."""


@dataclass(frozen=True, slots=True)
class WrongName:
    """What is wrong with a name, and the right one; "" if only a person knows it."""

    text: str
    right: str


def wrong_name(case: Case, host: str) -> WrongName | None:
    """Return why a name that is not resolved cannot have an address, although its Service exists."""
    host = host.rstrip(".")
    return _domain(case, host) or _namespace(case, host) or _misnamed_member(case, host)


def only_wrong_name(case: Case) -> str:
    """Return the only host in the settings of a workload that is such a name: many runtimes do not say which one they miss."""
    hosts = {a.host for a in addresses_in(case.settings)}
    wrong = [host for host in hosts if wrong_name(case, host) is not None]
    return wrong[0] if len(wrong) == 1 else ""


def _domain(case: Case, host: str) -> WrongName | None:
    place, (short, _, domain) = service_named(case.evidence, host, case.namespace), host.partition(".svc.")
    if place is None or domain in ("", DOMAIN) or case.evidence.get("services", *place) is None:
        return None
    if any(domain in str(c.get("data")) for c in case.evidence.list("configmaps", "kube-system")):
        return None  # It is the domain of this cluster.
    if not domain.startswith("cluster") and not domain.endswith("local"):
        return None
    # The search domains of a pod complete this form in every cluster.
    return WrongName(
        f"Service {place[1]} exists, but the domain of a cluster is mostly {DOMAIN}, not {domain}", f"{short}.svc"
    )


def _namespace(case: Case, host: str) -> WrongName | None:
    name, _, rest = host.partition(".")
    is_short = re.fullmatch(r"[\w-]{3,}", rest) is not None and rest not in ENDINGS
    if not (is_short or rest in (DOMAIN, f"svc.{DOMAIN}", f"{case.namespace}.{DOMAIN}")):
        return None
    if case.service_named(name) is None or (is_short and service_named(case.evidence, host, case.namespace)):
        return None
    problem = (
        f"not in {rest}" if is_short and rest != "svc" else f"and its full name is {name}.{case.namespace}.svc.{DOMAIN}"
    )
    return WrongName(f"Service {name} is in namespace {case.namespace}, {problem}", name)


def _misnamed_member(case: Case, host: str) -> WrongName | None:
    place, member = service_named(case.evidence, host, case.namespace), re.match(r"([\w-]+)-(\d+)\.", host)
    owner = (
        case.evidence.get("statefulsets.apps", place[0], member[1])
        if place is not None and member is not None
        else None
    )
    if owner is None or member is None or owner is case.obj or not desired_pods(owner):
        return None
    first = int((owner["spec"].get("ordinals") or {}).get("start") or 0)
    last = first + desired_pods(owner) - 1
    if first <= int(member[2]) <= last:
        return None
    return WrongName(f"StatefulSet/{member[1]} has no pod {member[1]}-{member[2]}: its last is {member[1]}-{last}", "")
