"""What is wrong with the configuration of CoreDNS, so that it does not know the Services of the cluster."""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.diagnose.connections.correction import patch_config_map
from quorate.diagnose.workload import workload_of
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import kubectl
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef, Patch, Step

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
    servers = [p for n in NAMESPACES for p in evidence.list("pods", n) if _DNS_POD.match(p["metadata"]["name"])]
    for pod in servers:
        for container in pod["spec"].get("containers") or ():
            lines = evidence.log(pod, container["name"])[-LAST_LINES:]
            failures.update((m["server"], m["error"]) for line in lines if (m := _NO_ANSWER.search(line)))
    own = {
        ip
        for s in evidence.list("services", "kube-system")
        for ip in (s["spec"].get("clusterIPs") or [s["spec"].get("clusterIP")])
    }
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
        holder or ObjectRef(workload["kind"], workload["metadata"].get("namespace", ""), workload["metadata"]["name"]),
        kubectl(
            "run",
            "ask-dns",
            n=workload["metadata"].get("namespace", ""),
            rm=True,
            stdin=True,
            tty=True,
            restart="Never",
            image="busybox",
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
            if text and "node-local" not in config["metadata"]["name"]:
                subject = ObjectRef("ConfigMap", namespace, config["metadata"]["name"])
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
