"""The governing Service, its selector, and the cluster's DNS."""

from typing import Any

from quorate.diagnose.case import Case, plural
from quorate.diagnose.observation import Observation, Signal
from quorate.kube.pod import condition
from quorate.kube.selectors import of_labels
from quorate.model.events import instant

Obj = dict[str, Any]

ID = "dns"


def observe(case: Case) -> Observation:
    name = str(case.spec.get("serviceName") or case.name)
    read = (f"service {name}: clusterIP, selector, publishNotReadyAddresses", "pods k8s-app=kube-dns in kube-system")
    if not case.evidence.was_read("services", case.namespace):
        return Observation(read, ("the Services were not read",), known=False, message="the Services were not read")
    service = case.evidence.get("services", case.namespace, name)
    lines, signals = [], []
    if service is None:
        lines.append(f"there is no Service {name}")
        signals += _lasting(case, case.obj, lines[-1])
    else:
        spec = service["spec"]
        headless = spec.get("clusterIP") == "None"
        lines.append(f"clusterIP {spec.get('clusterIP')}{'' if headless else ' (not headless)'}")
        if case.kind == "StatefulSet" and not headless:
            signals += _lasting(case, service, f"Service {name} is not headless")
        matches = of_labels(spec.get("selector")).matches(case.pod_labels)
        lines.append(f"its selector {'selects' if matches else 'does not select'} the pods of {case.label}")
        if not matches:
            signals += _lasting(case, service, f"the selector of Service {name} does not select the pods")
        if spec.get("publishNotReadyAddresses"):
            lines.append("pods that are not ready are published too")
    servers = [
        p
        for p in case.evidence.list("pods", "kube-system")
        if (p["metadata"].get("labels") or {}).get("k8s-app") == "kube-dns"
    ]
    lines.append(plural(len(servers), "DNS pod") if servers else "no DNS pods were read")
    for server in servers:
        ready = condition(server, "Ready")
        at = instant((ready or {}).get("lastTransitionTime"))
        if ready is not None and ready.get("status") != "True" and at is not None:
            lines.append(f"{server['metadata']['name']} is not ready")
            signals.append(Signal(at, lines[-1], case.now))
    return Observation(read, tuple(lines), tuple(signals))


def _lasting(case: Case, obj: Obj, message: str) -> list[Signal]:
    """Return a signal for a state whose start is not known: it is at most as old as its object."""
    created = instant(obj["metadata"].get("creationTimestamp"))
    return [Signal(created, message, case.now)] if created is not None else []
