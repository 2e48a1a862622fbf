"""The pod's volume is pinned to a zone or node where the pod cannot run."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.placement import lost_node, volume_affinity_text, volume_nodes, volumes_of
from quorate.diagnose.scheduling import AFTER_VOLUMES, assess, find_unschedulable, node_names
from quorate.kube import Obj
from quorate.kube.selectors import matches_affinity, matches_selector
from quorate.model.command import describe, get
from quorate.model.fix import Fix

ID = "volume-zone"
TITLE = "The volume is in a place where the pod cannot run"
NEEDS = ("pods", "nodes", "persistentvolumes", "persistentvolumeclaims", "events")
EXPLAINS = ("progress-deadline", "bootstrap-deadlock")

REASONS = (
    "didn't match PersistentVolume's node affinity",
    "had volume node affinity conflict",
    "had no available volume zone",
)


def detect(case: Case) -> Hypothesis | None:
    blocked_pods = find_unschedulable(case, *REASONS)
    if blocked_pods is None:
        return None
    pod = blocked_pods.pods[0]
    assessment = assess(case, blocked_pods, *REASONS)
    pinned = next((v for v in volumes_of(case, pod.pod) if volume_affinity_text(v)), None)
    if pinned is None:
        assessment.missing("the volumes were not read, so their location is not known")
        if blocked_pods.failure.count(*AFTER_VOLUMES):
            assessment.contradicts(0.5, "the scheduler names another reason for nodes on which its volume is")
        sentence = f"{names(blocked_pods.pods)} cannot be scheduled: its volume is not where the pod may run"
        return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in blocked_pods.pods], advice=_ADVICE)
    volume, place, nodes = pinned["metadata"]["name"], volume_affinity_text(pinned), volume_nodes(case, pinned)
    claim = (pinned["spec"].get("claimRef") or {}).get("name")
    detail = f"claim {claim} is on volume {volume}, which needs {place}"
    assessment.supports(0.5, detail, f"PersistentVolume/{volume} spec.nodeAffinity")
    lost = lost_node(case, pinned)
    advice = _ADVICE
    if lost:
        where = f"node {lost} does not exist any more"
        assessment.supports(0.7, where, f"Node/{lost}")
        advice = Fix(
            f"Bring {lost} back under the same name: its disk has the data. Only if it is lost for good, restore the data from "
            "the peers or a backup into a new claim",
            (describe("pv", volume), get("nodes")),
            "a new claim starts empty: keep the old one while the disk may come back",
        )
    elif not nodes and (key := _label_of_no_node(case, pinned)):
        where = f"no node has the label {key} at all"
        assessment.supports(0.5, where, "Node labels")
        driver = (pinned["spec"].get("csi") or {}).get("driver")
        summary = (
            f"Get the node plugin of {driver} to run on the nodes: it sets this label. If it does not, "
            if driver
            else "Find out what set this label before; else "
        )
        advice = Fix(
            f"{summary}label the nodes that can reach the volume",
            (get("nodes", L=key), get("csinodes")),
            "a volume cannot move between zones",
        )
    elif not nodes and case.evidence.list("nodes"):
        where = "no node is there"
        assessment.supports(0.7, where, "Node labels")
    elif not nodes:
        where = "the pod cannot run there"
        assessment.missing("the nodes were not read, so it is not known what keeps the pod from that place")
    else:
        where = f"only {node_names(nodes)} {'is' if len(nodes) == 1 else 'are'} there"
        if nodes and not any(matches_selector(pod.pod, n) and matches_affinity(pod.pod, n) for n in nodes):
            where += ", which the pod's own node selector or affinity excludes"
            advice = Fix(
                f"Let its nodeSelector and affinity allow {node_names(nodes)} again: its data is there",
                (get("nodes", nodes[0]["metadata"]["name"], show_labels=True),),
                "elsewhere it would need a new claim, and its data from the peers or a backup",
            )
    sentence = f"{names(blocked_pods.pods)} cannot be scheduled: {detail}, and {where}"
    objects = [*(p.label for p in blocked_pods.pods), f"PersistentVolume/{volume}"]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)


def _label_of_no_node(case: Case, volume: Obj) -> str:
    """Return a label that the volume needs and that no node has, with whatever value; "" if there is none, or no labels were read."""
    labels = {key for node in case.evidence.list("nodes") for key in node["metadata"].get("labels") or ()}
    terms = volume["spec"]["nodeAffinity"].get("required", {}).get("nodeSelectorTerms") or ()
    keys = (e["key"] for term in terms for e in term.get("matchExpressions") or () if e.get("operator") == "In")
    return next((str(key) for key in keys if key not in labels), "") if labels else ""


_ADVICE = Fix(
    "Add a node where the volume is. With a new volume elsewhere you have to restore the data from the peers or a backup",
    (
        get("pv", o="custom-columns=NAME:.metadata.name,CLAIM:.spec.claimRef.name,WHERE:.spec.nodeAffinity"),
        get("nodes", L="topology.kubernetes.io/zone"),
    ),
    "a volume cannot move between zones; cluster autoscalers do not always add a node in the right one",
)
