"""Faults of workloads and of what they run on: pods, nodes, registries and storage."""

from quorate.kube import Obj, quantity
from quorate.kube.claims import CLAIMS, VOLUMES
from quorate.kube.clock import SECOND, Duration
from quorate.kube.errors import StatusError
from quorate.kube.names import SERVER_FIELDS, ZONE
from quorate.kube.objects import annotations_of, labels_of, name_of, uid_of, without
from quorate.kube.times import duration_text, micro_time_text
from quorate.simulator.faults.fault import FaultError, Parameter, duration, fault, subject, unknown
from quorate.simulator.faults.targets import (
    AnnotatedPods,
    OldValues,
    World,
    annotate,
    annotate_all,
    annotate_classes,
    annotate_pods,
    objects_named,
    resource_named,
    restore_all,
    restore_pods,
    writer,
)
from quorate.simulator.loop import TimerHandle
from quorate.simulator.nodes.csi.driver import FAULT, MAX_SIZE, PROVISION_AFTER
from quorate.simulator.nodes.simulated.annotations import DOWN, HUNG, KILLED_AT, NETWORK, REGISTRY_DOWN


@fault(
    subject("pod", "pod/NAME, or a pattern: 'pod/db-*'", of=("Pod",)),
    subject("namespace", "namespace of the pod", "default"),
    Parameter("exit_code", "exit code of the containers", 1, "number"),
    duration("after", "how long the containers run before each crash", "0s"),
    examples=(
        "quorate sim fault inject pod-crashing pod/db-0",
        "quorate sim fault inject pod-crashing 'pod/db-*' --exit-code 137",
    ),
    undo=restore_pods,
)
def pod_crashing(world: World, *, pod: str, namespace: str, exit_code: int, after: Duration) -> AnnotatedPods:
    """The containers of a pod crash at every start: CrashLoopBackOff.

    The fault applies to the name: a new pod with the same name crashes too. Exit code 137 means that the container was
    killed because it ran out of memory (OOMKilled).
    """
    if exit_code > 255:
        raise FaultError(f"--exit-code must be between 0 and 255, not {exit_code}")
    annotations = {"sim.quorate.dev/exit-code": str(exit_code)}
    if after:
        annotations["sim.quorate.dev/crash-after"] = duration_text(after)
    else:
        annotations["sim.quorate.dev/fault"] = "CrashLoopBackOff"
    return annotate_pods(world, namespace, pod, annotations)


@fault(
    subject("pod", "pod/NAME, or a pattern: 'pod/db-*'", of=("Pod",)),
    subject("namespace", "namespace of the pod", "default"),
    examples=("quorate sim fault inject pod-hanging pod/db-0 --for 2m",),
    undo=restore_pods,
)
def pod_hanging(world: World, *, pod: str, namespace: str) -> AnnotatedPods:
    """The processes of a pod hang: they answer neither probes, nor queries, nor the other members.

    The fault applies to the name: a new pod with the same name hangs too.
    """
    return annotate_pods(world, namespace, pod, {HUNG: "true"})


@fault(
    subject("pod", "pod/NAME, or a pattern: 'pod/db-*'", of=("Pod",)),
    subject("namespace", "namespace of the pod", "default"),
    examples=("quorate sim fault inject pod-killed pod/db-0 --for 1m",),
    undo=restore_pods,
)
def pod_killed(world: World, *, pod: str, namespace: str) -> AnnotatedPods:
    """The containers of a pod are killed once, as by the OOM killer.

    The kubelet restarts them in place, whether or not the fault has ended.
    """
    return annotate_pods(world, namespace, pod, {KILLED_AT: micro_time_text(world.now)})


ANNOTATIONS = {"readiness": "sim.quorate.dev/ready", "liveness": "sim.quorate.dev/live"}


@fault(
    subject("pod", "pod/NAME, or a pattern: 'pod/db-*'", of=("Pod",)),
    subject("namespace", "namespace of the pod", "default"),
    Parameter("probe", "readiness or liveness; liveness requires a pod with a liveness probe", "readiness"),
    examples=(
        "quorate sim fault inject probe-failing pod/db-0 --for 2m",
        "quorate sim fault inject probe-failing 'pod/db-*' --probe liveness",
    ),
    undo=restore_pods,
)
def probe_failing(world: World, *, pod: str, namespace: str, probe: str) -> AnnotatedPods:
    """A probe of a pod fails: readiness removes it from its Services, liveness restarts its containers.

    The fault applies to the name: the probe of a new pod with the same name fails too.
    """
    if probe not in ANNOTATIONS:
        raise FaultError(unknown("probe", probe, ANNOTATIONS))
    return annotate_pods(world, namespace, pod, {ANNOTATIONS[probe]: "false"})


ANNOTATION = "example.com/reconciled"
ROLLED_OUT = ("statefulsets.apps", "deployments.apps", "daemonsets.apps")


class Rewriter:
    """Changes an annotation of the pod template at regular intervals."""

    def __init__(self, world: World, resource: str, namespace: str, name: str, every: Duration, manager: str) -> None:
        self.world, self.resource, self.namespace, self.name = world, resource, namespace, name
        self.every, self.manager = every, manager
        self.count = 0
        self.timer: TimerHandle | None = None

    def write(self) -> None:
        self.count += 1
        self._annotate(str(self.count))
        self.timer = self.world.loop.call_later(self.every, self.write)

    def end(self) -> None:
        if self.timer is not None:
            self.timer.cancel()
        self._annotate(None)

    def _annotate(self, value: str | None) -> None:
        body = {"spec": {"template": {"metadata": {"annotations": {ANNOTATION: value}}}}}
        try:
            self.world.client(manager=self.manager).patch(self.resource, self.namespace, self.name, body)
        except StatusError:
            return  # the workload was deleted, or an admission webhook refuses the change


def _undo_spec_fought(world: World, undo_data: Rewriter) -> None:
    undo_data.end()


@fault(
    subject(
        "name", "statefulset/NAME, deployment/NAME or daemonset/NAME", of=("StatefulSet", "Deployment", "DaemonSet")
    ),
    subject("resource", "the kind, if only a name is given", "statefulsets"),
    subject("namespace", "namespace of the workload", "default"),
    duration("every", "time between two changes", "5s"),
    Parameter("manager", "field manager of the changes", "legacy-operator"),
    examples=(
        "quorate sim fault inject spec-fought sts/db --every 2s --for 5m",
        "quorate sim fault inject spec-fought deploy/web --manager argocd",
    ),
    undo=_undo_spec_fought,
)
def spec_fought(world: World, *, name: str, resource: str, namespace: str, every: Duration, manager: str) -> Rewriter:
    """A client changes a workload's pod template repeatedly: its generation keeps increasing.

    This happens if two clients manage the same object, such as a GitOps controller and an operator. Every change creates a
    new revision, so the rollout never completes. When the fault ends, the template is restored.
    """
    kind = resource_named(world, resource)
    if kind.group_resource not in ROLLED_OUT:
        raise FaultError(f"{resource} have no rollouts: spec-fought supports {', '.join(ROLLED_OUT)}")
    if world.reader.get(kind.group_resource, namespace, name) is None:
        known = [name_of(o) for o in world.reader.list(kind.group_resource, namespace)]
        raise FaultError(f"{unknown(kind.singular, name, known)} in namespace {namespace}")
    rewriter = Rewriter(world, kind.group_resource, namespace, name, max(every, SECOND // 10), manager)
    rewriter.write()
    return rewriter


def _undo_node_down(world: World, undo_data: tuple[str, ...]) -> None:
    for name in undo_data:
        node = world.reader.get("nodes", "", name)
        if node is not None:
            annotate(world, "nodes", node, {DOWN: None})


@fault(
    subject("node", "node/NAME or zone/NAME; default: a random node", "", of=("Node",)),
    subject("zone", "all nodes in this zone instead", "", of=("zone",)),
    examples=(
        "quorate sim fault inject node-down node/node-0",
        "quorate sim fault inject node-down zone/zone-a --for 10m",
    ),
    undo=_undo_node_down,
)
def node_down(world: World, *, node: str, zone: str) -> tuple[str, ...]:
    """A node loses power: its kubelet stops reporting, and its containers stop.

    After --node-monitor-grace-period the node becomes NotReady. The StatefulSet controller does not replace the pods on it,
    as it cannot know whether they have stopped. With a zone, all nodes in it lose power; without node and zone, one random
    node does.
    """
    if node and zone:
        raise FaultError("node-down takes a node or a zone, not both")
    nodes = objects_named("node", node, world.reader.list("nodes"))
    if zone:
        zones = {labels_of(n).get(ZONE, "") for n in nodes}
        if zone not in zones:
            raise FaultError(unknown("zone", zone, zones - {""}))
        nodes = [n for n in nodes if labels_of(n).get(ZONE) == zone]
    running = [n for n in nodes if annotations_of(n).get(DOWN) != "true"]
    if not running:
        raise FaultError(f"{node or zone or 'every node'} is already down")
    if not node and not zone:
        running = [world.rng.stream("faults").choice(running)]
    for n in running:
        annotate(world, "nodes", n, {DOWN: "true"})
    return tuple(name_of(n) for n in running)


@fault(
    subject("node", "node/NAME", of=("Node",)),
    examples=("quorate sim fault inject node-partitioned node/node-0 --for 10m",),
    undo=restore_all,
)
def node_partitioned(world: World, *, node: str) -> OldValues:
    """A node is cut off from the network: its containers keep running, but reach no other node.

    Its kubelet reaches no API server, so the node becomes NotReady. Unlike in a real cluster, quorate status still gets the
    answers of the members on it, such as that of a primary that has not noticed the failover.
    """
    return annotate_all(world, "nodes", objects_named("node", node, world.reader.list("nodes")), NETWORK, node)


@fault(
    subject("registry", "host of the registry, e.g. docker.io or quay.io; default: all registries", "*"),
    subject("node", "only for this node; default: all existing nodes", ""),
    examples=(
        "quorate sim fault inject registry-down docker.io --for 15m",
        "quorate sim fault inject registry-down --node node-1",
    ),
    undo=restore_all,
)
def registry_down(world: World, *, registry: str, node: str) -> OldValues:
    """An image registry is unreachable: new pulls fail with ErrImagePull and back off.

    Containers still start if their node already has the image and their imagePullPolicy is not Always. When the fault ends,
    kubelets wait for the end of the current back-off, at most five minutes, before they pull again.
    """
    nodes = objects_named("node", node, world.reader.list("nodes"))
    if not nodes:
        raise FaultError("there are no nodes")
    for target in nodes:
        if REGISTRY_DOWN in annotations_of(target):
            name = name_of(target)
            raise FaultError(f"a registry is already unreachable from {name}: clear that fault first")
    return annotate_all(world, "nodes", nodes, REGISTRY_DOWN, registry or "*")


@fault(
    subject("storage_class", "storageclass/NAME; default: all", "", of=("StorageClass",)),
    examples=("quorate sim fault inject provisioner-failing sc/standard --for 30m",),
    undo=restore_all,
)
def provisioner_failing(world: World, *, storage_class: str) -> OldValues:
    """The CSI provisioner fails: PVCs stay Pending with ProvisioningFailed, and it retries with back-off.

    When the fault ends, the next retry of each PVC succeeds, at most five minutes later.
    """
    return annotate_classes(world, storage_class, FAULT, "ProvisioningFailed")


@fault(
    subject("storage_class", "storageclass/NAME; default: all", "", of=("StorageClass",)),
    duration("by", "how long the creation of a volume takes", "5m"),
    examples=("quorate sim fault inject provisioner-slow sc/standard --by 10m",),
    undo=restore_all,
)
def provisioner_slow(world: World, *, storage_class: str, by: Duration) -> OldValues:
    """The CSI provisioner is slow: new PVCs stay Pending until their volumes are created.

    The annotation sim.quorate.dev/provision-after on a PVC takes precedence.
    """
    return annotate_classes(world, storage_class, PROVISION_AFTER, duration_text(by))


@fault(
    subject("storage_class", "storageclass/NAME; default: all", "", of=("StorageClass",)),
    examples=("quorate sim fault inject expansion-failing sc/standard --for 30m",),
    undo=restore_all,
)
def expansion_failing(world: World, *, storage_class: str) -> OldValues:
    """The CSI driver cannot expand volumes: PVCs keep their old size, with VolumeResizeFailed, and it retries with back-off.

    When the fault ends, the next retry of each PVC succeeds, at most five minutes later.
    """
    return annotate_classes(world, storage_class, FAULT, "ExpansionFailed")


@fault(
    subject("storage_class", "storageclass/NAME; default: all", "", of=("StorageClass",)),
    Parameter("above", "the largest size that the driver accepts; default: it refuses every expansion", "0"),
    examples=("quorate sim fault inject expansion-infeasible sc/standard --above 100Gi",),
    undo=restore_all,
)
def expansion_infeasible(world: World, *, storage_class: str, above: str) -> OldValues:
    """The CSI driver refuses a size as out of range: the PVC gets ControllerResizeInfeasible.

    Waiting does not help. The request can be lowered to any size above the PVC's capacity.
    """
    try:
        quantity.parse(above)
    except ValueError:
        raise FaultError(f"--above: {above!r} is not a size, such as 100Gi") from None
    return annotate_classes(world, storage_class, MAX_SIZE, above)


@fault(
    subject("storage_class", "storageclass/NAME; default: all", "", of=("StorageClass",)),
    examples=("quorate sim fault inject expansion-offline sc/standard",),
    undo=restore_all,
)
def expansion_offline(world: World, *, storage_class: str) -> OldValues:
    """The CSI driver expands only volumes that no pod uses: other PVCs get ControllerResizeError.

    Deleting the pod of a StatefulSet does not help, as it is replaced at once. After a scale-down the volume grows.
    """
    return annotate_classes(world, storage_class, FAULT, "ExpansionOffline")


def _undo_volume_lost(world: World, undo_data: Obj) -> None:
    ref = undo_data["spec"].get("claimRef") or {}
    claim = world.reader.get(CLAIMS, ref.get("namespace", ""), ref.get("name", ""))
    if claim is None or uid_of(claim) != ref.get("uid"):
        return  # the PVC was deleted meanwhile
    try:
        writer(world).create(VOLUMES, undo_data)
    except StatusError as error:
        if error.reason != "AlreadyExists":
            raise


@fault(
    subject("claim", "pvc/NAME", of=("PersistentVolumeClaim",)),
    subject("namespace", "namespace of the PVC", "default"),
    examples=("quorate sim fault inject volume-lost pvc/data-db-0 --for 5m",),
    undo=_undo_volume_lost,
)
def volume_lost(world: World, *, claim: str, namespace: str) -> Obj:
    """A PVC's PersistentVolume is deleted: the PVC becomes Lost.

    This happens if the finalizers that protect the volume are removed before it is deleted. Running pods keep the mounted
    volume; new pods cannot mount it. When the fault ends, the volume is created again, and the PVC becomes Bound.
    """
    found = world.reader.get(CLAIMS, namespace, claim)
    if found is None:
        known = [name_of(c) for c in world.reader.list(CLAIMS, namespace)]
        raise FaultError(f"{unknown('PVC', claim, known)} in namespace {namespace}")
    name = found["spec"].get("volumeName")
    volume = world.reader.get(VOLUMES, "", name) if name else None
    if volume is None:
        raise FaultError(f"PVC {claim} has no volume")
    client = writer(world)
    client.patch(VOLUMES, "", name, {"metadata": {"finalizers": None}})
    client.delete(VOLUMES, "", name)
    meta = {k: v for k, v in volume["metadata"].items() if k not in SERVER_FIELDS}
    return {**without(volume, "status"), "metadata": meta}
