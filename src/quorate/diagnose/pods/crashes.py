"""How containers end: who ends them, with what code, and after how long."""

from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from typing import Literal

from quorate.diagnose.case import Case, names, per_case
from quorate.diagnose.hypothesis import Assessment
from quorate.diagnose.logs.messages import deciding_line
from quorate.diagnose.pods.probes import events_about, fails_by_itself
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import field_at, status_of
from quorate.kube.pod import container_statuses, earliest_kill, grace_period
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command
from quorate.model.events import created_at, instant
from quorate.model.logs.messages import messages_of
from quorate.model.pod_state import LEAKS, Exit, PodState, exit_of
from quorate.model.unknown_fields import UNKNOWN_EXIT_CODE

EndedBy = Literal["itself", "memory", "runtime", "liveness", "startup", "signal"]
"""memory: the kernel's OOM killer; runtime: it could not be started; signal: of an unknown sender."""
KILLING_PROBES: tuple[EndedBy, ...] = ("startup", "liveness")
NOT_STARTED = {"RunContainerError", "StartError", "ContainerCannotRun"}
STOPPED = (0, 137, 143)
"""The usual exit codes of a container that the kubelet stops."""
SIGNALS = {1: "HUP", 2: "INT", 4: "ILL", 6: "ABRT", 7: "BUS", 8: "FPE", 9: "KILL", 11: "SEGV", 13: "PIPE", 15: "TERM"}
LATELY: Duration = 15 * MINUTE
ERROR_LINE = lazy_regex(r"(?i)fatal|panic|error|exception|fail|denied|cannot|could not|couldn't|can't|unable|invalid")


@dataclass(frozen=True, slots=True)
class Crash:
    """Pods whose container ends in the same way. `log_lines` are the last relevant lines of the log."""

    pods: list[PodState]
    log_lines: tuple[str, ...]
    ended_by: EndedBy

    @property
    def first(self) -> PodState:
        return self.pods[0]

    @property
    def exit(self) -> Exit | None:
        return self.first.exit

    @property
    def killed_by(self) -> str:
        """The probe that had it killed; "" if none did."""
        return self.ended_by if self.ended_by in KILLING_PROBES else ""

    @property
    def lasted(self) -> Duration | None:
        """How long it ran until it was told to stop: one that ignores SIGTERM goes on for its grace period."""
        if self.exit is None or self.exit.duration is None:
            return None
        grace = grace_period(self.first.pod)
        return self.exit.duration - (grace if self.exit.code == 137 and self.exit.duration > grace else 0)

    def assess(self) -> Assessment:
        """Return the evidence that it crashes, which proves no cause."""
        pod = self.first
        state = "ended" if pod.stage == "failed" else f"waits with {pod.reason}" if pod.reason else "runs again"
        restarts = f", restarted {pod.restarts} times" if pod.restarts else ""
        text = f"{names(self.pods)}: container {pod.container} {state}{restarts}; last termination: {describe_exit(pod.exit)}"
        if pod.exit is not None and pod.exit.duration is not None:
            text += f", after {pod.exit.duration // SECOND} s"
        out = Assessment(*self.pods).suggests(text, pod.status_path, pod.since)
        if self.log_lines:
            out.notes(f"its last log line: {self.log_lines[-1]}", f"log of {pod.label} ({pod.container})")
        return out


def crashes(case: Case) -> list[Crash]:
    """Return the crashes, without init containers that fail by themselves."""
    return [c for c in _all_crashes(case) if c.first.stage != "init" or c.killed_by]


def largest_crash(case: Case, matches: Callable[[Crash], object], *, with_init: bool = False) -> Crash | None:
    """Return the matching crash with the most pods; `with_init`: also of init containers."""
    found = filter(matches, _all_crashes(case) if with_init else crashes(case))
    return max(found, key=lambda c: len(c.pods), default=None)


@per_case
def _all_crashes(case: Case) -> list[Crash]:
    groups: dict[tuple[EndedBy, str, object], list[PodState]] = {}
    failing = [p for p in case.in_stage("crashing", "failed", "init") if _has_crashed(case, p)]
    for pod in (*failing, *_killed_again(case, failing)):
        by = ended_by(case, pod)
        code = pod.exit and pod.exit.code if by in ("itself", "signal") else None
        groups.setdefault((by, pod.container, code), []).append(pod)
    return [Crash(pods, last_log_lines(case, pods[0]), key[0]) for key, pods in groups.items()]


def _has_crashed(case: Case, pod: PodState) -> bool:
    if pod.stage != "failed":
        return pod.stage == "crashing" or pod.exit is not None
    # A pod that the kubelet evicts or rejects has a reason of its own.
    rejected = pod.reason in ("Evicted", "DeadlineExceeded") or (pod.reason and not container_statuses(pod.pod))
    return not rejected and not case.was_replaced(pod)


def _killed_again(case: Case, failing: list[PodState]) -> list[PodState]:
    """Return the other containers that the kernel or a probe kills. One kill is history once its pod is ready again."""
    known = {(p.name, p.container) for p in failing}
    pods = case.in_stage("ready", "unready", "crashing")
    killed = [
        (one, by)
        for pod in pods
        for one in _each_container(pod)
        if (one.name, one.container) not in known and _ended_lately(case, one)
        if (by := ended_by(case, one)) in ("memory", "liveness") or (by == "startup" and pod.stage != "ready")
    ]
    return [
        pod
        for pod, by in killed
        if sum(p.restarts for p, same in killed if same == by) > 1 or (pod.stage == "unready" and by != "memory")
    ]


def _each_container(pod: PodState) -> Iterator[PodState]:
    sidecars = [
        s for s in status_of(pod.pod).get("initContainerStatuses") or () if not field_at(s, "state", "terminated")
    ]
    for status in (*container_statuses(pod.pod), *sidecars):
        ended, restarts = exit_of(field_at(status, "lastState", "terminated")), int(status.get("restartCount") or 0)
        one = replace(pod, container=status["name"], init=status in sidecars, exit=ended, restarts=restarts, reason="")
        yield replace(one, running_since=instant(field_at(status, "state", "running").get("startedAt")))


def _ended_lately(case: Case, pod: PodState) -> bool:
    """Whether the present run is still too short to show that the trouble is over."""
    if pod.exit is None or pod.exit.finished is None:
        return pod.stage == "unready"
    run = pod.exit.duration or 0
    if pod.stage == "ready" and run < MINUTE and pod.running_since is not None:  # It has outlived a crash loop.
        return case.now - pod.running_since < max(3 * run, MINUTE // 2)
    return case.now - pod.exit.finished < max(LATELY, min(2 * run, HOUR) if run < LEAKS else 0)


def ended_by(case: Case, pod: PodState) -> EndedBy:
    """Return who ended the last run of the pod's container."""
    reasons = {pod.reason, pod.exit.reason if pod.exit is not None else ""}
    if "OOMKilled" in reasons:
        return "memory"
    if reasons & NOT_STARTED or failed_hook(case, pod):
        return "runtime"
    probe = next((which for which in KILLING_PROBES if _was_killed_by(case, pod, which)), None)
    return probe or ("signal" if signal_of(pod.exit) else "itself")


def failed_hook(case: Case, pod: PodState) -> bool:
    """Whether its postStart hook had it killed. Where the application ends by itself, a hook that needs it fails, too."""
    return (pod.exit is None or pod.exit.code in STOPPED) and bool(events_about(case, pod, "FailedPostStartHook"))


def _was_killed_by(case: Case, pod: PodState, which: str) -> bool:
    """The exit code does not tell: a server that is stopped amid its start may exit with 0 or 1."""
    ended, probe = pod.exit, pod.container_spec().get(f"{which}Probe")
    kills = [e for e in events_about(case, pod, "Killing") if f"failed {which} probe" in e.message]
    if ended is None or not probe or (kills and kills[-1].last > (ended.started or 0)):
        return bool(kills)
    # The kubelet drops events that repeat, so the last kill may have none.
    is_due = ended.duration is None or ended.duration >= earliest_kill(probe) * 2 // 3
    if kills:
        return is_due and (ended.code in STOPPED or 2 * kills[-1].count > pod.restarts)
    if any(e.message.lower().startswith(which) for e in events_about(case, pod, "Unhealthy")):
        return ended.code in (137, 143) or (is_due and fails_by_itself(case, pod, which))
    if not (ended.duration and is_due and ended.code in (137, 143)) or case.events_of(pod.pod):
        return False
    return which == "liveness" or ended.duration <= earliest_kill(probe) * 3 // 2 + grace_period(pod.pod)


def restarted_by_probe(case: Case, pod: PodState) -> str:
    """Return which probe caused the restart; "" if none did."""
    return by if (by := ended_by(case, pod)) in KILLING_PROBES else ""


def signal_of(exit: Exit | None) -> int:
    return 0 if exit is None else exit.signal or (exit.code - 128 if 128 < exit.code < 160 else 0)


def describe_exit(exit: Exit | None) -> str:
    if exit is None:
        return "a termination without a recorded exit code"
    if exit.code == UNKNOWN_EXIT_CODE:
        return "an unknown exit code"
    if exit.reason == "OOMKilled":
        return f"exit code {exit.code}, out of memory"
    if signal := signal_of(exit):
        return f"exit code {exit.code}, ended by {f'SIG{SIGNALS[signal]}' if signal in SIGNALS else f'signal {signal}'}"
    meanings = {
        0: ", it completed normally",
        126: ", its command cannot be executed",
        127: ", its command was not found",
    }
    return f"exit code {exit.code}{meanings.get(exit.code, '')}"


def last_log_lines(case: Case, pod: PodState) -> tuple[str, ...]:
    """Return the last messages of the log, the one that decides at the end; only errors if there are any."""
    log = case.log_of(pod)
    lines = [w for w in log if not w.is_frame]
    errors = [w.text for w in lines[-40:] if w.level in ("fatal", "error") or ERROR_LINE.search(w.text)]
    known = [m.text for m in messages_of(case.evidence, pod.pod, pod.container)[:1]]
    deciding = known or [text for text in (deciding_line(log),) if text]
    return tuple([*(t for t in errors or [w.text for w in lines] if t not in deciding), *deciding][-3:])


def log_command(case: Case, pod: PodState) -> Command:
    return case.show_logs(pod.name, pod.container, previous=pod.stage != "failed")


# Pods that fail and are re-created repeatedly, so that a failed one is rarely among the evidence.

OFTEN = 3
_DELETED = lazy_regex(r"(?i)delete Pod (\S+) in StatefulSet \S+ successful|Found \w+ daemon pod \S+ on node (\S+),")


@dataclass(frozen=True, slots=True)
class Churn:
    """The controller deleted and re-created `pod` `times` times after `since`."""

    pod: str
    times: int
    since: Instant
    where: str


def find_churn(case: Case) -> Churn | None:
    """Find churn in the events of controllers that replace failed pods; None if there is none."""
    times: Counter[str] = Counter()
    since = case.now
    for event in case.events:
        if case.now - event.last <= LATELY and (match := _DELETED.search(event.message)):
            # A daemon pod gets a new name each time, so count by node.
            times[match[1] or f"the pod of {match[2]}"] += event.count
            since = min(since, event.first)
    for pod in times:
        # Updates and scaling delete pods, too. Only then the kubelet has containers to stop.
        events = case.evidence.events_named("Pod", case.namespace, pod)
        times[pod] -= len({e.uid for e in events if e.message.startswith("Stopping") and e.last >= since})
    pod, count = max(times.items(), key=lambda item: item[::-1], default=("", 0))
    updates = sum((created_at(r.obj) or 0) >= since for r in case.revisions)
    is_rolled = updates >= OFTEN if case.revisions else count <= case.generation
    return None if count < OFTEN or is_rolled else Churn(pod, count, since, f"events on {case.label}")
