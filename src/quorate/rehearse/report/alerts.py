"""The alerts of a rehearsal as plain data, and as the texts that the terminal and Markdown share."""

from collections.abc import Iterator
from typing import Any

from quorate.kube.clock import SECOND
from quorate.model.wording import short_duration
from quorate.rehearse.engine import Report

MAX_REASONS = 5
"""With more alerts that cannot be judged only their names are printed: kube-prometheus has dozens for other software."""


def alerts_data(report: Report) -> dict[str, Any] | None:
    """Return the field `alerts` of `-o json`; None if no rules were given."""
    alerts = report.alerts
    if alerts is None:
        return None
    return {
        "drills": [
            {
                "workload": o.workload,
                "drill": o.drill,
                "unnoticed": alerts.is_unnoticed(o),
                "firing": [
                    {"alert": a.name, "severity": a.severity, "afterSeconds": a.after // SECOND}
                    for a in alerts.firing[o.workload, o.drill]
                ],
            }
            for o in report.outcomes
            if (o.workload, o.drill) in alerts.firing
        ],
        "always": list(alerts.always),
        "notJudged": [{"alert": alert, "why": why} for alert, why in alerts.unjudged.items()],
    }


def alert_rows(report: dict[str, Any]) -> Iterator[tuple[str, str, str]]:
    """Yield (drill, its alerts, what nobody would hear of or "") from the result of `report_data`."""
    drills = {(d["workload"], d["drill"]): d for d in report["drills"]}
    for row in report["alerts"]["drills"]:
        name = row["drill"] if len(report["workloads"]) == 1 else f"{row['workload']} {row['drill']}"
        firing = ", ".join(f"{a['alert']} after {short_duration(a['afterSeconds'] * SECOND)}" for a in row["firing"])
        drill, missed = drills[row["workload"], row["drill"]], ""
        if row["unnoticed"]:
            outage = short_duration(round(drill["longestOutageSeconds"] * SECOND))
            missed = "acknowledged writes were lost" if drill["lostWrites"] else f"nothing was written for {outage}"
            missed = f"nobody would hear that {missed}"
        yield name, firing or "none", missed


def alert_notes(alerts: dict[str, Any]) -> Iterator[str]:
    """Yield sentences about alerts that say nothing about the drills."""
    if alerts["always"]:
        yield f"Fires before anything happens: {', '.join(alerts['always'])}."
    if unjudged := alerts["notJudged"]:
        with_reason = len(unjudged) <= MAX_REASONS
        names = [f"{a['alert']} ({a['why']})" if with_reason else a["alert"] for a in unjudged]
        yield f"Cannot be judged here: {', '.join(names)}{'.' if with_reason else ' (-o json says why).'}"
