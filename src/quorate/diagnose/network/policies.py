"""The connections that workloads need and NetworkPolicies do not admit."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.diagnose.network.calls import Call, is_outside, pod_at, uses_host_network
from quorate.diagnose.network.complaints import Complaint, complaints_of, host_of, logs_were_read
from quorate.diagnose.network.ports import SIDE_PORTS, declared_ports, ports_of
from quorate.diagnose.network.routes import Break, Failure, failure_of
from quorate.diagnose.network.settings import pod_spec
from quorate.diagnose.selection import labels_of_pods
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import desired_pods, pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.network_policies import NAMESPACE_LABEL, POLICIES, NetworkPolicies
from quorate.kube.objects import containers_in, field_at, labels_of, name_of, namespace_of
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Create, Fix, ObjectRef, add_field, new_object
from quorate.software.configuration import has_pattern
from quorate.software.servers import entries_of

EXTERNAL_PEER: Obj = {"metadata": {}, "spec": {"hostNetwork": True}}
"""Like a node, what is outside can only be meant by its address."""
DNS: Obj = {"metadata": {"namespace": "kube-system", "labels": {"k8s-app": "kube-dns"}}, "spec": {}}
TO_DNS: Obj = {
    "to": [{"namespaceSelector": {}, "podSelector": {"matchLabels": DNS["metadata"]["labels"]}}],
    "ports": [{"protocol": protocol, "port": 53} for protocol in ("UDP", "TCP")],
}
_OF_PEERS = lazy_regex(
    r"peer|gossip|raft|intra|inter|transport|cluster|bus|election|follower|quorum|controller|dist|repl|serf"
)
"""Names of the ports on which members speak with each other."""


def peer_of(evidence: Evidence, workload: Obj) -> Obj:
    """Return a pod of the workload, or what its template makes."""
    made = {
        "metadata": {"namespace": namespace_of(workload), "labels": labels_of_pods(workload)},
        "spec": pod_spec(workload),
    }
    return next(iter(pods_of(evidence, workload)), made)


def refusing(evidence: Evidence, source: Obj, target: Obj, port: int | None, protocol: str = "TCP") -> Obj | None:
    """Return the policy that keeps a connection between two pods out, on any port for None; None if none is known to."""
    if any(uses_host_network(pod) for pod in (source, target) if pod["metadata"]):
        return None  # not every network applies policies to the addresses of nodes
    return next(iter(_policies(evidence).denying(source, target, port, protocol)), None)


@remembered
def _policies(evidence: Evidence) -> NetworkPolicies:
    return NetworkPolicies(evidence.list(POLICIES), lambda name: _namespace_labels(evidence, name))


def _namespace_labels(evidence: Evidence, name: str) -> dict[str, str] | None:
    namespace = evidence.get("namespaces", "", name)
    return None if namespace is None else {NAMESPACE_LABEL: name, **labels_of(namespace)}


@dataclass(frozen=True, slots=True)
class Blocked:
    """A connection of the workload `source` that a policy keeps out. `port` None: on every port.

    target  the workload at the other end, and `peer` its pod; None with the peers DNS and EXTERNAL_PEER
    """

    policy: Obj
    source: Obj
    target: Obj | None
    peer: Obj
    port: int | None
    protocol: str
    failure: Failure | None
    call: Call | None = None

    def as_break(self, source: Case) -> Break | None:
        """Not every network enforces policies, and a workload may do without a server: one that serves in silence does."""
        is_down = bool(source.in_stage("unready", "crashing", "init", "failed"))
        if self.failure is None and not is_down and logs_were_read(source.evidence, self.source):
            return None
        to = name_of(self.target) if self.target else "the cluster's DNS" if self.peer is DNS else self.peer["host"]
        what = (
            f"the pods of {source.name} from reaching each other"
            if self.target is self.source
            else f"{source.name} from reaching {to}"
        )
        what += f" on port {self.port}" if self.port is not None else ""
        what += " over UDP" if self.protocol == "UDP" and self.peer is not DNS else ""
        ref, advice = ObjectRef.of(self.policy), self._admit(source.evidence)
        sentence, fact = f"{ref.label} keeps {what}", f"no rule admits the connection of {source.name} to {to}"
        return Break(
            "network-policy-blocks", sentence, fact, ref.label, advice, (ref, source), ref, failure=self.failure
        )

    def _admit(self, evidence: Evidence) -> Fix:
        """Admit exactly this connection, in a rule of the policy or, if that closes a whole namespace, in a policy of its own."""
        namespace, spec = namespace_of(self.policy), self.policy["spec"]
        sender = peer_of(evidence, self.source)
        only_egress = NetworkPolicies(
            [{**self.policy, "spec": {**spec, "policyTypes": ["Egress"]}}], lambda n: _namespace_labels(evidence, n)
        )
        is_egress = self.target is None or (
            "Egress" in (spec.get("policyTypes") or ())
            and bool(only_egress.denying(sender, self.peer, self.port, self.protocol))
        )
        direction, side = ("egress", "to") if is_egress else ("ingress", "from")
        own, other = (self.source, self.target) if is_egress else (self.target or {}, self.source)
        rule: Obj = {side: [_as_peer(other, namespace) if other else {"ipBlock": {"cidr": "0.0.0.0/0"}}]}
        rule |= {"ports": [{"protocol": self.protocol, "port": self.port}]} if self.port is not None else {}
        rule = TO_DNS if self.peer is DNS else rule
        summary = "Let the policy admit this connection; it may be closed on purpose: ask its owner"
        if spec.get(direction) and spec.get("podSelector"):
            return Fix(summary, (add_field(ObjectRef.of(self.policy), f"/spec/{direction}/-", rule),))
        spec = {**_as_peer(own, namespace), "policyTypes": [direction.capitalize()], direction: [rule]}
        policy = new_object(
            "networking.k8s.io/v1", "NetworkPolicy", f"{name_of(own)}-{direction}", namespace, spec=spec
        )
        return Fix(summary, (Create.of(policy),))


def _as_peer(workload: Obj, namespace: str) -> Obj:
    labels = field_at(workload["spec"], "selector", "matchLabels") or labels_of_pods(workload)
    own = {"namespaceSelector": {"matchLabels": {NAMESPACE_LABEL: namespace_of(workload)}}}
    return {**(own if namespace_of(workload) != namespace else {}), "podSelector": {"matchLabels": dict(labels)}}


Needed = tuple[Obj | None, Obj, int | None, str, Failure | None, Call | None]
"""The fields of `Blocked` from `target` to `call`."""


@remembered
def blocked_connections(evidence: Evidence) -> tuple[Blocked, ...]:
    """Return what policies keep the workloads that were read from reaching."""
    found = []
    for workload in filter(desired_pods, workloads(evidence)) if evidence.list(POLICIES) else ():
        case, source = Case(evidence, workload), peer_of(evidence, workload)
        for target, peer, port, protocol, failure, call in (*_of_members(case), *_of_calls(case), *_of_log(case)):
            policy = refusing(evidence, source, peer, port, protocol)
            if policy is not None and not (peer is DNS and namespace_of(policy) == "kube-system"):
                failure = failure_of(case, call) if call is not None else failure
                found.append(Blocked(policy, workload, target, peer, port, protocol, failure, call))
    return tuple(found)


def _failure(complaint: Complaint | None) -> Failure | None:
    return Failure(complaint.text, complaint.where, complaint.since) if complaint is not None else None


def _of_calls(case: Case) -> Iterator[Needed]:
    for call in case.service_calls:
        for server in (s for s in case.servers_of(call.service or {}) if s is not case.obj):
            peer = peer_of(case.evidence, server)
            ports = [p for p in ports_of(call.service or {}) if call.port in (None, p.number)]
            # Where no port is written, any will do.
            number = ports[0].number_at(peer) if len(ports) == 1 or (ports and call.port) else call.port
            yield server, peer, number, ports[0].protocol if ports else "TCP", None, call
    unresolved = next((c for c in complaints_of(case.evidence, case.obj) if c.message.kind == "unresolved"), None)
    if unresolved is not None or any(call.name for call in case.calls):
        yield None, DNS, 53, "UDP", _failure(unresolved), None


def _of_log(case: Case) -> Iterator[Needed]:
    """The pods and the hosts outside of the cluster that the log does not reach."""
    for complaint in (c for c in complaints_of(case.evidence, case.obj) if c.message.kind == "refused"):
        host, port = host_of(complaint.message), int(complaint.message.named("port") or 0) or None
        if (pod := pod_at(case.evidence, host)) is not None:
            yield workload_of(case.evidence, pod), pod, port, _protocol(complaint), _failure(complaint), None
        elif host and is_outside(case.evidence, host, case.namespace):
            yield None, {**EXTERNAL_PEER, "host": host}, port or 443, "TCP", _failure(complaint), None


def _protocol(complaint: Complaint) -> str:
    return "UDP" if "udp" in complaint.message.text.lower() else "TCP"


def _of_members(case: Case) -> Iterator[Needed]:
    """The members of a StatefulSet need each other if they say so, or are not ready."""
    if case.kind != "StatefulSet" or case.desired < 2:
        return
    peer = peer_of(case.evidence, case.obj)
    own = re.compile(
        rf"(?<![\w-])(?:{re.escape(case.name)}-\d+|{re.escape(str(case.spec.get('serviceName') or case.name))})(?![\w-])"
    )
    logged = [c for c in complaints_of(case.evidence, case.obj) if c.message.kind in ("refused", "no-leader")]
    logged = [c for c in logged if own.search(c.message.text) or (c.message.phrase.servers and not host_of(c.message))]
    if named := [c for c in logged if c.message.named("port")]:
        yield from ((case.obj, peer, int(c.message.named("port")), _protocol(c), _failure(c), None) for c in named)
    elif logged or case.in_stage("unready", "crashing"):
        declared = [p for p in declared_ports(peer["spec"]) if not SIDE_PORTS.search(p.name)]
        ports: list[tuple[int | None, str]] = [(p.number, p.protocol) for p in declared if _OF_PEERS.search(p.name)]
        # Charts often declare only the port for clients.
        for server in (entry.server for c in containers_in(case.pod_spec) for entry in entries_of(c)):
            texts = (s.key + s.value for s in case.settings if ".svc" not in s.value)
            if not server.peer_ports_if or any(has_pattern(text, server.peer_ports_if) for text in texts):
                ports += [(number, "TCP") for number in server.peer_ports]
        for port, protocol in ports or [(p.number, p.protocol) for p in declared] or [(None, "TCP")]:
            yield case.obj, peer, port, protocol, _failure(next(iter(logged), None)), None
