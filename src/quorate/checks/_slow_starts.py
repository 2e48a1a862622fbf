"""How long a container takes to start, as declared or seen, and whether its probes wait for that."""

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass

from quorate.audit.audited_workload import AuditedWorkload
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.kube.pod import grace_period, is_ready
from quorate.kube.times import parse_duration
from quorate.model.application import MIN_START
from quorate.model.pod_state import exit_of
from quorate.model.wording import short_duration
from quorate.model.workload import SETTINGS
from quorate.rehearse.fixes.startup import HANDLERS

READY_AFTER = "sim.quorate.dev/ready-after"
"""Not start-after: that time passes before the container starts, when no probe runs yet."""
KILLING_PROBES = ("startupProbe", "livenessProbe")
ONLY_THE_PROCESS = r"\b(?:pgrep|pidof|kill -0|ps )|^(?:/bin/)?true$"
"""Commands that succeed from the first moment on."""


@dataclass(frozen=True, slots=True)
class SlowStart:
    """A start that takes longer than a probe waits.

    source       how that is known, as a line of evidence
    is_certain   whether the probe is known to fail meanwhile
    was_seen     whether the probe has killed a container; then `takes` is only the least
    """

    takes: Duration
    source: str
    is_certain: bool = True
    was_seen: bool = False


def first_killing_probe(container: Obj) -> str:
    """Return the field of the probe that may kill a container that starts; "" if it has none."""
    return next((field for field in KILLING_PROBES if container.get(field)), "")


def period_of(probe: Obj) -> Duration:
    return int(probe.get("periodSeconds") or 10) * SECOND


def earliest_kill(probe: Obj) -> Duration:
    """Return the time from the start of a container to the earliest failure that kills it."""
    further_tries = int(probe.get("failureThreshold") or 3) - 1
    return int(probe.get("initialDelaySeconds") or 0) * SECOND + further_tries * period_of(probe)


def handler_of(probe: Obj) -> Obj:
    return {field: value for field, value in probe.items() if field in HANDLERS}


def declared_duration(workload: AuditedWorkload, annotation: str) -> Duration:
    """Return the value of an annotation of the pod template; 0 if it is absent or invalid, as simulated kubelets take it."""
    annotations = (workload.obj["spec"]["template"].get("metadata") or {}).get("annotations") or {}
    with suppress(ValueError):
        return parse_duration(str(annotations.get(annotation) or ""))
    return 0


def slow_start(workload: AuditedWorkload, container: Obj) -> SlowStart | None:
    """Return the best reason to believe that the container is killed before it has started; None if there is none."""
    field = first_killing_probe(container)
    if not field:
        return None
    seen = next(_kills(workload, container, field), None)
    takes, source = _declared_start(workload)
    if seen is not None or takes <= earliest_kill(container[field]):
        return seen
    if re.search(ONLY_THE_PROCESS, " ".join((container[field].get("exec") or {}).get("command") or ())):
        return None
    if any(_has_survived(pod, container, field) for pod in workload.pods):
        return SlowStart(takes, source, is_certain=False)
    return SlowStart(takes, source, field == "startupProbe" or _waits_for_readiness(container))


def _declared_start(workload: AuditedWorkload) -> tuple[Duration, str]:
    """The start that rehearsals assume for any software is no evidence."""
    annotated = declared_duration(workload, READY_AFTER)
    own = workload.application.start if workload.application is not None else 0
    if own > max(annotated, MIN_START * SECOND):
        return own, f"a start takes {short_duration(own)}, by the software's setting start ({SETTINGS})"
    return annotated, f"a start takes {short_duration(annotated)}, by {READY_AFTER}"


def _waits_for_readiness(container: Obj) -> bool:
    """Whether the liveness probe cannot pass before the readiness probe does."""
    liveness, readiness = handler_of(container["livenessProbe"]), handler_of(container.get("readinessProbe") or {})
    port = (liveness.get("httpGet") or liveness.get("grpc") or {}).get("port")
    return liveness == readiness or readiness == {"tcpSocket": {"port": port}}


def _has_survived(pod: Obj, container: Obj, field: str) -> bool:
    return is_ready(pod) and _has_same_probe(pod, container, field)


def _has_same_probe(pod: Obj, container: Obj, field: str) -> bool:
    return any(c["name"] == container["name"] and c.get(field) == container[field] for c in pod["spec"]["containers"])


def _kills(workload: AuditedWorkload, container: Obj, field: str) -> Iterator[SlowStart]:
    """Yield the last runs that the probe has ended as early as it can. A probe that no pod passes is no matter of time."""
    probe, kind = container[field], field.removesuffix("Probe")
    if not any(_has_survived(pod, container, field) for pod in workload.pods):
        return
    least, latest = earliest_kill(probe), earliest_kill(probe) + 2 * period_of(probe)
    for pod in (p for p in workload.pods if _has_same_probe(p, container, field)):
        statuses = (pod.get("status") or {}).get("containerStatuses") or ()
        last = next(
            ((s.get("lastState") or {}).get("terminated") for s in statuses if s["name"] == container["name"]), None
        )
        ended = exit_of(last)
        if ended is None or ended.duration is None or ended.reason == "OOMKilled":
            continue
        events = workload.scope.evidence.events_of(pod, "Killing")
        is_told = any(f"{container['name']} failed {kind} probe" in e.message for e in events)
        if (is_told or ended.code in (137, 143)) and least <= ended.duration <= latest + grace_period(pod):
            source = f"{pod['metadata']['name']} was stopped {short_duration(ended.duration)} after its start, with exit code {ended.code}"
            yield SlowStart(latest, f"{source}{f', by its {kind} probe' if is_told else ''}", was_seen=True)
