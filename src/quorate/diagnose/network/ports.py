"""The ports of Services and of containers."""

import re
from collections.abc import Iterable
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.objects import containers_in
from quorate.kube.pod import sidecars_of
from quorate.kube.regexes import lazy_regex

SIDE_PORTS = lazy_regex(r"metric|prom|exporter|admin|debug|health|probe|monitor|telemetry|status|pprof|jmx", re.I)
"""Names of ports that are not what a server is for."""


@dataclass(frozen=True, slots=True)
class ContainerPort:
    number: int
    name: str
    protocol: str
    container: str


def cluster_ips(service: Obj) -> list[str]:
    spec = service["spec"]
    return [ip for ip in spec.get("clusterIPs") or [spec.get("clusterIP")] if ip and ip != "None"]


def is_headless(service: Obj) -> bool:
    return bool(service["spec"].get("clusterIP") == "None")


def declared_ports(spec: Obj) -> list[ContainerPort]:
    """Return the ports of all containers of a pod that run on, which includes sidecars among its init containers."""
    sidecars = sidecars_of(spec)
    return [
        ContainerPort(
            int(p["containerPort"]), str(p.get("name") or ""), str(p.get("protocol") or "TCP"), str(c.get("name"))
        )
        for c in (*sidecars, *containers_in(spec))
        for p in c.get("ports") or ()
    ]


@dataclass(frozen=True, slots=True)
class ServicePort:
    """A port of a Service: its place in the list, and the port of the pods that it leads to, by number or name."""

    index: int
    number: int
    name: str
    protocol: str
    target: int | str

    @property
    def path(self) -> str:
        return f"/spec/ports/{self.index}"

    def number_at(self, pod: Obj) -> int | None:
        """Return the port of this pod that it leads to; None if the pod has none of that name."""
        named = (p.number for p in declared_ports(pod["spec"]) if p.name == self.target)
        return self.target if isinstance(self.target, int) else next(named, None)


def ports_of(service: Obj) -> list[ServicePort]:
    return [
        ServicePort(
            i,
            int(p["port"]),
            str(p.get("name") or ""),
            str(p.get("protocol") or "TCP"),
            p.get("targetPort") or int(p["port"]),
        )
        for i, p in enumerate(service["spec"].get("ports") or ())
    ]


def port_names(ports: Iterable[ContainerPort]) -> str:
    """Return "8080 (http) and 9090 (metrics)"."""
    texts = dict.fromkeys(f"{p.number}{f' ({p.name})' if p.name else ''}" for p in ports)
    return " and ".join(texts)
