from typing import Any

import pytest

from quorate.kube.errors import StatusError
from quorate.simulator.runtime.controller import ActionEvents, Create, Evict, Plan, RecordEvent, Update
from quorate.simulator.runtime.executor import PlanExecutor

ABOUT = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "it"}}


class Server:
    """An API server that rejects objects with the field `refuse`, and names those with only a generateName."""

    def __init__(self) -> None:
        self.updated: list[dict[str, Any]] = []

    def create(self, resource: str, obj: dict[str, Any]) -> dict[str, Any]:
        if obj.get("refuse"):
            raise StatusError("Forbidden", f"no more {resource}")
        return {"metadata": {"name": obj["metadata"].get("name", "web-abcde"), "resourceVersion": "7"}}

    def update(self, resource: str, obj: dict[str, Any], subresource: str) -> dict[str, Any]:
        self.updated.append(obj)
        return {"metadata": {"name": "it", "resourceVersion": "8"}}

    def evict(self, namespace: str, name: str, grace_seconds: int | None) -> dict[str, Any]:
        return {"metadata": {"name": name, "resourceVersion": "9"}}


class Recorder:
    def __init__(self) -> None:
        self.messages: list[str] = []

    def record(self, event: RecordEvent, writer: Any, now: int, component: str, message: str | None = None) -> None:
        self.messages.append(f"{event.component or component}/{event.reason}: {message or event.message}")


def execute(plan: Plan) -> tuple[Server, Recorder, tuple[int, StatusError | None]]:
    server, recorder = Server(), Recorder()
    return server, recorder, PlanExecutor("the-controller", server, recorder).execute(plan, 0)  # type: ignore[arg-type]


def create(refuse: bool = False, **events: Any) -> Create:
    return Create("pods", {"metadata": {"generateName": "web-"}, "refuse": refuse}, ActionEvents(**events))


def test_event_names_the_created_object() -> None:
    _, recorder, (revision, error) = execute(
        Plan((create(on_success=RecordEvent(ABOUT, "Normal", "Made", "made {name}")),))
    )
    assert recorder.messages == ["the-controller/Made: made web-abcde"]
    assert (revision, error) == (7, None)


def test_one_error_may_record_several_events() -> None:
    events = (RecordEvent(ABOUT, "Warning", "One", "{error}"), RecordEvent(ABOUT, "Warning", "Two", "because {error}"))
    _, recorder, (_, error) = execute(Plan((create(refuse=True, on_failure=events),)))
    assert recorder.messages == ["the-controller/One: no more pods", "the-controller/Two: because no more pods"]
    assert error is not None


@pytest.mark.parametrize(
    ("status_on_error", "written"),
    [
        ("same", [{"status": "fine"}]),
        ("none", []),
        (
            Update("pods", {"status": [{"message": "{error}!", "n": 1}]}, "status"),
            [{"status": [{"message": "no more pods!", "n": 1}]}],
        ),
    ],
)
def test_status_on_error(status_on_error: Any, written: list[Any]) -> None:
    status = Update("pods", {"status": "fine"}, "status")
    server, _, _ = execute(Plan((create(refuse=True),), status, status_on_error=status_on_error))
    assert server.updated == written
    server, _, _ = execute(Plan((create(),), status, status_on_error=status_on_error))
    assert server.updated == [{"status": "fine"}]


@pytest.mark.parametrize(("on_error", "made"), [("stop", 0), ("continue", 1)])
def test_on_error(on_error: Any, made: int) -> None:
    event = RecordEvent(ABOUT, "Normal", "Made", "made")
    _, recorder, (_, error) = execute(Plan((create(refuse=True), create(on_success=event)), on_error=on_error))
    assert len(recorder.messages) == made
    assert error is not None


def test_ignored_error_is_no_error() -> None:
    _, _, (_, error) = execute(Plan((create(refuse=True, ignore=frozenset({"Forbidden"})),)))
    assert error is None


def test_the_reason_of_a_cause_may_be_ignored() -> None:
    class TerminatingNamespace(Server):
        def create(self, resource: str, obj: dict[str, Any]) -> dict[str, Any]:
            raise StatusError("Forbidden", "no", {"causes": [{"reason": "NamespaceTerminating"}]})

    for reason, fails in (("NamespaceTerminating", False), ("NamespaceNotFound", True)):
        plan = Plan((create(ignore=frozenset({reason})),))
        _, error = PlanExecutor("the-controller", TerminatingNamespace(), Recorder()).execute(plan, 0)  # type: ignore[arg-type]
        assert (error is not None) is fails


def test_the_revision_of_an_eviction_counts_as_written() -> None:
    _, _, answer = execute(Plan((Evict("default", "web-0"),)))
    assert answer == (9, None)


@pytest.mark.parametrize(
    ("batches", "actions", "refused", "on_error", "recorded"),
    [
        ("0 1,2 3,4", "5", "", "stop", "012345"),
        ("0 1,2 3,4", "5", "0", "stop", "0"),
        ("0 1,2 3,4", "5", "1", "stop", "012"),  # the other chain of the batch runs, later batches do not
        ("0 1,2 3,4", "5", "2", "stop", "012"),
        ("0 12,3,4 5", "", "1", "stop", "0134"),  # a chain ends with its first refusal
        ("0 ,1 2", "345", "", "stop", "012345"),
        ("0 1,2", "345", "3", "stop", "0123"),
        ("0 1,2", "345", "1", "continue", "012345"),
        ("0 1,2 3", "45", "14", "continue", "01245"),
    ],
)
def test_batches(batches: str, actions: str, refused: str, on_error: Any, recorded: str) -> None:
    """Each digit is an action. Spaces separate batches, commas the chains of a batch."""

    def chain(digits: str) -> tuple[Create, ...]:
        return tuple(
            create(
                digit in refused,
                on_success=RecordEvent(ABOUT, "Normal", "Made", digit),
                on_failure=RecordEvent(ABOUT, "Normal", "Not", digit),
            )
            for digit in digits
        )

    planned = tuple(tuple(chain(digits) for digits in batch.split(",")) for batch in batches.split(" "))
    _, recorder, (_, error) = execute(Plan(chain(actions), on_error=on_error, batches=planned))
    assert "".join(text[-1] for text in recorder.messages) == recorded
    assert (error is not None) is bool(refused)
