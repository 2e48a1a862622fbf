"""No node has the labels that the pod's nodeSelector requires."""

import re

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.placement import selector_text
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.scheduling import UnschedulablePods, assess, find_unschedulable
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import controller_of
from quorate.kube.selectors import matches_selector
from quorate.kube.suggestions import nearest
from quorate.model.command import get, placeholder
from quorate.model.fix import Fix, ObjectRef, Step, patch_pod_spec, set_labels
from quorate.model.unseen import is_from_text

ID = "node-selector-unmatched"
TITLE = "No node matches the node selector"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "node-affinity-unmatched", "bootstrap-deadlock")

_KIND_INGRESS = lazy_regex(r"provider/kind/|\bkind\b.{0,200}\bingress-ready\b", re.S)
REASON = "didn't match Pod's node affinity/selector"

IDENTITIES = (
    "kubernetes.io/hostname",
    "topology.kubernetes.io/zone",
    "topology.kubernetes.io/region",
    "kubernetes.io/arch",
    "kubernetes.io/os",
)
"""Labels that say what a node is. To write another value does not make it so."""


def detect(case: Case) -> Hypothesis | None:
    blocked_pods = find_unschedulable(case, REASON)
    if blocked_pods is None:
        return None
    pod = blocked_pods.pods[0]
    selector = pod.pod["spec"].get("nodeSelector") or {}
    if not selector or (is_from_text(pod.pod) and all(k.endswith("/os") and v == "linux" for k, v in selector.items())):
        return _unread(case, blocked_pods)
    assessment, labels = assess(case, blocked_pods, REASON), selector_text(pod.pod)
    nodes = case.evidence.list("nodes")
    fitting = [n for n in nodes if matches_selector(pod.pod, n)]
    if nodes and not fitting:
        assessment.supports(0.7, f"none of {len(nodes)} nodes has {labels}", f"{pod.label} spec.nodeSelector")
    elif fitting:
        assessment.contradicts(0.6, f"{fitting[0]['metadata']['name']} has {labels}: it is rejected for another reason")
    else:
        assessment.missing("the nodes were not read")
    sentence = (
        f"{names(blocked_pods.pods)} cannot be scheduled: {'no' if not fitting else 'hardly any'} node has the "
        f"label(s) {labels}"
    )
    wanted = pod.pod["spec"]["nodeSelector"]
    known = [n["metadata"].get("labels") or {} for n in nodes]
    key, value = next(
        ((k, v) for k, v in wanted.items() if not any(n.get(k) == v for n in known)), next(iter(wanted.items()))
    )
    similar = nearest(value, {n[key] for n in known if key in n}, 1)
    if key in IDENTITIES:
        summary, command = (
            f"There is no node with {key}={value}: correct the nodeSelector, or take it out",
            _select(case, key, None),
        )
    elif similar:
        sentence += f"; there are nodes with {key}={similar[0]}"
        summary, command = (f"Correct {key} in the nodeSelector: {similar[0]} exists", _select(case, key, similar[0]))
    else:
        summary, command = (
            f"Label a node with {labels}, or correct the nodeSelector",
            set_labels(ObjectRef("Node", "", placeholder("node")), {key: value}),
        )
    advice = advice_with_rollback(case, summary, get("nodes", show_labels=True), command)
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in blocked_pods.pods], advice=advice)


def _unread(case: Case, blocked_pods: UnschedulablePods) -> Hypothesis | None:
    """Return what the scheduler says, if the spec of the pods was not read and so the labels are not known."""
    pod = blocked_pods.pods[0]
    is_described = any(c.get("image") for c in pod.pod["spec"].get("containers") or ())
    if pod.pod["spec"].get("affinity") or (is_described and not is_from_text(pod.pod)):
        return None
    # A DaemonSet binds each pod to its node by an affinity, so all other nodes are counted.
    is_daemon = (controller_of(pod.pod) or {}).get("kind") == "DaemonSet"
    if is_described and (is_daemon or blocked_pods.failure.count(REASON) < _nodes_for_pods(blocked_pods)):
        return None
    assessment = assess(case, blocked_pods, REASON)
    unread = "kubectl describe prints no affinity" if is_described else "the spec of the pod was not read"
    assessment.missing(f"{unread}, so the labels that it asks for are not known")
    summary = "Compare the labels that it asks for (nodeSelector, or a required node affinity) with those of the nodes. Label a node, or correct the pod template"
    commands: tuple[Step, ...] = (
        get("pod", pod.name, n=case.namespace, o="jsonpath={.spec.nodeSelector}{.spec.affinity}"),
        get("nodes", show_labels=True),
    )
    if _KIND_INGRESS.search(case.evidence.text):
        summary = "The manifest of ingress-nginx for kind asks for a node with ingress-ready=true: create the cluster with that label, or label a node"
        commands = (
            get("nodes", show_labels=True),
            set_labels(ObjectRef("Node", "", placeholder("node")), {"ingress-ready": "true"}),
        )
    share = "no node has" if blocked_pods.share >= 1 else "of the nodes with room none has"
    field = "node affinity" if is_described else "nodeSelector or node affinity"
    sentence = f"{names(blocked_pods.pods)} cannot be scheduled: {share} the labels that its {field} asks for"
    objects = [p.label for p in blocked_pods.pods]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=Fix(summary, commands))


def _nodes_for_pods(blocked_pods: UnschedulablePods) -> int:
    """Return how many nodes neither a taint nor a cordon closes, and at least most of all: else what closes them may be the cause."""
    failure = blocked_pods.failure
    return max(failure.total - failure.count("taint", "were unschedulable"), failure.total // 2 + 1)


def _select(case: Case, key: str, value: str | None) -> Step:
    """Return the command that gives the nodeSelector another value, or takes it out; pods without a template cannot be changed so."""
    if case.kind not in ROLLED_OUT:
        return get(case.resource, n=case.namespace, o="yaml")
    return patch_pod_spec(case.ref, nodeSelector={key: value})
