"""The order of a session, its lock, and the trail that it leaves."""

import logging
from dataclasses import dataclass, field
from typing import Any

import pytest
from tests.change.cluster import NAME, NAMESPACE, identities, view
from tests.change.group import Group

from quorate.engine.lock import TTL, LockedError, Locks
from quorate.engine.runner import Event
from quorate.engine.session import Outcome, Proposal, Session
from quorate.engine.steps import Done, StepId
from quorate.kube.clock import SECOND
from quorate.model.fix import ObjectRef
from quorate.sources.cluster.writer import ClusterWriter
from quorate.sources.simulated import WorldTransport

SET = ObjectRef("StatefulSet", NAMESPACE, NAME)


@dataclass
class Stage:
    """A cluster, a console and a change with one step. `forbidden` is a resource that may not be created."""

    agrees: bool = True
    forbidden: str | None = None
    seen: list[str] = field(default_factory=list)
    while_asked: Any = lambda: None
    while_running: Any = lambda: None

    def __post_init__(self) -> None:
        stage = self

        class Transport(WorldTransport):
            def request(self, method: str, path: str, *rest: Any) -> Any:
                if method == "POST" and path.endswith(f"/{stage.forbidden}"):
                    return 403, b'{"message": "forbidden"}'
                return super().request(method, path, *rest)

        self.world = Group().world
        self.writer = ClusterWriter(Transport(self.world))

    def other(self, holder: str = "drain node/a") -> Locks:
        return Locks(ClusterWriter(WorldTransport(self.world)), holder)

    @property
    def is_locked(self) -> bool:
        return "quorate-change-db" in identities(self.world, "configmaps")

    def ask(self) -> bool:
        self.seen.append(f"ask, locked: {self.is_locked}")
        self.while_asked()
        return self.agrees

    def step(self, event: Event) -> None:
        self.seen.append(event.text)

    def note(self, notes: Any) -> None:
        self.seen += notes

    def execute(self, *, dry_run: bool = False, resumes: bool = False) -> Outcome:
        def run(show: Any) -> Done:
            self.while_running()
            self.writer.read(SET)
            show(Event(0, "done", f"run, locked: {self.is_locked}", None, StepId("EvictPod", SET)))
            return Done("fine")

        proposal = Proposal(lambda: self.seen.append("show"), run, [SET])
        session = Session("fix", [SET], self.writer, self, resumes=resumes)
        return session.execute(lambda: proposal, yes=False, dry_run=dry_run)


def test_the_sequence_and_its_trail(caplog: pytest.LogCaptureFixture) -> None:
    stage = Stage()
    with caplog.at_level(logging.INFO, "quorate"):
        assert stage.execute().state == "done"
    assert stage.seen == ["show", "ask, locked: False", "run, locked: True"]
    assert not stage.is_locked
    events = [e for e in stage.world.reader.list("events", NAMESPACE) if e.get("reportingComponent") == "quorate"]
    assert {e["reason"]: e["message"] for e in events} == {
        "EvictPod": "fix: run, locked: True",
        "ChangeDone": "fix: fine",
    }
    assert {e["involvedObject"]["uid"] for e in events} == {view(stage.world).obj["metadata"]["uid"]}
    assert "EvictPod" in caplog.text


@pytest.mark.parametrize(("dry_run", "state"), [(True, "planned"), (False, "declined")])
def test_nothing_is_written_without_consent(dry_run: bool, state: str) -> None:
    stage = Stage(agrees=False)
    before = stage.world.store.revision
    assert stage.execute(dry_run=dry_run).state == state
    assert stage.world.store.revision == before


def test_a_lock_refuses_before_the_question_until_it_expires() -> None:
    stage = Stage()
    stage.other().acquire(SET)
    assert view(stage.world).record is None
    assert "locked by another change (drain node/a)" in stage.execute(resumes=True).message
    assert stage.seen == []
    stage.world.run_for(TTL)
    assert stage.execute().state == "done"


def test_a_change_that_begins_during_the_question_wins() -> None:
    stage = Stage(while_asked=lambda: stage.other().acquire(SET))
    assert stage.execute().state == "refused"
    assert stage.is_locked


def test_only_a_resumed_change_takes_its_lock_over() -> None:
    stage = Stage()
    stage.other("fix statefulset/db").acquire(SET)
    assert stage.execute().state == "refused"
    assert stage.execute(resumes=True).state == "done"


def test_a_running_change_renews_its_lock() -> None:
    def wait_long() -> None:
        for _ in range(3 * TTL // (10 * SECOND)):
            stage.writer.wait(10 * SECOND)
            stage.writer.read(SET)
        with pytest.raises(LockedError):
            stage.other().acquire(SET)

    stage = Stage(while_running=wait_long)
    assert stage.execute().state == "done"


def test_a_suspended_change_stops_if_its_lock_was_taken() -> None:
    def sleep() -> None:
        stage.world.run_for(TTL)
        stage.other().acquire(SET)

    stage = Stage(while_running=sleep)
    outcome = stage.execute()
    assert outcome.state == "interrupted" and "taken over the lock" in outcome.message
    assert stage.seen == ["show", "ask, locked: False"]
    assert stage.is_locked


@pytest.mark.parametrize(("resource", "note"), [("events", "Kubernetes Event"), ("configmaps", "could not be locked")])
def test_a_missing_permission_is_a_note(resource: str, note: str) -> None:
    stage = Stage(forbidden=resource)
    assert stage.execute().state == "done"
    assert sum(note in text for text in stage.seen) == 1
