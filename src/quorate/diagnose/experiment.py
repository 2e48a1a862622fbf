"""An experiment of a chaos tool that disturbs pods."""

from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.selectors import of_labels
from quorate.model.command import logs
from quorate.model.fix import Delete, ObjectRef, Patch, Step, scale, set_annotations

EFFECTS = {
    "StressChaos": "burns CPU or memory",
    "HTTPChaos": "changes the answers to HTTP requests",
    "DNSChaos": "disturbs the answers of the DNS",
    "IOChaos": "disturbs its files",
    "TimeChaos": "shifts its clock",
    "JVMChaos": "disturbs its Java runtime",
    "KernelChaos": "injects errors into its system calls",
}
"""What experiments do whose action does not say it."""
LATELY = 10 * MINUTE
"""How long a pod that was killed can still be missed."""


@dataclass(frozen=True, slots=True)
class Experiment:
    """An experiment that disturbs pods now.

    subject  the object that somebody has to end: the experiment, or the schedule that repeats it
    pods     namespace/name of the pods that it has disturbed
    labels   labels of the pods that it selects, and their namespaces; empty if it names them otherwise
    nodes    nodes whose pods it disturbs
    command  the command that ends it, where that depends on more than the subject
    """

    subject: ObjectRef
    effect: str
    since: Instant | None
    pods: frozenset[str] = frozenset()
    labels: tuple[tuple[str, str], ...] = ()
    namespaces: tuple[str, ...] = ()
    nodes: frozenset[str] = frozenset()
    command: Step | None = None

    def disturbs(self, pod: Obj) -> bool:
        meta = pod["metadata"]
        selected = bool(self.labels) and of_labels(dict(self.labels)).matches(meta.get("labels"))
        return (
            f"{meta.get('namespace', '')}/{meta['name']}" in self.pods
            or (pod.get("spec") or {}).get("nodeName") in self.nodes
            or (selected and (not self.namespaces or meta.get("namespace", "") in self.namespaces))
        )

    @property
    def end(self) -> tuple[str, Step]:
        """Return what ends it, in words and as a step."""
        subject = self.subject
        if subject.kind == "ChaosEngine":
            return "end it", Patch(subject, {"spec": {"engineState": "stop"}})
        if subject.kind in ("Deployment", "StatefulSet"):
            return "stop its tool", scale(subject, 0)
        if subject.kind == "DaemonSet":
            return "halt it in its tool", logs(subject.argument, subject.namespace)
        if self.command is not None:
            return (
                "set the flag to off" if subject.kind == "ConfigMap" else "remove fault from its routes",
                self.command,
            )
        if subject.kind.startswith("Pod") and subject.kind != "PodChaos":
            return "replace the pod", Delete(ObjectRef("Pod", subject.namespace, subject.name))
        if subject.kind.endswith("Chaos") or subject.kind in ("Schedule", "Workflow"):
            return "end it", set_annotations(subject, {"experiment.chaos-mesh.org/pause": "true"})
        return "end it", Delete(subject)
