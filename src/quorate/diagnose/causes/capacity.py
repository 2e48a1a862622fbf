"""Causes for which no node has room for a pod, and why no room is made."""

from fractions import Fraction

from quorate.checks.misconfigurations import MORE_ATTACHMENTS, attach_limits
from quorate.diagnose.advice.steps import as_advice, as_settings, edit_by_hand
from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.autoscaling import vertical_autoscaler
from quorate.diagnose.hypothesis import Assessment, Concerned, Hypothesis
from quorate.diagnose.nodes.scheduling import (
    Explanation,
    UnschedulablePods,
    constraint,
    events_of_its_pods,
    node_names,
    pinned_volume,
    scheduling_failure,
)
from quorate.diagnose.nodes.states import FreeCapacity, format_quantity, is_device, most_free_node, offers, requested
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.workload import pods_on, workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.kube.objects import containers_in, controller_of, field_at, label_of, name_of, namespace_of
from quorate.kube.pod import condition, is_finished
from quorate.kube.regexes import lazy_regex
from quorate.model.command import VALUE, describe, get, logs
from quorate.model.components import component_down
from quorate.model.events import created_at
from quorate.model.fix import Fix, ObjectRef, Patch, Remedy, Step, remove_field, set_resources
from quorate.model.pod_state import PodState

AUTOSCALERS = ("cluster-autoscaler", "karpenter")


@constraint("Not enough CPU on the nodes", "Insufficient cpu")
def insufficient_cpu(case: Case, blocked: UnschedulablePods) -> Explanation:
    """No node has enough free CPU for the pod."""
    return _shortage(case, blocked, "cpu")


@constraint("Not enough memory on the nodes", "Insufficient memory")
def insufficient_memory(case: Case, blocked: UnschedulablePods) -> Explanation:
    """No node has enough free memory for the pod."""
    return _shortage(case, blocked, "memory")


@constraint("Not enough of a resource on the nodes", "Too many pods", "Insufficient (?!cpu|memory)")
def insufficient_other(case: Case, blocked: UnschedulablePods) -> Explanation:
    """No node has enough of a resource other than CPU and memory: ephemeral storage, GPUs, or pods per node."""
    resource = blocked.reason.split()[-1]
    if resource == "pods":
        fix = Fix("Add nodes, or raise what a node may run (maxPods of its kubelet)", (describe("nodes"),))
        why = "every node that could take it already runs as many pods as it may, however much CPU and memory is free"
        return Explanation(why, fix, title="The nodes are full: too many pods")
    if is_device(resource) and case.all_nodes and not any(offers(n, resource) for n in case.all_nodes):
        return _no_device(case, resource)
    return _shortage(case, blocked, resource)


def _no_device(case: Case, resource: str) -> Explanation:
    """Suspect the DaemonSet of that vendor which registers devices with the kubelet."""
    words = ("device-plugin", resource.partition(".")[0])
    plugins = [d for d in case.evidence.list("daemonsets.apps") if all(w in str(d["spec"]) for w in words)]
    if not plugins:
        fix = Fix(f"Add a node with such a device, and install the device plugin for {resource}", (describe("nodes"),))
        return Explanation(f"no node offers {resource}", fix)
    ref = ObjectRef.of(plugins[0])
    summary = f"See whether {ref.label} runs on the nodes with such devices, and finds them: it needs their driver"
    fix = Fix(summary, (logs(ref.argument, ref.namespace),))
    return Explanation(f"no node offers {resource}, which {ref.label} should register", fix, plugins, suspect=ref)


def _shortage(case: Case, blocked: UnschedulablePods, resource: str) -> Explanation:
    """Say how much is missing, and blame what raised the request or took the room."""
    pod, request = blocked.first, requested(blocked.first.pod, resource)
    room = most_free_node(case.evidence, resource, *blocked.nodes)
    is_tied = bool(blocked.nodes) and pinned_volume(case, pod) is not None
    why = f"it requests {format_quantity(resource, request)} {resource}"
    if not request:
        why = f"what it requests of {resource} is more than any node has left. What other pods request counts, not what they use"
    elif room is not None:
        is_known = room.free is not None and room.free < request  # The pods of others may not have been read.
        left = format_quantity(resource, room.free or Fraction(0)) if is_known else "too little"
        which = "where its volume is" if is_tied else "the node with the most free capacity"
        why += f", and {room.node}, {which}, has {left} of {format_quantity(resource, room.allocatable)} left"
    if (found := _raised_by(case, pod, resource) or _taken_by(case, blocked, resource)) is not None:
        return Explanation(f"{why}. {found.text}", found.fix, found.objects, suspect=found.suspect)
    summary = f"Add nodes with more {resource}, request less, or scale down something else"
    if blocked.nodes and all(offers(n, resource) < request for n in blocked.nodes):
        summary = f"Request less {resource}: even an empty node is too small. Or add larger nodes"
    elif is_tied:
        summary = f"Free {resource} on {node_names(blocked.nodes)}: move pods whose data is not there. Or request less"
    smaller = _smaller_request(case, pod, resource, room)
    fix = Fix(
        summary,
        (describe("node", room.node) if room else describe("nodes"), *filter(None, [smaller])),
        "a change of requests restarts all pods; request no less than it really uses" if smaller else "",
        (Remedy("resources", case.label, (("resource", resource),), as_settings(smaller) if smaller else None),),
    )
    return Explanation(why, fix, blocked.nodes if is_tied else (), suspect=component_down(case.evidence, *AUTOSCALERS))


def _raised_by(case: Case, pod: PodState, resource: str) -> Explanation | None:
    """Find what gave the pod a higher request than its template has."""
    if requested(pod.pod, resource) <= requested({"spec": case.pod_spec}, resource):
        return None
    if (scaler := vertical_autoscaler(case.evidence, case.obj)) is not None:
        summary = f"Limit what {label_of(scaler)} may request (maxAllowed) to what a node has. Or add larger nodes"
        fix = Fix(summary, (edit_by_hand(ObjectRef.of(scaler)),), "a request in the template has no effect beside it")
        return Explanation(f"{label_of(scaler)} has raised the request of its pods", fix, [scaler])
    for ranges in case.listed("limitranges"):
        if any(resource in field_at(item, "defaultRequest") for item in ranges["spec"].get("limits") or ()):
            summary = f"Give {case.label} a request and a limit of its own, or lower the default of {label_of(ranges)}"
            fix = Fix(summary, (set_resources(case.obj, "", requests={resource: VALUE}),))
            return Explanation(f"{label_of(ranges)} has given it this request, as its template has none", fix, [ranges])
    return None


def _taken_by(case: Case, blocked: UnschedulablePods, resource: str) -> Explanation | None:
    """Find what has the room: its own old pod, or another workload whose recent pods take a third of the nodes."""
    request = requested(blocked.first.pod, resource)
    nodes = {name_of(n): offers(n, resource) for n in blocked.nodes if offers(n, resource) >= request}
    for old in kept_old_pods(case, blocked.first):
        if requested(old.pod, resource) >= request > 0 and (old.node in nodes or not blocked.nodes):
            why = f"{old.name} has that room, and the rolling update keeps it until the new pod is ready"
            return Explanation(why, end_old_pod_first(case, "add a node with room for one pod more"))
    taken: dict[ObjectRef, Fraction] = {}
    for pod in (p for node in nodes for p in pods_on(case.evidence, node)):
        if not is_finished(pod) and case.now - (created_at(pod) or 0) < 6 * HOUR:
            source = _source(case, pod)
            taken[source] = taken.get(source, 0) + requested(pod, resource)
    other = max(taken, key=taken.__getitem__, default=None)
    if other is None or other == _source(case, case.obj) or taken[other] < max(request, sum(nodes.values()) / 3):
        return None
    why = f"Recent pods of {other.label} in {other.namespace} request {format_quantity(resource, taken[other])} there"
    summary = f"See whether {other.label} is meant to take so much {resource}. If it is, add nodes, or request less"
    fix = Fix(summary, (describe(other.argument, n=other.namespace),))
    objects: list[Concerned] = [other, *(blocked.nodes if pinned_volume(case, blocked.first) else ())]
    return Explanation(why, fix, objects, suspect=other if other.kind == "CronJob" else None)


def _source(case: Case, obj: Obj) -> ObjectRef:
    """Return the CronJob or the workload that an object comes from."""
    workload = workload_of(case.evidence, obj)
    above = controller_of(workload) or {}
    is_run = above.get("kind") == "CronJob"
    return ObjectRef("CronJob", namespace_of(workload), above["name"]) if is_run else ObjectRef.of(workload)


def _smaller_request(case: Case, pod: PodState, resource: str, room: FreeCapacity | None) -> Patch | None:
    """Return the patch that makes the largest container fit; None if it would lose more than half of its request."""
    if resource not in ("cpu", "memory") or room is None or room.free is None or not pod.containers:
        return None
    present, name = max((requested({"spec": {"containers": [c]}}, resource), c["name"]) for c in pod.containers)
    # A pod that requests all of a node no longer fits once a DaemonSet has a pod there.
    left = present - requested(pod.pod, resource) + min(room.free, room.allocatable * 9 / 10)
    if not present / 2 <= left < present or pod.spec.get("initContainers") or "resources" in pod.spec:
        return None
    amount = f"{int(left * 1000)}m" if resource == "cpu" else f"{left // 1024**2}Mi"
    return set_resources(case.obj, name, requests={resource: amount})


def kept_old_pods(case: Case, pod: PodState) -> list[PodState]:
    """Return the old pods that a Deployment keeps until this new one is ready; empty if it has ended one for it."""
    is_surge = case.kind == "Deployment" and case.updated(pod) and case.ready >= case.desired
    return [p for p in case.outdated if p.stage == "ready"] if is_surge else []


def end_old_pod_first(case: Case, otherwise: str) -> Fix:
    """Advise to replace pods without a surge, or else to do the other thing."""
    no_surge = {"spec": {"strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}}}
    return Fix(
        f"Let the rollout end an old pod before it creates a new one: set maxSurge to 0 and maxUnavailable to 1. Or {otherwise}",
        (Patch(case.ref, no_surge, "strategic"),),
        "during a rollout one pod fewer serves" if case.desired > 1 else "nothing serves while its pod is replaced",
    )


@constraint("The host port is already in use", "didn't have free ports")
def host_port_taken(case: Case, blocked: UnschedulablePods) -> Explanation:
    """The pod needs a host port, and another pod uses it on every node that could run the pod."""
    ports = _host_ports(blocked.first.pod)
    there = [p for n in blocked.nodes for p in pods_on(case.evidence, name_of(n)) if not is_finished(p)]
    holders = [name_of(p) for p in there if _host_ports(p) & ports]
    why = f"host port {', '.join(sorted(ports)) or 'it needs'} is taken on every node that could run it"
    why += f", by {', '.join(holders[:3])}" if holders else ""
    if any(_host_ports(p.pod) & ports for p in kept_old_pods(case, blocked.first)):
        why += ". The rolling update keeps the old pod until the new one is ready"
        return Explanation(why, end_old_pod_first(case, "use a Service instead of a host port"))
    summary = "Use a Service or another port, or move what has the port: a node can run only one pod with it"
    return Explanation(why, advice_with_rollback(case, summary))


def _host_ports(pod: Obj) -> set[str]:
    return {str(p["hostPort"]) for c in containers_in(pod["spec"]) for p in c.get("ports") or () if p.get("hostPort")}


@constraint("The nodes are at their volume attachment limit", "exceed max volume count", needs=("csinodes",))
def volume_limit(case: Case, blocked: UnschedulablePods) -> Explanation:
    """The nodes already have the maximum number of volumes attached."""
    limits = {f" ({driver}: {count})" for (_, driver), count in attach_limits(case.scope).items()}
    fix = as_advice(MORE_ATTACHMENTS, get("volumeattachments"), also="; only attached volumes count, not unused claims")
    return Explanation(f"the nodes have as many volumes as they can attach{min(limits, default='')}", fix)


_SCALE_UPS = ("FailedScheduling", "NotTriggerScaleUp", "FailedScaleUp", "FailedToScaleUpGroup", "ScaleUpFailed")


@cause("The cluster autoscaler does not scale up", "scheduling", needs=("pods", "events"))
def nodes_not_added(case: Case) -> Hypothesis | None:
    """Pods wait for a node that the cluster's autoscaler does not add: it has reached a limit, or the cloud gives no more machines."""
    if not (waiting := case.in_stage("unscheduled")):
        return None
    pod, start = waiting[0], f"{names(waiting)} cannot be scheduled"
    events = [e for e in case.events_of(pod.pod, *_SCALE_UPS) if "nodes are available" not in e.message]
    for event in reversed(events):
        # Karpenter speaks of each pool. That one has a taint is mostly meant so.
        meanings = [m for part in event.message.split("; ") if (m := case.meaning_of(part)) and m.advice]
        meaning = min(meanings, key=lambda m: "taint" in m.text, default=None)
        # That new nodes would not fit either tells less than what the scheduler says of those that exist.
        is_only_word = meaning and meaning.is_exact and scheduling_failure(case, pod) is None
        if meaning and (meaning.kind in ("cloud-quota", "no-room") or is_only_word):
            fix = Fix(meaning.advice, meaning.commands, meaning.risk)
            return Assessment(*waiting).proves(event).finding(f"{start}, and no node is added: {meaning.text}", fix)
    if any("no nodes available to schedule pods" in text for text in (pod.message, *(e.message for e in events))):
        fix = Fix("See why no machine joins: whether there are any, and what their kubelets log", (get("nodes,csr"),))
        assessment = Assessment(*waiting).proves("no nodes available to schedule pods", pod.label, pod.since)
        return assessment.finding(f"{start}: the cluster has no nodes", fix, title="The cluster has no nodes")
    return None


_PREEMPTOR = lazy_regex(r"Preempted by (?:a )?(?:pod )?(?:(\S+)/)?(\S+)")


@cause("Preempted by higher-priority pods", "scheduling", needs=("pods", "events", "priorityclasses"))
def preempted(case: Case) -> Hypothesis | None:
    """The scheduler evicts this workload's pods for pods of higher priority (preemption)."""
    marks = ((p, condition(p.pod, "DisruptionTarget") or {}) for p in case.pods)
    victims = [p for p, mark in marks if mark.get("reason") == "PreemptionByScheduler"]
    waiting, events = case.in_stage("unscheduled"), events_of_its_pods(case, "Preempted")
    if not victims and not (events and (waiting or case.missing_count)):
        return None
    assessment, victim = Assessment(*victims, *waiting), names(victims) or events[-1].name
    assessment.proves(events[-1] if events else f"{victim}: DisruptionTarget, PreemptionByScheduler")
    who, rank, by = "pods of higher priority", "", None
    # Events name the pod by uid, older ones by namespace and name.
    if events and (match := _PREEMPTOR.search(events[-1].message)):
        named = case.evidence.get("pods", match[1] or case.namespace, match[2])
        if pod := named or next(iter(case.evidence.objects.indexed("*", "uid", match[2])), None):
            by, spec = workload_of(case.evidence, pod), pod["spec"]
            who = f"{label_of(by)} in {namespace_of(by)}"
            rank = f": it has priority {spec.get('priority', 0)} by PriorityClass {spec.get('priorityClassName')}"
    own = next((p.spec.get("priority", 0) for p in case.pods), 0)
    fix = Fix(
        f"Add nodes, or give {who} a lower PriorityClass if {case.label} matters more",
        (get("priorityclass"),),
        f"a higher priority for {case.label} would let it preempt others in turn",
    )
    sentence = f"{who} preempted {victim}{rank}; {case.label} has priority {own}"
    return assessment.finding(sentence, fix, [by, *victims, *waiting])


_REJECTIONS = (
    "OutOf",
    "NodeAffinity",
    "NodePorts",
    "TaintToleration",
    "UnexpectedAdmissionError",
    "TopologyAffinity",
    "AppArmor",
    "SysctlForbidden",
)
"""Beginnings of status.reason when the kubelet's admission fails, for tables, which have no message."""


@cause("A node rejects the pods that are bound to it", "scheduling")
def rejected_by_node(case: Case) -> Hypothesis | None:
    """The kubelet rejects the pods: they name their node, and it cannot take them."""
    # Under pressure it says the same, and that is a trouble of the node.
    failed = [p for p in case.in_stage("failed") if p.reason not in ("Evicted", "NodeShutdown")]
    rejected = [p for p in failed if p.message.startswith("Pod was rejected") or p.reason.startswith(_REJECTIONS)]
    if not rejected or case.was_replaced(rejected[0]):
        return None
    last = max(rejected, key=lambda p: p.since or 0)
    message = last.message.removeprefix("Pod was rejected: ") or last.reason
    summary = "Change in the pod or on the node what the kubelet names, or run the pod elsewhere"
    steps: list[Step] = [describe("node", last.node)]
    if case.pod_spec.get("nodeName") and case.kind != "Pod":
        summary = "Take nodeName out of the pod template, so that the scheduler chooses a node with room"
        steps.insert(0, remove_field(case.ref, "/spec/template/spec/nodeName"))
    assessment = Assessment(case, *rejected[:3]).proves(f"{last.reason}: {message}", f"{last.label} status", last.since)
    return assessment.finding(f"{last.node} rejects each pod of {case.label}: {message}", Fix(summary, tuple(steps)))
