"""Quorate's own endpoints, without a socket."""

import asyncio
from typing import Any

import orjson
import pytest

from quorate.kube.errors import StatusError
from quorate.simulator.server.api import ControlApi
from quorate.simulator.server.driver import Driver
from quorate.simulator.world import World, create_world
from quorate.system.wall_clock import WallClock


class Bench:
    def __init__(self) -> None:
        self.world: World = create_world(seed=5)
        self.driver = Driver(self.world.loop, WallClock(self.world.now, read=lambda: 0))
        self.own = ControlApi(self.driver, self.world)

    def call(self, method: str, path: str, body: Any = None) -> tuple[int, dict[str, Any]]:
        async def ask() -> tuple[int, dict[str, Any]]:
            running = asyncio.ensure_future(self.driver.run())
            try:
                raw = body if isinstance(body, bytes) else b"" if body is None else orjson.dumps(body)
                response = await self.own.handle(method, f"/quorate/{path}", raw)
                return response.code, orjson.loads(response.body)
            except StatusError as error:
                return error.code, error.status()
            finally:
                running.cancel()

        return asyncio.run(ask())


@pytest.fixture(scope="module")
def bench() -> Bench:
    return Bench()


def test_the_clock_is_read_and_advanced() -> None:
    bench = Bench()
    assert bench.call("GET", "clock") == (200, {"now": "2026-01-01T00:00:00Z", "speed": 1.0})
    assert bench.call("POST", "clock", {"advance": "10m"})[1]["now"] == "2026-01-01T00:10:00Z"


def test_a_fault_is_injected_and_cleared() -> None:
    bench = Bench()
    code, made = bench.call("POST", "faults", {"fault": "node-down", "arguments": {"node": "node-0"}, "for": "10m"})
    assert (code, made["id"], made["until"]) == (201, "node-down-1", "2026-01-01T00:10:00Z")
    assert bench.call("GET", "faults") == (200, {"items": [made]})
    assert bench.call("GET", "faults/node-down-1") == (200, made)
    assert bench.call("DELETE", "faults/node-down-1") == (200, made)
    assert bench.call("GET", "faults") == (200, {"items": []})


def test_clear_all_and_options_with_hyphens() -> None:
    bench = Bench()
    bench.call("POST", "faults", {"fault": "provisioner-slow", "arguments": {"storage-class": "standard", "by": "1m"}})
    bench.call("POST", "faults", {"fault": "informer-lag"})
    code, done = bench.call("DELETE", "faults")
    assert code == 200
    assert [i["id"] for i in done["items"]] == ["informer-lag-2", "provisioner-slow-1"]


def test_the_catalogue_lists_parameters(bench: Bench) -> None:
    items = {i["name"]: i for i in bench.call("GET", "faults/catalogue")[1]["items"]}
    assert items["controller-slow"]["parameters"][1] == {
        "name": "by",
        "about": "delay of each sync",
        "type": "duration",
        "default": "30s",
        "required": False,
    }


@pytest.mark.parametrize(
    ("method", "path", "body", "code", "message"),
    [
        ("GET", "fault", None, 404, "nothing is served at /quorate/fault"),
        ("GET", "faultsmore", None, 404, "nothing is served"),
        ("GET", "faults/node-down-9", None, 404, "no active fault"),
        ("DELETE", "faults/node-down-9", None, 404, "no active fault"),
        ("PUT", "faults", {}, 405, "PUT is not served here"),
        ("DELETE", "clock", None, 405, "DELETE is not served here"),
        ("POST", "faults", {"fault": "nodedown"}, 404, "did you mean node-down"),
        ("POST", "faults", {"fault": "node-down", "arguments": ["node-0"]}, 400, "arguments must be an object"),
        ("POST", "faults", {"fault": "node-down", "arguments": {"node": "n"}}, 400, "no node is named"),
        ("POST", "faults", {"fault": "node-down", "for": "soon"}, 400, "not a duration"),
        ("POST", "faults", {"fault": "node-down", "for": 5}, 400, "'for'"),
        ("POST", "faults", {}, 400, "'fault'"),
        ("POST", "faults", [], 400, "JSON object"),
        ("POST", "clock", {"advance": "soon"}, 400, "not a duration"),
    ],
)
def test_invalid_requests_return_a_status(
    bench: Bench, method: str, path: str, body: Any, code: int, message: str
) -> None:
    before = bench.world.store.revision
    got, status = bench.call(method, path, body)
    assert (got, status["kind"], status["code"]) == (code, "Status", code)
    assert message in status["message"]
    assert bench.world.store.revision == before


def test_invalid_json_is_rejected(bench: Bench) -> None:
    code, status = bench.call("POST", "faults", b"{")
    assert (code, status["reason"]) == (400, "BadRequest")
