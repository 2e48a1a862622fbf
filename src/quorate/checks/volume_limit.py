"""volume-limit"""

from collections.abc import Iterator, Sequence

from quorate.audit.resources import CLAIMS, NODES, PODS, VOLUMES
from quorate.audit.scope import Scope
from quorate.checks._attachments import CSI_NODES, Attachments, NodeLoss
from quorate.checks.check import check
from quorate.diagnose.case import plural
from quorate.kube import Obj
from quorate.kube.pod import is_finished
from quorate.model.command import get
from quorate.model.finding import Finding
from quorate.model.fix import Fix


@check(
    "volume-limit",
    "The other nodes cannot attach the volumes of a lost one",
    severity="warning",
    sources=("a6", "a18"),
    reads="allocatable.count of the CSINodes, the volumes that the nodes have attached, the nodes that a member may use",
    proof="the scheduler places the pods of the member's node on copies of the other nodes, with the attachments that they have left",
    fix="more nodes, or types of nodes that attach more volumes",
    silent="drivers without a limit; members that no other node may run for another reason, such as a local volume",
    needs=(PODS, CLAIMS, VOLUMES, NODES, CSI_NODES),
    live=True,
)
def volume_limit(scope: Scope) -> Iterator[Finding]:
    """A node attaches only so many volumes. If the others are at their limit, the members of a lost node can run
    nowhere.
    """
    for workload in scope.workloads:
        attachments = Attachments.of(scope)
        pods = (p for p in workload.pods if not is_finished(p))
        losses = (_loss(attachments, p, driver) for p in pods for driver in attachments.drivers(p))
        if (loss := next(filter(None, losses), None)) is not None:
            free = sum(count for _, count in loss.nodes)
            yield Finding(
                subject=workload.ref,
                field="spec.template.spec.volumes",
                message=f"the {'other ' if loss.node else ''}nodes that may run {loss.member} can attach {plural(free, 'more volume')}",
                evidence=(
                    f"{loss.driver} limits the volumes of each node; {sum(len(v) for _, v in loss.pods)} would have to be attached there",
                ),
                simulation=loss,
                fix=Fix(
                    "add a node where its volumes are, or use types of nodes that attach more volumes",
                    (get("csinodes", o="custom-columns=NODE:.metadata.name,LIMIT:.spec.drivers[*].allocatable.count"),),
                    risk="a cluster autoscaler may add one, but only after the loss",
                ),
                workload=workload.ref,
            )


def _loss(attachments: Attachments, pod: Obj, driver: str) -> NodeLoss | None:
    """Return the loss of the pod's node if the others may be too full; for a pod without a node, if all may be."""
    node, own = pod["spec"].get("nodeName") or "", len(attachments.volumes(pod, driver))
    needed, room = attachments.used[node, driver] if node else own, 0
    nodes: list[tuple[Obj, int]] = []
    for other in attachments.nodes_for(pod):
        free = attachments.free(other["metadata"]["name"], driver)
        if free is None or (room := room + free // own * own) >= needed:
            return None
        nodes.append((other, free))
    if not nodes:
        return None
    pods = [*_competing(attachments, pod, driver, [n for n, _ in nodes]), pod]
    moved = tuple((p, tuple(attachments.volumes(p, driver))) for p in pods)
    return NodeLoss(pod["metadata"]["name"], node, driver, moved, tuple(nodes))


def _competing(attachments: Attachments, pod: Obj, driver: str, nodes: Sequence[Obj]) -> Iterator[Obj]:
    """Yield the other pods of its node that have such volumes, and can go nowhere else than to these nodes."""
    node, ids = pod["spec"].get("nodeName"), set(map(id, nodes))
    for other in attachments.scope.evidence.objects.indexed(PODS, "node", node) if node else ():
        is_moved = other is not pod and not is_finished(other) and attachments.volumes(other, driver)
        if is_moved and all(id(n) in ids for n in attachments.nodes_for(other)):
            yield other
