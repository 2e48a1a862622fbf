"""Checks of the size of volumes, and of how many a node can attach."""

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from math import ceil

from quorate.checks.check import check
from quorate.checks.misconfigurations import MORE_ATTACHMENTS, attach_limits, expand
from quorate.checks.resources import CLAIMS, DUMP_STATS, NODES, NOT_IN_DUMP, PODS, SETS, VOLUMES
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.storage.claims import (
    ClaimSource,
    claim_sources,
    claims_of_members,
    class_of,
    names_in,
    resize,
    size_text,
)
from quorate.checks.storage.simulations import (
    CONTAINERS,
    NAMESPACE,
    new_class,
    plain_claim,
    plain_set,
    scheduler_message,
    started,
    waiting_pod,
    with_classes,
    with_nodes,
)
from quorate.checks.trial import Trial
from quorate.drills.errors import RehearsalError
from quorate.kube import Obj, quantity
from quorate.kube.claims import driver_of, requested_storage, storage_class_name, unique_volume_name, volume_mode
from quorate.kube.clock import DAY, SECOND
from quorate.kube.errors import StatusError
from quorate.kube.objects import name_of, spec_of, status_of
from quorate.kube.pod import claim_names, is_finished, is_ready, node_of, phase
from quorate.kube.selectors import (
    REQUIRED,
    matches_affinity,
    matches_selector,
    node_selector_matches,
    required_affinity,
)
from quorate.kube.stateful_sets import claim_name
from quorate.kube.taints import untolerated
from quorate.kube.times import human_duration
from quorate.model.command import describe, get
from quorate.model.finding import NOT_SIMULATED, Finding, Observed, Simulated, refuted, undecided
from quorate.model.fix import Fix, new_object
from quorate.model.measurements import VolumeStats
from quorate.model.status.unfinished import change_of_set
from quorate.model.wording import join_words, plural
from quorate.simulator.nodes.csi.driver import DRIVER
from quorate.simulator.scheduler.framework import TOO_MANY_VOLUMES
from quorate.simulator.world import World

# How many more volumes the nodes can attach, and the simulated loss of a node.

CSI_NODES = "csinodes.storage.k8s.io"


class Attachments:
    """`limits` and `used` are numbers of volumes by (node, driver)."""

    def __init__(self, scope: Scope) -> None:
        self.scope = scope
        self.limits = attach_limits(scope)
        self._limited = {driver for _, driver in self.limits}
        # The status of a node also has the volumes of namespaces that were not read.
        attached = {
            (name_of(n), v["name"]) for n in scope.list(NODES) for v in status_of(n).get("volumesAttached") or ()
        }
        pods = (
            p for p in scope.evidence.list(PODS) if self.limits and p["spec"].get("nodeName") and not is_finished(p)
        )
        attached |= {
            (p["spec"]["nodeName"], unique_volume_name(v)) for p in pods for v in self._volumes(p) if driver_of(v)
        }
        self.used = Counter(
            (node, name.removeprefix("kubernetes.io/csi/").partition("^")[0]) for node, name in attached
        )

    @classmethod
    def of(cls, scope: Scope) -> "Attachments":
        """Return those of the cluster, which are counted once."""
        return scope.cached("attachments", lambda: cls(scope))

    def _volumes(self, pod: Obj) -> list[Obj]:
        claims = (self.scope.evidence.get(CLAIMS, pod["metadata"]["namespace"], name) for name in claim_names(pod))
        volumes = map(self.scope.volume_of, claims)
        return [v for v in volumes if v is not None]

    def volumes(self, pod: Obj, driver: str) -> list[Obj]:
        return [v for v in self._volumes(pod) if driver_of(v) == driver]

    def drivers(self, pod: Obj) -> list[str]:
        """Return the drivers of the pod's volumes that have a limit."""
        return sorted(self._limited.intersection(map(driver_of, self._volumes(pod))))

    def free(self, node: str, driver: str) -> int | None:
        """Return how many more volumes the node can attach; None if it has no limit."""
        limit = self.limits.get((node, driver))
        return None if limit is None else max(0, limit - self.used[node, driver])

    def nodes_for(self, pod: Obj) -> Iterator[Obj]:
        """Yield the other nodes that the pod and its volumes allow, and that accept new pods."""
        rules = [r for v in self._volumes(pod) if (r := (v["spec"].get("nodeAffinity") or {}).get("required"))]
        for node in self.scope.list(NODES):
            spec = spec_of(node)
            if (
                name_of(node) != pod["spec"].get("nodeName")
                and not spec.get("unschedulable")
                and is_ready(node)
                and all(node_selector_matches(r, node) for r in rules)
                and matches_selector(pod, node)
                and matches_affinity(pod, node)
                and not untolerated(spec.get("taints") or (), pod["spec"].get("tolerations"))
            ):
                yield node


@dataclass(frozen=True, slots=True)
class NodeLoss:
    """A Simulation: the pods of a lost node look for another one, the member last. Only their volumes take room.

    node    the lost node; "" if the member has none
    pods    (pod, its volumes of the driver)
    nodes   (a node that the member may use, how many more volumes it can attach)
    """

    member: str
    node: str
    driver: str
    pods: tuple[tuple[Obj, tuple[Obj, ...]], ...]
    nodes: tuple[tuple[Obj, int], ...]

    def __call__(self, trial: Trial) -> Simulated:
        # Nodes without room are all alike.
        nodes = [*(n for n in self.nodes if n[1]), *[n for n in self.nodes if not n[1]][:3]]
        world = with_classes(with_nodes(trial, (node for node, _ in nodes)), [new_class("disks", as_default=True)])
        for node, free in nodes:
            name = name_of(node)
            with suppress(StatusError):  # its kubelet has registered none
                world.client().delete(CSI_NODES, "", name)
            world.client().create(CSI_NODES, _csi_node(name, free))
        for number, (pod, volumes) in enumerate(self.pods):
            _create(world, f"pod-{number}", pod, len(volumes))
        member = world.client().get(PODS, NAMESPACE, f"pod-{len(self.pods) - 1}")
        if member["spec"].get("nodeName"):
            return refuted(f"{self.member} finds another node", "node-crash", "pass", "pass")
        if TOO_MANY_VOLUMES not in scheduler_message(member):
            raise RehearsalError(f"{self.member} finds no node for another reason: {scheduler_message(member)}")
        text = f"{f'after losing {self.node},' if self.node else 'on these nodes,'} it stays Pending"
        return Simulated(text, "node-crash", "fail", detail=scheduler_message(member))


def _csi_node(name: str, free: int) -> Obj:
    spec = {"drivers": [{"name": DRIVER, "nodeID": name, "allocatable": {"count": free}}]}
    return new_object("storage.k8s.io/v1", "CSINode", name, spec=spec)


def _create(world: World, name: str, like: Obj, volumes: int) -> None:
    """Create a pod with so many volumes that may run where `like` may, and let the scheduler try it."""
    client, claims = world.client(), [f"{name}-{i}" for i in range(volumes)]
    for claim in claims:
        client.create(CLAIMS, plain_claim(claim))
    spec = {
        "containers": CONTAINERS,
        "volumes": [{"name": c, "persistentVolumeClaim": {"claimName": c}} for c in claims],
        **{k: like["spec"][k] for k in ("nodeSelector", "tolerations") if like["spec"].get(k)},
    }
    if (required := required_affinity(like)) is not None:
        spec["affinity"] = {"nodeAffinity": {REQUIRED: required}}
    world.run_for(SECOND)
    client.create(PODS, new_object("v1", "Pod", name, NAMESPACE, spec=spec))
    world.run_for(SECOND)


# volume-limit


@check(
    "volume-limit",
    "Volume attachment limit blocks rescheduling",
    severity="warning",
    reads="allocatable.count of the CSINodes, the attached volumes, and the nodes that a pod can use",
    proof="schedules the pods of the lost node on simulated copies of the other nodes, with their remaining attachments",
    fix="add nodes, or use a node type with a higher volume limit",
    not_reported="drivers without a limit; pods that cannot move for another reason, such as a local volume",
    reference="concepts/storage/storage-limits/",
    needs=(PODS, CLAIMS, VOLUMES, NODES, CSI_NODES),
    live=True,
)
def volume_limit(scope: Scope) -> Iterator[Finding]:
    """A node can attach only a limited number of volumes. If the other nodes are at their limit, the pods of a failed
    node stay Pending.
    """
    for workload in scope.workloads:
        attachments = Attachments.of(scope)
        pods = (p for p in workload.pods if not is_finished(p))
        losses = (_loss(attachments, p, driver) for p in pods for driver in attachments.drivers(p))
        if (loss := next(filter(None, losses), None)) is not None:
            free = sum(count for _, count in loss.nodes)
            yield workload.finding(
                "spec.template.spec.volumes",
                f"the {'other ' if loss.node else ''}nodes that can run {loss.member} can attach {plural(free, 'more volume')}",
                f"{loss.driver} limits the volumes per node; {sum(len(v) for _, v in loss.pods)} would have to be attached there",
                simulation=loss,
                fix=replace(MORE_ATTACHMENTS, risk="a cluster autoscaler may add one, but only after the failure"),
            )


def _loss(attachments: Attachments, pod: Obj, driver: str) -> NodeLoss | None:
    """Return the loss of the pod's node if the others may be too full; for a pod without a node, if all may be."""
    node, own = node_of(pod), len(attachments.volumes(pod, driver))
    needed, room = attachments.used[node, driver] if node else own, 0
    nodes: list[tuple[Obj, int]] = []
    for other in attachments.nodes_for(pod):
        free = attachments.free(name_of(other), driver)
        if free is None or (room := room + free // own * own) >= needed:
            return None
        nodes.append((other, free))
    if not nodes:
        return None
    pods = [*_competing(attachments, pod, driver, [n for n, _ in nodes]), pod]
    moved = tuple((p, tuple(attachments.volumes(p, driver))) for p in pods)
    return NodeLoss(name_of(pod), node, driver, moved, tuple(nodes))


def _competing(attachments: Attachments, pod: Obj, driver: str, nodes: Sequence[Obj]) -> Iterator[Obj]:
    """Yield the other pods of its node that have such volumes, and can only move to these nodes."""
    node, ids = pod["spec"].get("nodeName"), set(map(id, nodes))
    for other in attachments.scope.evidence.objects.indexed(PODS, "node", node) if node else ():
        is_moved = other is not pod and not is_finished(other) and attachments.volumes(other, driver)
        if is_moved and all(id(n) in ids for n in attachments.nodes_for(other)):
            yield other


# volume-full

FULL, CRITICAL, DAYS_AHEAD = 0.85, 0.97, 4
"""As in KubePersistentVolumeFillingUp of the kubernetes-mixin."""
MOVES = "the data must be migrated, as quorate resize --storage-class does for a StatefulSet"


@check(
    "volume-full",
    "Volume is almost full",
    severity="warning",
    reads="used bytes and inodes, from the kubelet's /stats/summary or from Prometheus",
    proof="observed by the kubelet; with Prometheus also the growth over the last day. A note if it has not grown for "
    "a day and has 3% free; unknown without statistics",
    fix="expand the volumes with `quorate resize`",
    not_reported="less than 85% used, unless it is half full and fills up within 4 days; block volumes",
    reference="concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims",
    needs=(SETS, PODS, CLAIMS),
    live=True,
)
def volume_full(scope: Scope) -> Iterator[Finding]:
    """A volume is almost full, or will be within days. Most databases then reject writes, and some do not start again."""
    unknown: dict[str, str] = {}
    for workload in scope.selected:
        nodes = {c: p["spec"].get("nodeName") for p in workload.pods if phase(p) == "Running" for c in claim_names(p)}
        full = []
        for claim in claims_of_members(workload):
            name = name_of(claim)
            stats = scope.evidence.volume_stats.get((scope.namespace, name))
            if stats is not None and _is_full(stats):
                full.append((claim, stats))
            elif stats is None and name in nodes and volume_mode(claim) == "Filesystem":
                unknown[name] = nodes[name]
        if full:
            yield _full(workload, sorted(full, key=lambda f: -max(f[1].share, f[1].inode_share)))
    if unknown:
        yield _undecided(scope, unknown)


def _is_full(stats: VolumeStats) -> bool:
    is_filling = stats.share >= 0.5 and (stats.growth or 0) * DAYS_AHEAD > stats.available
    return is_filling or max(stats.share, stats.inode_share) >= FULL


def _undecided(scope: Scope, nodes: dict[str, str]) -> Finding:
    node = next(iter(nodes.values()))
    why = scope.evidence.unread_stats.get(node) or "their CSI driver reports no statistics"
    advice = Fix("", (get().followed_by("--raw", f"/api/v1/nodes/{node}/proxy/stats/summary"),))
    if scope.evidence.kind == "dump" and not scope.evidence.volume_stats:
        why, advice = NOT_IN_DUMP, DUMP_STATS
    return undecided(scope.namespace, f"volume usage is unknown: {why}", advice)


def _full(workload: AuditedWorkload, full: list[tuple[Obj, VolumeStats]]) -> Finding:
    claim, stats = full[0]
    source = next(s for s in claim_sources(workload) if claim in s.claims)
    share = f"{int(stats.share * 100)}% full"
    if stats.inode_share > stats.share:
        share = f"at {int(stats.inode_share * 100)}% of its inodes"
    is_steady = all(
        s.growth is not None and s.growth <= 0 and s.share < CRITICAL and s.inode_share < FULL for _, s in full
    )
    return workload.finding(
        source.field("resources.requests.storage") if source.is_template else "spec.template.spec.volumes",
        f"{name_of(claim)} is {share}{f' ({len(full) - 1} more nearly full)' if len(full) > 1 else ''}",
        *(f"{name_of(c)}: {size_text(s.used)} of {size_text(s.capacity)} used" for c, s in full[:10]),
        proof=Observed(_outlook(stats)),
        fix=_expansion_fix(workload, source, claim, stats),
        severity="note" if is_steady else "warning",
    )


def _outlook(stats: VolumeStats) -> str:
    left = f"{size_text(stats.available)} left"
    if stats.growth is None:
        return left
    if stats.growth <= 0:
        return f"{left}, no growth in the last day"
    until = human_duration(int(stats.available / stats.growth * DAY))
    return f"{left}; at {size_text(stats.growth)} per day it is full in {until}"


def _expansion_fix(workload: AuditedWorkload, source: ClaimSource, claim: Obj, stats: VolumeStats) -> Fix:
    """Propose 50% more, or enough for a month of growth."""
    largest = max(quantity.value(requested_storage(c)) for c in (source.obj, *source.claims))
    size = quantity.value((status_of(claim).get("capacity") or {}).get("storage") or largest)
    storage_class, name = class_of(workload.scope, claim), name_of(claim)
    if stats.capacity > 1.5 * size:
        return Fix(
            f"free space on the disk or share that holds {name}",
            risk="it is larger than the PVC's request, so expanding the PVC does not help",
        )
    if quantity.value(requested_storage(claim)) > size:
        return Fix(
            f"check why the expansion of {name} has not finished", (describe("pvc", name, n=workload.namespace),)
        )
    wanted = f"{ceil(max(1.5 * size, largest, min(stats.used + 30 * (stats.growth or 0), 4 * size)) / 2**30)}Gi"
    title, caveat = f"expand {join_words(names_in(source.claims))} to {wanted}", "a volume cannot be shrunk again"
    if storage_class is not None and not storage_class.get("allowVolumeExpansion"):
        return Fix(
            title, risk=f"StorageClass {name_of(storage_class)} needs allowVolumeExpansion first; otherwise {MOVES}"
        )
    if workload.operator:
        return Fix(title, risk=f"an operator manages this workload: change the size in {workload.operator}")
    if source.is_template:
        caveat += ". If a pod is already down, add --claims-only"
        return Fix(title, (resize(workload.ref, [(source.name, wanted)]),), risk=caveat)
    return Fix(title, (expand(claim, wanted),), risk=caveat)


# template-differs-from-claims


@check(
    "template-differs-from-claims",
    "volumeClaimTemplates and PVCs differ in size or class",
    severity="warning",
    reads="the storage requests and classes of the volumeClaimTemplates and of the PVCs",
    proof="simulates a scale-up after a PVC was expanded. A note if an operator manages the StatefulSet, as it may "
    "expand new PVCs. Another class is observed: a note unless the template names one that none of its PVCs has",
    fix="run `quorate resize`, which gives the template and the PVCs one size and class. Only moving data restarts pods",
    not_reported="volumes that the driver rounded up; while `quorate resize` runs; PVCs left over from a scale-down",
    reference="concepts/workloads/controllers/statefulset/#volume-claim-templates",
    needs=(SETS, CLAIMS),
    live=True,
)
def template_differs_from_claims(scope: Scope) -> Iterator[Finding]:
    """The PVCs of a StatefulSet differ in size or StorageClass from its volumeClaimTemplate. A new pod, or one whose PVC
    is replaced, gets what the template says.
    """
    for workload in scope.stateful_sets:
        if change_of_set(scope.evidence, workload.namespace, workload.name) is not None:
            continue
        templates = [s for s in claim_sources(workload) if s.is_template]
        yield from (finding for s in templates if (finding := _other_class(workload, s)))
        if not (sources := list(filter(_smaller, templates))):
            continue
        source = sources[0]
        size, largest = requested_storage(source.obj), _largest(source)
        sizes = join_words(dict.fromkeys(map(requested_storage, source.claims)))
        small = names_in(c for c in _smaller(source) if c is not source.obj)
        is_behind = quantity.compare(size, largest) < 0
        yield workload.finding(
            source.field("resources.requests.storage"),
            f"volumeClaimTemplate {source.name} requests {size}, but its PVCs request {sizes}",
            *(f"{name_of(c)} requests {requested_storage(c)}" for s in sources for c in s.claims[:5]),
            simulation=partial(_simulate_scale_up, plain_set(workload, source), largest) if is_behind else None,
            proof=NOT_SIMULATED
            if is_behind
            else Observed(f"a template does not expand existing PVCs, so {small[0]} is smaller than the template says"),
            fix=_same_size_fix(workload, sources),
            severity="note" if workload.operator else "warning",
        )


def _other_class(workload: AuditedWorkload, source: ClaimSource) -> Finding | None:
    """PVCs without a class were bound by hand, and the template does not describe them."""
    found = class_of(workload.scope, source.obj)
    wanted = name_of(found) if found is not None else storage_class_name(source.obj)
    classes = list(dict.fromkeys(map(storage_class_name, source.claims)))
    if not (wanted and all(classes) and set(classes) - {wanted}):
        return None
    follows = len(classes) == 1
    move = resize(workload.ref, [(source.name, wanted)], "--storage-class")
    if workload.operator:
        fix = Fix(
            "use one class", risk=f"an operator manages this StatefulSet: change the class in {workload.operator}"
        )
    elif follows:
        fix = Fix(
            f"let the template follow its PVCs to StorageClass {classes[0]}",
            (resize(workload.ref, [(source.name, classes[0])], "--storage-class"),),
            risk=f"set the same class in the manifest afterwards. To move the data to {wanted} instead: {move.command}",
            immutable="spec.volumeClaimTemplates",
        )
    else:
        fix = Fix(f"move the other PVCs to StorageClass {wanted}", (move,), risk="their pods stop, one at a time")
    return workload.finding(
        source.field("storageClassName"),
        f"volumeClaimTemplate {source.name} gives StorageClass {wanted}, but its PVCs have {join_words(classes)}",
        *(f"{name_of(c)} has {storage_class_name(c)}" for c in source.claims[:5]),
        proof=Observed(f"a new pod, or one whose PVC is replaced, gets {wanted}"),
        fix=fix,
        severity="warning" if follows and storage_class_name(source.obj) and not workload.operator else "note",
    )


def _largest(source: ClaimSource) -> str:
    return max(map(requested_storage, (source.obj, *source.claims)), key=quantity.parse)


def _smaller(source: ClaimSource) -> list[Obj]:
    """Return the template and PVCs that request less than another of them."""
    largest = _largest(source)
    return [c for c in (source.obj, *source.claims) if quantity.compare(requested_storage(c), largest) < 0]


def _is_shrunk(source: ClaimSource) -> bool:
    """Whether all its PVCs have the same size, below that of the template."""
    return len(set(map(requested_storage, source.claims))) == 1 and source.obj not in _smaller(source)


def _same_size_fix(workload: AuditedWorkload, sources: list[ClaimSource]) -> Fix:
    sizes = [(s.name, _largest(s)) for s in sources]
    title = f"resize the template and all PVCs to {join_words(dict.fromkeys(size for _, size in sizes))}"
    if workload.operator:
        return Fix(title, risk=f"an operator manages this StatefulSet: change the size in {workload.operator}")
    growing = [c for s in sources for c in _smaller(s) if c is not s.obj]
    classes = (c for claim in growing if (c := class_of(workload.scope, claim)) is not None)
    if fixed := next((c for c in classes if not c.get("allowVolumeExpansion")), None):
        return Fix(title, risk=f"StorageClass {name_of(fixed)} does not allow volume expansion, so {MOVES}")
    grows = f"{join_words(names_in(growing))} would be expanded and cannot be shrunk again. " if growing else ""
    shrunk = [(s.name, requested_storage(s.claims[0])) for s in sources if _is_shrunk(s)]
    follow = f". If they were shrunk on purpose: {resize(workload.ref, shrunk).command}" if shrunk else ""
    return Fix(
        title,
        (resize(workload.ref, sizes),),
        risk=f"{grows}Set the same size in the manifest afterwards{follow}",
        immutable="spec.volumeClaimTemplates",
    )


def _simulate_scale_up(stateful_set: Obj, largest: str, trial: Trial) -> Simulated:
    name, template = name_of(stateful_set), stateful_set["spec"]["volumeClaimTemplates"][0]
    storage_class = new_class(storage_class_name(template) or "default", as_default=True, allowVolumeExpansion=True)
    template = {**template, "spec": {**template["spec"], "storageClassName": name_of(storage_class)}}
    world = started(
        trial, {**stateful_set, "spec": {**stateful_set["spec"], "volumeClaimTemplates": [template]}}, [storage_class]
    )
    client = world.client()
    client.patch(
        CLAIMS, NAMESPACE, claim_name("data", name, 0), {"spec": {"resources": {"requests": {"storage": largest}}}}
    )
    client.patch(SETS, NAMESPACE, name, {"spec": {"replicas": 2}})
    waiting_pod(world, 2)
    size = requested_storage(client.get(CLAIMS, NAMESPACE, claim_name("data", name, 1)))
    if quantity.compare(size, largest) >= 0:
        return refuted(f"a new pod also gets {size}", "scale-up", size, size)
    return Simulated(f"a new pod gets {size}, while an existing one has {largest}", "scale-up", size)
