"""The process of one tool call. It reads the pickled call on stdin, and writes messages for the server as lines of JSON.

A process can be stopped in the middle of a simulation, and sees files and the cluster as they are now.
"""

import os
import pickle
import signal
import sys
import threading
from typing import Literal

import msgspec

from quorate.errors import QuorateError
from quorate.model.not_judged import unexpected
from quorate.model.redaction import sanitize
from quorate.report import debug_log
from quorate.sources.software_dir import using
from quorate.system.memory import collect_seldom
from quorate.system.signals import exit_on_signals


class Message(msgspec.Struct):
    """`summary` is Quorate's own line above an answer. Only `text` may quote the input."""

    kind: Literal["progress", "answer", "error"]
    text: str
    summary: str = ""


def main() -> None:
    pipe = os.fdopen(os.dup(1), "wb")
    os.dup2(2, 1)  # whatever else is printed goes to the server's log

    def send(message: Message) -> None:
        message.text = sanitize(message.text)
        try:
            pipe.write(msgspec.json.encode(message) + b"\n")
            pipe.flush()
        except BrokenPipeError:  # the server has ended
            sys.exit(1)

    collect_seldom()
    call, given, software_dirs, is_debugging = pickle.load(sys.stdin.buffer)
    if is_debugging:
        debug_log.start()
    threading.Thread(target=_end_with_server, daemon=True).start()
    try:
        with exit_on_signals(), using(software_dirs):
            summary, text = call.run(given, lambda text: send(Message("progress", text)))
        send(Message("answer", text, summary))
    except Exception as error:
        debug_log.log.debug("the call failed", exc_info=True)
        send(Message("error", str(error) if isinstance(error, QuorateError) else unexpected(error), "The call failed."))


def _end_with_server() -> None:
    """The server keeps stdin open, so it closes however the server ends."""
    os.read(0, 1)
    os.kill(os.getpid(), signal.SIGTERM)


if __name__ == "__main__":
    main()
