"""A node runs short of memory or disk and evicts pods."""

from quorate.diagnose.capacity import format_quantity
from quorate.diagnose.case import Case, names
from quorate.diagnose.consumption import Consumer, largest_consumer
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.kube.clock import HOUR
from quorate.kube.pod import condition
from quorate.model.command import describe, get
from quorate.model.fix import Fix, ObjectRef
from quorate.model.pod_state import PodState

ID = "evicted"
TITLE = "A node evicts pods because it runs short of resources"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = (
    "crash-application",
    "crash-out-of-memory",
    "not-ready",
    "taints-untolerated",
    "progress-deadline",
    "controller-backlogged",
)

SHORT = {"MemoryPressure": "memory", "DiskPressure": "disk space", "PIDPressure": "process ids"}
PRESSURES = tuple(SHORT)


def detect(case: Case) -> Hypothesis | None:
    evicted = [p for p in case.in_stage("failed") if p.reason == "Evicted"]
    events = [t for p in case.pods for t in case.events_of(p.pod, "Evicted") if case.now - t.last < HOUR]
    if not evicted and not events:
        return None
    pressures, assessment = _pressed(case), Assessment()
    if evicted:
        assessment.supports(
            0.85,
            f"{names(evicted)}: {evicted[0].message or 'Evicted'}",
            f"{evicted[0].label} status.reason",
            evicted[0].since,
        )
    if events:
        assessment.supports(0.6, events[-1].message, f"event on {events[-1].regarding}", events[-1].first)
    if pressures:
        assessment.supports(
            0.5, f"node {pressures[0][0]} has {pressures[0][1]}", f"Node/{pressures[0][0]} status.conditions"
        )
    is_missed = case.ready < case.desired or (bool(evicted) and (bool(pressures) or case.kind == "Pod"))
    severity: Severity = "problem" if is_missed else "notice"
    nodes = sorted({p.node for p in evicted if p.node}) or [n for n, _ in pressures]
    eater = next((e for n in nodes if (e := largest_consumer(case.evidence, n)) is not None), None)
    if eater is not None:
        return _eaten(case, assessment, eater, evicted, nodes, severity)
    short = f"the node ran short of {SHORT[pressures[0][1]] if pressures else 'resources'}"
    message = (evicted[0].message if evicted else "") or (events[-1].message if events else "")
    sentence = (
        f"{names(evicted) or events[-1].name} {'were' if len(evicted) > 1 else 'was'} evicted from "
        f"{', '.join(nodes) or 'its node'}: {message or short}"
    )
    is_disk = "ephemeral-storage" in sentence or any(kind == "DiskPressure" for _, kind in pressures)
    advice = Fix(
        "Find what fills the disk of the node (df -h there: images, logs, emptyDir volumes), and free it or give the node a larger one. The kubelet "
        "evicts before it is full: by default when less than 10 % are free, or 15 % where the images are"
        if is_disk
        else "Set the request for memory to what the pod really uses: pods above their requests are evicted first. Or find what fills the node",
        (describe("node", nodes[0]),) if nodes else (),
    )
    # Of several workloads that it concerns, the node is what they share.
    objects = [
        *([p.label for p in evicted] or [case.label]),
        *(f"Node/{n}" for n in dict.fromkeys(n for n, _ in pressures)),
    ]
    return assessment.finding(ID, TITLE, sentence, objects=objects, severity=severity, advice=advice)


def _eaten(
    case: Case, assessment: Assessment, eater: Consumer, evicted: list[PodState], nodes: list[str], severity: Severity
) -> Hypothesis | None:
    """Blame the workload that used up the node, not those that had to leave with it."""
    meta, node = eater.workload["metadata"], ", ".join(nodes)
    used = f"{format_quantity('memory', eater.used)} of {eater.resource} more than it requests"
    assessment.supports(
        0.6, f"container {eater.container} of {eater.label} used {used}", f"{eater.label} in {meta.get('namespace')}"
    )
    spec = ((eater.workload["spec"].get("template") or {}).get("spec")) or eater.workload["spec"]
    folders = [
        v["name"] for v in spec.get("volumes") or () if "emptyDir" in v and not (v["emptyDir"] or {}).get("sizeLimit")
    ]
    disk = eater.resource == "ephemeral-storage"
    limit = "an ephemeral-storage request and limit" if disk else "a memory request near to what it needs, and a limit"
    where = f"; its emptyDir {', '.join(folders)} has no sizeLimit" if disk and folders else ""
    advice = Fix(
        f"Give container {eater.container} of {eater.label} {limit}{where and ', and its emptyDir a sizeLimit'}, and see why it uses so much",
        (describe("node", nodes[0]), get(eater.label.lower(), n=meta.get("namespace"), o="yaml")),
        "with a limit, its own pods end when they reach it, and no longer its neighbours",
    )
    if meta["uid"] == case.obj["metadata"]["uid"]:
        title = "It uses up its node, which evicts pods"
        sentence = f"{eater.label} uses up the {eater.resource} of {node}: {used}{where}. The node evicts it and its neighbours"
        return assessment.finding(ID, title, sentence, objects=[eater.label], severity=severity, advice=advice)
    sentence = f"{names(evicted) or case.label} was evicted from {node}, as {eater.label} in {meta.get('namespace')} uses it up: {used}{where}"
    by = ObjectRef(eater.workload["kind"], meta.get("namespace", ""), meta["name"])
    objects = [eater.label, *([p.label for p in evicted] or [case.label])]
    return assessment.finding(ID, TITLE, sentence, objects=objects, severity=severity, advice=advice, suspect=by)


def _pressed(case: Case) -> list[tuple[str, str]]:
    own_nodes = {p.node for p in case.pods}
    if own_nodes == {""} and len(nodes := case.evidence.list("nodes")) == 1:
        own_nodes = {nodes[0]["metadata"]["name"]}  # a table of pods does not tell where they were
    out = []
    for node in case.evidence.list("nodes"):
        if node["metadata"]["name"] in own_nodes:
            out += [
                (node["metadata"]["name"], kind)
                for kind in PRESSURES
                if (condition(node, kind) or {}).get("status") == "True"
            ]
    return out
