"""The routes of `quorate watch`: the page, its data, questions, and Alertmanager's webhook."""

from collections.abc import Callable, Iterator
from importlib import resources
from importlib.resources.abc import Traversable
from typing import get_args
from urllib.parse import quote

import orjson

from quorate.watch.overview import Overview
from quorate.watch.page_server import TEXT, PageRequest, RequestError, Route, RouteServer
from quorate.watch.what_if import Answer, Event, Question, QuestionError

HEARTBEAT = 1.0
"""Seconds after which an event is sent although nothing has changed. It carries the cluster's clock."""
MAX_ALERTS_BYTES, MAX_QUESTION_BYTES = 4 * 1024 * 1024, 4096
DEFAULT_ENTRIES, MAX_ENTRIES = 100, 1000
FILE_TYPES = {"html": "text/html", "css": "text/css", "js": "text/javascript", "txt": "text/plain"}


class PageServer:
    """Listens from construction, responds from `start` on. `port` 0 takes a free one. Raises ListenError.

    what_if   may raise QuestionError
    receive   takes the body of Alertmanager's webhook. ValueError: it is malformed; after other errors Alertmanager retries

    `login_url` holds the token in its fragment, which a browser sends to no server.
    """

    def __init__(
        self,
        overview: Overview,
        host: str,
        port: int,
        token: str,
        *,
        what_if: Callable[[Question], Answer] | None = None,
        receive: Callable[[bytes], None] | None = None,
    ) -> None:
        routes = {
            **dict(_files(resources.files("quorate.watch.page"), "/")),
            **_data_routes(overview),
            "/api/what-if": Route(lambda r: _answer(what_if, r), method="POST", max_body=MAX_QUESTION_BYTES),
            "/api/alerts": Route(lambda r: _receive(receive, r), TEXT, "POST", max_body=MAX_ALERTS_BYTES),
            "/livez": Route(lambda _: b"ok\n", TEXT, public=True),
        }
        self._server = RouteServer(host, port, token, routes)
        self.url = self._server.url
        self.login_url = f"{self.url}/#token={quote(token, safe='')}"

    def start(self) -> None:
        """Serve from a new thread."""
        self._server.start()

    def stop(self) -> None:
        self._server.stop()


def _files(folder: Traversable, prefix: str) -> Iterator[tuple[str, Route]]:
    for file in folder.iterdir():
        if file.is_dir():
            yield from _files(file, f"{prefix}{file.name}/")
        elif media_type := FILE_TYPES.get(file.name.rpartition(".")[2]):
            yield prefix + file.name.removesuffix("index.html"), _file_route(file.read_bytes(), media_type)


def _file_route(content: bytes, media_type: str) -> Route:
    return Route(lambda _: content, f"{media_type}; charset=utf-8", public=True)


def _data_routes(overview: Overview) -> dict[str, Route]:
    def timeline(request: PageRequest) -> bytes:
        before = _number(request, "before") if "before" in request.query else None
        limit = min(_number(request, "limit"), MAX_ENTRIES) if "limit" in request.query else DEFAULT_ENTRIES
        return orjson.dumps(list(overview.timeline(before, request.query.get("workload", ""), limit)))

    return {
        "/api/events": Route(lambda _: _events(overview)),
        "/api/workloads": Route(lambda _: orjson.dumps(overview.update(0, 0))),
        "/api/timeline": Route(timeline),
        "/api/past": Route(lambda r: orjson.dumps(list(overview.workloads_at(_number(r, "at"))))),
        "/api/points": Route(lambda r: orjson.dumps(list(overview.points(r.query.get("workload", ""))))),
    }


def _events(overview: Overview) -> Iterator[bytes]:
    update = overview.update(0, 0)
    while True:
        yield orjson.dumps(update)
        update = overview.update(update.version, HEARTBEAT)


def _number(request: PageRequest, name: str) -> int:
    text = request.query.get(name, "")
    if not text.isdecimal() or len(text) > 18:
        raise RequestError(400, f"The parameter {name} must be a whole number. Times are microseconds since 1970.")
    return int(text)


def _answer(what_if: Callable[[Question], Answer] | None, request: PageRequest) -> bytes:
    if what_if is None:
        raise RequestError(404, "This server answers no what-if questions.")
    try:
        body = orjson.loads(request.body)
    except ValueError:
        body = None
    match body:
        case {"event": event, "target": str(target)} if event in get_args(Event):
            try:
                return orjson.dumps(what_if(Question(event, target)))
            except QuestionError as error:
                raise RequestError(422, str(error)) from None
    raise RequestError(400, f'Send JSON with "target", and with "event": one of {", ".join(get_args(Event))}.')


def _receive(receive: Callable[[bytes], None] | None, request: PageRequest) -> bytes:
    if receive is None:
        raise RequestError(404, "This server takes no alerts. Start quorate watch with --notify.")
    try:
        receive(request.body)
    except ValueError as error:
        raise RequestError(400, str(error)) from None
    return b"ok\n"
