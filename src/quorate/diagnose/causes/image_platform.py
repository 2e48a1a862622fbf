"""The image exists, but not for the architecture or the operating system of the node."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.images import assess, failing_pulls, pull_error
from quorate.diagnose.scheduling import allowed_nodes
from quorate.diagnose.workload import ROLLED_OUT
from quorate.model.command import get
from quorate.model.fix import Fix, Step, patch_pod_spec

ID = "image-platform"
TITLE = "The image is not made for the node's architecture"
NEEDS = ("pods", "events", "nodes")
EXPLAINS = ("image-not-found", "progress-deadline", "unhealthy-surge", "not-ready", "bootstrap-deadlock")

ARCHITECTURE = "kubernetes.io/arch"


def detect(case: Case) -> Hypothesis | None:
    for pull in failing_pulls(case):
        if pull_error(case, pull) != "platform":
            continue
        assessment = assess(pull, 0.95)
        node = case.evidence.get("nodes", "", pull.first.node)
        architecture = _architecture(node) if node is not None else ""
        kind = architecture or "the architecture of its node"
        if architecture:
            assessment.supports(0.3, f"{pull.first.node} is {architecture}", f"Node/{pull.first.node} status.nodeInfo")
        # Another selector may tie the pods to nodes like this one.
        usable = allowed_nodes(case, pull.first.pod)
        others = sorted({a for n in usable if (a := _architecture(n)) and a != architecture})
        summary = f"Publish the image for {kind}, too"
        commands: list[Step] = [get("nodes", L=ARCHITECTURE)]
        if not others:
            summary += ", or let it run on nodes for which it is made"
        elif architecture:
            summary += f", or run it only on nodes for which it is made, such as {others[0]}"
            if case.kind in ROLLED_OUT:
                commands.append(patch_pod_spec(case.ref, nodeSelector={ARCHITECTURE: others[0]}))
        sentence = f"{names(pull.pods)} cannot start: image {pull.image} is not published for {kind}, which {pull.first.node} is"
        return assessment.finding(
            ID,
            TITLE,
            sentence,
            objects=[p.label for p in pull.pods],
            advice=Fix(summary, tuple(commands), "ask the image's makers for which architectures it is published"),
        )
    return None


def _architecture(node: dict[str, object]) -> str:
    meta, status = node["metadata"], node.get("status") or {}
    assert isinstance(meta, dict) and isinstance(status, dict)
    info = status.get("nodeInfo") or {}
    return str((meta.get("labels") or {}).get(ARCHITECTURE) or info.get("architecture") or "")
