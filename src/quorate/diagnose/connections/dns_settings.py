"""DNS settings of pods with which they do not ask the cluster's DNS, so that they know no Services."""

import ipaddress
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.diagnose.called_server import troubled_callers
from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import calls_of, service_named, workloads_that_call
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.logged_problems import LoggedProblem, failing_without_reason, logged
from quorate.kube import Obj
from quorate.model.evidence import Evidence
from quorate.model.logs.messages import ADDRESS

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
    system = [p["metadata"]["name"] for p in evidence.list("pods", "kube-system")]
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
    mounts = (m for c in spec.get("containers") or () for m in c.get("volumeMounts") or ())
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
    return [c.host for c in calls_of(case.evidence, case.obj) if c.service is not None and c.host[:1].isalpha()]


def names_not_reached(case: Case) -> Iterator[tuple[LoggedProblem, str]]:
    """Yield the Services of which the log has the address while it only says that a server is not reached, not why."""
    problem = logged(case, "refused")
    if problem is None or "refused" in problem.message.text.lower():
        return  # Who is refused has an address.
    named = service_named(case.evidence, problem.named("host"), case.namespace) if problem.named("host") else None
    if named is not None and case.evidence.get("services", *named) is not None:
        yield problem, problem.named("host")
    for line in case.evidence.log(problem.first.pod, problem.container):
        for address in ADDRESS.finditer(line):
            place = service_named(case.evidence, address["host"], case.namespace)
            if place is not None and case.evidence.get("services", *place) is not None:
                yield problem, address["host"]


def is_public(address: str) -> bool:
    try:
        return ipaddress.ip_address(address).is_global
    except ValueError:
        return False


def has_fault(evidence: Evidence, workload: Obj) -> bool:
    return fault_of_settings(evidence, pod_spec(workload), "") is not None


def _cluster_dns(evidence: Evidence) -> list[str]:
    """Return the addresses of the cluster's DNS: of the Services that have its port in the namespaces of the system."""
    services = [s for n in ("kube-system", "openshift-dns") for s in evidence.list("services", n)]
    dns = [s for s in services if any(p.get("port") == DNS_PORT for p in s["spec"].get("ports") or ())]
    return [
        ip for s in dns for ip in s["spec"].get("clusterIPs") or [s["spec"].get("clusterIP")] if ip and ip != "None"
    ]
