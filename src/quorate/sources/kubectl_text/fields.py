"""Values in pasted text, and builders for partial objects: a text gives only some fields of each."""

from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import Any

from quorate.kube import Obj, api_resources
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import HOUR, MINUTE, SECOND, Duration, Instant
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import parse_time, time_text
from quorate.model.unknown_fields import UNNAMED_CONTAINER

# Builders for partial objects.

_NUMBER = lazy_regex(r"\d+")


def counts(text: str) -> list[int]:
    """Return all numbers of a text."""
    return [int(n) for n in _NUMBER.findall(text)]


def number(text: str) -> int | None:
    """Return the number that a text begins with; None if there is none."""
    found = _NUMBER.match(text)
    return int(found[0]) if found is not None else None


def given(**fields: Any) -> Obj:
    """Return the fields that have a value."""
    return {name: value for name, value in fields.items() if value not in (None, "", [], {})}


def number_or_text(text: str) -> int | str:
    """Return an IntOrString: a port may have a name, a limit may be a percentage."""
    return int(text) if text.isdecimal() else text


@lru_cache(maxsize=256)
def kind_named(word: str) -> tuple[APIResource, ...]:
    """Return the resources that kubectl understands by a word: "po", "deployment.apps", "all"; none if it is not built in."""
    word = word.lower()
    if word == "all":
        return tuple(r for r in api_resources.built_in_resources() if r.stored and "all" in r.categories)
    plain, _, group = word.partition(".")
    for found in api_resources.built_in_resources():
        if found.stored and plain in (found.plural, found.singular, *found.short_names) and group in ("", found.group):
            return (found,)
    return ()


def new_object(kind: str, name: str, namespace: str | None = "", **parts: Any) -> Obj:
    """Return an object of a built-in kind, or with the part `apiVersion` of any. `parts` are such as spec and status."""
    api_version = parts.get("apiVersion") if "apiVersion" in parts else kind_named(kind)[0].api_version
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **given(namespace=namespace)}, **parts}


def bare_pod(namespace: str, name: str) -> Obj:
    """Return a pod known only from its log."""
    return new_object("Pod", name, namespace, spec={"containers": [{"name": UNNAMED_CONTAINER}]})


def container_status(
    name: str, state: Obj | None = None, *, ready: bool = False, restarts: int = 0, **more: Any
) -> Obj:
    """Return the status of a container; without a `state` it runs, since a time that is not known."""
    state = {"running": {"startedAt": None}} if state is None else state
    return {"name": name, "ready": ready, "restartCount": restarts, "state": state, "lastState": {}, **more}


def scheduled_status(containers: list[Obj], ready: bool | None = None, phase: str = "Running") -> Obj:
    """Return the status of a pod on a node. `ready` None: unknown."""
    conditions = [
        {"type": "PodScheduled", "status": "True"},
        *([] if ready is None else [{"type": "Ready", "status": str(ready)}]),
    ]
    return {"phase": phase, "conditions": conditions, "containerStatuses": containers}


def of_kind(objects: Iterable[Obj], *kinds: str) -> list[Obj]:
    return [obj for obj in objects if obj["kind"] in kinds]


def involved(obj: Obj) -> Obj:
    """Return the reference to what an event is about; {} for other kinds."""
    return obj.get("involvedObject") or {}


def controlled_by(api_version: str, kind: str, name: str) -> Obj:
    """Return an owner reference, without a uid, which pasted text never has."""
    return {"apiVersion": api_version, "kind": kind, "name": name, "controller": True}


# Times in pasted text: kubectl prints ages ("5m32s", "3d4h"), describe prints RFC 1123 ("Thu, 24 Dec 2026 10:41:03 +0000").

UNKNOWN = "<unknown>"
"""kubectl's word for an unknown time. Also used for a deletion whose time was not printed."""
UNITS = {"y": 365 * 24 * HOUR, "d": 24 * HOUR, "h": HOUR, "m": MINUTE, "s": SECOND}
_AGE = lazy_regex(r"(?:\d+[ydhms])+$")
_PART = lazy_regex(r"(\d+)([ydhms])")
_RFC_1123 = lazy_regex(r"(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d? \w{3} \d{4} \d\d:\d\d:\d\d [+-]\d{4}")
_RFC_3339 = lazy_regex(r"\b20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:?\d\d)")


def parse_age(text: str) -> Duration | None:
    """Parse an age as kubectl prints it; None for "<unknown>" and anything else."""
    text = text.strip()
    if not _AGE.match(text) or len(text) > 20:
        return None
    return sum(int(number) * UNITS[unit] for number, unit in _PART.findall(text))


def before(now: Instant, age: str) -> str | None:
    """Return the API time of an age; None if it is not one."""
    duration = parse_age(age)
    return time_text(max(0, now - duration)) if duration is not None else None


@lru_cache(maxsize=1024)
def described_time(text: str) -> str | None:
    """Return a time of `kubectl describe` as the API writes it; None if it is none, or the zero time."""
    found = _RFC_1123.search(text)
    if found is None:
        return None
    from email.utils import parsedate_to_datetime  # few texts have such times

    try:
        at = parsedate_to_datetime(found[0])
        return time_text(parse_time(at.isoformat())) if at.year > 1970 else None
    except (ValueError, OverflowError):
        return None


def times_in(text: str) -> Iterator[Instant]:
    """Return all absolute times in a text."""
    for found in _RFC_1123.finditer(text):
        at = described_time(found[0])
        if at is not None:
            yield parse_time(at)
    for found in _RFC_3339.finditer(text):
        try:
            yield parse_time(found[0])
        except ValueError:
            continue
