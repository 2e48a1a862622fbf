"""Whom a workload calls, which Service or node that is, and on which ports the server listens."""

import ipaddress
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace

from quorate.diagnose.network.settings import (
    Address,
    Setting,
    addresses_in,
    containers_at_work,
    pod_spec,
    settings_of,
    words_of,
)
from quorate.diagnose.selection import labels_of_pods, selected_workloads, services_selecting, with_labels
from quorate.diagnose.workload import pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, containers_in, name_of, namespace_of, owners_of, status_of, uid_of
from quorate.kube.pod import is_ready, sidecars_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import of_labels
from quorate.model.evidence import Evidence, remembered
from quorate.model.logs.messages import ASIDE, PEER_KINDS, messages_of
from quorate.model.pod_state import state_of

# Whom a workload calls according to its configuration and its log, and which Service that is.

STILL = 12
"""So many other messages after the last complaint say that it is over."""
MAX_PODS = 3
"""Logs of more pods of one workload name the same servers."""
NODES = (("node",), ("nodes",))
"""Last words of settings with names of members or with addresses."""
LOCAL = lazy_regex(r"^(localhost|127(\.\d+){3}|\[?::1?\]?|0\.0\.0\.0)$")


@dataclass(frozen=True, slots=True)
class Call:
    """An address of the cluster in the configuration of a workload.

    host       as written: "cache", "cache.shop.svc.cluster.local"
    port       None if none is written
    address    where it is written, and how sure it is an address
    namespace  and `name` of the Service that the host names; "" for the workload itself (localhost)
    service    None if no such Service exists, or none was read
    """

    host: str
    port: int | None
    address: Address
    namespace: str
    name: str
    service: Obj | None

    @property
    def is_local(self) -> bool:
        return not self.name

    @property
    def where(self) -> str:
        """Where it is written: "env CACHE_PORT", "site.conf of ConfigMap/routes"."""
        setting = self.address.port_setting or self.address.setting
        return setting.where if setting.holder.startswith("ConfigMap/") else setting.place

    @property
    def text(self) -> str:
        return f"{self.host}:{self.port}" if self.port is not None else self.host


@remembered
def calls_of(evidence: Evidence, workload: Obj) -> tuple[Call, ...]:
    """Return whom a workload or pod calls within the cluster, by its configuration and by what its log complains about."""
    configured = configured_calls(evidence, workload)
    known = {(c.namespace, c.name) for c in configured}
    by_log = [*_logged_calls(evidence, workload)]
    logged = (c for c in by_log if (c.namespace, c.name) not in known)
    configured = tuple(_with_logged_port(evidence, workload, c, by_log) for c in configured)
    return (*configured, *{c.text: c for c in logged}.values())


def _with_logged_port(evidence: Evidence, workload: Obj, call: Call, by_log: list[Call]) -> Call:
    """Return a call with the port that its log names, if a setting has that whose key does not tell whose port it is."""
    ports = {str(c.port) for c in by_log if c.service is call.service is not None}
    settings = settings_of(evidence, workload) if call.port is None and ports else ()
    setting = next((s for s in settings if s.value in ports and "port" in s.key.lower()), None)
    if setting is None:
        return call
    return replace(call, port=int(setting.value), address=replace(call.address, port_setting=setting))


@remembered
def configured_calls(evidence: Evidence, workload: Obj) -> tuple[Call, ...]:
    """Return whom a workload or pod calls within the cluster by its configuration. Addresses outside of it are left out."""
    namespace = namespace_of(workload)
    found = (_call(evidence, namespace, a) for a in addresses_in(settings_of(evidence, workload)))
    return tuple({(c.text, c.where): c for c in found if c is not None}.values())


def _logged_calls(evidence: Evidence, workload: Obj) -> Iterator[Call]:
    """Yield the calls to servers of which only the log tells: their names are in the image, or come from a registry."""
    namespace = namespace_of(workload)
    for pod in pods_of(evidence, workload)[:MAX_PODS]:
        name = name_of(pod)
        for container in containers_at_work(pod):
            for message in messages_of(evidence, pod, container["name"]):
                host, port = message.named("host").lower(), message.named("port")
                if message.kind not in PEER_KINDS or not host or ASIDE.search(message.text):
                    continue
                setting = Setting("", message.text, f"Pod/{name}", f"the log of {name}", logged=True)
                call = _call(evidence, namespace, Address(host, int(port) if port else None, setting))
                # Without a port it may be any word. What is not resolved is a cause of its own (name-unresolved).
                if call is None or call.is_local:
                    continue
                lasts = message.lines_after <= STILL and (message.count > 1 or not is_ready(pod))
                is_missing = port and message.kind != "unresolved" and lasts
                # An error that a server has passed on is about its calls.
                callers = workloads_that_call(evidence, call.namespace, call.name)
                if call.service is None:
                    is_own = bool(is_missing and not callers)
                else:
                    is_own = not _calls_one_of(evidence, workload, callers)
                if is_own:
                    yield call


def _calls_one_of(evidence: Evidence, workload: Obj, others: list[Obj]) -> bool:
    """Whether the configuration of a workload names a Service of one of these others."""
    called = [c.service for c in configured_calls(evidence, workload) if c.service is not None]
    return any(
        s in called
        for other in others
        if other is not workload
        for s in services_selecting(evidence, namespace_of(other), labels_of_pods(other))
    )


def workloads_that_call(evidence: Evidence, namespace: str, name: str) -> list[Obj]:
    """Return the workloads whose configuration names a Service, whether it exists or not."""
    return [workload for workload, _ in _callers(evidence).get((namespace, name), {}).values()]


def callers_of(evidence: Evidence, service: Obj) -> list[tuple[Obj, Call]]:
    """Return the workloads whose configuration names a Service, each with the first such address."""
    return list(_callers(evidence).get(uid_of(service), {}).values())


def all_callers_of(evidence: Evidence, service: Obj) -> list[tuple[Obj, Call]]:
    """Return the callers of a Service by their configuration, and those of its namespace whose logs complain about it.

    Many applications have the names of their servers built in, or take them from a Secret.
    """
    logged = _logged_callers(evidence, namespace_of(service))
    return [*callers_of(evidence, service), *logged.get(uid_of(service), {}).values()]


Callers = dict[object, dict[str, tuple[Obj, Call]]]
"""Workloads with their first call, by the (namespace, name) that is called, and by the uid of the Service if it exists."""


@remembered
def _callers(evidence: Evidence) -> Callers:
    return _by_service((w, c) for w in _configured_workloads(evidence) for c in configured_calls(evidence, w))


@remembered
def _logged_callers(evidence: Evidence, namespace: str) -> Callers:
    calls = ((w, c) for w in _configured_workloads(evidence, namespace) for c in calls_of(evidence, w))
    return _by_service((w, c) for w, c in calls if c.address.setting.logged)


def _by_service(calls: Iterable[tuple[Obj, Call]]) -> Callers:
    found: Callers = {}
    for workload, call in calls:
        for key in ((call.namespace, call.name), call.service and uid_of(call.service)):
            found.setdefault(key, {}).setdefault(uid_of(workload), (workload, call))
    return found


def _configured_workloads(evidence: Evidence, namespace: str | None = None) -> Iterator[Obj]:
    """Yield the workloads with a configuration of their own."""
    for resource in (*WORKLOADS.values(), "cronjobs.batch", "pods"):
        for workload in evidence.list(resource, namespace):
            if resource in ("pods", WORKLOADS["ReplicaSet"], WORKLOADS["Job"]) and _is_made(evidence, workload):
                continue
            yield workload


def _is_made(evidence: Evidence, obj: Obj) -> bool:
    """Whether the object has the configuration of a workload that was read."""
    return workload_of(evidence, obj) is not obj or any(r.get("controller") for r in owners_of(obj))


def _call(evidence: Evidence, namespace: str, address: Address) -> Call | None:
    host = address.host.rstrip(".")
    if LOCAL.match(host):
        return Call(address.host, address.port, address, namespace, "", None)
    if re.fullmatch(r"[\d.]+|\[.*\]", host):
        service = service_at(evidence, host)
        meta = service["metadata"] if service is not None else {}
        return Call(address.host, address.port, address, meta["namespace"], meta["name"], service) if service else None
    place = service_named(evidence, host, namespace)
    if place is None:
        return None
    service = evidence.get("services", *place)
    # The members of a cluster may have names that no DNS knows, as in cluster.initial_master_nodes.
    is_other = words_of(address.setting.key)[-1:] in NODES or ("." in host and ".svc" not in host)
    if service is None and not address.sure and is_other:
        return None
    return Call(address.host, address.port, address, *place, service)


def service_named(evidence: Evidence, host: str, namespace: str) -> tuple[str, str] | None:
    """Return (namespace, name) of the Service that a host name means in this namespace; None for a host outside of the cluster.

    The forms are those of the cluster's DNS: cache, cache.shop, cache.shop.svc, cache.shop.svc.cluster.local, each also with the
    name of a pod before it.
    """
    labels = host.rstrip(".").lower().split(".")
    if len(labels) == 1:
        return namespace, host
    if "svc" in labels[2:]:
        at = labels.index("svc", 2)
        return labels[at - 1], labels[at - 2]
    if len(labels) == 2:
        if evidence.get("services", labels[1], labels[0]) is not None:
            return labels[1], labels[0]
        if evidence.get("services", namespace, labels[1]) is not None:
            return namespace, labels[1]  # a pod of a headless Service
        return (labels[1], labels[0]) if evidence.get("namespaces", "", labels[1]) is not None else None
    if len(labels) == 3 and evidence.get("services", labels[2], labels[1]) is not None:
        return labels[2], labels[1]
    return None


_CROSSED_OUT = lazy_regex(r"(?=.*[x*])(?:[x*]{1,3}|\d{1,3})(?:\.(?:[x*]{1,3}|\d{1,3})){3}", re.I)
CLUSTER = lazy_regex(r"\.(svc|local|internal|cluster|lan)(\.|$)|^[^.]*$", re.I)
"""Names that are of the cluster or of its network."""


_WITH_NAMESPACE = lazy_regex(r"[\w-]+\.(?!(?:cloud|online|network|services|example|social)$)[\w-]{6,}")
"""A Service with its namespace, rather than a domain: few end in so long a word."""
_EXAMPLES = tuple(map(ipaddress.ip_network, ("192.0.2.0/24", "198.51.100.0/24", "203.0.113.0/24", "2001:db8::/32")))
"""Networks of documentation (RFC 5737 and 3849): who makes a dump anonymous puts them in the place of public addresses."""


def is_outside(evidence: Evidence, host: str, namespace: str) -> bool:
    """Whether a host is neither a Service nor a pod, nor in a private network. An address whose digits were crossed out is not known."""
    if _CROSSED_OUT.fullmatch(host):
        return False
    try:
        address = ipaddress.ip_address(host.strip("[]"))
        return address.is_global or any(address in network for network in _EXAMPLES)
    except ValueError:
        if _WITH_NAMESPACE.fullmatch(host) and not evidence.was_read("namespaces"):
            return False
        return not CLUSTER.search(host) and service_named(evidence, host, namespace) is None


def service_at(evidence: Evidence, address: str) -> Obj | None:
    """Return the Service with this cluster IP."""
    return _by_cluster_ip(evidence).get(address.strip("[]"))


def service_of_host(evidence: Evidence, host: str, namespace: str) -> Obj | None:
    """Return the Service that a host name or address means in this namespace."""
    if not host or LOCAL.match(host):
        return None
    place = service_named(evidence, host, namespace) if re.search("[a-z]", host, re.I) else None
    return evidence.get("services", *place) if place is not None else service_at(evidence, host)


@remembered
def _by_cluster_ip(evidence: Evidence) -> Mapping[str, Obj]:
    return {ip: service for service in evidence.list("services") for ip in cluster_ips(service)}


def is_awaited(evidence: Evidence, workload: Obj, call: Call) -> bool:
    """Whether an init container that names this host keeps a pod from starting."""
    host = re.compile(rf"(?<![\w.-]){re.escape(call.host)}(?![\w-])")
    for pod in pods_of(evidence, workload) if pod_spec(workload).get("initContainers") else ():
        state = state_of(pod, evidence.now)
        spec = state.container_spec() if state.stage == "init" else {}
        if host.search(str([spec.get(field) for field in ("command", "args", "env")])):
            return True
    return False


# On which ports the pods behind a Service listen, as far as their specs, settings and logs tell.

SIDE_PORTS = lazy_regex(r"metric|prom|admin|debug|health|probe|monitor|telemetry|status|pprof|jmx", re.I)
"""Names of ports that are not what a server is for."""


@dataclass(frozen=True, slots=True)
class ContainerPort:
    number: int
    name: str
    protocol: str
    container: str


def cluster_ips(service: Obj) -> list[str]:
    spec = service["spec"]
    return [ip for ip in spec.get("clusterIPs") or [spec.get("clusterIP")] if ip and ip != "None"]


def is_headless(service: Obj) -> bool:
    return service["spec"].get("clusterIP") == "None"


def pods_behind(evidence: Evidence, service: Obj) -> list[Obj]:
    """Return the pods that a Service selects."""
    labels = of_labels(service["spec"].get("selector"))
    return [*with_labels(evidence, "pods", namespace_of(service), labels)]


def ready_behind(evidence: Evidence, service: Obj) -> list[Obj]:
    return [p for p in pods_behind(evidence, service) if is_ready(p)]


def servers_of(evidence: Evidence, service: Obj) -> list[Obj]:
    """Return the workloads, or pods without one, that a Service selects."""
    return selected_workloads(evidence, namespace_of(service), of_labels(service["spec"].get("selector")))


def declared_ports(spec: Obj) -> list[ContainerPort]:
    """Return the ports of all containers of a pod that run on, which includes sidecars among its init containers."""
    sidecars = sidecars_of(spec)
    return [
        ContainerPort(
            int(p["containerPort"]), str(p.get("name") or ""), str(p.get("protocol") or "TCP"), str(c.get("name"))
        )
        for c in (*sidecars, *containers_in(spec))
        for p in c.get("ports") or ()
    ]


def specs_behind(evidence: Evidence, service: Obj) -> list[Obj]:
    """Return the specs of the pods behind a Service: of the pods themselves, which may have injected sidecars, or of the templates."""
    return [p["spec"] for p in pods_behind(evidence, service)] or [pod_spec(w) for w in servers_of(evidence, service)]


def signs_of(evidence: Evidence, service: Obj, port: int) -> Iterator[str]:
    """Say what shows that the pods listen on a port that they do not declare: a probe, a setting, or a line of the log."""
    number = re.compile(rf"(?<![\d.]){port}(?![\d.]*\d)")
    for pod in pods_behind(evidence, service)[:3]:
        for container in containers_in(pod["spec"]):
            probe = container.get("readinessProbe") or container.get("livenessProbe") or {}
            probed = next((probe[k].get("port") for k in ("httpGet", "tcpSocket", "grpc") if probe.get(k)), None)
            if probed == port and is_ready(pod):
                yield f"the probe of {container['name']} succeeds on {port}"
            if any(number.search(line) for line in evidence.log(pod, container["name"])):
                yield f"the log of {container['name']} mentions {port}"
    for server in servers_of(evidence, service):
        for setting in settings_of(evidence, server):
            if number.search(setting.value):
                yield f"{setting.holder} {setting.place} mentions {port}"


# Servers that pods reach through the network of a node, such as etcd and the API server of a control plane.

API_PORT = 6443
ITS_CLIENTS = ("kube-controller-manager", "kube-scheduler", "cloud-controller-manager")
"""They take its address from a kubeconfig on the node, which is in no object."""


def uses_host_network(pod: Obj) -> bool:
    return bool(pod["spec"].get("hostNetwork"))


def pod_at(evidence: Evidence, address: str) -> Obj | None:
    """Return the pod that has this address for itself: pods on the network of a node share its address."""
    return _pods_by_address(evidence).get(address)


@remembered
def _pods_by_address(evidence: Evidence) -> dict[str, Obj]:
    pods = reversed(evidence.list("pods"))
    return {ip: p for p in pods if (ip := status_of(p).get("podIP")) and not uses_host_network(p)}


def servers_called(evidence: Evidence, pod: Obj) -> Iterator[tuple[str, int]]:
    """Yield the addresses of the node that a pod on its network calls, as far as its arguments and its name tell."""
    for call in calls_of(evidence, pod):
        if call.is_local and call.port is not None:
            yield call.host, call.port
    if name_of(pod).startswith(ITS_CLIENTS):
        yield "localhost", API_PORT


def pod_serving(evidence: Evidence, pod: Obj, host: str, port: int) -> Obj | None:
    """Return the pod that listens on this port of a node: of the pod's own node for localhost.

    For a name or address of no node, such as that of a load balancer, any such pod, but a failing one only if all fail.
    """
    others = [p for p in evidence.list("pods") if uses_host_network(p) and p is not pod and _listens(p, port)]
    if LOCAL.match(host.strip("[]")):
        return next((p for p in others if p["spec"].get("nodeName") == pod["spec"].get("nodeName")), None)
    at_host = [p for p in others if host in (status_of(p).get("hostIP"), p["spec"].get("nodeName"))]
    return next(iter(at_host or sorted(others, key=is_ready, reverse=True)), None)


def _listens(pod: Obj, port: int) -> bool:
    flag = re.compile(rf"^--?(?:[\w-]*listen[\w-]*|[\w-]*port|bind[\w-]*)[= ]\S*?(?<!\d){port}(?!\d)")
    words = [str(w) for c in containers_in(pod["spec"]) for f in ("command", "args") for w in c.get(f) or ()]
    return any(p.number == port for p in declared_ports(pod["spec"])) or any(map(flag.match, words))
