"""A parallel `map` over processes, which any signal ends at once."""

import contextlib
import gc
import os
import signal
import threading
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from types import TracebackType
from typing import TYPE_CHECKING, Any, TypeVar

from quorate.errors import QuorateError
from quorate.system.signals import SIGNALS, signals_blocked

if TYPE_CHECKING:
    from multiprocessing.connection import Connection
    from multiprocessing.process import BaseProcess

T = TypeVar("T")
R = TypeVar("R")


class WorkerError(QuorateError):
    """A worker process ended before its task was done, e.g. because the system ran out of memory."""


@dataclass(frozen=True, slots=True)
class _Worker:
    """A process, and the parent's end of its own pipe. No other process reads or writes there, so it can be killed at any time."""

    process: "BaseProcess"
    pipe: "Connection"


_around: list[Callable[[Callable[[Any], Any], Any], Any]] = []


@contextlib.contextmanager
def around_tasks(around: Callable[[Callable[[Any], Any], Any], Any]) -> Iterator[None]:
    """Within the block, workers run `around(call, task)`. This passes on process state that only a fork would inherit."""
    _around.append(around)
    try:
        yield
    finally:
        _around.pop()


def for_worker(call: Callable[[T], R]) -> Callable[[T], R]:
    """Return what to send to a worker in place of `call`."""
    for around in _around:
        call = partial(around, call)
    return call


def in_order(completed: Iterable[tuple[int, R]]) -> Iterator[R]:
    """Yield the results of (position, result) by position, each as soon as those before it are there."""
    results, following = dict[int, R](), 0
    for position, result in completed:
        results[position] = result
        while following in results:
            yield results.pop(following)
            following += 1


class ParallelMap:
    """Like `map`, but uses processes for several tasks on several cores. The processes start at the first use.

    Leaving the context, also by an exception such as Ctrl-C, kills the processes: their results are no longer needed.
    """

    def __init__(self, jobs: int | None = None) -> None:
        self._jobs = jobs or cores()
        self._workers: list[_Worker] = []

    def __enter__(self) -> "ParallelMap":
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._stop()

    def __call__(self, call: Callable[[T], R], tasks: Sequence[T], /) -> Iterable[R]:
        """Raises WorkerError, and what `call` raises."""
        return self._in_order(call, tasks) if self._jobs > 1 and len(tasks) > 1 else map(call, tasks)

    def _in_order(self, call: Callable[[T], R], tasks: Sequence[T]) -> Iterator[R]:
        with contextlib.closing(self._run(call, tasks)) as completed:
            for value, error in in_order((position, outcome) for position, *outcome in completed):
                if error is not None:
                    raise error
                yield value

    def _run(
        self, call: Callable[[T], R], tasks: Sequence[T]
    ) -> Generator[tuple[int, Any, Exception | None], None, None]:
        """Yield (position, result, error) as soon as each task is done."""
        self._start()
        # Loaded by now, with signals blocked: Python ignores what a handler raises at some moments of an import.
        from multiprocessing.connection import wait

        running, waiting = dict[Any, tuple[_Worker, int]](), iter(enumerate(tasks))

        def start_next(worker: _Worker) -> None:
            if (task := next(waiting, None)) is not None:
                running[worker.pipe] = worker, task[0]
                _send(worker, (for_worker(call), task[1]))

        try:
            for worker in self._workers:
                start_next(worker)
            while running:
                for pipe in wait(list(running)):
                    worker, position = running.pop(pipe)
                    result, error = _receive(worker)
                    start_next(worker)
                    yield position, result, error
        finally:
            if running:  # their results would be mistaken for those of the next call
                self._stop()

    def _start(self) -> None:
        with signals_blocked():
            while len(self._workers) < self._jobs:
                self._workers.append(_start_worker())

    def _stop(self) -> None:
        """Pipes and processes have finalizers, so the last references to them are dropped while signals are blocked."""
        with signals_blocked():
            _kill(self._workers)
            self._workers.clear()


def _start_worker() -> _Worker:
    # Fork if possible, so that the workers need not import everything again.
    import multiprocessing
    from multiprocessing.connection import Pipe

    context: Any = multiprocessing.get_context("fork" if "fork" in multiprocessing.get_all_start_methods() else None)
    ours, theirs = Pipe()
    process = context.Process(target=_work, args=(theirs,), daemon=True)
    process.start()
    theirs.close()
    return _Worker(process, ours)


def _kill(workers: Sequence[_Worker]) -> None:
    for worker in workers:
        worker.process.kill()
        worker.pipe.close()
    for worker in workers:
        worker.process.join()


def _send(worker: _Worker, task: Any) -> None:
    try:
        worker.pipe.send(task)
    except OSError:
        raise _ended(worker) from None


def _receive(worker: _Worker) -> tuple[Any, Exception | None]:
    try:
        result: tuple[Any, Exception | None] = worker.pipe.recv()
        return result
    except (EOFError, OSError):
        raise _ended(worker) from None


def _ended(worker: _Worker) -> WorkerError:
    worker.process.join(1)
    reason = "it was killed; is there enough memory?" if worker.process.exitcode == -9 else "run the command again"
    return WorkerError(f"a worker process ended with code {worker.process.exitcode}: {reason}")


def _work(pipe: "Connection") -> None:
    """Run tasks until the parent ends. A terminal sends Ctrl-C to every process, but only the parent handles it."""
    for number in SIGNALS:
        signal.signal(number, signal.SIG_IGN if number == signal.SIGINT else signal.SIG_DFL)
    if hasattr(signal, "pthread_sigmask"):
        signal.pthread_sigmask(signal.SIG_UNBLOCK, SIGNALS)
    gc.freeze()  # scanning the parent's objects would cost time, and copy its pages
    threading.Thread(target=_end_with_parent, daemon=True).start()
    with contextlib.suppress(EOFError, OSError):  # the parent has ended
        while True:
            call, task = pipe.recv()
            try:
                pipe.send((call(task), None))
            except Exception as error:
                pipe.send((None, error))


def _end_with_parent() -> None:
    """End this worker with its parent, also in the middle of a task."""
    import multiprocessing

    parent = multiprocessing.parent_process()
    if parent is not None:
        parent.join()
        os._exit(1)


def cores() -> int:
    """Return how many cores this process may use."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
