"""quorate replay: step through the drills of a rehearsal in the terminal."""

from __future__ import annotations

import shutil
import time
from pathlib import Path
from typing import TYPE_CHECKING

from quorate.cli.parsing import PATH, argument, command, flag, option
from quorate.cli.rehearse import drill_names
from quorate.errors import UsageError
from quorate.report.output import echo, full_screen

if TYPE_CHECKING:
    from quorate.rehearse.replay import RecordedDrill

EPILOG = """\
Keys:
  right, left   the next or previous change (also l, h)
  space         play, pause; + and - change the speed. Quiet stretches are skipped
  o             the next time in which the application accepts no writes
  down, up      the next or previous drill (also j, k)
  q             quit

Examples:
  quorate rehearse examples/etcd.yaml --trace trace.jsonl
  quorate replay trace.jsonl
  quorate replay trace.jsonl --drill node-crash --text | less

Exit code: 0, or 2 if the file is no trace.
"""
FRAME_SECONDS = 0.1
"""Time between two pictures while it plays, and until a new size of the terminal is noticed."""


@command(EPILOG)
@argument("trace", type=PATH, help="The file that `quorate rehearse --trace` has written.")
@option("--drill", metavar="NAME", complete=drill_names, help="Only this drill.")
@flag("--text", help="Print what happened, as without a terminal.")
def replay(trace: Path, drill: str | None, text: bool) -> None:
    """Step through the drills of a rehearsal: what each member did, the states of its pod, and the log."""
    from quorate.rehearse.report.replay_screen import story_lines
    from quorate.system.keyboard import has_keyboard

    drills = _read(trace)
    names = list(dict.fromkeys(d.drill for d in drills))
    if drill is not None and drill not in names:
        raise UsageError(f"{trace} has no drill {drill} (there are {', '.join(names)})")
    selected = tuple(d for d in drills if drill in (None, d.drill))
    if text or not has_keyboard():
        echo("\n\n".join("\n".join(story_lines(d)) for d in selected))
    else:
        _show(selected)


def _read(trace: Path) -> list[RecordedDrill]:
    """Raises UsageError."""
    import orjson

    from quorate.rehearse.replay import TraceError, recorded_drills

    try:
        with trace.open("rb") as file:
            # A last line that was not written completely does not count.
            return recorded_drills(orjson.loads(line) for line in file if line.endswith(b"\n"))
    except OSError as error:
        raise UsageError(f"cannot read {trace}: {error.strerror}") from None
    except TraceError as error:
        raise UsageError(f"{trace}: {error}") from None


def _show(drills: tuple[RecordedDrill, ...]) -> None:
    """Show the drills until the user quits."""
    from quorate.rehearse.replay import KEYS, Replay
    from quorate.rehearse.report.replay_screen import screen
    from quorate.system.keyboard import Keyboard
    from quorate.system.signals import exit_on_signals

    position, shown, last = Replay(drills), None, time.monotonic()
    with exit_on_signals(), Keyboard() as keyboard, full_screen() as display:
        while True:
            size = shutil.get_terminal_size()
            if shown != (position, size):
                shown = position, size
                display(screen(position, *size))
            key = keyboard.read(FRAME_SECONDS)
            now = time.monotonic()
            if key is None or key in ("q", "Q"):
                return
            if key in KEYS:
                position = KEYS[key](position)
            elif position.playing:
                position = position.play(now - last)
            last = now
