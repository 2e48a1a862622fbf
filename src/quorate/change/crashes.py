"""Whether the containers of a new pod crash."""

from quorate.change.machine import Stop
from quorate.change.view import SetView
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.kube.objects import name_of, status_of
from quorate.kube.pod import container_statuses, is_ready, is_terminating
from quorate.model.events import instant
from quorate.model.wording import plural

CRASH_LOOP = 3
"""So many crashes of one container are a loop. The kubelet starts it for the third time after about 15 s."""
AT_START: Duration = 35 * SECOND
"""A member that does not find its own name in the DNS exits within this time: etcd tries for 30 s."""


def crash_of(view: SetView, ordinal: int) -> Stop | None:
    """Return the end of a change if this pod, which the change has created, crash-loops or has crashed after its start."""
    pod = view.pods.get(ordinal)
    if pod is None or is_terminating(pod):
        return None
    for status in (*(status_of(pod).get("initContainerStatuses") or ()), *container_statuses(pod)):
        ended = (status.get("state") or {}).get("terminated") or (status.get("lastState") or {}).get("terminated") or {}
        crashes = _crashes(status)
        if crashes >= CRASH_LOOP or (crashes and is_ready(pod) and not _was_at_start(ended)):
            what = "has restarted" if is_ready(pod) else "is crash-looping"
            code = f" with code {ended['exitCode']}" if "exitCode" in ended else ""
            why = f" ({ended['reason']})" if ended.get("reason") not in (None, "Error") else ""
            reason = (
                f"{name_of(pod)} {what}: container {status['name']} has exited {plural(crashes, 'time')}{code}{why}"
            )
            return Stop(f"{reason}; {view.diagnose_hint(ordinal)}", crashed=(name_of(pod), status["name"]))
    return None


def _crashes(status: Obj) -> int:
    """The kubelet counts a crash only when it starts the container again."""
    state = status.get("state") or {}
    is_down = (state.get("terminated") or {}).get("exitCode") or ("waiting" in state and status.get("lastState"))
    return int(status.get("restartCount") or 0) + bool(is_down)


def _was_at_start(ended: Obj) -> bool:
    began, end = instant(ended.get("startedAt")), instant(ended.get("finishedAt"))
    return began is not None and end is not None and end - began <= AT_START and ended.get("reason") != "OOMKilled"
