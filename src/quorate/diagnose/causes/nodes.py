"""Causes on the node of a pod."""

import re

from quorate.diagnose.advice.steps import show_pods_on
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import SCHEDULING, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.logs.problems import LoggedProblem, logged
from quorate.diagnose.nodes.daemons import missing_plugin
from quorate.diagnose.nodes.states import (
    ClockError,
    Consumer,
    certificate_end,
    clock_error,
    could_hold,
    format_quantity,
    is_same_machine,
    largest_consumer,
    reported_since,
    successor,
)
from quorate.diagnose.pods.images import failing_pulls, pull_error
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, Instant
from quorate.kube.objects import conditions_of, has_condition, name_of, uid_of
from quorate.kube.pod import condition
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import describe, get, kubectl, placeholder
from quorate.model.components import NETWORK_PLUGINS, pod_down_on
from quorate.model.events import created_at, instant, transition_at
from quorate.model.fix import Delete, Fix, ObjectRef, Step, cordon, patch_pod_spec, remove_field, set_resources
from quorate.model.pod_state import PodState, marked_by_node_controller
from quorate.model.wording import plural, verb

_FULL = lazy_regex(r"/var/(?:lib|log)/\S+: no space left on device")
"""Without a path on the disk these words also tell of used-up cgroups, keyrings or watches."""


@cause("The node's disk is full", "start", "origin", needs=("pods", "events", "nodes"))
def node_disk_full(case: Case) -> Hypothesis | None:
    """The disk of a node is full, so that no image can be unpacked there."""
    if case.kind == "Node":
        return _of_node(case)
    for pull in failing_pulls(case):
        if pull_error(case, pull) != "disk-full":
            continue
        assessment, nodes = pull.assess(0.94), sorted({p.node for p in pull.pods})
        node = case.node_named(nodes[0]) or {}
        if has_condition(node, "DiskPressure"):
            assessment.notes(f"{nodes[0]} has DiskPressure", f"Node/{nodes[0]} status.conditions")
        sentence = f"{names(pull.pods)} cannot start: the disk of {', '.join(nodes) or 'its node'} is full, so image {pull.image} cannot be unpacked"
        advice = _advice(nodes[0])
        return assessment.finding(sentence, advice, [*pull.pods, *(f"Node/{n}" for n in nodes)])
    return _at_creation(case)


def _at_creation(case: Case) -> Hypothesis | None:
    """Find it where the image is there, and the runtime has no room for the files of the sandbox or the container."""
    for pod in case.in_stage("creating", "config"):
        events = case.events_of(pod.pod, "Failed", "FailedCreatePodSandBox")[-1:]
        message = next((m for m in (pod.message, *(e.message for e in events)) if _FULL.search(m)), "")
        if message:
            assessment = Assessment().proves(message, pod.status_path, pod.since)
            sentence = f"{pod.name} cannot start: the disk of {pod.node or 'its node'} is full: {message}"
            return assessment.finding(sentence, _advice(pod.node), [*([f"Node/{pod.node}"] if pod.node else []), pod])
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
    assessment = Assessment().proves("DiskPressure is True", f"{case.label} status.conditions", transition_at(pressure))
    advice = Fix(
        f"Free the disk of node {case.name}: unused images (crictl rmi --prune on the node) and old logs, or give it a larger one",
        (describe("node", case.name), get(raw=f"/api/v1/nodes/{case.name}/proxy/stats/summary")),
    )
    sentence = f"the disk of node {case.name} is nearly full: its kubelet evicts pods and takes no new ones"
    return assessment.finding(sentence, advice)


STANDARD = ("Ready", "MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable")
"""Conditions that the kubelet and the network plugin write. Others come from detectors of problems."""
_PLANNED = lazy_regex(r"Scheduled|Maintenance|Upgrad|Updat|Drain", re.I)
_FAULTS = lazy_regex(
    r"conntrack|table full|dropping packet|read-?only|I/O error|deadlock|hung|blocked for more than|corrupt|machine check|hardware error|"
    r"link is down|NIC|neighbou?r table|\bMTU\b|xid",
    re.I,
)


@cause("A node reports a fault", "start", "origin", needs=SCHEDULING)
def node_faulty(case: Case) -> Hypothesis | None:
    """Pods fail on one node only, and that node reports a fault: of its kernel, its disk, its network, or its clock."""
    failing = case.in_stage("unready", "crashing", "creating", "init", "failed")
    nodes = {p.node for p in failing if p.node}
    # Where pods fail on all nodes, the fault is theirs.
    if len(nodes) != 1 or (case.in_stage("ready") and nodes & {p.node for p in case.in_stage("ready")}):
        return None
    name = next(iter(nodes))
    node = case.node_named(name)
    fault = _fault(case, node) if node is not None else None
    if fault is None:
        return None
    text, where, since = fault
    assessment = Assessment().proves(text, where, since)
    healthy = sorted({p.node for p in case.in_stage("ready") if p.node})
    if healthy:
        assessment.suggests(f"its pods on {', '.join(healthy[:3])} are well", f"{case.label} pods")
    sentence = f"{clause(failing, 'is')} not well on {name}, which reports: {text}"
    advice = Fix(
        f"Let whoever runs {name} correct this. Until then, cordon it, and let its pods start elsewhere",
        (describe("node", name), cordon(name)),
        "the other nodes need room for its pods",
    )
    return assessment.finding(sentence, advice, [f"Node/{name}", *failing])


def _fault(case: Case, node: Obj) -> tuple[str, str, Instant | None] | None:
    """Return what a detector of problems or the kernel says about the node, where, and since when."""
    label = f"Node/{name_of(node)}"
    for entry in conditions_of(node):
        kind, state = str(entry.get("type")), entry.get("status")
        if kind in STANDARD or _PLANNED.search(kind):
            continue
        if state == ("False" if kind.endswith(("Ready", "Healthy")) else "True"):
            text = f"{kind} is {state}: {entry.get('message') or entry.get('reason')}"
            return text, f"{label} status.conditions", None
    events = case.evidence.events_named("Node", "", name_of(node))
    found = [e for e in events if e.warning and case.now - e.last < HOUR and _FAULTS.search(f"{e.reason} {e.message}")]
    return (f"{found[-1].reason}: {found[-1].message}", f"event on {label}", found[-1].first) if found else None


_NETWORK = lazy_regex(r"cni|network plugin|networkready|network not ready", re.I)


@cause("A node is unreachable", "creation", "origin", needs=SCHEDULING)
def node_lost(case: Case) -> Hypothesis | None:
    """A node no longer answers. Its pods are lost or stay Terminating, and a StatefulSet does not replace them."""
    if case.kind == "Node":
        return _node_lost_of_node(case)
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
        node = case.node_named(name)
        if node is None and name not in unreachable:
            message = "Ready is False although the kubelet last reported its containers as ready"
            assessment.proves(
                f"{affected[0].name}: {message}", f"{affected[0].label} status.conditions", affected[0].since
            )
            assessment.missing("the nodes were not read")
            continue
        if node is None:
            assessment.proves(f"node {name} does not exist", f"Node/{name}")
            continue
        ready = condition(node, "Ready") or {}
        at = transition_at(ready)
        since = at if since is None or (at is not None and at < since) else since
        assessment.supports(
            0.9 if ready.get("status") != "True" else 0.1,
            f"node {name} is not ready: {ready.get('status')}, {ready.get('reason') or ''} {ready.get('message') or ''}".strip(),
            f"Node/{name} condition Ready",
            at,
        )
    if affected:
        assessment.suggests(
            f"{clause(affected, 'is')} bound to it", f"{affected[0].label} spec.nodeName", affected[0].since
        )
    else:
        assessment.contradicts("none of its pods is bound to it: it is only missing as a place for new pods")
    terminating = [p for p in affected if p.stage == "terminating"]
    sentence = _sentence(case, nodes, affected, terminating, None if since is None else case.age(since))
    reported = _reported(case, nodes)
    if reported:
        return _not_ready(case, assessment, nodes, affected, reported)
    advice = _bring_back(case, nodes[0])
    gone = [n for n in nodes if case.node_named(n) is None] if case.evidence.was_read("nodes") else []
    if gone == nodes:
        sentence = sentence.replace("do not answer", "no longer exist").replace("does not answer", "no longer exists")
        advice = Fix(
            "Nothing, if the node was removed on purpose: the controller manager deletes its pods within a minute or two, and others take their "
            "place. If it should be there, see why its machine or its kubelet did not register",
            (get("nodes"), show_pods_on(nodes[0])),
        )
        if case.pod_spec.get("nodeName") in gone:
            return _bound_by_template(case, assessment, nodes[0])
    return assessment.finding(sentence, advice, [*(f"Node/{n}" for n in nodes), *affected], since=since)


def _bound_by_template(case: Case, assessment: Assessment, node: str) -> Hypothesis | None:
    """Say that all its pods are bound to a node that does not exist: no scheduler is asked, and new ones fare alike."""
    field = "spec.template.spec.nodeName"
    assessment.suggests(f"{field} is {node}", f"{case.label} {field}")
    advice = Fix(
        f"Remove nodeName from the template of {case.label}: the scheduler then finds a node. To prefer a node, use nodeSelector or affinity",
        (remove_field(case.ref, "/spec/template/spec/nodeName"),),
        "its pods are replaced",
    )
    sentence = (
        f"the template of {case.label} binds its pods to node {node}, which does not exist, so no kubelet starts them"
    )
    return assessment.finding(sentence, advice, title="Its pods are bound to a node that does not exist")


def _bring_back(case: Case, node: str) -> Fix:
    commands = (describe("node", node), show_pods_on(node))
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
    found = [condition(n, "Ready") or {} for name in nodes if (n := case.node_named(name)) is not None]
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
        (describe("node", nodes[0]), show_pods_on(nodes[0])),
    )
    pods = f": {clause(affected, 'is')} there" if affected else ""
    sentence = f"node {', '.join(nodes)} is not ready, as its kubelet reports{pods}: {message}"
    objects = [*(f"Node/{n}" for n in nodes), *(p.label for p in affected)]
    if missing is not None:
        assessment.suggests(missing.text, missing.where)
        sentence, advice, objects = f"{sentence}. {missing.text}", missing.advice, [*objects, missing.label]
    return assessment.finding(sentence, advice, objects, title="A node is not ready", suspect=plugin)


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
    nodes = {n: node for n in unreachable if (node := case.node_named(n)) is not None}
    return sorted(n for n, node in nodes.items() if any(could_hold(node, p.pod) for p in waiting))


def _sentence(
    case: Case, nodes: list[str], affected: list[PodState], terminating: list[PodState], age: str | None
) -> str:
    text = f"node {', '.join(nodes)} {verb(nodes, 'does')} not answer" + (f" (for {age})" if age else "")
    if terminating and case.kind == "StatefulSet":
        return (
            f"{text}: {clause(terminating, 'stays')} Terminating, and a StatefulSet creates no second pod of a name while "
            "the first may still run"
        )
    if affected:
        return f"{text}, and {clause(affected, 'is')} there"
    return f"{text}, and {names(case.in_stage('unscheduled'))} cannot run elsewhere"


def _node_lost_of_node(case: Case) -> Hypothesis | None:
    """Assess a node of which no pods were seen, by what its kubelet says."""
    ready = condition(case.obj, "Ready") or {}
    if not ready or ready.get("status") == "True":
        return None
    message = str(ready.get("message") or "")
    meaning = case.meaning_of(message)
    why = f": {meaning.text}" if meaning is not None else ""
    assessment = Assessment().proves(
        f"Ready is {ready.get('status')} {message}".strip(), f"{case.label} condition Ready", transition_at(ready)
    )
    commands = (describe("node", case.name), show_pods_on(case.name))
    advice = Fix(
        meaning.advice
        if meaning is not None and meaning.advice
        else "Look whether the machine runs, and what its kubelet logs: journalctl -u kubelet",
        commands,
    )
    title = "A node is not ready" if ready.get("status") == "False" else ""
    sentence = f"node {case.name} is not ready{why}{f': {message}' if message else ''}"
    if ready.get("status") == "Unknown" and meaning is None:
        advice = _bring_back(case, case.name)
        if new := successor(case.evidence, case.name):
            sentence = f"node {case.name} does not answer, and its address now belongs to {new}: {message}"
            where = f"Node/{new} status.addresses"
            assessment.suggests(f"{new} has the same address and is ready", where)
        elif ended := certificate_end(case.obj):
            sentence = f"node {case.name} does not answer: {ended}. Its certificate has probably expired"
            assessment.notes(ended, f"Node/{case.name} status.conditions")
            advice = Fix(
                "Look at the log of its kubelet, and renew its certificate: k3s and RKE2 do so when their service is restarted on that node; with kubeadm "
                "the kubelet renews it itself (rotateCertificates), or the node joins again",
                (describe("node", case.name),),
            )
        elif beside := reported_since(case.obj):
            sentence = f"the kubelet of node {case.name} no longer reports, while {beside} on the same machine does: the machine runs, its kubelet hangs or has stopped"
            assessment.notes(f"{beside} was reported later than Ready", f"Node/{case.name} status.conditions")
            advice = Fix(
                "On the node see what the kubelet and the container runtime log (journalctl -u kubelet -u containerd), then restart the one that hangs: systemctl restart kubelet. "
                "Running containers go on meanwhile",
                commands,
            )
    return assessment.finding(sentence, advice, title=title)


SHORT = {"MemoryPressure": "memory", "DiskPressure": "disk space", "PIDPressure": "process ids"}
PRESSURES = tuple(SHORT)


@cause("Pods are evicted by node pressure", "start", needs=SCHEDULING)
def evicted(case: Case) -> Hypothesis | None:
    """A node runs short of memory or disk and evicts pods."""
    victims = [p for p in case.in_stage("failed") if p.reason == "Evicted"]
    events = [t for p in case.pods for t in case.events_of(p.pod, "Evicted") if case.now - t.last < HOUR]
    if not victims and not events:
        return None
    pressures, assessment = _pressed(case), Assessment()
    if victims:
        assessment.proves(
            f"{names(victims)}: {victims[0].message or 'Evicted'}",
            f"{victims[0].label} status.reason",
            victims[0].since,
        )
    if events:
        assessment.suggests(events[-1])
    if pressures:
        assessment.suggests(
            f"node {pressures[0][0]} has {pressures[0][1]}", f"Node/{pressures[0][0]} status.conditions"
        )
    is_missed = case.ready < case.desired or (bool(victims) and (bool(pressures) or case.kind == "Pod"))
    severity: Severity = "problem" if is_missed else "notice"
    nodes = sorted({p.node for p in victims if p.node}) or [n for n, _ in pressures]
    eater = next((e for n in nodes if (e := largest_consumer(case.evidence, n)) is not None), None)
    if eater is not None:
        return _eaten(case, assessment, eater, victims, nodes, severity)
    short = f"the node ran short of {SHORT[pressures[0][1]] if pressures else 'resources'}"
    message = (victims[0].message if victims else "") or (events[-1].message if events else "")
    sentence = (
        f"{names(victims) or events[-1].name} {'were' if len(victims) > 1 else 'was'} evicted from "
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
        *([p.label for p in victims] or [case.label]),
        *(f"Node/{n}" for n in dict.fromkeys(n for n, _ in pressures)),
    ]
    return assessment.finding(sentence, advice, objects, severity=severity)


def _eaten(
    case: Case, assessment: Assessment, eater: Consumer, evicted: list[PodState], nodes: list[str], severity: Severity
) -> Hypothesis | None:
    """Blame the workload that used up the node, not those that had to leave with it."""
    meta, node = eater.workload["metadata"], ", ".join(nodes)
    used = f"{format_quantity('memory', eater.used)} of {eater.resource} more than it requests"
    assessment.suggests(
        f"container {eater.container} of {eater.label} used {used}", f"{eater.label} in {meta.get('namespace')}"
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
    if meta["uid"] == uid_of(case.obj):
        title = "Its resource usage causes node-pressure evictions"
        sentence = f"{eater.label} uses up the {eater.resource} of {node}: {used}{where}. The node evicts it and its neighbours"
        return assessment.finding(sentence, advice, [eater], title=title, severity=severity)
    sentence = f"{names(evicted) or case.label} was evicted from {node}, as {eater.label} in {meta.get('namespace')} uses it up: {used}{where}"
    by = ObjectRef(eater.workload["kind"], meta.get("namespace", ""), meta["name"])
    return assessment.finding(
        sentence, advice, [eater, *([p.label for p in evicted] or [case.label])], severity=severity, suspect=by
    )


def _pressed(case: Case) -> list[tuple[str, str]]:
    own_nodes = {p.node for p in case.pods}
    if own_nodes == {""} and len(nodes := case.all_nodes) == 1:
        own_nodes = {name_of(nodes[0])}  # a table of pods does not tell where they were
    out = []
    for node in case.all_nodes:
        if name_of(node) in own_nodes:
            out += [(name_of(node), kind) for kind in PRESSURES if has_condition(node, kind)]
    return out


RISK = "new certificates or tokens do not help: the old ones are valid by the right time"
_TIMES = lazy_regex(r"current time (\S+) is (before|after) (\S+)")
_OF_TIME = lazy_regex(
    r"not yet valid|has expired|used before issued|before (?:it was )?issued|issued in the future|NotBefore|nbf|\biat\b",
    re.I,
)


@cause("Clock skew between machines", "start", "origin", needs=("pods", "nodes", "leases"))
def clock_skew(case: Case) -> Hypothesis | None:
    """A server refuses requests because the clocks of two machines differ."""
    return _of_logs(case) or _of_events(case)


def _of_logs(case: Case) -> Hypothesis | None:
    problem = logged(case, "clock") or logged(case, "certificate", "login-denied")
    if problem is None:
        return None
    nodes = sorted({p.node for p in problem.pods if p.node})
    wrong = next(((n, e) for n in nodes if (e := clock_error(case.evidence, n)) is not None), None)
    text = problem.text
    if problem.kind != "clock":
        wrong = (wrong or _by_message(case, problem)) if _OF_TIME.search(text) else None
        if wrong is None:
            return None
    assessment = problem.assess()
    sentence = f"{problem.state}: the clock of {', '.join(nodes)} differs from that of its server: {text}"
    risk = ""
    if wrong is not None:
        node, error = wrong
        sentence = f"{problem.state}: the clock of {node} {error.text}: {text}"
        assessment.proves(f"the clock of {node} {error.text}", error.where)
        nodes, risk = [node], RISK
    return assessment.finding(sentence, _synchronise(nodes, risk), [*(f"Node/{n}" for n in nodes), *problem.pods, case])


def _of_events(case: Case) -> Hypothesis | None:
    """Find a node that refuses a valid certificate or token itself: of a registry, a storage driver or a network plugin."""
    for pod in case.in_stage("image", "creating", "init", "config"):
        messages = (e for e in reversed(case.events_of(pod.pod)) if e.warning and _OF_TIME.search(e.message))
        event = next(messages, None)
        if event is None or not pod.node:
            continue
        error = clock_error(case.evidence, pod.node) or _by_own_time(case, pod, event.message, f"event on {pod.label}")
        if error is None:
            continue
        assessment = Assessment().proves(f"the clock of {pod.node} {error.text}", error.where)
        assessment.proves(event, pod.label)
        sentence = f"{pod.name} cannot start: the clock of {pod.node} {error.text}, so the node refuses what is valid: {event.message}"
        advice = _synchronise([pod.node], RISK)
        return assessment.finding(sentence, advice, [f"Node/{pod.node}", pod])
    return None


def _synchronise(nodes: list[str], risk: str) -> Fix:
    return Fix(
        "Synchronise the clocks: containers have that of their node, so look at its chrony or ntpd",
        tuple(kubectl("debug", f"node/{node}", it=True, image="busybox").running("date", "-u") for node in nodes[:2]),
        risk,
    )


def _by_message(case: Case, problem: LoggedProblem) -> tuple[str, ClockError] | None:
    """Find a wrong clock by the time that a log names, or as other nodes accept the same certificate."""
    pod, text, where = problem.first, problem.text, f"log of {problem.first.label}"
    if (error := _by_own_time(case, pod, text, where)) is not None:
        return pod.node, error
    match = _TIMES.search(text)
    limit = instant(match[3].rstrip('".,;')) if match is not None else None
    elsewhere = {p.node for p in case.in_stage("ready")} - {pod.node}
    if match is None or limit is None or instant(match[1]) is None:
        return None
    if match[2] == "before" and limit < case.now and pod.stage != "ready" and elsewhere:
        return pod.node, ClockError(
            f"is behind: by it, it is {match[1]}, and pods on {min(elsewhere)} accept the certificate", where
        )
    return None


def _by_own_time(case: Case, pod: PodState, text: str, where: str) -> ClockError | None:
    """Find a wrong clock by the time that a message names: it lies in the future, or before its pod was created."""
    match = _TIMES.search(text)
    own, created = (instant(match[1]) if match is not None else None, created_at(pod.pod))
    if own is None:
        return None
    if own > case.now + MINUTE:
        return ClockError(f"is {human_duration(own - case.now)} ahead", where)
    if created is not None and own < created - MINUTE:
        return ClockError(
            f"is at least {human_duration(created - own)} behind: {pod.name} was created later than that", where
        )
    return None


_LIMIT = lazy_regex(
    r'Usage of EmptyDir volume "(?P<volume>[^"]+)" exceeds the limit "(?P<size>[^"]+)"|'
    r"ephemeral local storage usage exceeds the total limit of containers (?P<total>\w+)|"
    r'(?:Container (?P<container>[a-z0-9-]+) )?exceeded its local ephemeral storage limit "(?P<own>[^"]+)"'
)
"""How the kubelet names the limit that was exceeded. It says otherwise when the node itself runs short."""


@cause("Ephemeral storage limit exceeded", "start", "origin", needs=("pods", "events"))
def local_storage_exceeded(case: Case) -> Hypothesis | None:
    """A pod writes more to its node's disk than its own limit allows, so the kubelet evicts it, and its successor after it."""
    evicted = [p for p in case.in_stage("failed") if p.reason == "Evicted" and _LIMIT.search(p.message)]
    if not evicted:
        return None
    is_over = len(evicted) == 1 and case.was_replaced(evicted[0])
    last = evicted[-1]
    match = _LIMIT.search(last.message)
    assert match is not None
    times = [transition_at(condition(p.pod, "DisruptionTarget")) for p in evicted]
    assessment = Assessment().proves(
        last.message.strip(), f"{last.label} status.message", min((t for t in times if t is not None), default=None)
    )
    if len(evicted) > 1:
        assessment.suggests(f"{plural(len(evicted), 'pod')} ended like this", f"{last.label} status.reason")
    size = match["size"] or match["total"] or match["own"]
    what = f"emptyDir {match['volume']}" if match["volume"] else "its containers' files"
    advice = Fix(
        f"Find out what it writes there and does not delete. If it needs that much, raise the limit ({size}) or give it a claim",
        _raise(case, match["volume"] or "", match["container"] or ""),
        "what it wrote there is lost with each pod",
    )
    return assessment.finding(
        f"{names(evicted)} {verb(evicted, 'was')} evicted: {what} grew beyond {size}",
        advice,
        [case, *evicted],
        severity="notice" if is_over else "problem",
    )


def _raise(case: Case, volume: str, container: str) -> tuple[Step, ...]:
    """Return the command that sets another limit. Pods without a template cannot be changed so."""
    if case.kind not in ROLLED_OUT:
        return (case.describe(case.resource),)
    if not volume:
        return (set_resources(case.obj, container, limits={"ephemeral-storage": placeholder("size")}),)
    return (patch_pod_spec(case.ref, volumes=[{"name": volume, "emptyDir": {"sizeLimit": placeholder("size")}}]),)
