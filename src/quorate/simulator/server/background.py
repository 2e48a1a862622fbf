"""Serves a world from a background thread, so that a test can act as its client."""

import asyncio
import contextlib
import threading
from collections.abc import Callable, Coroutine
from concurrent.futures import FIRST_COMPLETED, Future, wait
from typing import Any, NoReturn, TypeVar

from quorate.kube.clock import WallClock
from quorate.simulator.loop import SimulationLoop
from quorate.simulator.server.driver import Driver
from quorate.simulator.server.serve import SecureServing, ServingOptions, run_server
from quorate.simulator.server.serving import WorldApi

T = TypeVar("T")
START_STOP_TIMEOUT = 60.0
"""Seconds that the server may take to start, and to stop."""


class WorldStoppedError(Exception):
    """The served world was stopped, or has crashed; then `__cause__` is the exception that ended it."""


class Background:
    """Serves from construction until `stop`. The world belongs to the server's thread: use it only through `do` and `run`.

    Raises ListenError, and WorldStoppedError if the server does not start.
    """

    def __init__(self, api: WorldApi, simulation_loop: SimulationLoop, wall: WallClock, listen: ServingOptions) -> None:
        self.driver = Driver(simulation_loop, wall)
        self.secure_serving = SecureServing(listen)
        self._api = api
        self._ready = threading.Event()
        self._finished: Future[None] = Future()
        self._loop_lock = threading.Lock()
        """Held while another thread schedules calls on the event loop: scheduling on a closing loop may hang."""
        self._loop: asyncio.AbstractEventLoop | None = None
        self._serving: asyncio.Task[None] | None = None
        self._thread = threading.Thread(target=self._run_thread, name="quorate", daemon=True)
        self._thread.start()
        is_ready = self._ready.wait(START_STOP_TIMEOUT)
        if self._finished.done() or not is_ready:
            self.stop()
            raise WorldStoppedError(
                f"the server did not start within {START_STOP_TIMEOUT:g} s; is this machine overloaded?"
            )

    @property
    def url(self) -> str:
        return self.secure_serving.url

    def _run_thread(self) -> None:
        try:
            with asyncio.Runner() as runner:
                runner.run(self._serve())
        except BaseException as error:
            self._finished.set_exception(error)
        else:
            self._finished.set_result(None)
        finally:
            self._ready.set()

    async def _serve(self) -> None:
        self._loop = asyncio.get_running_loop()
        self._serving = asyncio.ensure_future(run_server(self._api, self.driver, self.secure_serving, self._announce))
        try:
            with contextlib.suppress(asyncio.CancelledError):
                await self._serving
        finally:
            with self._loop_lock:
                self._loop = None

    async def _announce(self) -> None:
        self._ready.set()
        await asyncio.Event().wait()

    def do(self, call: Callable[[], T]) -> T:
        """Run `call()` in the world's thread, between two events. Raises what `call` raises, and WorldStoppedError."""
        return self.run(self._call(call))

    async def _call(self, call: Callable[[], T]) -> T:
        self.driver.catch_up()
        try:
            return call()
        finally:
            self.driver.align_clock()
            self.driver.wake()

    def run(self, work: Coroutine[Any, Any, T]) -> T:
        """Run a coroutine in the world's thread and wait for its result. Raises what it raises, and WorldStoppedError."""
        result: Future[T] = Future()

        def begin() -> None:
            if self._serving is None or self._serving.done():
                return  # the server is stopping: start nothing new
            task = asyncio.ensure_future(self._until_stopped(work))
            task.add_done_callback(lambda done: _copy_outcome(done, result))

        with self._loop_lock:
            if self._loop is not None:
                self._loop.call_soon_threadsafe(begin)
        # A closing loop drops calls that it has not started: so wait for the end of the server, too.
        outcomes: set[Future[Any]] = {result, self._finished}
        wait(outcomes, return_when=FIRST_COMPLETED)
        if result.done() and not result.cancelled():
            return result.result()
        work.close()
        self._raise_stopped()

    async def _until_stopped(self, work: Coroutine[Any, Any, T]) -> T:
        """Return the result of `work`. Raises WorldStoppedError if the server ends before that."""
        task = asyncio.ensure_future(work)
        assert self._serving is not None
        await asyncio.wait({task, self._serving}, return_when=asyncio.FIRST_COMPLETED)
        if task.done():
            return task.result()
        task.cancel()
        raise WorldStoppedError("the world has ended") from _exception_of(self._serving)

    def _raise_stopped(self) -> NoReturn:
        raise WorldStoppedError("the world has ended") from (
            self._finished.exception() if self._finished.done() else None
        )

    def stop(self) -> None:
        """Close all connections and end the thread. Raises WorldStoppedError if the world had crashed."""
        with self._loop_lock:
            if self._loop is not None and self._serving is not None:
                self._loop.call_soon_threadsafe(self._serving.cancel)
        self._thread.join(START_STOP_TIMEOUT)
        self.secure_serving.close()
        if self._finished.done() and self._finished.exception() is not None:
            self._raise_stopped()


def _exception_of(task: "asyncio.Task[None]") -> BaseException | None:
    return None if task.cancelled() or not task.done() else task.exception()


def _copy_outcome(done: "asyncio.Task[T]", result: "Future[T]") -> None:
    if done.cancelled():
        result.cancel()
    elif (error := done.exception()) is not None:
        result.set_exception(error)
    else:
        result.set_result(done.result())
