"""A checklist, its items, and the entries from which the state of an item follows."""

from dataclasses import dataclass
from typing import Literal

from quorate.model.command import Command
from quorate.model.fix import ObjectRef

ItemState = Literal["not done", "could not tell", "needs a person", "done", "does not apply"]
STATES: tuple[ItemState, ...] = ("not done", "could not tell", "needs a person", "done", "does not apply")
"""An item has the first of these that one of its entries has."""


@dataclass(frozen=True, slots=True)
class ItemEntry:
    """What is known about an item for one object.

    text       the evidence, or what is missing
    commands   that do what is missing, or would tell
    subject    None: the whole namespace
    check      the id of the check that has found it; "" for other evidence
    """

    state: ItemState
    text: str
    commands: tuple[Command, ...] = ()
    subject: ObjectRef | None = None
    check: str = ""


@dataclass(frozen=True, slots=True)
class ChecklistItem:
    """`id` is that in the SOURCES of checks, e.g. "p1"."""

    id: str
    title: str
    entries: tuple[ItemEntry, ...]

    @property
    def state(self) -> ItemState:
        return min((entry.state for entry in self.entries), key=STATES.index, default="could not tell")


@dataclass(frozen=True, slots=True)
class Checklist:
    """`has_problem`: whether a workload is in trouble now; only the list for incidents knows."""

    name: str
    items: tuple[ChecklistItem, ...]
    workloads: tuple[ObjectRef, ...]
    has_problem: bool = False

    @property
    def exit_code(self) -> int:
        """1 if an item is not done or there is a problem, else 2 if one could not be told, else 0."""
        states = {item.state for item in self.items}
        return 1 if self.has_problem or "not done" in states else 2 if "could not tell" in states else 0

    @property
    def summary(self) -> str:
        """Return e.g. "2 done, 1 needs a person, 2 not done"."""
        states = [item.state for item in self.items]
        return ", ".join(f"{states.count(state)} {state}" for state in STATES if state in states)


def in_order(entries: list[ItemEntry]) -> tuple[ItemEntry, ...]:
    """Return each entry once, the worst first."""
    return tuple(sorted(dict.fromkeys(entries), key=lambda entry: STATES.index(entry.state)))
