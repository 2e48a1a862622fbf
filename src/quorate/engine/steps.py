"""What a state machine decides (write, wait, stop, or be done), and the functions of a change as the commands use them."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

import orjson

from quorate.engine.group_view import GroupView
from quorate.engine.view import SetView
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Duration
from quorate.kube.objects import uid_of
from quorate.model.application import Application
from quorate.model.command import Command, quorate
from quorate.model.fix import Create, Delete, Evict, ObjectRef, Patch
from quorate.software.entry import Software
from quorate.software.queries import ScalingStep

# What a state machine decides: write something, wait, stop, or be done.


class RefusedError(Exception):
    """The change must not begin. `reasons` has a line for each reason, with what to do. Nothing was written."""

    def __init__(self, *reasons: str) -> None:
        super().__init__("\n".join(reasons))
        self.reasons = reasons


@dataclass(frozen=True, slots=True)
class Wait:
    """Wait until something holds, for at most `within`; after that the change stops with `hint`.

    at_least   how long it is known to take
    awaited    the write by another client that ends it; a simulation sends it itself
    detail     how it stands now. Unlike `until` it may change without starting the time again
    is_brief   it takes seconds, during which a member is down, so it is checked more often and not reported at first
    about      the objects that it waits for, None for a missing one. Their first error becomes `detail`; a final one ends it
    """

    until: str
    within: Duration = 5 * MINUTE
    hint: str = ""
    at_least: Duration = 0
    awaited: "Do | None" = None
    detail: str = ""
    is_brief: bool = False
    about: Sequence[Obj | None] = field(default=(), compare=False, kw_only=True)

    @property
    def text(self) -> str:
        """E.g. "until db-2 has rejoined and caught up: db-2 is 4 MiB behind"."""
        return f"{self.until}: {self.detail}" if self.detail else self.until

    @property
    def with_hint(self) -> str:
        return f"{self.text}{'; ' if self.detail else ': '}{self.hint}" if self.hint else self.text


@dataclass(frozen=True, slots=True)
class Stop:
    """The change cannot continue by itself. It can be resumed or aborted later.

    wanted    the user asked for this pause
    crashed   (pod, container) whose log may tell more
    is_refusal   a request has failed
    """

    reason: str
    wanted: bool = False
    crashed: tuple[str, str] | None = None
    is_refusal: bool = field(default=False, compare=False)


@dataclass(frozen=True, slots=True)
class Done:
    """The change has ended. `notes` are what the user should know about the result."""

    summary: str
    notes: tuple[str, ...] = field(default=())


@dataclass(frozen=True, slots=True)
class StepId:
    """The identity of a step: the same in the simulation and in the cluster. The user's consent is to these.

    verb     also the reason of its Kubernetes Event, e.g. "EvictPod"
    detail   tells steps with the same verb and object apart
    """

    verb: str
    ref: ObjectRef
    detail: str | None = None


@dataclass(frozen=True, slots=True)
class Do:
    """One write. `uid` and `version` are its preconditions: the server refuses it if the object is another one, or has changed.

    end     the result of the change, if this is its last write
    tried   a creation that has to follow this write; the server is asked first whether it accepts that
    urgent  it reacts to an outside change and restarts nothing, so it is sent even if it was not planned
    on_error  takes the code and the message if the server refuses it; the change then decides what follows
    is_minor    it is a part of a step that the plan names, and is not shown
    before      the object that it patches, whose field managers get their fields back
    is_retried  it is sent again for a while also if the server forbids it
    irreversible   why no abort can undo it, for the plan; None if one can
    step    its identity, if that is not its request: a partition and a deletion may both update the same pod
    """

    summary: str
    action: Patch | Delete | Evict | Create
    uid: str = ""
    version: str = ""
    end: Done | Stop | None = None
    tried: Create | None = None
    urgent: bool = False
    on_error: Callable[[int, str], None] | None = None
    is_minor: bool = False
    is_retried: bool = False
    before: Obj | None = field(default=None, kw_only=True, compare=False, repr=False)
    irreversible: str | None = None
    step: StepId | None = None

    @property
    def id(self) -> StepId:
        if self.step is not None:
            return self.step
        action = self.action
        detail = orjson.dumps(action.body, option=orjson.OPT_SORT_KEYS).decode() if isinstance(action, Patch) else None
        return StepId(type(action).__name__ + action.ref.kind, action.ref, detail)

    @classmethod
    def patch(cls, summary: str, obj: Obj, body: Obj, **more: Any) -> "Do":
        """Return a merge patch of an object, provided that it is still as it was seen."""
        return cls(
            summary, Patch(ObjectRef.of(obj), body), uid_of(obj), obj["metadata"]["resourceVersion"], before=obj, **more
        )

    @classmethod
    def delete(cls, summary: str, obj: Obj, **more: Any) -> "Do":
        """Return the deletion of an object, provided that no other one has taken its name."""
        return cls(summary, Delete(ObjectRef.of(obj)), uid_of(obj), **more)


@dataclass(frozen=True, slots=True)
class Check:
    """Run the user's checks on the updated pods. `passed` is written if all pass.

    retry   the wait if one fails; without it the change stops
    """

    pods: tuple[str, ...]
    passed: Do
    retry: Wait | None = None


@dataclass(frozen=True, slots=True)
class SwitchOver:
    """Move the leadership of an application between two pods. `where` follows their names in messages: " in prod"."""

    application: Application
    leader: str
    target: str
    remediation: str = field(default="", kw_only=True)
    """What the user can do if it fails, unless that is to restart the leader without a switchover."""
    where: str = ""


@dataclass(frozen=True, slots=True)
class Act:
    """Run a step of the catalogue's section `scaling` in a pod. The next answers show whether it has worked.

    accepted   written if the member accepts it
    irreversible   why no abort can undo it, for the plan; None if one can
    """

    summary: str
    software: Software
    step: ScalingStep
    pod: Obj
    variables: Mapping[str, Any]
    accepted: Do | None = None
    irreversible: str | None = None


@dataclass(frozen=True, slots=True)
class Ask:
    """Ask how the group is; `then` takes the answer. For `queries` and `template` see GroupReader.read.

    is_single_use   the next step gets an answer of its own, however soon it follows
    """

    then: Callable[[GroupView], Do | Wait | Check | SwitchOver | Act | Stop]
    queries: bool
    template: Obj | None = None
    is_single_use: bool = False


@dataclass(frozen=True, slots=True)
class WhichNodes:
    """Ask for the nodes, which are too many to list at every step; `then` takes them."""

    then: Callable[[Sequence[dict[str, Any]]], Do | Wait]


@dataclass(frozen=True, slots=True)
class Read:
    """Ask for further objects; `then` takes those that exist."""

    refs: Sequence[ObjectRef]
    then: Callable[[Mapping[ObjectRef, Obj]], "Decision"]


Decision = Read | Do | Wait | Check | SwitchOver | Act | Ask | WhichNodes | Stop | Done


def until_all(names: Sequence[str], state: str) -> str:
    """Return what a Wait waits for: "until db-0, db-1 are ready"."""
    return f"until {', '.join(names)} {'is' if len(names) == 1 else 'are'} {state}"


# The functions of a change, as the commands use them.

Begin = Callable[[SetView], Do]
"""Returns the first write of a change, which stores its record."""


@dataclass(frozen=True, slots=True)
class Machine:
    """A kind of change. All functions take what is seen now, and raise DamagedRecordError.

    kind       also the name of its command: "resize"
    decide     the next step
    abort      the write after which `decide` rolls back
    describe   what the running change is about, in words
    hold       the next step, if any, that makes the StatefulSet safe to leave unattended
    unheld     what it means if that fails, with {} for the StatefulSet
    """

    kind: str
    decide: Callable[[SetView], Decision]
    abort: Begin
    describe: Callable[[SetView], str]
    hold: Callable[[SetView], Decision | None] | None = None
    unheld: str = ""
    command: str = ""
    """The name of its command, if that is not `kind`."""

    def next_commands(self, ref: ObjectRef) -> dict[str, Command]:
        """Return the commands that resume and abort the change."""
        return {
            verb: quorate(self.command or self.kind, verb, ref.argument, n=ref.namespace)
            for verb in ("resume", "abort")
        }
