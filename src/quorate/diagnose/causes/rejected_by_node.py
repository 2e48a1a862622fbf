"""The kubelet rejects the pods: they name their node, and it cannot take them."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.model.command import describe
from quorate.model.fix import Fix, Patch, Step
from quorate.model.pod_state import PodState

ID = "rejected-by-node"
TITLE = "A node rejects the pods that are bound to it"
NEEDS = ("pods",)
EXPLAINS = ("progress-deadline", "not-ready", "rollout-in-progress", "insufficient-cpu", "insufficient-memory")

SUMMARIES = {
    "OutOf": "Find what else runs on the node without the scheduler, or request less",
    "NodeAffinity": "The labels of the node have changed since the pod was bound to it: restore them, or correct the selector",
    "NodePorts": "Another pod on the node has its host port: give one of them another port, or another node",
    "TaintToleration": "The node has a taint that the pod does not tolerate: run it elsewhere, or give it a toleration",
    "UnexpectedAdmissionError": "Check the device plugin of the node: its devices are in use, or not healthy",
    "TopologyAffinityError": "No NUMA node has room for all that the pod requests: request less, or relax the topology manager's policy",
    "AppArmor": "Load the AppArmor profile on the node, or name one that it has",
    "SysctlForbidden": "Allow the sysctl in the kubelet (--allowed-unsafe-sysctls), or take it out of the pod",
    "PodOSNotSupported": "Run the pod on nodes with its operating system: set nodeSelector kubernetes.io/os",
    "InitContainerRestartPolicyForbidden": "The kubelet is too old for sidecars: update the node",
}
"""What to do, by the beginning of status.reason when the kubelet's admission fails (kubelet: lifecycle/predicate.go, resource managers)."""
REASONS = tuple(SUMMARIES)


def _was_rejected(pod: PodState) -> bool:
    """Whether the kubelet has not admitted it. Under pressure it says the same, and that is a trouble of the node."""
    says_so = pod.message.startswith("Pod was rejected: ") and pod.reason not in ("Evicted", "NodeShutdown")
    return says_so or pod.reason.startswith(REASONS)


def detect(case: Case) -> Hypothesis | None:
    rejected = [p for p in case.in_stage("failed") if _was_rejected(p) and not case.was_replaced(p)]
    if not rejected:
        return None
    last = max(rejected, key=lambda p: p.since or 0)
    message = last.message.removeprefix("Pod was rejected: ").removeprefix("Pod ") or last.reason
    assessment = Assessment().supports(
        0.92, f"{names(rejected)}: {last.reason}: {message}", f"{last.label} status.reason", last.since
    )
    node = last.pod["spec"].get("nodeName", "")
    pinned = bool((case.template.get("spec") or {}).get("nodeName"))
    if pinned:
        assessment.supports(0.5, f"the template names {node} itself, so no scheduler checks the node", case.label)
    sentence = f"{node} rejects each pod of {case.label}: {message}"
    commands: list[Step] = [describe("node", node)]
    if pinned and case.kind != "Pod":
        summary = "Take nodeName out of the pod template, so that the scheduler chooses a node with room"
        commands.insert(0, Patch(case.ref, [{"op": "remove", "path": "/spec/template/spec/nodeName"}], "json"))
    else:
        summary = next(
            (text for reason, text in SUMMARIES.items() if last.reason.startswith(reason)), "Find why on the node"
        )
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[case.label, *(p.label for p in rejected[:3])],
        advice=Fix(summary, tuple(commands)),
    )
