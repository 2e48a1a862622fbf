"""Causes on the node of a pod."""

from typing import NamedTuple

from quorate.diagnose.advice.steps import show_pods_on
from quorate.diagnose.case import Case, clause, names, per_case
from quorate.diagnose.causes import SCHEDULING, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity, Strength
from quorate.diagnose.logs.messages import advice_of
from quorate.diagnose.logs.problems import logged
from quorate.diagnose.nodes.scheduling import events_of_its_pods, find_unschedulable
from quorate.diagnose.nodes.states import PRESSURES, UNWELL
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.clock import HOUR, MINUTE, Instant
from quorate.kube.objects import has_condition, name_of, uid_of
from quorate.kube.pod import condition, is_finished
from quorate.kube.regexes import lazy_regex
from quorate.model.command import describe, get, kubectl, placeholder
from quorate.model.components import NETWORK_PLUGINS, pod_down_on
from quorate.model.events import created_at, transition_at
from quorate.model.fix import Fix, Step, patch_pod_spec, remove_field, set_resources
from quorate.model.pod_state import PodState, marked_by_node_controller
from quorate.model.wording import some, verb


@cause("A node is unreachable", "creation", "origin", needs=SCHEDULING)
def node_lost(case: Case) -> Hypothesis | None:
    """A node is not ready or no longer answers. Its pods are evicted or stay Terminating, and a StatefulSet does not replace them."""
    pods = [p for p in case.pods if _is_on_lost_node(case, p)]
    blocked = find_unschedulable(case, UNWELL)
    wanted = [*blocked.nodes] if blocked else [case.obj] if case.kind == "Node" else []
    lost = sorted({p.node for p in pods} or {name_of(n) for n in wanted} & case.unreachable_nodes)
    if not lost:
        return None
    waiting = blocked.pods if blocked else []
    node, assessment = case.node_named(lost[0]), Assessment(*(f"Node/{n}" for n in lost), *pods, *waiting)
    effect = _effect(case, pods, waiting)
    if node is None:
        return _without_node(case, assessment, lost[0], effect)
    ready = condition(node, "Ready") or {}
    message, since = str(ready.get("message") or ready.get("reason") or ""), transition_at(ready)
    # With none of its pods there, the node is only missing as a place for them.
    strength = Strength.INDICATION if not pods and blocked and blocked.share < 1 else Strength.PROOF
    state = f"node {lost[0]} is not ready: {ready.get('status')}, {message}"
    assessment.add(strength, state, f"Node/{lost[0]} condition Ready", since)
    if ready.get("status") == "False":
        return _not_ready(case, assessment, lost, message, effect)
    sentence = f"node {some(lost)} {verb(lost, 'does')} not answer" + (f" (for {case.age(since)})" if since else "")
    return assessment.finding(sentence + effect, _bring_back(lost[0], pods))


def _is_on_lost_node(case: Case, pod: PodState) -> bool:
    """Its pods may still look ready. If the nodes were not read, the marks of the node controller tell."""
    if pod.stage == "lost" or pod.node in case.unreachable_nodes:
        # One that crashes has its own trouble, and may be what the kubelet misses.
        is_apart = is_finished(pod.pod) or pod.stage in ("crashing", "init", "image", "config")
        return not is_apart and (pod.stage != "ready" or case.node_named(pod.node) is not None)
    is_deleted = (condition(pod.pod, "DisruptionTarget") or {}).get("reason") == "DeletionByTaintManager"
    return is_deleted and pod.node not in case.ready_nodes and marked_by_node_controller(pod.pod)


def _effect(case: Case, pods: list[PodState], waiting: list[PodState]) -> str:
    if case.kind == "StatefulSet" and (ending := [p for p in pods if p.stage == "terminating"]):
        return f": {clause(ending, 'stays')} Terminating, and a StatefulSet creates no second pod of a name while the first may still run"
    if pods and all(p.stage == "ready" for p in pods):
        return f", and {clause(pods, 'is')} there: still Ready, but no longer probed or restarted"
    if pods:
        return f", and {clause(pods, 'is')} there"
    return f", and {names(waiting)} cannot run elsewhere" if waiting else ""


def _without_node(case: Case, assessment: Assessment, name: str, effect: str) -> Hypothesis | None:
    if name not in case.unreachable_nodes:
        assessment.suggests("Ready is False although the kubelet last reported the containers as ready", case.label)
        assessment.missing("the nodes were not read")
        return assessment.finding(f"node {name} does not answer{effect}", _bring_back(name, case.pods))
    assessment.proves(f"node {name} does not exist", f"Node/{name}")
    summary = "If it was removed on purpose, its pods are replaced within minutes. If not, see why its kubelet did not register"
    fix = Fix(summary, (get("nodes"),))
    if case.kind != "Pod" and case.pod_spec.get("nodeName") == name:
        fix = Fix("Remove nodeName from the template", (remove_field(case.ref, "/spec/template/spec/nodeName"),))
    return assessment.finding(f"node {name} does not exist{effect}", fix, [case, *assessment.objects])


def _not_ready(case: Case, assessment: Assessment, lost: list[str], message: str, effect: str) -> Hypothesis | None:
    """The kubelet answers and says what it lacks, so the node must not be treated as powered off."""
    name, meaning = lost[0], case.meaning_of(message)
    sentence = f"node {some(lost)} is not ready ({f'{meaning.text}: ' if meaning else ''}{message}){effect}"
    summary = (
        f"Bring back on {name} what its kubelet names (journalctl -u kubelet): the node then becomes ready by itself"
    )
    fix = advice_of(meaning, summary, describe("node", name), show_pods_on(name))
    plugin = pod_down_on(case.evidence, name, NETWORK_PLUGINS) if "network" in message.lower() else None
    return assessment.finding(sentence, fix, title="A node is not ready", suspect=plugin)


def _bring_back(node: str, pods: list[PodState]) -> Fix:
    summary = "Bring the node back: see whether the machine runs, and start its kubelet (journalctl -u kubelet says why it ended)"
    if any(p.stage == "terminating" for p in pods):
        summary += (
            ". Only if the administrator of the machines has seen that it is powered off, give it the taint "
            "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, which frees its pods and volumes"
        )
    risk = "a node that is only silent still runs its pods and writes to their volumes: after a forced deletion two pods of one name may run, and data may be lost"
    return Fix(summary, (describe("node", node), show_pods_on(node)), risk)


_FULL = lazy_regex(r"(?i)(?:/var/(?:lib|log)/\S+:|failed to (?:pull|extract|register).*) no space left on device")
"""Without a path or an image these words also tell of used-up cgroups, keyrings or watches."""


@cause("The node's disk is full", "start", "origin", needs=SCHEDULING)
def node_disk_full(case: Case) -> Hypothesis | None:
    """The disk of a node is full, so that no image can be unpacked and no container created there."""
    if case.kind == "Node" and has_condition(case.obj, "DiskPressure"):
        assessment = Assessment().proves("DiskPressure is True", f"{case.label} status.conditions")
        sentence = f"the disk of node {case.name} is nearly full: its kubelet evicts pods and takes no new ones"
        return assessment.finding(sentence, _free_disk(case.name))
    for pod in case.in_stage("image", "creating", "config"):
        events = [e.message for e in case.events_of(pod.pod) if e.warning]
        for message in filter(_FULL.search, (pod.message, *events[:-5:-1])):
            assessment = Assessment(f"Node/{pod.node}" if pod.node else None, pod).proves(message, pod.label, pod.since)
            sentence = f"{pod.name} cannot start: the disk of {pod.node or 'its node'} is full: {message}"
            return assessment.finding(sentence, _free_disk(pod.node))
    return None


def _free_disk(node: str) -> Fix:
    summary = f"Free the disk of {node or 'its node'}: unused images (crictl rmi --prune), logs, emptyDir volumes. Or give it a larger one"
    return Fix(summary, (describe("node", node), get(raw=f"/api/v1/nodes/{node}/proxy/stats/summary")) if node else ())


_FAULTS = lazy_regex(r"(?i)conntrack|read-?only|I/O error|deadlock|hung|corrupt|hardware error|link is down")


@cause("A node reports a fault", "start", "origin", needs=SCHEDULING)
def node_faulty(case: Case) -> Hypothesis | None:
    """Pods fail on one node only, and that node reports a fault of its kernel, its disk or its network."""
    failing = case.in_stage("unready", "crashing", "creating", "init")
    name, *others = {p.node for p in failing} or {""}
    if others or any(p.node == name for p in case.in_stage("ready")):
        return None
    for event in reversed(case.evidence.events_named("Node", "", name)):
        if event.warning and case.now - event.last < HOUR and _FAULTS.search(f"{event.reason} {event.message}"):
            fix = Fix(f"Let the administrator of {name} correct this", (describe("node", name),))
            sentence = f"{clause(failing, 'is')} not well on {name}, which reports: {event.message}"
            return Assessment(f"Node/{name}", *failing).suggests(event).finding(sentence, fix)
    return None


# Evictions by the kubelet.


class Eviction(NamedTuple):
    pod: str
    node: str
    message: str
    at: Instant | None


@per_case
def _evictions(case: Case) -> list[Eviction]:
    """Return them oldest first. A StatefulSet deletes an evicted pod at once, so only events tell of it."""
    nodes = {key: p.node for p in case.pods for key in (p.name, uid_of(p.pod))}
    events = [e for e in events_of_its_pods(case, "Evicted") if e.warning]
    found = {
        e.uid or e.name: Eviction(e.name, nodes.get(e.uid or e.name, ""), e.message.strip(), e.last) for e in events
    }
    for pod in case.in_stage("failed"):
        if pod.reason == "Evicted":
            seen = found.pop(uid_of(pod.pod), None) or found.pop(pod.name, None)
            found[pod.label] = Eviction(
                pod.name, pod.node, pod.message.strip() or (seen.message if seen else ""), pod.since
            )
    return sorted(found.values(), key=lambda e: e.at or 0)


def _assess(case: Case, evictions: list[Eviction], goes_on: bool) -> tuple[Assessment, str, Severity]:
    """Return the evidence, the beginning of a sentence, and whether it still matters: it repeats, or a pod is missed."""
    pods, last = [*dict.fromkeys(e.pod for e in evictions)], evictions[-1]
    assessment = Assessment(case, *(f"Pod/{name}" for name in pods))
    assessment.proves(f"{last.pod}: {last.message or 'Evicted'}", f"Pod/{last.pod}", evictions[0].at)
    changed = max((created_at(r.obj) or 0 for r in case.revisions), default=0)
    times = [e.at for e in evictions if e.at is not None and e.at >= changed]
    repeats = len(times) > 1 and times[-1] - times[0] > MINUTE / 2 and case.now - times[-1] < HOUR
    active = [p for p in case.pods if p.stage not in ("failed", "unscheduled", "terminating")]
    is_missed = case.kind == "Pod" or len(active) < case.desired
    sentence = f"{some(pods)} {verb(pods, 'was')} evicted" + (
        f" {len(evictions)} times" if len(evictions) > len(pods) else ""
    )
    return assessment, sentence, "problem" if repeats or is_missed or goes_on else "notice"


_OWN_LIMIT = lazy_regex(
    r'EmptyDir volume "(?P<volume>[^"]+)" exceeds the limit "(?P<size>[^"]+)"|'
    r"exceeds the total limit of containers (?P<total>\w+)|"
    r'(?:Container (?P<container>[a-z0-9-]+) )?exceeded its local ephemeral storage limit "(?P<own>[^"]+)"'
)


@cause("Ephemeral storage limit exceeded", "start", "origin", needs=("pods", "events"))
def local_storage_exceeded(case: Case) -> Hypothesis | None:
    """A pod writes more to its node's disk than its own limit allows, so the kubelet evicts it, and its successor after it."""
    evictions = [e for e in _evictions(case) if _OWN_LIMIT.search(e.message)]
    if not evictions or (match := _OWN_LIMIT.search(evictions[-1].message)) is None:
        return None
    assessment, sentence, severity = _assess(case, evictions, goes_on=False)
    size, volume, more = match["size"] or match["total"] or match["own"], match["volume"], placeholder("size")
    step: Step = case.describe(case.resource)
    if case.kind in ROLLED_OUT and volume:
        step = patch_pod_spec(case.ref, volumes=[{"name": volume, "emptyDir": {"sizeLimit": more}}])
    elif case.kind in ROLLED_OUT:
        step = set_resources(case.obj, match["container"] or "", limits={"ephemeral-storage": more})
    summary = f"Find out what it writes there and does not delete. If it needs that much, raise the limit ({size}) or give it a claim"
    what = f"emptyDir {volume}" if volume else "its containers' files"
    fix = Fix(summary, (step,), "what it wrote there is lost with each pod")
    return assessment.finding(f"{sentence}: {what} grew beyond {size}", fix, severity=severity)


@cause("Pods are evicted by node pressure", "scheduling", needs=SCHEDULING)
def evicted(case: Case) -> Hypothesis | None:
    """A node runs short of memory or disk and evicts pods."""
    if not (evictions := [e for e in _evictions(case) if not _OWN_LIMIT.search(e.message)]):
        return None
    last = evictions[-1]
    # A table of pods does not tell where they were.
    name = last.node or (name_of(case.all_nodes[0]) if len(case.all_nodes) == 1 else "")
    short = [what for kind, what in PRESSURES.items() if has_condition(case.node_named(name) or {}, kind)]
    assessment, sentence, severity = _assess(case, evictions, goes_on=bool(short))
    sentence += f" from {name or 'its node'}: {last.message or 'the node ran short of ' + (some(short) or 'resources')}"
    objects = [*assessment.objects, *([f"Node/{name}", *case.in_stage("unscheduled")] if short else ())]
    summary = "Set the request for memory to what the pod really uses: pods above their requests are evicted first. Or find what fills the node"
    fix = Fix(summary, (describe("node", name),) if name else ())
    if "ephemeral-storage" in last.message or "disk space" in short:
        fix = _free_disk(name)
    return assessment.finding(sentence, fix, objects, severity=severity)


@cause("Clock skew between machines", "start", "origin", needs=("pods", "events"))
def clock_skew(case: Case) -> Hypothesis | None:
    """A server refuses requests because the clocks of two machines differ."""
    if (problem := logged(case, "clock")) is None:
        return None
    nodes = sorted({p.node for p in problem.pods if p.node})
    fix = Fix(
        "Synchronise the clocks: containers have that of their node, so look at its chrony or ntpd",
        tuple(kubectl("debug", f"node/{node}", it=True, image="busybox").running("date", "-u") for node in nodes[:2]),
        "new certificates or tokens do not help: the old ones are valid by the right time",
    )
    sentence = (
        f"{problem.state}: the clock of {some(nodes) or 'its node'} differs from that of its server: {problem.text}"
    )
    return problem.assess().finding(sentence, fix, [*(f"Node/{n}" for n in nodes), *problem.pods, case])
