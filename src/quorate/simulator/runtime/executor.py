"""Executes plans as API requests: the one place where a controller's decisions are written."""

from dataclasses import replace
from typing import Any, assert_never

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.errors import StatusError
from quorate.kube.ports import Writer
from quorate.simulator.apiserver.admission.webhook_client import WebhookPending
from quorate.simulator.runtime.plan import (
    Bind,
    Chain,
    Create,
    Delete,
    Evict,
    IssueToken,
    Patch,
    Plan,
    RecordEvent,
    Request,
    SignCertificate,
    Update,
)
from quorate.simulator.runtime.recorder import EventRecorder


def _status_after_error(plan: Plan, error: StatusError) -> Update | Patch | None:
    match plan.status_on_error:
        case "same":
            return plan.status
        case "none":
            return None
        case Update() as update:
            return replace(update, obj={**update.obj, "status": _fill_in(update.obj.get("status"), error.message)})
        case Patch() as patch:
            return replace(patch, body=_fill_in(patch.body, error.message))


def _fill_in(value: Any, message: str) -> Any:
    """Return the same data with `{error}` in its strings replaced by `message`."""
    match value:
        case str():
            return value.replace("{error}", message) if "{error}" in value else value
        case dict():
            return {k: _fill_in(v, message) for k, v in value.items()}
        case list():
            return [_fill_in(v, message) for v in value]
    return value


def _is_ignored(error: StatusError, ignore: frozenset[str]) -> bool:
    causes = (error.details or {}).get("causes") or ()
    return error.reason in ignore or any(cause.get("reason") in ignore for cause in causes)


class PlanExecutor:
    """Executes the plans of one controller."""

    def __init__(self, component: str, writer: Writer, recorder: EventRecorder) -> None:
        self.component, self.writer, self.recorder = component, writer, recorder
        self._written = 0

    def execute(self, plan: Plan, now: Instant) -> tuple[int, StatusError | WebhookPending | None]:
        """Execute the plan. Return the last revision written (0: none) and the first error that is not ignored.

        Stops at a request that waits for a webhook: the key is synced again once the webhook has answered.
        """
        self._written = 0
        error: StatusError | None = None
        try:
            for batch in plan.batches:
                for chain in batch:
                    failed = self._run_chain(chain, now)
                    error = error or failed
                if error:
                    break
            if plan.on_error == "continue":
                for action in plan.actions:
                    failed = self._run_chain((action,), now)
                    error = error or failed
            elif plan.actions and not error:
                error = self._run_chain(plan.actions, now)
            status = _status_after_error(plan, error) if error else plan.status
            if status is not None:
                failed = self._run_chain((status,), now)
                error = error or failed
        except WebhookPending as pending:
            return self._written, pending
        return self._written, error

    def _run_chain(self, chain: Chain, now: Instant) -> StatusError | None:
        """Execute actions up to the first error that is not ignored, and return it."""
        for action in chain:
            if isinstance(action, RecordEvent):
                self.recorder.record(action, self.writer, now, self.component)
                continue
            events = action.events
            try:
                written = self._send(action)
            except StatusError as error:
                if _is_ignored(error, events.ignore):
                    continue
                failures = events.on_failure or ()
                for event in failures if isinstance(failures, tuple) else (failures,):
                    self.recorder.record(
                        event, self.writer, now, self.component, event.message.replace("{error}", error.message)
                    )
                return error
            if events.on_success is not None:
                message = events.on_success.message
                if written and "{name}" in message:
                    message = message.replace("{name}", written["metadata"]["name"])
                self.recorder.record(events.on_success, self.writer, now, self.component, message)
            if written:
                revision = int(written["metadata"].get("resourceVersion") or 0)
                if revision > self._written:
                    self._written = revision
        return None

    def _send(self, action: Request) -> Obj | None:
        writer = self.writer
        # The frequent ones first, without `match`, which is slower.
        if isinstance(action, Update):
            return writer.update(action.resource, action.obj, action.subresource)
        if isinstance(action, Patch):
            ref = action.ref
            return writer.patch(ref.resource, ref.namespace, ref.name, action.body, action.type, action.subresource)
        if isinstance(action, Create):
            return writer.create(action.resource, action.obj)
        match action:
            case Delete():
                ref = action.ref
                return writer.delete(
                    ref.resource,
                    ref.namespace,
                    ref.name,
                    uid=action.uid,
                    resource_version=action.resource_version,
                    grace_seconds=action.grace_seconds,
                    propagation=action.propagation,
                )
            case Evict():
                return writer.evict(action.namespace, action.name, action.grace_seconds)
            case Bind():
                return writer.bind(action.namespace, action.name, action.uid, action.node)
            case IssueToken():
                return writer.issue_token(action.secret, action.claims)
            case SignCertificate():
                return writer.sign_certificate(action.request)
            case _:
                assert_never(action)
