"""Webhooks in the same process: Python functions, by the name of the webhook."""

from collections.abc import Callable, Sequence
from typing import Any

from quorate.kube import Obj
from quorate.simulator.apiserver.admission.webhook_client import WebhookCall, WebhookCallError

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
