"""Which server a container runs: by its image, or by the port that it declares where the image has a name of its own."""

from collections.abc import Iterable
from typing import Any

from quorate.diagnose.connections.addresses import DEFAULT_PORTS
from quorate.software.configuration import image_name, names_server

PORTS = {**DEFAULT_PORTS, "rabbitmq": 5672, "mongo": 27017, "kafka": 9092, "elasticsearch": 9200, "cassandra": 9042}

WITHOUT_DATA = ("http", "ws", "https", "wss", "smtp")


def has_data(container: dict[str, Any]) -> bool:
    """Whether a container runs a server that keeps data, such as a database, broker or cache."""
    return runs_one_of(container, PORTS.keys() - set(WITHOUT_DATA))


def runs_one_of(container: dict[str, Any], servers: Iterable[str]) -> bool:
    """Whether a container runs one of these servers, given by the names of their images."""
    names, image = tuple(servers), image_name(container)
    declared = {p.get("containerPort") for p in container.get("ports") or ()}
    return any(names_server(image, n) for n in names) or bool({PORTS.get(n, 0) for n in names} & declared)


def is_named_after(name: str, servers: Iterable[str]) -> bool:
    """Whether an object has the name of one of these servers, as where only its name was seen: "shop-postgresql-0"."""
    return any(server in name for server in servers)
