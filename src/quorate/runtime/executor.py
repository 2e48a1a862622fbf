"""Executes plans as API requests: the one place where a controller's decisions are written."""

from typing import Any, assert_never

from quorate.contract.errors import StatusError
from quorate.contract.plan import (
    Bind,
    Chain,
    Create,
    Delete,
    Evict,
    IssueToken,
    Obj,
    Patch,
    Plan,
    RecordEvent,
    Request,
    SignCertificate,
    Update,
)
from quorate.contract.ports import Writer
from quorate.contract.webhooks import WebhookPending
from quorate.kernel.clock import Instant
from quorate.kernel.dataclass import replace
from quorate.runtime.recorder import EventRecorder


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

    def execute(self, plan: Plan, now: Instant) -> tuple[int, StatusError | WebhookPending | None]:
        """Execute the plan. Return the last revision written (0: none) and the first error that is not ignored.

        Stops at a request that waits for a webhook: the key is synced again once the webhook has answered.
        """
        continues = plan.on_error == "continue"
        last = tuple((action,) for action in plan.actions) if continues else (plan.actions,)
        revisions, errors = [0], list[StatusError]()
        try:
            for batch in (*plan.batches, last):
                if not errors or (continues and batch is last):
                    for chain in batch:
                        self._run_chain(chain, now, revisions, errors)
            status = _status_after_error(plan, errors[0]) if errors else plan.status
            if status is not None:
                self._run_chain((status,), now, revisions, errors)
        except WebhookPending as pending:
            return max(revisions), pending
        return max(revisions), errors[0] if errors else None

    def record(self, event: RecordEvent, now: Instant) -> None:
        self.recorder.record(event if event.component else replace(event, component=self.component), self.writer, now)

    def _run_chain(self, chain: Chain, now: Instant, revisions: list[int], errors: list[StatusError]) -> None:
        """Execute actions up to the first error. Append the revisions written to `revisions`, and the error to `errors`."""
        for action in chain:
            if isinstance(action, RecordEvent):
                self.record(action, now)
                continue
            events = action.events
            try:
                written_obj = self._send(action)
            except StatusError as error:
                if _is_ignored(error, events.ignore):
                    continue
                failures = events.on_failure or ()
                for event in failures if isinstance(failures, tuple) else (failures,):
                    self.record(replace(event, message=event.message.replace("{error}", error.message)), now)
                errors.append(error)
                return
            if events.on_success is not None:
                event = events.on_success
                if written_obj and "{name}" in event.message:
                    event = replace(event, message=event.message.replace("{name}", written_obj["metadata"]["name"]))
                self.record(event, now)
            if written_obj:
                revisions.append(int(written_obj["metadata"].get("resourceVersion") or 0))

    def _send(self, action: Request) -> Obj | None:
        writer = self.writer
        match action:
            case Create():
                return writer.create(action.resource, action.obj)
            case Update():
                return writer.update(action.resource, action.obj, action.subresource)
            case Patch():
                ref = action.ref
                return writer.patch(ref.resource, ref.namespace, ref.name, action.body, action.type, action.subresource)
            case Delete():
                ref = action.ref
                return writer.delete(
                    ref.resource, ref.namespace, ref.name, uid=action.uid, resource_version=action.resource_version,
                    grace_seconds=action.grace_seconds, propagation=action.propagation,
                )  # fmt: skip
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
