"""Causes for which no node has room for a pod."""

import re
from dataclasses import dataclass

from quorate.checks.misconfigurations import MORE_ATTACHMENTS, attach_limits
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import SCHEDULING, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import custom_objects
from quorate.diagnose.nodes.scheduling import (
    find_unschedulable,
    node_names,
    scheduling_failure,
    volume_affinity_text,
    volumes_of,
)
from quorate.diagnose.nodes.shortage import end_old_pod_first, kept_old_pods, shortage
from quorate.diagnose.nodes.states import awaited_devices, format_quantity, is_plugin_of, nodes_without, requested
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.workload import pods_on, workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.kube.objects import containers_in, label_of, name_of, namespace_of, status_of
from quorate.kube.pod import condition, is_finished, totals
from quorate.kube.quantity import parse
from quorate.kube.regexes import lazy_regex
from quorate.model.command import describe, get, grep
from quorate.model.components import component_down
from quorate.model.events import Event
from quorate.model.fix import Fix, Step, patch_pod_spec, remove_field
from quorate.model.operator_status import complaints
from quorate.model.pod_state import PodState
from quorate.model.wording import plural


@cause("Not enough CPU on the nodes", "scheduling", "mechanism", needs=SCHEDULING)
def insufficient_cpu(case: Case) -> Hypothesis | None:
    """No node has enough free CPU for the pod."""
    return shortage(case, "", "cpu")


@cause("Not enough memory on the nodes", "scheduling", "mechanism", needs=SCHEDULING)
def insufficient_memory(case: Case) -> Hypothesis | None:
    """No node has enough free memory for the pod."""
    return shortage(case, "", "memory")


_SHORT = lazy_regex(r"Insufficient ([\w./-]*\w)")


@cause("Not enough of a resource on the nodes", "scheduling", "mechanism", needs=SCHEDULING)
def insufficient_other(case: Case) -> Hypothesis | None:
    """No node has enough of a resource other than CPU and memory: ephemeral storage, GPUs, or pods per node."""
    for pod in case.in_stage("unscheduled"):
        failure = scheduling_failure(case, pod)
        for _, reason in failure.reasons if failure is not None else ():
            match = _SHORT.match(reason)
            finding = None
            if reason == "Too many pods":
                finding = shortage(case, "The nodes are full: too many pods", "pods", reason=reason)
            elif match and match[1] not in ("cpu", "memory"):
                finding = shortage(case, f"Not enough {match[1]} on the nodes", match[1])
            if finding is not None:
                return finding
    return None


REASON = "didn't have free ports"


@cause("The host port is already in use", "scheduling", "mechanism", needs=SCHEDULING)
def host_port_taken(case: Case) -> Hypothesis | None:
    """The pod needs a host port, and another pod uses it on every node that could run the pod."""
    blocked_pods = find_unschedulable(case, REASON)
    if blocked_pods is None:
        return None
    pod = blocked_pods.first
    ports = sorted(_host_ports(pod.pod))
    assessment = blocked_pods.assess(case)
    if ports:
        assessment.notes(
            f"it needs the host port(s) {', '.join(ports)}", f"{pod.label} spec.containers[].ports[].hostPort"
        )
    sentence = blocked_pods.because(
        f"host port {', '.join(ports) or 'it needs'} is taken on every node that could run it"
    )
    summary = "Use a Service instead of a host port: a host port allows only one such pod on a node, and no surge"
    there = [p for n in blocked_pods.nodes for p in pods_on(case.evidence, name_of(n))]
    holders = [name_of(p) for p in there if not is_finished(p) and _host_ports(p) & {*ports}]
    sentence += f", by {', '.join(holders[:3])}" if holders else ""
    pinned = next((v for v in volumes_of(case, pod.pod) if volume_affinity_text(v)), None)
    if pinned is not None and blocked_pods.nodes:
        sentence += f": its volume {name_of(pinned)} lets it run only on {node_names(blocked_pods.nodes)}"
        summary += f". Or add a node where its volume is ({volume_affinity_text(pinned)}), or move what has the port"
    advice = advice_with_rollback(case, summary)
    if any("klipper-lb" in str(c.get("image")) for c in pod.containers):
        sentence += ". k3s makes these pods for a Service of type LoadBalancer, with its ports as host ports"
        advice = Fix(
            "Give that Service another port, or make it a ClusterIP behind the ingress controller if that has the port. For two Services on one "
            "port, use a load balancer with addresses of its own, such as MetalLB, and start k3s with --disable=servicelb",
            (get("services", A=True) | grep("LoadBalancer"),),
            "k3s takes back changes of the DaemonSet; without servicelb, no Service has the addresses of the nodes any more",
        )
    elif any(p.name in holders or (not holders and _host_ports(p.pod) & {*ports}) for p in kept_old_pods(case, pod)):
        sentence += ". The rolling update keeps the old pod until the new one is ready"
        advice = end_old_pod_first(case, "use a Service instead of a host port")
    return assessment.finding(sentence, advice)


def _host_ports(pod: Obj) -> set[str]:
    containers = containers_in(pod["spec"])
    return {str(p["hostPort"]) for c in containers for p in c.get("ports") or () if p.get("hostPort")}


@dataclass(frozen=True, slots=True)
class Refusal:
    """`pattern` finds it in an event of an autoscaler, and the name of its pool in the group `pool`."""

    pattern: re.Pattern[str]
    text: str
    summary: str


_LIMIT = (
    "Raise its limit, once it is clear who pays for the nodes and that the cloud's quota allows them, or free capacity"
)
REFUSALS = (
    Refusal(
        lazy_regex(r'exceeds? limits? for (?:nodepool|provisioner):? ?"?(?P<pool>[\w.-]+)', re.I),
        "has reached its limits",
        _LIMIT,
    ),
    Refusal(
        lazy_regex(
            r"max node group size reached|max(?:imum)? (?:node )?(?:group|pool) size|max cluster (?:\w+ )?limit reached|max limit reached",
            re.I,
        ),
        "has as many nodes as it may have",
        _LIMIT,
    ),
    Refusal(
        lazy_regex(r"quota|VcpuLimitExceeded|LimitExceeded|exceeding approved", re.I),
        "gets no more machines: a quota of the cloud is used up",
        "Ask the cloud provider for a higher quota, or free what is no longer needed",
    ),
    Refusal(
        lazy_regex(
            r"Insufficient\w*Capacity|out\.?of\.?resources|ZONE_RESOURCE_POOL_EXHAUSTED|AllocationFailed|SkuNotAvailable|no capacity",
            re.I,
        ),
        "gets no machines of this type: the cloud has none left there",
        "Allow further machine types or zones",
    ),
    Refusal(
        lazy_regex(
            r"backoff after failed scale-up|Scale-?up failed|could not launch|failed to (?:launch|create) (?:node|instance)",
            re.I,
        ),
        "fails to create machines",
        "Read in its log why the last scale-up failed",
    ),
)
UNFIT = (
    Refusal(
        lazy_regex(r"scale-up.*volume node affinity conflict"),
        "would add nodes only where the volume of the pod cannot be used, mostly as it is in another zone",
        "See to which zone or node its volume belongs (nodeAffinity of the PersistentVolume), and let a node group there grow. A group for each zone avoids this",
    ),
    Refusal(
        lazy_regex(r"scale-up.*didn't match (?:Pod's )?node (?:affinity|selector)"),
        "would add only nodes without the labels that the pod asks for",
        "Compare nodeSelector and node affinity of the pod with the labels of the node groups. Of a group without a node the autoscaler knows only the labels "
        "in its tags: k8s.io/cluster-autoscaler/node-template/label/<label> of an Auto Scaling group",
    ),
    Refusal(
        lazy_regex(r"scale-up.*(?:had (?:untolerated )?taint|didn't tolerate)"),
        "would add only nodes with a taint that the pod does not tolerate",
        "Give the pod a toleration if it is meant to run there, or add a node group without the taint",
    ),
    Refusal(
        lazy_regex(r"scale-up.*Insufficient (?:cpu|memory|ephemeral-storage)"),
        "would add only nodes that are too small for the pod",
        "Lower the requests of the pod to what it needs, or add a node group with larger machines",
    ),
)
"""Why further nodes would not help. Where the scheduler has spoken of the nodes that exist, that tells more."""
_REASONS = ("FailedScheduling", "NotTriggerScaleUp", "FailedScaleUp", "FailedToScaleUpGroup", "ScaleUpFailed")
_KARPENTER = lazy_regex(r"incompatible with (?:nodepool|provisioner)|incompatible requirements|no instance type")
_FARGATE = lazy_regex(r"Pod provisioning timed out|Misconfigured Fargate")
_NONE = "no nodes available to schedule pods"
_POOLS = lazy_regex(r"; (?=incompatible with )")
_GROUP = lazy_regex(r"(?:for|of) (?:node ?)?group:? \"?(?P<pool>[\w./:-]*\w)", re.I)
_MACHINES = ("nodeclaim", "machine", "machinedeployment", "machinepool", "nodepool")
"""Custom resources for nodes: those of Karpenter and Cluster API."""


@cause("The cluster autoscaler does not scale up", "scheduling", needs=("pods", "events"))
def nodes_not_added(case: Case) -> Hypothesis | None:
    """Pods wait for a node that the cluster's autoscaler does not add: it has reached a limit, or the cloud gives no more machines."""
    waiting = case.in_stage("unscheduled")
    for pod in waiting:
        refusals = REFUSALS if scheduling_failure(case, pod) is not None else (*REFUSALS, *UNFIT)
        for event in reversed(_reported_events(case, pod)):
            refusal = next((r for r in refusals if r.pattern.search(event.message)), None)
            if refusal is not None:
                return _refused(case, waiting, event, refusal)
            if (finding := _explained(case, waiting, event)) is not None:
                return finding
    return (_full_pool(case, waiting) or _no_nodes(case, waiting)) if waiting else None


def _reported_events(case: Case, pod: PodState) -> list[Event]:
    """Return what autoscalers said about the pod or their groups, oldest first."""
    about = case.events_of(pod.pod, *_REASONS)
    status = case.evidence.events_named("ConfigMap", "kube-system", "cluster-autoscaler-status")
    found = [*about, *(e for e in status if e.reason in _REASONS and case.now - e.last < HOUR)]
    return sorted((e for e in found if not re.match(r"\d+/\d+ nodes", e.message)), key=lambda e: e.last)


def _no_nodes(case: Case, waiting: list[PodState]) -> Hypothesis | None:
    """Find that the cluster has no node at all."""
    pod = waiting[0]
    messages = [e for e in case.events_of(pod.pod, "FailedScheduling") if _NONE in e.message]
    if not (messages or _NONE in pod.message or (case.evidence.was_read("nodes") and not case.all_nodes)):
        return None
    assessment = Assessment().proves(messages[-1].message if messages else "there is no node", "Nodes", pod.since)
    advice = Fix(
        "See why no machine joins: whether the node group has any, and what their kubelets log. On EKS the cluster has to know the role of the nodes "
        "(aws-auth, or access entries). Where only Fargate runs pods, a profile has to name this namespace and the labels of the pods",
        (get("nodes", o="wide"), get("csr")),
    )
    sentence = f"{names(waiting)} cannot be scheduled: the cluster has no nodes"
    return assessment.finding(sentence, advice, [pod], title="The cluster has no nodes")


def _explained(case: Case, waiting: list[PodState], event: Event) -> Hypothesis | None:
    """Explain why Karpenter or Fargate makes no node for a pod. Karpenter says it of each pool: that one has a taint is mostly meant so."""
    who = "Karpenter" if _KARPENTER.search(event.message) else "Fargate" if _FARGATE.search(event.message) else ""
    parts = _POOLS.split(event.message) if who else []
    known = [m for part in parts if (m := case.meaning_of(part)) is not None and m.is_exact and m.advice]
    if not known:
        return None
    best = min(known, key=lambda m: "taint" in m.text)
    assessment = Assessment().proves(event.message, f"event of {who} on {event.regarding}", event.first)
    assessment.notes(f"{clause(waiting, 'waits')} for a node", f"{waiting[0].label} condition")
    texts = dict.fromkeys([best.text, *(m.text for m in known)])
    sentence = f"{names(waiting)} cannot be scheduled, and {who} adds no node: {'; '.join(texts)}"
    advice = Fix(best.advice, best.commands, best.risk)
    return assessment.finding(sentence, advice, waiting, title=best.title())


def _refused(case: Case, waiting: list[PodState], event: Event, refusal: Refusal) -> Hypothesis | None:
    match = refusal.pattern.search(event.message)
    name = (match.groupdict().get("pool") if match is not None else "") or ""
    group = _GROUP.search(event.message)
    pool = next((o for o in custom_objects(case.evidence, "nodepool", "provisioner") if name_of(o) == name), None)
    who = (
        f"{pool['kind']}/{name}"
        if pool is not None
        else f"node pool {name}"
        if name
        else f"node group {group['pool']}"
        if group
        else "the node group"
    )
    assessment = Assessment().proves(
        event.message, f"event of {event.source or 'the autoscaler'} on {event.regarding}", event.first
    )
    limits = ", ".join(f"{v} {k}" for k, v in ((pool or {}).get("spec", {}).get("limits") or {}).items())
    text = f"{refusal.text} ({limits})" if limits and refusal.summary is _LIMIT else refusal.text
    return _finding(case, assessment, waiting, who, text, refusal.summary, pool)


def _full_pool(case: Case, waiting: list[PodState]) -> Hypothesis | None:
    """Find a pool whose limits leave no room, or machines that cannot be created, where no event is left."""
    for pool in custom_objects(case.evidence, "nodepool"):
        limits, used = pool["spec"].get("limits") or {}, status_of(pool).get("resources") or {}
        for resource, limit in limits.items():
            need = requested(waiting[0].pod, resource) if resource in ("cpu", "memory") else 0
            if (
                need
                and resource in used
                and f"Insufficient {resource}" in waiting[0].message
                and parse(str(used[resource])) + need > parse(str(limit))
            ):
                text = f"has reached its limit of {format_quantity(resource, parse(str(limit)))} {resource}"
                where = f"NodePool/{name_of(pool)} spec.limits"
                assessment = Assessment().proves(f"{used[resource]} of {limit} {resource} are in use", where)
                return _finding(case, assessment, waiting, f"NodePool/{name_of(pool)}", text, _LIMIT, pool)
    for machine in custom_objects(case.evidence, *_MACHINES):
        failed = [c for c in complaints(machine) if c.kind == "failed" and c.message]
        if failed:
            label = label_of(machine)
            assessment = Assessment().proves(failed[0].message, f"{label} {failed[0].where}", failed[0].since)
            return _finding(
                case,
                assessment,
                waiting,
                label,
                f"fails: {failed[0].message}",
                "Correct what its message names",
                machine,
            )
    return None


def _finding(
    case: Case, assessment: Assessment, waiting: list[PodState], who: str, text: str, summary: str, pool: Obj | None
) -> Hypothesis | None:
    assessment.notes(f"{clause(waiting, 'waits')} for a node", f"{waiting[0].label} condition PodScheduled")
    commands = [
        get("events", A=True, field_selector="reason=NotTriggerScaleUp"),
        get("configmap", "cluster-autoscaler-status", n="kube-system", o="yaml"),
    ]
    if pool is not None:
        group = pool["apiVersion"].rpartition("/")[0]
        commands = [describe(f"{pool['kind'].lower()}.{group}/{name_of(pool)}")]
    sentence = f"{names(waiting)} cannot be scheduled, and no node is added: {who} {text}"
    advice = Fix(summary, tuple(commands), "" if summary is not _LIMIT else "further nodes cost money")
    down = component_down(case.evidence, "cluster-autoscaler", "karpenter")
    return assessment.finding(sentence, advice, [*([who] if "/" in who else []), *waiting], suspect=down)


_BY = lazy_regex(r"Preempted by (?:a )?pod (\S+)|Preempted by (\S+/\S+)")


@cause("Preempted by higher-priority pods", "scheduling", needs=("pods", "events", "priorityclasses"))
def preempted(case: Case) -> Hypothesis | None:
    """The scheduler evicts this workload's pods for pods of higher priority (preemption)."""
    victims = [
        p for p in case.pods if (condition(p.pod, "DisruptionTarget") or {}).get("reason") == "PreemptionByScheduler"
    ]
    waiting = case.in_stage("unscheduled")
    events = [
        t
        for t in case.evidence.events_in(case.namespace, "Preempted")
        if _ours(case, t.name) and case.now - t.last < HOUR
    ]
    if not victims and not (events and (waiting or case.missing_count)):
        return None
    assessment = Assessment()
    if victims:
        assessment.proves(
            f"{clause(victims, 'was')} preempted", f"{victims[0].label} condition DisruptionTarget", victims[0].since
        )
    if events:
        assessment.proves(
            f"{events[-1].name}: {events[-1].message}", f"event on {events[-1].regarding}", events[-1].last
        )
    if waiting:
        assessment.notes(f"{clause(waiting, 'has')} found no node since", f"{waiting[0].label} condition PodScheduled")
    priority = (waiting or victims or case.pods)[0].spec.get("priority", 0) if (waiting or victims or case.pods) else 0
    victim = names(victims) or events[-1].name
    sentence = f"pods of higher priority preempted {victim}; its own priority is {priority}"
    summary = (
        "Add nodes, or decide which of the pods matter more: priority decides which run when there is not enough room"
    )
    by = next((p for e in reversed(events) if (p := _preemptor(case, e)) is not None), None)
    objects = [p.label for p in (*victims, *waiting)] or [case.label]
    if by is not None:
        workload, spec = workload_of(case.evidence, by), by["spec"]
        label, space = label_of(workload), namespace_of(by)
        of_class = f" by PriorityClass {spec['priorityClassName']}" if spec.get("priorityClassName") else ""
        need = ", ".join(f"{v} {k}" for k, v in sorted(totals(spec, "requests").items()) if k in ("cpu", "memory"))
        rank = f"priority {spec.get('priority', 0)}{of_class}{f'; each pod requests {need}' if need else ''}"
        sentence = f"{label} in {space} preempted {victim}: it has {rank}; {case.label} has priority {priority}"
        assessment.suggests(f"{name_of(by)} runs in its place: {rank}", f"Pod/{name_of(by)} spec.priority")
        objects = [label, *objects]
        summary = f"Give {label} a lower PriorityClass or nodes of its own if it matters less than {case.label}, or add nodes for both"
    advice = Fix(
        summary,
        (
            get("priorityclass"),
            get(
                "pods",
                A=True,
                o="custom-columns=NS:.metadata.namespace,NAME:.metadata.name,PRIORITY:.spec.priority",
                sort_by=".spec.priority",
            ),
        ),
        f"a higher priority for {case.label} would let it preempt others in turn",
    )
    return assessment.finding(sentence, advice, objects)


def _preemptor(case: Case, event: Event) -> Obj | None:
    """Return the pod for which the scheduler made room. Events name it by uid, older ones by namespace and name."""
    match = _BY.search(event.message)
    if match is None:
        return None
    found = case.evidence.objects.indexed("*", "uid", match[1] or match[2])
    namespace, _, name = (match[1] or match[2]).rpartition("/")
    return found[0] if found else case.evidence.get("pods", namespace or case.namespace, name)


def _ours(case: Case, name: str) -> bool:
    if any(p.name == name for p in case.pods) or name in case.missing:
        return True
    return case.kind in ("Deployment", "ReplicaSet", "DaemonSet") and name.startswith(f"{case.name}-")


SAYS = lazy_regex(
    r"\bno (?:\w+ ){0,2}(?:devices?|gpus?|cards?|driver)\b|not (?:find|found|detect)|could not|incompatible|fail|unable|ERROR_",
    re.I,
)
"""What plugins log that find nothing."""


@cause("A device plugin finds no devices", "scheduling", needs=("daemonsets", "nodes", "pods"))
def devices_not_found(case: Case) -> Hypothesis | None:
    """A device plugin runs, but finds no device on its nodes, so pods that request one wait for ever."""
    if case.kind != "DaemonSet":
        return None
    resource = next((r for r in awaited_devices(case.evidence) if is_plugin_of(case.obj, r)), "")
    nodes = nodes_without(case.evidence, case.obj, resource) if resource else []
    if not nodes:
        return None
    where = node_names(nodes)
    assessment = Assessment().proves(
        f"it runs on {where}, but no node there offers {resource}", f"Node/{name_of(nodes[0])} status.allocatable"
    )
    waiting = awaited_devices(case.evidence)[resource]
    assessment.notes(f"{waiting} waits for {resource}", f"Pod/{waiting}")
    sentence = f"{case.label} finds no device on {where}, so the node offers no {resource}, and {waiting} waits for it"
    lines = [w.text for p in case.pods for c in p.spec["containers"] for w in case.log_of(p, c["name"])]
    if reported := next((text for text in reversed(lines) if SAYS.search(text)), ""):
        assessment.suggests(f"its log says: {reported[:300]}", f"log of {case.pods[0].label}")
        sentence += f": {reported}"
    vendor = resource.partition(".")[0]
    classes = [name_of(c) for c in case.evidence.list("runtimeclasses.node.k8s.io")]
    runtime = next((name for name in classes if vendor in name), "")
    spec = case.pod_spec
    command = case.show_logs(case.resource)
    if runtime and not spec.get("runtimeClassName"):
        assessment.suggests(
            f"it runs without the RuntimeClass {runtime}, which gives containers the devices",
            f"{case.label} spec.template",
        )
        sentence += f". It runs with the default runtime, not with the RuntimeClass {runtime}"
        advice = Fix(
            f"Let the plugin run with runtimeClassName {runtime}; further nodes would not offer {resource} either",
            (patch_pod_spec(case.ref, runtimeClassName=runtime), command),
        )
    else:
        advice = Fix(
            f"Check the driver and the container runtime of {where}: the plugin has to see the devices. Further nodes of this kind would not offer {resource} either",
            (command, describe("node", name_of(nodes[0]))),
        )
    return assessment.finding(sentence, advice, [case, *(f"Node/{name_of(n)}" for n in nodes)])


VOLUME_LIMIT_REASON = "exceed max volume count"


@cause(
    "The nodes are at their volume attachment limit",
    "scheduling",
    "mechanism",
    needs=("pods", "nodes", "csinodes", "events"),
)
def volume_limit(case: Case) -> Hypothesis | None:
    """The nodes already have the maximum number of volumes attached."""
    blocked_pods = find_unschedulable(case, VOLUME_LIMIT_REASON)
    if blocked_pods is None:
        return None
    assessment = blocked_pods.assess(case)
    for (node, driver), count in [*attach_limits(case.scope).items()][: max(1, 3 - len(assessment.supporting))]:
        assessment.notes(
            f"{driver} attaches at most {plural(count, 'volume')} to {node}", f"CSINode/{node} spec.drivers"
        )
    sentence = blocked_pods.because("the nodes have as many volumes as they can attach")
    advice = as_advice(
        MORE_ATTACHMENTS, get("volumeattachments"), also="; only attached volumes count, not unused claims"
    )
    return assessment.finding(sentence, advice)


SUMMARIES = {
    "OutOf": "Find what else runs on the node without the scheduler, or request less",
    "NodeAffinity": "The labels of the node have changed since the pod was bound to it: restore them, or correct the selector",
    "NodePorts": "Another pod on the node has its host port: give one of them another port, or another node",
    "TaintToleration": "The node has a taint that the pod does not tolerate: run it elsewhere, or give it a toleration",
    "UnexpectedAdmissionError": "Check the device plugin of the node: its devices are in use, or not healthy",
    "TopologyAffinityError": "No NUMA node has room for all that the pod requests: request less, or relax the topology manager's policy",
    "AppArmor": "Load the AppArmor profile on the node, or name one that it has",
    "SysctlForbidden": "Allow the sysctl in the kubelet (--allowed-unsafe-sysctls), or take it out of the pod",
    "PodOSNotSupported": "Run the pod on nodes with its operating system: set nodeSelector kubernetes.io/os",
    "InitContainerRestartPolicyForbidden": "The kubelet is too old for sidecars: update the node",
}
"""What to do, by the beginning of status.reason when the kubelet's admission fails (kubelet: lifecycle/predicate.go, resource managers)."""
REASONS = tuple(SUMMARIES)


def _was_rejected(pod: PodState) -> bool:
    """Whether the kubelet has not admitted it. Under pressure it says the same, and that is a trouble of the node."""
    says_so = pod.message.startswith("Pod was rejected: ") and pod.reason not in ("Evicted", "NodeShutdown")
    return says_so or pod.reason.startswith(REASONS)


@cause("A node rejects the pods that are bound to it", "scheduling")
def rejected_by_node(case: Case) -> Hypothesis | None:
    """The kubelet rejects the pods: they name their node, and it cannot take them."""
    rejected = [p for p in case.in_stage("failed") if _was_rejected(p) and not case.was_replaced(p)]
    if not rejected:
        return None
    last = max(rejected, key=lambda p: p.since or 0)
    message = last.message.removeprefix("Pod was rejected: ").removeprefix("Pod ") or last.reason
    assessment = Assessment().proves(
        f"{names(rejected)}: {last.reason}: {message}", f"{last.label} status.reason", last.since
    )
    node = last.spec.get("nodeName", "")
    pinned = bool(case.pod_spec.get("nodeName"))
    if pinned:
        assessment.suggests(f"the template names {node} itself, so no scheduler checks the node", case.label)
    sentence = f"{node} rejects each pod of {case.label}: {message}"
    commands: list[Step] = [describe("node", node)]
    if pinned and case.kind != "Pod":
        summary = "Take nodeName out of the pod template, so that the scheduler chooses a node with room"
        commands.insert(0, remove_field(case.ref, "/spec/template/spec/nodeName"))
    else:
        summary = next(
            (text for reason, text in SUMMARIES.items() if last.reason.startswith(reason)), "Find why on the node"
        )
    return assessment.finding(sentence, Fix(summary, tuple(commands)), [case, *rejected[:3]])
