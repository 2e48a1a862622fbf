"""Run the programs that render manifests. Their input is untrusted, so each is confined."""

import os
import signal
import threading
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, TypeVar

from quorate.errors import QuorateError
from quorate.kube import go_yaml
from quorate.model.fix import Fix
from quorate.model.not_judged import NotJudged, Stateful
from quorate.system.program_log import log_start

if TYPE_CHECKING:
    from subprocess import Popen

T = TypeVar("T")
R = TypeVar("R")

MAX_OUTPUT = 128 << 20
MAX_MEMORY = 4 << 30
"""Bytes. Only Linux lets us limit the memory of another process."""
KEPT = (
    "PATH",
    "HOME",
    "USERPROFILE",
    "SYSTEMROOT",
    "TMPDIR",
    "TEMP",
    "ASDF_DATA_DIR",
    "MISE_DATA_DIR",
    "XDG_DATA_HOME",
)
"""The variables that a program, or the version manager that starts it, needs to run at all."""
NO_NETWORK = dict.fromkeys(("HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"), "http://127.0.0.1:0")
"""A proxy that refuses every connection."""
NO_CLUSTER = {"KUBECONFIG": os.devnull, "KUBERNETES_SERVICE_HOST": "", "HELM_KUBEAPISERVER": ""}
TRUST = Fix("If you trust the repository, pass --allow-exec")

_running: "set[Popen[bytes]]" = set()
_interrupted = threading.Event()


class RenderError(QuorateError):
    """Manifests cannot be rendered. The message has the reason and the next step, on one line.

    stateful   whether what was not rendered has a stateful workload, as in `NotJudged`
    """

    def __init__(self, reason: str, next_step: Fix | None = None, stateful: Stateful = "maybe") -> None:
        super().__init__(reason, next_step, stateful)
        self.reason, self.next_step, self.stateful = reason, next_step, stateful

    def __str__(self) -> str:
        if self.next_step is None:
            return self.reason
        return ": ".join((f"{self.reason}. {self.next_step.title}", *map(str, self.next_step.steps)))

    def not_judged(self, name: str, place: str) -> NotJudged:
        """Return it as an entry of a report."""
        return NotJudged(name, place, self.reason, self.next_step or Fix("Correct this error"), self.stateful)


class TimeLimitError(RenderError):
    """A program was killed because it took too long."""


def locate(*names: str) -> str:
    """Return the absolute path of the first of these programs that is installed. Raises RenderError."""
    import shutil

    # A relative entry, such as ".", would find a program of the repository.
    path = os.pathsep.join(filter(os.path.isabs, os.get_exec_path()))
    if found := next(filter(None, (shutil.which(name, path=path) for name in names)), None):
        return found
    page = go_yaml.load(Path(__file__).with_suffix(".yaml").read_bytes()).get(names[0], "see its manual")
    raise RenderError(f"{names[0]} is not in PATH", Fix(f"Install {names[0]} ({page})"))


def installed(*names: str) -> str:
    """Return a fingerprint of the installed programs, for a cache key."""
    found = []
    for name in names:
        with suppress(RenderError):
            found.append((path := os.path.realpath(locate(name)), os.path.getmtime(path)))
    return repr(found)


def kustomize_command() -> list[str]:
    """Return the command that builds a kustomization. Raises RenderError."""
    return (
        ["kustomize", "build"] if Path(locate("kustomize", "kubectl")).stem == "kustomize" else ["kubectl", "kustomize"]
    )


def run(
    command: Sequence[str],
    *,
    cwd: str | Path | None = None,
    stdin: bytes = b"",
    seconds: float = 120,
    environment: Mapping[str, str] | None = None,
    network: bool = False,
) -> str:
    """Return the output of a program. It has no terminal and no cluster. Every thread may call this. Raises RenderError.

    cwd           never an untrusted folder: its files can make a version manager, such as asdf, start another program
    environment   further variables
    network       it gets all of the user's variables, for proxies and credential helpers: never let it evaluate templates
    """
    import subprocess
    from tempfile import TemporaryFile, gettempdir

    arguments = [locate(command[0]), *command[1:]]
    name = " ".join(word for word in command[:2] if word.isalpha())
    inherited = os.environ if network else {key: os.environ[key] for key in KEPT if key in os.environ} | NO_NETWORK
    variables = {**inherited, **NO_CLUSTER, **(environment or {})}
    with TemporaryFile() as given, TemporaryFile() as errors:
        given.write(stdin)
        given.seek(0)
        log_exit = log_start(*arguments)
        try:
            process = subprocess.Popen(
                arguments,
                stdin=given,
                stdout=subprocess.PIPE,
                stderr=errors,
                cwd=cwd or gettempdir(),
                env=variables,
                start_new_session=True,
            )
        except (OSError, ValueError) as error:  # ValueError: a null byte in an argument
            raise RenderError(f"{name} cannot be started: {error}") from None
        output = _output(process, name, seconds)
        log_exit(process.returncode)
        if process.returncode:
            errors.seek(0)
            raise RenderError(f"{name}: {_error_in(errors.read(1 << 20)) or f'exit code {process.returncode}'}")
    return output.decode("utf-8", "replace")


def _output(process: "Popen[bytes]", name: str, seconds: float) -> bytes:
    """Wait for the process. Whatever happens, it and its children have ended afterwards."""
    late = threading.Event()

    def expire() -> None:
        late.set()
        _kill(process)

    timer = threading.Timer(seconds, expire)
    with process:
        try:
            _running.add(process)
            if _interrupted.is_set():
                raise KeyboardInterrupt
            timer.start()
            with suppress(ImportError, OSError, ValueError):
                from resource import RLIMIT_DATA, RLIMIT_FSIZE, prlimit

                prlimit(process.pid, RLIMIT_DATA, (MAX_MEMORY, MAX_MEMORY))
                prlimit(process.pid, RLIMIT_FSIZE, (4 * MAX_OUTPUT, 4 * MAX_OUTPUT))
            assert process.stdout is not None
            if len(output := process.stdout.read(MAX_OUTPUT + 1)) > MAX_OUTPUT:
                raise RenderError(f"{name} printed more than {MAX_OUTPUT >> 20} MB")
            process.wait()
        finally:
            timer.cancel()
            _kill(process)
            _running.discard(process)
    if late.is_set():
        raise TimeLimitError(
            f"{name} took more than {seconds:g}s", Fix(f"Run {name} yourself to see what it waits for")
        )
    return output


def _kill(process: "Popen[bytes]") -> None:
    with suppress(OSError):
        if os.name == "posix":
            os.killpg(process.pid, signal.SIGKILL)
        else:
            process.kill()


def _error_in(printed: bytes) -> str:
    """Return the error on one line, without the warnings before it."""
    lines = printed.decode("utf-8", "replace").strip().splitlines()
    start = next((i for i, line in enumerate(lines) if line.lower().startswith("error:")), 0)
    error = " ".join(" ".join(lines[start:]).split()).removeprefix("error: ").removeprefix("Error: ")
    error = error.removesuffix(" Use --debug flag to render out invalid YAML")
    return error if len(error) <= 600 else f"{error[:250]} ... {error[-350:]}"


def side_by_side(function: Callable[[T], R], items: Iterable[T], threads: int = 4) -> list[R]:
    """Run the calls in threads and return the results in order. Ctrl-C or an exception kills all running programs."""
    from concurrent.futures import ThreadPoolExecutor

    with ThreadPoolExecutor(threads) as pool:
        try:
            return list(pool.map(function, items))
        except BaseException:
            _interrupted.set()
            for process in list(_running):
                _kill(process)
            pool.shutdown(cancel_futures=True)
            _interrupted.clear()
            raise
