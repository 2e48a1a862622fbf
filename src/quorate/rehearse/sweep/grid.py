"""Which rehearsals a sweep runs, seeds x combinations of parameters, and the command that repeats one."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import product

from quorate.errors import QuorateError
from quorate.model.command import Command, Syntax

# Which rehearsals a sweep plays: seeds x combinations of parameters.

SETTING = "--set"


class GridError(QuorateError, ValueError):
    """The seeds or the values cannot be understood. The message says what is expected."""


@dataclass(frozen=True, slots=True)
class Choice:
    """An option of `quorate rehearse` with one value. `name`: what it is about, for options like --set NAME=VALUE; else ""."""

    option: str
    name: str
    value: str

    @property
    def label(self) -> str:
        """The heading of its column, e.g. "takeover", "zones" or "kafka replicas"."""
        word = self.option.removeprefix("--")
        return word if not self.name else self.name if self.option == SETTING else f"{self.name} {word}"

    @property
    def argument(self) -> str:
        return f"{self.name}={self.value}" if self.name else self.value


Combination = tuple[Choice, ...]


@dataclass(frozen=True, slots=True)
class Case:
    """One rehearsal."""

    combination: Combination
    seed: int


def choices(option: str, text: str) -> tuple[Choice, ...]:
    """Read the values of an option: "3,5", or "takeover=10s,30s" with a name. Raises GridError."""
    name, _, values = text.rpartition("=")
    found = tuple(dict.fromkeys(v.strip() for v in values.split(",")))
    if not all(found) or (option == SETTING and not name):
        example = "takeover=10s,30s" if option == SETTING else "1,3"
        raise GridError(f"{option} {text}: expected values with commas between them, e.g. {option} {example}")
    return tuple(Choice(option, name, value) for value in found)


def combinations(parameters: Sequence[tuple[Choice, ...]]) -> tuple[Combination, ...]:
    """Return all combinations of one value for each parameter; of no parameters the empty one."""
    return tuple(product(*parameters))


def seeds(text: str) -> range:
    """Read "1000", the first thousand seeds, or "100-199". Raises GridError."""
    first, dash, last = text.partition("-")
    if first.isdecimal() and (last.isdecimal() if dash else not last):
        found = range(int(first), int(last) + 1) if dash else range(int(first))
        if found:
            return found
    raise GridError(
        f"--seeds {text}: expected how many, or the first and the last, e.g. --seeds 1000 or --seeds 100-199"
    )


# The command that replays one rehearsal of a sweep.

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
