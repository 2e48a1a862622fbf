"""The filter plugins of the default profile (Kubernetes: apis/config/v1/default_plugins.go)."""

from collections.abc import Iterable

from quorate.kube import Obj
from quorate.kube.claims import CLAIMS, STORAGE_CLASSES, VOLUMES, storage_class_name
from quorate.kube.names import REGION, ZONE
from quorate.kube.objects import field_at, labels_of
from quorate.kube.ports import Reader
from quorate.kube.taints import tolerated, untolerated
from quorate.simulator.scheduler import framework
from quorate.simulator.scheduler.framework import Check, FilterStatus, PreFilterStatus
from quorate.simulator.scheduler.nodeinfo import NodeInfo, NodeSet, NodeTable, node_set
from quorate.simulator.scheduler.podinfo import (
    Constraint,
    NamespaceLabels,
    PodInfo,
    Port,
    Requests,
    Term,
    constraints,
    counts,
    required_node_selector,
)
from quorate.simulator.scheduler.view import Cluster, fits_selector
from quorate.simulator.scheduler.volumes import (
    NO_VOLUMES,
    Claims,
    PodVolumes,
    claim_options,
    claims_of,
    find_pod_volumes,
    reachable,
    reaching_nodes,
)

# InterPodAffinity: the pod's required affinity and anti-affinity, and the anti-affinity of existing pods.

Counts = dict[tuple[str, str], int]
"""(topology key, value) -> number of pods."""


def inter_pod_affinity(pod: PodInfo, cluster: Cluster) -> Check | None:
    view = cluster.view
    existing: Counts = {}
    for term_count in view.anti_affinity_terms.terms_matching(pod.namespace, pod.labels, view.namespace_labels):
        key = term_count.term.topology_key
        _add(existing, key, cluster.by_value(term_count.nodes, key))
    if not existing and not pod.affinity and not pod.anti_affinity:
        return None
    affinity: Counts = {}
    if pod.affinity:
        matching_pods = view.pod_counts(pod.affinity)
        for term in pod.affinity:
            _add(affinity, term.topology_key, cluster.by_value(matching_pods, term.topology_key))
    anti_affinity: Counts = {}
    for term in pod.anti_affinity:
        _add(anti_affinity, term.topology_key, cluster.by_value(view.pod_counts((term,)), term.topology_key))
    return Affinity(pod, affinity, anti_affinity, existing, view.namespace_labels)


def _add(to: Counts, key: str, values: dict[str, int]) -> None:
    for value, count in values.items():
        to[key, value] = to.get((key, value), 0) + count


class Affinity(Check):
    """The numbers of matching pods per topology value.

    affinity        pods that match all affinity terms of the incoming pod
    anti_affinity   pods that match one of its anti-affinity terms
    existing        existing pods with an anti-affinity term that matches it
    """

    def __init__(
        self, pod: PodInfo, affinity: Counts, anti_affinity: Counts, existing: Counts, namespace_labels: NamespaceLabels
    ) -> None:
        self.pod, self.namespace_labels = pod, namespace_labels
        self.affinity, self.anti_affinity, self.existing = affinity, anti_affinity, existing
        self.matches_itself = bool(pod.affinity) and _all_match(pod.affinity, pod, namespace_labels)

    def check(self, node: NodeInfo) -> FilterStatus | None:
        labels = node.labels
        if self.pod.affinity and not self._affinity_holds(labels):
            return FilterStatus((framework.AFFINITY,), unresolvable=True)
        for term in self.pod.anti_affinity:
            value = labels.get(term.topology_key)
            if value is not None and self.anti_affinity.get((term.topology_key, value), 0) > 0:
                return FilterStatus((framework.ANTI_AFFINITY,))
        if self.existing and any(self.existing.get(pair, 0) > 0 for pair in labels.items()):
            return FilterStatus((framework.THEIR_ANTI_AFFINITY,))
        return None

    def _affinity_holds(self, labels: dict[str, str]) -> bool:
        found = True
        for term in self.pod.affinity:
            value = labels.get(term.topology_key)
            if value is None:
                return False
            found = found and self.affinity.get((term.topology_key, value), 0) > 0
        return found or self._is_first()

    def _is_first(self) -> bool:
        """A pod that matches its own terms may be the first of its group."""
        return self.matches_itself and not any(count > 0 for count in self.affinity.values())

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        for term in self.pod.affinity:
            if self._is_first():
                nodes &= ~table.domains(term.topology_key).get(None, 0)
            else:
                nodes &= _occupied({p: n for p, n in self.affinity.items() if p[0] == term.topology_key}, table)
        return nodes & ~_occupied(self.anti_affinity | self.existing, table)

    def count(self, pod: PodInfo, node: NodeInfo, by: int) -> None:
        incoming, namespace_labels = self.pod, self.namespace_labels
        if incoming.affinity and _all_match(incoming.affinity, pod, namespace_labels):
            for term in incoming.affinity:
                _count_term(self.affinity, term, node, by)
        for term in incoming.anti_affinity:
            if term.matches(pod.namespace, pod.labels, namespace_labels):
                _count_term(self.anti_affinity, term, node, by)
        for term in pod.anti_affinity:
            if term.matches(incoming.namespace, incoming.labels, namespace_labels):
                _count_term(self.existing, term, node, by)

    def copy(self) -> Check:
        return Affinity(
            self.pod, dict(self.affinity), dict(self.anti_affinity), dict(self.existing), self.namespace_labels
        )


def _occupied(counts: Counts, table: NodeTable) -> NodeSet:
    """Return the nodes of all counted domains."""
    found = 0
    for key, value in counts:
        found |= table.domains(key)[value]
    return found


def _all_match(terms: tuple[Term, ...], pod: PodInfo, namespace_labels: NamespaceLabels) -> bool:
    return all(t.matches(pod.namespace, pod.labels, namespace_labels) for t in terms)


def _count_term(counts: Counts, term: Term, node: NodeInfo, by: int) -> None:
    value = node.labels.get(term.topology_key)
    if value is not None:
        key = (term.topology_key, value)
        counts[key] = counts.get(key, 0) + by


# NodeAffinity: spec.nodeSelector and the required node affinity.
#
# If every term of a pod names nodes (matchFields metadata.name, as a DaemonSet's pods do), only those nodes are checked.


def node_affinity(pod: PodInfo, node: NodeInfo) -> FilterStatus | None:
    if not fits_selector(pod, node):
        return FilterStatus((framework.OTHER_SELECTOR,), unresolvable=True)
    return None


def named_nodes(pod: PodInfo) -> frozenset[str] | PreFilterStatus | None:
    """Return the only nodes to check; None for all; PreFilterStatus if the terms exclude every node."""
    required = required_node_selector(pod.pod["spec"])
    terms = (required or {}).get("nodeSelectorTerms") or ()
    if not terms:
        return None
    names: set[str] = set()
    for term in terms:
        of_term: set[str] | None = None
        for field in term.get("matchFields") or ():
            if field.get("key") == "metadata.name" and field.get("operator") == "In":
                values = set(field.get("values") or ())
                of_term = values if of_term is None else of_term & values
        if of_term is None:
            return None
        names |= of_term
    return frozenset(names) if names else PreFilterStatus(framework.NAMES_CONFLICT)


# NodeName: a pod with spec.nodeName only fits that node.


def node_name(pod: PodInfo, node: NodeInfo) -> FilterStatus | None:
    if pod.pod["spec"].get("nodeName") not in (None, "", node.name):
        return FilterStatus((framework.OTHER_NAME,), unresolvable=True)
    return None


# NodePorts: a host port can be used once per node, protocol and address (0.0.0.0 means all addresses).

ALL = "0.0.0.0"


def node_ports(pod: PodInfo, cluster: Cluster) -> Check | None:
    return Ports(pod.requests.ports) if pod.requests.ports else None


class Ports(Check):
    def __init__(self, wanted: tuple[Port, ...]) -> None:
        self.wanted = wanted

    def check(self, node: NodeInfo) -> FilterStatus | None:
        return None if _are_free(self.wanted, node) else FilterStatus((framework.PORTS_TAKEN,))

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        return nodes & table.by_usage(nodes, _are_free, self.wanted).get(True, 0)


def _are_free(wanted: tuple[Port, ...], node: NodeInfo) -> bool:
    return not any(clash(want, taken) for want in wanted for taken in node.ports)


def clash(a: Port, b: Port) -> bool:
    return a[1:] == b[1:] and (a[0] == b[0] or ALL in (a[0], b[0]))


# NodeResourcesFit: the pod's requests must fit the node's free resources. All shortages are reported.


def node_resources_fit(pod: PodInfo, cluster: Cluster) -> Check:
    return Fit(pod.requests)


class Fit(Check):
    def __init__(self, requests: Requests) -> None:
        self.requests = requests

    def check(self, node: NodeInfo) -> FilterStatus | None:
        return _shortages(self.requests, node)

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        return nodes & table.by_usage(nodes, _shortages, self.requests).get(None, 0)


def _shortages(requests: Requests, node: NodeInfo) -> FilterStatus | None:
    cpu, memory, storage, scalars = requests[:4]

    messages: list[str] = []
    unresolvable = False
    if len(node.pods) >= node.max_pods:
        messages.append(framework.TOO_MANY_PODS)
    for name, requested, allocatable, used in (
        ("cpu", cpu, node.cpu, node.used_cpu),
        ("memory", memory, node.memory, node.used_memory),
        ("ephemeral-storage", storage, node.storage, node.used_storage),
        *[(n, a, node.scalars.get(n, 0), node.used_scalars.get(n, 0)) for n, a in scalars],
    ):
        if requested and requested > allocatable - used:
            messages.append(f"{framework.INSUFFICIENT}{name}")
            unresolvable = unresolvable or requested > allocatable
    return FilterStatus(tuple(messages), unresolvable) if messages else None


# NodeUnschedulable: a cordoned node accepts only pods that tolerate node.kubernetes.io/unschedulable.

CORDONED = {"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}


def node_unschedulable(pod: PodInfo, node: NodeInfo) -> FilterStatus | None:
    if node.unschedulable and not tolerated(CORDONED, pod.pod["spec"].get("tolerations") or ()):
        return FilterStatus((framework.UNSCHEDULABLE,), unresolvable=True)
    return None


# NodeVolumeLimits: CSINode may limit how many volumes of a CSI driver a node can attach.

CSI_NODES = "csinodes.storage.k8s.io"


def node_volume_limits(pod: PodInfo, cluster: Cluster) -> Check | None:
    if not pod.claims or not any(_limits(n) for n in cluster.reader.list(CSI_NODES)):
        return None
    wanted = set(_volumes(pod.claims, cluster.reader))
    return Limits(wanted, cluster.reader) if wanted else None


def _limits(csi_node: Obj | None) -> dict[str, int]:
    """Return driver -> maximum number of volumes."""
    counts = {
        d["name"]: field_at(d, "allocatable").get("count") for d in field_at(csi_node, "spec").get("drivers") or ()
    }
    return {driver: count for driver, count in counts.items() if count is not None}


def _volumes(claims: Iterable[str], reader: Reader) -> Iterable[tuple[str, str]]:
    """Return (driver, unique volume id) of each PVC; an unbound PVC counts for the provisioner of its class."""
    for key in claims:
        namespace, _, name = key.partition("/")
        claim = reader.get(CLAIMS, namespace, name)
        if claim is None:
            continue
        volume = reader.get(VOLUMES, "", claim["spec"].get("volumeName") or "")
        if volume is not None:
            csi = volume["spec"].get("csi")
            if csi:
                yield csi["driver"], csi["volumeHandle"]
            continue
        found = reader.get(STORAGE_CLASSES, "", storage_class_name(claim))
        if found is not None:
            yield found["provisioner"], key


class Limits(Check):
    def __init__(self, wanted: set[tuple[str, str]], reader: Reader) -> None:
        self.wanted, self.reader = wanted, reader

    def check(self, node: NodeInfo) -> FilterStatus | None:
        limits = _limits(self.reader.get(CSI_NODES, "", node.name))
        if not limits:
            return None
        attached = {v for pod in node.pods.values() for v in _volumes(pod.claims, self.reader)}
        new = self.wanted - attached
        for driver, max_volumes in limits.items():
            added = sum(d == driver for d, _ in new)
            if added and sum(d == driver for d, _ in attached) + added > max_volumes:
                return FilterStatus((framework.TOO_MANY_VOLUMES,))
        return None


# PodTopologySpread: no domain may exceed the emptiest one by more than maxSkew (DoNotSchedule constraints).

SKEWED = FilterStatus((framework.SPREAD,))


def pod_topology_spread(pod: PodInfo, cluster: Cluster) -> Check | None:
    all_constraints = constraints(pod, "DoNotSchedule")
    if not all_constraints:
        return None
    keys = tuple([c.key for c in all_constraints])
    return Spread(pod, all_constraints, [_per_domain(pod, c, keys, cluster) for c in all_constraints])


def _per_domain(pod: PodInfo, constraint: Constraint, keys: tuple[str, ...], cluster: Cluster) -> dict[str, int]:
    """Return the number of matching pods in each domain."""
    view, table = cluster.view, cluster.view.table()
    key = ("spread", keys, constraint.key, constraint.honor_affinity, constraint.honor_taints, pod.signature())
    domains = table.by_node(key, table.all, _domain, (pod, constraint, keys))
    per_domain = {value: 0 for value in domains if value is not None}
    counted = table.all ^ domains.get(None, 0)
    for name, count in view.pod_counts((constraint.term,), exclude_terminating=True).counts.items():
        node = view.node_infos.get(name)
        if node is not None and node.bit & counted:
            per_domain[node.labels[constraint.key]] += count
    return per_domain


def _domain(of: tuple[PodInfo, Constraint, tuple[str, ...]], node: NodeInfo) -> str | None:
    """Return the node's topology value if its pods count: it must have all topology keys, and meet the node policies."""
    pod, constraint, keys = of
    if all(k in node.labels for k in keys) and counts(constraint, pod, fits_selector(pod, node), node.taints):
        return node.labels[constraint.key]
    return None


class Spread(Check):
    def __init__(self, pod: PodInfo, all_constraints: tuple[Constraint, ...], per_domain: list[dict[str, int]]) -> None:
        self.pod, self.all_constraints, self.per_domain = pod, all_constraints, per_domain
        self.self_match = [int(c.term.selector.matches(pod.labels)) for c in all_constraints]
        self.min_match = [_min_match(c, d) for c, d in zip(all_constraints, per_domain, strict=True)]

    def check(self, node: NodeInfo) -> FilterStatus | None:
        for number, constraint in enumerate(self.all_constraints):
            value = node.labels.get(constraint.key)
            if value is None:
                return FilterStatus((framework.SPREAD_LABEL,), unresolvable=True)
            skew = self.per_domain[number].get(value, 0) + self.self_match[number] - self.min_match[number]
            if skew > constraint.max_skew:
                return SKEWED
        return None

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        for number, constraint in enumerate(self.all_constraints):
            most = constraint.max_skew + self.min_match[number] - self.self_match[number]
            if most < 0:
                return 0
            domains = table.domains(constraint.key)
            nodes &= ~domains.get(None, 0)
            for value, count in self.per_domain[number].items():
                if count > most:
                    nodes &= ~domains[value]
        return nodes

    def count(self, pod: PodInfo, node: NodeInfo, by: int) -> None:
        if pod.namespace != self.pod.namespace or not all(c.key in node.labels for c in self.all_constraints):
            return
        for number, constraint in enumerate(self.all_constraints):
            fits = fits_selector(self.pod, node)
            if not constraint.term.selector.matches(pod.labels) or not counts(constraint, self.pod, fits, node.taints):
                continue
            domains, value = self.per_domain[number], node.labels[constraint.key]
            domains[value] = domains.get(value, 0) + by
            self.min_match[number] = _min_match(constraint, domains)

    def copy(self) -> Check:
        return Spread(self.pod, self.all_constraints, [dict(d) for d in self.per_domain])


def _min_match(constraint: Constraint, domains: dict[str, int]) -> int:
    """Return the number of pods in the emptiest domain; 0 while there are fewer domains than minDomains."""
    return min(domains.values()) if len(domains) >= max(constraint.min_domains, 1) else 0


# TaintToleration: every NoSchedule and NoExecute taint of the node must be tolerated.


def taint_toleration(pod: PodInfo, node: NodeInfo) -> FilterStatus | None:
    if node.taints and untolerated(node.taints, pod.pod["spec"].get("tolerations")):
        return FilterStatus((framework.UNTOLERATED,), unresolvable=True)
    return None


# VolumeBinding: the node must reach the bound volumes, and the unbound PVCs must be satisfiable there.


def volume_binding(pod: PodInfo, cluster: Cluster) -> Check | PreFilterStatus | None:
    if not pod.claims:
        return None
    claims = claims_of(pod, cluster.reader)
    if isinstance(claims, PreFilterStatus):
        return claims
    if claims.immediate:
        return PreFilterStatus(framework.UNBOUND)
    if not claims.delayed and all(v is not None and not v["spec"].get("nodeAffinity") for _, v in claims.bound):
        return None
    return Binding(claims, cluster.reader)


class Binding(Check):
    """`volumes` are those of the bound PVCs (None for a deleted one); `options` those of the unbound PVCs."""

    def __init__(self, claims: Claims, reader: Reader) -> None:
        self.volumes = [volume for _, volume in claims.bound]
        self.options = claim_options(claims.delayed, reader)

    def check(self, node: NodeInfo) -> FilterStatus | None:
        messages: list[str] = []
        if any(volume is not None and not reachable(volume, node) for volume in self.volumes):
            messages.append(framework.VOLUME_ELSEWHERE)
        if self.options and self.pod_volumes(node) is None:
            messages.append(framework.NO_VOLUME)
        if None in self.volumes:
            messages.append(framework.VOLUME_MISSING)
        return FilterStatus(tuple(messages), unresolvable=True) if messages else None

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        for volume in self.volumes:
            nodes = 0 if volume is None else reaching_nodes(volume, nodes, table)
        if not self.options:
            return nodes
        if any(options.depend_on_node() for options in self.options):
            return node_set([node for node in table.members(nodes) if self.pod_volumes(node) is not None])
        return nodes if all(options.topologies is not None for options in self.options) else 0

    def pod_volumes(self, node: NodeInfo) -> PodVolumes | None:
        """Return how the unbound PVCs get their volumes on this node; None if one cannot."""
        return find_pod_volumes(self.options, node) if self.options else NO_VOLUMES


# VolumeRestrictions: only one pod in the whole cluster may use a ReadWriteOncePod PVC.
#
# (Kubernetes' plugin also protects in-tree disks, which are not simulated.)


def volume_restrictions(pod: PodInfo, cluster: Cluster) -> Check | PreFilterStatus | None:
    if not pod.claims:
        return None
    exclusive: set[str] = set()
    for volume in pod.pod["spec"].get("volumes") or ():
        if "persistentVolumeClaim" not in volume:
            continue
        name = volume["persistentVolumeClaim"]["claimName"]
        claim = cluster.reader.get(CLAIMS, pod.namespace, name)
        if claim is None:
            return PreFilterStatus(framework.claim_missing(name))
        if "ReadWriteOncePod" in (claim["spec"].get("accessModes") or ()):
            exclusive.add(f"{pod.namespace}/{name}")
    if not exclusive:
        return None
    return OnePodOnly(frozenset(exclusive), sum(cluster.view.claim_users.get(c, 0) for c in exclusive))


class OnePodOnly(Check):
    def __init__(self, claims: frozenset[str], users: int) -> None:
        self.claims, self.users = claims, users

    def check(self, node: NodeInfo) -> FilterStatus | None:
        return FilterStatus((framework.ONE_POD_ONLY,)) if self.users > 0 else None

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        return 0 if self.users > 0 else nodes

    def count(self, pod: PodInfo, node: NodeInfo, by: int) -> None:
        self.users += by * len(self.claims.intersection(pod.claims))

    def copy(self) -> Check:
        return OnePodOnly(self.claims, self.users)


# VolumeZone: the zone and region labels of a bound volume must match the node's, if the node has any.

LABELS = {
    "failure-domain.beta.kubernetes.io/zone": ZONE,
    "failure-domain.beta.kubernetes.io/region": REGION,
    ZONE: ZONE,
    REGION: REGION,
}
"""Each label with the name that replaced it."""


def volume_zone(pod: PodInfo, cluster: Cluster) -> Check | PreFilterStatus | None:
    if not pod.claims:
        return None
    wanted: list[tuple[str, frozenset[str]]] = []
    for volume in pod.pod["spec"].get("volumes") or ():
        source = volume.get("persistentVolumeClaim")
        if source is None:
            continue
        claim = cluster.reader.get(CLAIMS, pod.namespace, source["claimName"])
        name = claim["spec"].get("volumeName") if claim is not None else None
        if not name:
            continue
        bound = cluster.reader.get(VOLUMES, "", name)
        if bound is None:
            return PreFilterStatus(f'persistentvolume "{name}" not found')
        labels = labels_of(bound)
        # "a__b": a volume that several zones can reach.
        wanted += [(key, frozenset(labels[key].split("__"))) for key in LABELS if key in labels]
    return Zones(tuple(wanted)) if wanted else None


class Zones(Check):
    def __init__(self, wanted: tuple[tuple[str, frozenset[str]], ...]) -> None:
        self.wanted = wanted

    def check(self, node: NodeInfo) -> FilterStatus | None:
        return None if _is_in(self.wanted, node) else FilterStatus((framework.OTHER_ZONE,), unresolvable=True)

    def fitting(self, nodes: NodeSet, table: NodeTable) -> NodeSet:
        return nodes & table.by_node(("zones", self.wanted), nodes, _is_in, self.wanted).get(True, 0)


def _is_in(wanted: tuple[tuple[str, frozenset[str]], ...], node: NodeInfo) -> bool:
    if not any(key in node.labels for key in LABELS):
        return True
    return all((node.labels.get(key) or node.labels.get(LABELS[key])) in values for key, values in wanted)


# The filter plugins in order; a node's first rejection is the one reported.
#
# NODE_PLUGINS depend only on the pod's spec and the Node object, so their result is cached until the node changes. The
# others are prepared once per pod (see Check). (Kubernetes: the default profile, apis/config/v1/default_plugins.go.)

NODE_PLUGINS = (node_unschedulable, node_name, taint_toleration, node_affinity)
PRE_FILTER_PLUGINS = (
    node_ports,
    node_resources_fit,
    volume_restrictions,
    node_volume_limits,
    volume_binding,
    volume_zone,
    pod_topology_spread,
    inter_pod_affinity,
)
