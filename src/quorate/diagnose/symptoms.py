"""What is wrong, since when and how far it reaches, without the cause; and what to read next."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.hypothesis import BlastRadius
from quorate.diagnose.members import health_of_case, problems_of
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import ALONE
from quorate.kube import Obj
from quorate.kube.claims import reclaim_policy, storage_class_name, volume_name, waits_for_consumer
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.objects import WORKLOADS, conditions_of, has_condition, name_of, status_of
from quorate.kube.pod import condition, grace_period, is_ready, is_terminating
from quorate.model.command import Command, get
from quorate.model.events import PINGED, created_at, deleted_at, transition_at
from quorate.model.logs.lines import parse_lines
from quorate.model.logs.messages import messages_of
from quorate.model.logs.quoted_errors import harmless_meaning
from quorate.model.pod_state import PodState
from quorate.model.status.health import Issue
from quorate.model.unknown_fields import (
    AT_LEAST,
    NO_ENDPOINTS,
    UNNAMED_CONTAINER,
    is_from_text,
    is_unnamed,
    readable,
    without_unknown_names,
)
from quorate.model.wording import verb


@dataclass(frozen=True, slots=True)
class Symptom:
    """`id` is one of unseen, unobserved, missing, unready, not-rolled-out, terminating, claim-pending, deadline, failed, members,
    unread.
    """

    id: str
    message: str
    where: str
    since: Instant | None = None

    def __post_init__(self) -> None:
        object.__setattr__(self, "message", readable(self.message))


SYMPTOMS = (
    "dns",
    "unobserved",
    "terminating",
    "lost",
    "crashing",
    "failed",
    "image",
    "config",
    "init",
    "creating",
    "unscheduled",
    "gated",
    "unready",
    "deadline",
    "not-rolled-out",
    "missing",
    "claim-pending",
)
"""Symptoms and stages of pods that a playbook can name, in the order in which they choose it: those of pods before those of counts."""

STAGE_WORDS = {
    "failed": "failed",
    "gated": "held back by scheduling gates",
    "unscheduled": "not scheduled",
    "lost": "on an unreachable node",
    "creating": "still being created",
    "image": "waiting for an image",
    "config": "waiting for configuration",
    "init": "waiting for init containers",
    "crashing": "crashing",
    "unready": "running but not ready",
    "terminating": "terminating",
}


def symptoms_of(case: Case) -> list[Symptom]:
    out: list[Symptom] = []
    if case.unobserved:
        message = f"generation is {case.generation}, observed is {case.observed}: its controller has not processed the newest spec"
        out.append(Symptom("unobserved", message, f"{case.label} status.observedGeneration", case.spec_changed_at))
    if case.missing_count:
        message = f"{case.missing_count} of {case.desired} pods {verb(case.missing_count, 'does')} not exist"
        if case.missing:
            message += f": {', '.join(case.missing[:3])}{' ...' if len(case.missing) > 3 else ''}"
        out.append(Symptom("missing", message, f"{case.label} spec.replicas"))
    if not case.pods_read and case.ready < case.desired:
        message = f"{case.ready} of {case.desired} are ready, and its pods were not read"
        if not case.is_ready_known:
            message = f"the state of its {'other ' if case.pods else ''}pods was not read"
        out.append(
            Symptom("unready" if case.is_ready_known else "unseen", message, f"{case.label} status.readyReplicas")
        )
    for find in (_unknown_state, _without_details, _stages, _job, _rollout, _namespace, _pending_claims):
        out += find(case)
    return [*out, *_of_members(case, out)]


def _stages(case: Case) -> Iterator[Symptom]:
    for stage, words in STAGE_WORDS.items():
        pods = [p for p in case.pods if p.stage == stage and not case.was_replaced(p)]
        if stage == "terminating":
            pods = [p for p in pods if overdue(case, p) or case.ready < case.desired]
        if pods:
            message = f"{names(pods) if stage == 'failed' else clause(pods, 'is')} {words}"
            since = earliest(p.since for p in pods)
            yield Symptom(stage if stage == "terminating" else "unready", message, pods[0].label, since)


def _pending_claims(case: Case) -> Iterator[Symptom]:
    """A PVC that no pod uses counts only by itself, and not if it is bound only for a pod (WaitForFirstConsumer)."""
    for claim in case.pending_claims:
        waits = waits_for_consumer(case.class_named(storage_class_name(claim)))
        if case.pods_using(claim) or (claim is case.obj and not (waits or case.last_event("WaitForFirstConsumer"))):
            name = name_of(claim)
            yield Symptom("claim-pending", f"PVC {name} is not bound", f"PersistentVolumeClaim/{name}")


def earliest(times: Iterable[Instant | None]) -> Instant | None:
    return min((at for at in times if at is not None), default=None)


def unread_evidence(case: Case) -> list[Symptom]:
    """Return why an object without symptoms is not known to be well: its pods, members, events or all its logs could not be read."""
    if not case.has_pods:
        return []
    ready = f"{case.ready} of {case.desired} ready"
    if case.desired and not case.pods_read and (reason := case.evidence.why_unread("pods")):
        return [Symptom("unread", f"{ready} by its status, but its pods were not read: {reason}", case.label)]
    if case.desired and (health := health_of_case(case)) and health.unknowns:
        return [Symptom("unread", f"{ready}, but {health.unknowns[0]}", case.label)]
    if not case.in_stage("ready"):
        return []
    logs = {f"log of {pod.name}" for pod in case.pods}
    gaps = [u for u in case.evidence.unread if u.namespace in ("", case.namespace) and u.resource in (*logs, "events")]
    if not gaps or (
        gaps[0].resource != "events" and any(case.log_of(p, c["name"]) for p in case.pods for c in p.containers)
    ):
        return []
    return [Symptom("unread", f"{ready}, but not read: {gaps[0].text()}", case.label)]


def _of_members(case: Case, others: list[Symptom]) -> list[Symptom]:
    """Return the most serious problem of its group, so that it is never healthy. That a pod is down is said only once."""
    problems = [p for p in problems_of(case) if not (others and p.id == "member-down")]
    return [Symptom("members", Issue.of_problem(p).title, "the answers of the members") for p in problems[:1]]


OF_OBJECTS = ("not-applied", "immutable", "budget", "retired-version")
"""Kinds of messages about objects, not about the program that logs them."""


def _unknown_state(case: Case) -> list[Symptom]:
    """Pods whose status was not read, unless their last event is that a container has started."""
    pods = [p for p in case.in_stage("unseen") if [e.reason for e in case.events_of(p.pod)][-1:] != ["Started"]]
    if not pods or case.ready >= case.desired:
        return []
    logged = next((m for p in pods for m in messages_of(case.evidence, p.pod, UNNAMED_CONTAINER)), None)
    is_of_client = logged is not None and (logged.kind in OF_OBJECTS or logged.phrase.software == "kubectl")
    if is_of_client and is_unnamed(pods[0].name):
        return []  # A client or a controller said it: there is no pod to look at.
    logs = [case.evidence.log(p.pod, UNNAMED_CONTAINER) for p in pods]
    who = names(pods)
    if not any(map(parse_lines, logs)):
        read = f"the status of {who} was not read"
    elif logged is not None:
        read = f"only the log of {who} was read"
    elif harmless := next(filter(None, map(harmless_meaning, logs)), ""):
        read = f"what looks like an error in the log of {who} is harmless: {harmless}. If something is still wrong"
    else:
        read = f"the log of {who} has no known error, and its status was not read"
    command = without_unknown_names(get("pod", pods[0].name, n=case.namespace or "default", o="yaml"))
    return [Symptom("unseen", f"{read}: send the output of {command}", f"{pods[0].label} status")]


def _without_details(case: Case) -> list[Symptom]:
    """Return what a text leaves open about a Service or Ingress: whether ready pods are behind it."""
    if case.kind not in ("Service", "Ingress") or not is_from_text(case.obj):
        return []
    pods = case.listed("pods")
    without = case.status.get("endpoints") == NO_ENDPOINTS and case.spec.get("selector")
    if any(p["metadata"].get("labels") for p in pods) or ((pods or workloads(case.evidence)) and not without):
        return []
    command = get("pods,endpointslices", n=case.namespace or "default", show_labels=True)
    message = (
        "has no endpoints, and the labels of pods were not read" if without else "is here without the pods behind it"
    )
    if case.events_of(case.obj, PINGED):
        message = "does not answer ping, which is normal for a ClusterIP. If curl or nc cannot reach its port either"
    return [Symptom("unseen", f"{case.label} {message}: send the output of {command}", case.label)]


def _job(case: Case) -> Iterator[Symptom]:
    if failed := case.condition_failed:
        message = f"it has failed: {_stated(failed)}"
        yield Symptom("failed", message, f"{case.label} condition Failed", transition_at(failed))


def _stated(entry: Obj) -> str:
    return f"{entry.get('reason')}: {entry.get('message') or ''}".rstrip(": ")


def _namespace(case: Case) -> Iterator[Symptom]:
    """What keeps a namespace from being deleted, as its controller says."""
    since = deleted_at(case.obj)
    if case.kind == "Namespace" and since is not None and case.now - since >= 2 * MINUTE:
        for message in (c.get("message") for c in conditions_of(case.obj) if c.get("status") == "True"):
            yield Symptom("terminating", f"it is being deleted: {message}", f"{case.label} status.conditions", since)


def _rollout(case: Case) -> Iterator[Symptom]:
    progressing = condition(case.obj, "Progressing") or {}
    if case.kind == "Deployment" and progressing.get("status") == "False":
        yield Symptom(
            "deadline", f"Progressing is False: {_stated(progressing)}", f"{case.label} condition Progressing"
        )
    if case.outdated:
        message = f"{clause(case.outdated, 'runs')} an older revision than the newest"
        yield Symptom("not-rolled-out", message, f"{case.label} status.updatedReplicas", case.spec_changed_at)


def overdue(case: Case, pod: PodState) -> bool:
    """Whether a terminating pod is past its grace period, plus 30 s for the kubelet to report its end."""
    return pod.since is None or case.now - pod.since > grace_period(pod.pod) + 30_000_000


def onset_of(case: Case, symptoms: list[Symptom]) -> Instant | None:
    """Return the earliest time of the present symptoms; None if there are none or their times are not known.

    Playbook rules use it, since an alert fires later by its `for` duration.
    """
    if not symptoms:
        return None
    times = [s.since for s in symptoms] + [p.since for p in case.unhealthy_pods]
    times += [*(r.first for r in case.creation_failures), *map(created_at, case.pending_claims)]
    if has_condition(case.obj, "Progressing", "False"):
        # It has been failing since its last progress, not only since the deadline.
        times.append(transition_at(condition(case.obj, "Progressing")))
    return earliest(times)


def blast_radius_of(case: Case) -> BlastRadius:
    unhealthy = [p.name for p in case.unhealthy_pods]
    # Between two crashes a pod serves.
    serving = case.ready + _between_crashes(case)
    may_be_more = bool(case.status.get(AT_LEAST))
    # Of a group whose size is not known, only this is: no members serve, if all that exist were seen.
    is_known = not may_be_more or (not case.ready and case.was_read("pods"))
    quorum = case.needed if case.is_ready_known and is_known else None
    problems = problems_of(case)
    down = {pod for problem in problems for pod in problem.pods}
    shows_in_readiness = all(p.id == "member-down" for p in problems) and len(down) <= case.desired - case.ready
    if quorum is not None and case.ready >= quorum and problems and not shows_in_readiness:
        quorum = None  # Ready pods are no proof of it.
    return BlastRadius(
        ready=serving,
        desired=case.desired,
        quorum=quorum,
        has_quorum=None if quorum is None else case.ready >= quorum,
        software=case.application.software.name if case.needed and case.application else "",
        pods=(*unhealthy, *case.missing),
        claims_at_risk=tuple(_claims_at_risk(case)),
        services_without_endpoints=tuple(_empty_services(case)),
        quorum_lost_at=quorum_lost_at(case) if is_known else None,
        may_be_more=may_be_more and bool(unhealthy),
        pods_counted=case.kind in (*WORKLOADS, *ALONE) and case.is_ready_known,
    )


def _between_crashes(case: Case) -> int:
    return sum(is_ready(p.pod) for p in case.in_stage("crashing")) if case.pods_read else 0


def quorum_lost_at(case: Case) -> Instant | None:
    """Return when the quorum was lost; None if it holds, or if a missing pod has no time of deletion."""
    if case.needed is None or case.ready >= case.needed or case.missing or not case.is_ready_known:
        return None
    times = []
    for pod in case.unhealthy_pods:
        ready = condition(pod.pod, "Ready") or {}
        at = transition_at(ready) if ready.get("status") != "True" else pod.since
        times.append(at if at is not None else pod.since)
    known = sorted(t for t in times if t is not None)
    spare = case.desired - case.needed  # so many members may be lost
    return known[spare] if len(known) == len(times) > spare else None


def _claims_at_risk(case: Case) -> Iterator[str]:
    """Yield PVCs that are lost or being deleted. With the reclaim policy Delete their data is deleted too."""
    for claim in case.claims:
        if status_of(claim).get("phase") == "Lost":
            yield f"{name_of(claim)} (its volume is gone)"
        elif is_terminating(claim):
            policy = reclaim_policy(case.volume_named(volume_name(claim)) or {"spec": {}})
            fate = ", its volume is kept" if policy == "Retain" else ", and its volume with it" if policy else ""
            yield f"{name_of(claim)} (being deleted{fate})"


def _empty_services(case: Case) -> list[str]:
    if case.ready or _between_crashes(case) or not case.is_ready_known or not case.desired:
        return []
    return [name_of(s) for s in case.services if not s["spec"].get("publishNotReadyAddresses")]


MAX_STEPS = 3


def next_steps(case: Case) -> tuple[Command, ...]:
    """Return the commands that show more about a case without a known cause, the most useful first."""

    pods = [p for p in case.unhealthy_pods if p.stage != "terminating"] or case.unhealthy_pods
    steps = []
    if not case.pods_read:
        steps.append(case.show("pods", o="wide"))
    for pod in pods[:1]:
        if pod.stage in ("crashing", "failed", "unready", "init") and pod.container:
            previous = bool(pod.restarts) and pod.running_since is None and pod.stage != "failed"
            steps.append(case.show_logs(pod.name, pod.container, previous=previous))
        steps.append(case.describe("pod", pod.name))
    if case.ready and not pods and case.has_pods:
        steps.append(case.show_logs(case.resource, all_containers=True, tail=100))
    steps += [case.describe("pvc", name_of(c)) for c in case.pending_claims[:1]]
    if not case.was_read("events"):
        steps.append(case.show("events", sort_by=".lastTimestamp"))
    if case.kind not in ("Pod", "PersistentVolumeClaim"):
        steps.append(case.describe(case.resource))
    return tuple(dict.fromkeys(steps))[:MAX_STEPS]


def unread_parts(case: Case) -> list[str]:
    """Return what could show trouble of an object that seems healthy, but was not read."""
    parts = []
    if case.has_pods and case.desired:
        if not case.pods_read or case.in_stage("unseen"):
            parts.append("pods")
        if case.evidence.read is not None and not case.evidence.logs:
            parts.append("logs")
    if not case.was_read("events"):
        parts.insert(min(1, len(parts)), "events")
    return parts
