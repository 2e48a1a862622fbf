"""What the status of a pod does not tell: it waits for a Job, stands by or has recovered, and since when it crashes."""

import re
from collections.abc import Iterable, Mapping
from typing import Any

from quorate.diagnose.network.calls import pods_behind, service_of_host
from quorate.diagnose.workload import container_named, pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.names import LEASES
from quorate.kube.objects import (
    annotations_of,
    containers_in,
    controller_of,
    field_at,
    has_condition,
    labels_of,
    name_of,
    namespace_of,
    status_of,
)
from quorate.kube.pod import condition, is_ready, phase
from quorate.kube.regexes import lazy_regex
from quorate.model.events import Event, created_at, instant, transition_at
from quorate.model.evidence import Evidence
from quorate.model.external_owners import spec_writes
from quorate.model.logs.lines import LogLine, parse_lines
from quorate.model.logs.messages import (
    CONNECTED,
    NOT,
    OCCASIONAL,
    OVER,
    UNREACHED,
    LogMessage,
    log_of,
    messages_in,
    messages_of,
)
from quorate.model.pod_state import FEW_RESTARTS, PodState, state_of
from quorate.software.configuration import image_name
from quorate.software.servers import images_where, is_named_after

# The Job for which pods wait before they start: a migration or setup of their application.

WAITS = lazy_regex(r"wait|depend|migrat|schema|until|not (?:yet )?ready|pending|initiali[sz]", re.I)
"""How init containers are called, and what they log, that wait for the work of another pod."""
PREPARES = lazy_regex(
    r"migrat|schema|setup|set-up|init|upgrad|update|seed|bootstrap|provision|install|create-?(?:db|user)|config", re.I
)
"""How Jobs are called that prepare the database or the configuration of an application."""
RELEASE = ("app.kubernetes.io/instance", "release", "app.kubernetes.io/part-of")


def preparing_job(evidence: Evidence, obj: Obj, created: Instant | None) -> Obj | None:
    """Return the unfinished Job that prepares the application of an object for a change that was `created` then; None if there is none."""
    for job in evidence.list("jobs.batch", namespace_of(obj)):
        if _is_unfinished(job) and PREPARES.search(name_of(job)) and _is_of_one_application(obj, job):
            began = created_at(job)
            # An older one, or one that came much later, belongs to another change.
            if began is None or created is None or abs(began - created) < HOUR:
                return job
    return None


def awaited_job(evidence: Evidence, pod: Obj, container: str) -> Obj | None:
    """Return the unfinished Job for which an init container waits; None if it is not known to wait for one."""
    meta = pod["metadata"]
    spec = next((c for c in pod["spec"].get("initContainers") or () if c.get("name") == container), None)
    if spec is None or spec.get("restartPolicy") == "Always":
        return None
    settings = " ".join(map(str, (container, spec.get("command"), spec.get("args"), spec.get("env"))))
    log = [line for p in (False, True) for line in evidence.log(pod, container, p)[-20:]]
    text = "\n".join((settings, *log))
    for job in evidence.list("jobs.batch", meta.get("namespace", "")):
        if _is_unfinished(job) and re.search(rf"(?<![\w-]){re.escape(name_of(job))}(?![\w-])", text):
            return job
    if not WAITS.search(text) or any(m.kind != "migration" for m in messages_of(evidence, pod, container)):
        return None  # What it lacks is something else, such as a server that does not answer.
    return preparing_job(evidence, pod, instant(meta.get("creationTimestamp")))


def is_at_work(evidence: Evidence, job: Obj) -> bool:
    """Whether the pods of a Job run, and none of them fails or says that something is wrong."""
    pods = pods_of(evidence, job)
    if any(messages_of(evidence, p, c["name"]) for p in pods for c in containers_in(p["spec"])):
        return False
    statuses = [status_of(p) for p in pods]
    containers = [c for s in statuses for c in s.get("containerStatuses") or ()]
    waits = (field_at(c, "state", "waiting").get("reason") for c in containers)
    fails = any(w not in (None, "ContainerCreating", "PodInitializing") for w in waits) or any(
        c.get("restartCount") for c in containers
    )
    return any(s.get("phase") == "Running" for s in statuses) and not fails and not job["status"].get("failed")


def _is_unfinished(job: Obj) -> bool:
    status = status_of(job)
    ended = status.get("completionTime") or has_condition(job, "Complete")
    return not ended and not job["spec"].get("suspend") and controller_of(job) is None


def _is_of_one_application(obj: Obj, job: Obj) -> bool:
    """Whether a Job and a workload belong to one release, by their labels, or by the name of the release before that of the Job."""
    labels, of_job = (labels_of(o) for o in (obj, job))
    releases = [labels[key] for key in RELEASE if labels.get(key)]
    if any(of_job.get(key) in releases for key in RELEASE if of_job.get(key)):
        return True
    names = releases or [name_of(obj).partition("-")[0]]
    return any(name_of(job).startswith(f"{name}-") for name in names)


# When a crash loop began. The Ready condition cannot tell: it changes at every restart.

FIRST_WAIT: Duration = 10 * SECOND
LONGEST_WAIT: Duration = 5 * MINUTE
"""The kubelet's crash back-off doubles after every crash, from the first to the longest wait."""
_WAIT = lazy_regex(r"\bback-off (?:(\d+)m)?(?:(\d+)s)? restarting failed")


def crash_loop_start(pod: PodState, back_offs: Iterable[Event]) -> Instant | None:
    """Return when the loop began, from the kubelet's BackOff events about the pod; None if they do not show it.

    An event keeps counting even after hours without a crash. So a start that would imply more restarts than there were
    belongs to an earlier loop.
    """
    if pod.stage not in ("crashing", "init") or pod.restarts < 1:
        return None
    last_end = pod.exit.finished if pod.exit is not None else None
    if last_end is None:
        return None
    started = min((e.first for e in back_offs if _about(e, pod)), default=None)
    if started is None or started >= last_end or last_end - started > _longest(pod):
        return None
    return started if pod.since is None else min(started, pod.since)


def estimated_start(pod: PodState) -> Instant | None:
    """Return about when the loop began if no event tells: events expire after an hour. None if nothing tells.

    The present wait says how many crashes followed each other. At the longest one all restarts count, but none before the pod began.
    """
    wait, ended = _WAIT.search(pod.message), pod.exit.finished if pod.exit is not None else None
    if wait is None or ended is None or pod.exit is None or pod.exit.duration is None:
        return None
    present = int(wait[1] or 0) * MINUTE + int(wait[2] or 0) * SECOND
    crashes = next((i for i in range(10) if FIRST_WAIT << i == present), pod.restarts)
    waits = _back_off(min(crashes, pod.restarts))
    created = instant(status_of(pod.pod).get("startTime") or pod.pod["metadata"].get("creationTimestamp"))
    start = max(ended - waits - crashes * pod.exit.duration, created or 0)
    return start if pod.since is None else min(start, pod.since)


def _back_off(crashes: int) -> Duration:
    return sum(min(FIRST_WAIT << min(i, 10), LONGEST_WAIT) for i in range(crashes))


def _about(event: Event, pod: PodState) -> bool:
    # "Back-off restarting failed container NAME in pod ..."; older kubelets name no container.
    words = event.message.partition("restarting failed container")[2].split()
    return "restarting failed container" in event.message and (not words or words[0] in (pod.container, "in"))


def _longest(pod: PodState) -> Duration:
    """Return the longest time that the loop can have taken with its restarts. Each run counts 1.5 times the last one."""
    waits = _back_off(pod.restarts)
    run_time = pod.exit.duration if pod.exit is not None and pod.exit.duration is not None else 0
    return waits + (pod.restarts + 1) * (run_time * 3 // 2 + FIRST_WAIT)


# Complaints and crashes that are over: the server that they are about is back, or the program has got further since.

QUIET: Duration = 10 * MINUTE
"""Who still does not reach it would have said so again by then,"""
LEAST_QUIET: Duration = 20 * SECOND
"""and sooner, but not before this, if it has said so every few seconds."""
SLACK = MINUTE
"""The last clients learn of a new pod a little later."""


def server_came_back(evidence: Evidence, pod: PodState, message: LogMessage) -> bool:
    """Whether a ready pod has not reached a server only until that became ready or the way to it was changed, and has been silent since."""
    if pod.stage != "ready" or message.kind not in UNREACHED or message.at is None:
        return False
    silence, pause = evidence.now - message.at, QUIET
    if message.count >= OCCASIONAL and message.first_at is not None:
        pause = (message.at - message.first_at) // (message.count - 1)
    service = _service(evidence, pod, message)
    if service is None or not (ready := _ready_since(evidence, service)):
        return False
    if message.kind == "unresolved" and message.at < (created_at(service) or 0):
        return True
    if silence < min(QUIET, max(LEAST_QUIET, 2 * pause)):
        return False
    fixed = max(*ready, *map(_written, (service, *_policies(evidence, pod, service))))
    # Who has complained after that, too, has to be silent for longer.
    return message.at - (SLACK if silence >= min(QUIET, OVER * pause) else SECOND) <= fixed


def has_recovered(evidence: Evidence, pod: PodState) -> bool:
    """Whether a container is ready after crashes for want of a server, and has reached that since, or that has only come since.

    The time cannot tell so soon: a run that waits for a server in vain may take minutes.
    """
    message = _ended_with(evidence, pod) if pod.running_since is not None and is_ready(pod.pod) else None
    if message is None:
        return False
    present = parse_lines(evidence.timed_log(pod.pod, pod.container))
    if messages_in(evidence, present, ready=True):
        return False
    if fixed_since(evidence, pod):
        return True
    # Who connects at each start, and loses the server later, has not got further.
    before, host = parse_lines(evidence.timed_log(pod.pod, pod.container, True)), message.named("host").split(".")[0]
    return bool(host and before) and _connects(present, host) and not _connects(before, host)


def fixed_since(evidence: Evidence, pod: PodState) -> str:
    """Return what has changed, after a container last ended for want of a server, on the way to that server; "" if nothing has."""
    message = _ended_with(evidence, pod)
    service = _service(evidence, pod, message) if message is not None else None
    ended = pod.exit.finished if pod.exit is not None else None
    if message is None or service is None or ended is None or not (ready := _ready_since(evidence, service)):
        return ""
    if pod.running_since is not None and messages_in(
        evidence, parse_lines(evidence.timed_log(pod.pod, pod.container)), False
    ):
        return ""
    if pod.running_since is None and evidence.now - ended > QUIET:
        return ""  # The kubelet should have started it again by now.
    label = f"Service/{name_of(service)}"
    if (created_at(service) or 0) > ended:
        return f"{label} was created"
    if message.kind == "unresolved":
        return ""
    # A server that is ready again and again is no remedy, but the cause.
    restarts = (state_of(p, evidence.now).restarts for p in pods_behind(evidence, service))
    if min(ready) > ended and max(restarts) < FEW_RESTARTS:
        return f"{label} has got a ready pod"
    changed = next((o for o in (service, *_policies(evidence, pod, service)) if _written(o) > ended), None)
    return f"{changed['kind']}/{name_of(changed)} was changed" if changed is not None else ""


def _ended_with(evidence: Evidence, pod: PodState) -> LogMessage | None:
    """Return the message with which a container has ended by itself, if it is that a server was not reached."""
    if pod.stage not in ("crashing", "init") or pod.exit is None or not 0 < pod.exit.code < 128:
        return None
    return next((m for m in messages_of(evidence, pod.pod, pod.container)[:1] if m.kind in UNREACHED), None)


def _policies(evidence: Evidence, pod: PodState, service: Obj) -> list[Obj]:
    namespaces = dict.fromkeys(namespace_of(o) for o in (pod.pod, service))
    return [p for n in namespaces for p in evidence.list("networkpolicies.networking.k8s.io", n)]


def _connects(log: list[LogLine], host: str) -> bool:
    return any(host in w.text and CONNECTED.search(w.text) and not NOT.search(w.text) for w in log)


def _service(evidence: Evidence, pod: PodState, message: LogMessage) -> Obj | None:
    return service_of_host(evidence, message.named("host"), namespace_of(pod.pod))


def _ready_since(evidence: Evidence, service: Obj) -> list[Instant]:
    """Return since when the pods behind a Service are ready; without those that are only between two crashes."""
    pods = [p for p in pods_behind(evidence, service) if state_of(p, evidence.now).stage == "ready"]
    return [transition_at(condition(p, "Ready")) or 0 for p in pods]


def _written(obj: Obj) -> Instant:
    """Return when an object was made, or its spec last changed; 0 if that is not known."""
    return max(created_at(obj) or 0, 0, *(w.at or 0 for w in spec_writes(obj)))


# Pods that do once more what a failed pod has tried: workflow engines create a new one for each try of a task.

OF_TRY = lazy_regex(r"(?:^|[/_.-])(?:try|retry|retries|attempt)(?:$|[_.-])|hash$|uid$|job[-_]?id$", re.I)
"""Labels and annotations in which the tries of one task differ."""
NUMBER = lazy_regex(r"[-_.]?(?:retry|try|attempt)[-_.]?\d+$|\(\d+\)$|-[a-z0-9]{5,12}$", re.I)
"""What follows the name of a task in the names of its tries."""


def successful_retry(evidence: Evidence, pod: Obj) -> Obj | None:
    """Return the later pod that has done, or does, the work of a failed pod; None if there is none."""
    meta = pod["metadata"]
    created = str(meta.get("creationTimestamp") or "")
    if phase(pod) != "Failed" or not meta.get("labels"):
        return None
    for other in evidence.list("pods", meta.get("namespace", "")):
        is_later = str(other["metadata"].get("creationTimestamp") or "") > created
        if is_later and (phase(other) == "Succeeded" or is_ready(other)) and _task(other) == _task(pod):
            return other
    return None


def _task(pod: Obj) -> tuple[object, ...]:
    """Return what all tries of a task have in common."""
    meta, owner = pod["metadata"], controller_of(pod) or {}
    notes = {k: NUMBER.sub("", str(v)) for k, v in _same(meta.get("annotations") or {}).items() if k.endswith("-name")}
    images = tuple(str(c.get("image")) for c in containers_in(pod["spec"]))
    return NUMBER.sub("", str(meta["name"])), _same(meta.get("labels") or {}), notes, images, owner.get("uid")


def _same(values: Mapping[str, Any]) -> dict[str, Any]:
    return {k: v for k, v in values.items() if not OF_TRY.search(k)}


# Pods that are not ready as they are meant to be: the standby of a pair answers no requests until it leads.

RECENT = 20
"""So many lines tell how it fares now."""
_STANDBY = lazy_regex(
    r"\b(standby|stand-by|passive|non-?leader|follower)\b|\bnot (?:the )?(?:current )?(?:leader|active)\b|"
    r"\banother (?:instance|replica|pod|node|member) is (?:the )?(?:leader|active|leading)\b",
    re.I,
)
_WAITS = lazy_regex(r"\b(?:attempt|wait|try)\w* (?:to |for )?.{0,30}\b(?:lease|leader\w*|lock)\b", re.I)
_LEADS = lazy_regex(
    r"\b(?:became|become|elected|acquired|promoted to|(?:serving|running|acting) as)\b.{0,20}\b(?:leader|active|primary|lease|lock)\b",
    re.I,
)
_TROUBLE = lazy_regex(
    r"\b(?:fail\w*|errors?|cannot|can't|could not|unable|refused|time[sd]? ?out|not in sync|out of sync|corrupt\w*|panic)\b",
    re.I,
)
_BY_DESIGN = lazy_regex(
    r"\b(?:standby|passive|leader|active)\b.*\b(?:by design|on purpose|intended|expected)\b|\bonly the (?:leader|active)\b",
    re.I,
)


def is_standby(evidence: Evidence, pod: Obj, container: str) -> bool:
    """Whether a pod is not ready by design: another one of its workload leads, and its log, a Lease or a note says that it stands by."""
    workload = workload_of(evidence, pod)
    leaders = [name_of(p) for p in pods_of(evidence, workload) if p is not pod and is_ready(p)]
    spec = container_named(containers_in(pod["spec"]), container)
    would_be_ready = is_named_after(image_name(spec), images_where(lambda entry: entry.health.ready_as_replica))
    if not leaders or would_be_ready or messages_of(evidence, pod, container):
        return False
    lines = [line for line in log_of(evidence, pod, container) if not line.is_frame]
    if any(line.level in ("fatal", "error") or _TROUBLE.search(line.text) for line in lines[-RECENT:]):
        return False
    notes = {**annotations_of(workload), **annotations_of(pod)}
    return (
        _role(lines) == "standby"
        or any(_BY_DESIGN.search(str(note)) for note in notes.values())
        or (_role(lines) == "waits" and _holds_lease(evidence, namespace_of(pod), leaders))
    )


def waits_to_lead(evidence: Evidence, pod: Obj, container: str) -> str:
    """Return the line in which a container says that it waits while another one leads; "" if it does not, or also fails otherwise."""
    lines = [line for line in log_of(evidence, pod, container) if not line.is_frame]
    if any(line.level in ("fatal", "error") or _TROUBLE.search(line.text) for line in lines[-RECENT:]):
        return ""
    is_last = bool(lines) and _role(lines[-2:]) in ("standby", "waits")
    return next(w.text for w in reversed(lines) if _role([w])) if is_last else ""


def _role(lines: list[LogLine]) -> str:
    """Return the last thing that a log says of its role: "standby", "waits" for a lease, "leads"; "" if it says nothing."""
    for line in reversed(lines):
        for role, words in (("standby", _STANDBY), ("leads", _LEADS), ("waits", _WAITS)):
            if words.search(line.text):
                return role
    return ""


def _holds_lease(evidence: Evidence, namespace: str, names: list[str]) -> bool:
    """Whether one of these pods holds a Lease of the namespace. Its identity may have a suffix."""
    holders = [str(lease["spec"].get("holderIdentity") or "") for lease in evidence.list(LEASES, namespace)]
    return any(holder.startswith(name) for holder in holders for name in names)
