"""Calls admission webhooks of a served world over HTTPS, without blocking other requests.

Each request has its own `WebhookResponses`. When WebhookPending is raised, `fetch` calls the webhooks and the request is
handled again. Webhooks for writes of controllers are called in the background; `WebhookPending.on_answer` reports the end.
"""

import asyncio
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

import orjson

from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.simulator.apiserver.admission.dynamic.expressions import ALLOWED, WebhookFunctions
from quorate.simulator.apiserver.admission.webhook_client import WebhookCall, WebhookCallError, WebhookPending
from quorate.simulator.loop import RandomStreams, SimulationLoop
from quorate.simulator.server.webhook_post import post

RESPONSE_TTL = 30.0
"""Seconds that a response for a controller stays valid if the controller does not retry at once."""
VOLATILE_METADATA = ("uid", "creationTimestamp", "managedFields")
"""Fields of metadata that differ between two attempts of the same request."""
VOLATILE_TEXT = lazy_regex(
    rb'(?<=")\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z(?=")|(?<="kube-api-access-)[a-z0-9]{5}(?=")'
)
"""Times, such as that of a Lease's renewal, and the names of token volumes, which are new at each attempt."""
REQUEST_UID = object()
"""Placeholder in saved responses for the uid of the request, which differs between attempts."""

Result = Obj | WebhookCallError


@dataclass(slots=True)
class WebhookResponses:
    """The webhook responses for one request so far. `rng` makes its random choices the same at each attempt."""

    known: dict[bytes, Result] = field(default_factory=dict)
    rng: RandomStreams | None = None


class HttpWebhookClient:
    """Calls webhooks over HTTPS. `service_urls` maps "SERVICE.NAMESPACE" to the URL to call, e.g. "https://127.0.0.1:9443"."""

    def __init__(
        self,
        functions: WebhookFunctions,
        simulation_loop: SimulationLoop,
        service_urls: Mapping[str, str] | None = None,
    ) -> None:
        self._functions, self._loop = functions, simulation_loop
        self._service_urls = dict(service_urls or {})
        self._responses: WebhookResponses | None = None
        self._controller_results: dict[bytes, tuple[float, Result]] = {}
        self._waiting: dict[bytes, list[Callable[[], None]]] = {}
        self._tasks: set[asyncio.Task[None]] = set()
        self.on_wake: Callable[[], None] = _do_nothing
        """Called when a controller can continue."""

    @contextmanager
    def using(self, responses: WebhookResponses) -> Iterator[None]:
        """Take the responses of `call` from here within the `with` block."""
        previous, self._responses = self._responses, responses
        try:
            yield
        finally:
            self._responses = previous

    # -- contract.webhooks.WebhookClient

    def call(self, calls: Sequence[WebhookCall]) -> list[Result]:
        """Raises WebhookPending."""
        found = [self._known(call) for call in calls]
        unknown = [call for call, result in zip(calls, found, strict=True) if result is None]
        if unknown:
            raise WebhookPending(unknown) if self._responses is not None else self._call_in_background(unknown)
        if self._responses is None:
            for call in calls:
                self._controller_results.pop(_key(call), None)
        return [_restore_uid(call, result) for call, result in zip(calls, found, strict=True) if result is not None]

    def _known(self, call: WebhookCall) -> Result | None:
        if self._functions.serves(call.webhook):
            return _mask_uid(call, self._functions.call([call])[0])
        if not self._url(call):
            if call.unreachable:
                return WebhookCallError(f'Post "{call.url}": {call.unreachable}')
            if call.is_simulated:
                # Simulated pods run no programs: a ready one counts as a webhook that allows everything.
                return {**call.review, "response": {"uid": REQUEST_UID, **ALLOWED}}
        if self._responses is not None:
            return self._responses.known.get(_key(call))
        saved = self._controller_results.get(_key(call))
        return saved[1] if saved is not None and saved[0] > asyncio.get_running_loop().time() else None

    def _url(self, call: WebhookCall) -> str:
        return self._service_urls.get(call.service, "") or call.served_at

    # -- requests

    async def fetch(self, calls: Sequence[WebhookCall], responses: WebhookResponses) -> None:
        """Call the webhooks concurrently and save their responses."""
        results = await asyncio.gather(*(post(call, self._url(call)) for call in calls))
        responses.known.update(
            (_key(call), _mask_uid(call, response)) for call, response in zip(calls, results, strict=True)
        )

    def _call_in_background(self, calls: Sequence[WebhookCall]) -> WebhookPending:
        """Call the webhooks in the background. Identical calls at the same time share one request."""
        waiting: list[list[Callable[[], None]]] = []
        for call in calls:
            key = _key(call)
            if key not in self._waiting:
                self._waiting[key] = []
                task = asyncio.ensure_future(self._fetch_for_controller(key, call))
                self._tasks.add(task)
                task.add_done_callback(self._tasks.discard)
            waiting.append(self._waiting[key])
        return WebhookPending(calls, waiting)

    async def _fetch_for_controller(self, key: bytes, call: WebhookCall) -> None:
        result = _mask_uid(call, await post(call, self._url(call)))
        now = asyncio.get_running_loop().time()
        self._controller_results = {other: saved for other, saved in self._controller_results.items() if saved[0] > now}
        self._controller_results[key] = now + RESPONSE_TTL, result
        for callback in self._waiting.pop(key):
            self._loop.call_soon(callback)
        self.on_wake()


def _do_nothing() -> None:
    """The default of `on_wake`."""


def _key(call: WebhookCall) -> bytes:
    """Return a key that identical calls share."""
    request = {k: v for k, v in call.review["request"].items() if k != "uid"}
    for field_ in ("object", "oldObject"):
        if request.get(field_):
            request[field_] = _without_volatile_metadata(request[field_])
    text = orjson.dumps((call.webhook, call.url, request), option=orjson.OPT_SORT_KEYS)
    meta = (request.get("object") or {}).get("metadata") or {}
    if meta.get("generateName") and meta.get("name") and request.get("operation") == "CREATE":
        text = text.replace(orjson.dumps(meta["name"]), orjson.dumps(meta["generateName"]))
    return VOLATILE_TEXT.sub(b"", text)


def _without_volatile_metadata(obj: Obj) -> Obj:
    meta: dict[str, Any] = obj.get("metadata") or {}
    return {**obj, "metadata": {k: v for k, v in meta.items() if k not in VOLATILE_METADATA}}


def _restore_uid(call: WebhookCall, result: Result) -> Result:
    """Insert the uid of this attempt into a saved response."""
    if isinstance(result, WebhookCallError) or not isinstance(result.get("response"), dict):
        return result
    uid = result["response"].get("uid")
    return {
        **result,
        "response": {**result["response"], "uid": call.review["request"]["uid"] if uid == REQUEST_UID else uid},
    }


def _mask_uid(call: WebhookCall, result: Result) -> Result:
    """Return the response for saving, with a placeholder for the uid of the request."""
    response = None if isinstance(result, WebhookCallError) else result.get("response")
    if not isinstance(response, dict) or response.get("uid") != call.review["request"]["uid"]:
        return result
    assert isinstance(result, dict)
    return {**result, "response": {**response, "uid": REQUEST_UID}}
