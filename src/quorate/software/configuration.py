"""The texts that show how a StatefulSet's software is configured: commands, environment, ConfigMaps and Secrets."""

import base64
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from quorate.kube import Obj
from quorate.software.entry import Catalogue, per_catalogue

NO_SERVERS = frozenset(
    {
        "account",
        "adapter",
        "admin",
        "adminer",
        "agent",
        "api",
        "app",
        "backend",
        "backup",
        "box",
        "bridge",
        "browser",
        "busybox",
        "caddy",
        "canary",
        "cli",
        "client",
        "commander",
        "connect",
        "console",
        "consumer",
        "cron",
        "cruise",
        "curator",
        "dashboard",
        "dashboards",
        "dataplane",
        "defrag",
        "envoy",
        "exporter",
        "express",
        "filebeat",
        "finder",
        "fluent",
        "fluentd",
        "frontend",
        "haproxy",
        "httpd",
        "importer",
        "init",
        "insight",
        "istio",
        "job",
        "loader",
        "logrotate",
        "manager",
        "meta",
        "metrics",
        "migrate",
        "migration",
        "migrations",
        "mirror",
        "mirrormaker",
        "nginx",
        "operator",
        "pgadmin",
        "pgbouncer",
        "pixy",
        "plane",
        "plugin",
        "producer",
        "promtail",
        "proxy",
        "pushgateway",
        "readinessprobe",
        "reaper",
        "registry",
        "reloader",
        "renderer",
        "rest",
        "router",
        "seed",
        "service",
        "sidecar",
        "stunnel",
        "sync",
        "template",
        "test",
        "toolbox",
        "tools",
        "toolset",
        "traefik",
        "ui",
        "vector",
        "webui",
        "worker",
        "zabbix",
    }
)
"""Words in the names of images that accompany a server without being one."""

WRAPPER = r"exec|then|do|else|env|nohup|numactl|tini|dumb-init|(?<!\.)(?:ba)?sh|(?:gosu|su-exec|sudo\s+-u|su(?:\s+-)?)\s+\S+|sudo"
BEFORE_COMMAND = (
    rf"(?:^|[;&|(\n]|\s--\s|\b(?:{WRAPPER})(?: +-\S+){{0,5}}\s|\bjava\s[^\n;]*\s)"
    r"[ \t]*[\"']?(?:\w+=\S*[ \t]+){0,9}(?:[\w.*${}\"/-]*/)?"
)
"""What distinguishes a command from the host in "pg_dump -h postgres"."""
START_SCRIPT = r"[\w.-]*entrypoint\b[\w.-]*|(?:start|run)\b[\w.-]*"

SET_NAME = "the name of the StatefulSet"
"""Where the text "StatefulSet fast of redis redis-exporter" stands."""


@dataclass(frozen=True, slots=True)
class Text:
    """A text and where it stands, e.g. "ConfigMap fast". `own`: whether the pod template has or mentions it."""

    where: str
    text: str
    own: bool = True


@dataclass(frozen=True, slots=True)
class Configuration:
    """How the pods of a StatefulSet are configured.

    images     names of the containers' images without registry and tag, e.g. "cp-kafka"; first the server, last those that
               accompany it. An image that names no software has the name of the server that its command starts
    ports      container ports
    texts      commands, environment variables as "NAME=value", the files of ConfigMaps and Secrets, and the name as
               "StatefulSet fast of redis redis-exporter". Lines that are comments are left out
    probe      the readiness probe of the server's container as text; None without one
    pre_stop   the preStop hooks, with the scripts that they call
    image      the server's, with its tag: "etcd:v3.5.1"
    commands   of each container that does not merely accompany the server, with the scripts that they call
    program    by which the first image got its name; "" if that is its own
    ordered    whether each pod waits for the readiness probe of the one before
    """

    images: tuple[str, ...]
    ports: frozenset[int]
    texts: tuple[Text, ...]
    probe: str | None = None
    pre_stop: str = ""
    image: str = ""
    commands: tuple[str, ...] = ()
    program: str = ""
    ordered: bool = False

    def find(self, pattern: str, own: bool = False) -> tuple[re.Match[str], str] | None:
        """Return the first match of the pattern and where it stands. `own`: only in what the pod template has or mentions."""
        compiled = re.compile(pattern, re.IGNORECASE | re.MULTILINE)
        texts = (t for t in self.texts if t.own or not own)
        return next(((m, t.where) for t in texts if (m := compiled.search(t.text))), None)


@lru_cache(maxsize=4096)
def names_server(image: str, name: str) -> bool:
    """Whether an image contains this server: cp-kafka contains kafka, kafka-exporter does not."""
    words, parts = _words(image), _words(name)
    if parts[0] not in words or NO_SERVERS & (set(words) - set(parts)):
        return False
    return any(words[i : i + len(parts)] == parts for i in range(len(words) - len(parts) + 1))


@lru_cache(maxsize=1024)
def _words(image: str) -> tuple[str, ...]:
    """Return ("bitnami", "postgres") for "bitnami-postgres17"."""
    words = image.replace("_", "-").replace(".", "-").split("-")
    return tuple([word if word.isalpha() else re.sub(r"(?<=[a-z]{3})\d+$", "", word) for word in words])


def accompanies(image: str) -> bool:
    """Whether such an image usually runs beside a server without being one, like redis-exporter."""
    return not NO_SERVERS.isdisjoint(_words(image))


def server_first(pod_spec: Obj) -> list[Obj]:
    """Return the containers: first that of the server, last those that accompany it."""
    return sorted(pod_spec.get("containers") or (), key=lambda container: accompanies(_server_of(container, ())[0]))


def image_name(container: Obj) -> str:
    """Return "etcd" for registry.k8s.io/etcd:3.6.6-0, "mssql-server" for mcr.microsoft.com/mssql/server:2022-latest."""
    path = re.split("[:@]", re.sub(r"^[^/]*:\d+/", "", container.get("image") or ""))[0].lower().split("/")
    return "-".join(path[-2:] if path[-1] == "server" else path[-1:])


def configuration_of(stateful_set: Obj, objects: Sequence[Obj] = ()) -> Configuration:
    """Read the configuration of a StatefulSet. `objects`: all objects of the manifests."""
    template = stateful_set["spec"]["template"]
    spec = template.get("spec") or {}
    files = list(_files(stateful_set, objects))
    servers = server_first(spec)
    named = [(container, *_server_of(container, files)) for container in servers]
    containers = [*servers, *(spec.get("initContainers") or ())]
    written = " ".join(image_name(c) if program else image for c, image, program in named)
    name = Text(SET_NAME, f"StatefulSet {stateful_set['metadata'].get('name')} of {written}")
    texts = [*(text for c in containers for text in _container_texts(c)), *files, name]
    probe = next((_probe_text(c, files) for c in servers if c.get("readinessProbe")), None)
    hooks = " ".join(_strings((c.get("lifecycle") or {}).get("preStop")) for c in servers)
    return Configuration(
        tuple(image for _, image, _ in named),
        frozenset(p["containerPort"] for c in servers for p in c.get("ports") or () if "containerPort" in p),
        tuple(texts),
        probe,
        _with_scripts(hooks, files),
        next((str(c.get("image")).partition("@")[0].rpartition("/")[2] for c in servers), ""),
        tuple(script_of(c, files) for c, image, _ in named if not accompanies(image)),
        named[0][2] if named else "",
        probe is not None and stateful_set["spec"].get("podManagementPolicy") != "Parallel",
    )


def has_pattern(text: str, pattern: str) -> bool:
    """Whether a text has a pattern of an entry. One that is not set never matches."""
    return bool(pattern and re.search(pattern, text, re.IGNORECASE | re.MULTILINE))


def one_of(words: Iterable[str]) -> str:
    """Return a pattern for any of these words; without words, one that never matches."""
    return f"(?:{'|'.join(map(re.escape, words)) or '(?!)'})"


@per_catalogue
def _programs(entries: Catalogue) -> tuple[re.Pattern[str], re.Pattern[str], Mapping[str, str]]:
    """Return patterns for a command that dumps a database and for one that starts a server, and the image of each such server."""
    dumps = one_of(program for entry in entries.values() for program in entry.clients.dump_programs)
    images = {program: e.images[0] for e in entries.values() if e.images for program in e.server.programs}
    starts = rf"{BEFORE_COMMAND}(?:({one_of(images)})(?![^\s\"';])|(?:{START_SCRIPT})(?![\w-]))"
    return re.compile(rf"\b{dumps}\b"), re.compile(starts), images


@per_catalogue
def _image_names(entries: Catalogue) -> frozenset[str]:
    return frozenset(name for entry in entries.values() for sign in entry.recognise for name in sign.images)


def _server_of(container: Obj, files: Sequence[Text]) -> tuple[str, str]:
    """Return the name of its image and "", or the name of a server and the program that starts it on an image that names none.

    The name is "dump" if it only dumps the data of another server. Of several programs the last one counts: it stays.
    """
    image, script = image_name(container), script_of(container, files)
    if not script:
        return image, ""
    dump, start, images = _programs()
    started = start.findall(script)
    if not started and dump.search(script):
        return "dump", ""
    program = next(filter(None, reversed(started)), "")
    if not program or any(names_server(image, name) for name in _image_names()):
        return image, ""
    return images[program], program


def script_of(container: Obj, files: Sequence[Text]) -> str:
    """Return its command with the scripts that it calls."""
    return _with_scripts(setting_lines(_command(container)), files)


def _command(container: Obj) -> str:
    return " ".join(str(a) for a in (*(container.get("command") or ()), *(container.get("args") or ())))


def _container_texts(container: Obj) -> Iterator[Text]:
    name = container.get("name", "")
    if command := _command(container):
        written = dict.fromkeys((command, with_values(command, container)))
        yield from (Text(f"the command of container {name}", setting_lines(text)) for text in written)
    if hook := _strings((container.get("lifecycle") or {}).get("postStart")):
        yield Text(f"the postStart hook of container {name}", setting_lines(hook))
    for variable in container.get("env") or ():
        yield Text(f"{variable.get('name')} of container {name}", f"{variable.get('name')}={variable.get('value', '')}")


def with_values(command: str, container: Obj) -> str:
    """Replace $(NAME), ${NAME} and $NAME by the values that stand in the container, except for passwords."""
    values = {v.get("name"): str(v["value"]) for v in container.get("env") or () if v.get("value")}
    return re.sub(
        r"\$(?!.?\w*PASS)(?:\((\w+)\)|\{(\w+)\}|(\w+))", lambda m: values.get(m[m.lastindex or 0], m[0]), command
    )


def setting_lines(text: str) -> str:
    """Return the lines that configure something: each command on one line, and what a script writes as it will stand in the file.

    Comments are left out, such as "# cluster-enabled yes": the sample files of many servers consist of them.
    """
    if "\n" not in text:
        return text
    joined = re.sub(r"\\\n[ \t]*", " ", text)
    written = re.sub(r"""(?m)^[ \t]*echo[ \t]+(?:-\w+[ \t]+)?["']?(?=.*>)""", "", joined)
    return re.sub(r"(?m)^[ \t]*(?:#|;|//).*\n?|<!--(?s:.*?)-->", "", written)


def _probe_text(container: Obj, files: Sequence[Text]) -> str:
    probe = container["readinessProbe"]
    if probe.get("tcpSocket"):
        return f"port {probe['tcpSocket'].get('port')}"
    if probe.get("grpc"):
        return "grpc"
    return _with_scripts(_strings(probe), files)


def _with_scripts(text: str, files: Sequence[Text]) -> str:
    """Add the scripts that the text calls by their file names."""
    called = [f.text for f in files if (name := f.where.partition(": ")[2]) and name in text]
    return "\n".join((text, *called))


def _strings(value: Any) -> str:
    if isinstance(value, dict):
        return " ".join(_strings(v) for v in value.values())
    if isinstance(value, list):
        return " ".join(_strings(v) for v in value)
    return str(value) if value is not None else ""


def _files(stateful_set: Obj, objects: Sequence[Obj]) -> Iterator[Text]:
    """Yield the files of the ConfigMaps and Secrets that the pods use, and of those that no pod template mentions."""
    namespace = stateful_set["metadata"].get("namespace") or "default"
    own = set(referenced_configs(stateful_set["spec"]["template"].get("spec") or {}))
    others = {
        ref
        for o in objects
        if isinstance(template := (o.get("spec") or {}).get("template"), dict)
        for ref in referenced_configs(template.get("spec") or {})
    }
    for obj in objects:
        ref = (obj.get("kind", ""), (obj.get("metadata") or {}).get("name", ""))
        if ref[0] not in ("ConfigMap", "Secret") or (obj["metadata"].get("namespace") or "default") != namespace:
            continue
        if ref in own or ref not in others:
            for key, content in contents_of(obj).items():
                text = setting_lines(content) if "\n" in content else f"{key}={content}"
                yield Text(f"{ref[0]} {ref[1]}: {key}", text, ref in own)


def contents_of(obj: Obj) -> Mapping[str, str]:
    """Return the files of a ConfigMap or Secret as text."""
    out = {k: str(v) for k, v in {**(obj.get("data") or {}), **(obj.get("stringData") or {})}.items()}
    if obj["kind"] == "Secret":
        for key, value in (obj.get("data") or {}).items():
            with suppress(ValueError):
                out[key] = base64.b64decode(str(value)).decode("utf-8", "replace")
    return out


def referenced_configs(pod_spec: Obj) -> Iterator[tuple[str, str]]:
    """Yield (kind, name) of the ConfigMaps and Secrets that a pod template mentions."""
    if isinstance(pod_spec, list):
        for item in pod_spec:
            yield from referenced_configs(item)
        return
    if not isinstance(pod_spec, dict):
        return
    for key, value in pod_spec.items():
        if key in ("configMap", "configMapRef", "configMapKeyRef") and isinstance(value, dict):
            yield "ConfigMap", value.get("name", "")
        elif key in ("secret", "secretRef", "secretKeyRef") and isinstance(value, dict):
            yield "Secret", value.get("name") or value.get("secretName") or ""
        else:
            yield from referenced_configs(value)
