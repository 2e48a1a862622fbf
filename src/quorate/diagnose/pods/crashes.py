"""Crashing containers and failing pods: their exit codes and the last lines of their logs."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from quorate.diagnose.case import Case, clause, names, time_to_failure
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import deciding_line
from quorate.diagnose.pods.probes import concerns
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import status_of
from quorate.kube.pod import grace_period
from quorate.kube.quantity import parse
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, describe
from quorate.model.events import created_at
from quorate.model.fix import Fix
from quorate.model.logs.messages import messages_of
from quorate.model.pod_state import Exit, PodState
from quorate.model.unknown_fields import UNKNOWN_EXIT_CODE

# Crashing containers: their exit codes and the last lines of their logs.

SIGNALS = {
    1: "SIGHUP",
    2: "SIGINT",
    3: "SIGQUIT",
    4: "SIGILL",
    6: "SIGABRT",
    7: "SIGBUS",
    8: "SIGFPE",
    9: "SIGKILL",
    11: "SIGSEGV",
    13: "SIGPIPE",
    15: "SIGTERM",
}

ERROR_LINE = lazy_regex(r"fatal|panic|error|exception|fail|denied|cannot|could not|couldn't|can't|unable|invalid", re.I)


@dataclass(frozen=True, slots=True)
class Crash:
    """Pods whose container crashes in the same way. `log_lines` are the last relevant lines of the log."""

    pods: list[PodState]
    exit: Exit | None
    log_lines: tuple[str, ...]
    killed_by: str
    """ "liveness" or "startup" if a failed probe caused the restart, else ""."""

    @property
    def first(self) -> PodState:
        return self.pods[0]

    def assess(self, weight: float) -> Assessment:
        pod = self.first
        out = Assessment(*self.pods)
        state = (
            f"waits with {pod.reason}"
            if pod.reason
            else "ended"
            if pod.stage == "failed"
            else "runs between two crashes"
        )
        restarts = f", restarted {pod.restarts} times" if pod.restarts else ""
        out.supports(
            weight,
            f"{names(self.pods)}: container {pod.container} {state}{restarts}; last termination: "
            f"{describe_exit(self.exit)}",
            pod.status_path,
            pod.since,
        )
        if self.exit is not None and self.exit.duration is not None:
            out.notes(
                f"its last run lasted {self.exit.duration // SECOND} s",
                f"{pod.status_path}.lastState",
                self.exit.finished,
            )
        if self.log_lines:
            out.notes(f"its last log line: {self.log_lines[-1]}", f"log of {pod.label} ({pod.container})")
        return out


def crashes(case: Case) -> list[Crash]:
    """Return the crashing pods, grouped by container, exit code, reason and probe."""
    groups: dict[tuple[str, int, str, str], list[PodState]] = {}
    for pod in case.in_stage("crashing", "failed"):
        if pod.stage == "failed" and (case.was_replaced(pod) or _never_ran(pod)):
            continue
        code, reason = (pod.exit.code, pod.exit.reason) if pod.exit is not None else (-1, pod.reason)
        groups.setdefault((pod.container, code, reason, restarted_by_probe(case, pod)), []).append(pod)
    for pod in case.in_stage("init"):
        # A sidecar is an init container, and has probes as the others have.
        probe = restarted_by_probe(case, pod) if pod.container_spec().get("restartPolicy") == "Always" else ""
        if probe:
            groups.setdefault((pod.container, -1, "", probe), []).append(pod)
    return [Crash(pods, pods[0].exit, last_log_lines(case, pods[0]), key[3]) for key, pods in groups.items()]


def _never_ran(pod: PodState) -> bool:
    """Whether the kubelet evicted or rejected the pod: then it sets a reason but no container statuses."""
    rejected = bool(pod.reason) and not pod.pod["status"].get("containerStatuses")
    return rejected or pod.reason in ("Evicted", "DeadlineExceeded")


def restarted_by_probe(case: Case, pod: PodState) -> str:
    """Return which probe caused the restart, by the kubelet's events; "" if none did."""
    spec = pod.container_spec()
    for event in reversed(case.events_of(pod.pod, "Killing", "Unhealthy")):
        if not concerns(event, pod.container):
            continue
        for probe in ("liveness", "startup"):
            if f"failed {probe} probe" in event.message or event.message.startswith(
                f"{probe.capitalize()} probe failed"
            ):
                return probe if spec.get(f"{probe}Probe") else ""
    return _guess_probe(pod)


def run_before_kill(crash: Crash) -> Duration | None:
    """Return how long the container had run when its probe ended it: one that ignores SIGTERM goes on for its grace period."""
    if crash.exit is None or crash.exit.duration is None:
        return None
    grace = grace_period(crash.first.pod)
    return crash.exit.duration - (grace if crash.exit.code == 137 and crash.exit.duration > grace else 0)


def _guess_probe(pod: PodState) -> str:
    """Guess the probe without events: the container was killed about when the probe reached its failure threshold."""
    ended, spec = pod.exit, pod.container_spec()
    if ended is None or ended.code not in (137, 143) or ended.reason == "OOMKilled" or ended.duration is None:
        return ""
    startup, liveness = spec.get("startupProbe"), spec.get("livenessProbe")
    if startup and ended.duration <= _failure_time(startup) * 3 // 2 + grace_period(pod.pod):
        return "startup"
    return "liveness" if liveness and ended.duration >= _failure_time(liveness) * 2 // 3 else ""


def _failure_time(probe: dict[str, Any]) -> Duration:
    return time_to_failure(probe) - int(probe.get("periodSeconds") or 10) * SECOND


def last_log_lines(case: Case, pod: PodState) -> tuple[str, ...]:
    """Return the last messages of the log, the one that decides at the end; only errors if there are any."""
    log = case.log_of(pod)
    lines = [w for w in log if not w.is_frame]
    errors = [w.text for w in lines[-40:] if w.level in ("fatal", "error") or ERROR_LINE.search(w.text)]
    known = [m.text for m in messages_of(case.evidence, pod.pod, pod.container)[:1]]
    deciding = known or [text for text in (deciding_line(log),) if text]
    return tuple([*(t for t in errors or [w.text for w in lines] if t not in deciding), *deciding][-3:])


def describe_exit(exit: Exit | None) -> str:
    """Describe an exit code in words."""
    if exit is None:
        return "a termination without a recorded exit code"
    if exit.code == UNKNOWN_EXIT_CODE:
        return "an unknown exit code"
    signal = exit.signal or (exit.code - 128 if 128 < exit.code < 160 else 0)
    if exit.reason == "OOMKilled":
        return f"exit code {exit.code}, out of memory"
    if signal:
        return f"exit code {exit.code}, ended by {SIGNALS.get(signal, f'signal {signal}')}"
    descriptions = {0: "it completed normally", 126: "its command cannot be executed", 127: "its command was not found"}
    return f"exit code {exit.code}" + (f", {descriptions[exit.code]}" if exit.code in descriptions else "")


def log_command(case: Case, pod: PodState) -> Command:
    return case.show_logs(pod.name, pod.container, previous=True)


def init_crashes(case: Case) -> list[Crash]:
    """Return the pods whose init container fails by itself, grouped by container, exit code and reason."""
    groups: dict[tuple[str, int, str], list[PodState]] = {}
    for pod in case.in_stage("init"):
        if pod.exit is not None and not restarted_by_probe(case, pod):
            groups.setdefault((pod.container, pod.exit.code, pod.exit.reason), []).append(pod)
    return [Crash(pods, pods[0].exit, last_log_lines(case, pods[0]), "") for pods in groups.values()]


def largest_crash(case: Case, matches: Callable[[Crash], bool], *, with_init: bool = False) -> Crash | None:
    """Return the matching crash with the most pods; `with_init`: also of init containers."""
    matching = [c for c in (*crashes(case), *(init_crashes(case) if with_init else ())) if matches(c)]
    return max(matching, key=lambda c: len(c.pods), default=None)


# A bus error of a container that may not use the huge pages of its node.
#
# The kernel lets a program map them, and the limit of 0 that the kubelet sets strikes only at the first access, with SIGBUS.

EXIT_OF_SIGBUS = 135
LAST_LINES = 8
_BUS_ERROR = lazy_regex(r"\bBus error\b|\bSIGBUS\b")
_OTHER_REASON = lazy_regex(r"(?i)/dev/shm|out of shared memory|no space left")
"""A mapped file on a full file system gives the same signal."""


def denied_huge_pages(case: Case, crash: Crash) -> Hypothesis | None:
    pod = crash.first
    ending = "\n".join(line.text for line in case.log_of(pod)[-LAST_LINES:])
    is_bus_error = _BUS_ERROR.search(ending) or (crash.exit is not None and crash.exit.code == EXIT_OF_SIGBUS)
    if not is_bus_error or _OTHER_REASON.search(ending):
        return None
    node = case.node_named(pod.node) or {}
    offered = status_of(node).get("allocatable") or {}
    sizes = [name for name, amount in offered.items() if name.startswith("hugepages-") and parse(str(amount))]
    limits = [n for spec in (pod.container_spec(), pod.spec) for n in (spec.get("resources") or {}).get("limits") or ()]
    if not sizes or any(name.startswith("hugepages-") for name in limits):
        return None
    text = f"{pod.node} has {offered[sizes[0]]} of {sizes[0]}, and container {pod.container} requests none"
    assessment = crash.assess(0.88).suggests(text, f"Node/{pod.node} status.allocatable")
    sentence = f"{clause(crash.pods, 'crashes')} with a bus error, as a program does that takes huge pages without a limit for them: {text}"
    advice = Fix(
        "Let the program do without huge pages (PostgreSQL: huge_pages = off, for the first start in postgresql.conf.sample of the image). "
        f"Or give container {pod.container} a limit of {sizes[0]} that holds its shared memory, and a request of memory beside it",
        (log_command(case, pod), describe("node", pod.node)),
    )
    title = "The container may not use the node's huge pages"
    return assessment.finding(sentence, advice, title=title)


# Pods that fail and are re-created repeatedly, so that a failed one is rarely among the evidence.

OFTEN = 3
LATELY = 15 * MINUTE
_DELETED = lazy_regex(r"delete Pod (\S+) in StatefulSet \S+ successful", re.I)
_DAEMON = lazy_regex(r"Found (?:failed|succeeded) daemon pod (?:\S+/)?(\S+) on node (\S+),", re.I)


@dataclass(frozen=True, slots=True)
class Churn:
    """The controller deleted and re-created `pod` `times` times after `since`."""

    pod: str
    times: int
    since: Instant
    where: str


def find_churn(case: Case) -> Churn | None:
    """Find churn in the events of controllers that replace failed pods; None if there is none.

    A StatefulSet also deletes each pod for a new revision, and when it is scaled down. Then the kubelet has to stop the
    containers, unlike those of a pod that has ended by itself.
    """
    times: dict[str, int] = {}
    started: dict[str, Instant] = {}
    for event in case.events:
        if case.now - event.last > LATELY:
            continue
        match = _DELETED.search(event.message) if event.reason == "SuccessfulDelete" else None
        if event.reason in ("FailedDaemonPod", "SucceededDaemonPod"):
            match = _DAEMON.search(event.message)
        if match is None:
            continue
        # A daemon pod gets a new name each time, so count by node.
        pod = match[1] if case.kind == "StatefulSet" else f"the pod of {match[2]}"
        times[pod] = times.get(pod, 0) + event.count
        started[pod] = min(started.get(pod, event.first), event.first)
    times = {pod: count - _stopped(case, pod, started[pod]) for pod, count in times.items()}
    repeated = [w for w, n in times.items() if n >= OFTEN]
    if not repeated:
        return None
    pod = max(repeated, key=lambda w: (times[w], w))
    if _rolled(case, times[pod], started[pod]):
        return None
    return Churn(pod, times[pod], started[pod], f"events on {case.label}")


def _stopped(case: Case, pod: str, since: Instant) -> int:
    """Return how many pods of this name the kubelet has stopped because they were deleted: a pod that has ended has none to stop."""
    events = case.evidence.events_named("Pod", case.namespace, pod)
    return len(
        {e.uid for e in events if e.reason == "Killing" and e.message.startswith("Stopping") and e.last >= since}
    )


def _rolled(case: Case, times: int, since: Instant) -> bool:
    """Whether enough new revisions explain the deletions: each replaces every pod once."""
    if not case.revisions:
        return times <= case.generation
    created = [created_at(r.obj) for r in case.revisions]
    return sum(1 for at in created if at is not None and at >= since) >= OFTEN
