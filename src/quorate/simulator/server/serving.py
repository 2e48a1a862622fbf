"""The API of a world for the HTTP application."""

from collections.abc import Mapping

from quorate.monitoring.change_metrics import RESOURCES, ChangeMetrics
from quorate.monitoring.metrics import Exposition
from quorate.simulator.apiserver.access.authenticate import Authenticator, Authority, Certificate, Keys
from quorate.simulator.apiserver.access.user import ANONYMOUS, User
from quorate.simulator.apiserver.handler import Response
from quorate.simulator.apiserver.http import HttpRequest
from quorate.simulator.apiserver.store import Change
from quorate.simulator.loop import RandomStreams
from quorate.simulator.server.keys import TokenKeys
from quorate.simulator.server.webhooks import HttpWebhookClient, WebhookResponses
from quorate.simulator.world import World

READS = frozenset({"GET", "HEAD"})
WATCH_CACHE_SIZE = 20_000
"""Changes in memory for watches to resume from."""


class WorldApi:
    """A world with what it needs to be served: credentials, webhooks over HTTPS, and metrics.

    token         the administrator's bearer token; "": every client is the administrator
    service_urls  URLs that replace Services of webhooks, see `HttpWebhookClient`
    """

    def __init__(
        self, world: World, token: str = "", keys: Keys | None = None, service_urls: Mapping[str, str] | None = None
    ) -> None:
        self.world, self._front = world, world.handler
        self._exposition = Exposition()
        self._changes: ChangeMetrics | None = None
        self.webhooks = HttpWebhookClient(world.server.webhook_functions, world.loop, service_urls)
        world.server.dynamic_admission.webhook_client = self.webhooks
        authenticator = Authenticator(world.reader, world.loop, token, keys or TokenKeys())
        self._authenticator = world.server.authorizer.authenticator = authenticator

    def trust(self, authority: Authority) -> None:
        """Sign with this CA from now on, and write its certificate to kube-system.

        From there controllers copy it to each namespace's kube-root-ca.crt.
        """
        self.world.server.authorizer.authority = authority
        meta = {"name": "extension-apiserver-authentication", "namespace": "kube-system"}
        config_map = {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": meta,
            "data": {"client-ca-file": authority.certificate.decode()},
        }
        client = self.world.client("system:apiserver", "kube-apiserver")
        present = self.world.get("configmaps", meta["namespace"], meta["name"]) is not None
        (client.update if present else client.create)("configmaps", config_map)

    def metrics(self) -> bytes:
        """Return the metrics in Prometheus' text format."""
        # Counting begins with the first scrape, so a world that is never scraped does not pay for it.
        self._changes = self._changes or _count_changes(self.world)
        return self._exposition.render(self.world.reader, self.world.now) + self._changes.render()

    def dns(self, question: bytes, tcp: bool) -> bytes | None:
        """Return the response to a DNS message; None to send none."""
        from quorate.simulator.dns.message import respond

        return respond(self.world.reader, question, self.world.store.revision, tcp)

    def authenticate(self, authorization: str, certificate: Certificate | None) -> User | None:
        """Return the user of a request; None if it has no credentials. Raises InvalidTokenError."""
        user = self._authenticator.authenticate(authorization, certificate)
        # As in kube-apiserver, anonymous users exist only where roles say what they may do.
        return ANONYMOUS if user is None and self.world.server.authorizer.authorization == "rbac" else user

    def handle(self, request: HttpRequest, responses: WebhookResponses) -> Response:
        """Raises WebhookPending while webhooks still have to be called; nothing has been changed then."""
        server = self.world.server
        if request.method in READS or not server.dynamic_admission.configurations.has_webhooks:
            return self._front.handle(request)
        if responses.rng is None:
            responses.rng = RandomStreams(server.rng.stream("requests").getrandbits(62))
        server_rng, server.rng = server.rng, responses.rng.restart()
        try:
            with self.webhooks.using(responses):
                return self._front.handle(request)
        finally:
            server.rng = server_rng


def _count_changes(world: World) -> ChangeMetrics:
    changes = ChangeMetrics()
    for resource in RESOURCES:
        for obj in world.reader.list(resource):
            changes.on_change(resource, None, obj, world.now)

    def on_commit(change: Change) -> None:
        changes.on_change(change.resource, change.old, None if change.type == "DELETED" else change.new, world.now)

    world.store.subscribe(on_commit)
    return changes
