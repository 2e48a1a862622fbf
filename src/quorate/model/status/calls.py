"""Turn the queries of a catalogue entry into requests to one pod."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from msgspec import structs

from quorate.kube import Obj
from quorate.kube.objects import annotations_of, field_at, name_of, namespace_of, status_of
from quorate.kube.pod import sidecars_of
from quorate.model.redaction import is_secret, redact
from quorate.software.configuration import accompanies, image_name, names_server
from quorate.software.entry import Software, catalogue
from quorate.software.queries import Call, Query, Status
from quorate.software.templates import render

TIMED_OUT = "quorate: timed out"
LIMITED = (
    'limited() { { "$@" <&3 3<&- & } 3<&0; _p=$!; _n=0; while kill -0 $_p 2>/dev/null; do '
    f"[ $((_n += 1)) -le $((LIMIT * 20 + 4)) ] || {{ kill -9 $_p; wait $_p; echo '{TIMED_OUT}' >&2; return 1; }}; "
    "sleep 0.0$((_n <= 5 ? 1 : 5)); done; wait $_p; }"
)
"""A process outlives its exec stream, so a client that waits for a frozen server has to be ended in the container.

This is not `timeout`, whose BusyBox version leaves an orphan. A server that is PID 1 inherits orphans: some never reap them, and
some take their end for the crash of a child of their own. So the client is reaped before the message, which kills the shell if the
stream is closed.
"""
FLAG = r"""(?<![\w-])--([\w.-]+)(?:(?:=|[ \t]+(?!-))["']?([^\s"']*))?"""
PROBES = ("startupProbe", "readinessProbe", "livenessProbe")
PATH = r"""(?<![^\s"'=])(?:/[\w.-]+)+\.\w+(?![^\s"';])"""


@dataclass(frozen=True, slots=True)
class Exec:
    """A program to run in a container. `stdin` may be secret."""

    container: str
    command: tuple[str, ...]
    stdin: str = field(default="", repr=False)


@dataclass(frozen=True, slots=True)
class Connect:
    """A connection to a port of the pod, for an HTTP request with `path`, or to `send` a text. See `Call`."""

    container: str
    port: int
    tls: bool = False
    path: str = ""
    send: str = ""
    until: str = ""
    unless: str = ""


Request = Exec | Connect


def status_section(software: Software, entries: Mapping[str, Software] | None = None) -> Status:
    """Return the section `status` of an entry, completed by that which it is `like`. Without `queries` it cannot be asked.

    `like` stays set if it leads in a circle. `entries`: by default the catalogue.
    """
    section, default, seen, entries = software.status, Status(), {software.id}, entries or catalogue()
    while section.like in entries and section.like not in seen:
        seen.add(section.like)
        base = entries[section.like].status
        written = {name: value for name, value in structs.asdict(section).items() if value != getattr(default, name)}
        section = Status(**_merged(structs.asdict(base), written | {"like": base.like}))
    return section


def _merged(base: Any, own: Any) -> Any:
    if isinstance(base, dict) and isinstance(own, dict):
        return base | {key: _merged(base.get(key), value) for key, value in own.items()}
    return own


def pod_variable(pod: Obj) -> dict[str, str]:
    """Return the variable `pod` of templates."""
    return {"name": name_of(pod), "namespace": namespace_of(pod), "ip": status_of(pod).get("podIP") or ""}


def requests_for(
    software: Software, query: Query, pod: Obj, limit: float, variables: Mapping[str, Any] | None = None
) -> Iterator[Request]:
    """Yield the ways of a query that fit the pod, in order. `limit`: seconds for the whole request. Raises TemplateError."""
    section = status_section(software)
    for call in query:
        if (container := container_of(software, pod, call.container)) is None:
            continue
        known = _variables(section, pod, container, limit, variables or {})
        if not call.when or render(call.when, known):
            yield _request(call, container, section.prelude, known)


def rendered_for(software: Software, template: str, pod: Obj, variables: Mapping[str, Any]) -> str:
    """Return the value of a template that has the variables of a Call. Raises TemplateError."""
    section = status_section(software)
    return str(render(template, _variables(section, pod, container_of(software, pod) or {}, section.limit, variables)))


def _variables(section: Status, pod: Obj, container: Obj, limit: float, more: Mapping[str, Any]) -> dict[str, Any]:
    # The client gives up first, so that its own message arrives.
    known = {"pod": pod_variable(pod), "limit": max(1, int(limit) - 1), **_settings(container), **more}
    for name, template in section.variables.items():
        known[name] = render(template, known)
    return known


def _request(call: Call, container: Obj, prelude: str, variables: Mapping[str, Any]) -> Request:
    name = container["name"]
    words = tuple(map(str, render(list(call.run or call.args), variables) or ()))
    if call.run:
        return Exec(name, words)
    if call.script:
        script = "\n".join((f"LIMIT={variables['limit']}", LIMITED, prelude, call.script))
        secret = _password(container, call.stdin_flag)
        return Exec(name, ("sh", "-c", script, "quorate", *words), secret and f"{secret}\n")
    port = str(render(call.port, variables))
    path = str(render(call.path, variables))
    return Connect(name, int(port) if port.isdecimal() else 0, call.tls, path, call.send, call.until, call.unless)


def container_of(software: Software, pod: Obj, pattern: str = "") -> Obj | None:
    """Return the container that is most likely the server's, of those that match. See `Call.container`."""
    containers = [*(pod["spec"].get("containers") or ()), *sidecars_of(pod["spec"])]
    default = annotations_of(pod).get("kubectl.kubernetes.io/default-container")

    def rank(container: Obj) -> tuple[bool, bool, bool]:
        image = image_name(container)
        names = (name for sign in software.recognise for name in sign.images)
        return not any(names_server(image, name) for name in names), accompanies(image), container["name"] != default

    def text(container: Obj) -> str:
        ports = (str(port.get("containerPort")) for port in container.get("ports") or ())
        return " ".join((container["name"], container.get("image") or "", *ports))

    return next((c for c in sorted(containers, key=rank) if re.search(pattern, text(c))), None)


def _arguments(container: Obj) -> list[str]:
    return [*map(str, (*(container.get("command") or ()), *(container.get("args") or ())))]


def _env(container: Obj) -> dict[str, str]:
    return {variable["name"]: str(variable.get("value") or "") for variable in container.get("env") or ()}


def _expanded(text: str, env: Mapping[str, str]) -> str:
    return re.sub(r"\$[({](\w+)[)}]", lambda found: env.get(found[1]) or found[0], text)


def _password(container: Obj, flag: str) -> str:
    """Return the value of a flag; "" if only the running container knows it."""
    words = [_expanded(word, _env(container)) for word in _arguments(container)]
    for word, following in zip(words, [*words[1:], ""], strict=False):
        name, sign, value = word.partition("=")
        if flag and name == f"--{flag}":  # no shell reads an argument of its own, so it may contain anything
            value = value if sign else following
            return "" if re.search(r"\$[({]\w+[)}]", value) else value
    value = dict(re.findall(FLAG, " ".join(words))).get(flag, "")
    return "" if value.startswith("$") else value


def _settings(container: Obj) -> dict[str, Any]:
    """Secrets are left out, so that no template can put one into a request: the API server logs its arguments."""

    def public(name: str, value: str) -> str:
        is_in_url = "@" in value and redact(value) != value
        # A password may begin with a dollar sign, like a reference to one.
        is_literal = value.startswith("$") and is_secret(name, "a value") and bool(_password(container, name))
        return "" if is_secret(name, value) or is_in_url or is_literal else value

    env = {name: public(name, value) for name, value in _env(container).items()}
    expanded = _expanded(" ".join(_arguments(container)), env)
    return {
        "env": env,
        "flags": {name: public(name, value) for name, value in re.findall(FLAG, expanded)},
        "https": any(field_at(container, probe, "httpGet").get("scheme") == "HTTPS" for probe in PROBES),
        "paths": re.findall(PATH, redact(expanded)),
        "ports": {port["name"]: port["containerPort"] for port in container.get("ports") or () if port.get("name")},
    }
