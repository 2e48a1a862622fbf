"""An experiment of a chaos tool that disturbs pods."""

from dataclasses import dataclass

from quorate.diagnose.finding import Subject
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.selectors import of_labels
from quorate.model.evidence import Obj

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

    subject: Subject
    effect: str
    since: Instant | None
    pods: frozenset[str] = frozenset()
    labels: tuple[tuple[str, str], ...] = ()
    namespaces: tuple[str, ...] = ()
    nodes: frozenset[str] = frozenset()
    command: str = ""

    def disturbs(self, pod: Obj) -> bool:
        meta = pod["metadata"]
        selected = bool(self.labels) and of_labels(dict(self.labels)).matches(meta.get("labels"))
        return (
            f"{meta.get('namespace', '')}/{meta['name']}" in self.pods
            or (pod.get("spec") or {}).get("nodeName") in self.nodes
            or (selected and (not self.namespaces or meta.get("namespace", "") in self.namespaces))
        )

    @property
    def end(self) -> tuple[str, str]:
        """Return what ends it, and the command."""
        subject, kind = self.subject, self.subject.kind.lower()
        at = f"{subject.name} -n {subject.namespace}" if subject.namespace else subject.name
        if subject.kind == "ChaosEngine":
            patch = '{"spec":{"engineState":"stop"}}'
            return "end it", f"kubectl patch {kind} {at} --type=merge -p '{patch}'"
        if subject.kind in ("Deployment", "StatefulSet"):
            return "stop its tool", f"kubectl scale {kind} {at} --replicas=0"
        if subject.kind == "DaemonSet":
            return "halt it in its tool", f"kubectl logs {kind}/{at} --tail=50"
        if subject.kind == "VirtualService":
            return "remove fault from its routes", self.command
        if subject.kind == "ConfigMap":
            return "set the flag to off", self.command
        if subject.kind.startswith("Pod") and subject.kind != "PodChaos":
            return "replace the pod", f"kubectl delete pod {at}"
        if subject.kind.endswith("Chaos") or subject.kind in ("Schedule", "Workflow"):
            return "end it", f"kubectl annotate {kind} {at} experiment.chaos-mesh.org/pause=true"
        return "end it", f"kubectl delete {kind} {at}"
