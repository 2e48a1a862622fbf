"""Redraw the terminal pictures in docs/assets by running their commands: python tools/picture.py."""

import io
import os
import pty
import re
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

from rich.console import Console
from rich.text import Text

ROOT = Path(__file__).parents[1]
COLUMNS = 80
PICTURES = {
    "audit": ("examples/shop", "audit ."),
    "rehearse": (".", "rehearse examples/spoiled/etcd-no-budget.yaml"),
    "diagnose": (".", "diagnose statefulset/db -n prod --dump examples/broken-rollback.tar.xz"),
}
"""The working directory and the arguments of each picture."""


def terminal_output(folder: str, arguments: str) -> str:
    """Return what the command prints on a terminal, with its colors."""
    reader, terminal = pty.openpty()
    env = {name: value for name, value in os.environ.items() if name != "NO_COLOR"}
    env |= {"COLUMNS": str(COLUMNS), "TERM": "xterm-256color"}
    command, output = [sys.executable, "-m", "quorate", *arguments.split()], b""
    with subprocess.Popen(command, cwd=ROOT / folder, env=env, stdout=terminal, stderr=subprocess.DEVNULL) as process:
        os.close(terminal)
        with suppress(OSError):  # Linux reports the end of a terminal's output as an error
            while chunk := os.read(reader, 1 << 16):
                output += chunk
    if process.returncode != 1:
        sys.exit(f"quorate {arguments}: expected a finding, got exit code {process.returncode}")
    return output.decode().replace("\r\n", "\n").rstrip("\n")


def picture(name: str, folder: str, arguments: str) -> str:
    console = Console(record=True, width=COLUMNS, force_terminal=True, file=io.StringIO())
    console.print(Text.from_ansi(f"$ quorate {arguments}\n{terminal_output(folder, arguments)}"))
    svg = console.export_svg(title="", unique_id=name)
    return re.sub(r",\s*url\(\"https:[^)]*\) format\(\"\w+\"\)", "", svg)  # no web fonts from other hosts


if __name__ == "__main__":
    for name, (folder, arguments) in PICTURES.items():
        (ROOT / "docs" / "assets" / f"{name}.svg").write_text(picture(name, folder, arguments))
