"""The state of all workloads at one time: its summary, and /api/workloads."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.times import optional_time_text, time_text
from quorate.model.finding import Finding
from quorate.model.fix import ObjectRef
from quorate.model.pod_owner import parts_of
from quorate.model.status.health import NOT_ASKED, TROUBLE
from quorate.model.wording import plural, some, verb
from quorate.report.document import Document, plain
from quorate.report.formats import Formats
from quorate.report.shapes import finding_data
from quorate.watch.state import Cluster, Entry, NodeFailure, Replication, Workload, impact, split_diagnose, worst_first

WRONG = ("down", "problem", "degraded")
PREFIXES = {"cluster": "", "dump": "In the dump: ", "simulation": "Simulated: "}


def incidents(workloads: Sequence[Workload]) -> list[list[Workload]]:
    """Return the workloads that have a problem, the worst first. Those of a node failure are one list, each other its own."""
    found: dict[str, list[Workload]] = {}
    for workload in worst_first(workloads):
        if workload.state in WRONG:
            found.setdefault("" if workload.node_failure else workload.id, []).append(workload)
    return [*found.values()]


def title(incident: Sequence[Workload]) -> str:
    if failure := NodeFailure.of(incident):
        return f"{failure.name} failed: {impact(incident)}"
    state = "has a problem" if incident[0].state == "problem" else f"is {incident[0].state}"
    return f"{incident[0].ref.full_name} {state} ({incident[0].readiness})"


def summary(cluster: Cluster, workloads: Sequence[Workload]) -> str:
    if found := incidents(workloads):
        text = f"{title(found[0])}." + (f" {plural(len(found) - 1, 'more incident')}." if found[1:] else "")
    elif unknown := [workload.ref.full_name for workload in workloads if workload.state == "unknown"]:
        text = f"The status of {some(unknown)} is unknown."
    elif changing := [workload.ref.full_name for workload in workloads if _is_unsettled(workload)]:
        text = f"{some(changing)} {verb(changing, 'is')} changing."
    elif [workload.state for workload in workloads] == [NOT_ASKED]:
        text = f"{workloads[0].ref.full_name} is {NOT_ASKED}."
    elif workloads:
        subject = f"{len(workloads)} stateful workloads" if workloads[1:] else workloads[0].ref.full_name
        text = f"No problems with {subject}."
        if unasked := [workload.ref.full_name for workload in workloads if workload.state == NOT_ASKED]:
            text += f" {NOT_ASKED.capitalize()}: {some(unasked)}."
    elif cluster.namespace:
        text = f"No stateful workloads in namespace {cluster.namespace}. Use -A for all namespaces."
    else:
        text = "No stateful workloads."
    return PREFIXES[cluster.origin] + text


def _is_unsettled(workload: Workload) -> bool:
    """Whether it has a problem that is no incident yet, as a change may explain it."""
    return workload.state == "changing" and workload.health in TROUBLE


def entry_line(entry: Entry) -> str:
    """Return a line of the timeline."""
    name = f"{ObjectRef(*parts_of(entry.workload)).full_name}: " if entry.workload else ""
    return plain([f"{time_text(entry.at)}  {name}", entry.text])


def state_formats(cluster: Cluster, workloads: Sequence[Workload]) -> Formats:
    """The exit code is 2 while the cluster cannot be read."""
    workloads, found = worst_first(workloads), incidents(workloads)

    def data() -> Obj:
        return {
            "cluster": cluster.name,
            "origin": cluster.origin,
            "at": time_text(cluster.now),
            "staleSince": optional_time_text(cluster.stale_since),
            "summary": summary(cluster, workloads),
            "incidents": [_incident_data(incident) for incident in found],
            "workloads": [_workload_data(workload) for workload in workloads],
        }

    return Formats(
        kind="WatchReport",
        exit_code=2 if cluster.stale_since is not None else int(bool(found)),
        data=data,
        document=lambda _: Document(summary(cluster, workloads), ()),
        warnings=cluster.warnings,
    )


def _since(incident: Sequence[Workload]) -> Instant | None:
    failure, first = NodeFailure.of(incident), incident[0]
    return failure.since if failure else first.problem.since if first.problem else first.since


# The JSON of schemas/WatchReport.yaml. Notifications share some of it.


def failure_data(failure: NodeFailure | None) -> Obj | None:
    return {"nodes": [*failure.nodes], "zone": failure.zone, "since": time_text(failure.since)} if failure else None


def diagnosis_data(problem: Finding) -> Obj:
    problem, command = split_diagnose(problem)
    return {"finding": finding_data(problem), "otherCauses": [*problem.related], "command": command}


def readiness_data(workload: Workload) -> Obj:
    counts = {"ready": workload.ready, "desired": workload.wanted, "needed": workload.needed}
    return {**workload.ref.data, "state": workload.state, **counts}


def _incident_data(incident: Sequence[Workload]) -> Obj:
    return {
        "title": title(incident),
        "since": optional_time_text(_since(incident)),
        "nodeFailure": failure_data(NodeFailure.of(incident)),
        "workloads": [workload.ref.data for workload in incident],
    }


def _replication_data(group: Replication) -> Obj:
    return {
        "sources": [*group.sources],
        "lagUnit": group.unit,
        "writable": group.writable,
        "failureTolerance": group.can_lose,
        "problems": [*group.problems],
        "unknowns": [*group.unknowns],
    }


def _workload_data(workload: Workload) -> Obj:
    pdb, budget = workload.budget, workload.error_budget
    pods = [
        {
            "name": member.pod,
            **{name: getattr(member, name) for name in ("state", "reason", "node", "zone", "revision", "restarts")},
            "pvcs": [{"name": volume.claim, "phase": volume.phase, "size": volume.size} for volume in member.volumes],
            "role": member.role.name if member.role else "",
            "lag": member.role and member.role.lag,
            "inSync": member.role and member.role.in_sync,
        }
        for member in workload.members
    ]
    alerts = [
        {
            **{name: getattr(alert, name) for name in ("name", "severity", "summary", "silenced")},
            "since": time_text(alert.since),
            "sources": [alert.source],
        }
        for alert in workload.alerts
    ]
    error_budget = budget and {
        "slo": budget.slo,
        "target": budget.objective,
        "periodSeconds": budget.period // SECOND,
        "allowedSeconds": budget.allowed // SECOND,
        "spentSeconds": budget.outage // SECOND,
        "remaining": budget.left,
        "burnRate1h": budget.burn_1h,
        "burnRate6h": budget.burn_6h,
    }
    return {
        **readiness_data(workload),
        "health": workload.health,
        "software": workload.software,
        "since": optional_time_text(workload.since),
        "plannedChange": workload.planned,
        "updateRevision": workload.revisions.update,
        "pods": pods,
        "replication": workload.replication and _replication_data(workload.replication),
        "podDisruptionBudget": pdb and {"name": pdb.name, "disruptionsAllowed": pdb.allowed},
        "errorBudget": error_budget,
        "alerts": alerts,
        "diagnosis": workload.problem and diagnosis_data(workload.problem),
    }
