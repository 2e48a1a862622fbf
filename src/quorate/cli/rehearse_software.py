"""The options of `quorate rehearse` that say which software the StatefulSets run, and how it is configured."""

from typing import TYPE_CHECKING, Annotated

from quorate.cli.errors import UsageError
from quorate.cli.parameters import Option

if TYPE_CHECKING:
    from quorate.model.workload import Judgement


def _complete(incomplete: str) -> list[str]:
    from quorate.software.entry import catalogue

    return [id for id in sorted(catalogue()) if id.startswith(incomplete)]


Quorum = Annotated[
    int | None, Option(help="Members that must serve; by default as the software requires.", metavar="N", min=1)
]
SoftwareId = Annotated[
    str,
    Option(
        "--as",
        help="Judge by the rules of this software; by default as recognised.",
        metavar="SOFTWARE",
        autocompletion=_complete,
    ),
]
SettingPairs = Annotated[
    list[str] | None,
    Option("--set", help="A setting of the software, such as takeover=10s (repeatable).", metavar="NAME=VALUE"),
]


def judgement(quorum: int | None, software: str, settings: list[str] | None) -> "Judgement":
    """Raises UsageError."""
    from quorate.model.workload import Judgement

    pairs = {}
    for pair in settings or ():
        name, equals, value = pair.partition("=")
        if not (name and equals and value):
            raise UsageError(f"--set {pair}: expected NAME=VALUE, e.g. --set takeover=10s")
        pairs[name] = value
    return Judgement(quorum, software, pairs)
