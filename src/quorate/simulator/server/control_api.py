"""The endpoints that control a simulated world, beside the Kubernetes API:

    GET    /quorate/clock               {"now", "speed"}
    POST   /quorate/clock               {"advance": "10m"}; the response comes after that time has passed
    GET    /quorate/snapshot            the whole world as one file (edge.snapshot)
    GET    /quorate/faults              {"items": [...]}: the active faults
    GET    /quorate/faults/catalogue    {"items": [...]}: all faults that can be injected
    GET    /quorate/faults/ID
    POST   /quorate/faults              {"fault": "node-down", "arguments": {"node": "node-0"}, "for": "10m"}
    DELETE /quorate/faults[/ID]         ends one, or all; returns the ended faults

Errors are Status objects, as in the Kubernetes API.
"""

import asyncio
from collections.abc import Callable
from typing import Any

import orjson

from quorate.kube.errors import StatusError, bad_request
from quorate.kube.times import parse_duration, time_text
from quorate.simulator.faults.injection.catalogue import catalogue
from quorate.simulator.faults.injection.fault import FaultError, FaultNotFoundError
from quorate.simulator.faults.injection.injector import FaultInjector
from quorate.simulator.server.driver import Driver
from quorate.simulator.server.snapshot import WorldSnapshot, pack

Response = tuple[int, dict[str, Any] | bytes]


class ControlApi:
    def __init__(self, driver: Driver, faults: FaultInjector, take_snapshot: Callable[[], WorldSnapshot]) -> None:
        self.driver, self.faults, self._take_snapshot = driver, faults, take_snapshot

    async def handle(self, method: str, path: str, body: bytes) -> Response:
        """Return the HTTP status and the body: JSON data, or bytes for a snapshot."""
        try:
            if path == "/quorate/clock":
                return await self._clock(method, body)
            if path == "/quorate/snapshot":
                return await self._snapshot(method)
            if path == "/quorate/faults" or path.startswith("/quorate/faults/"):
                result = self._faults(method, path.removeprefix("/quorate/faults").strip("/"), body)
                self.driver.wake()
                return result
            raise StatusError("NotFound", f"nothing is served at {path}")
        except FaultNotFoundError as error:
            return 404, StatusError("NotFound", str(error)).status()
        except ValueError as error:
            return 400, bad_request(str(error)).status()
        except StatusError as error:
            return error.code, error.status()

    async def _clock(self, method: str, body: bytes) -> Response:
        match method:
            case "GET":
                pass
            case "POST":
                await self.driver.advance(parse_duration(_text(_object(body), "advance")))
            case _:
                raise _not_allowed(method)
        return 200, {"now": time_text(self.driver.simulation_loop.now()), "speed": self.driver.wall.speed}

    async def _snapshot(self, method: str) -> Response:
        if method != "GET":
            raise StatusError(
                "MethodNotAllowed",
                "a running world cannot be restored, because its clients have seen later changes: start one with quorate up --from",
            )
        snapshot = self._take_snapshot()  # at one moment; packing takes longer
        return 200, await asyncio.to_thread(pack, snapshot)

    def _faults(self, method: str, id: str, body: bytes) -> Response:
        faults = self.faults
        match method:
            case "GET" if not id:
                return 200, {"items": [u.to_dict() for u in faults.active()]}
            case "GET" if id == "catalogue":
                return 200, {"items": [f.to_dict() for f in catalogue()]}
            case "GET":
                return 200, faults.get(id).to_dict()
            case "POST" if not id:
                request = _object(body)
                duration = parse_duration(_text(request, "for")) if request.get("for") is not None else None
                arguments = request.get("arguments") or {}
                if not isinstance(arguments, dict):
                    raise FaultError(f"arguments are an object, not {arguments!r}")
                return 201, faults.inject(_text(request, "fault"), arguments, duration).to_dict()
            case "DELETE" if not id:
                return 200, {"items": [u.to_dict() for u in faults.clear()]}
            case "DELETE":
                return 200, faults.undo(id).to_dict()
        raise _not_allowed(method)


def _object(body: bytes) -> dict[str, Any]:
    content = orjson.loads(body or b"{}")
    if not isinstance(content, dict):
        raise ValueError("the body is a JSON object")
    return content


def _text(request: dict[str, Any], field: str) -> str:
    value = request.get(field)
    if not isinstance(value, str):
        raise ValueError(f"the body has no text as {field!r}")
    return value


def _not_allowed(method: str) -> StatusError:
    return StatusError("MethodNotAllowed", f"{method} is not served here")
