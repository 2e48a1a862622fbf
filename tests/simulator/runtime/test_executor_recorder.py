"""Events as client-go's correlator writes them: counted, combined, rate-limited."""

from typing import Any

import pytest

from quorate.kube import Obj
from quorate.kube.clock import EPOCH, MINUTE, SECOND
from quorate.kube.errors import StatusError
from quorate.simulator.runtime.controller import RecordEvent
from quorate.simulator.runtime.executor import BURST, EventRecorder

POD: Obj = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "a", "namespace": "shop", "uid": "u", "resourceVersion": "7"},
}


class Written:
    """Events by name, as a server would keep them."""

    def __init__(self) -> None:
        self.events: dict[str, Obj] = {}
        self.refusing: StatusError | None = None

    def create(self, resource: str, obj: Obj) -> Obj:
        if self.refusing is not None:
            raise self.refusing
        self.events[obj["metadata"]["name"]] = obj
        return obj

    def patch(self, resource: str, namespace: str, name: str, body: Obj) -> Obj:
        assert namespace == "shop"
        if name not in self.events:
            raise StatusError("NotFound", f'events "{name}" not found')
        self.events[name] = {**self.events[name], **body}
        return self.events[name]

    @property
    def only(self) -> Obj:
        (event,) = self.events.values()
        return event


@pytest.fixture
def written() -> Written:
    return Written()


@pytest.fixture
def record(written: Written) -> Any:
    recorder = EventRecorder()

    def record_event(message: str = "it hurts", after: int = 0, **more: Any) -> None:
        recorder.record(RecordEvent(POD, "Warning", "Hurt", message, **more), written, EPOCH + after)  # type: ignore[arg-type]

    return record_event


def test_fields_of_an_event(record: Any, written: Written) -> None:
    record(component="kubelet", host="node-0", field_path="spec.containers{main}")
    event = written.only
    assert event["involvedObject"] == {
        "kind": "Pod",
        "namespace": "shop",
        "name": "a",
        "uid": "u",
        "apiVersion": "v1",
        "resourceVersion": "7",
        "fieldPath": "spec.containers{main}",
    }
    assert event["metadata"]["namespace"] == "shop" and event["metadata"]["name"].startswith("a.")
    assert (event["type"], event["reason"], event["message"], event["count"]) == ("Warning", "Hurt", "it hurts", 1)
    assert event["source"] == {"component": "kubelet", "host": "node-0"}
    assert event["firstTimestamp"] == event["lastTimestamp"] == "2026-01-01T00:00:00Z"


def test_a_repeated_event_is_counted(record: Any, written: Written) -> None:
    for minute in range(3):
        record(after=minute * MINUTE)
    assert written.only["count"] == 3
    assert written.only["firstTimestamp"] == "2026-01-01T00:00:00Z"
    assert written.only["lastTimestamp"] == "2026-01-01T00:02:00Z"


def test_an_expired_event_is_created_again_with_its_count(record: Any, written: Written) -> None:
    record()
    name = written.only["metadata"]["name"]
    written.events.clear()
    record(after=2 * 60 * MINUTE)
    assert (written.only["metadata"]["name"], written.only["count"]) == (name, 2)
    assert written.only["firstTimestamp"] == "2026-01-01T00:00:00Z"
    assert written.only["lastTimestamp"] == "2026-01-01T02:00:00Z"


def test_the_tenth_similar_message_is_combined(record: Any, written: Written) -> None:
    for i in range(12):
        record(f"number {i}")
    messages = [e["message"] for e in written.events.values()]
    assert messages == [*(f"number {i}" for i in range(9)), "(combined from similar events): number 11"]
    assert list(written.events.values())[-1]["count"] == 3


def test_after_a_pause_messages_are_no_longer_similar(record: Any, written: Written) -> None:
    for i in range(9):
        record(f"number {i}")
    record("number 9", after=11 * MINUTE)
    assert "number 9" in [e["message"] for e in written.events.values()]


def test_the_rate_limit_drops_events_but_counts_them(record: Any, written: Written) -> None:
    for _ in range(BURST + 10):
        record()
    assert written.only["count"] == BURST
    record(after=300 * SECOND)
    assert written.only["count"] == BURST + 11


def test_each_object_has_its_own_rate_limit(written: Written) -> None:
    recorder = EventRecorder()
    for i in range(BURST + 1):
        recorder.record(RecordEvent(POD, "Warning", "Hurt", f"{i % 2}"), written, EPOCH)  # type: ignore[arg-type]
    other = {**POD, "metadata": {**POD["metadata"], "name": "b", "uid": "v"}}
    recorder.record(RecordEvent(other, "Warning", "Hurt", "it hurts"), written, EPOCH)  # type: ignore[arg-type]
    assert any(e["involvedObject"]["name"] == "b" for e in written.events.values())


def test_normal_events_that_are_left_out_still_count_for_the_rate_limit(written: Written) -> None:
    recorder = EventRecorder(normal=False)
    for number in range(BURST - 1):
        recorder.record(RecordEvent(POD, "Normal", "Fine", f"{number}"), written, EPOCH)  # type: ignore[arg-type]
    assert not written.events
    for reason in ("Hurt", "Dead"):
        recorder.record(RecordEvent(POD, "Warning", reason, "it hurts"), written, EPOCH)  # type: ignore[arg-type]
    assert written.only["reason"] == "Hurt"


def test_an_error_only_loses_the_event(record: Any, written: Written) -> None:
    written.refusing = StatusError("Forbidden", "namespace shop is being terminated")
    record()
    assert not written.events
    written.refusing = None
    record()
    assert written.only["count"] == 2


def test_a_series_is_counted_while_it_continues(record: Any, written: Written) -> None:
    record(style="series", component="default-scheduler", action="Scheduling")
    assert written.only["eventTime"] == "2026-01-01T00:00:00.000000Z" and "series" not in written.only
    record(after=MINUTE, style="series", component="default-scheduler", action="Scheduling")
    assert written.only["series"] == {"count": 2, "lastObservedTime": "2026-01-01T00:01:00.000000Z"}
    record(after=10 * MINUTE, style="series", component="default-scheduler", action="Scheduling")
    assert len(written.events) == 2
