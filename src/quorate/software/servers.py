"""Ask the catalogue about servers where there is no whole workload to recognise: by an image, a name, a port or a program.

Facts that all variants of a product share stand once, in the entry that has the product's `server.names`.
"""

from collections.abc import Callable, Iterable, Mapping

from quorate.kube import Obj
from quorate.software.configuration import image_name, names_server, one_of
from quorate.software.entry import Catalogue, Software, catalogue, per_catalogue

WEB = {"http": 80, "ws": 80, "https": 443, "wss": 443}
"""Any software listens on their ports."""
WITHOUT_DATA = {**WEB, "smtp": 25}


@per_catalogue
def usual_ports(entries: Catalogue) -> Mapping[str, int]:
    """Return the usual port by the name of a server, or by the scheme of a URL."""
    ports = dict(WITHOUT_DATA)
    for server in (entry.server for entry in entries.values()):
        ports |= dict.fromkeys(server.names if server.port else (), server.port) | server.schemes
    return ports


@per_catalogue
def by_name(entries: Catalogue) -> Mapping[str, Software]:
    """Return the entries by the names of their servers, and by the schemes of their URLs."""
    return {name: entry for entry in entries.values() for name in (*entry.server.names, *entry.server.schemes)}


@per_catalogue
def client_programs(entries: Catalogue) -> str:
    """Return a pattern for the names of all programs that connect to a server."""
    return one_of(p for entry in entries.values() for p in (*entry.clients.programs, *entry.clients.dump_programs))


@per_catalogue
def watcher_names(entries: Catalogue) -> tuple[str, ...]:
    """Return the names of the processes that watch a server and decide on its failovers, such as "sentinel"."""
    return tuple(
        name for e in entries.values() if e.failover.watchers for name in entries[e.failover.watchers].server.names
    )


def at_port(port: object, unless_speaks: str = "") -> list[str]:
    """Return the names and schemes of the servers whose usual port this is, but for those that also speak "http" or "udp" there."""
    names = (name for name, usual in usual_ports().items() if usual == port)
    return [name for name in names if name not in by_name() or unless_speaks not in by_name()[name].server.speaks]


def images_where(holds: Callable[[Software], object]) -> tuple[str, ...]:
    """Return the names of the images of all software for which this holds."""
    return tuple(name for entry in catalogue().values() if holds(entry) for name in entry.images)


def entries_of(container: Obj) -> list[Software]:
    """Return the entries that the image of a container names, whatever its configuration is."""
    image = image_name(container)
    return [entry for entry in catalogue().values() if any(names_server(image, name) for name in entry.images)]


def has_data(container: Obj) -> bool:
    """Whether a container runs a server that keeps data, such as a database, broker or cache."""
    return runs_one_of(container, usual_ports().keys() - WITHOUT_DATA.keys())


def runs_one_of(container: Obj, servers: Iterable[str]) -> bool:
    """Whether a container runs one of these servers: by its image, or by a usual port where the image has a name of its own."""
    image, usual = image_name(container), usual_ports()
    declared = {port.get("containerPort") for port in container.get("ports") or ()}
    return any(names_server(image, name) or usual.get(name, 0) in declared for name in servers)


def is_named_after(name: str, servers: Iterable[str]) -> bool:
    """Whether an object has the name of one of these servers, as where only its name was seen: "shop-postgresql-0"."""
    return any(server in name for server in servers)
