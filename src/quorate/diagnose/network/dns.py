"""Why a name has no address: the pod does not ask the cluster's DNS, that is misconfigured, or the name is wrong."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

from quorate.diagnose.advice.settings import patch_config_map
from quorate.diagnose.case import Case
from quorate.diagnose.network.calls import Call, is_outside, secret_with, service_named
from quorate.diagnose.network.names import fitting_service, name_from
from quorate.diagnose.network.ports import cluster_ips, ports_of
from quorate.diagnose.network.routes import Break, correct_address, failing_silently
from quorate.diagnose.workload import desired_pods
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, field_at, label_of, name_of, namespace_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.command import VALUE, get
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef, Patch, patch_pod_spec, restart

DOMAIN = "cluster.local"
"""The domain of nearly all clusters."""
NAMESPACES = ("kube-system", "openshift-dns")
NO_ANSWER = lazy_regex(r"server misbehaving|SERVFAIL|EAI_AGAIN|temporary failure|try again|timed out|timeout", re.I)
"""Other than "no such host", these say that a DNS server had no answer, not that the name does not exist."""


DNS_PODS = get("pods", n="kube-system", l="k8s-app=kube-dns", o="wide")
BETWEEN_NODES = Fix(
    "See whether the DNS pods and kube-proxy run. If only pods on other nodes get no answer, let the nodes pass what the "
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
        return None if NO_ANSWER.search(message) else _with_wrong_ending(case, host)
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
    policy, on_host = spec.get("dnsPolicy") or "ClusterFirst", spec.get("hostNetwork")
    config, right = field_at(spec, "dnsConfig"), "ClusterFirstWithHostNet" if on_host else "ClusterFirst"
    own, servers = [*map(str, config.get("nameservers") or ())], _cluster_dns(case.evidence)
    # NodeLocal DNSCache listens on a link-local address.
    is_elsewhere = not any(
        a in servers or a.startswith("169.254.") or (not servers and not is_outside(case.evidence, a, "")) for a in own
    )
    start = "svc." if "." in host else f"{case.namespace}.svc"
    is_complete = not host or ".svc." in host or any(str(s).startswith(start) for s in config.get("searches") or ())
    fields: Obj = {"dnsPolicy": right}
    if policy == "Default" or (policy == "ClusterFirst" and on_host):
        text = f"dnsPolicy {policy}{' with hostNetwork' if on_host else ''} asks the DNS of the node, which knows no Services"
    elif policy == "None" and own and is_elsewhere:
        text = f"dnsConfig of {case.label} names the nameserver {', '.join(own)}, and the cluster's DNS is {next(iter(servers), 'another')}"
        fields["dnsConfig"] = None
    elif policy == "None" and not is_complete:
        text = f"with dnsPolicy None only the search domains of dnsConfig count, and none of them completes {host}"
    else:
        return None
    steps = (patch_pod_spec(case.ref, **fields),) if case.kind in WORKLOADS else ()
    return Reason(text, Fix(f"Set dnsPolicy to {right}{', and leave dnsConfig out' * ('dnsConfig' in fields)}", steps))


def _cluster_dns(evidence: Evidence) -> list[str]:
    services = (s for n in NAMESPACES for s in evidence.list("services", n))
    return [ip for s in services if any(p.number == 53 for p in ports_of(s)) for ip in cluster_ips(s)]


def _corrected(case: Case, text: str, host: str, right: str) -> Reason:
    """Return the reason with the advice to correct a host where it is written."""
    setting = case.setting_with(host) or secret_with(case.evidence, case.obj, host)
    if setting is None:
        summary = f"Correct {host} where it is configured{right and f': {right} is right'}"
        return Reason(text, Fix(summary, (case.show("services"),)))
    return Reason(text, correct_address(case, setting, host, right), case.ref_to(*setting.holder.split("/", 1)))


def _without_service(case: Case, host: str, namespace: str, name: str) -> Reason | None:
    if not case.evidence.was_read("services", namespace):
        return None
    fitting = fitting_service(case.evidence, namespace, name, None)
    right = name_from(case, fitting) if fitting is not None else ""
    where = f" in namespace {namespace}" if namespace != case.namespace else ""
    return _corrected(case, f"there is no Service {name}{where}{right and f'; {right} exists'}", host, right)


def _with_wrong_ending(case: Case, host: str) -> Reason | None:
    """Return that a name begins with that of a Service, and goes on with a wrong namespace or domain."""
    name, _, rest = host.partition(".")
    if case.service_of_host(host) is not None:
        is_own = rest.endswith(DOMAIN) or any(
            rest.partition("svc.")[2] in text for _, text in _corefiles(case.evidence)
        )
        is_wrong = not is_own and bool(re.match(rf"{case.namespace}\.svc\.(cluster|.*local$)", rest))
    else:
        is_wrong = rest.endswith(DOMAIN) or bool(
            re.fullmatch(r"(?!(?:com|org|net|dev|app|cloud|info)$)[\w-]{3,}", rest)
        )
    text = f"Service {name} is in namespace {case.namespace}, and its full name is {name}.{case.namespace}.svc.{DOMAIN}"
    return _corrected(case, text, host, name) if is_wrong and case.service_named(name) is not None else None


def _of_alias(case: Case, service: Obj) -> Reason:
    ref = ObjectRef.of(service)
    advice = Fix("Correct externalName", (Patch(ref, {"spec": {"externalName": VALUE}}),))
    if ports_of(service) and case.servers_of(service):
        patch = Patch(ref, {"spec": {"type": "ClusterIP", "externalName": None}})
        advice = Fix("Let the Service select its pods instead of being an alias", (patch,))
    return Reason(
        f"Service {ref.name} is an alias of {service['spec'].get('externalName')}, which has no address", advice, ref
    )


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
        patch = Patch(ref, {"spec": {"serviceName": name}}, recreate="orphan")
        return Reason(text, Fix(summary, (patch, restart(ref))), ref)
    if owner and owner is not case.obj and not pod and desired_pods(owner) and first not in case.other(owner).missing:
        text = f"{label_of(owner)} has no pod {first}: it has {desired_pods(owner)} replicas"
        return replace(_corrected(case, text, host, ""), server=owner)  # It may have been scaled down too far.
    is_down = not (pod is not None and is_ready(pod)) if first != name else not case.ready_behind(service)
    server = owner or next(iter(case.servers_of(service)), None)
    if not is_down or server is None:
        return None
    text = f"pod {first} is not ready" if first != name else f"no pod of Service {name} is ready"
    return Reason(text, Fix(f"See why {label_of(server)} is not ready", (get("pods", n=namespace),)), server=server)


_PLUGIN = lazy_regex(r"^\s*(?:k8s_external|kubernetes)\b([^{\n]*)", re.M)
_TEMPLATE = lazy_regex(r"^\s*template\s+(?P<zones>[^{\n]*)\{(?P<body>[^{}]*(?:\{\{.*?\}\}[^{}]*)*)\}", re.M | re.S)
_REWRITE = lazy_regex(r"^\s*rewrite\s+(?:stop\s+|continue\s+)?name\s+(?:exact\s+)?(\S+)\s+(\S+)", re.M)
_KUBERNETES = f"    kubernetes {DOMAIN} in-addr.arpa ip6.arpa {{\n       fallthrough in-addr.arpa ip6.arpa\n    }}\n"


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
        summary = f"Set the zone of its plugin kubernetes to {DOMAIN}"
        yield text, summary, f"kubernetes {zones[0]}", f"kubernetes {DOMAIN}"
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
