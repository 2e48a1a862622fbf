"""The liveness probe restarts a container that may be healthy: the probe is wrong, or the application does not answer it."""

from dataclasses import replace

from quorate.diagnose.case import Case, names
from quorate.diagnose.crashes import Crash, assess, largest_crash, last_log_lines, log_command, run_before_kill
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.probe_output import meaning_of_output
from quorate.diagnose.probing import concerns, find_flaw, probe_of, repair_command, repair_summary
from quorate.diagnose.rollback import advice_with_rollback
from quorate.kube.clock import MINUTE, Duration
from quorate.kube.pod import condition
from quorate.kube.times import human_duration
from quorate.model.pod_state import exit_of
from quorate.model.wording import plural, verb

ID = "liveness-probe-wrong"
TITLE = "The liveness probe kills the container"
NEEDS = ("pods", "events")
EXPLAINS = (
    "crash-application",
    "crash-signal",
    "crash-out-of-memory",
    "not-ready",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
)


def detect(case: Case) -> Hypothesis | None:
    crash = largest_crash(case, lambda c: c.killed_by == "liveness") or _kills_between(case)
    if crash is None:
        return None
    pod = crash.first
    probe = probe_of(case, pod, "liveness")
    if probe is None:
        return None
    flaw = find_flaw(case, pod, probe)
    assessment = assess(case, crash, 0.5)
    killing = [t for t in case.events_of(pod.pod, "Killing") if "liveness" in t.message]
    if killing:
        assessment.supports(
            0.7,
            f"{killing[-1].message} ({plural(killing[-1].count, 'time')})",
            f"event on {pod.label}",
            killing[-1].first,
        )
    elif crash.exit is not None and crash.exit.duration is not None:
        after = human_duration(crash.exit.duration)
        assessment.supports(
            0.4,
            f"it was killed after {after}, about when its liveness probe reaches its failure threshold",
            f"{pod.status_path}.lastState",
        )
    if probe.event is not None:
        assessment.supports(0.5, probe.message.strip()[:240], f"event on {pod.label}", probe.event.first)
    if flaw is not None:
        where = f"{pod.label} spec.containers[{pod.container}].livenessProbe"
        assessment.supports(0.6, f"the probe {flaw.text}", where)
    slow_start = _before_it_was_up(run_before_kill(crash), probe.time_to_failure)
    ready = (condition(pod.pod, "Ready") or {}).get("status") == "True"
    if slow_start and flaw is None and not ready:
        assessment.contradicts(0.25, "it is killed as early as the probe allows, so it may just be slow to start")
    problem = flaw.text if flaw is not None else f"fails ({probe.message.strip() or probe.target})"
    often = "restarted repeatedly" if pod.restarts > 1 else "killed and restarted"
    sentence = f"{names(crash.pods)} {verb(crash.pods, 'is')} {often}: the liveness probe {problem}"
    summary = (
        repair_summary("liveness", flaw)
        if flaw is not None
        else "Find out why the application does not answer. A liveness probe must not depend on other services"
    )
    if slow_start and flaw is None and not ready and "connection refused" in probe.message:
        sentence += f": it does not listen there yet when the {human_duration(probe.time_to_failure)} are over that the probe allows"
        summary = "If it needs longer to start, add a startupProbe that waits longer than the slowest start. Else see in its log what it waits for, and on which port it listens"
    meaning = meaning_of_output(case, probe) if flaw is None else None
    if meaning is not None and meaning.advice:
        sentence = f"{names(crash.pods)} {verb(crash.pods, 'is')} {often}: the liveness probe fails: {meaning.text}: {meaning.line}"
        summary = meaning.advice
    commands = repair_command(case, pod, "liveness", flaw)
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[p.label for p in crash.pods],
        advice=advice_with_rollback(case, summary, *commands, log_command(case, pod)),
    )


RECENT: Duration = 30 * MINUTE


def _kills_between(case: Case) -> Crash | None:
    """Return the pods that are ready again after their liveness probe has killed a container not long ago."""
    killed = []
    for pod in case.in_stage("ready", "unready", "succeeded"):
        sidecars = (pod.pod.get("status") or {}).get("initContainerStatuses") or []
        for status in (*((pod.pod.get("status") or {}).get("containerStatuses") or ()), *sidecars):
            name = status["name"]
            events = [
                t
                for t in case.events_of(pod.pod, "Killing")
                if "failed liveness probe" in t.message and concerns(t, name) and f" {name} " in t.message
            ]
            if events and case.now - events[-1].last < RECENT:
                exit_ = exit_of((status.get("lastState") or {}).get("terminated"))
                restarts = int(status.get("restartCount") or 0)
                killed.append(replace(pod, container=name, init=status in sidecars, exit=exit_, restarts=restarts))
                break
    if not killed:
        return None
    same = [p for p in killed if p.container == killed[0].container]
    return Crash(same, same[0].exit, last_log_lines(case, same[0]), "liveness")


def _before_it_was_up(lasted: int | None, patience: int) -> bool:
    return lasted is not None and lasted <= patience * 3 // 2
