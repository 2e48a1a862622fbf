"""The API of a world for the HTTP application."""

from collections.abc import Callable, Mapping
from typing import Any

from quorate.kube.errors import StatusError
from quorate.monitoring.change_metrics import RESOURCES, ChangeMetrics
from quorate.monitoring.metrics import Exposition
from quorate.simulator.apiserver.access.authenticate import Authenticator, Authority, Certificate, Keys
from quorate.simulator.apiserver.access.user import ANONYMOUS, User
from quorate.simulator.apiserver.handler import LogRequest, RequestHandler, Response, WatchRequest
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse, error_response
from quorate.simulator.apiserver.store.store import Change
from quorate.simulator.faults.injection.injector import FaultInjector
from quorate.simulator.random_streams import RandomStreams
from quorate.simulator.server.keys import TokenKeys
from quorate.simulator.server.snapshot import WorldSnapshot
from quorate.simulator.server.webhooks import HttpWebhookClient, WebhookResponses
from quorate.simulator.snapshots import take_snapshot
from quorate.simulator.world import World

READS = frozenset({"GET", "HEAD"})
WATCH_CACHE_SIZE = 20_000
"""Changes in memory for watches to resume from."""


class WorldApi:
    """A world's API server for `edge.app` (implements `edge.app.Api`).

    token         the administrator's bearer token; "": every client is the administrator
    service_urls  URLs that replace Services of webhooks, see `edge.webhooks.HttpWebhookClient`
    """

    def __init__(
        self, world: World, token: str = "", keys: Keys | None = None, service_urls: Mapping[str, str] | None = None
    ) -> None:
        self._world, self._front = world, world.handler
        self._exposition = Exposition()
        self._changes: ChangeMetrics | None = None
        self.webhooks = HttpWebhookClient(world.server.webhook_functions, world.loop, service_urls)
        world.server.dynamic_admission.webhook_client = self.webhooks
        authenticator = Authenticator(world.reader, world.loop, token, keys or TokenKeys())
        self._authenticator = world.server.authorizer.authenticator = authenticator

    @property
    def handler(self) -> RequestHandler:
        return self._front

    @property
    def faults(self) -> FaultInjector:
        return self._world.faults

    def take_snapshot(self) -> WorldSnapshot:
        return take_snapshot(self._world)

    def trust(self, authority: Authority) -> None:
        """Sign with this CA from now on, and write its certificate to kube-system.

        From there controllers copy it to each namespace's kube-root-ca.crt.
        """
        self._world.server.authorizer.authority = authority
        meta = {"name": "extension-apiserver-authentication", "namespace": "kube-system"}
        config_map = {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": meta,
            "data": {"client-ca-file": authority.certificate.decode()},
        }
        client = self._world.client("system:apiserver", "kube-apiserver")
        present = self._world.get("configmaps", meta["namespace"], meta["name"]) is not None
        (client.update if present else client.create)("configmaps", config_map)

    def metrics(self) -> bytes:
        # Counting begins with the first scrape, so a world that is never scraped does not pay for it.
        self._changes = self._changes or _count_changes(self._world)
        return self._exposition.render(self._world.reader, self._world.now) + self._changes.render()

    def dns(self, question: bytes, tcp: bool) -> bytes | None:
        from quorate.simulator.dns.message import respond

        return respond(self._world.reader, question, self._world.store.revision, tcp)

    def authenticate(self, authorization: str, certificate: Certificate | None) -> User | None:
        user = self._authenticator.authenticate(authorization, certificate)
        # As in kube-apiserver, anonymous users exist only where roles say what they may do.
        return ANONYMOUS if user is None and self._world.server.authorizer.authorization == "rbac" else user

    def authorization_error(self, method: str, path: str, headers: dict[str, str], user: User) -> HttpResponse | None:
        try:
            self._world.server.authorizer.authorize(HttpRequest(method, path, {}, headers, user=user))
        except StatusError as status:
            return error_response(status)
        return None

    def handle(
        self,
        method: str,
        path: str,
        query: dict[str, str],
        headers: dict[str, str],
        body: bytes,
        user: User,
        responses: WebhookResponses,
    ) -> Response:
        request, server = HttpRequest(method, path, query, headers, body, user), self._world.server
        if method in READS or not server.dynamic_admission.configurations.has_webhooks:
            return self._front.handle(request)
        if responses.rng is None:
            responses.rng = RandomStreams(server.rng.stream("requests").getrandbits(62))
        server_rng, server.rng = server.rng, responses.rng.restart()
        try:
            with self.webhooks.using(responses):
                return self._front.handle(request)
        finally:
            server.rng = server_rng

    def is_stream(self, response: Any) -> bool:
        return not isinstance(response, HttpResponse)

    def open_stream(self, request: WatchRequest | LogRequest, send: Callable[[bytes], None]) -> Any:
        """Return the opened watch or log, or the response with the error."""
        try:
            return request.open(self._world.store, send)
        except StatusError as status:
            return error_response(status)


def _count_changes(world: World) -> ChangeMetrics:
    changes = ChangeMetrics()
    for resource in RESOURCES:
        for obj in world.reader.list(resource):
            changes.on_change(resource, None, obj, world.now)

    def on_commit(change: Change) -> None:
        changes.on_change(change.resource, change.old, None if change.type == "DELETED" else change.new, world.now)

    world.store.subscribe(on_commit)
    return changes
