"""The kubelet's memory of a pod, the context of one sync, and what follows the exit of a container."""

from functools import lru_cache
from typing import Any, Literal, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import is_terminating, name_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import duration_text
from quorate.simulator.loop import Backoff
from quorate.simulator.nodes.simulated.annotations import Behaviour, behaviour
from quorate.simulator.runtime.controller import RecordEvent

# The kubelet's memory of a pod between syncs: instants more precise than the API's seconds, backoffs, probe results.
#
# All of it is frozen and hashable, as `Plan.memory` must be. `status.py` derives the API's status from it.

State = Literal["waiting", "running", "terminated"]


class Terminated(NamedTuple):
    """A finished run of a container. `attempt` counts from 0."""

    code: int
    reason: str
    started: Instant
    finished: Instant
    attempt: int


class ProbeResult(NamedTuple):
    """The result of a probe, and since when. `warned_at`: the time of the last Unhealthy event; None: none yet."""

    healthy: bool
    since: Instant
    warned_at: Instant | None = None


class FailedCall(NamedTuple):
    """What a container has logged from `since` until `until` (None: still), because it could not connect."""

    message: str
    since: Instant
    until: Instant | None = None


class Container(NamedTuple):
    """A container of the pod.

    since                 start of the present state
    due                   when it next changes without an outside event: start, next pull, end of a backoff; None: never
    attempt               number of restarts
    startup_passed_at     when its startup probe passed, or its start if it has none; None: not yet
    signalled_at          when it was sent the stop signal, because a probe failed; None: not in this run
    crash_backoff         backoff after its next failure; 0: restart at once
    crash_backoff_since   when that backoff was last increased; it is reset after ten minutes of running
    pull_backoff          the same for image pulls, in force until `pull_backoff_until`
    fault                 the simulated fault that it waits for
    termination           how the present run ended (state "terminated")
    last_termination      how the previous run ended
    failed_calls          of this run and the one before it
    """

    name: str
    image: str
    state: State = "waiting"
    reason: str = ""
    message: str = ""
    since: Instant = 0
    due: Instant | None = None
    attempt: int = 0
    startup_passed_at: Instant | None = None
    ready: bool = False
    readiness: ProbeResult | None = None
    liveness: ProbeResult | None = None
    signalled_at: Instant | None = None
    crash_backoff: Duration = 0
    crash_backoff_since: Instant = 0
    pull_backoff: Duration = 0
    pull_backoff_until: Instant = 0
    fault: str = ""
    last_termination: Terminated | None = None
    termination: Terminated | None = None
    failed_calls: tuple[FailedCall, ...] = ()

    @property
    def has_run(self) -> bool:
        return self.state != "waiting" or self.last_termination is not None


class PodLifecycle(NamedTuple):
    """A pod on its node.

    start_time                              when the kubelet accepted it: status.startTime
    address                                 of the sandbox; "" until its volumes are mounted
    mount_retry_at, mount_backoff           the next attempt to mount, and the wait after it
    last_mount_error                        the last one reported in an event
    stopping_since, stop_deadline           when its deletion was noticed, and when its grace period ends
    phase, reason, message                  set once it is Failed or Succeeded
    resize, resized_at                      "Deferred", "Infeasible", or "InProgress" until that time; "": there is none
    announced_images                        images with a Pulling event already
    """

    uid: str
    start_time: Instant
    address: str = ""
    init_containers: tuple[Container, ...] = ()
    containers: tuple[Container, ...] = ()
    mount_retry_at: Instant | None = None
    mount_backoff: Duration = 0
    last_mount_error: str = ""
    stopping_since: Instant | None = None
    stop_deadline: Instant | None = None
    phase: str = ""
    reason: str = ""
    message: str = ""
    resize: str = ""
    resized_at: Instant | None = None
    announced_images: frozenset[str] = frozenset()

    @property
    def all_started(self) -> bool:
        """Whether no container waits for volumes, images or configuration."""
        if self.phase:
            return True
        return bool(self.address) and "waiting" not in [c.state for c in self.init_containers + self.containers]


# The context of one sync of a pod: its snapshot, and the actions and requeue time collected on the way.

Role = Literal["main", "init", "sidecar"]

COMPONENT = "kubelet"


class Resize(NamedTuple):
    """A resize in place. `reason`: "Deferred" or "Infeasible"; "" if the node has room for it."""

    reason: str = ""
    message: str = ""


class Snapshot(NamedTuple):
    """The kubelet's view of one of its pods.

    lifecycle            its memory of the pod; None if it has none
    address              for the pod's sandbox
    rejection            (reason, message) if the node cannot run the pod
    mount_error          why its volumes cannot be mounted; "" if they can
    config_errors        (container, error) for each container whose environment cannot be created
    present_images       images of the pod that the node has
    unattached_volumes   names of its volumes that are not attached to the node yet
    peers                the number of pods of its workload, itself included, that it finds by name; 0 if it needs none
    call_errors          (URL, what the client logs) of the calls that fail; calls.PEERS stands for those to its peers
    resize               None: its containers have the resources of its spec
    """

    pod: Obj
    node: Obj
    lifecycle: PodLifecycle | None
    address: str = ""
    rejection: tuple[str, str] | None = None
    mount_error: str = ""
    config_errors: tuple[tuple[str, str], ...] = ()
    present_images: frozenset[str] = frozenset()
    unattached_volumes: tuple[str, ...] = ()
    peers: int = 0
    call_errors: tuple[tuple[str, str], ...] = ()
    resize: Resize | None = None


class Idle(NamedTuple):
    """In place of a snapshot while nothing happens to a pod: its kubelet is stopped."""

    lifecycle: PodLifecycle | None


class SyncContext:
    """What all steps of one sync share."""

    def __init__(self, snapshot: Snapshot, now: Instant) -> None:
        self.snapshot, self.pod, self.now = snapshot, snapshot.pod, now
        self.node: str = name_of(snapshot.node)
        self.behaviour: Behaviour = behaviour(snapshot.pod)
        self.stopping = is_terminating(snapshot.pod)
        self.actions: list[Any] = []
        self.requeue_at: Instant | None = None

    def requeue(self, at: Instant) -> None:
        """Sync again at `at`, unless an earlier time is already set."""
        if self.requeue_at is None or at < self.requeue_at:
            self.requeue_at = at

    def is_due(self, at: Instant) -> bool:
        """Whether that time has come. If not, the pod is synced again then."""
        if self.now < at:
            self.requeue(at)
        return self.now >= at

    def record_event(
        self, type: Literal["Normal", "Warning"], reason: str, message: str, container: str = "", role: Role = "main"
    ) -> None:
        """Record an event of the kubelet about the pod, or about one of its containers."""
        path = ""
        if container:
            path = f"spec.containers{{{container}}}" if role == "main" else f"spec.initContainers{{{container}}}"
        self.actions.append(RecordEvent(self.pod, type, reason, message, COMPONENT, self.node, path))


# After a container exits: no restart, a restart, or the crash backoff (kubelet: kuberuntime doBackOff).

BACKOFF = Backoff(10 * SECOND, 5 * MINUTE)
"""For crashes and for image pulls."""
BACKOFF_RESET_AFTER = 2 * BACKOFF.max
"""The backoff is reset for a container that has run this long since its last restart."""
EXIT_DETECTION_DELAY = SECOND
"""The kubelet polls its container runtime once a second."""
GRACE = "terminationGracePeriodSeconds"


def exit_reason(code: int) -> str:
    """SIGKILL that the kubelet did not send means that the container ran out of memory."""
    return "Completed" if code == 0 else "OOMKilled" if code == 137 else "Error"


def handle_exit(sync: SyncContext, spec: Obj, container: Container, role: Role, code: int, reason: str) -> Container:
    """The container has exited with `code`: decide whether and when it restarts."""
    now = sync.now
    termination = Terminated(code, reason, container.since, now, container.attempt)
    terminated = container._replace(
        state="terminated",
        termination=termination,
        since=now,
        due=None,
        startup_passed_at=None,
        readiness=None,
        liveness=None,
        signalled_at=None,
        ready=role == "init" and code == 0,
        reason="",
        message="",
        fault="",
    )
    if not _restarts(sync, spec, role, code):
        return terminated
    wait = container.crash_backoff
    if now - container.crash_backoff_since > BACKOFF_RESET_AFTER:
        wait = 0
    if not wait:
        # An exit in the instant of the start is noticed at once: both runs happen in one sync.
        return terminated._replace(due=now if now == container.since else now + EXIT_DETECTION_DELAY, crash_backoff=0)
    pod = sync.pod["metadata"]
    where = f"{pod['name']}_{pod['namespace']}({pod['uid']})"
    message = f"Back-off restarting failed container {container.name} in pod {where}"
    sync.record_event("Warning", "BackOff", message, container.name, role)
    return terminated._replace(
        state="waiting",
        termination=None,
        last_termination=termination,
        due=now + wait,
        reason="CrashLoopBackOff",
        fault=sync.behaviour.fault if role == "main" else "",
        message=f"back-off {duration_text(wait)} restarting failed container={container.name} pod={where}",
    )


def kill_after_probe(sync: SyncContext, spec: Obj, container: Container, role: Role, probe: str) -> Container:
    """Stop the container because its `probe` ("liveness", "startup") failed too often; it restarts as after a failure."""
    message = f"Container {container.name} failed {probe} probe, will be restarted"
    sync.record_event("Normal", "Killing", message, container.name, role)
    return await_exit(sync, spec, container._replace(signalled_at=sync.now), role, probe)


def await_exit(sync: SyncContext, spec: Obj, container: Container, role: Role, probe: str) -> Container:
    """Return a container that was sent the stop signal: it runs on, has exited, or was killed after the grace period."""
    assert container.signalled_at is not None
    grace = (spec.get(f"{probe}Probe") or {}).get(GRACE) or sync.pod["spec"].get(GRACE, 30)
    deadline = container.signalled_at + grace * SECOND
    exits_at = exit_time(sync, container.signalled_at, deadline)
    if not sync.is_due(exits_at):
        return container
    code = 137 if exits_at == deadline else sync.behaviour.stop_code
    return handle_exit(sync, spec, container, role, code, "Error" if code else "Completed")


def exit_time(sync: SyncContext, signalled_at: Instant, deadline: Instant) -> Instant:
    """Return when a process ends after the stop signal. A frozen one gets it when it resumes; SIGKILL comes at `deadline`."""
    return deadline if sync.behaviour.ignores_stop_signal else min(signalled_at + sync.behaviour.stop_after, deadline)


def _restarts(sync: SyncContext, spec: Obj, role: Role, code: int) -> bool:
    if sync.stopping:
        return False
    if role == "sidecar":
        return True
    policy = spec.get("restartPolicy") or sync.pod["spec"].get("restartPolicy", "Always")
    if role == "init":
        return code != 0 and policy != "Never"
    return policy == "Always" or (policy == "OnFailure" and code != 0)


# The duration of lifecycle hooks: a sleep action, or the sleeps in a command; any other hook takes no time.

FOREVER: Duration = 1000 * 24 * HOUR
_SLEEP = lazy_regex(r"\bsleep\s+(?:(\d+(?:\.\d+)?)([smhd]?)|(inf(?:inity)?)\b)")
_UNIT = {"": SECOND, "s": SECOND, "m": MINUTE, "h": HOUR, "d": 24 * HOUR}


def hook_duration(container: Obj, hook: str) -> Duration:
    """Return the duration of the container's `hook` ("preStop" or "postStart")."""
    handler = (container.get("lifecycle") or {}).get(hook)
    if not handler:
        return 0
    if handler.get("sleep"):
        return int(handler["sleep"].get("seconds") or 0) * SECOND
    command = (handler.get("exec") or {}).get("command")
    return _sleep_in_command(" ".join(map(str, command))) if command else 0


@lru_cache(maxsize=512)
def _sleep_in_command(command: str) -> Duration:
    total = 0
    for number, unit, forever in _SLEEP.findall(command):
        total += FOREVER if forever else round(float(number) * _UNIT[unit])
    return total
