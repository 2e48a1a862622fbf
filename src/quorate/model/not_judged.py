"""What the input has, but no command could judge. It is named in every report, and is no pass."""

from dataclasses import dataclass
from typing import Literal

from quorate.model.fix import Fix


@dataclass(frozen=True, slots=True)
class NotJudged:
    """A workload, an application or a file.

    name        "KIND/NAMESPACE/NAME" ("KIND/NAME" without a namespace), or a path. The configuration accepts it by this name
    place       where it is written: "apps/db/release.yaml:3", or a path
    reason      on one line: "the chart redis 20.1.0 is not in the cache"
    next_step   what would let it be judged: a title, and commands to paste
    stateful    "yes": a stateful workload; "maybe": it may hide one, as a chart that was not rendered does;
                "no": it cannot, as an encrypted Secret
    """

    name: str
    place: str
    reason: str
    next_step: Fix
    stateful: Literal["yes", "maybe", "no"] = "maybe"
