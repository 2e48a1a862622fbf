"""Single keys from a terminal. It gets its old settings back, however the program ends."""

import os
import select
import sys
from types import TracebackType

ESCAPES = {"\x1b[A": "up", "\x1b[B": "down", "\x1b[C": "right", "\x1b[D": "left", " ": "space"}
ESCAPES |= {f"\x1bO{sequence[-1]}": key for sequence, key in ESCAPES.items() if sequence.startswith("\x1b")}
"""What terminals send for keys without a character; in application mode with an O."""


class Keyboard:
    """The keys of the terminal on stdin, without echo and Enter. Ctrl-C still interrupts; Ctrl-Z does nothing."""

    def __enter__(self) -> "Keyboard":
        import termios
        import tty

        self._typed = ""
        self._old = termios.tcgetattr(sys.stdin)
        tty.setcbreak(sys.stdin)
        settings = termios.tcgetattr(sys.stdin)
        settings[6][termios.VSUSP] = b"\0"
        termios.tcsetattr(sys.stdin, termios.TCSANOW, settings)
        return self

    def read(self, timeout: float) -> str | None:
        """Return the next key, e.g. "q", "left" or "space"; "" if there is none in this time; None if the terminal is gone."""
        if not self._typed:
            if not select.select([sys.stdin], [], [], timeout)[0]:
                return ""
            try:
                self._typed = os.read(sys.stdin.fileno(), 1024).decode("utf-8", "replace")
            except OSError:
                self._typed = ""
            if not self._typed:
                return None
        text = next((e for e in ESCAPES if self._typed.startswith(e)), self._typed[0])
        self._typed = self._typed[len(text) :]
        return ESCAPES.get(text, text)

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        import termios

        termios.tcsetattr(sys.stdin, termios.TCSADRAIN, self._old)


def has_keyboard() -> bool:
    """Whether stdin and stdout are a terminal whose keys can be read."""
    try:
        import termios  # noqa: F401 - Windows does not have it
    except ImportError:
        return False
    return sys.stdin.isatty() and sys.stdout.isatty()
