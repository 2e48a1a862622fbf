"""Which drills `quorate rehearse` runs: the default ones, those that are named, and people's own."""

from collections.abc import Sequence
from typing import TYPE_CHECKING

from quorate.cli.errors import UsageError
from quorate.drills.drill import Drill

if TYPE_CHECKING:
    from quorate.rehearse.drill_sources import KnownDrills

ALL = "all"


def chosen_drills(known: "KnownDrills", names: Sequence[str] | None) -> tuple[Drill, ...]:
    """Return the drills with these names, by default those that run by default. Raises UsageError."""
    if not names:
        return tuple(d for d in known.drills if d.default)
    by_name = {d.name: d for d in known.drills}
    unknown = next((n for n in names if n not in by_name and n != ALL), None)
    if unknown is not None:
        left_out = next((warning for warning in known.warnings if f": experiment {unknown}: " in warning), "")
        if left_out:
            raise UsageError(left_out)
        raise UsageError(f"no such drill: {unknown} (there are {', '.join(by_name)}; all for all of them)")
    return known.drills if ALL in names else tuple(by_name[name] for name in dict.fromkeys(names))


def drill_list(known: Sequence[Drill]) -> str:
    """Return a line for each drill. A star marks those that run by default."""
    width = max(len(d.name) for d in known)
    lines = [f"{'*' if d.default else ' '} {d.name:<{width}}  {d.about}" for d in known]
    return "\n".join([*lines, "", "* runs by default; the others with --drill NAME or --drill all"])


def drill_data(known: Sequence[Drill]) -> list[dict[str, object]]:
    return [{"name": d.name, "about": d.about, "planned": d.planned, "default": d.default} for d in known]


def print_schema() -> None:
    import orjson

    from quorate.drills.drill_file import drill_schema

    print(orjson.dumps(drill_schema(), option=orjson.OPT_INDENT_2).decode())
