"""Turn the queries of a catalogue entry into requests to one pod."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from msgspec import structs

from quorate.kube import Obj
from quorate.kube.objects import name_of, namespace_of, status_of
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
PROBES = ("startupProbe", "readinessProbe", "livenessProbe")
FLAG = r"""(?<![\w-])--([\w.-]+)(?:(?:=|[ \t]+(?!-))["']?([^\s"']*))?"""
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


Request = Exec | Connect


def status_section(software: Software) -> Status:
    """Return the section `status` of an entry, completed by that which it is `like`. Without `queries` it cannot be asked."""
    section, default, seen = software.status, Status(), {software.id}
    while section.like in catalogue() and section.like not in seen:
        seen.add(section.like)
        base = catalogue()[section.like].status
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
    # The client gives up first, so that its own message arrives.
    seconds = max(1, int(limit) - 1)
    for call in query:
        if (container := _container(software, call.container, pod)) is None:
            continue
        known = {"pod": pod_variable(pod), "limit": seconds, **_settings(container), **(variables or {})}
        for name, template in status_section(software).variables.items():
            known[name] = render(template, known)
        if not call.when or render(call.when, known):
            yield _request(call, container, status_section(software).prelude, known)


def _request(call: Call, container: Obj, prelude: str, variables: Mapping[str, Any]) -> Request:
    name = container["name"]
    words = tuple(map(str, render(list(call.run or call.args), variables) or ()))
    if call.run:
        return Exec(name, words)
    if call.script:
        script = "\n".join((f"LIMIT={variables['limit']}", LIMITED, prelude, call.script))
        secret = dict(re.findall(FLAG, _command(container))).get(call.stdin_flag, "")
        stdin = f"{secret}\n" if secret and not secret.startswith("$") else ""
        return Exec(name, ("sh", "-c", script, "quorate", *words), stdin)
    port = str(render(call.port, variables))
    path = str(render(call.path, variables))
    return Connect(name, int(port) if port.isdecimal() else 0, call.tls, path, call.send, call.until)


def _container(software: Software, pattern: str, pod: Obj) -> Obj | None:
    containers = [*(pod["spec"].get("containers") or ()), *sidecars_of(pod["spec"])]

    def rank(container: Obj) -> tuple[bool, bool]:
        image = image_name(container)
        names = (name for sign in software.recognise for name in sign.images)
        return not any(names_server(image, name) for name in names), accompanies(image)

    def text(container: Obj) -> str:
        ports = (str(port.get("containerPort")) for port in container.get("ports") or ())
        return " ".join((container["name"], container.get("image") or "", *ports))

    return next((c for c in sorted(containers, key=rank) if re.search(pattern, text(c))), None)


def _command(container: Obj) -> str:
    return " ".join(map(str, (*(container.get("command") or ()), *(container.get("args") or ()))))


def _settings(container: Obj) -> dict[str, Any]:
    """Secrets are left out, so that no template can put one into a request: the API server logs its arguments."""
    env = {v["name"]: str(v.get("value") or "") for v in container.get("env") or ()}
    env = {name: "" if is_secret(name, value) else value for name, value in env.items()}
    expanded = re.sub(r"\$[({](\w+)[)}]", lambda found: env.get(found[1]) or found[0], _command(container))
    return {
        "env": env,
        "flags": {name: "" if is_secret(name, value) else value for name, value in re.findall(FLAG, expanded)},
        "paths": re.findall(PATH, redact(expanded)),
        "https": any(((container.get(name) or {}).get("httpGet") or {}).get("scheme") == "HTTPS" for name in PROBES),
        "ports": {port["name"]: port["containerPort"] for port in container.get("ports") or () if port.get("name")},
    }
