"""A TLS server that answers each request with what it received, and a proxy: for tests of clients."""

import json
import select
import socket
import ssl
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from socketserver import BaseServer, StreamRequestHandler, ThreadingTCPServer
from typing import Any
from urllib.parse import parse_qs

from quorate.simulator.server.credentials import CertificateAuthority, CertificateFiles


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: "EchoServer"

    def do_GET(self) -> None:
        self._answer(b"")

    def do_POST(self) -> None:
        self._answer(self.rfile.read(int(self.headers["Content-Length"])))

    def _answer(self, body: bytes) -> None:
        connection: Any = self.connection
        certificate = connection.getpeercert() if isinstance(connection, ssl.SSLSocket) else None
        subject = {k: v for part in (certificate or {}).get("subject", ()) for k, v in part}
        request = {
            "path": self.path,
            "headers": [[k.lower(), v] for k, v in self.headers.items()],
            "user": subject.get("commonName"),
            "form": {k: v[0] for k, v in parse_qs(body.decode()).items()},
        }
        self.server.requests.append(request)
        code, answer = self.server.answers.get(self.path, (200, request))
        raw = json.dumps(answer).encode()
        self.send_response(code)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(raw)))
        self.end_headers()
        self.wfile.write(raw)

    def log_message(self, *_: Any) -> None:
        pass


class EchoServer(ThreadingHTTPServer):
    """`answers` holds (status, JSON) by path; other paths are answered with the request."""

    daemon_threads = True

    def __init__(self, authority: CertificateAuthority, names: tuple[str, ...]) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.requests: list[dict[str, Any]] = []
        self.answers: dict[str, tuple[int, Any]] = {}
        files = CertificateFiles(authority.server(names), authority.certificate)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(files.certificate, files.key)
        context.load_verify_locations(files.authority)
        context.verify_mode = ssl.CERT_OPTIONAL
        files.close()
        self.socket = context.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)

    def handle_error(self, *_: Any) -> None:
        pass  # a client that refuses the certificate

    @property
    def url(self) -> str:
        return f"https://127.0.0.1:{self.server_port}"


def tunnel(one: socket.socket, other: socket.socket) -> None:
    """Pass bytes on in both directions until an end closes."""
    ends = {one: other, other: one}
    while True:
        for readable in select.select(list(ends), (), ())[0]:
            data = readable.recv(1 << 16)
            if not data:
                return
            ends[readable].sendall(data)


class ProxyHandler(BaseHTTPRequestHandler):
    """Tunnels every connection to the server's `target`, whatever name the client asks for."""

    server: "Proxy"

    def do_CONNECT(self) -> None:
        self.server.tunnels.append((self.path, self.headers.get("Proxy-Authorization")))
        with socket.create_connection(("127.0.0.1", self.server.target)) as target:
            self.send_response(200)
            self.end_headers()
            tunnel(self.connection, target)

    def log_message(self, *_: Any) -> None:
        pass


class Proxy(ThreadingHTTPServer):
    daemon_threads = True

    def __init__(self, target: int) -> None:
        super().__init__(("127.0.0.1", 0), ProxyHandler)
        self.target = target
        self.tunnels: list[tuple[str, str | None]] = []
        """(host:port, Proxy-Authorization) of each tunnel."""


@contextmanager
def running(server: BaseServer) -> Iterator[None]:
    thread = threading.Thread(target=server.serve_forever, args=(0.02,))
    thread.start()
    try:
        yield
    finally:
        server.shutdown()
        thread.join()
        server.server_close()


class SocksHandler(StreamRequestHandler):
    """SOCKS 5 without authentication (RFC 1928): tunnels to the server's `target`."""

    server: "SocksProxy"

    def handle(self) -> None:
        _version, methods = self.rfile.read(2)
        self.rfile.read(methods)
        self.connection.sendall(b"\x05\x00")
        *_, kind = self.rfile.read(4)
        assert kind == 3, "the client leaves the name to the proxy"
        name = self.rfile.read(self.rfile.read(1)[0]).decode()
        self.server.tunnels.append(f"{name}:{int.from_bytes(self.rfile.read(2))}")
        with socket.create_connection(("127.0.0.1", self.server.target)) as target:
            self.connection.sendall(b"\x05\x00\x00\x01" + bytes(6))
            tunnel(self.connection, target)


class SocksProxy(ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, target: int) -> None:
        super().__init__(("127.0.0.1", 0), SocksHandler)
        self.target = target
        self.tunnels: list[str] = []
