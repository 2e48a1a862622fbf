"""Client of the control endpoints of a running simulated cluster: clock, faults and snapshots."""

from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any
from urllib.parse import quote

from quorate.errors import QuorateError
from quorate.simulator.server.kubeconfig import KubeconfigError, current_world, read_endpoint
from quorate.simulator.server.running import RunningWorldError, choose_world, kubeconfig_variable, running_worlds
from quorate.system.http_client import NoResponseError, json_of, pool_manager, request

if TYPE_CHECKING:
    import urllib3

MAX_WAIT = 600.0
"""Seconds. The response to an advance comes after the cluster has run through it."""
Json = dict[str, Any]


class WorldError(QuorateError):
    """The cluster does not respond, or rejects the request. The message gives the reason."""


def find_world(kubeconfig: Path | None, context: str | None = None) -> tuple[Path, str | None]:
    """Return the kubeconfig and context (None: the current one) of the simulated cluster that the options select.

    Without `kubeconfig`, $KUBECONFIG is tried first, then `choose_world`. Raises WorldError.
    """
    if kubeconfig is not None:
        return kubeconfig, context
    try:
        for path in kubeconfig_variable():
            if current_world(path, context) is not None:  # it may run on another machine
                return path, context
        world = choose_world(running_worlds(), context)
    except (RunningWorldError, KubeconfigError) as error:
        raise WorldError(str(error)) from None
    return Path(world.kubeconfig), world.name


class WorldClient:
    """Client for a cluster that `quorate sim up` serves, see `find_world`. Every method raises WorldError."""

    def __init__(self, kubeconfig: Path | None = None, context: str | None = None, wait: float = MAX_WAIT) -> None:
        self.kubeconfig, self.context, self.wait = kubeconfig, context, wait

    def clock(self) -> Json:
        """Return {"now": RFC 3339, "speed": factor}."""
        return self._call("GET", "clock")

    def advance(self, by: str) -> Json:
        """Advance the simulated clock by `by`, e.g. "10m". Returns the same as `clock`."""
        return self._call("POST", "clock", {"advance": by})

    def faults(self) -> list[Json]:
        """Return the active faults: `id`, `fault`, `arguments`, `since`, `until`."""
        items: list[Json] = self._call("GET", "faults")["items"]
        return items

    def fault(self, id: str) -> Json:
        return self._call("GET", f"faults/{quote(id, safe='')}")

    def inject(self, fault: str, arguments: dict[str, Any], duration: str | None) -> Json:
        body = {"fault": fault, "arguments": arguments}
        return self._call("POST", "faults", body if duration is None else {**body, "for": duration})

    def clear(self, id: str) -> Json:
        return self._call("DELETE", f"faults/{quote(id, safe='')}")

    def clear_all(self) -> list[Json]:
        items: list[Json] = self._call("DELETE", "faults")["items"]
        return items

    def snapshot(self) -> bytes:
        """Return a snapshot of the cluster, as `snapshots.pack` packs it."""
        return self._request("GET", "snapshot", None).data

    @cached_property
    def _endpoint(self) -> tuple[str, str, bytes | None]:
        self.kubeconfig, context_name = find_world(self.kubeconfig, self.context)
        try:
            return read_endpoint(self.kubeconfig, context_name)
        except KubeconfigError as error:
            raise WorldError(str(error)) from None

    def _call(self, method: str, path: str, body: Json | None = None) -> Json:
        content = json_of(self._request(method, path, body))
        if not isinstance(content, dict):
            raise WorldError(
                f"the server of {self.kubeconfig} is not a simulated cluster: unexpected response to {path}"
            )
        return content

    def _request(self, method: str, path: str, body: Json | None) -> "urllib3.BaseHTTPResponse":
        server, token, authority = self._endpoint
        headers = {"Authorization": f"Bearer {token}"}
        try:
            with pool_manager(server, ca_cert_data=authority and authority.decode()) as pool:
                response = request(
                    pool, method, f"{server}/quorate/{path}", json=body, headers=headers, timeout=self.wait
                )
        except (NoResponseError, ValueError) as error:
            raise WorldError(
                f"cannot connect to the simulated cluster at {server} (from {self.kubeconfig}): {error}"
            ) from None
        if response.status >= 300:
            status = json_of(response)
            raise WorldError(status["message"] if isinstance(status, dict) and "message" in status else response.reason)
        return response
