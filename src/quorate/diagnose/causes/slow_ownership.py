"""The kubelet changes the owner of every file on a large volume (fsGroup) before it starts the pod."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.mounts import TIMED_OUT, pods_waiting_for_volumes
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import claim_names
from quorate.model.command import describe, logs
from quorate.model.fix import Fix

ID = "slow-ownership"
TITLE = "The owner of every file on a volume is being changed"
NEEDS = ("pods", "events")
EXPLAINS = (
    "init-stuck",
    "config-error",
    "start-silent",
    "mount-failed",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
)

REASON = "VolumePermissionChangeInProgress"
_RECURSIVE = lazy_regex(r"\bch(?:own|mod|grp) (?:-\w*R\w*|--recursive)\b")


def detect(case: Case) -> Hypothesis | None:
    for pod in case.in_stage("creating", "init"):
        events = case.events_of(pod.pod, REASON)
        if not events:
            continue
        latest = events[-1]
        assessment = Assessment().supports(0.92, latest.message, f"event on {pod.label}", events[0].first)
        context = pod.pod["spec"].get("securityContext") or {}
        group, claims = context.get("fsGroup"), claim_names(pod.pod)
        if group is not None:
            assessment.supports(0.4, f"fsGroup is {group}", f"{pod.label} spec.securityContext.fsGroup")
        files = latest.message.partition("processed ")[2].rstrip(".")
        sentence = (
            f"{pod.name} waits until the kubelet has changed the owner of every file on {', '.join(claims) or 'its volume'}"
            f"{f' to fsGroup {group}' if group is not None else ''}{f' ({files} so far)' if files else ''}"
        )
        advice = _advice(case, pod.name)
        return assessment.finding(ID, TITLE, sentence, objects=[pod.label], advice=advice)
    return _untold(case) or _by_init_container(case) or _by_selinux(case)


def _by_selinux(case: Case) -> Hypothesis | None:
    """With SELinux, CRI-O gives each file a label while it creates the container, and the kubelet does not wait so long."""
    for pod in case.in_stage("config", "creating"):
        event = next(
            (e for e in case.events_of(pod.pod, "Failed") if "stage container volume configuration" in e.message), None
        )
        if event is None or not claim_names(pod.pod):
            continue
        assessment = Assessment().supports(0.85, event.message, f"event on {pod.label}", event.first)
        sentence = (
            f"{pod.name} waits until CRI-O has given every file on {', '.join(claim_names(pod.pod))} its SELinux label"
        )
        advice = Fix(
            "Wait until it is done. For the next time let the volume be mounted with its label (seLinuxChangePolicy: MountOption, if its driver can)",
            (describe("pod", pod.name, n=case.namespace),),
            "do not delete the pod meanwhile: the change would begin again",
        )
        return assessment.finding(
            ID, "Every file on a volume gets its SELinux label", sentence, objects=[pod.label], advice=advice
        )
    return None


def _by_init_container(case: Case) -> Hypothesis | None:
    """Charts do the same in an init container, at each start."""
    for pod in case.in_stage("init"):
        container = pod.container_spec()
        command = _RECURSIVE.search(
            " ".join(map(str, (*(container.get("command") or ()), *(container.get("args") or ()))))
        )
        if (
            command is None
            or pod.running_since is None
            or pod.restarts
            or not pod.in_stage_for(case.now, case.startup_limit(pod))
        ):
            continue
        assessment = Assessment().supports(
            0.8,
            f"init container {pod.container} runs {command[0]}, and has not ended",
            pod.status_path,
            pod.running_since,
        )
        sentence = f"{pod.name} waits until init container {pod.container} has gone through every file on {', '.join(claim_names(pod.pod)) or 'its volume'} ({command[0]})"
        advice = Fix(
            "Wait until it is done. Then leave that to fsGroup with fsGroupChangePolicy: OnRootMismatch, which only looks at the root of the volume",
            (logs(pod.name, case.namespace, pod.container),),
            "do not delete the pod meanwhile: the change would begin again",
        )
        return assessment.finding(ID, TITLE, sentence, objects=[pod.label], advice=advice)
    return None


def _untold(case: Case) -> Hypothesis | None:
    """Before 1.33 no event tells of it: the volume is attached, and the kubelet only says that it has waited in vain."""
    for waiting in pods_waiting_for_volumes(case):
        pod, context = waiting.pod, waiting.pod.pod["spec"].get("securityContext") or {}
        attached = case.events_of(pod.pod, "SuccessfulAttachVolume")
        changes_all = context.get("fsGroup") is not None and context.get("fsGroupChangePolicy") != "OnRootMismatch"
        if (
            not (attached and changes_all)
            or waiting.attach
            or not all(TIMED_OUT.search(t.message) for t in waiting.mount)
        ):
            continue
        assessment = Assessment().supports(
            0.5,
            "its volume is attached, and no event names an error of the mount",
            f"event on {pod.label}",
            attached[-1].last,
        )
        assessment.supports(
            0.4, f"fsGroup is {context['fsGroup']}, for every file at each start", f"{pod.label} spec.securityContext"
        )
        assessment.missing(f'the log of the kubelet of {pod.node}, which would say "Setting volume ownership"')
        sentence = (
            f"{pod.name} probably waits until the kubelet has changed the owner of every file on "
            f"{', '.join(claim_names(pod.pod)) or 'its volume'} to fsGroup {context['fsGroup']}"
        )
        return assessment.finding(ID, TITLE, sentence, objects=[pod.label], advice=_advice(case, pod.name))
    return None


def _advice(case: Case, pod: str) -> Fix:
    return Fix(
        "Wait until it is done. Then set fsGroupChangePolicy: OnRootMismatch, so that the next start only looks at the root of "
        "the volume",
        (describe("pod", pod, n=case.namespace),),
        "do not delete the pod meanwhile: the change would begin again",
    )
