"""Which connections between pods NetworkPolicies allow (networking.k8s.io/v1).

A pod is isolated for a direction as soon as one policy selects it for that. Then only what at least one of these policies lists is
allowed: their rules add up. A connection needs both, the egress of the pod that opens it and the ingress of the other.
"""

from collections.abc import Callable, Iterable, Mapping
from ipaddress import ip_address, ip_network
from typing import Literal

from quorate.kube import Obj
from quorate.kube.objects import labels_of, namespace_of, status_of
from quorate.kube.pod import sidecars_of
from quorate.kube.selectors import Selector, SelectorIndex, matches, selector

NamespaceLabels = Callable[[str], Mapping[str, str] | None]
"""The labels of the namespace with this name; None if they are not known."""
Direction = Literal["egress", "ingress"]
DIRECTIONS: tuple[Direction, ...] = ("egress", "ingress")

POLICIES = "networkpolicies.networking.k8s.io"
NAMESPACE_LABEL = "kubernetes.io/metadata.name"


class NetworkPolicies:
    """The policies of a cluster, or of the namespaces concerned."""

    def __init__(self, policies: Iterable[Obj], namespace_labels: NamespaceLabels) -> None:
        self._namespace_labels = namespace_labels
        found: dict[tuple[Direction, str], list[tuple[Selector, Obj]]] = {}
        for policy in policies:
            selected = selector(policy["spec"].get("podSelector") or {}), policy
            for direction in _directions(policy["spec"]):
                found.setdefault((direction, namespace_of(policy)), []).append(selected)
        self._selecting = {key: SelectorIndex(of_namespace) for key, of_namespace in found.items()}

    def denying(self, source: Obj, target: Obj, port: int | None = None, protocol: str = "TCP") -> tuple[Obj, ...]:
        """Return the policies because of which the pod `source` cannot connect to another one; () if it can.

        The one with the most rules for that direction, which was made for this pod, comes first.

        `port` is the container's, not the Service's; None: any port will do. Pods in their node's network are never isolated. What
        is not known of the other pod, its address or the labels of its namespace, does not deny it.
        """
        directions: tuple[tuple[Direction, Obj, Obj], ...] = (("egress", source, target), ("ingress", target, source))
        for direction, own, peer in directions:
            isolating = self._isolating(own, direction)
            rules = [(policy, rule) for policy in isolating for rule in policy["spec"].get(direction) or ()]
            if isolating and not any(
                self._peer_allowed(rule.get("to" if direction == "egress" else "from"), policy, peer)
                and _port_allowed(rule.get("ports"), target, port, protocol)
                for policy, rule in rules
            ):
                return tuple(sorted(isolating, key=lambda p: -len(p["spec"].get(direction) or ())))
        return ()

    def _isolating(self, pod: Obj, direction: Direction) -> tuple[Obj, ...]:
        """Return the policies that select the pod for this direction."""
        index = self._selecting.get((direction, namespace_of(pod)))
        if index is None or pod["spec"].get("hostNetwork"):
            return ()
        return tuple(index.matching(labels_of(pod)))

    def _peer_allowed(self, peers: list[Obj] | None, policy: Obj, pod: Obj) -> bool:
        """Whether one of the rule's peers is the pod. A rule without peers allows all."""
        return not peers or any(self._is_peer(peer, policy, pod) for peer in peers)

    def _is_peer(self, peer: Obj, policy: Obj, pod: Obj) -> bool:
        block = peer.get("ipBlock")
        if block:
            address = status_of(pod).get("podIP")
            return not address or _in_block(block, address)
        if pod["spec"].get("hostNetwork"):
            return False  # its packets have the node's address
        namespace = namespace_of(pod)
        if peer.get("namespaceSelector") is None:
            if namespace != policy["metadata"].get("namespace"):
                return False
        elif not self._selects_namespace(selector(peer["namespaceSelector"]), namespace):
            return False
        return peer.get("podSelector") is None or matches(peer["podSelector"], pod["metadata"].get("labels"))

    def _selects_namespace(self, wanted: Selector, namespace: str) -> bool:
        labels = self._namespace_labels(namespace)
        if labels is None and any(r.key != NAMESPACE_LABEL for r in wanted.requirements):
            return True
        return wanted.matches({NAMESPACE_LABEL: namespace, **(labels or {})})


def _directions(spec: Obj) -> Iterable[Direction]:
    """Return the directions of a policy. The API server writes the default into `policyTypes`; a manifest may lack it."""
    types = spec.get("policyTypes") or (("Ingress", "Egress") if spec.get("egress") else ("Ingress",))
    return [direction for direction in DIRECTIONS if direction.capitalize() in types]


def _in_block(block: Obj, address: str) -> bool:
    try:
        found = ip_address(address)
        within = found in ip_network(block["cidr"], strict=False)
        return within and not any(found in ip_network(part, strict=False) for part in block.get("except") or ())
    except ValueError:
        return False


def _port_allowed(ports: list[Obj] | None, target: Obj, port: int | None, protocol: str) -> bool:
    """Whether the rule lists the port, by number, range or name. A rule without ports allows all."""
    if not ports or port is None:
        return True
    for allowed in ports:
        number = allowed.get("port")
        if (allowed.get("protocol") or "TCP") != protocol:
            continue
        if number is None or port in _numbers(number, allowed.get("endPort"), target, protocol):
            return True
    return False


def _numbers(number: int | str, end: int | None, target: Obj, protocol: str) -> Iterable[int]:
    if isinstance(number, int):
        return range(number, (end or number) + 1)
    sidecars = sidecars_of(target["spec"])
    declared = (p for c in (*sidecars, *(target["spec"].get("containers") or ())) for p in c.get("ports") or ())
    return [p["containerPort"] for p in declared if (p.get("name"), p.get("protocol") or "TCP") == (number, protocol)]
