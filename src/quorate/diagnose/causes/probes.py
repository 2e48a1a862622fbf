"""Causes for which a pod does not finish starting, or its probes fail."""

from dataclasses import replace

from quorate.diagnose.case import Case, clause, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import unfinished_work
from quorate.diagnose.network.settings import addresses_in
from quorate.diagnose.pods.containers import why_it_never_ends
from quorate.diagnose.pods.crashes import (
    ERROR_LINE,
    Crash,
    describe_exit,
    largest_crash,
    last_log_lines,
    log_command,
    run_before_kill,
)
from quorate.diagnose.pods.probes import (
    Probe,
    concerns,
    find_flaw,
    meaning_of_output,
    probe_of,
    refused_login,
    repair_command,
    repair_summary,
)
from quorate.diagnose.pods.states import awaited_job
from quorate.diagnose.rollouts import advice_with_rollback, cite_update
from quorate.diagnose.telemetry import signs_about
from quorate.diagnose.workload import ROLLED_OUT, pods_on
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.objects import WORKLOADS, has_condition, name_of, resources_of, status_of
from quorate.kube.pod import container_statuses
from quorate.kube.quantity import parse
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import describe, get
from quorate.model.fix import Fix, Step, add_field, patch_pod_spec
from quorate.model.logs.messages import messages_of
from quorate.model.logs.recovery_messages import NOT, SERVING
from quorate.model.pod_state import PodState, exit_of
from quorate.model.wording import plural, verb

# Causes in probes and readiness.


@cause("The liveness probe kills the container", "run", "mechanism", needs=("pods", "events"))
def liveness_probe_wrong(case: Case) -> Hypothesis | None:
    """The liveness probe restarts a container that may be healthy: the probe is wrong, or the application does not answer it."""
    crash = largest_crash(case, lambda c: c.killed_by == "liveness") or _kills_between(case)
    if crash is None:
        return None
    pod = crash.first
    probe = probe_of(case, pod, "liveness")
    if probe is None:
        return None
    flaw = find_flaw(case, pod, probe)
    assessment = crash.assess(0.5)
    killing = [t for t in case.events_of(pod.pod, "Killing") if "liveness" in t.message]
    if killing:
        assessment.suggests(
            f"{killing[-1].message} ({plural(killing[-1].count, 'time')})", f"event on {pod.label}", killing[-1].first
        )
    elif crash.exit is not None and crash.exit.duration is not None:
        after = human_duration(crash.exit.duration)
        assessment.notes(
            f"it was killed after {after}, about when its liveness probe reaches its failure threshold",
            f"{pod.status_path}.lastState",
        )
    if probe.event is not None:
        assessment.suggests(probe.message.strip()[:240], f"event on {pod.label}", probe.event.first)
    if flaw is not None:
        where = f"{pod.label} spec.containers[{pod.container}].livenessProbe"
        assessment.suggests(f"the probe {flaw.text}", where)
    slow_start = _before_it_was_up(run_before_kill(crash), probe.time_to_failure)
    ready = has_condition(pod.pod, "Ready")
    if slow_start and flaw is None and not ready:
        assessment.contradicts("it is killed as early as the probe allows, so it may just be slow to start")
    problem = flaw.text if flaw is not None else f"fails ({probe.message.strip() or probe.target})"
    often = "restarted repeatedly" if pod.restarts > 1 else "killed and restarted"
    sentence = f"{clause(crash.pods, 'is')} {often}: the liveness probe {problem}"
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
        sentence = f"{clause(crash.pods, 'is')} {often}: the liveness probe fails: {meaning.text}: {meaning.line}"
        summary = meaning.advice
    commands = repair_command(case, pod, "liveness", flaw)
    return assessment.finding(sentence, advice_with_rollback(case, summary, *commands, log_command(case, pod)))


RECENT: Duration = 30 * MINUTE


def _kills_between(case: Case) -> Crash | None:
    """Return the pods that are ready again after their liveness probe has killed a container not long ago."""
    killed = []
    for pod in case.in_stage("ready", "unready", "succeeded"):
        sidecars = status_of(pod.pod).get("initContainerStatuses") or []
        for status in (*container_statuses(pod.pod), *sidecars):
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


@cause("The readiness probe is misconfigured", "run", "mechanism", needs=("pods", "events"))
def readiness_probe_wrong(case: Case) -> Hypothesis | None:
    """The readiness probe has the wrong port, path, scheme or command. The application may be healthy."""
    for pod in case.in_stage("unready"):
        probe = probe_of(case, pod, "readiness")
        if probe is None or not pod.in_stage_for(case.now, 20 * SECOND):
            continue
        flaw = find_flaw(case, pod, probe)
        if flaw is None:
            continue
        pods = [p for p in case.in_stage("unready") if p.container == pod.container]
        assessment = Assessment()
        if probe.event is not None:
            assessment.supports(
                0.85 if flaw.part != "port" else 0.4,
                probe.message.strip()[:240],
                f"event on {pod.label}",
                probe.event.first,
            )
        else:
            assessment.missing("no event shows the result of the probe")
        where = f"{pod.label} spec.containers[{pod.container}].readinessProbe"
        assessment.supports(0.75 if flaw.part == "port" else 0.5, f"the probe {flaw.text}", where, pod.since)
        cite_update(assessment, case, pods, 0.2, "are affected")
        sentence = f"{clause(pods, 'runs')}, but the readiness probe ({probe.target}) {flaw.text}"
        commands = repair_command(case, pod, "readiness", flaw)
        advice = advice_with_rollback(
            case, repair_summary("readiness", flaw), *(commands or (case.describe("pod", pod.name),))
        )
        return assessment.finding(sentence, advice, pods)
    return None


@cause("The startup probe kills the container", "run", "mechanism", needs=("pods", "events"))
def startup_probe_wrong(case: Case) -> Hypothesis | None:
    """The startup probe asks the wrong port, path or protocol, or gives a wrong password, so the container or sidecar is killed over and over."""
    crash = largest_crash(case, lambda c: c.killed_by == "startup")
    probe = probe_of(case, crash.first, "startup") if crash is not None else None
    if crash is None or probe is None:
        return None
    flaw = find_flaw(case, crash.first, probe)
    if flaw is None:
        return _not_let_in(case, crash, probe)
    pod = crash.first
    kind = "sidecar" if pod.init else "container"
    assessment = crash.assess(0.5)
    assessment.proves(f"the probe {flaw.text}", f"{pod.label} startupProbe of {kind} {pod.container}")
    if probe.event is not None:
        assessment.suggests(probe.message.strip()[:240], f"event on {pod.label}", probe.event.first)
    sentence = f"{clause(crash.pods, 'does')} not start: the startup probe of {kind} {pod.container} {flaw.text}"
    advice = advice_with_rollback(
        case,
        repair_summary("startup", flaw) + (f" of {pod.container}" if flaw.advice is None else ""),
        *(repair_command(case, pod, "startup", flaw) or (log_command(case, pod),)),
    )
    return assessment.finding(sentence, advice)


def _not_let_in(case: Case, crash: Crash, probe: Probe) -> Hypothesis | None:
    meaning = refused_login(case, probe)
    if meaning is None:
        return None
    sentence = f"{clause(crash.pods, 'is')} killed by the startup probe: {meaning.text}: {meaning.line}"
    assessment = crash.assess(0.5).suggests(meaning.line, f"event on {crash.first.label}")
    advice = Fix(meaning.advice, (log_command(case, crash.first),), "its data is whole: do not delete the claim")
    return assessment.finding(sentence, advice)


@cause("A readiness gate is not met", "run")
def readiness_gate(case: Case) -> Hypothesis | None:
    """The containers are ready, but a readiness gate is not met: its controller has not set the condition."""
    pods = [p for p in case.in_stage("unready") if _open(p.pod) and case.is_late(p)]
    if not pods:
        return None
    pod = pods[0]
    gates = _open(pod.pod)
    assessment = Assessment().proves(
        f"{names(pods)}: the containers are ready, the gate(s) {', '.join(gates)} are not",
        f"{pod.label} spec.readinessGates",
        pod.since,
    )
    sentence = f"{clause(pods, 'is')} not ready: the containers are, but readiness gate {', '.join(gates)} is not met"
    advice = Fix(
        f"Check that the controller that sets {gates[0]} (of a load balancer or service mesh) runs and knows the pod",
        (case.show("pod", pod.name, o="jsonpath={.status.conditions}"),),
    )
    return assessment.finding(sentence, advice, pods)


def _open(pod: Obj) -> list[str]:
    """Return the readiness gates that are not True although the containers are ready."""
    gates = pod["spec"].get("readinessGates") or () if has_condition(pod, "ContainersReady") else ()
    return [g["conditionType"] for g in gates if not has_condition(pod, g["conditionType"])]


# Causes for which a pod does not finish starting.

PREPARES = lazy_regex(r"init|wait|check|setup|migrat|install|copy|restore|bootstrap")
"""Words in the names of init containers that are meant to end, also with the image of a server."""


@cause("An init container runs a server and never exits", "start")
def init_never_ends(case: Case) -> Hypothesis | None:
    """A server or proxy is declared as an ordinary init container: the kubelet waits for its end, which never comes."""
    pods = [p for p in case.in_stage("init") if p.running_since is not None and case.is_late(p)]
    if not pods:
        return None
    pod, container = pods[0], pods[0].container_spec()
    if container.get("restartPolicy") == "Always" or PREPARES.search(pod.container):
        return None
    reason, serves = why_it_never_ends(container, {}), _serves(case, pod)
    if reason is None or not serves or messages_of(case.evidence, pod.pod, pod.container):
        return None
    assessment = Assessment().supports(*reason, f"{pod.label} spec.initContainers[{pod.container}]", pod.running_since)
    assessment.suggests(f"its log says: {serves}", f"log of {pod.label} ({pod.container})")
    index = pod.spec["initContainers"].index(container)
    declared = case.pod_spec.get("initContainers") or ()
    is_own = case.kind in WORKLOADS and [c["name"] for c in declared[index : index + 1]] == [pod.container]
    advice = Fix(
        f"Give {pod.container} restartPolicy: Always, which makes it a sidecar (Kubernetes 1.29 and later), or move it to the containers",
        (add_field(case.ref, f"/spec/template/spec/initContainers/{index}/restartPolicy", "Always"),) if is_own else (),
    )
    sentence = f"{clause(pods, 'waits')} for the end of init container {pod.container}, which serves and never ends"
    return assessment.finding(sentence, advice, [case, *pods])


def _serves(case: Case, pod: PodState) -> str:
    """Return the line in which the container says that it serves; "" if there is none."""
    lines = (w.text for w in case.log_of(pod))
    return next((text for text in lines if SERVING.search(text) and not NOT.search(text)), "")


TIMED_OUT = 124
"""How the program timeout ends when the time is over."""


@cause("An init container is stuck", "run", "symptom", needs=("pods", "events"))
def init_stuck(case: Case) -> Hypothesis | None:
    """An init container fails or does not finish, so the application is not started."""
    pods = [
        p
        for p in case.in_stage("init")
        if (p.reason or p.exit is not None or case.is_late(p)) and case.awaited_job(p) is None
    ]
    if not pods:
        return None
    pod = pods[0]
    log_lines = last_log_lines(case, pod)
    assessment = Assessment()
    if pod.running_since is not None and pod.exit is None:
        age = case.age(pod.running_since)
        assessment.proves(
            f"init container {pod.container} has run for {age} and has not finished",
            f"{pod.status_path}.state.running",
            pod.running_since,
        )
        state = f"has run for {age} and does not finish"
    else:
        assessment.proves(
            f"init container {pod.container} fails: {describe_exit(pod.exit)}, restarted {pod.restarts} times",
            pod.status_path,
            pod.since,
        )
        state = f"fails ({describe_exit(pod.exit)})"
    if log_lines:
        assessment.notes(f"its last log line: {log_lines[-1]}", f"log of {pod.label} ({pod.container})")
    else:
        assessment.missing("its log was not read")
    last = f": {log_lines[-1]}" if log_lines else ""
    sentence = f"{clause(pods, 'is')} not started: init container {pod.container} {state}{last}"
    job = awaited_job(case.evidence, pod.pod, pod.container)
    if job is not None:
        name = name_of(job)
        sentence += f". It waits for Job/{name}, which has not succeeded"
        assessment.notes(f"Job/{name} prepares its application, and has not succeeded", f"Job/{name} status")
    hangs = pod.running_since is not None and pod.exit is None
    gave_up = pod.exit is not None and pod.exit.code == TIMED_OUT
    settings = [s for s in case.settings if s.container == pod.container]
    address = next((a for a in addresses_in(settings) if a.port), None) if job is None and (hangs or gave_up) else None
    if address is not None:
        sentence += f". It probably waits for {address.host}:{address.port} ({address.setting.place})"
    advice = advice_with_rollback(
        case,
        f"Let Job/{name_of(job)} succeed: its log says why it does not"
        if job is not None
        else f"See whether {address.host} runs, and whether pods reach its port {address.port}: a NetworkPolicy or a firewall may be between them"
        if address is not None
        else f"Check what {pod.container} waits for, and which errors it logs"
        if hangs or gave_up
        else f"Read the log of {pod.container}, and fix the error that it reports",
        case.show_logs(pod.name, pod.container),
    )
    suspect = case.ref_to("Job", name_of(job)) if job is not None else None
    return assessment.finding(sentence, advice, pods, suspect=suspect)


LOW_CPU = parse("500m")


def _last_step(case: Case, pod: PodState) -> str:
    """Return the last line of the run that was killed if it had neither begun to serve nor failed; "" if it had, or without a log."""
    lines = [w for w in case.log_of(pod) if not w.is_frame]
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


@cause("The container is killed before it has started", "run", "mechanism", needs=("pods", "events"))
def slow_start(case: Case) -> Hypothesis | None:
    """The application needs longer to start than its probes allow, so it is killed before it has started."""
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
    assessment = crash.assess(0.5)
    if last_step:
        assessment.suggests(f"its log ends amid the start, without an error: {last_step[:200]}", f"log of {pod.label}")
    limit = resources_of(pod.container_spec(), "limits").get("cpu")
    throttled = next((s for s in signs_about(case) if s.kind == "cpu-throttled"), None)
    if throttled is not None:
        assessment.suggests(throttled.text, "metrics", throttled.since)
    is_low = bool(limit) and (throttled is not None or parse(str(limit)) <= LOW_CPU)
    if is_low:
        assessment.notes(f"its cpu limit is {limit}", f"{pod.label} spec.containers[{pod.container}].resources")
    assessment.suggests(
        f"its {kind} probe allows {human_duration(probe.time_to_failure)} for the start",
        f"{pod.label} spec.containers[{pod.container}].{kind}Probe",
    )
    if probe.event is not None:
        assessment.notes(probe.message.strip()[:240], f"event on {pod.label}", probe.event.first)
    if lasted is not None and lasted <= probe.time_to_failure * 3 // 2:
        assessment.notes(
            f"it was killed after {human_duration(lasted)}, as soon as the probe allowed it",
            f"{pod.status_path}.lastState",
        )
    if case.usual_start is not None and case.usual_start > probe.time_to_failure // 2:
        assessment.notes(f"its other pods took {human_duration(case.usual_start)} to become ready")
    sentence = (
        f"{clause(crash.pods, 'is')} killed before the start is done: the {kind} probe waits "
        f"{human_duration(probe.time_to_failure)}, and the start takes longer{f' with a cpu limit of {limit}' if is_low else ''}"
    )
    summary = "Add a startupProbe whose periodSeconds x failureThreshold is longer than the slowest start"
    if probe.which == "startup":
        summary = "Raise failureThreshold of the startup probe, so that it waits longer than the slowest start"
    if is_low:
        summary += f", and raise the cpu limit ({limit}): most programs need more while they start"
    commands = (*_add_startup_probe(case, pod, probe), log_command(case, pod))
    advice = advice_with_rollback(case, summary, *commands)
    return assessment.finding(sentence, advice)


_KILLED = lazy_regex(r"failed (liveness|startup) probe")


def _amid_its_work(case: Case) -> Hypothesis | None:
    """Find a probe that has killed a database for the first time, or in a text without its specification, amid a recovery or upgrade."""
    for pod in case.in_stage("unready", "crashing", "unseen"):
        killing = next((m for t in case.events_of(pod.pod, "Killing") if (m := _KILLED.search(t.message))), None)
        work = unfinished_work(case.log_of(pod)) if killing is not None else ""
        if killing is None or not work:
            continue
        event = case.events_of(pod.pod, "Killing")[-1]
        assessment = Assessment().proves(event, pod.label)
        assessment.suggests(f"its log ends amid the start: {work[:200]}", f"log of {pod.label}")
        probe = probe_of(case, pod, "startup" if killing[1] == "startup" else "liveness")
        advice = Fix(
            "Add a startupProbe whose periodSeconds x failureThreshold is longer than the slowest start, for a database many minutes. Or raise "
            f"initialDelaySeconds and failureThreshold of the {killing[1]} probe",
            (*(_add_startup_probe(case, pod, probe) if probe is not None else ()), log_command(case, pod)),
            "its data is probably whole: do not delete the claim. Each kill amid such work can damage it",
        )
        sentence = f"{pod.name} is killed by its {killing[1]} probe before the start is done: {work}"
        return assessment.finding(sentence, advice, [pod])
    return None


STEPS = ("SuccessfulAttachVolume", "Pulled", "Created")
"""What a node that starts a pod reports between other steps."""
TELLING = ("FailedMount", "FailedAttachVolume", "FailedMapVolume", "FailedCreatePodSandBox", "Failed")


@cause("The node does not start the pod", "start", "symptom", needs=("pods", "events", "nodes"))
def start_silent(case: Case) -> Hypothesis | None:
    """A pod is assigned to a node, but the node has not started it and reports no reason."""
    pods = [p for p in case.in_stage("creating") if p.in_stage_for(case.now, 2 * case.startup_limit(p))]
    if not pods:
        return None
    pod = pods[0]
    age = case.lasting(pod.since)
    assessment = Assessment().suggests(
        f"{clause(pods, 'has')} a node and has not started{age}", f"{pod.label} status", pod.since
    )
    events = case.evidence.events_of(pod.pod)
    if all(t.reason == "FailedScheduling" for t in events) and not case.was_read("events"):
        return None  # the node may well have reported a reason
    if events and events[-1].reason in STEPS and case.now - events[-1].last < 2 * MINUTE:
        sentence = f"{pod.name} is being started: {events[-1].message}"
        step = Assessment().proves(events[-1].message, f"event on {pod.label}", events[-1].last)
        return step.finding(sentence, objects=[pod.label], severity="progress")
    if any(t.reason in TELLING for t in events):
        assessment.contradicts("the node reports a reason", f"event on {pod.label}")
    pulling = [t for t in events if t.reason == "Pulling"]
    if pulling and not any(t.reason == "Pulled" and t.last >= pulling[-1].last for t in events):
        assessment.contradicts(
            f"it is pulling an image: {pulling[-1].message}", f"event on {pod.label}", pulling[-1].last
        )
    if not events:
        assessment.missing("no events about it are left: events expire after an hour")
    other_pods = [p for p in pods_on(case.evidence, pod.node) if name_of(p) != pod.name]
    if other_pods and not any(status_of(p).get("containerStatuses") for p in other_pods):
        assessment.notes(f"no other pod on {pod.node} runs either", f"Node/{pod.node}")
    sentence = f"{clause(pods, 'was')} assigned to {pod.node or 'a node'} but {verb(pods, 'has')} not started{age}; the node reports no reason"
    advice = Fix(
        f"Check the kubelet and the container runtime of {pod.node or 'its node'}",
        (
            case.describe("pod", pod.name),
            describe("node", pod.node),
            get(raw=f"/api/v1/nodes/{pod.node}/proxy/healthz"),
        ),
    )
    return assessment.finding(sentence, advice, pods)
