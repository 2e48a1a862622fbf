"""Runs a sweep: its rehearsals, and the journal of their results."""

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, fields, is_dataclass, replace
from hashlib import sha256
from itertools import product
from pathlib import Path
from typing import IO, Any, Protocol, TypeVar

import orjson

from quorate.drills.cluster import ClusterOptions
from quorate.drills.drill import Drill
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import PreparedManifests, prepare
from quorate.drills.verdict import Outcome
from quorate.errors import QuorateError
from quorate.model.command import Command, Syntax
from quorate.model.manifests import Manifest
from quorate.model.workload import Judgement
from quorate.rehearse.engine import rehearse_prepared
from quorate.system.cache import cache_disabled
from quorate.system.files import try_lock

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
        """The heading of its column, e.g. "failover", "zones" or "kafka replicas"."""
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
    """Read the values of an option: "3,5", or "failover=10s,30s" with a name. Raises GridError."""
    name, _, values = text.rpartition("=")
    found = tuple(dict.fromkeys(v.strip() for v in values.split(",")))
    if not all(found) or (option == SETTING and not name):
        example = "failover=10s,30s" if option == SETTING else "1,3"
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


# The result of each rehearsal of a sweep, also as a line of JSON for its journal.


@dataclass(frozen=True, slots=True)
class CaseResult:
    """What one rehearsal of a sweep gave.

    outcomes     one for each application and drill, without `facts`
    judged_as    application -> the rules by which it was judged
    error        why the drills could not run; "" if they did
    deployed     whether the manifests could be deployed. If not, other seeds are of no use
    """

    outcomes: tuple[Outcome, ...] = ()
    judged_as: Mapping[str, str] = field(default_factory=dict)
    warnings: tuple[str, ...] = ()
    error: str = ""
    deployed: bool = True


def to_data(case: Case, result: CaseResult) -> dict[str, Any]:
    return {"seed": case.seed, "options": [[c.option, c.name, c.value] for c in case.combination], **asdict(result)}


def from_data(data: dict[str, Any]) -> tuple[Case, CaseResult]:
    """Raises KeyError, TypeError or ValueError if the data is not that of `to_data`."""
    case = Case(tuple(Choice(*choice) for choice in data["options"]), data["seed"])
    outcomes = tuple(Outcome(**{**o, "facts": (), "sets": tuple(o["sets"])}) for o in data["outcomes"])
    return case, CaseResult(outcomes, data["judged_as"], tuple(data["warnings"]), data["error"], data["deployed"])


def input_hash(*inputs: Any) -> str:
    """Return a hash of what all rehearsals of a sweep share: manifests, drills, options. Equal in every process."""
    return sha256(json.dumps(inputs, default=_plain).encode()).hexdigest()


def _plain(value: Any) -> Any:
    if is_dataclass(value):
        return [getattr(value, field.name) for field in fields(value)]
    return value.__name__ if callable(value) else sorted(value)


# Play the rehearsals of a sweep, on all cores or elsewhere.

T = TypeVar("T")
R = TypeVar("R")


class AsCompleted(Protocol):
    def __call__(self, call: Callable[[T], R], tasks: Sequence[T]) -> Iterator[tuple[int, R]]:
        """Yield (position of the task, its result) as soon as each is done, perhaps from other processes."""
        ...


NOT_PLAYED = CaseResult()


@dataclass(frozen=True, slots=True)
class Variant:
    """What a combination of parameters means for a rehearsal."""

    cluster: ClusterOptions
    judgement: Judgement


@dataclass(frozen=True, slots=True)
class CaseTask:
    """A rehearsal as plain data, as another process may play it."""

    prepared: PreparedManifests
    drills: tuple[Drill, ...]
    judgement: Judgement
    seed: int


def play(task: CaseTask) -> CaseResult:
    """Deploy the manifests once, and run every drill in a copy of that world."""
    try:
        with cache_disabled():  # thousands of seeds would displace all else, and a sweep has its journal
            report = rehearse_prepared(
                task.prepared, task.drills, seed=task.seed, judgement=task.judgement, prove=False
            )
    except RehearsalError as error:
        return CaseResult(error=str(error), deployed=False)
    except Exception as error:  # one rehearsal must not end the others
        return CaseResult(error=f"{type(error).__name__}: {error}")
    outcomes = tuple(replace(outcome, facts=()) for outcome in report.outcomes)
    return CaseResult(outcomes, {w.title: w.judged_as for w in report.workloads}, report.warnings)


def sweep(
    manifests: Sequence[Manifest],
    drills: tuple[Drill, ...],
    variants: Mapping[Combination, Variant],
    seeds: range,
    as_completed: AsCompleted,
    known: Mapping[Case, CaseResult],
) -> Iterator[tuple[Case, CaseResult]]:
    """Yield the result of each case that is not known yet, as soon as it is there.

    The first seed of each combination goes first: if the manifests cannot be deployed, its other seeds are left out.
    """
    results = dict(known)
    prepared: dict[Combination, PreparedManifests] = {}
    for combination, variant in variants.items():
        first = Case(combination, seeds[0])
        try:
            prepared[combination] = prepare(manifests, variant.cluster)
        except RehearsalError as error:
            results[first] = CaseResult(error=str(error), deployed=False)
            yield first, results[first]
    for some in (seeds[:1], seeds[1:]):
        wanted = [c for c in prepared if results.get(Case(c, seeds[0]), NOT_PLAYED).deployed]
        cases = [case for seed in some for c in wanted if (case := Case(c, seed)) not in results]
        tasks = [CaseTask(prepared[c.combination], drills, variants[c.combination].judgement, c.seed) for c in cases]
        for position, result in as_completed(play, tasks):
            results[cases[position]] = result
            yield cases[position], result


# A journal of results: JSON lines, the first of which says to what the others belong. It outlives an interruption at any time.


class JournalError(QuorateError):
    """The journal cannot be used. The message says why and what to do, in one line."""


class Journal:
    """Appends results to a file that perhaps has some already. `header` must be the same as when the file was begun.

    A line that was not written completely, and what follows it, is dropped.
    """

    def __init__(self, path: Path, header: dict[str, Any]) -> None:
        self.path, self._header = path, orjson.dumps(header) + b"\n"
        self._file: IO[bytes] | None = None

    def __enter__(self) -> "Journal":
        """Raises JournalError."""
        try:
            self._file = self.path.open("a+b")
        except OSError as error:
            raise JournalError(f"cannot write the journal {self.path}: {error.strerror}") from None
        try:
            self._check(self._file)
        except BaseException:
            self._file.close()
            raise
        return self

    def _check(self, file: IO[bytes]) -> None:
        if not try_lock(file.fileno()):
            raise JournalError(f"{self.path}: another process writes this journal")
        file.seek(0)
        first = file.readline()
        if self._header.startswith(first) and first != self._header:  # new, or interrupted at once
            file.truncate(0)
            file.write(self._header)
            file.flush()
        elif first != self._header:
            raise JournalError(
                f"{self.path} is the journal of other manifests, drills or options, or no journal: name another file"
            )

    def read(self) -> Iterator[Any]:
        """Yield the results that are there."""
        assert self._file is not None
        self._file.seek(len(self._header))
        end = len(self._header)
        for line in self._file:
            try:
                result = orjson.loads(line) if line.endswith(b"\n") else None
            except orjson.JSONDecodeError:
                result = None
            if result is None:
                break
            end += len(line)
            yield result
        self._file.truncate(end)

    def append(self, result: Any) -> None:
        """Raises JournalError."""
        assert self._file is not None
        try:
            self._file.write(orjson.dumps(result) + b"\n")
            self._file.flush()
        except OSError as error:
            raise JournalError(f"cannot write the journal {self.path}: {error.strerror}") from None

    def __exit__(self, *_: object) -> None:
        if self._file is not None:
            self._file.close()
