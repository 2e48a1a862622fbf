"""Serve a world: the listening socket, TLS, and the event loop that runs the world."""

import asyncio
import contextlib
import socket
import ssl
import threading
from collections.abc import Callable, Coroutine
from contextlib import AbstractAsyncContextManager, AbstractContextManager
from dataclasses import dataclass
from typing import Any, Protocol

from quorate.errors import QuorateError
from quorate.kube.clock import WallClock
from quorate.simulator.apiserver.access.user import MASTERS
from quorate.simulator.loop import SimulationLoop
from quorate.simulator.server.accept import accept_connections
from quorate.simulator.server.app import Api, App
from quorate.simulator.server.certificates import CertificateAuthority, CertificateFiles
from quorate.simulator.server.connection import Listener
from quorate.simulator.server.driver import Driver
from quorate.simulator.server.kubeconfig import kubeconfig
from quorate.simulator.server.persistence import Persistence
from quorate.simulator.server.persistence_file import DataError
from quorate.system.signals import handle_signals

CERTIFIED_ADMIN = "quorate-admin"
IDLE_TIMEOUT = 90.0
"""Seconds after which an idle connection is closed (kube-apiserver: IdleTimeout)."""
SHUTDOWN_GRACE = 1.0
"""Seconds for running requests to finish when the server stops."""


class ListenError(QuorateError):
    """The port is in use or not permitted. The message says which port and what to do."""


@dataclass(frozen=True, slots=True)
class ServingOptions:
    """Address, credentials and protocol of the server. `port` 0 takes a free one."""

    host: str = "127.0.0.1"
    port: int = 0
    token: str = ""
    tls: bool = True
    name: str = "quorate"
    """Name of the context, cluster and user in the kubeconfig."""


def open_socket(host: str, port: int) -> socket.socket:
    """Open a listening socket. Raises ListenError."""
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    sock = socket.socket(family, socket.SOCK_STREAM)
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    try:
        sock.bind((host, port))
    except OSError as error:
        sock.close()
        reason = error.strerror or str(error)
        raise ListenError(
            f"cannot listen on {host}:{port}: {reason}. Choose another with --port, or 0 for any free one."
        ) from None
    sock.set_inheritable(True)
    return sock


class SecureServing:
    """The listening socket of a world with its certificate and kubeconfig. Close it. Raises ListenError."""

    def __init__(self, options: ServingOptions) -> None:
        self.listen = options
        self.socket = open_socket(options.host, options.port)
        self.files: CertificateFiles | None = None
        try:
            port = self.socket.getsockname()[1]
            host = {"0.0.0.0": "127.0.0.1", "::": "::1"}.get(options.host, options.host)
            host = f"[{host}]" if ":" in host else host
            self.url = f"{'https' if options.tls else 'http'}://{host}:{port}"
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
"""What happens while a world is served: it is announced, a command runs."""


class SideServer(Protocol):
    """A server that runs beside the API in the same event loop: DNS."""

    def serving(self, driver: Driver) -> AbstractAsyncContextManager[None]: ...


def serve(
    api: Api,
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
    api: Api,
    driver: Driver,
    secure_serving: SecureServing,
    session: Callable[[], Coroutine[Any, Any, None]],
    persistence: Persistence | None = None,
) -> None:
    """Serve and run the world until interrupted or cancelled, or until `session()` ends.

    The session starts when the server accepts requests. If it is running when a signal arrives, it is cancelled.
    """
    if persistence is not None:
        persistence.clock = driver.simulation_loop.now
    if secure_serving.authority is not None:
        api.trust(secure_serving.authority)
    app = App(api, driver, persistence)
    listener = Listener(app)
    tls = _tls(secure_serving.files) if secure_serving.files is not None else None
    accept_task = accept_connections(secure_serving.socket, listener, tls)
    world_task = asyncio.ensure_future(_run_world(driver, persistence))
    ending = asyncio.Event()
    idle_task = asyncio.ensure_future(_close_idle(listener))
    ending_task = asyncio.ensure_future(ending.wait())
    session_task = asyncio.ensure_future(session())
    try:
        with _ended_by_signals(ending):
            await asyncio.wait({ending_task, world_task, session_task}, return_when=asyncio.FIRST_COMPLETED)
            await _end_session(session_task)
            accept_task.cancel()
            app.stop_streams()
            await _finish_requests(listener)
            for ended in (world_task, session_task):
                if ended.done() and not ended.cancelled():
                    ended.result()  # raise the exception that ended it
    finally:
        app.stop_streams()
        for task in (accept_task, ending_task, idle_task, world_task, session_task):
            task.cancel()
        for connection in tuple(listener.connections):
            connection.abort()
        await asyncio.sleep(0)  # let the event loop call connection_lost


async def _end_session(session: "asyncio.Future[None]") -> None:
    """Cancel the session and wait until it has cleaned up, while the world still answers its command."""
    session.cancel()
    await asyncio.wait({session})


def _tls(files: CertificateFiles) -> ssl.SSLContext:
    """Create the TLS settings. Client certificates of the cluster's CA are accepted, but optional."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(str(files.certificate), str(files.key))
    context.load_verify_locations(str(files.authority))
    context.verify_mode = ssl.CERT_OPTIONAL
    context.options |= ssl.OP_NO_RENEGOTIATION  # as in Go; a write then never has to wait for a read
    context.set_alpn_protocols(["http/1.1"])
    return context


def _ended_by_signals(ending: asyncio.Event) -> AbstractContextManager[None]:
    """Set `ending` on Ctrl-C, on SIGTERM and, without nohup, when the terminal closes.

    Does nothing outside the main thread, which alone can handle signals.
    """
    if threading.current_thread() is not threading.main_thread():
        return contextlib.nullcontext()
    return handle_signals(("SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"), lambda _: ending.set())


async def _finish_requests(listener: Listener) -> None:
    """Give running requests SHUTDOWN_GRACE seconds to finish."""
    for connection in tuple(listener.connections):
        connection.finish()
    end = asyncio.get_running_loop().time() + SHUTDOWN_GRACE
    while not all(c.is_done for c in listener.connections) and asyncio.get_running_loop().time() < end:
        await asyncio.sleep(0.01)


async def _close_idle(listener: Listener) -> None:
    while True:
        await asyncio.sleep(IDLE_TIMEOUT / 6)
        listener.close_idle(asyncio.get_running_loop().time() - IDLE_TIMEOUT)


async def _run_world(driver: Driver, persistence: Persistence | None) -> None:
    """Run the world and write it to disk until cancelled. Raises DataError if the disk cannot be written."""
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
