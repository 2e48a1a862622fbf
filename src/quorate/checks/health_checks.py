"""A readiness probe for a server that has none."""

import re
from collections.abc import Sequence

from quorate.drills.member_sets import main_container
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.application import Application
from quorate.model.fix import Patch, edit_container
from quorate.model.workload import Workload
from quorate.software.configuration import image_name

MONGO = "h = db.hello(); quit(h.isWritablePrimary || h.secondary ? 0 : 1)"


OLD_MONGO = "h = db.isMaster(); quit(h.ismaster || h.secondary ? 0 : 1)"


SLOW = {"periodSeconds": 10, "timeoutSeconds": 10}
"""For commands that start an interpreter or another virtual machine: the default timeout of 1 s would always fail them."""


PROBES: tuple[tuple[str, Obj], ...] = (
    ("postgres", {"exec": {"command": ["pg_isready", "-U", "postgres"]}}),
    ("patroni", {"httpGet": {"path": "/readiness", "port": 8008}}),
    ("spilo", {"httpGet": {"path": "/readiness", "port": 8008}}),
    ("cassandra", {"tcpSocket": {"port": 9042}}),
    ("kafka", {"tcpSocket": {"port": 9092}}),
    ("mysql", {"exec": {"command": ["mysqladmin", "ping", "-h", "127.0.0.1"]}}),
    ("mongo", {"exec": {"command": ["mongosh", "--quiet", "--eval", MONGO]}, **SLOW}),
    ("rabbitmq", {"tcpSocket": {"port": 5672}}),
    ("elasticsearch", {"tcpSocket": {"port": 9200}}),
    # redis-cli ends with 0 also while Redis still loads its data. With a password it says NOAUTH.
    ("redis", {"exec": {"command": ["sh", "-c", "redis-cli ping | grep -qE 'PONG|NOAUTH'"]}}),
)
"""(part of the image name, health check of that server). None needs a password, TLS or a tool that the image may lack."""


GROUP_PROBES: tuple[tuple[str, int, Obj], ...] = (
    ("zookeeper", 2181, {"exec": {"command": ["sh", "-c", "echo srvr | nc -w 2 127.0.0.1 2181 | grep -q Mode"]}}),
    ("etcd", 2379, {"httpGet": {"path": "/readyz", "port": 2379}}),
)
"""(part of the image name, port, a check that passes only in a group that accepts writes). Under OrderedReady the second pod waits
until the first is ready: there such a check would keep the group from ever starting, and a connection to the port has to do."""


TLS = r"--cert-file|^ETCD_CERT_FILE=|client-urls[= \"]+https:|CLIENT_URLS=https:"
"""Settings of servers that answer no plain request at the port for clients."""


FIRST_READYZ = (3, 5, 11)
"""The version of etcd from which on it has /readyz. Older ones have /health."""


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
    main, uses_tls = main_container(workload.obj), bool(application.recognised.found(TLS))
    health_check = _health_check(main, workload.ordered, uses_tls) or _service_port(workload)
    if health_check is None:
        return None
    probe = {**health_check, "periodSeconds": health_check.get("periodSeconds", 5)}
    return edit_container(workload.obj, main["name"], {"readinessProbe": probe})


def _service_port(workload: Workload) -> Obj | None:
    """A connection to the port to which one of its Services sends its clients."""
    port = next((port for service in workload.services for port in service["spec"].get("ports") or ()), None)
    return port and {"tcpSocket": {"port": port.get("targetPort") or port["port"]}}


def _health_check(container: Obj, ordered: bool, uses_tls: bool) -> Obj | None:
    """The health check of the server if it is known, else a connection to its port for clients, or to its first one."""
    image, ports = container.get("image", "").lower(), container.get("ports") or ()
    for name, port, health_check in GROUP_PROBES:
        if name in image:
            only_connect = ordered or (uses_tls and not _has_metrics(ports))
            return {"tcpSocket": {"port": port}} if only_connect else _as_served(health_check, image, ports)
    if "sentinel" in image or "sentinel" in container.get("name", ""):
        return {"tcpSocket": {"port": ports[0]["containerPort"] if ports else 26379}}
    if re.search(r"mongo[^/:]*:[1-4]\.", image):  # mongosh came with version 5
        return {"exec": {"command": ["mongo", "--quiet", "--eval", OLD_MONGO]}, **SLOW}
    numbers = {p["containerPort"] for p in ports}
    for name, health_check in PROBES:
        if name in image and (not numbers or health_check.get("tcpSocket", {}).get("port", 0) in {0, *numbers}):
            return health_check
    if ports:
        for_clients = {check["tcpSocket"]["port"] for _, check in PROBES if "tcpSocket" in check}
        port = next((p for p in ports if p["containerPort"] in for_clients), ports[0])
        return {"tcpSocket": {"port": port.get("name") or port["containerPort"]}}
    return None


def _as_served(health_check: Obj, image: str, ports: Sequence[Obj]) -> Obj:
    """Return a request to etcd with the path that its version has, at the port for metrics if there is one: it needs no TLS."""
    if "httpGet" not in health_check:
        return health_check
    version = re.search(r":v?(\d+)\.(\d+)\.(\d+)", image)
    path = "/health" if version and tuple(map(int, version.groups())) < FIRST_READYZ else "/readyz"
    port = "metrics" if _has_metrics(ports) else health_check["httpGet"]["port"]
    return {"httpGet": {"path": path, "port": port}}


def _has_metrics(ports: Sequence[Obj]) -> bool:
    return "metrics" in [p.get("name") for p in ports]
