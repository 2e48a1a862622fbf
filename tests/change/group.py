"""A simulated group whose answers and switchovers a test can falsify."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import cache
from typing import Any

from msgspec.structs import replace
from tests.change.cluster import NAME, NAMESPACE, Writer, view, world_with_set

from quorate.change import rollout
from quorate.change.trial import begin_and_run
from quorate.engine.group_view import GroupReader
from quorate.engine.runner import Event
from quorate.engine.steps import Begin, Machine
from quorate.inputs.simulation import simulated_members
from quorate.model.status.answers import Answer, Answers
from quorate.simulator.world import world_from_bytes
from quorate.sources.members import Members

OLD, NEW = "etcd:v3.6.5", "etcd:v3.6.6"
SENTINEL = {"image": "redis:8.8.0", "command": ("redis-server", "--sentinel")}
Falsify = Callable[[Answer], Answer]


@cache
def _settled(image: str, replicas: int, command: tuple[str, ...]) -> bytes:
    container = {
        "name": "db",
        "image": image,
        "command": [*command],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}],
    }
    template = {"metadata": {"labels": {"app": NAME}}, "spec": {"containers": [container]}}
    return world_with_set(template=template, replicas=replicas).to_bytes()


def reports(**fields: Any) -> Falsify:
    return lambda answer: replace(answer, state=replace(answer.state, **fields)) if answer.state else answer


def fails(outcome: Any) -> Falsify:
    return lambda _: Answer(outcome)


@dataclass(frozen=True)
class _Falsified(Members):
    group: Any = None

    def ask(self, applications: Sequence[Any]) -> Answers:
        answers, false = self.group.simulated.ask(applications), self.group.false
        return {key: [false.get(key[1], lambda same: same)(one) for one in own] for key, own in answers.items()}

    def act(self, software: Any, step: Any, pod: Any, variables: Any) -> str:
        self.group.steps.append(step)
        return self.group.on.get(step, lambda do: do())(
            lambda: self.group.simulated.act(software, step, pod, variables)
        )


@dataclass
class Group:
    """Members of the StatefulSet db.

    false      pod -> what happens to its answers
    on         step of a switchover -> what runs instead; it gets the real step as a function
    after      the beginning of an event's text -> what happens after it, once
    steps      those of switchovers so far
    """

    leaders: Sequence[str] = ("db-1",)
    image: str = OLD
    replicas: int = 3
    command: tuple[str, ...] = ("server",)
    false: dict[str, Falsify] = field(default_factory=dict)
    on: dict[str, Callable[[Callable[[], str]], str]] = field(default_factory=dict)
    after: dict[str, Callable[[], Any]] = field(default_factory=dict)
    steps: list[str] = field(default_factory=list)
    events: list[Event] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.world = world_from_bytes(self.saved_world())
        self.simulated = simulated_members(self.world, [(NAMESPACE, pod) for pod in self.leaders])
        self.members = _Falsified(self.simulated.send, group=self)
        self.writer = Writer(self.world)
        self.reader = GroupReader(self.writer, self.members)
        self.application = self.read().status.application

    def saved_world(self) -> bytes:
        return _settled(self.image, self.replicas, self.command)

    def read(self) -> Any:
        return self.reader.read(view(self.world), queries=True)

    def lead(self, pod: str) -> None:
        """Move the leadership behind the back of the change."""
        seen = view(self.world).pods
        assert not self.simulated.act(self.application.software, "act", seen[0], {"target": {"pod": pod}})

    def run(self, begin: Begin | None, machine: Machine = rollout.MACHINE) -> Any:
        return begin_and_run(self.writer, view(self.world), begin, machine, self._show, groups=self.reader)

    def _show(self, event: Event) -> None:
        self.events.append(event)
        for text in [text for text in self.after if event.text.startswith(text)]:
            self.after.pop(text)()

    @property
    def story(self) -> list[str]:
        """The restarts and switchovers so far: "db-2", "db-1 > db-0"."""
        words = [event.text.split() for event in self.events if event.state == "done"]
        restarts = ("update", "delete", "restart")
        return [w[1] if w[0] in restarts else f"{w[3]} > {w[5]}" for w in words if w[0] in restarts or w[1] == "over"]

    def time_of(self, text: str) -> int:
        return next(event.at for event in self.events if event.state == "done" and event.text.startswith(text))


def count_stale_voters(group: Group, *pods: str, usable: int = 3) -> None:
    """Let these pods count a fourth voter, until as many have been told to forget it."""
    stale = sorted(pods)
    exact = reports(known_voters=3, usable_voters=3)

    def forget(_: Any) -> str:
        group.false[stale.pop(0)] = exact
        return ""

    group.false.update(dict.fromkeys(("db-0", "db-1", "db-2"), exact))
    group.false.update(dict.fromkeys(pods, reports(known_voters=4, usable_voters=usable, can_lose=usable - 3)))
    group.on["forget"] = forget
