"""Required pod anti-affinity needs more nodes or zones than the cluster has."""

from dataclasses import dataclass

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.placement import anti_terms, domains, term_for_own_pods, volume_nodes, volumes_of
from quorate.diagnose.scheduler_messages import SchedulingFailure
from quorate.diagnose.scheduling import assess, find_unschedulable
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.model.command import describe, get
from quorate.model.disruption import gate
from quorate.model.events import instant
from quorate.model.fix import Delete, Fix, Patch, Remedy, Step, scale
from quorate.model.pod_state import PodState
from quorate.model.wording import verb

ID = "anti-affinity"
TITLE = "Anti-affinity excludes every node"
NEEDS = ("pods", "nodes", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "bootstrap-deadlock")

RESTORED = "velero.io/restore-name"
"""A label that Velero gives to what it restores."""
REASONS = ("didn't match pod anti-affinity rules", "didn't satisfy existing pods anti-affinity rules")


def detect(case: Case) -> Hypothesis | None:
    blocked_pods = find_unschedulable(case, *REASONS)
    if blocked_pods is None:
        return None
    pod = blocked_pods.pods[0]
    assessment = assess(case, blocked_pods, *REASONS)
    shared = _shared_node(case, pod)
    if shared is not None:
        sentence = f"{pod.name} cannot be scheduled: {shared.text}, and anti-affinity keeps them apart"
        assessment.supports(0.8, shared.text, f"PersistentVolume/{shared.volume} spec.nodeAffinity")
        objects = [pod.label, f"PersistentVolumeClaim/{shared.claim}"]
        return assessment.finding(ID, TITLE, sentence, objects=objects, advice=_other_volume(case, pod, shared))
    term = term_for_own_pods(case, anti_terms(pod.pod) or anti_terms({"spec": case.template.get("spec") or {}}))
    key = str((term or {}).get("topologyKey") or "")
    domain_values = domains(case, key) if key else set()
    from quorate.diagnose.node_fit import meant_nodes  # With the scheduler, which few diagnoses need.

    meant = {(f.node["metadata"].get("labels") or {}).get(key) for f in meant_nodes(case.evidence, pod.pod)}
    domain_values &= meant or domain_values
    were_read = bool(case.evidence.list("nodes"))
    # If its pods exclude as many nodes as it wants pods, the waiting one is one more.
    is_more = not were_read and key == "kubernetes.io/hostname" and case.desired == _excluded(blocked_pods.failure)
    count = case.desired if is_more else len(domain_values)
    surges = _surges(case) and bool(case.outdated or is_more)
    detail = ""
    if key and (were_read or is_more):
        detail = f"{case.desired + surges} pods need different {key} domains, and there are {count}"
        if case.desired > count:
            assessment.supports(0.8, detail, f"{pod.label} spec.affinity.podAntiAffinity")
        elif case.desired + surges > count:
            detail = f"a rollout creates 1 more pod than the {count} {key} domains can hold"
            assessment.supports(0.8, detail, f"{case.label} spec.strategy.rollingUpdate.maxSurge")
        else:
            assessment.contradicts(0.5, f"{detail}: that is enough if all these nodes are available")
    sentence = (
        f"{names(blocked_pods.pods)} cannot be scheduled: anti-affinity: "
        f"{detail or 'every node runs a pod that it must avoid'}"
    )
    commands: list[Step] = [get("nodes", L=key or "kubernetes.io/hostname")]
    remedies: tuple[Remedy, ...] = ()
    if 0 < count < case.desired and gate(case.evidence, [scale(case.ref, count)]):
        commands.append(scale(case.ref, count))
        remedies = (Remedy("scale", case.label, (("to", count),)),)
    if surges and case.desired == count:
        patch = {"spec": {"strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}}}
        advice = Fix(
            "Let the rollout end an old pod before it creates a new one: set maxSurge to 0 and maxUnavailable to 1",
            (Patch(case.ref, patch, "strategic"),),
            "during a rollout one pod fewer serves",
        )
        return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in blocked_pods.pods], advice=advice)
    advice = Fix(
        "Add nodes (zones), run fewer replicas, or make the anti-affinity a preference (preferredDuringScheduling...)",
        tuple(commands),
        "before you scale down a quorum system, let the members leave the cluster",
        remedies,
    )
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in blocked_pods.pods], advice=advice)


def _excluded(failure: SchedulingFailure) -> int:
    """Return how many nodes anti-affinity excludes. Kubernetes before 1.22 counts each for two reasons."""
    return max(failure.count(reason) for reason in REASONS)


def _surges(case: Case) -> bool:
    """Whether a rollout creates a new pod before an old one ends."""
    surge = ((case.spec.get("strategy") or {}).get("rollingUpdate") or {}).get("maxSurge")
    return case.kind == "Deployment" and case.strategy == "RollingUpdate" and str(surge) not in ("0", "0%")


@dataclass(frozen=True, slots=True)
class _SharedNode:
    """The volume of a waiting pod is where a pod runs that it must avoid. `is_new`: no pod has ever used the claim."""

    claim: str
    volume: str
    text: str
    is_new: bool


def _shared_node(case: Case, pod: PodState) -> _SharedNode | None:
    own = [p for p in case.pods if p.node and p.stage not in ("failed", "succeeded")]
    for volume in volumes_of(case, pod.pod):
        nodes = (
            {n["metadata"]["name"] for n in volume_nodes(case, volume)} if volume["spec"].get("nodeAffinity") else set()
        )
        there = [p for p in own if p.node in nodes]
        if not nodes or len({p.node for p in there}) < len(nodes):
            continue
        name = str((volume["spec"].get("claimRef") or {}).get("name"))
        claim = case.evidence.get("persistentvolumeclaims", case.namespace, name)
        created = instant(claim["metadata"].get("creationTimestamp")) if claim is not None else None
        born = instant(pod.pod["metadata"].get("creationTimestamp"))
        # The StatefulSet controller creates a claim together with the first pod that uses it.
        is_new = (
            created is not None
            and born is not None
            and abs(born - created) < 5 * SECOND
            and not _may_hold_data(claim or {}, volume, created)
        )
        text = f"the volume of its claim {name} is on {', '.join(sorted(nodes))}, where {names(there)} {verb(there, 'runs')}"
        return _SharedNode(name, volume["metadata"]["name"], text, is_new)
    return None


def _may_hold_data(claim: Obj, volume: Obj, created: Instant) -> bool:
    """Whether a claim that no pod has used can have data: restored, copied from a source, or left on an older volume."""
    spec = claim.get("spec") or {}
    labels = {**(claim["metadata"].get("labels") or {}), **(volume["metadata"].get("labels") or {})}
    made = instant(volume["metadata"].get("creationTimestamp"))
    is_older = made is not None and made < created - 5 * SECOND
    return bool(
        spec.get("dataSource")
        or spec.get("dataSourceRef")
        or RESTORED in labels
        or (is_older and volume["spec"].get("persistentVolumeReclaimPolicy") != "Retain")
    )


def _other_volume(case: Case, pod: PodState, shared: _SharedNode) -> Fix:
    class_hint = (
        "A storage class with volumeBindingMode: WaitForFirstConsumer makes each volume where its pod can run, so that this does "
        "not happen again"
    )
    if not shared.is_new:
        return Fix(
            f"Both members need a node of their own: copy the data of {shared.claim} to a volume elsewhere, or restore it there "
            f"from the peers. {class_hint}",
            (describe("pv", shared.volume),),
            f"{shared.claim} may have data: do not delete it before the member has them elsewhere",
        )
    volume = case.evidence.get("persistentvolumes", "", shared.volume) or {}
    by_hand = "pv.kubernetes.io/provisioned-by" not in ((volume.get("metadata") or {}).get("annotations") or {})
    first = "Make a volume on another node. Then create" if by_hand else "Create"
    return Fix(
        f"{first} the claim {shared.claim} again: no pod has ever used it, so it is empty. {class_hint}",
        (Delete(case.ref_to("PersistentVolumeClaim", shared.claim), wait=False), Delete(case.ref_to("Pod", pod.name))),
        "delete only this claim: those of the members that run have their data",
    )
