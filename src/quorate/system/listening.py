"""Listening sockets. They are opened before anything is served, so that a port in use is reported at once."""

import socket

from quorate.errors import QuorateError

LOOPBACK = {"0.0.0.0": "127.0.0.1", "::": "::1"}
"""For the addresses that mean "all", one at which a client on this machine connects."""


class ListenError(QuorateError):
    """The port is in use or not permitted. The message says which port and what to do."""


def open_socket(host: str, port: int) -> socket.socket:
    """Return a TCP socket that listens; `port` 0 takes a free one. Raises ListenError."""
    listening = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET, socket.SOCK_STREAM)
    try:
        listening.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listening.bind((host, port))
        listening.listen(socket.SOMAXCONN)
    except (OSError, OverflowError) as error:
        listening.close()
        reason = getattr(error, "strerror", None) or str(error)
        raise ListenError(
            f"cannot listen on {host}:{port}: {reason}. Choose another with --port, or 0 for any free one."
        ) from None
    return listening


def url_of(listening: socket.socket, host: str, scheme: str = "http") -> str:
    """Return the URL at which a client on this machine reaches a socket that was opened for `host`."""
    host = LOOPBACK.get(host, host)
    return f"{scheme}://{f'[{host}]' if ':' in host else host}:{listening.getsockname()[1]}"
