"""Nodes, namespaces, events, leases, quotas, Secrets, ConfigMaps and other core kinds."""

from functools import partial
from typing import Any

from quorate.kube import Obj
from quorate.kube.objects import condition_of, labels_of
from quorate.simulator.apiserver.columns.printer import AGE, NAME, Column, Printer, Row, field, length, number, text

_ROLE = "node-role.kubernetes.io/"


def _node_status(row: Row) -> str:
    ready = condition_of(row.obj, "Ready")
    state = "Unknown" if ready is None else "Ready" if ready.get("status") == "True" else "NotReady"
    return f"{state},SchedulingDisabled" if row.spec.get("unschedulable") else state


def _roles(row: Row) -> str:
    labels = labels_of(row.obj)
    found = {key.removeprefix(_ROLE) for key in labels if key.startswith(_ROLE)}
    return ",".join(sorted((found | {labels.get("kubernetes.io/role", "")}) - {""})) or "<none>"


def _address(title: str, kind: str) -> Column:
    def first(row: Row) -> str:
        return next((a["address"] for a in row.status.get("addresses") or () if a.get("type") == kind), "<none>")

    return Column(title, "@NodeStatus.addresses", first, wide=True)


def _node_info(title: str, name: str) -> Column:
    return Column(title, f"@NodeSystemInfo.{name}", text(f"status.nodeInfo.{name}", "<unknown>"), wide=True)


def _of_event(row: Row, *names: str) -> Any:
    """Return the first of these fields that is set: events.k8s.io has other names than the core API."""
    return next(filter(None, map(row.obj.get, names)), None)


def _first_seen(row: Row) -> str:
    return row.since(_of_event(row, "firstTimestamp", "deprecatedFirstTimestamp", "eventTime"))


def _last_seen(row: Row) -> str:
    if row.obj.get("series"):
        return row.since(row.obj["series"].get("lastObservedTime"))
    last = _of_event(row, "lastTimestamp", "deprecatedLastTimestamp")
    return row.since(last) if last else _first_seen(row)


def _event_count(row: Row) -> int:
    series = row.obj.get("series")
    return (series.get("count") or 0) if series else _of_event(row, "count", "deprecatedCount") or 1


def _regarding(row: Row) -> Obj:
    return _of_event(row, "involvedObject", "regarding") or {}


def _event_object(row: Row) -> str:
    kind, name = _regarding(row).get("kind", "").lower(), _regarding(row).get("name")
    return f"{kind}/{name}" if name else kind


def _event_source(row: Row) -> str:
    source = _of_event(row, "source", "deprecatedSource") or {}
    component = source.get("component") or _of_event(row, "reportingComponent", "reportingController") or ""
    host = source.get("host") or row.obj.get("reportingInstance")
    return f"{component}, {host}" if host else component


def _config_map_size(row: Row) -> int:
    return len(row.obj.get("data") or ()) + len(row.obj.get("binaryData") or ())


def _quota_usage(row: Row, of_limits: bool) -> str:
    hard, used = row.status.get("hard") or {}, row.status.get("used") or {}
    names = [name for name in sorted(hard) if name.startswith("limits.") == of_limits]
    return ", ".join(f"{name}: {used.get(name, '0')}/{hard[name]}" for name in names)


def _health(row: Row) -> Obj:
    return next((c for c in row.obj.get("conditions") or () if c.get("type") == "Healthy"), {})


def _component_status(row: Row) -> str:
    health = _health(row)
    return "Unknown" if not health else "Healthy" if health.get("status") == "True" else "Unhealthy"


_EVENT = Printer(
    Column("Last Seen", "@Event.lastTimestamp", _last_seen),
    Column("Type", "@Event.type", text("type")),
    Column("Reason", "@Event.reason", text("reason")),
    Column("Object", "@Event.involvedObject", _event_object),
    Column("Subobject", "@ObjectReference.fieldPath", lambda row: _regarding(row).get("fieldPath", ""), wide=True),
    Column("Source", "@Event.source", _event_source, wide=True),
    Column("Message", "@Event.message", lambda row: (_of_event(row, "message", "note") or "").strip()),
    Column("First Seen", "@Event.firstTimestamp", _first_seen, wide=True),
    Column("Count", "@Event.count", _event_count, wide=True),
    NAME._replace(wide=True),
)

PRINTERS = {
    "nodes": Printer(
        NAME,
        Column("Status", "The status of the node", _node_status),
        Column("Roles", "The roles of the node", _roles),
        AGE,
        Column("Version", "@NodeSystemInfo.kubeletVersion", text("status.nodeInfo.kubeletVersion")),
        _address("Internal-IP", "InternalIP"),
        _address("External-IP", "ExternalIP"),
        _node_info("OS-Image", "osImage"),
        _node_info("Kernel-Version", "kernelVersion"),
        _node_info("Container-Runtime", "containerRuntimeVersion"),
    ),
    "namespaces": Printer(NAME, Column("Status", "The status of the namespace", text("status.phase")), AGE),
    "events": _EVENT,
    "events.events.k8s.io": _EVENT,
    "secrets": Printer(
        NAME, Column("Type", "@Secret.type", text("type")), Column("Data", "@Secret.data", length("data")), AGE
    ),
    "configmaps": Printer(NAME, Column("Data", "@ConfigMap.data", _config_map_size), AGE),
    "serviceaccounts": Printer(NAME, Column("Secrets", "@ServiceAccount.secrets", length("secrets")), AGE),
    "leases.coordination.k8s.io": Printer(
        NAME, Column("Holder", "@LeaseSpec.holderIdentity", text("spec.holderIdentity")), AGE
    ),
    "resourcequotas": Printer(
        NAME,
        Column(
            "Request",
            "Request represents a minimum amount of cpu/memory that a container may consume.",
            partial(_quota_usage, of_limits=False),
        ),
        Column(
            "Limit",
            "Limits control the maximum amount of cpu/memory that a container may use independent of contention on the node.",
            partial(_quota_usage, of_limits=True),
        ),
        AGE,
    ),
    "priorityclasses.scheduling.k8s.io": Printer(
        NAME,
        Column("Value", "@PriorityClass.value", number("value"), "integer"),
        Column("Global-Default", "@PriorityClass.globalDefault", field("globalDefault", bool), "boolean"),
        AGE,
        Column("PreemptionPolicy", "@PriorityClass.preemptionPolicy", text("preemptionPolicy")),
    ),
    "runtimeclasses.node.k8s.io": Printer(NAME, Column("Handler", "", text("handler")), AGE),
    "componentstatuses": Printer(
        NAME,
        Column("Status", "Status of the component conditions", _component_status),
        Column("Message", "Message of the component conditions", lambda row: _health(row).get("message", "")),
        Column("Error", "Error of the component conditions", lambda row: _health(row).get("error", "")),
    ),
}
