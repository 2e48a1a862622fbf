"""Pods that are not ready as they are meant to be: the standby of a pair answers no requests until it leads."""

import re

from quorate.diagnose.workload import pods_of, workload_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import is_ready
from quorate.model.evidence import Evidence
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import log_of, messages_of
from quorate.software.configuration import image_name
from quorate.software.servers import images_where, is_named_after

LEASES = "leases.coordination.k8s.io"
RECENT = 20
"""So many lines tell how it fares now."""
_STANDBY = lazy_regex(
    r"\b(standby|stand-by|passive|non-?leader|follower)\b|\bnot (?:the )?(?:current )?(?:leader|active)\b|"
    r"\banother (?:instance|replica|pod|node|member) is (?:the )?(?:leader|active|leading)\b",
    re.I,
)
_WAITS = lazy_regex(r"\b(?:attempt|wait|try)\w* (?:to |for )?.{0,30}\b(?:lease|leader\w*|lock)\b", re.I)
_LEADS = lazy_regex(
    r"\b(?:became|become|elected|acquired|promoted to|(?:serving|running|acting) as)\b.{0,20}\b(?:leader|active|primary|lease|lock)\b",
    re.I,
)
_TROUBLE = lazy_regex(
    r"\b(?:fail\w*|errors?|cannot|can't|could not|unable|refused|time[sd]? ?out|not in sync|out of sync|corrupt\w*|panic)\b",
    re.I,
)
_BY_DESIGN = lazy_regex(
    r"\b(?:standby|passive|leader|active)\b.*\b(?:by design|on purpose|intended|expected)\b|\bonly the (?:leader|active)\b",
    re.I,
)


def is_standby(evidence: Evidence, pod: Obj, container: str) -> bool:
    """Whether a pod is not ready by design: another one of its workload leads, and its log, a Lease or a note says that it stands by."""
    workload = workload_of(evidence, pod)
    leaders = [p["metadata"]["name"] for p in pods_of(evidence, workload) if p is not pod and is_ready(p)]
    spec: Obj = next((c for c in pod["spec"].get("containers") or () if c["name"] == container), {})
    would_be_ready = is_named_after(image_name(spec), images_where(lambda entry: entry.health.ready_as_replica))
    if not leaders or would_be_ready or messages_of(evidence, pod, container):
        return False
    lines = [line for line in log_of(evidence, pod, container) if not line.is_frame]
    if any(line.level in ("fatal", "error") or _TROUBLE.search(line.text) for line in lines[-RECENT:]):
        return False
    notes = {**(workload["metadata"].get("annotations") or {}), **(pod["metadata"].get("annotations") or {})}
    return (
        _role(lines) == "standby"
        or any(_BY_DESIGN.search(str(note)) for note in notes.values())
        or (_role(lines) == "waits" and _holds_lease(evidence, pod["metadata"].get("namespace", ""), leaders))
    )


def waits_to_lead(evidence: Evidence, pod: Obj, container: str) -> str:
    """Return the line in which a container says that it waits while another one leads; "" if it does not, or also fails otherwise."""
    lines = [line for line in log_of(evidence, pod, container) if not line.is_frame]
    if any(line.level in ("fatal", "error") or _TROUBLE.search(line.text) for line in lines[-RECENT:]):
        return ""
    is_last = bool(lines) and _role(lines[-2:]) in ("standby", "waits")
    return next(w.text for w in reversed(lines) if _role([w])) if is_last else ""


def _role(lines: list[LogLine]) -> str:
    """Return the last thing that a log says of its role: "standby", "waits" for a lease, "leads"; "" if it says nothing."""
    for line in reversed(lines):
        for role, words in (("standby", _STANDBY), ("leads", _LEADS), ("waits", _WAITS)):
            if words.search(line.text):
                return role
    return ""


def _holds_lease(evidence: Evidence, namespace: str, names: list[str]) -> bool:
    """Whether one of these pods holds a Lease of the namespace. Its identity may have a suffix."""
    holders = [str(lease["spec"].get("holderIdentity") or "") for lease in evidence.list(LEASES, namespace)]
    return any(holder.startswith(name) for holder in holders for name in names)
