"""Causes for which a pod does not finish starting."""

from quorate.diagnose.case import Case, clause
from quorate.diagnose.causes import NEVER_READY, START_STALLS, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import unfinished_work
from quorate.diagnose.network.settings import addresses_in
from quorate.diagnose.pods.containers import why_it_never_ends
from quorate.diagnose.pods.crashes import (
    ERROR_LINE,
    describe_exit,
    largest_crash,
    last_log_lines,
    log_command,
    run_before_kill,
)
from quorate.diagnose.pods.probes import Probe, find_flaw, probe_of, refused_login
from quorate.diagnose.pods.states import awaited_job
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.telemetry import signs_about
from quorate.diagnose.workload import ROLLED_OUT, pods_on
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import WORKLOADS, name_of, resources_of, status_of
from quorate.kube.quantity import parse
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import human_duration
from quorate.model.command import describe, get
from quorate.model.fix import Fix, Step, add_field, patch_pod_spec
from quorate.model.logs.messages import messages_of
from quorate.model.logs.recovery_messages import NOT, SERVING
from quorate.model.pod_state import PodState
from quorate.model.wording import verb

PREPARES = lazy_regex(r"init|wait|check|setup|migrat|install|copy|restore|bootstrap")
"""Words in the names of init containers that are meant to end, also with the image of a server."""


@cause("An init container is a server, which never ends", explains=(*NEVER_READY, "init-stuck"))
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
    assessment.supports(0.6, f"its log says: {serves}", f"log of {pod.label} ({pod.container})")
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


@cause(
    "An init container is stuck", needs=("pods", "events"), explains=(*NEVER_READY, "budget-blocks"), tells_why=False
)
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
        assessment.supports(
            0.85,
            f"init container {pod.container} has run for {age} and has not finished",
            f"{pod.status_path}.state.running",
            pod.running_since,
        )
        state = f"has run for {age} and does not finish"
    else:
        assessment.supports(
            0.88,
            f"init container {pod.container} fails: {describe_exit(pod.exit)}, restarted {pod.restarts} times",
            pod.status_path,
            pod.since,
        )
        state = f"fails ({describe_exit(pod.exit)})"
    if log_lines:
        assessment.supports(0.3, f"its last log line: {log_lines[-1]}", f"log of {pod.label} ({pod.container})")
    else:
        assessment.missing("its log was not read")
    last = f": {log_lines[-1]}" if log_lines else ""
    sentence = f"{clause(pods, 'is')} not started: init container {pod.container} {state}{last}"
    job = awaited_job(case.evidence, pod.pod, pod.container)
    if job is not None:
        name = name_of(job)
        sentence += f". It waits for Job/{name}, which has not succeeded"
        assessment.supports(0.3, f"Job/{name} prepares its application, and has not succeeded", f"Job/{name} status")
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


@cause(
    "The container is killed before it has started",
    needs=("pods", "events"),
    explains=(
        *NEVER_READY,
        "liveness-probe-wrong",
        "crash-application",
        "crash-signal",
        "crash-out-of-memory",
        "limit-reached",
        "init-stuck",
    ),
)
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
        assessment.supports(
            0.6, f"its log ends amid the start, without an error: {last_step[:200]}", f"log of {pod.label}"
        )
    limit = resources_of(pod.container_spec(), "limits").get("cpu")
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
        assessment = Assessment().cites_event(0.8, event, pod)
        assessment.supports(0.6, f"its log ends amid the start: {work[:200]}", f"log of {pod.label}")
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


@cause(
    "The node does not start the pod",
    needs=("pods", "events", "nodes"),
    explains=(*START_STALLS, "budget-blocks"),
    tells_why=False,
)
def start_silent(case: Case) -> Hypothesis | None:
    """A pod is assigned to a node, but the node has not started it and reports no reason."""
    pods = [p for p in case.in_stage("creating") if p.in_stage_for(case.now, 2 * case.startup_limit(p))]
    if not pods:
        return None
    pod = pods[0]
    age = case.lasting(pod.since)
    assessment = Assessment().supports(
        0.65, f"{clause(pods, 'has')} a node and has not started{age}", f"{pod.label} status", pod.since
    )
    events = case.evidence.events_of(pod.pod)
    if all(t.reason == "FailedScheduling" for t in events) and not case.was_read("events"):
        return None  # the node may well have reported a reason
    if events and events[-1].reason in STEPS and case.now - events[-1].last < 2 * MINUTE:
        sentence = f"{pod.name} is being started: {events[-1].message}"
        step = Assessment().supports(0.8, events[-1].message, f"event on {pod.label}", events[-1].last)
        return step.finding(sentence, objects=[pod.label], severity="progress")
    if any(t.reason in TELLING for t in events):
        assessment.contradicts(0.5, "the node reports a reason", f"event on {pod.label}")
    pulling = [t for t in events if t.reason == "Pulling"]
    if pulling and not any(t.reason == "Pulled" and t.last >= pulling[-1].last for t in events):
        assessment.contradicts(
            0.3, f"it is pulling an image: {pulling[-1].message}", f"event on {pod.label}", pulling[-1].last
        )
    if not events:
        assessment.missing("no events about it are left: events expire after an hour")
    other_pods = [p for p in pods_on(case.evidence, pod.node) if name_of(p) != pod.name]
    if other_pods and not any(status_of(p).get("containerStatuses") for p in other_pods):
        assessment.supports(0.3, f"no other pod on {pod.node} runs either", f"Node/{pod.node}")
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
