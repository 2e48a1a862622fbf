"""Serve a simulated cluster: its socket and TLS, and the event loop that runs it, in this thread or in the background."""

import asyncio
import contextlib
import ssl
import threading
from collections.abc import Callable, Coroutine
from concurrent.futures import FIRST_COMPLETED, Future, wait
from contextlib import AbstractAsyncContextManager, AbstractContextManager
from dataclasses import dataclass
from typing import Any, NoReturn, Protocol, TypeVar

from quorate.simulator.apiserver.access.user import MASTERS
from quorate.simulator.loop import SimulationLoop
from quorate.simulator.server.api import App, WorldApi
from quorate.simulator.server.credentials import CertificateAuthority, CertificateFiles
from quorate.simulator.server.driver import Driver
from quorate.simulator.server.kubeconfig import kubeconfig
from quorate.simulator.server.persistence import DataError, Persistence
from quorate.system.http_server import serving
from quorate.system.listening import open_socket, url_of
from quorate.system.signals import handle_signals
from quorate.system.wall_clock import WallClock

CERTIFIED_ADMIN = "quorate-admin"


@dataclass(frozen=True, slots=True)
class ServingOptions:
    """Address, credentials and protocol of the server. `port` 0 takes a free one."""

    host: str = "127.0.0.1"
    port: int = 0
    token: str = ""
    tls: bool = True
    name: str = "quorate"
    """Name of the context, cluster and user in the kubeconfig."""


class SecureServing:
    """The listening socket of a cluster with its certificate and kubeconfig. Close it. Raises ListenError."""

    def __init__(self, options: ServingOptions) -> None:
        self.socket = open_socket(options.host, options.port)
        self.files: CertificateFiles | None = None
        try:
            self.url = url_of(self.socket, options.host, "https" if options.tls else "http")
            self.authority = CertificateAuthority() if options.tls else None
            ca: bytes | None = None
            client_certificate: tuple[bytes, bytes] | None = None
            if self.authority is not None:
                admin = self.authority.client(CERTIFIED_ADMIN, (MASTERS,))
                ca, client_certificate = self.authority.certificate, (admin.certificate, admin.key)
                certificate = self.authority.server(("localhost", "127.0.0.1", "::1", options.host))
                self.files = CertificateFiles(certificate, ca)
            self.kubeconfig = kubeconfig(self.url, options.token, ca, client_certificate, options.name)
        except BaseException:
            self.close()
            raise

    def close(self) -> None:
        self.socket.close()
        if self.files is not None:
            self.files.close()


Session = Callable[[SecureServing], Coroutine[Any, Any, None]]
"""What happens while a cluster is served: it is announced, a command runs."""


class SideServer(Protocol):
    """A server that runs beside the API in the same event loop: DNS."""

    def serving(self, driver: Driver) -> AbstractAsyncContextManager[None]: ...


def serve(
    api: WorldApi,
    simulation_loop: SimulationLoop,
    wall: WallClock,
    options: ServingOptions,
    session: Session,
    persistence: Persistence | None = None,
    side_server: SideServer | None = None,
) -> None:
    """Serve until interrupted, or until `session` ends, which starts when the server accepts requests.

    Raises ListenError, DataError if the disk cannot be written, and what `session` raises.
    """
    driver = Driver(simulation_loop, wall)

    async def serve_all(secure_serving: SecureServing) -> None:
        async with side_server.serving(driver) if side_server is not None else contextlib.nullcontext():
            await run_server(api, driver, secure_serving, lambda: session(secure_serving), persistence)

    with contextlib.closing(SecureServing(options)) as secure_serving, asyncio.Runner() as runner:
        runner.run(serve_all(secure_serving))


async def run_server(
    api: WorldApi,
    driver: Driver,
    secure_serving: SecureServing,
    session: Callable[[], Coroutine[Any, Any, None]],
    persistence: Persistence | None = None,
) -> None:
    """Serve and run the cluster until interrupted or cancelled, or until `session()` ends.

    The session starts when the server accepts requests. If it is running when a signal arrives, it is cancelled.
    """
    if persistence is not None:
        persistence.clock = driver.simulation_loop.now
    if secure_serving.authority is not None:
        api.trust(secure_serving.authority)
    app = App(api, driver, persistence)
    tls = _tls(secure_serving.files) if secure_serving.files is not None else None
    ending = asyncio.Event()
    async with contextlib.AsyncExitStack() as stack:

        def start(work: Coroutine[Any, Any, Any]) -> asyncio.Task[Any]:
            task = asyncio.create_task(work)
            stack.callback(task.cancel)
            return task

        stack.enter_context(_ended_by_signals(ending))
        world_task = start(_run_world(driver, persistence))
        await stack.enter_async_context(serving(secure_serving.socket, app.handle, tls))
        stack.callback(app.stop_streams)
        session_task = start(session())
        await asyncio.wait({start(ending.wait()), world_task, session_task}, return_when=asyncio.FIRST_COMPLETED)
        # The session cleans up while the cluster still answers its command.
        session_task.cancel()
        await asyncio.wait({session_task})
    for ended in (world_task, session_task):
        if ended.done() and not ended.cancelled():
            ended.result()  # raise the exception that ended it


def _tls(files: CertificateFiles) -> ssl.SSLContext:
    """Create the TLS settings. Client certificates of the cluster's CA are accepted, but optional."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(str(files.certificate), str(files.key))
    context.load_verify_locations(str(files.authority))
    context.verify_mode = ssl.CERT_OPTIONAL
    context.options |= ssl.OP_NO_RENEGOTIATION  # as in Go
    context.set_alpn_protocols(["http/1.1"])
    return context


def _ended_by_signals(ending: asyncio.Event) -> AbstractContextManager[None]:
    """Set `ending` on Ctrl-C, on SIGTERM and, without nohup, when the terminal closes.

    Does nothing outside the main thread, which alone can handle signals.
    """
    if threading.current_thread() is not threading.main_thread():
        return contextlib.nullcontext()
    return handle_signals(("SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"), lambda _: ending.set())


async def _run_world(driver: Driver, persistence: Persistence | None) -> None:
    """Run the cluster and write it to disk until cancelled. Raises DataError if the disk cannot be written."""
    if persistence is None:
        await driver.run()
        return
    try:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(driver.run())
            tasks.create_task(persistence.run())
    except* DataError as group:
        error = group.exceptions[0]
    else:
        return
    raise error


# Serves a cluster from a background thread, so that a test can act as its client.

T = TypeVar("T")
START_STOP_TIMEOUT = 60.0
"""Seconds that the server may take to start, and to stop."""


class WorldStoppedError(Exception):
    """The served cluster was stopped, or has crashed; then `__cause__` is the exception that ended it."""


class Background:
    """Serves from construction until `stop`. The cluster belongs to the server's thread: use it only through `do` and `run`.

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
        """Run `call()` in the cluster's thread, between two events. Raises what `call` raises, and WorldStoppedError."""
        return self.run(self._call(call))

    async def _call(self, call: Callable[[], T]) -> T:
        self.driver.catch_up()
        try:
            return call()
        finally:
            self.driver.align_clock()
            self.driver.wake()

    def run(self, work: Coroutine[Any, Any, T]) -> T:
        """Run a coroutine in the cluster's thread and wait for its result. Raises what it raises, and WorldStoppedError."""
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
        raise WorldStoppedError("the simulated cluster has stopped") from _exception_of(self._serving)

    def _raise_stopped(self) -> NoReturn:
        raise WorldStoppedError("the simulated cluster has stopped") from (
            self._finished.exception() if self._finished.done() else None
        )

    def stop(self) -> None:
        """Close all connections and end the thread. Raises WorldStoppedError if the cluster had crashed."""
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
