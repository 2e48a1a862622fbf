"""Causes for which a rollout does not finish."""

from quorate.checks import misconfigurations
from quorate.checks.misconfigurations import next_to_replace
from quorate.diagnose.advice.source import change_above, field_above
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.pods.crashes import find_churn
from quorate.diagnose.rollouts import advice_with_rollback, last_healthy
from quorate.diagnose.timeline import last_progress, time_per_pod
from quorate.diagnose.unfinished_change import unfinished_change
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.objects import containers_in, label_of, name_of
from quorate.kube.pod import condition
from quorate.kube.times import human_duration
from quorate.model.command import kubectl
from quorate.model.events import created_at, transition_at
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Fix, Patch, Remedy
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural, verb


@cause("A pod of a bad revision blocks the rollback", "creation", "origin", needs=("pods", "controllerrevisions"))
def broken_rollback(case: Case) -> Hypothesis | None:
    """The template is correct again, but a pod of the bad revision never became ready and blocks the ordered rollout.

    Kubernetes replaces no pod, not even that one, before it is ready (kubernetes/kubernetes#67250).
    """
    if case.kind == "StatefulSet" and case.strategy == "OnDelete":
        return _never_replaced(case)
    if case.kind != "StatefulSet" or not case.ordered or case.strategy != "RollingUpdate":
        return None
    if not case.update_hash:
        return _by_image(case) if is_from_text(case.obj) else None
    pod = _blocking(case)
    if pod is None:
        return None
    revision = case.hash_of(pod)
    assessment = Assessment().proves(
        f"{pod.name} is not ready and runs revision {revision}, not the newest, {case.update_hash}",
        f"{pod.label} metadata.labels[controller-revision-hash]",
        pod.since,
    )
    assessment.notes(
        "the controller replaces no pod before this one is ready", f"{case.label} spec.podManagementPolicy"
    )
    template_changed_at, created = case.spec_changed_at, created_at(pod.pod)
    if template_changed_at is not None and created is not None and template_changed_at >= created:
        assessment.suggests(
            f"the template was changed {human_duration(template_changed_at - created)} after the pod was created",
            f"{case.label} metadata.managedFields",
            template_changed_at,
        )
    older = [p for p in case.pods if p.stage == "ready" and case.updated(p)]
    if older:
        assessment.notes(f"pods of the newest revision are ready ({older[0].name})")
    sentence = (
        f"{pod.name}, of the abandoned revision {revision}, never became ready and blocks {case.label} from "
        f"rolling out {case.update_hash}"
    )
    advice = Fix(
        f"The template is correct now, so delete {pod.name}. The new pod runs {case.update_hash}, and the rollout "
        "continues",
        (case.delete_pod(pod.name),),
        "check first that the template is correct: otherwise the new pod fails too",
        (Remedy("delete-pod", pod.label, (("uid", pod.pod["metadata"].get("uid")), ("revision", revision))),),
    )
    return assessment.finding(sentence, advice, [pod, case])


def _never_replaced(case: Case) -> Hypothesis | None:
    """Find pods of an old revision that cannot start while those of the newest are ready: under OnDelete nothing replaces them."""
    stuck = [
        p
        for p in case.outdated
        if p.stage in ("unscheduled", "image", "config") and p.in_stage_for(case.now, 5 * MINUTE)
    ]
    good = [p for p in case.in_stage("ready") if case.updated(p)]
    if not stuck or not good or not _abandoned(case, stuck[0]):
        return None
    assessment = Assessment().suggests(
        f"no pod of revision {case.hash_of(stuck[0])} is ready", stuck[0].label, stuck[0].since
    )
    assessment.notes(f"pods of the newest revision are ready ({good[0].name})")
    sentence = f"{names(stuck)} cannot start with an old revision, and under OnDelete {case.label} does not replace it by {case.update_hash}, which runs"
    advice = Fix(
        f"Delete {names(stuck)}: the new pods have the present template",
        tuple(case.delete_pod(p.name) for p in stuck),
        "delete no pod that serves",
    )
    return assessment.finding(sentence, advice, [*stuck, case])


def _by_image(case: Case) -> Hypothesis | None:
    """Find it in descriptions, which show no revisions: the only pod that fails has another image than the template."""
    wanted = {c.get("name"): str(c.get("image") or "") for c in containers_in(case.pod_spec)}
    for pod in case.in_stage("image", "crashing") if len(case.unhealthy_pods) == 1 else ():
        old, new = str(pod.container_spec().get("image") or ""), wanted.get(pod.container)
        others = {c.get("image") for p in case.in_stage("ready") for c in p.containers}
        # Admission may put a mirror before the name, or a digest behind it. Ready pods that were not described may have the old one.
        if (
            not old
            or not new
            or new.rpartition("/")[2] in old
            or old in others
            or (case.ready and pod.stage != "image")
        ):
            continue
        assessment = Assessment().proves(
            f"{pod.name} has the image {old}, and the template {new}", f"{case.label} spec.template"
        )
        sentence = (
            f"{pod.name} still has the image {old}, never became ready, and blocks {case.label} from rolling out {new}"
        )
        advice = Fix(
            f"The template has another image now, so delete {pod.name}. The new pod runs {new}",
            (case.delete_pod(pod.name),),
            "check first that the template is correct: otherwise the new pod fails too",
        )
        return assessment.finding(sentence, advice, [pod, case])
    return None


def _blocking(case: Case) -> PodState | None:
    """Return the lowest pod that is not ready, not terminating, not below the partition, and not of the newest revision."""
    current = str(case.status.get("currentRevision") or "")
    for pod in case.pods:
        if (
            pod.is_healthy
            or pod.stage in ("terminating", "lost", "failed")
            or case.held_back(pod)
            or pod.ordinal < case.start
        ):
            continue
        if not case.hash_of(pod) or case.updated(pod) or not pod.in_stage_for(case.now, 20 * SECOND):
            continue
        # A pod of the current revision is the old state, unless the StatefulSet was rolled back to that revision.
        if case.hash_of(pod) == current and current != case.update_hash and not _abandoned(case, pod):
            continue
        return pod
    return None


def _abandoned(case: Case, pod: PodState) -> bool:
    """Whether no pod of this pod's revision is ready: then it is not the revision that used to run."""
    return not any(p.stage == "ready" and case.hash_of(p) == case.hash_of(pod) for p in case.pods)


@cause("The Deployment is paused", "rollout", needs=("deployments", "replicasets"))
def deployment_paused(case: Case) -> Hypothesis | None:
    """The Deployment is paused, so changes of its template are not rolled out."""
    if case.kind != "Deployment" or not case.spec.get("paused"):
        return None
    assessment = Assessment().proves("spec.paused is true", f"{case.label} spec.paused")
    progressing = condition(case.obj, "Progressing") or {}
    since = None
    if progressing.get("reason") == "DeploymentPaused":
        since = transition_at(progressing)
        assessment.suggests("Progressing is Unknown: DeploymentPaused", f"{case.label} condition Progressing", since)
    has_changes = bool(case.outdated) or _unmade(case)
    severity: Severity = "problem"
    age = None if since is None else case.now - since
    if not has_changes:
        # A pause without a pending change has no effect.
        severity = "notice"
    elif age is not None and age < MINUTE:
        assessment.contradicts(f"it was paused {human_duration(age)} ago, perhaps on purpose")
    effect = "a changed template is not rolled out" if has_changes else "no change waits"
    sentence = f"{case.label} is paused" + (f" for {human_duration(age)}" if age is not None else "") + f": {effect}"
    advice = Fix(
        "Resume it, unless it was paused on purpose",
        (Patch(case.ref, {"spec": {"paused": None}}),),
        "all changes made while it was paused are rolled out at once",
        (Remedy("resume", case.label),),
    )
    return assessment.finding(sentence, advice, since=since, severity=severity)


def _unmade(case: Case) -> bool:
    """Whether the present template has no ReplicaSet yet. Without ReplicaSets in the evidence the pods decide."""
    if case.was_read("replicasets.apps") or case.revisions:
        return case.new_replica_set is None or (not case.revisions and case.desired > 0)
    return bool(case.pods) and not case.update_hash


@cause(
    "OnDelete: pods are updated only when they are deleted",
    "rollout",
    "mechanism",
    needs=("pods", "controllerrevisions"),
)
def on_delete_drift(case: Case) -> Hypothesis | None:
    """The update strategy is OnDelete: pods keep their old revision until they are deleted."""
    if case.strategy != "OnDelete" or unfinished_change(case) is not None:  # A rollout chooses the pods itself.
        return None
    if (
        found := misconfigurations.on_delete_drift(case.obj, _living(case), case.update_hash, case.application)
    ) is None:
        return None
    outdated = [p for p in case.pods if p.pod in found[0]]
    assessment = Assessment().proves(
        f"updateStrategy is OnDelete, and {clause(outdated, 'is')} not of the newest revision",
        f"{case.label} spec.updateStrategy.type",
    )
    since = case.spec_changed_at
    age = None if since is None else case.now - since
    if age is not None and age >= 30 * MINUTE:
        assessment.notes(
            f"the newest template has waited for {human_duration(age)}", f"{case.label} metadata.managedFields", since
        )
    elif age is not None:
        assessment.contradicts(
            f"the template changed {human_duration(age)} ago: the pods may be deleted soon", at=since
        )
    sentence = (
        f"{names(outdated)} {'runs' if len(outdated) == 1 else 'run'} an older revision: with "
        "OnDelete a pod is updated only when it is deleted"
    )
    first, watch = next_to_replace(found[0]), case.show("pods")
    remedy = Remedy("delete-pod", label_of(first), (("uid", first["metadata"].get("uid")),))
    advice = as_advice(found[1], watch, also=". Or set the strategy to RollingUpdate", remedies=(remedy,))
    objects = [case.label, *(p.label for p in outdated)]
    owner = owner_of_object(case.obj, case.evidence)
    field = field_above(case.evidence, case.obj, "on-delete-drift") if owner is not None else ""
    if owner is not None and field:
        assessment.suggests(f"{owner.label} asks for OnDelete", f"{owner.label} {field}", since)
        sentence += f", and {field} of {owner.label} asks for that"
        advice = Fix(
            f"Set {field} of {owner.label} to RollingUpdate, or delete the pods one at a time, and wait each time until the new pod is ready",
            (change_above(case.evidence, case.obj, "on-delete-drift", owner.ref or case.ref, "RollingUpdate"), watch),
            "the pods are replaced, one after the other",
        )
        objects = [owner.label, *objects]
    elif owner is not None and owner.label:
        # Operators choose OnDelete to replace the pods themselves, one by one, in an order that is safe for the data.
        advice = Fix(f"Leave the deletions to {owner.name}. If it does not go on, see its log", (watch,))
        is_slow = age is not None and age >= 120 * MINUTE
        return assessment.finding(sentence, advice, objects, since=since, severity="problem" if is_slow else "progress")
    return assessment.finding(sentence, advice, objects, since=since)


CANARY = 30 * MINUTE
"""How long a canary usually runs. A partition that stays longer is probably forgotten."""


@cause("A partition holds the update back", "rollout", needs=("pods", "controllerrevisions", "configmaps"))
def partition_forgotten(case: Case) -> Hypothesis | None:
    """A partition has kept the lower ordinals on an older revision for some time."""
    found = misconfigurations.partition_forgotten(case.obj, _living(case), case.update_hash) if case.partition else None
    if found is None or unfinished_change(case) is not None:
        return None
    held_back = [p for p in case.pods if p.pod in found[0]]
    assessment = Assessment().proves(
        f"partition is {case.partition}, and {names(held_back)} below it {verb(held_back, 'is')} not of the "
        "newest revision",
        f"{case.label} spec.updateStrategy.rollingUpdate.partition",
    )
    since = _since(case)
    age = None if since is None else case.now - since
    all_healthy = all(p.is_healthy for p in case.pods)
    updated = [p for p in case.pods if not case.held_back(p) and case.updated(p)]
    if updated and all(p.is_healthy for p in updated):
        assessment.notes(f"{names(updated)} at or above it {verb(updated, 'is')} updated and ready")
    elif case.partition >= case.desired:
        assessment.notes("it is above every ordinal, so no pod is updated", f"{case.label} spec.replicas")
    if age is None:
        assessment.missing("its start is not known")
    elif age < CANARY:
        assessment.contradicts(f"it has been set for only {human_duration(age)}, so it may be a canary", at=since)
    else:
        assessment.suggests(f"it has been set for {human_duration(age)}", f"{case.label} metadata.managedFields", since)
    if not all_healthy:
        assessment.contradicts("not all of its pods are ready: the update may be held back on purpose")
    sentence = f"the partition of {case.partition} keeps {names(held_back)} on an older revision" + (
        f", for {human_duration(age)}" if age is not None else ""
    )
    old = last_healthy(case)
    back = f", or go back to revision {old.number} ({old.name})" if old is not None else ""
    broken = [p for p in updated if not p.is_healthy]
    if broken:
        advice = Fix(
            f"Leave the partition as it is: {names(broken)} with the newest revision cannot serve, and it keeps the other pods "
            f"from that revision. Correct the revision first{back}",
            (case.describe("pod", broken[0].name),),
        )
    else:
        advice = as_advice(found[1], also=back, remedies=(Remedy("partition", case.label, (("to", 0),)),))
    return assessment.finding(sentence, advice, [case, *held_back], since=since)


def _living(case: Case) -> list[Obj]:
    return [p.pod for p in case.pods if p.stage != "failed"]


def _since(case: Case) -> Instant | None:
    """Return when the partition began to hold the newest revision back: the last write of the spec, else the revision's creation."""
    if case.spec_changed_at is not None:
        return case.spec_changed_at
    newest = next((r for r in case.revisions if r.hash == case.update_hash), None)
    return created_at(newest.obj) if newest is not None else None


@cause(
    "The rollout has exceeded its progress deadline", "rollout", "symptom", needs=("deployments", "replicasets", "pods")
)
def progress_deadline(case: Case) -> Hypothesis | None:
    """The rollout has exceeded progressDeadlineSeconds: its new pods do not become available, for some other reason."""
    if case.kind != "Deployment":
        return None
    progressing = condition(case.obj, "Progressing")
    if progressing is None or progressing.get("reason") != "ProgressDeadlineExceeded":
        return None
    waiting = [p for p in case.unhealthy_pods if case.updated(p)]
    if waiting and all(case.awaited_job(p) is not None for p in waiting):
        return None  # It goes on when their Job is done, however late that is.
    at = transition_at(progressing)
    seconds = case.spec.get("progressDeadlineSeconds", 600)
    assessment = Assessment().proves(
        progressing.get("message") or "ProgressDeadlineExceeded", f"{case.label} condition Progressing", at
    )
    ready = [p for p in case.outdated if p.stage == "ready"]
    if ready:
        assessment.notes(f"{plural(len(ready), 'pod')} of the previous revision still {verb(ready, 'serves')}")
    sentence = (
        f"the rollout of {case.label} has made no progress for {seconds} s; Kubernetes does not roll it back by itself"
    )
    advice = advice_with_rollback(
        case,
        "Find out why its new pods are not available",
        kubectl("rollout", "status", case.resource, n=case.namespace, watch="false"),
    )
    return assessment.finding(sentence, advice)


CREATION = 10 * SECOND
"""So long at most it takes until the first pod of a new ReplicaSet exists."""


@cause(
    "Nothing is wrong: a change is in progress",
    "rollout",
    "symptom",
    needs=("pods", "events", "controllerrevisions", "replicasets"),
)
def rollout_in_progress(case: Case) -> Hypothesis | None:
    """Nothing is wrong: a change is in progress. The finding estimates how long it still takes."""
    if case.server_fixed:
        return _next_start(case)
    unhealthy = case.unhealthy_pods
    outdated = [p for p in case.outdated if not case.held_back(p)]
    if case.strategy == "OnDelete" or case.spec.get("paused"):
        outdated = []
    left = len({p.name for p in (*unhealthy, *outdated)}) + case.missing_count
    if not left and not case.unobserved:
        return None
    last_change = last_progress(case)
    pod_time = time_per_pod(case)
    assessment = Assessment()
    jobs = [job for p in unhealthy if (job := case.awaited_job(p)) is not None]
    if jobs:
        name = name_of(jobs[0])
        assessment.proves(f"{unhealthy[0].name} waits for Job/{name}, which runs", f"Job/{name} status")
    elif last_change is not None:
        allowed = (
            max(2 * (pod_time or 0), max((case.startup_limit(p) for p in unhealthy), default=0), 30 * SECOND)
            + case.min_ready
        )
        if not case.pods and case.kind == "Deployment":
            allowed = CREATION
        age = case.now - last_change.at
        if age <= allowed:
            assessment.proves(f"{last_change.message} {human_duration(age)} ago", last_change.regarding, last_change.at)
        else:
            assessment.contradicts(
                f"nothing has changed for {human_duration(age)}", last_change.regarding, last_change.at
            )
            assessment.notes(f"{plural(left, 'pod')} {verb(left, 'is')} left")
    if not assessment.supporting:
        return None
    starting = [p for p in unhealthy if p.stage in ("unready", "creating", "init") and not case.is_late(p)]
    if starting:
        assessment.notes(f"{starting[0].name} is still within its normal start time")
    becoming_available = [p for p in case.pods if case.is_becoming_available(p)]
    if becoming_available:
        assessment.notes(
            f"{becoming_available[0].name} is ready, and counts as available {case.min_ready // SECOND} s later"
        )
    if any(p.stage in ("crashing", "image", "config", "failed", "lost") for p in unhealthy):
        assessment.contradicts("some of its pods fail")
    loop = find_churn(case)
    if loop is not None:
        assessment.contradicts(
            f"{loop.pod} was re-created {loop.times} times: that is not progress", case.label, loop.since
        )
    done = case.desired - min(left, case.desired)
    time_left = f"; about {human_duration(pod_time * left)} left" if pod_time else ""
    # kubectl knows no rollout status for OnDelete.
    status = kubectl("rollout", "status", case.resource, n=case.namespace, watch="false")
    has_status = case.has_generation and case.strategy != "OnDelete"
    advice = Fix("Wait", (status if has_status else case.show(case.resource),))
    if jobs:
        name = name_of(jobs[0])
        time_left = f": its new pods wait for Job/{name}, which runs"
        advice = Fix(
            f"Wait until Job/{name} is done. Do not go back to an earlier revision, or delete the Job, while it changes the data",
            (case.show_logs(f"job/{name}", all_containers=True),),
        )
    sentence = (
        f"{case.label} is changing: {done} of {case.desired} pods are done"
        + (f", one every {human_duration(pod_time)}" if pod_time else "")
        + time_left
    )
    return assessment.finding(sentence, advice, severity="progress")


def _next_start(case: Case) -> Hypothesis | None:
    pods = case.unhealthy_pods
    assessment = Assessment().proves(f"{case.server_fixed} since the last crash", pods[0].status_path)
    sentence = f"{names(pods)} crashed for want of a server, and {case.server_fixed} since: the next start will tell whether that has helped"
    advice = Fix("Wait: the kubelet starts a container again within five minutes. Then diagnose it again")
    title = "Waiting for the next restart"
    return assessment.finding(sentence, advice, title=title, severity="progress")


@cause(
    "The new pods do not become available, so the old ones stay",
    "rollout",
    "mechanism",
    needs=("deployments", "replicasets", "pods"),
)
def unhealthy_surge(case: Case) -> Hypothesis | None:
    """The rollout is stuck: its new pods do not become available, so the old ones stay."""
    if case.kind != "Deployment" or case.strategy != "RollingUpdate" or not case.update_hash or not case.outdated:
        return None
    unhealthy = [
        p
        for p in case.unhealthy_pods
        if case.updated(p) and p.stage != "terminating" and case.is_late(p) and case.awaited_job(p) is None
    ]
    ready = [p for p in case.outdated if p.stage == "ready"]
    if not unhealthy or not ready:
        return None
    assessment = Assessment().suggests(
        f"{names(unhealthy)}, of the newest revision, {verb(unhealthy, 'is')} not available",
        f"{unhealthy[0].label} condition Ready",
        unhealthy[0].since,
    )
    assessment.notes(
        f"{plural(len(ready), 'pod')} of the previous revision still {verb(ready, 'serves')}",
        f"{case.label} status.availableReplicas",
    )
    sentence = (
        f"the rollout of {case.label} waits: {clause(unhealthy, 'does')} not become available, and "
        f"{plural(len(ready), 'old pod')} still {verb(ready, 'serves')}"
    )
    advice = advice_with_rollback(
        case, "Find out why the new pods are not available", case.describe("pod", unhealthy[0].name)
    )
    return assessment.finding(sentence, advice, [case, *unhealthy])
