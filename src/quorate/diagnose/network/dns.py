"""Why a name has no address: the pod does not ask the cluster's DNS, that is misconfigured, or the name is wrong."""

import ipaddress
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.checks.misconfigurations import PUBLISH
from quorate.diagnose.advice.settings import patch_config_map
from quorate.diagnose.advice.steps import expose
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logs.problems import LoggedProblem, logged_problems
from quorate.diagnose.network.calls import IP_ADDRESS, Call, secret_with, service_named
from quorate.diagnose.network.names import fitting_service, name_from
from quorate.diagnose.network.ports import cluster_ips, ports_of
from quorate.diagnose.network.routes import Break, correct_address, failing_silently
from quorate.diagnose.network.settings import ADDRESS_WORDS, secret_settings, words_of
from quorate.diagnose.workload import desired_pods, workload_of
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, containers_in, field_at, label_of, name_of, namespace_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.command import VALUE, get, kubectl
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef, Patch, patch_pod_spec, restart

DOMAIN = "cluster.local"
"""The domain of nearly all clusters."""
NAMESPACES = ("kube-system", "openshift-dns")
NO_ANSWER = lazy_regex(r"server misbehaving|SERVFAIL|EAI_AGAIN|temporary failure|try again|timed out|timeout", re.I)
"""Other than "no such host", these say that a DNS server had no answer, not that the name does not exist."""


DNS_PODS = get("pods", n="kube-system", l="k8s-app=kube-dns", o="wide")
BETWEEN_NODES = Fix(
    "See whether the DNS pods run, and ask them from a pod on their own node. If only pods on other nodes get no answer, let the nodes pass what the "
    "network plugin sends between them: UDP 8472 for flannel and Cilium; UDP 4789, IP-in-IP or TCP 179 for Calico",
    (DNS_PODS, get("nodes", o="wide")),
    "a restart of the DNS or of the pods does not help for long",
)


@dataclass(frozen=True, slots=True)
class Reason:
    """Why a name is not resolved. `holder` has to change; `server` has the pods whose trouble it follows from."""

    text: str
    advice: Fix
    holder: ObjectRef | None = None
    server: Obj | None = None
    title: str = ""


def reason_of(case: Case, spec: Obj, host: str, message: str) -> Reason | None:
    """Return why the pods with this spec get no address for a host, which is "" if their message does not name it."""
    place = service_named(case.evidence, host, case.namespace) if host else None
    service = case.evidence.get("services", *place) if place is not None else None
    is_of_cluster = place is not None or (not host and (case.kind == "StatefulSet" or bool(case.service_calls)))
    if is_of_cluster and (reason := of_resolver(case, spec, host if service is not None else "")) is not None:
        return reason
    if place is None:
        return silent_upstream(case.evidence) if NO_ANSWER.search(message) else _with_wrong_ending(case, host)
    if service is None:
        return _without_service(case, host, *place)
    if service["spec"].get("type") == "ExternalName":
        return _of_alias(case, service)
    full = f"{place[1]}.{place[0]}.svc.{DOMAIN}"
    return _of_corefile(case.evidence, full) or _with_wrong_ending(case, host) or _of_member(case, host, service)


def not_asked(case: Case, call: Call) -> Break | None:
    """The link of a call, for pods whose own log does not say that they miss the name."""
    is_name = call.service is not None and call.host[:1].isalpha() and case.kind in WORKLOADS
    if not is_name or (reason := of_resolver(case, case.pod_spec, call.host)) is None:
        return None
    sentence, pods = f"{case.label} does not resolve {call.host}: {reason.text}", failing_silently(case)
    return Break("name-unresolved", sentence, reason.text, case.label, reason.advice, (case, *pods), alone=bool(pods))


def of_resolver(case: Case, spec: Obj, host: str) -> Reason | None:
    """Return why the pods do not ask the cluster's DNS, or not for the full name of a host."""

    def reason(text: str, summary: str, **fields: object) -> Reason:
        return Reason(
            text, Fix(summary, (patch_pod_spec(case.ref, **fields),) if fields and case.kind in WORKLOADS else ())
        )

    policy, config, on_host = (
        spec.get("dnsPolicy") or "ClusterFirst",
        field_at(spec, "dnsConfig"),
        spec.get("hostNetwork"),
    )
    right = "ClusterFirstWithHostNet" if on_host else "ClusterFirst"
    if policy == "Default" or (policy == "ClusterFirst" and on_host):
        text = f"dnsPolicy {policy}{' with hostNetwork' if on_host else ''} asks the DNS of the node, which knows no Services"
        return reason(text, f"Set dnsPolicy to {right}", dnsPolicy=right)
    for mount in (
        m
        for c in containers_in(spec)
        for m in c.get("volumeMounts") or ()
        if host and m.get("mountPath") == "/etc/resolv.conf"
    ):
        text = f"volume {mount['name']} is mounted over /etc/resolv.conf, in which the kubelet names the cluster's DNS"
        return reason(text, "Take this mount out, and put what it is to add into dnsConfig")
    if policy != "None":
        return None
    own, servers = [*map(str, config.get("nameservers") or ())], _cluster_dns(case.evidence)
    named = f"dnsConfig of {case.label} names the nameserver {', '.join(own)}"
    # NodeLocal DNSCache listens on a link-local address.
    if own and servers and not any(a in servers or a.startswith("169.254.") for a in own):
        summary = f"Correct the nameserver in dnsConfig, or set dnsPolicy to {right} and leave it out"
        return reason(
            f"{named}, and the cluster's DNS is {servers[0]}", summary, dnsConfig={"nameservers": servers[:1]}
        )
    if own and all(map(_is_public, own)):
        summary = f"Set dnsPolicy to {right}, and leave dnsConfig out"
        return reason(f"{named}, which knows no Services of the cluster", summary, dnsPolicy=right, dnsConfig=None)
    start = "svc." if "." in host else f"{case.namespace}.svc"
    if host and ".svc." not in host and not any(str(s).startswith(start) for s in config.get("searches") or ()):
        text = f"with dnsPolicy None only the search domains of dnsConfig count, and none of them completes {host}"
        return reason(text, f"Set dnsPolicy to {right}, which adds those of the cluster", dnsPolicy=right)
    return None


def _is_public(address: str) -> bool:
    try:
        return ipaddress.ip_address(address).is_global
    except ValueError:
        return False


def _cluster_dns(evidence: Evidence) -> list[str]:
    services = (s for n in NAMESPACES for s in evidence.list("services", n))
    return [ip for s in services if any(p.number == 53 for p in ports_of(s)) for ip in cluster_ips(s)]


def _corrected(case: Case, text: str, host: str, right: str, otherwise: Fix | None = None) -> Reason:
    """Return the reason with the advice to correct a host where it is written; `otherwise` if that is not known."""
    setting = case.setting_with(host) or secret_with(case.evidence, case.obj, host)
    if setting is None:
        found = [s for s in secret_settings(case.obj) if ADDRESS_WORDS & {*words_of(s.key), *words_of(s.place)}]
        if (setting := next(iter(found), None)) is None:
            summary = f"Correct {host} where it is configured{right and f': {right} is right'}"
            return Reason(text, otherwise or Fix(summary, (case.show("services"),)))
        text += (
            f". The name is probably written in {setting.where} ({setting.key}), as nothing else that was read has it"
        )
    elif setting.is_secret:
        text += f". The name is written in {setting.where}"
    return Reason(text, correct_address(case, setting, host, right), case.ref_to(*setting.holder.split("/", 1)))


def _without_service(case: Case, host: str, namespace: str, name: str) -> Reason | None:
    evidence, where = case.evidence, f" in namespace {namespace}" if namespace != case.namespace else ""
    if host == "kubernetes" and namespace not in ("", "default"):
        text = f"the Service kubernetes is in namespace default, and a name alone is looked up in that of the pod, {namespace}"
        return _corrected(case, text, host, "kubernetes.default.svc")
    if not evidence.was_read("services", namespace):
        if not where or case.namespace in ("", "default"):  # A text without a namespace is not of "default" for sure.
            return _with_wrong_ending(case, host)
        summary = f"If that server is in {case.namespace} as well, correct the name where it is configured. Else see whether it exists in {namespace}"
        return Reason(
            f"it is a name of namespace {namespace}, and its pods run in {case.namespace}",
            Fix(summary, (get("services", A=True),)),
        )
    fitting = fitting_service(evidence, namespace, name, None)
    right, again = name_from(case, fitting) if fitting is not None else "", None
    if fitting is not None and namespace_of(fitting) == namespace:
        for server, port in zip(case.servers_of(fitting)[:1], ports_of(fitting), strict=False):
            summary = f"Create a Service {name} for {label_of(server)} beside {right}: no setting has the name, so it is probably in the image"
            again = Fix(summary, (expose(server, name, port.number, port.target),))
    return _corrected(case, f"there is no Service {name}{where}{right and f'; {right} exists'}", host, right, again)


def _with_wrong_ending(case: Case, host: str) -> Reason | None:
    """Return that a name has another domain than the cluster, or begins with that of a Service and goes on wrongly."""
    (short, _, domain), (name, _, rest) = host.partition(".svc."), host.partition(".")
    # nslookup and resolv.conf show the domain of the cluster.
    seen = re.search(r"^\s*(?:Name:|search)\s.*\.svc\.([a-z][\w.-]*\w)", case.evidence.text, re.M)
    if domain and seen is not None and seen[1] != domain:
        return _corrected(case, f"the domain of this cluster is {seen[1]}, not {domain}", host, f"{short}.svc")
    is_own = domain == DOMAIN or any(domain in text for _, text in _corefiles(case.evidence))
    if domain and not is_own and case.service_of_host(host) is not None and re.search("^cluster|local$", domain):
        return _corrected(
            case,
            f"the Service exists, but the domain of a cluster is mostly {DOMAIN}, not {domain}",
            host,
            f"{short}.svc",
        )
    is_wrong = rest.endswith(DOMAIN) or re.fullmatch(r"(?!(?:com|org|net|dev|app|cloud|info)$)[\w-]{3,}", rest)
    if is_wrong and case.service_of_host(host) is None and case.service_named(name) is not None:
        return _corrected(
            case,
            f"Service {name} is in namespace {case.namespace}, and its full name is {name}.{case.namespace}.svc.{DOMAIN}",
            host,
            name,
        )
    return None


def _of_alias(case: Case, service: Obj) -> Reason:
    target, ref = str(service["spec"].get("externalName")), ObjectRef.of(service)
    place, text = service_named(case.evidence, target, ref.namespace), f"Service {ref.name} is an alias of {target}"
    if place is not None and case.evidence.was_read("services", place[0]) and not case.evidence.get("services", *place):
        text += ", a Service that does not exist"
    meant = fitting_service(case.evidence, *place, None) if place is not None else None
    right = f"{name_of(meant)}.{namespace_of(meant)}.svc.{DOMAIN}" if meant is not None and meant is not service else ""
    summary, spec = f"Correct externalName{right and f': {right} exists'}", {"externalName": right or VALUE}
    if not right and ports_of(service) and case.servers_of(service):
        return Reason(
            text,
            Fix(
                "Let the Service select its pods instead of being an alias",
                (Patch(ref, {"spec": {"type": "ClusterIP", "externalName": None}}),),
            ),
            ref,
        )
    return Reason(text, Fix(summary, (Patch(ref, {"spec": spec}),)), ref)


def _of_member(case: Case, host: str, service: Obj) -> Reason | None:
    """A headless Service has names only for pods that it governs, and mostly only while these are ready."""
    name, namespace, (first, *rest) = name_of(service), namespace_of(service), host.split(".")
    pod = case.evidence.get("pods", namespace, first) if first != name else None
    owner = case.evidence.get(WORKLOADS["StatefulSet"], namespace, first.rpartition("-")[0]) if first != name else None
    governing = owner["spec"].get("serviceName") if owner is not None else None
    if owner is not None and governing not in (None, "", name):
        ref = ObjectRef.of(owner)
        text = f"{ref.label} has serviceName {governing}, so its pods have no names under {name}"
        if case.evidence.get("services", namespace, str(governing)) is not None:
            return _corrected(case, text, host, ".".join([first, str(governing), *rest[1:]]))
        summary = f"Create {ref.label} again with serviceName {name} without deleting its pods, then restart them one after the other"
        return Reason(
            text, Fix(summary, (Patch(ref, {"spec": {"serviceName": name}}, recreate="orphan"), restart(ref))), ref
        )
    if (
        owner is not None
        and owner is not case.obj
        and pod is None
        and desired_pods(owner)
        and first not in case.other(owner).missing
    ):
        return _corrected(
            case, f"{label_of(owner)} has no pod {first}: it has {desired_pods(owner)} replicas", host, ""
        )
    is_down = not (pod is not None and is_ready(pod)) if first != name else not case.ready_behind(service)
    server = owner or next(iter(case.servers_of(service)), None)
    if not is_down or server is None:
        return None
    text = f"pod {first} is not ready" if first != name else f"no pod of Service {name} is ready"
    return Reason(text, Fix(f"See why {label_of(server)} is not ready", (get("pods", n=namespace),)), server=server)


def unready_member(case: Case, host: str) -> Reason | None:
    """Return what the name of a member says by its form, where its Service was not read."""
    member = re.fullmatch(r"([\w-]+-\d+)\.([a-z][\w-]*)(?:\.([\w-]+)\.svc.*)?", host)
    if member is None or case.service_of_host(host) is not None:
        return None
    service = ObjectRef("Service", member[3] or case.namespace, member[2])
    missed = sorted(
        {p.named("host").partition(".")[0] for p in logged_problems(case) if p.kind == "unresolved"} - {case.name}
    )
    text = f"the name of the pod {member[1]} exists only while that is ready, unless Service {service.name} publishes the others as well"
    summary = f"See why {member[1]} is not ready. If the members have to find each other first, let the Service publish all of them"
    if case.name.endswith("-0") and len(missed) > 1:
        text = f"{' and '.join(missed)} probably do not exist: a StatefulSet creates each pod when the one before it is ready"
        summary += ", and the StatefulSet start all at once (podManagementPolicy: Parallel)"
    advice = Fix(summary, (get("pod", member[1], n=service.namespace), Patch(service, PUBLISH, "strategic")))
    return Reason(text, advice, title="A pod has no name in the DNS before it is ready")


_PLUGIN = lazy_regex(r"^\s*(?:k8s_external|kubernetes)\b([^{\n]*)", re.M)
_TEMPLATE = lazy_regex(r"^\s*template\s+(?P<zones>[^{\n]*)\{(?P<body>[^{}]*(?:\{\{.*?\}\}[^{}]*)*)\}", re.M | re.S)
_REWRITE = lazy_regex(r"^\s*rewrite\s+(?:stop\s+|continue\s+)?name\s+(?:exact\s+)?(\S+)\s+(\S+)", re.M)
_KUBERNETES = f"    kubernetes {DOMAIN} in-addr.arpa ip6.arpa {{\n       fallthrough in-addr.arpa ip6.arpa\n    }}\n"
_DNS_POD = lazy_regex(r"coredns|kube-dns|node-local-dns|nodelocaldns|dns-default|rke2-coredns")
_UPSTREAM = lazy_regex(
    r"->\[?([\da-f.:]+?)\]?:8?53: (?:\w+: )?(i/o timeout|connection refused|no route to host|network is unreachable)"
)
"""What CoreDNS logs of a server to which it forwards."""


def _corefiles(evidence: Evidence) -> Iterator[tuple[ObjectRef, str]]:
    for config in (c for namespace in NAMESPACES for c in evidence.list("configmaps", namespace)):
        if (text := field_at(config, "data").get("Corefile")) and "node-local" not in name_of(config):
            yield ObjectRef.of(config), re.sub(r"#.*", "", str(text))


def _of_corefile(evidence: Evidence, name: str) -> Reason | None:
    for ref, corefile in _corefiles(evidence):
        for text, summary, old, new in _faults(corefile, name):
            whole = patch_config_map(ref.namespace, ref.name, "Corefile", corefile.replace(old, new, 1))
            patch = whole if "\n" in old + new or not new else Patch(ref, (old, new), "text")
            return Reason(f"{text} ({ref.label} in {ref.namespace})", Fix(summary, (patch,)), ref)
    return None


def _faults(corefile: str, name: str) -> Iterator[tuple[str, str, str, str]]:
    """Yield why CoreDNS does not answer for the full name of a Service, what to do, and what to replace by what."""
    zones = [zone for plugin in _PLUGIN.finditer(corefile) for zone in plugin[1].split()]
    if not _PLUGIN.search(corefile):
        yield "CoreDNS has no plugin kubernetes, so it knows no Services", "Give it back", "{\n", f"{{\n{_KUBERNETES}"
    if zones and not any(zone.rstrip(".") in ("", DOMAIN) for zone in zones):
        text = f"CoreDNS answers for the domain {zones[0]}, not for {DOMAIN}"
        yield (
            text,
            f"Set the zone of its plugin kubernetes to {DOMAIN}",
            f"kubernetes {zones[0]}",
            f"kubernetes {DOMAIN}",
        )
    for template in _TEMPLATE.finditer(corefile):
        refusal = re.search(r"rcode\s+(NXDOMAIN|SERVFAIL|REFUSED)", template["body"])
        covered = [rf"{re.escape(zone.strip('.'))}\.$" for zone in template["zones"].split()[2:]]
        if refusal and any(
            _matches(p, name) for p in re.findall(r"match\s+(\S+)", template["body"]) or covered or [""]
        ):
            yield f"a template of CoreDNS answers {refusal[1]} for {name}", "Take that template out", template[0], ""
    for rewrite in _REWRITE.finditer(corefile):
        if rewrite[1].rstrip(".") == name:
            yield f"CoreDNS rewrites {name} to {rewrite[2]}", "Take that rewrite out", rewrite[0], ""


def _matches(pattern: str, name: str) -> bool:
    try:
        return re.search(pattern.strip("\"'"), f"{name}.") is not None
    except re.error:
        return False


def silent_upstream(evidence: Evidence) -> Reason | None:
    """Return the server to which the cluster's DNS forwards and which does not answer, by the logs of the cluster's DNS."""
    pods = [p for n in NAMESPACES for p in evidence.list("pods", n) if _DNS_POD.match(name_of(p))]
    lines = (line for p in pods for c in containers_in(p["spec"]) for line in evidence.log(p, c["name"])[-30:])
    failures = Counter(
        m.groups() for line in lines if (m := _UPSTREAM.search(line)) and m[1] not in _cluster_dns(evidence)
    )
    for (server, error), _ in (f for f in failures.most_common(1) if f[1] > 1):
        config = next((ref for ref, text in _corefiles(evidence) if re.search(rf"\s{re.escape(server)}\b", text)), None)
        place = "in forward of its Corefile" if config is not None else "in the resolv.conf of its nodes"
        ask = kubectl("run", "ask-dns", n=namespace_of(pods[0]), rm=True, it=True, restart="Never", image="busybox")
        return Reason(
            f"the cluster's DNS forwards names outside of the cluster to {server}, which does not answer ({error})",
            Fix(
                f"Bring the DNS server {server} back, or name several that answer {place}",
                (ask.running("nslookup", "kubernetes.io", server),),
            ),
            config or ObjectRef.of(workload_of(evidence, pods[0])),
            title="An upstream DNS server does not respond",
        )
    return None


def several_unreached(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    """Return that several private addresses give no answer to a pod of which only the log is known: one server alone may be down."""
    found = [
        p for p in logged_problems(case) if p.kind == "refused" and re.search("timeout|timed out|no route", p.text)
    ]
    hosts = [h for h in dict.fromkeys(p.named("host") for p in found) if IP_ADDRESS.fullmatch(h) and not _is_public(h)]
    if problem not in found or len(hosts) < 2 or problem.first.stage != "unseen":
        return None
    why, advice = "mostly not the servers are at fault, but the network in between", BETWEEN_NODES
    if all(p.named("port") == "53" for p in found):
        why = "pods seem to reach nothing outside of the cluster"
        advice = Fix(
            "See whether the nodes forward what pods send, and hide its address (masquerade)", (get("nodes", o="wide"),)
        )
    return problem.assess().finding(
        f"{' and '.join(hosts[:3])} give no answer at all: {why}", advice, title="Several servers time out"
    )
