"""What the status of a pod does not tell: a Job prepares it, it stands by or has recovered, and since when it crashes."""

import re
from collections.abc import Iterable

from quorate.diagnose.network.calls import pods_behind, service_of_host
from quorate.diagnose.workload import container_named, outcome, pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.names import LEASES
from quorate.kube.objects import containers_in, controller_of, labels_of, name_of, namespace_of
from quorate.kube.pod import is_ready
from quorate.kube.regexes import lazy_regex
from quorate.model.events import Event, created_at
from quorate.model.evidence import Evidence
from quorate.model.external_owners import spec_writes
from quorate.model.logs.lines import parse_lines
from quorate.model.logs.messages import OCCASIONAL, OVER, UNREACHED, LogMessage, log_of, messages_in, messages_of
from quorate.model.pod_state import FEW_RESTARTS, PodState, state_of
from quorate.software.configuration import image_name
from quorate.software.servers import images_where, is_named_after

_WAITS = lazy_regex(r"(?i)wait|depend|migrat|schema|until|not (?:yet )?ready|pending|initiali[sz]")
_PREPARES = lazy_regex(r"migrat|schema|set-?up|init|up(?:grad|date)|seed|bootstrap|provision|install|create|config")
RELEASE = ("app.kubernetes.io/instance", "release", "app.kubernetes.io/part-of")


def _unfinished_jobs(evidence: Evidence, obj: Obj) -> list[Obj]:
    jobs = evidence.list("jobs.batch", namespace_of(obj))
    return [j for j in jobs if outcome(j) in (None, "Failed") and not j["spec"].get("suspend") and not controller_of(j)]


def preparing_job(evidence: Evidence, obj: Obj, created: Instant | None) -> Obj | None:
    """Return the unfinished Job of an object's release that prepares a change which was `created` then."""
    releases = {labels_of(obj).get(key) for key in RELEASE} - {None} or {name_of(obj).partition("-")[0]}
    for job in _unfinished_jobs(evidence, obj):
        is_own = any(name_of(job).startswith(f"{r}-") or r in map(labels_of(job).get, RELEASE) for r in releases)
        began = created_at(job)
        if is_own and _PREPARES.search(name_of(job)) and (not began or not created or abs(began - created) < HOUR):
            return job
    return None


def awaited_job(evidence: Evidence, pod: Obj, container: str) -> Obj | None:
    """Return the unfinished Job for which an init container waits; None if it is not known to wait for one."""
    spec = container_named(pod["spec"].get("initContainers") or (), container)
    if not spec or spec.get("restartPolicy") == "Always":
        return None
    log = [line.text for line in log_of(evidence, pod, container)[-20:]]
    text = " ".join(map(str, (*map(spec.get, ("name", "command", "args", "env")), *log)))
    named = next((j for j in _unfinished_jobs(evidence, pod) if name_of(j) in re.findall(r"[\w-]+", text)), None)
    if named or not _WAITS.search(text) or any(m.kind != "migration" for m in messages_of(evidence, pod, container)):
        return named
    return preparing_job(evidence, pod, created_at(pod))


def is_at_work(evidence: Evidence, job: Obj) -> bool:
    """Whether the pods of a Job run, and none of them fails or says that something is wrong."""
    pods = [state_of(p, evidence.now) for p in pods_of(evidence, job)]
    fails = any(p.restarts or messages_of(evidence, p.pod, c["name"]) for p in pods for c in p.containers)
    return any(p.stage in ("ready", "unready") for p in pods) and not fails and not job["status"].get("failed")


# When a crash loop began. The Ready condition cannot tell: it changes at every restart.

BACK_OFF = [min(10 * SECOND << crashes, 5 * MINUTE) for crashes in range(6)]


def _loop_time(crashes: int, run: Duration) -> Duration:
    return sum(BACK_OFF[:crashes]) + max(0, crashes - len(BACK_OFF)) * BACK_OFF[-1] + crashes * run


def crash_loop_start(pod: PodState, back_offs: Iterable[Event]) -> Instant | None:
    """Return when the loop began by the BackOff events; None if they do not show it, or count an earlier loop, too."""
    if pod.exit is None or pod.exit.finished is None or not pod.restarts:
        return None
    about = rf"restarting failed container(?: {re.escape(pod.container)}(?: |$)| in |$)"
    started = min((e.first for e in back_offs if re.search(about, e.message)), default=pod.exit.finished)
    run = (pod.exit.duration or 0) * 3 // 2 + BACK_OFF[0]
    return (
        min(started, pod.since or started)
        if 0 < pod.exit.finished - started <= _loop_time(pod.restarts, run) + run
        else None
    )


# Complaints and crashes that are over, as the server that they are about is back.

QUIET: Duration = 10 * MINUTE
"""Who still does not reach it would have said so again by then."""


def _repairs(evidence: Evidence, pod: PodState, message: LogMessage) -> dict[str, Instant]:
    """Return what has happened on the way to the server that a message misses, and when; nothing while it has no ready pod."""
    service = (
        service_of_host(evidence, message.named("host"), namespace_of(pod.pod)) if message.kind in UNREACHED else None
    )
    servers = [state_of(p, evidence.now) for p in pods_behind(evidence, service)] if service else []
    ready = [p.since or 0 for p in servers if p.stage == "ready"]
    if service is None or not ready:
        return {}
    found = {f"Service/{name_of(service)} was created": created_at(service) or 0}
    if message.kind == "unresolved" and pod.stage != "ready":
        return found
    # A server that is ready again and again is no remedy for a crash, but its cause.
    if pod.stage == "ready" or all(p.restarts < FEW_RESTARTS for p in servers):
        found[f"Service/{name_of(service)} has got a ready pod"] = max(ready) if pod.stage == "ready" else min(ready)
    namespaces = sorted({namespace_of(pod.pod), namespace_of(service)})
    for obj in (service, *(p for n in namespaces for p in evidence.list("networkpolicies.networking.k8s.io", n))):
        found[f"{obj['kind']}/{name_of(obj)} was changed"] = max(
            [created_at(obj) or 0, *(w.at or 0 for w in spec_writes(obj))]
        )
    return found


def server_came_back(evidence: Evidence, pod: PodState, message: LogMessage) -> bool:
    """Whether a ready pod has missed a server only until that was back, and has been silent since."""
    if pod.stage != "ready" or message.at is None or not (repairs := [*_repairs(evidence, pod, message).values()]):
        return False
    if message.kind == "unresolved" and message.at < repairs[0]:
        return True
    silence, pause = evidence.now - message.at, QUIET
    if message.count >= OCCASIONAL and message.first_at is not None:
        pause = (message.at - message.first_at) // (message.count - 1)
    # The last clients learn of a new pod a little later, and then have to be silent for longer.
    slack = MINUTE if silence >= min(QUIET, OVER * pause) else SECOND
    return silence >= min(QUIET, max(20 * SECOND, 2 * pause)) and message.at - slack <= max(repairs)


def _ended_with(evidence: Evidence, pod: PodState) -> LogMessage | None:
    """Return the message with which a container has ended for want of a server, unless its present run complains, too."""
    if pod.stage not in ("crashing", "init") or pod.exit is None or not 0 < pod.exit.code < 128:
        return None
    present = parse_lines(evidence.timed_log(pod.pod, pod.container)) if pod.running_since else []
    ended = next((m for m in messages_of(evidence, pod.pod, pod.container)[:1] if m.kind in UNREACHED), None)
    return None if messages_in(evidence, present, is_ready(pod.pod)) else ended


def fixed_since(evidence: Evidence, pod: PodState) -> str:
    """Return what has changed since a container ended for want of a server; "" if nothing has."""
    message, ended = _ended_with(evidence, pod), pod.exit and pod.exit.finished
    if message is None or not ended or (pod.running_since is None and evidence.now - ended > QUIET):
        return ""
    return next((what for what, at in _repairs(evidence, pod, message).items() if at > ended), "")


def has_recovered(evidence: Evidence, pod: PodState) -> bool:
    """Whether a container is ready after crashes for want of a server, which is back."""
    return pod.running_since is not None and is_ready(pod.pod) and bool(fixed_since(evidence, pod))


_ROLE = lazy_regex(
    r"(?i)\b(?:(?P<standby>stand-?by|passive|non-?leader|follower|not (?:the )?(?:current )?(?:leader|active)|another \w+ is (?:the )?(?:leader|active))"
    r"|(?P<leads>(?:bec[ao]me|elected|acquired|promoted to|(?:serving|running|acting) as)\b.{0,20}\b(?:leader|active|primary|lease|lock))"
    r"|(?P<waits>(?:attempt|wait|try)\w* .{0,34}\b(?:lease|leader\w*|lock)))\b"
)
_TROUBLE = lazy_regex(
    r"(?i)\b(?:fail\w*|errors?|cannot|can't|could not|unable|refused|time[sd]? ?out|(?:not in|out of) sync)\b"
)


def _role(evidence: Evidence, pod: Obj, container: str) -> re.Match[str] | None:
    """Return the last thing that a log says of its role; None if it reports trouble."""
    lines = log_of(evidence, pod, container)
    if any(line.level in ("fatal", "error") or _TROUBLE.search(line.text) for line in lines[-20:]):
        return None
    return next((found for line in reversed(lines) if (found := _ROLE.search(line.text))), None)


def is_standby(evidence: Evidence, pod: Obj, container: str) -> bool:
    """Whether a pod is not ready by design: another one of its workload leads, and its log or a Lease says that it stands by."""
    leaders = tuple(name_of(p) for p in pods_of(evidence, workload_of(evidence, pod)) if is_ready(p))
    image = image_name(container_named(containers_in(pod["spec"]), container))
    role = _role(evidence, pod, container) if leaders and not messages_of(evidence, pod, container) else None
    if role is None or is_named_after(image, images_where(lambda entry: entry.health.ready_as_replica)):
        return False
    holders = (str(lease["spec"].get("holderIdentity")) for lease in evidence.list(LEASES, namespace_of(pod)))
    return bool(role["standby"] or (role["waits"] and any(holder.startswith(leaders) for holder in holders)))
