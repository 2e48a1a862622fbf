"""A readiness probe for a server that has none."""

import re

from quorate.drills.member_sets import main_container
from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex
from quorate.model.application import Application
from quorate.model.fix import Patch, edit_container
from quorate.model.workload import Workload
from quorate.software.configuration import image_name
from quorate.software.entry import Readiness, catalogue
from quorate.software.recognition import Recognised
from quorate.software.servers import by_name, watcher_names

WATCHER = lazy_regex(r"exporter|metrics|fluent|filebeat|promtail|reloader")
"""In the name or the image of a sidecar that answers whether the server does or not."""


def probed_containers(workload: Obj) -> list[Obj]:
    """Return the containers whose readiness probe may tell whether the server serves."""
    main = main_container(workload)
    containers = (c for c in workload["spec"]["template"]["spec"]["containers"] if c.get("readinessProbe"))
    return [c for c in containers if c is main or not _probes_only_itself(c, main)]


def _probes_only_itself(sidecar: Obj, main: Obj) -> bool:
    """A command may ask the server, and so does a request to a port that is not the sidecar's."""
    probe = sidecar["readinessProbe"]
    request = probe.get("httpGet") or probe.get("tcpSocket") or probe.get("grpc")
    if not request or not WATCHER.search(f"{sidecar['name']} {image_name(sidecar)}"):
        return False
    own, of_server = (
        {p.get(key) for p in c.get("ports") or () for key in ("name", "containerPort")} for c in (sidecar, main)
    )
    return request.get("port") in own if own else request.get("port") not in of_server


def add_readiness_probe(workload: Workload, application: Application) -> Patch | None:
    """Return the edit that gives the server a readiness probe; None if only the user knows how to ask it."""
    main = main_container(workload.obj)
    health_check = _health_check(main, workload.ordered, application.recognised) or _service_port(workload)
    if health_check is None:
        return None
    probe = {**health_check, "periodSeconds": health_check.get("periodSeconds", 5)}
    return edit_container(workload.obj, main["name"], {"readinessProbe": probe})


def _service_port(workload: Workload) -> Obj | None:
    """A connection to the port to which one of its Services sends its clients."""
    port = next((port for service in workload.services for port in service["spec"].get("ports") or ()), None)
    return port and {"tcpSocket": {"port": port.get("targetPort") or port["port"]}}


def _health_check(container: Obj, ordered: bool, recognised: Recognised) -> Obj | None:
    """The health check of the server if it is known, else a connection to its port for clients, or to its first one."""
    image, ports = container.get("image", "").lower(), container.get("ports") or ()
    for watcher in (name for name in watcher_names() if name in image or name in container.get("name", "")):
        return {"tcpSocket": {"port": ports[0]["containerPort"] if ports else by_name()[watcher].server.port}}
    known = [one for entry in catalogue().values() for one in entry.health.readiness]
    declared = [port.get(key) for port in ports for key in ("name", "containerPort")]
    fitting = [
        (named.start(), one.probe)
        for one in known
        if (named := re.search(one.image, image, re.IGNORECASE))
        and (_port_of(one) in declared or not (isinstance(_port_of(one), str) or (one.if_declared and ports)))
        and not ((one.needs_group and ordered) or recognised.found(one.unless))
    ]
    if fitting:  # in kafka/zookeeper the last name is the server's
        return max(fitting, key=lambda found: found[0])[1]
    if ports:
        for_clients = [_port_of(one) for one in known if one.if_declared]
        port = next((p for p in ports if p["containerPort"] in for_clients), ports[0])
        return {"tcpSocket": {"port": port.get("name") or port["containerPort"]}}
    return None


def _port_of(readiness: Readiness) -> object:
    """Return the number or name of the port that its probe asks; None for a command."""
    return next((request.get("port") for request in readiness.probe.values() if isinstance(request, dict)), None)
