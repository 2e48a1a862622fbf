"""Causes for which a pod does not finish starting, or its probes fail."""

from quorate.diagnose.case import Case, clause, time_to_failure
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Strength
from quorate.diagnose.logs.messages import unfinished_work
from quorate.diagnose.pods.crashes import ERROR_LINE, Crash, describe_exit, largest_crash, last_log_lines, log_command
from quorate.diagnose.pods.probes import (
    NOT_LISTENING,
    Probe,
    ProbeFlaw,
    Which,
    better_than_group_probe,
    events_about,
    find_flaw,
    probe_of,
    says_it_serves,
)
from quorate.diagnose.pods.states import awaited_job
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import has_condition
from quorate.kube.pod import handler_of
from quorate.kube.times import human_duration
from quorate.model.command import describe
from quorate.model.fix import Fix, ObjectRef, Step, patch_container
from quorate.model.logs.messages import messages_of
from quorate.model.pod_state import PodState
from quorate.model.wording import plural, verb

PROBED = ("pods", "events")


@cause("The readiness probe is misconfigured", "run", needs=PROBED)
def readiness_probe_wrong(case: Case) -> Hypothesis | None:
    """The readiness probe has the wrong port, path, scheme or command. The application may be healthy."""
    unready = [p for p in case.in_stage("unready") if p.in_stage_for(case.now, 20 * SECOND)]
    for pod in unready:
        probe = probe_of(case, pod, "readiness")
        if probe is not None and (flaw := find_flaw(case, pod, probe)) and (flaw.is_certain or case.is_late(pod)):
            pods = [p for p in unready if p.container == pod.container]
            lead = f"{clause(pods, 'runs')}, but the readiness probe ({probe.target})"
            return _misfit(case, pod, probe, flaw, Assessment(*pods), lead)
    if not unready or not (better := better_than_group_probe(case, unready)):
        return None
    sentence = f"{clause(unready, 'is')} not ready: the readiness probe asks for the health of the whole group, so one member that is down makes all unready"
    advice = Fix(
        f"Let the member that the group misses come back, and restart no other. Then let the probe ask only for its own member ({better})"
    )
    assessment = Assessment(*unready).suggests("all were ready, and none is", f"{case.label} readinessProbe")
    return assessment.finding(sentence, advice, title="The readiness probe checks the whole cluster", depth="message")


@cause("The startup probe kills the container", "run", needs=PROBED)
def startup_probe_wrong(case: Case) -> Hypothesis | None:
    """The startup probe does not fit the container or sidecar, or the application never passes it, so it is killed over and over."""
    return _killed_by(case, "startup")


@cause("The liveness probe kills the container", "run", needs=PROBED)
def liveness_probe_wrong(case: Case) -> Hypothesis | None:
    """The liveness probe restarts a container: the probe does not fit it, or the application does not answer."""
    return _killed_by(case, "liveness")


def _killed_by(case: Case, which: Which) -> Hypothesis | None:
    crash = largest_crash(case, lambda c: c.ended_by == which)
    if crash is None:
        return None
    pod, assessment = crash.first, _assess_kills(case, crash)
    probe = probe_of(case, pod, which)
    often = "restarted repeatedly" if pod.restarts > 1 else "killed and restarted"
    lead = f"{clause(crash.pods, 'is')} {often}: the {which} probe{f' of sidecar {pod.container}' if pod.init else ''}"
    if probe is not None and (flaw := find_flaw(case, pod, probe)):
        return _misfit(case, pod, probe, flaw, assessment, lead)
    if _why_too_early(case, crash):
        return None
    result = probe.message.partition(": ")[2] or probe.target if probe is not None else "no result is reported"
    summary = "Find out why the application does not answer: nothing shows that the probe is wrong, so do not loosen it"
    advice = advice_with_rollback(case, summary, log_command(case, pod))
    title = f"The application fails its {which} probe"
    return assessment.finding(f"{lead} fails: {result}", advice, title=title, depth="symptom")


def _assess_kills(case: Case, crash: Crash) -> Assessment:
    assessment = crash.assess()
    for event in [e for e in events_about(case, crash.first, "Killing") if " probe" in e.message][-1:]:
        assessment.notes(
            f"{event.message} ({plural(event.count, 'time')})", f"event on {crash.first.label}", event.first
        )
    return assessment


def _misfit(
    case: Case, pod: PodState, probe: Probe, flaw: ProbeFlaw, assessment: Assessment, lead: str
) -> Hypothesis | None:
    """Return the finding for a probe with a flaw. One that is not certain yields to a reason in the application."""
    where = f"{pod.label} spec.containers[{pod.container}].{probe.which}Probe"
    assessment.add(
        Strength.PROOF if flaw.is_certain else Strength.INDICATION, f"the probe {flaw.text}", where, pod.since
    )
    if probe.event is not None:
        assessment.notes(probe.message[:240], f"event on {pod.label}", probe.event.first)
    else:
        assessment.missing("no event shows the result of the probe")
    summary, steps = f"Correct the {flaw.part} of the {probe.which} probe", _set(case, pod, probe.which, flaw.changes)
    advice = advice_with_rollback(case, summary, *(steps or [case.describe("pod", pod.name)]))
    return assessment.finding(f"{lead} {flaw.text}", advice, depth="reason" if flaw.is_certain else "mechanism")


def _set(case: Case, pod: PodState, which: Which, fields: Obj | None) -> tuple[Step, ...]:
    is_possible = fields and case.kind in ROLLED_OUT
    return (patch_container(case.obj, pod.container, **{f"{which}Probe": fields}),) if is_possible else ()


def _why_too_early(case: Case, crash: Crash) -> str:
    """Say what shows that a probe without a flaw ends a start that was going well; "" if nothing does."""
    pod = crash.first
    probe = probe_of(case, pod, "startup" if crash.ended_by == "startup" else "liveness")
    if probe is not None and find_flaw(case, pod, probe):
        return ""
    lines = [w for w in case.log_of(pod) if not w.is_frame]
    if work := unfinished_work(lines):
        return f"its log ends amid the start: {work[:200]}"
    if probe is None or (crash.lasted or 0) > time_to_failure(probe.spec) * 3 // 2:
        return ""
    complains = messages_of(case.evidence, pod.pod, pod.container) or any(
        ERROR_LINE.search(w.text) for w in lines[-20:]
    )
    if complains or says_it_serves(case, pod):
        return ""
    if lines:
        return f"its log ends amid the start, without an error: {lines[-1].text[:200]}"
    is_closed = probe.which == "startup" or NOT_LISTENING.search(probe.message)
    return "it does not answer yet when the time is over" if is_closed else ""


@cause("The container is killed before it has started", "run", "mechanism", needs=PROBED)
def slow_start(case: Case) -> Hypothesis | None:
    """The application needs longer to start than its probes allow, so it is killed before it has started."""
    crash = largest_crash(case, lambda c: c.killed_by and _why_too_early(case, c))
    if crash is None:
        return None
    pod, why = crash.first, _why_too_early(case, crash)
    probe = pod.container_spec().get(f"{crash.ended_by}Probe") or {}
    assessment = _assess_kills(case, crash).suggests(why, f"log of {pod.label}" if crash.log_lines else pod.label)
    allowed = time_to_failure(probe)
    waits = f"waits {human_duration(allowed)}" if probe else "does not wait"
    sentence = f"{clause(crash.pods, 'is')} killed before the start is done: the {crash.ended_by} probe {waits}, and the start takes longer"
    summary = "Add a startupProbe whose periodSeconds x failureThreshold is longer than the slowest start"
    if pod.container_spec().get("startupProbe"):
        summary = "Raise failureThreshold of the startup probe, so that it waits longer than the slowest start"
    work = unfinished_work(case.log_of(pod))
    tries = max(30 * MINUTE, 5 * allowed) // (10 * SECOND)
    kept = handler_of(probe) | {k: v for k, v in probe.items() if k == "timeoutSeconds"}
    patient = _set(case, pod, "startup", probe and {**kept, "periodSeconds": 10, "failureThreshold": tries})
    risk = "its data is probably whole: do not delete the PVC. Each kill amid such work can damage it" if work else ""
    advice = advice_with_rollback(case, summary, *patient, log_command(case, pod), risk=risk)
    # What else a recovering server logs follows from the kills.
    return assessment.finding(f"{sentence}: {why}", advice, depth="reason" if work else None)


@cause("A readiness gate is not met", "run")
def readiness_gate(case: Case) -> Hypothesis | None:
    """The containers are ready, but a readiness gate is not met: its controller has not set the condition."""
    pods = [p for p in case.in_stage("unready") if _closed_gates(p.pod) and case.is_late(p)]
    if not pods:
        return None
    pod, gates = pods[0], _closed_gates(pods[0].pod)
    sentence = f"{clause(pods, 'is')} not ready: the containers are, but readiness gate {gates} is not met"
    summary = f"Check that the controller that sets {gates} (of a load balancer or service mesh) runs and knows the pod"
    advice = Fix(summary, (case.show("pod", pod.name, o="jsonpath={.status.conditions}"),))
    assessment = Assessment(*pods).proves(f"{gates} is not True", f"{pod.label} spec.readinessGates", pod.since)
    return assessment.finding(sentence, advice)


def _closed_gates(pod: Obj) -> str:
    gates = pod["spec"].get("readinessGates") or () if has_condition(pod, "ContainersReady") else ()
    return ", ".join(g["conditionType"] for g in gates if not has_condition(pod, g["conditionType"]))


@cause("An init container is stuck", "run", "symptom", needs=PROBED)
def init_stuck(case: Case) -> Hypothesis | None:
    """An init container fails or does not finish, so the application is not started."""
    pods = [p for p in case.in_stage("init") if (p.reason or p.exit or case.is_late(p)) and not case.awaited_job(p)]
    if not pods:
        return None
    pod, last = pods[0], "".join(last_log_lines(case, pods[0])[-1:])
    state = f"fails ({describe_exit(pod.exit)})"
    summary = f"Read the log of {pod.container}, and fix the error that it reports"
    if pod.running_since is not None and pod.exit is None:
        state = f"has run for {case.age(pod.running_since)} and does not finish"
    assessment = Assessment(*pods).suggests(f"init container {pod.container} {state}", pod.status_path, pod.since)
    if not last:
        assessment.missing("its log was not read")
    sentence = f"{clause(pods, 'is')} not started: init container {pod.container} {state}{last and f': {last}'}"
    if pod.exit is None or pod.exit.code == 124:  # of the program timeout
        summary = f"Check what {pod.container} waits for, and which errors it logs"
    job = awaited_job(case.evidence, pod.pod, pod.container)
    suspect = ObjectRef.of(job) if job else None
    sentence += f". It waits for {suspect.label}, which has not succeeded" if suspect else ""
    advice = advice_with_rollback(case, summary, case.show_logs(pod.name, pod.container))
    return assessment.finding(sentence, advice, suspect=suspect)


@cause("The node does not start the pod", "start", "symptom", needs=("pods", "events", "nodes"))
def start_silent(case: Case) -> Hypothesis | None:
    """A pod is assigned to a node, but the node has not started it and reports no reason."""
    pods = [p for p in case.in_stage("creating") if p.in_stage_for(case.now, 2 * case.startup_limit(p))]
    if not pods:
        return None
    pod, age = pods[0], case.lasting(pods[0].since)
    events = [e for e in case.events_of(pod.pod) if e.reason != "FailedScheduling"]
    if not events and not case.was_read("events"):
        return None  # The node may well have reported a reason.
    last = events[-1] if events else None
    if last and last.reason in ("SuccessfulAttachVolume", "Pulled", "Created") and case.now - last.last < 2 * MINUTE:
        return None
    assessment = Assessment(*pods).suggests(f"it has a node and has not started{age}", f"{pod.label} status", pod.since)
    if last and (last.reason == "Pulling" or any(e.reason.startswith("Failed") for e in events)):
        assessment.contradicts(f"the node reports: {last.message}", f"event on {pod.label}", last.last)
    node = pod.node or "its node"
    sentence = (
        f"{clause(pods, 'was')} assigned to {node} but {verb(pods, 'has')} not started{age}; the node reports no reason"
    )
    steps = (case.describe("pod", pod.name), describe("node", pod.node))
    return assessment.finding(sentence, Fix(f"Check the kubelet and the container runtime of {node}", steps))
