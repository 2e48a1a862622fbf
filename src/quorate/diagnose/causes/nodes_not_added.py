"""Pods wait for a node that the cluster's autoscaler does not add: it has reached a limit, or the cloud gives no more machines."""

import re
from dataclasses import dataclass

from quorate.diagnose.capacity import format_quantity, requested
from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import kinds_of_custom_resources
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.scheduling import scheduling_failure
from quorate.kube import Obj
from quorate.kube.clock import HOUR
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.quantity import parse
from quorate.model.command import describe, get
from quorate.model.components import component_down
from quorate.model.events import Event
from quorate.model.fix import Fix
from quorate.model.operator_status import complaints
from quorate.model.pod_state import PodState
from quorate.model.wording import verb

ID = "nodes-not-added"
TITLE = "The autoscaler adds no node"
NEEDS = ("pods", "events")
EXPLAINS = (
    "insufficient-cpu",
    "insufficient-memory",
    "insufficient-other",
    "nodes-cordoned",
    "taints-untolerated",
    "node-selector-unmatched",
    "node-affinity-unmatched",
    "topology-spread",
    "anti-affinity",
    "progress-deadline",
    "unhealthy-surge",
)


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


def detect(case: Case) -> Hypothesis | None:
    waiting = case.in_stage("unscheduled")
    for pod in waiting:
        refusals = REFUSALS if scheduling_failure(case, pod) is not None else (*REFUSALS, *UNFIT)
        for event in reversed(_told(case, pod)):
            refusal = next((r for r in refusals if r.pattern.search(event.message)), None)
            if refusal is not None:
                return _refused(case, waiting, event, refusal)
            if (finding := _explained(case, waiting, event)) is not None:
                return finding
    return (_full_pool(case, waiting) or _no_nodes(case, waiting)) if waiting else None


def _told(case: Case, pod: PodState) -> list[Event]:
    """Return what autoscalers said about the pod or their groups, oldest first."""
    about = case.events_of(pod.pod, *_REASONS)
    status = case.evidence.events_named("ConfigMap", "kube-system", "cluster-autoscaler-status")
    found = [*about, *(e for e in status if e.reason in _REASONS and case.now - e.last < HOUR)]
    return sorted((e for e in found if not re.match(r"\d+/\d+ nodes", e.message)), key=lambda e: e.last)


def _no_nodes(case: Case, waiting: list[PodState]) -> Hypothesis | None:
    """Find that the cluster has no node at all."""
    pod = waiting[0]
    messages = [e for e in case.events_of(pod.pod, "FailedScheduling") if _NONE in e.message]
    if not (messages or _NONE in pod.message or (case.evidence.was_read("nodes") and not case.evidence.list("nodes"))):
        return None
    assessment = Assessment().supports(
        0.93, messages[-1].message if messages else "there is no node", "Nodes", pod.since
    )
    advice = Fix(
        "See why no machine joins: whether the node group has any, and what their kubelets log. On EKS the cluster has to know the role of the nodes "
        "(aws-auth, or access entries). Where only Fargate runs pods, a profile has to name this namespace and the labels of the pods",
        (get("nodes", o="wide"), get("csr")),
    )
    sentence = f"{names(waiting)} cannot be scheduled: the cluster has no nodes"
    return assessment.finding(ID, "The cluster has no nodes", sentence, objects=[pod.label], advice=advice)


def _explained(case: Case, waiting: list[PodState], event: Event) -> Hypothesis | None:
    """Explain why Karpenter or Fargate makes no node for a pod. Karpenter says it of each pool: that one has a taint is mostly meant so."""
    who = "Karpenter" if _KARPENTER.search(event.message) else "Fargate" if _FARGATE.search(event.message) else ""
    parts = _POOLS.split(event.message) if who else []
    known = [m for part in parts if (m := meaning_of(case.evidence, part)) is not None and m.is_exact and m.advice]
    if not known:
        return None
    best = min(known, key=lambda m: "taint" in m.text)
    assessment = Assessment().supports(0.93, event.message, f"event of {who} on {event.regarding}", event.first)
    assessment.supports(0.3, f"{names(waiting)} {verb(waiting, 'waits')} for a node", f"{waiting[0].label} condition")
    texts = dict.fromkeys([best.text, *(m.text for m in known)])
    sentence = f"{names(waiting)} cannot be scheduled, and {who} adds no node: {'; '.join(texts)}"
    advice = Fix(best.advice, best.commands, best.risk)
    return assessment.finding(ID, best.title(TITLE), sentence, objects=[p.label for p in waiting], advice=advice)


def _refused(case: Case, waiting: list[PodState], event: Event, refusal: Refusal) -> Hypothesis | None:
    match = refusal.pattern.search(event.message)
    name = (match.groupdict().get("pool") if match is not None else "") or ""
    group = _GROUP.search(event.message)
    pool = _pool(case, name)
    who = (
        f"{pool['kind']}/{name}"
        if pool is not None
        else f"node pool {name}"
        if name
        else f"node group {group['pool']}"
        if group
        else "the node group"
    )
    assessment = Assessment().supports(
        0.93, event.message, f"event of {event.source or 'the autoscaler'} on {event.regarding}", event.first
    )
    limits = ", ".join(f"{v} {k}" for k, v in ((pool or {}).get("spec", {}).get("limits") or {}).items())
    text = f"{refusal.text} ({limits})" if limits and refusal.summary is _LIMIT else refusal.text
    return _finding(case, assessment, waiting, who, text, refusal.summary, pool)


def _full_pool(case: Case, waiting: list[PodState]) -> Hypothesis | None:
    """Find a pool whose limits leave no room, or machines that cannot be created, where no event is left."""
    kinds = kinds_of_custom_resources(case.evidence)
    for pool in (o for r in kinds.get("nodepool", ()) for o in case.evidence.list(r)):
        limits, used = pool["spec"].get("limits") or {}, (pool.get("status") or {}).get("resources") or {}
        for resource, limit in limits.items():
            need = requested(waiting[0].pod, resource) if resource in ("cpu", "memory") else 0
            if (
                need
                and resource in used
                and f"Insufficient {resource}" in waiting[0].message
                and parse(str(used[resource])) + need > parse(str(limit))
            ):
                text = f"has reached its limit of {format_quantity(resource, parse(str(limit)))} {resource}"
                where = f"NodePool/{pool['metadata']['name']} spec.limits"
                assessment = Assessment().supports(0.93, f"{used[resource]} of {limit} {resource} are in use", where)
                return _finding(case, assessment, waiting, f"NodePool/{pool['metadata']['name']}", text, _LIMIT, pool)
    for machine in (o for k in _MACHINES for r in kinds.get(k, ()) for o in case.evidence.list(r)):
        failed = [c for c in complaints(machine) if c.kind == "failed" and c.message]
        if failed:
            label = f"{machine['kind']}/{machine['metadata']['name']}"
            assessment = Assessment().supports(0.9, failed[0].message, f"{label} {failed[0].where}", failed[0].since)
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
    assessment.supports(
        0.3, f"{names(waiting)} {verb(waiting, 'waits')} for a node", f"{waiting[0].label} condition PodScheduled"
    )
    commands = [
        get("events", A=True, field_selector="reason=NotTriggerScaleUp"),
        get("configmap", "cluster-autoscaler-status", n="kube-system", o="yaml"),
    ]
    if pool is not None:
        group = pool["apiVersion"].rpartition("/")[0]
        commands = [describe(f"{pool['kind'].lower()}.{group}/{pool['metadata']['name']}")]
    sentence = f"{names(waiting)} cannot be scheduled, and no node is added: {who} {text}"
    advice = Fix(summary, tuple(commands), "" if summary is not _LIMIT else "further nodes cost money")
    down = component_down(case.evidence, "cluster-autoscaler", "karpenter")
    objects = [*([who] if "/" in who else []), *(p.label for p in waiting)]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice, suspect=down)


def _pool(case: Case, name: str) -> Obj | None:
    found = [
        o
        for k in ("nodepool", "provisioner")
        for r in kinds_of_custom_resources(case.evidence).get(k, ())
        for o in case.evidence.list(r)
    ]
    return next((o for o in found if o["metadata"]["name"] == name), None)
