"""Runs a scenario in process on virtual time: the recordings' own runner, with its clock, sockets and threads replaced."""

import importlib.util
import json
from collections.abc import Callable
from pathlib import Path
from types import ModuleType
from typing import Any

import httpx
import yaml

from quorate.kube.clock import DAY, EPOCH, SECOND, Duration
from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.handler import WatchRequest
from quorate.simulator.apiserver.http import HttpRequest
from quorate.simulator.apiserver.watching import Watcher
from quorate.simulator.world import World, WorldConfig, create_world

HERE = Path(__file__).parent
SCENARIOS = HERE / "scenarios"
FOLLOWED = (
    "Pod",
    "StatefulSet",
    "Deployment",
    "ReplicaSet",
    "PersistentVolumeClaim",
    "Job",
    "DaemonSet",
    "ControllerRevision",
)


WITHOUT = {"api-field-selectors": ("ServiceAccount",)}
"""Admission plugins that were off where a scenario was recorded and whose work shows in it."""


RECORDED_LATE = ("job-cron-dst-gap", "job-cron-many-missed")
"""Scenarios that look back on 2026, in which the recordings were made and worlds begin."""
LATE_2026 = EPOCH + 350 * DAY


class WorldTime:
    """The `time` module of the runner: sleeping advances the simulation."""

    def __init__(self, made: World) -> None:
        self.world = made

    def monotonic(self) -> float:
        return self.world.now / SECOND

    def sleep(self, seconds: float) -> None:
        self.world.run_for(round(seconds * SECOND))


def load_runner(made: World) -> ModuleType:
    """The runner's module, on this world's time."""
    spec = importlib.util.spec_from_file_location("conform", HERE / "conform.py")
    assert spec is not None and spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    module.time = WorldTime(made)  # type: ignore[attr-defined]
    return module


class Door:
    """Sends HTTP requests to the world's handler, without a socket."""

    def __init__(self, made: World) -> None:
        self.world = made

    def __call__(self, request: httpx.Request) -> httpx.Response:
        self.world.settle(0)
        query = dict(request.url.params.multi_items())
        headers = {k.lower(): v for k, v in request.headers.items()}
        made = self.world.handler.handle(HttpRequest(request.method, request.url.path, query, headers, request.content))
        if isinstance(made, WatchRequest):
            return self._watched(made)
        self.world.settle(0)
        heads = [("content-type", made.content_type), *made.headers]
        return httpx.Response(made.code, content=made.body, headers=heads)

    def _watched(self, request: WatchRequest) -> httpx.Response:
        lines: list[bytes] = []
        watching = Watcher(
            self.world.store, request.resource, request.namespace, request.query, lines.append, request.encode
        )
        try:
            watching.start()
        except StatusError as refused:
            return httpx.Response(refused.code, json=refused.status())
        self.world.run_for((request.query.timeout_seconds or 0) * SECOND)
        watching.close()
        return httpx.Response(200, content=b"".join(lines), headers={"content-type": "application/json"})


def run_scenario(name: str, grace: Duration = 40 * SECOND) -> list[str]:
    """The lines in which a scenario's run departs from what real Kubernetes did; empty when it conforms."""
    scenario = yaml.load((SCENARIOS / f"{name}.yaml").read_text(), yaml.CSafeLoader)
    golden = json.loads((SCENARIOS / f"{name}.golden.json").read_text())
    shape = WorldConfig(
        node_monitor_grace_period=grace,
        start=LATE_2026 if name in RECORDED_LATE else EPOCH,
        watch_cache_size=50_000,
        managed_fields=True,
        disabled_admission_plugins=WITHOUT.get(name, ()),
    )
    made = create_world(seed=7, config=shape)
    made.run_for(2 * SECOND)
    runner = load_runner(made)
    run = runner.Run("http://world", "", scenario, name)
    run.http = httpx.Client(base_url="http://world", transport=httpx.MockTransport(Door(made)))
    run.watch = lambda: _follow(run, made)
    accept = None if "events" in scenario.get("ignore", []) else (lambda events: events == golden["events"])
    try:
        got = run.play(accept)
    except runner.ScenarioError as error:
        return [str(error)]
    found: list[str] = runner.differences(scenario, golden, got)
    return found


def _follow(run: Any, made: World) -> None:
    """Do the work of the runner's threads, called at each change instead."""
    run.threads = []
    for kind in FOLLOWED:
        kept = run.parents.get(kind)
        on: Callable[[str, dict[str, Any]], None] = run.on_pod if kind == "Pod" else _Remember(kept)
        path = run.path(kind)
        request = made.handler.handle(
            HttpRequest("GET", path, {"watch": "1", "resourceVersion": str(made.store.revision)}, {})
        )
        if not isinstance(request, WatchRequest):
            continue
        watching = Watcher(
            made.store,
            request.resource,
            request.namespace,
            request.query,
            _WatchRecorder(run, made, on),
            request.encode,
        )
        watching.start()


class _Remember:
    def __init__(self, kept: dict[str, Any] | None) -> None:
        self.kept = kept

    def __call__(self, _: str, obj: dict[str, Any]) -> None:
        if self.kept is not None:
            self.kept[obj["metadata"]["uid"]] = obj


class _WatchRecorder:
    """Receives watch events. Each change restarts the runner's quiet period and is passed to its handler."""

    def __init__(self, run: Any, made: World, on: Callable[[str, dict[str, Any]], None]) -> None:
        self.run, self.world, self.on = run, made, on

    def __call__(self, line: bytes) -> None:
        event = json.loads(line)
        if event["type"] in ("ADDED", "MODIFIED", "DELETED"):
            self.run.touched = self.world.now / SECOND
            self.on(event["type"], event["object"])
