"""The port through which an API server calls admission webhooks.

A simulated cluster answers them with functions (`apiserver.admission`); `quorate sim up` calls them over HTTPS.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any, Protocol

from quorate.kube import Obj


@dataclass(frozen=True, slots=True)
class WebhookCall:
    """One call of a webhook.

    webhook             its name, e.g. "pods.policy.example"
    url                 the URL with its query, as errors show it
    address             "host:port" behind a Service reference; "" if the webhook has a URL
    unreachable         why the Service has no reachable address, e.g. 'service "policy" not found'; "" if it has one
    ca_bundle           PEM in base64; "" for the system's authorities
    timeout             seconds
    review              the AdmissionReview
    service             "policy.default" for a Service reference, "" for a URL
    served_at           where that Service is served instead, by its own annotation, e.g. "https://127.0.0.1:9443"
    is_simulated        whether the pods behind the address are simulated, and so run no server
    """

    webhook: str
    url: str
    address: str
    unreachable: str
    ca_bundle: str
    timeout: int
    review: Obj
    service: str = ""
    served_at: str = ""
    is_simulated: bool = False


class WebhookCallError(Exception):
    """A webhook did not answer as one; the message is what Kubernetes says after "failed to call webhook: "."""


class WebhookPending(Exception):
    """The answers to these calls are not known yet. Nothing has been written: get the answers, then repeat the request.

    `on_answer(call)` runs `call()` when one of the answers arrives, if the calls are made in the background.
    """

    def __init__(self, calls: Sequence[WebhookCall], waiting: "Sequence[list[Callable[[], None]]]" = ()) -> None:
        super().__init__(", ".join(call.webhook for call in calls))
        self.calls, self._waiting = tuple(calls), waiting

    def on_answer(self, call: Callable[[], None]) -> None:
        for waiting in self._waiting:
            waiting.append(call)


class WebhookClient(Protocol):
    def call(self, calls: Sequence[WebhookCall]) -> Sequence[Obj | WebhookCallError]:
        """Return the AdmissionReview responses in order of the calls. Raises WebhookPending before anything has happened."""
        ...


# Webhooks in the same process: Python functions, by the name of the webhook.

Function = Callable[[Obj], Obj]
"""From the AdmissionRequest to the AdmissionResponse, which need not repeat the uid; its patch may be a plain list.

A function of a module, or anything else that can be pickled. It may raise WebhookCallError with the reason alone, e.g.
"context deadline exceeded".
"""

ALLOWED: Obj = {"allowed": True}


class WebhookFunctions:
    """Answers webhook calls with Python functions.

    A webhook without a function allows every request: a rehearsed cluster has the configurations, but not the servers.
    """

    def __init__(self) -> None:
        self._of: dict[str, Function] = {}

    def serve(self, webhook: str, function: Function) -> None:
        """Answer the calls of a webhook with this function from now on."""
        self._of[webhook] = function

    def serves(self, webhook: str) -> bool:
        return webhook in self._of

    def call(self, calls: Sequence[WebhookCall]) -> list[Obj | WebhookCallError]:
        return [self._answer(call) for call in calls]

    def _answer(self, call: WebhookCall) -> Obj | WebhookCallError:
        function = self._of.get(call.webhook)
        request = call.review["request"]
        try:
            response: Any = ALLOWED if function is None else function(request)
        except WebhookCallError as error:
            return WebhookCallError(f'Post "{call.url}": {error}')
        if not isinstance(response, dict):
            return {**call.review, "response": response}
        return {**call.review, "response": {"uid": request["uid"], **response}}
