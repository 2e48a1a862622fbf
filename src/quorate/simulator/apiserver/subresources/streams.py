"""The subresources that reach into a node: log, exec, attach, port-forward and proxy."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import SECOND
from quorate.kube.errors import StatusError, bad_request, not_found
from quorate.kube.objects import name_of, status_of
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse, Route
from quorate.simulator.apiserver.options import flag, number
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.store import Change, Store
from quorate.simulator.apiserver.validation.errors import status_error
from quorate.simulator.apiserver.validation.fields import Fields
from quorate.simulator.loop import SimulationLoop, TimerHandle

# GET pods/NAME/log: the log of a container, at once or as a stream.
#
# (Kubernetes: pkg/registry/core/pod, LogLocation; pkg/apis/core/validation, ValidatePodLogOptions.)

ReadLog = Callable[[Obj, str, dict[str, str], int], Iterable[str]]
"""(pod, container, query, now) -> lines, oldest first. Raises StatusError (400)."""
Send = Callable[[bytes], None]

OPTIONS = APIResource("", "v1", "PodLogOptions", "", "", False, "")
POLL_INTERVAL = 2 * SECOND
"""Interval at which a follower reads new lines, in simulated time."""
_CONTAINERS = ("initContainers", "containers", "ephemeralContainers")


def read_log(
    server: ApiServer, logs: ReadLog | None, request: HttpRequest, namespace: str, name: str
) -> "HttpResponse | LogRequest":
    """Raises StatusError: 400, 404, 422, 501."""
    query = request.query
    parameters = _checked(query, name)
    pod = server.store.get("pods", namespace, name)
    if pod is None:
        raise not_found("pods", "", name)
    container = _container(pod, query.get("container", ""))
    if logs is None:
        raise StatusError("NotImplemented", "this cluster's simulated nodes have no logs")
    if not pod["spec"].get("nodeName"):
        return HttpResponse(200, b"", "text/plain")
    limit = number(query.get("limitBytes"))
    if flag(query.get("follow")) and not flag(query.get("previous")):
        logs(pod, container, parameters, server.loop.now())  # raises errors before the stream begins
        return LogRequest(server.loop, logs, namespace, name, container, parameters, limit)
    raw = "".join(f"{line}\n" for line in logs(pod, container, parameters, server.loop.now())).encode()
    return HttpResponse(200, raw if limit is None else raw[:limit], "text/plain")


def _checked(query: dict[str, str], name: str) -> dict[str, str]:
    """Validate the parameters and return them as the nodes expect them. Raises StatusError (422)."""
    out = {key: "true" for key in ("previous", "timestamps") if flag(query.get(key))}
    numbers = Fields({key: number(query.get(key)) for key in ("tailLines", "sinceSeconds", "limitBytes")})
    numbers.not_negative("tailLines")
    if numbers.has("limitBytes"):
        numbers.positive("limitBytes", "must be greater than 0")
    if numbers.has("sinceSeconds") and query.get("sinceTime"):
        numbers.forbidden("", "at most one of `sinceTime` or `sinceSeconds` may be specified")
    elif numbers.has("sinceSeconds"):
        numbers.positive("sinceSeconds", "must be greater than 0")
    if numbers.errors:
        raise status_error(OPTIONS, name, numbers.errors)
    out |= {key: str(numbers[key]) for key in ("tailLines", "sinceSeconds") if numbers.has(key)}
    if query.get("sinceTime"):
        out["sinceTime"] = query["sinceTime"]
    return out


def _container(pod: Obj, requested: str) -> str:
    name, spec = name_of(pod), pod["spec"]
    known = [c["name"] for part in _CONTAINERS for c in spec.get(part) or ()]
    if requested:
        if requested not in known:
            raise bad_request(f"container {requested} is not valid for pod {name}")
        return requested
    names: list[str] = [c["name"] for c in spec["containers"]]
    if len(names) > 1:
        raise bad_request(f"a container name must be specified for pod {name}, choose one of: [{' '.join(known)}]")
    return names[0]


@dataclass(frozen=True, slots=True)
class LogRequest:
    """A log stream that the HTTP server opens with its `send` callback. Its attributes are those of `WatchRequest`."""

    loop: SimulationLoop
    logs: ReadLog
    namespace: str
    name: str
    container: str
    query: dict[str, str]
    limit: int | None = None
    content_type: str = "text/plain"
    headers: tuple[tuple[str, str], ...] = ()
    timeout_seconds: int | None = None
    bookmarks: bool = False

    def open(self, store: Store, send: Send) -> "LogFollower":
        """Start the stream. Raises StatusError before anything is sent."""
        follower = LogFollower(self, store, send)
        follower.start()
        return follower


class LogFollower:
    """Sends the existing lines of a container, then new ones, until the container terminates."""

    def __init__(self, request: LogRequest, store: Store, send: Send) -> None:
        self.request, self.store, self.send = request, store, send
        self._bytes_left = request.limit
        self._sent = 0
        self._run = ""
        self.is_open = False
        self._timer: TimerHandle | None = None

    def start(self) -> None:
        pod = self.store.get("pods", self.request.namespace, self.request.name)
        if pod is None:
            raise not_found("pods", "", self.request.name)
        self._run = _run_of(pod, self.request.container)
        first = self._read(pod, self.request.query)
        self._sent = len(self._read(pod, {}))  # also the lines that the query skips
        self.is_open = True
        self._send_lines(first)
        if self._has_terminated(pod):
            self.is_open = False
        if self.is_open:
            self.store.watch("pods", self.on_change)
            self._timer = self.request.loop.call_later(POLL_INTERVAL, self._poll)

    def close(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
            self.store.unwatch("pods", self.on_change)
        self.is_open = False

    def bookmark(self) -> None:
        """Do nothing: log streams have no bookmarks."""

    def on_change(self, change: Change) -> None:
        """Handle a change of the pod, whose container may have terminated."""
        meta = change.new["metadata"]
        if meta["name"] != self.request.name or meta.get("namespace") != self.request.namespace:
            return
        self._send_new(change.new)
        if change.type == "DELETED" or self._has_terminated(change.new):
            self._end()

    def _poll(self) -> None:
        pod = self.store.get("pods", self.request.namespace, self.request.name)
        if pod is None or not self.is_open:
            return
        self._send_new(pod)
        if self.is_open:
            self._timer = self.request.loop.call_later(POLL_INTERVAL, self._poll)

    def _send_new(self, pod: Obj) -> None:
        """Send the new lines of this run of the container."""
        if not self.is_open or _run_of(pod, self.request.container) not in (self._run, ""):
            return
        try:
            lines = self._read(pod, self._plain_query())
        except StatusError:
            return
        self._send_lines(lines[self._sent :])
        self._sent = max(self._sent, len(lines))

    def _plain_query(self) -> dict[str, str]:
        return {"timestamps": "true"} if "timestamps" in self.request.query else {}

    def _read(self, pod: Obj, query: dict[str, str]) -> list[str]:
        return list(self.request.logs(pod, self.request.container, query, self.request.loop.now()))

    def _has_terminated(self, pod: Obj) -> bool:
        """Whether the followed run has terminated. The kubelet closes the stream then."""
        return _run_of(pod, self.request.container) != self._run or "running" not in _state(pod, self.request.container)

    def _send_lines(self, lines: Iterable[str]) -> None:
        raw = "".join(f"{line}\n" for line in lines).encode()
        if self._bytes_left is not None:
            raw = raw[: self._bytes_left]
            self._bytes_left -= len(raw)
        if raw:
            self.send(raw)
        if self._bytes_left == 0:
            self._end()

    def _end(self) -> None:
        self.is_open = False
        # Wakes the edge, which only checks the stream after a send.
        self.send(b"")


def _state(pod: Obj, container: str) -> Obj:
    fields = ("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")
    return next(
        (c.get("state") or {} for f in fields for c in status_of(pod).get(f) or () if c["name"] == container), {}
    )


def _run_of(pod: Obj, container: str) -> str:
    """Return an identifier of the container's current run: its start time."""
    state = _state(pod, container)
    started = (state.get("running") or state.get("terminated") or {}).get("startedAt", "")
    return f"{started}"


# exec, attach, port-forward and proxy.
#
# Simulated nodes run no processes, so these return errors. The proxy can read the simulated pages of pods and nodes, such as
# /metrics.
#
# (Kubernetes: pkg/registry/core/pod, ResourceLocation.)

ReadPage = Callable[[Reader, Obj, str, str], str | None]
"""(reader, pod or node, port or "", path) -> text; None if there is no such page. Raises StatusError if the port is closed."""
TEXT = "text/plain; version=0.0.4; charset=utf-8"


def serve_proxy(server: ApiServer, pages: ReadPage | None, request: HttpRequest, route: Route) -> HttpResponse:
    """GET NAME:PORT/proxy/PATH or SCHEME:NAME:PORT/proxy/PATH. Raises StatusError: 400, 404, 503."""
    scheme, name, port = _address(route)
    obj = server.store.get(route.resource.group_resource, route.namespace or "", name)
    if (
        obj is not None
        and pages is not None
        and request.method == "GET"
        and route.resource.group_resource in ("pods", "nodes")
    ):
        if scheme not in ("", "http", "https"):
            raise bad_request(f'invalid {route.resource.singular} request "{route.name}"')
        text = pages(server.store.objects, obj, port, route.proxy_path)
        if text is not None:
            return HttpResponse(200, text.encode(), TEXT)
    raise unsupported_error(server, route)


AskMember = Callable[[Obj, Sequence[str]], bytes]
"""(pod, the words of a question) -> the answer of the database in that pod, as JSON."""


def ask_member(server: ApiServer, members: AskMember, request: HttpRequest, route: Route) -> HttpResponse:
    """GET NAME/exec?simulated=QUESTION, which needs the same permission as a real query. Raises StatusError (404)."""
    pod = server.store.get("pods", route.namespace or "", route.name)
    if pod is None:
        raise not_found("pods", "", route.name)
    return HttpResponse(200, members(pod, request.query["simulated"].split()))


def unsupported_error(server: ApiServer, route: Route) -> StatusError:
    """Return the error: 404 if the object does not exist, else 400 with the reason."""
    resource = route.resource
    name = _address(route)[1] if route.subresource == "proxy" else route.name
    obj = server.store.get(resource.group_resource, route.namespace or "", name)
    if obj is None:
        return not_found(resource.plural, resource.group, name)
    if resource.group_resource == "pods" and not obj["spec"].get("nodeName"):
        return bad_request(f"pod {name} does not have a host assigned")
    return bad_request(
        f"{route.subresource} is not possible here: the nodes of this cluster are simulated, and no process runs in "
        f"{resource.singular} {name}"
    )


def _address(route: Route) -> tuple[str, str, str]:
    """Parse NAME, NAME:PORT or SCHEME:NAME:PORT into (scheme, name, port). Raises StatusError (400)."""
    match route.name.split(":"):
        case [name]:
            return "", name, ""
        case [name, port] if name:
            return "", name, port
        case [scheme, name, port] if name:
            return scheme, name, port
    raise bad_request(f'invalid {route.resource.singular} request "{route.name}"')
