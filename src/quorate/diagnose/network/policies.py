"""NetworkPolicies: the connections that they block, and rules that do not mean what their author thinks."""

import re
from collections.abc import Iterator, Mapping
from copy import deepcopy
from dataclasses import dataclass
from difflib import SequenceMatcher
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.network.calls import SIDE_PORTS as ASIDE
from quorate.diagnose.network.calls import (
    Call,
    calls_of,
    declared_ports,
    is_outside,
    pod_at,
    servers_of,
    service_of_host,
    uses_host_network,
)
from quorate.diagnose.network.complaints import (
    UNREACHABLE,
    Complaint,
    complaint_about,
    complaints_of,
    hint_about,
    logs_were_read,
)
from quorate.diagnose.network.ports import ports_of
from quorate.diagnose.network.settings import pod_spec, settings_of
from quorate.diagnose.selection import labels_of_pods, with_labels
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import desired_pods, pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.kube.network_policies import NAMESPACE_LABEL, POLICIES, NetworkPolicies
from quorate.kube.objects import (
    WORKLOADS,
    containers_in,
    field_at,
    labels_of,
    name_of,
    namespace_of,
    spec_of,
    status_of,
    uid_of,
)
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import of_labels, selector
from quorate.kube.times import human_duration
from quorate.model.command import get, grep, placeholder
from quorate.model.events import created_at
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef, add_field, set_labels
from quorate.model.wording import verb
from quorate.software.configuration import has_pattern
from quorate.software.servers import entries_of

# Which NetworkPolicy keeps the pods of one workload from those of another.


EXTERNAL_PEER: Obj = {"metadata": {}, "spec": {"hostNetwork": True}}
"""Like a node, what is outside can only be meant by its address."""


def peer_of(evidence: Evidence, workload: Obj) -> Obj:
    """Return a pod of the workload, or what its template makes."""
    for pod in pods_of(evidence, workload):
        return pod
    namespace = namespace_of(workload)
    return {"metadata": {"namespace": namespace, "labels": labels_of_pods(workload)}, "spec": pod_spec(workload)}


def refusing(evidence: Evidence, source: Obj, target: Obj, port: int | None, protocol: str = "TCP") -> Obj | None:
    """Return the policy that keeps a connection between two pods out; None if it is admitted, or if that is not known.

    `port` None: on any port.
    """
    if source["spec"].get("hostNetwork") or target["spec"].get("hostNetwork"):
        return None  # not every network applies policies to the addresses of nodes
    return next(iter(_policies(evidence).denying(source, target, port, protocol)), None)


def closing(evidence: Evidence, source: Obj, port: int | None) -> Obj | None:
    """Return the policy that lets a pod reach no address outside of the cluster on this port; None if one admits it."""
    return next(iter(_policies(evidence).denying(source, EXTERNAL_PEER, port)), None)


def closed_from_outside(evidence: Evidence, target: Obj, port: int) -> Obj | None:
    """Return the policy that lets no address outside of the pods, such as that of the API server, reach a pod; None if one may."""
    return (
        None
        if uses_host_network(target)
        else next(iter(_policies(evidence).denying(EXTERNAL_PEER, target, port)), None)
    )


@remembered
def _policies(evidence: Evidence) -> NetworkPolicies:
    policies = evidence.list(POLICIES)
    return NetworkPolicies(policies, lambda n: namespace_labels(evidence, n))


def namespace_labels(evidence: Evidence, name: str) -> dict[str, str] | None:
    """Return the labels of a namespace; None if it was not read."""
    space = evidence.get("namespaces", "", name)
    return None if space is None else labels_of(space)


# Selectors of NetworkPolicies that select nothing: a slip there keeps out those for whom the policy was written.

Labels = Mapping[str, str]

ALIKE = 0.6


@dataclass(frozen=True, slots=True)
class Mislabelled:
    """A selector that selects nothing. With the labels `corrected` the policy would admit a connection that is refused.

    path  the JSON pointer of its matchLabels
    """

    policy: Obj
    path: str
    text: str
    corrected: Labels


def mislabelled(evidence: Evidence, source: Obj, target: Obj, port: int | None, protocol: str) -> Mislabelled | None:
    """Return the selector that was meant to admit a refused connection between two pods; None if none has such a slip."""
    namespaces = dict.fromkeys(namespace_of(p) for p in (target, source))
    policies = [p for namespace in namespaces for p in evidence.list(POLICIES, namespace)]
    for namespace in namespaces:
        for policy, path, wanted in _idle_selectors(evidence, namespace):
            of_namespaces = path[-1] == "namespaceSelector"
            for pod in (source, target):
                name = namespace_of(pod)
                space = {NAMESPACE_LABEL: name, **(namespace_labels(evidence, name) or {})}
                labels = space if of_namespaces else labels_of(pod)
                corrected = _corrected(wanted, labels)
                if corrected and _admits(evidence, policies, policy, path, corrected, (source, target, port, protocol)):
                    gone = ", ".join(f"{k}={v}" for k, v in wanted.items() if labels.get(k) != v)
                    right = ", ".join(f"{k}={v}" for k, v in corrected.items() if wanted.get(k) != v)
                    what = "namespace" if of_namespaces else "pod"
                    text = f"it selects the label {gone}, which no {what} has; the right one is {right}"
                    return Mislabelled(policy, "/".join(("/spec", *path, "matchLabels")), text, corrected)
    return None


@remembered
def _idle_selectors(evidence: Evidence, namespace: str) -> list[tuple[Obj, tuple[str, ...], Labels]]:
    """Return the selectors that select nothing in the policies of a namespace: policy, path and matchLabels."""
    return [
        (policy, path, selects["matchLabels"])
        for policy in evidence.list(POLICIES, namespace)
        for path, selects in _selectors(policy["spec"])
        if selects.get("matchLabels")
        and not selects.get("matchExpressions")
        and not _selects(evidence, policy, selects, path[-1] == "namespaceSelector")
    ]


def _selectors(spec: Obj) -> Iterator[tuple[tuple[str, ...], Obj]]:
    """Yield the selectors of a policy with their paths in its spec."""
    yield ("podSelector",), spec.get("podSelector") or {}
    for direction, side in (("ingress", "from"), ("egress", "to")):
        for i, rule in enumerate(spec.get(direction) or ()):
            for j, peer in enumerate(rule.get(side) or ()):
                for field in ("podSelector", "namespaceSelector"):
                    if peer.get(field):
                        yield (direction, str(i), side, str(j), field), peer[field]


def _selects(evidence: Evidence, policy: Obj, selects: Obj, of_namespaces: bool) -> bool:
    """Whether a selector selects a namespace, or a pod of any namespace or workload that would create one."""
    wanted = selector(selects)
    if of_namespaces:
        spaces = evidence.list("namespaces")
        return not spaces or any(wanted.matches({NAMESPACE_LABEL: name_of(s), **labels_of(s)}) for s in spaces)
    namespace = namespace_of(policy)
    if any(with_labels(evidence, r, namespace, wanted) for r in ("pods", *WORKLOADS.values())):
        return True
    jobs = (j["spec"].get("jobTemplate") or {} for j in evidence.list("cronjobs.batch", namespace))
    return any(wanted.matches(labels_of_pods({"kind": "Job", "spec": spec_of(j)})) for j in jobs)


def _corrected(wanted: Labels, labels: Labels) -> Labels:
    """Return the labels that fit, where each wanted one has a similar value, or the same under another key; else nothing."""
    found: dict[str, str] = {}
    for key, value in wanted.items():
        if SequenceMatcher(None, value, labels.get(key, "")).ratio() >= ALIKE:
            found[key] = labels[key]
        elif same := next((k for k, v in labels.items() if v == value), ""):
            found[same] = value
        else:
            return {}
    return found if found != wanted else {}


def _admits(
    evidence: Evidence,
    policies: list[Obj],
    policy: Obj,
    path: tuple[str, ...],
    labels: Labels,
    connection: tuple[Any, ...],
) -> bool:
    """Whether the connection would be admitted with these labels in the policy."""
    changed = deepcopy(policy)
    place: Any = changed["spec"]
    for step in path:
        place = place[int(step)] if isinstance(place, list) else place[step]
    place["matchLabels"] = dict(labels)
    others = [changed if p is policy else p for p in policies]
    return not NetworkPolicies(others, lambda name: namespace_labels(evidence, name)).denying(*connection)


# The connections that workloads of a namespace need and NetworkPolicies do not admit.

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
        source = name_of(self.source)
        to = (
            self.outside or "the cluster's DNS"
            if self.target is None
            else "each other"
            if self.target is self.source
            else name_of(self.target)
        )
        verb = "the pods of " if self.target is self.source else ""
        return (
            f"{verb}{source} from reaching {to}"
            + (f" on port {self.port}" if self.port is not None else "")
            + (" over UDP" if self.protocol == "UDP" else "")
        )

    def assess(self, evidence: Evidence) -> Assessment:
        """Weigh it: not every network enforces policies, and a workload may do without a server."""
        policy, workload = f"NetworkPolicy/{name_of(self.policy)}", self.source
        pods = pods_of(evidence, workload)
        unready = [name_of(p) for p in pods if not is_ready(p)]
        assessment = Assessment().suggests(f"no rule admits {self.text.replace(' from reaching ', ' to ')}", policy)
        if self.slip is not None:
            assessment.suggests(self.slip.text, f"{policy} {self.slip.path[1:].replace('/', '.')}")
        if self.complaint is not None:
            assessment.suggests(self.complaint)
        elif unready:
            assessment.suggests(f"{', '.join(unready[:3])} {verb(unready, 'is')} not ready", f"Pod/{unready[0]}")
        elif logs_were_read(evidence, workload):
            assessment.contradicts(f"the log of {name_of(workload)} does not complain about it")
        made = created_at(self.policy)
        since = (self.complaint.message.at if self.complaint is not None else None) or evidence.now
        if made is not None and 0 <= since - made < HOUR:
            assessment.notes(f"{policy} was made {human_duration(since - made)} before that", policy, made)
        return assessment


@remembered
def blocked_connections(evidence: Evidence) -> tuple[Blocked, ...]:
    """Return what policies keep the workloads that were read from reaching."""
    if not evidence.list(POLICIES):
        return ()
    running = [w for w in workloads(evidence) if desired_pods(w)]
    found = (
        b for w in running for find in (_peers, _servers, _addressed_pods, _dns, _outside) for b in find(evidence, w)
    )
    return tuple(found)


def _blocked(
    evidence: Evidence,
    workload: Obj,
    server: Obj,
    target: Obj,
    port: int | None,
    complaint: Complaint | None,
    protocol: str,
) -> Blocked | None:
    """Return the connection from a workload to the pod `target` of a server if a policy keeps it out."""
    source = peer_of(evidence, workload)
    policy = refusing(evidence, source, target, port, protocol)
    if policy is None:
        return None
    slip = mislabelled(evidence, source, target, port, protocol)
    return Blocked(slip.policy if slip else policy, workload, server, port, complaint, slip, protocol=protocol)


def _peers(evidence: Evidence, workload: Obj) -> Iterator[Blocked]:
    """The pods of a workload that need each other: they say so, or are members of a StatefulSet and not ready."""
    if desired_pods(workload) < 2:
        return
    peer, pods, is_set = peer_of(evidence, workload), pods_of(evidence, workload), workload["kind"] == "StatefulSet"
    names = [name_of(p) for p in pods] + [a for p in pods if (a := status_of(p).get("podIP"))]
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
        if blocked := _blocked(evidence, workload, workload, peer, port, message, protocol):
            yield blocked
            return


def _usual_peer_ports(evidence: Evidence, workload: Obj) -> Iterator[int]:
    """Yield the ports on which the members of known software speak with each other: charts often declare only that for clients."""
    containers = containers_in(pod_spec(workload))
    for server in (entry.server for container in containers for entry in entries_of(container)):
        pattern = server.peer_ports_if
        if not pattern or any(
            has_pattern(s.key + s.value, pattern) for s in settings_of(evidence, workload) if ".svc" not in s.value
        ):
            yield from server.peer_ports


def _names_of_members(workload: Obj) -> str:
    """Return a pattern for the names of the pods of a StatefulSet, and of their Service."""
    name = name_of(workload)
    return rf"{re.escape(name)}-\d+|{re.escape(str(workload['spec'].get('serviceName') or name))}"


def _servers(evidence: Evidence, workload: Obj) -> Iterator[Blocked]:
    for service, wanted, complaint in _connections(evidence, workload):
        for server in servers_of(evidence, service):
            target = peer_of(evidence, server)
            for port in ports_of(service):
                if server is workload or wanted not in (None, port.number):
                    continue
                number = port.number_at(target)
                if blocked := _blocked(evidence, workload, server, target, number, complaint, port.protocol):
                    yield blocked


def _addressed_pods(evidence: Evidence, workload: Obj) -> Iterator[Blocked]:
    """Pods that the log names by their own addresses, as those of proxies do, which pass the Service by."""
    for complaint in complaints_of(evidence, workload):
        target = pod_at(evidence, complaint.message.named("host")) if complaint.message.kind == "refused" else None
        server = workload_of(evidence, target) if target is not None else None
        port = int(complaint.message.named("port") or 0) or None
        if target is None or server is None or server is workload:
            continue
        if blocked := _blocked(evidence, workload, server, target, port, complaint, "TCP"):
            yield blocked
            return


def _connections(evidence: Evidence, workload: Obj) -> Iterator[tuple[Obj, int | None, Complaint | None]]:
    """Yield the Services that a workload calls according to its settings, and those that only its log names: (Service, port, complaint)."""
    known = set()
    for call in calls_of(evidence, workload):
        if call.service is not None:
            known.add(uid_of(call.service))
            yield call.service, call.port, _complaint(evidence, workload, call)
    for complaint in complaints_of(evidence, workload):
        message, namespace = complaint.message, namespace_of(workload)
        service = service_of_host(evidence, message.named("host"), namespace) if message.kind == "refused" else None
        if service is not None and uid_of(service) not in known:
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
    namespace = namespace_of(workload)
    for complaint in complaints_of(evidence, workload):
        host, port = complaint.message.named("host"), int(complaint.message.named("port") or 0) or 443
        if complaint.message.kind == "refused" and host and is_outside(evidence, host, namespace):
            policy = closing(evidence, peer_of(evidence, workload), port)
            if policy is not None:
                yield Blocked(policy, workload, None, port, complaint, outside=host)
                return


# Rules of a NetworkPolicy that do not mean what their author seems to think, as the policies show by themselves.

HOMES = {
    "kube-dns": "kube-system",
    "coredns": "kube-system",
    "ingress-nginx": "ingress-nginx",
    "nginx-ingress": "",
    "traefik": "",
    "kong": "",
    "istio-ingressgateway": "istio-system",
    "haproxy-ingress": "",
    "contour": "",
    "envoy": "",
    "prometheus": "",
    "cert-manager": "cert-manager",
}
"""Values of labels of pods that serve the whole cluster, and the namespace in which they mostly run."""
DNS_PORT = 53
OF_NAMES = lazy_regex(r"\bDNS\b|\bresolv|\blookup\b|bad address|getaddrinfo|unknown host|no such host|\bnslookup\b", 2)
"""Words with which a text tells that names have no address."""
OF_VISITORS = lazy_regex(
    r"\b50[234]\b|\bgateway time-?out\b|\bbad gateway\b|\b(?:ingress|traefik|load ?balancer)\b[^\n]{0,60}\b(?:time|fail|not|can)",
    2,
)
"""Words with which a text tells that visitors do not get through."""
OF_THE_UNREACHED = lazy_regex(
    r"\bunreachable\b|\btime[ds]? ?out\b|\bblocked\b|\bnot (?:reach|work|access)\w*|\b(?:cannot|can't|unable to) (?:reach|access|connect)",
    2,
)


def slip_of(case: Case) -> Hypothesis | None:
    """Return what is wrong with the rules of this policy, as a finding of the cause."""
    return (
        _own_namespace_only(case)
        or _without_dns(case)
        or _unlabelled_namespace(case)
        or _without_ingress_controller(case)
    )


def _own_namespace_only(case: Case) -> Hypothesis | None:
    """Find a rule for pods of another namespace that means those of the policy's own, for want of a namespaceSelector.

    It shows by another policy, which admits all pods of the namespace already, or by whose labels these are, and as no pod there has them.
    """
    pods = case.listed("pods")
    general = next((p for p in case.listed(POLICIES) if _admits_namespace(p)), None)
    is_excerpt = bool(case.evidence.text) and not case.evidence.was_read("pods")
    for field, place, peer in _selected_peers(case.spec):
        labels = field_at(peer, "podSelector", "matchLabels")
        # In a cluster the pods may only be missing yet. A text was sent because something fails.
        home = next((HOMES[str(v)] for v in labels.values() if str(v) in HOMES and is_excerpt), None)
        if not labels or "namespaceSelector" in peer or home == case.namespace:
            continue
        if home is None and (general is None or field == "egress"):
            continue
        if any(of_labels(labels).matches(labels_of(p)) for p in pods):
            continue
        text = ", ".join(f"{k}={v}" for k, v in sorted(labels.items()))
        if home is None and general is not None:
            other = f"NetworkPolicy/{name_of(general)}"
            assessment = Assessment().suggests(
                f"{other} admits all pods of {case.namespace} already", f"{other} spec.ingress"
            )
        else:
            assessment = Assessment().proves(
                f"pods with {text} mostly run in a namespace of their own", f"{case.label} spec.{field}"
            )
        if not pods:
            assessment.missing("the pods were not read, so it is not known whether any has these labels")
        admits = "admits pods" if field == "ingress" else "lets its pods reach those"
        sentence = (
            f"{case.label} {admits} with {text} of its own namespace {case.namespace} only: a podSelector without a namespaceSelector "
            "means no others"
        )
        value = {"matchLabels": {NAMESPACE_LABEL: home or placeholder("namespace")}}
        advice = Fix(
            "Name the namespace of these pods in the same element, beside podSelector",
            (
                get("pods", A=True, l=",".join((f"{k}={v}" for k, v in sorted(labels.items())))),
                add_field(case.ref, f"{place}/namespaceSelector", value),
            ),
        )
        return assessment.finding(sentence, advice)
    return None


def _without_dns(case: Case) -> Hypothesis | None:
    """Find a policy that closes port 53 for its pods, if the text mentions DNS without an address."""
    message = OF_NAMES.search(case.evidence.text)
    chosen = case.spec.get("podSelector") or {}
    alike = [p for p in case.listed(POLICIES) if _concerns(p, chosen)]
    if message is None or not _closes_egress(case.obj) or any(map(_admits_dns, alike)):
        return None
    what = "lets its pods send to no port 53" if case.spec.get("egress") else "lets its pods send nothing"
    assessment = Assessment().proves(f"it {what}", f"{case.label} spec.egress")
    assessment.notes(f"the text mentions DNS ({message[0]})", "the text")
    rule = {
        "to": [
            {
                "namespaceSelector": {"matchLabels": {NAMESPACE_LABEL: "kube-system"}},
                "podSelector": {"matchLabels": {"k8s-app": "kube-dns"}},
            }
        ],
        "ports": [{"protocol": "UDP", "port": DNS_PORT}, {"protocol": "TCP", "port": DNS_PORT}],
    }
    path, value = ("/spec/egress/-", rule) if case.spec.get("egress") else ("/spec/egress", [rule])
    advice = Fix("Admit the questions to the DNS as well", (add_field(case.ref, path, value),))
    sentence = f"{case.label} {what}, so they do not reach the cluster's DNS, and no name has an address for them"
    return assessment.finding(sentence, advice, title="A NetworkPolicy blocks DNS")


def _without_ingress_controller(case: Case) -> Hypothesis | None:
    """Find a policy that denies ingress from other namespaces, if the text mentions visitors, who come through the ingress controller."""
    message = OF_VISITORS.search(case.evidence.text)
    types, rules = case.spec.get("policyTypes"), case.spec.get("ingress") or []
    if message is None or not ("Ingress" in types if types else True) or case.spec.get("podSelector"):
        return None
    peers = [p for rule in rules for p in (rule or {}).get("from") or [{"ipBlock": {}}]]
    others = [p for p in case.listed(POLICIES) if p is not case.obj]
    if others or any("podSelector" not in p or "namespaceSelector" in p for p in peers):
        return None
    what = f"admits only pods of its own namespace {case.namespace}" if peers else "denies all ingress"
    assessment = Assessment().proves(f"it {what}", f"{case.label} spec.ingress")
    assessment.notes(f"the text mentions external clients ({message[0]})", "the text")
    rule = {
        "from": [{"namespaceSelector": {"matchLabels": {NAMESPACE_LABEL: placeholder("namespace-of-the-controller")}}}]
    }
    path, value = ("/spec/ingress/-", rule) if rules else ("/spec/ingress", [rule])
    advice = Fix(
        "Admit the namespace of the ingress controller as well. If that is on the network of its host, name the addresses of the nodes instead (ipBlock)",
        (get("pods", A=True, o="wide") | grep("ingress", "traefik", i=True), add_field(case.ref, path, value)),
    )
    sentence = f"{case.label} {what}, and the ingress controller, through which visitors come, is in another one"
    return assessment.finding(sentence, advice, title="A NetworkPolicy blocks the ingress controller")


def _unlabelled_namespace(case: Case) -> Hypothesis | None:
    """Find a policy that admits namespaces by a label of which the text says that pods have it, if pods are not reached."""
    peers = [peer for field, _, peer in _selected_peers(case.spec) if field == "ingress"]
    labels = [field_at(peer, "namespaceSelector", "matchLabels") for peer in peers]
    if not OF_THE_UNREACHED.search(case.evidence.text) or not all(labels) or any("podSelector" in p for p in peers):
        return None
    for key, value in (pair for found in labels for pair in found.items()):
        match = re.search(
            rf"\bpods?\b[^\n]{{0,40}}\blabel\w*\b[^\n]{{0,20}}{re.escape(key)}\W{{1,3}}{re.escape(str(value))}",
            case.evidence.text,
        )
        if match is None:
            continue
        assessment = Assessment().suggests(f"it asks for namespaces with {key}={value}", f"{case.label} spec.ingress")
        assessment.notes(f"the text says: {match[0]}", "the text")
        sentence = (
            f"{case.label} admits namespaces with the label {key}={value}, which the pods have: labels of pods do not count for a namespaceSelector, so pods "
            f"of {case.namespace} itself are kept out as well, unless the namespace has it"
        )
        advice = Fix(
            "Give the namespace the label, or admit its own pods by a further element of from: podSelector: {}",
            (set_labels(ObjectRef("Namespace", "", case.namespace), {key: value}),),
        )
        title = "A NetworkPolicy's namespaceSelector uses a pod label"
        return assessment.finding(sentence, advice, title=title)
    return None


def _selected_peers(spec: Obj) -> list[tuple[str, str, Obj]]:
    """Return the peers of all rules: the field, the place of the peer in the policy, and the peer."""
    return [
        (field, f"/spec/{field}/{i}/{key}/{j}", peer)
        for field, key in (("ingress", "from"), ("egress", "to"))
        for i, rule in enumerate(spec.get(field) or ())
        for j, peer in enumerate((rule or {}).get(key) or ())
    ]


def _admits_namespace(policy: Obj) -> bool:
    """Whether a policy for all pods of its namespace admits all pods of it."""
    if any((policy["spec"].get("podSelector") or {}).values()):
        return False
    peers = [p for rule in policy["spec"].get("ingress") or () for p in (rule or {}).get("from") or ()]
    return any(p.keys() == {"podSelector"} and not any((p["podSelector"] or {}).values()) for p in peers)


def _concerns(policy: Obj, chosen: Obj) -> bool:
    """Whether a policy is for the pods that this selector means, or for more."""
    return selector(policy["spec"].get("podSelector")).matches(chosen.get("matchLabels") or {})


def _closes_egress(policy: Obj) -> bool:
    types = policy["spec"].get("policyTypes")
    return "Egress" in types if types else bool(policy["spec"].get("egress"))


def _admits_dns(policy: Obj) -> bool:
    """Whether a rule for outgoing traffic has port 53, or all ports of pods in other namespaces or of everybody."""
    for rule in policy["spec"].get("egress") or () if _closes_egress(policy) else ():
        ports = [p.get("port") for p in (rule or {}).get("ports") or ()]
        peers = (rule or {}).get("to") or ()
        if (
            DNS_PORT in ports
            or "dns" in ports
            or (not ports and (not peers or any("podSelector" not in p or "namespaceSelector" in p for p in peers)))
        ):
            return True
    return False
