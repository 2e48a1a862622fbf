"""The functions of a change, as the commands use them."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from quorate.change.decision import Decision, Do
from quorate.change.view import SetView
from quorate.model.command import quorate
from quorate.model.fix import ObjectRef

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
    commands: tuple[tuple[str, Sequence[str], Sequence[str]], ...]
    hold: Callable[[SetView], Do | None] | None = None

    def next_commands(self, ref: ObjectRef) -> str:
        """Return a line for each command, for this StatefulSet."""
        return "\n".join(
            f"{purpose}: {quorate(*before, ref.argument, n=ref.namespace).followed_by(*after)}"
            for purpose, before, after in self.commands
        )
