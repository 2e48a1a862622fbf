"""quorate replay in a terminal and without one. The terminal gets its settings back."""

import json
import os
import pty
import select
import subprocess
import sys
import termios
import time
from collections.abc import Callable
from pathlib import Path

import pytest
from tests.forks import forked_quorate

from quorate.cli.main import main

ROOT = Path(__file__).parents[2]
QUORATE = [sys.executable, "-m", "quorate"]
PATIENCE = 60.0


@pytest.fixture(scope="module")
def trace(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("trace") / "trace.jsonl"
    command = [
        *forked_quorate(),
        "rehearse",
        "examples/etcd.yaml",
        "--drill",
        "pod-delete",
        "--no-fixes",
        "--trace",
        str(path),
    ]
    subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    return path


Replay = Callable[..., tuple[object, str, str]]


@pytest.fixture
def replay(capsys: pytest.CaptureFixture[str]) -> Replay:
    """replay(argument, ...) in this process, without a terminal, returns its exit code, output and errors."""

    def run(*arguments: str) -> tuple[object, str, str]:
        with pytest.raises(SystemExit) as end:
            main(["replay", *arguments])
        return end.value.code, *capsys.readouterr()

    return run


def read_until(terminal: int, text: str) -> None:
    output, deadline = b"", time.monotonic() + PATIENCE
    while text.encode() not in output:
        assert select.select([terminal], [], [], max(0, deadline - time.monotonic()))[0], output
        output += os.read(terminal, 65536)


@pytest.mark.parametrize(("key", "code"), [("q", 0), ("\x03", 130)], ids=["q", "ctrl-c"])
def test_the_terminal_is_restored(trace: Path, key: str, code: int) -> None:
    keyboard, terminal = pty.openpty()
    termios.tcsetwinsize(terminal, (30, 150))
    before = termios.tcgetattr(terminal)
    env = {**os.environ, "TERM": "xterm"}
    process = subprocess.Popen(
        [*QUORATE, "replay", str(trace)],
        stdin=terminal,
        stdout=terminal,
        stderr=terminal,
        env=env,
        start_new_session=True,
        preexec_fn=lambda: os.close(os.open(os.ttyname(0), os.O_RDWR)),  # makes it the controlling terminal: Ctrl-C
    )
    try:
        read_until(keyboard, "q quit")
        os.write(keyboard, b"\x1b[C")
        read_until(keyboard, "accepts no writes")
        os.write(keyboard, key.encode())
        read_until(keyboard, "\x1b[?1049l")  # back to the normal screen
        assert process.wait(PATIENCE) == code
        assert termios.tcgetattr(terminal) == before
    finally:
        process.kill()
        process.wait()
        os.close(keyboard)
        os.close(terminal)


def test_without_a_terminal_it_prints_the_story(trace: Path, replay: Replay) -> None:
    code, output, errors = replay(str(trace))
    assert (code, errors) == (0, "")
    assert output.startswith("etcd pod-delete: pass: ") and "      0s  step    delete pod leader\n" in output
    assert output == replay(str(trace), "--drill", "pod-delete", "--text")[1]


def test_bad_input_is_one_clear_line(trace: Path, replay: Replay, tmp_path: Path) -> None:
    other = tmp_path / "other"
    other.write_text("no JSON\n")
    foreign = tmp_path / "foreign"
    first, *lines = trace.read_text().splitlines(keepends=True)
    foreign.write_text("".join([json.dumps({**json.loads(first), "object": []}) + "\n", *lines]))
    for arguments, message in (
        (["/nowhere"], "cannot read /nowhere: No such file or directory"),
        ([str(other)], f"{other}: not a trace of quorate rehearse"),
        ([str(foreign)], f"{foreign}: not a trace of quorate rehearse"),
        ([str(trace), "--drill", "zone-loss"], f"{trace} has no drill zone-loss (there are pod-delete)"),
    ):
        assert replay(*arguments) == (2, "", f"quorate: {message}\n")


def test_drills_that_were_recorded_before_an_interruption(trace: Path, replay: Replay, tmp_path: Path) -> None:
    cut = tmp_path / "cut"
    cut.write_bytes(trace.read_bytes() + b'{"workload": "etc')
    assert replay(str(cut))[1] == replay(str(trace))[1] != ""
