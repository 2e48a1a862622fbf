"""server.py SOCKET: runs the command of each client in a fork of itself, until its standard input ends."""

import gc
import marshal
import os
import socket
import sys
from contextlib import redirect_stdout
from importlib import import_module
from pathlib import Path
from pkgutil import iter_modules, walk_packages
from select import select
from socketserver import ForkingMixIn, StreamRequestHandler, UnixStreamServer
from typing import NoReturn

from quorate import cli, sources, system, watch
from quorate.cli.main import main
from quorate.simulator import apiserver, server
from quorate.system import parallel

EXAMPLES = Path(__file__).parents[2] / "examples"
WARM_UP = (
    ["rehearse", f"{EXAMPLES}/etcd.yaml", "--drill", "pod-delete"],
    ["audit", f"{EXAMPLES}/etcd.yaml"],
    ["diagnose", "-A", "--dump", f"{EXAMPLES}/broken-rollback.tar.xz"],
)
"""Much is imported or compiled when it is first used."""


class Server(ForkingMixIn, UnixStreamServer):
    pass


class Handler(StreamRequestHandler):
    def handle(self) -> None:
        _, streams, _, _ = socket.recv_fds(self.request, 1, 3)
        words, folder, env = marshal.loads(self.rfile.read())
        if not (child := os.fork()):
            run(words, folder, env, streams)
        code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        self.wfile.write(bytes([code if code >= 0 else 128 - code]))  # a signal as shells report it


def run(words: list[str], folder: str, env: dict[str, str], streams: list[int]) -> NoReturn:
    for number, stream in enumerate(streams):
        os.dup2(stream, number)
        os.close(stream)
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(env)
    sys.argv = ["quorate", *words]
    with open(0) as sys.stdin, open(1, "w") as sys.stdout, open(2, "w", buffering=1) as sys.stderr:
        code = exit_code(words)
    os._exit(code)


def exit_code(words: list[str]) -> int:
    try:
        main(words)
    except SystemExit as end:
        return int(end.code or 0)


def warm_up() -> None:
    parallel.cores = lambda: 1
    gc.disable()
    for package in (cli, cli, sources, system, watch, server):
        for module in iter_modules(package.__path__, f"{package.__name__}."):
            import_module(module.name)
    for module in walk_packages(apiserver.__path__, "quorate.simulator.apiserver."):
        import_module(module.name)
    for words in WARM_UP:
        with open(os.devnull, "w") as nowhere, redirect_stdout(nowhere):
            assert exit_code(words) in (0, 1)
    gc.freeze()
    gc.enable()


if __name__ == "__main__":
    warm_up()
    with Server(sys.argv[1], Handler) as server:
        print("ready", flush=True)
        while sys.stdin not in select([sys.stdin, server], [], [])[0]:
            server.handle_request()
            server.collect_children()
