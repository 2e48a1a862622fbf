"""Choose a revision that is known to have been healthy, and go back to it."""

from quorate.diagnose.awaited_jobs import preparing_job
from quorate.diagnose.case import Case
from quorate.diagnose.fixing.steps import PlanStep, RemedyError
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.workload import Revision
from quorate.kube import Obj
from quorate.model.application import Decision
from quorate.model.disruption import gate
from quorate.model.events import instant
from quorate.model.fix import Delete, ObjectRef, Patch, Remedy, Wait, restart
from quorate.model.pod_state import PodState

TEMPLATE_CAUSES = frozenset(
    {
        "image-not-found",
        "image-name-invalid",
        "image-never-pulled",
        "registry-refused",
        "crash-application",
        "crash-command",
        "crash-out-of-memory",
        "crash-signal",
        "config-error",
        "config-map-missing",
        "config-key-missing",
        "secret-missing",
        "pull-secret-missing",
        "readiness-probe-wrong",
        "liveness-probe-wrong",
        "init-stuck",
        "insufficient-cpu",
        "insufficient-memory",
        "insufficient-other",
        "node-selector-unmatched",
        "node-affinity-unmatched",
        "pod-affinity-unmatched",
        "not-ready",
        "progress-deadline",
        "unhealthy-surge",
        "priority-class-missing",
        "service-account-missing",
        "limit-range-refused",
        "pod-security-refused",
        "volume-permission",
        "mount-failed",
        "host-port-taken",
        "scheduling-gated",
        "readiness-gate",
        "start-silent",
    }
)
"""Causes that a change of the pod template can introduce."""
KINDS_WITH_REVISIONS = ("StatefulSet", "Deployment", "DaemonSet")


def template_of(kind: str, revision: Revision) -> Obj:
    """Return the pod template of a revision, as the workload would have it."""
    if kind == "Deployment":
        template = revision.obj["spec"].get("template") or {}
        meta = template.get("metadata") or {}
        labels = {k: v for k, v in (meta.get("labels") or {}).items() if k != "pod-template-hash"}
        return {**template, "metadata": {**meta, "labels": labels}}
    found = ((revision.obj.get("data") or {}).get("spec") or {}).get("template") or {}
    return {k: v for k, v in found.items() if k != "$patch"}


def newest(case: Case) -> Revision | None:
    return next((r for r in case.revisions if r.hash == case.update_hash), None)


def last_healthy(case: Case) -> Revision | None:
    """Return the newest earlier revision that has a ready pod or is the currentRevision of a StatefulSet; None if there is none.

    A revision becomes the currentRevision when all pods run it and are ready. Only the first one is it from the beginning: it
    does not count while pods are missing that have never been created because the pod before them is not ready.
    """
    newest_revision = newest(case)
    if newest_revision is None:
        return None
    ready = {case.hash_of(p) for p in case.in_stage("ready")}
    current = str(case.status.get("currentRevision") or "") if case.kind == "StatefulSet" else ""
    present = template_of(case.kind, newest_revision)
    for revision in reversed(case.revisions):
        if revision.hash == newest_revision.hash or template_of(case.kind, revision) == present:
            continue
        never_ready = revision.number == 1 and case.waits_for_earlier_pod
        if revision.hash in ready or (revision.hash == current and not never_ready):
            return revision
    return None


def choose_revision(case: Case, to: str) -> Revision:
    """Return the revision with this number or name; for "" the last healthy one. Raises RemedyError if there is none."""
    if case.unobserved:
        raise RemedyError(
            f"the newest spec of {case.label} has not been processed: which revision is at fault is not known"
        )
    numbers = ", ".join(str(r.number) for r in case.revisions) or "none"
    if not to:
        old_pods = [p for p in unhealthy_pods(case) if not case.updated(p)]
        if old_pods:
            raise RemedyError(
                f"{old_pods[0].name} is unhealthy too, and not of the newest revision: going back would not help"
            )
        healthy = last_healthy(case)
        if healthy is None:
            raise RemedyError(
                f"no earlier revision of {case.label} is known to have been healthy: say which with --set to=NUMBER (known: {numbers})"
            )
        return healthy
    revision = next((r for r in case.revisions if to in (str(r.number), r.name)), None)
    if revision is None:
        raise RemedyError(f"{case.label} has no revision {to} (known: {numbers})")
    if template_of(case.kind, revision) == (case.spec.get("template") or {}):
        raise RemedyError(f"{case.label} is at revision {to} already")
    return revision


def unhealthy_pods(case: Case) -> list[PodState]:
    """Return the unhealthy pods, without those that are terminating or lost."""
    return [p for p in case.unhealthy_pods if p.stage not in ("terminating", "lost")]


def revision_before_trouble(case: Case) -> Revision | None:
    """Return the revision to go back to if the newest one began the trouble; None if it did not, or if that is not known."""
    paused = case.kind == "Deployment" and case.spec.get("paused")
    if case.kind not in KINDS_WITH_REVISIONS or paused or not (unhealthy_pods(case) or case.missing_count):
        return None
    newest_revision = newest(case)
    since = instant(newest_revision.obj["metadata"].get("creationTimestamp")) if newest_revision is not None else None
    if preparing_job(case.evidence, case.obj, since) is not None:
        return None  # The older program may not know the data that the Job has changed by half.
    try:
        return choose_revision(case, "")
    except RemedyError:
        return None


def rollback_remedy(case: Case) -> Remedy:
    """Return the remedy that goes back. The controller may wait until the unhealthy pods are deleted."""
    waits = case.kind != "Deployment" and (case.ordered or case.strategy == "OnDelete")
    return Remedy("fix-then-delete" if waits else "undo", case.label)


def suggest_rollback(remedy: str, case: Case, finding: Hypothesis) -> Remedy | None:
    """Return the reference to this remedy if it is the one that goes back, and if that helps against the finding."""
    rollback = rollback_remedy(case)
    helps = finding.cause in TEMPLATE_CAUSES and revision_before_trouble(case) is not None
    return rollback if rollback.name == remedy and helps else None


def revert(case: Case, to: Revision) -> PlanStep:
    summary = f"put the template of {case.label} back to revision {to.number} ({to.name})"
    return PlanStep(summary, undo_patch(case, to), case.obj)


def undo_patch(case: Case, to: Revision) -> Patch:
    """Return the patch that goes back to a revision."""
    body = [{"op": "replace", "path": "/spec/template", "value": template_of(case.kind, to)}]
    return Patch(case.ref, body, "json", revision=to.number)


def blocking_pods(case: Case, keep: str = "") -> list[PodState]:
    """Return the pods that never became ready, and that the controller does not replace after the template was corrected."""
    if case.kind not in ("StatefulSet", "DaemonSet") or not (case.ordered or case.strategy == "OnDelete"):
        return []
    return [p for p in case.unhealthy_pods if _blocks(case, p) and case.hash_of(p) != keep]


def delete_blocking_pods(case: Case, keep: str = "") -> tuple[PlanStep, ...]:
    """Return steps that delete the pods which never became ready, after the template was corrected.

    Under OrderedReady the controller waits for such a pod before it replaces any (kubernetes/kubernetes#67250); under
    OnDelete it replaces none. `keep` is the hash of the revision whose pods are correct already.
    """
    blocking = blocking_pods(case, keep)
    if not blocking:
        return ()
    wait = Wait(ObjectRef.of(case.obj), "observed")
    return (
        PlanStep(f"wait until the controller has observed the template of {case.label}", wait),
        *(
            PlanStep(
                f"delete {p.name}: it never became ready, and blocks the rollout",
                Delete(ObjectRef.of(p.pod)),
                p.pod,
                unready=True,
            )
            for p in blocking
        ),
    )


def update_decision(case: Case) -> Decision:
    """Decide whether the pod template may be changed now."""
    return gate(case.evidence, [restart(case.ref)])


def broken_members(case: Case) -> list[PodState]:
    """Return the pods of a StatefulSet that have to be replaced first."""
    unready = [p for p in case.unhealthy_pods if _blocks(case, p) and p.stage != "unseen"]
    # One that runs beside broken ones may only lack the quorum.
    return [p for p in unready if p.stage != "unready"] or unready


def reached_too_late(case: Case) -> list[PodState]:
    """Return the broken pods, if a rolling update would reach them only after a pod that the quorum needs, or maybe never."""
    if case.kind != "StatefulSet" or case.ordered or case.strategy != "RollingUpdate":
        return []
    broken = broken_members(case)
    if not broken or not update_decision(case):
        return broken
    if case.needed is None or case.ready > case.needed:
        return []
    others = [p for p in case.in_stage("ready", "unready") if p not in broken and _blocks(case, p)]
    is_behind = any(p.ordinal < other.ordinal for p in broken for other in others)
    has_probe = any(c.get("readinessProbe") for c in (case.template.get("spec") or {}).get("containers") or ())
    return broken if is_behind or (has_probe and len(broken) > 1 and len(others) + 1 < case.needed) else []


def come_back_unchanged(case: Case) -> list[PodState]:
    """Return the blocking pods that the controller would create from the old template again.

    Without `rollingUpdate` it does so for the ordinals below status.currentReplicas.
    """
    if not case.ordered or case.spec.get("updateStrategy") != {"type": "RollingUpdate"}:
        return []
    current = case.status.get("currentRevision")
    highest = max((p.ordinal for p in case.pods if current and case.hash_of(p) == current), default=0)
    return [p for p in case.unhealthy_pods if _blocks(case, p) and p.ordinal < highest]


def _blocks(case: Case, pod: PodState) -> bool:
    if pod.stage in ("terminating", "lost", "failed"):
        return False
    return case.kind != "StatefulSet" or (pod.ordinal >= case.start and not case.held_back(pod))
