"""Moves the alerts of the workloads that a node failure affects to one shared subject, NODES.

Nodes that are down at the same time are one incident: a zone, a rack, or a single node.
"""

from collections.abc import Sequence

from quorate.kube.clock import Instant
from quorate.kube.regexes import lazy_regex
from quorate.watch.notify.policy import SETTLE, FiringAlert, Incident, has_lasted, is_open
from quorate.watch.state import Workload

NODES = "nodes"
SYMPTOM = lazy_regex(
    r"QuorumLost|LostNode|MemberMissing|NotAttached|NotReady|Unreachable|Mismatch|NotEnough|Down$"
    r"|ReplicationStopped|StatusUnknown"
)
"""The names of the alerts that a failed node causes, beside burn alerts. Any other, such as a full disk, stays its own incident."""


def key_of(alert: FiringAlert) -> str:
    return f"{alert.severity}/{alert.name}"


def grouped_alerts(
    workload: Workload | None,
    alerts: Sequence[FiringAlert],
    own: Incident,
    is_failed: bool,
    before: Sequence[str],
    now: Instant,
) -> tuple[str, ...]:
    """Return the keys of a subject's alerts that belong to the node failure.

    own         the subject's own incident, which keeps the alerts that it already has
    is_failed   whether the failure affects the subject now
    before      the previous result
    """
    if is_failed:
        kept = {key_of(a) for thread in (own.page, own.ticket) if thread and is_open(thread) for a in thread.alerts}
        symptoms = (alert for alert in alerts if alert.is_burn or SYMPTOM.search(alert.name))
        return tuple(key for key in map(key_of, symptoms) if key in before or key not in kept)
    keeps_failing = any((a.is_burn or "CrashLoop" in a.name) and key_of(a) not in before for a in alerts)
    if workload is not None and workload.state == "down" and (keeps_failing or has_lasted(workload.since, SETTLE, now)):
        return ()  # An outage with another cause must page, and it may have no other alerts than these.
    # Burn alerts outlast the failure by hours, and those of Alertmanager by minutes.
    trailing = (alert for alert in alerts if alert.is_burn or "quorate" not in alert.sources)
    return tuple(key for key in map(key_of, trailing) if key in before)
