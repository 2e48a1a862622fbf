"""Host names and ports in texts: URLs, DSNs of the usual drivers, lists of servers, and pairs of settings for host and port."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from quorate.diagnose.connections.settings import Setting
from quorate.kube.lazy_regex import lazy_regex
from quorate.software.configuration import one_of
from quorate.software.entry import Catalogue, per_catalogue
from quorate.software.servers import client_programs, usual_ports

NO_HOSTS = frozenset(
    {
        "s3",
        "s3a",
        "s3n",
        "gs",
        "gcs",
        "az",
        "azblob",
        "abfs",
        "abfss",
        "wasb",
        "wasbs",
        "oss",
        "cos",
        "swift",
        "file",
        "arn",
    }
)
"""Schemes after which a bucket or file stands, not a host."""


@dataclass(frozen=True, slots=True)
class Address:
    """A host and port as written. `port` None: not known; `implied`: the usual port of the URL's scheme. `sure`: it is an address
    for certain, not only a word where one may stand. `port_setting`: the setting of the port, if it is another one."""

    host: str
    port: int | None
    setting: Setting
    sure: bool = True
    implied: bool = False
    port_setting: Setting | None = None


_NAME = r"[a-z0-9_](?:[a-z0-9_.-]*[a-z0-9_])?\.?"
_URL = lazy_regex(r"\b(?P<scheme>[a-z][a-z0-9+.-]*)://(?:[^\s/@\"']*@)?(?P<hosts>[^\s/?#\"'<>;|\\(){}$]+)", re.I)
_DSN = lazy_regex(rf"(?:\b(?:tcp|udp)\(|@(?:tcp:)?(?://)?)(?P<host>{_NAME}):(?P<port>\d{{2,5}})", re.I)
_PAIRS = lazy_regex(
    rf"\b(?:host|server|data source|addr|address)\s*=\s*(?:tcp:)?(?P<host>{_NAME})(?:[,:](?P<port>\d{{2,5}}))?", re.I
)
_PORT_OF_PAIRS = lazy_regex(r"\bport\s*=\s*(\d{2,5})", re.I)
_HOST_PORT = lazy_regex(rf"(?<![\w.@/:$-])(?P<host>{_NAME}):(?P<port>\d{{3,5}}|80|53|25)(?![\w.:])", re.I)
_CLIENTS = (
    lazy_regex(
        rf"\b(?:nc|ncat|netcat|telnet)(?: +-[a-z]+(?: ?\d+)?)* +(?P<host>(?=[a-z]){_NAME}) +(?P<port>\d{{2,5}})\b"
    ),
    lazy_regex(rf"/dev/tcp/(?P<host>{_NAME})/(?P<port>\d{{2,5}})\b"),
)
"""Programs with which scripts wait for any server."""
_HOST_OPTION = (
    rf"[^;|&\n]*? (?:-h ?|--host[= ])(?P<host>(?=[a-z]){_NAME})(?![\w$-])"
    r"(?:[^;|&\n]*? (?:-[pP] |--port[= ])(?P<port>\d{2,5})\b)?"
)
"""What follows the name of a database's client."""
_FULL_NAMES = lazy_regex(r"(?:(?:[a-z0-9][a-z0-9-]*\.){2,3}svc(?:\.cluster\.local)?(?:[, ]+|$))+")
"""Names of Services and their pods, which are nothing else whatever their setting is called."""
_VARIABLE = lazy_regex(r"set\s+\$")
"""nginx: the port may follow where the variable is used."""
_SERVER = lazy_regex(rf"^{_NAME}$", re.I)

LONGEST = 4000
"""Characters of a value that are searched: longer ones are files or data in a variable."""

HOST_WORDS = frozenset(
    {
        "host",
        "hosts",
        "hostname",
        "addr",
        "address",
        "addresses",
        "server",
        "servers",
        "endpoint",
        "endpoints",
        "broker",
        "brokers",
        "url",
        "uri",
        "upstream",
        "backend",
        "node",
        "nodes",
        "seeds",
        "peers",
        "master",
        "service",
    }
)
"""The last word of a setting whose value names a server."""
ADDRESS_WORDS = HOST_WORDS | {"dsn", "connection", "conn"}
"""Words of variables and keys of Secrets with an address."""
NO_ADDRESS = frozenset({"image", "bind", "listen", "tag", "version", "time", "schedule", "advertised"})
"""Words of settings whose value is none although it looks like one, or is the own one."""


@per_catalogue
def _joined(entries: Catalogue) -> re.Pattern[str]:
    """Return a pattern for keys without a mark between their words: PGHOST, dbport."""
    servers = one_of(name for entry in entries.values() for name in (*entry.server.names, *entry.server.abbreviations))
    return re.compile(rf"\b(db|smtp|{servers})(host|port)$", re.I)


def words_of(key: str) -> tuple[str, ...]:
    """Return the words of a key: ("cache", "host") for CACHE_HOST, cacheHost and cache.host."""
    parts = re.sub(r"([a-z0-9])([A-Z])", r"\1_\2", _joined().sub(r"\1_\2", key))
    return tuple(w for w in re.split(r"[^A-Za-z0-9]+", parts.lower()) if w)


def addresses_in(settings: Sequence[Setting]) -> Iterator[Address]:
    """Yield the addresses of other servers in settings."""
    keys = [words_of(s.key) for s in settings]
    hosts: dict[tuple[str, ...], list[Setting]] = {}
    ports: dict[tuple[str, ...], list[Setting]] = {}
    for setting, words in zip(settings, keys, strict=True):
        if setting.value.isdecimal() and (stem := _stem_of_port(words)) is not None:
            ports.setdefault(_group(setting, stem), []).append(setting)
        elif words and words[-1] in HOST_WORDS:
            hosts.setdefault(_group(setting, words[:-1]), []).append(setting)
    port_of = {id(h): p for group, found in hosts.items() for h, p in _paired(found, ports.get(group, []))}
    for setting, words in zip(settings, keys, strict=True):
        if not NO_ADDRESS & {*words}:
            yield from _of(setting, words, port_of.get(id(setting)))


def _stem_of_port(words: tuple[str, ...]) -> tuple[str, ...] | None:
    """Return whose port a key is: ("db",) for DB_PORT, DB_PORT_NUMBER and db.port_value; None if it is no port."""
    words = words[:-1] if words[-1:] in (("number",), ("value",), ("num",)) else words
    return words[:-1] if words[-1:] == ("port",) else None


def _group(setting: Setting, stem: tuple[str, ...]) -> tuple[str, ...]:
    """Return what a host and its port have in common. A plain PORT is the program's own, unless it stands in a file beside a host."""
    is_file = setting.holder.startswith("ConfigMap/") and setting.place != setting.key
    if not stem and setting.place.startswith("the argument"):
        return "", "the arguments"
    return stem or (("", setting.holder, setting.place) if is_file else ("", setting.key))


def _paired(hosts: Sequence[Setting], ports: Sequence[Setting]) -> Iterator[tuple[Setting, Setting]]:
    """Yield each host with its port. The entries of a list have the same keys: only their order tells what belongs together."""
    if len(ports) > 1 and len({(s.holder, s.place) for s in ports}) == 1:
        own = [h for h in hosts if (h.holder, h.place) == (ports[0].holder, ports[0].place)]
        yield from zip(own, ports, strict=True) if len(own) == len(ports) else ()
    elif ports:
        # Of variables with the same name the last one counts.
        yield from ((host, ports[-1]) for host in hosts)


def _of(setting: Setting, words: tuple[str, ...], port: Setting | None) -> Iterator[Address]:
    text = setting.value[:LONGEST].replace("dns:///", "grpc://")
    found = False
    for pattern in (*_CLIENTS, re.compile(rf"\b{client_programs()}\b{_HOST_OPTION}")) if " " in text else ():
        for match in pattern.finditer(text):
            yield Address(match["host"].lower(), int(match["port"]) if match["port"] else None, setting)
    for url in _URL.finditer(text):
        scheme = url["scheme"].lower().split("+")[0]
        if scheme in NO_HOSTS:
            found = True
            continue
        for part in url["hosts"].split(","):
            host, _, number = part.rpartition(":") if re.search(r":\d+$", part) else (part, "", "")
            if _SERVER.match(host):
                found = True
                is_part = "+srv" in url["scheme"] or _VARIABLE.match(text)
                default = None if is_part else usual_ports().get(scheme)
                yield Address(host.lower(), int(number) if number else default, setting, implied=not number)
    if found:
        return
    for pattern in (_DSN, _PAIRS, _HOST_PORT):
        for match in pattern.finditer(text):
            number = match["port"] or (m[1] if pattern is _PAIRS and (m := _PORT_OF_PAIRS.search(text)) else None)
            if not match["host"].isdecimal():
                found = True
                yield Address(match["host"].lower(), int(number) if number else None, setting)
        if found:
            return
    yield from _bare_names(setting, text, words, port)


def _bare_names(setting: Setting, text: str, words: tuple[str, ...], port: Setting | None) -> Iterator[Address]:
    """Yield the hosts of a setting that has nothing but names."""
    if _FULL_NAMES.fullmatch(text) and not {"domain", "suffix", "search"} & {*words}:
        yield from (
            Address(part.lower(), int(port.value) if port else None, setting, port_setting=port)
            for part in re.split(r"[,\s]+", text)
        )
    elif words and words[-1] in HOST_WORDS:
        for part in re.split(r"[,\s]+", text):
            if _SERVER.match(part) and not part.isdecimal() and part.lower() not in ("true", "false", "none", "null"):
                yield Address(part.lower(), int(port.value) if port else None, setting, sure=False, port_setting=port)
