"""The template is correct again, but a pod of the bad revision never became ready and blocks the ordered rollout.

Kubernetes replaces no pod, not even that one, before it is ready (kubernetes/kubernetes#67250).
"""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.times import human_duration
from quorate.model.events import instant
from quorate.model.fix import Delete, Fix, Remedy
from quorate.model.pod_state import PodState
from quorate.model.unseen import is_from_text

ID = "broken-rollback"
TITLE = "A pod of a bad revision blocks the rollback"
NEEDS = ("pods", "controllerrevisions.apps")
EXPLAINS = (
    "not-ready",
    "crash-application",
    "crash-command",
    "crash-out-of-memory",
    "crash-signal",
    "image-not-found",
    "image-name-invalid",
    "registry-refused",
    "registry-unreachable",
    "config-error",
    "config-map-missing",
    "secret-missing",
    "config-key-missing",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "init-stuck",
    "insufficient-cpu",
    "insufficient-memory",
    "node-selector-unmatched",
    "insufficient-other",
    "slow-start",
    "pull-secret-missing",
    "node-affinity-unmatched",
    "bootstrap-deadlock",
    "taints-untolerated",
    "on-delete-drift",
    "image-never-pulled",
    "mount-failed",
    "file-missing",
    "setting-wrong",
    "logged-error",
    "wrong-architecture",
    "image-platform",
    "volume-permission",
    "read-only-root",
    "heap-exhausted",
    "variable-unexpanded",
    "port-taken",
    "privilege-missing",
    "file-too-open",
    "startup-probe-wrong",
    "memory-limit-too-low",
    "mount-path-wrong",
    "localhost-refused",
    "host-port-taken",
    "data-version",
)


def detect(case: Case) -> Hypothesis | None:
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
    assessment = Assessment()
    assessment.supports(
        0.85,
        f"{pod.name} is not ready and runs revision {revision}, not the newest, {case.update_hash}",
        f"{pod.label} metadata.labels[controller-revision-hash]",
        pod.since,
    )
    assessment.supports(
        0.4, "the controller replaces no pod before this one is ready", f"{case.label} spec.podManagementPolicy"
    )
    template_changed_at, created = case.spec_changed_at, instant(pod.pod["metadata"].get("creationTimestamp"))
    if template_changed_at is not None and created is not None and template_changed_at >= created:
        assessment.supports(
            0.5,
            f"the template was changed {human_duration(template_changed_at - created)} after the pod was created",
            f"{case.label} metadata.managedFields",
            template_changed_at,
        )
    older = [p for p in case.pods if p.stage == "ready" and case.updated(p)]
    if older:
        assessment.supports(0.2, f"pods of the newest revision are ready ({older[0].name})")
    sentence = (
        f"{pod.name}, of the abandoned revision {revision}, never became ready and blocks {case.label} from "
        f"rolling out {case.update_hash}"
    )
    advice = Fix(
        f"The template is correct now, so delete {pod.name}. The new pod runs {case.update_hash}, and the rollout "
        "continues",
        (Delete(case.ref_to("Pod", pod.name)),),
        "check first that the template is correct: otherwise the new pod fails too",
        (Remedy("delete-pod", pod.label, (("uid", pod.pod["metadata"].get("uid")), ("revision", revision))),),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[pod.label, case.label], advice=advice)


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
    assessment = Assessment().supports(
        0.7, f"no pod of revision {case.hash_of(stuck[0])} is ready", stuck[0].label, stuck[0].since
    )
    assessment.supports(0.4, f"pods of the newest revision are ready ({good[0].name})")
    sentence = f"{names(stuck)} cannot start with an old revision, and under OnDelete {case.label} does not replace it by {case.update_hash}, which runs"
    advice = Fix(
        f"Delete {names(stuck)}: the new pods have the present template",
        tuple(Delete(case.ref_to("Pod", p.name)) for p in stuck),
        "delete no pod that serves",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[*(p.label for p in stuck), case.label], advice=advice)


def _by_image(case: Case) -> Hypothesis | None:
    """Find it in descriptions, which show no revisions: the only pod that fails has another image than the template."""
    wanted = {
        c.get("name"): str(c.get("image") or "") for c in (case.template.get("spec") or {}).get("containers") or ()
    }
    for pod in case.in_stage("image", "crashing") if len(case.unhealthy_pods) == 1 else ():
        old, new = str(pod.container_spec().get("image") or ""), wanted.get(pod.container)
        others = {c.get("image") for p in case.in_stage("ready") for c in p.pod["spec"].get("containers") or ()}
        # Admission may put a mirror before the name, or a digest behind it. Ready pods that were not described may have the old one.
        if (
            not old
            or not new
            or new.rpartition("/")[2] in old
            or old in others
            or (case.ready and pod.stage != "image")
        ):
            continue
        assessment = Assessment().supports(
            0.85, f"{pod.name} has the image {old}, and the template {new}", f"{case.label} spec.template"
        )
        sentence = (
            f"{pod.name} still has the image {old}, never became ready, and blocks {case.label} from rolling out {new}"
        )
        advice = Fix(
            f"The template has another image now, so delete {pod.name}. The new pod runs {new}",
            (Delete(case.ref_to("Pod", pod.name)),),
            "check first that the template is correct: otherwise the new pod fails too",
        )
        return assessment.finding(ID, TITLE, sentence, objects=[pod.label, case.label], advice=advice)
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
