"""The kubelet's memory of a pod between syncs: instants more precise than the API's seconds, backoffs, probe results.

All of it is frozen and hashable, as `Plan.memory` must be. `status.py` derives the API's status from it.
"""

from dataclasses import dataclass, field
from typing import Literal

from quorate.kube.clock import Duration, Instant

State = Literal["waiting", "running", "terminated"]


@dataclass(frozen=True, slots=True)
class Terminated:
    """A finished run of a container. `attempt` counts from 0."""

    code: int
    reason: str
    started: Instant
    finished: Instant
    attempt: int


@dataclass(frozen=True, slots=True)
class ProbeResult:
    """The result of a probe, and since when. `warned_at`: the time of the last Unhealthy event; None: none yet."""

    healthy: bool
    since: Instant
    warned_at: Instant | None = None


@dataclass(frozen=True, slots=True)
class FailedCall:
    """What a container has logged from `since` until `until` (None: still), because it could not connect."""

    message: str
    since: Instant
    until: Instant | None = None


@dataclass(frozen=True, slots=True)
class Container:
    """A container of the pod.

    since                 start of the present state
    due                   when it next changes without an outside event: start, next pull, end of a backoff; None: never
    attempt               number of restarts
    startup_passed_at     when its startup probe passed, or its start if it has none; None: not yet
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


@dataclass(frozen=True, slots=True)
class PodLifecycle:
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
    announced_images: frozenset[str] = field(default=frozenset())

    @property
    def all_started(self) -> bool:
        """Whether no container waits for volumes, images or configuration."""
        if self.phase:
            return True
        return bool(self.address) and "waiting" not in [c.state for c in self.init_containers + self.containers]
