"""On which ports the pods behind a Service listen, as far as their specs, settings and logs tell."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from quorate.diagnose.concerned import selected_workloads
from quorate.diagnose.connections.settings import pod_spec, settings_of
from quorate.diagnose.pods_with_labels import with_labels
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import is_ready
from quorate.kube.selectors import of_labels
from quorate.model.evidence import Evidence

ASIDE = lazy_regex(r"metric|prom|admin|debug|health|probe|monitor|telemetry|status|pprof|jmx", re.I)
"""Names of ports that are not what a server is for."""


@dataclass(frozen=True, slots=True)
class ContainerPort:
    number: int
    name: str
    protocol: str
    container: str


def is_headless(service: Obj) -> bool:
    return service["spec"].get("clusterIP") == "None"


def pods_behind(evidence: Evidence, service: Obj) -> list[Obj]:
    """Return the pods that a Service selects."""
    labels = of_labels(service["spec"].get("selector"))
    return [*with_labels(evidence, "pods", service["metadata"].get("namespace", ""), labels)]


def ready_behind(evidence: Evidence, service: Obj) -> list[Obj]:
    return [p for p in pods_behind(evidence, service) if is_ready(p)]


def servers_of(evidence: Evidence, service: Obj) -> list[Obj]:
    """Return the workloads, or pods without one, that a Service selects."""
    return selected_workloads(
        evidence, service["metadata"].get("namespace", ""), of_labels(service["spec"].get("selector"))
    )


def declared_ports(spec: Obj) -> list[ContainerPort]:
    """Return the ports of all containers of a pod that run on, which includes sidecars among its init containers."""
    sidecars = [c for c in spec.get("initContainers") or () if c.get("restartPolicy") == "Always"]
    return [
        ContainerPort(
            int(p["containerPort"]), str(p.get("name") or ""), str(p.get("protocol") or "TCP"), str(c.get("name"))
        )
        for c in (*sidecars, *(spec.get("containers") or ()))
        for p in c.get("ports") or ()
    ]


def specs_behind(evidence: Evidence, service: Obj) -> list[Obj]:
    """Return the specs of the pods behind a Service: of the pods themselves, which may have injected sidecars, or of the templates."""
    return [p["spec"] for p in pods_behind(evidence, service)] or [pod_spec(w) for w in servers_of(evidence, service)]


def signs_of(evidence: Evidence, service: Obj, port: int) -> Iterator[str]:
    """Say what shows that the pods listen on a port that they do not declare: a probe, a setting, or a line of the log."""
    number = re.compile(rf"(?<![\d.]){port}(?![\d.]*\d)")
    for pod in pods_behind(evidence, service)[:3]:
        for container in pod["spec"].get("containers") or ():
            probe = container.get("readinessProbe") or container.get("livenessProbe") or {}
            probed = next((probe[k].get("port") for k in ("httpGet", "tcpSocket", "grpc") if probe.get(k)), None)
            if probed == port and is_ready(pod):
                yield f"the probe of {container['name']} succeeds on {port}"
            if any(number.search(line) for line in evidence.log(pod, container["name"])):
                yield f"the log of {container['name']} mentions {port}"
    for server in servers_of(evidence, service):
        for setting in settings_of(evidence, server):
            if number.search(setting.value):
                yield f"{setting.holder} {setting.place} mentions {port}"
