"""Executes plans as API requests and records their events: the one place where a controller's decisions are written."""

from collections import OrderedDict
from dataclasses import replace
from typing import Any, assert_never

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Instant
from quorate.kube.errors import StatusError
from quorate.kube.objects import name_of, non_empty
from quorate.kube.ports import Writer
from quorate.kube.times import micro_time_text, time_text
from quorate.simulator.apiserver.admission.webhook_client import WebhookPending
from quorate.simulator.runtime.controller import (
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

# Records events as client-go does: repeated ones are counted, similar ones combined, floods limited.
#
# (Kubernetes: client-go/tools/record for the legacy form, client-go/tools/events for the scheduler's series.)

BURST, REFILL = 25, 300 * SECOND
"""An object may have 25 events of one source, then one more every five minutes."""
MAX_SIMILAR, SIMILAR_WINDOW = 10, 10 * MINUTE
SERIES_WINDOW = 6 * MINUTE
MAX_ENTRIES = 4096


class _Recorded:
    """An Event that may occur again."""

    def __init__(self, name: str, now: Instant) -> None:
        self.name, self.count, self.first, self.last = name, 1, now, now


Recent = OrderedDict[str, Any]
"""At most MAX_ENTRIES; the first one is dropped. A key is a text of fields, as in client-go: unlike a tuple it is hashed once."""


def _add(recent: Recent, key: str, value: Any) -> None:
    """Add an entry with a new key."""
    recent[key] = value
    if len(recent) > MAX_ENTRIES:
        recent.popitem(False)


class EventRecorder:
    """Writes Events for all controllers of a simulated cluster (client-go: record.EventRecorder).

    `normal`: whether to write those of the type Normal. If not, they still count for the rate limit, so that the others
    are the same.
    """

    def __init__(self, normal: bool = True) -> None:
        self._normal = normal
        self._recorded: Recent = OrderedDict()
        self._similar: Recent = OrderedDict()
        """(time of the last one, *messages) of the events that differ only in their message."""
        self._tokens: Recent = OrderedDict()
        """(tokens left, when) of a source and an object."""
        self._last_stamp = 0

    def record(
        self, event: RecordEvent, writer: Writer, now: Instant, component: str = "", message: str | None = None
    ) -> None:
        """Create the Event, or raise the count of an equal one. An error loses the event, as in Kubernetes.

        `component`: the source, unless the event names one. `message`: in place of the event's.
        """
        component, message = event.component or component, event.message if message is None else message
        try:
            if event.style != "series":
                self._record_legacy(event, component, message, writer, now)
            elif self._normal or event.type != "Normal":
                self._record_series(event, component, message, writer, now)
        except StatusError:
            return

    def _record_legacy(self, event: RecordEvent, component: str, message: str, writer: Writer, now: Instant) -> None:
        meta = event.regarding["metadata"]
        kind, namespace, name = event.regarding["kind"], meta.get("namespace", ""), meta["name"]
        subject = f"{component}\0{event.host}\0{kind}\0{namespace}\0{name}\0{meta.get('uid', '')}"
        if not self._normal and event.type == "Normal":
            self._take_token(subject, now)
            return
        group = f"{subject}\0{event.type}\0{event.reason}"
        if self._too_many_similar(group, message, now):
            key, message = group, f"(combined from similar events): {message}"
        else:
            key = f"{group}\0{event.field_path}\0{message}"
        stamp = self._next_stamp(now)
        recorded = self._recorded.get(key)
        if recorded is None:
            recorded = _Recorded(f"{name}.{stamp:x}", now)
            _add(self._recorded, key, recorded)
        else:
            recorded.count += 1
            self._recorded.move_to_end(key)
        # An event that the rate limit drops still counts, and shows in the count of the next one.
        if not self._take_token(subject, now):
            return
        namespace, last = namespace or "default", time_text(now)
        if recorded.count > 1:
            try:
                writer.patch(
                    "events",
                    namespace,
                    recorded.name,
                    {"count": recorded.count, "lastTimestamp": last, "message": message},
                )
                return
            except StatusError as error:
                if error.reason != "NotFound":
                    raise
        writer.create(
            "events",
            {
                **_new_event(event, namespace, recorded.name, message),
                "source": non_empty(component=component, host=event.host),
                "firstTimestamp": time_text(recorded.first),
                "lastTimestamp": last,
                "count": recorded.count,
                "eventTime": None,
                "reportingComponent": component,
                "reportingInstance": event.host,
            },
        )

    def _too_many_similar(self, group: str, message: str, now: Instant) -> bool:
        """Whether this is the tenth or later event that differs only in its message, without a long pause between them."""
        similar = self._similar.get(group)
        if similar is None:
            _add(self._similar, group, (now, message))
            return False
        self._similar.move_to_end(group)
        messages = {message} if now - similar[0] > SIMILAR_WINDOW else {*similar[1:], message}
        too_many = len(messages) >= MAX_SIMILAR
        if too_many:
            messages.remove(min(messages - {message}))
        self._similar[group] = (now, *sorted(messages))
        return too_many

    def _take_token(self, subject: str, now: Instant) -> bool:
        known = self._tokens.get(subject)
        if known is None:
            _add(self._tokens, subject, (BURST - 1, now))
            return True
        tokens, when = known
        if now != when:
            tokens = min(BURST, tokens + (now - when) / REFILL)
        is_left: bool = tokens >= 1
        self._tokens[subject] = (tokens - 1 if is_left else tokens), now
        return is_left

    def _next_stamp(self, now: Instant) -> int:
        """Return the end of the next name, in nanoseconds: two events at the same instant need different names."""
        stamp = self._last_stamp = now * 1000 if now * 1000 > self._last_stamp else self._last_stamp + 1
        return stamp

    def _record_series(self, event: RecordEvent, component: str, message: str, writer: Writer, now: Instant) -> None:
        meta = event.regarding["metadata"]
        key = (
            f"\0series\0{event.type}\0{event.action}\0{event.reason}\0{component}\0{event.regarding['kind']}\0"
            f"{meta.get('namespace', '')}\0{meta['name']}\0{meta.get('uid', '')}\0{meta.get('resourceVersion', '')}"
        )
        namespace, recorded = meta.get("namespace") or "default", self._recorded.get(key)
        if recorded is not None and now - recorded.last <= SERIES_WINDOW:
            recorded.count += 1
            recorded.last = now
            series = {"count": recorded.count, "lastObservedTime": micro_time_text(now)}
            writer.patch("events", namespace, recorded.name, {"series": series})
            return
        name = f"{meta['name']}.{self._next_stamp(now):x}"
        writer.create(
            "events",
            {
                **_new_event(event, namespace, name, message),
                "action": event.action,
                "eventTime": micro_time_text(now),
                "reportingComponent": component,
                "reportingInstance": f"{component}-quorate",
                "source": {},
                "firstTimestamp": None,
                "lastTimestamp": None,
            },
        )
        self._recorded.pop(key, None)
        _add(self._recorded, key, _Recorded(name, now))


def _new_event(event: RecordEvent, namespace: str, name: str, message: str) -> Obj:
    """Return the fields that both styles of Events have."""
    obj, meta = event.regarding, event.regarding["metadata"]
    involved = non_empty(
        kind=obj["kind"],
        namespace=meta.get("namespace"),
        name=meta["name"],
        uid=meta.get("uid"),
        apiVersion=obj["apiVersion"],
        resourceVersion=meta.get("resourceVersion"),
        fieldPath=event.field_path,
    )
    return {
        "kind": "Event",
        "apiVersion": "v1",
        "metadata": {"name": name, "namespace": namespace},
        "involvedObject": involved,
        "reason": event.reason,
        "message": message,
        "type": event.type,
    }


# Executes plans as API requests: the one place where a controller's decisions are written.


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
                    message = message.replace("{name}", name_of(written))
                self.recorder.record(events.on_success, self.writer, now, self.component, message)
            if written:
                self._written = max(self._written, int(written["metadata"].get("resourceVersion") or 0))
        return None

    def _send(self, action: Request) -> Obj | None:
        writer = self.writer
        match action:
            case Update():
                return writer.update(action.resource, action.obj, action.subresource)
            case Patch():
                return writer.patch(*action.ref, action.body, action.type, action.subresource)
            case Create():
                return writer.create(action.resource, action.obj)
            case Delete():
                return writer.delete(
                    *action.ref,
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
