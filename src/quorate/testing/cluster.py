"""A simulated cluster, served from a thread of the test's process."""

import os
import subprocess
import tempfile
from collections.abc import Callable
from contextlib import ExitStack
from copy import deepcopy
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any, cast

import orjson

from quorate.drills.answers import SimulatedMembers
from quorate.inputs.apply import Manifests, apply
from quorate.kube import Obj
from quorate.kube.clock import EPOCH, SECOND, Instant
from quorate.kube.errors import StatusError
from quorate.kube.times import parse_duration, parse_time
from quorate.simulator.apiserver.access.authorizer import AuthorizationMode
from quorate.simulator.apiserver.http import HttpRequest
from quorate.simulator.server.api import WATCH_CACHE_SIZE, WorldApi
from quorate.simulator.server.credentials import new_token
from quorate.simulator.server.kubeconfig import kubeconfig, write_kubeconfig
from quorate.simulator.server.serve import Background, ServingOptions
from quorate.simulator.server.snapshots import pack, read_snapshot, restore_world, take_snapshot, write_snapshot
from quorate.simulator.world import World, WorldConfig, create_world
from quorate.system.wall_clock import WallClock, wall_microseconds
from quorate.testing import clients, conditions
from quorate.testing.world import CopyingClient, Faults, ThreadProxy


class KubectlError(AssertionError):
    """kubectl failed. The message contains the command and its output."""


def in_memory_world(
    *,
    nodes: int = 3,
    zones: int = 3,
    seed: int = 0,
    start: str = "",
    node_grace: str = "50s",
    authorization: AuthorizationMode = "always",
) -> World:
    """Create a simulated cluster in the caller's thread, on virtual time from `start` (RFC 3339; by default 2026-01-01)."""
    world = create_world(seed, _config(nodes, zones, parse_time(start) if start else EPOCH, node_grace, authorization))
    world.client_type = CopyingClient
    return world


def _config(nodes: int, zones: int, start: Instant, node_grace: str, authorization: AuthorizationMode) -> WorldConfig:
    return WorldConfig(
        nodes=nodes,
        zones=zones,
        node_monitor_grace_period=parse_duration(node_grace),
        watch_cache_size=WATCH_CACHE_SIZE,
        managed_fields=True,
        start=start,
        authorization=authorization,
        bootstrap_roles=True,
        leader_election=True,
        volume_snapshots=True,
    )


class Cluster:
    """A Kubernetes control plane, served on loopback from a thread of this process. Use it as a context manager.

    nodes, zones    simulated nodes node-0, ... spread over zone-a, ... in turn
    seed            of its random numbers: uids, name suffixes
    speed           of its clock; 60: a minute passes every second
    start           its time at the start, RFC 3339; by default the present
    node_grace      time without a heartbeat after which a node is unreachable
    authorization   "always": authenticated users may do everything; "rbac": what roles and bindings grant
    snapshot        a file to start from (of `save` or `quorate sim snapshot save`), with its nodes, seed and time
    tls             False: plain HTTP, for clients that cannot be configured with a CA certificate
    """

    def __init__(
        self,
        *,
        nodes: int = 3,
        zones: int = 3,
        seed: int = 0,
        speed: float = 1.0,
        start: str = "",
        node_grace: str = "50s",
        authorization: AuthorizationMode = "always",
        snapshot: Path | None = None,
        tls: bool = True,
    ) -> None:
        at = parse_time(start) if start else wall_microseconds()
        config = _config(nodes, zones, at, node_grace, authorization)
        self._world = create_world(seed, config) if snapshot is None else restore_world(read_snapshot(snapshot), config)
        self._world.client_type = CopyingClient
        self._world.handler.members = SimulatedMembers(self._world)
        self.token = new_token()
        """The bearer token of the kubeconfig."""
        with ExitStack() as cleanup:
            folder = cleanup.enter_context(tempfile.TemporaryDirectory(prefix="quorate-"))
            self.folder = Path(folder)
            """A temporary folder of this cluster, deleted with it."""
            self.kubeconfig = self.folder / "kubeconfig"
            """The kubeconfig file for clients."""
            options = ServingOptions(token=self.token, tls=tls)
            self._server = Background(
                WorldApi(self._world, self.token), self._world.loop, WallClock(self._world.now, speed), options
            )
            cleanup.callback(self._server.stop)
            write_kubeconfig(self.kubeconfig, self._server.secure_serving.kubeconfig)
            self._cleanup = cleanup.pop_all()

    def __enter__(self) -> "Cluster":
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def stop(self) -> None:
        """Close all connections and discard the cluster. Raises WorldStoppedError if the cluster had crashed."""
        self._cleanup.close()

    def save(self, path: Path) -> None:
        """Save a snapshot to a file, for the argument `snapshot` of another cluster."""
        write_snapshot(path, pack(self._server.do(partial(take_snapshot, self._world))))

    # -- for clients

    @property
    def url(self) -> str:
        return self._server.url

    @property
    def env(self) -> dict[str, str]:
        """The environment for programs that a test starts: this process's, with KUBECONFIG for this cluster."""
        return {**os.environ, "KUBECONFIG": str(self.kubeconfig), "KUBECACHEDIR": str(self.folder / "kubectl-cache")}

    def kubeconfig_of(self, account: str, namespace: str = "default") -> Path:
        """Write a kubeconfig for an existing service account, valid for an hour of the cluster's time. Raises StatusError."""
        path = f"/api/v1/namespaces/{namespace}/serviceaccounts/{account}/token"
        request = HttpRequest("POST", path, {}, {"content-type": "application/json"}, b"{}")
        response: Any = self._server.do(lambda: self._world.handler.handle(request))
        token_request = orjson.loads(response.body)
        if response.code != 201:
            raise StatusError(
                token_request.get("reason", ""), token_request["message"], token_request.get("details"), response.code
            )
        file = self.folder / f"{namespace}-{account}.kubeconfig"
        authority = self._server.secure_serving.authority
        ca = authority.certificate if authority is not None else None
        write_kubeconfig(file, kubeconfig(self.url, token_request["status"]["token"], ca))
        return file

    def kubectl(self, *arguments: str, input: str | None = None, timeout: float = 60.0) -> str:
        """Run `kubectl ARGUMENTS` and return its output. Raises KubectlError; FileNotFoundError if there is no kubectl."""
        result = subprocess.run(
            ["kubectl", *arguments], env=self.env, input=input, capture_output=True, text=True, timeout=timeout
        )
        if result.returncode:
            raise KubectlError(
                f"kubectl {' '.join(arguments)}: exit code {result.returncode}\n{result.stderr or result.stdout}"
            )
        return result.stdout

    def kubernetes(self) -> Any:
        """Return the official client: a `kubernetes.client.ApiClient`. Raises ClientMissingError."""
        client = clients.kubernetes(self.kubeconfig)
        self._cleanup.callback(clients.close_kubernetes, client)
        return client

    def kr8s(self) -> Any:
        """Return a `kr8s.Api`. Raises ClientMissingError."""
        return clients.kr8s(self.kubeconfig)

    def lightkube(self, **arguments: Any) -> Any:
        """Return a `lightkube.Client`, created with `arguments` (namespace, field_manager, ...). Raises ClientMissingError."""
        client = clients.lightkube(self.kubeconfig, arguments)
        self._cleanup.callback(client.close)
        return client

    # -- for the test

    @property
    def world(self) -> World:
        """The `World` behind the API. Its methods run in the server's thread, between two events."""
        return cast(World, ThreadProxy(self._server.do, self._world))

    @property
    def faults(self) -> Faults:
        """Fault injection: `with cluster.faults.inject("node-down", node="node-0"): ...`"""
        return Faults(self._server.do, self._world)

    @property
    def now(self) -> datetime:
        """The cluster's time."""
        return datetime.fromtimestamp(self._server.do(lambda: self._world.now) / SECOND, UTC)

    def advance(self, by: str) -> None:
        """Advance the cluster's clock at once ("90s", "10m", "1h30m"). Everything due until then has happened on return."""
        self._server.run(self._server.driver.advance(parse_duration(by)))

    def apply(self, manifests: Manifests, namespace: str = "default") -> list[Obj]:
        """Apply files, folders, YAML text or objects in order (server-side apply), and return the committed objects.

        `namespace` is for objects without one. Raises StatusError, quorate.sources.manifests.reader.ManifestError.
        """
        return self._server.do(lambda: apply(self._world, manifests, namespace))

    def get(self, what: str, namespace: str = "default") -> Obj | None:
        """Return the current object, e.g. get("statefulset/web"); None if it does not exist."""
        return deepcopy(self._server.do(lambda: conditions.find(self._world, what, namespace)))

    def wait_for(
        self,
        what: str,
        until: str | Callable[[Obj], Any] = "create",
        *,
        namespace: str = "default",
        timeout: float = 30.0,
        within: str | None = None,
    ) -> Obj | None:
        """Wait until the object `what` ("statefulset/web") fulfils the condition `until`, and return it.

        until      "create", "delete", "rollout", "condition=Ready", "condition=Ready=false", "jsonpath={.status.phase}=Running"
                   as in kubectl, or a function of the object, which must not change it
        timeout    seconds of real time
        within     a duration of the cluster's time ("1h"): run the cluster as fast as possible, up to this long

        Raises WaitTimeoutError, whose message has the object's status and its last events.
        """
        condition = conditions.WaitCondition(self._world, what, until, namespace)
        duration = None if within is None else parse_duration(within)
        return deepcopy(self._server.run(conditions.wait(condition, self._server.driver, timeout, duration)))
