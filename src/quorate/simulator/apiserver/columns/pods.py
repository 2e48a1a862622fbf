"""Pods: READY, STATUS and RESTARTS, computed from the container statuses (Kubernetes: printPod)."""

from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.objects import conditions_of, is_terminating, spec_of, status_of
from quorate.kube.times import parse_time
from quorate.simulator.apiserver.columns.printer import (
    AGE,
    NAME,
    Column,
    Printer,
    Row,
    field,
    labels_text,
    template_columns,
    text,
)


class _Summary:
    """Ready containers, restarts and reason of a pod, from its container statuses."""

    def __init__(self, pod: Obj) -> None:
        pod_status = status_of(pod)
        self.ready = self.restarts = 0
        self.last_restart = ""
        self.conditions = {c["type"]: c for c in pod_status.get("conditions") or ()}
        self.init = spec_of(pod).get("initContainers") or ()
        self.sidecars = {c.get("name") for c in self.init if c.get("restartPolicy") == "Always"}
        self.containers = len(spec_of(pod).get("containers") or ()) + len(self.sidecars)
        self.reason: str = pod_status.get("reason") or pod_status.get("phase") or ""
        if self.conditions.get("PodScheduled", {}).get("reason") == "SchedulingGated":
            self.reason = "SchedulingGated"
        init = pod_status.get("initContainerStatuses") or []
        initializing = self._count_init_containers(init)
        if not initializing or self._is_true("Initialized"):
            self._count_containers(init, pod_status.get("containerStatuses") or [])
        if is_terminating(pod):
            if pod_status.get("reason") == "NodeLost":
                self.reason = "Unknown"
            elif pod_status.get("phase") not in ("Succeeded", "Failed"):
                self.reason = "Terminating"

    def _is_true(self, condition: str) -> bool:
        return bool(self.conditions.get(condition, {}).get("status") == "True")

    def _count(self, container: Obj) -> None:
        self.restarts += container.get("restartCount") or 0
        finished = ((container.get("lastState") or {}).get("terminated") or {}).get("finishedAt")
        if finished and (not self.last_restart or parse_time(self.last_restart) < parse_time(finished)):
            self.last_restart = finished

    def _count_init_containers(self, statuses: list[Obj]) -> bool:
        """Count init containers. Return whether one has not finished; its state is then the reason."""
        for i, container in enumerate(statuses):
            self._count(container)
            state = container.get("state") or {}
            terminated, waiting = state.get("terminated"), state.get("waiting") or {}
            if terminated is not None and not terminated.get("exitCode"):
                continue
            if container.get("name") in self.sidecars and container.get("started"):
                self.ready += bool(container.get("ready"))
                continue
            if terminated is not None:
                self.reason = "Init:" + _termination_reason(terminated)
            elif waiting.get("reason") and waiting["reason"] != "PodInitializing":
                self.reason = "Init:" + waiting["reason"]
            else:
                self.reason = f"Init:{i}/{len(self.init)}"
            return True
        return False

    def _count_containers(self, init: list[Obj], statuses: list[Obj]) -> None:
        """Count containers and sidecars. Restarts of finished init containers no longer count."""
        self.restarts, self.last_restart = 0, ""
        for container in init:
            if container.get("name") in self.sidecars:
                self._count(container)
        running = False
        for container in reversed(statuses):
            self._count(container)
            state = container.get("state") or {}
            terminated, waiting = state.get("terminated"), state.get("waiting") or {}
            if waiting.get("reason"):
                self.reason = waiting["reason"]
            elif terminated is not None:
                self.reason = _termination_reason(terminated)
            elif container.get("ready") and state.get("running") is not None:
                running = True
                self.ready += 1
        if self.reason == "Completed" and running:
            self.reason = "Running" if self._is_true("Ready") else "NotReady"


def _termination_reason(terminated: Obj) -> str:
    if terminated.get("reason"):
        return str(terminated["reason"])
    if terminated.get("signal"):
        return f"Signal:{terminated['signal']}"
    return f"ExitCode:{terminated.get('exitCode') or 0}"


def _row_conditions(pod: Obj) -> list[Obj]:
    """Return the Completed condition for pods that have finished; clients may hide their rows."""
    phase = status_of(pod).get("phase")
    texts = {"Succeeded": "The pod has completed successfully.", "Failed": "The pod failed."}
    if phase not in texts:
        return []
    return [{"type": "Completed", "status": "True", "reason": phase, "message": texts[phase]}]


@lru_cache(maxsize=1)
def _summary(row: Row) -> _Summary:
    """Return the summary that three cells of a row share."""
    return _Summary(row.obj)


def _ready(row: Row) -> str:
    return f"{_summary(row).ready}/{_summary(row).containers}"


def _restarts(row: Row) -> str:
    count, last = _summary(row).restarts, _summary(row).last_restart
    return f"{count} ({row.since(last)} ago)" if count and last else str(count)


def _ip(row: Row) -> str:
    return (row.status.get("podIPs") or [{}])[0].get("ip") or "<none>"


def _readiness_gates(row: Row) -> str:
    gates = row.spec.get("readinessGates") or ()
    true = {c["type"] for c in conditions_of(row.obj) if c.get("status") == "True"}
    return f"{sum(gate['conditionType'] in true for gate in gates)}/{len(gates)}" if gates else "<none>"


PRINTERS = {
    "pods": Printer(
        NAME,
        Column("Ready", "The aggregate readiness state of this pod for accepting traffic.", _ready),
        Column("Status", "The aggregate status of the containers in this pod.", lambda row: _summary(row).reason),
        Column(
            "Restarts",
            "The number of times the containers in this pod have been restarted and when the last container "
            "in this pod has restarted.",
            _restarts,
        ),
        AGE,
        Column("IP", "@PodStatus.podIP", _ip, wide=True),
        Column("Node", "@PodSpec.nodeName", text("spec.nodeName", "<none>"), wide=True),
        Column("Nominated Node", "@PodStatus.nominatedNodeName", text("status.nominatedNodeName", "<none>"), wide=True),
        Column("Readiness Gates", "@PodSpec.readinessGates", _readiness_gates, wide=True),
        conditions=_row_conditions,
    ),
    "podtemplates": Printer(
        NAME,
        *template_columns("template", wide=False),
        Column("Pod Labels", "The labels for the pod template.", field("template.metadata.labels", labels_text)),
    ),
}
