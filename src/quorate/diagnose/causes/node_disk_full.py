"""The disk of a node is full, so that no image can be unpacked there."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.images import assess, failing_pulls, pull_error
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import condition
from quorate.model.command import describe, get
from quorate.model.events import instant
from quorate.model.fix import Fix

ID = "node-disk-full"
TITLE = "The disk of the node is full"
NEEDS = ("pods", "events", "nodes")
EXPLAINS = (
    "image-not-found",
    "progress-deadline",
    "unhealthy-surge",
    "not-ready",
    "evicted",
    "bootstrap-deadlock",
    "config-error",
    "sandbox-failed",
    "start-silent",
)

_FULL = lazy_regex(r"/var/(?:lib|log)/\S+: no space left on device")
"""Without a path on the disk these words also tell of used-up cgroups, keyrings or watches."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind == "Node":
        return _of_node(case)
    for pull in failing_pulls(case):
        if pull_error(case, pull) != "disk-full":
            continue
        assessment, nodes = assess(pull, 0.94), sorted({p.node for p in pull.pods})
        node = case.evidence.get("nodes", "", nodes[0]) or {}
        if (condition(node, "DiskPressure") or {}).get("status") == "True":
            assessment.supports(0.3, f"{nodes[0]} has DiskPressure", f"Node/{nodes[0]} status.conditions")
        sentence = f"{names(pull.pods)} cannot start: the disk of {', '.join(nodes) or 'its node'} is full, so image {pull.image} cannot be unpacked"
        advice = _advice(nodes[0])
        objects = [*(p.label for p in pull.pods), *(f"Node/{n}" for n in nodes)]
        return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)
    return _at_creation(case)


def _at_creation(case: Case) -> Hypothesis | None:
    """Find it where the image is there, and the runtime has no room for the files of the sandbox or the container."""
    for pod in case.in_stage("creating", "config"):
        events = case.events_of(pod.pod, "Failed", "FailedCreatePodSandBox")[-1:]
        message = next((m for m in (pod.message, *(e.message for e in events)) if _FULL.search(m)), "")
        if message:
            assessment = Assessment().supports(0.93, message, pod.status_path, pod.since)
            sentence = f"{pod.name} cannot start: the disk of {pod.node or 'its node'} is full: {message}"
            objects = [*([f"Node/{pod.node}"] if pod.node else []), pod.label]
            return assessment.finding(ID, TITLE, sentence, objects=objects, advice=_advice(pod.node))
    return None


def _advice(node: str) -> Fix:
    return Fix(
        f"Free the disk of {node or 'its node'}: unused images (crictl rmi --prune on the node) and old logs, or give it a larger one",
        (describe("node", node), get(raw=f"/api/v1/nodes/{node}/proxy/stats/summary")),
    )


def _of_node(case: Case) -> Hypothesis | None:
    """Assess a node of which no pods were seen."""
    pressure = condition(case.obj, "DiskPressure") or {}
    if pressure.get("status") != "True":
        return None
    assessment = Assessment().supports(
        0.9, "DiskPressure is True", f"{case.label} status.conditions", instant(pressure.get("lastTransitionTime"))
    )
    advice = Fix(
        f"Free the disk of node {case.name}: unused images (crictl rmi --prune on the node) and old logs, or give it a larger one",
        (describe("node", case.name), get(raw=f"/api/v1/nodes/{case.name}/proxy/stats/summary")),
    )
    sentence = f"the disk of node {case.name} is nearly full: its kubelet evicts pods and takes no new ones"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
