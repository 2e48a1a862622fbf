"""The process pool always ends, and leaves no process behind."""

import os
import random
import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest

from quorate.system.parallel import ParallelMap, WorkerError

PROGRAM = """
import signal, sys, time
from quorate.system.parallel import ParallelMap
signal.signal(signal.SIGTERM, lambda number, frame: sys.exit(143))
signal.signal(signal.SIGHUP, signal.SIG_DFL)  # nohup lets everything that it runs ignore it
def work(size): time.sleep(0.002); return bytes(size)
if __name__ == "__main__":
    print("up", flush=True)
    while True:
        with ParallelMap(3) as mapper:
            for _ in range(3): assert [len(r) for r in mapper(work, [9, 300_000, 70_000, 1])] == [9, 300_000, 70_000, 1]
"""


def double(number: int) -> int:
    time.sleep(0.01 / (number + 1))
    return 2 * number


def fail(number: int) -> int:
    if number:
        raise ValueError(str(number))
    return number


def die(number: int) -> None:
    os.kill(os.getpid(), signal.SIGKILL)


def test_results_have_the_order_of_the_tasks() -> None:
    with ParallelMap(3) as mapper:
        assert list(mapper(double, range(9))) == [2 * n for n in range(9)]
        assert list(mapper(double, [4])) == [8]
        assert next(iter(mapper(double, range(9)))) == 0  # the rest is not read
        assert list(mapper(double, range(5))) == [2 * n for n in range(5)]


def test_the_first_error_is_raised_at_its_place() -> None:
    with ParallelMap(2) as mapper:
        results = iter(mapper(fail, range(4)))
        assert next(results) == 0
        with pytest.raises(ValueError, match="1"):
            next(results)


def test_a_killed_worker_is_an_error() -> None:
    with ParallelMap(2) as mapper, pytest.raises(WorkerError, match="ended with code -9"):
        list(mapper(die, range(4)))


@pytest.mark.skipif(not hasattr(os, "killpg"), reason="needs process groups")
@pytest.mark.parametrize("sent", [signal.SIGTERM, signal.SIGINT, signal.SIGHUP, signal.SIGKILL], ids=str)
def test_it_ends_at_any_moment(tmp_path: Path, sent: signal.Signals) -> None:
    program = tmp_path / "program.py"
    program.write_text(PROGRAM)
    rng = random.Random(sent)
    for attempt in range(8):
        with subprocess.Popen(
            [sys.executable, str(program)], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, start_new_session=True
        ) as process:
            assert process.stdout is not None
            process.stdout.readline()
            time.sleep(rng.uniform(0, 0.15))
            (os.killpg if sent == signal.SIGINT or attempt % 2 else os.kill)(process.pid, sent)
            # The pipe is closed when the last process has ended.
            try:
                out, _ = process.communicate(timeout=60)
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGKILL)
                raise
        assert out == b"" and process.returncode in (143, 1, -sent)


SIGNAL_IN_FINALIZER = """
import itertools, os, signal, sys
from quorate.system.parallel import ParallelMap
signal.signal(signal.SIGINT, signal.default_int_handler)
parent = os.getpid()

def use_pool():
    with ParallelMap(2) as mapper:
        list(mapper(abs, [1, 2]))

def interrupt_finalizer(position):
    seen = []
    def on_call(frame, event, argument):
        if event == "call" and frame.f_code.co_name in ("__del__", "close_fds", "_remove") and os.getpid() == parent:
            seen.append(frame.f_code.co_name)
            if len(seen) == position:
                signal.raise_signal(signal.SIGINT)
    sys.setprofile(on_call)
    try:
        use_pool()
    except KeyboardInterrupt:
        return "interrupted"
    finally:
        sys.setprofile(None)
    return f"lost-in-{seen[position - 1]}" if len(seen) >= position else None

use_pool()  # imports have finalizers of their own
print(*itertools.takewhile(bool, map(interrupt_finalizer, itertools.count(1))))
"""


@pytest.mark.skipif(not hasattr(signal, "pthread_sigmask"), reason="needs signal masks")
def test_no_signal_is_lost_in_a_finalizer_of_pipes_or_processes() -> None:
    """Python ignores what a signal handler raises in a finalizer. Ctrl-C arrives in each of them in turn."""
    done = subprocess.run([sys.executable, "-c", SIGNAL_IN_FINALIZER], capture_output=True, text=True, check=True)
    assert set(done.stdout.split()) == {"interrupted"}
