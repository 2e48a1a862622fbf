"""A Service forwards to a port by a name that no container has, so it has addresses but no port, and no connection gets through."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.connections.ports import add_complaints, ask_port, forwarding, port_names, set_port
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.fix import Fix
from quorate.model.unseen import is_from_text

ID = "target-port-name-missing"
TITLE = "A Service names a port that no container has"
NEEDS = ("services", "pods", "endpointslices.discovery.k8s.io")

METRICS = lazy_regex(r"metrics|exporter|monitoring|prometheus", re.I)
OF_ITS_OWN = lazy_regex(r"metrics|exporter|prometheus|https|tls|admin")
"""Names of ports for which the only other one is no substitute."""


def detect(case: Case) -> Hypothesis | None:
    ports, declared = forwarding(case)
    names, numbers = {p.name for p in declared}, {p.number for p in declared}
    port = next((p for p in ports if isinstance(p.target, str) and p.target not in names), None)
    if port is None or any(is_from_text(pod) for pod in case.evidence.list("pods", case.namespace)):
        return None  # kubectl describe does not print the names of ports
    have = f"they have {port_names(declared)}" if declared else "they declare no ports"
    assessment = Assessment().supports(
        0.93,
        f"no container of its pods has a port named {port.target}: {have}",
        f"{case.label} {port.field}.targetPort",
    )
    slices = [
        s for s in case.evidence.list("endpointslices.discovery.k8s.io", case.namespace) if _belongs(s, case.name)
    ]
    if any(s.get("endpoints") and not s.get("ports") for s in slices):
        assessment.supports(
            0.6, "its endpoints have addresses, but no port", f"EndpointSlice/{slices[0]['metadata']['name']}"
        )
    complains = add_complaints(assessment, case, 0.5, port=port)
    sentence = f"Service {case.name} forwards port {port.number} to the port named {port.target}, which no container of its pods has: {have}"
    same_number = [p for p in declared if p.number == port.number]
    similar = nearest(str(port.target), (p.name for p in declared if p.name), 1)
    fitting = (
        same_number
        or [p for p in declared if p.name in similar]
        or (declared if len({p.number for p in declared}) == 1 and not OF_ITS_OWN.search(str(port.target)) else [])
    )
    if fitting:
        value = fitting[0].name or fitting[0].number
        advice = set_port(
            case,
            port,
            "targetPort",
            value,
            f"Let the Service forward to {value}, or name the container's port {port.target}",
        )
    else:
        advice = Fix(
            f"Name a port that the containers have, or name the right one {port.target} in the pod template",
            (ask_port(case, port, "targetPort"),),
        )
    # Charts leave the port of an exporter in the Service that nobody switched on.
    spare = METRICS.search(f"{port.name} {port.target}") and any(p.target in {*names, *numbers} for p in ports)
    severity: Severity = "notice" if spare and not complains and not same_number else "problem"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], severity=severity, advice=advice)


def _belongs(endpoint_slice: dict[str, object], service: str) -> bool:
    meta = endpoint_slice["metadata"]
    return isinstance(meta, dict) and (meta.get("labels") or {}).get("kubernetes.io/service-name") == service
