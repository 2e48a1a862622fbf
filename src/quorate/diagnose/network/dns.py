"""Why pods get no answer from the cluster's DNS: its configuration, their own settings, or the network between the nodes."""

import ipaddress
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.diagnose.advice.settings import patch_config_map
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, failing_without_reason, logged, logged_problems
from quorate.diagnose.network.calls import cluster_ips, service_named, workloads_that_call
from quorate.diagnose.network.servers import troubled_callers
from quorate.diagnose.network.settings import pod_spec
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.objects import containers_in, name_of, namespace_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import get, kubectl, placeholder
from quorate.model.events import NO_DNS_ANSWER, ONE_NODE
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef, Patch, Step
from quorate.model.logs.messages import ADDRESS
from quorate.model.wording import verb

# What is wrong with the configuration of CoreDNS, so that it does not know the Services of the cluster.

DOMAIN = "cluster.local"
"""The domain of nearly all clusters."""
NAMESPACES = ("kube-system", "openshift-dns")
_PLUGIN = lazy_regex(r"^\s*(?:k8s_external|kubernetes)\b([^{\n]*)", re.M)
_TEMPLATE = lazy_regex(r"^\s*template\s+(?P<zones>[^{\n]*)\{(?P<body>[^{}]*(?:\{\{.*?\}\}[^{}]*)*)\}", re.M | re.S)
_REWRITE = lazy_regex(r"^\s*rewrite\s+(?:stop\s+|continue\s+)?name\s+(?:exact\s+)?(\S+)\s+(\S+)", re.M)
_KUBERNETES = f"    kubernetes {DOMAIN} in-addr.arpa ip6.arpa {{\n       fallthrough in-addr.arpa ip6.arpa\n    }}\n"
"""As kubeadm writes it."""
_REFUSAL = lazy_regex(r"rcode\s+(NXDOMAIN|SERVFAIL|REFUSED)", re.I)

_DNS_POD = lazy_regex(r"coredns|kube-dns|node-local-dns|nodelocaldns|dns-default|rke2-coredns")
_NO_ANSWER = lazy_regex(
    r"->\[?(?P<server>[\da-f.:]+?)\]?:(?:53|853): (?:\w+: )?(?P<error>i/o timeout|connection refused|no route to host|network is unreachable)"
)
"""What CoreDNS logs of a server to which it forwards."""
LAST_LINES = 30


@dataclass(frozen=True, slots=True)
class DnsFault:
    """What is wrong, what to do, and the object that has to change; `command` changes it."""

    text: str
    remedy: str
    holder: ObjectRef
    command: Step


@dataclass(frozen=True, slots=True)
class Corefile:
    """The configuration of CoreDNS, without comments, and the ConfigMap that has it."""

    holder: ObjectRef
    text: str

    def with_text(self, old: str, new: str) -> Patch:
        """Return the command that replaces a part of it."""
        text = self.text.replace(old, new, 1)
        return patch_config_map(self.holder.namespace, self.holder.name, "Corefile", text)


def fault_of_dns(evidence: Evidence, name: str) -> DnsFault | None:
    """Return why the cluster's DNS does not answer for the full name of an existing Service; None if its configuration should."""
    for corefile in _corefiles(evidence):
        holder, text = corefile.holder, corefile.text
        zones = [z for m in _PLUGIN.finditer(text) for z in m[1].split()]
        if not _PLUGIN.search(text):
            return DnsFault(
                "CoreDNS has no plugin kubernetes, so it knows no Services",
                "Give it back the plugin kubernetes",
                holder,
                corefile.with_text("{\n", f"{{\n{_KUBERNETES}"),
            )
        if zones and not any(z.rstrip(".") in ("", DOMAIN) for z in zones):
            zone = next((z for z in zones if not z.endswith(".arpa")), zones[0])
            return DnsFault(
                f"CoreDNS answers for the domain {zone}, not for {DOMAIN}",
                f"Set the zone of its plugin kubernetes to {DOMAIN}",
                holder,
                Patch(holder, (f"kubernetes {zone}", f"kubernetes {DOMAIN}"), "text"),
            )
        for template in _TEMPLATE.finditer(text):
            refusal, patterns = _REFUSAL.search(template["body"]), re.findall(r"match\s+(\S+)", template["body"])
            if refusal and (any(_matches(p, name) for p in patterns) if patterns else _covers(template["zones"], name)):
                text = f"a template of CoreDNS answers {refusal[1].upper()} for {name}"
                return DnsFault(text, "Take that template out", holder, corefile.with_text(template[0], ""))
        for rewrite in _REWRITE.finditer(text):
            if rewrite[1].rstrip(".") == name:
                text = f"CoreDNS rewrites {name} to {rewrite[2]}"
                return DnsFault(text, "Take that rewrite out", holder, corefile.with_text(rewrite[0], ""))
    return None


def silent_upstream(evidence: Evidence) -> DnsFault | None:
    """Return the DNS server to which the cluster's DNS forwards and which does not answer, by the logs of the cluster's DNS."""
    failures: Counter[tuple[str, str]] = Counter()
    servers = [p for n in NAMESPACES for p in evidence.list("pods", n) if _DNS_POD.match(name_of(p))]
    for pod in servers:
        for container in containers_in(pod["spec"]):
            lines = evidence.log(pod, container["name"])[-LAST_LINES:]
            failures.update((m["server"], m["error"]) for line in lines if (m := _NO_ANSWER.search(line)))
    own = {ip for s in evidence.list("services", "kube-system") for ip in cluster_ips(s)}
    (server, error), count = next((f for f in failures.most_common() if f[0][0] not in own), (("", ""), 0))
    if count < 2:
        return None
    address = re.compile(rf"(?<![\d.]){re.escape(server)}(?![\d.])(?::53\b)?")
    corefile = next((c for c in _corefiles(evidence) if address.search(c.text)), None)
    holder = corefile.holder if corefile is not None else None
    zone = _zone_forwarded_to(corefile.text, server) if corefile is not None else ""
    place = "in forward of its Corefile" if holder is not None else "in the resolv.conf of its nodes"
    workload = workload_of(evidence, servers[0])
    return DnsFault(
        f"the cluster's DNS forwards names {f'in {zone}' if zone else 'outside of the cluster'} to {server}, which does not answer ({error})",
        f"Bring the DNS server {server} back, or name several that answer {place}",
        holder or ObjectRef.of(workload),
        kubectl(
            "run", "ask-dns", n=namespace_of(workload), rm=True, stdin=True, tty=True, restart="Never", image="busybox"
        ).running("nslookup", zone or "kubernetes.io", server),
    )


def _zone_forwarded_to(corefile: str, server: str) -> str:
    """Return the only zone whose names are forwarded to a server; "" if others are, too."""
    zones, zone = set(), ""
    for line in corefile.splitlines():
        if line[:1].strip() and line.rstrip().endswith("{"):
            zone = line.split()[0].removeprefix("dns://").partition(":")[0].strip(".")
        elif server in line.split() or f"{server}:53" in line.split():
            zones.add(zone)
    return zones.pop() if len(zones) == 1 else ""


def _corefiles(evidence: Evidence) -> Iterator[Corefile]:
    for namespace in NAMESPACES:
        for config in evidence.list("configmaps", namespace):
            text = (config.get("data") or {}).get("Corefile")
            if text and "node-local" not in name_of(config):
                subject = ObjectRef("ConfigMap", namespace, name_of(config))
                yield Corefile(subject, re.sub(r"#.*", "", str(text)))


def _matches(pattern: str, name: str) -> bool:
    try:
        return re.search(pattern.strip("\"'"), f"{name}.") is not None
    except re.error:
        return False


def _covers(zones: str, name: str) -> bool:
    """Whether a template for these zones ("IN ANY cluster.local") covers a name. Without a zone it covers those of its server block."""
    named = zones.split()[2:]
    return not named or any(f".{name}".endswith(f".{z.strip('.')}") or z == "." for z in named)


# DNS settings of pods with which they do not ask the cluster's DNS, so that they know no Services.

DNS_PORT = 53
NODE_LOCAL = "169.254."
"""NodeLocal DNSCache listens on a link-local address of the node."""


@dataclass(frozen=True, slots=True)
class DnsSettingsFault:
    """What is wrong, where in the pod, and the fields of the pod template that correct it."""

    text: str
    where: str
    summary: str
    change: Obj


def fault_of_settings(evidence: Evidence, spec: Obj, label: str) -> DnsSettingsFault | None:
    """Return why the pods with this spec do not ask the cluster's DNS; None if they do."""
    system = [name_of(p) for p in evidence.list("pods", "kube-system")]
    may_be_cached = not any("dns" in name for name in system) or any(
        "local" in name and "dns" in name for name in system
    )
    own = [
        str(s)
        for s in (spec.get("dnsConfig") or {}).get("nameservers") or ()
        if not (may_be_cached and str(s).startswith(NODE_LOCAL))
    ]
    policy, servers = spec.get("dnsPolicy") or "ClusterFirst", _cluster_dns(evidence)
    if policy == "None" and own and not servers and all(map(is_public, own)):
        text = f"dnsConfig of {label} names the nameserver {', '.join(own)}, which knows no Services of the cluster"
        change: Obj = {"dnsPolicy": "ClusterFirst", "dnsConfig": None}
        return DnsSettingsFault(
            text, "spec.dnsConfig", "Set dnsPolicy to ClusterFirst, and leave dnsConfig out", change
        )
    if policy == "None" and own and servers and not set(own) & set(servers):
        text = f"dnsConfig of {label} names the nameserver {', '.join(own)}, and the cluster's DNS is {servers[0]}"
        summary = "Correct the nameserver in dnsConfig, or set dnsPolicy to ClusterFirst and leave it out"
        return DnsSettingsFault(text, "spec.dnsConfig", summary, {"dnsConfig": {"nameservers": [servers[0]]}})
    return _of_policy(spec, policy)


def mounted_resolver(evidence: Evidence, spec: Obj) -> tuple[str, str] | None:
    """Return a volume that is mounted over /etc/resolv.conf, and the address of the cluster's DNS; None if there is none."""
    mounts = (m for c in containers_in(spec) for m in c.get("volumeMounts") or ())
    name = next((str(m["name"]) for m in mounts if m.get("mountPath") == "/etc/resolv.conf"), "")
    return (name, next(iter(_cluster_dns(evidence)), "")) if name else None


def fault_of_searches(spec: Obj, namespace: str, host: str) -> DnsSettingsFault | None:
    """Return why pods that ask the cluster's DNS by their own settings do not find a short name there; None if they do."""
    searches = [str(s) for s in (spec.get("dnsConfig") or {}).get("searches") or ()]
    if (
        spec.get("dnsPolicy") != "None"
        or ".svc." in host
        or any(s.startswith("svc." if "." in host else f"{namespace}.svc") for s in searches)
    ):
        return None
    text = f"with dnsPolicy None only the search domains of dnsConfig count, and none of them completes {host}"
    change = {"dnsPolicy": "ClusterFirst"}
    return DnsSettingsFault(
        text, "spec.dnsConfig.searches", "Set dnsPolicy to ClusterFirst, which adds those of the cluster", change
    )


def _of_policy(spec: Obj, policy: str) -> DnsSettingsFault | None:
    if policy == "Default" or (policy == "ClusterFirst" and spec.get("hostNetwork")):
        right = "ClusterFirstWithHostNet" if spec.get("hostNetwork") else "ClusterFirst"
        text = f"dnsPolicy {policy}{' with hostNetwork' if spec.get('hostNetwork') else ''} asks the DNS of the node, which knows no Services"
        return DnsSettingsFault(text, "spec.dnsPolicy", f"Set dnsPolicy to {right}", {"dnsPolicy": right})
    return None


def passed_on_by_callers(case: Case) -> Iterator[tuple[LoggedProblem, str]]:
    """Yield what callers of this workload say about names that it asks for itself: its errors are passed on."""
    for caller, problem in troubled_callers(case, "unresolved"):
        host = problem.named("host")
        place = service_named(case.evidence, host, caller.namespace) if host else None
        if place is not None and case.obj in workloads_that_call(case.evidence, *place):
            yield problem, host


def names_needed(case: Case) -> list[str]:
    """Return the names of the cluster that pods need which do not come up, where no log says in known words why."""
    if not failing_without_reason(case):
        return []
    return [c.host for c in case.calls if c.service is not None and c.host[:1].isalpha()]


def names_not_reached(case: Case) -> Iterator[tuple[LoggedProblem, str]]:
    """Yield the Services of which the log has the address while it only says that a server is not reached, not why."""
    problem = logged(case, "refused")
    if problem is None or "refused" in problem.text.lower():
        return  # Who is refused has an address.
    lines = case.evidence.log(problem.first.pod, problem.container)
    for host in filter(None, (problem.named("host"), *(m["host"] for line in lines for m in ADDRESS.finditer(line)))):
        place = service_named(case.evidence, host, case.namespace)
        if place is not None and case.evidence.get("services", *place) is not None:
            yield problem, host


def is_public(address: str) -> bool:
    try:
        return ipaddress.ip_address(address).is_global
    except ValueError:
        return False


def has_fault(evidence: Evidence, workload: Obj) -> bool:
    return fault_of_settings(evidence, pod_spec(workload), "") is not None


def _cluster_dns(evidence: Evidence) -> list[str]:
    """Return the addresses of the cluster's DNS: of the Services that have its port in the namespaces of the system."""
    services = [s for n in NAMESPACES for s in evidence.list("services", n)]
    dns = [s for s in services if any(p.get("port") == DNS_PORT for p in s["spec"].get("ports") or ())]
    return [ip for s in dns for ip in cluster_ips(s)]


# The network between the nodes does not carry the traffic of pods: they reach those on their own node, and no others.

TITLE = "Cross-node pod networking is broken"
UNREACHED = "Cluster DNS is running but unreachable from pods"
LOST = "Several servers time out: possible packet loss"
ADVICE = Fix(
    "Let the nodes pass what the network plugin sends between them, in firewalls and security groups: UDP 8472 for flannel and Cilium, UDP 4789, "
    "IP-in-IP or TCP 179 for Calico. Stop firewalld and ufw on the nodes, or let them forward the ranges of the pods. With several network cards the "
    "plugin has to use the one that connects the nodes. On VMware and some other virtual machines only ping gets through until the checksums are "
    "computed by the system: ethtool -K flannel.1 tx-checksum-ip-generic off",
    (get("nodes", o="wide"), get("pods", A=True, o="wide")),
    "a restart of the DNS or of the pods does not help for long",
)
CLOSED = "Pods have no egress from the cluster"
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
    event = case.last_event(ONE_NODE)
    if event is None:
        return None
    is_unanswered = event.message.startswith(NO_DNS_ANSWER)
    assessment = Assessment().supports(
        0.6 if is_unanswered else 0.8, event.message, "the lookups in the text", event.last
    )
    if is_unanswered:
        sentence = f"{event.message}: what pods send to those on other nodes gets lost, or kube-proxy does not run on the node of the client"
        return assessment.finding(sentence, ADVICE, title=UNREACHED)
    sentence = f"{event.message}: it works, but the network between the nodes does not carry what pods send to those on other nodes"
    return assessment.finding(sentence, ADVICE, title=TITLE)


def several_unreached(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    """Return that several addresses within the cluster give no answer, as a finding of the cause: one server alone may be down."""
    found = [p for p in logged_problems(case) if p.kind == "refused" and _SILENT.search(p.text)]
    hosts = list(dict.fromkeys(p.named("host") for p in found if _is_private(p.named("host"))))
    others = [h for h in hosts if h != problem.named("host")]
    if problem not in found or len(hosts) < 2 or problem.first.stage != "unseen":
        return None
    assessment = problem.assess().suggests(
        f"{', '.join(others)} {verb(others, 'does')} not answer either", problem.where
    )
    if all(p.named("port") == "53" and p.phrase.software == "CoreDNS" for p in found):
        sentence = f"neither {' nor '.join(hosts[:3])} answers the DNS of the cluster: pods seem to reach nothing outside of the cluster"
        return assessment.finding(sentence, WAY_OUT, [case], title=CLOSED)
    assessment.missing("on which nodes their pods run")
    sentence = f"{' and '.join(hosts[:3])} give no answer at all: mostly not the servers are at fault, but the network in between"
    return assessment.finding(sentence, ADVICE, [case], title=LOST)


def _is_private(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_private
    except ValueError:
        return False
