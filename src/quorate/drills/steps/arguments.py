"""The kinds of arguments that steps take: how to check them, and their JSON schema for editors."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Annotated, Any

from quorate.kube.times import parse_duration

MEMBER_NAMES = ("leader", "follower", "random", "broken", "all")


@dataclass(frozen=True, slots=True)
class ArgumentType:
    """A kind of argument.

    about     what is allowed, to complete "expected ..."
    schema    JSON schema
    is_valid  whether a value is allowed
    """

    about: str
    schema: Any
    is_valid: Callable[[Any], bool]


def _is_duration(value: Any) -> bool:
    try:
        return parse_duration(value) >= 0
    except (ValueError, TypeError):
        return False


def _is_member(value: Any) -> bool:
    if isinstance(value, str):
        return value in MEMBER_NAMES or re.fullmatch(r"[1-9]\d?%|100%", value) is not None
    return isinstance(value, int) and not isinstance(value, bool) and value > 0


def _are_members(value: Any) -> bool:
    return all(map(_is_member, value)) and bool(value) if isinstance(value, list) else _is_member(value)


def _is_number(value: Any) -> bool:
    return isinstance(value, int) and not isinstance(value, bool)


_MEMBER = {
    "anyOf": [
        {"enum": [*MEMBER_NAMES]},
        {"type": "integer", "minimum": 1},
        {"type": "string", "pattern": "^([1-9][0-9]?|100)%$"},
    ]
}
DURATION = ArgumentType(
    "a duration such as 90s, 10m or 1h30m",
    {"type": "string", "pattern": r"^([0-9]+(\.[0-9]+)?(us|µs|ms|s|m|h|d))+$"},
    _is_duration,
)
MEMBERS = ArgumentType(
    "members: leader, follower, random, broken, all, a number such as 2, a share such as 50%, or a list of these",
    {"anyOf": [_MEMBER, {"type": "array", "items": _MEMBER, "minItems": 1}]},
    _are_members,
)
NUMBER = ArgumentType("a number", {"type": "integer"}, _is_number)
REVISION = ArgumentType("good or bad", {"enum": ["good", "bad"]}, lambda value: value in ("good", "bad"))
STEP_LISTS = ArgumentType(
    "a list of lists of steps",
    {"type": "array", "minItems": 1, "items": {"$ref": "#/$defs/steps"}},
    lambda value: isinstance(value, list) and bool(value),
)
"""Parsed by the reader of drills, so a step gets lists of steps that it can run."""

Time = Annotated[str, DURATION]
Members = Annotated[Any, MEMBERS]
Number = Annotated[int, NUMBER]
Revision = Annotated[str, REVISION]
StepLists = Annotated[Any, STEP_LISTS]
