"""A parallel `map` over loky's processes, which any signal ends at once (docs/decisions/021-worker-processes.md)."""

import os
import signal
import threading
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from queue import SimpleQueue
from typing import Any, TypeVar

from quorate.errors import QuorateError
from quorate.system.signals import SIGNALS, signals_blocked

T = TypeVar("T")
R = TypeVar("R")
WORKER_ENDED = "a worker process ended before its task was done: is there enough memory? Run the command again"


class WorkerError(QuorateError):
    """A worker process ended before its task was done, e.g. because the system ran out of memory."""


_around: list[Callable[[Callable[[Any], Any], Any], Any]] = []


@contextmanager
def around_tasks(around: Callable[[Callable[[Any], Any], Any], Any]) -> Iterator[None]:
    """Meanwhile let workers run `around(call, task)`. It brings them a state of this process, which only a fork would inherit."""
    _around.append(around)
    try:
        yield
    finally:
        _around.pop()


def for_worker(call: Callable[[T], R]) -> Callable[[T], R]:
    """Return what to send to a worker in place of `call`."""
    return partial(_around[-1], call) if _around else call


class ParallelMap:
    """Like `map`, but uses processes for several tasks on several cores. The processes start at the first use.

    Leaving the context, also by an exception such as Ctrl-C, kills the processes: nobody needs their results any more.
    """

    def __init__(self, jobs: int | None = None) -> None:
        self._jobs = jobs or cores()
        self._executor: Any = None

    def __enter__(self) -> "ParallelMap":
        return self

    def __exit__(self, *_: object) -> None:
        self._stop()

    def __call__(self, call: Callable[[T], R], tasks: Sequence[T], /) -> Iterable[R]:
        """Yield the results in the order of the tasks. Raises WorkerError, and what `call` raises."""
        return (result for _, result in self._run(call, tasks, in_order=True))

    def as_completed(self, call: Callable[[T], R], tasks: Sequence[T]) -> Iterator[tuple[int, R]]:
        """Yield (position of the task, its result) as soon as each is done. Raises WorkerError, and what `call` raises."""
        return self._run(call, tasks, in_order=False)

    def _run(self, call: Callable[[T], R], tasks: Sequence[T], *, in_order: bool) -> Iterator[tuple[int, R]]:
        if self._jobs < 2 or len(tasks) < 2:
            yield from enumerate(map(call, tasks))
            return
        # A signal must not raise while this thread holds the lock of a future, so it waits on a queue instead.
        done = SimpleQueue[tuple[int, Any]]()
        with signals_blocked():
            from loky import BrokenProcessPool

            self._executor = self._executor or _executor(self._jobs)
            try:
                for position, task in enumerate(tasks):
                    self._executor.submit(for_worker(call), task).add_done_callback(partial(_hand_over, done, position))
            except BrokenProcessPool:
                raise WorkerError(WORKER_ENDED) from None
        finished: dict[int, tuple[Any, BaseException | None]] = {}
        try:
            for count in range(len(tasks)):
                while not finished or (in_order and count not in finished):
                    finished.update([done.get()])
                position = count if in_order else next(iter(finished))
                result, error = finished.pop(position)
                if error is not None:
                    raise WorkerError(WORKER_ENDED) if isinstance(error, BrokenProcessPool) else error
                yield position, result
        except BaseException:  # also if the rest is not read: it would delay the next call
            self._stop()
            raise

    def _stop(self) -> None:
        with signals_blocked():
            if self._executor is not None:
                self._executor.shutdown(kill_workers=True)
            self._executor = None


def _hand_over(done: SimpleQueue[tuple[int, Any]], position: int, future: Any) -> None:
    error = future.exception()
    done.put((position, (future.result() if error is None else None, error)))


def _executor(jobs: int) -> Any:
    import multiprocessing

    from loky import ProcessPoolExecutor

    # Fork if possible, so that the workers need not import everything again.
    context = multiprocessing.get_context("fork" if hasattr(os, "fork") else "spawn")
    return ProcessPoolExecutor(jobs, context=context, initializer=_prepare_worker)


def _prepare_worker() -> None:
    """Leave signals to the parent, also those that a terminal sends to every process, and end with it."""
    for number in SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    threading.Thread(target=_end_with_parent, daemon=True).start()


def _end_with_parent() -> None:
    import multiprocessing

    if (parent := multiprocessing.parent_process()) is not None:
        parent.join()
        os._exit(1)


def cores() -> int:
    """Return how many cores this process may use."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
