"""What `quorate --help` prints: the commands, listed by what one wants to do.

It is laid out as typer lays out the help of the commands, but without it: to import typer takes twice as long as all the rest.
"""

import shutil
import textwrap

from quorate.cli.commands import GROUPS, NAMES
from quorate.cli.help_text import MAX_WIDTH, epilog_text

ABOUT = "Run, rehearse, diagnose and repair stateful workloads on Kubernetes."
VERSION_HELP = "Print the version and exit."
OPTIONS = {"--version": VERSION_HELP, "-h, --help": "Show this message and exit."}
EPILOG = """\
Examples:
  quorate rehearse examples/etcd.yaml      run drills against a manifest
  quorate up                               a Kubernetes control plane for kubectl, on loopback
  quorate up -- make test                  run a command in a cluster of its own
  quorate diagnose statefulset/kafka       what is wrong with it, and what to do
"""


def help_width() -> int:
    """Return the columns that typer fills in this terminal."""
    return max(min(shutil.get_terminal_size().columns, MAX_WIDTH) - 2, 50)


def overview(width: int, program: str = "quorate") -> str:
    about = textwrap.fill(ABOUT, width, initial_indent="  ", subsequent_indent="  ")
    lines = [f"Usage: {program} [OPTIONS] COMMAND [ARGS]...", "", about]
    column = max(map(len, (*OPTIONS, *NAMES))) + 4
    for title, rows in {"Options": OPTIONS, **GROUPS}.items():
        lines += ["", f"{title}:"]
        for name, text in rows.items():
            first = f"  {name}".ljust(column)
            lines += textwrap.wrap(text, width, initial_indent=first, subsequent_indent=" " * column)
    return "\n".join(lines) + "\n" + epilog_text(EPILOG, width)
