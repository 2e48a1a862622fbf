"""Errors in a log that are true, and yet not what is wrong with its pod."""

import re
from itertools import takewhile

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import is_outside
from quorate.diagnose.crashes import restarted_by_probe
from quorate.diagnose.deciding_line import deciding_line
from quorate.diagnose.probing import fails_by_itself
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.logs.messages import ASIDE, PEER_KINDS, LogMessage, log_of
from quorate.model.pod_state import PodState
from quorate.software.configuration import image_name

DONE = lazy_regex(
    r"(?<!not )(?<!not been )\b(done|delivered|processed|completed|succeeded|status=sent)\b(?! with error)|\bgot 2\d\d\b",
    re.I,
)
"""What workers say of a task that went well,"""
PEER = lazy_regex(r"(?:\[|\w://)([a-z0-9-]+(?:\.[a-z0-9-]+)*\.[a-z]{2,})(?=[\]/:])")
"""The host that a line is about, as those write it who send to many: "[example.org]", "https://example.org/inbox"."""
MOSTLY = 2
"""and so many of these for each line about one that failed mean that they work."""
OBSERVERS = lazy_regex(r"otel|telemetry|collector|agent|jaeger|zipkin|statsd|alloy", re.I)
"""Images whose work it is to send traces and statistics."""
OF_MEMBERS = ("no-leader", "refused", "unresolved")
"""Kinds that a server which is not ready says of the other members of its group."""
ABORTED, LAST_WORDS = 134, 3
"""The exit code of a program that aborts by itself, and how many lines it may write while it ends."""


def is_own_trouble(case: Case, pod: PodState, message: LogMessage) -> bool:
    """Whether a server speaks of itself: it misses the other members, or ends with these words. No client makes it exit."""
    if pod.stage not in ("unready", "crashing", "failed", "init"):
        return False
    if message.kind in OF_MEMBERS:
        return True
    code = pod.exit.code if pod.exit is not None and pod.stage != "unready" else 0
    if not (0 < code < 128 or code in (ABORTED, 255)) or message.lines_after > LAST_WORDS:
        return False
    if not message.lines_after:
        return True
    later = takewhile(lambda w: w.text != message.text, reversed(log_of(case.evidence, pod.pod, pod.container)))
    return message.count == 1 and not deciding_line([*later][::-1])


def is_beside_the_point(case: Case, pod: PodState, message: LogMessage) -> bool:
    """Whether a server that a pod does not reach has nothing to do with that it is not ready, or ends."""
    if message.kind not in PEER_KINDS or pod.stage not in ("unready", "crashing"):
        return False
    killed_by = restarted_by_probe(case, pod) if pod.stage == "crashing" else ""
    if (killed_by or pod.stage == "unready") and fails_by_itself(case, pod, killed_by):
        return True
    if (
        message.kind == "gave-up"
        or not ASIDE.search(message.text)
        or OBSERVERS.search(image_name(pod.container_spec()))
    ):
        return False
    # Some programs do end because their tracing cannot be set up: then it is the last that they say.
    return bool(killed_by) or pod.stage == "unready" or message.lines_after > 0


def waits_at_its_start(case: Case, pod: PodState, message: LogMessage) -> bool:
    """Whether a pod that has just begun does not reach a server yet: what is installed together starts together."""
    is_starting = pod.stage in ("init", "unready") and pod.exit is None and not pod.restarts and not pod.was_ready
    return message.kind == "refused" and is_starting and not pod.in_stage_for(case.now, case.startup_limit(pod))


def is_one_of_many(case: Case, pod: PodState, container: str, message: LogMessage) -> bool:
    """Whether a ready pod fails at single servers outside of the cluster and gets most of its work done, as who delivers mail or webhooks does."""
    if pod.stage != "ready" or message.kind not in PEER_KINDS:
        return False
    peer = message.named("host") or next((m[1] for m in PEER.finditer(message.text)), "")
    if not peer or not is_outside(case.evidence, peer, case.namespace):
        return False
    done = sum(DONE.search(w.text) is not None for w in log_of(case.evidence, pod.pod, container))
    return done >= MOSTLY * message.count
