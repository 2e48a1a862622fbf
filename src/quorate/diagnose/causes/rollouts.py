"""Causes for which a rollout does not finish."""

from dataclasses import replace

from quorate.checks import misconfigurations
from quorate.diagnose.advice.source import field_above
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.members import cannot_be_asked, replacement_order
from quorate.diagnose.pods.crashes import find_churn
from quorate.diagnose.rollouts import blocking_pods, last_healthy, newest
from quorate.diagnose.timeline import last_progress, time_per_pod
from quorate.diagnose.unfinished_change import unfinished_change
from quorate.kube.clock import HOUR, MINUTE, SECOND
from quorate.kube.objects import containers_in, name_of
from quorate.kube.pod import condition
from quorate.kube.stateful_sets import RECORD_LABEL
from quorate.kube.times import human_duration
from quorate.model.command import Command, kubectl
from quorate.model.events import created_at, transition_at
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Fix, Patch, Remedy
from quorate.model.pod_state import PodState
from quorate.model.status.unfinished import has_leftover_partition
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural, verb

OF_SETS, OF_DEPLOYMENTS = ("pods", "controllerrevisions"), ("deployments", "replicasets", "pods")
CANARY = 30 * MINUTE
"""So long pods may stay on an older revision on purpose."""


@cause("A pod of a bad revision blocks the rollback", "creation", "origin", needs=OF_SETS)
def broken_rollback(case: Case) -> Hypothesis | None:
    """The template is correct again, but a pod of the bad revision never became ready and blocks the ordered rollout.

    Kubernetes replaces no pod, not even that one, before it is ready (kubernetes/kubernetes#67250).
    """
    pods = blocking_pods(case) if case.kind == "StatefulSet" else []
    pod, old, new = next(((p, *found) for p in pods if (found := _abandoned(case, p))), (None, "", ""))
    if pod is None:
        return None
    fact = f"{pod.name} is not ready and runs {old}, not the newest, {new}"
    assessment = Assessment(pod, case).proves(fact, pod.label, pod.since)
    advice = Fix(
        f"The template is correct now, so delete {pod.name}. The new pod runs {new}, and the rollout continues",
        (case.delete_pod(pod.name),),
        "check first that the template is correct: otherwise the new pod fails too",
        (Remedy("delete-pod", pod.label, (("uid", pod.pod["metadata"].get("uid")), ("revision", case.hash_of(pod)))),),
    )
    sentence = f"{pod.name}, of the abandoned {old}, never became ready and blocks {case.label} from rolling out {new}"
    return assessment.finding(sentence, advice)


def _abandoned(case: Case, pod: PodState) -> tuple[str, str] | None:
    """Return the revision of a pod and the newest, if the pod is left over from a bad one. Descriptions show only images."""
    own, ready = case.hash_of(pod), case.in_stage("ready")
    if not case.update_hash and is_from_text(case.obj) and len(case.unhealthy_pods) == 1:
        old = str(pod.container_spec().get("image") or "")
        new = next((str(c.get("image") or "") for c in containers_in(case.pod_spec) if c["name"] == pod.container), "")
        # Admission may put a mirror before the name. Ready pods that were not described may have the old image.
        differs = old and new.rpartition("/")[2] not in old and all(old not in str(p.containers) for p in ready)
        fails = pod.stage == "image" or (pod.stage == "crashing" and not case.ready)
        return (f"image {old}", new) if differs and fails else None
    if not (own and case.update_hash) or case.updated(pod) or not pod.in_stage_for(case.now, 20 * SECOND):
        return None
    has_served = any(case.hash_of(p) == own for p in ready)
    if case.strategy == "OnDelete":
        is_left = pod.stage in ("unscheduled", "image", "config") and not has_served and any(map(case.updated, ready))
    else:
        is_left = not has_served or own != case.status.get("currentRevision")
    return (f"revision {own}", case.update_hash) if is_left else None


@cause("The Deployment is paused", "rollout", needs=("deployments", "replicasets"))
def deployment_paused(case: Case) -> Hypothesis | None:
    """The Deployment is paused, so changes of its template are not rolled out."""
    if case.kind != "Deployment" or not case.spec.get("paused"):
        return None
    progressing = condition(case.obj, "Progressing") or {}
    since = transition_at(progressing) if progressing.get("reason") == "DeploymentPaused" else None
    assessment = Assessment().proves("spec.paused is true", f"{case.label} spec.paused", since)
    if since is not None and case.now - since < MINUTE:
        assessment.contradicts(f"it was paused {case.age(since)} ago, perhaps on purpose")
    waits = case.outdated or (not case.update_hash and (case.pods or case.was_read("replicasets.apps")))
    effect = "a changed template is not rolled out" if waits else "no change waits"
    advice = Fix(
        "Resume it, unless it was paused on purpose",
        (Patch(case.ref, {"spec": {"paused": None}}),),
        "all changes made while it was paused are rolled out at once",
        (Remedy("resume", case.label),),
    )
    sentence = f"{case.label} is paused{case.lasting(since)}: {effect}"
    return assessment.finding(sentence, advice, severity="problem" if waits else "notice")


def _held_back(case: Case, pods: list[PodState], by: str, field: str) -> tuple[Assessment, int | None]:
    """Assess pods that a setting keeps on an older revision, and return since when it does."""
    revision = newest(case)
    since = case.spec_changed_at or (created_at(revision.obj) if revision else None)
    fact = f"{by}, and {clause(pods, 'is')} not of the newest revision"
    assessment = Assessment(case, *pods).proves(fact, f"{case.label} spec.updateStrategy.{field}", since)
    if since is None:
        assessment.missing("its start is not known")
    elif case.now - since < CANARY:
        assessment.contradicts(f"it has been so for only {case.age(since)}, so it may be a canary", at=since)
    return assessment, since


@cause("OnDelete: pods are updated only when they are deleted", "rollout", "mechanism", needs=OF_SETS)
def on_delete_drift(case: Case) -> Hypothesis | None:
    """The update strategy is OnDelete: pods keep their old revision until they are deleted."""
    if case.strategy != "OnDelete" or unfinished_change(case):  # A rollout chooses the pods itself.
        return None
    living = [p.pod for p in case.pods if p.stage != "failed"]
    if (found := misconfigurations.on_delete_drift(case.obj, living, case.update_hash, case.application)) is None:
        return None
    pods, owner = [p for p in case.pods if p.pod in found[0]], owner_of_object(case.obj, case.evidence)
    assessment, since = _held_back(case, pods, "updateStrategy is OnDelete", "type")
    sentence = f"{clause(pods, 'runs')} an older revision: with OnDelete a pod is updated only when it is deleted"
    if owner and owner.ref and (field := field_above(case.evidence, case.obj, "on-delete-drift")):
        advice = Fix(f"Set {field} of {owner.label} to RollingUpdate", risk="the pods are replaced one by one")
        return assessment.finding(
            f"{sentence}, and {field} of {owner.label} asks for that", advice, [owner, case, *pods]
        )
    if owner and owner.label:
        # Operators choose OnDelete to replace the pods in an order that is safe for the data.
        advice = Fix(f"Leave the deletions to {owner.name}. If it does not go on, see its log", (case.show("pods"),))
        is_slow = since is not None and case.now - since >= 2 * HOUR
        return assessment.finding(sentence, advice, severity="problem" if is_slow else "progress")
    first = replacement_order(case, pods)[0]
    remedy = Remedy("delete-pod", first.label, (("uid", first.pod["metadata"].get("uid")),))
    steps = (case.delete_pod(first.name), case.show("pods"))
    advice = as_advice(found[1], also=". Or set the strategy to RollingUpdate", steps=steps, remedies=(remedy,))
    return assessment.finding(sentence, _by_rollout(case, advice, pods))


def _by_rollout(case: Case, advice: Fix, pods: list[PodState]) -> Fix:
    outdated = [pod.pod for pod in pods]
    guarded = misconfigurations.by_rollout(
        case.evidence, case.obj, outdated, advice, queries_fail=cannot_be_asked(case)
    )
    return as_advice(guarded) if guarded else advice


@cause("A partition holds the update back", "rollout", needs=(*OF_SETS, "configmaps"))
def partition_forgotten(case: Case) -> Hypothesis | None:
    """A partition has kept the lower ordinals on an older revision for some time."""
    living = [p.pod for p in case.pods if p.stage != "failed"]
    found = misconfigurations.partition_forgotten(case.obj, living, case.update_hash) if case.partition else None
    if found is None and has_leftover_partition(case.evidence, case.obj):
        return _leftover_partition(case)
    # While pods of the newest revision fail, the partition does what it is for.
    if found is None or unfinished_change(case) or any(map(case.updated, case.unhealthy_pods)):
        return None
    pods, old = [p for p in case.pods if p.pod in found[0]], last_healthy(case)
    assessment, since = _held_back(case, pods, f"partition is {case.partition}", "rollingUpdate.partition")
    back = f", or go back to revision {old.number} ({old.name})" if old else ""
    advice = as_advice(found[1], also=back, remedies=(Remedy("partition", case.label, (("to", 0),)),))
    advice = _by_rollout(case, advice, pods)
    if case.unhealthy_pods:
        assessment.contradicts("not all of its pods are ready: the update may be held back on purpose")
    sentence = f"the partition of {case.partition} keeps {names(pods)} on an older revision{case.lasting(since)}"
    if since is not None and case.now - since < CANARY and not case.unhealthy_pods and len(pods) < len(case.pods):
        advice = replace(advice, title=f"If this is a canary, nothing has to be done yet. {advice.title}")
        return assessment.finding(sentence, advice, severity="progress")
    return assessment.finding(sentence, advice)


def _leftover_partition(case: Case) -> Hypothesis | None:
    field = f"{case.label} spec.updateStrategy.rollingUpdate.partition"
    assessment = Assessment().proves(f"partition is {case.partition}, which a resize or rollout by Quorate sets", field)
    if case.was_read("configmaps"):
        advice = Fix(
            "No change is recorded, so reset the partition", (Patch(case.ref, misconfigurations.NO_PARTITION),)
        )
    else:
        assessment.missing("ConfigMaps were not read: one may record a change that is in progress")
        advice = Fix("Check whether a change is in progress", (case.show("configmaps", l=RECORD_LABEL),))
    sentence = f"{case.label} has the partition {case.partition}: upgrades succeed, but update no pod"
    return assessment.finding(sentence, advice)


def _status(case: Case) -> Command:
    if case.has_generation and case.strategy != "OnDelete":
        return kubectl("rollout", "status", case.resource, n=case.namespace, watch="false")
    return case.show(case.resource)


@cause("The rollout has exceeded its progress deadline", "rollout", "symptom", needs=OF_DEPLOYMENTS)
def progress_deadline(case: Case) -> Hypothesis | None:
    """The rollout has exceeded progressDeadlineSeconds: its new pods do not become available, for some other reason."""
    progressing = condition(case.obj, "Progressing") or {} if case.kind == "Deployment" else {}
    if progressing.get("reason") != "ProgressDeadlineExceeded" or any(map(case.awaited_job, case.unhealthy_pods)):
        return None
    message = progressing.get("message") or progressing["reason"]
    assessment = Assessment().proves(message, f"{case.label} condition Progressing", transition_at(progressing))
    seconds = case.spec.get("progressDeadlineSeconds", 600)
    sentence = f"the rollout of {case.label} has made no progress for {seconds} s; Kubernetes does not roll it back"
    return assessment.finding(sentence, Fix("Find out why its new pods are not available", (_status(case),)))


@cause("The new pods do not become available, so the old ones stay", "rollout", "mechanism", needs=OF_DEPLOYMENTS)
def unhealthy_surge(case: Case) -> Hypothesis | None:
    """The rollout is stuck: its new pods do not become available, so the old ones stay."""
    old = [p for p in case.outdated if p.stage == "ready" and case.kind == "Deployment"]
    new = [p for p in case.unhealthy_pods if old and case.updated(p) and p.stage != "terminating"]
    if not (late := [p for p in new if case.is_late(p)]):
        return None
    fact = f"{clause(late, 'does')} not become available, and {plural(len(old), 'old pod')} still {verb(old, 'serves')}"
    advice = Fix("Find out why the new pods are not available", (case.describe("pod", late[0].name),))
    assessment = Assessment(case, *late).suggests(fact, f"{late[0].label} condition Ready", late[0].since)
    return assessment.finding(f"the rollout of {case.label} waits: {fact}", advice)


@cause(
    "A change is in progress, with no problem so far", "rollout", "symptom", needs=(*OF_SETS, "events", "replicasets")
)
def rollout_in_progress(case: Case) -> Hypothesis | None:
    """A change is in progress, with no problem so far. The finding estimates how long it still takes."""
    unhealthy, assessment, advice = case.unhealthy_pods, Assessment(), Fix("Wait", (_status(case),))
    if case.server_fixed:
        sentence = f"{names(unhealthy)} crashed for want of a server, and {case.server_fixed} since: the next start will tell whether that has helped"
        assessment.proves(f"{case.server_fixed} since the last crash", unhealthy[0].status_path)
        advice = Fix("Wait: the kubelet starts a container again within five minutes. Then diagnose it again")
        return assessment.finding(sentence, advice, title="Waiting for the next restart", severity="progress")
    rolls = case.strategy != "OnDelete" and not case.spec.get("paused")
    outdated = [p for p in case.outdated if rolls and not case.held_back(p)]
    left = len({p.name for p in (*unhealthy, *outdated)}) + case.missing_count
    if not left and not case.unobserved:
        return None
    last, each = last_progress(case), time_per_pod(case) or 0
    outlook = f", one every {human_duration(each)}; about {human_duration(each * left)} left" if each else ""
    if job := next((name_of(job) for job in map(case.awaited_job, unhealthy) if job), ""):
        outlook = f": its new pods wait for Job/{job}, which runs"
        assessment.proves(f"{unhealthy[0].name} waits for Job/{job}, which runs", f"Job/{job} status")
        do = f"Wait until Job/{job} is done. Do not go back to an earlier revision, or delete the Job, while it changes the data"
        advice = Fix(do, (case.show_logs(f"job/{job}", all_containers=True),))
    elif unhealthy and all(map(case.advances, unhealthy)):
        assessment.suggests(
            f"init container {unhealthy[0].container} is at work: {case.log_of(unhealthy[0])[-1].text[:200]}"
        )
    elif last is not None and case.now - last.at <= _patience(case, each):
        assessment.proves(f"{last.message} {case.age(last.at)} ago", last.regarding, last.at)
    if any(p.stage in ("crashing", "image", "config", "failed", "lost") for p in unhealthy):
        assessment.contradicts("some of its pods fail")
    if loop := find_churn(case):
        assessment.contradicts(f"{loop.pod} was re-created {loop.times} times: that is not progress", case.label)
    sentence = f"{case.label} is changing: {max(0, case.desired - left)} of {case.desired} pods are done{outlook}"
    return assessment.finding(sentence, advice, severity="progress")


def _patience(case: Case, per_pod: int) -> int:
    """Return how long a rollout may show no progress."""
    if case.kind == "Deployment" and not case.pods:
        return 10 * SECOND  # The first pod of a ReplicaSet is created at once.
    return max(30 * SECOND, 2 * per_pod, *map(case.startup_limit, case.unhealthy_pods)) + case.min_ready
