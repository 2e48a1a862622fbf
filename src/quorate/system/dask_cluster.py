"""Run tasks on a Dask cluster. Tasks of a worker that is lost are run by another one."""

from collections.abc import Callable, Iterator, Sequence
from pkgutil import resolve_name
from typing import Any, TypeVar

from quorate.errors import QuorateError
from quorate.system.parallel import WorkerError, for_worker, in_order
from quorate.version import __version__

T = TypeVar("T")
R = TypeVar("R")

TIMEOUT = 10
"""Seconds to reach the scheduler, and then for the first worker."""
QUEUED = 2
"""Tasks submitted per worker thread: the running one and the next."""


class DaskError(QuorateError):
    """The cluster cannot be used. The message says why and what to do, in one line."""


class DaskCluster:
    """The workers of a Dask cluster, as ParallelMap has those of this machine."""

    def __init__(self, address: str) -> None:
        self._address = address
        self._client: Any = None

    def __enter__(self) -> "DaskCluster":
        """Raises DaskError if there is no cluster, or if its workers do not have this version of quorate."""
        try:
            from distributed import Client
            from distributed.comm.addressing import get_address_host_port
        except ImportError:
            raise DaskError("--scheduler needs Dask: pip install 'quorate[dask]'") from None
        try:
            get_address_host_port(self._address, strict=True)  # the client itself would hang after its error
            self._client = Client(self._address, timeout=TIMEOUT, set_as_default=False)
        except (OSError, ValueError) as error:
            raise DaskError(f"no Dask scheduler at {self._address}: {error}") from None
        try:
            self._check_workers()
        except BaseException:
            self._client.close()
            raise
        return self

    def _check_workers(self) -> None:
        try:
            self._client.wait_for_workers(1, timeout=TIMEOUT)
        except TimeoutError:
            raise DaskError(f"the Dask cluster {self._address} has no workers") from None
        versions = self._client.run(resolve_name, "quorate:__version__", on_error="return")
        for worker, version in versions.items():
            if version != __version__:
                found = "no quorate" if isinstance(version, Exception) else f"quorate {version}"
                raise DaskError(f"the Dask worker {worker} has {found}: install quorate {__version__} there")

    def __call__(self, call: Callable[[T], R], tasks: Sequence[T], /) -> Iterator[R]:
        """Like `map`. Raises WorkerError."""
        return in_order(self._as_completed(call, tasks))

    def _as_completed(self, call: Callable[[T], R], tasks: Sequence[T]) -> Iterator[tuple[int, R]]:
        """Yield (position of the task, its result) as soon as each is done. Raises WorkerError."""
        from asyncio import CancelledError

        from distributed import as_completed

        waiting, positions = iter(enumerate(tasks)), dict[Any, int]()
        completed = as_completed(loop=self._client.loop)
        while True:
            # Workers come and go, so ask again how many threads there are.
            free = max(1, QUEUED * sum(self._client.nthreads().values())) - len(positions)
            for position, task in (entry for _, entry in zip(range(free), waiting, strict=False)):
                future = self._client.submit(for_worker(call), task, pure=False)
                positions[future.key] = position
                completed.add(future)
            if not positions:
                return
            future = next(completed)
            try:
                result = future.result()
            except (Exception, CancelledError) as error:
                raise WorkerError(f"the Dask cluster {self._address} failed a task: {error}") from None
            yield positions.pop(future.key), result

    def __exit__(self, *_: object) -> None:
        """Closing the client cancels what still runs."""
        self._client.close()
