"""When a crash loop began. The Ready condition cannot tell: it changes at every restart."""

from collections.abc import Iterable

from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.events import Event, instant
from quorate.model.pod_state import PodState

FIRST_WAIT: Duration = 10 * SECOND
LONGEST_WAIT: Duration = 5 * MINUTE
"""The kubelet's crash back-off doubles after every crash, from the first to the longest wait."""
_WAIT = lazy_regex(r"\bback-off (?:(\d+)m)?(?:(\d+)s)? restarting failed")


def crash_loop_start(pod: PodState, back_offs: Iterable[Event]) -> Instant | None:
    """Return when the loop began, from the kubelet's BackOff events about the pod; None if they do not show it.

    An event keeps counting even after hours without a crash. So a start that would imply more restarts than there were
    belongs to an earlier loop.
    """
    if pod.stage not in ("crashing", "init") or pod.restarts < 1:
        return None
    last_end = pod.exit.finished if pod.exit is not None else None
    if last_end is None:
        return None
    started = min((e.first for e in back_offs if _about(e, pod)), default=None)
    if started is None or started >= last_end or last_end - started > _longest(pod):
        return None
    return started if pod.since is None else min(started, pod.since)


def estimated_start(pod: PodState) -> Instant | None:
    """Return about when the loop began if no event tells: events expire after an hour. None if nothing tells.

    The present wait says how many crashes followed each other. At the longest one all restarts count, but none before the pod began.
    """
    wait, ended = _WAIT.search(pod.message), pod.exit.finished if pod.exit is not None else None
    if wait is None or ended is None or pod.exit is None or pod.exit.duration is None:
        return None
    present = int(wait[1] or 0) * MINUTE + int(wait[2] or 0) * SECOND
    crashes = next((i for i in range(10) if FIRST_WAIT << i == present), pod.restarts)
    waits = sum(min(FIRST_WAIT << min(i, 10), LONGEST_WAIT) for i in range(min(crashes, pod.restarts)))
    created = instant((pod.pod.get("status") or {}).get("startTime") or pod.pod["metadata"].get("creationTimestamp"))
    start = max(ended - waits - crashes * pod.exit.duration, created or 0)
    return start if pod.since is None else min(start, pod.since)


def _about(event: Event, pod: PodState) -> bool:
    # "Back-off restarting failed container NAME in pod ..."; older kubelets name no container.
    words = event.message.partition("restarting failed container")[2].split()
    return "restarting failed container" in event.message and (not words or words[0] in (pod.container, "in"))


def _longest(pod: PodState) -> Duration:
    """Return the longest time that the loop can have taken with its restarts. Each run counts 1.5 times the last one."""
    waits = sum(min(FIRST_WAIT << min(i, 10), LONGEST_WAIT) for i in range(pod.restarts))
    run_time = pod.exit.duration if pod.exit is not None and pod.exit.duration is not None else 0
    return waits + (pod.restarts + 1) * (run_time * 3 // 2 + FIRST_WAIT)
