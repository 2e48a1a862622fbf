"""Pods that do not fit because the nodes lack a resource, and who has taken the room."""

import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction

from quorate.diagnose.advice.steps import as_settings
from quorate.diagnose.case import Case
from quorate.diagnose.cluster.autoscaling import vertical_autoscaler
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.nodes.scheduling import find_unschedulable, node_names, volumes_of
from quorate.diagnose.nodes.states import (
    FreeCapacity,
    could_hold,
    format_quantity,
    is_device,
    most_free_node,
    offers,
    plugin_of,
    requested,
)
from quorate.diagnose.workload import REVISION_RESOURCES, pods_on, workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR, Instant
from quorate.kube.objects import annotations_of, controller_of, name_of, resources_of, status_of, uid_of
from quorate.kube.pod import is_finished
from quorate.kube.quantity import parse
from quorate.model.command import VALUE, describe, get, kubectl, logs
from quorate.model.components import component_down
from quorate.model.events import created_at
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, Manual, ObjectRef, Patch, Remedy, Step, set_resources
from quorate.model.pod_state import PodState
from quorate.model.wording import plural, verb

# Workloads that have taken the room of others: a CronJob whose runs pile up, or one that has many more pods than it had.

MANY = 3
LATELY = 6 * HOUR
SHARE = Fraction(1, 3)
"""With less of the nodes than this, a workload is one of several that fill them."""


@dataclass(frozen=True, slots=True)
class Growth:
    """A workload that has grown. `amount` is what its further pods request."""

    subject: ObjectRef
    amount: Fraction
    text: str

    @property
    def advice(self) -> Fix:
        it = self.subject
        summary = (
            f"Find out why the runs of {it.label} do not end, and end those that hang: that frees the room. concurrencyPolicy Forbid and an "
            "activeDeadlineSeconds keep them from piling up again"
            if it.kind == "CronJob"
            else f"See whether {it.label} is meant to have so many pods, and what has scaled it. If it is, add nodes"
        )
        others = "jobs" if it.kind == "CronJob" else "hpa"
        return Fix(summary, (describe(it.label.lower(), n=it.namespace), get(others, n=it.namespace)))


def grown_workload(case: Case, resource: str, nodes: Sequence[Obj], request: Fraction) -> Growth | None:
    """Return another workload whose growth takes much of these nodes, and at least `request`; None if there is none."""
    found = _largest_growth(case.evidence, resource, *nodes)
    is_other = found is not None and found.subject != _source(case.evidence, case.obj)[0]
    return found if found is not None and is_other and found.amount >= request > 0 else None


@remembered
def _largest_growth(evidence: Evidence, resource: str, *nodes: Obj) -> Growth | None:
    groups: dict[ObjectRef, dict[str, list[Obj]]] = defaultdict(lambda: defaultdict(list))
    for node in nodes:
        for pod in pods_on(evidence, name_of(node)):
            if not is_finished(pod):
                subject, controller = _source(evidence, pod)
                groups[subject][controller].append(pod)
    whole = sum((parse(str((status_of(n).get("allocatable") or {}).get(resource) or 0)) for n in nodes), Fraction(0))
    found = []
    for subject, by_controller in groups.items():
        further, how = _further_pods(subject, [*by_controller.values()], evidence.now)
        amount = sum((requested(p, resource) for p in further), Fraction(0))
        if further and amount >= SHARE * whole:
            share = f"{format_quantity(resource, amount)} of {format_quantity(resource, whole)} {resource}"
            found.append(
                Growth(subject, amount, f"{subject.label} in {subject.namespace} {how}, which request {share}")
            )
    return max(found, key=lambda g: g.amount, default=None)


def _source(evidence: Evidence, obj: Obj) -> tuple[ObjectRef, str]:
    """Return the CronJob or the workload that an object comes from, and the name of its own controller."""
    workload = workload_of(evidence, obj)
    subject, above = ObjectRef.of(workload), controller_of(workload) or {}
    if above.get("kind") == "CronJob":
        subject = ObjectRef("CronJob", subject.namespace, above["name"])
    return subject, str((controller_of(obj) or {}).get("name"))


def _further_pods(subject: ObjectRef, by_controller: list[list[Obj]], now: Instant) -> tuple[list[Obj], str]:
    """Return the pods by which a workload has grown, and how to say so."""
    if subject.kind == "CronJob":
        runs = by_controller if len(by_controller) >= MANY else []
        return [p for pods in runs for p in pods], f"has {len(runs)} runs at the same time"
    # A rollout makes new pods, too, but by another ReplicaSet. Other kinds replace theirs under the same controller.
    for pods in by_controller if subject.kind in ("Deployment", "ReplicaSet") else ():
        new = [p for p in pods if now - (created_at(p) or 0) < LATELY]
        if len(new) >= MANY and 0 < len(pods) - len(new) <= len(new):
            return new, f"has got {len(new)} new pods beside its {len(pods) - len(new)} older ones"
    return [], ""


# Rollouts that wait for themselves: the new pod needs what an old one has, and that stays until the new one is ready.


NO_SURGE = {"spec": {"strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}}}


def kept_old_pods(case: Case, pod: PodState) -> list[PodState]:
    """Return the old pods that a Deployment keeps until this new one is ready; empty if it has ended one for it."""
    if case.kind != "Deployment" or case.strategy != "RollingUpdate" or not case.updated(pod):
        return []
    return [p for p in case.outdated if p.stage == "ready"] if case.ready >= case.desired else []


def end_old_pod_first(case: Case, otherwise: str) -> Fix:
    """Advise to replace pods without a surge, or else to do the other thing."""
    return Fix(
        f"Let the rollout end an old pod before it creates a new one: set maxSurge to 0 and maxUnavailable to 1. Or {otherwise}",
        (Patch(case.ref, NO_SURGE, "strategic"),),
        "during a rollout one pod fewer serves"
        if case.desired > 1
        else f"{case.name} does not serve while its pod is replaced",
    )


# Findings for pods that do not fit because the nodes meant for them lack a resource.


def shortage(case: Case, title: str, resource: str, reason: str = "") -> Hypothesis | None:
    reason = reason or f"Insufficient {resource}"
    blocked_pods = find_unschedulable(case, reason)
    if blocked_pods is None:
        return None
    assessment = blocked_pods.assess(case)
    pod = blocked_pods.first
    request = requested(pod.pod, resource)
    node = most_free_node(case.evidence, resource, blocked_pods.nodes)
    # Elsewhere its data would be missing, however much room there is.
    is_tied = bool(blocked_pods.nodes) and any(v["spec"].get("nodeAffinity") for v in volumes_of(case, pod.pod))
    place = node_names(blocked_pods.nodes) if is_tied else ""
    detail = ""
    if node is None:
        assessment.missing("the nodes were not read, so the missing amount is not known")
    elif resource == "pods":
        pass
    elif node.free is None:
        assessment.missing("the pods of other namespaces were not read, so the free capacity is not known")
        detail = f", and {node.node}, the largest node, has {format_quantity(resource, node.allocatable)} in all"
    else:
        which = "where its volume is" if is_tied else "the node with the most free capacity"
        whole = format_quantity(resource, node.allocatable)
        if request > node.free:
            detail = f", and {node.node}, {which}, has {format_quantity(resource, max(node.free, 0 * request))} of {whole} left"
            assessment.suggests(
                f"{pod.name} requests {format_quantity(resource, request)} {resource}{detail}",
                f"Node/{node.node} status.allocatable",
            )
        else:
            detail = f", and {node.node}, {which}, has less than that left of its {whole}"
            assessment.missing(f"not all pods on {node.node} were seen, so what they use is not known")
    nodes_were_read = bool(case.all_nodes)
    nodes = place or ("every node" if blocked_pods.share >= 1 else "every node that could take it")
    problem = (
        f"{nodes} already runs as many pods as it may, however much CPU and memory is free"
        if resource == "pods"
        else f"it requests {format_quantity(resource, request)} {resource}{detail}"
        if request
        else f"what it requests of {resource} is more than any node has left. What other pods request counts, not what they use"
    )
    if not nodes_were_read and (cordoned := blocked_pods.failure.count("were unschedulable")):
        problem += f"; {plural(cordoned, 'further node')} {verb(cordoned, 'is')} cordoned"
    sentence = blocked_pods.because(problem)
    objects = [p.label for p in blocked_pods.pods]
    if node is not None and request <= node.allocatable and (other := _largest_other(case, pod, resource, node)):
        sentence += f"; {other}"
    if is_tied:
        objects += [f"Node/{name_of(n)}" for n in blocked_pods.nodes]
    never_fits = bool(blocked_pods.nodes) and not any(could_hold(n, pod.pod) for n in blocked_pods.nodes)
    advice = _advice(case, pod, resource, node, place, never_fits)
    growth = None if never_fits else grown_workload(case, resource, blocked_pods.nodes, request)
    if growth is not None:
        assessment.notes(growth.text, growth.subject.label)
        sentence, advice = f"{sentence}. {growth.text}", growth.advice
        objects.append(growth.subject.label)
    meant = {name_of(n) for n in blocked_pods.nodes}
    old = [
        p
        for p in kept_old_pods(case, pod)
        if requested(p.pod, resource) >= request > 0 and (not meant or p.node in meant)
    ]
    if old:
        sentence += f". {old[0].name} has that room, and the rolling update keeps it until the new pod is ready"
        advice = end_old_pod_first(case, "add a node with room for one pod more")
    scaler = vertical_autoscaler(case.evidence, case.obj) if resource in ("cpu", "memory") else None
    if scaler is not None and request > requested({"spec": case.pod_spec}, resource):
        name = name_of(scaler)
        label = f"VerticalPodAutoscaler/{name}"
        text = f"{label} has raised the request of its pods to {format_quantity(resource, request)} {resource}"
        assessment.suggests(text, f"{label} status.recommendation")
        sentence, objects = f"{sentence}. {text}", [label, *objects]
        advice = Fix(
            f"Limit what {label} may request: maxAllowed in its resourcePolicy, no more than a node has. Or add larger nodes",
            (
                case.describe("verticalpodautoscaler", name),
                Manual(kubectl("edit", "verticalpodautoscaler", name, n=case.namespace)),
            ),
            "a request in the pod template has no effect: the autoscaler replaces it",
        )
    if (defaults := _default_request(case, pod, resource)) is not None:
        label = f"LimitRange/{name_of(defaults)}"
        text = f"{label} has given it this request, as its template has none"
        assessment.suggests(text, f"{pod.label} metadata.annotations")
        sentence, objects = f"{sentence}. {text}", [label, *objects]
        advice = Fix(
            f"Give {case.label} a request and a limit of its own, or let the owner of {label} lower the default",
            (case.describe(label.lower()), set_resources(case.obj, "", requests={resource: VALUE})),
        )
    down = component_down(case.evidence, "cluster-autoscaler", "karpenter")
    if growth is not None and growth.subject.kind == "CronJob":
        down = growth.subject
    known = case.all_nodes
    if is_device(resource) and known and not any(offers(n, resource) for n in known):
        plugin = plugin_of(case.evidence, resource)
        sentence = blocked_pods.because(f"no node offers {resource}")
        advice = _advice_for_devices(resource, plugin)
        down = down if plugin is None else ObjectRef.of(plugin)
    return assessment.finding(sentence, advice, objects, title=title, suspect=down)


def _largest_other(case: Case, pod: PodState, resource: str, node: FreeCapacity) -> str:
    """Say which pod of another workload requests most of a node; "" if none takes more than half."""
    own = {uid_of(p.pod) for p in case.pods}
    for other in pods_on(case.evidence, node.node):
        amount = requested(other, resource)
        if uid_of(other) in own or is_finished(other) or amount <= node.allocatable / 2:
            continue
        workload = ObjectRef.of(workload_of(case.evidence, other))
        is_higher = int(other["spec"].get("priority") or 0) > int(pod.spec.get("priority") or 0)
        return (
            f"{workload.label} in {workload.namespace} requests {format_quantity(resource, amount)} there"
            f"{', with a higher priority' if is_higher else ''}"
        )
    return ""


def _default_request(case: Case, pod: PodState, resource: str) -> Obj | None:
    """Return the LimitRange whose default is most of what a pod requests, if its template requests none of it."""
    if case.kind == "Pod" or requested({"spec": case.pod_spec}, resource):
        return None
    note = str(annotations_of(pod.pod).get("kubernetes.io/limit-ranger") or "")
    ranges = case.listed("limitranges") if re.search(rf"{re.escape(resource)}[\w, -]* request for", note) else []
    return next(
        (r for r in ranges if any(resource in (i.get("defaultRequest") or {}) for i in r["spec"].get("limits") or ())),
        None,
    )


def _advice_for_devices(resource: str, plugin: Obj | None) -> Fix:
    if plugin is None:
        return Fix(
            f"Install the device plugin for {resource}, which offers the devices of the nodes. If no node has such a device, add one that has",
            (get("daemonsets", A=True), describe("nodes")),
        )
    meta = plugin["metadata"]
    return Fix(
        f"If a node has such a device, find out why DaemonSet/{meta['name']} does not offer it: it has to run there, and to see the driver",
        (
            get("daemonset", meta["name"], n=meta.get("namespace", ""), o="wide"),
            logs(f"daemonset/{meta['name']}", meta.get("namespace", "")),
        ),
    )


def _advice(case: Case, pod: PodState, resource: str, node: FreeCapacity | None, place: str, never_fits: bool) -> Fix:
    request = format_quantity(resource, requested(pod.pod, resource))
    if never_fits:
        summary = f"Request less {resource}: even an empty node is too small. Or add larger nodes"
        far_too_much = node is not None and requested(pod.pod, resource) >= FAR_TOO_MUCH * node.allocatable
        if far_too_much and (slip := _slip(case, pod, resource)) is not None:
            container, present, meant = slip
            command = set_resources(case.obj, container, requests={resource: meant})
            summary = f"Request {meant} of {resource}: {present} was hardly meant. If it was, no node is large enough"
            return Fix(summary, (command,), "its pods are replaced")
    elif place:
        summary = f"Free {resource} on {place}: move pods whose data is not there. Or request less"
    elif resource == "pods":
        summary = "Add nodes, or raise what a node may run (maxPods of its kubelet; on EKS prefix delegation, or a larger instance type). Pods that ended count no more"
    else:
        room = f"{request} {resource}" if requested(pod.pod, resource) else f"more {resource}"
        summary = f"Add nodes with room for {room}, request less, or scale down something else"
    commands: list[Step] = [describe("node", node.node)] if node is not None else [describe("nodes")]
    smaller = _smaller_request(case, pod, resource, node)
    if smaller:
        commands.append(smaller)
    remedies = (Remedy("resources", case.label, (("resource", resource),), as_settings(smaller) if smaller else None),)
    risk = "a change of requests restarts all pods; request no less than it really uses" if smaller else ""
    return Fix(summary, tuple(commands), risk, remedies)


MAX_SHARE_OF_NODE = Fraction(9, 10)
"""A pod that requests all of a node no longer fits once a DaemonSet has a pod there."""
FAR_TOO_MUCH = 10
"""Who requests so many times what the largest node has did not mean it. Less may be for a machine that is still to come."""
SLIPS = {"cpu": (r"\d{3,}", "{}m"), "memory": (r"(\d{3,})Gi?", "{}Mi")}
"""Requests that no node has because the unit is missing or is another one: 250 for 250m, 512Gi for 512Mi."""


def _slip(case: Case, pod: PodState, resource: str) -> tuple[str, str, str] | None:
    """Return the container whose request has the wrong unit, that request, and the one that was probably meant."""
    form, meant = SLIPS.get(resource, ("", ""))
    for container in pod.containers if form and case.kind in REVISION_RESOURCES else ():
        text = str(resources_of(container, "requests").get(resource) or "")
        if (match := re.fullmatch(form, text)) is not None:
            return str(container["name"]), text, meant.format(match[match.lastindex or 0])
    return None


def _smaller_request(case: Case, pod: PodState, resource: str, node: FreeCapacity | None) -> Patch | None:
    """Return the patch that makes the largest container fit on the node; None if it would lose more than half of its request."""
    if resource not in ("cpu", "memory") or node is None or node.free is None or pod.spec.get("initContainers"):
        return None
    largest = max(
        pod.spec.get("containers") or ({"name": ""},), key=lambda c: requested({"spec": {"containers": [c]}}, resource)
    )
    present = requested({"spec": {"containers": [largest]}}, resource)
    left = present - (requested(pod.pod, resource) - min(node.free, MAX_SHARE_OF_NODE * node.allocatable))
    if requested(pod.pod, resource) <= node.free or not present / 2 <= left < present or "resources" in pod.spec:
        return None
    unit, size = ("m", Fraction(1, 1000)) if resource == "cpu" else ("Mi", Fraction(1024**2))
    return set_resources(case.obj, largest["name"], requests={resource: f"{left // size}{unit}"})
