"""The functions of a change, as the commands use them."""

from collections.abc import Callable
from dataclasses import dataclass

from quorate.change.decision import Decision, Do
from quorate.change.view import SetView

Begin = Callable[[SetView], Do]
"""Returns the first write of a change, which stores its record."""


@dataclass(frozen=True, slots=True)
class Machine:
    """A kind of change. All functions take what is seen now, and raise DamagedRecordError.

    kind       also the name of its command: "resize"
    decide     the next step
    abort      the write after which `decide` goes back
    describe   what the running change is about, in words
    commands   what the user can do when it has stopped: (purpose, words before the target, words after it)
    hold       the write, if any, without which the set must not be left alone
    """

    kind: str
    decide: Callable[[SetView], Decision]
    abort: Begin
    describe: Callable[[SetView], str]
    commands: tuple[tuple[str, str, str], ...]
    hold: Callable[[SetView], Do | None] | None = None

    def next_commands(self, target: str) -> str:
        """Return a line for each command, e.g. for "statefulset/db -n prod"."""
        lines = (f"{purpose}: quorate {before} {target} {after}".rstrip() for purpose, before, after in self.commands)
        return "\n".join(lines)
