"""An init container fails or does not finish, so the application is not started."""

from quorate.diagnose.awaited_jobs import awaited_job
from quorate.diagnose.case import Case, names
from quorate.diagnose.connections.addresses import addresses_in
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.crashes import describe_exit, last_log_lines
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.rollback import advice_with_rollback
from quorate.kube.times import human_duration
from quorate.model.command import logs
from quorate.model.fix import ObjectRef

ID = "init-stuck"
TITLE = "An init container is stuck"
TELLS_WHY = False
NEEDS = ("pods", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "not-ready", "bootstrap-deadlock", "budget-blocks")

TIMED_OUT = 124
"""How the program timeout ends when the time is over."""


def detect(case: Case) -> Hypothesis | None:
    pods = [
        p
        for p in case.in_stage("init")
        if (p.reason or p.exit is not None or p.in_stage_for(case.now, case.startup_limit(p)))
        and case.awaited_job(p) is None
    ]
    if not pods:
        return None
    pod = pods[0]
    log_lines = last_log_lines(case, pod)
    assessment = Assessment()
    if pod.running_since is not None and pod.exit is None:
        age = human_duration(case.now - pod.running_since)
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
    sentence = (
        f"{names(pods)} {'is' if len(pods) == 1 else 'are'} not started: init container {pod.container} {state}{last}"
    )
    job = awaited_job(case.evidence, pod.pod, pod.container)
    if job is not None:
        name = job["metadata"]["name"]
        sentence += f". It waits for Job/{name}, which has not succeeded"
        assessment.supports(0.3, f"Job/{name} prepares its application, and has not succeeded", f"Job/{name} status")
    hangs = pod.running_since is not None and pod.exit is None
    gave_up = pod.exit is not None and pod.exit.code == TIMED_OUT
    settings = [s for s in settings_of(case.evidence, case.obj) if s.container == pod.container]
    address = next((a for a in addresses_in(settings) if a.port), None) if job is None and (hangs or gave_up) else None
    if address is not None:
        sentence += f". It probably waits for {address.host}:{address.port} ({address.setting.place})"
    advice = advice_with_rollback(
        case,
        f"Let Job/{job['metadata']['name']} succeed: its log says why it does not"
        if job is not None
        else f"See whether {address.host} runs, and whether pods reach its port {address.port}: a NetworkPolicy or a firewall may be between them"
        if address is not None
        else f"Check what {pod.container} waits for, and which errors it logs"
        if hangs or gave_up
        else f"Read the log of {pod.container}, and fix the error that it reports",
        logs(pod.name, case.namespace, pod.container),
    )
    suspect = ObjectRef("Job", case.namespace, job["metadata"]["name"]) if job is not None else None
    return assessment.finding(ID, TITLE, sentence, objects=[p.label for p in pods], advice=advice, suspect=suspect)
