"""After a container exits: no restart, a restart, or the crash backoff (kubelet: kuberuntime doBackOff)."""

from dataclasses import replace

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.times import duration_text
from quorate.simulator.backoff import Backoff
from quorate.simulator.nodes.simulated.lifecycle import Container, Terminated
from quorate.simulator.nodes.simulated.sync import Role, SyncContext

BACKOFF = Backoff(10 * SECOND, 5 * MINUTE)
"""For crashes and for image pulls."""
BACKOFF_RESET_AFTER = 2 * BACKOFF.max
"""The backoff is reset for a container that has run this long since its last restart."""
EXIT_DETECTION_DELAY = SECOND
"""The kubelet polls its container runtime once a second."""


def exit_reason(code: int) -> str:
    """SIGKILL that the kubelet did not send means that the container ran out of memory."""
    return "Completed" if code == 0 else "OOMKilled" if code == 137 else "Error"


def handle_exit(sync: SyncContext, spec: Obj, container: Container, role: Role, code: int, reason: str) -> Container:
    """The container has exited with `code`: decide whether and when it restarts."""
    now = sync.now
    termination = Terminated(code, reason, container.since, now, container.attempt)
    terminated = replace(
        container,
        state="terminated",
        termination=termination,
        since=now,
        due=None,
        startup_passed_at=None,
        readiness=None,
        liveness=None,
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
        return replace(terminated, due=now if now == container.since else now + EXIT_DETECTION_DELAY, crash_backoff=0)
    pod = sync.pod["metadata"]
    where = f"{pod['name']}_{pod['namespace']}({pod['uid']})"
    message = f"Back-off restarting failed container {container.name} in pod {where}"
    sync.record_event("Warning", "BackOff", message, container.name, role)
    return replace(
        terminated,
        state="waiting",
        termination=None,
        last_termination=termination,
        due=now + wait,
        reason="CrashLoopBackOff",
        fault=sync.behaviour.fault if role == "main" else "",
        message=f"back-off {duration_text(wait)} restarting failed container={container.name} pod={where}",
    )


def kill_after_probe(sync: SyncContext, spec: Obj, container: Container, role: Role, probe: str) -> Container:
    """Kill the container because its `probe` ("liveness", "startup") failed too often; it restarts as after a failure."""
    message = f"Container {container.name} failed {probe} probe, will be restarted"
    sync.record_event("Normal", "Killing", message, container.name, role)
    return handle_exit(sync, spec, container, role, 137, "Error")


def _restarts(sync: SyncContext, spec: Obj, role: Role, code: int) -> bool:
    if sync.stopping:
        return False
    if role == "sidecar":
        return True
    policy = spec.get("restartPolicy") or sync.pod["spec"].get("restartPolicy", "Always")
    if role == "init":
        return code != 0 and policy != "Never"
    return policy == "Always" or (policy == "OnFailure" and code != 0)
