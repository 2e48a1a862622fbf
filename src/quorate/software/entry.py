"""The entries of the catalogue, read and checked."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import Path
from typing import Any, Literal, NamedTuple, get_args

from quorate.kube.compiled import CompiledFolder

Leadership = Literal["elected", "fixed", "shared", "separate"]
"""elected: one leader, and another member can take over. fixed: the same member always. shared: every member leads a part of
the data. separate: the members do not know each other."""
Loss = Literal["stopped", "killed", "hung"]
"""How a member is lost. stopped: its process was asked to end. killed: it died, so its connections broke. hung: it hangs, or its
machine has lost power, so its connections stay open."""
Tells = Literal["process", "joined", "member", "group", "leader"]
"""What a passing readiness probe tells. process: the process answers. joined: it found the others when it started. member: it has
joined and has the data. group: the group accepts writes, too. leader: this member is the leader."""
Needed = Literal["majority", "one", "all"]
SecondServer = Literal["refuses", "writes", ""]
"""What a second server does that is started on the data of a running one: it stops, or it does not notice the first one and writes,
too, so that data is lost. "": it does no harm, or that is not known."""


class EntryError(ValueError):
    """An entry is invalid. The message names the file and the field."""


@dataclass(frozen=True, slots=True)
class Sign:
    """A way to recognise the software. All conditions that are set must hold.

    images   names of images: "kafka" is in cp-kafka, but not in kafka-exporter
    text     a pattern in the commands, environment or configuration of the pods
    ports    container ports, all of them
    """

    images: tuple[str, ...] = ()
    text: str = ""
    ports: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class Setting:
    """A number that the manifests may contain.

    read      pattern whose only group is the number, perhaps with a unit
    default   what the software does without it, as text such as "30s" or "3"
    unit      unit of a number without one: "ms", "s", or "" for a plain number
    add       added to a number that was read, e.g. 1 where only the further copies are counted
    least     what the software uses in place of a smaller number, in seconds or as a plain number
    """

    read: str
    default: str
    unit: str = ""
    add: float = 0
    least: float = 0


@dataclass(frozen=True, slots=True)
class Wait:
    """A range of time in seconds: the product of the settings times `times`, plus `plus`."""

    settings: tuple[str, ...] = ()
    times: tuple[float, float] = (1, 1)
    plus: tuple[float, float] = (0, 0)


@dataclass(frozen=True, slots=True)
class Probe:
    """What a readiness probe tells whose text matches the pattern. `where`: only if this pattern is in the configuration."""

    read: str
    tells: Tells
    where: str = ""


@dataclass(frozen=True, slots=True)
class ManualStep:
    """Something that a person must do.

    after    "restart" of a member; "lost disk" of a member; "full stop": after all members were stopped cleanly; "lost majority":
             after that, and after a crash of the majority
    only_if  a pattern in the configuration without which it is unnecessary
    unless   a pattern in the configuration that makes it unnecessary
    do       what to do, e.g. "unseal it: vault operator unseal"
    avoid    what makes it unnecessary, in words
    """

    after: Literal["restart", "lost disk", "full stop", "lost majority"]
    do: str
    only_if: str = ""
    unless: str = ""
    avoid: str = ""


@dataclass(frozen=True, slots=True)
class Hook:
    """A preStop hook that moves the leadership to another member before this one stops.

    It must stop writes first and leave them stopped if it fails: docs/decisions/031-a-hook-stops-writes-first.md.

    script   for sh; the entry names its file in the folder hooks
    unless   a pattern in the configuration with which the script does not work, e.g. TLS
    """

    script: str = ""
    unless: str = ""


@dataclass(frozen=True, slots=True)
class Software:
    """One entry of the catalogue. docs/software.md describes the fields."""

    id: str
    name: str
    leadership: Leadership
    recognise: tuple[Sign, ...] = ()
    rank: int = 50
    needed: Needed = "majority"
    needed_setting: str = ""
    votes: Needed | Literal["elsewhere"] = "majority"
    all_vote: bool = False
    watched: bool = False
    stops_without_votes: Wait | None = None
    copies: str = ""
    members_copy: bool = False
    parts_go_on: str = ""
    writes_anywhere: bool = False
    zone_aware: str = ""
    waits_for_all: bool = False
    synchronous: bool = True
    synchronous_if: str = ""
    holds_data: bool = True
    only_in_volumes: bool = False
    without_it: str = ""
    cache_if: str = ""
    takeover: Mapping[Loss, Wait] = field(default_factory=dict)
    handover: str = ""
    handover_takes: Wait = Wait()
    handover_hook: Hook = Hook()
    form: Wait = Wait(plus=(1, 2))
    start: Wait = Wait(plus=(10, 10))
    starts_alone: bool = False
    settings: Mapping[str, Setting] = field(default_factory=dict)
    probes: tuple[Probe, ...] = ()
    hand: tuple[ManualStep, ...] = ()
    resumes: bool = False
    by_address: bool = False
    shrinks: bool = False
    unsaved: float = 0
    saved_if: str = ""
    wipes_copies: bool = False
    stale_leader: Wait = Wait()
    second_server: SecondServer = ""
    any_name: bool = False
    host_data_unless: str = ""
    web_application: bool = False
    groups_by: str = ""
    arbiter: str = ""
    no_vote: str = ""
    primary: str = ""
    depends_on: tuple[str, ...] = ()
    watchers: str = ""
    grows: bool = False
    grows_if: str = ""
    grows_unless: str = ""
    starts_in_order: bool = False
    starts_together_if: str = ""
    replicate_with: str = ""
    assumes: str = ""
    known_if: str = ""
    known: bool = True
    source: str = ""
    measured: Mapping[str, Any] = field(default_factory=dict)


def read(id: str, content: bytes) -> Software:
    """Return the entry of a file. Raises EntryError."""
    from quorate.kube import go_yaml

    try:
        return parse(id, go_yaml.load(content))
    except go_yaml.YamlError as error:
        raise EntryError(f"software {id}: line {error.line}: {error}") from None


def parse(id: str, data: Any) -> Software:
    """Return the entry that the data of a file describes. Raises EntryError."""
    try:
        fields = {key.replace("-", "_"): value for key, value in data.items()}
        parsed = {key: _PARSERS[key](value) if key in _PARSERS else value for key, value in fields.items()}
        entry = Software(id, **parsed)
    except (TypeError, ValueError, AttributeError, KeyError, OSError) as error:
        raise EntryError(f"software {id}: {error}") from None
    _check(entry)
    return entry


def _check(entry: Software) -> None:
    if entry.leadership not in get_args(Leadership):
        raise EntryError(f"software {entry.id}: leadership must be one of {', '.join(get_args(Leadership))}")
    stop = entry.stops_without_votes or Wait()
    waits = (*entry.takeover.values(), entry.handover_takes, entry.form, entry.start, entry.stale_leader, stop)
    used = {name for wait in waits for name in wait.settings} | {entry.copies, entry.needed_setting} - {""}
    for name in sorted(used - set(entry.settings)):
        raise EntryError(f"software {entry.id}: there is no setting {name}")
    if entry.second_server not in get_args(SecondServer):
        raise EntryError(f"software {entry.id}: second-server must be refuses or writes")
    for loss in set(entry.takeover) - set(get_args(Loss)):
        raise EntryError(f"software {entry.id}: takeover: {loss}: choose {', '.join(get_args(Loss))}")


def _signs(value: Sequence[Any]) -> tuple[Sign, ...]:
    return tuple(Sign(_texts(s.get("image", ())), s.get("text", ""), tuple(s.get("ports", ()))) for s in value)


def _hook(value: Mapping[str, str]) -> Hook:
    script = Path(__file__).with_name("hooks") / value["script"]
    return Hook(script.read_text("utf-8"), value.get("unless", ""))


def _manual_step(**fields: str) -> ManualStep:
    return ManualStep(**{key.replace("-", "_"): value for key, value in fields.items()})  # type: ignore[arg-type]


def _texts(value: Any) -> tuple[str, ...]:
    return (value,) if isinstance(value, str) else tuple(value)


def _wait(value: Any) -> Wait:
    """Read 5, [1, 2], or {of: ttl, times: [1, 2], plus: [0, 1]}."""
    if not isinstance(value, dict):
        return Wait(plus=_range(value))
    return Wait(_texts(value.get("of", ())), _range(value.get("times", 1)), _range(value.get("plus", 0)))


def _range(value: Any) -> tuple[float, float]:
    low, high = value if isinstance(value, list) else (value, value)
    if not high - low >= 0:
        raise ValueError(f"{value} is not a range")
    return float(low), float(high)


_PARSERS: Mapping[str, Any] = {
    "recognise": _signs,
    "depends_on": _texts,
    "takeover": lambda value: {loss: _wait(wait) for loss, wait in value.items()},
    "handover_takes": _wait,
    "form": _wait,
    "start": _wait,
    "stale_leader": _wait,
    "stops_without_votes": _wait,
    "handover_hook": _hook,
    "settings": lambda value: {name: Setting(**setting) for name, setting in value.items()},
    "probes": lambda value: tuple(Probe(**probe) for probe in value),
    "hand": lambda value: tuple(_manual_step(**step) for step in (value if isinstance(value, list) else [value])),
}


def _entry_of_file(name: str, content: bytes) -> Software:
    return read(name.removesuffix(".yaml"), content)


class Summary(NamedTuple):
    """What a rehearsal needs to know of all entries."""

    rank: int
    id: str
    recognise: tuple[Sign, ...]
    watchers: str


def _summary(entry: Software) -> Summary:
    return Summary(entry.rank, entry.id, entry.recognise, entry.watchers)


FILES = CompiledFolder(
    Path(__file__).with_name("catalogue"), _entry_of_file, Path(__file__).with_name("hooks").glob("*"), _summary
)


class Catalogue(Mapping[str, Software]):
    """Entries by id. Each is loaded when it is first used."""

    def __init__(self, files: CompiledFolder[Software]) -> None:
        self._files = files
        self._loaded: dict[str, Software] = {}
        if not files.is_compiled:  # parse each file once
            self._loaded = {entry.id: entry for entry in files.values()}
        found = map(_summary, self._loaded.values()) if self._loaded else map(files.summary_of, files.names)
        self.summaries: dict[str, Summary] = {summary.id: summary for summary in sorted(found)}

    def __getitem__(self, id: str) -> Software:
        if id in self._loaded or id not in self.summaries:
            return self._loaded[id]
        return self._loaded.setdefault(id, self._files.value(f"{id}.yaml"))

    def __iter__(self) -> Iterator[str]:
        return iter(self.summaries)

    def __len__(self) -> int:
        return len(self.summaries)


@lru_cache(maxsize=1)
def catalogue() -> Catalogue:
    """Return all entries by id, the most special first: Redis Cluster before Redis."""
    return Catalogue(FILES)
