"""The settings of a workload, and the addresses in them."""

import json
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from itertools import pairwise

from quorate.kube import Obj
from quorate.kube.objects import (
    all_containers_in,
    command_words,
    containers_in,
    field_at,
    label_of,
    namespace_of,
    spec_of,
    status_of,
)
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence, remembered
from quorate.software.configuration import one_of
from quorate.software.entry import Catalogue, per_catalogue
from quorate.software.servers import client_programs, usual_ports

# The settings of a workload: its variables, arguments, and the ConfigMaps that its containers use or mount.

MAX_LENGTH = 100_000
"""Longer files, such as bundled pages, are not searched."""


@dataclass(frozen=True, slots=True)
class Setting:
    """A value that a container is given.

    key     the variable, flag or path in a file: "CACHE_HOST", "cache-host", "spring.redis.host"; "" for a line without one
    holder  the object in which it is written: "Deployment/web", "ConfigMap/routes"
    place   where in it: "env CACHE_HOST", "site.conf"
    container  whose variable it is; "" for other settings
    logged     it is not written anywhere that was read: only the log shows it
    line       its number in a file: entries of a list may be equal in all else
    """

    key: str
    value: str
    holder: str
    place: str
    container: str = ""
    logged: bool = False
    line: int = 0

    @property
    def is_secret(self) -> bool:
        return self.holder.startswith("Secret/")

    @property
    def where(self) -> str:
        """For sentences: "env CACHE_HOST of Deployment/web"."""
        return f"{'key ' if self.is_secret else ''}{self.place} of {self.holder}"


@remembered
def settings_of(evidence: Evidence, workload: Obj) -> tuple[Setting, ...]:
    """Return the settings of all containers of a workload or pod."""
    return tuple(dict.fromkeys(_settings(evidence, workload, secrets=False)))


def settings_with_secrets(evidence: Evidence, workload: Obj) -> tuple[Setting, ...]:
    """Return its settings with those from Secrets whose values were read. These values must never get into a finding."""
    if not evidence.secret_values:
        return settings_of(evidence, workload)
    return tuple(dict.fromkeys(_settings(evidence, workload, secrets=True)))


_QUOTED = lazy_regex(r"""(["'`])([^"'`]{1,200})\1""")
_NAMED = lazy_regex(r"[A-Z][A-Z0-9]*_[A-Z0-9_]+|[a-z][\w-]*(?:\.[\w-]+)+")
"""Forms of keys that are hardly a word of a sentence: CACHE_TTL, cache.ttl."""


def setting_in(settings: Iterable[Setting], text: str) -> Setting | None:
    """Return the setting that a message is about: it has its key, or its value in quotes. A variable comes before a line of a file."""
    values = {m[2].strip() for m in _QUOTED.finditer(text)}
    found = [s for s in settings if s.key]
    named = [
        s for s in found if _NAMED.fullmatch(s.key) and re.search(rf"(?<![\w.-]){re.escape(s.key)}(?![\w-])", text)
    ]
    return next((s for s in (*named, *(f for f in found if f.value in values))), None)


def pod_spec(workload: Obj) -> Obj:
    """Return the spec of its pods: that of the template, or of the pod itself."""
    spec: Obj = spec_of(workload)
    if workload["kind"] == "CronJob":
        spec = spec_of(spec.get("jobTemplate") or {})
    return spec if workload["kind"] == "Pod" else spec_of(spec.get("template") or {})


def containers_at_work(pod: Obj) -> list[Obj]:
    """Return the containers of a pod whose logs tell of the present: all but the init containers that have succeeded."""
    statuses = status_of(pod).get("initContainerStatuses") or ()
    unfinished = {s["name"] for s in statuses if field_at(s, "state", "terminated").get("exitCode") != 0}
    init = [c for c in pod["spec"].get("initContainers") or () if c["name"] in unfinished]
    return [*containers_in(pod["spec"]), *init]


def _settings(evidence: Evidence, workload: Obj, *, secrets: bool) -> Iterator[Setting]:
    spec, holder, namespace = pod_spec(workload), label_of(workload), namespace_of(workload)

    def data(of_config_map: Obj | None, of_secret: Obj | None) -> Iterator[tuple[str, str, str]]:
        """Yield holder, key and value of what one of two references names."""
        ref = of_config_map or of_secret or {}
        name, keys = str(ref.get("name") or ref.get("secretName")), {i.get("key") for i in ref.get("items") or (ref,)}
        if of_config_map:
            kind, values = "ConfigMap", field_at(evidence.get("configmaps", namespace, name), "data")
        else:
            kind, values = "Secret", evidence.secret_values.of(namespace, name) if secrets else {}
        yield from ((f"{kind}/{name}", k, str(v)) for k, v in values.items() if keys & {k, None})

    for container in all_containers_in(spec):
        values: dict[str, str] = {}
        for variable in _variables(container, holder, data, values):
            # A value from a Secret is not put into other settings, which may be shown.
            values |= {} if variable.is_secret else {variable.key: variable.value}
            yield variable
        yield from _arguments([_expand(str(w), values) for w in command_words(container)], holder)
    for volume in spec.get("volumes") or ():
        for source in (volume, *(field_at(volume, "projected").get("sources") or ())):
            for owner, name, text in data(source.get("configMap"), source.get("secret")):
                yield from _lines(text, owner, name)


Data = Callable[[Obj | None, Obj | None], Iterator[tuple[str, str, str]]]


def _variables(container: Obj, holder: str, data: Data, earlier: Mapping[str, str]) -> Iterator[Setting]:
    for source in container.get("envFrom") or ():
        for owner, name, text in data(source.get("configMapRef"), source.get("secretRef")):
            yield Setting(f"{source.get('prefix') or ''}{name}", text, owner, name)
    for variable in container.get("env") or ():
        key, source = variable["name"], variable.get("valueFrom")
        for owner, name, text in data(source.get("configMapKeyRef"), source.get("secretKeyRef")) if source else ():
            yield Setting(key, text, owner, name)
        if variable.get("value"):
            yield Setting(key, _expand(str(variable["value"]), earlier), holder, f"env {key}", container["name"])


def _arguments(words: list[str], holder: str) -> Iterator[Setting]:
    for word, following in pairwise([*words, ""]):
        flag, equals, value = word.partition("=")
        if flag.startswith("-"):
            value = value if equals else "" if following.startswith("-") else following
            yield Setting(flag.lstrip("-"), value, holder, f"the argument {flag}")
        else:
            yield from _lines(word, holder, "its command")


_REFERENCE = lazy_regex(r"\$\((\w[\w.-]*)\)")


def _expand(text: str, values: Mapping[str, str]) -> str:
    """Replace $(NAME) as the kubelet does: a name that is not set stays."""
    return _REFERENCE.sub(lambda m: values.get(m[1], m[0]), text) if "$(" in text else text


_PAIR = lazy_regex(r"""^(\s*(?:-\s+)?)(?:export\s+|set\s+)?["']?([\w.$/-]+)["']?\s*[:=]\s*(.*?)\s*,?\s*$""")
_SECTION = lazy_regex(r"^\s*\[([\w.\s-]+)\]\s*$")
_COMMENT = lazy_regex(r"^\s*(#|//|;|--\s).*$|\s#\s.*$")


def _lines(text: str, holder: str, place: str) -> Iterator[Setting]:
    """Read properties, INI, YAML and formatted JSON alike: a key within others, or a section, has their path."""
    if len(text) > MAX_LENGTH:
        return
    parents: list[tuple[int, str]] = []
    for number, raw in enumerate(_unfolded(text).splitlines()):
        line = _COMMENT.sub("", raw)
        if not line.strip():
            continue
        if section := _SECTION.match(line):
            parents = [(-1, section[1].strip())]
            continue
        pair = _PAIR.match(line)
        if pair is None or pair[3].startswith("//"):  # a URL is no key with a value
            yield Setting("", line.strip(), holder, place)
            continue
        indent = len(pair[1])
        while parents and parents[-1][0] >= indent:
            parents.pop()
        path = ".".join([*(p for _, p in parents), pair[2]])
        value = pair[3].strip("\"'")
        if value in ("", "{", "[", "|", ">", "|-", ">-"):
            parents.append((indent, pair[2]))
        else:
            yield Setting(path, value, holder, place, line=number)


_FLOW = lazy_regex(r"""^([ \t]*)(- )?(["']?[\w.-]+["']?: *)?\{([^{}\n]*:[^{}\n]*)\},?[ \t]*$""", re.M)


def _unfolded(text: str) -> str:
    """Return the text with a line for each key where YAML or JSON has several on one: {host: db, port: 5432}."""
    if text.startswith(("{", "[")) and "\n" not in text.strip():
        with suppress(ValueError, RecursionError):
            return json.dumps(json.loads(text), indent=1)

    def lines(found: re.Match[str]) -> str:
        indent = found[1] + ("  " if found[2] else "")
        pairs = re.split(r""",\s*(?=["']?[\w.-]+["']?: )""", found[4])
        return "\n".join(
            [f"{indent}{found[3] or ''}", *(f"{indent}{' ' if found[3] else ''}{p.strip()}" for p in pairs)]
        )

    return _FLOW.sub(lines, text) if "{" in text else text


# Host names and ports in texts: URLs, DSNs of the usual drivers, lists of servers, and pairs of settings for host and port.

NO_HOSTS = lazy_regex(r"s3[an]?|gc?s|az|azblob|abfss?|wasbs?|oss|cos|swift|file|arn")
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
    scheme: str = ""


_NAME = r"[a-z0-9_](?:[a-z0-9_.-]*[a-z0-9_])?\.?"
_URL = lazy_regex(r"\b(?P<scheme>[a-z][a-z0-9+.-]*)://(?:[^\s/@\"']*@)?(?P<hosts>[^\s/?#\"'<>;|\\(){}$]+)", re.I)
_DSN = lazy_regex(rf"(?:\b(?:tcp|udp)\(|@(?:tcp:)?(?://)?)(?P<host>{_NAME}):(?P<port>\d{{2,5}})", re.I)
_PAIRS = lazy_regex(
    rf"(?<!auth-)\b(?:host|server|data source|addr|address)\s*=\s*(?:tcp:)?(?P<host>{_NAME})(?:[,:](?P<port>\d{{2,5}}))?",
    re.I,
)
_PORT_OF_PAIRS = lazy_regex(r"\bport\s*=\s*(\d{2,5})", re.I)
_HOST_PORT = lazy_regex(rf"(?<![\w.@/:$-])(?P<host>{_NAME}):(?P<port>\d{{3,5}}|80|53|25)(?![\w.:])", re.I)
_CLIENTS = (
    lazy_regex(
        rf"\b(?:nc|ncat|netcat|telnet)(?: +-[a-z]+(?: ?\d+)?)* +(?P<host>(?=[a-z]){_NAME}) +(?P<port>\d{{2,5}})\b"
    ),
    lazy_regex(rf"^(?:replica|slave)of (?P<host>(?=[a-z]){_NAME}) (?P<port>\d{{2,5}})$"),
    lazy_regex(rf"/dev/tcp/(?P<host>{_NAME})/(?P<port>\d{{2,5}})\b"),
)
"""Programs with which scripts wait for any server, and the line that names the primary of a replica."""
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
    {"hostname", "addr", "address", "addresses", "url", "uri", "upstream", "backend", "seeds", "peers", "master"}
    | {word + s for word in ("host", "server", "endpoint", "broker", "node") for s in ("", "s")}
    | {"service"}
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
    is_file = setting.holder.startswith(("ConfigMap/", "Secret/")) and setting.place != setting.key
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
        if NO_HOSTS.fullmatch(scheme):
            found = True
            continue
        for part in url["hosts"].split(","):
            host, _, number = part.rpartition(":") if re.search(r":\d+$", part) else (part, "", "")
            if _SERVER.match(host):
                found = True
                is_part = "+srv" in url["scheme"] or _VARIABLE.match(text)
                default = None if is_part else usual_ports().get(scheme)
                yield Address(
                    host.lower(), int(number) if number else default, setting, implied=not number, scheme=scheme
                )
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
