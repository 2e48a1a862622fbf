"""Whom a workload calls by its settings and its log, and which Service or pod that is."""

import ipaddress
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace

from quorate.diagnose.network.ports import cluster_ips, declared_ports, is_headless, ports_of
from quorate.diagnose.network.settings import (
    Address,
    Setting,
    addresses_in,
    containers_at_work,
    pod_spec,
    settings_of,
    settings_with_secrets,
    words_of,
)
from quorate.diagnose.selection import labels_of_pods, selected_workloads, services_selecting, unique, with_labels
from quorate.diagnose.workload import pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.objects import (
    WORKLOADS,
    containers_in,
    labels_of,
    name_of,
    namespace_of,
    owners_of,
    status_of,
    uid_of,
)
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import of_labels
from quorate.model.evidence import Evidence, remembered
from quorate.model.logs.messages import ASIDE, PEER_KINDS, messages_of
from quorate.model.pod_state import state_of
from quorate.model.redaction import MASK

STILL = 12
"""So many other messages after the last complaint say that it is over."""
MAX_PODS = 3
"""Logs of more pods of one workload name the same servers."""
LOCAL = lazy_regex(r"^(localhost|127(\.\d+){3}|\[?::1?\]?|0\.0\.0\.0)$")
IP_ADDRESS = lazy_regex(r"[\d.]+|\[.*\]|[\da-f]*:[\da-f:]+")
SLICES = "endpointslices.discovery.k8s.io"
OTHER_PORT = 0
"""Stands for a port in a Secret that its Service does not have."""


@dataclass(frozen=True, slots=True)
class Call:
    """An address of the cluster that a workload uses. One from a Secret tells no more than its Service does.

    host       as written: "cache", "cache.shop.svc.cluster.local"
    port       None if none is written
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
    def setting(self) -> Setting:
        """The setting with its port."""
        return self.address.port_setting or self.address.setting

    @property
    def is_secret(self) -> bool:
        return self.setting.is_secret or self.address.setting.is_secret

    @property
    def where(self) -> str:
        """Where it is written: "env CACHE_PORT", "site.conf of ConfigMap/routes"."""
        return self.setting.where if self.setting.holder.startswith(("ConfigMap/", "Secret/")) else self.setting.place

    @property
    def text(self) -> str:
        return f"{self.host}:{self.port}" if self.port and not self.is_secret else self.host


@remembered
def calls_of(evidence: Evidence, workload: Obj) -> tuple[Call, ...]:
    """Return whom a workload or pod calls within the cluster, by its configuration and by what its log complains about."""
    by_log = [*_logged_calls(evidence, workload)]
    configured = [_with_logged_port(evidence, workload, c, by_log) for c in configured_calls(evidence, workload)]
    known = {(c.namespace, c.name) for c in configured}
    return (*configured, *{c.text: c for c in by_log if (c.namespace, c.name) not in known}.values())


def _with_logged_port(evidence: Evidence, workload: Obj, call: Call, by_log: list[Call]) -> Call:
    """Return a call without a port with the one that its log names: a driver's default, or a setting of any name."""
    logged = next((c for c in by_log if c.service is call.service is not None and c.port), None)
    if call.port is not None or logged is None:
        return call
    found = (s for s in settings_of(evidence, workload) if s.value == str(logged.port) and "port" in s.key.lower())
    return replace(call, port=logged.port, address=replace(call.address, port_setting=next(found, logged.setting)))


@remembered
def configured_calls(evidence: Evidence, workload: Obj) -> tuple[Call, ...]:
    """Return whom a workload or pod calls within the cluster by its configuration."""
    addresses = addresses_in(settings_with_secrets(evidence, workload))
    found = filter(None, (_call(evidence, namespace_of(workload), a) for a in addresses))
    shown = filter(None, (_masked(evidence, namespace_of(workload), c) if c.is_secret else c for c in found))
    return tuple({(c.text, c.where): c for c in shown}.values())


def _masked(evidence: Evidence, namespace: str, call: Call) -> Call | None:
    """Return a call without anything of a Secret's values, so that no cause can show them."""

    def emptied(setting: Setting) -> Setting:
        return replace(setting, key=setting.place, value="") if setting.is_secret else setting

    if call.is_local or (call.service is None and not evidence.was_read("services", call.namespace)):
        return None
    name, port = (call.name if call.service else MASK), call.port if call.service else None
    if call.service and port and not has_port(evidence, call.service, port):
        port = OTHER_PORT
    old = call.address
    address = replace(old, host=name, port=port, setting=emptied(old.setting))
    address = replace(address, port_setting=old.port_setting and emptied(old.port_setting))
    return Call(name, port, address, call.namespace if call.service else namespace, name, call.service)


def secret_with(evidence: Evidence, workload: Obj, host: str) -> Setting | None:
    """Return the key of a Secret, without its value, from which a workload has a host that its log names."""
    found = (a.setting for a in addresses_in(settings_with_secrets(evidence, workload)) if a.host == host.lower())
    return next((replace(s, key=s.place, value="") for s in found if s.is_secret), None)


def _logged_calls(evidence: Evidence, workload: Obj) -> Iterator[Call]:
    """Yield the calls of which the log tells: their addresses may be in the image or a Secret, or come from a registry."""
    for pod in pods_of(evidence, workload)[:MAX_PODS]:
        for message in (m for c in containers_at_work(pod) for m in messages_of(evidence, pod, c["name"])):
            host, port = message.named("host").lower(), int(message.named("port") or 0) or None
            if not host and message.kind == "refused":  # "no healthy upstream for rates"
                named = re.findall(r"\b(?:for|to|reach) ([a-z][\w-]+)", message.text)
                host = next((n for n in named if evidence.get("services", namespace_of(workload), n)), "")
            if message.kind not in PEER_KINDS or not host or ASIDE.search(message.text):
                continue
            setting = Setting("", message.text, f"Pod/{name_of(pod)}", f"the log of {name_of(pod)}", logged=True)
            address = Address(host, port, setting)
            call = _call(evidence, namespace_of(workload), address) or _call_of_pod(evidence, workload, address)
            if call is None or call.is_local or _is_passed_on(evidence, workload, call):
                continue
            # Without a port it may be any word. What is not resolved is a cause of its own.
            lasts = message.lines_after <= STILL and (message.count > 1 or not is_ready(pod))
            if call.service is not None or (port and message.kind != "unresolved" and lasts):
                yield call


def _is_passed_on(evidence: Evidence, workload: Obj, call: Call) -> bool:
    """Whether an address in a log is that of a call which another workload makes, and whose error it has passed on."""
    others = [w for w in workloads_that_call(evidence, call.namespace, call.name) if w is not workload]
    if call.service is None:
        return bool(others)
    called = [c.service for c in configured_calls(evidence, workload)] if others else []
    return call.service not in called and any(
        s in called for w in others for s in services_selecting(evidence, namespace_of(w), labels_of_pods(w))
    )


def _call(evidence: Evidence, namespace: str, address: Address) -> Call | None:
    host = address.host.rstrip(".")
    if LOCAL.match(host):
        return Call(address.host, address.port, address, namespace, "", None)
    if IP_ADDRESS.fullmatch(host):
        service = service_at(evidence, host)
        return Call(host, address.port, address, namespace_of(service), name_of(service), service) if service else None
    place = service_named(evidence, host, namespace)
    if place is None:
        return None
    service = evidence.get("services", *place)
    # The members of a cluster may have names that no DNS knows, as in cluster.initial_master_nodes.
    is_other = {"node", "nodes"} & {*words_of(address.setting.key)[-1:]} or ("." in host and ".svc" not in host)
    if service is None and not address.sure and is_other:
        return None
    return Call(address.host, address.port, address, *place, service)


def _call_of_pod(evidence: Evidence, workload: Obj, address: Address) -> Call | None:
    """Proxies call the endpoints of a Service at their own addresses."""
    pod = pod_at(evidence, address.host)
    if pod is None or not address.port or workload_of(evidence, pod) is workload_of(evidence, workload):
        return None
    for service in services_selecting(evidence, namespace_of(pod), labels_of(pod)):
        if port := next((p for p in ports_of(service) if p.number_at(pod) == address.port), None):
            return Call(name_of(service), port.number, address, namespace_of(pod), name_of(service), service)
    return None


def workloads_that_call(evidence: Evidence, namespace: str, name: str) -> list[Obj]:
    """Return the workloads whose configuration names a Service, whether it exists or not."""
    return [workload for workload, _ in _callers(evidence).get((namespace, name), {}).values()]


def callers_of(evidence: Evidence, service: Obj) -> list[tuple[Obj, Call]]:
    """Return the workloads whose configuration names a Service, each with the first such address."""
    return list(_callers(evidence).get((namespace_of(service), name_of(service)), {}).values())


def all_callers_of(evidence: Evidence, service: Obj) -> list[tuple[Obj, Call]]:
    """Return the callers of a Service by their configuration, and those of its namespace and the ingress controllers by their logs."""
    place = namespace_of(service), name_of(service)
    return [*callers_of(evidence, service), *_logged_callers(evidence, place[0]).get(place, {}).values()]


Callers = dict[tuple[str, str], dict[str, tuple[Obj, Call]]]
"""Workloads with their first call, by the namespace and name that are called."""
_CONTROLLER = lazy_regex(r"ingress|gateway|traefik|haproxy|envoy|contour")


@remembered
def _callers(evidence: Evidence) -> Callers:
    return _by_service((w, c) for w in _configured_workloads(evidence) for c in configured_calls(evidence, w))


@remembered
def _logged_callers(evidence: Evidence, namespace: str) -> Callers:
    near = (*_configured_workloads(evidence, namespace), *_controllers(evidence))
    return _by_service((w, c) for w in near for c in calls_of(evidence, w) if c.address.setting.logged)


@remembered
def _controllers(evidence: Evidence) -> list[Obj]:
    return [w for w in _configured_workloads(evidence) if _CONTROLLER.search(name_of(w))]


def _by_service(calls: Iterable[tuple[Obj, Call]]) -> Callers:
    found: Callers = {}
    for workload, call in calls:
        found.setdefault((call.namespace, call.name), {}).setdefault(uid_of(workload), (workload, call))
    return found


def _configured_workloads(evidence: Evidence, namespace: str | None = None) -> list[Obj]:
    """Return the workloads with a configuration of their own."""
    return [
        w
        for resource in (*WORKLOADS.values(), "cronjobs.batch", "pods")
        for w in evidence.list(resource, namespace)
        if w["kind"] not in ("Pod", "ReplicaSet", "Job") or not any(r.get("controller") for r in owners_of(w))
    ]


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
    return (labels[2], labels[1]) if len(labels) == 3 and evidence.get("services", labels[2], labels[1]) else None


CLUSTER = lazy_regex(r"\.(svc|local|internal|cluster|lan)(\.|$)|^[^.]*$", re.I)
"""Names that are of the cluster or of its network."""


_WITH_NAMESPACE = lazy_regex(r"[\w-]+\.(?!(?:cloud|online|network|services|example|social)$)[\w-]{6,}")
"""A Service with its namespace, rather than a domain: few end in so long a word."""


def is_outside(evidence: Evidence, host: str, namespace: str) -> bool:
    """Whether a host is neither a Service nor a pod, nor in a private network."""
    try:
        return ipaddress.ip_address(host.strip("[]")).is_global
    except ValueError:
        if _WITH_NAMESPACE.fullmatch(host) and not evidence.was_read("namespaces"):
            return False
        return not CLUSTER.search(host) and service_named(evidence, host, namespace) is None


def service_at(evidence: Evidence, address: str) -> Obj | None:
    """Return the Service with this cluster IP."""
    return _by_cluster_ip(evidence).get(address.strip("[]"))


@remembered
def _by_cluster_ip(evidence: Evidence) -> Mapping[str, Obj]:
    return {ip: service for service in evidence.list("services") for ip in cluster_ips(service)}


def service_of_host(evidence: Evidence, host: str, namespace: str) -> Obj | None:
    """Return the Service that a host name or address means in this namespace."""
    if not host or LOCAL.match(host) or IP_ADDRESS.fullmatch(host):
        return service_at(evidence, host)
    place = service_named(evidence, host, namespace)
    return evidence.get("services", *place) if place is not None else None


def is_awaited(evidence: Evidence, workload: Obj, call: Call) -> bool:
    """Whether an init container that names this host keeps a pod from starting."""
    host = re.compile(rf"(?<![\w.-]){re.escape(call.host)}(?![\w-])")
    for pod in pods_of(evidence, workload) if pod_spec(workload).get("initContainers") else ():
        state = state_of(pod, evidence.now)
        spec = state.container_spec() if state.stage == "init" else {}
        if host.search(str([spec.get(field) for field in ("command", "args", "env")])):
            return True
    return False


def pods_behind(evidence: Evidence, service: Obj) -> list[Obj]:
    """Return the pods that a Service selects or, without a selector, that are written in its endpoints."""
    namespace, name = namespace_of(service), name_of(service)
    if labels := service["spec"].get("selector"):
        return [*with_labels(evidence, "pods", namespace, of_labels(labels))]
    slices = (s for s in evidence.list(SLICES, namespace) if labels_of(s).get("kubernetes.io/service-name") == name)
    subsets = (evidence.get("endpoints", namespace, name) or {}).get("subsets") or ()
    addresses = [a for s in slices for e in s.get("endpoints") or () for a in e.get("addresses") or ()]
    addresses += [a.get("ip") for s in subsets for a in s.get("addresses") or ()]
    return unique(filter(None, (pod_at(evidence, str(a)) for a in addresses)))


def ready_behind(evidence: Evidence, service: Obj) -> list[Obj]:
    return [p for p in pods_behind(evidence, service) if is_ready(p)]


def servers_of(evidence: Evidence, service: Obj) -> list[Obj]:
    """Return the workloads, or pods without one, behind a Service.

    Members that write its endpoints themselves, as those of Patroni, have its labels also while none of them leads.
    """
    namespace, labels = namespace_of(service), service["spec"].get("selector")
    if labels:
        return selected_workloads(evidence, namespace, of_labels(labels))
    written = unique(workload_of(evidence, pod) for pod in pods_behind(evidence, service))
    governed = [
        s
        for s in evidence.list(WORKLOADS["StatefulSet"], namespace)
        if s["spec"].get("serviceName") == name_of(service)
    ]
    alike = [
        w for w in selected_workloads(evidence, namespace, of_labels(labels_of(service))) if w["kind"] == "StatefulSet"
    ]
    return written or governed or alike[: len(alike) == 1]


def specs_behind(evidence: Evidence, service: Obj) -> list[Obj]:
    """Return the specs of the pods behind a Service: of the pods themselves, which may have injected sidecars, or of the templates."""
    return [p["spec"] for p in pods_behind(evidence, service)] or [pod_spec(w) for w in servers_of(evidence, service)]


def has_port(evidence: Evidence, service: Obj, port: int) -> bool:
    """Whether a call of a Service on this port may arrive. The clients of a headless one connect to the pods, on any port."""
    numbers = {p.number for p in ports_of(service)}
    if port in numbers or not numbers or service["spec"].get("type") == "ExternalName":
        return True
    if not is_headless(service) or port == OTHER_PORT:
        return False
    declared = {p.number for spec in specs_behind(evidence, service) for p in declared_ports(spec)}
    return not declared or port in declared or may_listen(evidence, service, port)


def may_listen(evidence: Evidence, service: Obj, port: int) -> bool:
    """Whether a probe, a setting or the log of the pods behind a Service has a port, which containers need not declare."""
    number, pods = re.compile(rf"(?<![\d.]){port}(?![\d.]*\d)"), pods_behind(evidence, service)[:MAX_PODS]
    containers = [(pod, c) for pod in pods for c in containers_in(pod["spec"])]
    texts = [str([c.get("readinessProbe"), c.get("livenessProbe")]) for pod, c in containers if is_ready(pod)]
    texts += [s.value for server in servers_of(evidence, service) for s in settings_of(evidence, server)]
    return any(map(number.search, (*texts, *(line for pod, c in containers for line in evidence.log(pod, c["name"])))))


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
