"""Chaos Mesh as a source of faults (chaos-mesh.org/v1alpha1, as of its version 2.8).

It acts on pods, not on nodes: a cut drops all packets of the node's members, while the node itself stays Ready.
"""

import hashlib
from collections.abc import Collection, Sequence
from functools import cached_property

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.objects import field_at, name_of, spec_of, status_of
from quorate.kube.pod import condition
from quorate.model.fix import Create, Delete, ObjectRef
from quorate.model.redaction import sanitize
from quorate.rehearse.live.faults import Fault
from quorate.rehearse.live.result import LiveError
from quorate.sources.cluster.writer import ClusterWriter

GROUP = "chaos-mesh.org"
KINDS = {"cut": "NetworkChaos", "kill": "PodChaos"}
"""It can neither power off a node nor freeze a process."""
PATIENCE: Duration = MINUTE
"""For how long Chaos Mesh may take to inject a fault, or to recover from it."""


class ChaosMesh:
    """Implements `Faults`. `lasts`: after this time a fault ends by itself, also if Quorate was killed."""

    name = "Chaos Mesh"

    def __init__(self, writer: ClusterWriter, namespace: str, lasts: Duration) -> None:
        self._writer, self._namespace, self._lasts = writer, namespace, lasts

    @cached_property
    def supported(self) -> Collection[str]:
        """Those whose resource the cluster serves, and the user may list."""
        listed = {fault: self._writer.list_or_code(_resource(fault), self._namespace) for fault in KINDS}
        return {fault for fault, found in listed.items() if not isinstance(found, int)}

    def arguments(self, fault: Fault, node: str, pods: Sequence[Obj]) -> list[str]:
        """Return the node, and POD/CONTAINER for each container."""
        return [node, *(f"{name_of(pod)}/{c['name']}" for pod in pods for c in spec_of(pod)["containers"])]

    def begin(self, fault: Fault, arguments: Sequence[str]) -> None:
        """Return when the fault is injected."""
        if not arguments[1:]:  # a node of a zone without members. An empty selector would select the whole namespace
            return
        ref = self._ref(fault, arguments)
        self.end(fault, arguments)  # an experiment runs only once, and a call that was killed may have left it
        self._writer.send(Create(ref, self.experiment(fault, arguments)), "", "", False)
        deadline = self._writer.now + PATIENCE
        while not _is_injected(found := self._writer.read(ref) or {}) and self._writer.now < deadline:
            self._writer.wait(SECOND // 4)
        if fault == "kill":  # it has no ending, so the journal does not know it
            self.end(fault, arguments)
        if not _is_injected(found):
            raise LiveError(f"Chaos Mesh has not injected {ref.label}: {_problem(found)}")

    def end(self, fault: str, arguments: Sequence[str]) -> None:
        """Delete the experiment. Its finalizer keeps it until the pods have recovered."""
        if fault not in KINDS or self._writer.read(ref := self._ref(fault, arguments)) is None:
            return
        self._writer.send(Delete(ref), "", "", False)
        deadline = self._writer.now + PATIENCE
        while found := self._writer.read(ref):
            if self._writer.now > deadline:
                raise LiveError(f"Chaos Mesh has not ended {ref.label}: {_problem(found)}")
            self._writer.wait(SECOND // 4)

    def experiment(self, fault: Fault, arguments: Sequence[str]) -> Obj:
        """Return the object that causes the fault. A partition without a target cuts the pods off from everything."""
        pods, containers = (sorted(set(names)) for names in zip(*(a.split("/") for a in arguments[1:]), strict=True))
        actions: dict[str, Obj] = {
            "cut": {"action": "partition", "direction": "both"},
            "kill": {"action": "container-kill", "containerNames": containers},
        }
        selector = {"namespaces": [self._namespace], "pods": {self._namespace: pods}}
        return {
            "apiVersion": f"{GROUP}/v1alpha1",
            "kind": KINDS[fault],
            "metadata": {"name": self._ref(fault, arguments).name, "namespace": self._namespace},
            "spec": {**actions[fault], "mode": "all", "selector": selector, "duration": f"{self._lasts // SECOND}s"},
        }

    def _ref(self, fault: str, arguments: Sequence[str]) -> ObjectRef:
        """The name follows from the arguments, so that a later call finds it."""
        digest = hashlib.sha256(" ".join(arguments).encode()).hexdigest()[:8]
        return ObjectRef(KINDS[fault], self._namespace, f"quorate-{fault}-{digest}", _resource(fault))


def _resource(fault: str) -> str:
    return f"{KINDS[fault].lower()}.{GROUP}"


def _is_injected(experiment: Obj) -> bool:
    return (condition(experiment, "AllInjected") or {}).get("status") == "True"


def _problem(experiment: Obj) -> str:
    records = field_at(status_of(experiment), "experiment").get("containerRecords") or ()
    messages = [e.get("message") for record in records for e in record.get("events") or () if e["type"] == "Failed"]
    return sanitize(messages[-1] or "") if messages else "check that its controller runs and may act in this namespace"
