"""The command that replays one rehearsal of a sweep."""

from collections.abc import Sequence
from dataclasses import dataclass

from quorate.model.command import Command, Syntax
from quorate.rehearse.sweep.grid import Combination

STDIN_FILE = "manifests.yaml"


@dataclass(frozen=True, slots=True)
class ReplayCommand:
    """What the commands have in common.

    options       those of `quorate rehearse` that all rehearsals share
    drills        names of the drills
    reads_stdin   whether manifests came from standard input
    """

    options: Sequence[str]
    drills: Sequence[str]
    reads_stdin: bool = False

    def __call__(self, combination: Combination, seed: int, drill: str = "") -> str:
        """Return a command that can be pasted. Its report has the same row for this drill, by default for all."""
        chosen = [word for choice in combination for word in (choice.option, choice.argument)]
        drills = [word for name in ([drill] if drill else self.drills) for word in ("--drill", name)]
        words = ["quorate", "rehearse", *self.options, *chosen, *drills, "--seed", str(seed), "--no-fixes"]
        return str(Command((*words, *((Syntax("<"), STDIN_FILE) if self.reads_stdin else ()))))

    @property
    def note(self) -> str:
        """What has to be done before the command works; "" if nothing."""
        return f"{STDIN_FILE} stands for the standard input of this sweep: save it there." if self.reads_stdin else ""
