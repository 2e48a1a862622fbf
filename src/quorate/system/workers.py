"""The workers of a command: processes of this machine, or a Dask cluster. All its parts share them."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from quorate.system.dask_cluster import DaskCluster
from quorate.system.parallel import ParallelMap

_open: ContextVar[ParallelMap | DaskCluster | None] = ContextVar("workers", default=None)


@contextmanager
def workers(jobs: int | None = None, scheduler: str | None = None) -> Iterator[ParallelMap | DaskCluster]:
    """Yield a parallel `map`: that of an enclosing call, else one on this scheduler or in `jobs` processes. Raises DaskError."""
    if (enclosing := _open.get()) is not None:
        yield enclosing
        return
    with ParallelMap(jobs) if scheduler is None else DaskCluster(scheduler) as opened:
        token = _open.set(opened)
        try:
            yield opened
        finally:
            _open.reset(token)
