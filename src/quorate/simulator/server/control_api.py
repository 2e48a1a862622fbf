"""The endpoints that control a simulated world, beside the Kubernetes API:

    GET    /quorate/clock               {"now", "speed"}
    POST   /quorate/clock               {"advance": "10m"}; the response comes after that time has passed
<<<<<<< main
    GET    /quorate/snapshot            the whole world as one file (edge.snapshot)
    GET    /quorate/faults              {"items": [...]}: the active faults
    GET    /quorate/faults/catalogue    {"items": [...]}: all faults that can be injected
    GET    /quorate/faults/ID
    POST   /quorate/faults              {"fault": "node-down", "arguments": {"node": "node-0"}, "for": "10m"}
    DELETE /quorate/faults[/ID]         ends one, or all; returns the ended faults
=======
    GET    /quorate/snapshot            the whole world as one file
    GET    /quorate/faults              {"items": [...]}: the active faults
    GET    /quorate/faults/catalogue    {"items": [...]}: all faults that can be injected
    GET    /quorate/faults/ID
    POST   /quorate/faults              {"fault": "node-down", "arguments": {"node": "node-0"}, "for": "10m"}
    DELETE /quorate/faults[/ID]         ends one, or all; returns the ended faults
>>>>>>> yours

Errors are Status objects, as in the Kubernetes API.
"""

import asyncio
from typing import Any

import orjson

from quorate.kube.errors import StatusError, bad_request
from quorate.kube.times import parse_duration, time_text
from quorate.simulator.apiserver.http import HttpResponse, json_response
from quorate.simulator.faults.injection.catalogue import catalogue
from quorate.simulator.faults.injection.fault import FaultError, FaultNotFoundError
from quorate.simulator.server.driver import Driver
from quorate.simulator.server.snapshot import MEDIA, pack
from quorate.simulator.snapshots import take_snapshot
from quorate.simulator.world import World


class ControlApi:
    def __init__(self, driver: Driver, world: World) -> None:
        self.driver, self.world = driver, world

    async def handle(self, method: str, path: str, body: bytes) -> HttpResponse:
        """Raises StatusError."""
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
            raise StatusError("NotFound", str(error)) from None
        except ValueError as error:
            raise bad_request(str(error)) from None

    async def _clock(self, method: str, body: bytes) -> HttpResponse:
        match method:
            case "GET":
                pass
            case "POST":
                await self.driver.advance(parse_duration(_text(_object(body), "advance")))
            case _:
                raise _not_allowed(method)
        return json_response(
            200, {"now": time_text(self.driver.simulation_loop.now()), "speed": self.driver.wall.speed}
        )

    async def _snapshot(self, method: str) -> HttpResponse:
        if method != "GET":
            raise StatusError(
                "MethodNotAllowed",
                "a running world cannot be restored, because its clients have seen later changes: start one with quorate up --from",
            )
        snapshot = take_snapshot(self.world)  # at one moment; packing takes longer
        return HttpResponse(200, await asyncio.to_thread(pack, snapshot), MEDIA)

    def _faults(self, method: str, id: str, body: bytes) -> HttpResponse:
        faults = self.world.faults
        match method:
            case "GET" if not id:
                return json_response(200, {"items": [u.to_dict() for u in faults.active()]})
            case "GET" if id == "catalogue":
                return json_response(200, {"items": [f.to_dict() for f in catalogue()]})
            case "GET":
                return json_response(200, faults.get(id).to_dict())
            case "POST" if not id:
                request = _object(body)
                duration = parse_duration(_text(request, "for")) if request.get("for") is not None else None
                arguments = request.get("arguments") or {}
                if not isinstance(arguments, dict):
                    raise FaultError(f"arguments are an object, not {arguments!r}")
                return json_response(201, faults.inject(_text(request, "fault"), arguments, duration).to_dict())
            case "DELETE" if not id:
                return json_response(200, {"items": [u.to_dict() for u in faults.clear()]})
            case "DELETE":
                return json_response(200, faults.undo(id).to_dict())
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
