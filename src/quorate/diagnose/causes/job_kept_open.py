"""The work of a Job has ended, but another ordinary container of its pod runs on, so the Job never completes."""

from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.helper_containers import why_it_never_ends
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.clock import HOUR, MINUTE, Duration
from quorate.kube.times import human_duration
from quorate.model.command import kubectl, logs
from quorate.model.events import instant
from quorate.model.fix import Fix, Manual
from quorate.model.logs.messages import log_of
from quorate.model.logs.recovery_messages import SERVING
from quorate.model.pod_state import PodState, containers_done

ID = "job-kept-open"
TITLE = "A container that never ends keeps the Job open"
NEEDS = ("pods", "jobs.batch")
EXPLAINS = ("not-ready", "crash-application")

NATIVE_SINCE = "1.29"
QUIT = {"istio-proxy": ("pilot-agent", "request", "POST", "quitquitquit")}
"""Commands by which a proxy ends with code 0, so that the pod counts as succeeded."""


def detect(case: Case) -> Hypothesis | None:
    for pod in case.in_stage("ready", "unready"):
        done = containers_done(pod.pod)
        if done and (finding := _kept(case, pod, done)) is not None:
            return finding
    return None


def _patience(case: Case, pod: PodState, running: list[dict[str, Any]]) -> Duration:
    """Return how long containers of unknown use may run on. Those of another program whose logs show no progress get less time."""
    images = [c.get("image") for c in pod.pod["spec"]["containers"]]
    ends = ([w.text for w in log_of(case.evidence, pod.pod, c["name"])[-3:]] for c in running)
    is_idle = all(lines and ((len(lines) > 1 and len(set(lines)) == 1) or SERVING.search(lines[-1])) for lines in ends)
    return 10 * MINUTE if is_idle and len(set(images)) == len(images) else HOUR


def _kept(case: Case, pod: PodState, done: list[dict[str, object]]) -> Hypothesis | None:
    names = {str(s["name"]) for s in done}
    running = [c for c in pod.pod["spec"]["containers"] if c["name"] not in names]
    template = (case.template.get("spec") or {}) if case.kind == "Job" else {}
    reasons = [why_it_never_ends(c, template) for c in running]
    ended = max((instant(s["state"]["terminated"].get("finishedAt")) or 0 for s in done), default=0)  # type: ignore[index]
    age = case.now - ended if ended else 0
    known = [r for r in reasons if r is not None]
    # Several containers may share the work, and some take longer.
    # Who pastes it has waited.
    if (
        not running
        or (age < 2 * MINUTE and not case.evidence.text)
        or (len(known) < len(running) and age < _patience(case, pod, running))
    ):
        return None
    work, kept = ", ".join(sorted(names)), ", ".join(c["name"] for c in running)
    when = f"ended with exit code 0 {human_duration(age)} ago" if ended else "has ended, and its pod still runs"
    assessment = Assessment().supports(0.4, f"{work} {when}", f"{pod.label} status.containerStatuses", ended or None)
    assessment.supports(
        0.3, f"{kept} still runs, and a pod succeeds only when all its ordinary containers have", f"{pod.label} status"
    )
    for weight, reason in known:
        assessment.supports(weight, reason, f"{pod.label} spec.containers")
    if len(known) < len(running):
        assessment.missing(f"whether {kept} still has work to do")
    quit_ = [
        Manual(kubectl("exec", pod.name, n=case.namespace, c=c["name"]).running(*QUIT[c["name"]]))
        for c in running
        if c["name"] in QUIT
    ]
    advice = Fix(
        f"Declare {kept} as a sidecar: an init container with restartPolicy: Always (Kubernetes {NATIVE_SINCE} and later), which ends "
        f"with the work. If a webhook injects it, let it inject a native sidecar, or none into Jobs. Or let the work tell it to end",
        (logs(pod.name, case.namespace, sorted(names)[0]), *quit_),
        "see in its log that the work is done before you delete the Job: one that is created again does the work again",
    )
    has = "has done its work" if len(names) == 1 else "have done their work"
    sentence = f"{work} {has}, and {kept}, an ordinary container, runs on and keeps {case.label} open"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, pod.label], since=ended or None, advice=advice)
