"""Which pod used up the memory or disk of a node, by what the kubelet said when it evicted pods there."""

from dataclasses import dataclass
from fractions import Fraction

from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.quantity import parse
from quorate.model.evidence import Evidence

_USE = lazy_regex(
    r"Container (?P<container>\S+) was using (?P<used>\d+\w*), (?:request is|which exceeds its request of) (?P<request>\d+\w*)"
)
_RESOURCE = lazy_regex(r"low on resource: ([\w-]+)")
FAR_MORE = 4
"""One that used so many times what any other did is the reason, and the others are its victims."""


@dataclass(frozen=True, slots=True)
class Consumer:
    """A workload whose pod used `used` bytes of the resource ("memory", "ephemeral-storage"), more than it requests."""

    workload: Obj
    container: str
    resource: str
    used: Fraction
    text: str

    @property
    def label(self) -> str:
        return f"{self.workload['kind']}/{self.workload['metadata']['name']}"


def largest_consumer(evidence: Evidence, node: str) -> Consumer | None:
    """Return the workload that used far more than all others on the node, and more than it requests; None if none stands out."""
    found: dict[str, Consumer] = {}
    for pod in evidence.objects.indexed("pods", "node", node):
        status = pod.get("status") or {}
        messages = [str(status.get("message") or "")] if status.get("reason") == "Evicted" else []
        for message in (*messages, *(e.message for e in evidence.events_of(pod, "Evicted"))):
            resource = _RESOURCE.search(message)
            if resource is None:
                continue
            for match in _USE.finditer(message):
                used, request = parse(match["used"]), parse(match["request"])
                workload = workload_of(evidence, pod)
                uid = workload["metadata"]["uid"]
                if used > request and (uid not in found or used - request > found[uid].used):
                    found[uid] = Consumer(workload, match["container"], resource[1], used - request, message)
    order = sorted(found.values(), key=lambda c: c.used, reverse=True)
    if not order or (len(order) > 1 and order[0].used < FAR_MORE * order[1].used):
        return None
    return order[0] if order[0].used >= parse("500Mi") else None
