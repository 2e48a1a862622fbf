"""Readiness probes that ask for the health of a whole group: one member that is down takes all out of their Services."""

import re

from quorate.diagnose.case import Case
from quorate.model.pod_state import PodState

_OF_A_GROUP = (
    (r"rpk cluster health", "/v1/status/ready of its admin API"),
    (r"_cluster/health(?!\S*local=true).*(?:green|yellow)", "/_cluster/health?local=true"),
    (r"endpoint (?:health|status).*--cluster", "etcdctl endpoint health without --cluster"),
    (r"/minio/health/cluster", "/minio/health/ready"),
    (r"check_alarms|health/checks/alarms|quorum.critical", "rabbitmq-diagnostics check_running"),
    (
        r"under-replicated-partitions|cluster_state:ok|\bceph (?:health|status)|\bcluster[ _-]health\b",
        "whether its port is open",
    ),
)
"""What such probes run or ask, and what tells of one member alone."""
SHORT = 300
"""A longer script decides by itself when it asks the group, such as only at the first start."""


def group_probe(case: Case, pods: list[PodState]) -> tuple[str, str] | None:
    """Return the probe and a better one if no member is ready any more, and it asks for the health of all; else None."""
    if case.ready or len(pods) < 2 or not any(p.was_ready for p in pods):
        return None
    probe = pods[0].container_spec().get("readinessProbe") or {}
    words = (probe.get("exec") or {}).get("command") or [(probe.get("httpGet") or {}).get("path") or ""]
    command = " ".join(" ".join(map(str, words)).split())
    return next(
        ((command, own) for pattern, own in _OF_A_GROUP if len(command) < SHORT and re.search(pattern, command)), None
    )
