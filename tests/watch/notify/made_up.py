"""Workloads, alerts and webhooks for the tests of notifications."""

from typing import Any

import orjson

from quorate.kube.clock import EPOCH, Instant
from quorate.model.command import Command, get
from quorate.model.finding import Finding
from quorate.model.fix import Fix, ObjectRef
from quorate.watch.state import Alert, DisruptionBudget, ErrorBudget, Member, Volume, Workload

ALERTS = {
    "quorum": ("QuorateQuorumLost", "critical"),
    "node": ("QuorateMemberOnLostNode", "critical"),
    "burn": ("QuorateErrorBudgetBurn", "critical"),
    "slow": ("QuorateErrorBudgetBurn", "warning"),
    "missing": ("QuorateMemberMissing", "warning"),
    "disk": ("QuorateVolumeFillsUp", "warning"),
}


def problem(cause: str, evidence: str = "the node is gone", command: Command | None = None) -> Finding:
    return Finding(
        check=cause,
        subject=ObjectRef("StatefulSet", "prod", "db"),
        message=f"It suffers from {cause}.",
        evidence=(evidence,),
        fix=Fix("Bring it back.", (command or get("nodes"),), "None."),
        title=cause.capitalize(),
        since=EPOCH,
    )


def workload(ready: int = 3, words: str = "", since: Instant = EPOCH, name: str = "db") -> Workload:
    """A set of three. `words` are keys of ALERTS, silenced with a "~" before them, and "because:CAUSE"."""
    named = [word for word in words.split() if not word.startswith("because:")]
    alerts = tuple(Alert(*ALERTS[w.lstrip("~")], since, "summary", silenced=w[0] == "~") for w in named)
    cause = next((word.removeprefix("because:") for word in words.split() if word not in named), "")
    members = tuple(Member(f"{name}-{i}", i, "ready", volumes=(Volume(f"data-{name}-{i}", "Bound"),)) for i in range(3))
    return Workload(
        f"prod/{name}",
        "StatefulSet",
        "prod",
        name,
        ("down", "down", "degraded", "healthy")[ready],
        3,
        ready,
        2,
        since=since,
        members=members,
        budget=DisruptionBudget(f"{name}-budget", 1),
        problem=problem(cause) if cause else None,
        alerts=alerts,
        error_budget=ErrorBudget(f"{name}-available", 99.9, 1, 0, 1, 1),
    )


def posted(
    name: str, status: str = "firing", starts: str = "2026-01-01T00:00:00Z", ends: str = "", **labels: str
) -> dict[str, Any]:
    labels = {"alertname": name, "namespace": "prod", "severity": "critical", **labels}
    return {
        "status": status,
        "labels": labels,
        "annotations": {"summary": "It is bad."},
        "startsAt": starts,
        "endsAt": ends,
    }


def webhook(*alerts: dict[str, Any], **fields: Any) -> bytes:
    status = "firing" if any(alert["status"] == "firing" for alert in alerts) else "resolved"
    return orjson.dumps({"version": "4", "groupKey": "{}:{}", "status": status, "alerts": alerts, **fields})
