"""The stage of a pod between unscheduled and ready, and since when."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Literal, cast

from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import field_at, name_of, status_of
from quorate.kube.pod import condition, grace_period, is_finished, is_ready, is_terminating, phase
from quorate.kube.regexes import lazy_regex
from quorate.model.events import created_at, instant, transition_at
from quorate.model.redaction import redact

Stage = Literal[
    "ready",
    "succeeded",
    "terminating",
    "failed",
    "gated",
    "unscheduled",
    "lost",
    "creating",
    "image",
    "config",
    "init",
    "crashing",
    "unready",
    "unseen",
    "placeholder",
    "standby",
]
"""The stages whose names are not obvious.

placeholder   it only reserves capacity, and is pending by design
standby       it is not ready by design, as another pod leads
unseen        its status was not read, as in a manifest
lost          its node is unreachable
creating      it is bound, but its volumes or sandbox do not exist yet
image, config, init, crashing   a container waits for its image or configuration, for an init container, or after a crash
"""

IMAGE_REASONS = frozenset(
    {
        "ErrImagePull",
        "ImagePullBackOff",
        "InvalidImageName",
        "ErrImageNeverPull",
        "ImageInspectError",
        "RegistryUnavailable",
        "SignatureValidationFailed",
    }
)
CONFIG_REASONS = frozenset(
    {"CreateContainerConfigError", "CreateContainerError", "PreStartHookError", "PreCreateHookError"}
)
CRASH_REASONS = frozenset(
    {"CrashLoopBackOff", "RunContainerError", "StartError", "ContainerCannotRun", "PostStartHookError"}
)

SETTLED: Duration = 10 * MINUTE
"""The kubelet resets the crash back-off after a run of this length, so earlier crashes no longer matter."""
FEW_RESTARTS = 3
LEAST_READY, LEAST_UNREADY = 30 * SECOND, 2 * MINUTE
"""The minimum time that a container must run, however short its last run, before its crash loop counts as over."""
LEAKS: Duration = 6 * HOUR
"""A container that runs out of memory more often than this has not recovered in between."""


@dataclass(frozen=True, slots=True)
class Exit:
    """The termination of a container. `reason` is that of the kubelet: "Error", "OOMKilled", "Completed", "StartError"."""

    code: int
    signal: int
    reason: str
    message: str
    started: Instant | None
    finished: Instant | None

    @property
    def duration(self) -> Duration | None:
        """How long it ran; None if that is not known, or if it never started: then containerd gives 1970 as its start."""
        return None if not self.started or self.finished is None else max(0, self.finished - self.started)


@dataclass(frozen=True, slots=True)
class PodState:
    """A pod and its stage since `since`. `container` is the one that blocks it, with its waiting reason, message and last exit."""

    pod: Obj
    name: str
    stage: Stage
    since: Instant | None
    container: str = ""
    init: bool = False
    reason: str = ""
    message: str = ""
    exit: Exit | None = None
    restarts: int = 0
    ordinal: int = -1
    running_since: Instant | None = None

    @property
    def node(self) -> str:
        return str(self.pod["spec"].get("nodeName") or "")

    @property
    def label(self) -> str:
        return f"Pod/{self.name}"

    @property
    def was_ready(self) -> bool:
        """Whether the pod was ready after its container started: Ready became False later than the start."""
        if self.stage != "unready" or self.since is None or self.running_since is None:
            return False
        return self.since > self.running_since + SECOND

    @property
    def is_healthy(self) -> bool:
        return self.stage in ("ready", "succeeded", "placeholder", "standby")

    @property
    def status_path(self) -> str:
        field = "initContainerStatuses" if self.init else "containerStatuses"
        return f"{self.label} status.{field}[{self.container}]"

    def container_spec(self) -> Obj:
        """Return the spec of the blocking container."""
        spec = self.pod["spec"]
        for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ())):
            if container.get("name") == self.container:
                return cast(Obj, container)
        return {}

    def in_stage_for(self, now: Instant, min_: Duration) -> bool:
        # `kubectl describe` does not show since when, but it cannot be before the pod was created.
        since = self.since if self.since is not None else created_at(self.pod)
        return since is None or now - since >= min_

    @property
    def spec(self) -> Obj:
        return cast(Obj, self.pod["spec"])

    @property
    def containers(self) -> Sequence[Obj]:
        """The specs of its containers, without the init containers."""
        return self.spec.get("containers") or ()


PAUSE = lazy_regex(r"(?:^|/)pause(?:-\w+)?(?:[:@]|$)")
"""The image of a container that only sleeps."""


def is_placeholder(pod: Obj) -> bool:
    """Whether a pod only reserves capacity for pods of higher priority, which preempt it (overprovisioning)."""
    containers = pod["spec"].get("containers") or ()
    sleeps = bool(containers) and all(PAUSE.search(str(c.get("image") or "")) for c in containers)
    return sleeps and int(pod["spec"].get("priority") or 0) < 0


def state_of(
    pod: Obj, now: Instant, unreachable_nodes: frozenset[str] = frozenset(), ready_nodes: frozenset[str] = frozenset()
) -> PodState:
    """Return the state of a pod. The state of nodes in neither set is not known."""
    meta, name = pod["metadata"], name_of(pod)
    created = instant(meta.get("creationTimestamp"))
    ordinal = _ordinal(name)
    state = partial(PodState, pod, name, ordinal=ordinal)
    if is_terminating(pod):
        deadline = instant(meta.get("deletionTimestamp"))
        # deletionTimestamp is the end of the grace period, so the deletion was requested that much earlier.
        requested = (
            deadline - (grace_period(pod) if meta.get("deletionGracePeriodSeconds") else 0)
            if deadline is not None
            else None
        )
        return state("terminating", requested, restarts=_restarts(pod))
    if is_finished(pod):
        status = pod["status"]
        if phase(pod) == "Succeeded":
            return state("succeeded", created)
        container = min(_containers(pod), key=_order_of_blame, default=None)
        exit_ = _exit_in(container[0], "state") if container else None
        return state(
            "failed",
            _ended(pod, exit_) or created,
            container[0]["name"] if container else "",
            reason=status.get("reason") or (exit_.reason if exit_ else ""),
            message=redact(status.get("message") or ""),
            exit=exit_,
            init=bool(container and container[1]),
        )
    if not phase(pod) and not status_of(pod).get("containerStatuses"):
        return state("unseen", None)
    found_condition = condition(pod, "PodScheduled") or {}
    node = pod["spec"].get("nodeName") or ""
    if not node and found_condition.get("status") != "True":  # tables do not name the node
        if is_placeholder(pod):
            return state("placeholder", created)
        gated = bool(pod["spec"].get("schedulingGates")) or found_condition.get("reason") == "SchedulingGated"
        return state(
            "gated" if gated else "unscheduled",
            created,
            reason=found_condition.get("reason") or "",
            message=redact(found_condition.get("message") or ""),
        )
    marked = node not in ready_nodes and marked_by_node_controller(pod)
    if marked or (node in unreachable_nodes and not (is_ready(pod) and _fresh(pod, now))):
        return state("lost", _changed(pod, "Ready") or created, restarts=_restarts(pod))
    return _on_node(pod, name, now, created, ordinal)


def _order_of_blame(container: tuple[Obj, bool]) -> tuple[bool, bool, Instant]:
    """Sort key for the containers of a failed pod: the first that ended with an error.

    The others were stopped, or had completed.
    """
    status, init = container
    exit_ = _exit_in(status, "state")
    has_failed = exit_ is not None and (exit_.code != 0 or exit_.reason == "OOMKilled")
    return not has_failed, init and not has_failed, (exit_.finished or 0) if exit_ is not None and has_failed else 0


def as_failed(state: PodState) -> PodState:
    """Return the state of a succeeded pod as failed, for workloads whose pods should run forever."""
    container = next((s for s, init in _containers(state.pod) if not init), None)
    exit_ = _exit_in(container, "state") if container is not None else None
    return replace(
        state,
        stage="failed",
        reason="Completed",
        container=container["name"] if container is not None else "",
        exit=exit_,
    )


def marked_by_node_controller(pod: Obj) -> bool:
    """Whether the node controller has set Ready to False because the node is unreachable.

    Then all containers are still ready according to the kubelet, and there are no readiness gates.
    """
    ready, containers = condition(pod, "Ready"), condition(pod, "ContainersReady")
    if ready is None or containers is None or ready.get("status") == "True" or containers.get("status") != "True":
        return False
    return not pod["spec"].get("readinessGates")


def _fresh(pod: Obj, now: Instant) -> bool:
    """Whether the pod became ready a few seconds ago, which proves that its kubelet works."""
    changed = _changed(pod, "Ready")
    return changed is not None and now - changed < 10 * SECOND


def _on_node(pod: Obj, name: str, now: Instant, created: Instant | None, ordinal: int) -> PodState:
    blocking = _held_up(pod, now)
    restarts, state = _restarts(pod), partial(PodState, pod, name, ordinal=ordinal)
    since = _changed(pod, "Ready")
    if since is None and "lastTransitionTime" in (condition(pod, "Ready") or {"lastTransitionTime": ""}):
        since = _changed(pod, "PodScheduled") or created  # else a description or a table omits when it changed
    if blocking is not None:
        stage, status, init = blocking
        waiting = field_at(status, "state", "waiting")
        running = field_at(status, "state", "running")
        exit_ = (status.get("state") or {}).get("terminated") or (status.get("lastState") or {}).get("terminated")
        return state(
            stage,
            since,
            status["name"],
            init,
            waiting.get("reason") or "",
            redact(waiting.get("message") or ""),
            exit_of(exit_),
            int(status.get("restartCount") or 0),
            running_since=instant(running.get("startedAt")),
        )
    done = containers_done(pod)
    others = [s for s in pod["status"].get("containerStatuses") or () if s not in done]
    # The Ready condition is False while containers run beside one that has completed.
    if is_ready(pod) or (done and all(s.get("ready") for s in others)):
        return state("ready", since, restarts=restarts)
    statuses = list(_containers(pod))
    if not statuses:
        return state("creating", since, reason="ContainerCreating")
    containers = [s for s, init in statuses if not init]
    unready = next((s for s in containers if not s.get("ready")), containers[0] if containers else statuses[0][0])
    started = instant(field_at(unready, "state", "running").get("startedAt"))
    exit_ = _exit_in(unready, "lastState")
    return state("unready", since, unready["name"], exit=exit_, restarts=restarts, running_since=started)


def held_up_by_other(state: PodState, now: Instant) -> PodState:
    """Return the state of a pod according to another failing container; the same state if there is none."""
    status = state.pod["status"]
    others = [s for s in status.get("containerStatuses") or () if s["name"] != state.container]
    without = {**state.pod, "status": {**status, "containerStatuses": others}}
    found = _on_node(without, state.name, now, state.since, state.ordinal) if others else state
    return replace(found, pod=state.pod) if found.stage in ("crashing", "image", "config") else state


def failing_containers(state: PodState) -> list[str]:
    """Return the container that blocks a pod and, if that runs, the others that run and are not ready either."""
    running = (s for s, _ in _containers(state.pod) if (s.get("state") or {}).get("running") and not s.get("ready"))
    return list(dict.fromkeys([state.container, *(s["name"] for s in running if state.stage == "unready")]))


def _held_up(pod: Obj, now: Instant) -> tuple[Stage, Obj, bool] | None:
    """Return (stage, container status, whether it is an init container) of the first blocking container; None if there is none."""
    creating: tuple[Stage, Obj, bool] | None = None
    done = containers_done(pod)
    for status, init in _containers(pod):
        state = status.get("state") or {}
        waiting, ended = state.get("waiting"), state.get("terminated")
        reason = (waiting or {}).get("reason") or ""
        if reason in IMAGE_REASONS:
            return "image", status, init
        if reason in CONFIG_REASONS:
            return "config", status, init
        if (
            init
            and phase(pod) == "Running"
            and _is_sidecar(pod, status)
            and (reason in CRASH_REASONS or (state.get("running") and _loops(status, now)))
        ):
            return "crashing", status, True
        if init and _init_unfinished(pod, status):
            if waiting and reason in ("", "PodInitializing", "ContainerCreating"):
                creating = creating or ("creating", status, True)
                continue
            return "init", status, True
        if init:
            continue
        if reason in CRASH_REASONS or (ended and ended.get("exitCode") != 0):
            return "crashing", status, False
        if state.get("running") and _loops(status, now):
            return "crashing", status, False
        if waiting is not None or not state:
            creating = creating or ("creating", status, False)
        if ended and status not in done:
            return "crashing", status, False
    return creating


def containers_done(pod: Obj) -> list[Obj]:
    """Return the statuses of containers that have ended with 0 and need not run again, because the pod runs to completion."""
    if pod["spec"].get("restartPolicy", "Always") == "Always":
        return []
    ended = [(s, (s.get("state") or {}).get("terminated")) for s in pod["status"].get("containerStatuses") or ()]
    return [s for s, state in ended if state and state.get("exitCode") == 0]


def _is_sidecar(pod: Obj, status: Obj) -> bool:
    spec: Obj = next((c for c in pod["spec"].get("initContainers") or () if c.get("name") == status["name"]), {})
    return spec.get("restartPolicy") == "Always"


def _init_unfinished(pod: Obj, status: Obj) -> bool:
    state = status.get("state") or {}
    if _is_sidecar(pod, status):
        return not status.get("started") or bool((state.get("waiting") or {}).get("reason") in CRASH_REASONS)
    ended = state.get("terminated")
    return ended is None or ended.get("exitCode") != 0


def _loops(status: Obj, now: Instant) -> bool:
    """Whether a running container is between two crashes. Without a probe it is ready for that time."""
    last_exit = _exit_in(status, "lastState")
    started = instant((status["state"]["running"] or {}).get("startedAt"))
    if int(status.get("restartCount") or 0) < FEW_RESTARTS or last_exit is None or started is None:
        return False
    run_time = now - started
    if last_exit.reason == "OOMKilled" and run_time < (last_exit.duration or 0) < LEAKS:
        return True  # Its use only grows, and it is killed whenever it reaches the limit.
    if run_time >= SETTLED or last_exit.code == 0:
        return False
    last_run_time = last_exit.duration
    # A run that is much longer than the last one means that the container has recovered.
    least = LEAST_READY if status.get("ready") else LEAST_UNREADY
    return not (last_run_time is not None and run_time > max(3 * last_run_time, least))


def has_outlived_crash(status: Obj, now: Instant) -> bool:
    """Whether the container's health is judged by its current run, and no longer by the previous one."""
    state, last = status.get("state") or {}, _exit_in(status, "lastState")
    if state.get("running") and _loops(status, now):
        return False
    started = instant((state.get("running") or {}).get("startedAt"))
    if not status.get("ready"):
        return started is not None and now - started >= SETTLED
    # Without a probe it counts as ready at once, and may still end as the last run did.
    return started is None or last is None or last.duration is None or now - started > min(last.duration, LEAKS)


def _containers(pod: Obj) -> Iterator[tuple[Obj, bool]]:
    status = status_of(pod)
    for found in status.get("initContainerStatuses") or ():
        yield found, True
    for found in status.get("containerStatuses") or ():
        yield found, False


def exit_of(terminated: Obj | None) -> Exit | None:
    if not terminated:
        return None
    return Exit(
        int(terminated.get("exitCode") or 0),
        int(terminated.get("signal") or 0),
        terminated.get("reason") or "",
        redact(terminated.get("message") or ""),
        instant(terminated.get("startedAt")),
        instant(terminated.get("finishedAt")),
    )


def _exit_in(status: Obj, field: str) -> Exit | None:
    return exit_of(field_at(status, field, "terminated"))


def _restarts(pod: Obj) -> int:
    return sum(int(s.get("restartCount") or 0) for s, init in _containers(pod) if not init)


def _changed(pod: Obj, kind: str) -> Instant | None:
    return transition_at(condition(pod, kind))


def _ended(pod: Obj, exit_: Exit | None) -> Instant | None:
    """Return when a pod failed: its eviction time from a condition, or when its container terminated."""
    return (
        _changed(pod, "DisruptionTarget") or _changed(pod, "Ready") or (exit_.finished if exit_ is not None else None)
    )


def _ordinal(name: str) -> int:
    last = name.rpartition("-")[2]
    return int(last) if last.isdecimal() and len(last) < 10 else -1
