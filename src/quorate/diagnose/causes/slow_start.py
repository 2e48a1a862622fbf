"""The application needs longer to start than its probes allow, so it is killed before it has started."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.crashes import ERROR_LINE, assess, largest_crash, log_command, run_before_kill
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.probe_output import refused_login
from quorate.diagnose.probing import Probe, find_flaw, probe_of
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.start_work import unfinished_work
from quorate.diagnose.troubled import signs_about
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube.clock import SECOND
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.quantity import parse
from quorate.kube.times import human_duration
from quorate.model.fix import Fix, Step, patch_pod_spec
from quorate.model.logs.messages import log_of
from quorate.model.logs.recovery_messages import NOT, SERVING
from quorate.model.pod_state import PodState
from quorate.model.wording import verb

ID = "slow-start"
TITLE = "The container is killed before it has started"
NEEDS = ("pods", "events")
EXPLAINS = (
    "liveness-probe-wrong",
    "crash-application",
    "crash-signal",
    "crash-out-of-memory",
    "not-ready",
    "limit-reached",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
)


LOW_CPU = parse("500m")


def _last_step(case: Case, pod: PodState) -> str:
    """Return the last line of the run that was killed if it had neither begun to serve nor failed; "" if it had, or without a log."""
    lines = [w for w in log_of(case.evidence, pod.pod, pod.container) if not w.is_frame]
    if work := unfinished_work(lines):
        return work
    up = any(SERVING.search(w.text) and not NOT.search(w.text) for w in lines)
    failed = any(w.level in ("error", "fatal") or ERROR_LINE.search(w.text) for w in lines)
    return lines[-1].text if lines and not up and not failed else ""


def _add_startup_probe(case: Case, pod: PodState, probe: Probe) -> tuple[Step, ...]:
    """Return the command that adds a startup probe, which asks the same and waits five times as long."""
    if case.kind not in ROLLED_OUT or pod.init or pod.container_spec().get("startupProbe"):
        return ()
    handler = {k: v for k, v in probe.spec.items() if k in ("httpGet", "tcpSocket", "grpc", "exec")}
    tries = max(30, 5 * probe.time_to_failure // (10 * SECOND))
    changed = {"name": pod.container, "startupProbe": {**handler, "periodSeconds": 10, "failureThreshold": tries}}
    return (patch_pod_spec(case.ref, containers=[changed]),)


def detect(case: Case) -> Hypothesis | None:
    crash = largest_crash(case, lambda c: c.killed_by in ("startup", "liveness"))
    if crash is None:
        return _amid_its_work(case)
    pod = crash.first
    kind = "startup" if crash.killed_by == "startup" else "liveness"
    probe: Probe | None = probe_of(case, pod, "startup") if kind == "startup" else probe_of(case, pod, "liveness")
    if probe is None or find_flaw(case, pod, probe) is not None:
        return None
    if refused_login(case, probe) is not None:
        return None  # A server that refuses a login has started.
    lasted = run_before_kill(crash)
    last_step = _last_step(case, pod) if kind == "liveness" else ""
    if kind == "liveness" and (
        lasted is None
        or lasted > probe.time_to_failure * 3 // 2
        or (not last_step and (case.usual_start is None or case.usual_start < probe.time_to_failure // 2))
    ):
        return None  # It had started, or its other pods start in time.
    assessment = assess(case, crash, 0.5)
    if last_step:
        assessment.supports(
            0.6, f"its log ends amid the start, without an error: {last_step[:200]}", f"log of {pod.label}"
        )
    limit = ((pod.container_spec().get("resources") or {}).get("limits") or {}).get("cpu")
    throttled = next((s for s in signs_about(case) if s.kind == "cpu-throttled"), None)
    if throttled is not None:
        assessment.supports(0.5, throttled.text, "metrics", throttled.since)
    is_low = bool(limit) and (throttled is not None or parse(str(limit)) <= LOW_CPU)
    if is_low:
        assessment.supports(0.2, f"its cpu limit is {limit}", f"{pod.label} spec.containers[{pod.container}].resources")
    assessment.supports(
        0.6,
        f"its {kind} probe allows {human_duration(probe.time_to_failure)} for the start",
        f"{pod.label} spec.containers[{pod.container}].{kind}Probe",
    )
    if probe.event is not None:
        assessment.supports(0.4, probe.message.strip()[:240], f"event on {pod.label}", probe.event.first)
    if lasted is not None and lasted <= probe.time_to_failure * 3 // 2:
        assessment.supports(
            0.4,
            f"it was killed after {human_duration(lasted)}, as soon as the probe allowed it",
            f"{pod.status_path}.lastState",
        )
    if case.usual_start is not None and case.usual_start > probe.time_to_failure // 2:
        assessment.supports(0.4, f"its other pods took {human_duration(case.usual_start)} to become ready")
    sentence = (
        f"{names(crash.pods)} {verb(crash.pods, 'is')} killed before the start is done: the {kind} probe waits "
        f"{human_duration(probe.time_to_failure)}, and the start takes longer{f' with a cpu limit of {limit}' if is_low else ''}"
    )
    summary = "Add a startupProbe whose periodSeconds x failureThreshold is longer than the slowest start"
    if probe.which == "startup":
        summary = "Raise failureThreshold of the startup probe, so that it waits longer than the slowest start"
    if is_low:
        summary += f", and raise the cpu limit ({limit}): most programs need more while they start"
    commands = (*_add_startup_probe(case, pod, probe), log_command(case, pod))
    advice = advice_with_rollback(case, summary, *commands)
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in crash.pods], advice=advice)


_KILLED = lazy_regex(r"failed (liveness|startup) probe")


def _amid_its_work(case: Case) -> Hypothesis | None:
    """Find a probe that has killed a database for the first time, or in a text without its specification, amid a recovery or upgrade."""
    for pod in case.in_stage("unready", "crashing", "unseen"):
        killing = next((m for t in case.events_of(pod.pod, "Killing") if (m := _KILLED.search(t.message))), None)
        work = unfinished_work(log_of(case.evidence, pod.pod, pod.container)) if killing is not None else ""
        if killing is None or not work:
            continue
        event = case.events_of(pod.pod, "Killing")[-1]
        assessment = Assessment().supports(0.8, event.message, f"event on {pod.label}", event.first)
        assessment.supports(0.6, f"its log ends amid the start: {work[:200]}", f"log of {pod.label}")
        probe = probe_of(case, pod, "startup" if killing[1] == "startup" else "liveness")
        advice = Fix(
            "Add a startupProbe whose periodSeconds x failureThreshold is longer than the slowest start, for a database many minutes. Or raise "
            f"initialDelaySeconds and failureThreshold of the {killing[1]} probe",
            (*(_add_startup_probe(case, pod, probe) if probe is not None else ()), log_command(case, pod)),
            "its data is probably whole: do not delete the claim. Each kill amid such work can damage it",
        )
        sentence = f"{pod.name} is killed by its {killing[1]} probe before the start is done: {work}"
        return assessment.finding(ID, TITLE, sentence, objects=[pod.label], advice=advice)
    return None
