"""The connections that workloads of a namespace need and NetworkPolicies do not admit."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.diagnose.connections.calls import Call, calls_of, is_outside, service_of_host
from quorate.diagnose.connections.complaints import (
    UNREACHABLE,
    Complaint,
    complaint_about,
    complaints_of,
    logs_were_read,
)
from quorate.diagnose.connections.hints import hint_about
from quorate.diagnose.connections.host_network import pod_at
from quorate.diagnose.connections.listening import ASIDE, declared_ports, servers_of
from quorate.diagnose.connections.mislabelled import Mislabelled, mislabelled
from quorate.diagnose.connections.policies import closing, peer_of, refusing
from quorate.diagnose.connections.ports import ports_of
from quorate.diagnose.connections.settings import pod_spec, settings_of
from quorate.diagnose.hypothesis import Assessment
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import desired_pods, pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.network_policies import POLICIES
from quorate.kube.pod import is_ready
from quorate.kube.times import human_duration
from quorate.model.events import instant
from quorate.model.evidence import Evidence
from quorate.software.configuration import says
from quorate.software.servers import entries_of

DNS: Obj = {"metadata": {"namespace": "kube-system", "labels": {"k8s-app": "kube-dns"}}, "spec": {}}
_OF_PEERS = lazy_regex(
    r"peer|gossip|raft|intra|inter|transport|cluster|bus|election|follower|quorum|controller|dist|repl|serf"
)
"""Names of the ports on which members speak with each other."""


@dataclass(frozen=True, slots=True)
class Blocked:
    """A connection that a policy keeps out. `port` None: on every port. `target` None: the cluster's DNS, or a host `outside`.
    `slip`: the selector that was probably meant to admit it; then `policy` is the one with that selector."""

    policy: Obj
    source: Obj
    target: Obj | None
    port: int | None
    complaint: Complaint | None
    slip: Mislabelled | None = None
    outside: str = ""
    protocol: str = "TCP"

    @property
    def text(self) -> str:
        source = self.source["metadata"]["name"]
        to = (
            self.outside or "the cluster's DNS"
            if self.target is None
            else "each other"
            if self.target is self.source
            else self.target["metadata"]["name"]
        )
        verb = "the pods of " if self.target is self.source else ""
        return (
            f"{verb}{source} from reaching {to}"
            + (f" on port {self.port}" if self.port is not None else "")
            + (" over UDP" if self.protocol == "UDP" else "")
        )


def blocked_connections(evidence: Evidence) -> tuple[Blocked, ...]:
    """Return what policies keep the workloads that were read from reaching."""
    if not evidence.list(POLICIES):
        return ()
    if "blocked" not in evidence.cache:
        running = [w for w in workloads(evidence) if desired_pods(w)]
        found = (
            b
            for w in running
            for find in (_peers, _servers, _addressed_pods, _dns, _outside)
            for b in find(evidence, w)
        )
        evidence.cache["blocked"] = tuple(found)
    blocked: tuple[Blocked, ...] = evidence.cache["blocked"]
    return blocked


def _peers(evidence: Evidence, workload: Obj) -> Iterator[Blocked]:
    """The pods of a workload that need each other: they say so, or are members of a StatefulSet and not ready."""
    if desired_pods(workload) < 2:
        return
    peer, pods, is_set = peer_of(evidence, workload), pods_of(evidence, workload), workload["kind"] == "StatefulSet"
    names = [p["metadata"]["name"] for p in pods] + [a for p in pods if (a := (p.get("status") or {}).get("podIP"))]
    own_name = re.compile(rf"(?<![\w-])(?:{_names_of_members(workload) if is_set else '(?!)'})(?![\w-])")
    complaints = [
        c
        for c in complaints_of(evidence, workload)
        if c.message.kind in ("refused", "no-leader")
        and (own_name.search(c.message.text) or c.message.named("host") in names)
    ]
    by_use = sorted(
        declared_ports(peer["spec"]), key=lambda p: (not _OF_PEERS.search(p.name), bool(ASIDE.search(p.name)))
    )
    declared: list[tuple[int | None, str]] = [(p.number, p.protocol) for p in by_use] or [(None, "TCP")]
    declared += [(number, "TCP") for number in (_usual_peer_ports(evidence, workload) if is_set else ())]
    tried: dict[tuple[int | None, str], Complaint | None] = {}
    for complaint in complaints:
        protocol = "UDP" if "udp" in complaint.message.text.lower() else "TCP"
        named = int(complaint.message.named("port") or 0)
        # Without a port in the message, those that are for the members come into question.
        of_peers: list[tuple[int | None, str]] = [
            (p.number, protocol) for p in by_use if _OF_PEERS.search(p.name) and p.protocol == protocol
        ]
        tried |= dict.fromkeys([(named, protocol)] if named else of_peers or [(None, protocol)], complaint)
    if all(port is None for port, _ in tried) and is_set and not all(map(is_ready, pods)):
        tried = dict.fromkeys(declared, next(iter(complaints), None))
    for (port, protocol), message in tried.items():
        policy = refusing(evidence, peer, peer, port, protocol)
        if policy is not None:
            slip = mislabelled(evidence, peer, peer, port, protocol)
            yield Blocked(slip.policy if slip else policy, workload, workload, port, message, slip, protocol=protocol)
            return


def _usual_peer_ports(evidence: Evidence, workload: Obj) -> Iterator[int]:
    """Yield the ports on which the members of known software speak with each other: charts often declare only that for clients."""
    containers = pod_spec(workload).get("containers") or ()
    for server in (entry.server for container in containers for entry in entries_of(container)):
        pattern = server.peer_ports_if
        if not pattern or any(
            says(s.key + s.value, pattern) for s in settings_of(evidence, workload) if ".svc" not in s.value
        ):
            yield from server.peer_ports


def _names_of_members(workload: Obj) -> str:
    """Return a pattern for the names of the pods of a StatefulSet, and of their Service."""
    name = workload["metadata"]["name"]
    return rf"{re.escape(name)}-\d+|{re.escape(str(workload['spec'].get('serviceName') or name))}"


def _servers(evidence: Evidence, workload: Obj) -> Iterator[Blocked]:
    source = peer_of(evidence, workload)
    for service, wanted, complaint in _connections(evidence, workload):
        for server in servers_of(evidence, service):
            target = peer_of(evidence, server)
            for port in ports_of(service):
                if server is workload or wanted not in (None, port.number):
                    continue
                named = [p.number for p in declared_ports(target["spec"]) if p.name == port.target]
                number = port.target if isinstance(port.target, int) else next(iter(named), None)
                policy = refusing(evidence, source, target, number, port.protocol)
                if policy is not None:
                    slip = mislabelled(evidence, source, target, number, port.protocol)
                    yield Blocked(
                        slip.policy if slip else policy,
                        workload,
                        server,
                        number,
                        complaint,
                        slip,
                        protocol=port.protocol,
                    )


def _addressed_pods(evidence: Evidence, workload: Obj) -> Iterator[Blocked]:
    """Pods that the log names by their own addresses, as those of proxies do, which pass the Service by."""
    source = peer_of(evidence, workload)
    for complaint in complaints_of(evidence, workload):
        target = pod_at(evidence, complaint.message.named("host")) if complaint.message.kind == "refused" else None
        server = workload_of(evidence, target) if target is not None else None
        port = int(complaint.message.named("port") or 0) or None
        if target is None or server is None or server is workload:
            continue
        if (policy := refusing(evidence, source, target, port)) is not None:
            slip = mislabelled(evidence, source, target, port, "TCP")
            yield Blocked(slip.policy if slip else policy, workload, server, port, complaint, slip)
            return


def _connections(evidence: Evidence, workload: Obj) -> Iterator[tuple[Obj, int | None, Complaint | None]]:
    """Yield the Services that a workload calls according to its settings, and those that only its log names: (Service, port, complaint)."""
    known = set()
    for call in calls_of(evidence, workload):
        if call.service is not None:
            known.add(call.service["metadata"]["uid"])
            yield call.service, call.port, _complaint(evidence, workload, call)
    for complaint in complaints_of(evidence, workload):
        message, namespace = complaint.message, workload["metadata"].get("namespace", "")
        service = service_of_host(evidence, message.named("host"), namespace) if message.kind == "refused" else None
        if service is not None and service["metadata"]["uid"] not in known:
            yield service, int(message.named("port") or 0) or None, complaint


def _complaint(evidence: Evidence, workload: Obj, call: Call) -> Complaint | None:
    """Return what the caller says about it. Where packets are dropped, many programs only say that they waited in vain."""
    if (found := complaint_about(evidence, workload, call, *UNREACHABLE, "pool-empty")) is not None:
        return found
    vague = (c for c in complaints_of(evidence, workload) if c.message.kind in ("refused", "pool-empty"))
    found = next((c for c in vague if not c.message.named("host") and not c.message.named("port")), None)
    return found or hint_about(evidence, workload, call)


def _dns(evidence: Evidence, workload: Obj) -> Iterator[Blocked]:
    if not any(call.name for call in calls_of(evidence, workload)):
        return
    policy = refusing(evidence, peer_of(evidence, workload), DNS, 53, "UDP")
    if policy is not None and policy["metadata"].get("namespace") != "kube-system":
        complaint = next((c for c in complaints_of(evidence, workload) if c.message.kind == "unresolved"), None)
        yield Blocked(policy, workload, None, 53, complaint)


def _outside(evidence: Evidence, workload: Obj) -> Iterator[Blocked]:
    """A host outside of the cluster that the log complains about."""
    namespace = workload["metadata"].get("namespace", "")
    for complaint in complaints_of(evidence, workload):
        host, port = complaint.message.named("host"), int(complaint.message.named("port") or 0) or 443
        if complaint.message.kind == "refused" and host and is_outside(evidence, host, namespace):
            policy = closing(evidence, peer_of(evidence, workload), port)
            if policy is not None:
                yield Blocked(policy, workload, None, port, complaint, outside=host)
                return


def assess(evidence: Evidence, blocked: Blocked) -> Assessment:
    """Weigh it: not every network enforces policies, and a workload may do without a server."""
    policy, workload = f"NetworkPolicy/{blocked.policy['metadata']['name']}", blocked.source
    pods = pods_of(evidence, workload)
    unready = [p["metadata"]["name"] for p in pods if not is_ready(p)]
    assessment = Assessment().supports(0.6, f"no rule admits {blocked.text.replace(' from reaching ', ' to ')}", policy)
    if blocked.slip is not None:
        assessment.supports(0.5, blocked.slip.text, f"{policy} {blocked.slip.path[1:].replace('/', '.')}")
    if blocked.complaint is not None:
        assessment.supports(0.7, blocked.complaint.text, blocked.complaint.where, blocked.complaint.message.since)
    elif unready:
        assessment.supports(
            0.5, f"{', '.join(unready[:3])} {'is' if len(unready) == 1 else 'are'} not ready", f"Pod/{unready[0]}"
        )
    elif logs_were_read(evidence, workload):
        assessment.contradicts(0.6, f"the log of {workload['metadata']['name']} does not complain about it")
    made, since = (
        instant(blocked.policy["metadata"].get("creationTimestamp")),
        (blocked.complaint.message.at if blocked.complaint is not None else None) or evidence.now,
    )
    if made is not None and 0 <= since - made < HOUR:
        assessment.supports(0.4, f"{policy} was made {human_duration(since - made)} before that", policy, made)
    return assessment
