"""Whether a simulated pod can connect to a host and port: DNS, Services, their endpoints and ports, and NetworkPolicies.

As with kube-proxy's iptables: a Service without endpoints refuses connections, and a port that it does not have never answers.
"""

from collections.abc import Iterable, Iterator
from ipaddress import ip_address

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.names import SERVICE_NAME, SLICES
from quorate.kube.network_policies import POLICIES, NetworkPolicies
from quorate.kube.objects import controller_of, is_terminating, labels_of, name_of, namespace_of, status_of, uid_of
from quorate.kube.pod import container_statuses, is_finished, is_ready, node_of
from quorate.kube.ports import Reader
from quorate.kube.selectors import of_labels
from quorate.simulator.nodes.simulated.annotations import is_unreachable
from quorate.simulator.nodes.simulated.clients import Call
from quorate.simulator.nodes.simulated.lifecycle import Container, FailedCall, SyncContext
from quorate.software.entry import CallFailure

DNS = {"k8s-app": "kube-dns"}
DEFAULT_DNS_ADDRESS = "10.96.0.10"
ZONE = ("cluster", "local")
MAX_ALIASES = 4
"""Of an ExternalName that names another Service."""
EXTERNAL_HOST: Obj = {"metadata": {}, "spec": {"hostNetwork": True}, "status": {"podIP": "203.0.113.1"}}
"""Any host that is not a pod: only an ipBlock can allow it."""

Failure = tuple[CallFailure, str]
"""What went wrong, and the address that was tried."""


def call_error(reader: Reader, pod: Obj, call: Call) -> str:
    """Return what the client logs if the pod cannot connect; "" if it can."""
    failure = _connect(reader, pod, call, call.host, MAX_ALIASES)
    if failure is None:
        return ""
    return call.error(failure[0], failure[1], dns_address(reader))


def dns_address(reader: Reader) -> str:
    service = reader.get("services", "kube-system", "kube-dns")
    return str(service["spec"].get("clusterIP")) if service is not None else DEFAULT_DNS_ADDRESS


def _connect(reader: Reader, pod: Obj, call: Call, host: str, aliases: int) -> Failure | None:
    if _is_address(host):
        return _connect_to_address(reader, pod, call, host)
    if not _dns_answers(reader, pod):
        return "dns-timeout", ""
    found = _service_named(reader, namespace_of(pod), host)
    if found is None:
        labels = host.rstrip(".").split(".")
        inside = (
            len(labels) == 1 or labels[-1] in ("svc", "local") or reader.get("namespaces", "", labels[-1]) is not None
        )
        return ("unresolved", "") if inside else _through_policies(reader, pod, call, EXTERNAL_HOST, host)
    service, member = found
    if service["spec"].get("type") == "ExternalName":
        alias = str(service["spec"].get("externalName") or "")
        return _connect(reader, pod, call, alias, aliases - 1) if aliases else ("unresolved", "")
    if service["spec"].get("clusterIP") != "None" and not member:
        return _connect_to_service(reader, pod, call, service)
    targets = [p for p in _serving_pods(reader, service) if not member or p["spec"].get("hostname") == member]
    if not targets:
        return "unresolved", ""
    return _any(_connect_to_pod(reader, pod, call, target, call.port) for target in targets)


def _any(attempts: Iterable[Failure | None]) -> Failure | None:
    """Return None if one attempt succeeds, else the first failure."""
    failures = []
    for failure in attempts:
        if failure is None:
            return None
        failures.append(failure)
    return failures[0]


def _is_address(host: str) -> bool:
    try:
        return bool(ip_address(host))
    except ValueError:
        return False


def _dns_answers(reader: Reader, pod: Obj) -> bool:
    """Whether the pod reaches a DNS server. In a simulated cluster without pods for it, it runs elsewhere in kube-system."""
    servers = [p for p in reader.list("pods", "kube-system") if labels_of(p).items() >= DNS.items()]
    if not servers:
        servers = [{"metadata": {"namespace": "kube-system", "labels": DNS}, "spec": {}}]
    elif not any(is_ready(p) for p in servers):
        return False
    return any(not _denying(reader, pod, server, 53, "UDP") for server in servers)


def _service_named(reader: Reader, namespace: str, host: str) -> tuple[Obj, str] | None:
    """Return the Service with this name in the pod's search domains, and the host name of one of its pods ("" for all)."""
    labels = tuple(host.lower().rstrip(".").split("."))
    for domain in ((namespace, "svc", *ZONE), ("svc", *ZONE), ZONE, ()):
        match (*labels, *domain):
            case (*member, name, space, "svc", "cluster", "local") if len(member) < 2:
                service = reader.get("services", space, name)
                if service is not None and (not member or service["spec"].get("clusterIP") == "None"):
                    return service, "".join(member)
    return None


def _serving_pods(reader: Reader, service: Obj) -> list[Obj]:
    spec, selector = service["spec"], of_labels(service["spec"].get("selector"))
    return [
        pod
        for pod in reader.list("pods", namespace_of(service))
        if selector.matches(labels_of(pod))
        and status_of(pod).get("podIP")
        and not is_finished(pod)
        and (spec.get("publishNotReadyAddresses") or (is_ready(pod) and not is_terminating(pod)))
    ]


def _connect_to_service(reader: Reader, pod: Obj, call: Call, service: Obj) -> Failure | None:
    spec, address = service["spec"], str(service["spec"].get("clusterIP"))
    port = next(
        (p for p in spec.get("ports") or () if (p["port"], p.get("protocol") or "TCP") == (call.port, call.protocol)),
        None,
    )
    if port is None:
        return "timeout", address
    if not spec.get("selector"):
        return None if _has_manual_endpoint(reader, service) else ("refused", address)
    targets = [(p, n) for p in _serving_pods(reader, service) for n in _numbers(p, port.get("targetPort") or call.port)]
    attempts = [_connect_to_pod(reader, pod, call, target, number) for target, number in targets]
    failure = _any(attempts) if attempts else ("refused", address)
    return None if failure is None else (failure[0], address)


def _has_manual_endpoint(reader: Reader, service: Obj) -> bool:
    meta = service["metadata"]
    slices = reader.list(SLICES, meta["namespace"])
    own = (s for s in slices if labels_of(s).get(SERVICE_NAME) == meta["name"])
    return any((e.get("conditions") or {}).get("ready") is not False for s in own for e in s.get("endpoints") or ())


def _ports(pod: Obj) -> Iterator[tuple[str, Obj]]:
    """Return (container, port) for each declared port."""
    for container in (*(pod["spec"].get("initContainers") or ()), *pod["spec"]["containers"]):
        for port in container.get("ports") or ():
            yield container["name"], port


def _numbers(pod: Obj, port: int | str) -> list[int]:
    """Return the number of a target port; none if no container has a port of this name."""
    if isinstance(port, int):
        return [port]
    return [p["containerPort"] for _, p in _ports(pod) if p.get("name") == port][:1]


def _connect_to_address(reader: Reader, pod: Obj, call: Call, address: str) -> Failure | None:
    for service in reader.list("services"):
        if service["spec"].get("clusterIP") == address:
            return _connect_to_service(reader, pod, call, service)
    for target in reader.list("pods"):
        if status_of(target).get("podIP") == address and not is_finished(target):
            return _connect_to_pod(reader, pod, call, target, call.port)
    return _through_policies(reader, pod, call, EXTERNAL_HOST, address)


def _connect_to_pod(reader: Reader, pod: Obj, call: Call, target: Obj, port: int) -> Failure | None:
    address = str(target["status"]["podIP"])
    node = reader.get("nodes", "", node_of(target))
    if node is None or is_unreachable(node) or _denying(reader, pod, target, port, call.protocol):
        return "timeout", address
    return None if _listens(target, port, call.protocol) else ("refused", address)


def _through_policies(reader: Reader, pod: Obj, call: Call, target: Obj, address: str) -> Failure | None:
    return ("timeout", address) if _denying(reader, pod, target, call.port, call.protocol) else None


def _denying(reader: Reader, source: Obj, target: Obj, port: int | None, protocol: str) -> tuple[Obj, ...]:
    spaces = {source["metadata"].get("namespace"), target["metadata"].get("namespace")} - {None}
    policies = [policy for namespace in sorted(spaces) for policy in reader.list(POLICIES, namespace)]
    if not policies or source["metadata"].get("uid") == target["metadata"].get("uid"):
        return ()  # a pod always reaches itself

    def labels(namespace: str) -> dict[str, str]:
        return ((reader.get("namespaces", "", namespace) or {"metadata": {}})["metadata"]).get("labels") or {}

    return NetworkPolicies(policies, labels).denying(source, target, port, protocol)


def can_reach(reader: Reader, source: Obj, target: Obj) -> bool:
    """Whether NetworkPolicies leave the pod any port of the other one."""
    return not _denying(reader, source, target, None, "TCP")


def _listens(pod: Obj, port: int, protocol: str) -> bool:
    """Whether a running container has the port. Containers that declare no ports at all are taken to listen on every one."""
    declared = list(_ports(pod))
    statuses = pod["status"]
    running = {
        c["name"]
        for field in ("initContainerStatuses", "containerStatuses")
        for c in statuses.get(field) or ()
        if "running" in (c.get("state") or {})
    }
    if not declared:
        return bool(running)
    return any(
        name in running and (p["containerPort"], p.get("protocol") or "TCP") == (port, protocol) for name, p in declared
    )


# The connections of a running container: what it logs while one fails, and when it gives up.

RETRY_INTERVAL: Duration = 5 * SECOND
"""No event notifies the pod about the others, so it tries again."""
CHECK_INTERVAL: Duration = 30 * SECOND
"""The same while all calls succeed."""
PATIENCE: Duration = 10 * SECOND
"""How long a container tries before it exits."""
PEERS = "peers"
"""In place of a URL: the connections to the peers that the pod needs."""
KEPT: Duration = 30 * MINUTE
"""How long the logs keep errors that are over."""


def check_calls(sync: SyncContext, container: Container) -> Container:
    """Return the container with the error that it logs now."""
    urls = {PEERS, *(call.url for call in sync.behaviour.calls)}
    message = next((error for url, error in sync.snapshot.call_errors if url in urls), "")
    sync.requeue(sync.now + (RETRY_INTERVAL if message else CHECK_INTERVAL))
    last = _present(container)
    if message == (last.message if last is not None else ""):
        return container
    old = [f for f in container.failed_calls if f.until is None or f.until > sync.now - KEPT]
    if last is not None:
        old[-1] = last._replace(until=sync.now)
    new = (FailedCall(message, sync.now),) if message else ()
    return container._replace(failed_calls=(*old, *new))


def _present(container: Container) -> FailedCall | None:
    last = container.failed_calls[-1] if container.failed_calls else None
    return last if last is not None and last.until is None else None


def is_calling_in_vain(container: Container) -> bool:
    return _present(container) is not None


def has_given_up(sync: SyncContext, container: Container) -> bool:
    last = _present(container)
    return last is not None and sync.now >= max(last.since, container.since) + PATIENCE


# The peers that a member of a clustered application finds by DNS: ready pods, or all if their Service publishes them.
#
# Those that NetworkPolicies keep from it do not count.


def find_peers(reader: Reader, pod: Obj, client: str) -> tuple[int, str]:
    """Return how many pods of its workload the pod finds, itself included, and what its client logs about the others."""
    owner, meta = controller_of(pod), pod["metadata"]
    if owner is None:
        return 1, ""
    name = str(pod["spec"].get("subdomain") or "")
    service = reader.get("services", meta["namespace"], name)
    port = next((int(p["port"]) for p in (service or {"spec": {}})["spec"].get("ports") or ()), 80)
    unresolved = Call("", f"{name or owner['name']}.{meta['namespace']}.svc.cluster.local", port, client)
    error = unresolved.error("unresolved", "", dns_address(reader))
    if service is None:
        return 1, error
    unready_too, found = bool(service["spec"].get("publishNotReadyAddresses")), 1
    for other in reader.indexed("pods", "owner", owner["uid"]):
        if uid_of(other) == meta["uid"] or is_terminating(other):
            continue
        if not is_ready(other) and not (unready_too and _runs(other)):
            continue
        if can_reach(reader, pod, other):
            found += 1
        else:
            host = f"{name_of(other)}.{unresolved.host}"
            error = Call("", host, port, client).error("timeout", other["status"]["podIP"], "")
    return found, error


def _runs(pod: Obj) -> bool:
    states = [c.get("state") or {} for c in container_statuses(pod)]
    return bool(states) and all("running" in state for state in states)
