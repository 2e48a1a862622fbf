"""Records events as client-go does: repeated ones are counted, similar ones combined, floods limited.

(Kubernetes: client-go/tools/record for the legacy form, client-go/tools/events for the scheduler's series.)
"""

from collections import OrderedDict
from typing import Any

from quorate.contract.errors import StatusError
from quorate.contract.plan import Obj, RecordEvent
from quorate.contract.ports import Writer
from quorate.kernel.clock import MINUTE, SECOND, Instant
from quorate.kernel.dataclass import dataclass
from quorate.objects.times import micro_time_text, time_text

BURST, REFILL = 25, 300 * SECOND
"""An object may have 25 events of one source, then one more every five minutes."""
MAX_SIMILAR, SIMILAR_WINDOW = 10, 10 * MINUTE
SERIES_WINDOW = 6 * MINUTE
MAX_ENTRIES = 4096


@dataclass(slots=True)
class _Recorded:
    namespace: str
    name: str
    count: int
    first: Instant
    last: Instant


@dataclass(slots=True)
class _Tokens:
    left: float
    at: Instant


class _Recent(OrderedDict[Any, Any]):
    """The most recently used entries."""

    def put(self, key: Any, value: Any) -> None:
        self[key] = value
        self.move_to_end(key)
        if len(self) > MAX_ENTRIES:
            self.popitem(last=False)


class EventRecorder:
    """Writes Events for all controllers of a world (client-go: record.EventRecorder).

    `normal`: whether to write those of the type Normal. If not, they still count for the rate limit, so that the others
    are the same.
    """

    def __init__(self, normal: bool = True) -> None:
        self._normal = normal
        self._recorded = _Recent()
        self._similar = _Recent()
        self._tokens = _Recent()
        self._last_stamp = 0

    def record(self, event: RecordEvent, writer: Writer, now: Instant) -> None:
        """Create the Event, or raise the count of an equal one. An error loses the event, as in Kubernetes."""
        if event.style == "series":
            self._record_series(event, writer, now)
        else:
            self._record_legacy(event, writer, now)

    def _record_legacy(self, event: RecordEvent, writer: Writer, now: Instant) -> None:
        meta = event.regarding["metadata"]
        subject = (
            event.component, event.host,
            event.regarding["kind"], meta.get("namespace", ""), meta["name"], meta.get("uid", ""),
        )  # fmt: skip
        if event.type == "Normal" and not self._normal:
            self._take_token(subject, now)
            return
        group = (*subject, event.type, event.reason)
        message = event.message
        key: tuple[Any, ...] = (*group, event.field_path, message)
        if self._too_many_similar(group, message, now):
            key, message = group, f"(combined from similar events): {message}"
        obj = self._legacy_event(event, message, now)
        recorded = self._recorded.get(key)
        if recorded is None:
            recorded = _Recorded(obj["metadata"]["namespace"], obj["metadata"]["name"], 1, now, now)
        else:
            recorded.count += 1
        self._recorded.put(key, recorded)
        # An event that the rate limit drops still counts, and shows in the count of the next one.
        if not self._take_token(subject, now):
            return
        try:
            if recorded.count > 1:
                body = {"count": recorded.count, "lastTimestamp": time_text(now), "message": message}
                try:
                    writer.patch_event(recorded.namespace, recorded.name, body)
                    return
                except StatusError as error:
                    if error.reason != "NotFound":
                        raise
            named = {**obj["metadata"], "name": recorded.name}
            first = time_text(recorded.first)
            writer.create_event({**obj, "metadata": named, "count": recorded.count, "firstTimestamp": first})
        except StatusError:
            return

    def _too_many_similar(self, group: tuple[str, ...], message: str, now: Instant) -> bool:
        """Whether this is the tenth or later event that differs only in its message, without a long pause between them."""
        messages, last = self._similar.get(group, (set(), now))
        if now - last > SIMILAR_WINDOW:
            messages = set()
        messages.add(message)
        self._similar.put(group, (messages, now))
        if len(messages) < MAX_SIMILAR:
            return False
        messages.discard(min(messages - {message}, default=message))
        return True

    def _take_token(self, subject: tuple[str, ...], now: Instant) -> bool:
        tokens = self._tokens.get(subject)
        if tokens is None:
            tokens = _Tokens(BURST, now)
            self._tokens.put(subject, tokens)
        tokens.left = min(BURST, tokens.left + (now - tokens.at) / REFILL)
        tokens.at = now
        if tokens.left < 1:
            return False
        tokens.left -= 1
        return True

    def _legacy_event(self, event: RecordEvent, message: str, now: Instant) -> Obj:
        obj = self._common_fields(event, message, now)
        stamp = time_text(now)
        source = {"component": event.component}
        if event.host:
            source["host"] = event.host
        obj |= {"source": source, "firstTimestamp": stamp, "lastTimestamp": stamp, "count": 1, "eventTime": None}
        obj |= {"reportingComponent": event.component, "reportingInstance": event.host}
        return obj

    def _common_fields(self, event: RecordEvent, message: str, now: Instant) -> Obj:
        meta = event.regarding["metadata"]
        # Two events at the same instant need different names.
        self._last_stamp = max(self._last_stamp + 1, now * 1000)
        involved = {
            "kind": event.regarding["kind"], "namespace": meta.get("namespace"), "name": meta["name"], "uid": meta.get("uid"),
            "apiVersion": event.regarding["apiVersion"], "resourceVersion": meta.get("resourceVersion"),
            "fieldPath": event.field_path,
        }  # fmt: skip
        return {
            "apiVersion": "v1", "kind": "Event",
            "metadata": {"name": f"{meta['name']}.{self._last_stamp:x}", "namespace": meta.get("namespace") or "default"},
            "involvedObject": {k: v for k, v in involved.items() if v},
            "reason": event.reason, "message": message, "type": event.type,
        }  # fmt: skip

    def _record_series(self, event: RecordEvent, writer: Writer, now: Instant) -> None:
        if event.type == "Normal" and not self._normal:
            return
        meta = event.regarding["metadata"]
        key = (
            "series", event.type, event.action, event.reason, event.component,
            event.regarding["kind"], meta.get("namespace", ""), meta["name"], meta.get("uid", ""), meta.get("resourceVersion", ""),
        )  # fmt: skip
        recorded = self._recorded.get(key)
        try:
            if recorded is not None and now - recorded.last <= SERIES_WINDOW:
                recorded.count += 1
                recorded.last = now
                series = {"count": recorded.count, "lastObservedTime": micro_time_text(now)}
                writer.patch_event(recorded.namespace, recorded.name, {"series": series})
                return
            obj = self._common_fields(event, event.message, now)
            obj |= {
                "action": event.action, "eventTime": micro_time_text(now), "reportingComponent": event.component,
                "reportingInstance": f"{event.component}-quorate", "source": {}, "firstTimestamp": None, "lastTimestamp": None,
            }  # fmt: skip
            writer.create_event(obj)
            self._recorded.put(key, _Recorded(obj["metadata"]["namespace"], obj["metadata"]["name"], 1, now, now))
        except StatusError:
            return
