"""Readiness probes that ask for the health of a whole group: one member that is down takes all out of their Services."""

from quorate.diagnose.case import Case
from quorate.model.pod_state import PodState
from quorate.software.configuration import says
from quorate.software.entry import catalogue

SHORT = 300
"""A longer script decides by itself when it asks the group, such as only at the first start."""


def group_probe(case: Case, pods: list[PodState]) -> tuple[str, str] | None:
    """Return the probe and a better one if no member is ready any more, and it asks for the health of all; else None."""
    if case.ready or len(pods) < 2 or not any(p.was_ready for p in pods):
        return None
    probe = pods[0].container_spec().get("readinessProbe") or {}
    words = (probe.get("exec") or {}).get("command") or [(probe.get("httpGet") or {}).get("path") or ""]
    command = " ".join(" ".join(map(str, words)).split())
    known = (one for entry in catalogue().values() for one in entry.health.group_probes)
    return next(((command, one.instead) for one in known if len(command) < SHORT and says(command, one.read)), None)
