"""Whether the containers of a new pod crash."""

from quorate.engine.steps import Stop
from quorate.engine.view import SetView, all_statuses
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import field_at, name_of
from quorate.kube.pod import container_statuses, is_ready, is_terminating, sidecar_statuses
from quorate.kube.times import human_duration
from quorate.model.events import instant
from quorate.model.wording import plural

CRASH_LOOP = 3
"""So many crashes of one container are a loop. The kubelet starts it for the third time after about 15 s."""
AT_START: Duration = 35 * SECOND
"""A member that does not find its own name in the DNS exits within this time: etcd tries for 30 s."""
RECOVERED: Duration = 10 * MINUTE
"""The crashes of a container that has been running for so long are over. The kubelet then resets its back-off too."""


def crash_of(view: SetView, ordinal: int) -> Stop | None:
    """Return the end of a change if this pod, which the change has created, crash-loops or has crashed after its start."""
    pod = view.pods.get(ordinal)
    if pod is None or is_terminating(pod):
        return None
    for status in all_statuses(pod):
        ended = field_at(status, "state", "terminated") or field_at(status, "lastState", "terminated")
        crashes = 0 if _has_recovered(pod, status, view.now) else _crashes(status)
        if crashes >= CRASH_LOOP or (crashes and is_ready(pod) and not _was_at_start(ended)):
            what = "has restarted" if is_ready(pod) else "is crash-looping"
            code = f" with code {ended['exitCode']}" if "exitCode" in ended else ""
            why = f" ({ended['reason']})" if ended.get("reason") not in (None, "Error") else ""
            reason = (
                f"{name_of(pod)} {what}: container {status['name']} has exited {plural(crashes, 'time')}{code}{why}"
            )
            lines = [f"{reason}; {view.diagnose_hint(ordinal)}"]
            if "running" in (status.get("state") or {}):
                lines.append(f"If that is harmless, resume when it has been running for {human_duration(RECOVERED)}.")
            return Stop("\n".join(lines), crashed=(name_of(pod), status["name"]))
    return None


def _has_recovered(pod: Obj, status: Obj, now: Instant) -> bool:
    """Some init containers fail until what they wait for is there."""
    if field_at(status, "state", "terminated").get("exitCode") == 0:
        return status not in (*container_statuses(pod), *sidecar_statuses(pod))
    since = instant(field_at(status, "state", "running").get("startedAt"))
    return since is not None and now - since >= RECOVERED


def _crashes(status: Obj) -> int:
    """The kubelet counts a crash only when it starts the container again."""
    state = status.get("state") or {}
    is_down = (state.get("terminated") or {}).get("exitCode") or ("waiting" in state and status.get("lastState"))
    return int(status.get("restartCount") or 0) + bool(is_down)


def _was_at_start(ended: Obj) -> bool:
    began, end = instant(ended.get("startedAt")), instant(ended.get("finishedAt"))
    return began is not None and end is not None and end - began <= AT_START and ended.get("reason") != "OOMKilled"
