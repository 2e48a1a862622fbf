"""A node no longer answers. Its pods are lost or stay Terminating, and a StatefulSet does not replace them."""

import re

from quorate.diagnose.capacity import could_hold
from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.missing_daemons import missing_plugin
from quorate.diagnose.node_states import certificate_end, is_same_machine, reported_since, successor
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import condition
from quorate.kube.times import human_duration
from quorate.model.command import describe, get
from quorate.model.components import NETWORK_PLUGINS, pod_down_on
from quorate.model.events import instant
from quorate.model.fix import Delete, Fix, ObjectRef, Patch
from quorate.model.pod_state import PodState, marked_by_node_controller
from quorate.model.wording import verb

ID = "node-lost"
TITLE = "A node does not answer"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = (
    "start-silent",
    "taints-untolerated",
    "nodes-cordoned",
    "terminating-stuck",
    "grace-period-running",
    "not-ready",
    "volume-multi-attach",
    "volume-attach-failed",
    "volume-zone",
    "anti-affinity",
    "topology-spread",
    "insufficient-cpu",
    "insufficient-memory",
    "controller-backlogged",
    "progress-deadline",
    "unhealthy-surge",
    "node-selector-unmatched",
    "node-affinity-unmatched",
    "finalizer-stuck",
    "bootstrap-deadlock",
    "budget-blocks",
)

_NETWORK = lazy_regex(r"cni|network plugin|networkready|network not ready", re.I)


def detect(case: Case) -> Hypothesis | None:
    if case.kind == "Node":
        return _of_node(case)
    unreachable = case.unreachable_nodes
    affected = case.in_stage("lost") + [
        p for p in case.in_stage("creating", "terminating") if p.node in unreachable or _left(case, p)
    ]
    # The kubelet still reports them, but cannot probe or restart them.
    affected += [p for p in case.in_stage("unready") if p.node in unreachable]
    full_nodes = _turned_away(case, unreachable)
    if not affected and not full_nodes:
        return None
    nodes = sorted({p.node for p in affected}) or full_nodes
    assessment = Assessment()
    since = None
    for name in nodes:
        node = case.evidence.get("nodes", "", name)
        if node is None and name not in unreachable:
            message = "Ready is False although the kubelet last reported its containers as ready"
            assessment.supports(
                0.85, f"{affected[0].name}: {message}", f"{affected[0].label} status.conditions", affected[0].since
            )
            assessment.missing("the nodes were not read")
            continue
        if node is None:
            assessment.supports(0.9, f"node {name} does not exist", f"Node/{name}")
            continue
        ready = condition(node, "Ready") or {}
        at = instant(ready.get("lastTransitionTime"))
        since = at if since is None or (at is not None and at < since) else since
        assessment.supports(
            0.9 if ready.get("status") != "True" else 0.1,
            f"node {name} is not ready: {ready.get('status')}, {ready.get('reason') or ''} {ready.get('message') or ''}".strip(),
            f"Node/{name} condition Ready",
            at,
        )
    if affected:
        assessment.supports(
            0.5,
            f"{names(affected)} {'is' if len(affected) == 1 else 'are'} bound to it",
            f"{affected[0].label} spec.nodeName",
            affected[0].since,
        )
    else:
        assessment.contradicts(0.2, "none of its pods is bound to it: it is only missing as a place for new pods")
    terminating = [p for p in affected if p.stage == "terminating"]
    sentence = _sentence(
        case, nodes, affected, terminating, None if since is None else human_duration(case.now - since)
    )
    reported = _reported(case, nodes)
    if reported:
        return _not_ready(case, assessment, nodes, affected, reported)
    advice = _bring_back(case, nodes[0])
    gone = [n for n in nodes if case.evidence.get("nodes", "", n) is None] if case.evidence.was_read("nodes") else []
    if gone == nodes:
        sentence = sentence.replace("do not answer", "no longer exist").replace("does not answer", "no longer exists")
        advice = Fix(
            "Nothing, if the node was removed on purpose: the controller manager deletes its pods within a minute or two, and others take their "
            "place. If it should be there, see why its machine or its kubelet did not register",
            (get("nodes"), get("pods", A=True, o="wide", field_selector=f"spec.nodeName={nodes[0]}")),
        )
        if (case.template.get("spec") or {}).get("nodeName") in gone:
            return _bound_by_template(case, assessment, nodes[0])
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[*(f"Node/{n}" for n in nodes), *(p.label for p in affected)],
        since=since,
        advice=advice,
    )


def _bound_by_template(case: Case, assessment: Assessment, node: str) -> Hypothesis | None:
    """Say that all its pods are bound to a node that does not exist: no scheduler is asked, and new ones fare alike."""
    field = "spec.template.spec.nodeName"
    assessment.supports(0.6, f"{field} is {node}", f"{case.label} {field}")
    advice = Fix(
        f"Remove nodeName from the template of {case.label}: the scheduler then finds a node. To prefer a node, use nodeSelector or affinity",
        (Patch(case.ref, [{"op": "remove", "path": "/spec/template/spec/nodeName"}], "json"),),
        "its pods are replaced",
    )
    sentence = (
        f"the template of {case.label} binds its pods to node {node}, which does not exist, so no kubelet starts them"
    )
    return assessment.finding(
        ID, "Its pods are bound to a node that does not exist", sentence, objects=[case.label], advice=advice
    )


def _bring_back(case: Case, node: str) -> Fix:
    commands = (describe("node", node), get("pods", A=True, o="wide", field_selector=f"spec.nodeName={node}"))
    if new := successor(case.evidence, node):
        # An address alone proves nothing: a machine that is only disconnected may have lost it to another one.
        is_same = is_same_machine(case.evidence, node, new)
        return Fix(
            f"Delete the object of the old node: its machine was set up again as {new}. Its pods and volumes are then freed, and the "
            "network plugin gives the address to the new node"
            if is_same
            else f"{new} has its address. Let whoever runs the machines see that the old one is gone or powered off. Only then delete the "
            "object of the old node: its pods and volumes are then freed, and the network plugin gives the address to the new node",
            (Delete(ObjectRef("Node", "", node)),) if is_same else (describe("node", node, new),),
            f"{node} must not run any more: pods that it still runs would get a second instance, which writes to the same volumes",
        )
    return Fix(
        "Bring the node back: its pods then continue or are removed. Only if whoever runs the machines has seen that it is powered "
        "off, give it the taint node.kubernetes.io/out-of-service=nodeshutdown:NoExecute: Kubernetes then deletes its pods and "
        "detaches their volumes",
        commands,
        "a node that is only disconnected still runs its pods and writes to their volumes: after the taint or a forced "
        "deletion two pods of one name may run, and data may be lost",
    )


def _reported(case: Case, nodes: list[str]) -> str:
    """Return why the nodes are not ready if their kubelets say so themselves; "" if one has stopped reporting."""
    found = [condition(n, "Ready") or {} for name in nodes if (n := case.evidence.get("nodes", "", name)) is not None]
    messages = [str(c.get("message") or c.get("reason") or "") for c in found if c.get("status") == "False"]
    return messages[0] if messages and len(messages) == len(nodes) else ""


def _not_ready(
    case: Case, assessment: Assessment, nodes: list[str], affected: list[PodState], message: str
) -> Hypothesis | None:
    """The kubelet answers, so the node must not be treated as powered off. Mostly its network plugin does not run."""
    is_network = bool(_NETWORK.search(message))
    plugin = pod_down_on(case.evidence, nodes[0], NETWORK_PLUGINS) if is_network else None
    missing = missing_plugin(case.evidence, nodes[0], NETWORK_PLUGINS) if is_network else None
    what = "its network plugin" if is_network else "what the kubelet names"
    advice = Fix(
        f"Bring {what} back on {nodes[0]}: the node then becomes ready by itself",
        (describe("node", nodes[0]), get("pods", A=True, o="wide", field_selector=f"spec.nodeName={nodes[0]}")),
    )
    pods = f": {names(affected)} {'is' if len(affected) == 1 else 'are'} there" if affected else ""
    sentence = f"node {', '.join(nodes)} is not ready, as its kubelet reports{pods}: {message}"
    objects = [*(f"Node/{n}" for n in nodes), *(p.label for p in affected)]
    if missing is not None:
        assessment.supports(0.6, missing.text, missing.where)
        sentence, advice, objects = f"{sentence}. {missing.text}", missing.advice, [*objects, missing.label]
    return assessment.finding(ID, "A node is not ready", sentence, objects=objects, advice=advice, suspect=plugin)


def _left(case: Case, pod: PodState) -> bool:
    """Whether the node controller marked the pod as not ready and then deleted it. Used when the node was not read."""
    if pod.node in case.ready_nodes or pod.stage != "terminating" or not marked_by_node_controller(pod.pod):
        return False
    return (condition(pod.pod, "DisruptionTarget") or {}).get("reason") == "DeletionByTaintManager"


def _turned_away(case: Case, unreachable: frozenset[str]) -> list[str]:
    """Return the unreachable nodes that would have had room for a pod which is unschedulable because of taints,
    unschedulable nodes or volumes.
    """
    waiting = [
        p
        for p in case.in_stage("unscheduled")
        if "taint" in p.message or "unschedulable" in p.message or "volume" in p.message
    ]
    nodes = {n: node for n in unreachable if (node := case.evidence.get("nodes", "", n)) is not None}
    return sorted(n for n, node in nodes.items() if any(could_hold(node, p.pod) for p in waiting))


def _sentence(
    case: Case, nodes: list[str], affected: list[PodState], terminating: list[PodState], age: str | None
) -> str:
    text = f"node {', '.join(nodes)} {'does' if len(nodes) == 1 else 'do'} not answer" + (
        f" (for {age})" if age else ""
    )
    if terminating and case.kind == "StatefulSet":
        return (
            f"{text}: {names(terminating)} {verb(terminating, 'stays')} Terminating, and a StatefulSet creates no second pod of a name while "
            "the first may still run"
        )
    if affected:
        return f"{text}, and {names(affected)} {'is' if len(affected) == 1 else 'are'} there"
    return f"{text}, and {names(case.in_stage('unscheduled'))} cannot run elsewhere"


def _of_node(case: Case) -> Hypothesis | None:
    """Assess a node of which no pods were seen, by what its kubelet says."""
    ready = condition(case.obj, "Ready") or {}
    if not ready or ready.get("status") == "True":
        return None
    message = str(ready.get("message") or "")
    meaning = meaning_of(case.evidence, message)
    why = f": {meaning.text}" if meaning is not None else ""
    assessment = Assessment().supports(
        0.9,
        f"Ready is {ready.get('status')} {message}".strip(),
        f"{case.label} condition Ready",
        instant(ready.get("lastTransitionTime")),
    )
    commands = (describe("node", case.name), get("pods", A=True, o="wide", field_selector=f"spec.nodeName={case.name}"))
    advice = Fix(
        meaning.advice
        if meaning is not None and meaning.advice
        else "Look whether the machine runs, and what its kubelet logs: journalctl -u kubelet",
        commands,
    )
    title = "A node is not ready" if ready.get("status") == "False" else TITLE
    sentence = f"node {case.name} is not ready{why}{f': {message}' if message else ''}"
    if ready.get("status") == "Unknown" and meaning is None:
        advice = _bring_back(case, case.name)
        if new := successor(case.evidence, case.name):
            sentence = f"node {case.name} does not answer, and its address now belongs to {new}: {message}"
            where = f"Node/{new} status.addresses"
            assessment.supports(0.5, f"{new} has the same address and is ready", where)
        elif ended := certificate_end(case.obj):
            sentence = f"node {case.name} does not answer: {ended}. Its certificate has probably expired"
            assessment.supports(0.3, ended, f"Node/{case.name} status.conditions")
            advice = Fix(
                "Look at the log of its kubelet, and renew its certificate: k3s and RKE2 do so when their service is restarted on that node; with kubeadm "
                "the kubelet renews it itself (rotateCertificates), or the node joins again",
                (describe("node", case.name),),
            )
        elif beside := reported_since(case.obj):
            sentence = f"the kubelet of node {case.name} no longer reports, while {beside} on the same machine does: the machine runs, its kubelet hangs or has stopped"
            assessment.supports(0.3, f"{beside} was reported later than Ready", f"Node/{case.name} status.conditions")
            advice = Fix(
                "On the node see what the kubelet and the container runtime log (journalctl -u kubelet -u containerd), then restart the one that hangs: systemctl restart kubelet. "
                "Running containers go on meanwhile",
                commands,
            )
    return assessment.finding(ID, title, sentence, objects=[case.label], advice=advice)
